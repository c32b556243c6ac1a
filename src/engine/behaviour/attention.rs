//! How much attention a proposal draws: "Attention" and "Salience and rally" in the manual.

use folkmoot_base::math;

/// Returns a proposal's urgency, which is 1 for routine business:
/// `u = max(1, sqrt(s / materiality)) (1 + (max(1, alarm) - 1) k)`.
///
/// * `stakes`: `s`, its share of the money that would pay for it, 0 to 1.
/// * `distrust`: `k`, the distrust of its proposer, 0 to 1.
#[inline]
pub fn urgency(stakes: f64, materiality: f64, alarm: f64, distrust: f64) -> f64 {
    let for_stakes = math::sqrt(stakes / materiality).max(1.0);
    let for_distrust = 1.0 + (alarm.max(1.0) - 1.0) * distrust;
    for_stakes * for_distrust
}

/// Returns the interest that all members take in a proposal, for a standard normal `N`:
/// `interest = exp(salience N)`.
#[inline]
pub fn interest(salience: f64, normal: f64) -> f64 {
    math::exp(salience * normal)
}

/// Returns the turnout for a proposal that draws `interest`: `1 - (1 - usual)^interest`, and
/// exactly `usual` at an interest of 1.
#[inline]
pub fn turnout(usual: f64, interest: f64) -> f64 {
    if interest.total_cmp(&1.0).is_eq() { usual } else { 1.0 - math::pow(1.0 - usual, interest) }
}

/// Turns a uniform draw into the number of voting periods that a member takes to turn out: `ln(1 -
/// uniform) / ln(1 - turnout)`. The result is infinite at a turnout of 0.
#[inline]
pub fn periods_to_turn_out(uniform: f64, turnout: f64) -> f64 {
    if turnout > 0.0 { math::ln_1p(-uniform) / math::ln_1p(-turnout) } else { f64::INFINITY }
}

/// Returns the part of a member's reading rate that one proposal gets while `load` others are open:
/// `rate / (1 + load)`.
#[inline]
pub(crate) fn rate_for_one(rate: f64, load: f64) -> f64 {
    rate / (1.0 + load)
}

/// Returns the probability that a member with nothing else to read finishes a proposal in time:
/// `1 - exp(-rate window / need)`.
///
/// * `rate`: the items that the member reads in a tick.
/// * `window`: the ticks that the member has for reading.
/// * `need`: the mean attention that the proposal takes, in items; `1 / u` for the urgency `u`.
#[inline]
pub fn chance_to_read(rate: f64, window: f64, need: f64) -> f64 {
    1.0 - math::exp(-rate * window / need)
}
