//! `folkmoot summarize`: summarises the tables of a result folder by setting.

mod text;

use super::number_format::prefixed;
use super::{Failure, Output, habits_text, messages, result_folders};
use crate::cli::run_options::on_own_threads;
use crate::report::stored_sweep::{stored_context, sweep_origin};
use crate::report::summary::{SummaryReport, summarize_metrics};
use folkmoot_plots::survey::SweepContext;
use folkmoot_runs::folder::{CONTRASTS, SETTINGS, SUMMARY};
use folkmoot_runs::tables::{Question, Settings};
use folkmoot_sweep::final_tables::by_setting;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot new window_and_threshold
  folkmoot sweep window_and_threshold.toml --replicates 20 --out grid
  folkmoot summarize grid
  folkmoot summarize grid --by window      averaged over the other levers
  folkmoot summarize grid --baseline 'window=72 hours' --baseline seats=2
  folkmoot summarize grid --metrics all
  folkmoot summarize grid --worlds seats   treat an axis as uncertain, not as a lever

Reads runs.csv (columns point, replicate, status, metrics) and points.csv (point, one column per
axis). columns.csv, if present, gives units, directions and which axes are worlds; without it, name
the worlds with --worlds. A merged folder works too, as does another program's output with these
columns. Rows whose status is not `ok` are left out. Empty cells and marks such as `-`, `.`, `?`,
`NA` and `null` count as missing values.

Runs are grouped into settings by the levers, or by the axes in --by; other levers are averaged over
within each replicate. Intervals are over runs, even if several worlds were listed; if worlds were
sampled, they are over the world means. They contain the true value in about 95 % of studies.
Coverage is higher for evenly spread designs (latin_hypercube, sobol), which are treated as random
samples, and lower for very skewed values: 85 to 93 % with many runs, down to 65 % with five. A few
runs that all have the same value get no interval. Intervals, `best` and `near` cannot reflect
events that no run contains: a large loss that occurs once in 100 runs needs several hundred runs.
If another program's worlds cross the sampled values of two axes, they are treated as independent
although they share values, so their intervals are too narrow.

Differences from the baseline are paired by replicate and world, with Holm's adjustment over the
settings of a metric. If levers were sampled, each setting is adjusted linearly to the mean of the
other levers and compared as an unpaired sample; if other levers are confounded with it, the report
states that instead. `near` marks a setting that is within the indifference zone of the best, at
95 % confidence. The zone is --zone, 1 % by default: percentage points for a share, otherwise a
percentage of the baseline's mean. With several worlds, `worst` is a setting's mean in its worst
observed world (simulation noise included), and `regret` is its largest shortfall from the best
setting in the same world. power_imbalance, which `run` pools over all runs, is a mean here.

`standing` is `best` for the setting with the best mean, `may_be` for one that is not significantly
worse, and otherwise `behind`. The 95 % confidence holds for all settings together. In the printed
table, `n` is the number of runs or sampled worlds with a value, `by` the method of the interval
(such as Student's `t`), and `sd` the standard deviation. The columns from `5 %` to `95 %` are
quantiles, and `p` is the adjusted p value of the difference.

Writes settings.csv and contrasts.csv (every metric) into DIR, and summary.csv if the folder has
none. Existing tables are replaced only with --force.

With --json one object:
  {name, model_version, runs, runs_failed, worlds, baseline, zone, warnings: [text],
   settings: [{axes: {path: cell},
   metrics: {id: {runs, runs_with_value, n, mean, sd, low, high, method, q05, q25, q50, q75, q95,
   standing, near, worst, regret, difference: {n, mean, low, high, variance_ratio, p, p_holm}}}}]},
   `n` counting runs or worlds with a value, `difference` being null at the baseline; for a folder
   of `run` with an attack also mean_honest, low_honest, high_honest and method_honest;
or {error: {place, found, expected, hint}}.";

/// Summarise a result folder: means, quantiles, differences from a baseline, the best setting
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The result folder
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// Axes to group the runs by [default: all levers]
    #[arg(long, value_name = "PATH,...", value_delimiter = ',')]
    by: Vec<String>,
    /// Ids of the metrics to report; `all` for every one
    /// [default: those that the experiment reports]
    #[arg(long, value_name = "ID,...", value_delimiter = ',')]
    metrics: Vec<String>,
    /// The setting to compare the others with; give once per axis
    /// [default: from the experiment, otherwise the first]
    #[arg(long, value_name = "PATH=VALUE")]
    baseline: Vec<String>,
    /// Indifference zone: differences up to this size are treated as unimportant
    #[arg(long, value_name = "SHARE", default_value = "1%")]
    zone: String,
    /// Axes to treat as uncertain inputs, if columns.csv does not mark them as worlds
    #[arg(long, value_name = "PATH,...", value_delimiter = ',')]
    worlds: Vec<String>,
    /// Replace existing tables
    #[arg(long)]
    force: bool,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

/// Runs `folkmoot summarize`: calls [`analyse`] and prints its output.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    messages::print(&analyse(args, None)?)
}

/// Summarises the results, writes the tables into their folder, and returns the output. A sweep
/// passes its context, which is otherwise read from the folder.
///
/// # Errors
/// When it is no finished result folder, or an axis or a metric is not there.
pub(crate) fn analyse(args: &Args, context: Option<SweepContext>) -> Result<String, Failure> {
    let zone = parse_indifference_zone(&args.zone)?;
    let tables = result_folders::open_tables(&args.folder, &args.worlds)?;
    let report = SummaryReport::new(&tables, &args.metrics, &args.by, &args.baseline, zone)?;
    let SummaryReport { settings, question, .. } = &report;
    let all_metrics: Vec<_> = (0..tables.metrics.len()).collect();
    if !settings.by.is_empty()
        && (args.force || [SETTINGS, CONTRASTS].iter().any(|name| !args.folder.join(name).exists()))
    {
        let is_complete = report.answers.iter().map(|answer| &answer.metric).eq(&all_metrics);
        let all = if is_complete {
            &report.answers
        } else {
            &summarize_metrics(&tables, settings, &all_metrics, *question)?
        };
        let contrasts = by_setting::contrasts(&tables, settings, all, question.baseline);
        let files =
            [(SETTINGS, by_setting::settings(&tables, settings, all)), (CONTRASTS, contrasts)];
        result_folders::write_derived(&args.folder, &files, args.force);
    }
    if !args.folder.join(SUMMARY).exists() {
        let points = Settings::of(&tables, &(0..tables.axes.len()).collect::<Vec<_>>())?;
        let all =
            summarize_metrics(&tables, &points, &all_metrics, Question { baseline: 0, zone })?;
        result_folders::write_derived(
            &args.folder,
            &[(SUMMARY, by_setting::summary(&tables, &points, &all))],
            false,
        );
    }

    // A sweep tells of the habits itself, and JSON has neither them nor the context.
    let origin = if context.is_some() || args.json {
        None
    } else {
        on_own_threads(|| sweep_origin(&args.folder, &tables))?
    };
    let context = context.unwrap_or_else(|| stored_context(&args.folder, origin.as_ref(), &tables));

    let mut habits = String::new();
    if let Some(origin) = origin
        && origin.same_version()
        && tables.failed == 0
    {
        habits = habits_text::render(&habits_text::count_for_sweep(&origin.plan, None)?.describe());
    }

    let render = || text::render(&report, context) + &prefixed("\n", &habits);
    Ok(Output::new(args.json, render, || &report).text)
}

fn parse_indifference_zone(text: &str) -> Result<f64, Failure> {
    let hint = "`--zone 1%` treats a difference of one percentage point as unimportant";
    let wrong = || Failure::wrong("--zone", &format!("`{text}`"), "a share between 0 and 1", hint);
    super::arguments::parse_share(text).ok_or_else(wrong)
}
