//! The first screen of `run`: the answer, throughput, the power balance, and what an attack costs.

use super::run_text::{caveats, metric_mean};
use super::timeline_text::{render_recovery, render_timeline};
use super::{authority_text, balance_text, rights_text, rule_effect};
use crate::cli::trace_text::wrapped;
use crate::report::RunReport;
use folkmoot_analysis::compare::finding::Quantity;
use folkmoot_analysis::power::authority_text::Authority;
use folkmoot_analysis::report::brief::page::alerts::describe_alerts_of;
use folkmoot_analysis::report::brief::page::numbers::duration_words;
use folkmoot_base::format::{count_of, trimmed, with_noun};
use folkmoot_base::text::{message_line, visible};
use folkmoot_engine::control::flows::asks_for_money;
use folkmoot_engine::metrics::{DECIDED_PER_YEAR, PowerBalance, REQUEST_WAIT, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::folder::README;
use std::path::Path;

/// The lines that the summary may fill with optional parts. With the three lines of `render_ending`
/// and the message that names the result folder, they fill a screen of 40.
const MAX_LINES: usize = 36;
/// The rows that pay are always shown if there are at most this many.
const MAX_PAYING_ROWS: usize = 4;
/// The table of voting power may always have this many rows, however long the rest is.
const MIN_SEATS: usize = 3;
const MAX_SEATS: usize = 8;
/// The most effects of a rule, or of an attack, that the summary names.
const MAX_EFFECTS: usize = 2;

const WITHOUT_POWER: &str =
    "This folder is older than the measures of power; `--force` simulates it again with them.";

/// Reads the means of metrics from a report: from the runs without the attack if there are such,
/// and otherwise from the stated runs.
pub(super) struct Levels<'a> {
    pub report: &'a RunReport<'a>,
    pub scenario: &'a Scenario,
}

impl Levels<'_> {
    fn mean(&self, id: &str) -> Option<f64> {
        if let Some(means) = &self.report.results.honest_means {
            return Some(means.get(id)?.mean);
        }

        // The folder of an earlier release has honest means only in its table of differences.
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

    /// Renders up to `n_rows` rows of who decides what, and up to `n_seats` rows of voting power.
    fn tables(&self, n_rows: usize, n_seats: usize) -> String {
        let authority = self.report.authority;
        let rows = authority_text::render_rows_under(
            "Throughput: who decides what",
            &authority.shown(n_rows),
        );

        let rights = self.report.rights;
        let power = if rights.voting_power.holders.is_empty() {
            format!("Power balance\n{}", balance_text::render_summary(&self.balance(), n_seats))
        } else {
            rights_text::render(rights, self.scenario, n_seats)
        };
        format!("\n{rows}\n{power}")
    }

    /// Renders the name of the rule set, the answer on power and throughput, and its caveats.
    pub(super) fn opening(&self) -> String {
        let has_power =
            self.report.results.findings.iter().any(|it| it.metric.id == id::FORMAL_POWER_TOP);
        let by_group =
            || if has_power { self.balance().headline() } else { WITHOUT_POWER.to_owned() };
        let power = self
            .report
            .rights
            .describe(self.scenario, self.report.authority)
            .map_or_else(by_group, |it| it + ".");
        let unapproved = self.report.authority.describe_unapproved(self.scenario);
        let power = unapproved.into_iter().fold(power, |text, more| format!("{text} {more}"));

        // Where one row has all the requests that count, the sentence gives that row's wait.
        let mean = |id: &str| match self.report.authority.wait_of_only_row() {
            Some(days) if id == REQUEST_WAIT => Some(days),
            _ => self.mean(id),
        };
        opening(self.scenario, &mean, self.are_honest(), Some(power))
    }
}

/// Renders the opening from the means of runs, and the sentence on their power if there is one.
pub(crate) fn opening(
    scenario: &Scenario,
    mean: &dyn Fn(&str) -> Option<f64>,
    are_honest: bool,
    power: Option<String>,
) -> String {
    let condition = if are_honest { "Everybody is honest." } else { "Some are dishonest." };
    let alerts = describe_alerts_of(&[scenario], &[], !are_honest, &|_, id| mean(id));
    let answer: Vec<_> = alerts
        .into_iter()
        .chain(power)
        .chain(throughput(scenario, mean))
        .map(|it| visible(&it).into_owned())
        .collect();
    format!(
        "Rule set \u{2018}{}\u{2019}. {condition}\n\n{}{}",
        message_line(&scenario.display_name()),
        wrapped(&answer.join(" "), ""),
        caveats(mean, scenario)
    )
}

/// States how many requests are decided and how long they wait; `None` if none is decided.
fn throughput(scenario: &Scenario, mean: &dyn Fn(&str) -> Option<f64>) -> Option<String> {
    let wait = Quantity::of(REQUEST_WAIT, scenario);
    let days = mean(&wait.id)?;
    let rate = mean(DECIDED_PER_YEAR)?;
    let rate = with_noun(trimmed(rate, usize::from(rate < 0.95)), "decision");
    let spent =
        mean(id::MONEY_SPENT).filter(|spent| *spent > 0.0).map_or_else(String::new, |spent| {
            format!(
                ", spends {} on work in all",
                Quantity::of(id::MONEY_SPENT, scenario).level(spent, None)
            )
        });
    let weight = if asks_for_money(scenario) { ", weighted by amount" } else { "" };
    Some(format!(
        "The organisation takes about {rate} a year{spent}, and the {} is {}{weight}.",
        wait.label,
        wait.level(days, None)
    ))
}

/// Renders the summary up to its lines with paths. The table of known facts follows the answer, and
/// the assumed rates precede the small print.
pub(crate) fn render(
    report: &RunReport,
    scenario: &Scenario,
    [facts, assumed]: [&str; 2],
) -> String {
    let levels = Levels { report, scenario };
    let answer = levels.opening() + facts;
    let effects = rule_effect::render_rule(report, scenario, MAX_EFFECTS)
        + &rule_effect::render_attack(report, scenario, MAX_EFFECTS);
    let closing = format!("\n{assumed}{}", closing(report, scenario));

    let n_lines = |text: &str| text.lines().count();
    let mut room =
        MAX_LINES.saturating_sub(n_lines(&answer) + n_lines(&effects) + n_lines(&closing));
    let n_paying = report.authority.table.rows.iter().filter(|row| row.pays).count();
    let min_rows = if n_paying <= MAX_PAYING_ROWS { n_paying.max(1) } else { 1 };
    let mut sizes = (min_rows..=Authority::MAX_ROWS)
        .rev()
        .flat_map(|n_rows| [(n_rows, MAX_SEATS), (n_rows, MIN_SEATS)]);
    let fitting =
        sizes.find(|(n_rows, n_seats)| n_lines(&levels.tables(*n_rows, *n_seats)) <= room);
    let (n_rows, n_seats) = fitting.unwrap_or((min_rows, MIN_SEATS));
    let tables = levels.tables(n_rows, n_seats);
    room = room.saturating_sub(n_lines(&tables));

    let [recovery, timeline] =
        [render_recovery(scenario, report.recovery), render_timeline(scenario, report)].map(
            |part| {
                let Some(left) = room.checked_sub(n_lines(&part)) else { return String::new() };
                room = left;
                part
            },
        );
    [answer, tables, effects, timeline, recovery, closing].concat()
}

fn closing(report: &RunReport, scenario: &Scenario) -> String {
    let runs = report.results.runs;
    let length = duration_words(scenario.clock.days(scenario.horizon));
    let failed = (runs.failed() > 0)
        .then(|| format!("{} of them failed and are not counted.\n", runs.failed()));
    format!(
        "Means of {} of {length} under the stated assumptions; not a forecast.\n{}",
        count_of(runs.total(), "run"),
        failed.unwrap_or_default(),
    )
}

/// Renders the last lines of the screen. `again` is the command that reproduces the folder `out`.
pub(crate) fn render_ending(out: &Path, has_readme: bool, again: &str) -> String {
    let start = if has_readme { format!(" (start with {README})") } else { String::new() };
    format!(
        "Results: {}{start}\nTo reproduce: {again}\nFor every metric and step, with intervals, repeat with `--resume --all`.\n",
        message_line(&out.to_string_lossy())
    )
}
