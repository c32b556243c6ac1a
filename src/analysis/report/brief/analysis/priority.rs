//! What the readers of a brief care about, in order. The order decides which difference between
//! rule sets counts first.

use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::did_you_mean;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::quantity::criterion::Criterion;
use serde::Serialize;
use std::path::Path;

/// A concern by which rule sets are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Priority {
    /// How evenly power is shared.
    Power,
    /// How much good work gets done.
    Delivery,
    /// Whether the organisation keeps its money and its funders, and lasts.
    Safety,
    /// How long decisions take.
    Speed,
}

impl Priority {
    /// Returns the priority's name in `--priority`.
    pub fn name(self) -> &'static str {
        match self {
            Priority::Power => "power",
            Priority::Delivery => "delivery",
            Priority::Safety => "safety",
            Priority::Speed => "speed",
        }
    }

    /// Returns the priority's criteria, in the order in which they apply.
    pub fn rows(self) -> &'static [Criterion] {
        match self {
            Priority::Power => &[Criterion::Power, Criterion::Autonomy, Criterion::Shortfall],
            // A rule set that leaves requests undecided or unpaid rejects few, so those come before
            // the rejections.
            Priority::Delivery => &[
                Criterion::Work,
                Criterion::Open,
                Criterion::Unpaid,
                Criterion::StoppedByMoney,
                Criterion::Harmful,
            ],
            Priority::Safety => {
                &[Criterion::Failed, Criterion::RunsOut, Criterion::Taken, Criterion::Left]
            }
            // The median counts only for the kind of decision that is amended.
            Priority::Speed => &[Criterion::WaitByMoney, Criterion::Wait],
        }
    }

    /// Returns the criteria that are reported under this priority, but are not among its deciding
    /// `rows`.
    pub fn further_rows(self) -> &'static [Criterion] {
        match self {
            Priority::Power => &[Criterion::Blockers, Criterion::Dependence],
            Priority::Delivery => &[Criterion::Quorum, Criterion::Stopped, Criterion::Value],
            Priority::Safety => &[Criterion::Paid],
            Priority::Speed => &[Criterion::Long, Criterion::WaitInRun],
        }
    }

    /// Returns the priority under which `row` is reported.
    pub fn of(row: Criterion) -> Priority {
        let has_row = |priority: &Priority| {
            priority.rows().contains(&row) || priority.further_rows().contains(&row)
        };
        Priorities::default().iter().find(has_row).expect("every criterion has a priority")
    }
}

/// All four priorities, the most important first. The default is power, delivery, safety, speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Priorities([Priority; 4]);

impl Default for Priorities {
    fn default() -> Self {
        Priorities([Priority::Power, Priority::Delivery, Priority::Safety, Priority::Speed])
    }
}

impl Priorities {
    /// Reads a list such as `safety,speed`. Priorities that it omits follow in the default order.
    ///
    /// # Errors
    /// If a word is unknown or repeated.
    pub fn parse(list: &str) -> Result<Priorities, Error> {
        let all = Priorities::default();
        let refuse = |found: String, expected: &str, hint: &str| {
            refusal(Path::new("--priority"), found, expected, hint)
        };

        let mut named = Vec::new();
        for word in list.split(',').map(str::trim) {
            let Some(priority) = all.iter().find(|priority| priority.name() == word) else {
                let near = did_you_mean(word, &all.0.map(Priority::name));
                let hint = near
                    .as_deref()
                    .unwrap_or("separate them with commas, as in `--priority safety,speed`");
                let found =
                    if word.is_empty() { "nothing".to_owned() } else { format!("`{word}`") };
                return Err(refuse(found, "`power`, `delivery`, `safety` or `speed`", hint));
            };
            if named.contains(&priority) {
                let hint =
                    "remove one of the two; priorities that you omit follow in the default order";
                return Err(refuse(format!("`{word}` twice"), "each priority at most once", hint));
            }
            named.push(priority);
        }

        Ok(named.into_iter().rev().fold(all, Priorities::with_first))
    }

    /// Returns the order with `first` moved to the front.
    #[must_use]
    pub fn with_first(mut self, first: Priority) -> Priorities {
        self.0.stable_sort_by_key(|priority| *priority != first);
        self
    }

    /// Returns the priorities in order.
    pub fn iter(self) -> impl Iterator<Item = Priority> {
        self.0.into_iter()
    }

    /// Returns all criteria in the order in which they apply.
    pub fn rows(self) -> impl Iterator<Item = Criterion> {
        self.iter().flat_map(|priority| priority.rows().iter().copied())
    }

    /// Returns the 23 other orders of the priorities. Orders that begin like this one come first.
    pub fn others(self) -> impl Iterator<Item = Priorities> {
        (1..24).map(move |number: usize| {
            let mut left = self.0.to_vec();
            Priorities([number / 6, number / 2 % 3, number % 2, 0].map(|at| left.remove(at)))
        })
    }

    /// Returns the names in order, with `separator` between them.
    pub fn join(self, separator: &str) -> String {
        self.0.map(Priority::name).join(separator)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn omitted_priorities_follow_in_the_default_order() {
        let order = |list: &str| Priorities::parse(list).expect("a valid list").join(",");
        assert_eq!(order("speed"), "speed,power,delivery,safety");
        assert_eq!(order("speed, delivery"), "speed,delivery,power,safety");
        assert_eq!(order("safety,speed,delivery,power"), "safety,speed,delivery,power");
    }

    #[test]
    fn every_order_is_tried_once() {
        let own = Priorities::default();
        assert_eq!(
            own.others().chain([own]).map(|order| order.join(",")).collect::<BTreeSet<_>>().len(),
            24
        );
    }
}
