//! The opening of a report on money. It keeps two sums apart: a ring "can take" what the rules
//! allow, and "takes" what the simulation gives it.

use super::Wording;
use super::lines::leading_line;
use crate::stress::lines::bound::Bound;
use crate::stress::lines::largest;
use crate::stress::rows::MIN_RISE;
use crate::stress::{Remedy, TheftBasis, TheftLine, Vulnerabilities};
use folkmoot_base::format::{distinct, list};
use folkmoot_base::text::capital;
use folkmoot_base::units::Money;
use folkmoot_explain::limit_words::period as period_in_words;
use folkmoot_runs::quantity::duration_words;

/// The most members who can pay alone that the opening names.
const MAX_NAMED: usize = 2;

impl Wording<'_> {
    /// Says what the smallest ring can take and takes; and then who takes most.
    pub(super) fn answer_from_lines(&self, found: &Vulnerabilities) -> Vec<String> {
        let rings = smallest_rings(found);
        let mut sentences = Vec::new();
        for line in opening_lines(found) {
            if rings.iter().any(|it| std::ptr::eq(*it, line)) {
                sentences.push(self.describe_both_sums(found, line));
            } else if line.basis == TheftBasis::Silence && line.n_members == rings[0].n_members {
                let ring = &line.rings[0];
                let bound = self.describe_bound(&ring.bound, found.at_stake);
                let claim =
                    format!("{} can take {bound}{}.", line.people, ring.describe_condition());
                sentences.push(capital(&claim) + &self.describe_simulated_sum(line));
            } else {
                sentences.push(format!("In the simulation, {}.", self.describe_line(line)));
            }
        }

        let uncounted: Vec<String> =
            found.rings.uncounted.iter().map(|it| self.scenario.called(it)).collect();
        if !uncounted.is_empty() {
            let kinds = list(&uncounted);
            sentences.push(format!(
                "Seats do not tell who can pay ({kinds}), so that was only simulated."
            ));
        } else if rings.first().is_some_and(|ring| ring.n_members > 1) {
            // The first entry is the title of the plot, and this alone would read as an all-clear.
            let has_stranger = found.lines.iter().any(|line| line.basis == TheftBasis::Stranger);
            let who = if has_stranger { "No member" } else { "Nobody" };
            sentences[0].insert_str(0, &format!("{who} can pay alone. "));
        }
        sentences
    }

    fn describe_both_sums(&self, found: &Vulnerabilities, line: &TheftLine) -> String {
        let alone = if line.is_alone() { ", alone," } else { "" };
        let mut text =
            format!("{}{alone} can take {}.", line.people, self.describe_reach(found, line));
        if self.scenario.changes.iter().any(|change| !change.edits.is_empty()) {
            text.insert_str(0, "under the first rules, ");
        }

        capital(&text) + &self.describe_simulated_sum(line)
    }

    /// Returns the sentence on the simulated sum that follows a bound, with a leading space; empty
    /// if the ring was not simulated.
    fn describe_simulated_sum(&self, line: &TheftLine) -> String {
        let Some(attack) = &line.attack else { return String::new() };
        let who = if line.n_members == 1 { "that member takes" } else { "they take" };
        let sum = self.describe_sum(attack, line.ceiling());

        // The bound covers all the rows that the ring controls, and the sum may come from one.
        let is_one_of_several = line.rings.len() == 1 && line.limits_allow != line.bound;
        let rows = if is_one_of_several { format!(" ({})", line.requests) } else { String::new() };
        format!(" With the assumed vigilance, {who} {sum}{rows}.")
    }

    /// Says what the rules allow the people of a line, and for how much of it they need silence.
    fn describe_reach(&self, found: &Vulnerabilities, line: &TheftLine) -> String {
        let ring = &line.rings[0];
        let own = self.describe_bound(&ring.bound, found.at_stake) + ring.describe_condition();
        let unaided =
            found.lines.iter().find(|it| it.basis == TheftBasis::Rules && it.people == line.people);

        match unaided.map(|it| &it.rings[0].bound) {
            Some(bound) if ring.needs_silence() => {
                let against_all = self.describe_bound(bound, found.at_stake);
                if bound.largest_request.is_some() {
                    format!("{against_all}, or in larger ones{}", ring.describe_condition())
                } else if bound.reaches_all
                    || bound.allowed().is_some() && bound.allowed() == ring.bound.allowed()
                {
                    against_all
                } else {
                    format!("{against_all}; or {own}")
                }
            }
            _ => own,
        }
    }

    /// Words what the rules allow a ring: `all the money`, or `€5 000 in each calendar month
    /// (€120 000 over two years)`.
    fn describe_bound(&self, bound: &Bound, at_stake: f64) -> String {
        if bound.reaches_all {
            let mut text = "all the money".to_owned();
            if self.scenario.organisation.treasury.reserve.is_some()
                && self.scenario.kinds.iter().all(|kind| !kind.uses_reserve)
            {
                text += " above the reserve";
            }
            if let Some(cost) = bound.largest_request {
                text += &format!(", given time, in requests of up to {}", self.fmt_money(cost));
            }
            return text;
        }

        let mut parts = Vec::new();
        for period in distinct(bound.totals.iter().map(|total| total.period)) {
            let same = bound.totals.iter().filter(|total| total.period == period);
            let sum = Money(same.map(|total| total.amount.0).fold(0, u64::saturating_add));
            let when = period.map_or("in all".to_owned(), period_in_words);
            parts.push(format!("{} {when}", self.fmt_money(sum)));
        }
        if bound.has_refilled_wallet {
            parts.push("all that is put into their wallet".to_owned());
        }

        match bound.allowed() {
            Some(sum) if bound.totals.iter().any(|total| total.n_periods > 1) => {
                format!(
                    "{} ({} over {})",
                    list(&parts),
                    self.up_to_all(sum, at_stake),
                    self.horizon()
                )
            }
            _ => list(&parts),
        }
    }

    fn up_to_all(&self, sum: Money, at_stake: f64) -> String {
        if sum.major() < at_stake { self.fmt_money(sum) } else { "all the money".to_owned() }
    }

    pub(super) fn horizon(&self) -> String {
        duration_words(self.scenario.clock.days(self.scenario.horizon))
    }

    /// Says what the totals of a remedy still allow a ring; `None` if it adds no total.
    pub(super) fn describe_slowing(
        &self,
        found: &Vulnerabilities,
        remedy: &Remedy,
    ) -> Option<String> {
        let today: Vec<_> = found.rings.all.iter().flat_map(|ring| &ring.totals.all).collect();
        let is_new = |bound: &&Bound| bound.totals.iter().any(|total| !today.contains(&total));

        let bounds = remedy.lines.iter().flat_map(|line| &line.rings).map(|ring| &ring.bound);
        let most = bounds.filter(is_new).filter_map(Bound::allowed).max()?;
        let excess = if most.major() > found.at_stake { ", more than all the money" } else { "" };
        Some(format!(
            "A spending limit only slows a theft: over {} it still allows {}{excess}.",
            self.horizon(),
            self.fmt_money(most)
        ))
    }
}

/// Returns the best line of each who can pay alone, or else that of the smallest ring.
fn smallest_rings(found: &Vulnerabilities) -> Vec<&TheftLine> {
    let mut lines: Vec<&TheftLine> = found.lines.iter().filter(|it| !it.rings.is_empty()).collect();
    let fewest = lines.iter().map(|line| line.n_members).min();
    let has_sole_payer = lines.iter().any(|line| line.is_alone());
    lines.retain(|line| Some(line.n_members) == fewest && line.is_alone() == has_sole_payer);
    lines.sort_by(|one, other| other.taken_from_others().total_cmp(&one.taken_from_others()));

    let mut named: Vec<&TheftLine> = Vec::new();
    for line in lines {
        if named.iter().all(|it| it.people != line.people) {
            named.push(line);
        }
    }
    named.truncate(if has_sole_payer { MAX_NAMED } else { 1 });
    named
}

/// Returns the lines that the opening names: the smallest rings, and those that take clearly more.
pub(super) fn opening_lines(found: &Vulnerabilities) -> Vec<&TheftLine> {
    let plain =
        found.lines.iter().filter(|it| !matches!(it.basis, TheftBasis::Search | TheftBasis::Own));

    let mut lines = smallest_rings(found);
    for line in leading_line(found).into_iter().chain(largest(plain)) {
        if lines.iter().all(|it| line.taken_from_others() > MIN_RISE * it.taken_from_others()) {
            lines.push(line);
        }
    }
    lines
}
