//! Ranks single rule changes, using common random numbers and leaving members and the adversary
//! unchanged.
//!
//! ```text
//!   all changes, n runs each --> the few that seem best --> 5 n other runs each
//!     --> paired differences, the best first
//! ```
//!
//! The search halves and doubles times, quorums and limits, and raises and lowers counts, such as
//! the objections needed, by one. It also tries other majorities, voting weights, judges of
//! objections, steps and financial controls. It drops a change that raises the share of undecided
//! requests by over one point, because a request that is never decided is never decided wrongly.
//!
//! # Why
//! The best of a hundred changes is partly favoured by noise. The reported results therefore come
//! from runs not used in screening, and the intervals hold for all finalists simultaneously
//! (Bonferroni), whichever ranks first.

use super::tornado::LEVEL;
use crate::amendments::{Amendment, single_changes};
use crate::compare::finding::Findings;
use crate::stress::Rings;
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::{Kind, Paired};
use folkmoot_engine::metrics::{Better, Column, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::{Evaluator, Halt, Sample};
use serde::Serialize;
use std::sync::atomic::AtomicBool;

/// The most changes that are run again after the screening.
const MAX_FINALISTS: usize = 6;

/// The number of runs of a finalist, as a multiple of its runs in the screening.
pub const FINAL_FACTOR: u64 = 5;

/// The metric of undecided proposals, and the largest rise in it that a finalist may cause.
/// Stalling would look good otherwise, since what is never decided is never decided wrongly.
const BACKLOG_RISE_LIMIT: (&str, f64) = (id::OPEN_AT_HORIZON_SHARE, 0.01);

/// A gain below this part of the goal's value is no reason to change a rule, however sure it is.
const MIN_RELATIVE_GAIN: f64 = 0.005;

/// The input of `reforms`: a scenario, the goal, and the number of runs.
pub struct ReformRequest<'a> {
    /// The scenario as it is.
    pub scenario: &'a Scenario,
    /// The metrics reported for each change. The first is the goal, and must have a better side.
    pub metrics: &'a [Column],
    /// Runs of each change in the screening.
    pub replicates: u64,
    /// The number of threads; it does not affect the results.
    pub threads: usize,
}

/// The ranked single rule changes, from the screening and the final runs.
#[derive(Serialize)]
pub struct Reforms {
    /// The best changes of the screening, measured on fresh runs. Changes that help significantly
    /// come first, then by their gain.
    pub finalists: Vec<Reform>,
    /// Every change, on the runs of the screening; each interval holds by itself.
    pub screening: Vec<Reform>,
    /// The number of changes that are no finalists because they leave more proposals undecided.
    pub n_stalling: usize,
    /// The number of changes that seem to help, but are no finalists because fewer members could
    /// then pay themselves, or take more.
    pub n_laxer: usize,
    /// Runs that failed; their replicates are left out of pairs.
    pub runs_failed: usize,
}

/// A change of one rule, and what it does.
#[derive(Serialize)]
pub struct Reform {
    /// The change of the rule.
    pub change: Amendment,
    /// The change's effect on each metric; `None` where no pair of runs has values.
    pub effects: Vec<Option<RuleEffect>>,
    /// The change's gains and drawbacks with nobody dishonest, as `compare` finds them; `None`
    /// until the command has measured them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub findings: Option<Findings>,
}

/// What a change does to a metric, in its unit.
#[derive(Clone, Copy, PartialEq, Serialize)]
pub struct RuleEffect {
    /// Pairs of runs.
    pub n: usize,
    /// Mean without the change.
    pub before: f64,
    /// Mean with the change.
    pub after: f64,
    /// The confidence interval of `after` less `before`; `None` for a single pair of runs.
    pub interval: Option<[f64; 2]>,
    /// Whether the effect is for the better; `None` if the interval contains 0, or the metric has
    /// no better side.
    pub is_gain: Option<bool>,
}

impl Reform {
    /// Returns whether the change improves the goal significantly, and by enough to matter.
    pub fn helps(&self) -> bool {
        self.effects[0].is_some_and(|effect| {
            effect.is_gain == Some(true)
                && (effect.after - effect.before).abs() >= MIN_RELATIVE_GAIN * effect.before.abs()
        })
    }

    fn goal_improvement(&self, goal: &Column) -> f64 {
        let sign = if goal.better == Better::Down { -1.0 } else { 1.0 };
        self.effects[0].map_or(f64::NEG_INFINITY, |effect| sign * (effect.after - effect.before))
    }
}

/// Ranks every single rule change. Calls `seen` after each variant, with
/// an upper bound on their number.
///
/// # Errors
/// When the machine has no room for the runs.
pub fn reforms(
    request: &ReformRequest,
    stop: &AtomicBool,
    seen: &mut dyn FnMut(usize),
) -> Result<Reforms, Halt> {
    let ReformRequest { scenario, metrics, replicates, threads } = *request;
    let changes = single_changes(scenario);
    let goal = &metrics[0];
    let ids: Vec<String> = metrics
        .iter()
        .map(|metric| metric.id.clone())
        .chain([BACKLOG_RISE_LIMIT.0.to_owned()])
        .collect();
    let evaluator = Evaluator { metrics: &ids, threads, stop };
    let mut runs_failed = 0;

    // Returns the effects of each chosen change, and whether it leaves more proposals undecided.
    let mut evaluate =
        |chosen: &[usize], replicates, level: f64| -> Result<(Vec<Reform>, Vec<bool>), Halt> {
            let scenarios =
                std::iter::once(scenario).chain(chosen.iter().map(|at| &changes[*at].1)).collect();
            let samples =
                evaluator.run(scenarios, replicates, || seen(changes.len() + MAX_FINALISTS + 2))?;
            runs_failed += samples.iter().map(Sample::n_failed).sum::<u64>() as usize;
            let reform = |(at, variant): (&usize, &Sample)| {
                let effects = metrics
                    .iter()
                    .map(|metric| paired_effect(metric, &samples[0], variant, level))
                    .collect();
                let open = samples[0].difference(variant, BACKLOG_RISE_LIMIT.0, Kind::Share, LEVEL);
                (
                    Reform { change: changes[*at].0.clone(), effects, findings: None },
                    open.is_some_and(|open| open.difference > BACKLOG_RISE_LIMIT.1),
                )
            };
            Ok(chosen.iter().zip(&samples[1..]).map(reform).unzip())
        };

    let mut chosen: Vec<usize> = (0..changes.len()).collect();
    let (screening, stalls) = evaluate(&chosen, 0..replicates, LEVEL)?;
    chosen.retain(|at| !stalls[*at]);
    let mut n_stalling = changes.len() - chosen.len();
    chosen.retain(|at| screening[*at].goal_improvement(goal) > 0.0);

    // Honest runs show only the cost of a safeguard, so dropping one would always look good.
    let rings = Rings::of(scenario);
    let n_promising = chosen.len();
    chosen.retain(|at| !Rings::of(&changes[*at].1).is_laxer_than(&rings));
    let n_laxer = n_promising - chosen.len();

    chosen.stable_sort_by(|a, b| {
        screening[*b].goal_improvement(goal).total_cmp(&screening[*a].goal_improvement(goal))
    });
    // Adjacent changes with identical effects, or of the same parameter, count as one finalist.
    chosen.dedup_by_key(|at| &screening[*at].effects);
    chosen.dedup_by_key(|at| changes[*at].0.edits.first().map(|(path, _)| path));
    chosen.truncate(MAX_FINALISTS);

    let joint_level = 1.0 - (1.0 - LEVEL) / chosen.len().max(1) as f64;
    let (finals, stalls) =
        evaluate(&chosen, replicates..(1 + FINAL_FACTOR) * replicates, joint_level)?;
    let mut finalists: Vec<Reform> = finals
        .into_iter()
        .zip(stalls)
        .filter_map(|(one, stalls)| (!stalls).then_some(one))
        .collect();
    n_stalling += chosen.len() - finalists.len();

    finalists.stable_sort_by(|a, b| {
        b.helps()
            .cmp(&a.helps())
            .then(b.goal_improvement(goal).total_cmp(&a.goal_improvement(goal)))
    });
    Ok(Reforms { finalists, screening, n_stalling, n_laxer, runs_failed })
}

fn paired_effect(
    metric: &Column,
    baseline: &Sample,
    variant: &Sample,
    level: f64,
) -> Option<RuleEffect> {
    let Paired { n, a, b, interval, .. } =
        baseline.difference(variant, &metric.id, metric.unit.kind(), level)?;
    let interval = interval.map(|interval| [interval.low, interval.high]);
    let is_significant = interval.is_some_and(|[low, high]| low > 0.0 || high < 0.0);
    let is_gain = metric.better.more().filter(|_| is_significant).map(|more| more == (b > a));
    Some(RuleEffect { n, before: a, after: b, interval, is_gain })
}
