//! Sensitivity of a scenario, changing one thing at a time: its parameters (tornado analysis) or
//! its rules.

use super::{Args, rule_changes_text, tornado_chart, tornado_text};
use crate::cli::command_line::{Line, file_name};
use crate::cli::habits_text::report_disagreement;
use crate::cli::progress::with_variant_bar;
use crate::cli::{Failure, Output, run_options, scenario};
use crate::report::{
    RuleChangeReport, TornadoReport, rule_change_metrics, selection::suggest_similar,
};
use folkmoot_analysis::compare::priced_change::Pricing;
use folkmoot_analysis::sensitivity::estimates;
use folkmoot_analysis::sensitivity::reform::{FINAL_FACTOR, ReformRequest, reforms};
use folkmoot_analysis::sensitivity::tornado::{TornadoRequest, tornado};
use folkmoot_engine::metrics::Columns;
use folkmoot_engine::scenario::{Parameter, Scenario};
use folkmoot_runs::folder::{SENSITIVITY, WRITTEN};
use folkmoot_runs::plan::REPORTED;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// The default number of runs per variant; with common random numbers a few suffice.
const DEFAULT_REPLICATES: u64 = 20;

/// Varies the parameters left at their defaults, prints the report, and writes the table and the
/// plot.
///
/// # Errors
/// What is wrong with the scenario, a metric, the folder or the machine.
pub(crate) fn run_tornado(args: &Args) -> Result<ExitCode, Failure> {
    let edits = scenario::with_seed(&args.sets, args.seed);
    // Only this way of loading reports warnings.
    scenario::load(&args.target, &edits)?;
    let (scenario, numbers) = Scenario::load_with_parameters(&args.target, &edits)?;
    report_disagreement(&scenario, args.threads, args.json)?;

    let assumptions: Vec<Parameter> = numbers
        .into_iter()
        .filter(|parameter| args.all_parameters || !parameter.by_author)
        .collect();
    if assumptions.is_empty() {
        let place = args.target.display().to_string();
        let found = "none: the scenario sets them all";
        let hint = "`--all-parameters` also varies the parameters that the scenario sets";
        return Err(Failure::wrong(&place, found, "parameters left at their defaults", hint));
    }
    let metrics = &validated_metrics(args, &scenario)?;
    let out = output_folder(args, &scenario, "assumptions")?;
    let replicates = args.replicates.unwrap_or(DEFAULT_REPLICATES);
    let threads = run_options::thread_count(args.threads);
    let request = TornadoRequest {
        scenario: &scenario,
        assumptions: &assumptions,
        metrics,
        replicates,
        threads,
    };
    run_options::install_handlers();
    let found = with_variant_bar(|seen| tornado(&request, &run_options::STOP, seen))?;
    let report = TornadoReport { request, found };
    let command = reproducing_command(args, &scenario, replicates);
    Output::new(
        args.json,
        || tornado_text::render(&report, args.all_parameters, &command),
        || &report,
    )
    .file(SENSITIVITY, estimates::tornado(&report.found, &assumptions))
    .superseding(&["plots/front."])
    .picture("tornado", tornado_chart::picture(&report, &command))
    .deliver(&out, &out.join(SENSITIVITY))?;
    Ok(ExitCode::from(if report.found.failed > 0 { 3 } else { 0 }))
}

/// Tries every change of one rule, prints the report and writes the table.
///
/// # Errors
/// As [`run_tornado`].
pub(crate) fn run_rule_changes(args: &Args) -> Result<ExitCode, Failure> {
    let scenario = scenario::load(&args.target, &scenario::with_seed(&args.sets, args.seed))?;
    report_disagreement(&scenario, args.threads, args.json)?;

    validated_metrics(args, &scenario)?;
    let metrics = rule_change_metrics(&scenario, &args.metrics)?;
    let out = output_folder(args, &scenario, "rules")?;
    let replicates = args.replicates.unwrap_or(DEFAULT_REPLICATES);
    let threads = run_options::thread_count(args.threads);
    let request = ReformRequest { scenario: &scenario, metrics: &metrics, replicates, threads };
    run_options::install_handlers();
    let mut found = with_variant_bar(|seen| reforms(&request, &run_options::STOP, seen))?;

    let pricing = Pricing {
        scenario: &scenario,
        replicates: FINAL_FACTOR * replicates,
        threads,
        stop: &run_options::STOP,
    };
    for reform in &mut found.finalists {
        reform.findings = Some(pricing.findings(&reform.change.edits)?);
    }

    let report = RuleChangeReport::new(&request, found);
    let command = reproducing_command(args, &scenario, replicates);
    Output::new(args.json, || rule_changes_text::render(&request, &report, &command), || &report)
        .file(SENSITIVITY, estimates::reforms(&report.found, &metrics))
        .superseding(&["plots/tornado.", "plots/front."])
        .deliver(&out, &out.join(SENSITIVITY))?;
    Ok(ExitCode::from(if report.found.runs_failed > 0 { 3 } else { 0 }))
}

/// Checks that the scenario has the metrics named by `--metrics`, and returns them, or the default
/// ones if none is named.
fn validated_metrics(args: &Args, scenario: &Scenario) -> Result<Vec<String>, Failure> {
    let columns = Columns::of(scenario);
    let known: Vec<&str> = columns.all().map(|column| column.id.as_str()).collect();
    if let Some(id) = args.metrics.iter().find(|id| !known.contains(&id.as_str())) {
        let hint = suggest_similar(
            id,
            &known,
            &format!("`folkmoot metrics {}` lists them", args.target.display()),
        );
        return Err(Failure::wrong(
            "the command line",
            &format!("`{id}`"),
            "a metric of the scenario",
            &hint,
        ));
    }
    let reported = REPORTED.iter().filter(|id| known.contains(id)).map(|id| (*id).to_owned());
    Ok(if args.metrics.is_empty() { reported.collect() } else { args.metrics.clone() })
}

/// Returns the result folder, by default `output/SCENARIO-SUFFIX`, unless it holds files that this
/// command does not write.
pub(crate) fn output_folder(
    args: &Args,
    scenario: &Scenario,
    suffix: &str,
) -> Result<PathBuf, Failure> {
    let out = args
        .out
        .clone()
        .unwrap_or_else(|| Path::new("output").join(format!("{}-{suffix}", scenario.name)));

    let Ok(entries) = std::fs::read_dir(&out) else { return Ok(out) };
    let mut names: Vec<String> =
        entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    names.retain(|name| !folkmoot_runs::folder::is_litter(name));
    names.sort();

    let has_table = names.iter().any(|name| name == SENSITIVITY);
    let is_own = |name: &str| {
        [SENSITIVITY, WRITTEN, "plots"].contains(&name) || name.starts_with("sensitivity.kept")
    };
    let Some(name) = names.iter().find(|name| !has_table || !is_own(name)) else { return Ok(out) };

    let expected = "a new or empty folder, or one with a tornado analysis";
    Err(Failure::wrong(
        &out.display().to_string(),
        &format!("`{name}`"),
        expected,
        "`--out DIR` writes elsewhere",
    ))
}

/// Returns the command that reproduces the analysis.
pub(crate) fn reproducing_command(args: &Args, scenario: &Scenario, replicates: u64) -> String {
    let file = file_name(&args.target);
    let line = Line::new("sensitivity")
        .words([file])
        .sets(&args.sets)
        .flag("--all-parameters", args.all_parameters);
    let line = line.list("--metrics", &args.metrics);
    line.flag("--rules", args.rules)
        .flag("--front", args.front)
        .option("--keep", &args.keep)
        .option("--seed", [scenario.seed])
        .option("--replicates", [replicates])
        .0
}
