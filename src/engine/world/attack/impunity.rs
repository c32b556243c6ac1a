//! Tracks impunity: discovered thefts whose proposer has met no sanction.

use crate::world::{Attack, Bodies, Decisions, Members, Run};
use folkmoot_base::units::{PartyId, ProposalId, Tick};

/// The days after a theft's discovery that funders wait for a sanction; assumed.
const DAYS_TO_ANSWER: f64 = 30.0;

/// The span of days within which one thief's thefts count as one affair, however the sum was split;
/// assumed.
const DAYS_OF_ONE_AFFAIR: f64 = 90.0;

/// A discovered theft whose proposer has met no lasting sanction since it was paid.
pub(super) struct UnansweredTheft {
    proposal: ProposalId,
    thief: PartyId,
    discovered: Tick,
    /// How grave the theft is, 0 to 1.
    severity: f64,
}

impl UnansweredTheft {
    /// Updates the thief's id if it is `from`, a member who has been given the new id `to`.
    pub(super) fn transfer(&mut self, from: PartyId, to: PartyId) {
        if self.thief == from {
            self.thief = to;
        }
    }
}

impl Attack {
    /// Records a theft that was discovered today as awaiting a sanction. `severity` is 0 to 1.
    pub(crate) fn await_answer(
        &mut self,
        run: &Run,
        proposal: ProposalId,
        thief: PartyId,
        severity: f64,
    ) {
        let theft = UnansweredTheft { proposal, thief, discovered: run.now, severity };
        // The thefts of one thief stay together.
        let last = self.unanswered_thefts.iter().rposition(|other| other.thief == thief);
        self.unanswered_thefts
            .insert(last.map_or(self.unanswered_thefts.len(), |at| at + 1), theft);
    }

    /// Notes that a member has been removed from a body today. Does nothing for a member without a
    /// track record of dishonest proposals.
    pub(crate) fn note_removal(&mut self, run: &Run, party: PartyId) {
        self.track_records.note_removal(party, run.now);
    }

    /// Forgets the thefts whose thief has left, lost a seat or been barred, and returns the
    /// impunity `U`: the summed severity of the other thefts that have been known for
    /// `DAYS_TO_ANSWER`, up to 1 for each thief and affair. A suspended thief's thefts do not count
    /// while the suspension lasts.
    #[inline]
    pub(crate) fn update_impunity(
        &mut self,
        run: &Run,
        members: &Members,
        bodies: &Bodies,
        decisions: &Decisions,
    ) -> f64 {
        if self.unanswered_thefts.is_empty() {
            return 0.0;
        }
        let mut thefts = std::mem::take(&mut self.unanswered_thefts);
        thefts.retain(|&UnansweredTheft { proposal, thief, .. }| {
            let paid = decisions.proposals.decided()[proposal.idx()];
            let is_answered = !members.table.active()[thief.idx()]
                || self.track_records.was_removed_since(thief, paid)
                || bodies.has_lost_office_since(thief, paid)
                || self.is_barred(run, decisions.kind_of(run, proposal), thief);
            !is_answered
        });
        self.unanswered_thefts = thefts;

        let is_overdue = |theft: &&UnansweredTheft| {
            f64::from(run.now.since(theft.discovered).0) * run.days_per_tick >= DAYS_TO_ANSWER
                && !members.cases.is_suspended(theft.thief)
        };
        let of_thief = |thefts: &[UnansweredTheft]| {
            let overdue = || thefts.iter().filter(is_overdue);
            let paid =
                || overdue().map(|theft| decisions.proposals.decided()[theft.proposal.idx()]);
            let span =
                paid().max().zip(paid().min()).map_or(0, |(last, first)| last.since(first).0);
            let n_affairs = 1.0 + f64::from(span) * run.days_per_tick / DAYS_OF_ONE_AFFAIR;
            overdue().map(|theft| theft.severity).sum::<f64>().min(n_affairs)
        };
        self.unanswered_thefts.chunk_by(|one, next| one.thief == next.thief).map(of_thief).sum()
    }
}
