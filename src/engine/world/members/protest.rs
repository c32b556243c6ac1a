//! Protest: who joins, their share of the weight, and the effects. Inactive where nobody may protest.
//!
#![doc = include_str!("../../description/protest.md")]

use crate::event::Event;
use crate::scenario::Protest;
use crate::world::World;
use folkmoot_base::rules::dual_governance::WHOLE;
use folkmoot_base::rules::dual_governance::machine::{Machine, State};
use folkmoot_base::rules::weight::Totals;
use folkmoot_base::units::{PartyId, Ratio, Tick, Ticks, Weight};

/// How far a protest has come.
pub(in crate::world) struct ProtestState {
    /// `None` where nobody may protest.
    machine: Option<Machine>,
    rage_quit_ends: Tick,
}

impl ProtestState {
    /// Nobody protests yet.
    pub fn new(protest: Option<Protest>) -> ProtestState {
        ProtestState { machine: protest.map(|protest| Machine::new(protest.config)), rage_quit_ends: Tick(0) }
    }
}

impl World<'_> {
    /// The morning: the machine looks at how much protests. Once a rage quit begins, those who protest are on their way out.
    pub(crate) fn step_protest(&mut self) {
        let (Some(protest), Some(mut machine)) = (self.scenario.organisation.protest, self.protest_state.machine) else { return };
        let before = machine.state();
        let all_out = before == State::RageQuit && self.now >= self.protest_state.rage_quit_ends;
        machine.step(self.now.0.into(), self.protest_support(&protest, self.scenario.per_hundredth), all_out);
        self.protest_state.machine = Some(machine);
        if machine.state() == before {
            return;
        }
        self.events.push(Event::Protest(machine.state()));
        if machine.state() == State::RageQuit {
            self.protest_state.rage_quit_ends = self.now + protest.rage_quit;
            let delay = machine.withdraw_delay().and_then(|delay| u32::try_from(delay).ok()).map_or(Ticks(u32::MAX), Ticks);
            self.start_protester_exits(delay);
            self.reserve_exit_payouts();
        }
    }

    /// Share of the weight that protests, in parts of one whole; those on their way out protest no more.
    fn protest_support(&self, protest: &Protest, per_hundredth: u64) -> u64 {
        let World { parties, seats, .. } = self;
        let members = || seats.members(protest.body).map(PartyId::idx).filter(|p| parties.active[*p]);
        let mut all = Totals::default();
        members().for_each(|p| all.add(&parties.holdings(p, per_hundredth)));
        let weight = |p: usize| protest.weighting.uncapped(&parties.holdings(p, per_hundredth), &all);
        let whole: Weight = members().map(weight).sum();
        let part: Weight = members().filter(|p| parties.protests[*p]).map(weight).sum();
        Ratio::new(part.0, whole.0).map_or(0, |share| share.floor_of(WHOLE))
    }

    /// Everybody who protests gives notice that cannot be taken back.
    fn start_protester_exits(&mut self, delay: Ticks) {
        for p in 0..self.parties.protests.len() {
            if std::mem::take(&mut self.parties.protests[p]) {
                self.give_binding_notice(PartyId::at(p), self.now + delay);
            }
        }
    }

    /// Whether a protest, or a fork that is under way, holds back what was submitted then.
    pub(in crate::world) fn is_submission_on_hold(&self, submitted: Tick) -> bool {
        self.exits.is_forking() || self.protest_state.machine.is_some_and(|machine| !machine.may_schedule(submitted.0.into()))
    }

    /// Whether anything may be brought forward now.
    pub(crate) fn accepts_submissions(&self) -> bool {
        !self.exits.is_forking() && self.protest_state.machine.is_none_or(|machine| machine.may_submit())
    }

    /// Whether anything happened since parties last thought about protesting.
    pub(crate) fn should_consider_protest(&self) -> bool {
        self.protest_state.machine.is_some() && !self.sentiment.is_calm()
    }
}
