//! Pilot runs: measures participation in a scenario's first replicates. Work is counted, not timed,
//! so that every machine gives the same result.

use super::RARE_EVENT_SHARE;
use super::stage_context::StageContext;
use super::turnout::UNREAD_THRESHOLDS;
use folkmoot_base::rules::{Asks, Ending, Facts, QuorumCheck, Verdict};
use folkmoot_base::stats::wilson;
use folkmoot_base::units::{BodyId, KindId, PartyId, ProposalId, SourceId, StageId, Tick};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::{ChangeSet, Length, Scenario, SpendingControl, overflows};
use folkmoot_engine::world::{Closing, World};
use std::collections::BTreeMap;

/// The budget for the trial runs of a single pilot; several pilots share twice as much. One unit of
/// work is one member and one open proposal for one tick. Each trial may use a third of what is
/// left.
const PILOT_STEP_BUDGET: u64 = 600_000_000;
/// The work charged for a tick, in the unit of `PILOT_STEP_BUDGET`.
const WORK_PER_TICK: u64 = 300;
/// The work charged for an event, in the unit of `PILOT_STEP_BUDGET`.
const WORK_PER_EVENT: u64 = 20;
/// The further work charged for a request, in that unit. Drawing, routing and deciding one takes
/// about as long as this many, however few members there are.
const WORK_PER_REQUEST: u64 = 7_000;

/// The fewest runs in a trial, unless its budget runs out first.
const MIN_RUNS: u64 = 3;
/// The fewest runs in a trial if a flaw is suspected, unless its budget runs out first.
const MIN_RUNS_IF_SUSPECT: u64 = 10;
/// The most runs in a trial. Several pilots divide this number among them, but each may make
/// `MIN_RUNS_IF_SUSPECT`.
const MAX_RUNS: u64 = 40;
/// The number of decisions that give a share to a few percentage points.
const SUFFICIENT_DECISIONS: u32 = 200;
/// The fewest decisions on which a warning may rest.
pub(crate) const FEWEST: u32 = 20;

/// The number of voters, besides the proposer, from which a turnout no longer counts as "hardly
/// anybody", however large the body is. A quarter of the body is also enough.
const MAX_TINY_TURNOUT: u32 = 5;

/// Makes trial runs within a fixed budget of work.
pub(crate) struct Pilot {
    budget: u64,
    max_runs: u64,
    /// The stages whose turnout this review has already tested, keyed by their circumstances, and
    /// whether the test gave enough decisions.
    pub(super) rehearsed: BTreeMap<String, bool>,
    /// The sufficient window lengths that other pilots of the review have found.
    pub(super) longer_windows: LongerWindows,
}

/// For each window that a review has found too short, the length that is enough, if any is.
pub(super) type LongerWindows = BTreeMap<String, Option<Length>>;

/// How much of a run a trial needs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Extent {
    /// Whole runs, which show whether the money lasts. Their number of requests ends none of them.
    WholeRuns,
    /// Any part that has enough decisions.
    Decisions,
}

/// What trial runs have shown.
#[derive(Default)]
pub(crate) struct Observations {
    /// The sample of each stage that a proposal reached, by [`StageContext::key`].
    pub stages: BTreeMap<(KindId, StageId, Option<BodyId>), StageSample>,
    /// For each completed run, the tick at which a proposal first failed for lack of money; `None`
    /// if none did.
    pub dry: Vec<Option<Tick>>,
    /// Whether the money would not last if every proposal were approved.
    has_short_runway: bool,
    /// The ticks observed in all runs together, each run until its first change of the rules.
    pub n_ticks: u64,
    /// The number of decided proposals, by stream.
    pub n_decided: BTreeMap<SourceId, u32>,
    /// For each spending control, the number of proposals that it kept from being paid. A wallet's
    /// number includes rejected proposals that it could not have paid.
    pub stopped: Vec<(SpendingControl, u32)>,
}

/// What the trial runs have shown of one stage.
#[derive(Default)]
pub(crate) struct StageSample {
    /// Whether the stage's seats had any voting weight at any of its openings.
    pub has_weight: bool,
    pub n_opened: u32,
    /// The number of proposals that were still queued for the stage when a run ended.
    pub n_queued: u32,
    pub n_ended: u32,
    pub n_passed: u32,
    /// Decisions in which some members stayed away and the no votes did not outweigh the yes votes.
    pub n_deserted: u32,
    /// Decisions that too few had read: too few to object with effect, or hardly anybody.
    pub n_unread: u32,
    pub hurdles: BTreeMap<&'static str, Vec<QuorumCheck>>,
}

/// The readers and the drawn panel of an open proposal in a trial run.
#[derive(Default)]
struct ProposalReaders {
    opened_at: Tick,
    readers: Vec<PartyId>,
    panel_members: Vec<PartyId>,
}

impl Pilot {
    /// Creates a pilot with its share of the budget, for a review that uses `n_pilots`. Together
    /// they do at most twice the work of a single pilot.
    pub(crate) fn one_of(n_pilots: usize) -> Pilot {
        let n_pilots = n_pilots as u64;
        Pilot {
            budget: 2 * PILOT_STEP_BUDGET / n_pilots.max(2),
            max_runs: (MAX_RUNS / n_pilots).max(MIN_RUNS_IF_SUSPECT),
            rehearsed: BTreeMap::new(),
            longer_windows: BTreeMap::new(),
        }
    }

    /// Runs the scenario until the results are conclusive on whether the money lasts and on every
    /// stage that a usual run reaches, or until the limit on work or runs is reached.
    pub(crate) fn survey(&mut self, scenario: &Scenario) -> Observations {
        self.run_until(scenario, Extent::WholeRuns, |seen, n_runs| {
            let mut usual =
                seen.stages.values().filter(|sample| u64::from(sample.n_opened) >= n_runs);
            let is_few = !seen.stopped.is_empty() && seen.n_decided.values().any(|n| *n < FEWEST);
            (!seen.may_dry() && !is_few || n_runs >= MIN_RUNS_IF_SUSPECT)
                && usual.all(|sample| sample.is_conclusive(n_runs))
        })
    }

    /// Runs the scenario until the results are conclusive on whether the money lasts, or the limit
    /// on work or runs is reached.
    pub(crate) fn survey_money(&mut self, scenario: &Scenario) -> Observations {
        self.run_until(scenario, Extent::WholeRuns, |seen, n_runs| {
            !seen.may_dry() || n_runs >= MIN_RUNS_IF_SUSPECT
        })
    }

    /// Runs a scenario until the sample of one stage is conclusive or the limit on work or runs is
    /// reached, and returns that sample; `None` if the budget is too small to begin or the sample
    /// has fewer than `FEWEST` decisions.
    pub(crate) fn sample(&mut self, context: &StageContext) -> Option<StageSample> {
        let scenario = context.scenario;
        let key = context.key();
        if self.budget / 3 < u64::from(FEWEST) * (WORK_PER_TICK + scenario.demand.parties) {
            return None;
        }
        let mut seen = self.run_until(scenario, Extent::Decisions, |seen, n_runs| {
            seen.stages
                .get(&key)
                .is_none_or(|sample| sample.n_ended == 0 || sample.is_conclusive(n_runs))
        });
        seen.stages.remove(&key).filter(|sample| sample.n_ended >= FEWEST)
    }

    fn run_until(
        &mut self,
        scenario: &Scenario,
        extent: Extent,
        is_enough: impl Fn(&Observations, u64) -> bool,
    ) -> Observations {
        let mut seen = Observations::default();
        let reserve = self.budget - self.budget / 3;
        let parties = scenario.demand.parties;
        let mut sim = Simulation::new(scenario, 0).without_pivots();
        let is_short = has_short_runway(scenario);
        seen.has_short_runway = is_short;

        for replicate in 1..=self.max_runs {
            let mut open = BTreeMap::new();
            let mut dry = None;
            let mut has_changed = false;
            while sim.step() {
                let world = sim.world();
                // Stages are counted by their place in the routes of day 0.
                has_changed |= world.changes_in_force() != ChangeSet::default();
                if !has_changed {
                    seen.record_tick(world, &mut open);
                }

                let is_limited = |proposal| {
                    let mut events = sim.events().iter();
                    events.any(|it| matches!(*it, Event::OverLimit(id, by) if id == proposal && by != SpendingControl::Reserve))
                };
                let is_dry = sim.events().iter().any(|event| match *event {
                    // A round lets lapse what it has no money for.
                    Event::Decided(proposal, Outcome::Lapsed) => {
                        is_short
                            && world.proposals().cost()[proposal.idx()] >= world.treasury().free()
                    }
                    Event::Decided(proposal, Outcome::Unfunded) => !is_limited(proposal),
                    _ => false,
                });
                dry = dry.or(is_dry.then(|| world.now()));

                // Whoever finishes an item looks through the whole reading queue.
                let n_open = world.n_open() as u64;
                let n_events = sim.events().len() as u64;
                let work = WORK_PER_TICK
                    + (WORK_PER_EVENT + n_open / 3) * n_events
                    + (parties + WORK_PER_EVENT) * (1 + n_open);
                self.budget = self.budget.saturating_sub(work);
                let left = self.budget.saturating_sub(work_of_requests(world));
                let is_spent =
                    self.budget <= reserve || extent == Extent::Decisions && left <= reserve;
                if is_spent || overflows(parties, world.n_open()) {
                    self.budget = left.max(reserve.min(self.budget));
                    return seen;
                }
            }
            self.budget = self.budget.saturating_sub(work_of_requests(sim.world())).max(reserve);

            seen.dry.push(dry);
            for (proposal, id) in sim.world().queued().filter(|_| !has_changed) {
                seen.stages
                    .entry(StageContext::of(sim.world(), proposal, id).key())
                    .or_default()
                    .n_queued += 1;
            }

            if self.budget <= reserve || replicate >= MIN_RUNS && is_enough(&seen, replicate) {
                break;
            }
            sim.reset(replicate);
        }
        seen
    }
}

/// Returns the work of the requests that a run has made so far.
fn work_of_requests(world: &World) -> u64 {
    WORK_PER_REQUEST * world.proposals().count() as u64
}

impl Observations {
    /// Returns whether any proposal reached a stage, before whichever body.
    pub(crate) fn has_opened(&self, kind: KindId, stage: StageId) -> bool {
        self.stages.keys().any(|key| (key.0, key.1) == (kind, stage))
    }

    fn may_dry(&self) -> bool {
        self.has_short_runway || self.dry.iter().any(Option::is_some)
    }

    fn record_stop(&mut self, control: SpendingControl) {
        match self.stopped.iter_mut().find(|(known, _)| *known == control) {
            Some((_, n_stopped)) => *n_stopped += 1,
            None => self.stopped.push((control, 1)),
        }
    }

    fn record_tick(&mut self, world: &World, open: &mut BTreeMap<ProposalId, ProposalReaders>) {
        let context = |proposal, id| StageContext::of(world, proposal, id);
        self.n_ticks += 1;
        let mut closings = world.closings().iter();

        for event in world.events() {
            match *event {
                Event::Read(party, proposal) => {
                    open.entry(proposal).or_default().readers.push(party)
                }
                Event::Drawn(party, proposal) => {
                    open.entry(proposal).or_default().panel_members.push(party)
                }
                Event::Decided(proposal, outcome) => {
                    open.remove(&proposal);
                    let wallet = (outcome == Outcome::Rejected)
                        .then(|| short_wallet(world, proposal))
                        .flatten();
                    wallet
                        .into_iter()
                        .for_each(|body| self.record_stop(SpendingControl::Wallet(body)));
                    *self
                        .n_decided
                        .entry(world.proposals().source()[proposal.idx()])
                        .or_default() += 1;
                }
                Event::OverLimit(_, control) => self.record_stop(control),
                Event::StageOpened(proposal, id) => {
                    let context = context(proposal, id);
                    let seats = world.seats();
                    let known = open.entry(proposal).or_default();
                    known.opened_at = world.now();
                    known.panel_members.clear();
                    let weight = seats.row(seats.row_of(context.source, id)).electorate.weight;
                    let sample = self.stages.entry(context.key()).or_default();
                    sample.has_weight |= weight.0 > 0;
                    sample.n_opened += 1;
                }
                Event::StageEnded(proposal, id, ending) => {
                    let context = context(proposal, id);
                    let closing = closings.next().expect("every stage that ends has a closing");
                    let sample = self.stages.entry(context.key()).or_default();
                    // Where everybody has left, no rule is to blame.
                    if closing.electorate.seats > 0 || context.body().is_none() {
                        sample.n_unread += u32::from(
                            open.entry(proposal)
                                .or_default()
                                .has_too_few_readers(world, &context, closing, ending),
                        );
                        sample.record_closing(&context, closing, ending);
                    }
                }
                _ => {}
            }
        }
    }
}

/// Returns the body whose wallet holds less than the cost of a proposal rejected today; `None` if a
/// spending control stopped the proposal. Members refuse such requests, so the wallet itself seldom
/// stops one.
fn short_wallet(world: &World, proposal: ProposalId) -> Option<BodyId> {
    let rules = world.rules();
    let table = world.proposals();
    let body = rules.wallet_of(&rules.sources[table.source()[proposal.idx()].idx()])?;
    let is_over_limit = world
        .events()
        .iter()
        .any(|event| matches!(event, Event::OverLimit(over, _) if *over == proposal));
    (!is_over_limit && table.cost()[proposal.idx()] > world.treasury().wallet_of(body))
        .then_some(body)
}

impl StageSample {
    /// Returns whether the sample is so far from any warning that more decisions would not matter.
    pub(crate) fn is_clear(&self) -> bool {
        let is_usual = |checks: &Vec<QuorumCheck>| {
            5 * checks.iter().filter(|check| check.is_met).count() >= 2 * checks.len()
        };
        self.n_ended >= FEWEST
            && 4 * self.n_unread <= self.n_ended
            && self.hurdles.values().all(is_usual)
    }

    fn is_conclusive(&self, n_runs: u64) -> bool {
        let has_enough = self.n_ended >= SUFFICIENT_DECISIONS || self.is_settled();
        self.is_clear() || n_runs >= MIN_RUNS_IF_SUSPECT && has_enough
    }

    /// Returns whether the sample has at least twice `FEWEST` decisions, and its shares of met
    /// quorums and of unread proposals each lie on one side of their warning thresholds, with 99 %
    /// confidence.
    fn is_settled(&self) -> bool {
        let is_quorum_settled = |checks: &Vec<QuorumCheck>| {
            let n_met = checks.iter().filter(|check| check.is_met).count();
            is_clear_of(n_met, checks.len(), RARE_EVENT_SHARE)
        };
        let is_reading_settled = |threshold: &f64| {
            is_clear_of(self.n_unread as usize, self.n_ended as usize, *threshold)
        };

        self.n_ended >= 2 * FEWEST
            && self.hurdles.values().all(is_quorum_settled)
            && UNREAD_THRESHOLDS.iter().all(is_reading_settled)
    }

    fn record_closing(&mut self, context: &StageContext, closing: &Closing, ending: Ending) {
        let stage = context.stage();
        let Closing { count, electorate, usual_turnout, .. } = *closing;
        self.n_ended += 1;
        self.n_passed += u32::from(ending == Ending::Pass);
        self.n_deserted +=
            u32::from(count.cast().seats < electorate.seats && count.yes.weight >= count.no.weight);
        let facts = Facts {
            count,
            usual_turnout,
            tabled: stage.at_meeting,
            ..Facts::all_spoken(electorate)
        };
        for hurdle in stage.mechanism.hurdles(&facts) {
            let is_met = hurdle.is_met || ending == Ending::Pass;
            self.hurdles.entry(hurdle.key).or_default().push(QuorumCheck { is_met, ..hurdle });
        }
    }
}

impl ProposalReaders {
    fn has_too_few_readers(
        &mut self,
        world: &World,
        context: &StageContext,
        closing: &Closing,
        ending: Ending,
    ) -> bool {
        let stage = context.stage();
        let rule = &context.stage().mechanism;
        let cast = closing.count.cast();
        let all = closing.electorate;
        let is_over = rule.is_joint()
            || rule
                .clock()
                .into_iter()
                .chain(stage.lapses_after)
                .any(|limit| world.now().since(self.opened_at) >= limit);
        let proposer = world.proposals().proposer()[closing.proposal.idx()];

        match rule.asks() {
            Asks::Nothing => false,
            _ if ending == Ending::Pass && (context.takes_objections() || context.is_veto()) => {
                self.readers.sort_unstable();
                let mut seats = context.holders(world);
                seats.retain(|(_, party, _)| {
                    self.panel_members.is_empty() || self.panel_members.binary_search(party).is_ok()
                });
                seats.retain(|(_, party, _)| !stage.recuses_proposer || *party != proposer);
                seats.retain(|(group, ..)| !context.is_recused(*group, context.source));
                // Nobody is expected to object to what is its own, unless there is nobody else to
                // ask.
                let asks_proposer = rule.asks() == Asks::Consent || all.seats == 1;
                let has_read = |party| {
                    self.readers.binary_search(&party).is_ok() || asks_proposer && party == proposer
                };
                context.verdict(&seats, |party| Some(!has_read(party))) != Verdict::Block
            }
            Asks::Objection => false,
            _ if context.is_veto() => false,
            Asks::Consent => {
                is_over
                    && ending == Ending::Lapse
                    && cast.seats + closing.objections.seats < all.seats
            }
            Asks::Ballot | Asks::Choice(_)
                if !is_over || cast.seats > MAX_TINY_TURNOUT || cast.seats == all.seats =>
            {
                false
            }
            Asks::Ballot | Asks::Choice(_) => {
                let sits = !stage.recuses_proposer
                    && (self.panel_members.is_empty() || self.panel_members.contains(&proposer));
                let own = context
                    .holders(world)
                    .into_iter()
                    .find(|(_, party, _)| sits && *party == proposer);
                let seats = cast.seats.saturating_sub(own.is_some().into());
                let weight = cast.weight.0.saturating_sub(own.map_or(0, |(.., weight)| weight.0));
                seats < MAX_TINY_TURNOUT && 4 * seats < all.seats && weight <= all.weight.0 / 4
            }
        }
    }
}

/// Returns whether the 99 % interval of a share lies on one side of a threshold.
fn is_clear_of(part: usize, whole: usize, threshold: f64) -> bool {
    wilson(part, whole, 0.99).is_some_and(|it| it.high < threshold || it.low > threshold)
}

fn has_short_runway(scenario: &Scenario) -> bool {
    let outlook = scenario.outlook();
    outlook.runway_months.is_some_and(|months| months < outlook.horizon_months)
}
