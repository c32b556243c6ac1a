//! `folkmoot sensitivity --rules`: which rule to change first, what that gains and what it costs.

use super::Args;
use super::tornado::{REPLICATES, line, metrics, refuse_strangers};
use crate::cli::command_line::Line;
use crate::cli::number_format::{aligned, apart, count, once, suffix, value};
use crate::cli::progress::over_versions;
use crate::cli::run_text::in_json;
use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::cli::{Failure, Output, run_options, scenario};
use crate::experiment::estimates;
use crate::experiment::reform::{FINAL_FACTOR, Reform, ReformRequest, Reforms, RuleEffect, reforms};
use crate::folder::SENSITIVITY;
use crate::metrics::{Better, Column, Columns, Unit, name};
use crate::runs::MODEL_VERSION;
use crate::scenario::Scenario;
use crate::story::words::list;
use crate::text::capital;
use folkmoot_base::format;
use serde::Serialize;
use std::path::Path;
use std::process::ExitCode;

/// What is told of every change. The first is the goal unless another is named: neither passing nor stopping everything reaches it.
const OUTCOMES: [&str; 6] =
    ["decision_quality", THEFT, HARM, "good_blocked_share", "delay_median_censored_days", "governance_hours_per_decision"];
const THEFT: &str = "drained_share";
const HARM: &str = "harm_passed_share";

#[derive(Serialize)]
struct ReformJson<'a> {
    scenario: &'a str,
    seed: serde_json::Value,
    replicates: u64,
    model_version: &'a str,
    text: String,
    metrics: &'a [&'a str],
    #[serde(flatten)]
    found: &'a Reforms,
}

/// Tries every change of one rule, tells, and leaves the table.
///
/// # Errors
/// What is wrong with the scenario, a metric, the folder or the machine.
pub fn of_rules(args: &Args) -> Result<ExitCode, Failure> {
    let scenario = scenario::load(&args.target, &scenario::with_seed(&args.sets, args.seed))?;
    let named = if args.metrics.is_empty() { Vec::new() } else { metrics(args, &scenario)? };
    let usual = OUTCOMES.into_iter().filter(|id| *id != THEFT || scenario.organisation.adversary.is_some());
    let (ids, columns) = (once(named.iter().map(String::as_str).chain(usual)), Columns::of(&scenario));
    let metrics: Vec<Column> = ids.iter().filter_map(|id| columns.all().find(|column| column.id == *id).cloned()).collect();
    if metrics[0].better == Better::Neither {
        let hint = format!("name the goal first: `--metric {},{}`", OUTCOMES[0], ids[0]);
        return Err(Failure::wrong(
            "the command line",
            &format!("`{}`", ids[0]),
            "a metric for which higher or lower is better",
            &hint,
        ));
    }
    let out = args.out.clone().unwrap_or_else(|| Path::new("output").join(format!("{}-rules", scenario.name)));
    refuse_strangers(&out)?;
    let (replicates, threads) = (args.replicates.unwrap_or(REPLICATES), run_options::threads(args.threads));
    let request = ReformRequest { scenario: &scenario, metrics: &metrics, replicates, threads };
    run_options::begin();
    let found = over_versions(|seen| reforms(&request, &run_options::STOP, seen))?.ok_or_else(run_options::gone)?;
    let object = || {
        let (seed, text) = (in_json(scenario.seed), advice(&request, &found));
        ReformJson {
            scenario: &scenario.name,
            seed,
            replicates,
            model_version: MODEL_VERSION,
            text,
            metrics: &ids,
            found: &found,
        }
    };
    Output::of(args.json, || in_words(&request, &found, &line(args, &scenario, replicates)), object)
        .file(SENSITIVITY, estimates::reforms(&found, &metrics))
        .deliver(&out, &out.join(SENSITIVITY))?;
    Ok(ExitCode::from(if found.runs_failed > 0 { 3 } else { 0 }))
}

fn in_words(request: &ReformRequest, found: &Reforms, again: &str) -> String {
    let mut text = wrapped(&advice(request, found), "");
    for (letter, reform) in ('A'..).zip(&found.finalists) {
        let doubt = match reform.effects[0].and_then(|effect| effect.is_gain) {
            _ if reform.helps() => "",
            Some(true) => " The gain is too small to matter.",
            Some(false) | None => " No significant improvement.",
        };
        text += "\n";
        text += &wrapped_after(&format!("{letter}  "), &format!("{}.{doubt}", capital(&reform.change.words)), "   ");
        let is_told = |(metric, effect): &(&Column, RuleEffect)| {
            effect.is_gain.is_some() || metric.id == request.metrics[0].id || metric.better == Better::Neither
        };
        text += &aligned(effects(request, reform).filter(is_told).map(|told| row(request, told)));
        text += &format!("  {}\n", Line(String::new()).sets(&reform.change.edits).0);
    }
    format!("{text}\n{}\nAll differences are in sensitivity.csv.\nTo reproduce: {again}\n", wrapped(&basis(request, found), ""))
}

/// The change, what it gains and what it costs.
fn advice(request: &ReformRequest, found: &Reforms) -> String {
    let goal = called(request, &request.metrics[0]);
    if found.screening.iter().all(|reform| reform.effects[0].is_none()) {
        let hint = "`folkmoot run` shows whether anything gets decided; `--metric` sets another goal, such as `backlog`.";
        return format!("No change can be evaluated: under the current rules no run has a value for {goal}. {hint}");
    }
    let is_attacked = request.scenario.organisation.adversary.is_some();
    let scope =
        if is_attacked { "This applies to the attack in the scenario; `folkmoot stress` lets the adversary adapt. " } else { "" };
    let Some(best) = found.finalists.first().filter(|best| best.helps()) else {
        return format!("{scope}None of {} single rule changes significantly improves {goal}.", found.screening.len());
    };
    let [gains, costs] = [true, false].map(|is_gain| {
        let said =
            |(metric, effect): (&Column, RuleEffect)| format!("{} ({})", called(request, metric), from_to(metric.unit, effect));
        effects(request, best).filter(|(_, effect)| effect.is_gain == Some(is_gain)).map(said).collect::<Vec<String>>()
    });
    let costs = if costs.is_empty() {
        "is not significantly worse on any measured metric".to_owned()
    } else {
        format!("worse on {}", list(&costs))
    };
    let mut text = format!("{scope}Change this first ({}): it does better on {}, and {costs}.", best.change.words, list(&gains));
    let reach = |reform: &Reform| reform.effects[0].and_then(|effect| effect.interval);
    let overlaps = |other: &Reform| reach(best).zip(reach(other)).is_some_and(|(a, b)| a[0] <= b[1] && b[0] <= a[1]);
    let rivals: Vec<String> = ('B'..)
        .zip(&found.finalists[1..])
        .filter(|(_, other)| other.helps() && overlaps(other))
        .map(|(letter, _)| letter.into())
        .collect();
    if !rivals.is_empty() {
        text += &format!(" {} may be as good.", list(&rivals));
    }
    let warnings = |edits| Scenario::parse_with("", &request.scenario.resolved, edits).map(|(_, all)| all).unwrap_or_default();
    let known = warnings(&[]);
    if let Some(new) = warnings(&best.change.edits).iter().find(|new| known.iter().all(|old| old.message != new.message)) {
        text += &format!(" After this change, `check` warns: {}.", new.message);
    }
    text
}

/// What the advice rests on, and what it cannot see.
fn basis(request: &ReformRequest, found: &Reforms) -> String {
    let ReformRequest { scenario, metrics, replicates, .. } = *request;
    let (n, runs) = (found.screening.len(), count(replicates as usize, "run", "runs"));
    let mut text = format!("The goal is {}. {} ", metrics[0].id, metrics[0].definition);
    text += &format!("{n} single rule changes were screened on {runs} each, with common random numbers, seed {}.", scenario.seed);
    let finals = format!(
        "The numbers above come from {} new runs of each of the most promising changes. In brackets: 95 % intervals \
             of the difference, simultaneous over these changes for each metric. Metrics that are not listed show no \
             significant difference.",
        FINAL_FACTOR * replicates
    );
    let turnout = "Where `turnout` is set, the length of the window does not affect turnout.";
    for (holds, remark) in [
        (found.n_stalling > 0, format!("Changes excluded because they leave more proposals undecided: {}.", found.n_stalling)),
        (!found.finalists.is_empty(), finals),
        (scenario.groups.iter().any(|group| group.turnout.is_some()), turnout.to_owned()),
        (found.runs_failed > 0, format!("Failed runs, not counted: {}.", found.runs_failed)),
    ] {
        text.extend(holds.then(|| format!(" {remark}")));
    }
    text
}

fn effects<'a>(request: &ReformRequest<'a>, reform: &'a Reform) -> impl Iterator<Item = (&'a Column, RuleEffect)> {
    request.metrics.iter().zip(&reform.effects).filter_map(|(metric, effect)| Some((metric, (*effect)?)))
}

fn row(request: &ReformRequest, (metric, effect): (&Column, RuleEffect)) -> [String; 4] {
    let signed = |number: f64| format::signed(&digits(metric.unit, number));
    let interval = effect.interval.map(|[low, high]| format!("({} to {}{})", signed(low), signed(high), apart(metric.unit)));
    let side = effect.is_gain.map_or("", |is_gain| if is_gain { "gain" } else { "cost" });
    [format!("   {side:4}"), called(request, metric), from_to(metric.unit, effect), interval.unwrap_or_default()]
}

/// `run` tells honest harm apart from theft; here they are one number.
fn called(request: &ReformRequest, metric: &Column) -> String {
    let has_thefts = metric.id == HARM && request.scenario.organisation.adversary.is_some();
    name(&metric.id) + if has_thefts { ", thefts included" } else { "" }
}

fn from_to(unit: Unit, effect: RuleEffect) -> String {
    format!("from {} to {}{}", digits(unit, effect.before), digits(unit, effect.after), suffix(unit))
}

/// A score moves in its third digit.
fn digits(unit: Unit, number: f64) -> String {
    if unit == Unit::Score { format::fixed(number, 3) } else { value(unit, number) }
}
