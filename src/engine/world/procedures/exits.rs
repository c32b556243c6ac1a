//! Members give notice, are paid and leave.

use crate::event::{Event, Reason};
use crate::world::World;
use crate::world::members::exits::ExitNotice;
use folkmoot_base::rules::exit;
use folkmoot_base::units::{BodyId, Money, PartyId, Ticks};

impl World<'_> {
    /// Gives a party's notice to leave, or takes back the notice that it has given.
    pub(super) fn toggle_exit_notice(&mut self, party: PartyId) {
        let World { run, members, finance, attitudes, events, .. } = self;
        if members.table.on_notice()[party.idx()] {
            finance.leave_queue(run, members, party);
            members.take_notice_back(events, party);
        } else {
            let ahead = if members.does_exit_order_matter(run) {
                finance.claims_ahead_of(run, members, party)
            } else {
                Money(0)
            };
            let felt = attitudes.reasons_to_leave(run, members, finance, party, ahead);
            let reason = felt.map_or(Reason::Disappointed, |felt| felt.reason());
            members.give_ordinary_notice(run, events, party, reason);
            finance.join_queue(run, members, party);
        }
        attitudes.sentiment.stir();
    }

    /// Adds up the claims of those on notice, before members decide whether to protest or leave.
    pub(crate) fn queue_claims(&mut self) {
        self.finance.queue_claims(&self.run, &self.members);
    }

    /// Drops those sums once the members have decided.
    pub(crate) fn close_claim_queue(&mut self) {
        self.finance.close_queue();
    }

    /// Gives notice for the members whom a declared change requires to leave, if the terms allow it
    /// today. This may open a fork (a joint exit). Runs at the end of the tick.
    #[inline]
    pub(crate) fn give_planned_notices(&mut self) {
        if !self.members.exits.has_planned() {
            return;
        }
        if self.members.try_give_planned_notices(&self.run, &mut self.events, &self.decisions) {
            self.attitudes.sentiment.stir();
        }
        self.members.open_fork(&self.run, &self.finance);
    }

    /// Pays and removes the members whose notice has run out. All leavers of one day are paid
    /// together.
    pub(crate) fn process_due_exits(&mut self) {
        if !self.members.exits.is_any_notice_due(self.run.now) {
            return;
        }
        self.members.take_due_notices(&self.run, &self.finance);
        for at in 0..self.members.exits.n_leavers() {
            let (ExitNotice { party, reason, set_aside, .. }, claim) =
                self.members.exits.leaver(at);
            if set_aside.is_none() {
                self.finance.pay_leaver(party, claim);
            }
            self.remove_member(party, set_aside.unwrap_or(claim), reason);
        }
        self.update_after_exits();
    }

    /// Updates the seats from the next tick on, after a member has left, and prompts the others to
    /// consider leaving.
    fn update_after_exits(&mut self) {
        self.update_seats(self.run.now + Ticks(1));
        self.attitudes.sentiment.stir();
    }

    /// Expels the member of a body, other than `proposer`, whose ideal point is farthest from the
    /// organisation's position; a tie goes to the first. A funder is paid its share of the free
    /// pool, or of the wallet into which it pays, at once and whatever the exit right says.
    ///
    /// # Source
    /// Moloch v2's guild kick: shares become loot, which has no vote and is paid out pro rata.
    pub(super) fn expel_farthest_member(&mut self, body: BodyId, proposer: PartyId) {
        let there =
            |party: &PartyId| self.members.table.active()[party.idx()] && *party != proposer;
        let off = |party: &PartyId| self.members.table.off_course()[party.idx()];
        let farthest =
            |one: PartyId, other: PartyId| if off(&other) > off(&one) { other } else { one };
        let Some(party) = self.bodies.seats.members(body).filter(there).reduce(farthest) else {
            return;
        };
        let paid = self
            .finance
            .funder_index(party)
            .map_or(Money(0), |funder| self.finance.treasury.pro_rata(funder));
        self.members.exits.drop_notice(party);
        self.finance.pay_leaver(party, paid);
        self.remove_member(party, paid, Reason::Expelled);
        self.update_after_exits();
    }

    /// Removes a member without notice, and pays the refund that the exit right gives, as far as
    /// its account allows, unless a refund was set aside earlier. The caller updates the seats.
    pub(super) fn leave_at_once(&mut self, party: PartyId, reason: Reason) {
        let set_aside = self.members.exit_notice_of(party).and_then(|notice| notice.set_aside);
        let mut claim = [self
            .finance
            .funder_index(party)
            .map_or(Money(0), |funder| self.finance.exit_claim(&self.run, &self.members, funder))];
        exit::settle(
            self.run.in_force.organisation.exit.paid,
            self.finance.treasury.balance(self.finance.account_of(party)),
            &mut claim,
        );
        if set_aside.is_none() {
            self.finance.pay_leaver(party, claim[0]);
        }
        self.members.exits.drop_notice(party);
        self.remove_member(party, set_aside.unwrap_or(claim[0]), reason);
        self.attitudes.sentiment.stir();
    }

    fn remove_member(&mut self, party: PartyId, paid: Money, reason: Reason) {
        let contagious =
            if reason.counts_as_exit() { self.finance.paid_in_by(party) } else { Money(0) };
        self.vacate_row(
            party,
            contagious.0 as f64 / self.finance.treasury.paid_in().0.max(1) as f64,
        );

        if reason != Reason::Planned {
            self.members.schedule_replacement(&self.run, party);
        }
        self.events.push(Event::Left(party, reason, paid));

        for name in (0..self.members.table.owner().len()).map(PartyId::at) {
            let table = &self.members.table;
            if table.owner()[name.idx()] == Some(party) && table.active()[name.idx()] {
                self.vacate_row(name, 0.0);
                self.events.push(Event::AliasClosed(name));
            }
        }
    }

    /// Marks a party as gone, and withdraws it from all open stages and standing approvals.
    ///
    /// * `contagion`: the share of all money that others see leaving with it.
    pub(super) fn vacate_row(&mut self, party: PartyId, contagion: f64) {
        self.members.mark_as_gone(&self.run, party);
        self.attitudes.sentiment.note_departure(party, contagion);
        self.withdraw_from_open_stages(party, |_| true);
        self.decisions.incumbents.withdraw_everywhere(party);
    }

    /// Returns whether anything has happened since members last considered leaving, and they may
    /// give or retract notice today. If so, marks the change as considered.
    pub(crate) fn should_consider_exits(&mut self) -> bool {
        self.attitudes.should_consider_exits(&self.run, &self.members)
    }

    /// Opens a fork (a joint exit) if none is open, and the members on notice have paid in more
    /// than the fork's threshold share of what all active funders have paid in.
    ///
    /// They leave together when its window closes, with whoever joins them in time. Notices given
    /// under a right without a fork have no part in it.
    pub(crate) fn open_fork(&mut self) {
        self.members.open_fork(&self.run, &self.finance)
    }

    /// Advances the state machine of the protest at the start of the tick. If a rage quit begins,
    /// gives notice for the protesters and sets their refunds aside.
    pub(super) fn step_protest(&mut self) {
        if let Some(delay) =
            self.attitudes.advance_protest(&self.run, &mut self.events, &self.members, &self.bodies)
        {
            self.members.start_protester_exits(&self.run, &mut self.events, delay);
            // The money is set aside today: what is carried out while they wait for it cannot take
            // it any more.
            self.members.set_claims_aside(&self.run, &self.finance);
            for at in 0..self.members.exits.n_leavers() {
                let (notice, claim) = self.members.exits.leaver(at);
                self.finance.pay_leaver(notice.party, claim);
            }
        }
    }

    /// Lets the effect of past departures on the remaining members fade.
    pub(crate) fn decay_exit_contagion(&mut self) {
        self.attitudes.decay_exit_contagion(&self.run)
    }
}
