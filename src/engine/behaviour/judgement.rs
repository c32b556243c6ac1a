//! What a reader sees in a proposal: "Judgement" in the manual. [`Opinion`](crate::agents::Opinion)
//! adds the parts up.

use folkmoot_base::math;

/// The share of a proposal's cost that a typical theft takes; assumed, and equal to the default of
/// an attack plan.
const TYPICAL_THEFT_SHARE: f64 = 0.77;
/// The share of the money above which a larger request adds no strain. The cap keeps the strain
/// finite.
const MAX_STRAINING_STAKES: f64 = 0.999;

/// The traits by which a party judges a proposal. They are stored together, because every judgement
/// needs all of them.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Judging {
    /// Weight of what was read against what was expected, 0 (knows nothing) to 1 (knows all).
    pub grasp: f64,
    /// Standard deviation of a judgement's error, units of merit.
    pub blur: f64,
    /// What unfamiliarity costs a proposal in this party's eyes, units of merit.
    pub unease: f64,
    /// How bad a routine proposal must look before the party objects, in units of merit. The
    /// threshold is lower for an urgent proposal.
    pub theta: f64,
}

/// What reading a proposal tells a party about its worth. All fields but `grasp` are in units of
/// merit.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Evidence {
    /// Weight of what was read against what was expected, 0 to 1.
    pub grasp: f64,
    /// Merit as it appears, already weighted by `grasp`.
    pub merit: f64,
    /// Loss as it appears, already weighted by `grasp`; negative when money seems to go astray.
    pub loss: f64,
    /// The merit that the reader deducts for not fully understanding the proposal.
    pub unease: f64,
}

/// Returns a reader's weight on evidence (`grasp`), standard deviation of error (`blur`) and
/// penalty for unfamiliarity (`unease`): `g`, `g sqrt(v)` and `(1 - g) alpha prior_variance / 2`,
/// where `v = (1 - context) / context` and `g = prior_variance / (prior_variance + v)`.
///
/// Without context (0) nothing is seen, and with full context (1) everything.
#[inline]
pub fn evidence_weights(context: f64, alpha: f64, prior_variance: f64) -> (f64, f64, f64) {
    if context <= 0.0 {
        (0.0, 0.0, 0.5 * alpha * prior_variance)
    } else if context >= 1.0 {
        (1.0, 0.0, 0.0)
    } else {
        let variance = (1.0 - context) / context;
        let grasp = prior_variance / (prior_variance + variance);
        (grasp, grasp * math::sqrt(variance), 0.5 * alpha * (1.0 - grasp) * prior_variance)
    }
}

/// Returns the context of a member whose error has shrunk by a share, through hindsight or a second
/// look. Its error variance is `v (1 - share)^2`.
pub(crate) fn context_with_smaller_error(context: f64, share: f64) -> f64 {
    let remaining = (1.0 - context) * (1.0 - share) * (1.0 - share);
    if remaining > 0.0 { context / (context + remaining) } else { 1.0 }
}

/// Returns the part of a reading error that all readers share, and the standard deviation of a
/// reader's own part. These are the first term and the factor on `N` in `e / sqrt(v) =
/// sqrt(shared_error) E + sqrt((1 - shared_error) / u) N`.
///
/// A proposal with twice the urgency `u` is judged as if it were read twice. That shrinks the
/// reader's own error, but not the shared error.
///
/// * `common`: `E`, standard normal.
/// * `need`: `1 / u`.
#[inline]
pub fn reading_errors(shared_error: f64, common: f64, need: f64) -> (f64, f64) {
    (math::sqrt(shared_error) * common, math::sqrt((1.0 - shared_error) * need))
}

/// Returns the merit and loss that a reader perceives in a proposal: `g (merit + e / 2)` and `g (e
/// / 2 - loss)`. Half of the error shows as merit, half as loss, so that an honest proposal can
/// look like a dishonest one.
///
/// * `error`: `e / sqrt(v)`; without a meaning for those who judge without error.
/// * `merit`, `loss`: the true `(1 - h) q` and `diversion_loss h`.
#[inline(always)]
pub fn noisy_evidence(judging: &Judging, error: f64, merit: f64, loss: f64) -> Evidence {
    let Judging { grasp, blur, unease, .. } = *judging;
    let error = if blur > 0.0 { blur * error } else { 0.0 };
    Evidence { grasp, merit: grasp * merit + 0.5 * error, loss: 0.5 * error - grasp * loss, unease }
}

/// Returns what readers expect a typical theft to lose, in units of merit: `0.77 diversion_loss`.
#[inline]
pub fn typical_theft_loss(diversion_loss: f64) -> f64 {
    TYPICAL_THEFT_SHARE * diversion_loss
}

/// Returns the merit that a reader expects before reading:
/// `prior = p - d (p + 0.77 diversion_loss)`.
#[inline(always)]
pub fn prior(trust: f64, doubt: f64, theft_loss: f64) -> f64 {
    trust - doubt * (trust + theft_loss)
}

/// Returns what readers hold against a request for the share `s` of the money, in units of merit:
/// `-strain = prudence max(0, ln((1 - materiality) / (1 - min(s, 0.999))))`.
#[inline]
pub fn strain(stakes: f64, materiality: f64, prudence: f64) -> f64 {
    let shrinkage = (1.0 - materiality) / (1.0 - stakes.min(MAX_STRAINING_STAKES));
    if shrinkage > 1.0 { prudence * math::ln(shrinkage) } else { 0.0 }
}

/// Returns what readers hold against a request whose cost `C` exceeds the largest usual cost `U`,
/// in units of merit: `prudence max(0, ln(C / U))`. It adds to [`strain`].
#[inline]
pub fn strain_of_size(cost: f64, largest_usual_cost: f64, prudence: f64) -> f64 {
    if cost > largest_usual_cost { prudence * math::ln(cost / largest_usual_cost) } else { 0.0 }
}
