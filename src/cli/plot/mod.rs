//! `folkmoot plot`: draws plots from the tables of a result folder.

mod survey;

use super::command_line::Line;
use super::result_folders::{self, axes};
use super::{Failure, Output, messages};
use crate::export::Drawing;
use crate::export::survey::Survey;
use crate::folder::Kind;
use crate::tables::{Settings, Tables};
use serde_json::json;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new window_and_threshold
  folkmoot sweep window_and_threshold.toml --replicates 20 --out grid
  folkmoot plot grid   every plot that fits the design
  folkmoot plot grid --kind map,front --metric harm_passed_share,delay_p90_days
  folkmoot plot grid --by window --kind ribbon,ecdf
  folkmoot plot grid --front decisions_per_month:up,power_imbalance:down

Kinds:
  map        a heat map of two levers; framed cells are not significantly worse than the best
  ribbon     along one numeric lever: the mean, its interval, and a band that contains most runs
  multiples  small ribbons, one for each value of a second lever; for a sampled design, one per axis
  intervals  a dot and an interval per setting, the best first
  front      two metrics against each other; settings that are significantly dominated are grey
  ecdf       for up to 8 settings: the share of runs at or below each value
  time       a time series for each setting; needs `report_every` in the experiment

Plots are drawn from the result tables alone and written to DIR/plots as SVG and PNG, replacing existing
files. The title states the finding and the caption describes the data. --front names two metrics, each with
:up or :down if columns.csv gives no direction; the default is throughput against power balance.

With --json one object: {written: [path], titles: [text], skipped: [{kind, needs, found}]};
or {error: {place, found, expected, hint}}.";

/// Draw plots from the tables of a result folder
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The result folder
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// Kinds of plot [default: all that fit the design]
    #[arg(long = "kind", value_name = "KIND,...", value_delimiter = ',', value_parser = kind)]
    kinds: Vec<Kind>,
    /// Ids of the metrics, at most six in one plot [default: those that the experiment reports]
    #[arg(long = "metric", value_name = "ID,...", value_delimiter = ',')]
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
    /// Print one JSON object instead of text
    #[arg(long)]
    pub json: bool,
}

fn kind(text: &str) -> Result<Kind, String> {
    let words: Vec<&str> = Kind::ALL.iter().map(|kind| kind.word()).collect();
    let found = Kind::ALL.into_iter().find(|kind| kind.word() == text);
    found.ok_or_else(|| format!("expected one of {}", words.join(", ")))
}

/// A metric, and whether more of it is better.
type Side = (usize, bool);

/// Draws them.
///
/// # Errors
/// When it is no finished result folder, an axis or a metric is not there, a kind that was asked for does not fit, or the disk
/// refuses.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let tables = result_folders::open(&args.folder, &args.worlds)?;
    let by = if args.by.is_empty() { tables.levers() } else { axes(&tables, "--by", &args.by)? };
    let settings = Settings::of(&tables, &by)?;
    let metrics = result_folders::metrics(&tables, &args.metrics)?;
    let survey = survey::of(&tables, &settings, (&metrics, pair(&tables, args)?), command(args, &tables))?;
    let asked = if args.kinds.is_empty() { Kind::ALL.to_vec() } else { args.kinds.clone() };
    let (mut files, mut titles, mut skipped) = (Vec::new(), Vec::new(), Vec::new());
    for kind in asked {
        match survey.draw(kind).transpose() {
            Some(drawn) => {
                titles.extend(drawn.as_ref().ok().map(Drawing::title));
                files.extend(result_folders::picture(&format!("plots/{}", kind.word()), drawn));
            }
            None if args.kinds.is_empty() => skipped.push(kind),
            None => return Err(does_not_fit(args, &survey, kind)),
        }
    }
    if titles.is_empty() && !skipped.is_empty() {
        return Err(does_not_fit(args, &survey, Kind::Intervals));
    }
    let is_written = result_folders::write(&args.folder, &files, true);
    let object = || {
        let written = files.iter().filter(|_| is_written).map(|(name, _)| args.folder.join(name).display().to_string());
        let why = |kind: &Kind| json!({ "kind": kind.word(), "needs": kind.needs(), "found": survey.lacks(*kind) });
        json!({ "written": written.collect::<Vec<_>>(), "titles": titles, "skipped": skipped.iter().map(why).collect::<Vec<_>>() })
    };
    // Pictures that could not be written say what they would have shown.
    Output::of(args.json, || if is_written { String::new() } else { titles.join("\n") + "\n" }, object).print()?;
    for kind in skipped.iter().filter(|_| !args.json) {
        messages::say(&format!("not drawn: {}, which needs {}; found {}", kind.word(), kind.needs(), survey.lacks(*kind)));
    }
    Ok(ExitCode::SUCCESS)
}

fn does_not_fit(args: &Args, survey: &Survey, kind: Kind) -> Failure {
    let hint = "`--by PATH,...` chooses the levers to group by; without `--kind`, every plot that fits the design is drawn";
    Failure::wrong(&format!("{} of {}", kind.word(), args.folder.display()), &survey.lacks(kind), kind.needs(), hint)
}

/// Throughput and power balance, where nobody asks for others.
const USUAL: [[&str; 3]; 2] = [
    ["decisions_per_month", "delivered_value_per_month", "delay_median_days"],
    ["power_imbalance", "decisive_share_top", "harm_passed_share"],
];

/// The metrics of the front; `None` if nobody asks for any and the usual ones are not there.
fn pair(tables: &Tables, args: &Args) -> Result<Option<[Side; 2]>, Failure> {
    let Some(text) = &args.front else {
        let [one, other] = USUAL.map(|ids| {
            let metric = ids.iter().find_map(|id| tables.metric(id))?;
            Some((metric, tables.metrics[metric].better.more()?))
        });
        return Ok(one.zip(other).map(Into::into));
    };
    let parts: Vec<&str> = text.split(',').map(str::trim).collect();
    let [one, other] = parts.as_slice() else {
        let hint = "for example `--front decisions_per_month:up,power_imbalance:down`";
        return Err(Failure::wrong("--front", &format!("`{text}`"), "two metrics with a comma between them", hint));
    };
    Ok(Some([side(tables, one)?, side(tables, other)?]))
}

/// `ID`, `ID:up` or `ID:down`.
fn side(tables: &Tables, text: &str) -> Result<Side, Failure> {
    let (id, way) = text.split_once(':').map_or((text, None), |(id, way)| (id, Some(way)));
    let metric = result_folders::metric(tables, "--front", id)?;
    let more = match way {
        Some("up") => Some(true),
        Some("down") => Some(false),
        Some(_) => None,
        None => tables.metrics[metric].better.more(),
    };
    more.map(|more| (metric, more)).ok_or_else(|| {
        let hint = format!("write `{id}:up` if higher is better, `{id}:down` if lower is better");
        Failure::wrong("--front", &format!("`{text}`"), "a metric with a direction", &hint)
    })
}

/// The line that gives the same pictures.
fn command(args: &Args, tables: &Tables) -> String {
    let line = Line::of("plot").words([result_folders::usual_folder(&tables.about.name)]).list("--metric", &args.metrics);
    line.list("--by", &args.by).list("--worlds", &args.worlds).option("--front", &args.front).0
}
