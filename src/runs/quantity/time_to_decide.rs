//! What reports call the time to a decision. It is a wait only if it counts `preparation`: the
//! steps alone take a fraction of what real requests wait.

use folkmoot_engine::control::flows::asks_for_money;
use folkmoot_engine::scenario::{Pays, Scenario};

/// What a figure of the time to a decision covers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TimeToDecide {
    /// The steps of the route alone.
    #[default]
    Steps,
    /// The steps and the preparation.
    Wait,
    /// The steps, and the preparation of only some requests or rule sets.
    Mixed,
}

impl TimeToDecide {
    /// Returns what the figure of some kinds of decision covers under all rule sets that have them.
    pub fn of_kinds<'k>(sets: &[&Scenario], kinds: impl IntoIterator<Item = &'k str>) -> Self {
        let mut prepared = Vec::new();
        for name in kinds {
            let having = sets.iter().filter(|set| set.kinds.iter().any(|kind| kind.name == name));
            prepared.extend(having.map(|set| TimeToDecide::is_prepared(set, name)));
        }
        match [true, false].map(|is_prepared| prepared.contains(&is_prepared)) {
            [true, false] => TimeToDecide::Wait,
            [true, true] => TimeToDecide::Mixed,
            [false, _] => TimeToDecide::Steps,
        }
    }

    /// Returns what the mean over all requests covers.
    pub fn of(scenario: &Scenario) -> TimeToDecide {
        let is_by_money = asks_for_money(scenario);
        let requests = scenario.sources.iter().filter(|it| !it.is_attack() && !it.is_motion);
        let weighing = requests.filter(|it| !is_by_money || it.pays != Pays::Nothing);
        Self::of_kinds(&[scenario], weighing.map(|it| scenario.kinds[it.kind.idx()].name.as_str()))
    }

    /// Returns what the mean over the rows in the scope of a report covers.
    pub fn of_scope(scenario: &Scenario) -> TimeToDecide {
        let Some(scope) = &scenario.scope else { return Self::of(scenario) };
        Self::of_kinds(&[scenario], scope.counted_rows().iter().map(|(_, row)| row.kind.as_str()))
    }

    pub(crate) fn is_prepared(scenario: &Scenario, kind: &str) -> bool {
        scenario.kinds.iter().any(|it| it.name == kind && it.mean_preparation() > 0.0)
    }

    /// Returns the words for a wait, for the steps, or for a mixture.
    pub fn choose<T>(self, of_wait: T, of_steps: T, of_mixture: T) -> T {
        match self {
            TimeToDecide::Wait => of_wait,
            TimeToDecide::Steps => of_steps,
            TimeToDecide::Mixed => of_mixture,
        }
    }

    /// Returns the noun, to follow "the" and to precede "for".
    pub fn noun(self) -> &'static str {
        self.choose("wait", "time that the steps take", "time to decide")
    }

    /// Returns the name of the mean over all requests, to follow "the".
    pub fn name(self) -> &'static str {
        self.choose("wait for a decision", self.noun(), self.noun())
    }

    /// Returns the heading of a mean.
    pub fn heading(self) -> &'static str {
        self.choose("Average wait", "Time that the steps take", "Time to decide")
    }

    /// Returns the question that a mean answers.
    pub fn question(self) -> &'static str {
        self.choose(
            "How long does a request wait?",
            "How long do the steps take?",
            "How long does deciding take?",
        )
    }
}
