//! Who gains and who loses by a change of the rules, which tells who would sign it.

use super::{Finding, Findings};
use folkmoot_base::format::whole_percent;
use folkmoot_engine::metrics::benefit_id;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::blocs::describe_groups;

/// Returns the ids of the benefit of each group that all of these scenarios have.
pub fn benefit_metrics(scenarios: &[&Scenario]) -> Vec<String> {
    let names = scenarios[0].groups.iter().map(|group| &group.name);
    let is_shared = |name: &&String| {
        scenarios.iter().all(|it| it.groups.iter().any(|group| group.name == **name))
    };
    names.filter(is_shared).map(|name| benefit_id(name)).collect()
}

impl Findings {
    /// Names the groups whose benefit rises under the second rule set, and the groups whose benefit
    /// falls; `None` if no change counts, or if there is only one group.
    pub fn describe_beneficiaries(&self, scenario: &Scenario) -> Option<String> {
        // Benefits are shares of the useful work.
        if self.iter().any(super::Finding::is_end_effect) {
            return None;
        }

        let change = |group: usize| {
            let counts = |it: &&Finding| it.is_significant && it.size() > 1.0;
            let paired = self.get(&benefit_id(&scenario.groups[group].name)).filter(counts)?.paired;
            Some((group, paired.difference / paired.a.abs()))
        };
        let changes: Vec<_> = (0..scenario.groups.len()).filter_map(change).collect();
        let side = |sign: f64| {
            let (groups, sizes): (Vec<usize>, Vec<f64>) = changes
                .iter()
                .map(|(group, by)| (*group, sign * by))
                .filter(|it| it.1 > 0.0)
                .unzip();
            let least = sizes.iter().copied().fold(f64::MAX, f64::min);
            let most = sizes.iter().copied().fold(0.0, f64::max);
            let size = match [least, most].map(whole_percent) {
                // A benefit near zero is no base for a percentage.
                _ if groups.is_empty() || most > 1.0 => String::new(),
                [least, most] if least == most => format!(" ({most})"),
                [least, most] => format!(" ({} to {most})", least.trim_end_matches(" %")),
            };
            describe_groups(scenario, &groups) + &size
        };
        (!changes.is_empty() && scenario.groups.len() > 1).then(|| {
            format!(
                "Who gains from the work, as assumed: {}. Who loses: {}.",
                side(1.0),
                side(-1.0)
            )
        })
    }
}
