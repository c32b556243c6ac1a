//! The books that all checks share: the rules in force, the members, their seats and the proposals.

use super::calendar::Calendar;
use super::offices::Offices;
use super::run::{Day, Facts};
use folkmoot_base::units::{BodyId, GroupId, PartyId, ProposalId};
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::{ChangeSet, Scenario, Source};
use std::collections::{BTreeMap, BTreeSet};

/// Those who can act in a body.
pub type Roll = BTreeSet<PartyId>;

/// What the events have told so far.
pub struct Books<'s> {
    pub root: &'s Scenario,
    /// The version in force.
    pub rules: &'s Scenario,
    pub calendar: Calendar,
    pub today: u32,
    pub offices: Offices,
    pub proposals: BTreeMap<ProposalId, Facts>,
    /// Those who are there, with the day on which each joined; `None` for a founder.
    pub members: BTreeMap<PartyId, Option<u32>>,
    pub suspended: BTreeSet<PartyId>,
    /// Those against whom a case may be open.
    pub accused: BTreeSet<PartyId>,
    /// By body: every roll that it has had, with the day on which it began.
    rolls: Vec<Vec<(u32, Roll)>>,
    in_force: ChangeSet,
    removed: BTreeSet<(PartyId, BodyId)>,
    inactive: BTreeSet<(PartyId, BodyId)>,
    false_names: BTreeSet<PartyId>,
}

impl<'s> Books<'s> {
    pub fn new(root: &'s Scenario) -> Books<'s> {
        let founding = root.groups.iter().filter(|group| !group.membership.later);
        let founders = founding.flat_map(|group| group.first.0..group.first.0 + group.count);
        Books {
            root,
            rules: root,
            calendar: Calendar::new(root),
            today: 0,
            offices: Offices::new(root),
            proposals: BTreeMap::new(),
            members: founders.map(|party| (PartyId(party), None)).collect(),
            suspended: BTreeSet::new(),
            accused: BTreeSet::new(),
            rolls: vec![Vec::new(); root.bodies.len()],
            in_force: ChangeSet::default(),
            removed: BTreeSet::new(),
            inactive: BTreeSet::new(),
            false_names: BTreeSet::new(),
        }
    }

    pub fn begin_day(&mut self, today: u32, day: &Day) {
        self.today = today;
        self.proposals.extend(day.facts.iter().copied());
        self.review_offices();
    }

    pub fn enter(&mut self, event: &Event, day: &Day) {
        match *event {
            Event::ChangeBegan(_) | Event::ChangeExpired(_) => self.switch_rules(day),
            Event::Joined(party) => _ = self.members.insert(party, Some(self.today)),
            Event::AliasCreated(name, _) => {
                self.members.insert(name, Some(self.today));
                self.false_names.insert(name);
            }
            Event::Left(party, ..) | Event::AliasClosed(party) => _ = self.members.remove(&party),
            Event::Transferred(from, to) => self.transfer(from, to),
            Event::Suspended(party) => _ = self.suspended.insert(party),
            Event::Reinstated(party) => _ = self.suspended.remove(&party),
            Event::Charged(party, ..) | Event::Complaint(party, None) => {
                _ = self.accused.insert(party)
            }
            Event::Cleared(party) => _ = self.accused.remove(&party),
            Event::Removed(party, body) => _ = self.removed.insert((party, body)),
            Event::BecameInactive(party, body, _) => _ = self.inactive.insert((party, body)),
            Event::BecameActive(party, body) => _ = self.inactive.remove(&(party, body)),
            Event::SeatForfeited(party, body)
            | Event::SteppedDown(party, body)
            | Event::Disqualified(party, body) => self.offices.vacate(party, body, self.today),
            Event::BarEnded(party, body) => _ = self.removed.remove(&(party, body)),
            Event::ElectionHeld(..) | Event::Elected(..) | Event::Recalled(_) => {}
            _ => return,
        }
        self.review_offices();
    }

    /// The changes of one morning take effect together.
    fn switch_rules(&mut self, day: &Day) {
        for event in &day.events {
            if let Event::ChangeBegan(id) | Event::ChangeExpired(id) = *event {
                let is_in = matches!(event, Event::ChangeBegan(_))
                    && !self.root.changes[id.idx()].edits.is_empty();
                self.in_force = self.in_force.with(id, is_in);
            }
        }
        let version = self.root.all_versions().find(|(_, changes, _)| *changes == self.in_force);
        self.rules = version.expect("the changes in force have a version").2;
    }

    fn transfer(&mut self, from: PartyId, to: PartyId) {
        let joined = self.members.remove(&from).flatten();
        self.members.insert(to, joined.or(Some(0)));
        for set in [&mut self.suspended, &mut self.accused] {
            if set.remove(&from) {
                set.insert(to);
            }
        }
        self.proposals
            .values_mut()
            .filter(|facts| facts.proposer == from)
            .for_each(|facts| facts.proposer = to);
    }

    /// Whoever no longer belongs to a body loses an elected seat in it. Deputies sit in a body in
    /// which nobody can act.
    fn review_offices(&mut self) {
        for body in self.bodies() {
            let lost: Vec<PartyId> =
                self.offices.holders(body).filter(|party| !self.belongs(*party, body)).collect();
            lost.into_iter().for_each(|party| self.offices.vacate(party, body, self.today));
        }
        for body in self.bodies() {
            let own = |body: BodyId| {
                self.members
                    .keys()
                    .copied()
                    .filter(|party| self.acts_in_own_right(*party, body))
                    .collect()
            };
            let mut roll: Roll = own(body);
            if let Some(deputy) =
                self.rules.bodies[body.idx()].eligibility.deputy.filter(|_| roll.is_empty())
            {
                roll = own(deputy);
                roll.retain(|party| !self.removed.contains(&(*party, body)));
            }
            if self.rolls[body.idx()].last().is_none_or(|(_, last)| *last != roll) {
                self.rolls[body.idx()].push((self.today, roll));
            }
        }
    }

    pub fn bodies(&self) -> impl Iterator<Item = BodyId> + use<> {
        (0..self.root.bodies.len()).map(BodyId::at)
    }

    pub fn group_of(&self, party: PartyId) -> GroupId {
        let has_row = |group: &folkmoot_engine::scenario::Group| {
            (group.first.0..group.first.0 + group.n_rows()).contains(&party.0)
        };
        GroupId::at(self.root.groups.iter().position(has_row).expect("every party has a group"))
    }

    pub fn source_of(&self, proposal: ProposalId) -> &'s Source {
        let facts = self.proposals[&proposal];
        &self.root.version(facts.version).sources[facts.source.idx()]
    }

    /// Returns whether a party is a member of one of a body's groups, and past its waiting time. A
    /// false name is one only where members are accounts.
    pub fn is_of(&self, party: PartyId, body: BodyId) -> bool {
        let rules = &self.rules.bodies[body.idx()];
        let has_waited =
            |joined: &Option<u32>| joined.is_none_or(|day| day + rules.votes_after.0 <= self.today);
        self.members.get(&party).is_some_and(has_waited)
            && rules.groups.contains(&self.group_of(party))
            && (rules.identity.is_some() || !self.false_names.contains(&party))
    }

    /// The same, unless it was removed.
    pub fn belongs(&self, party: PartyId, body: BodyId) -> bool {
        self.is_of(party, body) && !self.removed.contains(&(party, body))
    }

    /// Returns whether a party could hold a seat in a body, elections and suspensions aside.
    pub fn qualifies(&self, party: PartyId, body: BodyId) -> bool {
        let among = &self.rules.bodies[body.idx()].eligibility.among;
        self.belongs(party, body)
            && !self.inactive.contains(&(party, body))
            && (among.is_empty() || among.iter().any(|other| self.holds_office(party, *other)))
    }

    fn holds_office(&self, party: PartyId, body: BodyId) -> bool {
        let rules = &self.rules.bodies[body.idx()];
        let is_chosen = rules.elected.is_none()
            || self.offices.holders(body).any(|holder| holder == party)
            || rules.ex_officio.contains(&self.group_of(party));
        is_chosen && self.qualifies(party, body)
    }

    fn acts_in_own_right(&self, party: PartyId, body: BodyId) -> bool {
        self.holds_office(party, body) && !self.suspended.contains(&party)
    }

    pub fn sits(&self, party: PartyId, body: BodyId) -> bool {
        self.sitting(body).contains(&party)
    }

    pub fn sitting(&self, body: BodyId) -> &Roll {
        self.rolls_since(body, u32::MAX).next().expect("the day has begun")
    }

    /// Returns the rolls that a body has had since the morning of a day, the latest first.
    pub fn rolls_since(&self, body: BodyId, day: u32) -> impl Iterator<Item = &Roll> {
        let rolls = self.rolls[body.idx()].iter().rev();
        let n_recent = rolls.clone().take_while(|(since, _)| *since >= day).count();
        rolls.take(n_recent + 1).map(|(_, roll)| roll)
    }
}
