//! The answers of `stress` as cards, for the workbench that supervises it.

use super::screen::ranked;
use super::text::{Renderer, plan_text};
use crate::cli::supervisor;
use crate::stress::{Amendment, Attack, Remedies, Remedy, Vulnerabilities};
use crate::text::capital;
use serde_json::{Value, json};

impl Renderer<'_> {
    pub(super) fn report_attack_cards(&self, found: &Vulnerabilities, remedies: Option<&Remedies>) {
        let card = |attack: &Attack| {
            let title = capital(&format!("{} can {}", attack.ring, self.describe_outcome(attack)));
            json!({ "title": title, "text": capital(&plan_text(attack)), "plan": attack.adversary.inline() })
        };
        let attacks = ranked(found, remedies, self.terms.goal);
        supervisor::report_cards("attacks", Value::from_iter(attacks.into_iter().map(card)));
    }

    /// Reports the remedies that help, the recommended one first, in the words of the screen.
    pub(super) fn report_remedy_cards(&self, remedies: &Remedies, worst: &Attack) {
        let packages = remedies.triple.iter().chain(&remedies.pair);
        let best_first = packages.chain(remedies.changes.iter().filter(|it| it.helps()));
        let text = |it: &Remedy| {
            let effect = self.describe_effect(it, remedies.means, worst);
            format!("{effect} {}", self.describe_price(it, &remedies.baseline))
        };
        report_change_cards(best_first.map(|it| (&it.change, text(it))));
    }
}

/// Reports changes, each with what it achieves.
pub(super) fn report_change_cards<'c>(changes: impl IntoIterator<Item = (&'c Amendment, String)>) {
    let card = |(change, text): (&Amendment, String)| json!({ "title": capital(&change.words), "text": text, "edits": change.edits });
    supervisor::report_cards("changes", Value::from_iter(changes.into_iter().map(card)));
}
