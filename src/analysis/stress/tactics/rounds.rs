//! Races tactics in rounds of paired runs, and judges the last few on runs that no round has used.
//!
//! # Why
//! Rounds rank by the mean gain of a bloc. The least of several noisy gains would be biased against
//! large blocs.

use super::payoffs::{Payoffs, Yardstick};
use super::{Outcome, Reply, Tactic};
use crate::stress::attack_summary::LEVEL;
use crate::stress::successive_halving::shared_replicates;
use crate::stress::{Halt, PlanEvaluator};
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::blocs::describe_groups;
use folkmoot_runs::command_line::Edit;
use std::collections::BTreeSet;
use std::ops::Range;

/// The number of runs in each of the first two rounds.
const N_RUNS: [u64; 2] = [8, 32];

/// The number of tactics that are evaluated on the held-out runs.
const N_FINALISTS: usize = 8;
const MAX_FINALISTS_OF_BLOC: usize = 3;

/// The least gain that counts, as a share of the groups' mean absolute benefit.
const MIN_GAIN: f64 = 0.01;

/// The edits under which tactics are tried: other rules, or another bloc's tactic.
#[derive(Default)]
pub(super) struct Setting(pub Vec<Edit>);

impl Setting {
    pub(super) fn with(&self, tactic: &Tactic) -> Vec<Edit> {
        [&self.0[..], &[tactic.edit()]].concat()
    }
}

/// Returns the replicates of a round, from 0. Each round has its own.
pub(super) fn round(number: usize) -> Range<u64> {
    let start = shared_replicates(N_RUNS[..number].iter().sum()).end;
    start..start + N_RUNS[number]
}

/// The state of a search for tactics: the evaluator, the rules and their sincere baseline.
pub(super) struct Search<'s, 'a> {
    pub lab: &'s mut PlanEvaluator<'a>,
    /// The current rules, with sincere members.
    pub rules: &'s Scenario,
    /// The replicates of every reported figure: those of `folkmoot run`.
    pub held_out: Range<u64>,
    /// The payoffs of the held-out runs under the present rules, with sincere members.
    pub sincere: Payoffs,
    pub yardstick: Yardstick,
}

impl<'s, 'a> Search<'s, 'a> {
    pub(super) fn new(
        lab: &'s mut PlanEvaluator<'a>,
        rules: &'s Scenario,
        replicates: u64,
    ) -> Result<Self, Halt> {
        let held_out = 0..replicates;
        let sincere = Payoffs::measure(lab, rules, &[Vec::new()], &held_out)?.remove(0);
        let yardstick = Yardstick::of(&sincere, rules.groups.len());
        Ok(Search { lab, rules, held_out, sincere, yardstick })
    }

    pub(super) fn measure(
        &mut self,
        edits: &[Vec<Edit>],
        replicates: &Range<u64>,
    ) -> Result<Vec<Payoffs>, Halt> {
        Payoffs::measure(self.lab, self.rules, edits, replicates)
    }

    /// Returns the runs of a setting alone, and with each tactic.
    pub(super) fn try_each(
        &mut self,
        setting: &Setting,
        tactics: &[Tactic],
        replicates: &Range<u64>,
    ) -> Result<(Payoffs, Vec<Payoffs>), Halt> {
        let is_known = setting.0.is_empty() && *replicates == self.held_out;
        let before = if is_known {
            self.sincere.clone()
        } else {
            self.measure(std::slice::from_ref(&setting.0), replicates)?.remove(0)
        };
        let edits: Vec<_> = tactics.iter().map(|tactic| setting.with(tactic)).collect();
        Ok((before, self.measure(&edits, replicates)?))
    }

    /// Returns the tactics that change a run, by falling gain of their blocs. Of those that give
    /// the same runs, a bloc keeps the first.
    pub(super) fn rank(
        &mut self,
        setting: &Setting,
        field: Vec<Tactic>,
        replicates: &Range<u64>,
    ) -> Result<Vec<(Tactic, f64)>, Halt> {
        let (before, after) = self.try_each(setting, &field, replicates)?;
        let mut known = BTreeSet::new();
        let score = |(tactic, runs): (Tactic, Payoffs)| {
            let is_new = runs.fingerprint() != before.fingerprint()
                && known.insert((tactic.bloc.clone(), runs.fingerprint().0));
            let gain = self.yardstick.change([&before, &runs], &tactic.bloc).filter(|_| is_new)?;
            Some((tactic, gain.mean))
        };
        let mut ranking: Vec<_> = field.into_iter().zip(after).filter_map(score).collect();
        ranking.stable_sort_by(|one, other| other.1.total_cmp(&one.1));
        Ok(ranking)
    }

    /// Returns the best tactics of each bloc that reaches the last round: those that pay first, and
    /// then by falling gain.
    pub(super) fn best_tactics(
        &mut self,
        setting: &Setting,
        blocs: &[Vec<usize>],
    ) -> Result<Vec<Outcome>, Halt> {
        let field: Vec<_> = blocs.iter().flat_map(|bloc| Tactic::all(self.rules, bloc)).collect();
        let n_kept = field.len().div_ceil(8).max(2 * N_FINALISTS);
        let ranking = self.rank(setting, field, &round(0))?;
        let field = ranking.into_iter().take(n_kept).map(|(tactic, _)| tactic).collect();

        let mut finalists: Vec<Tactic> = Vec::new();
        for (tactic, gain) in self.rank(setting, field, &round(1))? {
            let n_of_bloc = finalists.iter().filter(|it| it.bloc == tactic.bloc).count();
            if gain > 0.0 && n_of_bloc < MAX_FINALISTS_OF_BLOC && finalists.len() < N_FINALISTS {
                finalists.push(tactic);
            }
        }
        let mut outcomes = self.judge(setting, finalists)?;
        outcomes.stable_sort_by(|one, other| {
            other.pays.cmp(&one.pays).then(other.own.mean.total_cmp(&one.own.mean))
        });
        Ok(plainest_of_each_bloc(&outcomes))
    }

    /// Returns the best reply to a tactic, if one pays.
    pub(super) fn reply(
        &mut self,
        first: &Tactic,
        blocs: &[Vec<usize>],
    ) -> Result<Option<Reply>, Halt> {
        let best = self.best_tactics(&Setting(vec![first.edit()]), blocs)?.into_iter().next();
        let Some(outcome) = best.filter(|it| it.pays) else { return Ok(None) };
        let both =
            self.measure(std::slice::from_ref(&outcome.edits), &self.held_out.clone())?.remove(0);
        let first_bloc = self.yardstick.change([&self.sincere, &both], &first.bloc);
        Ok(first_bloc.map(|first_bloc| Reply { outcome, first_bloc }))
    }

    /// Returns each bloc's refusal of all others' work, by ballot or by absence, whichever hurts
    /// them more.
    pub(super) fn threats(&mut self, blocs: &[Vec<usize>]) -> Result<Vec<Outcome>, Halt> {
        let with_others = blocs.iter().filter(|bloc| !self.others(bloc).is_empty());
        let field: Vec<_> =
            with_others.flat_map(|bloc| Tactic::refusals(self.rules, bloc)).collect();
        let (before, after) = self.try_each(&Setting::default(), &field, &round(1))?;
        let worse = |(ways, runs): (&[Tactic], &[Payoffs])| {
            let others = self.others(&ways[0].bloc);
            let left = |way: usize| {
                self.yardstick.change([&before, &runs[way]], &others).unwrap_or_default().mean
            };
            ways[usize::from(left(1) < left(0) - MIN_GAIN)].clone()
        };
        let refusals = field.chunks(2).zip(after.chunks(2)).map(worse).collect();
        let mut threats = self.judge(&Setting::default(), refusals)?;
        // A threat needs to be believed, so no gain is claimed for it.
        threats.iter_mut().for_each(|threat| threat.pays = false);
        Ok(threats)
    }

    /// Returns the outcome of each tactic in the held-out runs.
    pub(super) fn judge(
        &mut self,
        setting: &Setting,
        tactics: Vec<Tactic>,
    ) -> Result<Vec<Outcome>, Halt> {
        if tactics.is_empty() {
            return Ok(Vec::new());
        }
        let (before, after) = self.try_each(setting, &tactics, &self.held_out.clone())?;
        let outcomes = tactics.into_iter().zip(&after);
        Ok(outcomes
            .filter_map(|(tactic, runs)| self.outcome(setting, tactic, [&before, runs]))
            .collect())
    }

    pub(super) fn outcome(
        &self,
        setting: &Setting,
        tactic: Tactic,
        runs @ [before, after]: [&Payoffs; 2],
    ) -> Option<Outcome> {
        // Any of the finalists could be significant by chance.
        let clear_change = |group: usize| {
            let paired = before.difference(after, &[group]);
            let is_significant = |p: f64| p <= (1.0 - LEVEL) / N_FINALISTS as f64;
            paired.filter(|it| it.p.is_some_and(is_significant)).map_or(0.0, |it| it.difference)
        };
        let gains = |group: &usize| clear_change(*group) > MIN_GAIN * self.yardstick.scale;

        let groups = &self.rules.groups;
        let others = self.others(&tactic.bloc);
        let losing_groups: Vec<_> =
            others.iter().copied().filter(|it| clear_change(*it) < 0.0).collect();

        let change = |columns: &[usize]| self.yardstick.change(runs, columns);
        Some(Outcome {
            own: change(&tactic.bloc)?,
            others: change(&others),
            losers: change(&losing_groups),
            who_loses: describe_groups(self.rules, &losing_groups),
            by_group: (0..groups.len())
                .filter_map(|at| Some((groups[at].name.clone(), change(&[at])?)))
                .collect(),
            value: change(&[groups.len()])?,
            pays: tactic.bloc.iter().all(gains),
            remedies: None,
            edits: setting.with(&tactic),
            losing_groups,
            tactic,
        })
    }

    /// Returns the groups outside a bloc that can have members.
    fn others(&self, bloc: &[usize]) -> Vec<usize> {
        let groups = &self.rules.groups;
        (0..groups.len()).filter(|at| !bloc.contains(at) && groups[*at].n_rows() > 0).collect()
    }
}

/// Keeps one outcome of a ranking for each bloc that harms others, and one for each that does not:
/// the plainest tactic that gains as much as the best, within its interval.
fn plainest_of_each_bloc(ranking: &[Outcome]) -> Vec<Outcome> {
    let sort = |it: &Outcome| (it.tactic.bloc.clone(), it.pays, it.losers.is_some());
    let mut known = BTreeSet::new();
    let plainest = |best: &Outcome| {
        let equals =
            ranking.iter().filter(|it| sort(it) == sort(best) && it.own.mean >= best.own.low);
        equals.min_by_key(|it| it.tactic.n_parts()).cloned()
    };
    ranking.iter().filter(|it| known.insert(sort(it))).filter_map(plainest).collect()
}
