//! The schedules of the proposals that are paid in instalments.

use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::{Instalments, Kind};
use crate::world::{Decisions, Finance};
use folkmoot_base::units::Money;
use folkmoot_base::units::{BodyId, ProposalId, Tick, Ticks};

/// Returns the terms on which a proposal of this kind and cost is paid; `None` if it is paid in one
/// sum.
pub(crate) fn instalments_for(kind: &Kind, cost: Money) -> Option<Instalments> {
    kind.instalments
        .filter(|terms| terms.count > 1 && terms.cost_above.is_none_or(|least| cost > least))
}

/// A funded proposal with instalments left to pay.
#[derive(Clone, Copy)]
pub(in crate::world) struct Schedule {
    pub proposal: ProposalId,
    pub terms: Instalments,
    pub n_paid: u32,
    pub next_due: Tick,
    /// Whether the check for theft before the next instalment has been made.
    is_checked: bool,
    is_reviewed: bool,
}

/// A second judgement of a proposal, before one of its instalments.
#[derive(Clone, Copy)]
pub(crate) struct Review {
    pub proposal: ProposalId,
    pub body: BodyId,
    pub n_paid: u32,
}

/// The proposals with instalments left to pay.
#[derive(Default)]
pub(in crate::world) struct DueInstalments {
    schedules: Vec<Schedule>,
}

reusable!(DueInstalments: schedules);

impl DueInstalments {
    pub(crate) fn has_pending(&self) -> bool {
        !self.schedules.is_empty()
    }

    /// Returns the proposals with instalments left to pay.
    pub(crate) fn schedules(&self) -> &[Schedule] {
        &self.schedules
    }

    /// Adds the schedule of a proposal whose first instalment has been paid.
    pub(crate) fn add(&mut self, proposal: ProposalId, terms: Instalments, next_due: Tick) {
        self.schedules.push(Schedule {
            proposal,
            terms,
            n_paid: 1,
            next_due,
            is_checked: false,
            is_reviewed: false,
        });
    }

    /// Returns the schedule at index `at`, and marks it as checked, if its next instalment is due,
    /// is subject to a check for theft and has not been checked.
    pub(crate) fn take_due_check(&mut self, at: usize, now: Tick) -> Option<Schedule> {
        let schedule = &mut self.schedules[at];
        let is_due =
            schedule.next_due <= now && !schedule.is_checked && schedule.terms.checked.num > 0;
        schedule.is_checked |= is_due;
        is_due.then_some(*schedule)
    }

    /// Returns the review of the first proposal whose next instalment is due and still awaits its
    /// reviewing body, if any.
    #[inline]
    pub(crate) fn due_review(&self, now: Tick) -> Option<Review> {
        let mut due = self.schedules.iter().filter(|it| it.next_due <= now && !it.is_reviewed);
        due.find_map(|it| {
            Some(Review { proposal: it.proposal, body: it.terms.reviewed_by?, n_paid: it.n_paid })
        })
    }

    /// Marks a proposal's next instalment as reviewed, and returns the index of its schedule, which
    /// must exist.
    pub(crate) fn note_review(&mut self, proposal: ProposalId) -> usize {
        let at = self.schedules.iter().position(|schedule| schedule.proposal == proposal);
        let at = at.expect("a proposal under review has a schedule");
        self.schedules[at].is_reviewed = true;
        at
    }

    /// Counts an instalment of the schedule at index `at` as paid. The next falls due `interval`
    /// after this one was due, and needs a new check and review.
    pub(crate) fn note_paid(&mut self, at: usize, interval: Ticks) {
        let schedule = &mut self.schedules[at];
        *schedule = Schedule {
            n_paid: schedule.n_paid + 1,
            next_due: schedule.next_due + interval,
            is_checked: false,
            is_reviewed: false,
            ..*schedule
        };
    }

    /// Forgets the proposals that are paid in full.
    pub(crate) fn drop_paid(&mut self) {
        self.schedules.retain(|schedule| schedule.n_paid < schedule.terms.count);
    }

    /// Removes and returns the schedule of instalments at index `at`.
    pub(crate) fn cancel(&mut self, at: usize) -> Schedule {
        self.schedules.remove(at)
    }
}

impl Finance {
    /// Cancels the remaining instalments of schedule `at`, and returns their money to its account.
    /// Returns the honest money paid so far, and the amount cancelled.
    pub(crate) fn free_unpaid(
        &mut self,
        decisions: &Decisions,
        events: &mut Vec<Event>,
        at: usize,
    ) -> (Money, Money) {
        let Schedule { proposal, terms, n_paid, .. } = self.instalments.cancel(at);
        let (honest, diverted) = decisions.released_after(proposal, n_paid, terms.count);
        let unpaid = decisions.proposals.cost()[proposal.idx()] - honest - diverted;
        self.treasury.release_commitment(unpaid, decisions.proposals.account()[proposal.idx()]);
        events.push(Event::Cancelled(proposal, unpaid));
        (honest, unpaid)
    }
}
