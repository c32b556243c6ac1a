//! The refunds that funders on notice claim, added up once while members decide whether to protest
//! or to leave.
//!
//! Adding up the earlier claims for each member would take time in the square of their number. No
//! money moves while members decide, so the sums hold until the queue is closed.

use crate::reuse::{ReusableBuffer, reusable};
use crate::world::{Finance, Members, Run};
use folkmoot_base::units::{Money, PartyId};

#[derive(Default)]
pub(super) struct ClaimQueue {
    /// Whether the sums are up to date.
    is_open: bool,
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
        queue.is_open = true;
        queue.totals.resize(1 + run.in_force.bodies.len(), Money(0));
        for notice in members.exits.notices() {
            let total = &mut queue.totals[self.queue_of(notice.party)];
            queue.ahead_by_notice.push(*total);
            *total += self.claim_of(run, members, notice.party);
        }
        self.claim_queue = queue;
    }

    /// Stops using the sums, because money may move again.
    pub(crate) fn close_queue(&mut self) {
        self.claim_queue.is_open = false;
    }

    /// Returns the total refunds claimed from a party's account by the funders who gave notice of
    /// leaving before it, or by all on notice if it gave none.
    ///
    /// While the queue is open, the answer for a party on notice holds only until somebody gives
    /// notice or takes it back.
    pub(crate) fn claims_ahead_of(&self, run: &Run, members: &Members, party: PartyId) -> Money {
        let queue = self.queue_of(party);
        if self.claim_queue.is_open {
            return match members.exits.place_of(party) {
                Some(place) => self.claim_queue.ahead_by_notice[place],
                None => self.claim_queue.totals[queue],
            };
        }

        let before = members.exits.notices().iter().take_while(|notice| notice.party != party);
        before
            .filter(|notice| self.queue_of(notice.party) == queue)
            .map(|notice| self.claim_of(run, members, notice.party))
            .sum()
    }

    /// Counts the claim of a party who has just given notice.
    pub(crate) fn join_queue(&mut self, run: &Run, members: &Members, party: PartyId) {
        if self.claim_queue.is_open {
            let queue = self.queue_of(party);
            let claim = self.claim_of(run, members, party);
            self.claim_queue.totals[queue] += claim;
        }
    }

    /// Takes out the claim of a party who is about to take its notice back.
    pub(crate) fn leave_queue(&mut self, run: &Run, members: &Members, party: PartyId) {
        if self.claim_queue.is_open && members.exits.place_of(party).is_some() {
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
