//! Collects the members' dues, and keeps the account of who is in arrears.
//!
#![doc = include_str!("../../description/dues.md")]

use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::Dues;
use crate::world::{Finance, Members, Run};
use folkmoot_base::math::{self, simd::positions};
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{GroupId, Money, PartyId, Tick, Ticks};
use folkmoot_base::written::Interval;

/// The dues of one member.
#[derive(Clone, Copy, Default)]
struct Account {
    /// When the next payment is due; it lies in the past until the member is first asked for dues.
    next_due: Tick,
    /// The number of the next payment, from 0. Months differ in length, so the later dates depend
    /// on it.
    number: u32,
    paid: Money,
    arrears: Option<Arrears>,
}

impl Account {
    /// Returns the first day on which the member owes something: a payment, or arrears.
    fn owes_from(&self) -> Tick {
        if self.arrears.is_some() { Tick(0) } else { self.next_due }
    }

    /// Returns the number of payments that fall due from `from` on and before `end`.
    fn n_payments(&self, run: &Run, every: Interval, from: Tick, end: Tick) -> u32 {
        let clock = run.day_zero.clock;
        let span = every.nth(self.number, clock) + end.since(self.next_due.max(from));
        every.n_within(span, clock).saturating_sub(self.number)
    }
}

#[derive(Clone, Copy)]
struct Arrears {
    /// The day of the first missed payment.
    since: Tick,
    paid_up_on: Tick,
    owed: Money,
}

/// Each member's account of dues; empty if the scenario has no dues.
#[derive(Default)]
pub(in crate::world) struct DuesAccounts {
    accounts: Vec<Account>,
    /// [`Account::owes_from`] of each account, in a column that is quick to search every day.
    owe_from: Vec<Tick>,
    /// The members who owe something today, in order.
    debtors: Vec<PartyId>,
    /// The interval and the number of the payment that was made last, and the time to the next.
    last_gap: Option<((Interval, u32), Ticks)>,
}

reusable!(DuesAccounts: accounts, owe_from, debtors);

impl DuesAccounts {
    /// Returns the number of accounts: one for each party, or none.
    pub(crate) fn n_accounts(&self) -> usize {
        self.accounts.len()
    }

    /// Lists the active parties that owe something today, and returns their number.
    pub(crate) fn list_debtors(&mut self, now: Tick, is_active: &[bool]) -> usize {
        let DuesAccounts { accounts, owe_from, debtors, .. } = self;
        debug_assert!(accounts.iter().map(Account::owes_from).eq(owe_from.iter().copied()));

        debtors.clear();
        for p in positions(owe_from, |day| *day <= now) {
            if is_active[p] {
                debtors.push(PartyId::at(p));
            }
        }
        debtors.len()
    }

    /// Schedules the payment of a party that follows today's.
    fn advance(&mut self, run: &Run, party: PartyId, every: Interval) {
        let account = &mut self.accounts[party.idx()];
        let nth = |ahead: u32| every.nth(account.number + ahead, run.day_zero.clock).0;

        // Those who joined together pay on the same days, and a date takes two divisions.
        let gap = match self.last_gap {
            Some((payment, gap)) if payment == (every, account.number) => gap,
            _ => Ticks(nth(1) - nth(0)),
        };
        debug_assert_eq!(gap, Ticks(nth(1) - nth(0)));
        self.last_gap = Some(((every, account.number), gap));

        account.next_due = run.now + gap;
        account.number += 1;
    }

    /// Returns the party at a place in today's list of debtors.
    pub(crate) fn debtor(&self, at: usize) -> PartyId {
        self.debtors[at]
    }

    /// Returns the number of payments by some `payers` that fall due from `from` on and before
    /// `end`.
    fn n_payments(
        &self,
        run: &Run,
        payers: impl Iterator<Item = PartyId>,
        every: Interval,
        from: Tick,
        end: Tick,
    ) -> u64 {
        // Those who joined together pay on the same days, and a count takes two divisions.
        let mut last_schedule = None;
        let mut n_each = 0;
        let mut n_all = 0;
        for payer in payers {
            let account = &self.accounts[payer.idx()];
            let schedule = Some((account.next_due, account.number));
            if schedule != last_schedule {
                last_schedule = schedule;
                n_each = account.n_payments(run, every, from, end);
            }
            n_all += u64::from(n_each);
        }
        n_all
    }
}

impl Finance {
    /// Opens an empty account for each party, if the scenario has dues.
    pub(super) fn init_dues(&mut self, run: &Run, members: &Members) {
        if run.features.dues {
            self.dues.accounts.resize(members.table.group().len(), Account::default());
            self.dues.owe_from.resize(members.table.group().len(), Tick(0));
            self.dues.debtors.reserve(members.table.group().len());
        }
    }

    /// Returns the day of the first payment that a member still owes; `None` if it owes none.
    pub(crate) fn in_arrears_since(&self, party: PartyId) -> Option<Tick> {
        Some(self.dues.accounts.get(party.idx())?.arrears?.since)
    }

    /// Returns the dues that the members of a group have paid so far, those who have left included.
    pub(crate) fn dues_paid_by(&self, run: &Run, group: GroupId) -> Money {
        let accounts = self.dues.accounts.get(run.day_zero.groups[group.idx()].parties());
        accounts.into_iter().flatten().map(|account| account.paid).sum()
    }

    /// Returns whether a party has paid any dues.
    pub(crate) fn has_paid_dues(&self, party: PartyId) -> bool {
        self.dues.accounts.get(party.idx()).is_some_and(|account| account.paid > Money(0))
    }

    /// Returns a member's planned dues from today to the end of the run, without arrears, in major
    /// units.
    pub(super) fn dues_to_come(&self, run: &Run, members: &Members, party: PartyId) -> f64 {
        let dues = run.day_zero.planned_dues(members.table.group()[party.idx()]);
        let Some((dues, account)) = dues.zip(self.dues.accounts.get(party.idx())) else {
            return 0.0;
        };
        let end = Tick(run.day_zero.horizon.0);
        dues.amount.major() * f64::from(account.n_payments(run, dues.every, run.now, end))
    }

    /// Updates a member's account of dues for today, and returns the dues and arrears that it pays.
    /// A missed payment adds to its arrears. The caller credits the treasury.
    pub(crate) fn collect_from(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        party: PartyId,
    ) -> Money {
        let paid = self.collect_arrears(run, events, party)
            + self.collect_payment(run, events, members, party);
        let account = &mut self.dues.accounts[party.idx()];
        account.paid += paid;
        self.dues.owe_from[party.idx()] = account.owes_from();
        paid
    }

    /// Returns whether a member's arrears end its membership today.
    pub(crate) fn is_membership_lapsing(
        &self,
        run: &Run,
        members: &Members,
        party: PartyId,
    ) -> bool {
        let Some(since) = self.in_arrears_since(party) else { return false };
        let grace = run.in_force.groups[members.table.group()[party.idx()].idx()]
            .dues
            .and_then(|dues| dues.lapses_after);
        grace.is_some_and(|grace| since + grace.ticks(run.day_zero.clock) <= run.now)
    }

    /// Returns the dues of today's members that fall due from `from` on and before `end`, in major
    /// units. Waived dues count as if the waiver were to end.
    pub(crate) fn dues_between(&self, run: &Run, members: &Members, from: Tick, end: Tick) -> f64 {
        if !run.features.dues {
            return 0.0;
        }
        let of_group = |group: GroupId| {
            let in_force =
                run.in_force.groups[group.idx()].dues.filter(|dues| dues.amount > Money(0));
            let dues = in_force.or_else(|| run.day_zero.planned_dues(group))?;
            let payers = members.members_of(run, group);
            let n_payments = self.dues.n_payments(run, payers, dues.every, from, end);
            Some(dues.amount.major() * n_payments as f64)
        };
        (0..run.day_zero.groups.len()).map(GroupId::at).filter_map(of_group).sum()
    }

    fn collect_arrears(&mut self, run: &Run, events: &mut Vec<Event>, party: PartyId) -> Money {
        let now = run.now;
        let settled =
            self.dues.accounts[party.idx()].arrears.take_if(|arrears| arrears.paid_up_on <= now);
        let Some(Arrears { owed, .. }) = settled else { return Money(0) };
        events.push(Event::ArrearsPaid(party, owed));
        owed
    }

    fn collect_payment(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        party: PartyId,
    ) -> Money {
        let Account { next_due, arrears, .. } = self.dues.accounts[party.idx()];
        let group = &run.in_force.groups[members.table.group()[party.idx()].idx()];
        let Some(dues) = group.dues.filter(|_| next_due <= run.now) else { return Money(0) };
        self.dues.advance(run, party, dues.every);

        if dues.amount == Money(0) || !members.table.is_person(party) {
            return Money(0);
        }
        let Some(arrears) = arrears.or_else(|| draw_arrears(run, members, party, dues)) else {
            events.push(Event::DuesPaid(party, dues.amount));
            return dues.amount;
        };

        let owed = arrears.owed + dues.amount;
        self.dues.accounts[party.idx()].arrears = Some(Arrears { owed, ..arrears });
        events.push(Event::DuesMissed(party, owed));
        Money(0)
    }
}

/// Returns a party's pledge plus its planned dues from its arrival to the end of the run. A party
/// that is not active, such as one yet to join, counts as arriving today.
pub(in crate::world) fn contribution(run: &Run, members: &Members, party: PartyId) -> Money {
    let group = members.table.group()[party.idx()];
    let pledge = members.table.pledge()[party.idx()];
    let Some(dues) = run.features.dues.then(|| run.day_zero.planned_dues(group)).flatten() else {
        return pledge;
    };
    let from = if members.table.active()[party.idx()] { members.joined_at(party) } else { run.now };
    let n_payments =
        dues.every.n_within(Tick(run.day_zero.horizon.0).since(from), run.day_zero.clock);
    Money(dues.amount.0.saturating_mul(n_payments.into()).saturating_add(pledge.0))
}

/// Returns the total of one payment of dues by every current member, in major units.
pub(super) fn next_dues(run: &Run, members: &Members) -> f64 {
    let n_members = |at: usize| f64::from(members.n_members_of(run, GroupId::at(at)));
    let groups = run.in_force.groups.iter().enumerate();
    groups.filter_map(|(at, group)| Some(group.dues?.amount.major() * n_members(at))).sum()
}

/// Draws whether a member stops paying dues today, and returns the new arrears with the day on
/// which they will be paid; `None` if it pays. Insiders always pay, so as not to risk their votes.
fn draw_arrears(run: &Run, members: &Members, party: PartyId, dues: Dues) -> Option<Arrears> {
    let rate = dues.arrears.filter(|_| !members.table.bought()[party.idx()])?;
    let today = Key::NONE.nth(run.now.0.into());
    let keeps_paying = math::exp(-rate.per_day() * dues.every.in_days());
    if members.uniform_draw(run, party, Purpose::Arrears, today.nth(0)) < keeps_paying {
        return None;
    }
    let days = -math::ln(members.uniform_draw(run, party, Purpose::Arrears, today.nth(1)))
        * dues.paid_up_after.in_days();
    let wait = (days / run.days_per_tick).ceil().clamp(1.0, f64::from(run.day_zero.horizon.0));
    Some(Arrears { since: run.now, paid_up_on: run.now + Ticks(wait as u32), owed: Money(0) })
}
