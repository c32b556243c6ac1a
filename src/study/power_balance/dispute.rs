//! Stages a dispute: a side refuses every request, or leaves, and each run is compared with the
//! calm run of the same replicate.

use super::accounts::{Accounts, RowShare, total_stopped};
use super::blocking::BlockingGames;
use super::staging::{group_edit, stage, way_to_leave, ways_to_refuse, ways_to_withdraw};
use super::working::mean_rows;
use super::{Side, SideFigures};
use crate::command_line::Edit;
use crate::folder::summary::LEVEL;
use crate::runs::variants::Halt;
use crate::runs::{Pool, Worker};
use folkmoot_base::stats::{mean, sd, student_quantile};
use folkmoot_base::units::PartyId;
use folkmoot_model::scenario::Scenario;
use std::sync::atomic::AtomicBool;

/// The usual number of replicates of a dispute, which gives a share to within a few points. Large
/// organisations and long runs get fewer, because they are slow and vary less.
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
    games: BlockingGames<'a>,
    calm_runs: Vec<Option<Accounts>>,
    n_replicates: u64,
    pool: Pool<'a>,
    stop: &'a AtomicBool,
}

impl DisputeRunner<'_> {
    /// Returns the number of replicates in which the disputes of a rule set are staged.
    pub(super) fn n_replicates(&self, scenario: &Scenario) -> u64 {
        let n_members: u32 = scenario.groups.iter().map(|group| group.count).sum();
        let enough = if scenario.clock.days(scenario.horizon) > MAX_DAYS_IF_SHORT {
            N_REPLICATES_IF_LONG
        } else if n_members > MAX_MEMBERS_IF_SMALL {
            N_REPLICATES_IF_LARGE
        } else {
            N_REPLICATES
        };
        enough.min(self.max_replicates)
    }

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

        let n_replicates = self.n_replicates(scenario);
        let mut dispute = Dispute {
            scenario,
            games: BlockingGames::new(scenario),
            calm_runs: Vec::new(),
            n_replicates,
            pool: Pool::start(self.threads, n_replicates, scenario.demand.bytes(), self.stop)?,
            stop: self.stop,
        };
        dispute.calm_runs = dispute.run(&[])?;

        for (at, side) in sides.iter().enumerate() {
            match sides[..at].iter().position(|known| known.has_same_people(side)) {
                Some(known) => all[at] = all[known].without_leaving(),
                None => dispute.refuse(side, &mut all[at])?,
            }
            if side.leaves {
                dispute.leave(side, &mut all[at])?;
            }
            all[at].n_runs = n_replicates;
        }
        Ok(all)
    }
}

impl Dispute<'_> {
    /// Runs the calm scenario with further edits; there are no runs if they make it invalid.
    fn run(&self, edits: &[Edit]) -> Result<Vec<Option<Accounts>>, Halt> {
        self.run_in_turn(&[edits.to_vec()], None, self.n_replicates)
    }

    /// Makes `n_runs` runs of the calm scenario, cycling through the lists of edits and through the
    /// replicates. Makes none if any list of edits is invalid.
    fn run_in_turn(
        &self,
        turns: &[Vec<Edit>],
        lone_member: Option<PartyId>,
        n_runs: u64,
    ) -> Result<Vec<Option<Accounts>>, Halt> {
        let staged: Option<Vec<Scenario>> =
            turns.iter().map(|edits| stage(self.scenario, edits, lone_member)).collect();
        let Some(staged) = staged else { return Ok(Vec::new()) };

        let new_worker = || {
            |run: u64| {
                let scenario = &staged[run as usize % turns.len()];
                let mut worker = Worker::unmeasured(scenario, self.stop);
                Some(Accounts::of(&mut worker, run % self.n_replicates, None)?.ok())
            }
        };
        self.pool.answers(n_runs, new_worker).ok_or(Halt::Interruption)
    }

    /// Tries the way to refuse that `edits` describes. Returns, for each replicate, the rows of
    /// whichever stops more: this way or the `known` one. A replicate in which a run failed has no
    /// rows.
    fn stop_more(
        &self,
        side: &Side,
        calm: &[Option<Accounts>],
        known: &[Vec<RowShare>],
        edits: &[Edit],
        lone_member: Option<PartyId>,
    ) -> Result<Vec<Vec<RowShare>>, Halt> {
        if totals(known).iter().flatten().all(|share| *share >= 1.0) {
            return Ok(known.to_vec());
        }

        let runs = self.run_in_turn(&[edits.to_vec()], lone_member, self.n_replicates)?;
        let mut better = Vec::new();
        for ((calm, staged), known) in calm.iter().zip(runs).zip(known) {
            better.push(match (calm, staged) {
                (Some(calm), Some(staged)) if !known.is_empty() => {
                    let found = calm.stopped_in(&staged, &|row| self.games.can_block(side, row));
                    if total_stopped(&found) > total_stopped(known) { found } else { known.clone() }
                }
                _ => Vec::new(),
            });
        }
        Ok(better)
    }

    fn refuse(&self, side: &Side, figures: &mut SideFigures) -> Result<(), Halt> {
        let Some(ways) = ways_to_refuse(self.scenario, side) else { return Ok(()) };
        let groups = side.groups_in(self.scenario);

        let own_runs = if ways.calm.is_empty() { None } else { Some(self.run(&ways.calm)?) };
        let calm = own_runs.as_ref().unwrap_or(&self.calm_runs);

        let mut shares: Vec<Vec<RowShare>> = calm
            .iter()
            .map(|run| run.as_ref().map(|it| self.games.unopposed(it)).unwrap_or_default())
            .collect();
        for way in &ways.staged {
            shares = self.stop_more(side, calm, &shares, way, ways.lone_member)?;
        }
        figures.stop_share = mean_of(&totals(&shares));
        figures.stop_share_margin = margin(&totals(&shares), 1);
        figures.rows = mean_rows(self.scenario, side, &shares);

        let notable = figures.stop_share.unwrap_or(1.0) + MIN_GAIN_OF_TURNOUT;
        figures.stop_share_if_present = figures.stop_share;
        // No key sets the turnout of one member alone.
        if let Some(voting_against) = ways.staged.first()
            && ways.lone_member.is_none()
        {
            let mut edits = voting_against.clone();
            edits.extend(
                groups.iter().map(|group| group_edit(self.scenario, group, "turnout", "100%")),
            );
            let share = mean_of(&totals(&self.stop_more(side, calm, &shares, &edits, None)?));
            figures.stop_share_if_present = share;
            figures.stop_share_full_turnout = share.filter(|share| *share >= notable);
        }
        Ok(())
    }

    fn leave(&self, side: &Side, figures: &mut SideFigures) -> Result<(), Halt> {
        let groups = side.groups_in(self.scenario);
        let sum =
            |calm: &Accounts, staged: &Accounts| Some(calm.money_withdrawn_in(staged, &groups));
        let share = |calm: &Accounts, staged: &Accounts| calm.share_withdrawn_in(staged, &groups);

        let on_day_1 = self.run(&[way_to_leave(self.scenario, side)])?;
        figures.leave_money = mean_of(&compare(&self.calm_runs, &on_day_1, &sum));
        figures.leave_share = mean_of(&compare(&self.calm_runs, &on_day_1, &share));

        // Every day must count alike, so there are whole turns, if need be with repeated
        // replicates.
        let days = ways_to_withdraw(self.scenario, side);
        let n_days = days.len() as u64;
        let later = self.run_in_turn(&days, None, (self.n_replicates / n_days).max(1) * n_days)?;
        figures.withdraw_money = mean_of(&compare(&self.calm_runs, &later, &sum));
        let shares = compare(&self.calm_runs, &later, &share);
        figures.withdraw_share = mean_of(&shares);
        figures.withdraw_share_margin = margin(&shares, days.len());

        let refund = |calm: &Accounts, staged: &Accounts| {
            Some(staged.refunds_of(&groups).min(sum(calm, staged)?))
        };
        figures.refund_money = mean_of(&compare(&self.calm_runs, &later, &refund));
        Ok(())
    }
}

/// Computes `figure(calm, staged)` for each staged run and the calm run of its replicate.
fn compare(
    calm: &[Option<Accounts>],
    staged: &[Option<Accounts>],
    figure: &dyn Fn(&Accounts, &Accounts) -> Option<f64>,
) -> Vec<Option<f64>> {
    let pairs = calm.iter().cycle().zip(staged);
    pairs.map(|(calm, staged)| figure(calm.as_ref()?, staged.as_ref()?)).collect()
}

/// Returns the share that is stopped in each replicate.
fn totals(replicates: &[Vec<RowShare>]) -> Vec<Option<f64>> {
    replicates.iter().map(|rows| total_stopped(rows)).collect()
}

fn mean_of(values: &[Option<f64>]) -> Option<f64> {
    mean(&values.iter().flatten().copied().collect::<Vec<f64>>())
}

/// Returns half the width of the 95 % interval of the mean of runs that cycle through `n_turns`
/// fixed cases, such as the days to leave. Only the spread within a case is chance. Returns `None`
/// unless every case has two values.
fn margin(values: &[Option<f64>], n_turns: usize) -> Option<f64> {
    let mut variance = 0.0;
    let mut freedom = 0.0;
    for turn in 0..n_turns {
        let own: Vec<f64> = values.iter().skip(turn).step_by(n_turns).flatten().copied().collect();
        let n = own.len() as f64;
        let spread = sd(&own)?;
        variance += spread * spread / n;
        freedom += n - 1.0;
    }
    Some(student_quantile(LEVEL, freedom) * variance.sqrt() / n_turns as f64)
}
