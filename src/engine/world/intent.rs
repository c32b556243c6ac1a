//! What agents want to do.

use crate::event::Ballot;
use crate::world::Slot;
use folkmoot_base::rules::choice::Mark;
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::units::PartyId;

/// What a party wants to do.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Intent {
    /// Cast a ballot; in a consent round, `Yes` says that nothing stands in the way. A ballot
    /// against has a ground too.
    Vote(PartyId, Slot, Ballot, Option<Ground>),
    /// Give a proposal a mark on a ballot over several proposals.
    Mark(PartyId, Slot, Mark),
    /// Object to a proposal, on this ground.
    Object(PartyId, Slot, Ground),
    /// Lose satisfaction over a pending proposal, which looks this bad in units of merit.
    Dread(PartyId, Slot, f64),
    /// Warn the others that a proposal's money would be diverted.
    Tell(PartyId, Slot),
    /// Rule on the n-th hearing of the day, with the numbers of judges who uphold and who strike.
    Rule(u32, u32, u32),
    /// Give notice, or take it back.
    Notice(PartyId),
    /// Join a protest, or leave it.
    Protest(PartyId),
    /// Respond otherwise than without the discussion: more in favour, or else less. The response
    /// itself is an intent of its own.
    ChangeMind(PartyId, Slot, bool),
    /// Respond otherwise than sincerely, for the sake of one's bloc: more in favour, or else less.
    /// The response itself is an intent of its own.
    FollowBloc(PartyId, Slot, bool),
    /// Cast no ballot, so as not to count towards a quorum.
    Boycott(PartyId, Slot),
}
