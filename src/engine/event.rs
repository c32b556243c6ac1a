//! Everything that can happen, as one closed enum. The events of a tick, in order, are the trace;
//! metrics read them.
//!
//! Append only. An event says what happened, never what it means: a metric decides that.

use crate::scenario::SpendingControl;
use folkmoot_base::rules::choice::Mark;
use folkmoot_base::rules::dual_governance::machine::State;
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::rules::route::Ending;
use folkmoot_base::units::{
    BodyId, CellId, ChangeId, GroupId, Money, PartyId, ProposalId, SourceId, StageId,
};
use serde::Serialize;

/// How a ballot was cast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Ballot {
    /// In favour; in a consent round: no objection.
    Yes,
    /// Against.
    No,
    /// Took part without taking a side.
    Abstain,
    /// Against, with a veto.
    Veto,
}

/// Why a proposal is put off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    /// Too few attend the meeting, or nobody who may act on the proposal.
    Attendance,
    /// The meeting has reached its limit on items.
    FullAgenda,
    /// The stage handles only so many proposals at a time, or one in each period.
    Queue,
}

/// The final outcome of a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Outcome {
    /// Accepted and carried out.
    Executed,
    /// Accepted, but not paid: the money was lacking, or a spending control forbade the payment.
    Unfunded,
    /// Blocked by the members in a stage, or void because its proposer lost the right to propose.
    Rejected,
    /// Ended without a decision, because a quorum was missed or time ran out.
    Lapsed,
    /// Given up without a decision, for example when no revision was left or its cell closed.
    Withdrawn,
}

/// The main reason for which a member leaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// The completed work was worth too little to the member.
    Disappointed,
    /// The organisation's position is too far from the member's ideal point.
    Estranged,
    /// The member follows others who left.
    Contagion,
    /// As in a bank run, the member fears that earlier leavers will take all the money.
    Run,
    /// The member was expelled.
    Expelled,
    /// The member was dismissed as a sanction.
    Dismissed,
    /// The member left for personal reasons.
    Turnover,
    /// A declared change of the scenario made the member leave.
    Planned,
    /// The membership lapsed, because the member did not pay its dues.
    Arrears,
    /// A theft was discovered, and its proposer has met no sanction.
    Impunity,
}

impl Reason {
    /// Returns whether others take a departure as a verdict on the organisation. Only such
    /// departures are contagious and count in the metric `exits`.
    pub fn counts_as_exit(self) -> bool {
        !matches!(self, Reason::Dismissed | Reason::Turnover | Reason::Arrears)
    }
}

/// A measure of the organisation's state that a condition for a change of the rules can test.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Indicator {
    /// The number of recently discovered thefts.
    TheftsFound,
    /// Recently discovered thefts, plus proposals stopped amid an accusation or a warning.
    Suspected,
    /// The number of recently completed pieces of work and purchases.
    Completed,
    /// The number of recent departures, except by dismissal, turnover or arrears.
    Exits,
    /// The median number of days that recent proposals took to be decided.
    DelayDays,
    /// The number of open proposals.
    Backlog,
    /// Days for which the money lasts.
    RunwayDays,
    /// The number of current members.
    Members,
}

/// Why a case is opened against a member; the strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// A theft that the member proposed was discovered.
    Discovery,
    /// An inquiry found that the member supported a theft.
    Inquiry,
    /// A proposal by the member was stopped, and an opponent gave self-dealing as the ground.
    Accusation,
}

/// What a speaker says of a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Speech {
    /// The honest assessment of a member who has a vote.
    Opinion,
    /// The honest assessment of the liaison.
    Report,
    /// A false assessment for which the speaker is paid. Agents cannot see that it is a lie.
    Lie,
}

/// The way in which the adversary captured the organisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Means {
    /// A harmful proposal chosen by the adversary was executed.
    Harm,
    /// The adversary was decisive in a majority of decisions over the stated period.
    Control,
    /// Too much money was diverted.
    Drain,
}

/// Something that happened in a tick.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// A request of this stream was due while nothing of its kind could be submitted.
    KeptBack(SourceId),
    /// A proposal entered its route.
    Submitted(ProposalId),
    /// A stage opened for a proposal.
    StageOpened(ProposalId, StageId),
    /// A party read a proposal: from its reading queue, at a meeting, or in order to judge.
    Read(PartyId, ProposalId),
    /// A body met. The values are the number of members present in person, and whether the meeting
    /// had a quorum, counting proxies.
    Met(BodyId, u32, bool),
    /// A meeting dealt with a proposal. The number counts the members present who had a vote.
    Tabled(BodyId, ProposalId, u32),
    /// A member cast a ballot.
    Voted(PartyId, ProposalId, Ballot),
    /// A member objected to a proposal, on this ground.
    Objected(PartyId, ProposalId, Ground),
    /// Judges ruled on a party's objection. The last values are whether they upheld the objection,
    /// and the number of judges.
    Judged(PartyId, ProposalId, bool, u32),
    /// A stage ended.
    StageEnded(ProposalId, StageId, Ending),
    /// A proposal was escalated to this stage.
    Escalated(ProposalId, StageId),
    /// A proposal went back to its proposer for revision.
    Revised(ProposalId),
    /// A proposal reached its final outcome.
    Decided(ProposalId, Outcome),
    /// A cell completed the work on a proposal.
    Completed(ProposalId, CellId),
    /// This much money was diverted from a proposal.
    Diverted(ProposalId, Money),
    /// Somebody noticed that money had been diverted from a proposal.
    Discovered(ProposalId),
    /// A stage of a proposal would have ended differently without this party.
    Decisive(PartyId, ProposalId),
    /// A stage of a proposal would have ended differently without this group.
    GroupDecisive(GroupId, ProposalId),
    /// A stage of a proposal would have ended differently without the adversary's insiders.
    AdversaryDecisive(ProposalId),
    /// A party gave notice to leave, mainly for this reason.
    GaveNotice(PartyId, Reason),
    /// A party withdrew its notice to leave.
    TookBack(PartyId),
    /// A party left, why, and with how much money.
    Left(PartyId, Reason, Money),
    /// A funder withheld a tranche of its pledge.
    Skipped(PartyId),
    /// The adversary bought votes, at this cost.
    Bought(Money),
    /// A condition of capture came true.
    Captured(Means),
    /// The turnout of a stage that has ended: the seats that took part (in an optimistic stage:
    /// that read), and the seats entitled to.
    TookPart(ProposalId, u32, u32),
    /// A stage would have ended differently had this party acted otherwise, by another ballot, an
    /// objection or staying away.
    CouldTurn(PartyId, ProposalId),
    /// A party was drawn for the panel that decides on a proposal.
    Drawn(PartyId, ProposalId),
    /// A party was elected to a seat in a body.
    Elected(PartyId, BodyId),
    /// The electors of a body recalled its office holders.
    Recalled(BodyId),
    /// A protest under dual governance began, grew, faded or ended, and is now in this state.
    Protest(State),
    /// A party staked money on a proposal.
    Staked(PartyId, ProposalId, Money),
    /// A party was paid what it had staked on a proposal, or what others had staked and lost.
    PaidBack(PartyId, ProposalId, Money),
    /// A party's ballot over several proposals gave this mark to one proposal.
    Marked(PartyId, ProposalId, Mark),
    /// A party filled in one ballot over all proposals that are decided together.
    Chose(PartyId),
    /// A party told others that money of a proposal would go astray.
    Warned(PartyId, ProposalId),
    /// A party became an insider, at this price.
    Recruited(PartyId, Money),
    /// An insider gave the adversary away.
    Confessed(PartyId),
    /// A party took a bribe of this amount to support a proposal.
    Bribed(PartyId, ProposalId, Money),
    /// The adversary borrowed votes, for this fee.
    Borrowed(Money),
    /// The adversary sold votes, for this much.
    Sold(Money),
    /// A proposal became void, for example because its proposer lost the right to propose, its cell
    /// closed, or it is a motion against a member who has left.
    Voided(ProposalId),
    /// A stage can pass nothing more, even if all remaining members agree. The source is the first
    /// whose proposals go through it.
    Locked(SourceId, StageId),
    /// A locked stage can pass proposals again.
    Unlocked(SourceId, StageId),
    /// A spending control keeps a proposal from being paid.
    OverLimit(ProposalId, SpendingControl),
    /// A case was opened against a party over this proposal.
    Charged(PartyId, ProposalId, Cause),
    /// A party was suspended.
    Suspended(PartyId),
    /// A party's suspension ended.
    Reinstated(PartyId),
    /// A party was cleared: the motion to dismiss it failed, or the motion to suspend it if the
    /// rules have no dismissal.
    Cleared(PartyId),
    /// A party was removed from a body.
    Removed(PartyId, BodyId),
    /// Money that was stolen through a proposal was recovered.
    Recovered(ProposalId, Money),
    /// An audit was held, for this fee.
    Audited(Money),
    /// A proposal was checked for theft before an instalment.
    Checked(ProposalId),
    /// An instalment of a proposal was paid.
    Released(ProposalId, Money),
    /// A proposal's remaining instalments were cancelled, or its work when its cell closed. This
    /// much money was freed.
    Cancelled(ProposalId, Money),
    /// An indicator had this value in a condition that triggers a change today.
    Observed(ChangeId, Indicator, f64),
    /// A survey was held for a change: members who were unhappy, and members who answered.
    Surveyed(ChangeId, u32, u32),
    /// A change came into force, or returned after a late confirmation.
    ChangeBegan(ChangeId),
    /// A temporary change ended.
    ChangeExpired(ChangeId),
    /// A temporary change was made permanent.
    ChangeConfirmed(ChangeId),
    /// A proposal began its route again, under changed rules.
    Restarted(ProposalId),
    /// A newcomer joined.
    Joined(PartyId),
    /// A member moved to another cell. The ids are the member's old and new party.
    Transferred(PartyId, PartyId),
    /// A cell formed.
    CellOpened(CellId),
    /// A cell closed.
    CellClosed(CellId),
    /// A shock destroyed this much money.
    MoneyLost(Money),
    /// A special meeting of a body was called for a proposal. The last three values are the
    /// callers' body, the number of callers (0 if nobody had to ask), and the tick of the meeting.
    MeetingCalled(BodyId, ProposalId, BodyId, u32, u32),
    /// All members of a body waived the notice period of a proposal.
    NoticeWaived(BodyId, ProposalId),
    /// A meeting of a body that missed its quorum was adjourned to this tick.
    Adjourned(BodyId, u32),
    /// A proposal waits for the submission window that opens on this tick.
    AwaitsWindow(ProposalId, u32),
    /// A party lost its seat in a body by missing too many meetings.
    SeatForfeited(PartyId, BodyId),
    /// A proposal skipped an optional stage, or a stage that emergencies skip.
    Bypassed(ProposalId, StageId),
    /// A proposal is an emergency.
    Urgent(ProposalId),
    /// A member of a body became inactive: at its own request if `true`, else by staying away or
    /// owing dues.
    BecameInactive(PartyId, BodyId, bool),
    /// An inactive member of a body became active again.
    BecameActive(PartyId, BodyId),
    /// A party lost its seat in a body, because it is no longer eligible or holds too many seats.
    Disqualified(PartyId, BodyId),
    /// A deputy began to act in a body.
    StoodIn(PartyId, BodyId),
    /// A complaint other than of theft was made against a party: as a member of this body, or else
    /// of the organisation.
    Complaint(PartyId, Option<BodyId>),
    /// A meeting of a body ordered the audit that was due.
    AuditOrdered(BodyId),
    /// A supporter turned out because the vote was short of its quorum; the ballot follows.
    Rallied(PartyId, ProposalId),
    /// A party has lost its seat, so its ballot or objection in the open stage no longer counts.
    BallotLapsed(PartyId, ProposalId),
    /// A deputy decides in the open stage, because all holders of the office stand aside.
    Deputised(PartyId, ProposalId),
    /// A body held an election: open seats, candidates, and electors who voted. The winners follow.
    ElectionHeld(BodyId, u32, u32, u32),
    /// The meeting that was to elect a body missed its quorum: electors present, and the tick of
    /// the next attempt.
    ElectionPostponed(BodyId, u32, u32),
    /// A party that was removed from a body may hold a seat in it again.
    BarEnded(PartyId, BodyId),
    /// A member paid its dues on time.
    DuesPaid(PartyId, Money),
    /// A member missed a payment of dues, and now owes this much in all.
    DuesMissed(PartyId, Money),
    /// A member paid all the dues that it owed.
    ArrearsPaid(PartyId, Money),
    /// A party ceased to be an insider, because it left the office for which it was hired.
    InsiderDropped(PartyId),
    /// A party whose term is over left a body whose appointments need confirmation.
    SteppedDown(PartyId, BodyId),
    /// A party spoke on a proposal, at a meeting or on a forum.
    Spoke(PartyId, ProposalId, Speech),
    /// A discussion changed a party's response: towards the proposal if `true`, else against it.
    Persuaded(PartyId, ProposalId, bool),
    /// A party facilitated the discussion of a proposal.
    Facilitated(PartyId, ProposalId),
    /// A facilitator or liaison without a vote attended the discussion of a proposal at a meeting.
    SatIn(PartyId, ProposalId),
    /// This many members of a group took a training course, for this fee.
    Trained(GroupId, u32, Money),
    /// The course for a group was not held, because this fee could not be paid.
    TrainingUnfunded(GroupId, Money),
    /// The first party was created as a false name of the second, who is an insider.
    AliasCreated(PartyId, PartyId),
    /// A false name was closed, because its owner has left.
    AliasClosed(PartyId),
    /// Too few attend a meeting of a body for the quorum of this proposal's stage. Later items that
    /// miss theirs at the same meeting have no event.
    StageQuorumMissed(BodyId, ProposalId),
    /// A proposal exceeds the spending limit of the body that approved it. Its escalation follows.
    BeyondLimit(ProposalId, BodyId),
    /// A body judged a proposal again before an instalment. The numbers count the opponents and all
    /// members who judged.
    Reviewed(ProposalId, BodyId, u32, u32),
    /// A bloc's line changed a party's response: towards the proposal if `true`, else against it.
    FollowedBloc(PartyId, ProposalId, bool),
    /// A party casts no ballot, because its bloc boycotts the vote.
    Boycotted(PartyId, ProposalId),
    /// A party that would have attended a body's meeting stayed away, in a boycott by its bloc.
    StayedAway(PartyId, BodyId),
    /// This many absent members count as present by proxy at a body's meeting, whose event follows.
    Represented(BodyId, u32),
    /// Fixed costs fell due, or arrears were paid: the money paid, and the money still owed.
    CostsPaid(Money, Money),
    /// A meeting that could have taken a proposal up has not, or a stage has no room for it. It
    /// comes once for each wait in a queue, and once in a stage.
    PutOff(ProposalId, Obstacle),
}
