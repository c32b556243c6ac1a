//! Exits: notice is given, retracted or expires; leavers are paid and their seats vacated.

use crate::event::{Event, Reason};
use crate::reuse::reusable;
use crate::scenario::Group;
use crate::world::World;
use crate::world::attention::readers::Flags;
use folkmoot_base::rules::Exit;
use folkmoot_base::rules::exit::{self, Takes};
use folkmoot_base::rules::fork::Fork;
use folkmoot_base::units::{BodyId, Money, PartyId, Tick, Ticks, VersionId};

/// A notice that has not run out.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct ExitNotice {
    /// Who gave it.
    pub party: PartyId,
    /// When it runs out.
    pub leaves: Tick,
    /// What weighed most when it was given.
    pub reason: Reason,
    /// Whether it can no longer be taken back, whatever the right says.
    pub bound: bool,
    /// Money that has been set aside for it; `None`: it is paid from what is free on the day it leaves.
    pub set_aside: Option<Money>,
    /// The version of the rules whose exit terms it keeps.
    pub version: VersionId,
}

/// Who is on the way out.
#[derive(Default)]
pub(in crate::world) struct Exits {
    notices: Vec<ExitNotice>,
    /// Those whom a change sends away with notice, until the terms let them give it.
    planned: Vec<PartyId>,
    /// No notice runs out before this day.
    earliest_expiry: Tick,
    fork_closes_at: Option<Tick>,
    n_exited: usize,
    /// Those who are paid together, and what each gets. Kept for their buffers.
    leaving_today: Vec<ExitNotice>,
    claims: Vec<Money>,
}

reusable!(Exits: notices, planned, leaving_today, claims);

impl Exits {
    /// Notices that have not run out, in the order in which they were given.
    pub fn notices(&self) -> &[ExitNotice] {
        &self.notices
    }

    /// Whether a fork is under way.
    pub fn is_forking(&self) -> bool {
        self.fork_closes_at.is_some()
    }

    /// Parties that have left.
    pub fn n_gone(&self) -> usize {
        self.n_exited
    }

    /// Whether a notice runs out today. They are looked at only when one may: it can have been taken back since.
    fn is_any_notice_due(&mut self, now: Tick) -> bool {
        if self.earliest_expiry <= now {
            self.earliest_expiry = self.notices.iter().map(|notice| notice.leaves).min().unwrap_or(Tick::NEVER);
        }
        self.earliest_expiry <= now
    }
}

impl World<'_> {
    /// Returns whether a pledge without tranches may be due: on the first day, or from a funder who joins later.
    pub(crate) fn may_receive_pledges(&self) -> bool {
        self.now == Tick(0) || self.roster.has_late_funders()
    }

    /// Pays in the tranches that are due. Funders below their renewal threshold keep theirs, and so does whoever is on its way out.
    pub(crate) fn pay_in_due_tranches(&mut self) {
        if self.roster.has_late_funders() || self.scenario.groups.iter().any(|group| self.due_tranche(group, Tick(0)).is_some()) {
            (0..self.treasury.funders().len()).for_each(|funder| self.pay_in_due_tranche(funder));
        }
    }

    /// The funder in this row pays in its tranche, if one is due.
    pub(in crate::world) fn pay_in_due_tranche(&mut self, at: usize) {
        let funder = self.treasury.funders()[at];
        let (p, joined) = (funder.party.idx(), self.joined_at(funder.party));
        let group = &self.scenario.groups[self.parties.group[p].idx()];
        let Some((number, count)) = self.due_tranche(group, joined).filter(|_| self.parties.active[p]) else { return };
        if number > 0 && (self.parties.on_notice[p] || self.satisfaction_terms(funder.party).level() < group.renewal) {
            self.events.push(Event::Skipped(funder.party));
            return;
        }
        let share = Money(funder.pledged.0 / u64::from(count));
        let dust = Money(funder.pledged.0 % u64::from(count));
        self.treasury.pay_in(at, if number == 0 { share + dust } else { share });
    }

    /// Returns the number of the tranche that is due this morning from a member who joined then, and how many there are.
    fn due_tranche(&self, group: &Group, joined: Tick) -> Option<(u32, u32)> {
        let (count, every) = group.tranches.map_or((1, 1), |tranches| (tranches.count, tranches.every.ticks(self.root.clock).0));
        let age = self.now.since(joined).0;
        (age.is_multiple_of(every) && age / every < count).then_some((age / every, count))
    }

    /// The funder's row of a party.
    pub(in crate::world) fn funder_index(&self, party: PartyId) -> Option<usize> {
        self.treasury.funders().binary_search_by_key(&party, |funder| funder.party).ok()
    }

    /// What a party has paid in so far.
    fn paid_in_by(&self, party: PartyId) -> Money {
        self.funder_index(party).map_or(Money(0), |funder| self.treasury.funders()[funder].paid_in)
    }

    /// What a funder may claim, before any shortage.
    pub(in crate::world) fn exit_claim(&self, funder: usize) -> Money {
        let right = self.exit_terms(self.treasury.funders()[funder].party);
        let whole = match right.takes {
            Takes::OwnUncommitted => self.treasury.own_uncommitted(funder),
            Takes::ProRata => self.treasury.pro_rata(funder),
            Takes::Deposit => self.treasury.funders()[funder].paid_in,
            Takes::Nothing => Money(0),
        };
        right.after_penalty(whole)
    }

    /// The exit right of a party: that of the day of its notice, if it has given one.
    pub(in crate::world) fn exit_terms(&self, party: PartyId) -> &Exit {
        let notice = if self.evolves { self.exit_notice_of(party) } else { None };
        &notice.map_or(self.scenario, |notice| self.root.version(notice.version)).organisation.exit
    }

    /// A member moves to another row with its notice.
    pub(super) fn transfer_notice(&mut self, from: PartyId, to: PartyId) {
        self.exits.notices.iter_mut().filter(|notice| notice.party == from).for_each(|notice| notice.party = to);
        self.exits.planned.iter_mut().filter(|party| **party == from).for_each(|party| *party = to);
    }

    /// The notice that a party has given.
    pub(in crate::world) fn exit_notice_of(&self, party: PartyId) -> Option<&ExitNotice> {
        self.parties.on_notice[party.idx()].then(|| self.exits.notices.iter().find(|notice| notice.party == party)).flatten()
    }

    /// A party gives notice, or takes it back.
    pub(in crate::world) fn toggle_exit_notice(&mut self, party: PartyId) {
        if std::mem::take(&mut self.parties.on_notice[party.idx()]) {
            self.exits.notices.retain(|notice| notice.party != party);
            self.events.push(Event::TookBack(party));
        } else {
            self.give_ordinary_notice(party, self.satisfaction_terms(party).reason());
        }
        self.sentiment.stir();
    }

    /// Whether the terms of exit let a party give notice today.
    pub(in crate::world) fn do_terms_allow_notice(&self, party: PartyId) -> bool {
        let right = &self.scenario.organisation.exit;
        right.takes_notice(self.now) && !(right.bound_by_yes && self.has_pending_approval(party))
    }

    fn give_ordinary_notice(&mut self, party: PartyId, reason: Reason) {
        let right = &self.scenario.organisation.exit;
        let alone = Some(self.now + right.notice.length).filter(|_| right.fork.is_none());
        let leaves = alone.or(self.exits.fork_closes_at).unwrap_or(Tick::NEVER);
        let bound = alone.is_none() && self.exits.fork_closes_at.is_some();
        self.give_notice(ExitNotice { party, leaves, reason, bound, set_aside: None, version: self.version });
    }

    /// A change sends a party away with notice. A notice that it has given keeps its date, and is not taken back any more.
    pub(super) fn plan_exit(&mut self, party: PartyId) {
        match self.exits.notices.iter_mut().find(|notice| notice.party == party) {
            Some(notice) => notice.reason = Reason::Planned,
            None => self.exits.planned.push(party),
        }
    }

    pub(super) fn is_exit_planned(&self, party: PartyId) -> bool {
        self.exits.planned.contains(&party) || self.exit_notice_of(party).is_some_and(|notice| notice.reason == Reason::Planned)
    }

    /// The evening: those whom a change has sent away give notice, if the terms allow it today.
    #[inline]
    pub(crate) fn give_planned_notices(&mut self) {
        if self.exits.planned.is_empty() {
            return;
        }
        let mut planned = std::mem::take(&mut self.exits.planned);
        planned.retain(|party| !self.try_give_planned_notice(*party));
        self.exits.planned = planned;
        self.open_fork();
    }

    /// Returns `false` if the party must wait.
    fn try_give_planned_notice(&mut self, party: PartyId) -> bool {
        match (self.parties.active[party.idx()], self.parties.on_notice[party.idx()]) {
            (false, _) => {}
            (true, true) => self.plan_exit(party),
            (true, false) if self.do_terms_allow_notice(party) => {
                self.give_ordinary_notice(party, Reason::Planned);
                self.sentiment.stir();
            }
            (true, false) => return false,
        }
        true
    }

    /// A party that protested gives notice that cannot be taken back, in place of any other.
    pub(in crate::world) fn give_binding_notice(&mut self, party: PartyId, leaves: Tick) {
        if self.parties.on_notice[party.idx()] {
            self.exits.notices.retain(|notice| notice.party != party);
        }
        self.give_notice(ExitNotice {
            party,
            leaves,
            reason: Reason::Estranged,
            bound: true,
            set_aside: None,
            version: self.version,
        });
    }

    /// Takes down a notice.
    fn give_notice(&mut self, notice: ExitNotice) {
        self.parties.on_notice[notice.party.idx()] = true;
        self.exits.notices.push(notice);
        self.exits.earliest_expiry = self.exits.earliest_expiry.min(notice.leaves);
        self.events.push(Event::GaveNotice(notice.party, notice.reason));
    }

    /// Those whose notice has run out leave. All of one day are paid together.
    pub(crate) fn process_due_exits(&mut self) {
        if !self.exits.is_any_notice_due(self.now) {
            return;
        }
        let now = self.now;
        self.exits.leaving_today.clear();
        self.exits.leaving_today.extend(self.exits.notices.iter().filter(|notice| notice.leaves <= now));
        self.settle_exit_claims();
        self.exits.fork_closes_at = self.exits.fork_closes_at.filter(|closes| *closes > now);
        self.exits.notices.retain(|notice| notice.leaves > now);
        for at in 0..self.exits.leaving_today.len() {
            let ExitNotice { party, reason, set_aside, .. } = self.exits.leaving_today[at];
            if set_aside.is_none() {
                self.pay_leaver(party, self.exits.claims[at]);
            }
            self.remove_member(party, set_aside.unwrap_or(self.exits.claims[at]), reason);
        }
        self.update_after_exits();
    }

    /// Somebody has left: votes are counted without them, and their offices go to others.
    fn update_after_exits(&mut self) {
        self.update_seats(self.now + Ticks(1));
        self.sentiment.stir();
    }

    /// What those who go are paid from the money that is free now, one after the other; nothing to those for whom it has been set aside.
    fn settle_exit_claims(&mut self) {
        self.exits.claims.clear();
        for at in 0..self.exits.leaving_today.len() {
            let ExitNotice { party, set_aside, .. } = self.exits.leaving_today[at];
            let funder = self.funder_index(party).filter(|_| set_aside.is_none());
            let claim = funder.map_or(Money(0), |funder| self.exit_claim(funder));
            self.exits.claims.push(claim);
        }
        exit::settle(self.scenario.organisation.exit.paid, self.treasury.free(), &mut self.exits.claims);
    }

    /// Sets money aside, today, for everybody whose notice can no longer be taken back: what is carried out while they wait for it cannot
    /// take it any more.
    pub(in crate::world) fn reserve_exit_payouts(&mut self) {
        let waits = |notice: &ExitNotice| notice.bound && notice.set_aside.is_none();
        self.exits.leaving_today.clear();
        self.exits.leaving_today.extend(self.exits.notices.iter().filter(|notice| waits(notice)));
        self.settle_exit_claims();
        for (notice, claim) in self.exits.notices.iter_mut().filter(|notice| waits(notice)).zip(&self.exits.claims) {
            notice.set_aside = Some(*claim);
        }
        for at in 0..self.exits.leaving_today.len() {
            self.pay_leaver(self.exits.leaving_today[at].party, self.exits.claims[at]);
        }
    }

    /// Money leaves the pool for a party that goes.
    fn pay_leaver(&mut self, party: PartyId, paid: Money) {
        if let Some(funder) = self.funder_index(party) {
            self.treasury.pay_out(funder, paid);
        }
    }

    /// A body loses the member that wants something farthest from the course, ties to the first. Whoever is expelled is paid its
    /// share of the free pool at once, whatever the exit right says.
    ///
    /// # Source
    /// Moloch v2's guild kick: shares become loot, which has no vote and is paid out pro rata.
    pub(in crate::world) fn expel_farthest_member(&mut self, body: BodyId, proposer: PartyId) {
        let there = |party: &PartyId| self.parties.active[party.idx()] && *party != proposer;
        let off = |party: &PartyId| self.parties.off_course[party.idx()];
        let farthest = |one: PartyId, other: PartyId| if off(&other) > off(&one) { other } else { one };
        let Some(party) = self.seats.members(body).filter(there).reduce(farthest) else { return };
        let paid = self.funder_index(party).map_or(Money(0), |funder| self.treasury.pro_rata(funder));
        self.exits.notices.retain(|notice| notice.party != party);
        self.pay_leaver(party, paid);
        self.remove_member(party, paid, Reason::Expelled);
        self.update_after_exits();
    }

    /// A member leaves without notice, with what the exit right gives. The caller updates the seats.
    pub(in crate::world) fn leave_at_once(&mut self, party: PartyId, reason: Reason) {
        let set_aside = self.exit_notice_of(party).and_then(|notice| notice.set_aside);
        let mut claim = [self.funder_index(party).map_or(Money(0), |funder| self.exit_claim(funder))];
        exit::settle(self.scenario.organisation.exit.paid, self.treasury.free(), &mut claim);
        if set_aside.is_none() {
            self.pay_leaver(party, claim[0]);
        }
        self.exits.notices.retain(|notice| notice.party != party);
        self.remove_member(party, set_aside.unwrap_or(claim[0]), reason);
        self.sentiment.stir();
    }

    fn remove_member(&mut self, party: PartyId, paid: Money, reason: Reason) {
        let contagious = if reason.counts_as_exit() { self.paid_in_by(party) } else { Money(0) };
        self.vacate_row(party, contagious.0 as f64 / self.treasury.paid_in().0.max(1) as f64);
        if reason != Reason::Planned {
            self.schedule_replacement(party);
        }
        self.events.push(Event::Left(party, reason, paid));
    }

    /// Nobody is in a row any more.
    ///
    /// * `contagion`: the share of all money that others see leaving with it.
    pub(super) fn vacate_row(&mut self, party: PartyId, contagion: f64) {
        self.parties.active[party.idx()] = false;
        self.exits.n_exited += 1;
        self.sentiment.note_departure(party, contagion);
        self.withdraw_from_open_stages(party, |_| true);
        self.incumbents.withdraw_everywhere(party);
        self.parties.protests[party.idx()] = false;
        self.count_lent_days();
    }

    /// Whether anything happened since parties last thought about leaving, and they may act on it today.
    pub(crate) fn should_consider_exits(&mut self) -> bool {
        let is_retractable = |notice: &ExitNotice| self.root.version(notice.version).organisation.exit.notice.retractable;
        let asks = !self.sentiment.is_calm()
            && (self.scenario.organisation.exit.takes_notice(self.now) || self.exits.notices.iter().any(is_retractable));
        if asks {
            self.sentiment.calm_down();
        }
        asks
    }

    /// Whether a party voted for something that is not decided yet.
    fn has_pending_approval(&self, party: PartyId) -> bool {
        self.open_proposals.open().iter().any(|slot| self.states[slot.idx()].readers.has(party, Flags::APPROVED))
    }

    /// Once more money wants to leave than it takes, all who gave notice leave together, and whoever joins them in time. Notices
    /// given under a right without a fork have no part in it.
    pub(crate) fn open_fork(&mut self) {
        let root = self.root;
        let fork_of = |notice: &ExitNotice| root.version(notice.version).organisation.exit.fork.filter(|_| !notice.bound);
        let fork = self.scenario.organisation.exit.fork.or_else(|| self.exits.notices.iter().find_map(fork_of));
        let Some(fork) = fork.filter(|_| self.exits.fork_closes_at.is_none()) else { return };
        let waits = |notice: &ExitNotice| fork_of(notice).is_some();
        let there = self.treasury.funders().iter().filter(|funder| self.parties.active[funder.party.idx()]);
        let all: Money = there.map(|funder| funder.paid_in).sum();
        let going: Money =
            self.exits.notices.iter().filter(|notice| waits(notice)).map(|notice| self.paid_in_by(notice.party)).sum();
        if (Fork { adjusted_supply: all.0.into(), in_escrow: going.0.into(), threshold_bps: fork.above.floor_of(10_000) })
            .executable()
        {
            let closes = self.now + fork.window;
            self.exits.fork_closes_at = Some(closes);
            self.exits.earliest_expiry = self.exits.earliest_expiry.min(closes);
            for notice in self.exits.notices.iter_mut().filter(|notice| waits(notice)) {
                (notice.leaves, notice.bound) = (closes, true);
            }
        }
    }
}
