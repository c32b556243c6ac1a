//! Scales an attack plan's parameters by factors and rounds them to two digits, so that plans read
//! as if written by hand.

use super::Plan;
use crate::amendments::two_digits;
use folkmoot_base::units::{DAY_MS, Money, Ratio, Ticks};
use folkmoot_base::written::Length;
use folkmoot_engine::scenario::Scenario;
use folkmoot_engine::world::Ledger;
use folkmoot_scenario_file::attack::{Move, SearchParameter, self_deal::SelfDeal};

/// The most decoy proposals per day. A larger flood makes a run many times as slow.
const MAX_DECOYS_PER_DAY: f64 = 5.0;

/// Scales the parameters of plans within the money and the time of a scenario.
#[derive(Clone, Copy)]
pub(crate) struct Scaler {
    /// All money of the organisation, which no sum in a plan exceeds.
    pub funds: Money,
    /// Lengths are multiples of this, milliseconds: a day, unless ticks do not divide it or the run
    /// is short.
    time_step_ms: u64,
    /// The horizon, in multiples of `time_step_ms`.
    n_horizon_steps: u64,
    tick_ms: u64,
}

impl Scaler {
    pub(crate) fn of(scenario: &Scenario, ledger: Ledger) -> Scaler {
        let tick = scenario.clock.tick_ms;
        let horizon = tick.saturating_mul(scenario.horizon.0.into());
        let time_step_ms =
            if DAY_MS.is_multiple_of(tick) && horizon >= 7 * DAY_MS { DAY_MS } else { tick };
        Scaler {
            funds: ledger.funds,
            time_step_ms,
            n_horizon_steps: (horizon / time_step_ms).max(1),
            tick_ms: tick,
        }
    }

    /// Returns the first moment from this one on that rounding leaves as it is, or the last of the
    /// run.
    pub(crate) fn moment_from(&self, start: Ticks) -> Length {
        let steps = self.tick_ms.saturating_mul(start.0.into()).div_ceil(self.time_step_ms);
        let unit = 10_u64.pow(steps.max(10).ilog10() - 1);
        Length(self.time_step_ms * steps.next_multiple_of(unit).min(self.n_horizon_steps - 1))
    }

    pub(crate) fn n_parameters(plan: &Plan) -> usize {
        plan.plan.clone().iter_mut().map(|step| step.dials().len()).sum()
    }

    /// Counts the starting times in a plan that are later than the start of the run.
    pub(crate) fn n_delays(plan: &Plan) -> usize {
        let is_late = |parameter: &SearchParameter| matches!(parameter, SearchParameter::Moment(moment) if moment.0 > 0);
        plan.plan.clone().iter_mut().flat_map(|step| step.dials()).filter(is_late).count()
    }

    /// Returns the plan with each parameter multiplied by `factor(index)`, rounded and clamped.
    pub(crate) fn scaled(&self, plan: &Plan, factor: impl Fn(usize) -> f64) -> Plan {
        let mut scaled = plan.clone();
        scaled
            .plan
            .iter_mut()
            .flat_map(|step| step.dials())
            .enumerate()
            .for_each(|(at, parameter)| self.scale(parameter, factor(at)));
        // What is asked for is the quotient of two shares here. It stays as it is when less of it
        // is kept, and is never more than there is: the best plans lie along that edge, and steps
        // in one share fall off it.
        for pair in scaled.plan.iter_mut().zip(&plan.plan) {
            if let (
                Move::SelfDeal(SelfDeal { share_of_pool: Some(share), diverted, .. }),
                Move::SelfDeal(old),
            ) = pair
            {
                let factor = diverted.value() / old.diverted.value().max(share.value());
                self.scale(SearchParameter::Share(share), factor);
            }
        }
        scaled
    }

    fn scale(&self, parameter: SearchParameter, factor: f64) {
        let scaled =
            |number: u64, most: u64| two_digits(number as f64 * factor).clamp(1, most.max(1));

        match parameter {
            SearchParameter::Share(share) => {
                *share =
                    Ratio::new(scaled(share.floor_of(10_000), 10_000), 10_000).unwrap_or(*share)
            }
            SearchParameter::Sum(sum) => sum.0 = scaled(sum.0, self.funds.0),
            SearchParameter::Votes(votes) => votes.0 = scaled(votes.0, u64::MAX / 4),
            SearchParameter::Count(count, most) => {
                *count = u32::try_from(scaled((*count).into(), most.into())).unwrap_or(most)
            }
            SearchParameter::Period(length) => {
                length.0 =
                    self.time_step_ms * scaled(length.0 / self.time_step_ms, self.n_horizon_steps)
            }
            // No factor leads away from the start, or back to it, so large ones do.
            SearchParameter::Moment(moment) => {
                let steps = match moment.0 / self.time_step_ms {
                    0 if factor > 2.4 => self.n_horizon_steps / 3,
                    steps if steps == 0 || factor < 0.42 => 0,
                    steps => scaled(steps, self.n_horizon_steps - 1),
                };
                *moment = Length(self.time_step_ms * steps);
            }
            SearchParameter::Rate(rate) => {
                rate.count = (two_digits(100.0 * rate.per_day() * factor).max(1) as f64 / 100.0)
                    .min(MAX_DECOYS_PER_DAY);
                rate.within = Length::days(1);
            }
        }
    }
}
