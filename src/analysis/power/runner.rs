//! Stages the disputes of a report in several replicates, and takes the means and their margins.

use super::accounts::{Accounts, RowShare, total_stopped};
use super::dispute::{
    Abort, Action, Dispute, Outcome, Replicate, Stager, Stopped, Withdrawn, because_invalid,
};
use super::staging::N_DAYS_TO_LEAVE;
use super::working::mean_rows;
use super::{KeptRuns, ReplicateCount, Side, SideFigures};
use folkmoot_base::format::count_of;
use folkmoot_base::stats::{mean, sd, student_quantile};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Pool;
use folkmoot_runs::folder::summary::LEVEL;
use folkmoot_runs::variants::Halt;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// Full turnout is reported if it adds this share of the spending.
const MIN_GAIN_OF_TURNOUT: f64 = 0.05;

/// Runs staged disputes.
pub struct DisputeRunner<'a> {
    /// The number of replicates of the report; with 0, nothing is staged.
    pub replicates: ReplicateCount,
    /// The number of threads to run on.
    pub threads: usize,
    /// Set to interrupt the runs.
    pub stop: &'a AtomicBool,
}

/// A dispute of a report, and how often it is staged.
pub(super) struct PlannedDispute {
    /// The index of the side.
    pub side: usize,
    pub dispute: Dispute,
    pub n_runs: u64,
}

impl PlannedDispute {
    /// Plans what the side at index `at` does; `None` if that cannot be staged.
    pub(super) fn new(
        scenario: &Scenario,
        (at, side): (usize, &Side),
        action: Action,
        replicates: ReplicateCount,
    ) -> Option<PlannedDispute> {
        let mut dispute = Dispute::new(scenario, side.clone(), action)?;
        let (dispute, n_runs) = match action {
            Action::Refuse => {
                (dispute.with_full_turnout(scenario), replicates.of_disputes(scenario))
            }
            Action::Leave => (dispute, replicates.of_disputes(scenario)),
            Action::Withdraw => {
                dispute.measures_work = side.shows_work_after_exit;
                (dispute, replicates.of_withdrawals(scenario))
            }
        };
        Some(PlannedDispute { side: at, dispute, n_runs })
    }

    /// Returns the replicates that have yet to be staged.
    pub(super) fn missing(&self, kept: &KeptRuns) -> Range<u64> {
        kept.outcomes(&self.dispute).len() as u64..self.n_runs
    }
}

/// What one job adds to the kept runs.
struct StagedReplicate {
    number: u64,
    calm_rows: Vec<RowShare>,
    /// The outcomes, each with the index of its dispute in the plan.
    outcomes: Vec<(usize, Result<Outcome, Abort>)>,
}

impl DisputeRunner<'_> {
    /// Returns the figures of each side under one rule set. `is_known_to_pass` says that the rules
    /// let some request pass, which otherwise the calm runs must show.
    pub(super) fn measure(
        &self,
        scenario: &Scenario,
        sides: &[Side],
        is_known_to_pass: bool,
        kept: &mut KeptRuns,
    ) -> Result<Vec<SideFigures>, Halt> {
        let mut all = vec![SideFigures::default(); sides.len()];
        if sides.is_empty() || self.replicates.n == 0 {
            return Ok(all);
        }

        let n_replicates = self.replicates.of_disputes(scenario);
        all.iter_mut().for_each(|figures| figures.n_runs = n_replicates);

        // A settled figure needs the calm runs only for its rows, and those only if it is shown.
        let is_known = |it: &PlannedDispute| {
            it.dispute.is_settled && !it.dispute.side.shows_stopping && is_known_to_pass
        };
        let (known, planned): (Vec<_>, Vec<_>) =
            plan(scenario, sides, self.replicates).into_iter().partition(is_known);
        for PlannedDispute { side, .. } in known {
            let shares = vec![Some(1.0); n_replicates as usize];
            all[side].set_stop_shares(&shares, &shares);
        }

        self.stage_all(scenario, &planned, 0, kept)?;
        for own in &planned {
            all[own.side].add_kept(scenario, own, kept);
        }

        for (at, side) in sides.iter().enumerate() {
            if let Some(first) = first_with_same_people(&sides[..at], side) {
                let first = all[first].clone();
                all[at].copy_stopping_from(first);
            }

            // The others split their requests only if that helps them.
            let own = &mut all[at];
            own.stop_share_if_split =
                own.stop_share_if_split.zip(own.stop_share).map(|(split, whole)| split.min(whole));
        }
        Ok(all)
    }

    /// Stages what `kept` lacks of the planned disputes, and of the first `n_calm_runs` calm runs.
    pub(super) fn stage_all(
        &self,
        scenario: &Scenario,
        planned: &[PlannedDispute],
        n_calm_runs: u64,
        kept: &mut KeptRuns,
    ) -> Result<(), Halt> {
        let missing: Vec<Range<u64>> = planned.iter().map(|it| it.missing(kept)).collect();
        let missing_calm = kept.calm_rows.len() as u64..n_calm_runs;
        let mut numbers: Vec<u64> = missing.iter().cloned().flatten().chain(missing_calm).collect();
        numbers.sort_unstable();
        numbers.dedup();
        if numbers.is_empty() {
            return Ok(());
        }

        let mut stager = Stager::new(scenario, self.stop);
        stager.measures_work = planned.iter().any(|it| it.dispute.measures_work);
        let stage_replicate = |job: u64| {
            let number = numbers[job as usize];
            let replicate = Replicate::new(number, None);
            let calm_rows = match stager.calm_run(&replicate) {
                Err(Abort::Interruption) => return None,
                calm => calm.map(Accounts::unopposed).unwrap_or_default(),
            };

            let mut outcomes = Vec::new();
            for at in (0..planned.len()).filter(|at| missing[*at].contains(&number)) {
                match stager.stage(&planned[at].dispute, &replicate) {
                    Err(Abort::Interruption) => return None,
                    outcome => outcomes.push((at, outcome)),
                }
            }
            Some(StagedReplicate { number, calm_rows, outcomes })
        };

        let n_jobs = numbers.len() as u64;
        let pool = Pool::start(self.threads, n_jobs, scenario.demand.bytes(), self.stop)?;
        for staged in pool.answers(n_jobs, || stage_replicate).ok_or(Halt::Interruption)? {
            if staged.number == kept.calm_rows.len() as u64 {
                kept.calm_rows.push(staged.calm_rows);
            }
            for (at, outcome) in staged.outcomes {
                // Two sides can have the same people, and then share their outcomes.
                if planned[at].missing(kept).start == staged.number {
                    kept.push(&planned[at].dispute, outcome);
                }
            }
        }
        Ok(())
    }
}

/// Lists the disputes of some sides. The same people refuse only once.
fn plan(scenario: &Scenario, sides: &[Side], replicates: ReplicateCount) -> Vec<PlannedDispute> {
    let mut planned = Vec::new();
    for (at, side) in sides.iter().enumerate() {
        let of_action = |action| PlannedDispute::new(scenario, (at, side), action, replicates);

        if first_with_same_people(&sides[..at], side).is_none() {
            planned.extend(of_action(Action::Refuse));
        }
        if side.shows_splitting()
            && let Some(dispute) = Dispute::against_splitting(scenario, side.clone())
        {
            let n_runs = replicates.of_disputes(scenario);
            planned.push(PlannedDispute { side: at, dispute, n_runs });
        }
        if side.leaves {
            planned.extend(of_action(Action::Leave));
            planned.extend(of_action(Action::Withdraw));
        }
    }
    planned
}

fn first_with_same_people(sides: &[Side], side: &Side) -> Option<usize> {
    sides.iter().position(|known| known.has_same_people(side))
}

impl SideFigures {
    /// Adds the figures of a dispute whose replicates have all been staged.
    pub(super) fn add_kept(&mut self, scenario: &Scenario, own: &PlannedDispute, kept: &KeptRuns) {
        self.add(scenario, &own.dispute, &kept.outcomes(&own.dispute)[..own.n_runs as usize]);
    }

    /// Adds the figures of one dispute, from its outcome in each run.
    fn add(&mut self, scenario: &Scenario, dispute: &Dispute, outcomes: &[Result<Outcome, Abort>]) {
        self.note_gaps(dispute, outcomes);

        let mut stopped = Vec::new();
        let mut withdrawn = Vec::new();
        for outcome in outcomes {
            match outcome {
                Ok(Outcome::Stopped(found)) => stopped.push(found.clone()),
                Ok(Outcome::Withdrawn(found)) => withdrawn.push(Some(*found)),
                // The place of a run tells its day to leave.
                Err(_) => withdrawn.push(None),
            }
        }

        let values = |figure: fn(&Withdrawn) -> Option<f64>| -> Vec<Option<f64>> {
            withdrawn.iter().map(|it| figure(it.as_ref()?)).collect()
        };
        match dispute.action {
            Action::Refuse if dispute.is_split => {
                let shares: Vec<_> = stopped.iter().map(|it| total_stopped(&it.rows)).collect();
                self.stop_share_if_split = mean_of(&shares);
            }
            Action::Refuse => self.add_refusals(scenario, &dispute.side, stopped),
            Action::Leave => {
                self.leave_money = mean_of(&values(|it| Some(it.money)));
                self.leave_share = mean_of(&values(|it| it.share));
            }
            Action::Withdraw => {
                let shares = values(|it| it.share);
                self.withdraw_share = mean_of(&shares);
                self.withdraw_share_margin = margin(&shares, N_DAYS_TO_LEAVE as usize);
                self.withdraw_money = mean_of(&values(|it| Some(it.money)));
                self.refund_money = mean_of(&values(|it| Some(it.refund)));
                self.work_after_exit_share = mean_of(&values(|it| it.work_kept));
                self.n_withdraw_runs = withdrawn.iter().flatten().count() as u64;
            }
        }
    }

    fn add_refusals(&mut self, scenario: &Scenario, side: &Side, runs: Vec<Stopped>) {
        if !runs.is_empty() {
            self.n_runs = runs.len() as u64;
        }

        let if_present: Vec<_> = runs.iter().map(|it| total_stopped(&it.rows_if_present)).collect();
        let rows: Vec<Vec<RowShare>> = runs.into_iter().map(|it| it.rows).collect();
        let shares: Vec<_> = rows.iter().map(|it| total_stopped(it)).collect();
        self.set_stop_shares(&shares, &if_present);
        self.rows = mean_rows(scenario, side, &rows);
    }

    /// Sets what the side can stop, from its share in each run, as assumed and at full turnout.
    fn set_stop_shares(&mut self, shares: &[Option<f64>], if_present: &[Option<f64>]) {
        self.stop_share = mean_of(shares);
        self.stop_share_margin = margin(shares, 1);
        self.stop_share_if_present = mean_of(if_present);

        let notable = self.stop_share.unwrap_or(1.0) + MIN_GAIN_OF_TURNOUT;
        self.stop_share_full_turnout = self.stop_share_if_present.filter(|it| *it >= notable);
    }

    /// Takes over the figures on what the same people can stop.
    fn copy_stopping_from(&mut self, other: SideFigures) {
        self.stop_share = other.stop_share;
        self.stop_share_full_turnout = other.stop_share_full_turnout;
        self.stop_share_if_present = other.stop_share_if_present;
        self.n_runs = other.n_runs;
        self.rows = other.rows;
    }

    /// Counts the failed runs of a dispute, and notes why it has no outcome in some runs.
    fn note_gaps(&mut self, dispute: &Dispute, outcomes: &[Result<Outcome, Abort>]) {
        let aborts = || outcomes.iter().filter_map(|it| it.as_ref().err());
        let n_failed = aborts().filter(|it| matches!(it, Abort::Failure(_))).count() as u64;
        self.n_failed += n_failed;

        let reason = match aborts().next() {
            None | Some(Abort::Interruption) => return,
            Some(Abort::Invalid(reason)) => because_invalid(reason),
            Some(Abort::Failure(run)) => {
                format!(" in {} that failed: {}", count_of(n_failed, "run"), run.note)
            }
        };

        // Leaving on day 1 and leaving later fail for the same reason.
        let gap = dispute.describe_gap(&reason);
        if !self.gaps.contains(&gap) {
            self.gaps.push(gap);
        }
    }
}

fn mean_of(values: &[Option<f64>]) -> Option<f64> {
    mean(&values.iter().flatten().copied().collect::<Vec<f64>>())
}

/// Returns half the width of the 95 % interval of the mean of runs that cycle through `n_turns`
/// fixed cases, such as the days to leave. Only the spread within a case is chance, and the error
/// from taking some cases more often is added. Returns `None` unless every case has two values.
fn margin(values: &[Option<f64>], n_turns: usize) -> Option<f64> {
    let mut variance = 0.0;
    let mut freedom = 0.0;
    let mut even_mean = 0.0;
    for turn in 0..n_turns {
        let own: Vec<f64> = values.iter().skip(turn).step_by(n_turns).flatten().copied().collect();
        let n = own.len() as f64;
        let spread = sd(&own)?;
        variance += spread * spread / n;
        freedom += n - 1.0;
        even_mean += mean(&own)? / n_turns as f64;
    }

    let chance = student_quantile(LEVEL, freedom) * variance.sqrt() / n_turns as f64;
    let is_even = values.iter().flatten().count().is_multiple_of(n_turns);
    Some(if is_even { chance } else { chance + (mean_of(values)? - even_mean).abs() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::power::SideRole;
    use std::time::Duration;

    #[test]
    fn a_failed_run_is_counted_with_its_reason_and_left_out_of_the_figure() {
        let scenario = Scenario::load("../../scenarios/partnership.toml").expect("it is shipped");
        let stop = AtomicBool::new(false);
        let funders = Side::of_role(&[&scenario], SideRole::Funders);
        let dispute = Dispute::new(&scenario, funders, Action::Refuse).expect("nobody protests");

        let outcomes = [None, Some(Duration::ZERO), None].map(|time_limit| {
            let mut stager = Stager::new(&scenario, &stop);
            stager.time_limit = time_limit;
            stager.stage(&dispute, &Replicate::new(0, None))
        });
        let mut figures = SideFigures::default();
        figures.add(&scenario, &dispute, &outcomes);

        assert_eq!((figures.n_runs, figures.n_failed), (2, 1));
        let gap = "what the funders can stop is not computed in 1 run that failed: not finished after 0 s";
        assert_eq!(figures.gaps, [gap]);
    }
}
