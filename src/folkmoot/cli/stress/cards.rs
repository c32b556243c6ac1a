//! The answers of `stress` as cards, for the workbench that supervises it.

use super::text::{Renderer, plan_text};
use crate::cli::supervisor;
use crate::stress::{Amendment, Attack, Vulnerabilities};
use crate::text::capital;
use serde_json::{Value, json};

impl Renderer<'_> {
    pub(super) fn report_attack_cards(&self, found: &Vulnerabilities) {
        let card = |attack: &Attack| {
            let title = capital(&format!("{} can {}", attack.who, self.describe_outcome(attack)));
            json!({ "title": title, "text": capital(&plan_text(attack)), "plan": attack.adversary.inline() })
        };
        supervisor::report_cards("attacks", Value::from_iter(found.holes.iter().map(card)));
    }

    /// Takes each change with the best plans of both adversaries against it, and the budget of the
    /// limited one.
    pub(super) fn report_change_cards<'c>(
        &self,
        changes: impl Iterator<Item = (&'c Amendment, &'c [Option<Attack>; 2])>,
        means: f64,
        worst: &Attack,
    ) {
        let card = |(change, plans): (&Amendment, _)| {
            let text = self.describe_new_plans(plans, means, worst) + ".";
            json!({ "title": capital(&change.words), "text": text, "edits": change.edits })
        };
        supervisor::report_cards("changes", Value::from_iter(changes.map(card)));
    }
}
