//! Whether a member who notices a theft discloses it to the others.

use super::Opinion;
use super::opinion::is_blatant;
use crate::world::{Intent, ProposalView, View};
use folkmoot_base::units::PartyId;

/// Appends a warning for each proposal that passed today in which a reader sees a theft and reports
/// it. The reader may have been absent or outvoted, or may only see the theft now. One reporter is
/// enough.
pub fn speak_up(view: View, intents: &mut Vec<Intent>) {
    for (at, (slot, mut readers)) in view.let_pass().enumerate() {
        let proposal = view.passed_matter(at);
        let teller = readers.find(|party| reports_theft(view, *party, &proposal));
        intents.extend(teller.map(|party| Intent::Tell(party, slot)));
    }
}

/// Returns whether a party that has read a proposal sees a theft in it, and reports the theft. A
/// party that is committed to the proposal never does.
#[inline(always)]
pub(crate) fn reports_theft(view: View, party: PartyId, proposal: &ProposalView) -> bool {
    is_blatant(Opinion::of_reader(view, party, proposal).loss)
        && !view.is_behind(party, proposal)
        && view.speaks_up(party, proposal)
}
