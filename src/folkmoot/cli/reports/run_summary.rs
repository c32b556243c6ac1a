//! The first screen of `run`: the answer, who has the say, what gets done, and what an attack costs.

use super::run_text::{caveats, metric_mean};
use super::timeline_text::{render_recovery, render_timeline};
use super::{balance_text, rule_effect};
use crate::cli::number_format::aligned_table;
use crate::cli::trace_text::wrapped;
use crate::export::brief::alerts::describe_alerts_of;
use crate::export::brief::numbers::duration_words;
use crate::metrics::PowerBalance;
use crate::report::RunReport;
use crate::scenario::Scenario;
use crate::text::message_line;
use folkmoot_base::format::{count_of, trimmed, with_noun};
use folkmoot_study::experiment::finding::{Quantity, Role, Scale, Theme, headline_metrics};
use std::path::Path;

/// With the message that names the result folder, a screen has 40.
const MAX_LINES: usize = 39;
/// The table of the say has at least this many groups, however long the rest is.
const MIN_GROUPS: usize = 3;
/// The most effects of a rule, or of an attack.
const MAX_EFFECTS: usize = 2;

const WITHOUT_POWER: &str =
    "This folder is older than the measures of power; `--force` simulates it again with them.";

/// The means with nobody dishonest; those of the runs themselves if there are no others.
pub(super) struct Levels<'a> {
    pub report: &'a RunReport<'a>,
    pub scenario: &'a Scenario,
}

impl Levels<'_> {
    fn mean(&self, id: &str) -> Option<f64> {
        match &self.report.results.attack_differences[..] {
            [] => metric_mean(&self.report.results.findings, id),
            honest => honest.iter().find(|(own, _)| own == id).map(|(_, paired)| paired.a),
        }
    }

    fn are_honest(&self) -> bool {
        self.scenario.organisation.adversary.is_none()
            || !self.report.results.attack_differences.is_empty()
    }

    fn balance(&self) -> PowerBalance {
        PowerBalance::new(self.scenario, |id| self.mean(id))
    }

    /// Renders the name of the rule set, the answer on power and throughput, and its caveats.
    pub(super) fn opening(&self) -> String {
        let has_power =
            self.report.results.findings.iter().any(|it| it.metric.id == "formal_power_top");
        let power = if has_power { self.balance().headline() } else { WITHOUT_POWER.to_owned() };
        opening(self.scenario, &|id| self.mean(id), self.are_honest(), Some(power))
    }

    /// Renders the money spent, the waits and the errors.
    fn work(&self) -> String {
        let all = headline_metrics(&[self.scenario])
            .into_iter()
            .map(|id| Quantity::of(&id, self.scenario));
        let is_wait = |it: &Quantity| {
            it.scale == Scale::Time("day") && it.theme == Theme::Speed && it.role != Role::Other
        };
        let named = |id| Quantity::of(id, self.scenario);
        let spent = Some(named("money_spent")).filter(|it| self.mean(&it.id) > Some(0.0));
        let errors = ["good_blocked_by_money_share", "harm_passed_share_honest"].map(named);
        let row = |it: Quantity| {
            Some([
                format!("  {}", message_line(&it.label)),
                it.level(self.mean(&it.id)?, None),
                it.note.to_owned(),
            ])
        };
        let rows: Vec<_> = spent
            .into_iter()
            .chain(all.filter(is_wait).take(4))
            .chain(errors)
            .filter_map(row)
            .collect();
        if rows.is_empty() {
            String::new()
        } else {
            format!("\nWhat gets done?\n{}", aligned_table(rows))
        }
    }
}

/// Renders the opening from the means of runs, and the sentence on their power if there is one.
pub(crate) fn opening(
    scenario: &Scenario,
    mean: &dyn Fn(&str) -> Option<f64>,
    are_honest: bool,
    power: Option<String>,
) -> String {
    let condition = if are_honest { ", if everybody is honest" } else { ", under attack" };
    let alerts = describe_alerts_of(&[scenario], &[], !are_honest, &|_, id| mean(id));
    let answer: Vec<_> = alerts
        .into_iter()
        .chain(power)
        .chain(throughput(scenario, mean))
        .map(|it| message_line(&it))
        .collect();
    format!(
        "{}{condition}\n\n{}{}",
        message_line(&scenario.display_name()),
        wrapped(&answer.join(" "), ""),
        caveats(mean, scenario)
    )
}

/// States how many requests are decided and how long they wait; `None` if none is decided.
fn throughput(scenario: &Scenario, mean: &dyn Fn(&str) -> Option<f64>) -> Option<String> {
    let wait = Quantity::of("wait_by_money_days", scenario);
    let days = mean(&wait.id)?;
    let monthly = mean("decisions_per_month")?;
    let (rate, period) = if monthly < 1.5 { (12.0 * monthly, "year") } else { (monthly, "month") };
    let rate = with_noun(trimmed(rate, usize::from(rate < 0.95)), "decision");
    Some(format!(
        "The organisation takes about {rate} a {period}, and the {} is {}.",
        wait.label,
        wait.level(days, None)
    ))
}

/// Renders the summary. `out` is the result folder, and `again` the command that reproduces it.
pub(crate) fn render(report: &RunReport, scenario: &Scenario, out: &Path, again: &str) -> String {
    let levels = Levels { report, scenario };
    let answer = levels.opening();
    let balance = levels.balance();
    let results = levels.work()
        + &rule_effect::render_rule(report, scenario, MAX_EFFECTS)
        + &rule_effect::render_attack(report, scenario, MAX_EFFECTS);
    let closing = closing(report, scenario, out, again);

    let table = |n_groups| {
        "\nWho has the say?\n".to_owned() + &balance_text::render_summary(&balance, n_groups)
    };
    let n_lines = |parts: &[&str]| parts.iter().map(|part| part.lines().count()).sum::<usize>();
    let notes = balance_text::render_notes(&report.power_notes, "  ");
    let room = MAX_LINES.saturating_sub(n_lines(&[&answer, &results, &closing]));
    let mut tables = (MIN_GROUPS..=balance_text::MAX_GROUPS).rev().map(table);
    let table =
        tables.find(|table| n_lines(&[table, &notes]) <= room).unwrap_or_else(|| table(MIN_GROUPS));
    let mut room = room.saturating_sub(n_lines(&[&table]));
    let [notes, recovery, timeline] =
        [notes, render_recovery(scenario, report.recovery), render_timeline(scenario, report)].map(
            |part| {
                let Some(left) = room.checked_sub(n_lines(&[&part])) else { return String::new() };
                room = left;
                part
            },
        );
    [answer, table, notes, results, timeline, recovery, closing].concat()
}

fn closing(report: &RunReport, scenario: &Scenario, out: &Path, again: &str) -> String {
    let runs = report.results.runs;
    let length = duration_words(scenario.clock.days(scenario.horizon));
    let failed = (runs.failed() > 0)
        .then(|| format!("{} of them failed and are not counted.\n", runs.failed()));
    let plots = out.join("plots");
    let attack = if scenario.organisation.adversary.is_some() { " (with the attack)" } else { "" };
    let (what, folder) = if plots.is_dir() { ("Plots", plots.as_path()) } else { ("Tables", out) };
    format!(
        "\nMeans of {} of {length} under the stated assumptions; not a forecast.\n{}{what}: {}{attack}\nTo reproduce: {again}\nMore: --resume --all (every metric and stage, with intervals)\n",
        count_of(runs.total(), "run"),
        failed.unwrap_or_default(),
        message_line(&folder.to_string_lossy())
    )
}
