//! The chair's casting vote.
//!
//! The chair's seat weighs one unit, a millionth of a vote, more than the others. That decides a
//! tie, also in the counterfactuals and voting games that only know weights. Every other
//! requirement is tested on whole votes.

use super::Vote;
use crate::rules::deadline::Early;
use crate::rules::majority::Majority;
use crate::rules::weight::{Basis, Curve};
use crate::rules::{Count, Draft, Facts, Side};
use crate::units::Weight;
use crate::written::Length;

impl Vote {
    /// The weight that the chair has beyond its own vote.
    pub const CASTING_WEIGHT: Weight = Weight(1);

    /// Applies a test to the facts without the casting vote.
    #[inline]
    pub(super) fn in_whole_votes(&self, facts: &Facts, test: impl FnOnce(&Facts) -> bool) -> bool {
        if self.casting_vote.is_none() {
            return test(facts);
        }
        let whole = |side: Side| Side {
            weight: Weight(side.weight.0 / Weight::ONE.0 * Weight::ONE.0),
            ..side
        };
        let Count { yes, no, abstain } = facts.count;
        let count = Count { yes: whole(yes), no: whole(no), abstain: whole(abstain) };
        test(&Facts {
            count,
            electorate: whole(facts.electorate),
            objections: whole(facts.objections),
            ..*facts
        })
    }
}

/// Rejects a casting vote where a tie is not a tie of heads.
pub(crate) fn check(vote: &Vote<Length>, draft: &mut dyn Draft) {
    let conflicts = [
        (vote.weight != Basis::PerSeat, "weight"),
        (vote.curve != Curve::Linear, "curve"),
        (vote.cap.is_some(), "cap"),
        (vote.majority != Majority::Half, "majority"),
        (matches!(vote.early, Early::Super(_)), "early"),
        (vote.falling.is_some(), "falling"),
    ];
    if let Some((_, key)) =
        conflicts.iter().find(|(is_set, _)| *is_set && vote.casting_vote.is_some())
    {
        let message = format!(
            "expected a simple majority of heads for a casting vote, found another `{key}`"
        );
        draft.refuse("casting_vote", &message, &format!("remove `{key}` or `casting_vote`"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::Verdict;
    use crate::rules::quorum::Quorum;
    use crate::units::Ratio;

    #[test]
    fn a_casting_vote_decides_a_tie_and_nothing_else() {
        let side = |seats: u32, has_chair: bool| Side {
            seats,
            weight: Weight(u64::from(seats) * Weight::ONE.0 + u64::from(has_chair)),
        };
        let plain = Vote::plain(None, Quorum::Participation(Ratio::HALF), Majority::Half);
        let vote = Vote { casting_vote: Some("chair".to_owned()), ..plain };
        for (yes, no, verdict) in [
            (side(3, true), side(3, false), Verdict::Pass),
            (side(3, false), side(3, true), Verdict::Block),
            (side(2, false), side(2, false), Verdict::Block),
            (side(2, true), side(3, false), Verdict::Block),
            // Exactly the quorum, with the chair away.
            (side(3, false), side(0, false), Verdict::Pass),
            (side(2, true), side(0, false), Verdict::Lapse),
        ] {
            let facts = Facts {
                count: Count { yes, no, ..Count::default() },
                ..Facts::all_spoken(side(6, true))
            };
            assert_eq!(vote.current_verdict(&facts), verdict, "{yes:?} {no:?}");
        }
    }
}
