//! Sentences on the table of who decides what: the first waits of a comparison, and where nobody
//! approves.

use super::{Authority, side_name};
use folkmoot_base::format::with_noun;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::criterion::Criterion;
use folkmoot_runs::quantity::rounded;

impl Authority {
    /// Says for each changed row how its wait differs from that under the first rule set. Skips a
    /// comparison if either rule set shows no wait for the row.
    pub fn describe_waits(&self) -> Vec<String> {
        let days = |wait: f64| with_noun(rounded(wait, 0), "day");
        let mut lines = Vec::new();

        for at in self.changed_rows() {
            let wait = |set: usize| self.figures[at][set]?.shown_wait();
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
                lines.push(format!("{label}: the time to decide {change}."));
            }
        }
        lines
    }

    /// Says where nobody has to approve under a single rule set, and who may ask there; `None` if
    /// somebody must in every row.
    pub fn describe_unapproved(&self, scenario: &Scenario) -> Option<String> {
        let row = self.table.rows.iter().find(|row| row.pays && row.needs_no_approval[0])?;
        let kind = scenario.kinds.iter().find(|kind| kind.name == row.kind)?;

        let is_open = kind.admission.brought_by.is_empty() && kind.admission.holding.is_none();
        let who =
            if is_open { ", and any member may ask (`brought_by` can limit that)" } else { "" };
        Some(format!("Nobody has to approve {}{who}.", row.requests()))
    }
}
