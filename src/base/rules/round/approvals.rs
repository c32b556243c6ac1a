//! Funds proposals greedily by approvals or scores while the budget lasts. Ties go to the first.

use super::super::Count;
use super::Table;
use crate::units::{Money, Ratio};
use std::cmp::Ordering;

/// Funds proposals in order of approval, skipping any that does not fit into the remaining budget.
/// A proposal that nobody approves is not funded.
///
/// With satisfaction counted in money, this is the greedy rule by approvals for their cost.
pub fn greedy(budget: Money, table: &mut Table) {
    best_first(
        budget,
        table,
        |count| count.yes.weight.0 > 0,
        |one, other| other.yes.weight.cmp(&one.yes.weight),
    );
}

/// Funds proposals in order of score, among those whose score reaches `least`. The score is the
/// mean of all ballots: 1 in favour, a half for an abstention, 0 against. A proposal without
/// ballots is not funded.
pub fn best_scores(budget: Money, least: Ratio, table: &mut Table) {
    let enough = |count: &Count| {
        let (points, ballots) = score_fraction(count);
        ballots > 0 && points * u128::from(least.den) >= ballots * u128::from(least.num)
    };
    best_first(budget, table, enough, |one, other| {
        let (p, n) = score_fraction(one);
        let (q, m) = score_fraction(other);
        (q * n).cmp(&(p * m))
    });
}

/// Returns a proposal's score in half points, and the most half points that its ballots could give.
fn score_fraction(count: &Count) -> (u128, u128) {
    let yes = count.yes.weight.0;
    let abstain = count.abstain.weight.0;
    let cast = count.cast().weight.0;
    (2 * u128::from(yes) + u128::from(abstain), 2 * u128::from(cast))
}

fn best_first(
    budget: Money,
    table: &mut Table,
    enough: impl Fn(&Count) -> bool,
    better: impl Fn(&Count, &Count) -> Ordering,
) {
    let Table { requests, passes, ranking, .. } = table;
    ranking.clear();
    ranking.extend(
        (0_u32..)
            .zip(requests.iter())
            .filter(|(_, request)| enough(&request.count))
            .map(|(at, _)| at),
    );
    ranking.sort_unstable_by(|a, b| {
        better(&requests[*a as usize].count, &requests[*b as usize].count).then(a.cmp(b))
    });

    let mut left = budget;
    for at in ranking.iter().map(|at| *at as usize) {
        if requests[at].cost <= left {
            left -= requests[at].cost;
            passes[at] = true;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::super::fixture::{ballots, ratio};
    use super::super::Request;
    use super::*;

    fn table(requests: &[(u64, u32, u32, u32)]) -> Table {
        let requests: Vec<Request> = requests
            .iter()
            .map(|&(cost, yes, no, abstain)| Request {
                cost: Money(cost),
                count: ballots(yes, no, abstain),
            })
            .collect();
        Table { passes: vec![false; requests.len()], requests, ..Table::default() }
    }

    #[test]
    fn the_most_approved_that_fits_passes() {
        for (budget, passes) in [
            (100, [true, false, true, false]),
            (99, [true, false, false, false]),
            (60, [true, false, false, false]),
            (59, [false, true, false, false]),
            (0, [false; 4]),
        ] {
            let mut table = table(&[(60, 5, 9, 0), (50, 3, 0, 0), (40, 3, 0, 0), (1, 0, 0, 9)]);
            greedy(Money(budget), &mut table);
            assert_eq!(table.passes, passes, "{budget}");
        }
    }

    #[test]
    fn the_best_scored_passes_if_its_score_is_enough() {
        for (budget, least, passes) in [
            (100, ratio(1, 2), [false, true, true, false]),
            (50, ratio(1, 2), [false, true, false, false]),
            (100, ratio(3, 4), [false, true, false, false]),
            (150, ratio(0, 1), [true, true, true, false]),
        ] {
            // Scores: 5 of 14, 3 of 4, a half, none at all.
            let mut table = table(&[(50, 5, 9, 0), (50, 3, 1, 0), (50, 0, 0, 2), (0, 0, 0, 0)]);
            best_scores(Money(budget), least, &mut table);
            assert_eq!(table.passes, passes, "{budget} {least:?}");
        }
    }
}
