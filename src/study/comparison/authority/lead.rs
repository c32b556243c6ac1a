//! The sentences that lead a comparison: which requests are concerned, how their waits change, and
//! where voting power moves. Each is a fixed form with slots for names and numbers.

use super::layout::{MIN_REQUESTS, count_in_words};
use super::{Authority, Segment, side_name};
use crate::comparison::Criterion;
use crate::quantity::rounded;
use folkmoot_base::format::{whole_percent, with_noun};
use folkmoot_model::scenario::Scenario;

impl Authority {
    /// Says for each changed row how its wait differs from that under the first rule set.
    pub fn describe_waits(&self) -> Vec<String> {
        let days = |wait: f64| with_noun(rounded(wait, 0), "day");
        let mut lines = Vec::new();

        for at in self.changed_rows() {
            let wait = |set: usize| {
                self.figures[at][set].filter(|it| it.n_requests >= MIN_REQUESTS)?.wait_days
            };
            for set in 1..self.n_sets() {
                let Some((before, after)) = wait(0).zip(wait(set)) else { continue };
                let change = if (after - before).abs() <= Criterion::Wait.threshold(0.0) {
                    format!("stays at about {}", days(before))
                } else {
                    let verb = if after < before { "falls" } else { "rises" };
                    format!("{verb} from {} to {}", days(before), rounded(after, 0))
                };

                let mut label = self.table.rows[at].label();
                if self.n_sets() > 2 {
                    label += &format!(" ({})", side_name(set, self.n_sets()));
                }
                lines.push(format!("{label}: the wait {change}."));
            }
        }
        lines
    }

    /// Says which requests the rule sets treat differently, and how many they are.
    pub fn describe_scope(&self) -> String {
        let changed = self.changed_rows();
        if changed.is_empty() {
            return "Every request would take the same way.".to_owned();
        }

        // A kind that only one rule set has counts under that one.
        let yearly = |set: usize| -> f64 {
            changed
                .iter()
                .filter_map(|at| self.figures[*at][set])
                .map(|it| it.requests_per_year)
                .sum()
        };
        let n = if yearly(0) > 0.0 { yearly(0) } else { yearly(1) };
        let amount = match n {
            _ if self.figures.iter().flatten().all(Option::is_none) => "some requests".to_owned(),
            ..0.05 => "hardly any request".to_owned(),
            ..0.65 => {
                format!("about one request in {}", with_noun(count_in_words(1.0 / n), "year"))
            }
            _ => format!("about {} a year", with_noun(count_in_words(n.max(1.0)), "request")),
        };

        let label = |at: usize| self.table.rows[at].label();
        if let [only] = changed[..] {
            return format!("The change concerns {amount} ({}).", label(only));
        }

        // A mean over the rows can hide one that goes the other way.
        let waits = [(-1.0, "falls"), (1.0, "rises")].into_iter().filter_map(|(sign, verb)| {
            let at = self.row_with_largest_change(&changed, sign)?;
            Some(format!("{verb} most for \u{201c}{}\u{201d}", label(at)))
        });
        match waits.collect::<Vec<_>>().join(", but ") {
            none if none.is_empty() => format!("The change concerns {amount}."),
            waits => format!("The change concerns {amount}; the wait {waits}."),
        }
    }

    /// Returns the row whose wait moves furthest in a direction, if that counts.
    fn row_with_largest_change(&self, rows: &[usize], sign: f64) -> Option<usize> {
        let change = |at: usize| {
            let enough =
                self.figures[at].iter().map(|it| it.filter(|it| it.n_requests >= MIN_REQUESTS));
            let mut waits = enough.map(|it| it?.wait_days);
            let first = waits.next()??;
            Some((at, waits.flatten().map(|wait| sign * (wait - first)).fold(0.0, f64::max)))
        };
        let changes = rows.iter().filter_map(|at| change(*at));
        let counting = changes.filter(|(_, days)| *days > Criterion::Wait.threshold(0.0));
        counting.max_by(|one, other| one.1.total_cmp(&other.1)).map(|(at, _)| at)
    }

    /// Says where nobody has to approve under a rule set, and who may ask there; `None` if somebody
    /// must in every row. Of several rule sets, only the rows count in which they differ in that.
    pub fn describe_unapproved(&self, set: usize, scenario: &Scenario) -> Option<String> {
        let is_alone = self.n_sets() == 1;
        let row = self.table.rows.iter().find(|row| {
            row.pays
                && row.needs_no_approval[set]
                && (is_alone || row.needs_no_approval.contains(&false))
        })?;

        let kind = scenario.kinds.iter().find(|kind| kind.name == row.kind)?;
        let is_open = kind.admission.brought_by.is_empty() && kind.admission.holding.is_none();
        let who =
            if is_open { ", and any member may ask (`brought_by` can limit that)" } else { "" };
        let decides = match set {
            _ if is_alone => "decides",
            0 => "now decides",
            _ => "would decide",
        };
        Some(format!("Whoever asks {decides} \u{201c}{}\u{201d} alone{who}.", row.label()))
    }

    /// Names those who lose most of the say and those who gain most; `None` if too little moves.
    pub fn describe_shift(&self, set: usize) -> Option<String> {
        let gain = |segment: &Segment| segment.say[set] - segment.say[0];
        let by_gain = |one: &&Segment, other: &&Segment| gain(one).total_cmp(&gain(other));
        let loser = self.say.iter().min_by(by_gain)?;
        let winner = self.say.iter().max_by(by_gain)?;

        let moved = |sign: f64| self.say.iter().map(|it| (sign * gain(it)).max(0.0)).sum::<f64>();
        if moved(1.0).min(moved(-1.0)) <= Criterion::Power.threshold(0.0) {
            return None;
        }
        let [from, to] = [loser, winner].map(|it| {
            let [before, after] = [0, set].map(|set| whole_percent(it.say[set]));
            format!("the {} ({before} to {after})", it.name)
        });
        let scope = if self.is_whole() { "" } else { " over them" };
        Some(format!("Voting power{scope} moves from {from} to {to}."))
    }

    /// Returns whether the rule sets differ in a check on spending.
    pub(crate) fn differs_in_a_check(&self, scenarios: &[Scenario]) -> bool {
        let mut paying = self.table.rows.iter().filter(|row| row.pays);
        let has_other_stages = paying.any(|row| row.ways.iter().flatten().any(|it| it.is_changed));

        let first = &scenarios[0];
        let has_other_controls = |other: &Scenario| {
            let [own, others] =
                [first, other].map(|it| it.kinds.iter().map(|kind| kind.instalments));
            !first.limits().eq(other.limits())
                || !own.flatten().eq(others.flatten())
                || first.organisation.audit != other.organisation.audit
                || first.organisation.sanctions != other.organisation.sanctions
        };
        has_other_stages || scenarios.iter().any(has_other_controls)
    }
}
