//! How leaders lean towards the funders whom they need: "Leverage" in the manual.

use folkmoot_base::units::Point;

/// Returns the dependency on a funder, 0 to 1: `dependency_i = 1 - (B - A_i) / min(B, b H)`.
/// `None` if the plans are funded without it.
///
/// * `coming`: `B`, the money at hand and promised within the horizon.
/// * `withheld`: `A_i`, the part that the funder could take along or keep.
/// * `planned`: `min(B, b H)`, the spending planned within the horizon.
#[inline]
pub fn dependency(coming: f64, withheld: f64, planned: f64) -> Option<f64> {
    let left = coming - withheld;
    (left < planned && planned > 0.0).then(|| (1.0 - left / planned).clamp(0.0, 1.0))
}

/// Returns the factor that turns the dependency on a funder into the weight with which leaders lean
/// towards that funder: `w_i = deference dependency_i / max(1, deference sum(dependency))`.
#[inline]
pub fn weight_per_dependency(deference: f64, total_dependency: f64) -> f64 {
    let total = total_dependency * deference;
    if total > 1.0 { deference / total } else { deference }
}

/// Returns a point `y` after deference has pulled it towards the funders' ideal points: `(1 -
/// sum(w)) y + sum(w_i y_i)`.
///
/// * `weight`: `sum(w)`.
/// * `pull`: `sum(w_i y_i)`.
#[inline]
pub fn bent(point: &Point, weight: f64, pull: &Point) -> Point {
    std::array::from_fn(|axis| (1.0 - weight) * point[axis] + pull[axis])
}

/// Returns what is left of a refund after `spent` has gone from the `money` behind it. A fixed
/// claim stands as long as the money lasts, and any other shrinks in proportion.
#[inline]
pub(crate) fn refund_left(refund: f64, money: f64, spent: f64, is_fixed: bool) -> f64 {
    if spent >= money {
        0.0
    } else if is_fixed {
        refund.min(money - spent)
    } else {
        refund * (1.0 - spent / money)
    }
}
