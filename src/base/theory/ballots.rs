//! Split ballots as Snapshot counts them. They use real numbers, so they are not in `rules`.

use crate::math;

/// Adds up votes by choice when each ballot gives its power in shares.
///
/// By roots, each choice has the square of the sum of roots, scaled so that all scores together are
/// the power of the ballots that count. A choice alone in the lead of many small ballots gains over
/// one of few large ones.
///
/// * `ballots`: how many are alike, the votes that each carries, and its part for each choice,
///   numbered from 0. Parts are in any unit from 0, for only shares of their sum matter; a ballot
///   that gives no part to anything counts for nothing.
/// * `votes`: by choice, 0 at first.
///
/// # Source
/// snapshot-labs/snapshot.js @efa5de15, `src/voting/weighted.ts` and `src/voting/quadratic.ts`.
pub fn count<P>(ballots: impl Iterator<Item = (f64, f64, P)>, by_roots: bool, votes: &mut [f64])
where
    P: Iterator<Item = (usize, f64)> + Clone,
{
    let mut all = 0.0;
    for (copies, power, parts) in ballots {
        let whole: f64 = parts.clone().map(|(_, part)| part).sum();
        if whole > 0.0 {
            all += copies * power;
            for (choice, part) in parts {
                let given = part / whole * power;
                votes[choice] += copies * if by_roots { math::sqrt(given) } else { given };
            }
        }
    }
    if by_roots {
        votes.iter_mut().for_each(|votes| *votes *= *votes);
        let sum: f64 = votes.iter().sum();
        if sum > 0.0 {
            votes.iter_mut().for_each(|square| *square = *square / sum * all);
        }
    }
}

/// Counts split ballots in whole units of voting power, for the rules. It reuses its buffers
/// between counts.
#[derive(Clone, Debug, Default)]
pub struct Counting {
    votes: Vec<f64>,
    rounded_votes: Vec<u128>,
}

impl Counting {
    /// Votes by choice, to the nearest unit.
    ///
    /// * `parts`: a row for each ballot with its part for each of `n` choices, 0 for none, in any
    ///   unit; `powers`: what each carries.
    /// * `by_roots`: as in [`count`].
    pub fn count(&mut self, n: usize, parts: &[u32], powers: &[u64], by_roots: bool) -> &[u128] {
        let Counting { votes, rounded_votes } = self;
        votes.clear();
        votes.resize(n, 0.0);
        let rows =
            parts.chunks_exact(n.max(1)).map(|row| row.iter().copied().map(f64::from).enumerate());
        count(
            powers.iter().zip(rows).map(|(power, parts)| (1.0, *power as f64, parts)),
            by_roots,
            votes,
        );
        rounded_votes.clear();
        rounded_votes.extend(votes.iter().map(|votes| (votes + 0.5) as u128));
        rounded_votes
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Parts by choice, and power.
    type Ballot = ([u32; 4], u32);

    fn ballots() -> impl Strategy<Value = Vec<Ballot>> {
        prop::collection::vec((prop::array::uniform4(0_u32..10), 1_u32..20), 0..8)
    }

    /// Votes by choice, plainly and by roots.
    fn counts(cast: &[Ballot]) -> [[f64; 4]; 2] {
        [false, true].map(|by_roots| {
            let ballot = |(parts, power): &Ballot| {
                (1.0, f64::from(*power), parts.map(f64::from).into_iter().enumerate())
            };
            let mut votes = [0.0; 4];
            count(cast.iter().map(ballot), by_roots, &mut votes);
            votes
        })
    }

    proptest! {
        #[test]
        fn neither_the_order_of_ballots_nor_the_number_of_a_choice_counts(
            cast in ballots(),
            names in Just(vec![0_usize, 1, 2, 3]).prop_shuffle(),
        ) {
            let rename = |(parts, power): &Ballot| (std::array::from_fn(|choice| parts[names[choice]]), *power);
            let turned: Vec<Ballot> = cast.iter().rev().map(rename).collect();
            for (before, after) in counts(&cast).iter().zip(counts(&turned)) {
                let same = names.iter().zip(after).all(|(name, after)| (before[*name] - after).abs() < 1e-9);
                prop_assert!(same, "{before:?} {after:?}");
            }
        }

        #[test]
        fn no_power_is_made_or_lost(cast in ballots()) {
            let power: u32 = cast.iter().filter(|(parts, _)| *parts != [0; 4]).map(|(_, power)| power).sum();
            prop_assert!(counts(&cast).iter().all(|votes| (votes.iter().sum::<f64>() - f64::from(power)).abs() < 1e-9));
        }

        #[test]
        fn more_support_does_no_harm(cast in ballots(), which in any::<prop::sample::Index>(), liked in 0_usize..4) {
            prop_assume!(!cast.is_empty());
            let mut more = cast.clone();
            more[which.index(cast.len())].0[liked] += 5;
            for (before, after) in counts(&cast).iter().zip(counts(&more)) {
                prop_assert!(after[liked] >= before[liked] - 1e-9, "{before:?} {after:?}");
            }
        }
    }
}
