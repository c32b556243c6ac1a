//! Members' notices to leave, joint exits (forks), and the computation of leavers' refunds.

use crate::event::{Event, Reason};
use crate::reuse::{ReusableBuffer, reusable};
use crate::world::{Decisions, Finance, Members, Run};
use folkmoot_base::rules::Exit;
use folkmoot_base::rules::exit::{self, Charging, Takes};
use folkmoot_base::rules::fork::Fork;
use folkmoot_base::units::{BodyId, Money, PartyId, Tick, Ticks, VersionId};

/// A member's notice to leave, while it has not run out.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct ExitNotice {
    /// The member who gave notice.
    pub party: PartyId,
    /// The tick in which the member leaves; `Tick::NEVER` while it waits for a fork to open.
    pub leaves: Tick,
    /// The member's strongest reason for leaving, when the notice was given.
    pub reason: Reason,
    /// Whether the notice can no longer be taken back, whatever the exit right says.
    pub bound: bool,
    /// The refund that has been set aside. If `None`, the member is paid from the money that is
    /// free on the day of leaving.
    pub set_aside: Option<Money>,
    /// The version of the rules whose exit terms apply to this notice.
    pub version: VersionId,
}

/// The members who have given notice or must do so, and the state of a fork.
#[derive(Default)]
pub(in crate::world) struct Exits {
    notices: Vec<ExitNotice>,
    /// The serial number of each of `notices`, which therefore ascend.
    serials: Vec<u32>,
    /// The serial number of each party's latest notice, by which that is found without a scan.
    serial_by_party: Vec<u32>,
    n_given: u32,
    /// The members whom a declared change requires to leave, and who have not yet been able to give
    /// notice.
    planned: Vec<PartyId>,
    /// No notice runs out before this day.
    earliest_expiry: Tick,
    fork_closes_at: Option<Tick>,
    n_exited: usize,
    /// Scratch buffer for the leavers who are paid together.
    leaving_today: Vec<ExitNotice>,
    /// Scratch buffer for the refunds of `leaving_today`.
    claims: Vec<Money>,
    claims_on_account: Vec<Money>,
}

reusable!(Exits: notices, serials, serial_by_party, planned, leaving_today, claims, claims_on_account);

impl Exits {
    /// Returns the notices that have not run out, in the order in which they were given.
    pub(crate) fn notices(&self) -> &[ExitNotice] {
        &self.notices
    }

    /// Returns whether a fork is under way: a joint exit of members whose window for joining is
    /// still open.
    pub(crate) fn is_forking(&self) -> bool {
        self.fork_closes_at.is_some()
    }

    /// Returns the number of parties who have left.
    pub(crate) fn n_gone(&self) -> usize {
        self.n_exited
    }

    /// Returns whether a notice runs out today. The notices are scanned only once the cached
    /// earliest date is reached, since that notice may have been taken back.
    pub(crate) fn is_any_notice_due(&mut self, now: Tick) -> bool {
        if self.earliest_expiry <= now {
            self.earliest_expiry =
                self.notices.iter().map(|notice| notice.leaves).min().unwrap_or(Tick::NEVER);
        }
        self.earliest_expiry <= now
    }

    /// Returns whether any member whom a declared change requires to leave has yet to give notice.
    pub(crate) fn has_planned(&self) -> bool {
        !self.planned.is_empty()
    }

    /// Removes a party's notice to leave, if it has given one. The column `on_notice` is not
    /// updated.
    pub(crate) fn drop_notice(&mut self, party: PartyId) {
        if let Some(place) = self.place_of(party) {
            self.notices.remove(place);
            self.serials.remove(place);
        }
    }

    /// Returns the index of a party's notice among those that have not run out.
    pub(crate) fn place_of(&self, party: PartyId) -> Option<usize> {
        let place = self.serials.binary_search(self.serial_by_party.get(party.idx())?).ok()?;
        (self.notices[place].party == party).then_some(place)
    }

    fn note_serial(&mut self, party: PartyId, serial: u32) {
        if self.serial_by_party.len() <= party.idx() {
            self.serial_by_party.resize(party.idx() + 1, 0);
        }
        self.serial_by_party[party.idx()] = serial;
    }

    /// Removes the notices that have run out.
    fn drop_due_notices(&mut self, now: Tick) {
        let mut stays = self.notices.iter().map(|notice| notice.leaves > now);
        self.serials.retain(|_| stays.next() == Some(true));
        self.notices.retain(|notice| notice.leaves > now);
    }

    /// Returns the number of leavers who are being paid together.
    pub(crate) fn n_leavers(&self) -> usize {
        self.leaving_today.len()
    }

    /// Returns the notice of the leaver at index `at`, and the refund that its account pays now;
    /// zero if the refund was set aside earlier.
    pub(crate) fn leaver(&self, at: usize) -> (ExitNotice, Money) {
        (self.leaving_today[at], self.claims[at])
    }
}

impl Members {
    /// Returns whether a pledge without tranches may be due: on the first day, or from a funder who
    /// joins later.
    pub(crate) fn may_receive_pledges(&self, run: &Run) -> bool {
        run.now == Tick(0) || self.roster.has_late_funders()
    }

    /// Returns a party's exit right: the right in force, or that on the day of its notice if it has
    /// given one.
    pub(crate) fn exit_terms<'s>(&self, run: &Run<'s>, party: PartyId) -> &'s Exit {
        let notice = if run.evolves { self.exit_notice_of(party) } else { None };
        &notice
            .map_or(run.in_force, |notice| run.day_zero.version(notice.version))
            .organisation
            .exit
    }

    /// Returns the least time until a party could be paid out, once any lock-up is over.
    #[inline]
    pub(crate) fn time_to_leave(&self, run: &Run, party: PartyId) -> Ticks {
        if let Some(notice) = self.exit_notice_of(party)
            && notice.leaves < Tick::NEVER
        {
            return notice.leaves.since(run.now);
        }

        let right = &run.in_force.organisation.exit;
        let notice = right.fork.map_or(right.notice.length, |fork| fork.window);
        let Some(window) = right.window else { return notice };

        let since_opening = run.now.0 % window.every.0.max(1);
        if since_opening < window.lasts.0 {
            notice
        } else {
            notice + Ticks(window.every.0 - since_opening)
        }
    }

    /// Reassigns the notice or planned exit of a member who moves to another row.
    pub(super) fn transfer_notice(&mut self, from: PartyId, to: PartyId) {
        if let Some(place) = self.exits.place_of(from) {
            self.exits.notices[place].party = to;
            self.exits.note_serial(to, self.exits.serials[place]);
        }
        self.exits.planned.iter_mut().filter(|party| **party == from).for_each(|party| *party = to);
    }

    /// Returns the notice that a party has given, if any.
    pub(crate) fn exit_notice_of(&self, party: PartyId) -> Option<&ExitNotice> {
        self.table.on_notice[party.idx()]
            .then(|| Some(&self.exits.notices[self.exits.place_of(party)?]))
            .flatten()
    }

    /// Withdraws a party's notice, so that the party stays.
    pub(crate) fn take_notice_back(&mut self, events: &mut Vec<Event>, party: PartyId) {
        self.table.on_notice[party.idx()] = false;
        self.exits.drop_notice(party);
        events.push(Event::TookBack(party));
    }

    pub(crate) fn give_ordinary_notice(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        party: PartyId,
        reason: Reason,
    ) {
        let right = &run.in_force.organisation.exit;
        let alone = right.fork.is_none().then_some(run.now + right.notice.length);
        let leaves = alone.or(self.exits.fork_closes_at).unwrap_or(Tick::NEVER);
        let bound = alone.is_none() && self.exits.fork_closes_at.is_some();
        self.give_notice(
            events,
            ExitNotice { party, leaves, reason, bound, set_aside: None, version: run.version },
        );
    }

    /// Notes that a declared change requires a party to leave with notice. A notice that the party
    /// has already given keeps its date, and is no longer taken back.
    pub(crate) fn plan_exit(&mut self, party: PartyId) {
        match self.exits.place_of(party) {
            Some(place) => self.exits.notices[place].reason = Reason::Planned,
            None => self.exits.planned.push(party),
        }
    }

    /// Plans a member's exit, unless it is no member or its exit is planned already.
    pub(crate) fn plan_exit_if_there(&mut self, party: PartyId) {
        if self.table.active()[party.idx()] && !self.is_exit_planned(party) {
            self.plan_exit(party);
        }
    }

    pub(super) fn is_exit_planned(&self, party: PartyId) -> bool {
        self.exits.planned.contains(&party)
            || self.exit_notice_of(party).is_some_and(|notice| notice.reason == Reason::Planned)
    }

    /// Gives notice for each member whom a declared change requires to leave, if the terms of exit
    /// allow it today. Returns whether any notice was given.
    pub(crate) fn try_give_planned_notices(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        decisions: &Decisions,
    ) -> bool {
        let n_notices = self.exits.notices.len();
        let mut planned = std::mem::take(&mut self.exits.planned);
        planned.retain(|party| !self.try_give_planned_notice(run, events, decisions, *party));
        self.exits.planned = planned;
        self.exits.notices.len() > n_notices
    }

    /// Gives notice for a party whom a declared change requires to leave, unless it has left or is
    /// on notice already. Returns `false` only if the terms of exit make the party wait.
    fn try_give_planned_notice(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        decisions: &Decisions,
        party: PartyId,
    ) -> bool {
        match (self.table.active[party.idx()], self.table.on_notice[party.idx()]) {
            (false, _) => {}
            (true, true) => self.plan_exit(party),
            (true, false) if decisions.do_terms_allow_notice(run, party) => {
                self.give_ordinary_notice(run, events, party, Reason::Planned)
            }
            (true, false) => return false,
        }
        true
    }

    /// Gives a protester's notice, which cannot be taken back and replaces any other.
    fn give_binding_notice(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        party: PartyId,
        leaves: Tick,
    ) {
        self.exits.drop_notice(party);
        self.give_notice(
            events,
            ExitNotice {
                party,
                leaves,
                reason: Reason::Estranged,
                bound: true,
                set_aside: None,
                version: run.version,
            },
        );
    }

    /// Records a notice to leave, and its event.
    fn give_notice(&mut self, events: &mut Vec<Event>, notice: ExitNotice) {
        self.table.on_notice[notice.party.idx()] = true;
        self.exits.notices.push(notice);
        self.exits.serials.push(self.exits.n_given);
        self.exits.note_serial(notice.party, self.exits.n_given);
        self.exits.n_given += 1;
        self.exits.earliest_expiry = self.exits.earliest_expiry.min(notice.leaves);
        events.push(Event::GaveNotice(notice.party, notice.reason));
    }

    /// Moves the notices that run out today to the list of leavers, and computes each leaver's
    /// refund. Also ends a fork whose window has closed.
    pub(crate) fn take_due_notices(&mut self, run: &Run, finance: &Finance) {
        let now = run.now;
        self.exits.leaving_today.clear();
        self.exits
            .leaving_today
            .extend(self.exits.notices.iter().filter(|notice| notice.leaves <= now));
        self.settle_exit_claims(run, finance);
        self.exits.fork_closes_at = self.exits.fork_closes_at.filter(|closes| *closes > now);
        self.exits.drop_due_notices(now);
    }

    /// Computes the refund of each member who leaves today, into `exits.claims`. Each account pays
    /// from its own balance. A refund that was set aside earlier counts as zero here.
    fn settle_exit_claims(&mut self, run: &Run, finance: &Finance) {
        let mut claims = self.exits.claims.emptied();
        let mut of_account = self.exits.claims_on_account.emptied();
        claims.resize(self.exits.leaving_today.len(), Money(0));

        let wallets = (0..run.in_force.bodies.len()).filter(|_| run.features.nested_money);
        for account in wallets.map(|at| Some(BodyId::at(at))).chain([None]) {
            of_account.extend(self.exits.leaving_today.iter().map(|notice| {
                let is_paid =
                    notice.set_aside.is_none() && finance.account_of(notice.party) == account;
                let funder = finance.funder_index(notice.party).filter(|_| is_paid);
                funder.map_or(Money(0), |funder| finance.exit_claim(run, self, funder))
            }));
            exit::settle(
                run.in_force.organisation.exit.paid,
                finance.treasury.balance(account),
                &mut of_account,
            );
            claims.iter_mut().zip(of_account.drain(..)).for_each(|(claim, paid)| *claim += paid);
        }

        (self.exits.claims, self.exits.claims_on_account) = (claims, of_account);
    }

    /// Fixes the refund of each binding notice that has none set aside yet, and lists those members
    /// as leavers for the caller to pay.
    pub(crate) fn set_claims_aside(&mut self, run: &Run, finance: &Finance) {
        let waits = |notice: &ExitNotice| notice.bound && notice.set_aside.is_none();
        self.exits.leaving_today.clear();
        self.exits.leaving_today.extend(self.exits.notices.iter().filter(|notice| waits(notice)));
        self.settle_exit_claims(run, finance);
        for (notice, claim) in
            self.exits.notices.iter_mut().filter(|notice| waits(notice)).zip(&self.exits.claims)
        {
            notice.set_aside = Some(*claim);
        }
    }

    /// Marks a party as having left for good.
    pub(crate) fn mark_as_gone(&mut self, run: &Run, party: PartyId) {
        self.table.active[party.idx()] = false;
        self.exits.n_exited += 1;
        self.revision += 1;
        self.table.protests[party.idx()] = false;
        self.count_lent_days(run);
    }

    /// Opens a fork (a joint exit) if none is open, and the members on notice have paid in more
    /// than the fork's threshold share of what all active funders have paid in.
    ///
    /// They leave together when its window closes, with whoever joins them in time. Notices given
    /// under a right without a fork have no part in it.
    pub(crate) fn open_fork(&mut self, run: &Run, finance: &Finance) {
        let root = run.day_zero;
        let fork_of = |notice: &ExitNotice| {
            root.version(notice.version).organisation.exit.fork.filter(|_| !notice.bound)
        };
        let fork = run
            .in_force
            .organisation
            .exit
            .fork
            .or_else(|| self.exits.notices.iter().find_map(fork_of));
        let Some(fork) = fork.filter(|_| self.exits.fork_closes_at.is_none()) else { return };

        let waits = |notice: &ExitNotice| fork_of(notice).is_some();
        let there = finance
            .treasury
            .funders()
            .iter()
            .filter(|funder| self.table.active[funder.party.idx()]);
        let all: Money = there.map(|funder| funder.paid_in).sum();
        let going: Money = self
            .exits
            .notices
            .iter()
            .filter(|notice| waits(notice))
            .map(|notice| finance.paid_in_by(notice.party))
            .sum();

        if (Fork {
            adjusted_supply: all.0.into(),
            in_escrow: going.0.into(),
            threshold_bps: fork.above.floor_of(10_000),
        })
        .executable()
        {
            let closes = run.now + fork.window;
            self.exits.fork_closes_at = Some(closes);
            self.exits.earliest_expiry = self.exits.earliest_expiry.min(closes);
            for notice in self.exits.notices.iter_mut().filter(|notice| waits(notice)) {
                (notice.leaves, notice.bound) = (closes, true);
            }
        }
    }

    /// Ends every member's protest, and gives each protester's binding notice to leave after
    /// `delay`.
    pub(crate) fn start_protester_exits(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        delay: Ticks,
    ) {
        for p in 0..self.table.protests.len() {
            if std::mem::take(&mut self.table.protests[p]) {
                self.give_binding_notice(run, events, PartyId::at(p), run.now + delay);
            }
        }
    }

    /// Returns whether the order of exits matters to members: it can matter, and somebody is on
    /// notice.
    pub(crate) fn does_exit_order_matter(&self, run: &Run) -> bool {
        run.can_exit_order_matter() && !self.exits.notices().is_empty()
    }
}

impl Run<'_> {
    /// Returns whether members mind waiting, and earlier leavers can be paid more.
    pub(in crate::world) fn can_exit_order_matter(&self) -> bool {
        let organisation = &self.in_force.organisation;

        // Shares of what is left add up to no more than that, so the last to leave is paid in full.
        let can_claims_exceed_money = match organisation.exit.takes {
            Takes::Nothing | Takes::ProRata => false,
            Takes::OwnUncommitted => self.evolves || organisation.exit.charged != Charging::ProRata,
            Takes::Deposit => true,
        };
        can_claims_exceed_money && organisation.feelings.waiting.0 > 0.0
    }
}
