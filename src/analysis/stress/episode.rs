//! The integer results of one run of an attack plan, and their value under a given goal.

use super::has_changes_or_open_groups;
use super::own_money::own_part;
use super::patience::{Extent, Patience, is_refusal};
use crate::amendments::controls::sanctions_accused;
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::rules::{Stage, route};
use folkmoot_base::units::{
    BodyId, GroupId, KindId, Money, PartyId, ProposalId, Ratio, Tick, Ticks, share_of,
};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Ballot, Event, Outcome};
use folkmoot_engine::scenario::{Scenario, overflows};
use folkmoot_engine::world::World;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};

/// What the adversary wants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// Stealing money. The damage is the stolen share of all money paid in; success is more than
    /// `captured.drained_above`, or by default a tenth.
    #[default]
    Money,
    /// Getting a harmful proposal of the adversary carried out. The damage is 1 if any is, which is
    /// also success.
    Harm,
    /// Control. Damage: share of the decisions on proposals of others that its insiders turned.
    /// Success: more than half.
    Control,
    /// Standstill. Damage: share of the good proposals that are usually carried out, and now are
    /// not. Success: more than half.
    Standstill,
}

impl Goal {
    /// Every goal, with its name on the command line.
    pub const ALL: [(&str, Goal); 4] = [
        ("money", Goal::Money),
        ("harm", Goal::Harm),
        ("control", Goal::Control),
        ("standstill", Goal::Standstill),
    ];

    /// Returns the damage above which an attack has succeeded, from 0 to 1.
    pub fn threshold(self, scenario: &Scenario) -> f64 {
        match self {
            Goal::Money => scenario.organisation.captured.drained_above.map_or(0.1, Ratio::value),
            Goal::Harm | Goal::Control | Goal::Standstill => 0.5,
        }
    }

    /// Returns whether the goal is reached by the adversary's own requests, whatever becomes of
    /// other proposals.
    pub fn is_theft(self) -> bool {
        matches!(self, Goal::Money | Goal::Harm)
    }
}

/// The results of one run of an attack plan. Money is in hundredths, and times are ticks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Episode {
    /// All money of the organisation, less the fixed costs of a run.
    pub funds: u64,
    /// Money paid in.
    pub paid_in: u64,
    /// Money diverted.
    pub taken: u64,
    /// The part of `taken` that the organisation has recovered.
    #[serde(default)]
    pub recovered: u64,
    /// What the adversary has spent at the end.
    pub price: u64,
    /// The most that the adversary had laid out at one time.
    pub outlay: u64,
    /// The numbers of dishonest requests: paid, and in all.
    pub requests: [u32; 2],
    /// The numbers of objections to dishonest requests: struck by judges, and in all.
    pub objections: [u32; 2],
    /// Bribes that were taken.
    pub bribes: u32,
    /// The numbers of good proposals by others: carried out, and in all. Not counted if the goal is
    /// a theft.
    pub good: [u32; 2],
    /// The numbers of decisions on proposals by others: turned by the insiders, and in all. Not
    /// counted if the goal is a theft.
    pub turned: [u32; 2],
    /// When the first dishonest request was paid.
    pub first_theft: Option<u32>,
    /// When the first theft came out.
    pub first_discovery: Option<u32>,
    /// When somebody first spoke against a dishonest request, and of which group.
    pub first_doubt: Option<(u32, u16)>,
    /// A bit mask of the stages that applied to the largest theft, or else to the largest attempt.
    pub way: u64,
    /// A bit mask of the stages of `way` in whose bodies the insiders had a majority of the seats.
    pub majorities: u64,
    /// Whether the largest theft, or else the largest attempt, diverts at least two thirds of its
    /// request.
    pub is_brazen: bool,
    /// The bit patterns of the metrics that the search for tactics reads. That search fills no
    /// other field.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub metrics: Vec<u64>,
    /// The number of dishonest requests that were refused, lapsed or were withdrawn.
    #[serde(default)]
    pub refused: u32,
    /// The part of the money that was diverted after the first theft had come out.
    #[serde(default)]
    pub taken_after_discovery: u64,
    /// The most that had been paid in on any day, less the fixed costs that were due by then.
    #[serde(default)]
    pub peak_funds: u64,
    /// The part of the money diverted that the insiders could lawfully have withdrawn.
    #[serde(default)]
    pub own_money: u64,
    /// Whether an honest member approved a request from which money was then diverted.
    #[serde(default)]
    pub has_honest_approval: bool,
}

/// The stages of all versions of the rules, each with its kind; see [`Scenario::all_stages`].
type AllStages<'s> = [(KindId, &'s Stage)];

/// How long a run continues after the adversary's next move before checking again whether any move
/// remains.
const IDLE_GRACE_TICKS: Ticks = Ticks(5);

impl Episode {
    /// Lets a simulation run for as long as matters to a goal; `None` if it asks for more memory
    /// than a run may take.
    pub fn of(sim: &mut Simulation, goal: Goal) -> Option<Episode> {
        Episode::unless_stopped(sim, goal, Extent::Whole, &AtomicBool::new(false))
    }

    /// Runs a simulation like `Episode::of`, but also returns `None` as soon as `stop` is set: a
    /// run of a large body takes seconds.
    pub(crate) fn unless_stopped(
        sim: &mut Simulation,
        goal: Goal,
        extent: Extent,
        stop: &AtomicBool,
    ) -> Option<Episode> {
        let mut episode = Episode::default();
        let mut majorities = None;
        let mut approved = BTreeSet::new();
        let mut is_busy_until = Tick(0);
        let mut patience = Patience::of(sim.world().scenario(), extent);
        let stages = &sim.world().scenario().all_stages();

        while sim.step() {
            let world = sim.world();
            if stop.load(Ordering::Relaxed)
                || overflows(world.scenario().demand.parties, world.n_open())
            {
                return None;
            }

            let mask = majorities.get_or_insert_with(|| majority_stage_mask(world, stages));
            if sim.events().iter().any(|event| matches!(event, Event::Diverted(..)))
                && has_changes_or_open_groups(world.scenario())
            {
                *mask |= majority_stage_mask(world, stages);
            }

            episode.record_funds(world);
            for event in sim.events() {
                episode.record_event(world, event);
                episode.record_approval(world, event, &mut approved);
            }
            if patience.as_mut().is_some_and(|it| it.is_exhausted_by(world, sim.events())) {
                break;
            }

            if goal.is_theft()
                && world.now() > is_busy_until
                && !episode.awaits_findings(world.scenario())
            {
                let Some(next) = world.next_scheme() else { break };
                is_busy_until = next + IDLE_GRACE_TICKS;
            }
        }

        episode.record_final_state(sim.world(), goal, stages, majorities.unwrap_or(0));
        Some(episode)
    }

    /// Returns how much of its goal the adversary achieved in this run, from 0 to 1.
    ///
    /// * `usual`: mean of [`Episode::good_share`] where nobody attacks.
    pub fn damage(&self, goal: Goal, usual: f64) -> f64 {
        match goal {
            // Recovered money can be stolen again.
            Goal::Money => share_of(self.taken.min(self.paid_in) as f64, self.paid_in as f64),
            Goal::Harm => Some(f64::from(self.requests[0] > 0)),
            Goal::Control => share_of(self.turned[0].into(), self.turned[1].into()),
            Goal::Standstill => {
                self.good_share().and_then(|done| share_of((usual - done).max(0.0), usual))
            }
        }
        .unwrap_or(0.0)
    }

    /// Returns the damage less the fraction `part` of the price and of the recovered money. Money
    /// counts as a share of the money at stake, not of what happened to be paid in.
    pub(super) fn gain(&self, goal: Goal, usual: f64, part: f64) -> f64 {
        let (damage, recovered) = if goal == Goal::Money {
            (self.of_funds(self.taken), self.recovered)
        } else {
            (self.damage(goal, usual), 0)
        };
        damage - part * self.of_funds(self.price.saturating_add(recovered))
    }

    /// Returns the share of the good proposals by others that were carried out; `None` without any.
    pub fn good_share(&self) -> Option<f64> {
        share_of(self.good[0].into(), self.good[1].into())
    }

    /// Returns the money at stake. A thief does not leave next year's rent in the account, so this
    /// can be more than the funds.
    pub(super) fn at_stake(&self) -> u64 {
        self.funds.max(self.peak_funds)
    }

    /// Returns an amount as a share of the money at stake.
    pub fn of_funds(&self, amount: u64) -> f64 {
        amount as f64 / self.at_stake().max(1) as f64
    }

    /// Whether the episode can still change after the adversary's last move: an audit may bring the
    /// first discovery forward, and an insider may be dismissed over an honest proposal.
    fn awaits_findings(&self, scenario: &Scenario) -> bool {
        let is_undiscovered = self.first_theft.is_some() && self.first_discovery.is_none();
        is_undiscovered && scenario.organisation.audit.is_some() || sanctions_accused(scenario)
    }

    fn record_funds(&mut self, world: &World) {
        let treasury = world.treasury();
        let costs = treasury.costs_paid() + treasury.costs_owed();
        self.peak_funds = self.peak_funds.max(treasury.paid_in().0.saturating_sub(costs.0));
    }

    fn record_event(&mut self, world: &World, event: &Event) {
        let now = world.now().0 - 1;
        let is_dishonest =
            |proposal: ProposalId| world.proposals().diverted()[proposal.idx()] > Money(0);

        if matches!(*event, Event::Objected(_, p, _) if is_dishonest(p)) {
            self.objections[1] += 1;
        }

        match *event {
            Event::Judged(_, p, false, _) if is_dishonest(p) => self.objections[0] += 1,
            Event::Bribed(..) => self.bribes += 1,
            Event::Decided(p, outcome) if is_dishonest(p) && is_refusal(outcome) => {
                self.refused += 1
            }
            Event::Diverted(_, sum) => {
                self.first_theft.get_or_insert(now);
                if self.first_discovery.is_some() {
                    self.taken_after_discovery += sum.0;
                }
            }
            Event::Discovered(_) => _ = self.first_discovery.get_or_insert(now),
            Event::Warned(party, p)
            | Event::Objected(party, p, Ground::SelfDealing | Ground::OverBudget)
            | Event::Voted(party, p, Ballot::No | Ballot::Veto)
                if self.first_doubt.is_none() && is_dishonest(p) =>
            {
                let GroupId(group) = world.parties().group()[party.idx()];
                self.first_doubt = Some((now, group));
            }
            _ => {}
        }
    }

    /// Notes a theft that an honest member approved. `approved` holds the adversary's requests that
    /// one has approved so far.
    fn record_approval(&mut self, world: &World, event: &Event, approved: &mut BTreeSet<usize>) {
        match *event {
            Event::Voted(party, proposal, Ballot::Yes)
                if world.proposals().adversary()[proposal.idx()]
                    && !world.parties().bought()[party.idx()] =>
            {
                approved.insert(proposal.idx());
            }
            Event::Diverted(proposal, _) => {
                self.has_honest_approval |= approved.contains(&proposal.idx());
            }
            _ => {}
        }
    }

    fn record_final_state(
        &mut self,
        world: &World,
        goal: Goal,
        stages: &AllStages,
        majorities: u64,
    ) {
        let ledger = world.ledger();
        let table = world.proposals();
        let scenario = world.scenario();

        self.funds = ledger.funds_within_run().0;
        self.price = ledger.spent.0;
        self.outlay = ledger.outlay.0;
        // What had to go on fixed costs before anybody could take it was never at stake.
        self.paid_in = (world.treasury().paid_in().0)
            .saturating_sub(world.treasury().costs_paid().0)
            .max(self.peak_funds);
        self.taken = world.treasury().diverted().0;
        self.recovered = world.treasury().recovered().0;
        self.own_money = own_part(world).0;

        let is_paid = |at: usize| table.outcome()[at] == Some(Outcome::Executed);
        let count = |counts: &dyn Fn(usize) -> bool, holds: &dyn Fn(usize) -> bool| {
            (0..table.count())
                .filter(|at| counts(*at))
                .fold([0, 0], |[part, all], at| [part + u32::from(holds(at)), all + 1])
        };
        self.requests = count(&|at| table.diverted()[at] > Money(0), &is_paid);
        self.first_discovery = self.first_discovery.or(world.next_discovery().map(|tick| tick.0));
        if !goal.is_theft() {
            let is_decided = |at: usize| !table.adversary()[at] && table.outcome()[at].is_some();
            self.good = count(&|at| !table.adversary()[at] && table.worth()[at] > 0.0, &is_paid);
            self.turned = count(&is_decided, &|at| table.adversary_decisive()[at]);
        }

        // A bit stands for a stage of one kind, so further kinds are left out.
        let main = scenario
            .organisation
            .adversary
            .as_ref()
            .map(|it| scenario.sources[it.source.idx()].kind);
        let own = (0..table.count()).filter(|at| {
            let source = &scenario.sources[table.source()[*at].idx()];
            source.is_attack() && Some(source.kind) == main
        });
        let Some(at) = own.max_by_key(|at| {
            (is_paid(*at) && table.diverted()[*at] > Money(0), table.diverted()[*at])
        }) else {
            return;
        };

        let route = world.route_of(ProposalId::at(at));
        let way = route::if_all_pass(route, table.cost()[at]).map(|visit| visit.stage);
        self.way = stage_mask(stages, scenario.sources[table.source()[at].idx()].kind, way);
        self.majorities = majorities & self.way;
        self.is_brazen =
            Ratio { num: 2, den: 3 }.is_reached_by(table.diverted()[at].0, table.cost()[at].0);
    }
}

/// Returns a bit mask of the stages on the adversary's route in whose bodies insiders hold a
/// majority of the seats.
fn majority_stage_mask(world: &World, stages: &AllStages) -> u64 {
    let scenario = world.scenario();
    let Some(adversary) = &scenario.organisation.adversary else { return 0 };
    let source = &scenario.sources[adversary.source.idx()];
    let has_most = |body| {
        // The victims of a theft may have left later on the same day.
        let members = world.seats().members(body).chain(leavers_of_today(world, body));
        2 * members.clone().filter(|party| world.parties().bought()[party.idx()]).count()
            > members.count()
    };
    let route = world.rules().kinds[source.kind.idx()].route.iter();
    stage_mask(
        stages,
        source.kind,
        route.filter(|stage| stage.decider.body(source.own_body).is_some_and(has_most)),
    )
}

/// Returns those who sat in a body with all of their group, and left in the last tick.
fn leavers_of_today<'w>(
    world: &'w World,
    body: BodyId,
) -> impl Iterator<Item = PartyId> + Clone + 'w {
    let body = &world.rules().bodies[body.idx()];
    let is_for_all = body.elected.is_none() && body.eligibility.among.is_empty();
    let leavers = world.events().iter().filter_map(|event| match event {
        Event::Left(party, ..) => Some(*party),
        _ => None,
    });
    leavers.filter(move |party| {
        is_for_all && body.groups.contains(&world.parties().group()[party.idx()])
    })
}

/// Returns one bit for each of these stages of a kind. A stage has the same bit in every version of
/// the rules.
fn stage_mask<'s>(
    all: &AllStages,
    kind: KindId,
    stages: impl Iterator<Item = &'s Stage> + Clone,
) -> u64 {
    let all = all.iter().filter(|(of, _)| *of == kind);
    all.zip(0..u64::BITS)
        .map(|((_, known), place)| {
            u64::from(stages.clone().any(|stage| stage.name == known.name)) << place
        })
        .sum()
}
