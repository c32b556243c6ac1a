//! Tells a row or a column of sums from a voter or a proposal with such a name as `Total`.
//!
//! As in every table, the label says that it is a total. But a total casts no ballot: one with a
//! choice of its own is a voter, unless its weight adds up those of at least two such ballots.

use super::rows::RowReader;
use crate::amount::Amount;
use crate::import::mapping::Mapping;
use crate::import::words::Meaning;
use crate::table::{Row, Table};
use folkmoot_engine::scenario::{Figure, Problems};
use folkmoot_scenario_file::table::{folded, is_total_label};
use std::collections::BTreeMap;

/// Returns whether a text of a table can be the label of a total. A saved record has none.
pub(super) fn is_label(table: &Table, text: &str) -> bool {
    !table.is_as_saved() && is_total_label(text)
}

/// Returns whether a cell is a word for yes, no or abstain. A number could be a sum.
pub(super) fn is_ballot_word(cell: &str, mapping: &Mapping) -> bool {
    Figure::read(cell).is_none() && matches!(mapping.words.known(cell), Some(Meaning::Cast(_)))
}

/// Returns whether a column of a wide table has the heading of a total, and no ballot.
pub(super) fn is_column_of_sums(table: &Table, column: usize, mapping: &Mapping) -> bool {
    if !is_label(table, &table.columns[column]) {
        return false;
    }
    let mut has_ballot = false;
    let surveyed = table.for_each(|row| {
        has_ballot |= is_ballot_word(row.text(column), mapping);
        Ok(())
    });
    surveyed.is_ok() && !has_ballot
}

/// The ballots for one choice on one proposal.
#[derive(Default)]
struct Tally {
    n_ballots: usize,
    weight: Amount,
}

/// Finds the totals of a table with a row for each ballot.
pub(super) struct LongTotals<'t> {
    table: &'t Table<'t>,
    reader: &'t RowReader<'t>,
    mapping: &'t Mapping,
    choice: Option<usize>,
    /// By proposal and choice, the ballots without the label of a total; and by their ids, the rows
    /// with one. They are counted when the first such label is met.
    tallies: Option<BTreeMap<Vec<String>, Tally>>,
}

impl<'t> LongTotals<'t> {
    pub(super) fn new(
        table: &'t Table<'t>,
        reader: &'t RowReader<'t>,
        choice: Option<usize>,
        mapping: &'t Mapping,
    ) -> LongTotals<'t> {
        LongTotals { table, reader, mapping, choice, tallies: None }
    }

    /// Returns the label of a row, if the row is a total.
    pub(super) fn label_of<'r>(&mut self, row: &'r Row) -> Result<Option<&'r str>, Problems> {
        let Some(label) = self.reader.labels(row).find(|it| is_label(self.table, it)) else {
            return Ok(None);
        };
        if self.tallies.is_none() {
            self.tallies = Some(self.count()?);
        }

        let choice = row.text(self.choice);
        let tallies = self.tallies.as_ref();
        let alike = tallies.and_then(|tallies| tallies.get(&self.key(row)));
        let is_option = alike.is_some() && !choice.is_empty() && Figure::read(choice).is_none();
        let adds_up =
            |tally: &Tally| tally.n_ballots >= 2 && Some(tally.weight) == self.weight(row);

        // A voter has one ballot on a proposal, but there is a total for each choice.
        let has_twin = tallies
            .and_then(|it| it.get(&self.key_of_label(row, label)))
            .is_some_and(|it| it.n_ballots > 1);
        let is_ballot = is_option || is_ballot_word(choice, self.mapping);
        Ok((!is_ballot || has_twin || alike.is_some_and(adds_up)).then_some(label))
    }

    fn count(&self) -> Result<BTreeMap<Vec<String>, Tally>, Problems> {
        let mut tallies: BTreeMap<Vec<String>, Tally> = BTreeMap::new();
        self.table.for_each(|row| {
            let label = self.reader.labels(row).find(|label| is_label(self.table, label));
            let key = label.map_or_else(|| self.key(row), |label| self.key_of_label(row, label));
            let tally = tallies.entry(key).or_default();
            tally.n_ballots += 1;
            tally.weight = [tally.weight].into_iter().chain(self.weight(row)).sum();
            Ok(())
        })?;
        Ok(tallies)
    }

    fn key(&self, row: &Row) -> Vec<String> {
        let columns = self.reader.proposal.columns().chain(self.choice);
        columns.map(|column| folded(row.text(column))).collect()
    }

    fn key_of_label(&self, row: &Row, label: &str) -> Vec<String> {
        let ids = self.reader.labels(row).chain([label]);
        ids.map(folded).collect()
    }

    fn weight(&self, row: &Row) -> Option<Amount> {
        row.weight(self.reader.weight, self.reader.decimals()).ok().flatten()
    }
}
