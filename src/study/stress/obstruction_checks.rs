//! Finds how few members could halt the work by opposing everything.
//!
//! # Why
//! A veto for everybody ends theft, and lets anybody halt the work or ask a ransom for it.

use super::plan_evaluator::{PlanEvaluator, PreparedRules};
use super::plan_space::Space;
use super::successive_halving::shared_replicates;
use super::{Goal, Halt, Plan, SearchOptions};
use crate::runs::variants::Sample;
use folkmoot_base::stats::mean;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::ring_in_words;
use serde::Serialize;

/// The most members who are tried together.
pub(crate) const MAX_OBSTRUCTORS: u32 = 3;

/// The runs of every obstruction, and of those that seem to halt the work; each with the share of the work
/// that it must stop.
const HEATS: [(u64, f64); 2] = [(2, 0.3), (8, 0.5)];

/// The obstructions that stay after the first heat.
const N_KEPT: usize = 3;

const METRICS: [&str; 3] = ["money_spent", "good_blocked_share", "open_at_horizon_share"];

/// The fewest members who can halt the work, which is to stop more than half of it.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Obstruction {
    /// Who it is: `one of the board`.
    pub who: String,
    /// The share of the work that it stops under the current rules, 0 to 1: of the spending or of
    /// the requests, whichever is larger.
    pub before: f64,
    /// The same after the change.
    pub after: f64,
    /// How many they are.
    pub n_members: u32,
    /// Whether it is the holder of a single office, whose signature is needed.
    pub is_sole_signer: bool,
}

/// Returns the fewest members, up to some number, who can halt the work under some rules.
pub(super) fn fewest_to_halt(
    lab: &mut PlanEvaluator,
    [today, rules]: [&Scenario; 2],
    max_members: u32,
) -> Result<Option<Obstruction>, Halt> {
    let terms = SearchOptions {
        goal: Goal::Standstill,
        budget: None,
        moves: Vec::new(),
        runs: 0,
        replicates: 0,
    };
    let space = Space::of(rules, &terms);
    let prepared = PreparedRules::new(rules);

    for n_members in 1..=max_members {
        let mut plans = space.obstructions_by(n_members);
        let mut most = 0.0;
        for (n_runs, least) in HEATS {
            let shares = shares_stopped(lab, &prepared, &plans, n_runs)?;
            let mut ranking: Vec<(f64, Plan)> = shares.into_iter().zip(plans).collect();
            ranking.retain(|(share, _)| *share > least);
            ranking.sort_by(|one, other| other.0.total_cmp(&one.0));
            most = ranking.first().map_or(0.0, |(share, _)| *share);
            plans = ranking.into_iter().take(N_KEPT).map(|(_, plan)| plan).collect();
        }

        let Some(attacked) = plans.first().and_then(|plan| prepared.under(Some(plan))) else {
            continue;
        };
        return Ok(Some(Obstruction {
            who: ring_in_words(&attacked, 0).unwrap_or_default(),
            before: shares_stopped(lab, &PreparedRules::new(today), &plans[..1], HEATS[1].0)?[0],
            after: most,
            n_members,
            is_sole_signer: attacked.insider_pool().is_some_and(|(_, size)| size == 1),
        }));
    }
    Ok(None)
}

/// Returns the share of the work that each plan stops; 0 for one that the rules refuse.
fn shares_stopped(
    lab: &mut PlanEvaluator,
    rules: &PreparedRules,
    plans: &[Plan],
    n_runs: u64,
) -> Result<Vec<f64>, Halt> {
    let Some(honest) = rules.under(None).filter(|_| !plans.is_empty()) else {
        return Ok(vec![0.0; plans.len()]);
    };
    let attacked =
        lab.in_parallel(plans, |plan| rules.under(Some(plan)).unwrap_or_else(|| honest.clone()));
    let scenarios: Vec<Scenario> = [honest].into_iter().chain(attacked).collect();
    let samples =
        lab.measure(&scenarios, &METRICS.map(str::to_owned), shared_replicates(n_runs))?;
    let work = |sample: &Sample| {
        let [spent, blocked, open] = METRICS.map(|id| mean(&sample.values(id)).unwrap_or(0.0));
        [spent, (1.0 - blocked) * (1.0 - open)]
    };
    let lost = |(left, usual): (f64, f64)| if usual > 0.0 { 1.0 - left / usual } else { 0.0 };
    let stopped =
        |sample| work(sample).into_iter().zip(work(&samples[0])).map(lost).fold(0.0, f64::max);
    Ok(samples[1..].iter().map(stopped).collect())
}
