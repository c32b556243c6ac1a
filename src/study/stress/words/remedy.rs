//! What a remedy achieves, leaves and costs, in words.

use super::summary::leading;
use super::{Wording, describe_price, row_label};
use crate::comparison::authority::{Authority, ShownTable};
use crate::stress::obstruction_checks::MAX_OBSTRUCTORS;
use crate::stress::rows::{attack_of, worst};
use crate::stress::{Amendment, Attack, Remedies, Remedy, Row, Vulnerabilities};
use folkmoot_base::format::count_of;
use folkmoot_base::text::{capital, count};

impl Wording<'_> {
    /// Says in one sentence what the recommended remedy achieves.
    pub(super) fn describe_best_remedy(
        &self,
        found: &Vulnerabilities,
        remedies: &Remedies,
    ) -> String {
        let Some(best) = remedies.recommended() else {
            return "No change that was tried halves any of this.".to_owned();
        };

        let fall = self.describe_fall(found, best);
        match best.change.parts()[..] {
            [change] => format!("If {change}, {fall}."),
            _ => format!("With the two changes below, {fall}."),
        }
    }

    /// Says what a remedy leaves of the leading attack, or else of the worst that it halves.
    pub(super) fn describe_fall(&self, found: &Vulnerabilities, remedy: &Remedy) -> String {
        let left = |today: &Attack| attack_of(&remedy.rows, today.row);
        let is_halved = |today: &&Attack| left(today).is_none_or(|it| 2.0 * it.loss <= today.loss);
        let halved = found.holes.iter().filter(is_halved).max_by(|a, b| a.loss.total_cmp(&b.loss));
        let Some(today) = leading(found).filter(is_halved).or(halved) else {
            return "no loss is halved".to_owned();
        };

        let then = left(today).map_or("nothing".to_owned(), |it| self.loss(it));
        let who = if today.row == Row::Stranger { "a stranger" } else { row_label(today.row) };
        format!("the loss to {who} falls from {} to {then}", self.loss(today))
    }

    /// Returns the rows of the table of who decides what whose way a remedy changes.
    pub(super) fn changed_rows(&self, remedy: &Remedy) -> ShownTable {
        let rules =
            [&Amendment::default(), &remedy.change].map(|it| it.apply_to_scenario(self.scenario));
        let [Some(now), Some(then)] = rules else { return ShownTable::default() };

        let mut rows = Authority::of_rules(&[&now.scenario, &then.scenario]).shown(usize::MAX).rows;
        rows.retain(|row| row.lines.len() > 1);
        ShownTable { rows, ..ShownTable::default() }
    }

    /// Says what the recommended remedy leaves and costs, and names the runner-up.
    pub(super) fn assess(&self, found: &Vulnerabilities, remedies: &Remedies) -> Vec<String> {
        let Some(best) = remedies.recommended() else {
            let mut text = format!("Tried: {}.", count_of(remedies.n_tried, "change"));
            let n_left_out = remedies.n_too_costly + remedies.n_obstructable;
            if n_left_out > 0 {
                text += &format!(
                    " Of those, {n_left_out} would help, but stop too much honest work or let one member halt it."
                );
            }
            return vec![format!("{text} {}", describe_halt(&remedies.baseline, None))];
        };

        let mut others = remedies.changes.iter();
        let runner_up = others.find(|it| !best.change.parts().contains(&it.change.words.as_str()));
        let runner_up = runner_up.map(|it| self.describe_runner_up(found, it));
        let paragraphs = [
            self.describe_what_is_left(best),
            Some(describe_price(&best.findings)),
            Some(describe_halt(&remedies.baseline, Some(best))),
            runner_up,
        ];
        paragraphs.into_iter().flatten().collect()
    }

    fn describe_runner_up(&self, found: &Vulnerabilities, remedy: &Remedy) -> String {
        let left = worst(&remedy.rows)
            .map(|it| format!("; {} can then {}", it.ring, self.describe_damage(it)));
        let fall = self.describe_fall(found, remedy);
        format!("Runner-up: if {}, {fall}{}.", remedy.change.words, left.unwrap_or_default())
    }

    /// Names the author of the largest loss that remains.
    pub(super) fn describe_what_is_left(&self, remedy: &Remedy) -> Option<String> {
        let attack = worst(&remedy.rows)?;
        Some(format!(
            "Then {} can still {}: {}.",
            attack.ring,
            self.describe_damage(attack),
            attack.name
        ))
    }
}

/// Says how few members could halt the work today, and with a remedy.
fn describe_halt(today: &Remedy, remedy: Option<&Remedy>) -> String {
    let who = |rules: &Remedy| match &rules.fewest_to_halt {
        Some(found) => found.who.clone(),
        None => format!("no {} members who were tried", count(MAX_OBSTRUCTORS)),
    };
    let n_members = |rules: &Remedy| rules.fewest_to_halt.as_ref().map(|it| it.n_members);

    capital(&match remedy {
        None => format!("{} could halt the work.", who(today)),
        Some(then) if n_members(then) == n_members(today) => {
            format!("as today, {} could halt the work.", who(then))
        }
        Some(then) => {
            format!("{} could then halt the work; today, {} could.", who(then), who(today))
        }
    })
}
