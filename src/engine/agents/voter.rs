//! A caller's own voting behaviour, in place of the built-in ballots and objections.

use super::{Opinion, ballots_and_objections, bloc_members};
use crate::event::Ballot;
use crate::world::{Intent, Occasion, Seen, Slot, View};
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{GroupId, PartyId, ProposalId, Tick};

/// Decides how some groups respond to the proposals that they read; see
/// [`Simulation::step_with`](crate::engine::Simulation::step_with).
///
/// It answers for ballots, consent rounds and objection periods. Elections, ballots over several
/// proposals, judges, rallies and calls for a special meeting keep the built-in behaviour.
pub trait Voter {
    /// Returns whether this voter answers for the members of a group.
    fn claims(&self, group: GroupId) -> bool;

    /// Answers a batch of one tick's readings, which is never empty and is sorted by proposal and
    /// member. `responses` has one entry for each reading, and starts as the built-in responses.
    fn respond(&mut self, now: Tick, readings: &[Reading], responses: &mut [Response]);
}

/// A member who has read a proposal and may respond to it now.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Reading {
    /// The member who has read the proposal.
    pub member: PartyId,
    /// The member's group.
    pub group: GroupId,
    /// The proposal that was read.
    pub proposal: ProposalId,
    /// What the member is asked for: a ballot, consent or objections.
    pub asks: Asks,
    /// The member's opinion of the proposal, from which the built-in response follows. A member
    /// with a doubt has taken its second look.
    pub opinion: Opinion,
    /// Whether the built-in response ignores the opinion, because the member has proposed it,
    /// follows the adversary's plan, or is on the side that refuses in a staged dispute.
    pub is_committed: bool,
    /// A uniform number in [0, 1) for this member, proposal and stage.
    pub random: f64,
    /// A uniform number in [0, 1) for this member, proposal and tick.
    pub random_today: f64,
    /// The built-in response.
    pub response: Response,
    /// What the member can see of the proposal and its stage.
    pub seen: Seen,
    slot: Slot,
}

/// What a member does about a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response {
    /// Vote in favour, or consent. In an objection period, stay silent.
    Yes,
    /// Vote against. Where there is no ballot, object.
    No,
    /// Take part in a ballot without taking a side. Elsewhere, stay silent.
    Abstain,
    /// Object. In a ballot, vote against, with a veto if the ballot offers one.
    Object,
    /// Stay silent.
    Nothing,
    /// Do nothing now, and be asked again in the next tick if the member may then still act. It
    /// costs no attention. At a meeting, stay silent.
    Later,
}

/// Buffers for consulting a [`Voter`]. They stay empty in a run without one.
#[derive(Default)]
pub(crate) struct Consultation {
    readings: Vec<Reading>,
    responses: Vec<Response>,
    /// The answers that were put off in this tick, sorted.
    put_off: Vec<Turn>,
    /// The answers that were put off in the last tick and are asked for again, sorted.
    resumed: Vec<Turn>,
}

/// A member's turn to respond to a proposal in one stage.
#[derive(Clone, Copy)]
struct Turn {
    member: PartyId,
    slot: Slot,
    occasion: Occasion,
}

impl Turn {
    fn key(&self) -> (usize, PartyId) {
        (self.slot.idx(), self.member)
    }

    fn is_among(turns: &[Turn], member: PartyId, slot: Slot) -> bool {
        turns.binary_search_by_key(&(slot.idx(), member), Turn::key).is_ok()
    }
}

impl Consultation {
    /// Forgets the answers that were put off, for a new run.
    pub(crate) fn forget(&mut self) {
        self.put_off.clear();
    }

    /// Begins a tick, and returns the members who have put off an answer and may still give it.
    pub(crate) fn resume(&mut self, view: View) -> impl Iterator<Item = (PartyId, Slot)> + use<'_> {
        let is_open = |turn: &Turn| {
            view.occasion(turn.slot) == turn.occasion && view.may_act(turn.member, turn.slot)
        };
        self.resumed.clear();
        self.resumed.extend(self.put_off.drain(..).filter(is_open));
        self.resumed.iter().map(|turn| (turn.member, turn.slot))
    }

    pub(crate) fn has_put_off(&self, member: PartyId, slot: Slot) -> bool {
        Turn::is_among(&self.put_off, member, slot)
    }
    /// Asks a custom `voter` about today's readings by the groups that it claims, and replaces each
    /// intent for which its response differs from the built-in one.
    pub(crate) fn revise(
        &mut self,
        view: View,
        reads: &[(PartyId, Slot)],
        voter: &mut dyn Voter,
        intents: &mut Vec<Intent>,
    ) {
        let Consultation { readings, responses, put_off, resumed } = self;
        let key = |reading: &Reading| (reading.proposal, reading.member);
        let claimed = reads.iter().filter(|(member, _)| voter.claims(view.group(*member)));
        readings.clear();
        readings.extend(claimed.filter_map(|(member, slot)| reading(view, *member, *slot)));
        readings.sort_unstable_by_key(key);
        readings.dedup_by_key(|reading| key(reading));
        if readings.is_empty() {
            return;
        }

        responses.clear();
        responses.extend(readings.iter().map(|reading| reading.response));
        voter.respond(view.now(), readings, responses);

        // A resumed turn has no built-in intent yet.
        let is_new = |reading: &Reading, response: Response| {
            response != reading.response || Turn::is_among(resumed, reading.member, reading.slot)
        };
        let is_replaced = |member: PartyId, slot: Slot| {
            let found = readings.binary_search_by_key(&(view.proposal(slot), member), key);
            found.is_ok_and(|at| is_new(&readings[at], responses[at]))
        };
        intents.retain(|intent| match *intent {
            Intent::Vote(member, slot, ..)
            | Intent::Object(member, slot, _)
            | Intent::FollowBloc(member, slot, _)
            | Intent::Boycott(member, slot)
            | Intent::ChangeMind(member, slot, _) => !is_replaced(member, slot),
            _ => true,
        });
        for (reading @ Reading { member, slot, .. }, &response) in readings.iter().zip(&*responses)
        {
            if response == Response::Later && !view.is_at_meeting(*slot) {
                put_off.push(Turn { member: *member, slot: *slot, occasion: view.occasion(*slot) });
            } else if is_new(reading, response) {
                intents.extend(intent(view, reading, response));
            }
        }
        put_off.sort_unstable_by_key(Turn::key);
    }
}

/// Describes a member's reading of a proposal for a custom voter. Returns `None` if the member may
/// not act, or is asked for no ballot, consent or objection.
fn reading(view: View, member: PartyId, slot: Slot) -> Option<Reading> {
    let group = view.group(member);
    let proposal = view.matter(slot);
    if matches!(proposal.asks, Asks::Choice(_) | Asks::Nothing) || !view.may_act(member, slot) {
        return None;
    }

    let response = match built_in_intent(view, member, slot) {
        Some(Intent::Vote(_, _, Ballot::Yes, _)) => Response::Yes,
        Some(Intent::Vote(_, _, Ballot::No, _)) => Response::No,
        Some(Intent::Vote(_, _, Ballot::Abstain, _)) => Response::Abstain,
        Some(Intent::Vote(_, _, Ballot::Veto, _) | Intent::Object(..)) => Response::Object,
        _ => Response::Nothing,
    };

    Some(Reading {
        member,
        group,
        proposal: view.proposal(slot),
        asks: proposal.asks,
        opinion: Opinion::of_reader(view, member, &proposal),
        is_committed: view.is_behind(member, &proposal)
            || view.is_against(member, &proposal)
            || (view.is_in_dispute(member) && !proposal.is_motion()),
        random: view.voter_draw(member, slot, None),
        random_today: view.voter_draw(member, slot, Some(view.now())),
        response,
        seen: view.seen(member, slot),
        slot,
    })
}

fn built_in_intent(view: View, member: PartyId, slot: Slot) -> Option<Intent> {
    let proposal = view.matter(slot);
    let crowd = view.crowd(view.group(member), proposal.source);
    match view.bloc_stand(member, &proposal) {
        Some(stand) => bloc_members::act(view, member, &proposal, &crowd, stand),
        None => ballots_and_objections::act(view, member, &proposal, &crowd),
    }
}

fn intent(view: View, reading: &Reading, response: Response) -> Option<Intent> {
    let Reading { member, slot, asks, opinion, .. } = *reading;
    if response == reading.response {
        return built_in_intent(view, member, slot);
    }
    let proposal = view.matter(slot);
    let ground =
        if proposal.is_motion() { view.pretext(&proposal) } else { opinion.worst_ground() };
    let vote = |ballot, ground| Some(Intent::Vote(member, slot, ballot, ground));
    match (response, asks) {
        (Response::Yes, Asks::Ballot | Asks::Consent) => vote(Ballot::Yes, None),
        (Response::Abstain, Asks::Ballot) => vote(Ballot::Abstain, None),
        (Response::Object, Asks::Ballot) if proposal.may_veto => vote(Ballot::Veto, Some(ground)),
        (Response::No | Response::Object, Asks::Ballot) => vote(Ballot::No, Some(ground)),
        (Response::No | Response::Object, _) => Some(Intent::Object(member, slot, ground)),
        (Response::Yes | Response::Abstain | Response::Nothing | Response::Later, _) => None,
    }
}
