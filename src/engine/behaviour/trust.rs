//! Trust in proposals and distrust of proposers: "Attention", "Satisfaction and exit" and "The
//! adversary" in the manual.

/// Share of the distrust of its proposer that a completed piece of work takes away; assumed.
const TRUST_RECOVERY_SHARE: f64 = 0.05;

/// Share of a known thief's other thefts that a full look at the books finds; assumed.
const FOUND_IN_BOOKS: f64 = 0.8;

/// Returns the probability that readers give to a new proposal being dishonest, from their general
/// suspicion and their distrust `k` of its proposer: `d = 1 - (1 - suspicion) (1 - k)`.
#[inline]
pub fn doubt(suspicion: f64, distrust: f64) -> f64 {
    1.0 - (1.0 - suspicion) * (1.0 - distrust)
}

/// Returns a level of distrust or doubt, moved towards 1 by the share `by`: `k += (1 - k) by`.
/// After an offence of severity `e`, callers pass `by = min(1, reaction e)`.
#[inline]
pub fn raised(level: f64, by: f64) -> f64 {
    level + (1.0 - level) * by
}

/// Returns the doubt of a proposal that a reader has reported. Others believe it by half:
/// `d += (1 - d) / 2`.
#[inline]
pub fn doubt_after_warning(doubt: f64) -> f64 {
    raised(doubt, 0.5)
}

/// Returns how grave an offence a discovered theft is, 0 to 1: `e = min(1, s X / (C materiality))`.
///
/// * `taken`: `s X / C`, the share of all money at hand that it took.
#[inline]
pub fn severity_of_theft(taken: f64, materiality: f64) -> f64 {
    (taken / materiality).min(1.0)
}

/// Returns the probability that a hidden theft of a known thief is found: `0.8 min(1, reaction)`.
pub(crate) fn chance_to_find_in_books(reaction: f64) -> f64 {
    FOUND_IN_BOOKS * reaction.min(1.0)
}

/// Returns the distrust of a proposer whose work has been completed: `0.95 k`.
#[inline]
pub fn distrust_after_work(distrust: f64) -> f64 {
    distrust * (1.0 - TRUST_RECOVERY_SHARE)
}

/// Returns the merit that a group expects after a piece of work: `p += trust_rate (delivered - p)`,
/// where `delivered = (1 - h) q + G`.
#[inline]
pub fn expected_merit(trust: f64, trust_rate: f64, delivered: f64) -> f64 {
    trust + trust_rate * (delivered - trust)
}
