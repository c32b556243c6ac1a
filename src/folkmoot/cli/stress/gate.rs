//! Text output and exit code of `stress --gate`.

use super::tables;
use super::text::{Renderer, describe_success, not_simulated, paragraph};
use crate::cli::Output;
use crate::report::stress::{Limits, StressReport};
use folkmoot_analysis::stress::words::{plan_text, verb, with_interval};
use folkmoot_analysis::stress::{LimitState, Ruling, SearchOptions};
use folkmoot_base::format::{self, percent};
use folkmoot_base::text::number;
use std::process::ExitCode;

/// Exit code where a limit is broken, or not shown to hold.
const LIMIT_BROKEN_EXIT_CODE: u8 = 4;

impl<'a> Renderer<'a> {
    /// Renders the report, and returns the exit code with it.
    pub(super) fn gate_output(&self, report: &StressReport<Limits>) -> (Output<'a>, ExitCode) {
        let rulings = &report.findings.limits;
        let n_held = rulings.iter().filter(|ruling| ruling.state == LimitState::Holds).count();
        let named = rulings.iter().zip(1..).map(|(ruling, n)| (format!("limit-{n}"), ruling));
        let each: String =
            named.clone().map(|(stem, ruling)| self.render_verdict(ruling, &stem)).collect();
        let mut caveat = format!(
            "Limits are checked only against the attacks found. Not tried: {}.",
            not_simulated(self.scenario, self.terms)
        );

        if self.terms.runs < SearchOptions::usual(self.scenario).runs {
            caveat +=
                " With fewer `--search-runs` than the default, a broken limit may appear to hold.";
        }
        let text = format!(
            "{}: {n_held} of {} limits hold\n{each}\n{}",
            report.scenario,
            rulings.len(),
            paragraph(&caveat, "") + &self.render_failures(&report.failed_plans)
        );
        let output = tables::with_left_out(self.report_output(report, text), report, self.all);
        let attacks: Vec<_> =
            named.filter_map(|(stem, ruling)| Some((stem, ruling.attack.as_ref()?))).collect();
        (
            tables::with_attacks(output, &attacks),
            ExitCode::from(if n_held == rulings.len() { 0 } else { LIMIT_BROKEN_EXIT_CODE }),
        )
    }

    fn render_verdict(&self, ruling: &Ruling, stem: &str) -> String {
        let Ruling { limit, threshold, frequency, replicates, .. } = *ruling;
        let state = match ruling.state {
            LimitState::Holds => "Holds",
            LimitState::Narrow => {
                "NOT SHOWN TO HOLD (one plan is so close to the limit that a slightly better one would break it)"
            }
            LimitState::Unclear => "NOT SHOWN TO HOLD (more `--replicates` may settle it)",
            LimitState::Broken => "BROKEN",
            LimitState::Untested => "NOT SHOWN TO HOLD (no attack could be tried)",
        };

        let budget = limit
            .budget
            .map_or_else(String::new, |most| format!(" with {}", self.words().fmt_money(most)));
        let who = format!("an adversary{budget}");
        let outcome = describe_success(limit.goal, threshold);
        let most = number(100.0 * limit.in_fewer_than.value());
        let text = format!(
            "\n{}",
            paragraph(&format!("{state}: {who} may {outcome} in fewer than {most} % of runs."), "")
        );

        let Some(attack) = &ruling.attack else { return text + "  No attack plan is possible.\n" };
        let often = with_interval(frequency, &format!(" of {} runs", format::count(replicates)));
        let does = verb(limit.goal);
        let damage = percent(attack.damage.mean);
        let plan = format!(
            " It {does} {damage} on average and is carried out by {}: {}",
            attack.who,
            plan_text(attack)
        );
        let plan = if attack.damage.mean > 0.0 { plan } else { String::new() };

        let replay = if ruling.state == LimitState::Holds {
            String::new()
        } else {
            self.replay_commands(attack, stem)
        };
        text + &paragraph(&format!("The best plan found does so in {often}.{plan}"), "  ") + &replay
    }
}
