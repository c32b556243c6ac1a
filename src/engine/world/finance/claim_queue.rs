//! The refunds that funders on notice claim, added up once while members decide whether to leave.
//!
//! Adding up the earlier claims for each member would take time in the square of their number. No
//! money moves in that phase, so the sums hold until it ends.

use crate::reuse::{ReusableBuffer, reusable};
use crate::world::{Finance, Members, Run};
use folkmoot_base::units::{Money, PartyId};

#[derive(Default)]
pub(super) struct ClaimQueue {
    /// For each notice at the start of the phase, the earlier claims on the same account.
    ahead_by_notice: Vec<Money>,
    /// The claims of all who are on notice: on the pool, and then on each body's wallet.
    totals: Vec<Money>,
}

reusable!(ClaimQueue: ahead_by_notice, totals);

impl Finance {
    /// Adds up the claims of those on notice, if their order can matter.
    pub(crate) fn queue_claims(&mut self, run: &Run, members: &Members) {
        if !run.can_exit_order_matter() {
            return;
        }

        let mut queue = self.claim_queue.emptied();
        queue.totals.resize(1 + run.in_force.bodies.len(), Money(0));
        for notice in members.exits.notices() {
            let total = &mut queue.totals[self.queue_of(notice.party)];
            queue.ahead_by_notice.push(*total);
            *total += self.claim_of(run, members, notice.party);
        }
        self.claim_queue = queue;
    }

    /// Returns [`Finance::claims_ahead_of`] a party from the queue. For a party on notice, that
    /// holds only until somebody gives notice or takes it back.
    pub(crate) fn queued_ahead_of(&self, members: &Members, party: PartyId) -> Money {
        match members.exits.place_of(party) {
            Some(place) => self.claim_queue.ahead_by_notice[place],
            None => self.claim_queue.totals[self.queue_of(party)],
        }
    }

    /// Counts the claim of a party who has just given notice.
    pub(crate) fn join_queue(&mut self, run: &Run, members: &Members, party: PartyId) {
        if run.can_exit_order_matter() {
            let queue = self.queue_of(party);
            let claim = self.claim_of(run, members, party);
            self.claim_queue.totals[queue] += claim;
        }
    }

    /// Takes out the claim of a party who is about to take its notice back.
    pub(crate) fn leave_queue(&mut self, run: &Run, members: &Members, party: PartyId) {
        if run.can_exit_order_matter() && members.exits.place_of(party).is_some() {
            let queue = self.queue_of(party);
            let claim = self.claim_of(run, members, party);
            self.claim_queue.totals[queue] -= claim;
        }
    }

    fn queue_of(&self, party: PartyId) -> usize {
        self.account_of(party).map_or(0, |body| 1 + body.idx())
    }

    fn claim_of(&self, run: &Run, members: &Members, party: PartyId) -> Money {
        self.funder_index(party).map_or(Money(0), |funder| self.exit_claim(run, members, funder))
    }
}
