//! The plans that a search could not run.

use super::plan_evaluator::under_attack;
use folkmoot_engine::scenario::Scenario;
use serde::Serialize;

/// Plans of one sort that were left out of a search.
#[derive(Clone, Debug, Default, Serialize)]
#[non_exhaustive]
pub struct LeftOut {
    /// How often a plan was left out.
    pub count: u64,
    /// The first such plan as a scenario file, on which `folkmoot run` shows the reason.
    #[serde(skip)]
    pub example: Option<String>,
}

impl LeftOut {
    /// Counts a plan, which is given as `--set adversary=` takes it.
    pub(super) fn add(&mut self, rules: &Scenario, plan: &str) {
        self.count += 1;
        // The scenario may refuse the plan, so the plan is not set but written in front of it.
        let as_file =
            || Some(format!("adversary = {plan}\n{}", under_attack(rules, None)?.resolved));
        self.example = self.example.take().or_else(as_file);
    }
}
