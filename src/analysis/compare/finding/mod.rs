//! A difference between two rule sets, ranked and worded once for every reader.
//!
//! ```text
//!   runs --> Paired --> Finding --> Findings, ranked --> terminal | brief | meeting view | plots | Python
//! ```
//!
//! Front ends choose how many findings to show, and lay them out. They compute nothing.

mod beneficiaries;
mod list;
mod remark;
mod words;

use crate::power::authority_text::MeanOf;
pub use beneficiaries::benefit_metrics;
use folkmoot_base::units::share_of;
use folkmoot_engine::metrics::id;
use folkmoot_engine::metrics::report_scope::{RowSum, ScopeMetric};
use folkmoot_runs::quantity::STANDSTILL;
pub use folkmoot_runs::quantity::{
    Quantity, Role, Scale, Theme, attack_clause, attack_notice, headline_metrics, loss_metric,
    quoted, scope_metrics,
};
pub use list::Findings;
pub use remark::Remark;
use serde::{Serialize, Serializer};
use serde_json::json;

use crate::compare::robustness::{Robustness, Threshold, Verdict};
use crate::compare::{LEVEL, NoCredit, bounds};
use folkmoot_base::stats::{Interval, Paired};
use folkmoot_engine::scenario::Scenario;

/// The id of the metric for the cost of audits.
pub const AUDIT_FEES: &str = id::CONTROL_COST;

/// The difference in one quantity between two rule sets, with its significance, credit and verdict.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The quantity that is compared.
    pub quantity: Quantity,
    /// Both levels, and the second less the first.
    pub paired: Paired,
    /// The useful work that is shown as 100; `None` where an index would mislead.
    pub base: Option<f64>,
    /// The largest difference that is too small to count.
    pub threshold: f64,
    /// Whether the difference passes the test of significance.
    pub is_significant: bool,
    /// Why the rule set that leads is not called better.
    pub no_credit: Option<NoCredit>,
    /// Whether other assumptions were tried.
    pub is_checked: bool,
    /// The verdict across other assumptions; `None` if none were tried, or if too few of them give
    /// a value.
    pub robustness: Option<Robustness>,
    /// The attack in the runs, as a clause to follow "if"; `None` if everybody is honest.
    pub attack: Option<String>,
}

impl Finding {
    /// Returns the finding on a metric of these scenarios under the stated assumptions alone.
    ///
    /// * `paid_in`: the organisation's money, which sets the threshold for sums of money.
    pub fn new(id: &str, scenarios: &[&Scenario], paired: Paired, paid_in: f64) -> Finding {
        let quantity = Quantity::of(id, scenarios[0]);
        let (low, high) = bounds(&paired);
        // Runs that all differ by the same have no interval, and a few of them prove nothing.
        let is_proven = paired.interval.is_some() || paired.p.is_some_and(|p| p <= 1.0 - LEVEL);
        Finding {
            threshold: Threshold::of(id, quantity.unit, paid_in).at([paired.a, paired.b]),
            quantity,
            paired,
            base: paired.percentage_base(),
            is_significant: is_proven && (low > 0.0 || high < 0.0),
            no_credit: None,
            is_checked: false,
            robustness: None,
            attack: attack_clause(scenarios),
        }
    }

    /// Turns a finding on `survived` into its complement, the chance of a standstill, which reports
    /// show. Other findings stay as they are.
    #[must_use]
    pub fn for_readers(self, scenario: &Scenario) -> Finding {
        let Paired { a, b, .. } = self.paired;
        match self.quantity.id.as_str() {
            id::SURVIVED => Finding {
                quantity: Quantity::of(STANDSTILL, scenario),
                ..self.negated([1.0 - a, 1.0 - b])
            },
            _ => self,
        }
    }

    /// Fits a finding to the scope of its rule sets, if they have one. Findings on the scope
    /// replace findings on all requests, and the refusals of a single row get the levels that the
    /// table shows.
    ///
    /// * `mean`: the mean of a metric on each side.
    #[must_use]
    pub fn within_scope(mut self, scenarios: [&Scenario; 2], mean: MeanOf) -> Finding {
        let [Some(scope), Some(_)] = scenarios.map(|it| it.scope.as_deref()) else { return self };
        if self.quantity.is_replaced_by_scope() {
            self.quantity.role = Role::Other;
        }

        if self.quantity.id != id::SCOPE_REFUSED_SHARE {
            return self;
        }
        let ratio = [RowSum::Refused, RowSum::Decided];
        let [(row, _)] = scope.counted_rows()[..] else { return self };
        let level = |side: usize| {
            let [sum, n] = ratio.map(|sum| mean(side, &ScopeMetric::Row(row, sum).id()));
            share_of(sum?, n?)
        };
        if let (Some(a), Some(b)) = (level(0), level(1)) {
            self.paired = Paired { a, b, ..self.paired };
        }
        self
    }

    fn negated(mut self, [a, b]: [f64; 2]) -> Finding {
        let interval =
            self.paired.interval.map(|it| Interval { low: -it.high, high: -it.low, ..it });
        self.paired = Paired { a, b, difference: -self.paired.difference, interval, ..self.paired };
        if let Some(found) = &mut self.robustness {
            (found.low, found.high) = (-found.high, -found.low);
            found.differences.iter_mut().for_each(|difference| *difference = -*difference);
        }
        self
    }

    /// Returns the verdict across other assumptions, if there is one.
    pub fn verdict(&self) -> Option<Verdict> {
        self.robustness.as_ref().map(|found| found.verdict)
    }

    /// Returns the size of the difference, in thresholds.
    pub fn size(&self) -> f64 {
        self.paired.difference.abs() / self.threshold.max(f64::MIN_POSITIVE)
    }

    /// Returns whether the difference is significant, above its threshold, and not explained by the
    /// day on which the run ends.
    pub fn counts(&self) -> bool {
        self.is_significant && self.size() > 1.0 && self.verdict() != Some(Verdict::TooSmall)
    }

    /// Returns whether the difference is due only to the day on which the run ends.
    pub(crate) fn is_end_effect(&self) -> bool {
        self.robustness.as_ref().is_some_and(|found| found.is_end_effect)
    }

    /// Returns whether the second rule set is ahead; `None` if no side is the better one.
    pub fn is_gain(&self) -> Option<bool> {
        self.quantity.is_more_better.map(|more| more == (self.paired.difference > 0.0))
    }

    /// Returns whether every run gives the same on both sides.
    pub fn is_identical(&self) -> bool {
        self.paired.difference.abs() <= 0.0 && self.paired.p.is_none_or(|p| p >= 1.0)
    }

    /// Returns whether the difference holds under other assumptions, follows from the rules, or has
    /// not been checked.
    pub fn may_hold(&self) -> bool {
        !self.is_checked || self.verdict() == Some(Verdict::Holds) || self.is_by_rule()
    }

    /// Returns whether one rule set gives teams an autonomy that the other does not give at all.
    /// Other assumptions then change only the size of the difference.
    fn is_by_rule(&self) -> bool {
        self.quantity.id == id::TEAM_AUTONOMY_SHARE
            && self.paired.a.min(self.paired.b) <= 0.0
            && self.verdict() == Some(Verdict::MayVanish)
    }

    /// Returns the finding's importance, from 0 to about 20, so that quantities of any unit can be
    /// ranked. This is the weighted difference in thresholds, where a threshold is at least a
    /// twentieth of the level.
    fn stake(&self) -> f64 {
        let level = self.paired.a.abs().max(self.paired.b.abs());
        let unit = self.threshold.max(level / 20.0).max(f64::MIN_POSITIVE);
        self.quantity.weight * self.paired.difference.abs() / unit
    }
}

impl Serialize for Finding {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Finding { quantity, paired, attack, .. } = self;
        let object = json!({
        "id": quantity.id, "metric": quantity.metric_id(), "label": quantity.label, "a": paired.a, "b": paired.b,
                    "levels": self.levels(), "remark": self.remark(), "attack": attack,
        });
        object.serialize(serializer)
    }
}

/// Only the findings that count are serialised.
impl Serialize for Findings {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer
            .collect_seq(self.iter().filter(|it| it.counts() && it.quantity.role != Role::Other))
    }
}
