//! Protest: who joins, their share of the weight, and the effects. Inactive where nobody may
//! protest.
//!
#![doc = include_str!("../../description/protest.md")]

use crate::event::Event;
use crate::scenario::Protest;
use crate::world::{Attitudes, Bodies, Members, Run};
use folkmoot_base::rules::dual_governance::WHOLE;
use folkmoot_base::rules::dual_governance::machine::{Machine, State};
use folkmoot_base::rules::weight::Totals;
use folkmoot_base::units::{PartyId, Ratio, Tick, Ticks, Weight};

/// The state of a dual-governance protest, and the tick on which its rage quit ends.
#[derive(Default)]
pub(super) struct ProtestState {
    /// The state machine of the protest; `None` where nobody may protest.
    machine: Option<Machine>,
    rage_quit_ends: Tick,
}

impl ProtestState {
    /// Creates the state in which nobody protests yet.
    pub(crate) fn new(protest: Option<Protest>) -> ProtestState {
        ProtestState {
            machine: protest.map(|protest| Machine::new(protest.config)),
            rage_quit_ends: Tick(0),
        }
    }
}

impl Attitudes {
    /// Steps the protest state machine with the share of weight that protests. If a rage quit
    /// begins, returns how long the protesters must wait to leave.
    pub(crate) fn advance_protest(
        &mut self,
        run: &Run,
        events: &mut Vec<Event>,
        members: &Members,
        bodies: &Bodies,
    ) -> Option<Ticks> {
        let (Some(protest), Some(mut machine)) =
            (run.in_force.organisation.protest, self.protest_state.machine)
        else {
            return None;
        };

        let before = machine.state();
        let all_out = before == State::RageQuit && run.now >= self.protest_state.rage_quit_ends;
        machine.step(
            run.now.0.into(),
            protest_support(members, bodies, &protest, run.in_force.per_hundredth),
            all_out,
        );
        self.protest_state.machine = Some(machine);
        if machine.state() == before {
            return None;
        }

        events.push(Event::Protest(machine.state()));
        if machine.state() == State::RageQuit {
            self.protest_state.rage_quit_ends = run.now + protest.rage_quit;
            return Some(
                machine
                    .withdraw_delay()
                    .and_then(|delay| u32::try_from(delay).ok())
                    .map_or(Ticks(u32::MAX), Ticks),
            );
        }
        None
    }

    /// Returns whether a protest, or a fork under way, holds back a proposal submitted at
    /// `submitted`.
    pub(crate) fn is_submission_on_hold(&self, members: &Members, submitted: Tick) -> bool {
        members.exits.is_forking()
            || self
                .protest_state
                .machine
                .is_some_and(|machine| !machine.may_schedule(submitted.0.into()))
    }

    /// Returns whether proposals may be submitted now, which a fork or a protest can prevent.
    pub(crate) fn accepts_submissions(&self, members: &Members) -> bool {
        !members.exits.is_forking()
            && self.protest_state.machine.is_none_or(|machine| machine.may_submit())
    }

    /// Returns whether protest is allowed and something has happened that may change a member's
    /// mind.
    pub(crate) fn should_consider_protest(&self) -> bool {
        self.protest_state.machine.is_some() && !self.sentiment.is_calm()
    }
}

/// Returns the share of the body's weight that protests, in parts of `WHOLE`. Members who are on
/// their way out no longer protest.
fn protest_support(
    members: &Members,
    bodies: &Bodies,
    protest: &Protest,
    per_hundredth: u64,
) -> u64 {
    let parties = &members.table;
    let seats = &bodies.seats;
    let holders = || seats.members(protest.body).map(PartyId::idx).filter(|p| parties.active()[*p]);
    let mut all = Totals::default();
    holders().for_each(|p| all.add(&parties.holdings(p, per_hundredth)));
    let weight = |p: usize| protest.weighting.uncapped(&parties.holdings(p, per_hundredth), &all);
    let whole: Weight = holders().map(weight).sum();
    let part: Weight = holders().filter(|p| parties.protests()[*p]).map(weight).sum();
    Ratio::new(part.0, whole.0).map_or(0, |share| share.floor_of(WHOLE))
}
