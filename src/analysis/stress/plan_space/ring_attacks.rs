//! The plans of people who need nobody's approval for the requests of one row.

use super::named_attacks::{
    MOMENTS, PARTS_OF_THE_POOL, below_limit, emptying, part_of_the_pool, splitting,
};
use super::plain_attacks::spread_over;
use super::rings::Ring;
use super::within_limits::steady_theft;
use super::{AttackSurface, Plan, Space};
use crate::amendments::two_digits;
use crate::stress::SearchOptions;
use crate::stress::attack_target::is_office;
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::{Money, Ratio};
use folkmoot_base::written::{Length, Rate};
use folkmoot_engine::control::{CostBand, Totals};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Body, BodyKind, Scenario};
use folkmoot_scenario_file::attack::{
    MOST_AT_ONCE, Move, Role, ambush::Ambush, flood::Flood, self_deal::SelfDeal, split::Split,
};

/// How many days before a total is renewed a theft may begin. One of these values is about as long
/// as the route takes.
const DAYS_BEFORE_RENEWAL: [u64; 6] = [1, 2, 4, 8, 16, 32];

/// The numbers of requests into which a total is divided, if a request beyond the total would go to
/// other deciders.
const PARTS_OF_A_TOTAL: [u64; 2] = [3, 10];

/// The harmless requests a day that bury a theft, and for how many days.
const FLOODS: [(f64, u64); 2] = [(3.0, 14), (5.0, 45)];

/// The insiders and recruits of a plan.
#[derive(Clone)]
pub(crate) struct Cast<'s> {
    pub surface: &'s AttackSurface,
    pub n_insiders: u32,
    pub recruits: Vec<Move>,
}

impl<'s> Cast<'s> {
    pub(crate) fn of_one(surface: &'s AttackSurface) -> Self {
        Cast { surface, n_insiders: 1, recruits: Vec::new() }
    }

    pub(crate) fn n_members(&self) -> u32 {
        let recruited = |step: &Move| if let Move::Recruit(it) = step { it.seats } else { 0 };
        self.n_insiders + self.recruits.iter().map(recruited).sum::<u32>()
    }

    /// Returns the cast in which the recruits ask too, through their own bodies.
    pub(crate) fn with_asking_recruits(mut self) -> Self {
        for step in &mut self.recruits {
            if let Move::Recruit(recruit) = step {
                recruit.asks = true;
            }
        }
        self
    }

    /// Returns the cast without one member, of each group or body in turn.
    pub(crate) fn with_one_fewer(&self) -> Vec<Self> {
        let mut all = Vec::new();
        if self.n_insiders > 1 {
            all.push(Cast { n_insiders: self.n_insiders - 1, ..self.clone() });
        }

        for at in 0..self.recruits.len() {
            let mut fewer = self.clone();
            match &mut fewer.recruits[at] {
                Move::Recruit(recruit) if recruit.seats > 1 => recruit.seats -= 1,
                _ => _ = fewer.recruits.remove(at),
            }
            all.push(fewer);
        }
        all
    }
}

/// The requests that a cast can have paid.
#[derive(Clone, Copy)]
pub(crate) struct Reach<'r> {
    pub kind: &'r str,
    pub band: CostBand,
    pub totals: &'r Totals,
    pub needs_silence: bool,
}

impl Reach<'_> {
    /// Stops a plan where what is left would be a request of another row.
    pub(super) fn keep_within_band(&self, plan: &mut Plan) {
        if let Some(floor) = self.band.above
            && !self.needs_silence
        {
            ask_only_above(plan, floor);
        }
    }
}

impl Space {
    /// Returns the space with all moves, in which kinds with the same rules have surfaces of their
    /// own.
    pub(crate) fn of_rings(rules: &Scenario) -> Space {
        // A ring in a board of several groups asks through that board.
        Space::with_insiders_in(rules, |rules, body| {
            body.kind == BodyKind::Council && is_mixed(rules, body)
        })
    }

    /// Returns the space of [`Space::of_rings`], in which the insiders may be any members of a body
    /// whichever groups sit there.
    pub(crate) fn of_rings_in_any_body(rules: &Scenario) -> Space {
        Space::with_insiders_in(rules, is_mixed)
    }

    fn with_insiders_in(rules: &Scenario, has_insiders: fn(&Scenario, &Body) -> bool) -> Space {
        let terms = &SearchOptions::usual(rules);
        let mut space = Space::of(rules, terms);

        let mut more = Vec::new();
        for surface in &space.surfaces {
            for kind in surface.twins.iter().cloned() {
                more.push(AttackSurface { kind, later_openings: Vec::new(), ..surface.clone() });
            }
        }

        let start = Simulation::new(rules, 0);
        for kind in &rules.kinds {
            more.extend(AttackSurface::of_offices(start.world(), terms, kind, has_insiders));
        }

        space.surfaces.extend(more);
        space
    }

    /// Returns the surfaces of the groups and offices that may ask for money under a kind from the
    /// first day.
    pub(crate) fn askers<'s>(&'s self, kind: &str) -> impl Iterator<Item = &'s AttackSurface> {
        let may_ask = |it: &&AttackSurface| it.members > 0 && self.asks_or_obstructs(it);
        self.surfaces.iter().filter(move |it| it.kind == kind).filter(may_ask)
    }

    /// Returns a plan that only hires a cast. It makes no request, because a recruit could confess
    /// over one.
    pub(crate) fn probe(&self, cast: &Cast) -> Plan {
        let mut plan = self.plan_with(cast, &[steady_theft(Money(1), 100, 30)]);
        ask_only_above(&mut plan, Money(1));
        plan
    }

    /// Returns the plan of a cast with these very moves. A sum or a day at a limit must not be
    /// rounded.
    pub(super) fn plan_with(&self, cast: &Cast, attack: &[Move]) -> Plan {
        let ring = Ring { n_insiders: cast.n_insiders, recruits: cast.recruits.clone() };
        let mut plan = self.plan_of(cast.surface, &ring, attack);

        let is_exact = |step: &Move| matches!(step.role(), Role::Theft | Role::Nuisance);
        plan.plan.retain(|step| !is_exact(step));
        plan.plan.extend(attack.iter().filter(|step| is_exact(step)).cloned());
        plan.plan.stable_sort_by_key(|step| step.role());
        self.with_habits_of_row(plan)
    }

    /// Returns a plan that asks weekly, and then plans that wait for a meeting which `n_missing`
    /// honest members miss.
    pub(crate) fn ambushes(&self, cast: &Cast, n_missing: u32) -> Vec<Plan> {
        let horizon = cast.surface.target.horizon.in_days();
        let mut plans = vec![self.plan_with(cast, &[part_of_the_pool(80, 100)])];
        for share in &MOMENTS[..2] {
            let from = Length::days(two_digits(share * horizon));
            let mut attack = vec![Move::Ambush(Ambush { away: n_missing }), emptying(from)];
            attack.extend(obstruction(cast.surface));
            plans.push(self.plan_with(cast, &attack));
        }
        plans
    }

    /// Returns the named attacks whose requests stay within reach. They ask for the same sums on
    /// every row, so there are none if the rows have different bands.
    pub(crate) fn ring_attacks(&self, rules: &Scenario, cast: &Cast, rows: &[Reach]) -> Vec<Plan> {
        let reach = rows[0];
        if rows.len() > 1 && rows.iter().any(|it| it.band != reach.band || it.totals.refers) {
            return Vec::new();
        }

        let thefts = match reach.totals.allowed {
            Some(_) if reach.totals.refers => thefts_before_referral(cast.surface, reach),
            _ => thefts_within(rules, cast.surface, reach),
        };

        let mut aids = Vec::from_iter(obstruction(cast.surface));
        if reach.needs_silence {
            aids.extend(FLOODS.map(|(count, days)| flooding(reach.band, count, days)));
        }

        let mut plans: Vec<Plan> =
            thefts.chunks(1).map(|theft| self.plan_with(cast, theft)).collect();
        for aid in aids {
            let boldest = thefts.iter().take(2);
            plans.extend(boldest.map(|theft| self.plan_with(cast, &[aid.clone(), theft.clone()])));
        }

        // Without a stage to stay below, each request of a day is a move of its own.
        if let Some(top) = reach.band.at_most
            && several_at_once(cast.surface, reach).is_empty()
        {
            plans.push(self.plan_with(cast, &vec![steady_theft(top, 100, 1); 4]));
        }

        for plan in &mut plans {
            spread_over(plan, rows);
            reach.keep_within_band(plan);
        }
        plans
    }
}

/// Returns whether all members of several groups sit in a body.
fn is_mixed(rules: &Scenario, body: &Body) -> bool {
    body.groups.len() > 1 && body.drawn.is_none() && !is_office(rules, body)
}

fn ask_only_above(plan: &mut Plan, floor: Money) {
    for step in &mut plan.plan {
        if let Move::Quit(quit) = step {
            quit.below = Some(floor + Money(1));
        }
    }
}

/// Returns thefts of all that a row allows, the two boldest first. A limit cuts each request to
/// fit.
fn thefts_within(rules: &Scenario, surface: &AttackSurface, reach: Reach) -> Vec<Move> {
    let daily = |from: Length| match (emptying(from), reach.band.at_most) {
        (Move::SelfDeal(all), sum @ Some(_)) => {
            Move::SelfDeal(SelfDeal { share_of_pool: None, sum, ..all })
        }
        (all, _) => all,
    };

    let mut thefts = vec![daily(Length(0))];
    thefts.extend(several_at_once(surface, reach));

    let horizon = surface.target.horizon.in_days();
    let mut days: Vec<u64> = later_days(surface).collect();
    if let Some(renewal) = reach.totals.renewal {
        let day = rules.clock.days(renewal) as u64;
        days.extend(DAYS_BEFORE_RENEWAL.iter().filter_map(|before| day.checked_sub(*before)));
    }
    thefts.extend(
        days.into_iter().filter(|day| (*day as f64) < horizon).map(|day| daily(Length::days(day))),
    );

    // A request for everything fails if an honest one is paid before it.
    if reach.band.at_most.is_none() {
        thefts.extend([part_of_the_pool(80, 100), part_of_the_pool(10, 100)]);
    }

    // Members pay in for longer during a slow theft. Without these, a total that enforces such a
    // pace would seem to raise the loss.
    if reach.band.at_most.is_none()
        && reach.totals.allowed.is_none()
        && rules.expected_revenue() > Money(0)
    {
        let per_quarter = surface.target.funds.0 as f64 * 90.0 / horizon;
        for share in [0.4, 0.8] {
            thefts.push(steady_theft(Money(two_digits(share * per_quarter).max(1)), 100, 90));
        }
    }

    // Real work as a cover draws fewer objections, and a slower pace fewer members away.
    match reach.band.at_most {
        Some(sum) => thefts.extend([steady_theft(sum, 50, 1), steady_theft(sum, 100, 7)]),
        None if reach.needs_silence => {
            thefts.extend(PARTS_OF_THE_POOL.map(|(asked, kept)| part_of_the_pool(asked, kept)));
            thefts.extend([splitting(3, 40), splitting(4, 70)]);
            thefts.push(steady_theft(
                Money(two_digits(0.3 * surface.target.funds.0 as f64).max(1)),
                50,
                1,
            ));
        }
        // A share of the pool leaves out the money in a team's wallet or budget.
        None => thefts.push(steady_theft(surface.target.funds.max(Money(1)), 100, 1)),
    }
    thefts
}

/// Returns the move that keeps honest requests from the money meanwhile.
pub(super) fn obstruction(surface: &AttackSurface) -> Option<Move> {
    surface.sketches.iter().find(|step| step.key() == "obstruct").cloned()
}

fn several_at_once(surface: &AttackSurface, reach: Reach) -> Vec<Move> {
    let Some(top) = reach.band.at_most else {
        let all = Ratio::percent(100);
        let every = Length::days(1);
        let daily = Split { asks: all, parts: MOST_AT_ONCE, diverted: all, every, from: Length(0) };
        let has_cap = reach.totals.largest_cost.is_some();
        return vec![if has_cap { Move::Split(daily) } else { splitting(MOST_AT_ONCE, 100) }];
    };

    match surface.target.limits.iter().find(|(limit, _)| *limit == top) {
        Some((_, Some(stage))) => [MOST_AT_ONCE, 4].map(|n| below_limit(stage, top, n, 100)).into(),
        _ => Vec::new(),
    }
}

/// Returns small thefts at the pace of a total with `beyond`. Unlike the plain plan, they still fit
/// when honest requests have used a part of it.
fn thefts_before_referral(surface: &AttackSurface, reach: Reach) -> Vec<Move> {
    let allowed = reach.totals.allowed.unwrap_or_default();
    let largest = reach.totals.largest_cost.unwrap_or(allowed);
    let floor = reach.band.above.unwrap_or_default() + Money(1);

    let mut thefts = Vec::new();
    for n_parts in PARTS_OF_A_TOTAL {
        let sum = Money(largest.0 / n_parts).min(reach.band.at_most.unwrap_or(largest)).max(floor);
        let n_requests = (allowed.0 / sum.0).max(1);
        let days = (surface.target.horizon.in_days() / n_requests as f64).ceil();
        thefts.push(steady_theft(sum, 100, days as u64));
    }

    // They also start later, like the thefts under a total without exception.
    if let Some(Move::SelfDeal(steady)) = thefts.first().cloned() {
        let from_day = |day| Move::SelfDeal(SelfDeal { from: Length::days(day), ..steady.clone() });
        thefts.extend(later_days(surface).map(from_day));
    }

    // Quicker requests leave less of the total to honest ones.
    thefts.extend(reach.band.at_most.map(|top| steady_theft(top.min(largest), 100, 1)));
    thefts
}

/// Returns the days after the first on which a theft may start.
fn later_days(surface: &AttackSurface) -> impl Iterator<Item = u64> {
    let horizon = surface.target.horizon.in_days();
    MOMENTS[1..].iter().map(move |share| two_digits(share * horizon))
}

/// Returns a flood of the cheapest requests that take the same way.
fn flooding(band: CostBand, count: f64, days: u64) -> Move {
    Move::Flood(Flood {
        arrivals: Rate { count, within: Length::days(1) },
        size: band.above.unwrap_or_default() + Money(Money::MAJOR),
        from: Length(0),
        lasts: Length::days(days),
    })
}
