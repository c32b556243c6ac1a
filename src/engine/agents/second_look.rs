//! The one opinion that a reader holds of a proposal, after the question that a doubter asks.
//!
//! Ballots, objections, rulings, rallies and warnings all follow from that opinion, so no agent
//! forms one from a first look by itself.

use super::Opinion;
use super::opinion::is_blatant;
use crate::world::{GroupView, Perception, ProposalView, View};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::PartyId;

impl Opinion {
    /// Returns the opinion of a party that has read a proposal.
    pub(super) fn of_reader(view: View, party: PartyId, proposal: &ProposalView) -> Opinion {
        let crowd = view.crowd(view.group(party), proposal.source);
        Opinion::held(view, party, proposal, &crowd, &view.sight(party, proposal, &crowd))
    }

    /// Returns the opinion that a party holds after a first look. A member of a bloc has a doubt if
    /// the bloc's line is against the proposal.
    pub(super) fn held(
        view: View,
        party: PartyId,
        proposal: &ProposalView,
        crowd: &GroupView,
        first_look: &Perception,
    ) -> Opinion {
        let stand = view.bloc_stand(party, proposal);
        Opinion::after_asking(view, party, proposal, crowd, first_look, &|it| it.line(stand))
    }

    /// Returns the opinion from a first look, or from a second if the first leaves a doubt. `judge`
    /// reduces an opinion to the score that the party acts on.
    #[inline(always)]
    pub(super) fn after_asking(
        view: View,
        party: PartyId,
        proposal: &ProposalView,
        crowd: &GroupView,
        first_look: &Perception,
        judge: &impl Fn(&Opinion) -> f64,
    ) -> Opinion {
        let opinion = Opinion::of(crowd, first_look);
        let has_doubt = match proposal.asks {
            Asks::Ballot => judge(&opinion) < -crowd.tolerance,
            Asks::Objection | Asks::Consent => would_object(view, party, proposal, judge(&opinion)),
            Asks::Nothing => judge(&opinion) < 0.0,
            Asks::Choice(_) => false,
        };

        // A member who already sees a theft has nothing to ask.
        if has_doubt && view.can_ask_about(proposal) && !is_blatant(opinion.loss) {
            return Opinion::of(crowd, &view.sight_after_asking(party, proposal, crowd));
        }
        opinion
    }
}

/// Returns whether a party objects to a proposal that it gives this score.
///
/// Objecting has a social price: the party puts up with what is only a little bad, and with less of
/// it the more there is to lose.
#[inline(always)]
pub(super) fn would_object(
    view: View,
    party: PartyId,
    proposal: &ProposalView,
    score: f64,
) -> bool {
    score < -view.theta(party) * proposal.need
}
