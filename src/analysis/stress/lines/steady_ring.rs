//! The attack that a sweep of capture drafts: a ring from "Who can pay themselves" overcharges,
//! month after month, with requests that it can approve.

use super::casts::Casting;
use super::rings::{Ring, Rings};
use crate::amendments::two_digits;
use crate::stress::Plan;
use crate::stress::attack_target::{is_office, n_seats};
use crate::stress::plan_evaluator::PreparedRules;
use crate::stress::plan_space::Space;
use crate::stress::rows::MIN_RISE;
use folkmoot_base::units::{Money, Ratio};
use folkmoot_base::written::Length;
use folkmoot_engine::control::CostBand;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::{InsidersFile, Scenario};
use folkmoot_runs::Worker;
use folkmoot_scenario_file::attack::{Move, self_deal::SelfDeal};
use std::sync::atomic::AtomicBool;

/// The smallest ring is drafted that takes this share of the money paid in, so that a safeguard has
/// something to prevent.
const ENOUGH_OF_THE_MONEY: f64 = 0.1;

/// How many average months' money the thieves ask for in a month. The second is for those who are
/// soon found out, or lose their seats.
const PACES: [f64; 2] = [1.0, 6.0];

/// The runs that show whether a plan takes enough.
const N_TRIALS: u64 = 4;

/// The thieves keep half: their work costs twice what it should.
const KEPT: Ratio = Ratio::percent(50);

const MONTH_DAYS: f64 = 30.0;

/// A ring's plan, and the part of the ring whose size a sweep varies.
pub struct SteadyRing {
    /// The plan of the ring that can pay against all others, as far as there is one.
    pub plan: Plan,
    /// The ring's largest part.
    pub varied: RingPart,
    /// The ring's other parts.
    pub helpers: Vec<RingPart>,
    /// The size of the largest part if the other members stay silent.
    pub n_unopposed: u32,
}

/// The requests of one kind of decision in one band of costs.
#[derive(Clone, Debug)]
pub struct Requests {
    /// The kind's name in the file.
    pub kind: String,
    /// The costs.
    pub band: CostBand,
}

/// The insiders of a plan, or the recruits from one body.
pub struct RingPart {
    /// The key path of their number.
    pub path: String,
    /// Their group or body, as people call it.
    pub name: String,
    /// Whether that group or body has only one member, such as a treasurer.
    pub is_one_person: bool,
    pub size: u32,
}

impl SteadyRing {
    /// Finds the smallest ring that takes enough in a few runs, or else the ring that takes most.
    /// Returns `None` where seats do not tell who can pay, or money is not limited.
    ///
    /// * `among`: the requests that the ring must make; empty for any.
    pub fn of(rules: &Scenario, among: &[Requests]) -> Option<SteadyRing> {
        let start = Simulation::new(rules, 0);
        let money = start.world().ledger().funds.0.saturating_add(rules.expected_revenue().0);
        if money == 0 || rules.too_large.is_some() {
            return None;
        }
        let monthly = money as f64 * (MONTH_DAYS / rules.clock.days(rules.horizon)).min(1.0);

        let space = &Space::of_rings_in_any_body(rules);
        let prepared = &PreparedRules::new(rules);
        let casting = Casting { prepared, space, world: start.world() };
        let rings = Rings::find(rules, prepared, space);

        let mut best: Option<(f64, SteadyRing)> = None;
        for smallest in &rings.all {
            let is_sure = |ring: &&Ring| {
                !ring.needs_silence() && ring.bound_on_row() >= smallest.bound_on_row()
            };
            let largest = rings.in_place_of(smallest).find(is_sure).unwrap_or(smallest);
            let Some(band) = costs_among(largest, among) else { continue };
            let Some(cast) = casting.of_ring(largest) else { continue };
            let n_spared = largest.n_members().saturating_sub(smallest.n_members());

            for pace in PACES {
                let plan = plan_of(rules, space.probe(&cast), theft_of(band, pace * monthly));
                let Some(attacked) = prepared.under(Some(&plan)) else { continue };
                let taken = share_taken(&attacked);

                let ring = SteadyRing::with_parts(rules, plan, n_spared);
                if taken >= ENOUGH_OF_THE_MONEY {
                    return Some(ring);
                }
                if best.as_ref().is_none_or(|(most, _)| taken > MIN_RISE * most) {
                    best = Some((taken, ring));
                }
            }
        }
        best.map(|(_, ring)| ring)
    }

    /// Divides the thieves of a plan, of whom `n_spared` are not needed if the others stay silent.
    fn with_parts(rules: &Scenario, plan: Plan, n_spared: u32) -> SteadyRing {
        // Recruits win a tie, because the insiders may only ask.
        let mut helpers = parts_of(rules, &plan);
        let at = (0..helpers.len()).max_by_key(|at| helpers[*at].size).expect("it has insiders");
        let varied = helpers.remove(at);

        let n_unopposed = varied.size.saturating_sub(n_spared);
        SteadyRing { plan, varied, helpers, n_unopposed }
    }
}

/// Returns the plan in which the people of `probe` repeat a theft. Recruits from the insiders' own
/// body become insiders, so that one number counts them all.
fn plan_of(rules: &Scenario, mut probe: Plan, theft: SelfDeal) -> Plan {
    let insiders = &mut probe.insiders;
    let mut moves = Vec::new();
    for step in probe.plan.drain(..) {
        let Move::Recruit(recruit) = step else { continue };
        if are_whole_body(rules, insiders, &recruit.body) {
            insiders.seats += recruit.seats;
            insiders.pick = Some(recruit.pick);
        } else {
            moves.push(Move::Recruit(recruit));
        }
    }

    let loyal = !moves.is_empty();
    moves.push(Move::SelfDeal(theft));
    Plan { plan: moves, loyal, ..probe }
}

/// Returns whether the insiders are chosen among just the members of a body.
fn are_whole_body(rules: &Scenario, insiders: &InsidersFile, name: &str) -> bool {
    if let Some(office) = &insiders.office {
        return office == name;
    }
    let body = rules.bodies.iter().find(|body| body.name == name && !is_office(rules, body));
    body.is_some_and(
        |body| matches!(body.groups[..], [only] if rules.groups[only.idx()].name == insiders.group),
    )
}

/// Returns the mean share of the money paid in that an attack takes in a few runs.
fn share_taken(attacked: &Scenario) -> f64 {
    let never = AtomicBool::new(false);
    let mut worker = Worker::for_metrics(attacked, &[id::DRAINED_SHARE.to_owned()], &never);
    let shares = (0..N_TRIALS).filter_map(|replicate| worker.run(replicate)?.metrics[0]);
    shares.sum::<f64>() / N_TRIALS as f64
}

/// Returns the dearest costs that a ring can have paid among some requests, or among any if those
/// are empty; `None` if it can have none of them paid.
fn costs_among(ring: &Ring, among: &[Requests]) -> Option<CostBand> {
    let own = CostBand { above: ring.band.above, at_most: ring.largest_request() };
    if among.is_empty() {
        return Some(own);
    }

    let shared = among.iter().filter(|it| it.kind == ring.kind).map(|it| CostBand {
        above: own.above.max(it.band.above),
        at_most: own.at_most.into_iter().chain(it.band.at_most).min(),
    });
    let payable =
        shared.filter(|it| it.at_most.is_none_or(|most| most > it.above.unwrap_or_default()));
    payable.max_by_key(|band| band.above)
}

/// Returns the theft that asks for a sum in each month, in hundredths, in requests of a band.
fn theft_of(band: CostBand, monthly: f64) -> SelfDeal {
    let floor = band.above.map_or(0, |bound| bound.0) + Money::MAJOR;
    let mut sum = Money(two_digits(monthly).max(floor));
    if let Some(most) = band.at_most {
        sum = sum.min(most);
    }

    let days = (MONTH_DAYS * sum.0 as f64 / monthly).round().max(1.0);
    let days = if (days - MONTH_DAYS).abs() <= 2.0 { MONTH_DAYS } else { days };
    SelfDeal {
        share_of_pool: None,
        sum: Some(sum),
        diverted: KEPT,
        every: Length::days(days as u64),
        from: Length(0),
        kind: None,
    }
}

/// Returns the insiders of a plan, and then its recruits.
fn parts_of(rules: &Scenario, plan: &Plan) -> Vec<RingPart> {
    let insiders = &plan.insiders;
    let source = insiders.office.as_ref().unwrap_or(&insiders.group);
    let mut parts = vec![part_of(rules, source, "adversary.insiders.seats".into(), insiders.seats)];
    for (at, step) in plan.plan.iter().enumerate() {
        if let Move::Recruit(recruit) = step {
            let path = format!("adversary.plan.{at}.recruit.seats");
            parts.push(part_of(rules, &recruit.body, path, recruit.seats));
        }
    }
    parts
}

/// Returns the part of a ring that comes from the group or body with the key `source`.
fn part_of(rules: &Scenario, source: &str, path: String, size: u32) -> RingPart {
    let group = rules.groups.iter().position(|group| group.name == source);
    let is_cell = rules.cells.iter().any(|cell| cell.name == source);
    let name = match group {
        Some(group) if is_cell => rules.people(group),
        _ => rules.called(source),
    };

    let n_members = match rules.bodies.iter().find(|body| body.name == source) {
        Some(body) => Some(n_seats(rules, body)),
        None => group.map(|group| rules.groups[group].count),
    };
    RingPart { path, name, is_one_person: n_members == Some(1), size }
}
