//! Writes and reads `authority.csv` and `say.csv`: the rows of the table of who decides what, and
//! the voting power by seat, for each rule set.

use super::{Authority, RowFigures, Segment};
use csv::StringRecord;
use folkmoot_base::text::unguarded;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::columns::{OF_AUTHORITY, OF_VOTING_POWER};
use folkmoot_runs::folder::{
    AUTHORITY, Folder, VOTING_POWER, cell, column_names, csv_table, table,
};

/// The index of the first column of figures in `authority.csv`.
const FIRST_FIGURE: usize = 6;

impl Authority {
    /// Returns the file name and content of `authority.csv` and `say.csv`. `names` labels the rule
    /// sets.
    pub fn files(&self, names: &[&str]) -> [(&'static str, Vec<u8>); 2] {
        [(AUTHORITY, self.rows_csv(names)), (VOTING_POWER, self.voting_power_csv(names))]
    }

    fn rows_csv(&self, names: &[&str]) -> Vec<u8> {
        let mut lines: Vec<Vec<String>> = vec![column_names(OF_AUTHORITY).collect()];
        for (set, name) in names.iter().enumerate() {
            for (row, figures) in self.table.rows.iter().zip(&self.figures) {
                let limits =
                    [row.band.above, row.band.at_most].map(|it| cell(it.map(|it| it.major())));
                let figures = figures[set].map_or([None; 13], |it| {
                    let [n, yearly, money] =
                        [it.n_requests as f64, it.requests_per_year, it.money_per_year].map(Some);
                    [
                        n,
                        yearly,
                        money,
                        it.wait_days,
                        it.refused_share,
                        it.decided_per_year,
                        it.rejected_share,
                        it.lapsed_share,
                        it.no_money_share,
                        it.counted_days,
                        it.weighted_wait_days,
                        it.put_off_days,
                        it.weighted_put_off_days,
                    ]
                });

                let mut line = vec![(*name).to_owned(), row.kind.clone()];
                line.extend(limits);
                line.extend([row.way_in_words(set), u8::from(row.is_changed[set]).to_string()]);
                line.extend(figures.map(cell));
                lines.push(line);
            }
        }
        csv_table(lines)
    }

    fn voting_power_csv(&self, names: &[&str]) -> Vec<u8> {
        let mut lines: Vec<Vec<String>> = vec![column_names(OF_VOTING_POWER).collect()];
        for (set, name) in names.iter().enumerate() {
            for it in &self.say {
                let shares = [it.members[set], it.money_share[set], it.say[set]].map(Some);
                let mut line = vec![(*name).to_owned(), it.name.clone()];
                line.extend(shares.into_iter().chain([it.veto_share[set]]).map(cell));
                lines.push(line);
            }
        }
        csv_table(lines)
    }

    /// Reads the table of one scenario from a results folder. The table has no figures if the
    /// folder lacks either CSV file, as older folders do.
    pub fn read(folder: &Folder, scenario: &Scenario) -> Result<Authority, Error> {
        let mut authority = Authority::of_rules(&[scenario]);
        let [rows, say] = [AUTHORITY, VOTING_POWER].map(|name| folder.path().join(name));
        if !rows.is_file() || !say.is_file() {
            return Ok(authority);
        }

        let mut places = authority.figures.iter_mut();
        table::each_row(&rows, |row| {
            if let Some(place) = places.next() {
                *place = vec![parse_figures(row)];
            }
        })?;
        table::each_row(&say, |row| authority.say.extend(parse_segment(row)))?;
        Ok(authority)
    }
}

fn number(row: &StringRecord, at: usize) -> Option<f64> {
    row.get(at)?.parse().ok()
}

fn parse_figures(row: &StringRecord) -> Option<RowFigures> {
    Some(RowFigures {
        n_requests: number(row, FIRST_FIGURE)? as u64,
        requests_per_year: number(row, FIRST_FIGURE + 1)?,
        money_per_year: number(row, FIRST_FIGURE + 2)?,
        wait_days: number(row, FIRST_FIGURE + 3),
        refused_share: number(row, FIRST_FIGURE + 4),
        decided_per_year: number(row, FIRST_FIGURE + 5),
        rejected_share: number(row, FIRST_FIGURE + 6),
        lapsed_share: number(row, FIRST_FIGURE + 7),
        no_money_share: number(row, FIRST_FIGURE + 8),
        counted_days: number(row, FIRST_FIGURE + 9),
        // An older folder has only the plain mean.
        weighted_wait_days: number(row, FIRST_FIGURE + 10).or(number(row, FIRST_FIGURE + 3)),
        put_off_days: number(row, FIRST_FIGURE + 11),
        weighted_put_off_days: number(row, FIRST_FIGURE + 12),
    })
}

fn parse_segment(row: &StringRecord) -> Option<Segment> {
    Some(Segment {
        name: unguarded(row.get(1)?).to_owned(),
        members: vec![number(row, 2)?],
        money_share: vec![number(row, 3)?],
        say: vec![number(row, 4)?],
        veto_share: vec![number(row, 5)],
    })
}
