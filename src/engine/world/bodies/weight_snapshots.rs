//! Snapshots of voting weight in a stage. Proposals that enter the stage share the latest snapshot.
//! Later changes in holdings do not alter a snapshot that is in use; an open stage that follows its
//! body's seats is given a new one.

use super::seat_run::SeatRun;
use folkmoot_base::units::Weight;
use std::ops::{Index, Range};
use std::sync::Arc;

/// Voting weights indexed by member, covering the ids from a body's first member to its last.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct WeightTable {
    first_party: usize,
    weights: Vec<Weight>,
}

impl WeightTable {
    /// Resizes the table to cover these seat runs, and sets every weight to 0.
    fn restart(&mut self, seat_runs: &[SeatRun]) {
        self.first_party =
            seat_runs.iter().map(|seat_run| seat_run.parties().start).min().unwrap_or(0);
        let end = seat_runs
            .iter()
            .map(|seat_run| seat_run.first.idx() + seat_run.capacity as usize)
            .max()
            .unwrap_or(0);
        self.weights.clear();
        self.weights.resize(end - self.first_party, Weight(0));
    }

    /// Returns a party's weight, or `None` if the party lies outside the table.
    pub(crate) fn get(&self, party: usize) -> Option<Weight> {
        self.weights.get(party.checked_sub(self.first_party)?).copied()
    }

    /// Returns the weights of the parties in `range`.
    pub(crate) fn of(&self, range: Range<usize>) -> &[Weight] {
        &self.weights[range.start - self.first_party..range.end - self.first_party]
    }

    /// Returns the weights of the parties in `range`, mutably.
    pub(crate) fn of_mut(&mut self, range: Range<usize>) -> &mut [Weight] {
        &mut self.weights[range.start - self.first_party..range.end - self.first_party]
    }

    /// Returns all weights in the table, mutably.
    pub(crate) fn all(&mut self) -> &mut [Weight] {
        &mut self.weights
    }
}

impl Index<usize> for WeightTable {
    type Output = Weight;
    fn index(&self, party: usize) -> &Weight {
        &self.weights[party - self.first_party]
    }
}

/// The current weight tables, and earlier tables that open proposals may still read.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct WeightSnapshots {
    current: Vec<Arc<WeightTable>>,
    past: Vec<Arc<WeightTable>>,
    draft: WeightTable,
    /// The table for stages in which nobody is asked.
    empty_table: Arc<WeightTable>,
    /// The table with one vote for each party, filled when it is first needed.
    equal_table: Arc<WeightTable>,
}

impl WeightSnapshots {
    /// Empties the current tables, so that no weight carries over into the next run.
    pub(crate) fn forget(&mut self) {
        for table in &mut self.current {
            Arc::get_mut(table).expect("nobody reads weights between two runs").restart(&[]);
        }
    }

    /// Returns the current weight table with index `at`.
    pub(crate) fn get(&self, at: usize) -> &Arc<WeightTable> {
        &self.current[at]
    }

    /// Returns the empty table, for proposals that nobody acts on.
    pub(crate) fn nothing(&self) -> Arc<WeightTable> {
        Arc::clone(&self.empty_table)
    }

    /// Returns a table that gives each party one vote.
    pub(crate) fn equal(&mut self, n_parties: usize) -> Arc<WeightTable> {
        if self.equal_table.weights.len() < n_parties {
            self.equal_table =
                Arc::new(WeightTable { first_party: 0, weights: vec![Weight::ONE; n_parties] });
        }
        Arc::clone(&self.equal_table)
    }

    /// Returns a zeroed draft table for these seat runs, to be filled in before `adopt` is called.
    pub(crate) fn draft(&mut self, seat_runs: &[SeatRun]) -> &mut WeightTable {
        self.draft.restart(seat_runs);
        &mut self.draft
    }

    /// Makes the draft the current table `at`, unless no seat holder's weight has changed. The
    /// weights of members who have left do not matter, since they no longer act.
    ///
    /// * `n_parties`: the total number of parties, so that a new buffer can serve any body.
    pub(crate) fn adopt(
        &mut self,
        at: usize,
        mut holders: impl Iterator<Item = Range<usize>>,
        n_parties: usize,
    ) {
        let WeightSnapshots { current, past, draft, .. } = self;
        let new =
            || Arc::new(WeightTable { first_party: 0, weights: Vec::with_capacity(n_parties) });
        if at == current.len() {
            current.push(new());
        }

        let table = &mut current[at];
        let covers =
            (table.first_party, table.weights.len()) == (draft.first_party, draft.weights.len());
        if covers && holders.all(|held| table.of(held.clone()) == draft.of(held)) {
            return;
        }

        if Arc::strong_count(table) > 1 {
            match past.iter_mut().find(|past| Arc::strong_count(past) == 1) {
                Some(unread) => std::mem::swap(table, unread),
                None => past.push(std::mem::replace(table, new())),
            }
        }
        let table = Arc::get_mut(table).expect("nobody else reads it");
        table.first_party = draft.first_party;
        table.weights.clone_from(&draft.weights);
    }
}
