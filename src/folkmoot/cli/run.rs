//! `folkmoot run`: simulates one scenario many times, writes a result folder and prints a summary.

use super::command_line::{Line, file_name};
use super::progress::{Bar, with_batch_bar, with_batch_bar_after};
use super::reports::folder_readme;
use super::run_options::{self, STOP, WorkArgs};
use super::scenario::{self, EditOptions};
use super::{EXIT_CODES, Failure, Output, habits_text, messages, run_summary, run_text};
use crate::report::RunReport;
use crate::report::json::merge;
use folkmoot_analysis::fit::{Habits, check_against_rules};
use folkmoot_engine::scenario::{MOST_RUNS, Scenario};
use folkmoot_runs::Identity;
use folkmoot_sweep::execution::{BESIDE, Completion, RunOptions, RunRequest, run_scenario};
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot run partnership.toml
  folkmoot run partnership.toml --honest --replicates 50 --out output/honest
  folkmoot run partnership.toml --resume          continue after an interruption
  folkmoot run partnership.toml --resume --all    print every metric of a finished folder
  folkmoot run partnership.toml --resume --json   one JSON object, as below
  folkmoot run partnership.toml --replicates 50 --seed 8 --out output/seed-8
  folkmoot run partnership.toml --set people.core.count=5 --replicates 50 --out output/five

The result folder contains README.txt (the summary, its command, and a list of the files), runs.csv
(one row per run), summary.csv, series.csv, columns.csv (the meaning of every column), the scenario
with all defaults written out, plots and a manifest. The same scenario, seed and number of runs
always give the same bytes, regardless of threads, interruptions and the order of execution.

The summary has the power balance (sides.csv) and throughput (authority.csv) if everybody is honest,
who could take the money, as in `folkmoot stress`, and what the scenario's attack takes.
The plots show the honest runs, and the money under attack too. The other tables include the attack:
summary.csv has mean_honest beside mean, and without_attack.csv the differences. --all adds every
effect, every metric and what each step did; stages.csv has the totals.
A member or group is decisive in a step if the outcome would have been different without them.

With --all, a step's row says how many requests entered it in an average run, how they ended there,
and whose vote was most often decisive. It includes the scenario's attack. A request that returns to
a step after a revision or an appeal is counted each time. stages.csv and --json give each step's
counts as sums over all runs, without intervals.

If the scenario names the rule that its question is about, as in
`without = \"decisions.operational.route.review\"`, each run is repeated without that rule, using
the same random numbers. The summary then gives the wait and any theft with and without the rule,
and without.csv lists the differences by metric. With an adversary, without_honest.csv has the
differences with nobody dishonest. If `without` names only changes, as in
`without = \"changes.need_shifts\"`, recovery.csv and the summary give the time to recover from them.

With --json: {scenario, seed, replicates, model_version, runs_failed, stands_out, power_notes,
  authority, rights, takeover,
  habits: {assumed, agreement, facts: [{kind, fact, body, known, simulated, agrees}]},
  power_balance: {groups: [{group, money_given, formal_power, indirect_power, veto_share,
    decisions_swung, dependence}], ...},
  stages: [{the columns of stages.csv}],
  timeline: [{change, share_of_runs, median_day, day_range}] if there are changes,
  recovery: [{the columns of recovery.csv}] if `without` names only changes,
  metrics: {id: {n, mean, sd, low, high, method, and with an adversary mean_honest, low_honest,
    high_honest, method_honest}}}, or {error: {place, found, expected, hint}}.";

/// Run a scenario many times and summarise the results
#[derive(clap::Args)]
#[command(after_help = format!("{EXAMPLES}\n\n{EXIT_CODES}"))]
pub(crate) struct Args {
    /// The scenario file
    scenario: PathBuf,
    /// Number of runs [default: from the scenario; 20 for the power balance]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MOST_RUNS))]
    replicates: Option<u64>,
    /// Random seed, a whole number up to 2^64 - 1 [default: from the scenario]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Result folder [default: output/NAME, where NAME is the scenario's name]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    #[command(flatten)]
    sets: EditOptions,
    #[command(flatten)]
    running: WorkArgs,
    /// Print all organisation-wide metrics and what each stage did, instead of the summary
    #[arg(long)]
    all: bool,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// Runs `folkmoot run`: simulates the scenario, writes the result folder and prints the summary.
///
/// # Errors
/// What is wrong with the scenario, the folder or the machine.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let scenario = scenario::load(&args.scenario, &scenario::with_seed(&args.sets, args.seed))?;
    let replicates = args.replicates.unwrap_or(u64::from(scenario.replicates));
    let out = args.out.clone().unwrap_or_else(|| Path::new("output").join(&scenario.name));
    let command = reproducing_command(args, &file_name(&args.scenario), &scenario).0;
    let has_given_replicates = args.replicates.is_some();
    let how = RunOptions { has_given_replicates, ..args.running.how(&command, &out) };
    let request = RunRequest { scenario: &scenario, replicates, how };
    run_options::install_handlers();
    check_against_rules(&scenario)?;
    let n_repeats = u64::from(!scenario.without.is_empty())
        + u64::from(scenario.studies_rule_under_attack())
        + u64::from(scenario.organisation.adversary.is_some());
    let mut bar = Bar::new(replicates + n_repeats * replicates.min(BESIDE));
    let ended = with_batch_bar_after(bar.handle(), "Disputes and further runs", || {
        run_scenario(&request, &STOP, &mut |progress| bar.update(progress))
    });
    bar.end(|_| Identity::of(&scenario.resolved).point, &out);
    let (mut finished, already) = match ended? {
        Completion::Finished(finished) => (finished, false),
        Completion::Already(finished) => (finished, true),
        Completion::Stopped(runs) => {
            let but = if runs.total() == replicates {
                " (the runs to compare them with are unfinished)"
            } else {
                ""
            };
            let hint = run_options::resume_hint(args.running.folder_options.force);
            return Err(run_options::interrupted(
                runs.total(),
                &format!("{replicates} runs{but}"),
                &out,
                &hint,
            ));
        }
    };
    let again = reproducing_command(args, &args.scenario.to_string_lossy(), &scenario)
        .out(args.out.as_deref())
        .0;
    let counter = habits_text::counter(args.running.threads);
    if finished.authority.has_days_put_off() {
        let n_runs = finished.runs.ok;
        let watch = || finished.rights.watch_alone(&scenario, n_runs, counter.threads, &STOP);
        with_batch_bar("Finding the causes of waits", watch)?;
    }
    let report = RunReport::new(&scenario, &finished);

    let mut habits = Habits::with_watched_runs(
        &[&scenario],
        &mut finished.watched.clone(),
        replicates,
        counter,
    )?;
    habits.align_with(&scenario, report.authority);
    let facts_of = |file: &str| {
        let fit = Line::new("fit").words([file]).option("--out", ["matched.toml"]).0;
        habits_text::render_facts(&habits, &fit)
    };
    let facts = facts_of(&args.scenario.to_string_lossy());

    let mut for_screen = habits.clone();
    for_screen.omit_count(&scenario);

    // The rings take a moment to count, so the screen and the file share all but their commands.
    let answer = run_summary::render(&report, &scenario, &for_screen.assumed);
    let for_file = answer.clone() + &facts_of(&file_name(&args.scenario));
    let has_attack = scenario.organisation.adversary.is_some();
    let has_readme = folder_readme::write(&out, &for_file, &command, has_attack);

    let text = || {
        if args.all {
            let correction = habits.describe_correction().unwrap_or_default();
            let habits = format!("{} {correction}", habits.assumed);
            return run_text::render(&report, &scenario, habits.trim(), &again) + &facts;
        }
        let stress = Line::new("stress").words([args.scenario.to_string_lossy().as_ref()]);
        let stress = stress.sets(args.sets.iter()).0;
        answer.clone() + &facts + &run_summary::render_ending(&scenario, &out, has_readme, &stress)
    };
    Output::new(args.json, text, || merge(json!(report), json!({ "habits": habits }))).print()?;

    messages::warn_of_gaps(&finished.rights.gaps());
    let code = run_options::report_completion(&out, already, &finished.runs, finished.undrawn)?;
    Ok(if finished.rights.n_failed() > 0 { ExitCode::from(3) } else { code })
}

/// Returns the command that reproduces the results, without the options for threads, folder or
/// resuming. Result files name the scenario by its bare file name, because a result does not depend
/// on where it was made.
fn reproducing_command(args: &Args, file: &str, scenario: &Scenario) -> Line {
    let is_overridden =
        |path: &str| path == "seed" || path == "replicates" && args.replicates.is_some();
    let sets = args.sets.iter().filter(|(path, _)| !is_overridden(path));
    Line::new("run")
        .words([file])
        .sets(sets)
        .option("--seed", [scenario.seed])
        .option("--replicates", args.replicates)
}
