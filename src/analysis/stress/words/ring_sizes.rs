//! What a remedy changes for each number of thieves, as a table and as a clause.

use super::Wording;
use super::lines::describe_takers;
use super::summary::{Section, ShownAttack};
use crate::stress::lines::ring_sizes::{SizeRow, Thieves};
use crate::stress::rows::MIN_RISE;
use crate::stress::{Remedy, TheftLine};
use folkmoot_base::text::count;

/// The factor by which a ring between two members and the largest must raise today's theft.
const MIN_RISE_BETWEEN: f64 = 1.25;

impl Wording<'_> {
    /// Returns the table of the most that up to so many members take, today and with a remedy.
    pub(super) fn ring_size_section(&self, remedy: &Remedy) -> Section {
        let mut section = Section::new("the most that they take, by the same plans");
        for row in shown_rows(remedy.by_ring_size()) {
            let lines = [row.today, row.with_remedy];
            let losses = lines.map(|line| self.sum_or_nothing(line)).into_iter().zip(row.sums());
            let way = row.with_remedy.map(|it| format!("with the remedy: {}", describe_takers(it)));
            section.rows.push(ShownAttack {
                label: label(row.thieves),
                detail: String::new(),
                allowed: String::new(),
                losses: losses.collect(),
                way: way.unwrap_or_default(),
            });
        }
        section
    }

    pub(super) fn sum_or_nothing(&self, line: Option<&TheftLine>) -> String {
        line.map_or("nothing".to_owned(), |line| self.sum_of_line(line))
    }

    /// Says what the smallest ring, those who take most and a stranger take with a remedy.
    pub(super) fn describe_sums_with(&self, remedy: &Remedy) -> String {
        let rows = shown_rows(remedy.by_ring_size());
        let by_members = || rows.iter().filter(|row| row.thieves != Thieves::Stranger);
        let smallest_ring =
            by_members().find(|row| row.today.is_some_and(|it| !it.rings.is_empty()));
        let named = [smallest_ring, by_members().next_back()].map(|row| row.map(|it| it.thieves));

        let mut clauses = Vec::new();
        if remedy.ends_paying_alone() {
            clauses.push("nobody can pay alone".to_owned());
        }
        for row in &rows {
            if row.thieves == Thieves::Stranger || named.contains(&Some(row.thieves)) {
                clauses.push(self.describe_row(row));
            }
        }
        clauses.join("; ")
    }

    /// Words one row: `two members take about £2 400 (today £10 000)`.
    fn describe_row(&self, row: &SizeRow) -> String {
        let who = match row.thieves {
            Thieves::Members(1) => "one member takes".to_owned(),
            Thieves::Members(n_members) => format!("{} members take", count(n_members)),
            Thieves::Stranger => "a stranger takes".to_owned(),
        };
        let about = if row.with_remedy.is_some() { "about " } else { "" };

        let [today, then] = [row.today, row.with_remedy].map(|line| self.sum_or_nothing(line));
        if today == then {
            return format!("{who} {about}{then}, as today");
        }
        format!("{who} {about}{then} (today {today})")
    }
}

/// Leaves out the rows in which more members take about what fewer do today. The largest ring that
/// adds to either sum stays, so the most that a remedy leaves is always shown.
pub(super) fn shown_rows(rows: Vec<SizeRow<'_>>) -> Vec<SizeRow<'_>> {
    let rows = rows_that_add(rows);
    let largest = rows.iter().rposition(|row| row.thieves != Thieves::Stranger);

    let mut shown: Vec<SizeRow> = Vec::new();
    for (at, row) in rows.into_iter().enumerate() {
        let by_fewer = shown.last().map_or(0.0, |it| it.sums()[0]);
        let is_between = matches!(row.thieves, Thieves::Members(3..)) && Some(at) != largest;
        if !is_between || row.sums()[0] > MIN_RISE_BETWEEN * by_fewer {
            shown.push(row);
        }
    }
    shown
}

fn rows_that_add(rows: Vec<SizeRow<'_>>) -> Vec<SizeRow<'_>> {
    let mut shown: Vec<SizeRow> = Vec::new();
    for row in rows {
        let by_fewer = shown.last().map_or([0.0; 2], SizeRow::sums);
        let adds = row.sums().into_iter().zip(by_fewer).any(|(sum, less)| sum > MIN_RISE * less);
        if adds || row.thieves == Thieves::Stranger {
            shown.push(row);
        }
    }
    shown
}

pub(super) fn label(thieves: Thieves) -> String {
    match thieves {
        Thieves::Members(1) => "one member".to_owned(),
        Thieves::Members(n_members) => format!("up to {} members", count(n_members)),
        Thieves::Stranger => "a stranger".to_owned(),
    }
}
