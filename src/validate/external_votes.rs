//! Applies the simulation's rules to votes counted elsewhere.

use super::VectorError;
use super::input::Input;
use super::weight_scaling;
use folkmoot_base::rules::{Count, Facts, Side};
use folkmoot_base::units::{Ratio, Ticks, Weight};

/// Converts a duration to ticks, saturating at `u32::MAX`.
pub(crate) fn ticks(length: u64) -> Ticks {
    Ticks(u32::try_from(length).unwrap_or(u32::MAX))
}

/// Returns a side of one seat with this weight, or of no seat if the weight is zero.
pub(crate) fn side(weight: Weight) -> Side {
    Side { seats: u32::from(weight.0 > 0), weight }
}

/// Returns the facts of a vote with these weights and a period of one tick: at the start of the
/// tick if `is_open`, otherwise at its end.
pub(crate) fn ballots([yes, no, abstain, all]: [Weight; 4], is_open: bool) -> Facts<'static> {
    let count = Count { yes: side(yes), no: side(no), abstain: side(abstain) };
    // One seat for each side, and one for those who are silent.
    let electorate = Side { seats: 4, weight: all };
    Facts {
        elapsed: Ticks(u32::from(!is_open)),
        count,
        tabled: false,
        ..Facts::all_spoken(electorate)
    }
}

/// Returns a finished vote to test against `share`: `part` of `whole` tokens are in favour, and the
/// rest are against.
pub(crate) fn split(
    given: &Input,
    share: Ratio,
    [part, whole]: [u128; 2],
) -> Result<Facts<'static>, VectorError> {
    let [part, whole] = weight_scaling::fraction(given, share, [part, whole])?;
    Ok(ballots([part, Weight(whole.0.saturating_sub(part.0)), Weight(0), whole], false))
}

/// Returns a finished vote to test against the quorum `share`: `part` of `whole` tokens are in
/// favour, and the rest are silent.
pub(crate) fn turnout(
    given: &Input,
    share: Ratio,
    [part, whole]: [u128; 2],
) -> Result<Facts<'static>, VectorError> {
    let [part, whole] = weight_scaling::fraction(given, share, [part, whole])?;
    Ok(ballots([part, Weight(0), Weight(0), whole], false))
}
