//! Members judge a proposal again before one of its instalments.

use super::Opinion;
use crate::world::{Review, View};
use folkmoot_base::units::PartyId;

/// Returns how many of the reviewers would now vote against the proposal.
pub(crate) fn count_opponents(view: View, review: Review) -> u32 {
    let opposes = |party: &PartyId| {
        view.is_paid_to_oppose(*party, review).unwrap_or_else(|| {
            let crowd = view.crowd(view.group(*party), view.source_under_review(review));
            let stand = view.bloc_stand_in_review(*party, review);
            Opinion::of(&crowd, &view.sight_in_review(*party, review, &crowd)).line(stand)
                < -crowd.tolerance
        })
    };
    view.reviewers(review).filter(opposes).count() as u32
}
