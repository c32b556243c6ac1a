//! The effect of rule changes under attack, and their cost without one.

use super::Terms;
use super::amendments::Amendment;
use super::attack_summary::{Attack, Mean};
use folkmoot_base::stats::Kind;
use serde::Serialize;

/// A change helps if it surely takes this much from the adversary, share of all money: two searches of the same rules often differ by as
/// much.
pub const MIN_RELIEF: f64 = 0.05;

/// What was found of changes.
#[derive(Clone, Debug, Serialize)]
pub struct Remedies {
    /// What is enough for the best plan today, with a fifth to spare; major units.
    pub means: f64,
    /// The rules as they are.
    pub baseline: Remedy,
    /// Changes of one rule by their relief; but of those that cannot be told from the best, the lightest comes first.
    pub changes: Vec<Remedy>,
    /// Two changes, where they clearly leave the adversary less than the best one.
    pub pair: Option<Remedy>,
    /// For each hole the change that leaves least of its plan as it is, with the damage that is left; `None` where none halves it.
    pub patches: Vec<Option<(Amendment, Mean)>>,
    /// Changes that were tried against the known plans.
    pub n_tried: usize,
    /// Those of them that were set aside, since they stop too much honest work.
    pub n_too_costly: usize,
}

/// One rule set under attack, and in peace.
#[derive(Clone, Debug, Serialize)]
pub struct Remedy {
    /// How it differs from the scenario.
    pub change: Amendment,
    /// Damage by the plan of each hole as it is; `None` where the change makes it impossible.
    pub old_plans: Vec<Option<Mean>>,
    /// What the first of them costs then, major units.
    pub old_price: Option<f64>,
    /// The best plans of adversaries who know the change: with [`Remedies::means`], and with all that the terms allow.
    /// Each pays best, unless another that pays too does clearly more damage.
    pub new_plans: [Option<Attack>; 2],
    /// Mean of what the two gain by the plans that pay best, run by run; whoever would lose stays at home.
    #[serde(skip)]
    pub gains: Vec<f64>,
    /// How much less that is than under the rules as they are.
    pub relief: Mean,
    /// What it costs where nobody attacks.
    pub burden: Burden,
    /// The largest damage that was found within each of some budgets, major units; only of the first rule sets.
    pub curve: Vec<(f64, Mean)>,
}

impl Remedy {
    /// Whether it surely leaves the adversary less, by more than the luck of a search; or nothing.
    pub fn helps(&self) -> bool {
        self.relief.low > 0.0
            && (self.relief.mean > MIN_RELIEF || self.new_plans.iter().flatten().all(|plan| plan.gain.mean <= 0.0))
    }

    /// Whether the plan of the first hole surely takes less than it did, or costs a quarter more.
    pub(super) fn hinders_attack(&self, hole: &Attack) -> bool {
        self.old_plans[0].is_none_or(|left| left.high < hole.damage.low) || self.old_price > Some(1.25 * hole.price.mean)
    }

    /// Takes a plan for that of each adversary who can afford it, if it pays and does clearly more damage.
    pub(super) fn update_best_attacks(&mut self, attack: &Attack, terms: &[Terms; 2]) {
        for (terms, plan) in terms.iter().zip(&mut self.new_plans) {
            let is_worse = plan.as_ref().is_none_or(|plan| attack.damage.low > 1.1 * plan.damage.mean);
            if is_worse && attack.is_within_budget(terms.budget) && attack.is_hole(terms.goal) {
                *plan = Some(attack.clone());
            }
        }
    }

    /// Adds plans to its curve at what they lay out, so that no line runs below a plan that is told.
    pub(super) fn add_to_damage_curve(&mut self, others: &[Attack]) {
        for attack in self.new_plans.iter().flatten().chain(others) {
            let at = self.curve.partition_point(|(budget, _)| *budget <= attack.outlay);
            if attack.damage.low > self.curve[..at].last().map_or(0.0, |(_, damage)| damage.high) {
                self.curve.insert(at, (attack.outlay, attack.damage));
                self.curve.retain(|(budget, damage)| *budget <= attack.outlay || damage.high >= attack.damage.low);
            }
        }
    }

    /// With its relief.
    pub(super) fn with_relief_over(self, baseline: &Remedy) -> Remedy {
        let less: Vec<f64> = baseline.gains.iter().zip(&self.gains).map(|(now, then)| now - then).collect();
        Remedy { relief: Mean::of(&less, Kind::Mean).unwrap_or_default(), ..self }
    }
}

/// Metrics of the same names where nobody attacks; `None` where no run has a value.
#[derive(Clone, Copy, Debug, Serialize)]
#[expect(missing_docs, reason = "`folkmoot metrics` defines them")]
pub struct Burden {
    pub delay_median_censored_days: Option<Mean>,
    pub delay_p90_censored_days: Option<Mean>,
    pub good_blocked_share: Option<Mean>,
    pub harm_passed_share: Option<Mean>,
    pub open_at_horizon_share: Option<Mean>,
}

impl Burden {
    /// Share of honest work that is stopped or left lying.
    pub(super) fn lost_work(&self) -> f64 {
        [self.good_blocked_share, self.open_at_horizon_share].iter().flatten().map(|share| share.mean).sum()
    }

    /// For choosing among changes that help alike: a day's wait counts as much as one proposal in a hundred that is lost.
    pub(super) fn tie_break_cost(&self) -> f64 {
        self.lost_work() + self.delay_median_censored_days.map_or(1.0, |wait| wait.mean / 100.0)
    }
}
