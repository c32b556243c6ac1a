//! The data for plots of power and throughput, of one rule set or of several side by side.

use folkmoot_base::stats::Summary;
use folkmoot_engine::metrics::{GroupBalance, PowerBalance, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::folder::MeanEstimate;
use std::collections::BTreeMap;

/// What the runs of one rule set say of its power balance and throughput.
#[derive(Clone, Debug, PartialEq)]
pub struct RuleSetSummary {
    /// The name of the rule set, for readers.
    pub name: String,
    /// The power of each group.
    pub power: PowerBalance,
    /// The metrics that have a value, by id.
    pub metrics: BTreeMap<String, MeanEstimate>,
}

impl RuleSetSummary {
    /// The id of the wait metric that plots show, followed by its fallbacks for older folders.
    pub(crate) const WAITS: [&str; 3] =
        [folkmoot_engine::metrics::REQUEST_WAIT, id::WAIT_BY_MONEY_DAYS, Self::WAIT];

    /// The most rule sets that fit in one plot.
    pub const MAX_PER_PLOT: usize = 16;
    /// The id of the metric for power balance.
    pub const BALANCE: &str = id::FORMAL_POWER_TOP;
    /// The id of the metric for throughput that every result folder has.
    pub const THROUGHPUT: &str = id::DELIVERED_VALUE_PER_MONTH;
    /// The ids of the metrics of work, the preferred one first. Older folders have only the last.
    pub const WORK: [&str; 2] = [id::FOLLOWED_VALUE_PER_MONTH, Self::THROUGHPUT];
    /// The id of the metric for the typical wait.
    pub const WAIT: &str = id::DELAY_MEDIAN_DAYS;

    /// Summarises a scenario from the metrics of its runs.
    pub fn new(
        name: &str,
        scenario: &Scenario,
        metrics: BTreeMap<String, impl Into<MeanEstimate>>,
    ) -> RuleSetSummary {
        let metrics: BTreeMap<String, MeanEstimate> =
            metrics.into_iter().map(|(id, mean)| (id, mean.into())).collect();
        let power = PowerBalance::new(scenario, |id| metrics.get(id).map(|summary| summary.mean));
        RuleSetSummary { name: name.to_owned(), power, metrics }
    }

    /// Summarises a point of a sweep, whose groups are known only by their metrics; `names` holds
    /// their names for readers.
    pub fn of_setting(
        name: &str,
        names: &BTreeMap<String, String>,
        metrics: BTreeMap<String, Summary>,
    ) -> RuleSetSummary {
        let group = |(id, summary): (&String, &Summary)| {
            let group = id.strip_prefix("formal_power_").filter(|_| id != Self::BALANCE)?;
            Some(GroupBalance {
                group: group.to_owned(),
                name: names.get(group).cloned().unwrap_or_else(|| group.replace('_', " ")),
                members: 0,
                money_given: None,
                formal_power: Some(summary.mean),
                decisions_swung: None,
                dependence: None,
                influence: None,
                indirect_power: metrics
                    .get(&format!("indirect_power_{group}"))
                    .map(|summary| summary.mean),
                veto_share: metrics.get(&format!("veto_share_{group}")).map(|summary| summary.mean),
            })
        };

        let top_member = metrics.get(Self::BALANCE).map(|summary| summary.mean);
        let power = PowerBalance {
            has_no_requests: false,
            groups: metrics.iter().filter_map(group).collect(),
            top_member,
            funder_dependence: None,
            is_about_spending: false,
            horizon_days: None,
        };
        let metrics = metrics.into_iter().map(|(id, summary)| (id, summary.into())).collect();
        RuleSetSummary { name: name.to_owned(), power, metrics }
    }

    /// Returns whether the plots of rule sets use a metric.
    pub fn uses(id: &str) -> bool {
        let families = [
            "formal_power_",
            "indirect_power_",
            "veto_share_",
            "influence_",
            "swung_share_",
            "money_share_",
            "dependency_",
            "decisive_share_",
        ];
        [id::FUNDER_DEPENDENCE, id::FUNDER_SHORTFALL].contains(&id)
            || Self::WORK.contains(&id)
            || Self::WAITS.contains(&id)
            || families.iter().any(|family| id.starts_with(family))
    }

    /// Returns the mean of a metric, if it has a value.
    pub fn mean(&self, id: &str) -> Option<f64> {
        self.metrics.get(id).map(|summary| summary.mean)
    }
}
