//! The simulation loop. State changes only here, tick by tick.
//!
#![doc = include_str!("odd/schedule.md")]

use crate::agents;
use crate::event::Event;
use crate::scenario::Scenario;
use crate::world::{Idea, Intent, View, World};
use folkmoot_base::units::{Money, SourceId};

/// One replicate of a scenario. The caller owns the loop.
///
/// ```
/// # use folkmoot_model::{engine::Simulation, scenario::{PRESETS, Scenario}};
/// let scenario = Scenario::parse("partnership", PRESETS[0].text)?;
/// let mut sim = Simulation::new(&scenario, 0);
/// let mut decisions = 0;
/// while sim.step() {
///     decisions += sim.events().iter().filter(|event| matches!(event, folkmoot_model::event::Event::Decided(..))).count();
/// }
/// assert!(decisions > 0);
/// # Ok::<(), folkmoot_model::scenario::Problems>(())
/// ```
pub struct Simulation<'s> {
    world: World<'s>,
    intents: Vec<Intent>,
    votes: Vec<u64>,
    wanted: Vec<(f64, usize)>,
}

impl<'s> Simulation<'s> {
    /// Replicate `replicate` of a scenario, before its first tick.
    pub fn new(scenario: &'s Scenario, replicate: u64) -> Simulation<'s> {
        let world = World::empty(scenario, replicate);
        let mut sim = Simulation { world, intents: Vec::new(), votes: Vec::new(), wanted: Vec::new() };
        sim.reset(replicate);
        sim
    }

    /// The same without working out who was decisive, which takes a tenth of the time. The events that tell of it are missing, and
    /// capture by control; all else happens as before.
    #[must_use]
    pub fn without_pivots(mut self) -> Simulation<'s> {
        self.world.skip_pivots();
        self
    }

    /// Starts over with another replicate, keeping the buffers.
    pub fn reset(&mut self, replicate: u64) {
        self.world.restart(replicate);
        self.hold_elections();
    }

    /// Runs one tick; `false`, and nothing done, once the horizon is reached.
    ///
    /// # Panics
    /// When an invariant is broken: a bug of the engine, never of the scenario. The message says how to run it again.
    pub fn step(&mut self) -> bool {
        self.step_in_order(|_| {})
    }

    /// The same, with the acts of the day worked off in another order. Nothing may depend on it: a test shuffles them.
    pub fn step_in_order(&mut self, mut order: impl FnMut(&mut [Intent])) -> bool {
        if self.world.now().0 >= self.world.scenario().horizon.0 {
            return false;
        }
        self.world.begin_tick();
        self.arrive();
        self.decide();
        order(&mut self.intents);
        self.world.apply(&self.intents);
        self.world.judge_touched();
        // Members of bodies that have let something pass today may tell others what they saw in it, before it is carried out.
        self.ask(agents::speak_up);
        self.world.execute();
        self.world.work();
        self.leave();
        self.world.update_locks();
        self.world.watch_for_capture();
        self.check();
        self.world.end_tick();
        true
    }

    /// The world after the last tick.
    pub fn world(&self) -> &World<'s> {
        &self.world
    }

    /// What happened in the last tick, in order.
    pub fn events(&self) -> &[Event] {
        self.world.events()
    }

    fn arrive(&mut self) {
        self.recall();
        self.hold_elections();
        self.world.pay_tranches();
        self.world.refill_budgets();
        self.world.weigh_leverage();
        self.world.fade_reputation();
        self.world.step_protest();
        self.world.drift();
        self.world.discover();
        self.world.admit_waiting();
        self.world.plot();
        self.world.update_locks();
        for source in 0..self.world.scenario().sources.len() {
            let source = SourceId::at(source);
            while let Some(idea) = self.world.next_idea(source) {
                self.bring_forward(idea);
            }
        }
        self.world.advance_stage_clocks();
    }

    /// Elections whose day it is, one body after the other.
    fn hold_elections(&mut self) {
        while let Some(body) = self.world.next_election() {
            agents::elect(View::of(&self.world), body, &mut self.votes);
            self.world.seat(body, &self.votes);
        }
    }

    /// Those who elect a body are asked whether they want another, where they may.
    fn recall(&mut self) {
        for place in 0..self.world.scenario().bodies.len() {
            if let Some((body, elected)) = self.world.asks_for_recall(place) {
                let unhappy = agents::want_recall(View::of(&self.world), elected.by);
                self.world.recall(body, elected, unhappy);
            }
        }
    }

    fn bring_forward(&mut self, idea: Idea) {
        let view = View::of(&self.world);
        let idea = agents::shade(view, idea);
        let source = &self.world.scenario().sources[idea.source.idx()];
        let may = self.world.takes_proposals() && self.world.has_backing(source.kind, false);
        if may && (!source.selective || agents::wants_to_submit(view, &idea)) {
            self.world.submit(&idea, Money(0), false);
        } else {
            self.world.keep_back(&idea);
        }
    }

    fn decide(&mut self) {
        self.world.read();
        self.world.ask_again();
        self.world.meet();
        self.world.call_judges();
        let view = View::of(&self.world);
        agents::decide(view, self.world.fresh(), self.world.hearings(), &mut self.intents);
        agents::choose(view, &mut self.wanted, &mut self.intents);
    }

    /// Asks everybody about one thing, and carries out what they want.
    fn ask(&mut self, about: fn(View, &mut Vec<Intent>)) {
        self.intents.clear();
        about(View::of(&self.world), &mut self.intents);
        self.world.apply(&self.intents);
    }

    fn leave(&mut self) {
        self.world.forget_departures();
        if self.world.asks_about_protest() {
            self.ask(agents::decide_to_protest);
        }
        if self.world.asks_about_leaving() {
            self.ask(agents::decide_to_leave);
            self.world.open_fork();
        }
        self.world.let_go();
    }

    fn check(&self) {
        if let Err(breach) = self.world.check() {
            let Scenario { name, seed, .. } = self.world.scenario();
            let (replicate, tick) = (self.world.replicate(), self.world.now().0);
            panic!("{breach}: scenario `{name}`, seed {seed}, replicate {replicate}, tick {tick}");
        }
    }
}
