//! Sensitivity analysis of a finished sweep: ranks inputs by their effect on outcomes, from its
//! tables.
//!
//! ```text
//!   points.csv, design.csv, runs.csv --> replicates by row --> stats::sensitivity --> ranking
//!   experiment.toml                  --> kind of design    -/
//! ```
//!
//! Nothing is run here, and no scenario is read: a folder that was merged, or brought from
//! elsewhere, gives the same answer.

mod sweep_tables;

pub use sweep_tables::SweepTables;

use folkmoot_base::random::{Key, RandomSource};
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::mean;
use folkmoot_base::stats::sensitivity::{
    self as stats, BLOCKS, Cell, Estimate, Input, Luck, Measure, ROWS, WALKS,
};
use folkmoot_engine::metrics::{Unit, missing_metric_hint};
use folkmoot_engine::scenario::{did_you_mean, number};
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::plan::{
    AxisHead, DesignKind, EXPERIMENT, Group, Plan, Provenance, REPORTED, short, two_words,
};
use folkmoot_runs::tables::Measure as Column;
use std::collections::BTreeSet;
use std::path::Path;

/// Estimates up to this size are 0, but for the rounding of a sum.
const ROUNDING: f64 = 1e-12;

/// The result of a sensitivity analysis of a finished sweep.
#[derive(Debug)]
pub struct Sensitivity {
    /// The sweep's tables and manifest.
    pub swept: SweepTables,
    /// The kind of design that sampled the sweep's rows.
    pub way: DesignKind,
    /// The inputs; their short names have two words at least.
    pub inputs: Vec<AxisHead>,
    /// The sample size of each analysis, and its unit: `walks`, `samples` or `points`.
    pub size: (usize, &'static str),
    /// One analysis for each metric and each setting of the axes that are held fixed.
    pub findings: Vec<Dependence>,
    /// The ids of the metrics that are constant or have no value, each with the reason.
    pub left_out: Vec<(String, String)>,
}

/// The estimated sensitivity of one metric to the inputs of a sweep.
#[derive(Clone, Debug, PartialEq)]
pub struct Dependence {
    /// The metric.
    pub metric: Column,
    /// The values of the axes that are held fixed, as text; empty if no other axis varies.
    pub at: String,
    /// Every sensitivity measure that was estimated, for the inputs and for simulation noise.
    pub estimates: Vec<Estimate>,
    /// Inputs that have a ranking measure, the largest first.
    pub ranking: Vec<usize>,
    /// Groups of inputs that move together, so that nobody can tell what each of them does.
    pub together: Vec<Vec<usize>>,
    /// The number of runs with a value of the metric, and the number of all runs that did not fail.
    pub runs: [usize; 2],
}

impl Dependence {
    /// Returns the unit of the metric, or `Unit::Score` if the tables give none.
    pub fn unit(&self) -> Unit {
        self.metric.unit.unwrap_or(Unit::Score)
    }

    /// Returns the estimate of `measure` for an input, or for simulation noise if `input` is
    /// `None`. An input that moves together with others gets their joint rank correlation.
    pub fn of(&self, input: Option<usize>, measure: Measure) -> Option<&Estimate> {
        let fits = |found: Measure| {
            found == measure || (found, measure) == (Measure::PrccTogether, Measure::Prcc)
        };
        self.estimates.iter().find(|estimate| estimate.input == input && fits(estimate.measure))
    }

    /// Returns the estimate that shows an input's influence to be significant, if any does. That is
    /// the ranking measure if it exceeds its noise floor, else a rank correlation whose size does,
    /// else a mean elementary effect whose interval excludes 0. Without a floor, any value above 0
    /// is enough.
    pub fn told(&self, input: usize) -> Option<&Estimate> {
        let ranking = self
            .estimates
            .iter()
            .find(|estimate| estimate.input == Some(input) && estimate.measure.ranks());
        // Outcomes of a few sizes often lie on their floor, but for the rounding of a sum.
        let above = |size: f64, floor: Measure| {
            size > (1.0 + 1e-9)
                * self.of(Some(input), floor).map_or(0.0, |floor| floor.value).max(ROUNDING)
        };
        let correlation = || {
            self.of(Some(input), Measure::Prcc)
                .filter(|found| above(found.value.abs(), Measure::PrccFloor))
        };
        // Noise adds to the size of every effect, but cancels in the signed mean.
        let signed = || {
            let mean = self.of(Some(input), Measure::Mu)?;
            let (low, high) = mean.interval?;
            (low > ROUNDING || high < -ROUNDING).then_some(mean)
        };
        let ranking = ranking.filter(|found| above(found.value, Measure::Floor));
        ranking.or_else(correlation).or_else(signed)
    }

    /// Returns the other inputs that move together with `input`.
    pub fn fellows(&self, input: usize) -> impl Iterator<Item = usize> {
        let group = self.together.iter().find(|group| group.contains(&input));
        group.into_iter().flatten().copied().filter(move |other| *other != input)
    }
}

/// Checks, before a sweep is run, that its sensitivity can be analysed. Refuses unknown metrics,
/// too few rows, and a design with gaps.
///
/// # Errors
/// As [`sensitivity`], for the experiment at `path`.
pub fn foresee(path: &Path, plan: &Plan, metrics: &[String]) -> Result<(), Error> {
    let rows: Vec<&[String]> =
        plan.rows.iter().map(|&point| plan.points[point].values.as_slice()).collect();
    let provenance = Provenance::of(path, plan.base.seed, &rows)?;
    checked_sample_size(path, &provenance)?;
    let known: Vec<&str> = plan.columns.iter().map(|column| column.id.as_str()).collect();
    metrics.iter().try_for_each(|id| {
        metric_index(id, &known, "`folkmoot metrics SCENARIO` lists them").map(drop)
    })
}

/// Reads a finished sweep and ranks its inputs by their effect on each metric. `metrics` are ids;
/// if empty, the metrics that the experiment reports are used.
///
/// # Errors
/// When the folder holds no finished sweep, a metric is not there, there are too few rows, or
/// nothing varies.
pub fn sensitivity(folder: &Path, metrics: &[String]) -> Result<Sensitivity, Error> {
    let swept = SweepTables::read(folder)?;
    let rows: Vec<&[String]> = swept.rows.iter().map(|&point| swept.values(point)).collect();
    let provenance = Provenance::of(&folder.join(EXPERIMENT), swept.manifest.seed, &rows)?;

    let tables = &swept.tables;
    let paths: Vec<&str> =
        provenance.inputs.iter().map(|&axis| tables.axes[axis].path.as_str()).collect();
    let head = |&axis: &usize| {
        let axis = &tables.axes[axis];
        let short = two_words(&axis.path, short(&axis.path, &paths));
        AxisHead { path: axis.path.clone(), short, name: axis.name.clone(), role: axis.role }
    };
    let inputs: Vec<AxisHead> = provenance.inputs.iter().map(head).collect();

    let size = checked_sample_size(folder, &provenance)?;
    let asked = chosen_metrics(&swept, metrics)?;
    let values = tables.by_replicate(&asked)?;
    let mut findings = Vec::new();
    let mut left_out = Vec::new();
    for (&metric, points) in asked.iter().zip(&values) {
        let metric = &tables.metrics[metric];
        if let Some(why) = reason_to_skip(points) {
            if metrics.contains(&metric.id) {
                let hint =
                    "choose another metric with `--metrics`, or vary inputs that affect this one";
                return Err(refusal(
                    folder,
                    why,
                    format!("values of `{}` that vary", metric.id),
                    hint,
                ));
            }
            left_out.push((metric.id.clone(), why));
            continue;
        }
        findings.extend(
            provenance
                .groups
                .iter()
                .map(|group| analyse_metric(&swept, &provenance, group, points, metric)),
        );
    }

    if findings.is_empty() {
        let hint = "`--metrics ID` selects another metric; `columns.csv` lists them";
        return Err(refusal(
            folder,
            "only constant metrics",
            "a reported metric that varies",
            hint,
        ));
    }
    Ok(Sensitivity { way: provenance.way, inputs, size, findings, left_out, swept })
}

/// Returns the sample size of each analysis and its unit (walks, samples or points). Refuses a
/// sample that is too small.
fn checked_sample_size(
    folder: &Path,
    provenance: &Provenance,
) -> Result<(usize, &'static str), Error> {
    let rows = provenance.groups.first().map_or(0, |group| group.rows.len());
    let k = provenance.inputs.len();
    let (found, what, least, hint) = match provenance.way {
        DesignKind::Walks(_) => {
            (rows / (k + 1), "walks", WALKS, "raise `walks`; ten or more are usual")
        }
        DesignKind::Blocks => {
            (rows / (k + 2), "samples", BLOCKS, "raise `samples`; hundreds are usual")
        }
        DesignKind::Given => {
            let hint = "give axes more values, or sample them: `design = { latin_hypercube = { samples = 200 } }`";
            (rows, "points", ROWS, hint)
        }
    };
    if found >= least {
        return Ok((found, what));
    }
    Err(refusal(folder, found.to_string(), format!("at least {least} {what}"), hint))
}

/// Returns the indices of the metrics to analyse: `asked`, or by default those that the experiment
/// reports.
fn chosen_metrics(swept: &SweepTables, asked: &[String]) -> Result<Vec<usize>, Error> {
    let known: Vec<&str> = swept.tables.metrics.iter().map(|metric| metric.id.as_str()).collect();
    if asked.is_empty() {
        let reported = &swept.tables.about.reported;
        let ids: Vec<&str> = if reported.is_empty() {
            REPORTED.to_vec()
        } else {
            reported.iter().map(String::as_str).collect()
        };
        return Ok(ids
            .into_iter()
            .filter_map(|id| known.iter().position(|known| *known == id))
            .collect());
    }
    let listed = format!("{} lists them", swept.folder.join("columns.csv").display());
    asked.iter().map(|id| metric_index(id, &known, &listed)).collect()
}

/// Returns the index of `id` in `known`, or an error. `listed` is the hint that says where the
/// metrics are listed.
fn metric_index(id: &str, known: &[&str], listed: &str) -> Result<usize, Error> {
    known.iter().position(|known| *known == id).ok_or_else(|| {
        let hint = did_you_mean(id, known);
        let hint = missing_metric_hint(id).or(hint.as_deref()).unwrap_or(listed);
        refusal(Path::new("the command line"), format!("`{id}`"), "a metric of the sweep", hint)
    })
}

/// Returns why a metric cannot be analysed, if it has no value or the same mean at every point.
fn reason_to_skip(points: &[Cell]) -> Option<String> {
    let levels: Vec<f64> = points
        .iter()
        .filter_map(|cell| mean(&cell.iter().flatten().copied().collect::<Vec<f64>>()))
        .collect();
    let (low, high) =
        levels.iter().fold((f64::INFINITY, f64::NEG_INFINITY), |(low, high), level| {
            (level.min(low), level.max(high))
        });
    match levels.len() {
        0 => Some("no value in any run".to_owned()),
        n if high <= low => Some(format!("{low} at all {n} points")),
        _ => None,
    }
}

/// Estimates a metric's sensitivity to each input within one group of rows, by the method that
/// suits the design. `points` holds the metric's values at each point.
fn analyse_metric(
    swept: &SweepTables,
    provenance: &Provenance,
    group: &Group,
    points: &[Cell],
    metric: &Column,
) -> Dependence {
    let dice = RandomSource::new(swept.manifest.seed, 0);
    let luck = Luck { dice: &dice, subject: Key::of(&metric.id) };
    let of_rows: Vec<usize> = group.rows.iter().map(|&row| swept.rows[row]).collect();
    let outcomes: Vec<Cell> = of_rows.iter().map(|&point| points[point].clone()).collect();

    let (mut estimates, together) = match &provenance.way {
        DesignKind::Walks(samples) => (stats::morris(samples, &outcomes, luck), Vec::new()),
        DesignKind::Blocks => (stats::sobol(provenance.inputs.len(), &outcomes, luck), Vec::new()),
        DesignKind::Given => {
            let input = |&axis: &usize| {
                parse_input(
                    of_rows.iter().map(|&point| swept.values(point)[axis].as_str()).collect(),
                )
            };
            let inputs: Vec<Input> = provenance.inputs.iter().map(input).collect();
            let replicates =
                outcomes.iter().map(|cell| cell.iter().flatten().count()).min().unwrap_or(0);
            let crossing = swept.tables.crossing(&of_rows, replicates);
            (stats::given(&inputs, &outcomes, &crossing, luck), stats::together(&inputs, &outcomes))
        }
    };
    estimates.extend(stats::noise(&outcomes));
    let ranking = rank_inputs(&estimates, provenance.inputs.len());

    // Several rows may be one point.
    let there: BTreeSet<usize> = of_rows.into_iter().collect();
    let known = there.iter().map(|&point| points[point].iter().flatten().count()).sum();
    let all = swept.tables.points_of_rows().filter(|point| there.contains(point)).count();
    Dependence {
        metric: metric.clone(),
        at: group.at.clone(),
        estimates,
        ranking,
        together,
        runs: [known, all],
    }
}

/// Parses an input's values as numbers if all are numeric, and otherwise as categories numbered in
/// order of appearance.
fn parse_input<'v>(values: Vec<&'v str>) -> Input {
    let numbers: Option<Vec<f64>> = values.iter().map(|value| number(value)).collect();
    if let Some(numbers) = numbers {
        return Input::Numbers(numbers);
    }
    let mut words: Vec<&'v str> = Vec::new();
    let place = |value: &'v str| {
        words.iter().position(|word| *word == value).unwrap_or_else(|| {
            words.push(value);
            words.len() - 1
        })
    };
    Input::Words(values.into_iter().map(place).collect())
}

/// Returns the indices of the inputs by their ranking measure, the largest first. Ties keep the
/// order of the experiment.
fn rank_inputs(estimates: &[Estimate], inputs: usize) -> Vec<usize> {
    let value = |input| {
        Some((
            input,
            estimates.iter().find(|one| one.input == Some(input) && one.measure.ranks())?.value,
        ))
    };
    let mut ranked: Vec<(usize, f64)> = (0..inputs).filter_map(value).collect();
    ranked.stable_sort_by(|a, b| b.1.total_cmp(&a.1));
    ranked.into_iter().map(|(input, _)| input).collect()
}
