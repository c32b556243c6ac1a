//! Turns token amounts (128 bits) into voting weights (64 bits) without changing the outcome of a
//! comparison.
//!
//! Dividing by a common unit would lose the last digit, which can decide a vote. A rule only ever
//! compares an amount with another amount or with a share of a total, so it is given small weights
//! that compare in exactly the same way.

use super::VectorError;
use super::input::Input;
use folkmoot_base::units::{Ratio, Weight};

/// Returns the amounts unchanged, if their sum fits into a weight.
pub(crate) fn unchanged<const N: usize>(amounts: [u128; N]) -> Option<[Weight; N]> {
    u64::try_from(amounts.iter().sum::<u128>()).ok()?;
    Some(amounts.map(|amount| Weight(amount as u64)))
}

/// Returns weights of at most `N` that are ordered like the amounts. Equal amounts get equal
/// weights, and only zero gets zero.
pub(crate) fn ranks<const N: usize>(amounts: [u128; N]) -> [Weight; N] {
    amounts.map(|amount| {
        Weight(amounts.iter().filter(|other| (1..=amount).contains(*other)).count() as u64)
    })
}

/// Returns a small `[part, whole]` whose part compares with `share` of its whole as the given part
/// does, whether that share is exact, rounded down or rounded up. Only zero becomes zero.
///
/// # Errors
/// The result does not fit into 64 bits, which takes a share with more than eighteen decimals.
pub(crate) fn fraction(
    given: &Input,
    share: Ratio,
    amounts: [u128; 2],
) -> Result<[Weight; 2], VectorError> {
    let refused = |_| given.refused("shares of at most eighteen decimals", "round them");
    let [part, whole] = reduce_weights(share, amounts)
        .map(|amount| u64::try_from(amount).map(Weight).map_err(refused));
    Ok([part?, whole?])
}

fn reduce_weights(share: Ratio, [part, whole]: [u128; 2]) -> [u128; 2] {
    let num = u128::from(share.num);
    let den = u128::from(share.den);
    // Taking `num` from the part and `den` from the whole leaves the distance to the threshold as
    // it is.
    let steps = (whole / den).min(part.checked_div(num).unwrap_or(u128::MAX)).saturating_sub(1);
    // One of the two is now below two steps. The other, if it is above three, is too far away for
    // its size to matter.
    [(part - steps * num).min(3 * num + 1), (whole - steps * den).min(3 * den)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranks_keep_order_ties_and_zero() {
        let large = 10_u128.pow(30);
        assert_eq!(ranks([large + 1, 0, large, 7, large]), [4, 0, 3, 1, 3].map(Weight));
        assert_eq!(ranks([large, large + 1]), [1, 2].map(Weight));
    }

    #[test]
    fn a_reduced_fraction_compares_with_its_share_as_before() {
        let compare = |share: Ratio, [part, whole]: [u128; 2]| {
            let thresholds = [share.floor_of_tokens(whole), share.ceil_of_tokens(whole)];
            (thresholds.map(|threshold| part.cmp(&threshold)), part == 0, whole == 0)
        };
        let amounts = || (0..40).chain([10_u128.pow(30)]);
        for share in (0..7).flat_map(|num| (1..6).map(move |den| Ratio { num, den })) {
            for pair in amounts().flat_map(|part| amounts().map(move |whole| [part, whole])) {
                let reduced = reduce_weights(share, pair);
                assert_eq!(compare(share, reduced), compare(share, pair), "{share:?} {pair:?}");
                assert!(reduced.iter().all(|amount| *amount < 20), "{share:?} {pair:?}");
            }
        }
    }
}
