//! Narrows the rule sets down. Those that do not work are out first. Then the criteria are applied
//! in the order of the priorities, each eliminating those that are clearly worse than another that
//! is left, unless that one's lead earns no credit.

use super::priority::Priorities;
use crate::compare::credit::{Evidence, Funding};
use folkmoot_base::sort::StableSort;
use folkmoot_runs::quantity::criterion::{Criterion, EveryValue};
use folkmoot_runs::quantity::failures::hardly_ever_has_quorum;

/// A rule set does not work if it delivers less than this share of the best positive value.
const MIN_VALUE_SHARE: f64 = 0.5;

/// The result of applying the criteria.
#[derive(Clone, Debug, PartialEq)]
pub struct Shortlist {
    /// The rule sets that no criterion eliminates; at least one.
    pub sets: Vec<usize>,
    /// The rule sets that are out whatever the priorities, each with the reason:
    /// [`Criterion::Quorum`], [`Criterion::Failed`] or [`Criterion::Work`].
    pub unworkable: Vec<(usize, Criterion)>,
    /// The last criterion that eliminated any, and the best rule set that it eliminated.
    pub(super) last_out: Option<(Criterion, usize)>,
}

impl Shortlist {
    /// Returns the only rule set that is left and the criterion that decided; `None` if several
    /// tie.
    pub fn winner(&self) -> Option<(usize, Criterion)> {
        self.last_out.filter(|_| self.sets.len() == 1).map(|(row, _)| (self.sets[0], row))
    }
}

/// Removes the rule sets that do not work, and applies each criterion to those that are left.
/// `counts` is given the row, a rule set and a better one, and the gap between them. A rule set
/// without a value in a row is not judged by it, and only a lead that `holds` puts one out.
pub(super) fn eliminate(
    priorities: Priorities,
    values: &[EveryValue],
    fundings: &[Funding],
    counts: &dyn Fn(Criterion, [usize; 2], f64) -> bool,
    holds: &dyn Fn(Criterion, [usize; 2]) -> bool,
) -> Shortlist {
    let mut shortlist =
        Shortlist { sets: (0..values.len()).collect(), unworkable: Vec::new(), last_out: None };

    let cost = |row: Criterion, set: usize| {
        values[set][row as usize].map(|value| if row.is_more_better() { -value } else { value })
    };
    let is_behind = |row: Criterion, [of, than]: [usize; 2]| {
        cost(row, of)
            .zip(cost(row, than))
            .is_some_and(|(own, other)| own > other && counts(row, [of, than], own - other))
    };
    let mean = |set: usize, row: Criterion| values[set][row as usize];
    let evidence = Evidence { is_behind: &is_behind, mean: &mean, fundings };

    let preconditions =
        [Criterion::Quorum, Criterion::Failed, Criterion::Work].map(|row| (row, true));
    for (row, is_precondition) in
        preconditions.into_iter().chain(priorities.rows().map(|row| (row, false)))
    {
        let mut ranked: Vec<(usize, f64)> =
            shortlist.sets.iter().filter_map(|set| Some((*set, cost(row, *set)?))).collect();
        ranked.stable_sort_by(|one, other| one.1.total_cmp(&other.1));
        let is_beaten = |(set, own): (usize, f64), (leader, least): (usize, f64)| {
            let is_worse = match row {
                Criterion::Quorum => hardly_ever_has_quorum(Some(own)),
                // The cost of value is its negative.
                Criterion::Work if is_precondition => {
                    least < 0.0 && own > MIN_VALUE_SHARE * least && is_behind(row, [set, leader])
                }
                _ => is_behind(row, [set, leader]),
            };
            is_worse
                && holds(row, [set, leader])
                && evidence.no_credit(Some(row), [leader, set]).is_none()
        };

        // From the worst to the best, so that the last one out is the runner-up.
        for (at, &(set, own)) in ranked.iter().enumerate().rev() {
            if ranked[..at].iter().any(|leader| is_beaten((set, own), *leader)) {
                shortlist.sets.retain(|left| *left != set);
                shortlist.unworkable.extend(is_precondition.then_some((set, row)));
                shortlist.last_out = Some((row, set));
            }
        }
    }
    shortlist
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_priority_with_a_difference_that_counts_decides() {
        let of = |power: f64, value: f64, wait: f64| {
            let mut values: EveryValue = [None; Criterion::EVERY.len()];
            for (row, value) in
                [(Criterion::Power, power), (Criterion::Work, value), (Criterion::Wait, wait)]
            {
                values[row as usize] = Some(value);
            }
            values
        };
        let winner = |order: &str, sets: &[EveryValue]| {
            eliminate(
                Priorities::parse(order).expect("a valid list"),
                sets,
                &[],
                &|_, _, gap| gap > 0.05,
                &|_, _| true,
            )
            .winner()
        };

        let sets = [of(0.20, 3.0, 9.0), of(0.70, 5.0, 8.0), of(0.24, 4.0, 30.0)];
        assert_eq!(
            winner("power", &sets),
            Some((2, Criterion::Work)),
            "two tie on power, and more value is better"
        );
        assert_eq!(winner("power,speed", &sets), Some((0, Criterion::Wait)));
        assert_eq!(winner("delivery", &sets), Some((1, Criterion::Work)));
        assert_eq!(
            winner("safety", &sets[..2]),
            Some((0, Criterion::Power)),
            "a priority without values is skipped"
        );
        assert_eq!(winner("power", &[of(0.20, 1.0, 9.0), of(0.24, 1.04, 9.0)]), None);
    }

    #[test]
    fn a_rule_set_that_does_not_work_is_out_although_it_shares_power_best() {
        use Criterion::{Failed, Power, Quorum, RunsOut, Work};
        // The second rule set has the better balance of power.
        let shortlist = |rows: &[(Criterion, [f64; 2])]| {
            let mut sets = [[None; Criterion::EVERY.len()]; 2];
            for (row, values) in [(Power, [0.9, 0.2])].iter().chain(rows) {
                sets.iter_mut()
                    .zip(values)
                    .for_each(|(set, value)| set[*row as usize] = Some(*value));
            }
            let found =
                eliminate(Priorities::default(), &sets, &[], &|_, _, gap| gap > 0.1, &|_, _| true);
            (found.sets, found.unworkable)
        };

        assert_eq!(shortlist(&[(Failed, [0.0, 0.2])]), (vec![0], vec![(1, Failed)]));
        assert_eq!(shortlist(&[(Work, [10.0, 4.9])]), (vec![0], vec![(1, Work)]));
        assert_eq!(shortlist(&[(Work, [10.0, 5.0])]), (vec![1], vec![]), "half is enough");
        assert_eq!(shortlist(&[(Work, [-1.0, -9.0])]), (vec![1], vec![]), "no value is positive");
        assert_eq!(
            shortlist(&[(Failed, [0.5, 0.0]), (Work, [10.0, 1.0])]),
            (vec![1], vec![(0, Failed)]),
            "one is always left"
        );
        assert_eq!(shortlist(&[(Quorum, [0.7, 0.8])]), (vec![0], vec![(1, Quorum)]));
        assert_eq!(
            shortlist(&[(Quorum, [0.8, 0.9])]),
            (vec![0, 1], vec![]),
            "neither is called better"
        );
        let lasts_by_doing_less =
            [(Failed, [0.0, 0.5]), (RunsOut, [0.0, 0.5]), (Work, [8.0, 10.0])];
        assert_eq!(shortlist(&lasts_by_doing_less), (vec![1], vec![]));
    }
}
