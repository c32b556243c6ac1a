//! The answers of a stress test as the cards of the workbench.

use super::{Wording, plan_text, ranked};
use crate::stress::{Amendment, Attack, Remedies, Remedy, Vulnerabilities};
use folkmoot_base::text::capital;
use serde_json::{Value, json};

impl Wording<'_> {
    pub fn attack_cards(&self, found: &Vulnerabilities, remedies: Option<&Remedies>) -> Value {
        let card = |attack: &Attack| {
            let title = capital(&format!("{} can {}", attack.ring, self.describe_outcome(attack)));
            json!({ "title": title, "text": capital(&plan_text(attack)), "plan": attack.adversary.inline() })
        };
        ranked(found, remedies, self.terms.goal).into_iter().map(card).collect()
    }

    /// Lists the remedies that help, the recommended one first, in the words of the screen.
    pub fn remedy_cards(&self, found: &Vulnerabilities, remedies: &Remedies) -> Value {
        let worst = ranked(found, Some(remedies), self.terms.goal)[0];
        let packages = remedies.triple.iter().chain(&remedies.pair);
        let best_first = packages.chain(remedies.changes.iter().filter(|it| it.helps()));
        let text = |it: &Remedy| {
            let effect = self.describe_effect(it, remedies.means, worst);
            format!("{effect} {}", self.describe_price(it, &remedies.baseline))
        };
        change_cards(best_first.map(|it| (&it.change, text(it))))
    }
}

/// Lists changes, each with what it achieves.
pub fn change_cards<'c>(changes: impl IntoIterator<Item = (&'c Amendment, String)>) -> Value {
    let card = |(change, text): (&Amendment, String)| json!({ "title": capital(&change.words), "text": text, "edits": change.edits });
    changes.into_iter().map(card).collect()
}
