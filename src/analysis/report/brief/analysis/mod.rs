//! The analysis behind a brief: how each rule set performs, and which to choose.
//!
//! ```text
//!   the passes of `compare` --> findings, verdicts --> the criteria --> the choice
//! ```
//!
//! Start with `analyse_rule_sets` in this file, which takes these steps in order. `measures` says
//! which metrics the criteria read, and `criteria` reads them from the comparisons. `priority`
//! orders the criteria, `elimination` applies them one by one, and `recommendation` decides which
//! differences count and how sure the choice is.
//!
//! In the code, a `row` is a `Criterion` and a `set` is the index of a rule set.
//!
//! Once the assumptions have been checked, only a lead that holds eliminates a rule set. At least
//! one rule set always remains.

mod criteria;
mod elimination;
mod measures;
mod priority;
mod recommendation;

pub use crate::compare::{LEVEL, NoCredit, bounds};
pub use criteria::Criteria;
pub use elimination::Shortlist;
pub use folkmoot_runs::quantity::criterion::Criterion;
pub use folkmoot_runs::quantity::failures::hardly_ever_has_quorum;
pub(crate) use measures::LOSS_ADJUSTMENTS;
pub use measures::Measures;
pub use priority::{Priorities, Priority};
pub use recommendation::Recommendation;

use crate::compare::comparison::CompareRequest;
use crate::compare::passes::{CheckDepth, Comparisons, Passes, Progress};
use crate::compare::view::finding_metrics;
use folkmoot_base::format::distinct;
use folkmoot_base::text::snake_case;
use folkmoot_engine::metrics::BEGAN_DAY_OF;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::Halt;
use std::sync::atomic::AtomicBool;

/// The input of a brief's analysis: the rule sets and the numbers of runs.
pub struct BriefRequest<'a> {
    /// The rule sets; all have the same seed.
    pub scenarios: &'a [Scenario],
    /// The number of runs of each rule set.
    pub trials: u64,
    /// Whether the user gave that number, which then holds for the staged disputes too.
    pub has_given_trials: bool,
    /// The number of threads; it does not affect the results.
    pub threads: usize,
}

/// The result of a brief's analysis: the runs and the recommendation.
pub struct Brief {
    /// The values of the criteria under the stated assumptions, and the findings on them.
    pub criteria: Criteria,
    /// The recommended rule set.
    pub choice: Recommendation,
    /// The differences as `compare` finds them.
    pub comparisons: Comparisons,
}

/// What an analysis decides by, and what it includes.
#[derive(Clone, Copy)]
pub struct AnalysisOptions<'a> {
    /// What the recommendation is ranked by.
    pub priorities: Priorities,
    /// Whether differences get their verdicts.
    pub checks_ranges: bool,
    /// Receives the progress of the comparison.
    pub on_progress: &'a dyn Fn(Progress),
}

/// Runs the rule sets, and recommends one.
///
/// # Errors
/// When it is interrupted, or the machine has no room for the runs.
pub fn analyse_rule_sets(
    request: &BriefRequest,
    options: AnalysisOptions,
    stop: &AtomicBool,
) -> Result<Brief, Halt> {
    let sets: Vec<&Scenario> = request.scenarios.iter().collect();
    let measures = Measures::of(&sets);
    let comparisons = compare_rule_sets(request, &measures, options, stop)?;
    let criteria = Criteria::new(request.scenarios, &comparisons, measures, options.priorities);
    Ok(Brief { choice: criteria.choice(), criteria, comparisons })
}

/// Compares the rule sets as `folkmoot compare` does, in its findings, the criteria, and the days
/// on which changes begin.
fn compare_rule_sets(
    request: &BriefRequest,
    measures: &Measures,
    options: AnalysisOptions,
    stop: &AtomicBool,
) -> Result<Comparisons, Halt> {
    let BriefRequest { scenarios, trials: replicates, threads, .. } = *request;
    let sets: Vec<&Scenario> = scenarios.iter().collect();
    let changes = scenarios.iter().flat_map(|scenario| &scenario.changes);
    let first_days = changes.map(|change| format!("{BEGAN_DAY_OF}{}", snake_case(&change.name)));
    let metrics = [finding_metrics(&sets), measures.metrics.clone(), first_days.collect()];
    let metrics = &distinct(metrics.concat());

    let mut passes = Passes {
        request: &CompareRequest { scenarios, metrics, replicates, threads },
        honest_metrics: metrics,
        has_given_replicates: request.has_given_trials,
        has_chosen_metrics: false,
        depth: if options.checks_ranges {
            CheckDepth::TippingPoints
        } else {
            CheckDepth::Unchecked
        },
        checkpoint: None,
        stop,
        seen: options.on_progress,
        n_done: 0,
    };
    passes.run(Vec::new())
}
