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

/// How far a protest has come.
#[derive(Default)]
pub(super) struct ProtestState {
    /// `None` where nobody may protest.
    machine: Option<Machine>,
    rage_quit_ends: Tick,
}

impl ProtestState {
    /// Nobody protests yet.
    pub(crate) fn new(protest: Option<Protest>) -> ProtestState {
        ProtestState {
            machine: protest.map(|protest| Machine::new(protest.config)),
            rage_quit_ends: Tick(0),
        }
    }
}

impl Attitudes {
    /// Lets the machine look at how much protests. If a rage quit begins, returns how long those
    /// who protest wait to leave.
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

    /// Whether a protest, or a fork that is under way, holds back what was submitted then.
    pub(crate) fn is_submission_on_hold(&self, members: &Members, submitted: Tick) -> bool {
        members.exits.is_forking()
            || self
                .protest_state
                .machine
                .is_some_and(|machine| !machine.may_schedule(submitted.0.into()))
    }

    /// Whether anything may be brought forward now.
    pub(crate) fn accepts_submissions(&self, members: &Members) -> bool {
        !members.exits.is_forking()
            && self.protest_state.machine.is_none_or(|machine| machine.may_submit())
    }

    /// Whether anything happened since parties last thought about protesting.
    pub(crate) fn should_consider_protest(&self) -> bool {
        self.protest_state.machine.is_some() && !self.sentiment.is_calm()
    }
}

/// Share of the weight that protests, in parts of one whole; those on their way out protest no
/// more.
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
