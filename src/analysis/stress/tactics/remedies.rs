//! Finds the changes of one rule that protect those who lose by a tactic.
//!
//! # Why
//! A tactic also stops paying under rules that give the bloc its way anyway, or that pass nothing.
//! So a change is judged by what the losers, the bloc and the work get, each against today's
//! sincere runs.

use super::payoffs::Payoffs;
use super::rounds::{Search, Setting, round};
use super::{Outcome, Tactic};
use crate::amendments::candidate_changes::against_tactics;
use crate::compare::finding::Findings;
use crate::stress::{Amendment, Halt, Mean};
use folkmoot_base::sort::StableSort;
use folkmoot_runs::command_line::Edit;
use serde::Serialize;

/// The number of changes that survive each round. The bloc adapts its tactic to the last survivors.
const N_KEPT: [usize; 2] = [12, 3];

/// A change helps if it leaves at most this share of the harm.
const MAX_HARM_LEFT: f64 = 0.5;

/// A change of the rules against a bloc that adapts to it.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct TacticRemedy {
    /// The change of the scenario's rules.
    pub change: Amendment,
    /// The bloc's best tactic under the change, against sincere members under it; `None` if none
    /// pays.
    pub new_tactic: Option<Outcome>,
    /// The losers' change in benefit under the remedy, compared with sincere members under the
    /// present rules.
    pub losers: Mean,
    /// The change's effect on the value delivered, with sincere members.
    pub value: Mean,
    /// The wait for a decision with sincere members, in days: now, and under the change.
    pub wait_days: [Option<f64>; 2],
    /// What the change does with sincere members, as `compare --honest` finds it.
    pub findings: Findings,
    /// The largest relative loss that remains under the change; see [`Search::harm`].
    #[serde(skip)]
    harm: f64,
}

impl Search<'_, '_> {
    /// Gives each tactic its remedies.
    pub(super) fn add_remedies(&mut self, tactics: &mut [Outcome]) -> Result<(), Halt> {
        if tactics.is_empty() {
            return Ok(());
        }
        let changes = against_tactics(self.rules);
        let first_runs = self.try_changes(&changes, &[], 0)?;
        for outcome in tactics {
            let field = self.screen(outcome, changes.clone(), &first_runs, 0)?;
            let second_runs = self.try_changes(&field, &[], 1)?;
            let mut remedies = Vec::new();
            for change in self.screen(outcome, field, &second_runs, 1)? {
                remedies.extend(self.verdict(outcome, change)?);
            }
            let harm_today = -outcome.losers.unwrap_or_default().mean;
            remedies.retain(|remedy| remedy.harm <= MAX_HARM_LEFT * harm_today);
            remedies.stable_sort_by(|one, other| one.harm.total_cmp(&other.harm));
            for remedy in &mut remedies {
                remedy.findings =
                    self.lab.price(self.rules, &remedy.change.edits, self.held_out.end)?;
            }
            outcome.remedies = Some(remedies);
        }
        Ok(())
    }

    /// Returns the runs of a round under each change, and last under the current rules.
    fn try_changes(
        &mut self,
        changes: &[Amendment],
        tactic: &[Edit],
        number: usize,
    ) -> Result<Vec<Payoffs>, Halt> {
        let rules = changes.iter().map(|change| &change.edits[..]).chain([&[][..]]);
        self.measure(
            &rules.map(|edits| [edits, tactic].concat()).collect::<Vec<_>>(),
            &round(number),
        )
    }

    /// Keeps the changes that leave least harm if the bloc either keeps its tactic or gives it up.
    fn screen(
        &mut self,
        outcome: &Outcome,
        changes: Vec<Amendment>,
        sincere: &[Payoffs],
        number: usize,
    ) -> Result<Vec<Amendment>, Halt> {
        let with_tactic = self.try_changes(&changes, &outcome.edits, number)?;
        let today = &sincere[changes.len()];
        let score = |(at, change): (usize, Amendment)| {
            let gain =
                self.yardstick.change([&sincere[at], &with_tactic[at]], &outcome.tactic.bloc)?;
            let played = if gain.mean > 0.0 { &with_tactic[at] } else { &sincere[at] };
            Some((self.harm(outcome, [today, &sincere[at], played])?, change))
        };
        let mut ranking: Vec<_> = changes.into_iter().enumerate().filter_map(score).collect();
        ranking.stable_sort_by(|one, other| one.0.total_cmp(&other.0));
        Ok(ranking.into_iter().take(N_KEPT[number]).map(|(_, change)| change).collect())
    }

    /// Returns the largest relative loss under a change, compared with today's sincere runs. The
    /// losers are measured as the bloc plays; the bloc and the value delivered are measured with
    /// sincere members.
    fn harm(&self, outcome: &Outcome, [today, sincere, played]: [&Payoffs; 3]) -> Option<f64> {
        let loss =
            |runs, columns: &[usize]| Some(-self.yardstick.change([today, runs], columns)?.mean);
        let others =
            loss(sincere, &outcome.tactic.bloc)?.max(loss(sincere, &[self.rules.groups.len()])?);
        Some(loss(played, &outcome.losing_groups)?.max(others).max(0.0))
    }

    /// Lets the bloc adapt to a change, and measures both in the held-out runs.
    fn verdict(
        &mut self,
        outcome: &Outcome,
        change: Amendment,
    ) -> Result<Option<TacticRemedy>, Halt> {
        let setting = Setting(change.edits.clone());
        let ranking =
            self.rank(&setting, Tactic::all(self.rules, &outcome.tactic.bloc), &round(1))?;
        let best: Vec<_> =
            ranking.into_iter().take(1).filter(|it| it.1 > 0.0).map(|it| it.0).collect();
        let (sincere, with_best) = self.try_each(&setting, &best, &self.held_out.clone())?;
        let tried = best.into_iter().zip(&with_best).next();
        let new_tactic = tried
            .and_then(|(tactic, runs)| self.outcome(&setting, tactic, [&sincere, runs]))
            .filter(|it| it.pays);
        let played = if new_tactic.is_some() { &with_best[0] } else { &sincere };

        let today = &self.sincere;
        let n_groups = self.rules.groups.len();
        let remedy = || {
            Some(TacticRemedy {
                change,
                new_tactic,
                losers: self.yardstick.change([today, played], &outcome.losing_groups)?,
                value: self.yardstick.change([today, &sincere], &[n_groups])?,
                wait_days: [today, &sincere].map(|runs| runs.level(n_groups + 1)),
                findings: Findings::default(),
                harm: self.harm(outcome, [today, &sincere, played])?,
            })
        };
        Ok(remedy())
    }
}
