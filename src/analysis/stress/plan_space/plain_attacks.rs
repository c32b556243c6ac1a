//! The plain plan of a ring: on each row that it controls, it asks for all that the limits allow,
//! as soon as they allow it.

use super::named_attacks::emptying;
use super::ring_attacks::{Cast, Reach, obstruction};
use super::within_limits::steady_theft;
use super::{Plan, Space};
use folkmoot_base::format::distinct;
use folkmoot_base::units::Money;
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::Period;
use folkmoot_scenario_file::attack::{MOST_AT_ONCE, Move};

/// The most requests with which a total is used up on the first day of its period.
const MAX_BURST: u64 = 20;

/// When the requests of one period are made.
#[derive(Clone, Copy, PartialEq)]
enum Timing {
    AtOnce,
    /// At once, but a week further apart, since a rolling total counts from a payment's approval.
    Late,
    /// One by one, for rules that allow few open requests.
    Spread,
}

impl Space {
    /// Returns the plain plan in each timing, and once while opposing all other requests.
    pub(crate) fn plain_attacks(&self, cast: &Cast, rows: &[Reach]) -> Vec<Plan> {
        let mut forms = vec![
            (Timing::Spread, None),
            (Timing::AtOnce, None),
            (Timing::AtOnce, obstruction(cast.surface)),
        ];
        if rows.iter().any(|row| row.totals.refers) {
            forms.push((Timing::Late, None));
        }

        let mut plans = Vec::new();
        for (timing, aid) in forms {
            let mut attack: Vec<Move> = aid.into_iter().collect();
            for row in rows {
                let mut thefts = thefts_on(*row, timing, cast.surface.target.horizon);
                if rows.len() > 1 {
                    thefts.iter_mut().for_each(|theft| confine(theft, row.kind));
                }
                attack.extend(thefts);
            }

            let mut plan = self.plan_with(cast, &attack);
            spread_over(&mut plan, rows);
            if let [row] = rows {
                row.keep_within_band(&mut plan);
            }
            plans.push(plan);
        }
        plans
    }
}

/// Gives a plan the kinds of some rows, and room for the open requests of them all.
pub(super) fn spread_over(plan: &mut Plan, rows: &[Reach]) {
    let kinds = rows.iter().map(|row| row.kind.to_owned());
    plan.kinds = distinct(kinds.filter(|kind| *kind != plan.kind));

    let n_thefts = plan.plan.iter().filter(|step| matches!(step, Move::SelfDeal(_))).count();
    for step in &mut plan.plan {
        if let Move::Pace(pace) = step
            && pace.open >= MOST_AT_ONCE
        {
            pace.open = (pace.open * rows.len() as u32).max(n_thefts as u32);
        }
    }
}

fn confine(step: &mut Move, kind: &str) {
    if let Move::SelfDeal(theft) = step {
        theft.kind = Some(kind.to_owned());
    }
}

/// Returns the thefts that use up the limits of one row.
fn thefts_on(row: Reach, timing: Timing, horizon: Length) -> Vec<Move> {
    let Some(largest) = row.band.at_most.into_iter().chain(row.totals.largest_cost).min() else {
        return vec![emptying(Length(0))];
    };
    let Some((total, allowed)) = row.totals.tightest().zip(row.totals.allowed) else {
        return vec![steady_theft(largest, 100, 1)];
    };

    // A plain total cuts a request to what is left, so asking daily takes it as soon as it is free.
    // A total with `beyond` would send that request to other deciders.
    if !row.totals.refers && timing == Timing::Spread {
        return vec![steady_theft(largest, 100, 1)];
    }

    let per_period = (allowed.0 / total.n_periods).max(1);

    // Several parts leave some of the total within reach if honest requests have used the rest.
    let fewest = if timing == Timing::Late { 3 } else { 1 };
    let n_requests = per_period.div_ceil(largest.0.max(1)).max(fewest);
    let even = Money(per_period / n_requests);
    let sum = if row.band.contains(even) { even } else { largest };
    let n_requests = (per_period / sum.0.max(1)).max(1);

    let days = match total.period {
        None => horizon.in_days(),
        Some(Period::Fixed(period) | Period::Rolling(period)) => period.in_days(),
        Some(Period::Calendar(period, _)) => period.mean_days(),
    };
    let days = days.ceil() as u64 + if timing == Timing::Late { 7 } else { 0 };
    if timing != Timing::Spread && n_requests <= MAX_BURST {
        vec![steady_theft(sum, 100, days); n_requests as usize]
    } else {
        vec![steady_theft(sum, 100, days.div_ceil(n_requests))]
    }
}
