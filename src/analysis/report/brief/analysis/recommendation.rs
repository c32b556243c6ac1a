//! Recommends a rule set. A difference counts if it is significant, larger than the criterion's
//! threshold, earns credit and, where the assumptions were checked, holds.

use super::criteria::Criteria;
use super::elimination::{Shortlist, eliminate};
use super::priority::Priorities;
use crate::compare::LEVEL;
use crate::compare::credit::{Evidence, NoCredit};
use crate::compare::finding::Finding;
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_runs::quantity::criterion::{Criterion, EVERY_CRITERION, EveryValue};
use folkmoot_runs::quantity::failures::hardly_ever_has_quorum;

/// The number of bootstrap resamples that test whether a recommendation is sure.
const N_RESAMPLES: u64 = 400;

/// The recommended rule set, its runner-up, and whether simulation noise could change the choice.
#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct Recommendation {
    /// The index of the recommended rule set; the first of several that tie.
    pub best: usize,
    /// The index of the runner-up.
    pub next: usize,
    /// Whether more runs would choose the same: 95 % of resamples do, if every difference above
    /// its threshold counts.
    pub is_sure: bool,
    /// The criterion on which `best` beats `next`; `None` if they tie.
    pub decided_by: Option<Criterion>,
}

impl Recommendation {
    /// Returns the rule set against which the gains and drawbacks of `best` are measured: the
    /// first, which readers take for the present rules. If that is the best, or nothing is
    /// recommended, it is the next best.
    pub fn reference(&self) -> usize {
        if self.best == 0 || self.decided_by.is_none() { self.next } else { 0 }
    }
}

impl Criteria {
    /// The fewest runs in which a difference can count.
    pub const FEWEST: usize = 20;

    /// Returns a criterion's threshold: the largest difference that is too small to count, in its
    /// unit.
    pub fn matters(&self, row: Criterion) -> f64 {
        let largest = |of: &dyn Fn(usize) -> f64| (0..self.sets()).map(of).fold(0.0, f64::max);
        row.threshold(match row {
            Criterion::Taken => self.paid_in,
            Criterion::Work | Criterion::Value => {
                largest(&|set| self.typical(set, row).unwrap_or(0.0).abs())
            }
            _ => 0.0,
        })
    }

    /// Applies the criteria in the order of `priorities`.
    pub fn shortlist(&self, priorities: Priorities) -> Shortlist {
        let values = self.means(0..self.n());
        let mut shortlist =
            self.narrow_down(priorities, &values, &|row, pair, _| self.is_behind(row, pair));
        // A lead that holds must not win against more important ones that are kept in most sets.
        let n_choosing = |set: &usize| self.n_sets_choosing(*set, priorities);
        if let Some((winner, _)) = shortlist.winner() {
            let favourite = (0..self.sets()).max_by_key(n_choosing);
            shortlist.sets.extend(favourite.filter(|it| n_choosing(it) > n_choosing(&winner)));
        }
        shortlist
    }

    fn narrow_down(
        &self,
        priorities: Priorities,
        values: &[EveryValue],
        counts: &dyn Fn(Criterion, [usize; 2], f64) -> bool,
    ) -> Shortlist {
        let holds = |row: Criterion, pair| self.is_for_pages(row) && self.may_claim(row, pair);
        let counts = |row, [of, than]: [usize; 2], gap| {
            counts(row, [of, than], gap) && !self.is_end_effect(row, [than, of])
        };
        eliminate(priorities, values, &self.measures.fundings, &counts, &holds)
    }

    /// Returns whether only the end of the run explains a lead of the first rule set.
    fn is_end_effect(&self, row: Criterion, pair: [usize; 2]) -> bool {
        row == Criterion::Open && self.end_effects.contains(&pair)
            || self.finding(row, pair).is_some_and(Finding::is_end_effect)
    }

    /// Returns the winner under each order of the priorities that has one, if every difference
    /// above its threshold were significant.
    pub(super) fn apparent_choices(&self) -> Vec<(Priorities, usize)> {
        let own = self.priorities();
        let values = self.means(0..self.n());
        let matters = EVERY_CRITERION.map(|row| self.matters(row));
        let counts = |row: Criterion, _, gap: f64| gap > matters[row as usize];

        let mut choices = Vec::new();
        for order in std::iter::once(own).chain(own.others()) {
            if let Some((winner, _)) = self.narrow_down(order, &values, &counts).winner() {
                choices.push((order, winner));
            }
        }
        choices
    }

    /// Returns the recommendation that follows from the criteria and their priorities.
    pub fn choice(&self) -> Recommendation {
        let shortlist = self.shortlist(self.priorities());
        let best = shortlist.sets[0];
        let next = shortlist
            .sets
            .get(1)
            .copied()
            .or(shortlist.last_out.map(|(_, set)| set))
            .unwrap_or(best);
        let decided_by = shortlist.winner().map(|(_, row)| row);
        Recommendation {
            best,
            next,
            is_sure: decided_by.is_some() && self.share_choosing(best) >= LEVEL,
            decided_by,
        }
    }

    /// Returns the share of resamples of the runs in which `best` wins alone.
    fn share_choosing(&self, best: usize) -> f64 {
        let n = self.n();
        let random = RandomSource::new(0, 0);
        let matters = EVERY_CRITERION.map(|row| self.matters(row));
        let chooses = |draw: &u64| {
            let mut random = random.stream(
                Purpose::Resample,
                Key::of("choice"),
                Key::of("trials").nth(*draw),
                0,
            );
            let drawn: Vec<usize> =
                (0..n).map(|_| (random.uniform() * n as f64) as usize).collect();
            let values = self.means(drawn.iter().copied());
            self.narrow_down(self.priorities(), &values, &|row, _, gap| gap > matters[row as usize])
                .sets
                == [best]
        };
        (0..N_RESAMPLES).filter(chooses).count() as f64 / N_RESAMPLES as f64
    }

    /// Returns whether the first rule set is behind the second, whose lead earns credit.
    pub fn is_clearly_worse(&self, row: Criterion, [of, than]: [usize; 2]) -> bool {
        self.is_behind(row, [of, than]) && self.no_credit(row, [than, of]).is_none()
    }

    /// Returns whether the first rule set is significantly worse, by more than the threshold, even
    /// if the other earns no credit.
    fn is_behind(&self, row: Criterion, [of, than]: [usize; 2]) -> bool {
        let Some(finding) = self.finding(row, [of, than]) else { return false };
        let is_later_worse = (finding.paired.difference > 0.0) != row.is_more_better();

        self.n() >= Criteria::FEWEST
            && finding.is_significant
            && finding.size() > 1.0
            && is_later_worse == (of > than)
    }

    /// Returns why a lead of the first rule set over the second would earn no credit; `None` if it
    /// would.
    pub fn no_credit(&self, row: Criterion, pair: [usize; 2]) -> Option<NoCredit> {
        if self.is_behind(row, [pair[1], pair[0]]) && self.is_end_effect(row, pair) {
            return Some(NoCredit::EndOfRun);
        }

        let is_behind = |row, [of, than]: [usize; 2]| {
            self.is_behind(row, [of, than]) && !self.is_end_effect(row, [than, of])
        };
        let mean = |set, row| self.typical(set, row);
        Evidence { is_behind: &is_behind, mean: &mean, fundings: &self.measures.fundings }
            .no_credit(Some(row), pair)
    }

    /// Returns whether the meetings of a rule set hardly ever reach their quorum.
    pub fn lacks_quorum(&self, set: usize) -> bool {
        hardly_ever_has_quorum(self.typical(set, Criterion::Quorum))
    }

    /// Returns whether pages may show a criterion. Some criteria are easily misread, or pool kinds
    /// of decision by their number, and are in tables and JSON only. [`Criterion::Quorum`] matters
    /// only where it puts a rule set out.
    pub fn is_for_pages(&self, row: Criterion) -> bool {
        match row {
            Criterion::Blockers
            | Criterion::Dependence
            | Criterion::Long
            | Criterion::Stopped
            | Criterion::Value => false,
            Criterion::Wait => self.measures.is_wait_named,
            Criterion::WaitByMoney => self.measures.pools_waits,
            Criterion::Quorum => (0..self.sets()).any(|set| self.lacks_quorum(set)),
            _ => true,
        }
    }

    /// Returns the criteria that can decide, in the order in which they apply.
    pub(crate) fn deciding_rows(&self) -> impl Iterator<Item = Criterion> {
        self.priorities().rows().filter(|row| self.is_for_pages(*row))
    }
}
