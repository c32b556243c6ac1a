//! The sentences that lead a comparison: which requests are concerned, how their waits change, and
//! where nobody approves. Each is a fixed form with slots for names and numbers.

use super::layout::{MIN_REQUESTS, count_in_words};
use super::{Authority, side_name};
use crate::comparison::Criterion;
use crate::quantity::rounded;
use folkmoot_base::format::with_noun;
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

        if let [only] = changed[..] {
            return format!("The change concerns {amount} ({}).", self.table.rows[only].label());
        }
        format!("The change concerns {amount}.")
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
        let who = match (is_open, is_alone) {
            (false, _) => "",
            // A comparison may be read by a board, which has never seen the file.
            (true, false) => ", and any member may ask",
            (true, true) => ", and any member may ask (`brought_by` can limit that)",
        };
        let decides = match set {
            _ if is_alone => "decides",
            0 => "now decides",
            _ => "would decide",
        };
        Some(format!("Whoever asks {decides} \u{201c}{}\u{201d} alone{who}.", row.label()))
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
