//! Decides what each column of a table of requests is read as.

use super::dates::is_date;
use super::headings::{
    Key, LAST_RANK, Meaning, PLAIN_RANK, heads_payments, heads_totals, may_head_sums,
};
use super::sheet::Sheet;
use super::sums::is_sum;
use super::{Refusal, Selection};
use crate::edits::NONE;
use crate::file::requests::RequestColumns;
use crate::register::money::is_scaled;
use crate::table::{Choice, Question, folded, named_column, quoted_list};

/// The most answers to a question on a column under which the rows are searched for further
/// questions.
const MAX_TRIED_ANSWERS: usize = 6;

/// The columns that are read, by index.
#[derive(Clone, Default)]
pub(super) struct Columns {
    /// The columns of sums, the preferred one first; none if the requests spend nothing.
    pub amounts: Vec<usize>,
    pub date: Option<usize>,
    pub decided: Option<usize>,
    pub outcome: Option<usize>,
    pub asker: Option<usize>,
}

/// The ways in which the columns of a table can be read.
pub(super) struct Readings {
    /// The likeliest reading. It is the only one unless there are questions.
    pub first: Columns,
    /// The readings that differ from the first in the answer to one question.
    pub others: Vec<Columns>,
    pub questions: Vec<Question>,
}

/// Several columns that one key could stand for.
struct Doubt {
    key: Key,
    columns: Vec<usize>,
}

/// Returns the headings that the user has chosen for any key.
fn chosen_headings(chosen: &RequestColumns) -> impl Iterator<Item = &String> {
    let RequestColumns { amount, date, decided, outcome, asker } = chosen;
    let amounts = amount.iter().flat_map(|headings| &headings.0);
    amounts.chain([date, decided, outcome, asker].into_iter().flatten())
}

/// Rates a cell as a heading: 1 if it is a usual one or the user has named it, and otherwise 0.
pub(super) fn score(cell: &str, selection: Selection) -> usize {
    let mut named = chosen_headings(selection.columns).chain(selection.only.keys());
    usize::from(Meaning::of(cell).is_some() || named.any(|name| folded(name) == folded(cell)))
}

impl Columns {
    /// Returns the columns of dates: that of the request first, then that of the decision.
    pub(super) fn dates(&self) -> impl Iterator<Item = usize> + Clone + use<> {
        self.date.into_iter().chain(self.decided)
    }

    /// Returns every column that is read.
    pub(super) fn all(&self) -> impl Iterator<Item = usize> {
        self.amounts.iter().copied().chain(self.dates()).chain(self.outcome).chain(self.asker)
    }

    /// Returns these columns with another one for a key.
    fn with(&self, key: Key, column: usize) -> Columns {
        let mut columns = self.clone();
        match key {
            Key::Amount => columns.amounts = vec![column],
            Key::Date => columns.date = Some(column),
            Key::Decided => columns.decided = Some(column),
            Key::Outcome => columns.outcome = Some(column),
            Key::Asker => columns.asker = Some(column),
        }
        columns
    }

    /// Says what each column is read as.
    pub(super) fn describe(&self, sheet: &Sheet) -> String {
        let quoted = |column: &usize| format!("`{}`", sheet.heading(*column).replace('\n', " "));
        let mut parts = Vec::new();
        if !self.amounts.is_empty() {
            let amounts: Vec<String> = self.amounts.iter().map(quoted).collect();
            parts.push(format!("{} as {}", amounts.join(" or else "), Key::Amount.content()));
        }

        for (key, column) in [
            (Key::Date, self.date),
            (Key::Decided, self.decided),
            (Key::Outcome, self.outcome),
            (Key::Asker, self.asker),
        ] {
            parts.extend(column.map(|column| format!("{} as {}", quoted(&column), key.content())));
        }
        folkmoot_base::format::list(&parts)
    }
}

impl Readings {
    /// Takes the columns that the user has chosen, and finds the others by their headings, or else
    /// by their cells.
    pub(super) fn of(sheet: &Sheet, selection: Selection) -> Result<Readings, Refusal> {
        let chosen = selection.columns;
        let mut finder = Finder::new(sheet, chosen);
        let mut first = Columns {
            amounts: Vec::new(),
            date: finder.one(Key::Date, chosen.date.as_deref())?,
            decided: finder.one(Key::Decided, chosen.decided.as_deref())?,
            outcome: finder.one(Key::Outcome, chosen.outcome.as_deref())?,
            asker: finder.one(Key::Asker, chosen.asker.as_deref())?,
        };
        if first.dates().next().is_none() {
            let (key, column) = finder.only_dates(chosen)?;
            first = first.with(key, column);
        }
        first.amounts = finder.amounts(selection, &first)?;

        let mut headings = first.amounts.iter().map(|column| sheet.heading(*column));
        if let Some(heading) = headings.find(|heading| is_scaled(heading)) {
            let problem = sheet.problem(format!("expected sums of money, found `{heading}`"));
            let hint =
                "write whole sums, such as 70000 for 70 thousand, under the heading `Amount`";
            return Err(problem.hint(hint).into());
        }

        let mut others = Vec::new();
        for Doubt { key, columns } in &finder.doubts {
            let tried = columns.iter().take(MAX_TRIED_ANSWERS).skip(1);
            others.extend(tried.map(|column| first.with(*key, *column)));
        }
        let questions = finder.doubts.iter().map(|doubt| doubt.question(sheet)).collect();
        Ok(Readings { first, others, questions })
    }
}

impl Doubt {
    fn question(&self, sheet: &Sheet) -> Question {
        let choice = |column: &usize| {
            let heading = sheet.heading(*column);
            let example = sheet.values(*column).next().unwrap_or_default();
            Choice::new(heading, format!("the column `{heading}`, which begins with `{example}`"))
        };
        Question {
            text: format!("Which column has {}?", self.key.content()),
            key: vec!["columns".to_owned(), self.key.name().to_owned()],
            choices: self.columns.iter().map(choice).collect(),
            takes_several: false,
        }
    }
}

/// Finds columns, and notes where it is in doubt.
struct Finder<'s> {
    sheet: &'s Sheet,
    /// The columns that have a heading and values, and that the user has not chosen for any key.
    /// Exports keep the columns that their owner never fills.
    free: Vec<(usize, Option<Meaning>)>,
    doubts: Vec<Doubt>,
}

impl<'s> Finder<'s> {
    fn new(sheet: &'s Sheet, chosen: &RequestColumns) -> Finder<'s> {
        let taken: Vec<String> = chosen_headings(chosen).map(|heading| folded(heading)).collect();
        let mut free = Vec::new();
        for (column, heading) in sheet.headings().into_iter().enumerate() {
            let is_free = !heading.is_empty() && !taken.contains(&folded(heading));
            if is_free && sheet.values(column).next().is_some() {
                free.push((column, Meaning::of(heading)));
            }
        }
        Finder { sheet, free, doubts: Vec::new() }
    }

    fn named(&self, key: Key, heading: &str) -> Result<usize, Refusal> {
        Ok(named_column(self.sheet.name(), &self.sheet.headings(), key.name(), heading)?)
    }

    fn with_meaning(&self, key: Key, rank: usize) -> Vec<usize> {
        let own = self.free.iter().filter(|(_, meaning)| *meaning == Some(Meaning { key, rank }));
        own.map(|(column, _)| *column).collect()
    }

    /// Returns the first of the columns that a key could stand for, and notes a doubt if there are
    /// several.
    fn first_of(&mut self, key: Key, columns: Vec<usize>) -> Option<usize> {
        let first = columns.first().copied();
        if columns.len() > 1 {
            self.doubts.push(Doubt { key, columns });
        }
        first
    }

    /// Returns the column of a key that takes one; `None` if there is none, or the user declines.
    fn one(&mut self, key: Key, chosen: Option<&str>) -> Result<Option<usize>, Refusal> {
        match chosen {
            Some(NONE) => return Ok(None),
            Some(heading) => return self.named(key, heading).map(Some),
            None => {}
        }

        let is_of_dates = key == Key::Date || key == Key::Decided;
        let ranks = 0..if is_of_dates { LAST_RANK } else { 2 * LAST_RANK };
        let mut found = ranks.map(|rank| self.with_meaning(key, rank));
        let columns = found.find(|columns| !columns.is_empty()).unwrap_or_default();
        Ok(self.first_of(key, columns))
    }

    /// Finds the dates of a table in which no heading says surely that it has them.
    fn only_dates(&mut self, chosen: &RequestColumns) -> Result<(Key, usize), Refusal> {
        let mut columns = Vec::new();
        let mut has_booking = false;
        for &(column, meaning) in &self.free {
            let is_headed = meaning.is_some_and(|it| it.key == Key::Date || it.key == Key::Decided);
            if is_headed || self.sheet.mostly_holds(column, &is_date) {
                columns.push(column);
                has_booking |= meaning.is_some_and(|it| it.key == Key::Decided);
            }
        }

        let is_decided = has_booking && chosen.decided.is_none() || chosen.date.is_some();
        let key = if is_decided { Key::Decided } else { Key::Date };
        let expected = "a column of dates, such as `Date` or `Award date`";
        let column = self.first_of(key, columns).ok_or_else(|| self.missing(key, expected))?;
        Ok((key, column))
    }

    /// Finds the columns of sums, beside the `others` that are read.
    fn amounts(&mut self, selection: Selection, others: &Columns) -> Result<Vec<usize>, Refusal> {
        match &selection.columns.amount {
            Some(headings) if headings.0 == [NONE] && !selection.needs_sums => {
                return Ok(Vec::new());
            }
            Some(headings) => {
                return headings.0.iter().map(|it| self.named(Key::Amount, it)).collect();
            }
            None => {}
        }

        let weakly_headed = self.with_meaning(Key::Amount, LAST_RANK);
        let mut amounts = Vec::new();
        for rank in 0..LAST_RANK {
            let columns = self.with_meaning(Key::Amount, rank);
            let mut rivals = columns.clone();
            if rank == PLAIN_RANK && !columns.is_empty() {
                rivals.extend(
                    weakly_headed.iter().filter(|it| heads_totals(self.sheet.heading(**it))),
                );
            }
            if self.disagree(&rivals) {
                return Ok(Vec::from_iter(self.first_of(Key::Amount, rivals)));
            }
            amounts.extend(columns);
        }
        if !amounts.is_empty() {
            return Ok(amounts);
        }

        let columns = self.possible_sums(others);
        if !selection.needs_sums && !columns.iter().any(|column| weakly_headed.contains(column)) {
            return Ok(Vec::new());
        }
        let expected = "a column of sums, such as `Amount` or `Cost`";
        let column = self.first_of(Key::Amount, columns);
        Ok(vec![column.ok_or_else(|| self.missing(Key::Amount, expected))?])
    }

    /// Returns the columns that may have the sums, in a table without a plain heading for them.
    fn possible_sums(&self, others: &Columns) -> Vec<usize> {
        let heading = |column: usize| self.sheet.heading(column);
        let mut numeric: Vec<usize> = self.free.iter().map(|(column, _)| *column).collect();
        numeric.retain(|it| {
            others.all().all(|read| read != *it) && self.sheet.mostly_holds(*it, &is_sum)
        });

        let weakly_headed = self.with_meaning(Key::Amount, LAST_RANK);
        let mut paid = numeric.clone();
        paid.retain(|it| weakly_headed.contains(it) && heads_payments(heading(*it)));
        if !paid.is_empty() {
            return paid;
        }

        let has_word = |column: usize, word: &str| heading(column).to_lowercase().contains(word);
        let has_debit = numeric.iter().any(|column| has_word(*column, "debit"));
        numeric.retain(|it| may_head_sums(heading(*it)) || has_debit && has_word(*it, "credit"));
        numeric
    }

    /// Returns whether any row has different values in some columns.
    fn disagree(&self, columns: &[usize]) -> bool {
        let has_two_values = |row| {
            let mut values = columns.iter().filter_map(|column| self.sheet.value(row, *column));
            values.next().is_some_and(|first| values.any(|other| other != first))
        };
        columns.len() > 1 && (0..self.sheet.n_rows()).any(has_two_values)
    }

    fn missing(&self, key: Key, expected: &str) -> Refusal {
        let headings = self.free.iter().map(|(column, _)| self.sheet.heading(*column));
        let message = format!("expected {expected}, found {}", quoted_list(headings));
        let hint = format!(
            "if a column has them, choose it by its heading: `columns.{} = \"HEADING\"`",
            key.name()
        );
        self.sheet.problem(message).hint(hint).into()
    }
}
