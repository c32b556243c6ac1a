//! The simulation loop, which advances the world tick by tick.
//!
#![doc = include_str!("description/schedule.md")]

mod walk;

pub use walk::{Passage, walk_lists};

use crate::agents;
use crate::event::Event;
use crate::scenario::MAX_IDEAS;
use crate::scenario::Scenario;
use crate::world::{Idea, Intent, View, World};
use folkmoot_base::units::{BodyId, Money, PartyId, SourceId, Tick, Ticks};

/// One run of a scenario, which the caller advances tick by tick with `step`.
///
/// ```
/// # use folkmoot_engine::{engine::Simulation, scenario::{PRESETS, Scenario}};
/// let scenario = Scenario::parse("partnership", PRESETS[0].text)?;
/// let mut sim = Simulation::new(&scenario, 0);
/// let mut decisions = 0;
/// while sim.step() {
///     decisions += sim
///         .events()
///         .iter()
///         .filter(|event| matches!(event, folkmoot_engine::event::Event::Decided(..)))
///         .count();
/// }
/// assert!(decisions > 0);
/// # Ok::<(), folkmoot_engine::scenario::Problems>(())
/// ```
pub struct Simulation<'s> {
    world: World<'s>,
    /// The tick before which the run ends: the horizon, unless the run is extended.
    end: Tick,
    intents: Vec<Intent>,
    election: agents::ElectionCount,
    preference_buffer: Vec<(f64, usize)>,
    canvassed: Vec<PartyId>,
    rallying: Vec<(f64, PartyId)>,
    consultation: agents::Consultation,
    absentees: Vec<(BodyId, PartyId)>,
}

impl<'s> Simulation<'s> {
    /// Creates run number `replicate` of a scenario, ready for its first tick.
    pub fn new(scenario: &'s Scenario, replicate: u64) -> Simulation<'s> {
        let world = World::empty(scenario, replicate);
        let mut sim = Simulation {
            world,
            end: Tick(0),
            intents: Vec::new(),
            election: agents::ElectionCount::default(),
            preference_buffer: Vec::new(),
            canvassed: Vec::new(),
            rallying: Vec::new(),
            consultation: agents::Consultation::default(),
            absentees: Vec::new(),
        };
        sim.reset(replicate);
        sim
    }

    /// Turns off the search for decisive members, which takes a tenth of a run's time. The events
    /// about decisive members and capture by control are then missing; all else is unchanged.
    #[must_use]
    pub fn without_pivots(mut self) -> Simulation<'s> {
        self.world.disable_pivotality();
        self
    }

    /// Turns off the valuation of each funder's exit at every reporting date, which is slow among
    /// many funders. The metrics of dependence are then wrong; all else is unchanged.
    #[must_use]
    pub fn without_dependency(mut self) -> Simulation<'s> {
        self.world.stop_tracking_dependency();
        self
    }

    /// Restarts the simulation as run number `replicate`, and keeps the allocated buffers.
    pub fn reset(&mut self, replicate: u64) {
        self.world.restart(replicate);
        self.consultation.forget();
        self.end = Tick(0) + self.world.scenario().horizon;
        self.hold_elections();
    }

    /// Lets this run go on for some ticks beyond its horizon. Members still plan for the horizon.
    pub fn extend(&mut self, ticks: Ticks) {
        self.end = self.end + ticks;
    }

    /// Runs one tick and returns `true`. Once the horizon is reached, does nothing and returns
    /// `false`.
    ///
    /// # Panics
    /// When an invariant is broken: a bug of the engine, never of the scenario. The message says
    /// how to run it again.
    pub fn step(&mut self) -> bool {
        self.step_in_order(|_| {})
    }

    /// Runs one tick like [`Simulation::step`], but `voter` responds for the groups that it claims.
    /// A voter that keeps the built-in responses changes nothing.
    pub fn step_with(&mut self, voter: &mut dyn agents::Voter) -> bool {
        self.world.show_running_tallies();

        let mut has_resumed = false;
        self.step_revising(|sim, first| {
            if !std::mem::replace(&mut has_resumed, true) {
                for (member, slot) in sim.consultation.resume(View::new(&sim.world)) {
                    sim.world.give_turn(member, slot);
                }
            }

            let view = View::new(&sim.world);
            let (reads, _) = sim.world.due_to_act();
            sim.consultation.revise(view, &reads[first..], voter, &mut sim.intents);
            sim.world.keep_turns_open(|member, slot| sim.consultation.has_put_off(member, slot));
        })
    }

    /// Runs one tick like `step`, but lets `order` rearrange the intents before they are applied.
    /// No result may depend on their order: a test shuffles them.
    pub fn step_in_order(&mut self, mut order: impl FnMut(&mut [Intent])) -> bool {
        self.step_revising(|sim, _| order(&mut sim.intents))
    }

    /// Runs one tick, in which `revise` may change the members' intents before they take effect.
    /// `revise` receives the index of the first reader in `World::due_to_act` who has not yet
    /// acted.
    fn step_revising(&mut self, mut revise: impl FnMut(&mut Self, usize)) -> bool {
        if self.world.now() >= self.end {
            return false;
        }

        self.world.begin_tick();
        self.arrive();
        self.decide();
        revise(self, 0);
        self.apply();
        self.judge(&mut revise);
        self.settle();
        self.check();
        self.world.end_tick();
        true
    }

    /// Phase 1: applies the rule changes, elections, payments and moves of the adversary that are
    /// due, submits new ideas, and opens stages.
    fn arrive(&mut self) {
        let features = self.world.features();

        // Changes come first, so that one version of the rules governs the whole tick.
        self.world.evolve();

        self.world.lift_expired_bars();
        self.run_if(features.elections, |sim| {
            sim.world.vacate_absentees_seats();
            sim.hold_recall_votes();
            sim.hold_elections();
            sim.world.bring_confirmation_motions();
        });

        self.run_if(features.recurring_money || self.world.may_receive_pledges(), |sim| {
            sim.world.receive_and_allot_money()
        });
        self.world.let_time_pass();

        // A theft that is discovered today gets no further instalment.
        self.world.run_accountability_phase();
        self.pay_due_instalments();

        self.world.admit_waiting();
        self.world.run_adversary_turn();

        // Changes, elections and the adversary may all have moved seats.
        self.world.update_deadlocks();

        self.run_if(self.world.has_due_ideas(), Self::bring_new_ideas);
        self.world.reweigh_open_proposals();
        self.run_if(self.world.has_rounds(), |sim| sim.collect_and_apply(agents::appraise));
        self.world.advance_stage_clocks();

        // The next stage may last only this tick, so its members must hear of a theft now.
        self.report_passed_thefts();
    }

    /// Lets members report a theft in the proposals that have just passed a stage.
    #[inline]
    fn report_passed_thefts(&mut self) {
        self.run_if(self.world.has_passed_proposals(), |sim| {
            sim.collect_and_apply(agents::speak_up);
            sim.world.forget_passed_proposals();
        });
    }

    /// Phase 2: lets members read and meet, and collects their intents. No intent takes effect
    /// yet, so all members choose from the same state.
    fn decide(&mut self) {
        let features = self.world.features();

        // Reading comes first, because only a reader asks for a special meeting.
        self.world.read_for_a_day();
        self.run_if(features.special_meetings, Self::call_special_meetings);
        self.run_if(self.world.may_hold_meeting(), Self::hold_meetings);
        self.world.start_due_hearings();

        let view = View::new(&self.world);
        let (reads, hearings) = self.world.due_to_act();
        self.intents.clear();
        if !reads.is_empty() || !hearings.is_empty() {
            agents::decide(view, reads, hearings, &mut self.intents);
        }
        if !view.slate().is_empty() {
            agents::choose(view, &mut self.preference_buffer, &mut self.intents);
        }
    }

    /// Phase 3: carries out the members' intents.
    #[inline]
    fn apply(&mut self) {
        self.run_if(!self.intents.is_empty(), |sim| sim.world.apply_intents(&sim.intents));

        // Whether a vote is short of its quorum is known only once today's ballots are counted.
        if self.world.features().rally {
            self.rally_supporters();
        }
    }

    /// Phase 4: ends the stages that today's acts have decided, and takes up the stages that
    /// follow at the same meeting.
    #[inline]
    fn judge(&mut self, revise: &mut dyn FnMut(&mut Self, usize)) {
        self.world.evaluate_changed_stages();
        if self.world.features().same_meeting {
            self.continue_meetings(revise);
        }

        // Members may report a theft in a proposal that has passed today, before it is paid.
        self.report_passed_thefts();
    }

    /// Phase 5: carries out today's decisions, and lets cells work and members leave.
    #[inline]
    fn settle(&mut self) {
        // Members see today's outcomes and finished work before they decide whether to leave.
        self.world.settle_outcomes();
        self.world.advance_cell_work();
        self.settle_protests_and_exits();
        self.run_if(self.world.features().inactivity, |sim| sim.world.review_activity());

        // Rulings, exits and inactivity may have moved seats again since the first phase.
        self.world.update_deadlocks();

        // The conditions of changes come last, because they read the events of the whole tick.
        self.run_if(!self.world.scenario().changes.is_empty(), |sim| sim.world.review_day());
    }

    /// Phase 6: observes the conditions of capture, and checks the invariants.
    #[inline]
    fn check(&mut self) {
        self.run_if(self.world.features().quiet_capture || !self.events().is_empty(), |sim| {
            sim.world.detect_capture()
        });
        self.assert_invariants();
    }

    /// Returns the state of the world after the last tick.
    pub fn world(&self) -> &World<'s> {
        &self.world
    }

    /// Returns the events of the last tick, in order.
    pub fn events(&self) -> &[Event] {
        self.world.events()
    }

    /// Runs `step` if it is needed. With debug assertions an unneeded step runs too, and must not
    /// change the number of events or readers, the free money or the seats. The golden hashes,
    /// which hold with and without debug assertions, cover the rest of the state.
    #[inline(always)]
    fn run_if(&mut self, is_needed: bool, step: impl FnOnce(&mut Self)) {
        let effects = |sim: &Self| {
            (
                sim.events().len(),
                sim.world.due_to_act().0.len(),
                sim.world.treasury().free(),
                sim.world.seats().version(),
            )
        };
        if is_needed {
            step(self);
        } else if cfg!(debug_assertions) {
            let before = effects(self);
            step(self);
            assert_eq!(effects(self), before, "a step that is skipped has no effect");
        }
    }

    /// Holds the reviews that are due before instalments, then releases the due instalments of the
    /// proposals that no review has stopped.
    fn pay_due_instalments(&mut self) {
        while let Some(review) = View::new(&self.world).due_review() {
            let n_opposed = agents::count_opponents(View::new(&self.world), review);
            self.world.end_review(review, n_opposed);
        }
        self.world.release_due_instalments();
    }

    fn bring_new_ideas(&mut self) {
        for source in (0..self.world.scenario().sources.len()).map(SourceId::at) {
            while let Some(idea) = self.world.next_idea(source) {
                self.submit_request(idea);
            }
        }
    }

    /// Holds the elections that are due today, one body after the other.
    fn hold_elections(&mut self) {
        while let Some(body) = self.world.begin_due_election() {
            let ranking = self.election.hold(View::new(&self.world), body);
            self.world.seat_winners(body, ranking);
        }
    }

    /// Holds the votes that are due on whether to recall an elected body.
    fn hold_recall_votes(&mut self) {
        for place in 0..self.world.scenario().bodies.len() {
            if let Some((body, elected)) = self.world.due_recall_vote(place) {
                let view = View::new(&self.world);
                let in_favour = agents::support_recall(view, body, elected);
                let all = view.votes_of_electors(elected, |_| true);
                if elected.recall.is_some_and(|recall| recall.is_wanted_by(in_favour, all)) {
                    self.world.recall(body);
                }
            }
        }
    }

    /// Asks the members who can call a special meeting about each proposal that waits for one.
    fn call_special_meetings(&mut self) {
        for body in (0..self.world.scenario().bodies.len()).map(BodyId::at) {
            while let Some(slot) = self.world.begin_canvass(body, &mut self.canvassed) {
                agents::keep_supporters(View::new(&self.world), slot, &mut self.canvassed);
                self.world.end_canvass(body, slot, &self.canvassed);
            }
        }
    }

    fn hold_meetings(&mut self) {
        if self.world.features().blocs {
            agents::find_absentees(
                View::new(&self.world),
                self.world.scenario().bodies.len(),
                &mut self.absentees,
            );
        }
        self.world.hold_meetings(&self.absentees);
    }

    /// Decides the stages that follow at today's meetings, one after the other.
    #[inline(never)]
    fn continue_meetings(&mut self, revise: &mut dyn FnMut(&mut Self, usize)) {
        while let Some(first) = self.world.continue_meeting() {
            let (reads, hearings) = self.world.due_to_act();
            self.intents.clear();
            agents::decide(View::new(&self.world), &reads[first..], hearings, &mut self.intents);

            revise(self, first);
            self.world.apply_intents(&self.intents);
            self.world.evaluate_changed_stages();
        }
    }

    /// Lets supporters turn out for the votes that would end with this tick short of their quorum.
    #[inline(never)]
    fn rally_supporters(&mut self) {
        for position in 0.. {
            let Some(slot) = self.world.open_proposal_at(position) else { return };
            self.world.list_rally_candidates(slot, &mut self.rallying);
            agents::keep_prospective_supporters(View::new(&self.world), slot, &mut self.rallying);
            self.world.rally(slot, &self.rallying);
        }
    }

    /// Submits a request with the first idea that its proposer likes, or else with the last.
    fn submit_request(&mut self, first: Idea) {
        let source = &self.world.rules().sources[first.source.idx()];
        let n_ideas = if source.selective { MAX_IDEAS } else { 1 };
        let kind = source.kind;

        let mut idea = self.shaped(first);
        for attempt in 1..n_ideas {
            if agents::wants_to_submit(View::new(&self.world), &idea) {
                break;
            }
            let other = self.world.redraw_idea(&first, attempt);
            idea = self.shaped(other);
        }

        if self.world.may_submit(kind) {
            self.world.submit_proposal(&idea, Money(0), false);
        } else {
            self.world.keep_back(&idea);
        }
    }

    /// Returns an idea as its proposer shapes it for those who can stop it.
    fn shaped(&mut self, idea: Idea) -> Idea {
        let mut idea = agents::adapt_proposal(View::new(&self.world), idea);
        self.world.accommodate(&mut idea);
        idea
    }

    /// Collects the members' intents with the function `about`, and applies them.
    fn collect_and_apply(&mut self, about: fn(View, &mut Vec<Intent>)) {
        self.intents.clear();
        about(View::new(&self.world), &mut self.intents);
        self.world.apply_intents(&self.intents);
    }

    fn settle_protests_and_exits(&mut self) {
        self.world.decay_exit_contagion();
        if self.world.should_consider_protest() {
            self.world.queue_claims();
            self.collect_and_apply(agents::decide_to_protest);
            self.world.close_claim_queue();
        }
        self.world.give_planned_notices();
        if self.world.should_consider_exits() {
            self.world.queue_claims();
            self.collect_and_apply(agents::decide_to_leave);
            self.world.close_claim_queue();
            self.world.open_fork();
        }
        self.world.process_due_exits();
    }

    fn assert_invariants(&self) {
        // Counts do not change on a day without events, and any other breach lasts until the next
        // check.
        let is_quiet =
            self.events().is_empty() && self.world.now().0 + 1 < self.world.scenario().horizon.0;
        if let Err(breach) = if is_quiet && !cfg!(debug_assertions) {
            self.world.check_money()
        } else {
            self.world.check()
        } {
            let Scenario { name, seed, .. } = self.world.scenario();
            let replicate = self.world.replicate();
            let tick = self.world.now().0;
            panic!("{breach}: scenario `{name}`, seed {seed}, replicate {replicate}, tick {tick}");
        }
    }
}
