//! Groups a day's events by proposal, and merges the same action by several members.
//!
//! ```text
//!   Read(a, p) Read(b, p) Objected(a, p) Read(c, q)
//!   ->   p: [Read by a, b] [Objected a]   q: [Read by c]
//! ```
//!
//! Each group is called a strand. Events are never merged across the opening or the end of a stage,
//! so that a strand is narrated in the order in which it happened.

use super::stage_tally::{Tallies, Tally};
use folkmoot_base::units::{PartyId, ProposalId, Tick};
use folkmoot_engine::event::Event;
use folkmoot_engine::world::Closing;
use std::collections::BTreeMap;

/// One event, or several merged events that differ only in the member concerned.
#[derive(Clone, Debug, PartialEq)]
pub struct Moment {
    /// The first of the merged events.
    pub event: Event,
    /// The members whom the events concern, in order; empty if they concern no member.
    pub parties: Vec<PartyId>,
    /// The number of merged events.
    pub times: u32,
    /// The tally of the proposal's stage as of the first event; empty if the event concerns no
    /// proposal.
    pub tally: Tally,
}

/// What happened to one proposal in a day, or to the organisation.
#[derive(Clone, Debug, PartialEq)]
pub struct EventGroup {
    /// The proposal that the events concern; `None` for the group of all other events.
    pub about: Option<ProposalId>,
    /// The events in the order in which they happened, with like events merged.
    pub moments: Vec<Moment>,
}

/// Groups the events of a tick by proposal, in the order of each group's first event. It also
/// updates `tallies` from the events and from the `closings` of stages.
///
/// `strand_of` decides which proposal an event belongs to.
pub fn strands(
    now: Tick,
    events: &[Event],
    closings: &[Closing],
    tallies: &mut Tallies,
    mut strand_of: impl FnMut(&Event) -> Option<ProposalId>,
) -> Vec<EventGroup> {
    let mut strands: Vec<EventGroup> = Vec::new();
    let mut places = BTreeMap::new();
    for event in events {
        tallies.see(now, event, closings);
        let about = strand_of(event);
        let at = *places.entry(about).or_insert_with(|| {
            strands.push(EventGroup { about, moments: Vec::new() });
            strands.len() - 1
        });
        let tally = about.map(|proposal| tallies.of(proposal).clone());
        add_to_group(&mut strands[at].moments, event, tally.unwrap_or_default());
    }
    strands
}

/// Merges an event into a like moment since a stage last opened or ended, or else appends a new
/// moment.
fn add_to_group(moments: &mut Vec<Moment>, event: &Event, tally: Tally) {
    let recent = moments
        .iter_mut()
        .rev()
        .take_while(|moment| differ_only_in_member(event, event) && !is_boundary(&moment.event));
    let like = { recent }.find(|moment| differ_only_in_member(&moment.event, event));
    if let Some(moment) = like {
        moment.parties.extend(party(event));
        moment.times += 1;
    } else {
        moments.push(Moment {
            event: *event,
            parties: party(event).into_iter().collect(),
            times: 1,
            tally,
        });
    }
}

/// Returns whether an event opens or ends a stage.
fn is_boundary(event: &Event) -> bool {
    matches!(event, Event::StageOpened(..) | Event::StageEnded(..))
}

/// Returns whether two events can be merged, because they differ only in whom they concern.
fn differ_only_in_member(a: &Event, b: &Event) -> bool {
    match (a, b) {
        (Event::KeptBack(a), Event::KeptBack(b)) => a == b,
        (Event::Read(_, a), Event::Read(_, b)) | (Event::Decisive(_, a), Event::Decisive(_, b)) => {
            a == b
        }
        (Event::CouldTurn(_, a), Event::CouldTurn(_, b))
        | (Event::Drawn(_, a), Event::Drawn(_, b)) => a == b,
        (Event::BallotLapsed(_, a), Event::BallotLapsed(_, b))
        | (Event::Deputised(_, a), Event::Deputised(_, b)) => a == b,
        (Event::Cancelled(a, _), Event::Cancelled(b, _)) => a == b,
        (Event::Elected(_, a), Event::Elected(_, b)) => a == b,
        (Event::BecameInactive(_, a, one), Event::BecameInactive(_, b, other)) => {
            (a, one) == (b, other)
        }
        (Event::BecameActive(_, a), Event::BecameActive(_, b)) => a == b,
        (Event::DuesPaid(_, a), Event::DuesPaid(_, b))
        | (Event::DuesMissed(_, a), Event::DuesMissed(_, b)) => a == b,
        (Event::Warned(_, a), Event::Warned(_, b))
        | (Event::Rallied(_, a), Event::Rallied(_, b)) => a == b,
        (Event::Voted(_, a, one), Event::Voted(_, b, other)) => (a, one) == (b, other),
        (Event::Spoke(_, a, one), Event::Spoke(_, b, other)) => (a, one) == (b, other),
        (Event::Boycotted(_, a), Event::Boycotted(_, b)) => a == b,
        (Event::StayedAway(_, a), Event::StayedAway(_, b)) => a == b,
        (Event::FollowedBloc(_, a, one), Event::FollowedBloc(_, b, other))
        | (Event::Persuaded(_, a, one), Event::Persuaded(_, b, other)) => (a, one) == (b, other),
        (Event::AliasCreated(_, a), Event::AliasCreated(_, b)) => a == b,
        (Event::AliasClosed(_), Event::AliasClosed(_)) => true,
        (Event::SatIn(_, a), Event::SatIn(_, b)) => a == b,
        (Event::Marked(_, a, one), Event::Marked(_, b, other)) => (a, one) == (b, other),
        (Event::Objected(_, a, one), Event::Objected(_, b, other)) => (a, one) == (b, other),
        (Event::Judged(_, a, one, n), Event::Judged(_, b, other, m)) => {
            (a, one, n) == (b, other, m)
        }
        (Event::GroupDecisive(_, a), Event::GroupDecisive(_, b)) => a == b,
        (Event::GaveNotice(_, one), Event::GaveNotice(_, other)) => one == other,
        (Event::Charged(_, a, one), Event::Charged(_, b, other)) => (a, one) == (b, other),
        (Event::Suspended(_), Event::Suspended(_))
        | (Event::Reinstated(_), Event::Reinstated(_)) => true,
        (Event::TookBack(_), Event::TookBack(_)) | (Event::Skipped(_), Event::Skipped(_)) => true,
        _ => false,
    }
}

/// Returns the proposal that an event is about, if any.
pub fn proposal(event: &Event) -> Option<ProposalId> {
    member_and_proposal(event).1
}

/// Returns the member who acts in an event, or to whom it happens, if any.
pub fn party(event: &Event) -> Option<PartyId> {
    member_and_proposal(event).0
}

#[expect(clippy::too_many_lines, reason = "one line for each event")]
fn member_and_proposal(event: &Event) -> (Option<PartyId>, Option<ProposalId>) {
    match *event {
        Event::Read(party, p)
        | Event::Voted(party, p, _)
        | Event::Marked(party, p, _)
        | Event::Objected(party, p, _)
        | Event::Judged(party, p, _, _)
        | Event::Decisive(party, p)
        | Event::CouldTurn(party, p)
        | Event::Drawn(party, p)
        | Event::Warned(party, p)
        | Event::Rallied(party, p)
        | Event::BallotLapsed(party, p)
        | Event::Deputised(party, p)
        | Event::Spoke(party, p, _)
        | Event::Persuaded(party, p, _)
        | Event::FollowedBloc(party, p, _)
        | Event::Boycotted(party, p)
        | Event::Facilitated(party, p)
        | Event::SatIn(party, p)
        | Event::Bribed(party, p, _)
        | Event::Charged(party, p, _)
        | Event::Staked(party, p, _)
        | Event::PaidBack(party, p, _) => (Some(party), Some(p)),
        Event::GaveNotice(party, _)
        | Event::TookBack(party)
        | Event::Left(party, _, _)
        | Event::Skipped(party)
        | Event::Chose(party)
        | Event::Recruited(party, _)
        | Event::Confessed(party)
        | Event::InsiderDropped(party)
        | Event::AliasCreated(party, _)
        | Event::AliasClosed(party)
        | Event::DuesPaid(party, _)
        | Event::DuesMissed(party, _)
        | Event::ArrearsPaid(party, _)
        | Event::Joined(party)
        | Event::Transferred(party, _)
        | Event::Suspended(party)
        | Event::Reinstated(party)
        | Event::Cleared(party)
        | Event::Removed(party, _)
        | Event::BecameInactive(party, ..)
        | Event::BecameActive(party, _)
        | Event::Disqualified(party, _)
        | Event::BarEnded(party, _)
        | Event::StoodIn(party, _)
        | Event::SteppedDown(party, _)
        | Event::Complaint(party, _)
        | Event::SeatForfeited(party, _)
        | Event::StayedAway(party, _)
        | Event::Elected(party, _) => (Some(party), None),
        Event::Submitted(p)
        | Event::StageOpened(p, _)
        | Event::Tabled(_, p, _)
        | Event::MeetingCalled(_, p, ..)
        | Event::NoticeWaived(_, p)
        | Event::StageQuorumMissed(_, p)
        | Event::PutOff(p, _)
        | Event::AwaitsWindow(p, _)
        | Event::StageEnded(p, _, _)
        | Event::Escalated(p, _)
        | Event::Revised(p)
        | Event::Bypassed(p, _)
        | Event::Urgent(p)
        | Event::Voided(p)
        | Event::Restarted(p)
        | Event::Recovered(p, _)
        | Event::Checked(p)
        | Event::BeyondLimit(p, _)
        | Event::Reviewed(p, ..)
        | Event::Released(p, _)
        | Event::Cancelled(p, _)
        | Event::OverLimit(p, _)
        | Event::Decided(p, _)
        | Event::Completed(p, _)
        | Event::Diverted(p, _)
        | Event::Discovered(p)
        | Event::GroupDecisive(_, p)
        | Event::AdversaryDecisive(p)
        | Event::TookPart(p, _, _) => (None, Some(p)),
        Event::KeptBack(_)
        | Event::Met(..)
        | Event::Adjourned(..)
        | Event::Bought(_)
        | Event::Borrowed(_)
        | Event::Sold(_)
        | Event::Observed(..)
        | Event::Surveyed(..)
        | Event::ChangeBegan(_)
        | Event::ChangeExpired(_)
        | Event::ChangeConfirmed(_)
        | Event::CellOpened(_)
        | Event::CellClosed(_)
        | Event::MoneyLost(_)
        | Event::Trained(..)
        | Event::TrainingUnfunded(..)
        | Event::Represented(..)
        | Event::CostsPaid(..)
        | Event::Audited(_)
        | Event::AuditOrdered(_)
        | Event::Captured(_)
        | Event::Recalled(_)
        | Event::ElectionHeld(..)
        | Event::ElectionPostponed(..)
        | Event::Locked(..)
        | Event::Unlocked(..)
        | Event::Protest(_) => (None, None),
    }
}
