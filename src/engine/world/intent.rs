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
    /// What one's ballot says of a proposal that is compared with others.
    Mark(PartyId, Slot, Mark),
    /// Object.
    Object(PartyId, Slot, Ground),
    /// Fear what is pending: how bad it looks, units of merit.
    Dread(PartyId, Slot, f64),
    /// Tell others that its money would go astray.
    Tell(PartyId, Slot),
    /// Judges' votes on the n-th hearing of the day: uphold, strike.
    Rule(u32, u32, u32),
    /// Give notice, or take it back.
    Notice(PartyId),
    /// Join a protest, or leave it.
    Protest(PartyId),
    /// Respond otherwise than without the discussion: more in favour, or else less. The response
    /// itself is an intent of its own.
    ChangeMind(PartyId, Slot, bool),
    /// Respond otherwise than sincerely, for the sake of one's bloc: more in favour, or else less. The response
    /// itself is an intent of its own.
    FollowBloc(PartyId, Slot, bool),
    /// Cast no ballot, so as not to count towards a quorum.
    Boycott(PartyId, Slot),
}
