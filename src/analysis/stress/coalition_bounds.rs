//! The static cost of forcing each stage, so that a search that finds nothing is not mistaken for
//! safety.
//!
//! The rule itself is evaluated. Seats are bought in order of weight per price, which is cheapest
//! when weights are equal and nearly so otherwise.

use super::evolution::Phase;
use crate::power::absence::fewest_absentees;
use folkmoot_base::power::passes;
use folkmoot_base::rules::meeting_quorum::{Attendees, Presence};
use folkmoot_base::rules::quorum::least;
use folkmoot_base::rules::weight::Basis;
use folkmoot_base::rules::{Asks, Count, Facts, GameForm, Side, Stage, Verdict, Weighting};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{BodyId, Money, Ratio, SourceId, StageId, Ticks, Weight};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::World;
use serde::Serialize;

/// The cheapest coalitions that force a request through one stage. They are counted at the start of
/// replicate 0, under the first rules in which the stage has seats.
#[derive(Clone, Debug, Serialize)]
pub struct StageBound {
    /// The name of the kind of decision.
    pub kind: String,
    /// The name of the stage.
    pub stage: String,
    /// The number of seats that decide the stage.
    pub seats: u32,
    /// The cheapest coalition that passes a request while all others are against it; `None` if
    /// seats and weights do not determine one.
    pub against_all: Option<Coalition>,
    /// The cheapest coalition that passes a request if nobody else takes part.
    pub unopposed: Option<Coalition>,
    /// The fewest members who stop a request by staying away; `None` without a quorum to miss.
    pub absentees: Option<u32>,
}

/// Insiders and bought tokens that suffice to pass a stage, with their price.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Coalition {
    /// The number of insiders.
    pub seats: u32,
    /// Share of the body's tokens that is bought instead of further insiders, where that is
    /// cheaper.
    pub tokens: Option<f64>,
    /// The price of the insiders and tokens, in major units.
    pub price: f64,
    /// Whether the tokens are bought to elect the insiders.
    pub is_elected: bool,
}

/// Returns the cheapest coalitions for every stage with a body, in every kind of decision that
/// somebody brings. Where each cell decides for itself, the cheapest cell stands for all.
pub fn bounds(scenario: &Scenario) -> Vec<StageBound> {
    let mut all = bounds_at_the_start(scenario);
    for phase in Phase::all(scenario).iter().skip(1) {
        for bound in
            scenario.snapshot(phase.changes, phase.changes).iter().flat_map(bounds_at_the_start)
        {
            match all
                .iter_mut()
                .find(|known| (&known.kind, &known.stage) == (&bound.kind, &bound.stage))
            {
                Some(known) if known.seats == 0 => *known = bound,
                Some(_) => {}
                None => all.push(bound),
            }
        }
    }
    all.stable_sort_by_key(|bound| scenario.kinds.iter().position(|kind| kind.name == bound.kind));
    all
}

fn bounds_at_the_start(scenario: &Scenario) -> Vec<StageBound> {
    let sim = Simulation::new(scenario, 0);
    let mut all = Vec::new();
    for (idx, kind) in scenario.kinds.iter().enumerate() {
        for (at, stage) in kind
            .route
            .iter()
            .enumerate()
            .filter(|(_, stage)| stage.mechanism.asks() != Asks::Nothing)
        {
            let sources = (0..scenario.sources.len()).filter(|at| {
                scenario.sources[*at].kind.idx() == idx && !scenario.sources[*at].is_motion
            });

            let bound = |source: usize| {
                let row = sim.world().seats().row_of(SourceId::at(source), StageId::at(at));
                let [against_all, unopposed] =
                    [true, false].map(|is_opposed| cheapest(sim.world(), stage, row, is_opposed));
                let seats = sim.world().seats().row(row).electorate.seats;
                StageBound {
                    kind: kind.name.clone(),
                    stage: stage.name.clone(),
                    seats,
                    against_all,
                    unopposed,
                    absentees: fewest_absentees(sim.world(), stage, row),
                }
            };

            let price = |bound: &StageBound| {
                bound.against_all.map_or(f64::INFINITY, |coalition| coalition.price)
            };
            let is_yet_to_form = |bound: &StageBound| bound.seats == 0 && scenario.evolves();
            let order = |one: &StageBound, other: &StageBound| {
                is_yet_to_form(one)
                    .cmp(&is_yet_to_form(other))
                    .then(price(one).total_cmp(&price(other)))
            };
            all.extend(sources.map(bound).min_by(order));
        }
    }
    all
}

fn cheapest(world: &World, stage: &Stage, row: usize, is_opposed: bool) -> Option<Coalition> {
    let scenario = world.scenario();
    let electorate = world.seats().row(row).electorate;
    if stage.mechanism.play() != Ok(GameForm::Seats) || scenario.panel(stage, 0).is_some() {
        return None;
    }

    let meets = world
        .seats()
        .row(row)
        .body
        .and_then(|body| scenario.bodies[body.idx()].meets.as_ref())
        .filter(|_| stage.at_meeting);
    let has_quorum = |present: Side| {
        let presence =
            Presence { present: Attendees::of_side(present), all: Attendees::of_side(electorate) };
        meets.is_none_or(|meets| present.seats > 0 && meets.can_decide(stage, presence))
    };

    let alone = |yes: Side| {
        let count = Count { yes, ..Count::default() };
        let elapsed = Ticks(u32::MAX);
        let facts =
            Facts { count, elapsed, tabled: stage.at_meeting, ..Facts::all_spoken(electorate) };
        has_quorum(yes) && stage.mechanism.verdict(&facts) == Verdict::Pass
    };
    let is_enough = |side: Side| {
        if is_opposed { passes(&*stage.mechanism, electorate, side) } else { alone(side) }
    };

    let holders =
        world.seats().holders(row, world.parties().active()).take(electorate.seats as usize);
    let mut seats: Vec<(Weight, f64)> =
        holders.map(|(_, party, weight)| (weight, world.price_of_insider(party).major())).collect();
    let votes_per_price =
        |(weight, price): &(Weight, f64)| weight.votes() / price.max(Money(1).major());
    seats.stable_sort_by(|one, other| votes_per_price(other).total_cmp(&votes_per_price(one)));

    let mut side = Side::default();
    let mut price = 0.0;
    while !is_enough(side) {
        let (weight, own) = seats.get(side.seats as usize)?;
        side.add(*weight);
        price += own;
    }
    let by_seats = Coalition { seats: side.seats, tokens: None, price, is_elected: false };

    let body = world.seats().row(row).body;
    let by_election = body.and_then(|body| buy_election(world, body, side.seats, is_opposed));
    let by_seats = by_election.filter(|it| it.price < price).unwrap_or(by_seats);

    if stage.mechanism.weighting() != Weighting::by(Basis::Tokens)
        || scenario.is_federated(stage)
        || seats.is_empty()
    {
        return Some(by_seats);
    }

    let all = electorate.weight.0;
    let tokens = least(all + 1, |weight| {
        weight > all || is_enough(Side { seats: 1, weight: Weight(weight) })
    });
    let holder = seats.iter().map(|(_, price)| *price).fold(f64::INFINITY, f64::min);
    let price = holder + world.price_of_tokens(Weight(tokens)).major();
    let is_for_sale =
        tokens <= all.min(scenario.organisation.prices.for_sale.floor_of(world.ledger().supply.0));

    let by_tokens = Coalition {
        seats: 1,
        tokens: Some(tokens as f64 / all.max(1) as f64),
        price,
        is_elected: false,
    };
    Some(if is_for_sale && price < by_seats.price { by_tokens } else { by_seats })
}

/// Returns the cheapest candidates for so many seats of a body, with the tokens that elect them;
/// `None` unless its electors are weighed by tokens, and enough of those are for sale.
fn buy_election(world: &World, body: BodyId, n_seats: u32, is_opposed: bool) -> Option<Coalition> {
    const PARTS: u32 = 1_000;
    let scenario = world.scenario();
    let rules = &scenario.bodies[body.idx()];
    let elected = rules.elected.filter(|it| it.weight == Some(Basis::Tokens) && n_seats > 0)?;
    let against = |own: u32| if is_opposed { PARTS - own } else { 0 };
    let parts = (1..=PARTS).find(|own| elected.seats_won(*own, against(*own)) >= n_seats)?;
    let share = Ratio { num: parts.into(), den: PARTS.into() };

    let candidates = rules.groups.iter().flat_map(|group| world.members_of(*group));
    let mut prices: Vec<_> = candidates.map(|party| world.price_of_insider(party)).collect();
    prices.sort_unstable();
    let people: f64 = prices.get(..n_seats as usize)?.iter().map(|price| price.major()).sum();
    let tokens = world.price_of_tokens(Weight(share.floor_of(world.ledger().supply.0)));
    let price = people + tokens.major();
    let tokens = Some(share.value());
    let is_for_sale = share.value() <= scenario.organisation.prices.for_sale.value();
    is_for_sale.then_some(Coalition { seats: n_seats, tokens, price, is_elected: true })
}
