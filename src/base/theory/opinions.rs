//! Bounded-confidence opinion dynamics.

use crate::sort::StableSort;
use crate::units::gcd;
use num_bigint::BigInt;

/// The final state of bounded-confidence dynamics.
#[derive(Clone, Debug, PartialEq)]
pub struct Equilibrium {
    /// Opinions that are held, rising.
    pub positions: Vec<f64>,
    /// How many hold each.
    pub sizes: Vec<usize>,
    /// Steps that changed anything.
    pub steps: usize,
}

/// Iterates opinions to their equilibrium. In each step, all members move at once to the mean of
/// the opinions within `reach` (inclusive), their own among them.
///
/// Exact: opinions are whole numbers of a unit that is divided further at every step, since a tie
/// that rounding breaks changes where it ends. It always ends.
///
/// * `opinions`, `reach`: whole numbers of `1 / unit`.
/// * returns: `None` if it has not ended after `limit` steps.
///
/// # Source
/// Hegselmann and Krause, "Opinion Dynamics and Bounded Confidence" (2002).
pub fn bounded_confidence(
    opinions: &[BigInt],
    reach: &BigInt,
    unit: &BigInt,
    limit: usize,
) -> Option<Equilibrium> {
    let mut opinions = opinions.to_vec();
    let mut reach = reach.clone();
    let mut unit = unit.clone();
    opinions.stable_sort_by(Ord::cmp);
    for steps in 0..=limit {
        let (moved, common) = next_opinions(&opinions, &reach);
        let still = opinions.iter().zip(&moved).all(|(before, after)| before * &common == *after);
        if still {
            return Some(to_equilibrium(&opinions, &unit, steps));
        }
        (opinions, reach, unit) = (moved, reach * &common, unit * common);
    }
    None
}

/// Returns the next opinions in a finer unit, and the number of new units per old one. Opinions
/// stay sorted, so each member's neighbours form a range.
fn next_opinions(opinions: &[BigInt], reach: &BigInt) -> (Vec<BigInt>, BigInt) {
    let near = |of: &BigInt| {
        let from = opinions.partition_point(|other| of - other > *reach);
        let to = opinions.partition_point(|other| other - of <= *reach);
        from..to
    };
    let ranges: Vec<std::ops::Range<usize>> = opinions.iter().map(near).collect();
    let mut common = BigInt::from(1);
    for range in &ranges {
        let size = range.len() as u64;
        let rest = u64::try_from(&common % size).expect("a rest is less than what it is left by");
        common *= size / gcd(size, rest);
    }
    let mean = |range: &std::ops::Range<usize>| {
        let sum: BigInt = opinions[range.clone()].iter().sum();
        sum * (&common / BigInt::from(range.len()))
    };
    (ranges.iter().map(mean).collect(), common)
}

fn to_equilibrium(opinions: &[BigInt], unit: &BigInt, steps: usize) -> Equilibrium {
    let clusters = opinions.chunk_by(|a, b| a == b);
    let (positions, sizes) =
        clusters.map(|cluster| (float_quotient(&cluster[0], unit), cluster.len())).unzip();
    Equilibrium { positions, sizes, steps }
}

/// The float next to a quotient of whole numbers of any size.
fn float_quotient(num: &BigInt, den: &BigInt) -> f64 {
    let size =
        crate::math::fraction::Fraction::new(num.magnitude().clone(), den.magnitude().clone())
            .map_or(0.0, |exact| exact.value());
    if *num < BigInt::ZERO { -size } else { size }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(opinions: &[i64], reach: i64, unit: i64) -> Equilibrium {
        let opinions: Vec<BigInt> = opinions.iter().map(|&opinion| opinion.into()).collect();
        bounded_confidence(&opinions, &reach.into(), &unit.into(), 1_000).expect("it ends")
    }

    #[test]
    fn who_is_near_moves_and_who_agrees_stays() {
        assert_eq!(run(&[-3, 3], 5, 1).positions, [-3.0, 3.0]);
        assert_eq!(
            run(&[4, 4], 0, 2),
            Equilibrium { positions: vec![2.0], sizes: vec![2], steps: 0 }
        );
    }
}
