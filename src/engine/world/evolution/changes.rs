//! The phases of each change, from waiting to expiry.

use super::forecast::ForecastBuffers;
use crate::event::Event;
use crate::reuse::reusable;
use crate::scenario::{Change, ChangeSet};
use crate::world::{Attitudes, Bodies, Evolution, Members, Run, Subject};
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::units::{ChangeId, PartyId, Tick, VersionId};

/// The phase of a declared change of the rules, from waiting to expiry.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// The change waits to be triggered. Its conditions are checked from the given tick on.
    Waiting(Tick),
    /// The motion for the change is open.
    Proposed,
    /// The motion has passed, and the change begins at the start of the next tick.
    Passed,
    /// The change is in force, and expires at the start of the given tick; `Tick::NEVER` if it is
    /// permanent.
    InForce(Tick),
    /// The change has expired, but the motion to confirm it is open or has yet to be brought.
    AwaitsConfirmation,
    /// The change was confirmed after it expired, and returns at the start of the next tick.
    Confirmed,
}

#[derive(Clone, Copy)]
struct ChangeState {
    phase: Phase,
    first_began: Option<Tick>,
    /// When the motion to confirm the change is due; `Tick::NEVER` if none is needed, or it has
    /// been brought.
    confirmation_due: Tick,
    is_confirmation_open: bool,
}

/// The phase of every declared change of the rules, and the set of changes in force.
#[derive(Default)]
pub(in crate::world) struct Changes {
    states: Vec<ChangeState>,
    in_force: ChangeSet,
}

reusable!(Changes: states);

impl Changes {
    /// Sets every change to wait for the first tick at which it may begin.
    pub(crate) fn start(&mut self, changes: &[Change]) {
        self.states.extend(changes.iter().map(|change| ChangeState {
            phase: Phase::Waiting(if change.never { Tick::NEVER } else { Tick(0) + change.at }),
            first_began: None,
            confirmation_due: Tick::NEVER,
            is_confirmation_open: false,
        }));
    }

    /// Returns when a change first began; `None` if it has not begun.
    pub(crate) fn first_began(&self, change: ChangeId) -> Option<Tick> {
        self.states[change.idx()].first_began
    }
}

impl Evolution {
    /// Returns the changes that have begun and not expired.
    pub(crate) fn changes_in_force(&self) -> ChangeSet {
        self.changes.in_force
    }

    pub(crate) fn is_change_waiting(&self, run: &Run, change: ChangeId) -> bool {
        matches!(self.changes.states[change.idx()].phase, Phase::Waiting(from) if from <= run.now)
    }

    /// Returns whether the motion to confirm a change is to be brought today.
    pub(crate) fn is_confirmation_due(&self, run: &Run, id: ChangeId) -> bool {
        self.changes.states[id.idx()].confirmation_due <= run.now
    }

    /// Begins a change of the rules if its motion has passed, it was confirmed after expiring, or
    /// `is_triggered` is set. Returns `None` if the change does not begin, else whether it comes
    /// back after a confirmation.
    pub(crate) fn begin_if_due(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        id: ChangeId,
        is_triggered: bool,
    ) -> Option<bool> {
        let phase = self.changes.states[id.idx()].phase;
        let is_due = is_triggered || matches!(phase, Phase::Passed | Phase::Confirmed);
        is_due.then(|| {
            self.begin_change(run, events, id, phase == Phase::Confirmed);
            phase == Phase::Confirmed
        })
    }

    /// Records whether the motion for a change has passed. A passed change begins in the next tick.
    /// A failed change waits for `again_after`, or forever if it cannot recur.
    pub(crate) fn settle_amendment(&mut self, run: &Run, id: ChangeId, has_passed: bool) {
        self.changes.states[id.idx()].phase =
            if has_passed { Phase::Passed } else { resting(run, id) };
    }

    /// Notes that the motion for a change, or for its confirmation, is now open.
    pub(crate) fn note_motion(&mut self, id: ChangeId, subject: Subject) {
        let state = &mut self.changes.states[id.idx()];
        match subject {
            Subject::Change(_) => state.phase = Phase::Proposed,
            _ => (state.confirmation_due, state.is_confirmation_open) = (Tick::NEVER, true),
        }
    }

    /// Keeps the buffers of a forecast for the next one.
    pub(crate) fn keep_forecast_buffers(&mut self, buffers: ForecastBuffers) {
        self.forecast = buffers;
    }

    /// Takes out the scratch buffers for a forecast. Give them back with
    /// [`Evolution::keep_forecast_buffers`].
    pub(crate) fn lend_forecast_buffers(&mut self) -> ForecastBuffers {
        std::mem::take(&mut self.forecast)
    }

    /// Returns the versions of the rules without the change `id` and with it. Other temporary
    /// changes are left out of both.
    pub(crate) fn versions_without_and_with(&self, run: &Run, id: ChangeId) -> [VersionId; 2] {
        // A temporary change would hide what the motion does once it has expired.
        let expires = |other: &ChangeId| matches!(self.changes.states[other.idx()].phase, Phase::InForce(until) if until < Tick::NEVER);
        let lasting = self
            .changes
            .in_force
            .iter()
            .filter(expires)
            .fold(self.changes.in_force, |set, other| set.with(other, false));
        [false, true].map(|is_in| run.version_with(lasting.with(id, is_in)))
    }

    /// Ends a temporary change if its time is up, and returns whether it ended.
    pub(crate) fn expire_if_due(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        id: ChangeId,
    ) -> bool {
        let state = self.changes.states[id.idx()];
        let is_due = matches!(state.phase, Phase::InForce(until) if until <= run.now);
        if is_due {
            let is_undecided = state.is_confirmation_open || state.confirmation_due < Tick::NEVER;
            self.changes.states[id.idx()].phase =
                if is_undecided { Phase::AwaitsConfirmation } else { resting(run, id) };
            self.changes.in_force = self.changes.in_force.with(id, false);
            events.push(Event::ChangeExpired(id));
        }
        is_due
    }

    fn begin_change(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        id: ChangeId,
        is_confirmed: bool,
    ) {
        let change = &run.day_zero.changes[id.idx()];
        let now = run.now;
        let phase = match change.lasts.filter(|_| !is_confirmed) {
            Some(lasts) => Phase::InForce(now + lasts),
            // One that only has effects is over as it begins, and may recur.
            None if change.edits.is_empty() && !is_confirmed => resting(run, id),
            None => Phase::InForce(Tick::NEVER),
        };
        let confirmation_due =
            change.confirm.filter(|_| !is_confirmed).map_or(Tick::NEVER, |after| now + after);

        let state = &mut self.changes.states[id.idx()];
        *state = ChangeState {
            phase,
            first_began: state.first_began.or(Some(now)),
            confirmation_due,
            is_confirmation_open: false,
        };

        self.changes.in_force = self.changes.in_force.with(id, true);
        events.push(Event::ChangeBegan(id));
    }

    pub(crate) fn settle_confirmation(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        id: ChangeId,
        has_passed: bool,
    ) {
        let resting = resting(run, id);
        let state = &mut self.changes.states[id.idx()];
        state.is_confirmation_open = false;
        state.phase = match (state.phase, has_passed) {
            (Phase::AwaitsConfirmation, true) => Phase::Confirmed,
            (Phase::AwaitsConfirmation, false) => resting,
            (_, true) => Phase::InForce(Tick::NEVER),
            (phase, false) => phase,
        };
        events.extend(has_passed.then_some(Event::ChangeConfirmed(id)));
    }
}

/// Returns the phase of a change that has ended or failed today: waiting until `again_after` has
/// passed, or forever if it cannot recur.
fn resting(run: &Run, id: ChangeId) -> Phase {
    Phase::Waiting(
        run.day_zero.changes[id.idx()].again_after.map_or(Tick::NEVER, |pause| run.now + pause),
    )
}

/// Draws the member who brings the motion for a change, from the active persons of the proposing
/// body. Returns `None` if the change needs no motion, the body has no such member, or submissions
/// are closed.
pub(in crate::world) fn draw_mover(
    run: &Run,
    members: &Members,
    bodies: &Bodies,
    attitudes: &Attitudes,
    change: &Change,
) -> Option<PartyId> {
    let body = run.in_force.sources[change.proposed?.idx()].body;
    let holders = || {
        bodies
            .seats
            .members(body)
            .filter(|party| members.table.active()[party.idx()] && members.table.is_person(*party))
    };
    let u = run.rng.uniform(Purpose::Proposer, change.key, Key::NONE, run.now.0.into());
    holders()
        .nth((u * holders().count() as f64) as usize)
        .filter(|_| attitudes.accepts_submissions(members))
}
