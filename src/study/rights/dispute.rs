//! Stages a dispute: a side refuses every request, or leaves, and each run is compared with the calm
//! run of the same replicate.

use super::accounts::Accounts;
use super::staging::{group_edit, stage, way_to_leave, ways_to_refuse};
use super::{Side, SideFigures, SideRole};
use crate::command_line::Edit;
use crate::runs::variants::Halt;
use crate::runs::{Pool, Worker};
use folkmoot_base::stats::mean;
use folkmoot_model::scenario::Scenario;
use std::sync::atomic::AtomicBool;

/// So many replicates give a share to a few points. Large organisations and long runs are slow, and vary less.
const N_REPLICATES: u64 = 20;
const N_REPLICATES_IF_LARGE: u64 = 5;
const MAX_MEMBERS_IF_SMALL: u32 = 1_000;
const N_REPLICATES_IF_LONG: u64 = 3;
const MAX_DAYS_IF_SHORT: f64 = 3_660.0;

/// Full turnout is reported if it adds this share of the spending.
const MIN_GAIN_OF_TURNOUT: f64 = 0.05;

/// Runs staged disputes.
pub struct DisputeRunner<'a> {
    /// The number of replicates that the user asked for; no more are run.
    pub max_replicates: u64,
    pub threads: usize,
    pub stop: &'a AtomicBool,
}

/// A rule set with its calm runs; `None` stands for a run that failed.
struct Dispute<'a> {
    scenario: &'a Scenario,
    calm_runs: Vec<Option<Accounts>>,
    n_replicates: u64,
    pool: Pool<'a>,
    stop: &'a AtomicBool,
}

impl DisputeRunner<'_> {
    /// Returns the figures of each side under one rule set.
    pub(super) fn measure(
        &self,
        scenario: &Scenario,
        sides: &[Side],
    ) -> Result<Vec<SideFigures>, Halt> {
        let mut all = vec![SideFigures::default(); sides.len()];
        if sides.is_empty() || self.max_replicates == 0 {
            return Ok(all);
        }

        let n_members: u32 = scenario.groups.iter().map(|group| group.count).sum();
        let enough = if scenario.clock.days(scenario.horizon) > MAX_DAYS_IF_SHORT {
            N_REPLICATES_IF_LONG
        } else if n_members > MAX_MEMBERS_IF_SMALL {
            N_REPLICATES_IF_LARGE
        } else {
            N_REPLICATES
        };
        let n_replicates = enough.min(self.max_replicates);
        let mut dispute = Dispute {
            scenario,
            calm_runs: Vec::new(),
            n_replicates,
            pool: Pool::start(self.threads, n_replicates, scenario.demand.bytes(), self.stop)?,
            stop: self.stop,
        };
        dispute.calm_runs = dispute.run(&[])?;

        for (side, figures) in sides.iter().zip(&mut all) {
            if side.refuses {
                dispute.refuse(side, figures)?;
            }
            if matches!(side.role, SideRole::Funders | SideRole::Lead) {
                dispute.leave(side, figures)?;
            }
        }
        Ok(all)
    }
}

impl Dispute<'_> {
    /// Runs the calm scenario with further edits; there are no runs if they make it invalid.
    fn run(&self, edits: &[Edit]) -> Result<Vec<Option<Accounts>>, Halt> {
        let Some(staged) = stage(self.scenario, edits) else { return Ok(Vec::new()) };

        let new_worker = || {
            let mut worker = Worker::for_metrics(&staged, &[], self.stop);
            move |replicate| Some(Accounts::of(&mut worker, replicate)?.ok())
        };
        self.pool.answers(self.n_replicates, new_worker).ok_or(Halt::Interruption)
    }

    /// Returns by replicate the larger of a known share and the share that these edits stop.
    fn stop_more(
        &self,
        calm: &[Option<Accounts>],
        known: &[Option<f64>],
        edits: &[Edit],
    ) -> Result<Vec<Option<f64>>, Halt> {
        if known.iter().flatten().all(|share| *share >= 1.0) {
            return Ok(known.to_vec());
        }

        let found = compare(calm, &self.run(edits)?, &Accounts::share_stopped_in);
        Ok(known.iter().zip(found).map(|(known, found)| Some(found?.max((*known)?))).collect())
    }

    fn refuse(&self, side: &Side, figures: &mut SideFigures) -> Result<(), Halt> {
        let Some(ways) = ways_to_refuse(self.scenario, side) else { return Ok(()) };
        let groups = side.groups_in(self.scenario);

        let own_runs = if ways.calm.is_empty() { None } else { Some(self.run(&ways.calm)?) };
        let calm = own_runs.as_ref().unwrap_or(&self.calm_runs);

        // A calm run stops nothing, and has no share at all if it spends nothing.
        let mut shares = compare(calm, calm, &Accounts::share_stopped_in);
        for way in &ways.staged {
            shares = self.stop_more(calm, &shares, way)?;
        }
        figures.stop_share = mean_of(&shares);

        let notable = figures.stop_share.unwrap_or(1.0) + MIN_GAIN_OF_TURNOUT;
        if let Some(voting_against) = ways.staged.first()
            && notable <= 1.0
        {
            let mut edits = voting_against.clone();
            edits.extend(groups.iter().map(|group| group_edit(group, "turnout", "100%")));
            let share = mean_of(&self.stop_more(calm, &shares, &edits)?);
            figures.stop_share_full_turnout = share.filter(|share| *share >= notable);
        }
        figures.stop_by_replicate = shares;
        Ok(())
    }

    fn leave(&self, side: &Side, figures: &mut SideFigures) -> Result<(), Halt> {
        let groups = side.groups_in(self.scenario);
        let runs = self.run(&[way_to_leave(self.scenario, side)])?;

        let sum = |calm: &Accounts, staged: &Accounts| calm.money_withdrawn_in(staged, &groups);
        let share = |calm: &Accounts, staged: &Accounts| calm.share_withdrawn_in(staged, &groups);
        figures.leave_money =
            mean_of(&compare(&self.calm_runs, &runs, &|calm, it| Some(sum(calm, it))));
        figures.leave_share = mean_of(&compare(&self.calm_runs, &runs, &share));
        Ok(())
    }
}

/// Returns a figure of each staged run beside its calm run, which comes first.
fn compare(
    calm: &[Option<Accounts>],
    staged: &[Option<Accounts>],
    figure: &dyn Fn(&Accounts, &Accounts) -> Option<f64>,
) -> Vec<Option<f64>> {
    let pairs = calm.iter().zip(staged);
    pairs.map(|(calm, staged)| figure(calm.as_ref()?, staged.as_ref()?)).collect()
}

fn mean_of(values: &[Option<f64>]) -> Option<f64> {
    mean(&values.iter().flatten().copied().collect::<Vec<f64>>())
}
