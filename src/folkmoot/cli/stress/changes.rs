//! The table of all rule changes that `stress --all` proposes.

use super::text::{Renderer, paragraph};
use crate::cli::number_format::{aligned_table, header_row};
use crate::stress::words::{verb, with_interval};
use crate::stress::{Burden, Mean, Remedies, Remedy, Vulnerabilities};
use crate::text::capital;
use crate::units::Money;
use folkmoot_base::format::{percent, short, with_noun};

/// The rules as they are, then every change behind its letter.
pub(crate) fn lettered(remedies: &Remedies) -> impl Iterator<Item = (String, &Remedy)> + Clone {
    let changes = ('A'..)
        .map(String::from)
        .zip(remedies.changes.iter().chain(&remedies.pair).chain(&remedies.triple));
    std::iter::once(("now".to_owned(), &remedies.baseline)).chain(changes)
}

pub(crate) fn name(remedy: &Remedy) -> String {
    if remedy.change.edits.is_empty() {
        "Current rules".to_owned()
    } else {
        capital(&remedy.change.words)
    }
}

impl Renderer<'_> {
    pub(super) fn render_rule_changes(
        &self,
        holes: &Vulnerabilities,
        remedies: &Remedies,
    ) -> String {
        let share =
            |share: Option<Mean>| share.map_or_else(|| "-".to_owned(), |share| percent(share.mean));
        let row = |(letter, remedy): (String, &Remedy)| {
            let [modest, rich] = remedy.new_plans.each_ref().map(|new| match new {
                Some(new) if new.is_hole(self.terms.goal) => with_interval(new.damage, ""),
                _ => "nothing".to_owned(),
            });
            let Burden { wait_by_money_days, good_blocked_by_money_share, unfunded_share, .. } =
                remedy.burden;
            let kept = remedy.value_kept.map_or("-".to_owned(), percent);
            let costs = [
                days(wait_by_money_days),
                share(good_blocked_by_money_share),
                share(unfunded_share),
                kept,
            ];
            [[letter, share(remedy.old_plans[0]), modest, rich], costs].concat()
        };
        let [means, most] = [Some(remedies.means), self.terms.budget.map(Money::major)]
            .map(|sum| sum.map_or("any budget".to_owned(), |sum| self.words().approx(sum)));
        let mut text = format!(
            "\nWhat an adversary {}, and the price if everybody is honest:\n",
            verb(self.terms.goal)
        );
        let heads = [
            format!(
                ",attack 1,a plan that {0},a plan that {0},,good requests,left,useful",
                self.words().worthwhile()
            ),
            format!(",unchanged,with {means},with {most},wait,rejected,unpaid,work"),
        ];
        text += &aligned_table(
            heads.iter().map(|head| header_row(head)).chain(lettered(remedies).map(row)),
        );
        text += "\n";
        for (letter, remedy) in lettered(remedies).skip(1) {
            let doubt =
                if remedy.helps() { "" } else { " It does not clearly help against a new plan." };
            let price = self.words().describe_price(remedy, &remedies.baseline);
            text +=
                &paragraph(&format!("{}.{doubt} {price}", name(remedy)), &format!("{letter}  "));
        }
        let basis = format!(
            "Tried: {} single changes and {} packages. Left out: {} that stop or delay too much honest work, and {} that let one further \
             member halt it. Those listed leave the adversary the smallest gain. Gains within 5 % of the money count as equal; the change \
             that hinders honest work least then comes first.",
            remedies.n_tried,
            remedies.n_packages_tried,
            remedies.n_too_costly,
            remedies.n_obstructable
        );
        text + &paragraph(&basis, "") + &best_mitigations(holes, remedies)
    }
}

/// Lists the best change against each attack, if the adversary does not adapt.
fn best_mitigations(holes: &Vulnerabilities, remedies: &Remedies) -> String {
    let mut text =
        "\nThe best single change against each attack, if the adversary does not adapt:\n"
            .to_owned();
    for ((hole, patch), n) in holes.holes.iter().zip(&remedies.patches).zip(1..) {
        let words = match patch {
            Some((change, left)) => {
                format!(
                    "Damage falls from {} to {}. {}.",
                    percent(hole.damage.mean),
                    percent(left.mean),
                    capital(&change.words)
                )
            }
            None => "No acceptable single rule change was found that halves the damage.".to_owned(),
        };
        text += &paragraph(&words, &format!("attack {n}  "));
    }
    text
}

fn days(wait: Option<Mean>) -> String {
    wait.map_or_else(|| "unknown".to_owned(), |wait| with_noun(short(wait.mean), "day"))
}
