//! Collects the members' dues, and keeps the account of who is in arrears.
//!
#![doc = include_str!("../../description/dues.md")]

use crate::event::{Event, Reason};
use crate::reuse::reusable;
use crate::scenario::Dues;
use crate::world::World;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::math;
use folkmoot_base::units::{GroupId, Money, PartyId, Tick, Ticks};

/// The dues of one member.
#[derive(Clone, Copy, Default)]
struct Account {
    /// When the next payment is due; it lies in the past until the member is first asked for dues.
    next_due: Tick,
    paid: Money,
    arrears: Option<Arrears>,
}

#[derive(Clone, Copy)]
struct Arrears {
    /// The day of the first missed payment.
    since: Tick,
    paid_up_on: Tick,
    owed: Money,
}

/// The accounts by party; empty unless there are dues.
#[derive(Default)]
pub(in crate::world) struct DuesAccounts {
    accounts: Vec<Account>,
}

reusable!(DuesAccounts: accounts);

impl World<'_> {
    /// Before the first tick, nobody has paid or owes anything.
    pub(in crate::world) fn init_dues(&mut self) {
        if self.features.dues {
            self.dues.accounts.resize(self.parties.group.len(), Account::default());
        }
    }

    /// Returns the day of the first payment that a member still owes; `None` if it owes none.
    pub(in crate::world) fn in_arrears_since(&self, party: PartyId) -> Option<Tick> {
        Some(self.dues.accounts.get(party.idx())?.arrears?.since)
    }

    /// Returns the dues that the members of a group have paid so far, those who have left included.
    pub(crate) fn dues_paid_by(&self, group: GroupId) -> Money {
        let accounts = self.dues.accounts.get(self.root.groups[group.idx()].parties());
        accounts.into_iter().flatten().map(|account| account.paid).sum()
    }

    /// The morning: members pay up, and pay or miss what is due today.
    pub(crate) fn collect_dues(&mut self) {
        let (mut received, mut has_lapsed) = (Money(0), false);
        for party in (0..self.dues.accounts.len()).map(PartyId::at) {
            if self.parties.active[party.idx()] {
                let paid = self.collect_arrears(party) + self.collect_payment(party);
                self.dues.accounts[party.idx()].paid += paid;
                received += paid;
                has_lapsed |= self.end_overdue_membership(party);
            }
        }
        if received > Money(0) {
            self.treasury.receive_income(received);
        }
        if has_lapsed {
            self.update_seats(self.now);
        }
    }

    /// Sends a member away whose membership lapses today, and returns whether it does.
    fn end_overdue_membership(&mut self, party: PartyId) -> bool {
        let Some(since) = self.in_arrears_since(party) else { return false };
        let grace = self.scenario.groups[self.parties.group[party.idx()].idx()].dues.and_then(|dues| dues.lapses_after);
        let lapses = grace.is_some_and(|grace| since + grace.ticks(self.root.clock) <= self.now);
        if lapses {
            self.leave_at_once(party, Reason::Arrears);
        }
        lapses
    }

    /// Returns the dues of today's members that fall due from `from` on and before `end`, in major units. Waived dues count as if
    /// the waiver were to end.
    pub(in crate::world) fn dues_between(&self, from: Tick, end: Tick) -> f64 {
        if !self.features.dues {
            return 0.0;
        }
        let of_group = |group: GroupId| {
            let in_force = self.scenario.groups[group.idx()].dues.filter(|dues| dues.amount > Money(0));
            let Dues { amount, every, .. } = in_force.or_else(|| self.root.planned_dues(group))?;
            let every = every.ticks(self.root.clock).0.max(1);
            let n_payments = |party: PartyId| end.since(self.dues.accounts[party.idx()].next_due.max(from)).0.div_ceil(every);
            Some(amount.major() * self.members_of(group).map(|party| f64::from(n_payments(party))).sum::<f64>())
        };
        (0..self.root.groups.len()).map(GroupId::at).filter_map(of_group).sum()
    }

    /// Returns one payment of dues by each of today's members, in major units.
    pub(super) fn next_dues(&self) -> f64 {
        let groups = self.scenario.groups.iter().enumerate();
        groups.filter_map(|(at, group)| Some(group.dues?.amount.major() * self.members_of(GroupId::at(at)).count() as f64)).sum()
    }

    fn collect_arrears(&mut self, party: PartyId) -> Money {
        let now = self.now;
        let settled = self.dues.accounts[party.idx()].arrears.take_if(|arrears| arrears.paid_up_on <= now);
        let Some(Arrears { owed, .. }) = settled else { return Money(0) };
        self.events.push(Event::ArrearsPaid(party, owed));
        owed
    }

    fn collect_payment(&mut self, party: PartyId) -> Money {
        let Account { next_due, arrears, .. } = self.dues.accounts[party.idx()];
        let group = &self.scenario.groups[self.parties.group[party.idx()].idx()];
        let Some(dues) = group.dues.filter(|_| next_due <= self.now) else { return Money(0) };
        self.dues.accounts[party.idx()].next_due = self.now + dues.every.ticks(self.root.clock);
        if dues.amount == Money(0) {
            return Money(0);
        }
        let Some(arrears) = arrears.or_else(|| self.draw_arrears(party, dues)) else {
            self.events.push(Event::DuesPaid(party, dues.amount));
            return dues.amount;
        };
        let owed = arrears.owed + dues.amount;
        self.dues.accounts[party.idx()].arrears = Some(Arrears { owed, ..arrears });
        self.events.push(Event::DuesMissed(party, owed));
        Money(0)
    }

    /// Returns the arrears that begin today, if a member has stopped paying. Insiders do not risk their votes.
    fn draw_arrears(&self, party: PartyId, dues: Dues) -> Option<Arrears> {
        let rate = dues.arrears.filter(|_| !self.parties.bought[party.idx()])?;
        let today = Key::NONE.nth(self.now.0.into());
        let keeps_paying = math::exp(-rate.per_day() * dues.every.in_days());
        if self.uniform_draw(party, Purpose::Arrears, today.nth(0)) < keeps_paying {
            return None;
        }
        let days = -math::ln(self.uniform_draw(party, Purpose::Arrears, today.nth(1))) * dues.paid_up_after.in_days();
        let wait = (days / self.days_per_tick).ceil().clamp(1.0, f64::from(self.root.horizon.0));
        Some(Arrears { since: self.now, paid_up_on: self.now + Ticks(wait as u32), owed: Money(0) })
    }
}
