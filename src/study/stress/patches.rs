//! Tries single changes against the reported attacks as they are, without any new plan.

use super::Halt;
use super::amendment::Amendment;
use super::attack_summary::{Attack, Mean};
use super::best_first::Candidate;
use super::challenge::{Entrant, N_FLOOR_RUNS};
use super::mitigation_search::{MitigationSearch, RICH};
use super::successive_halving::Search;
use folkmoot_base::sort::StableSort;
use std::ops::Range;

/// What a change must take from the gain of the best plan as it is, as a share of its damage, to be
/// looked at further.
const MIN_GAIN_REDUCTION: f64 = 0.08;

/// Changes race for a patch in groups of this size, the lightest first.
const N_RACED_AT_ONCE: usize = 23;

/// The rounds of that race: the changes that take part, and the runs of each.
const HEATS: [(usize, u64); 3] = [(N_RACED_AT_ONCE, 2), (5, 6), (2, N_FLOOR_RUNS)];

/// A lighter change is preferred if it does more than this share of what the best does.
const NEARLY_AS_MUCH: f64 = 0.9;

impl MitigationSearch<'_, '_> {
    /// Returns the changes that hinder the top attack. Others cannot help, and among many of those
    /// some would lead by luck.
    pub(crate) fn hindering_changes(
        &mut self,
        changes: &[Candidate],
    ) -> Result<Vec<Candidate>, Halt> {
        let mut field = Vec::from_iter(changes);
        let worst = &self.vulnerabilities.holes[0];
        // Most changes make no difference at all, which a few runs show.
        for (n_runs, least) in [(8, 0.1 * MIN_GAIN_REDUCTION), (N_FLOOR_RUNS, MIN_GAIN_REDUCTION)] {
            let mut reductions =
                self.reductions(|plan| plan.gain, &field, worst, n_runs)?.into_iter();
            field.retain(|_| reductions.next() > Some(least));
        }
        Ok(field.into_iter().cloned().collect())
    }

    /// Returns the change that leaves least of an attack, with the damage that is left, if one
    /// halves it. `changes` have the least burden first.
    pub(crate) fn find_patch(
        &mut self,
        changes: &[Candidate],
        hole: &Attack,
    ) -> Result<Option<(Amendment, Mean)>, Halt> {
        let mut ranking: Vec<(usize, f64)> = Vec::new();
        for first in (0..changes.len()).step_by(N_RACED_AT_ONCE) {
            let places = first..changes.len().min(first + N_RACED_AT_ONCE);
            ranking.extend(self.race_patches(changes, places, hole)?);
            ranking.stable_sort_by(|one, other| other.1.total_cmp(&one.1));
            // No heavier change could be preferred to this one.
            if ranking.first().is_some_and(|(_, by)| *by > NEARLY_AS_MUCH) {
                break;
            }
        }
        // Of those that do about as much, the first is the lightest.
        let most = ranking.first().map_or(0.5, |(_, by)| by.max(0.5));
        let rivals = ranking.iter().filter(|(_, by)| *by > NEARLY_AS_MUCH * most);
        let Some(lightest) = rivals.map(|(at, _)| *at).min() else { return Ok(None) };
        for change in [lightest, ranking[0].0].map(|at| &changes[at]) {
            let terms = &self.adversary_terms[RICH];
            let left = Search::new(self.evaluator, &change.rules, terms, "verdict")?
                .judge(&hole.adversary)?;
            let left = left.map(|attack| attack.damage).unwrap_or_default();
            if 2.0 * left.mean < hole.damage.mean {
                return Ok(Some((change.change.clone(), left)));
            }
        }
        Ok(None)
    }

    /// Returns the places of the few changes that take most from the damage of an attack, with that
    /// share, the best first.
    fn race_patches(
        &mut self,
        changes: &[Candidate],
        places: Range<usize>,
        hole: &Attack,
    ) -> Result<Vec<(usize, f64)>, Halt> {
        let mut ranking: Vec<(usize, f64)> = places.map(|at| (at, 1.0)).collect();
        for (n_changes, n_runs) in HEATS {
            ranking.truncate(n_changes);
            let field: Vec<&Candidate> = ranking.iter().map(|(at, _)| &changes[*at]).collect();
            let reductions = self.reductions(|plan| plan.damage, &field, hole, n_runs)?;
            ranking.iter_mut().zip(reductions).for_each(|(place, by)| place.1 = by.min(1.0));
            ranking
                .stable_sort_by(|one, other| other.1.total_cmp(&one.1).then(one.0.cmp(&other.0)));
        }
        Ok(ranking)
    }

    /// Returns what each change takes from the gain or the damage of an attack, as a share of its
    /// damage.
    fn reductions(
        &mut self,
        of: fn(&Entrant) -> f64,
        changes: &[&Candidate],
        hole: &Attack,
        n_runs: u64,
    ) -> Result<Vec<f64>, Halt> {
        let scenarios: Vec<_> =
            changes.iter().map(|one| &*one.rules).chain([self.scenario]).collect();
        let fields =
            self.try_against_each(&scenarios, &[Entrant::new(hole.adversary.clone())], n_runs)?;
        let (changed, unchanged) = fields.split_at(changes.len());
        let reduction =
            |field: &Vec<Entrant>| (of(&unchanged[0][0]) - of(&field[0])) / hole.damage.mean;
        Ok(changed.iter().map(reduction).collect())
    }
}
