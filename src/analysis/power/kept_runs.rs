//! The staged and watched runs of one rule set, for a caller that compares it with several others.
//!
//! What a side achieves in a dispute depends on its own rule set alone. So the outcomes are kept by
//! people, action and variant, and any later comparison stages only what is missing.

use super::Side;
use super::accounts::RowShare;
use super::dispute::{Abort, Action, Dispute, Outcome};
use super::watched_rows::{Watch, WatchedRows};

/// What the disputes and the watched runs of one rule set have shown so far. All lists by replicate
/// begin at 0 and have no gap.
#[derive(Default)]
pub struct KeptRuns {
    disputes: Vec<KeptDispute>,
    /// By replicate, the rows of the calm run; none if it failed.
    pub(super) calm_rows: Vec<Vec<RowShare>>,
    pub(super) watched: Vec<(Watch, WatchedRows)>,
}

struct KeptDispute {
    side: Side,
    action: Action,
    is_split: bool,
    measures_work: bool,
    /// The outcome in each replicate.
    outcomes: Vec<Result<Outcome, Abort>>,
}

impl KeptRuns {
    /// Returns the number of disputes that were staged, with each replicate counted, and of the
    /// calm runs and the batches of watched runs.
    pub fn n_kept(&self) -> usize {
        let n_staged: usize = self.disputes.iter().map(|it| it.outcomes.len()).sum();
        n_staged + self.calm_rows.len() + self.watched.len()
    }

    /// Returns the outcomes of a dispute in the replicates so far.
    pub(super) fn outcomes(&self, dispute: &Dispute) -> &[Result<Outcome, Abort>] {
        self.place_of(dispute).map_or(&[], |at| &self.disputes[at].outcomes)
    }

    /// Adds the outcome of a dispute in its next replicate.
    pub(super) fn push(&mut self, dispute: &Dispute, outcome: Result<Outcome, Abort>) {
        match self.place_of(dispute) {
            Some(at) => self.disputes[at].outcomes.push(outcome),
            None => self.disputes.push(KeptDispute {
                side: dispute.side.clone(),
                action: dispute.action,
                is_split: dispute.is_split,
                measures_work: dispute.measures_work,
                outcomes: vec![outcome],
            }),
        }
    }

    fn place_of(&self, dispute: &Dispute) -> Option<usize> {
        self.disputes.iter().position(|it| {
            it.action == dispute.action
                && it.is_split == dispute.is_split
                && it.measures_work == dispute.measures_work
                && it.side.has_same_people(&dispute.side)
        })
    }
}
