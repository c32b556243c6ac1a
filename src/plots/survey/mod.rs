//! The data for sweep plots: metrics by lever setting, from a sweep that was just run or read from
//! its tables.
//!
//! Start with `Survey`. It holds the levers, their values at each setting, and a `Response` for
//! each metric. Every vector "by setting" has the order of `Survey::settings`. A *sight* is a
//! metric's summary and rank at one setting, and a *course* is its time series. The screen and the
//! plots (in `plots::draw::survey`) read the same survey.
//!
//! - `context` collects what the tables do not say: the present setting, the attack and the alerts.
//! - `alerts` says at how many points the money runs out, quorums are missed or a step is locked.
//! - `lever` reads a lever's values as numbers for an axis.
//! - `for_readers` drops constant levers, words the switches, and orders the metrics.
//! - `index` rescales useful work so that a base setting is 100.
//! - `failing` leaves out the figures that failing requests distort.
//! - `power` chooses the measure of power to show.
//! - `counted` has the lines from the rules that differ between the settings.
//! - `curves` chooses the axis, the lines and the panels of the usual plot.
//! - `effect` says in words what the levers do to a metric.
//!
//! A difference between settings *counts* only if it is significant and exceeds the metric's
//! threshold, which is the threshold that comparisons use.

mod alerts;
mod context;
mod counted;
#[cfg(feature = "draw")]
mod curves;
mod effect;
mod failing;
mod for_readers;
mod index;
mod lever;
mod power;

pub use context::SweepContext;
#[cfg(feature = "draw")]
pub(crate) use curves::{Curve, Curves, Panel, Subject};
pub use for_readers::THEFTS;
pub use index::{IndexIntervals, is_relative, paired_intervals};
pub use lever::Lever;
pub use lever::is_quorum;

use super::{Head, RuleSetSummary};
use counted::CountedLine;
use failing::Outcome;
use folkmoot_base::format::{self, list};
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::{RankedSetting, Summary};
use folkmoot_engine::scenario::{NONE, UNCHANGED, all_shown};
use folkmoot_runs::folder::{Date, Kind};
use folkmoot_runs::plan::{SUM_OF_THEFT, THIEVES};
use folkmoot_runs::quantity::quoted;
use folkmoot_runs::tables::{Measure, Over, Settings, Standing};
use for_readers::AS_STATED;

/// The largest number of settings that are drawn one by one. More are treated as a sample.
pub const SAMPLED: usize = 60;

/// The most values of one lever that are better listed than drawn along an axis.
const MAX_LISTED: usize = 12;

/// The results for one metric at all settings of a sweep.
#[derive(Clone, Debug, PartialEq)]
pub struct Response {
    /// The metric's id, unit, definition and better side.
    pub measure: Measure,
    /// The metric's summary and rank at each setting.
    pub sights: Vec<RankedSetting>,
    /// The values of all runs, by setting, where they were kept.
    pub runs: Vec<Vec<f64>>,
    /// The metric's time series for each setting, if they were kept.
    pub courses: Vec<Vec<Date>>,
    /// The metric's trend along each axis, if there are too many settings to show one by one.
    pub trends: Vec<Trend>,
    /// The metric's name on screens and in plots.
    pub label: String,
    /// The largest difference that is too small to count.
    pub threshold: f64,
    /// Whether the metric is counted from the rules, and so has no simulation noise.
    pub is_exact: bool,
    /// The settings whose figure is left out, because failing requests distort it.
    pub omitted: Vec<usize>,
}

/// A metric along one axis of a sampled design, pooled over the other axes.
#[derive(Clone, Debug, PartialEq)]
pub struct Trend {
    /// The name of the axis.
    pub axis: String,
    /// The unit that follows the numbers on the axis.
    pub suffix: &'static str,
    /// Names of classes, at 0, 1, 2 ...; `None` for numbers.
    pub classes: Option<Vec<String>>,
    /// The position of each bin on the axis, in the displayed unit, and the summary of its points.
    pub bins: Vec<(f64, Summary)>,
}

/// The trade-off between two metrics, with each setting's place relative to the Pareto front.
#[derive(Clone, Debug, PartialEq)]
pub struct Front {
    /// The indices in `Survey::metrics` of the metrics on the x-axis and the y-axis.
    pub metrics: [usize; 2],
    /// For each of the two metrics, whether more is better.
    pub more: [bool; 2],
    /// For each setting, whether it is on the front or dominated.
    pub places: Vec<Standing>,
    /// Whether a plot may call a setting better. What a side can stop is better neither high nor
    /// low.
    pub is_ranked: bool,
}

/// The results of a sweep by setting and metric, as its screen and its plots need them.
#[derive(Clone, Debug, PartialEq)]
pub struct Survey {
    /// The heading and the footer of the plots.
    pub head: Head,
    /// What the means are taken over, such as runs or worlds.
    pub over: Over,
    /// How many of the first `metrics` get their own panels. The rest serve only the front.
    pub drawn: usize,
    /// The levers whose values distinguish the settings.
    pub levers: Vec<Lever>,
    /// Values of the levers, by setting, as people read them.
    pub settings: Vec<Vec<String>>,
    /// Metrics, in the order in which they are drawn.
    pub metrics: Vec<Response>,
    /// The trade-off between two of the metrics, if one was asked for.
    pub front: Option<Front>,
    /// By setting, the changes in the order in which they typically begin; empty where nothing is
    /// drawn over time.
    pub timelines: Vec<Vec<folkmoot_engine::metrics::Milestone>>,
    /// The settings as named rule sets, if the front is that of power balance and throughput; else
    /// empty.
    pub rule_sets: Vec<RuleSetSummary>,
    /// The setting that the scenario has without the experiment, if that is known.
    pub present: Option<usize>,
    /// What is known of the sweep besides its tables.
    pub context: SweepContext,
    /// The values that stand for a part that was taken out, such as `without ‘review’`.
    pub absences: Vec<String>,
    /// The values that need no name of a lever before them: `with ‘review’`, and all absences.
    pub phrases: Vec<String>,
    /// The settings in which nobody is dishonest, as far as that is known.
    pub honest_settings: Vec<usize>,
    /// The fewest absentees who can stop a body, if the levers change that number.
    pub absentees: Option<Response>,
    /// The lines from the rules that differ between the settings, and are not among the `metrics`.
    pub counted: Vec<CountedLine>,
    /// The intervals of the metrics that are shown as indices.
    pub index_intervals: IndexIntervals,
    /// What gets done and what fails at each setting; empty unless that is known.
    pub outcomes: Vec<Option<Outcome>>,
}

impl Survey {
    /// Creates a survey of the given settings and metrics, without a heading. `axes` holds the path
    /// and the name of each lever.
    pub fn new(
        axes: &[[&str; 2]],
        settings: &Settings,
        metrics: Vec<Response>,
        context: SweepContext,
    ) -> Survey {
        let lever = |(place, [path, name]): (usize, &[&str; 2])| {
            Lever::at(path, name, &settings.values(place))
        };
        let paths: Vec<&str> = axes.iter().map(|[path, _]| *path).collect();
        let has_all_levers = !paths.is_empty() && context.lever_paths == paths;
        let is_honest = |at: &usize| {
            context.is_honest || has_all_levers && !context.attacked.contains(&settings.cells[*at])
        };

        let mut shown = shown_settings(&settings.cells);
        for (cell, path) in shown.iter_mut().flat_map(|cells| cells.iter_mut().zip(&paths)) {
            *cell = value_words(path, cell);
        }

        let mut counted =
            if has_all_levers { context.counts.at(&settings.cells) } else { Vec::new() };
        counted.retain(|line| metrics.iter().all(|seen| seen.measure.id != line.id));

        Survey {
            counted,
            head: Head::default(),
            over: settings.over,
            drawn: metrics.len(),
            levers: axes.iter().enumerate().map(lever).collect(),
            settings: shown,
            metrics,
            front: None,
            timelines: Vec::new(),
            rule_sets: Vec::new(),
            present: settings.cells.iter().position(|cells| context.is_present(&paths, cells)),
            honest_settings: (0..settings.len()).filter(is_honest).collect(),
            absentees: if has_all_levers {
                context.absentees.response(&settings.cells)
            } else {
                None
            },
            outcomes: if has_all_levers {
                context.outcomes.at(&settings.cells)
            } else {
                Vec::new()
            },
            context,
            absences: Vec::new(),
            phrases: Vec::new(),
            index_intervals: IndexIntervals::new(),
        }
    }

    /// Returns the kinds of plot that show the mean of each setting, the most suitable for this
    /// design first.
    pub fn kinds_of_means(&self) -> [Kind; 4] {
        match self.levers.len() {
            1 if self.settings.len() <= MAX_LISTED => {
                [Kind::Intervals, Kind::Ribbon, Kind::Map, Kind::Multiples]
            }
            _ => [Kind::Ribbon, Kind::Map, Kind::Intervals, Kind::Multiples],
        }
    }

    /// Describes a setting by its levers and their values: `window = 3 days, seats = 2`.
    pub fn words(&self, setting: usize) -> String {
        let mut parts = Vec::new();
        for (Lever { name, .. }, cell) in self.levers.iter().zip(&self.settings[setting]) {
            parts.push(if self.phrases.contains(cell) {
                cell.clone()
            } else {
                format!("{name} = {cell}")
            });
        }
        format::distinct(parts).join(", ")
    }

    /// Words a setting so that it can follow a figure: `with seats = 2, without ‘review’`.
    pub(crate) fn condition(&self, setting: usize) -> String {
        let mut parts = Vec::new();
        let mut phrases = Vec::new();
        for (Lever { name, .. }, cell) in self.levers.iter().zip(&self.settings[setting]) {
            if self.phrases.contains(cell) {
                phrases.push(cell.clone());
            } else {
                let start = if parts.is_empty() { "with " } else { "" };
                parts.push(format!("{start}{name} = {cell}"));
            }
        }

        parts.extend(format::distinct(phrases));
        parts.join(", ")
    }

    /// Returns a short label for a setting, with its values only: `3 days, 2`. A part of the
    /// scenario goes by its name: `without ‘review’, with ‘exit’`. Where the settings leave some
    /// levers unchanged, it names those that it changes: `objections needed: 4`.
    pub fn label(&self, setting: usize) -> String {
        if self.levers.len() > 1 && self.settings.iter().flatten().any(|cell| cell == AS_STATED) {
            let mut changed: Vec<usize> = (0..self.levers.len()).collect();
            changed.retain(|lever| self.settings[setting][*lever] != AS_STATED);
            return self.name_values(setting, &changed).unwrap_or_else(|| AS_STATED.to_owned());
        }

        let is_honest = self.honest_settings.contains(&setting);
        let cell = |(lever, cell): (&Lever, &String)| match lever.name.as_str() {
            THIEVES if self.levers.len() > 1 => Some(match cell.as_str() {
                "0" => "no thief".to_owned(),
                "1" => "1 thief".to_owned(),
                count => format!("{count} thieves"),
            }),
            SUM_OF_THEFT if self.levers.len() > 1 => {
                (!is_honest && cell != NO_LIMIT).then(|| format!("asks {cell}"))
            }
            name => Some(value_label(name, cell)),
        };
        let mut parts: Vec<String> =
            self.levers.iter().zip(&self.settings[setting]).filter_map(cell).collect();
        parts.dedup_by(|one, other| one == other && self.absences.contains(one));
        parts.join(", ")
    }

    /// Words the values of some levers at a setting, each after its name; `None` without levers.
    fn name_values(&self, setting: usize, levers: &[usize]) -> Option<String> {
        let mut parts = Vec::new();
        for &lever in levers {
            let name = &self.levers[lever].name;
            let cell = &self.settings[setting][lever];
            let value = value_label(name, cell);
            let needs_name = value == *cell && !self.phrases.contains(cell) && name != "scenario";
            parts.push(if needs_name { format!("{name}: {value}") } else { value });
        }
        (!parts.is_empty()).then(|| format::distinct(parts).join("; "))
    }

    /// Lists the names of the levers: `window and seats`.
    pub fn names(&self) -> String {
        let names: Vec<_> = self.levers.iter().map(|lever| lever.name.clone()).collect();
        if names.is_empty() { "nothing".to_owned() } else { list(&names) }
    }

    /// Says in a few words why a kind of plot cannot be drawn from this survey.
    pub fn lacks(&self, kind: Kind) -> String {
        let settings = format!("{} settings of {}", self.settings.len(), self.names());
        match (kind, self.levers.as_slice()) {
            (Kind::Time, _) if self.metrics.iter().all(|seen| seen.courses.is_empty()) => {
                "no `series.csv`; `report_every = \"30 days\"` in the experiment makes one".to_owned()
            }
            (_, []) => "results in which no lever varies".to_owned(),
            (Kind::Ribbon, [only]) if only.numbers.is_none() => format!("{}, which has words and no numbers", only.name),
            (Kind::Front, _) if self.settings.len() <= SAMPLED && self.front.is_none() => {
                "no pair of metrics with a better side among the usual ones; `--front ID:up,ID:down` names two".to_owned()
            }
            _ => settings,
        }
    }
}

/// The size of a thief's requests, if the plan does not limit it.
const NO_LIMIT: &str = "no limit";

/// Returns the label for a value of a lever: a part of the scenario goes by the lever's name.
pub fn value_label(lever: &str, cell: &str) -> String {
    match cell {
        NONE => format!("without {}", part_name(lever)),
        UNCHANGED => format!("with {}", part_name(lever)),
        _ if lever == "scenario" => cell.replace('_', " "),
        _ => cell.to_owned(),
    }
}

/// Returns the name of a part of the scenario, in quotes unless it reads as a noun: `the veto`.
fn part_name(lever: &str) -> String {
    if lever.starts_with("the ") { lever.to_owned() } else { quoted(lever) }
}

/// Puts a value of the key at `path` into words, if the value is a keyword or a table of one key.
pub fn value_words(path: &str, cell: &str) -> String {
    match (path, cell) {
        ("exit.takes", "own_uncommitted") => return "own unspent money".to_owned(),
        ("exit.takes", "pro_rata") => return "share of the pool".to_owned(),
        (_, "none") if path.ends_with("self_deal.sum") => return NO_LIMIT.to_owned(),
        _ if !cell.starts_with('{') => return cell.to_owned(),
        _ => {}
    }

    let Ok(toml::Value::Table(table)) = cell.parse() else { return cell.to_owned() };
    match Vec::from_iter(&table)[..] {
        [(key, toml::Value::String(share))] if key == "participation" || lever::is_quorum(path) => {
            share.clone()
        }
        [(key, toml::Value::String(text))] => format!("{} {text}", key.replace('_', " ")),
        [(key, toml::Value::Integer(n))] if key == "members" && *n > 1 => format!("{n} members"),
        [(key, toml::Value::Integer(n))] => format!("{} {n}", key.replace('_', " ")),
        _ => cell.to_owned(),
    }
}

/// Returns the numbers in ascending order, without duplicates.
pub fn distinct(numbers: &[f64]) -> Vec<f64> {
    let mut sorted = numbers.to_vec();
    sort_numbers(&mut sorted);
    sorted.dedup_by(|a, b| (*a - *b).abs() < 1e-12);
    sorted
}

/// Formats the lever values of all settings for display. The values of one axis are formatted
/// together.
pub fn shown_settings(settings: &[Vec<String>]) -> Vec<Vec<String>> {
    let n = settings.first().map_or(0, Vec::len);
    let of_axis = |axis: usize| {
        all_shown(&settings.iter().map(|cells| cells[axis].as_str()).collect::<Vec<&str>>())
    };
    let axes: Vec<Vec<String>> = (0..n).map(of_axis).collect();
    (0..settings.len())
        .map(|setting| axes.iter().map(|cells| cells[setting].clone()).collect())
        .collect()
}

/// Returns whether there are several settings, and all have the same mean, interval and quantiles.
pub fn is_same_everywhere(sights: &[RankedSetting]) -> bool {
    let [first, _, ..] = sights else { return false };
    first.summary.is_some() && sights.iter().all(|sight| sight.summary == first.summary)
}

impl Response {
    /// Returns the index of the setting with the best mean.
    pub fn best(&self) -> Option<usize> {
        self.sights.iter().position(|sight| sight.best)
    }
}
