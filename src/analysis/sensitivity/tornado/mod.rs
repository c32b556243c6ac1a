//! Tornado analysis: halves and doubles each assumption of a scenario in turn, with common random
//! numbers.
//!
//! ```text
//!   the scenario as it is          --> metrics, run by run -\
//!   one number halved, one doubled --> metrics, run by run --> paired differences, largest first
//! ```
//!
//! Varying one parameter at a time misses interactions; Morris screening detects them.

mod perturbations;

pub use perturbations::Direction;

use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::{self, Kind, Paired};
use folkmoot_engine::metrics::{Column, Columns};
use folkmoot_engine::scenario::{Parameter, Scenario};
use folkmoot_runs::Pool;
use folkmoot_runs::variants::{Evaluator, Halt, Sample, holm_adjusted};
use perturbations::{Perturbation, perturbations};
use std::sync::atomic::AtomicBool;

/// The confidence level of every interval.
pub const LEVEL: f64 = 0.95;

/// The input of `tornado`: a scenario, the assumptions to vary, and the metrics to watch.
pub struct TornadoRequest<'a> {
    /// The scenario as it is.
    pub scenario: &'a Scenario,
    /// The numbers that are varied.
    pub assumptions: &'a [Parameter],
    /// Ids of the metrics, which the scenario has.
    pub metrics: &'a [String],
    /// The number of runs of each variant of the scenario.
    pub replicates: u64,
    /// The number of threads; it does not affect the results.
    pub threads: usize,
}

/// The result of a tornado analysis: how far each assumption moves each metric.
pub struct Tornado {
    /// The results for each metric, in the order asked for.
    pub outcomes: Vec<Outcome>,
    /// The number of variants that were run besides the unchanged scenario.
    pub versions: usize,
    /// The indices of the assumptions that could not be varied: they are 0, or the scenario allows
    /// nothing else.
    pub fixed: Vec<usize>,
    /// The indices of the assumptions that changed none of the metrics in any run.
    pub idle: Vec<usize>,
    /// Runs that failed; their replicates are left out of pairs.
    pub failed: u64,
}

/// The effects of the assumptions on one metric.
pub struct Outcome {
    /// The metric.
    pub metric: Column,
    /// The metric's mean in the unchanged scenario; `None` if no run has a value.
    pub base: Option<f64>,
    /// The effect of each assumption that moves the metric, the largest first.
    pub bars: Vec<Swing>,
}

/// What an assumption does to a metric.
pub struct Swing {
    /// The index of the assumption in the request.
    pub assumption: usize,
    /// The effects of halving and of doubling the assumption, as far as the scenario allows.
    pub ends: Vec<SwingEnd>,
}

/// The effect on a metric of moving one assumption in one direction.
#[derive(Clone, Debug)]
pub struct SwingEnd {
    /// Whether the assumption was lowered or raised.
    pub side: Direction,
    /// The value that was tried, as a scenario would write it.
    pub to: String,
    /// The paired difference in the metric: the variant less the unchanged scenario.
    pub paired: Paired,
    /// p value adjusted for all versions of this metric; `None` for a single run.
    pub p_holm: Option<f64>,
}

impl Swing {
    /// Returns the largest absolute difference that moving the assumption makes.
    pub fn size(&self) -> f64 {
        self.ends.iter().map(|end| end.paired.difference.abs()).fold(0.0, f64::max)
    }

    /// Returns whether the effect in either direction is significant, after Holm's adjustment.
    pub fn told(&self) -> bool {
        self.ends.iter().any(|end| end.p_holm.is_some_and(|p| p <= 1.0 - LEVEL))
    }
}

/// Runs the analysis. Calls `seen` after each variant, with the number of
/// variants.
///
/// # Errors
/// When the machine has no room for the runs.
pub fn tornado(
    request: &TornadoRequest,
    stop: &AtomicBool,
    seen: &mut dyn FnMut(usize),
) -> Result<Tornado, Halt> {
    let steps = Pool::start(request.threads, u64::MAX, 0.0, stop)?
        .install(|| perturbations(request.scenario, request.assumptions));
    let scenarios =
        std::iter::once(request.scenario).chain(steps.iter().map(|step| &step.scenario)).collect();
    let evaluator = Evaluator { metrics: request.metrics, threads: request.threads, stop };
    let samples = evaluator.run(scenarios, 0..request.replicates, || seen(steps.len() + 1))?;

    let columns = Columns::of(request.scenario);
    let column = |id: &String| {
        columns.all().find(|column| column.id == *id).expect("the scenario has the metric").clone()
    };
    let outcomes: Vec<Outcome> =
        request.metrics.iter().map(|id| metric_sensitivity(column(id), &steps, &samples)).collect();

    let all = 0..request.assumptions.len();
    let fixed: Vec<usize> =
        all.clone().filter(|idx| steps.iter().all(|step| step.assumption != *idx)).collect();
    let moves = |idx: &usize| {
        outcomes.iter().any(|outcome| outcome.bars.iter().any(|bar| bar.assumption == *idx))
    };
    let idle = all.filter(|idx| !fixed.contains(idx) && !moves(idx)).collect();
    Ok(Tornado {
        outcomes,
        versions: steps.len(),
        fixed,
        idle,
        failed: samples.iter().map(Sample::n_failed).sum(),
    })
}

/// Ranks the assumptions by their effect on one metric. `samples` holds the baseline, then one
/// sample per step.
fn metric_sensitivity(metric: Column, steps: &[Perturbation], samples: &[Sample]) -> Outcome {
    let difference = |variant| samples[0].difference(variant, &metric.id, Kind::Mean, LEVEL);
    let differences: Vec<Option<Paired>> = samples[1..].iter().map(difference).collect();
    let mut bars: Vec<Swing> = Vec::new();
    for ((step, p_holm), paired) in steps.iter().zip(holm_adjusted(&differences)).zip(differences) {
        let Some(paired) = paired else { continue };
        let end = SwingEnd { side: step.side, to: step.to.clone(), paired, p_holm };
        match bars.last_mut() {
            Some(bar) if bar.assumption == step.assumption => bar.ends.push(end),
            _ => bars.push(Swing { assumption: step.assumption, ends: vec![end] }),
        }
    }
    // An assumption that changed no run gets no bar.
    let moves =
        |end: &SwingEnd| end.paired.difference.abs() > 0.0 || end.paired.variance_ratio.is_some();
    bars.retain(|bar| bar.ends.iter().any(moves));
    bars.stable_sort_by(|a, b| b.size().total_cmp(&a.size()));
    Outcome { base: stats::mean(&samples[0].values(&metric.id)), metric, bars }
}
