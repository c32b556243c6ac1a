//! Changes of the rules: when each begins and ends, and which version is in force.
//!
#![doc = include_str!("../../description/changes.md")]

pub(super) mod chronicle;
mod exposure;
pub(super) mod forecast;
mod gates;
mod transition;

use super::World;
use super::decisions::motions::{Motion, Stance, Subject};
use crate::event::{Event, Outcome};
use crate::reuse::reusable;
use crate::scenario::{Change, ChangeSet, Effect};
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::units::{ChangeId, GroupId, PartyId, Tick, VersionId};

/// Where a change stands.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Its gates are read from this morning on.
    Waiting(Tick),
    /// Its motion is open.
    Proposed,
    /// It begins next morning.
    Passed,
    /// It expires on this morning.
    InForce(Tick),
    /// It has expired, but the motion to confirm it is open.
    AwaitsConfirmation,
    /// It was confirmed after it expired, and returns next morning.
    Confirmed,
}

#[derive(Clone, Copy)]
struct ChangeState {
    phase: Phase,
    first_began: Option<Tick>,
    /// When the motion to confirm it is due.
    confirmation_due: Tick,
    is_confirmation_open: bool,
}

/// The state of every change.
#[derive(Default)]
pub(in crate::world) struct Changes {
    states: Vec<ChangeState>,
    in_force: ChangeSet,
}

reusable!(Changes: states);

impl<'s> World<'s> {
    /// Returns the changes that are in force.
    pub fn changes_in_force(&self) -> ChangeSet {
        self.changes.in_force
    }

    /// Before the first tick.
    pub(super) fn init_changes(&mut self) {
        self.changes.states.extend(self.root.changes.iter().map(|change| ChangeState {
            phase: Phase::Waiting(if change.never { Tick::NEVER } else { Tick(0) + change.at }),
            first_began: None,
            confirmation_due: Tick::NEVER,
            is_confirmation_open: false,
        }));
    }

    pub(super) fn is_change_waiting(&self, change: ChangeId) -> bool {
        matches!(self.changes.states[change.idx()].phase, Phase::Waiting(from) if from <= self.now)
    }

    /// The first thing in the morning: changes expire, gates are read, changes begin, members come and go, and motions are brought.
    #[inline]
    pub(crate) fn evolve(&mut self) {
        if self.evolves {
            self.apply_due_changes();
        }
    }

    #[inline(never)]
    fn apply_due_changes(&mut self) {
        let (mut triggered, mut begun, mut switched) = <(ChangeSet, ChangeSet, ChangeSet)>::default();
        for (id, _) in self.all_changes() {
            switched = switched.with(id, self.expire_if_due(id));
        }
        for (id, change) in self.all_changes() {
            triggered = triggered.with(id, !change.is_attack && self.is_change_waiting(id) && self.gates_hold(id));
        }
        for (id, change) in self.all_changes() {
            let phase = self.changes.states[id.idx()].phase;
            if matches!(phase, Phase::Passed | Phase::Confirmed) || triggered.contains(id) && change.proposed.is_none() {
                self.begin_change(id, phase == Phase::Confirmed);
                (begun, switched) = (begun.with(id, phase != Phase::Confirmed), switched.with(id, true));
            }
        }
        if switched != ChangeSet::default() {
            self.switch_version();
            begun.iter().for_each(|change| self.apply_effects(change));
        }
        self.update_roster();
        switched.iter().for_each(|change| self.restart_pending(change));
        for (id, change) in self.all_changes().filter(|(_, change)| change.proposed.is_some()) {
            let is_confirmation_due = self.changes.states[id.idx()].confirmation_due <= self.now;
            let subject = if triggered.contains(id) { Subject::Change(id) } else { Subject::Confirmation(id) };
            if let Some(proposer) = (triggered.contains(id) || is_confirmation_due).then(|| self.draw_mover(change)).flatten() {
                self.move_change(subject, proposer);
            }
        }
    }

    /// The evening: takes note of the day's decisions on changes, and of what conditions read.
    pub(crate) fn review_day(&mut self) {
        if self.root.changes.is_empty() {
            return;
        }
        self.update_chronicle();
        for at in 0..self.events.len() {
            let Event::Decided(proposal, outcome) = self.events[at] else { continue };
            match self.proposals.subject[proposal.idx()] {
                Some(Subject::Change(id)) => {
                    self.record_amendment_decided(id);
                    self.changes.states[id.idx()].phase =
                        if outcome == Outcome::Executed { Phase::Passed } else { self.resting(id) };
                }
                Some(Subject::Confirmation(id)) => self.settle_confirmation(id, outcome == Outcome::Executed),
                Some(
                    Subject::Dismissal(_)
                    | Subject::Removal(..)
                    | Subject::Suspension(_)
                    | Subject::Reinstatement(_)
                    | Subject::Appointment(..),
                )
                | None => {}
            }
        }
    }

    /// A member brings the motion for a change, or for its confirmation.
    pub(super) fn move_change(&mut self, subject: Subject, proposer: PartyId) {
        let (Subject::Change(id) | Subject::Confirmation(id)) = subject else { return };
        let change = &self.root.changes[id.idx()];
        let Some(source) = change.proposed else { return };
        // A temporary change would hide what the motion does once it has expired.
        let expires =
            |other: &ChangeId| matches!(self.changes.states[other.idx()].phase, Phase::InForce(until) if until < Tick::NEVER);
        let lasting =
            self.changes.in_force.iter().filter(expires).fold(self.changes.in_force, |set, other| set.with(other, false));
        let [old, new] = [false, true].map(|is_in| self.version_with(lasting.with(id, is_in)));
        let merit = change.merit + self.forecast_effect([old, new]) - self.fear_of_exposure([old, new]);
        let prior = -forecast::THEFT_LOSS * self.parties.distrust[proposer.idx()];
        let insiders = if change.is_attack { Stance::Propose } else { Stance::Judge };
        let motion = self.submit_motion_by(proposer, source, Motion { subject, merit, prior, insiders });
        self.forecast_say([old, new], self.proposals.slot[motion.idx()]);
        let state = &mut self.changes.states[id.idx()];
        match subject {
            Subject::Change(_) => state.phase = Phase::Proposed,
            _ => (state.confirmation_due, state.is_confirmation_open) = (Tick::NEVER, true),
        }
    }

    fn all_changes(&self) -> impl Iterator<Item = (ChangeId, &'s Change)> + use<'s> {
        self.root.changes.iter().enumerate().map(|(at, change)| (ChangeId::at(at), change))
    }

    fn version_with(&self, in_force: ChangeSet) -> VersionId {
        self.root.version_under(in_force).expect("every set of changes that `after` allows has a version")
    }

    /// Returns the phase of a change that has ended or failed today.
    fn resting(&self, id: ChangeId) -> Phase {
        Phase::Waiting(self.root.changes[id.idx()].again_after.map_or(Tick::NEVER, |pause| self.now + pause))
    }

    /// Ends a change whose time is up, and returns whether it was.
    fn expire_if_due(&mut self, id: ChangeId) -> bool {
        let state = self.changes.states[id.idx()];
        let is_due = matches!(state.phase, Phase::InForce(until) if until <= self.now);
        if is_due {
            let is_undecided = state.is_confirmation_open || state.confirmation_due < Tick::NEVER;
            self.changes.states[id.idx()].phase = if is_undecided { Phase::AwaitsConfirmation } else { self.resting(id) };
            self.changes.in_force = self.changes.in_force.with(id, false);
            self.events.push(Event::ChangeExpired(id));
        }
        is_due
    }

    fn begin_change(&mut self, id: ChangeId, is_confirmed: bool) {
        let (change, now) = (&self.root.changes[id.idx()], self.now);
        let phase = match change.lasts.filter(|_| !is_confirmed) {
            Some(lasts) => Phase::InForce(now + lasts),
            // One that only has effects is over as it begins, and may recur.
            None if change.edits.is_empty() && !is_confirmed => self.resting(id),
            None => Phase::InForce(Tick::NEVER),
        };
        let confirmation_due = change.confirm.filter(|_| !is_confirmed).map_or(Tick::NEVER, |after| now + after);
        let state = &mut self.changes.states[id.idx()];
        *state =
            ChangeState { phase, first_began: state.first_began.or(Some(now)), confirmation_due, is_confirmation_open: false };
        self.changes.in_force = self.changes.in_force.with(id, true);
        self.events.push(Event::ChangeBegan(id));
    }

    fn settle_confirmation(&mut self, id: ChangeId, has_passed: bool) {
        let (resting, state) = (self.resting(id), &mut self.changes.states[id.idx()]);
        state.is_confirmation_open = false;
        state.phase = match (state.phase, has_passed) {
            (Phase::AwaitsConfirmation, true) => Phase::Confirmed,
            (Phase::AwaitsConfirmation, false) => resting,
            (_, true) => Phase::InForce(Tick::NEVER),
            (phase, false) => phase,
        };
        self.events.extend(has_passed.then_some(Event::ChangeConfirmed(id)));
    }

    /// Draws the member who brings the motion for a change; `None` if nobody can today.
    fn draw_mover(&self, change: &Change) -> Option<PartyId> {
        let body = self.scenario.sources[change.proposed?.idx()].body;
        let members = || self.seats.members(body).filter(|party| self.parties.active[party.idx()]);
        let u = self.rng.uniform(Purpose::Proposer, change.key, Key::NONE, self.now.0.into());
        members().nth((u * members().count() as f64) as usize).filter(|_| self.accepts_submissions())
    }

    /// Puts the version of the changes in force into effect.
    fn switch_version(&mut self) {
        let (version, before) = (self.version_with(self.changes.in_force), self.scenario);
        if std::mem::replace(&mut self.version, version) == version {
            return;
        }
        self.scenario = self.root.version(version);
        self.seats.set_rules_version(version);
        self.agendas.reschedule();
        self.rescale_arrivals(before);
        self.withdraw_lost_seats(before);
        for (at, group) in self.root.groups.iter().enumerate() {
            self.parties.leads[group.parties()].fill(self.scenario.leads(GroupId::at(at)));
        }
        self.update_seats(self.now);
        self.restart_stranded(before);
        self.retry_first_elections();
        self.sentiment.stir();
    }

    fn apply_effects(&mut self, id: ChangeId) {
        let change = &self.root.changes[id.idx()];
        for effect in &change.effects {
            match *effect {
                Effect::Joins(joining) => self.bring_members(joining),
                Effect::Leaves(leaving) => self.send_members_away(leaving, change.key),
                Effect::Splits { cell, into } => self.split_cell(cell, into),
                Effect::Purpose(jump) => jump.into_iter().enumerate().for_each(|(axis, by)| self.position.drift(axis, by)),
                Effect::Election(body) => self.call_election(body),
                Effect::Loses(share) => {
                    let lost = self.treasury.lose(share);
                    self.events.push(Event::MoneyLost(lost));
                }
            }
        }
    }
}
