//! Counts what a secretary could count in the minutes: honest requests, their outcomes, turnout,
//! objections and special meetings. Only scenarios with `[facts]` have these metrics.

use super::{Better, CountedPeriod, Family, Recorder, Topic, Unit, Value, Wait};
use crate::event::{Event, Outcome};
use crate::scenario::{Kind, Pays, Scenario};
use crate::world::{Closing, World};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Asks, Mechanism, Stage};
use folkmoot_base::units::{BodyId, DAYS_PER_YEAR, ProposalId, Tick, share_of};

const SOURCE: &str = "the minutes of an organisation; see `[facts]`";

/// The per-kind metrics of acceptance, lapses, turnout, objections and special meetings.
pub(super) const FAMILIES: &[Family] = &[
    Family {
        id: "passed_share_<kind>",
        name: "<kind> requests accepted",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Speed,
        is_headline: false,
        definition: "Share of the decided honest <kind> requests that were accepted.",
        source: SOURCE,
        value: Value::OfRun(|r, kind| r.habits.as_ref()?.kinds[kind].passed_share()),
    },
    Family {
        id: "lapsed_share_<kind>",
        name: "<kind> requests lapsed",
        unit: Unit::Share,
        better: Better::Down,
        topic: Topic::Speed,
        is_headline: false,
        definition: "Share of the decided honest <kind> requests that failed only for want of votes in time.",
        source: SOURCE,
        value: Value::OfRun(|r, kind| r.habits.as_ref()?.kinds[kind].lapsed_share()),
    },
    Family {
        id: "turnout_<kind>",
        name: "turnout on <kind> requests",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Speed,
        is_headline: false,
        definition: "Mean share of the voting weight that was cast on honest <kind> requests in the last vote or \
                     meeting of their route.",
        source: SOURCE,
        value: Value::OfRun(|r, kind| r.habits.as_ref()?.kinds[kind].turnout()),
    },
    Family {
        id: "objected_share_<kind>",
        name: "<kind> requests objected to",
        unit: Unit::Share,
        better: Better::Neither,
        topic: Topic::Speed,
        is_headline: false,
        definition: "Share of the honest <kind> requests that met an objection in the last objection window or \
                     consent round of their route, of those that reached it.",
        source: SOURCE,
        value: Value::OfRun(|r, kind| r.habits.as_ref()?.kinds[kind].objected_share()),
    },
    Family {
        id: "special_meetings_<kind>",
        name: "special meetings on the route of <kind> requests",
        unit: Unit::Count,
        better: Better::Neither,
        topic: Topic::Speed,
        is_headline: false,
        definition: "Special meetings a year of the bodies that decide <kind> requests at meetings, whatever they \
                     were called for.",
        source: SOURCE,
        value: Value::OfRun(special_meetings_a_year),
    },
];

/// Returns [`FAMILIES`] if the scenario states facts.
pub(super) fn families_of(scenario: &Scenario) -> impl Iterator<Item = &'static Family> + use<> {
    if scenario.facts.is_empty() { [].iter() } else { FAMILIES.iter() }
}

fn special_meetings_a_year(record: &Recorder, kind: usize) -> Option<f64> {
    let counts = record.habits.as_ref()?;
    let kind = &record.scenario.kinds[kind];

    let mut n = 0;
    for (body, meetings) in counts.bodies.iter().enumerate() {
        if meets_on(kind, BodyId::at(body)) {
            n += meetings.n_special;
        }
    }
    share_of(f64::from(n) * DAYS_PER_YEAR, record.days())
}

/// Returns whether a body decides some requests of a kind at its meetings.
pub fn meets_on(kind: &Kind, body: BodyId) -> bool {
    kind.route.iter().any(|stage| stage.at_meeting && stage.decider == Decider::Body(body))
}

/// Returns the stage whose turnout is counted: the route's last vote, preferring one that needs no
/// escalation; `None` without a vote. Signatures are no vote, because their stage ends as soon as
/// it has enough.
pub fn vote_stage(kind: &Kind) -> Option<&Stage> {
    last_stage(kind, |stage| {
        let is_vote = matches!(stage.mechanism, Mechanism::Vote(_)) || stage.mechanism.is_joint();
        is_vote || stage.at_meeting && stage.mechanism.asks() == Asks::Ballot
    })
}

/// Returns the stage whose objections are counted: the route's last objection window or consent
/// round, preferring one that needs no escalation; `None` without any.
pub fn objection_stage(kind: &Kind) -> Option<&Stage> {
    last_stage(kind, |stage| matches!(stage.mechanism.asks(), Asks::Objection | Asks::Consent))
}

/// Returns the last stage of a kind's route that satisfies `is_of_type`. A stage that only
/// escalations reach is returned only if no other stage qualifies.
fn last_stage(kind: &Kind, is_of_type: fn(&Stage) -> bool) -> Option<&Stage> {
    let stages = kind.route.iter().filter(|stage| is_of_type(stage));
    stages.max_by_key(|stage| !stage.guard.only_escalated)
}

/// The outcomes, waits, turnout and objections of the honest requests of one kind, after the
/// warm-up.
#[derive(Clone, Debug, Default)]
pub struct KindCounts {
    /// The number of requests that passed.
    pub n_passed: u32,
    pub(crate) n_lapsed: u32,
    /// The number of requests that were decided.
    pub n_decided: u32,
    /// The days of each counted request that has a wait.
    pub waits: Vec<f64>,
    /// The mean wait of each run that has one, weighted by amount if the requests spend money.
    pub mean_waits: Vec<f64>,
    /// The total cost of the decided requests, in major units.
    pub cost: f64,
    /// The number of votes held in the [`vote_stage`].
    pub n_votes: u32,
    /// The sum of the turnouts of the votes in `n_votes`.
    turnout_sum: f64,
    /// The number of requests for which the [`objection_stage`] has ended at least once.
    pub n_open_to_objection: u32,
    /// The requests that met an objection in the [`objection_stage`].
    n_objected: u32,
}

impl KindCounts {
    /// Returns the number of decided requests.
    pub fn n_decided(&self) -> f64 {
        f64::from(self.n_decided)
    }

    /// Returns the share of the decided requests that passed.
    pub fn passed_share(&self) -> Option<f64> {
        share_of(f64::from(self.n_passed), self.n_decided())
    }

    /// Returns the share of the decided requests that lapsed.
    pub fn lapsed_share(&self) -> Option<f64> {
        share_of(f64::from(self.n_lapsed), self.n_decided())
    }

    /// Returns the mean turnout; `None` if no vote was held.
    pub fn turnout(&self) -> Option<f64> {
        share_of(self.turnout_sum, f64::from(self.n_votes))
    }

    /// Returns the share that met an objection, of the requests that were open to one.
    pub fn objected_share(&self) -> Option<f64> {
        share_of(f64::from(self.n_objected), f64::from(self.n_open_to_objection))
    }

    fn add(&mut self, other: &KindCounts) {
        self.n_passed += other.n_passed;
        self.n_lapsed += other.n_lapsed;
        self.n_decided += other.n_decided;
        self.waits.extend(&other.waits);
        self.mean_waits.extend(&other.mean_waits);
        self.cost += other.cost;
        self.n_votes += other.n_votes;
        self.turnout_sum += other.turnout_sum;
        self.n_open_to_objection += other.n_open_to_objection;
        self.n_objected += other.n_objected;
    }
}

/// The numbers of regular and special meetings of a body, after the warm-up.
#[derive(Clone, Copy, Debug, Default)]
pub struct MeetingCounts {
    /// The number of regular meetings.
    pub n_regular: u32,
    /// The number of special meetings.
    pub n_special: u32,
    last_called_for: Option<Tick>,
}

/// What has happened to a request in the stage whose objections are counted. A revised request
/// comes there again, and counts once.
#[derive(Clone, Copy, Debug, Default)]
struct Visit {
    is_open: bool,
    has_ended: bool,
    /// Whether somebody has objected, whatever the judges made of it.
    has_objection: bool,
    is_objection_counted: bool,
}

/// Counts of requests by kind and of meetings by body, for comparison with stated facts. They cover
/// one run so far, or several runs together.
#[derive(Clone, Debug)]
pub struct HabitCounts<'s> {
    /// The counts of requests, by kind of decision.
    pub kinds: Vec<KindCounts>,
    /// The counts of meetings, by body.
    pub bodies: Vec<MeetingCounts>,
    /// By kind, the names of the [`vote_stage`] and the [`objection_stage`].
    counted_stages: Vec<[Option<&'s str>; 2]>,
    /// What has happened to each proposal in the stage whose objections are counted.
    visits: Vec<Visit>,
    /// By kind, when a request must be made to count; empty if all decisions after the warm-up
    /// count.
    periods: Vec<CountedPeriod>,
}

impl<'s> HabitCounts<'s> {
    /// Returns empty counts that will include only the requests made in the counted period of their
    /// kind, as reports do.
    pub fn new(scenario: &'s Scenario) -> HabitCounts<'s> {
        let periods = CountedPeriod::of_kinds(scenario);
        HabitCounts { periods, ..HabitCounts::of_all_decisions(scenario) }
    }

    /// Returns empty counts that will include all decisions on honest requests after the warm-up,
    /// as the metrics in `FAMILIES` do.
    pub(super) fn of_all_decisions(scenario: &'s Scenario) -> HabitCounts<'s> {
        let names = |kind: &'s Kind| {
            [vote_stage(kind), objection_stage(kind)].map(|stage| Some(stage?.name.as_str()))
        };
        HabitCounts {
            kinds: vec![KindCounts::default(); scenario.kinds.len()],
            bodies: vec![MeetingCounts::default(); scenario.bodies.len()],
            counted_stages: scenario.kinds.iter().map(names).collect(),
            visits: Vec::new(),
            periods: Vec::new(),
        }
    }

    /// Adds the counts of another run of the same scenario.
    pub fn add(&mut self, other: &HabitCounts) {
        for (sum, counts) in self.kinds.iter_mut().zip(&other.kinds) {
            sum.add(counts);
        }
        for (sum, counts) in self.bodies.iter_mut().zip(&other.bodies) {
            sum.n_regular += counts.n_regular;
            sum.n_special += counts.n_special;
        }
    }

    /// Drops the state needed to follow a run, so that the counts can outlive the scenario. The
    /// result can be passed to [`Self::add`], but can observe no further tick.
    pub fn into_totals(self) -> HabitCounts<'static> {
        let HabitCounts { kinds, bodies, periods, .. } = self;
        HabitCounts { kinds, bodies, periods, counted_stages: Vec::new(), visits: Vec::new() }
    }

    /// Counts the meetings, votes, objections and decisions of the tick that has just run.
    pub fn observe(&mut self, world: &World, events: &[Event]) {
        let today = Tick(world.now().0 - 1);
        let counts = today.0 >= world.scenario().warm_up.0;

        for event in events {
            match *event {
                Event::MeetingCalled(body, .., day) => {
                    self.bodies[body.idx()].last_called_for = Some(Tick(day));
                }
                Event::Met(body, ..) if counts => {
                    let meetings = &mut self.bodies[body.idx()];
                    if meetings.last_called_for == Some(today) {
                        meetings.n_special += 1;
                    } else {
                        meetings.n_regular += 1;
                    }
                }
                Event::StageOpened(proposal, stage) => {
                    let name = world.route_of(proposal)[stage.idx()].name.as_str();
                    let [_, objection_stage] = self.counted_stages[world.kind_of(proposal).idx()];
                    self.visit(proposal).is_open = Some(name) == objection_stage;
                }
                Event::Objected(_, proposal, _) => {
                    let visit = self.visit(proposal);
                    visit.has_objection |= visit.is_open;
                }
                Event::Decided(proposal, outcome) if counts && self.includes(world, proposal) => {
                    self.record_decision(world, proposal, outcome);
                }
                _ => {}
            }
        }

        for closing in world.closings() {
            if counts && self.includes(world, closing.proposal) {
                self.record_closing(world, closing);
            }
        }
        if world.now().0 == world.scenario().horizon.0 && !self.periods.is_empty() {
            self.record_waits(world);
        }
    }

    /// Returns whether a proposal is honest and, if there are counted periods, was submitted within
    /// that of its kind.
    fn includes(&self, world: &World, proposal: ProposalId) -> bool {
        let table = world.proposals();
        let period = self.periods.get(world.kind_of(proposal).idx());
        !table.adversary()[proposal.idx()]
            && period.is_none_or(|it| it.contains(table.submitted()[proposal.idx()]))
    }

    fn visit(&mut self, proposal: ProposalId) -> &mut Visit {
        let at = proposal.idx();
        self.visits.resize(self.visits.len().max(at + 1), Visit::default());
        &mut self.visits[at]
    }

    /// Records the wait of each counted request, at the end of a run.
    fn record_waits(&mut self, world: &World) {
        let scenario = world.scenario();
        let table = world.proposals();
        let mut by_kind = vec![Vec::new(); self.kinds.len()];
        for proposal in (0..table.count()).map(ProposalId::at) {
            let at = proposal.idx();
            let kind = world.kind_of(proposal).idx();
            let in_steps = table.decided()[at].min(world.now()).since(table.submitted()[at]);
            let wait =
                Wait::new(scenario, kind, table.outcome()[at], in_steps, table.preparation()[at]);

            let pays = scenario.sources[table.source()[at].idx()].pays != Pays::Nothing;
            let money = if pays { table.cost()[at].major() } else { 0.0 };
            if self.includes(world, proposal) {
                by_kind[kind].extend(wait.map(|wait| (wait, money)));
            }
        }

        for (counts, waits) in self.kinds.iter_mut().zip(by_kind) {
            let mean = |weight_of: fn(f64) -> f64| {
                let days =
                    waits.iter().map(|(wait, money)| wait.expected_days() * weight_of(*money));
                share_of(days.sum(), waits.iter().map(|(_, money)| weight_of(*money)).sum())
            };
            counts.mean_waits.extend(mean(|money| money).or_else(|| mean(|_| 1.0)));
            counts.waits.extend(waits.iter().map(|(wait, _)| wait.days()));
        }
    }

    fn record_decision(&mut self, world: &World, proposal: ProposalId, outcome: Outcome) {
        let table = world.proposals();
        let counts = &mut self.kinds[world.kind_of(proposal).idx()];

        counts.n_decided += 1;
        counts.cost += table.cost()[proposal.idx()].major();
        counts.n_passed += u32::from(matches!(outcome, Outcome::Executed | Outcome::Unfunded));
        counts.n_lapsed += u32::from(outcome == Outcome::Lapsed);
    }

    fn record_closing(&mut self, world: &World, closing: &Closing) {
        let kind = world.kind_of(closing.proposal).idx();
        let stage = Some(world.route_of(closing.proposal)[closing.stage.idx()].name.as_str());
        let [vote_stage, objection_stage] = self.counted_stages[kind];
        let counts = &mut self.kinds[kind];

        let turnout =
            share_of(closing.count.cast().weight.0 as f64, closing.electorate.weight.0 as f64);
        if let Some(turnout) = turnout
            && stage == vote_stage
        {
            counts.n_votes += 1;
            counts.turnout_sum += turnout.min(1.0);
        }

        if stage == objection_stage {
            let visit = self.visit(closing.proposal);
            let is_first_ending = !visit.has_ended;
            let is_first_objection = visit.has_objection && !visit.is_objection_counted;
            visit.has_ended = true;
            visit.is_objection_counted = visit.has_objection;

            self.kinds[kind].n_open_to_objection += u32::from(is_first_ending);
            self.kinds[kind].n_objected += u32::from(is_first_objection);
        }
    }
}
