//! Reads what the rows of long and wide tables share: the voter, the weight and the time.

use super::headings::{is_about_proxies, is_personal};
use super::{listed, position};
use crate::import::draft::{Draft, Entry};
use crate::import::key::{IdReader, Role};
use crate::import::mapping::{BallotColumns, Mapping};
use crate::import::source::{Layout, line};
use crate::table::{Row, Table};
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::moment::{Moment, time_of_day};

/// What secret ballots have in place of a name.
const NO_NAMES: [&str; 15] = [
    "anonymous",
    "anonymous voter",
    "anon",
    "anonym",
    "anonyme",
    "secret",
    "secret ballot",
    "hidden",
    "withheld",
    "redacted",
    "unknown",
    "not known",
    "unnamed",
    "illegible",
    "proxy",
];

/// What the column `on_behalf_of` has for a voter's own ballot.
const ONESELF: [&str; 8] = ["", "-", "self", "myself", "own", "none", "n/a", "na"];

/// The most columns that are compared to tell two rows apart. In JSON, every row may bring a column
/// of its own.
const MAX_TELLING: usize = 200;

pub(crate) fn is_among(words: &[&str], text: &str) -> bool {
    words.iter().any(|word| word.eq_ignore_ascii_case(text))
}

pub(crate) struct RowReader<'t> {
    pub proposal: IdReader<'t>,
    pub voter: IdReader<'t>,
    columns: &'t BallotColumns,
    mapping: &'t Mapping,
    pub weight: Option<usize>,
    time: Option<usize>,
    time_of_day: Option<usize>,
    on_behalf_of: Option<usize>,
    /// The columns whose cells show whether two rows of one name are the same, or, if they have
    /// times, of the same person.
    telling: Vec<usize>,
}

impl<'t> RowReader<'t> {
    /// Finds the columns, and tells the draft how the table is read.
    pub(crate) fn new(
        table: &Table<'t>,
        columns: &'t BallotColumns,
        unread: &[usize],
        mapping: &'t Mapping,
        draft: &mut Draft,
    ) -> Self {
        let voter = IdReader::new(&columns.voter, Role::Voter, table);
        let on_behalf_of = position(table, &columns.on_behalf_of);
        let under = |is_fit: fn(&str) -> bool| {
            unread.iter().copied().filter(|at| is_fit(&table.columns[*at])).collect::<Vec<_>>()
        };
        let mut proxies = under(is_about_proxies);
        let personal = under(is_personal);

        if let Some(at) = on_behalf_of.filter(|_| columns.is_proxy_guessed) {
            let message =
                format!("counting each ballot for whoever is named under `{}`", table.columns[at]);
            draft.note(
                table.file,
                &message,
                &format!("if not, add {} under `[ballots]` in a mapping", ignoring(table, at)),
            );
            proxies.extend(voter.columns());
        }

        draft.sources.current().layout = (!mapping.is_stored).then(|| Layout {
            proposal: columns.proposal.0.clone(),
            voter: columns.voter.0.clone(),
            unread: unread.iter().map(|at| table.columns[*at].clone()).collect(),
            is_wide: columns.choice.is_none(),
            has_proxies: !proxies.is_empty(),
            personal: personal.first().map(|at| table.columns[*at].clone()),
        });

        let has_people = !proxies.is_empty() || !personal.is_empty() && columns.time.is_some();
        let mut telling = if has_people { [proxies, personal].concat() } else { unread.to_vec() };
        telling.truncate(MAX_TELLING);
        RowReader {
            proposal: IdReader::new(&columns.proposal, Role::Proposal, table),
            voter,
            columns,
            mapping,
            weight: position(table, &columns.weight),
            time: position(table, &columns.time),
            time_of_day: position(table, &columns.time_of_day),
            on_behalf_of,
            telling,
        }
    }

    /// Returns the cells of which a row's ids are made.
    pub(crate) fn labels<'r>(&self, row: &'r Row) -> impl Iterator<Item = &'r str> {
        self.voter.columns().chain(self.proposal.columns()).map(|column| row.text(column))
    }

    /// Returns whether a row names no voter, although ballots must.
    pub(crate) fn is_nameless(&self, row: &Row) -> bool {
        let may_be_secret = self.columns.anonymous.is_all() || self.columns.anonymous.contains("");
        let mut cells = self.voter.columns().map(|column| row.text(column)).peekable();
        !may_be_secret
            && cells.peek().is_some()
            && cells.all(str::is_empty)
            && self.principal(row).is_none()
    }

    pub(crate) fn decimals(&self) -> u32 {
        self.columns.decimals.or(self.mapping.decimals).unwrap_or(0)
    }

    /// Returns the member for whom a proxy casts a row's ballot.
    pub(crate) fn principal<'r>(&self, row: &'r Row) -> Option<&'r str> {
        Some(row.code(self.on_behalf_of)).filter(|name| !is_among(&ONESELF, name))
    }

    /// Reads a row as an entry that still lacks its voter and mark.
    pub(crate) fn entry(&self, row: &Row, draft: &mut Draft) -> Result<Entry, Problems> {
        let weight = row.weight(self.weight, self.decimals())?;
        let bytes = self.telling.iter().flat_map(|column| row.text(*column).bytes().chain([0]));
        // FNV-1a.
        let other_cells = bytes.fold(0x811c_9dc5_u32, |hash, byte| {
            (hash ^ u32::from(byte.to_ascii_lowercase())).wrapping_mul(0x0100_0193)
        });
        Ok(Entry {
            voter: 0,
            mark: 0,
            weight,
            time: self.time(row)?,
            position: draft.position_of(row),
            other_cells,
        })
    }

    fn time(&self, row: &Row) -> Result<Option<Moment>, Problems> {
        let clock = row.text(self.time_of_day);
        if clock.is_empty() {
            return row.moment(self.time);
        }
        match time_of_day(clock) {
            Some(clock) => Ok(row.moment(self.time)?.map(|date| match date {
                Moment::Time(day) => Moment::Time(day - day.rem_euclid(86_400) + i64::from(clock)),
                block => block,
            })),
            None => row.moment(self.time_of_day),
        }
    }

    /// Returns the draft's index of the voter whose ballot a row is, or `None` if it is anonymous.
    /// `own` is the heading of a wide table's column.
    pub(crate) fn voter(
        &self,
        row: &Row,
        own: &str,
        time: Option<Moment>,
        draft: &mut Draft,
    ) -> Result<Option<u32>, Problems> {
        let anonymous = &self.columns.anonymous;
        if anonymous.is_all()
            || self.voter.columns().any(|column| anonymous.contains(row.text(column)))
        {
            return Ok(None);
        } else if let Some(principal) = self.principal(row) {
            return Ok(Some(draft.voter(principal)));
        }

        let name = self.voter.read(row, own, time).map_err(|Problems(mut problems)| {
            if self.voter.columns().all(|column| row.text(column).is_empty()) {
                let hint = "fill in the cell; for secret ballots, add `anonymous = \"\"` under `[ballots]` in a mapping";
                problems[0].hint = Some(hint.to_owned());
            }
            Problems(problems)
        })?;

        if !is_among(&NO_NAMES, &name)
            || self.mapping.is_stored
            || self.columns.keep.contains(&name)
        {
            return Ok(Some(draft.voter(&name)));
        } else if !draft.sources.current().has_anonymous {
            let hint = format!(
                "if it is a member's name, add {} under `[ballots]` in a mapping",
                line("keep", [name.as_ref()])
            );
            draft.note(
                &row.place(),
                &format!("counting each row of `{name}` as a secret ballot of its own"),
                &hint,
            );
        }
        Ok(None)
    }

    /// Adds a note that lists the columns which are not read.
    pub(crate) fn note_unread(&self, table: &Table, unread: &[usize], draft: &mut Draft) {
        let unread: Vec<_> = unread
            .iter()
            .map(|at| &table.columns[*at])
            .filter(|heading| !heading.is_empty())
            .collect();
        if unread.is_empty() || self.mapping.is_stored {
            return;
        }
        let weights = if self.weight.is_none() { "reading no weights, and " } else { "" };
        let hint = "if one holds weights or times, name it as `weight` or `time` under `[ballots]` in a mapping; `ignore` lists the others";
        draft.note(table.file, &format!("{weights}ignoring {}", listed(&unread)), hint);
    }
}

/// Returns the line of a mapping that ignores a column.
pub(crate) fn ignoring(table: &Table, column: usize) -> String {
    line("ignore", [table.columns[column].as_str()])
}
