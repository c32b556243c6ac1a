//! What readers make of what speakers tell them, who examines a proposal, and what a revision
//! repairs: "Discussion" and "Revision" in the manual.

use folkmoot_base::math;

/// The smallest error variance that listeners attribute to a speaker; assumed.
const MIN_SPEAKER_VARIANCE: f64 = 0.01;

/// What one speaker says of a proposal.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Statement {
    /// `t_j`, the weight that listeners give the statement.
    precision: f64,
    /// `e_j`, the speaker's error of judgement, in units of merit.
    error: f64,
    is_lie: bool,
}

/// How a reader judges after a discussion.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pooled {
    /// The reader's effective context, which corresponds to the pooled error variance `v'`.
    pub context: f64,
    /// The pooled error in standard deviations, `e' / sqrt(v')`.
    pub error: f64,
    /// The share of the total precision `T` that comes from lying speakers.
    pub deceived: f64,
}

/// Returns a speaker's statement, with the precision `t_j = listening / max(v_j, 0.01)` and the
/// error `e_j`. The statement of a speaker without context has no weight.
///
/// * `listening`: the weight of hearsay, already multiplied by `1 - k_j` for distrust.
/// * `error`: `e_j / sqrt(v_j)`, the speaker's error in standard deviations.
pub(crate) fn statement(listening: f64, context: f64, error: f64, is_lie: bool) -> Statement {
    if context <= 0.0 {
        return Statement { precision: 0.0, error: 0.0, is_lie };
    }
    let variance = (1.0 - context) / context;
    let precision = listening / variance.max(MIN_SPEAKER_VARIANCE);
    Statement { precision, error: math::sqrt(variance) * error, is_lie }
}

/// Pools a reader's own evidence with the statements of others: `T = 1 / v + sum(t_j)`,
/// `v' = 1 / T` and `e' = sum(t e) / T`. A reader with context 1 ignores them.
///
/// * `error`: the reader's `e / sqrt(v)`.
#[inline]
pub(crate) fn pooled(context: f64, error: f64, heard: impl Iterator<Item = Statement>) -> Pooled {
    let mut precision = 0.0;
    let mut errors = 0.0;
    let mut lies = 0.0;
    for statement in heard {
        precision += statement.precision;
        errors += statement.precision * statement.error;
        lies += if statement.is_lie { statement.precision } else { 0.0 };
    }

    if context >= 1.0 || precision <= 0.0 {
        return Pooled { context, error, deceived: 0.0 };
    }
    let own = context / (1.0 - context);
    let total = own + precision;
    Pooled {
        context: total / (1.0 + total),
        error: (math::sqrt(own) * error + errors) / math::sqrt(total),
        deceived: lies / total,
    }
}

/// Returns a quantity as it appears to a listener: the truth, moved by the share `deceived` towards
/// what the liars claim. For the diverted share they claim 0: `h' = h (T - t of liars) / T`.
#[inline]
pub(crate) fn as_heard(truth: f64, claim: f64, deceived: f64) -> f64 {
    truth + deceived * (claim - truth)
}

/// Returns the probability that a member with the share `s` of the votes examines a proposal:
/// `s^diffusion`.
pub(crate) fn chance_to_examine(vote_share: f64, diffusion: f64) -> f64 {
    math::pow(vote_share, diffusion)
}

/// Returns the merit of a proposal that is revised after a block: `q + repair c`, where `c` is the
/// highest context among its opponents.
pub(crate) fn repaired_merit(merit: f64, repair: f64, critic_context: f64) -> f64 {
    merit + repair * critic_context
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a reader's error variance, error and deceived share after hearing `speakers`, each
    /// given as its context, its error and whether it lies.
    fn pool(context: f64, error: f64, speakers: &[(f64, f64, bool)]) -> [f64; 3] {
        let heard =
            speakers.iter().map(|(context, error, lies)| statement(0.5, *context, *error, *lies));
        let Pooled { context, error, deceived } = pooled(context, error, heard);
        let variance = (1.0 - context) / context;
        [variance, variance.sqrt() * error, deceived]
    }

    #[test]
    fn evidence_is_pooled_by_precision() {
        let table: [(&str, _, &[_], _); 7] = [
            ("nobody speaks", 0.5, &[], [1.0, 1.0, 0.0]),
            ("an equal gets a third", 0.5, &[(0.5, -2.0, false)], [1.0 / 1.5, 0.0, 0.0]),
            ("so does a liar", 0.5, &[(0.5, 1.0, true)], [1.0 / 1.5, 1.0, 1.0 / 3.0]),
            ("the ignorant add nothing", 0.5, &[(0.0, 9.0, true)], [1.0, 1.0, 0.0]),
            ("nobody is infallible", 0.5, &[(1.0, 9.0, false)], [1.0 / 51.0, 1.0 / 51.0, 0.0]),
            ("the ignorant only listen", 0.0, &[(0.8, 2.0, true)], [0.5, 1.0, 1.0]),
            ("full context ignores all", 1.0, &[(0.8, 2.0, true)], [0.0, 0.0, 0.0]),
        ];
        for (claim, context, speakers, expected) in table {
            let found = pool(context, 1.0, speakers);
            let is_close =
                found.iter().zip(expected).all(|(one, other)| (one - other).abs() < 1e-12);
            assert!(is_close, "{claim}: {found:?}");
        }
    }

    #[test]
    fn liars_hide_their_share_of_a_diversion() {
        assert!((as_heard(0.6, 0.0, 1.0 / 3.0) - 0.4).abs() < 1e-12);
    }

    #[test]
    fn effort_falls_with_the_share_of_the_votes() {
        for (share, diffusion, expected) in [(0.25, 0.5, 0.5), (1.0, 0.5, 1.0), (0.0, 0.5, 0.0)] {
            assert!((chance_to_examine(share, diffusion) - expected).abs() < 1e-12, "{share}");
        }
    }
}
