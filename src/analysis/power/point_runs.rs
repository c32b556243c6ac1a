//! Measures one rule set as a sweep measures one of its points, for a caller that has no folder.

use super::absence::absentees_under_quorum;
use super::accounts::{Accounts, RowId};
use super::dispute::{Abort, Replicate};
use super::{DisputeMetrics, DisputeRunner};
use folkmoot_base::format::count_of;
use folkmoot_base::units::BodyId;
use folkmoot_engine::metrics::SideAction;
use folkmoot_runs::variants::Halt;
use folkmoot_runs::{Pool, Worker};

use folkmoot_base::rules::route::{self, Decider};
use folkmoot_base::stats::mean;
use folkmoot_engine::control::bands;
use folkmoot_engine::scenario::Scenario;

use std::collections::BTreeMap;

/// The means of the staged disputes of one rule set. What no run has measured is absent.
#[derive(Clone, Default)]
pub struct DisputeMeans {
    /// The mean of each metric, by its id.
    pub metrics: BTreeMap<String, f64>,
    /// The share of the money requested on which each body decides, by the body's name.
    pub decided_shares: BTreeMap<String, f64>,
    /// What is not computed, and why.
    pub gaps: Vec<String>,
}

/// The staged disputes of one replicate.
struct StagedReplicate {
    values: Vec<Option<f64>>,
    /// The share of the money requested on which each body decides.
    decided_shares: Vec<Option<f64>>,
}

impl DisputeRunner<'_> {
    /// Returns an ordinary metric in each replicate from `first` on; `None` where it has no value.
    ///
    /// # Errors
    /// If the runs are stopped, or the machine has no room for them.
    pub fn ordinary_values(
        &self,
        scenario: &Scenario,
        id: &str,
        first: u64,
    ) -> Result<Vec<Option<f64>>, Halt> {
        let n_runs = self.replicates.n.saturating_sub(first);
        if n_runs == 0 {
            return Ok(Vec::new());
        }

        let pool = Pool::start(self.threads, n_runs, scenario.demand.bytes(), self.stop)?;
        let new_worker = || {
            let mut worker = Worker::for_metrics(scenario, &[id.to_owned()], self.stop);
            move |job: u64| Some(worker.run(first + job)?.metrics[0])
        };
        pool.answers(n_runs, new_worker).ok_or(Halt::Interruption)
    }

    /// Stages the disputes that some metrics need, in as many replicates as a comparison does.
    ///
    /// # Errors
    /// If the runs are stopped, or the machine has no room for them.
    pub fn dispute_means(&self, scenario: &Scenario, ids: &[String]) -> Result<DisputeMeans, Halt> {
        let n_disputes = self.replicates.of_disputes(scenario);
        let n_runs_of = |id: &String| {
            if SideAction::Withdraw.is_measured_by(id) {
                self.replicates.of_withdrawals(scenario)
            } else {
                n_disputes
            }
        };
        let n_runs = ids.iter().map(n_runs_of).fold(n_disputes, u64::max);

        let disputes = DisputeMetrics::new(scenario, ids, self.stop);
        let run = |number: u64| match stage_replicate(scenario, &disputes, ids.len(), number) {
            Err(Abort::Interruption) => None,
            staged => Some(staged),
        };
        let pool = Pool::start(self.threads, n_runs, scenario.demand.bytes(), self.stop)?;
        let runs = pool.answers(n_runs, || run).ok_or(Halt::Interruption)?;

        let mean_of = |n: u64, figure: &dyn Fn(&StagedReplicate) -> Option<f64>| {
            mean(&runs[..n as usize].iter().flatten().filter_map(figure).collect::<Vec<_>>())
        };
        let mut means = DisputeMeans { gaps: disputes.describe_invalid(), ..Default::default() };
        let n_failed = runs.iter().filter(|it| matches!(it, Err(Abort::Failure(_)))).count();
        if n_failed > 0 {
            let failed = count_of(n_failed as u64, "staged dispute");
            means.gaps.push(format!("{failed} failed, and no figure counts a failed run"));
        }

        for (at, id) in ids.iter().enumerate() {
            let value = mean_of(n_runs_of(id), &|run| run.values[at]);
            means.metrics.extend(value.map(|it| (id.clone(), it)));
        }
        for (at, body) in scenario.bodies.iter().enumerate() {
            let share = mean_of(n_disputes, &|run| run.decided_shares[at]);
            means.decided_shares.extend(share.map(|it| (body.name.clone(), it)));
        }
        Ok(means)
    }
}

fn stage_replicate(
    scenario: &Scenario,
    disputes: &DisputeMetrics,
    n_metrics: usize,
    number: u64,
) -> Result<StagedReplicate, Abort> {
    let replicate = Replicate::new(number, None);
    let mut values = vec![None; n_metrics];
    disputes.fill_in(&replicate, &mut values)?;

    let calm = disputes.stager.calm_run(&replicate)?;
    let shares = (0..scenario.bodies.len()).map(|body| decided_share(scenario, calm, body));
    Ok(StagedReplicate { values, decided_shares: shares.collect() })
}

/// Adds up the weights of the rows on which a body decides; `None` if no money is requested.
fn decided_share(scenario: &Scenario, calm: &Accounts, body: usize) -> Option<f64> {
    let rows = calm.unopposed();
    let decided = rows.iter().filter(|it| decides(scenario, it.row, body));
    (!rows.is_empty()).then(|| decided.fold(0.0, |sum, it| sum + it.weight))
}

fn decides(scenario: &Scenario, row: RowId, body: usize) -> bool {
    let route = &scenario.kinds[row.kind].route;
    let cost = bands(route)[row.band].cost();
    route::if_all_pass(route, cost).any(|visit| {
        visit.stage.decider == Decider::Body(BodyId::at(body))
            && route::decides(route, visit.id, cost)
    })
}

/// Returns the fewest absentees who can stop the body whose quorum a path sets.
pub fn absentees_who_stop(scenario: &Scenario, quorum_path: &str) -> Option<u32> {
    Some(absentees_under_quorum(scenario, quorum_path)?.1)
}
