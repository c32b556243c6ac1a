//! Quorums that adapt to turnout or grow with opposition, as real systems compute them.

use crate::units::Ratio;

/// Parts in one whole of a number with 18 decimals, as Cosmos keeps them.
const FIXED_POINT_ONE: u128 = 1_000_000_000_000_000_000;

/// Returns `tenths / 10` of a share, in parts of [`FIXED_POINT_ONE`]. The share is capped at 1 and
/// rounded down to 18 decimals; the product is rounded half to even.
fn tenths_of_share(tenths: u128, share: Ratio) -> u128 {
    let product =
        tenths * (u128::from(share.num.min(share.den)) * FIXED_POINT_ONE / u128::from(share.den));
    let floor = product / 10;
    let rest = product % 10;
    floor + u128::from(rest > 5 || rest == 5 && floor % 2 == 1)
}

/// The usual turnout after one more vote: `0.8 usual + 0.2 turnout`, kept in 18 decimals; a turnout
/// above 1 counts as 1.
///
/// # Source
/// AtomOne's `x/gov/keeper/participation_ema.go`, cosmos/cosmos-sdk @00b6c724.
pub fn next_usual(usual: Ratio, turnout: Ratio) -> Ratio {
    let kept = tenths_of_share(8, usual);
    let new = tenths_of_share(2, turnout);
    Ratio {
        num: u64::try_from(kept + new).expect("a share is at most one whole"),
        den: FIXED_POINT_ONE as u64,
    }
}

/// Nouns' quorum that grows with the votes against.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dynamic {
    /// Share without opposition, ten-thousandths of the supply.
    pub min_bps: u64,
    /// Largest share, ten-thousandths of the supply.
    pub max_bps: u64,
    /// Growth per ten-thousandth against, millionths.
    pub coefficient_e6: u64,
}

impl Dynamic {
    /// Returns the votes in favour that are needed, rounded down at each of three steps; `None`
    /// without supply. Exactly that many are enough, if they also outnumber the votes against.
    ///
    /// # Source
    /// nounsDAO/nouns-monorepo @86a781ec, `NounsDAOLogicV2.sol` and
    /// `test/governance/dynamicQuorum.test.ts`.
    pub fn votes(&self, against: u64, supply: u64) -> Option<u64> {
        let against_bps = (u128::from(against) * 10_000).checked_div(u128::from(supply))?;
        let growth = u128::from(self.coefficient_e6).saturating_mul(against_bps) / 1_000_000;
        let bps = growth.saturating_add(u128::from(self.min_bps)).min(u128::from(self.max_bps));
        u64::try_from(u128::from(supply) * bps / 10_000).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::ratio;
    use super::*;

    #[test]
    fn the_usual_turnout_moves_a_fifth_of_the_way() {
        const WHOLE: u64 = super::FIXED_POINT_ONE as u64;
        for (before, turnout, after) in [
            (ratio(1, 2), ratio(5, 100), ratio(41, 100)), // Vector ema-01.
            (ratio(1, 2), ratio(0, 1), ratio(4, 10)),
            (ratio(1, 2), ratio(1, 1), ratio(6, 10)),
            (ratio(0, 1), ratio(1, 3), ratio(66_666_666_666_666_667, WHOLE)),
            (ratio(1, 3), ratio(1, 3), ratio(333_333_333_333_333_333, WHOLE)),
            (ratio(1, 1), ratio(7, 3), ratio(1, 1)),
        ] {
            let next = next_usual(before, turnout);
            assert_eq!(ratio(next.num, next.den), after, "{before:?} then {turnout:?}");
        }
    }

    #[test]
    fn the_usual_turnout_settles_at_a_constant_turnout() {
        let settled = (0..200).fold(Ratio::HALF, |usual, _| next_usual(usual, ratio(1, 3)));
        assert!((settled.value() - 1.0 / 3.0).abs() < 4e-6, "{settled:?}");
    }
}
