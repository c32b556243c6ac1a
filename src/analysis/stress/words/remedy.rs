//! What a remedy achieves, leaves and costs, in words.

use super::summary::leading;
use super::{Wording, row_label};
use crate::power::authority_text::{Authority, ShownTable};
use crate::stress::lines::bound::Allowance;
use crate::stress::lines::largest;
use crate::stress::lines::rings::MAX_RING;
use crate::stress::obstruction_checks::MAX_OBSTRUCTORS;
use crate::stress::rows::{attack_of, worst};
use crate::stress::{Amendment, Attack, Remedies, Remedy, Row, Vulnerabilities};
use folkmoot_base::format::{count_of, whole_percent};
use folkmoot_base::math::sqrt;
use folkmoot_base::text::{capital, count};
use folkmoot_base::units::Money;
use folkmoot_engine::metrics::id;
use folkmoot_runs::quantity::quoted;

/// A remedy is said to stop a row's honest requests if the share that fails rises by at least this
/// much.
const MIN_RISE_IN_FAILURES: f64 = 0.02;
const MAX_STOPPED_ROWS: usize = 3;

pub(super) const NO_DRAWBACK: &str = "No large drawback showed in honest runs.";

impl Wording<'_> {
    /// Says in one sentence what the recommended remedy achieves.
    pub(super) fn describe_best_remedy(
        &self,
        found: &Vulnerabilities,
        remedies: &Remedies,
    ) -> String {
        let Some(best) = remedies.recommended() else {
            let advice = advise_no_change(remedies);
            return format!(
                "{}.",
                advice.unwrap_or("No change that was tried helps at a bearable cost")
            );
        };

        let fall = self.describe_fall(found, best);
        match best.change.parts()[..] {
            [_] => format!("With the change below, {fall}."),
            _ => format!("With the two changes below, {fall}."),
        }
    }

    /// Returns the heading above a remedy. One that lowers no large theft is shown, but not
    /// recommended.
    pub(super) fn heading_of_remedy(&self, remedies: Option<&Remedies>) -> &'static str {
        match remedies.and_then(Remedies::recommended) {
            None => remedies.and_then(advise_no_change).unwrap_or("No remedy was found"),
            Some(it) if self.terms.has_lines() && !it.has_gain() => {
                "The best change that was tried helps little"
            }
            Some(_) => "Recommended",
        }
    }

    /// Says what a remedy leaves to each number of thieves. A report without lines names the
    /// leading attack, or else the worst that the remedy halves.
    pub(super) fn describe_fall(&self, found: &Vulnerabilities, remedy: &Remedy) -> String {
        if self.terms.has_lines() {
            return self.describe_sums_with(remedy);
        }

        let left = |today: &Attack| attack_of(&remedy.rows, today.row);
        let is_halved = |today: &&Attack| left(today).is_none_or(|it| 2.0 * it.loss <= today.loss);
        let halved = found.holes.iter().filter(is_halved).max_by(|a, b| a.loss.total_cmp(&b.loss));
        let Some(today) = leading(found).filter(is_halved).or(halved) else {
            return "no loss is halved".to_owned();
        };

        let then = left(today).map_or("nothing".to_owned(), |it| self.loss(it));
        let who = if today.row == Row::Stranger { "a stranger" } else { row_label(today.row) };
        format!("the damage by {who} falls from {} to {then}", self.loss(today))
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
            if remedies.has_no_weakness {
                text = self.describe_what_it_takes(found);
            }
            let halt = describe_halt(&remedies.baseline, None);
            return [text]
                .into_iter()
                .chain(describe_other_changes(remedies))
                .chain(halt)
                .collect();
        };

        let cost = [Some(describe_drawbacks(best)), describe_halt(&remedies.baseline, Some(best))];
        let paragraphs = [
            self.describe_slowing(found, best),
            self.describe_what_is_left(best),
            Some(cost.into_iter().flatten().collect::<Vec<_>>().join(" ")),
        ];
        paragraphs.into_iter().flatten().chain(describe_other_changes(remedies)).collect()
    }

    /// Says how many members it takes to pay themselves, or else the most that was taken.
    fn describe_what_it_takes(&self, found: &Vulnerabilities) -> String {
        let Some(ring) = found.rings.all.first() else {
            let most = largest(found.lines.iter());
            return format!("The largest theft that was found is {}.", self.sum_or_nothing(most));
        };

        let bound = if ring.payers.is_proven { "" } else { "at most " };
        let members = count_of(ring.n_members(), "member");
        let mut text =
            format!("Paying themselves takes {bound}{members}{}", ring.describe_condition());
        if let Allowance::Total(sum @ Money(1..)) = found.rings.allowance_of(MAX_RING) {
            text += &format!(
                ", and the limits allow no twelve members more than {}",
                self.fmt_money(sum)
            );
        }
        text + "."
    }

    /// Names the largest loss that remains, in a report without lines.
    pub(super) fn describe_what_is_left(&self, remedy: &Remedy) -> Option<String> {
        if self.terms.has_lines() {
            return None;
        }

        let attack = worst(&remedy.rows)?;
        Some(format!("Even then, {} {}.", attack.ring, self.describe_damage(attack)))
    }
}

/// Returns the advice for rules without a weakness; `None` for others.
fn advise_no_change(remedies: &Remedies) -> Option<&'static str> {
    remedies.has_no_weakness.then_some(match remedies.sanction {
        Some(_) => "No change is recommended for the approvals",
        None => "No change is recommended",
    })
}

/// Names the changes that were set aside, and the runner-up.
pub(super) fn describe_other_changes(remedies: &Remedies) -> Vec<String> {
    let changes = [
        ("Set aside, because in the runs it costs too much honest work", &remedies.too_costly),
        ("Set aside, because in the runs some thieves then take more", &remedies.backfires),
        ("The next best remedy", &remedies.runner_up),
        ("Free until a theft is found, and so worth adding", &remedies.sanction),
    ];
    let sentence = |(opening, change): (&str, &Option<Amendment>)| {
        Some(format!("{opening}: {}.", change.as_ref()?.words))
    };
    changes.into_iter().filter_map(sentence).collect()
}

/// Says what a remedy costs honest work. It claims no gain: a signer who refuses the rent also
/// saves money.
pub(super) fn describe_drawbacks(remedy: &Remedy) -> String {
    let mut drawbacks = Vec::new();
    for StoppedRequests { row, fate, shares } in remedy.authority.iter().flat_map(stopped_requests)
    {
        let [old, new] = shares.map(whole_percent);
        drawbacks
            .push(format!("{new} of the requests under {} {fate} (today {old})", quoted(&row)));
    }
    for finding in super::largest_drawbacks(&remedy.findings) {
        let mut finding = finding.clone();
        if finding.quantity.id == id::FOLLOWED_VALUE_PER_MONTH {
            finding.quantity.label = "the value of what gets done".into();
        }
        drawbacks.push(finding.clause());
    }

    if drawbacks.is_empty() {
        return NO_DRAWBACK.to_owned();
    }
    format!("If everybody is honest, {}.", drawbacks.join("; "))
}

pub(super) const UNPAID: &str = "go unpaid";

/// The honest requests of one row that fail in one way.
pub(super) struct StoppedRequests {
    pub row: String,
    /// What becomes of them: `go unpaid` or `are not approved`.
    pub fate: &'static str,
    /// Their share, today and with a remedy.
    pub shares: [f64; 2],
}

/// Returns the rows in which a remedy leaves clearly more honest requests unpaid or unapproved.
pub(super) fn stopped_requests(authority: &Authority) -> Vec<StoppedRequests> {
    let mut stopped = Vec::new();
    for (row, figures) in authority.table.rows.iter().zip(&authority.figures) {
        let [Some(now), Some(then)] = figures[..] else { continue };
        let unpaid = [now, then].map(|it| it.no_money_share.unwrap_or(0.0));
        let refused =
            [now, then].map(|it| it.rejected_share.unwrap_or(0.0) + it.lapsed_share.unwrap_or(0.0));

        for ([before, after], fate) in [(unpaid, UNPAID), (refused, "are not approved")] {
            let error = sqrt((before + after) / then.n_requests.max(1) as f64);
            if after - before >= MIN_RISE_IN_FAILURES.max(2.0 * error) {
                stopped.push(StoppedRequests { row: row.label(), fate, shares: [before, after] });
            }
        }
    }

    let rise = |it: &StoppedRequests| it.shares[1] - it.shares[0];
    stopped.sort_by(|one, other| rise(other).total_cmp(&rise(one)));
    stopped.truncate(MAX_STOPPED_ROWS);
    stopped
}

/// Says how few members could halt the work today, and with a remedy; `None` if it takes many.
pub(super) fn describe_halt(today: &Remedy, remedy: Option<&Remedy>) -> Option<String> {
    if [today].into_iter().chain(remedy).all(|it| it.fewest_to_halt.is_none()) {
        return None;
    }

    let who = |rules: &Remedy| match &rules.fewest_to_halt {
        Some(found) => found.who.clone(),
        None => format!("no {} members", count(MAX_OBSTRUCTORS)),
    };
    let n_members = |rules: &Remedy| rules.fewest_to_halt.as_ref().map(|it| it.n_members);

    Some(capital(&match remedy {
        None => format!("today, {} could halt the work.", who(today)),
        Some(then) if n_members(then) == n_members(today) => {
            format!("as today, {} could halt the work.", who(then))
        }
        Some(then) => {
            format!("{} could then halt the work; today, {} could.", who(then), who(today))
        }
    }))
}
