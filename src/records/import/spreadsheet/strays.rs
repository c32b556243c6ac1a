//! Finds the columns that stand among the options of a poll but are not options, such as a precinct
//! or the number of a table.

use super::grid::{is_tick, question_and_option};
use super::listed;
use super::margins::is_no;
use super::ordinals::{is_listed, labelled_score, rank_in_cell, words};
use super::sample::{self, Column, is_number, is_score};
use crate::import::key::Role;
use crate::import::mapping::{GridKind, Mapping};
use crate::import::source::line;
use crate::table::Table;
use folkmoot_engine::scenario::Problems;
use std::collections::BTreeSet;
use std::ops::Range;

/// Headings that describe a ballot or its voter.
const ABOUT_BALLOTS: &str = "precinct|batch|tabulator|scanner|ballot|cvr|record|response|respondent|voter|token|\
    postcode|postal|zip|polling|constituency";

/// Headings that usually describe a voter, but may also name an option.
const ABOUT_VOTERS: &str = "table|class|group|team|room|floor|building|block|section|district|division|region|\
    zone|area|station|booth|box|site|location|grade|form|level|cohort|chapter|seat|row|round|session|ward|\
    house|lot|plot|shift|school|county|index|page|sheet|entry|category|tenure|duration|finished";

/// Words that are ignored when a heading is matched, as in `Table No.` or `Ballot style`.
const FILLERS: &str =
    "id|no|nr|num|number|code|name|style|type|portion|place|cast|vote|your|year|in|seconds";

/// The most columns on either side of the options that are suspected together.
const MAX_AT_EDGE: usize = 3;

/// The most columns for which the search tries leaving out, or adding, each single column.
const MAX_SEARCHED: usize = 50;

/// The highest number of points on the usual scales.
const TOP_OF_USUAL_SCALES: f64 = 10.0;

/// What a heading says about whether its column is an option.
#[derive(PartialEq)]
enum Heading {
    NoOption,
    Doubtful,
    Other,
}

fn judge(heading: &str) -> Heading {
    let words = words(heading);
    let is_id = words.len() > 1 && words.last().is_some_and(|word| word.text == "id");
    let has = |list| words.iter().any(|word| is_listed(list, &word.text));
    let is_known = |word: &str| {
        [ABOUT_BALLOTS, ABOUT_VOTERS, FILLERS].iter().any(|list| is_listed(list, word))
    };
    let are_known = words.iter().all(|word| is_known(&word.text));

    if is_id || are_known && has(ABOUT_BALLOTS) {
        Heading::NoOption
    } else if are_known && has(ABOUT_VOTERS) || heading == "#" || is_no(Role::Proposal, heading) {
        Heading::Doubtful
    } else {
        Heading::Other
    }
}

/// Returns whether a heading suggests that its column is no option.
pub(super) fn is_suspect(heading: &str) -> bool {
    judge(heading) != Heading::Other
}

/// Returns whether a cell is a valid rank, score or tick for its column's option, in a grid of
/// `n_columns` columns.
pub(super) fn fits(
    cell: &str,
    column: &Column,
    kind: GridKind,
    n_columns: usize,
    mapping: &Mapping,
) -> bool {
    match kind {
        GridKind::Ranks => rank_in_cell(cell).is_some_and(|rank| rank as usize <= n_columns),
        GridKind::Scores => is_score(cell),
        GridKind::Ticks => {
            let option =
                question_and_option(column.heading).map_or(column.heading, |(_, option)| option);
            is_tick(cell, option, mapping).is_some()
        }
    }
}

/// Returns the line of `[ballots]` that ignores these columns as well.
pub(super) fn also_ignoring(headings: &[&str], mapping: &Mapping) -> String {
    let ignored = mapping.ballots.iter().flat_map(|columns| &columns.ignore.0);
    line("ignore", ignored.map(String::as_str).chain(headings.iter().copied()))
}

fn is_kept(column: &Column, mapping: &Mapping) -> bool {
    mapping.ballots.as_ref().is_some_and(|columns| columns.keep.contains(column.heading))
}

/// Returns the positions of those columns that are options.
///
/// # Errors
/// When neither the heading nor the cells of a column settle it.
pub(super) fn options_among(
    table: &Table,
    positions: impl Iterator<Item = usize>,
    kind: GridKind,
    mapping: &Mapping,
) -> Result<Vec<usize>, Problems> {
    let mut columns = sample::read(table, positions, mapping);
    let n_columns = columns.len();
    columns.retain(|column| match judge(column.heading) {
        _ if is_kept(column, mapping) => true,
        // Rankings show whether they need a column; ticks and scores do not.
        Heading::NoOption if kind != GridKind::Ranks => false,
        Heading::NoOption | Heading::Doubtful => {
            column.filled().all(|cell| fits(cell, column, kind, n_columns, mapping))
        }
        Heading::Other => true,
    });

    let is_doubtful = |column: &Column| is_suspect(column.heading) && !is_kept(column, mapping);
    let doubtful: Vec<_> = match kind {
        GridKind::Ranks => {
            let unneeded = unneeded(&columns, &is_doubtful);
            columns.retain(|column| !unneeded.contains(&column.at));
            breaking_rankings(&columns, mapping)
        }
        GridKind::Scores => {
            let off_scale = off_scale(&columns);
            let is_stray = |column: &&Column| {
                let is_odd = off_scale.contains(&column.at) || has_own_labels(column, &columns);
                is_doubtful(column) && !column.is_empty() || is_odd && !is_kept(column, mapping)
            };
            columns.iter().filter(is_stray).collect()
        }
        GridKind::Ticks => {
            let is_constant = |column: &Column| column.cells.iter().all(|cell| cell == "1");
            columns.iter().filter(|column| is_doubtful(column) && is_constant(column)).collect()
        }
    };

    if doubtful.is_empty() {
        return Ok(columns.iter().map(|column| column.at).collect());
    }
    Err(refusal(table, &doubtful, kind, mapping))
}

fn refusal(table: &Table, doubtful: &[&Column], kind: GridKind, mapping: &Mapping) -> Problems {
    let headings: Vec<_> = doubtful.iter().map(|column| column.heading).collect();
    let reason = match kind {
        GridKind::Ranks => "whose numbers repeat the ranks in the other columns",
        GridKind::Scores | GridKind::Ticks => "which may describe the voter",
    };
    let found = format!("{}, {reason}", listed(&headings));

    let kept = mapping.ballots.iter().flat_map(|columns| &columns.keep.0);
    let keep = line("keep", kept.map(String::as_str).chain(headings.iter().copied()));
    let hint = format!(
        "under `[ballots]`, {} leaves out what is no option, and {keep} confirms an option",
        also_ignoring(&headings, mapping)
    );
    crate::invalid(table.file, "only columns of options", &found, &hint)
}

/// Returns the positions of the columns whose numbers are far above a short scale that most share.
fn off_scale(columns: &[Column]) -> Vec<usize> {
    let points = |cell: &str| cell.parse::<f64>().unwrap_or(0.0);
    let top = |column: &Column| column.filled().map(points).fold(0.0, f64::max);
    let (low, high): (Vec<_>, Vec<_>) =
        columns.iter().partition(|column| top(column) <= TOP_OF_USUAL_SCALES);
    if low.len() <= high.len() {
        return Vec::new();
    }

    // Voters who share out a fixed number of points may give nearly all of them to one option.
    let sum = |row: usize| columns.iter().map(|column| points(&column.cells[row])).sum::<f64>();
    let sums: Vec<f64> = (0..columns[0].cells.len()).map(sum).filter(|sum| *sum > 0.0).collect();
    let budget = sums.iter().copied().fold(0.0, f64::max);
    if 2 * sums.iter().filter(|sum| **sum > budget - 0.5).count() > sums.len() {
        return Vec::new();
    }

    let top_of_scale = low.into_iter().map(top).fold(0.0, f64::max);
    high.iter().filter(|column| top(column) > 2.0 * top_of_scale).map(|column| column.at).collect()
}

/// Returns whether a column has labels such as `3 - North`, while the others share a scale that
/// lacks them.
fn has_own_labels(column: &Column, columns: &[Column]) -> bool {
    if !column.has_only(|cell| !is_number(cell) && is_score(cell)) {
        return false;
    }

    let own: BTreeSet<_> = column.filled().collect();
    let scores: Vec<_> = own.iter().filter_map(|cell| labelled_score(cell)).collect();
    let others = || columns.iter().filter(|other| other.at != column.at).flat_map(Column::filled);
    let contradicts =
        |cell: &str| labelled_score(cell).is_some_and(|score| scores.contains(&score));
    columns.len() > 2
        && others().all(|cell| !own.contains(cell))
        && (others().all(is_number) || others().any(contradicts))
}

/// Returns the positions of the doubtful columns that the rankings do not need. Tries keeping none,
/// each alone and all of them, and keeps the set with which the rows are most like rankings.
fn unneeded(columns: &[Column], is_doubtful: &dyn Fn(&Column) -> bool) -> Vec<usize> {
    let (doubtful, certain): (Vec<_>, Vec<_>) =
        columns.iter().partition(|column| is_doubtful(column));
    let fit_with = |added: &[&Column]| Ranks::of(&[&certain, added].concat()).fit();

    let mut needed = &doubtful[..0];
    let mut best_fit = fit_with(needed);
    for added in doubtful.chunks(1).take(MAX_SEARCHED).chain([&doubtful[..]]) {
        let fit = fit_with(added);
        if fit > best_fit {
            best_fit = fit;
            needed = added;
        }
    }

    let positions = doubtful.iter().map(|column| column.at);
    positions.filter(|at| needed.iter().all(|column| column.at != *at)).collect()
}

/// The ranks in the cells of each row.
struct Ranks(Vec<Vec<Option<u32>>>);

/// What becomes of the rows when some columns are left out.
#[derive(Default)]
struct Effect {
    /// The number of rows that become strict rankings: 1, 2, 3 and so on, each once.
    n_mended: usize,
    /// The number of mended rows in which a left-out column shared a rank above the last.
    n_disturbed: usize,
    /// The number of rows that cease to be strict rankings.
    n_spoilt: usize,
}

impl Ranks {
    fn of(columns: &[&Column]) -> Ranks {
        let n_rows = columns.first().map_or(0, |column| column.cells.len());
        let row =
            |nth: usize| columns.iter().map(|column| rank_in_cell(&column.cells[nth])).collect();
        Ranks((0..n_rows).map(row).collect())
    }

    /// Scores how much the rows look like rankings: one point for each row with a first rank, and
    /// one for each without gaps or equal ranks.
    fn fit(&self) -> usize {
        let n_with_first = self.0.iter().filter(|row| row.contains(&Some(1))).count();
        let n_strict =
            self.0.iter().filter(|row| is_strict(row.iter().flatten().copied().collect())).count();
        n_with_first + n_strict
    }

    /// Compares the rows with and without some columns, which are counted from 0.
    fn without(&self, is_left_out: &dyn Fn(usize) -> bool) -> Effect {
        let n_columns = self.0.first().map_or(0, Vec::len);
        let (left_out, kept): (Vec<_>, Vec<_>) = (0..n_columns).partition(|nth| is_left_out(*nth));

        let mut effect = Effect::default();
        for row in &self.0 {
            let rest: Vec<_> = kept.iter().filter_map(|nth| row[*nth]).collect();
            let disturbs = |rank: u32| (rank as usize) < kept.len() && rest.contains(&rank);
            let was_strict = is_strict(row.iter().flatten().copied().collect());
            let becomes_strict = is_strict(rest.clone());

            if becomes_strict && !was_strict {
                effect.n_mended += 1;
                effect.n_disturbed +=
                    usize::from(left_out.iter().filter_map(|nth| row[*nth]).any(disturbs));
            }
            effect.n_spoilt += usize::from(was_strict && !becomes_strict);
        }
        effect
    }
}

fn is_strict(mut ranks: Vec<u32>) -> bool {
    ranks.sort_unstable();
    !ranks.is_empty() && ranks.into_iter().zip(1..).all(|(rank, expected)| rank == expected)
}

/// Returns the columns without which equal ranks turn into plain rankings. Leaving out a real
/// option does the opposite: it opens a gap wherever that option is not last.
fn breaking_rankings<'c, 't>(columns: &'c [Column<'t>], mapping: &Mapping) -> Vec<&'c Column<'t>> {
    let ranks = Ranks::of(&columns.iter().collect::<Vec<_>>());
    let n_columns = columns.len();

    let mut best = Vec::new();
    let mut most_mended = 0;
    for suspects in suspects(n_columns) {
        let is_left_out = |nth: usize| suspects.iter().any(|range| range.contains(&nth));
        let left_out: Vec<_> =
            (0..n_columns).filter(|nth| is_left_out(*nth)).map(|nth| &columns[nth]).collect();
        if left_out.len() + 2 > n_columns || left_out.iter().any(|column| is_kept(column, mapping))
        {
            continue;
        }

        // The limits are assumed. They leave room for voters who skip or repeat a rank.
        let Effect { n_mended, n_disturbed, n_spoilt } = ranks.without(&is_left_out);
        let is_stray = n_disturbed > 0
            && n_mended >= 2
            && 3 * n_mended >= ranks.0.len()
            && 10 * n_spoilt <= n_mended;
        if is_stray && n_mended > most_mended {
            most_mended = n_mended;
            best = left_out;
        }
    }
    best
}

/// Returns the sets of columns that may be no options, the smallest first: those at the edges, and
/// each alone.
fn suspects(n_columns: usize) -> Vec<[Range<usize>; 2]> {
    let mut sets = Vec::new();
    for n_suspects in 1..=(2 * MAX_AT_EDGE).min(n_columns) {
        for n_before in (n_suspects.saturating_sub(MAX_AT_EDGE)..=n_suspects.min(MAX_AT_EDGE)).rev()
        {
            sets.push([0..n_before, n_columns - (n_suspects - n_before)..n_columns]);
        }
        if n_suspects == 1 && n_columns <= MAX_SEARCHED {
            sets.extend((1..n_columns - 1).map(|nth| [nth..nth + 1, 0..0]));
        }
    }
    sets
}
