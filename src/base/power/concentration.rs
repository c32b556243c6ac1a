//! Concentration measures: Gini, Herfindahl-Hirschman, Theil, the largest share, and how few hold a
//! majority.

use crate::math;

/// Concentration of a quantity over its holders, those who hold nothing included: leaving them out
/// changes Gini and Theil a lot.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Concentration {
    /// Population Gini: `sum_ij |xi - xj| / (2 n^2 mean)`, 0 to (n-1)/n. Some authors print n/(n-1)
    /// times as much.
    pub gini: f64,
    /// Herfindahl-Hirschman: sum of squared shares, 1/n to 1. Some authors print 10,000 times as
    /// much.
    pub hhi: f64,
    /// Number of equal holders with the same HHI, 1 to n.
    pub effective_number: f64,
    /// Theil's T: mean of `(x/mean) ln(x/mean)` with `0 ln 0 = 0`, in nats, 0 to ln n.
    pub theil_t: f64,
    /// Largest share, 1/n to 1.
    pub top_share: f64,
    /// Fewest holders with more than half.
    pub nakamoto_half: usize,
    /// Fewest holders with at least 51 %.
    pub nakamoto_51: usize,
}

impl Concentration {
    /// Concentration of what each holder has, in any unit; `None` where nothing is held.
    ///
    /// # Source
    /// Gini (1912); Hirschman (1964), "The Paternity of an Index"; Theil (1967), "Economics and
    /// Information Theory"; Srinivasan and Lee (2017), "Quantifying Decentralization", for the
    /// count that is called Nakamoto's.
    pub fn of(held: impl Into<Vec<u64>>) -> Option<Concentration> {
        let sorted = largest_first(held);
        let whole: u128 = sorted.iter().copied().map(u128::from).sum();
        let top = *sorted.first().filter(|_| whole > 0)?;
        let n = sorted.len() as f64;
        let shares = || sorted.iter().rev().map(|&part| part as f64 / whole as f64);
        let hhi: f64 = shares().map(|share| share * share).sum();
        let theil = |share: f64| if share > 0.0 { share * math::ln(share * n) } else { 0.0 };
        Some(Concentration {
            gini: gini(&sorted, whole),
            hhi,
            effective_number: 1.0 / hhi,
            // Rounding may leave equal shares a hair below zero.
            theil_t: shares().map(theil).sum::<f64>().max(0.0),
            top_share: top as f64 / whole as f64,
            nakamoto_half: fewest(&sorted, |_, part| 2 * part > whole)?,
            nakamoto_51: fewest(&sorted, |_, part| 100 * part >= 51 * whole)?,
        })
    }
}

/// Returns the Gini coefficient of holdings that are sorted largest first.
///
/// Each holding is added once for every smaller holder, and subtracted once for every larger one.
/// The sum stays in integers until the last division.
fn gini(sorted: &[u64], whole: u128) -> f64 {
    let n = sorted.len() as i128;
    let rank_sum: i128 = sorted
        .iter()
        .rev()
        .zip(1..)
        .map(|(&part, rank): (_, i128)| i128::from(part) * (2 * rank - n - 1))
        .sum();
    rank_sum as f64 / (n as f64 * whole as f64)
}

/// Sorts holdings in descending order.
pub fn largest_first(held: impl Into<Vec<u64>>) -> Vec<u64> {
    let mut sorted = held.into();
    sorted.sort_unstable_by(|a, b| b.cmp(a));
    sorted
}

/// Returns the fewest of the largest holders for whose number and total holding `holds` is true;
/// `None` if it is false even for all of them.
///
/// * `sorted`: as [`largest_first`] gives it.
pub fn fewest(sorted: &[u64], holds: impl Fn(usize, u128) -> bool) -> Option<usize> {
    let mut together = 0;
    std::iter::once(&0).chain(sorted).enumerate().position(|(holders, last)| {
        together += u128::from(*last);
        holds(holders, together)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_nothing_there_is_no_concentration() {
        assert_eq!(Concentration::of([]), None);
        assert_eq!(Concentration::of([0, 0]), None);
    }

    #[test]
    fn huge_holdings_do_not_overflow() {
        let found = Concentration::of([u64::MAX; 1_000]).expect("something is held");
        assert!(found.gini.abs() < 1e-12 && (found.effective_number - 1_000.0).abs() < 1e-6);
    }
}
