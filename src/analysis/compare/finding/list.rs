//! The findings on two rule sets, in the order of what is at stake.

use super::{Finding, Remark, Role, STANDSTILL};
use crate::compare::robustness::{FirstQuestion, Verdict};
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::id;

/// The loss of useful work, in thresholds, above which a finding is ranked before any gain. It
/// equals a fifth of the work.
const COLLAPSE_OF_WORK: f64 = 4.0;

/// The findings on two rule sets, the most important first.
#[derive(Clone, Debug, Default)]
pub struct Findings(Vec<Finding>);

impl Finding {
    /// Returns whether the finding may be quoted as a reason for or against a rule set.
    fn is_quotable(&self) -> bool {
        self.quantity.role == Role::Headline && self.counts() && self.no_credit.is_none()
    }

    /// Returns whether the second rule set works so much worse that nothing makes up for it.
    fn is_collapse(&self) -> bool {
        let is_grave = match self.quantity.id.as_str() {
            id::FOLLOWED_VALUE_PER_MONTH => self.size() > COLLAPSE_OF_WORK,
            id => [STANDSTILL, id::MISSED_QUORUM_SHARE].contains(&id),
        };
        is_grave && self.is_gain() == Some(false)
    }
}

impl FromIterator<Finding> for Findings {
    fn from_iter<I: IntoIterator<Item = Finding>>(all: I) -> Findings {
        let rank = |it: &Finding| {
            // A standstill that may vanish still matters more than a lesser change that holds.
            let is_grave = it.quantity.id == STANDSTILL
                && it.is_collapse()
                && it.verdict() != Some(Verdict::Depends);
            let doubts = [!it.counts(), it.no_credit.is_some(), !it.may_hold() && !is_grave];
            (!it.is_significant, it.quantity.role, doubts, !it.is_collapse())
        };
        let mut all = Vec::from_iter(all);
        all.stable_sort_by(|a, b| rank(a).cmp(&rank(b)).then(b.stake().total_cmp(&a.stake())));
        Findings(all)
    }
}

impl Findings {
    /// Returns the findings in order.
    pub fn iter(&self) -> std::slice::Iter<'_, Finding> {
        self.0.iter()
    }

    /// Returns the finding on the metric with this id.
    pub fn get(&self, id: &str) -> Option<&Finding> {
        self.iter().find(|it| it.quantity.id == id)
    }

    /// Returns the finding on the money stolen, if any is.
    pub fn theft(&self) -> Option<&Finding> {
        self.iter().find(|it| {
            it.quantity.is_theft()
                && it.quantity.role == Role::Headline
                && it.paired.a.max(it.paired.b) > 0.0
        })
    }

    /// Returns the findings that may be quoted as a reason for or against a rule set.
    pub fn quotable(&self) -> impl Iterator<Item = &Finding> {
        self.iter().filter(|it| it.is_quotable())
    }

    /// Returns the largest gain of the second rule set if `is_gain`, and otherwise its largest
    /// drawback.
    pub fn largest(&self, is_gain: bool) -> Option<&Finding> {
        self.quotable().find(|it| it.is_gain() == Some(is_gain))
    }

    /// Returns the assumption that would settle most of the headline findings, if somebody can find
    /// out its value.
    pub fn first_question(&self) -> Option<FirstQuestion> {
        let shown =
            self.iter().filter(|it| it.quantity.role == Role::Headline && !it.is_end_effect());
        let named =
            shown.filter_map(|it| Some((it.quantity.label.clone(), it.robustness.as_ref()?)));
        FirstQuestion::of(&named.collect::<Vec<_>>())
    }

    /// Lists the findings that count, by theme, each in a sentence, except those of
    /// `Role::Other`. With none to list, says that little changes or that no difference is
    /// reliable.
    pub fn list_differences(&self) -> String {
        let mut counting: Vec<&Finding> = self.iter().collect();
        counting.retain(|it| it.counts() && it.quantity.role != Role::Other);
        counting.stable_sort_by_key(|it| (it.quantity.theme, &it.quantity.id));

        let mut sentences = Vec::new();
        for finding in counting {
            let [now, then] = finding.levels();
            sentences.push(format!("{}: from {now} to {then}.", capital(&finding.quantity.label)));
        }
        if !sentences.is_empty() {
            sentences.join(" ")
        } else if self.iter().any(|it| {
            it.quantity.role != Role::Other && it.applicable_remark() == Some(Remark::EitherWay)
        }) {
            "No difference in the simulated results is reliable.".to_owned()
        } else {
            "Little or no change in the simulated results.".to_owned()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::stats::paired;
    use folkmoot_engine::scenario::{PRESETS, Scenario};

    const WAIT: &str = id::REQUEST_WAIT_DAYS;
    const WORK: &str = "followed_value_per_month";

    fn finding(&(id, before, after): &(&str, f64, f64)) -> Finding {
        let scenario = Scenario::parse("test", PRESETS[0].text).expect("it is shipped");
        let paired = paired(&[before; 30], &[after; 30], 0.95).expect("there are pairs");
        Finding::new(id, &[&scenario], paired, 1e6).for_readers(&scenario)
    }

    #[test]
    fn the_largest_stake_leads_unless_something_collapses() {
        for (other, first) in [
            ((WORK, 1.0, 0.9), WAIT),
            ((WORK, 1.0, 0.7), WORK),
            (("survived", 1.0, 0.0), STANDSTILL),
        ] {
            let findings: Findings = [other, (WAIT, 29.0, 4.0)].iter().map(finding).collect();
            assert_eq!(findings.0[0].quantity.id, first);
        }
    }
}
