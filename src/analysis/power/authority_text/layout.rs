//! Chooses the rows of the table that fit a screen or a page, and words their figures.

use super::{Authority, RowFigures, side_name};
use crate::grid::{DASH, Grid, GridBlock, GridCell, GridLine};
use crate::power::authority::MIN_NOTABLE_FAILURES;
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_base::text::{capital, count, counted};
use folkmoot_explain::authority::{BodyLine, Cell};
use folkmoot_runs::quantity::criterion::Criterion;
use folkmoot_runs::quantity::rounded;
use serde::Serialize;

/// A column with the share of the requests that end in one way.
struct OutcomeColumn {
    heading: &'static str,
    share: fn(RowFigures) -> Option<f64>,
}

/// The table of who decides what, as text that is ready for a front end to lay out.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ShownTable {
    /// The headings of the figures; none without runs.
    pub headings: Vec<&'static str>,
    /// The rows, from the top.
    pub rows: Vec<ShownRow>,
    /// The descriptions of the bodies that appear in `rows`, changed bodies first.
    pub bodies: Vec<ShownBody>,
    /// The differences that belong to no row.
    pub differences: Vec<String>,
    /// What is left out, in sentences; may be empty.
    pub note: String,
}

/// One kind of decision and band of cost, in words.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ShownRow {
    /// What people call the row's requests.
    pub name: String,
    /// The band of cost, in words.
    pub costs: String,
    /// Whether the row differs between rule sets.
    pub is_changed: bool,
    /// One line for each rule set, or a single line if the row's stages read the same under all.
    pub lines: Vec<WayLine>,
}

/// The steps and figures of a row under one rule set, or under all.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct WayLine {
    /// The [`side_name`] of the line's rule set; empty if the line stands for all rule sets.
    pub side: String,
    /// The words for each step, in order.
    pub cells: Vec<Cell>,
    /// The formatted figures, one for each heading of the table.
    pub figures: Vec<String>,
}

/// The description of one body.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ShownBody {
    /// The body's name, followed by the [`side_name`] if the body differs between rule sets.
    pub name: String,
    /// The parts of the description, in order.
    pub parts: Vec<Cell>,
    /// Whether the body differs between rule sets.
    pub is_changed: bool,
}

impl Authority {
    /// The most rows that a report shows.
    pub const MAX_ROWS: usize = 8;

    /// Lays out the table with at most `max_rows` rows, in their usual order. Changed rows are
    /// chosen first, and then the rows with most money.
    pub fn shown(&self, max_rows: usize) -> ShownTable {
        let rows = &self.table.rows;
        let money = |at: usize| {
            self.figures[at].iter().flatten().map(|it| it.money_per_year).fold(0.0, f64::max)
        };
        let rank = |at: usize| (!rows[at].is_ever_changed(), rows[at].is_motion);

        let mut chosen: Vec<usize> = (0..rows.len()).collect();
        chosen.sort_by(|a, b| rank(*a).cmp(&rank(*b)).then(money(*b).total_cmp(&money(*a))));
        let hidden = chosen.split_off(max_rows.min(rows.len()));
        chosen.sort_unstable();

        let outcomes = self.outcome_columns(&chosen);
        let mut headings =
            if outcomes.is_empty() { Vec::new() } else { vec!["requests a year", "wait, days"] };
        headings.extend(outcomes.iter().map(|column| column.heading));
        ShownTable {
            headings,
            rows: chosen.iter().map(|at| self.shown_row(*at, &outcomes)).collect(),
            bodies: self.shown_bodies(&chosen),
            differences: self.shown_differences(),
            note: self.describe_omissions(&hidden),
        }
    }

    /// Lays out the throughput of a single rule set: up to `max_rows` of the rows that pay, or of
    /// all requests if none does, each with the bodies that decide.
    pub(crate) fn throughput_grid(&self, title: &str, max_rows: usize) -> Grid {
        let rows = &self.table.rows;
        let money = |at: usize| self.figures[at][0].map_or(0.0, |it| it.money_per_year);

        let mut chosen = self.counted_rows();
        chosen.sort_by(|one, other| money(*other).total_cmp(&money(*one)));
        let hidden = chosen.split_off(max_rows.min(chosen.len()));
        chosen.sort_unstable();

        let outcomes = self.outcome_columns(&chosen);
        let mut headings = vec!["Decided by"];
        if !outcomes.is_empty() {
            headings.extend(["A year", "Wait, days"]);
        }
        headings.extend(outcomes.iter().map(|column| column.heading));

        let mut grid = Grid::new("throughput", title, "");
        grid.blocks = headings.iter().map(|it| GridBlock::shared(&capital(it), &[""])).collect();
        for at in chosen {
            let mut texts = vec![rows[at].short_ways[0].deciders.join(" \u{2192} ")];
            if !outcomes.is_empty() {
                texts.extend(figures_in_words(&self.figures[at], &outcomes));
            }
            let cells = texts.into_iter().map(GridCell::shared).collect();
            grid.lines.push(GridLine::new("row", rows[at].label(), cells));
        }

        let omissions = self.describe_omissions(&hidden);
        grid.notes.extend((!omissions.is_empty()).then_some(omissions));
        grid
    }

    /// Returns the columns that show how the requests of these rows fail; none without runs. A
    /// request that nobody answered, or that found no money, does not count as rejected.
    fn outcome_columns(&self, rows: &[usize]) -> Vec<OutcomeColumn> {
        if self.figures.iter().flatten().all(Option::is_none) {
            return Vec::new();
        }

        let mut shown = rows.iter().map(|at| &self.table.rows[*at]);
        let are_rounds = shown.all(|row| row.is_motion || row.is_round);
        // What a round passes over lapses.
        let lapsed = if are_rounds { "not funded" } else { "lapsed" };
        let mut columns =
            vec![OutcomeColumn { heading: "rejected", share: |it| it.rejected_share }];

        for column in [
            OutcomeColumn { heading: lapsed, share: |it| it.lapsed_share },
            OutcomeColumn { heading: "no money", share: |it| it.no_money_share },
        ] {
            let figures = rows.iter().flat_map(|at| self.figures[*at].iter().flatten());
            let mut enough = figures.filter(|it| it.has_enough_requests());
            if enough.any(|it| (column.share)(*it) >= Some(MIN_NOTABLE_FAILURES)) {
                columns.push(column);
            }
        }
        columns
    }

    fn shown_row(&self, at: usize, outcomes: &[OutcomeColumn]) -> ShownRow {
        let row = &self.table.rows[at];
        let n_sets = self.n_sets();
        let figures = |all: &[Option<RowFigures>]| match (!outcomes.is_empty(), row.is_motion) {
            (false, _) => Vec::new(),
            (true, true) => vec![String::new(); 2 + outcomes.len()],
            (true, false) => figures_in_words(all, outcomes),
        };
        let line = |set: usize| WayLine {
            side: side_name(set, n_sets),
            cells: row.ways[set].clone(),
            figures: figures(&self.figures[at][set..=set]),
        };

        let lines = if row.ways.iter().flatten().any(|cell| cell.is_changed) {
            (0..n_sets).map(line).collect()
        } else {
            vec![WayLine { side: String::new(), figures: figures(&self.figures[at]), ..line(0) }]
        };
        ShownRow {
            name: row.name.clone(),
            costs: row.costs.clone(),
            is_changed: row.is_ever_changed(),
            lines,
        }
    }

    fn shown_bodies(&self, rows: &[usize]) -> Vec<ShownBody> {
        let is_shown = |line: &&BodyLine| {
            rows.iter().any(|at| self.table.rows[*at].bodies.contains(&line.body))
        };
        let mut lines: Vec<&BodyLine> = self.table.bodies.iter().filter(is_shown).collect();
        // The line of each team says nothing, unless it differs.
        let is_team =
            |line: &BodyLine| self.table.rows.iter().any(|row| row.own_bodies.contains(&line.body));
        lines.retain(|line| !is_team(line) || line.is_changed.contains(&true));
        lines.sort_by_key(|line| !line.is_changed.contains(&true));

        let mut shown = Vec::new();
        for line in lines {
            let is_changed = line.is_changed.contains(&true);
            let versions = line.parts.iter().enumerate().filter(|(_, parts)| !parts.is_empty());
            let versions =
                versions.filter(|(set, _)| !is_changed || *set == 0 || line.is_changed[*set]);
            for (set, parts) in versions.take(if is_changed { usize::MAX } else { 1 }) {
                let side = side_name(set, self.n_sets());
                let name =
                    if is_changed { format!("{}, {side}", line.name) } else { line.name.clone() };
                shown.push(ShownBody { name, parts: parts.clone(), is_changed });
            }
        }
        shown
    }

    fn shown_differences(&self) -> Vec<String> {
        let n_sets = self.n_sets();
        let mut shown = Vec::new();
        for (set, lines) in self.table.differences.iter().enumerate() {
            let under =
                if n_sets > 2 { format!("({}) ", side_name(set, n_sets)) } else { String::new() };
            shown.extend(lines.iter().map(|line| format!("{under}{line}")));
        }
        shown
    }

    fn describe_omissions(&self, hidden: &[usize]) -> String {
        let n_changed = hidden.iter().filter(|at| self.table.rows[**at].is_ever_changed()).count();
        let rows = counted(hidden.len() as u32, "more row");

        let mut sentences = Vec::new();
        match n_changed {
            _ if hidden.is_empty() => {}
            0 if self.n_sets() > 1 => sentences.push(format!("Not shown: {rows}, unchanged.")),
            0 => sentences.push(format!("Not shown: {rows}.")),
            n => sentences.push(format!("Not shown: {rows}, {} of them changed.", count(n as u32))),
        }
        if self.table.has_phases {
            sentences.push("These are the rules of the first day.".to_owned());
        }
        sentences.join(" ")
    }
}

/// Words the figures of one rule set, or of several: one value, unless they differ by more
/// than the threshold of a finding.
fn figures_in_words(all: &[Option<RowFigures>], outcomes: &[OutcomeColumn]) -> Vec<String> {
    let joint = if all.len() == 2 { " \u{2192} " } else { " / " };
    let column = |value: fn(RowFigures) -> Option<f64>,
                  words: fn(f64) -> String,
                  threshold: f64| {
        let enough = all.iter().map(|it| it.filter(RowFigures::has_enough_requests));
        let values: Vec<Option<f64>> = enough.map(|it| value(it?)).collect();
        let is_near = |other: &Option<f64>| {
            other.zip(values[0]).is_some_and(|(other, first)| (other - first).abs() <= threshold)
        };

        let texts: Vec<String> =
            values.iter().map(|it| it.map_or(DASH.to_owned(), words)).collect();
        if values.iter().all(is_near) || distinct(&texts).len() == 1 {
            return texts[0].clone();
        }
        texts.join(joint)
    };

    let n_a_year = all[0].map_or(0.0, |it| it.requests_per_year);
    let mut figures = vec![
        column(
            |it| Some(it.requests_per_year),
            count_in_words,
            Criterion::Work.threshold(n_a_year).max(1.0),
        ),
        column(|it| it.wait_days, |days| rounded(days, 0), Criterion::Wait.threshold(0.0)),
    ];
    for outcome in outcomes {
        figures.push(column(outcome.share, whole_percent, Criterion::Stopped.threshold(0.0)));
    }
    figures
}

/// Formats a number of requests a year, as a whole number from 0.95 upwards.
pub(crate) fn count_in_words(n: f64) -> String {
    rounded(if n < 0.95 { n } else { n.round() }, 0)
}
