//! The record of one proposal: when it opened and closed, and its worth.

use super::PutOffTime;
use crate::event::Outcome;
use folkmoot_base::units::{KindId, Money, Tick};

/// One proposal through all its revisions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct History {
    /// The proposal's kind of decision.
    pub kind: KindId,
    /// When the proposal was submitted.
    pub submitted: Tick,
    /// The days that the proposal took before that.
    pub preparation: f64,
    /// The time for which the proposal was put off.
    pub put_off: PutOffTime,
    /// When the proposal was decided; `None` while open, or if a locked stage refused it
    /// automatically.
    pub decided: Option<Tick>,
    /// When the proposal's work was done, or its purchase was paid for.
    pub completed: Option<Tick>,
    /// The final outcome; `None` while the proposal is open.
    pub outcome: Option<Outcome>,
    /// Worth for the purpose at submission, or at its last revision, per unit of size: good above
    /// 0, harmful below. Once it is funded, its stream's half-life has lowered a positive worth.
    pub worth: f64,
    /// The proposal's cost divided by the scenario's reference cost.
    pub size: f64,
    /// Whether the risk of the proposal's latest draft is above the median risk of its stream.
    pub risky: bool,
    /// Whether the adversary chose the proposal.
    pub adversary: bool,
    /// Whether no body but the proposer's own took part in the decision.
    pub local: bool,
    /// Whether a body other than the proposer's own blocked the proposal at some stage.
    pub intervened: bool,
    /// Whether the proposal is a motion.
    pub is_motion: bool,
    /// Whether the proposal is honest, and asked for all the available money or more when it was
    /// decided. For an open proposal, this is judged at submission.
    pub unaffordable: bool,
    /// Whether the proposal had to begin its route again under changed rules.
    pub restarted: bool,
    /// Whether some of the money is diverted if the proposal is paid.
    pub diverts: bool,
    /// The payment requested, in major units; 0 for a decision that pays nothing.
    pub asked: f64,
    /// The share of the proposal's cost that a review has cancelled, 0 to 1.
    pub withheld_share: f64,
    /// The proposal's cost at submission, whether or not that is paid.
    pub cost: Money,
    /// Whether the proposal's money only goes into budgets or a wallet, from which other proposals
    /// spend it.
    pub is_refill: bool,
    /// Whether a cap on single requests rejected the proposal when it was submitted, so that nobody
    /// decided on it.
    pub is_barred: bool,
}

impl History {
    /// Returns the proposal's true value: worth times size.
    pub fn value(&self) -> f64 {
        self.worth * self.size
    }

    /// Returns the proposal's true value, less the share that a review cancelled; 0 if the proposal
    /// diverts money. The caller checks that the work was completed.
    pub(super) fn delivered(&self) -> f64 {
        if self.diverts { 0.0 } else { (1.0 - self.withheld_share) * self.value() }
    }

    /// Returns whether the proposal was carried out.
    pub fn executed(&self) -> bool {
        self.outcome == Some(Outcome::Executed)
    }

    /// Returns whether the proposal was decided on its merits: it was carried out, or it was
    /// rejected, lapsed or withdrawn although it was affordable.
    pub fn judged(&self) -> bool {
        self.executed() || self.stopped() && !self.unaffordable
    }

    /// Returns whether the proposal was rejected, lapsed, or was withdrawn after revision.
    pub fn stopped(&self) -> bool {
        matches!(self.outcome, Some(Outcome::Rejected | Outcome::Lapsed | Outcome::Withdrawn))
    }

    /// Returns the money that the proposal would spend, in major units; 0 for a refill.
    pub fn spending(&self) -> f64 {
        if self.is_refill { 0.0 } else { self.asked }
    }

    /// Returns whether a locked stage refused the proposal, so that nobody decided on it.
    pub(super) fn is_locked_out(&self) -> bool {
        self.outcome.is_some() && self.decided.is_none()
    }

    /// Returns whether the proposal lapsed, because too few members responded in time.
    pub(super) fn lapsed(&self) -> bool {
        self.outcome == Some(Outcome::Lapsed)
    }

    /// Returns whether the proposal was approved but not funded, or was rejected or withdrawn when
    /// it was unaffordable. A lapse does not count.
    pub fn found_no_money(&self) -> bool {
        self.outcome == Some(Outcome::Unfunded)
            || self.stopped() && !self.lapsed() && self.unaffordable
    }

    /// Returns whether the proposal's true worth is positive.
    pub fn good(&self) -> bool {
        self.worth > 0.0
    }

    /// Returns whether the proposal's true worth is negative.
    pub fn harmful(&self) -> bool {
        self.worth < 0.0
    }
}
