//! What a remedy achieves, leaves and costs, in words, where it was chosen by simulation.

use super::summary::leading;
use super::{Wording, row_label};
use crate::grid::Grid;
use crate::power::authority_text::Authority;
use crate::stress::obstruction_checks::MAX_OBSTRUCTORS;
use crate::stress::rows::{attack_of, worst};
use crate::stress::{Amendment, Attack, Remedies, Remedy, Row, Vulnerabilities};
use folkmoot_base::format::{count_of, whole_percent};
use folkmoot_base::math::sqrt;
use folkmoot_base::text::{capital, count};
use folkmoot_engine::metrics::id;

/// A remedy is said to stop a row's honest requests if the share that fails rises by at least this
/// much.
const MIN_RISE_IN_FAILURES: f64 = 0.02;
const MAX_STOPPED_ROWS: usize = 3;

const NO_DRAWBACK: &str = "No large drawback showed in honest runs.";

impl Wording<'_> {
    /// Says in one sentence what the recommended remedy achieves.
    pub(super) fn describe_best_remedy(
        &self,
        found: &Vulnerabilities,
        remedies: &Remedies,
    ) -> String {
        match remedies.recommended() {
            Some(best) => format!("With the change below, {}.", self.describe_fall(found, best)),
            None => "No change that was tried helps at a bearable cost.".to_owned(),
        }
    }

    /// Says what a remedy leaves to the leading attack, or else to the worst that it halves.
    pub(super) fn describe_fall(&self, found: &Vulnerabilities, remedy: &Remedy) -> String {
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

    /// Returns the steps that a remedy changes, if it changes any.
    pub(super) fn changed_steps(&self, remedy: &Remedy) -> Option<Grid> {
        let rules =
            [&Amendment::default(), &remedy.change].map(|it| it.apply_to_scenario(self.scenario));
        let [Some(now), Some(then)] = rules else { return None };

        let grid = Authority::of_rules(&[&now.scenario, &then.scenario])
            .grid_of_changed_steps("What does the recommendation change?");
        (!grid.lines.is_empty()).then_some(grid)
    }

    /// Says what the recommended remedy leaves and costs, or why there is none.
    pub(super) fn assess(&self, remedies: &Remedies) -> Vec<String> {
        let Some(best) = remedies.recommended() else {
            let mut text = format!("Tried: {}.", count_of(remedies.n_tried, "change"));
            let n_left_out = remedies.n_too_costly + remedies.n_obstructable;
            if n_left_out > 0 {
                text += &format!(
                    " Of those, {n_left_out} would help, but stop too much honest work or let one member halt it."
                );
            }
            return [text].into_iter().chain(describe_halt(&remedies.baseline, None)).collect();
        };

        let cost = [Some(describe_drawbacks(best)), describe_halt(&remedies.baseline, Some(best))];
        let cost = cost.into_iter().flatten().collect::<Vec<_>>().join(" ");
        self.describe_what_is_left(best).into_iter().chain([cost]).collect()
    }

    /// Names the largest loss that remains under a remedy.
    pub(super) fn describe_what_is_left(&self, remedy: &Remedy) -> Option<String> {
        let attack = worst(&remedy.rows)?;
        Some(format!("Even then, {} {}.", attack.ring, self.describe_damage(attack)))
    }
}

/// Says what a remedy costs honest work. It claims no gain: a signer who refuses the rent also
/// saves money.
pub(super) fn describe_drawbacks(remedy: &Remedy) -> String {
    let mut drawbacks = Vec::new();
    for StoppedRequests { row, fate, shares } in remedy.authority.iter().flat_map(stopped_requests)
    {
        let [old, new] = shares.map(whole_percent);
        drawbacks.push(format!("{new} of the {row} {fate} (before, {old})"));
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

/// The honest requests of one row that fail in one way.
struct StoppedRequests {
    row: String,
    /// What becomes of them: `go unpaid` or `are not approved`.
    fate: &'static str,
    /// Their share, today and with a remedy.
    shares: [f64; 2],
}

/// Returns the rows in which a remedy leaves clearly more honest requests unpaid or unapproved.
fn stopped_requests(authority: &Authority) -> Vec<StoppedRequests> {
    let mut stopped = Vec::new();
    for (row, figures) in authority.table.rows.iter().zip(&authority.figures) {
        let [Some(now), Some(then)] = figures[..] else { continue };
        let unpaid = [now, then].map(|it| it.no_money_share.unwrap_or(0.0));
        let refused =
            [now, then].map(|it| it.rejected_share.unwrap_or(0.0) + it.lapsed_share.unwrap_or(0.0));

        for ([before, after], fate) in [(unpaid, "go unpaid"), (refused, "are not approved")] {
            let error = sqrt((before + after) / then.n_requests.max(1) as f64);
            if after - before >= MIN_RISE_IN_FAILURES.max(2.0 * error) {
                stopped.push(StoppedRequests {
                    row: row.requests(),
                    fate,
                    shares: [before, after],
                });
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
        None => format!("as written, {} could halt the work.", who(today)),
        Some(then) if n_members(then) == n_members(today) => {
            format!("as before, {} could halt the work.", who(then))
        }
        Some(then) => {
            format!("{} could then halt the work; before, {} could.", who(then), who(today))
        }
    }))
}
