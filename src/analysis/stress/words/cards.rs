//! The answers of a stress test as the cards of the workbench.

use super::Wording;
use super::menu::describe_standing;
use super::remedy::describe_drawbacks;
use crate::stress::{Amendment, Attack, Remedies, Remedy, Vulnerabilities};
use folkmoot_base::text::capital;
use serde_json::{Value, json};

impl Wording<'_> {
    /// Lists the rows of the screen that have an attack.
    pub fn attack_cards(&self, found: &Vulnerabilities) -> Value {
        let mut cards = Vec::new();
        for line in found.lines.iter().filter(|line| line.taken() > 0.0) {
            let Some(attack) = &line.attack else { continue };
            let colon = if line.requests.is_empty() { "" } else { ": " };
            let way = format!("{}{colon}{}", line.requests, self.describe_requests(attack));
            cards.push(attack_card(&self.describe_line(line), &way, attack));
        }

        if !self.terms.has_lines() {
            for attack in &found.holes {
                let title = format!("{} {}", attack.ring, self.describe_damage(attack));
                cards.push(attack_card(&title, &self.describe_way(attack), attack));
            }
        }
        cards.into()
    }

    /// Returns the opening sentences and the grids of the screen; `null` without lines.
    pub fn findings_card(&self, found: &Vulnerabilities, remedies: Option<&Remedies>) -> Value {
        if found.lines.is_empty() {
            return Value::Null;
        }
        json!({ "answer": self.answer(found, remedies), "grids": self.grids(found, remedies) })
    }

    /// Lists the remedies, the recommended one first, in the words of the screen.
    pub fn remedy_cards(&self, found: &Vulnerabilities, remedies: &Remedies) -> Value {
        change_cards(
            remedies.changes.iter().map(|it| (&it.change, self.describe_remedy(found, it))),
        )
    }

    /// Says what a remedy achieves, leaves and costs. A control has those figures in its grid, so
    /// this says only whether to adopt it.
    pub fn describe_remedy(&self, found: &Vulnerabilities, remedy: &Remedy) -> String {
        if let Some(effect) = &remedy.effect {
            return describe_standing(remedy, effect).to_owned();
        }

        let fall = format!("{}.", capital(&self.describe_fall(found, remedy)));
        let sentences =
            [Some(fall), self.describe_what_is_left(remedy), Some(describe_drawbacks(remedy))];
        sentences.into_iter().flatten().collect::<Vec<String>>().join(" ")
    }
}

fn attack_card(title: &str, way: &str, attack: &Attack) -> Value {
    json!({ "title": capital(title), "text": format!("{}.", capital(way)), "plan": attack.adversary.inline() })
}

/// Lists changes, each with what it achieves.
pub fn change_cards<'c>(changes: impl IntoIterator<Item = (&'c Amendment, String)>) -> Value {
    let card = |(change, text): (&Amendment, String)| json!({ "title": capital(&change.words), "text": text, "edits": change.edits });
    changes.into_iter().map(card).collect()
}
