//! What has been committed under each spending limit.
//!
//! Commitments are kept with their day, not summed by period, so that a limit which a change
//! introduces or alters finds all that falls in its own period.

use crate::reuse::reusable;
use crate::scenario::SpendingControl;
use folkmoot_base::units::{Money, ProposalId, Tick};

#[derive(Clone, Copy)]
struct Commitment {
    control: SpendingControl,
    at: Tick,
    proposal: ProposalId,
    cost: Money,
    /// The total committed under the control so far, this commitment included.
    running_total: Money,
}

/// The log of the money committed to proposals under each spending limit, in order of time.
#[derive(Default)]
pub(in crate::world) struct Commitments {
    entries: Vec<Commitment>,
}

reusable!(Commitments: entries);

impl Commitments {
    /// Reserves capacity for `n_proposals`, with three entries each: for the limits of a kind, a
    /// cell and a body.
    pub(crate) fn make_room(&mut self, n_proposals: usize) {
        self.entries.reserve(3 * n_proposals);
    }

    pub(crate) fn record(
        &mut self,
        control: SpendingControl,
        at: Tick,
        proposal: ProposalId,
        cost: Money,
    ) {
        let before = self
            .entries
            .iter()
            .rfind(|entry| entry.control == control)
            .map_or(Money(0), |entry| entry.running_total);
        self.entries.push(Commitment { control, at, proposal, cost, running_total: before + cost });
    }

    /// Returns the money committed under a spending control at or after tick `from`.
    pub(crate) fn total_since(&self, control: SpendingControl, from: Tick) -> Money {
        let mut entries = self.since(control, from);
        let Some(first) = entries.next() else { return Money(0) };
        entries.next_back().unwrap_or(first).running_total - first.running_total + first.cost
    }

    /// Returns the money committed under a control from a tick on, to the proposals that `includes`
    /// selects.
    pub(crate) fn part_since(
        &self,
        control: SpendingControl,
        from: Tick,
        includes: impl Fn(ProposalId) -> bool,
    ) -> Money {
        self.since(control, from)
            .filter(|entry| includes(entry.proposal))
            .map(|entry| entry.cost)
            .sum()
    }

    fn since(
        &self,
        control: SpendingControl,
        from: Tick,
    ) -> impl DoubleEndedIterator<Item = &Commitment> {
        let first = self.entries.partition_point(|entry| entry.at < from);
        self.entries[first..].iter().filter(move |entry| entry.control == control)
    }
}
