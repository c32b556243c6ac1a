//! "Check against your minutes." for the terminal: what the simulation assumes, and what is known.

use crate::cli::number_format::aligned_table;
use crate::cli::run_options::{self, STOP};
use crate::cli::trace_text::wrapped;
use crate::cli::{Failure, messages};
use folkmoot_analysis::amendments::steps::money_steps;
use folkmoot_analysis::fit::{Counter, Habits, check_against_rules};
use folkmoot_analysis::report::form::RECORDS;
use folkmoot_base::format::count_of;
use folkmoot_base::text::{message_line, visible};
use folkmoot_engine::metrics::habits::objection_stage;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::MODEL_VERSION;
use folkmoot_runs::plan::Plan;
use std::num::NonZeroUsize;

/// The most rows in the table of facts. Facts that the simulation contradicts come first.
const MAX_FACTS: usize = 7;

pub(crate) fn counter(threads: Option<NonZeroUsize>) -> Counter<'static> {
    Counter { threads: run_options::thread_count(threads), stop: &STOP }
}

/// Measures the habits of the first rule set by simulation. If it states no facts, at most
/// `max_runs` runs are made.
///
/// # Errors
/// If a fact does not fit the rules, or the runs are interrupted.
pub(crate) fn count(
    scenarios: &[&Scenario],
    max_runs: u64,
    threads: Option<NonZeroUsize>,
) -> Result<Habits, Failure> {
    Ok(Habits::of(scenarios, max_runs, counter(threads))?)
}

/// Warns if the simulation differs from the facts of a scenario. The warning stands above a report
/// that has no "Check against your minutes." of its own, or goes to standard error with `json`.
///
/// # Errors
/// If the runs are interrupted.
pub(crate) fn report_disagreement(
    scenario: &Scenario,
    threads: Option<NonZeroUsize>,
    json: bool,
) -> Result<(), Failure> {
    if scenario.facts.is_empty() || !can_count(scenario) {
        return Ok(());
    }
    warn_of_disagreement(&count(&[scenario], u64::MAX, threads)?, json)
}

/// Counts the habits under the present rules of a sweep; none if its runs are of another model.
///
/// # Errors
/// If the runs are interrupted.
pub(crate) fn count_for_sweep(
    plan: &Plan,
    threads: Option<NonZeroUsize>,
) -> Result<Habits, Failure> {
    let present = plan.present_rules();
    if plan.model_version != MODEL_VERSION || !can_count(present) {
        return Ok(Habits::default());
    }
    let mut habits = count(&[present], plan.replicates.most() * plan.points.len() as u64, threads)?;

    // The workload is then that of `run` with as many runs, and not that of the first few.
    let n_runs = plan.replicates.most().min(u64::from(present.replicates));
    habits.align_with_runs(present, n_runs, counter(threads))?;

    // The objections that facts count are those of one step, which may be another right to object.
    if varies_uncounted_veto(plan) {
        habits.omit_objections(present);
    }
    Ok(habits)
}

fn can_count(scenario: &Scenario) -> bool {
    // An experiment may well set rules that the facts do not fit.
    scenario.too_large.is_none() && check_against_rules(scenario).is_ok()
}

/// Gives the warning of [`report_disagreement`] for habits that are counted already.
pub(crate) fn warn_of_disagreement(habits: &Habits, json: bool) -> Result<(), Failure> {
    if !habits.has_disagreement() {
        return Ok(());
    }

    if json {
        messages::say(&format!("warning: {}", visible(&habits.agreement)));
        return Ok(());
    }
    messages::print(&(render(&habits.agreement) + "\n")).map(drop)
}

/// Renders a text after "Check against your minutes."; nothing if the text is empty.
pub(crate) fn render(text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    wrapped(&visible(&format!("{RECORDS} {text}")), "")
}

/// Renders the facts beside their simulated values; nothing without any. `fit` is the command that
/// matches them.
pub(crate) fn render_facts(habits: &Habits, fit: &str) -> String {
    if habits.facts.is_empty() {
        return String::new();
    }

    let mut facts: Vec<_> = habits.facts.iter().zip(&habits.rows).collect();
    facts.sort_by_key(|(check, _)| check.agrees != Some(false));
    let n_hidden = facts.split_off(MAX_FACTS.min(facts.len())).len();

    let mut rows =
        vec![["Does it match what you know?", "known", "simulated", ""].map(str::to_owned)];
    for (_, [label, known, simulated, verdict]) in facts {
        rows.push([
            format!("  {}", message_line(label)),
            known.clone(),
            simulated.clone(),
            verdict.clone(),
        ]);
    }

    let mut text = format!("\n{}", aligned_table(rows));
    if n_hidden > 0 {
        text += &format!("  and {}, which --json lists\n", count_of(n_hidden, "more fact"));
    }
    if habits.has_disagreement() {
        text += &format!("To match them, or to see why not: {fit}\n");
    }
    text
}

/// Returns whether a lever changes a right to object other than the last of its route.
fn varies_uncounted_veto(plan: &Plan) -> bool {
    money_steps(&plan.base).iter().any(|step| {
        let rule = step.path() + ".optimistic.";
        plan.axes.iter().any(|axis| axis.path.starts_with(&rule))
            && objection_stage(step.kind).is_some_and(|last| last.name != step.stage.name)
    })
}
