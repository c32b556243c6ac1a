//! Finds the columns whose headings are ranks, and whose cells name options.

use super::ordinals::{loose_rank_in_heading, rank_in_cell, rank_in_heading, split_id};
use super::sample::{self, Column, is_rank};
use crate::import::mapping::Mapping;
use crate::import::source::line;
use crate::table::Table;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::table::folded;
use std::collections::{BTreeMap, BTreeSet};

/// The columns of one ranked question, with a column for each rank.
pub(super) struct RankColumns {
    pub question: String,
    /// Each rank with its column, in rising order.
    ranks: Vec<(u32, usize)>,
}

impl RankColumns {
    pub(super) fn positions(&self) -> impl Iterator<Item = usize> {
        self.ranks.iter().map(|(_, at)| *at)
    }

    /// Returns the first rank that has no column of its own, with the column in its place.
    fn gap(&self) -> Option<(u32, usize)> {
        let mut numbered = self.ranks.iter().zip(1..);
        numbered
            .find(|((rank, _), expected)| rank != expected)
            .map(|((_, at), expected)| (expected, *at))
    }

    fn is_complete(&self) -> bool {
        self.ranks.len() > 1 && self.gap().is_none()
    }

    fn are_motions(&self, table: &Table, mapping: &Mapping) -> bool {
        let is_answer = |cell: &str| cell.is_empty() || mapping.words.known(cell).is_some();
        table.all(|row| self.positions().all(|at| is_answer(row.text(at))))
    }

    /// Returns whether the cells could be rankings. Numbered motions or rounds have the words of
    /// answers, or the same word twice in many rows.
    pub(super) fn look_ranked(&self, table: &Table, mapping: &Mapping) -> bool {
        let columns = sample::read(table, self.positions(), mapping);
        if columns.iter().flat_map(Column::filled).any(|cell| mapping.words.known(cell).is_some()) {
            return false;
        }

        let repeats = |row: &usize| {
            let mut seen = BTreeSet::new();
            let cells = columns.iter().map(|column| &column.cells[*row]);
            cells.filter(|cell| !cell.is_empty()).any(|cell| !seen.insert(cell))
        };
        let n_rows = columns[0].cells.len();
        3 * (0..n_rows).filter(repeats).count() < n_rows
    }

    /// Returns whether the cells are names, one of which stands under two headings.
    fn share_names(&self, table: &Table, mapping: &Mapping) -> bool {
        let mut first_columns = BTreeMap::new();
        let mut is_shared = false;
        for column in sample::read(table, self.positions(), mapping) {
            for cell in column.filled() {
                if is_rank(cell) {
                    return false;
                }
                is_shared |= *first_columns.entry(folded(cell)).or_insert(column.at) != column.at;
            }
        }
        is_shared
    }

    fn check(&self, table: &Table) -> Result<(), Problems> {
        if let Some((rank, at)) = self.gap() {
            let heading = table.columns[at].as_str();
            let hint = format!(
                "head the columns `1st choice`, `2nd choice` and so on; if it is a poll of its own, add {} under `[ballots]`",
                line("keep", [heading])
            );
            let expected = format!("a column for rank {rank}");
            return Err(crate::invalid(table.file, &expected, &format!("`{heading}`"), &hint));
        }

        let are_numbers = |at: usize| {
            table.columns[at].parse::<u32>().is_ok()
                && table.all(|row| row.text(at).is_empty() || rank_in_cell(row.code(at)).is_some())
        };
        if self.positions().all(are_numbers) {
            let hint =
                "head them `Choice 1`, `Choice 2` if they are ranks, or with the options' names";
            let expected = "headings that tell ranks from options";
            return Err(crate::invalid(table.file, expected, "numbers above numbers", hint));
        }
        Ok(())
    }
}

/// Groups items by their question, in the order of the table.
pub(super) fn grouped<T>(items: impl Iterator<Item = (String, T)>) -> Vec<(String, Vec<T>)> {
    let mut groups = Vec::<(String, Vec<T>)>::new();
    for (question, item) in items {
        match groups.iter_mut().find(|(known, _)| folded(known) == folded(&question)) {
            Some((_, group)) => group.push(item),
            None => groups.push((question, vec![item])),
        }
    }
    groups
}

/// Groups the columns in whose headings `split` finds a question and a rank.
fn by_question(
    free: &[(usize, &str)],
    split: &dyn Fn(&str) -> Option<(String, u32)>,
) -> Vec<RankColumns> {
    let ranked = free.iter().filter_map(|(at, heading)| {
        let (question, rank) = split(heading)?;
        Some((question, (rank, *at)))
    });

    let mut groups = Vec::new();
    for (question, mut ranks) in grouped(ranked) {
        ranks.sort_unstable();
        groups.push(RankColumns { question, ranks });
    }
    groups
}

/// Groups the columns whose headings are clearly ranks. A number in brackets at the end is an id if
/// more columns form whole rankings without it.
fn with_clear_headings(free: &[(usize, &str)], is_asked: bool) -> Vec<RankColumns> {
    let whole = |heading: &str| rank_in_heading(heading, is_asked);
    let before_id = |heading: &str| whole(split_id(heading)?.0);
    let with_ids = by_question(free, &whole);
    let without_ids = by_question(free, &|heading| before_id(heading).or_else(|| whole(heading)));

    let n_ranked = |groups: &[RankColumns]| -> usize {
        groups.iter().filter(|group| group.is_complete()).map(|group| group.ranks.len()).sum()
    };
    let is_known = n_ranked(&with_ids) > 0 && n_ranked(&with_ids) >= n_ranked(&without_ids);
    if is_known { with_ids } else { without_ids }
}

/// Finds the rankings among the `free` columns. Headings such as `1st choice` are enough, unless
/// the cells say yes and no. Vaguer headings count only if the mapping asks for ranks (`is_asked`).
pub(super) fn find(
    table: &Table,
    free: &[(usize, &str)],
    mapping: &Mapping,
    is_asked: bool,
) -> Result<Vec<RankColumns>, Problems> {
    let mut found = Vec::new();
    for group in with_clear_headings(free, is_asked) {
        // A second rank alone shows that the heading of the first was not understood.
        let is_alone = group.ranks.len() == 1 && group.ranks[0].0 != 2;
        if is_alone || !is_asked && group.are_motions(table, mapping) {
            continue;
        }
        group.check(table)?;
        found.push(group);
    }
    if !is_asked {
        return Ok(found);
    }

    let is_taken = |at: usize| found.iter().flat_map(RankColumns::positions).any(|own| own == at);
    let rest: Vec<_> = free.iter().copied().filter(|(at, _)| !is_taken(*at)).collect();
    for group in by_question(&rest, &loose_rank_in_heading) {
        if group.is_complete()
            && group.share_names(table, mapping)
            && group.look_ranked(table, mapping)
        {
            found.push(group);
        }
    }
    Ok(found)
}
