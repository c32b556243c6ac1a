//! `folkmoot plot`: draws plots from the tables of a result folder, or compares the rule sets of
//! several.

use super::command_line::Line;
use super::{Failure, Output, messages, result_folders};
use crate::cli::run_options::on_own_threads;
use crate::report::stored_sweep::{stored_context, sweep_origin};
use crate::report::{PlotReport, SkippedPlot, plot_data, rule_set_plots};
use folkmoot_plots::survey::SweepContext;
use folkmoot_runs::folder::{Kind, refuse_results, write_outputs};
use folkmoot_runs::plan::{EXPERIMENT, SCENARIO};
use folkmoot_runs::tables::Tables;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  folkmoot new window_and_threshold
  folkmoot sweep window_and_threshold.toml --replicates 20 --out grid
  folkmoot plot grid   every plot that fits the design
  folkmoot plot grid --kind map,front --metrics harm_passed_share,delay_p90_days
  folkmoot plot grid --metrics delay_p90_days --out figure-2   keeps the plots in grid
  folkmoot plot grid --by window --kind ribbon,ecdf
  folkmoot plot grid --front delay_p90_days:down,harm_passed_share:down
  folkmoot run partnership.toml --replicates 20 --out four
  folkmoot run partnership.toml --replicates 20 --set people.core.count=6 --out six
  folkmoot plot four six --out both   power, and power against throughput

Kinds:
  curves     a numeric lever across and the outcomes up, with a line for each of up to six settings
             of the other levers
  map        a heat map of two levers; framed cells are the best, or close to it
  ribbon     along one numeric lever: the mean, its interval, and a band that contains most runs
  multiples  small ribbons, one for each value of a second lever; for a sampled design, one per axis
  intervals  a dot and an interval per setting, the best first
  front      power balance against throughput, or the two metrics of --front
  ecdf       for up to 8 settings: the share of runs at or below each value
  time       a time series for each setting; needs `report_every` in the experiment

Plots are drawn from the result tables and written to plots/ in DIR or in --out, as SVG and PNG,
replacing existing files. The title is the sweep's question, and the finding is below it. Curves, map,
ribbon, multiples and intervals show the same means, so without --kind at most one is drawn. Metrics
that do not fit on a page are left out. --front names two metrics, each with :up or :down if columns.csv gives no direction; clearly dominated settings are then grey.

A metric's scale spans at least four times its threshold, so that a small difference looks small.
Characters that the built-in fonts lack, such as Chinese ones, appear as question marks in the PNG,
but are correct in the SVG.

Given up to 16 folders written by `run`, or one with only --out, it compares their rule sets:
plots/power shows money given and the measures of power on one scale, and plots/front the strongest
member's voting power (formal_power_top) against useful work (followed_value_per_month), in the
first folder's unit of value. Both are with everybody honest.

With --json one object: {written: [path], titles: [text], skipped: [{kind, needs, found}]};
or {error: {place, found, expected, hint}}.";

/// The options that apply to one folder only.
const SWEEP_OPTIONS: [&str; 5] = ["kinds", "metrics", "by", "front", "worlds"];

/// Draw plots from the tables of one or more result folders
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The result folder
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// Further folders written by `run`, to compare their rule sets
    #[arg(value_name = "DIR", conflicts_with_all = SWEEP_OPTIONS)]
    others: Vec<PathBuf>,
    /// Folder whose plots/ gets the plots [default: DIR; for several, output/rule_sets]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Kinds of plot [default: all that fit the design]
    #[arg(long = "kind", value_name = "KIND,...", value_delimiter = ',', value_parser = parse_plot_kind)]
    kinds: Vec<Kind>,
    /// Ids of the metrics, at most six in one plot [default: those that the experiment reports]
    #[arg(long, value_name = "ID,...", value_delimiter = ',')]
    metrics: Vec<String>,
    /// Axes to group the runs by [default: all levers]
    #[arg(long, value_name = "PATH,...", value_delimiter = ',')]
    by: Vec<String>,
    /// Two metrics for the kind `front`
    #[arg(long, value_name = "ID[:up|:down],ID[:up|:down]")]
    front: Option<String>,
    /// Axes to treat as uncertain inputs, if columns.csv does not mark them as worlds
    #[arg(long, value_name = "PATH,...", value_delimiter = ',')]
    worlds: Vec<String>,
    #[command(flatten)]
    _force: crate::cli::result_folders::AlwaysForced,
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

impl Args {
    /// Returns whether there are several folders, or one of `run` with `--out` alone.
    fn compares_rule_sets(&self) -> bool {
        let has_options = !self.kinds.is_empty()
            || self.front.is_some()
            || [&self.metrics, &self.by, &self.worlds].iter().any(|list| !list.is_empty());
        let is_of_run =
            self.folder.join(SCENARIO).exists() && !self.folder.join(EXPERIMENT).exists();
        !self.others.is_empty() || self.out.is_some() && is_of_run && !has_options
    }
}

fn parse_plot_kind(text: &str) -> Result<Kind, String> {
    let found = Kind::ALL.iter().copied().find(|kind| kind.word() == text);
    let words: Vec<&str> = Kind::ALL.iter().map(|kind| kind.word()).collect();
    found.ok_or_else(|| format!("expected one of {}", words.join(", ")))
}

/// Draws the plots.
///
/// # Errors
/// When it is no finished result folder, an axis or a metric is not there, a kind that was asked
/// for does not fit, or the disk refuses.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    if args.compares_rule_sets() {
        return compare_folders(args, args.out.as_deref().unwrap_or(Path::new("output/rule_sets")));
    }
    draw_folder(args, None)
}

/// Draws the plots of one folder. A sweep passes its context, which is otherwise read from the
/// folder.
pub(crate) fn draw_folder(args: &Args, context: Option<SweepContext>) -> Result<(), Failure> {
    let out = args.out.as_deref().unwrap_or(&args.folder);
    if out != args.folder {
        refuse_results(out)?;
    }

    let tables = result_folders::open_tables(&args.folder, &args.worlds)?;
    let context = match context {
        Some(context) => context,
        None => {
            let origin = on_own_threads(|| sweep_origin(&args.folder, &tables))?;
            stored_context(&args.folder, origin.as_ref(), &tables)
        }
    };
    let command = reproducing_command(args, &tables);
    let data =
        plot_data(context, &tables, [&args.metrics, &args.by], args.front.as_deref(), command)?
            .for_readers();

    let is_default = args.metrics.is_empty() && args.by.is_empty() && args.worlds.is_empty();
    let levers = (is_default && out.join("plots/levers.svg").exists()).then_some("levers");
    let mut report = PlotReport::without_duplicates(&data, &args.kinds, &args.folder, levers)?;
    let to_files = |(kind, drawn): (Kind, _)| {
        result_folders::plot_files(&format!("plots/{}", kind.word()), drawn)
    };
    let files: Vec<_> = report.drawings.drain(..).flat_map(to_files).collect();
    let is_written = result_folders::write_derived(out, &files, true);
    report.written = files
        .iter()
        .filter(|_| is_written)
        .map(|(name, _)| out.join(name).display().to_string())
        .collect();
    // The titles are printed if the plots could not be written.
    Output::new(
        args.json,
        || if is_written { String::new() } else { report.titles.join("\n") + "\n" },
        || &report,
    )
    .print()?;
    for SkippedPlot { kind, needs, found } in report.skipped.iter().filter(|_| !args.json) {
        messages::say(&format!("not drawn: {kind}, which needs {needs}; found {found}"));
    }
    Ok(())
}

/// Draws the plots that compare the rule sets of all folders, and writes them into `out`.
fn compare_folders(args: &Args, out: &Path) -> Result<(), Failure> {
    refuse_results(out)?;
    let open = |folder| Ok((folder, result_folders::open_tables(PathBuf::as_path(folder), &[])?));
    let folders = [&args.folder]
        .into_iter()
        .chain(&args.others)
        .map(open)
        .collect::<Result<Vec<_>, Failure>>()?;
    let command = Line::new("plot")
        .words(folders.iter().map(|(_, tables)| result_folders::default_folder(&tables.about.name)))
        .0;

    let mut report = PlotReport::default();
    let mut files = Vec::new();
    for (stem, picture) in rule_set_plots(&folders, &command)? {
        let drawing = picture.draw()?;
        report.titles.push(drawing.title());
        files.extend(result_folders::plot_files(&format!("plots/{stem}"), Ok(drawing)));
    }

    let delivery = write_outputs(out, &files, true)?;
    result_folders::report_set_aside(&delivery.aside);
    report.written = delivery.written.iter().map(|path| path.display().to_string()).collect();
    Output::new(args.json, || report.titles.join("\n") + "\n", || &report).print()?;
    messages::say(&format!("written: {}", report.written.join(", ")));
    Ok(())
}

/// Returns the command that reproduces the plots.
fn reproducing_command(args: &Args, tables: &Tables) -> String {
    let line = Line::new("plot")
        .words([result_folders::default_folder(&tables.about.name)])
        .list("--metrics", &args.metrics);
    line.list("--by", &args.by).list("--worlds", &args.worlds).option("--front", &args.front).0
}
