//! How proposers shape their work for those who can stop it: "Accommodation" in the manual.

use super::amendments::binomial_below;
use folkmoot_base::units::Point;

/// Returns a member's ideal point, moved by as much of the shift in the organisation's purpose as
/// the member understands: `y + context (P - P0)`.
#[inline]
pub(crate) fn wish(ideal: &Point, context: f64, purpose_shift: &Point) -> Point {
    std::array::from_fn(|axis| ideal[axis] + context * purpose_shift[axis])
}

/// Returns the probability that enough members read in time to stop a proposal that silence would
/// pass: `P[Binomial(n, mean r) >= k]`. The manual calls this the stage's *hold*.
///
/// * `reach`: `mean r`, the probability that one member reads in time.
pub(crate) fn hold(n_seats: u32, reach: f64, n_to_stop: u32) -> f64 {
    if reach >= 1.0 {
        f64::from(n_to_stop <= n_seats)
    } else {
        1.0 - binomial_below(n_seats, reach, n_to_stop)
    }
}

/// Returns the factor `accommodation H / sum of hold`, where `H = 1 - product of (1 - hold)` and a
/// stage's hold is the probability that it can stop a proposal. The factor turns a member's part of
/// a hold, `b_i hold`, into its share `a_i` of the proposer's target. Returns 0 without any hold.
#[inline]
pub(crate) fn share_per_hold(accommodation: f64, holds: impl Iterator<Item = f64>) -> f64 {
    let (sum, misses) =
        holds.fold((0.0, 1.0), |(sum, misses), hold| (sum + hold, misses * (1.0 - hold)));
    if sum > 0.0 { accommodation * (1.0 - misses) / sum } else { 0.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wish_follows_the_purpose_as_far_as_the_member_sees() {
        for (context, expected) in [(0.0, 1.0), (0.25, 1.5), (1.0, 3.0)] {
            let found = wish(&[1.0, 0.0, 0.0, 0.0], context, &[2.0, 0.0, 0.0, 0.0]);
            assert!((found[0] - expected).abs() < 1e-12, "{context}");
        }
    }

    #[test]
    fn hold_is_the_upper_tail_of_the_binomial_distribution() {
        let table = [
            (3, 0.5, 2, 0.5),
            (2, 0.2, 1, 0.36),
            (3, 0.0, 1, 0.0),
            (3, 1.0, 3, 1.0),
            (3, 1.0, 4, 0.0),
            (3, 0.5, 4, 0.0),
        ];
        for (n, reach, k, expected) in table {
            assert!((hold(n, reach, k) - expected).abs() < 1e-12, "{n} {reach} {k}");
        }
    }

    #[test]
    fn the_shares_of_all_stages_add_up_to_accommodation_times_the_joint_hold() {
        for (holds, joint) in
            [(&[][..], 0.0), (&[0.0], 0.0), (&[1.0, 0.3], 1.0), (&[0.5, 0.5], 0.75)]
        {
            let total = share_per_hold(0.4, holds.iter().copied()) * holds.iter().sum::<f64>();
            assert!((total - 0.4 * joint).abs() < 1e-12, "{holds:?}");
        }
    }
}
