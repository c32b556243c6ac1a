//! Sets today's thefts beside those under a remedy, like with like: the most that up to so many
//! members take, by the plans that were found under either rule set.
//!
//! Lines cannot be compared one by one. A remedy changes how many members a row needs, and so which
//! rows they control and which plans are tried for them.

use super::bound::Allowance;
use super::rings::Rings;
use super::{TheftBasis, TheftLine};
use crate::stress::rows::MIN_RISE;
use crate::stress::successive_halving::Search;
use crate::stress::{Halt, Row};

/// The runs that show whether a plan from the other rule set is worth a full evaluation.
const N_SCREENING_RUNS: u64 = 12;

/// A rise by less than this share of the money at stake is the noise of a few lucky requests.
const MIN_RISE_OF_STAKE: f64 = 0.001;

/// Who is dishonest in one row of the comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Thieves {
    /// At most so many members.
    Members(u32),
    Stranger,
}

impl Thieves {
    /// Returns the thieves of a line.
    pub(crate) fn of(line: &TheftLine) -> Thieves {
        if line.row() == Row::Stranger {
            Thieves::Stranger
        } else {
            Thieves::Members(line.n_members)
        }
    }

    /// Returns the largest theft of some lines that these people can commit; of equals, the first.
    fn largest(self, lines: &[TheftLine]) -> Option<&TheftLine> {
        let can_commit = |line: &&TheftLine| match (self, Thieves::of(line)) {
            (Thieves::Members(most), Thieves::Members(needed)) => needed <= most,
            (own, needed) => own == needed,
        };
        let own = compared(lines).filter(can_commit);
        own.rev().max_by(|one, other| one.taken().total_cmp(&other.taken()))
    }
}

/// The largest theft by some people, today and with a remedy; `None` where they take nothing.
pub(crate) struct SizeRow<'l> {
    pub thieves: Thieves,
    pub today: Option<&'l TheftLine>,
    pub with_remedy: Option<&'l TheftLine>,
}

impl<'l> SizeRow<'l> {
    /// Returns a row for each number of members that some theft needs, and one for a stranger.
    pub(crate) fn all(today: &'l [TheftLine], with_remedy: &'l [TheftLine]) -> Vec<SizeRow<'l>> {
        let mut all: Vec<Thieves> =
            compared(today).chain(compared(with_remedy)).map(Thieves::of).collect();
        all.sort_unstable();
        all.dedup();

        let row = |thieves: Thieves| SizeRow {
            thieves,
            today: thieves.largest(today),
            with_remedy: thieves.largest(with_remedy),
        };
        all.into_iter().map(row).collect()
    }

    /// Returns the sums of today and with the remedy, major units.
    pub(crate) fn sums(&self) -> [f64; 2] {
        [self.today, self.with_remedy].map(|line| line.map_or(0.0, TheftLine::taken))
    }

    /// Returns whether the remedy lowers the sum by a tenth.
    pub(crate) fn falls(&self) -> bool {
        let [today, with_remedy] = self.sums();
        today > MIN_RISE * with_remedy
    }

    /// Returns whether the remedy raises the sum by over a tenth.
    pub(crate) fn rises(&self, at_stake: f64) -> bool {
        let [today, with_remedy] = self.sums();
        with_remedy > MIN_RISE * today && with_remedy - today > MIN_RISE_OF_STAKE * at_stake
    }
}

/// Returns the lines that take part. The search of `--search-runs` asks for sums that nobody would
/// believe, and must not change which remedy is recommended.
fn compared(lines: &[TheftLine]) -> impl DoubleEndedIterator<Item = &TheftLine> {
    lines.iter().filter(|line| line.basis != TheftBasis::Search && line.taken() > 0.0)
}

impl Search<'_, '_> {
    /// Tries the plans of another rule set under this one. Adds a line for each that takes more
    /// than as few people do in `own`.
    ///
    /// * `rings`: the rings of this rule set.
    pub(crate) fn add_plans_of(
        &mut self,
        others: &[TheftLine],
        own: &mut Vec<TheftLine>,
        rings: &Rings,
    ) -> Result<(), Halt> {
        for other in compared(others).filter(|line| line.basis != TheftBasis::OtherRules) {
            let Some(plan) = other.attack.as_ref().map(|it| &it.adversary) else { continue };
            if own
                .iter()
                .flat_map(|line| &line.attack)
                .any(|it| it.adversary.inline() == plan.inline())
            {
                continue;
            }

            let known = Thieves::of(other).largest(own).map_or(0.0, TheftLine::taken);
            let screened = self.judge_on(plan, N_SCREENING_RUNS.min(self.terms.replicates))?;
            if screened.is_none_or(|it| it.taken <= known) {
                continue;
            }

            // A stranger who would gain nothing stays away.
            let Some(attack) = self.judge(plan)? else { continue };
            let stays_away = attack.row == Row::Stranger && !attack.is_hole(self.terms.goal);
            if stays_away || attack.taken <= known {
                continue;
            }

            let bound = match rings.allowance_of(other.n_members) {
                Allowance::Total(sum) if sum.0 > 0 => Some(sum.major()),
                _ => None,
            };
            own.push(TheftLine {
                people: other.people.clone(),
                n_members: other.n_members,
                bound,
                ..TheftLine::of_attack(TheftBasis::OtherRules, attack)
            });
        }
        Ok(())
    }
}
