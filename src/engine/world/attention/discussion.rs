//! Who speaks on a proposal, at a meeting or on a forum, and what the others hear.
//!
#![doc = include_str!("../../description/discussion.md")]

use super::readers::{Flags, Readers};
use super::reading::JudgementContext;
use crate::behaviour::discussion::{Pooled, Statement, as_heard, pooled, statement};
use crate::behaviour::judgement::{
    Evidence, Judging, evidence_weights, noisy_evidence, reading_errors,
};
use crate::event::{Event, Speech};
use crate::reuse::{ReusableBuffer, reusable};
use crate::world::{Attack, Attention, Bodies, Decisions, Members, Run, Slot};
use folkmoot_base::random::Purpose;
use folkmoot_base::rules::Asks;
use folkmoot_base::units::{BodyId, Money, PartyId};
use std::cell::LazyCell;

/// A member's priority for one of the limited turns to speak; the greatest speak.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Precedence {
    /// An ordinary member, ranked by voting weight, or under a facilitator by its understanding
    /// (the bits of its `context`).
    Member(u64),
    /// An insider whom the facilitator, also an insider, prefers to all ordinary members.
    Favoured(u64),
    Liaison,
}

/// A member who has one of the turns to speak on a proposal.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Speaker {
    party: PartyId,
    /// What the member said; `None` until it has spoken.
    statement: Option<Statement>,
    precedence: Precedence,
}

/// What has been said on one proposal.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Discussion {
    /// The speakers in the open stage, or in the last stage that was open.
    pub speakers: Vec<Speaker>,
    /// The speakers in the previous stage, whose readers may still give a warning.
    pub earlier_speakers: Vec<Speaker>,
    /// The merit that lying speakers claim.
    claimed_merit: f64,
    is_on_forum: bool,
}

reusable!(Discussion: speakers, earlier_speakers);

impl Discussion {
    pub(crate) fn with_room_for(n_voices: u32) -> Discussion {
        let room = || Vec::with_capacity(n_voices as usize + 1);
        Discussion { speakers: room(), earlier_speakers: room(), ..Discussion::default() }
    }
}

/// Returns how well a member who examines a proposal understands it after hearing these speakers:
/// the context that corresponds to the pooled variance `v'`.
pub(in crate::world) fn context_after(
    speakers: &[Speaker],
    members: &Members,
    party: PartyId,
) -> f64 {
    pooled(members.table.context()[party.idx()], 0.0, statements_of_others(speakers, party)).context
}

fn statements_of_others(speakers: &[Speaker], party: PartyId) -> impl Iterator<Item = Statement> {
    speakers.iter().filter(move |speaker| speaker.party != party).filter_map(|it| it.statement)
}

impl Readers {
    /// Returns a member's evidence on a proposal's merit and loss after hearing these speakers.
    ///
    /// * `error`: the member's own error of judgement, in standard deviations.
    /// * `merit`, `loss`: the proposal's true merit and true loss from theft.
    #[inline(never)]
    #[expect(clippy::too_many_arguments, reason = "the signature lists what it can read")]
    pub(crate) fn evidence_after(
        &self,
        speakers: &[Speaker],
        run: &Run,
        members: &Members,
        party: PartyId,
        error: f64,
        merit: f64,
        loss: f64,
    ) -> Evidence {
        let Pooled { context, error, deceived } =
            pooled(self.context_of(members, party), error, statements_of_others(speakers, party));
        let alpha = run.in_force.groups[members.table.group()[party.idx()].idx()].alpha;
        let (grasp, blur, unease) =
            evidence_weights(context, alpha, run.in_force.value.prior_variance.0);
        noisy_evidence(
            &Judging { grasp, blur, unease, ..Judging::default() },
            error,
            as_heard(merit, self.discussion.claimed_merit, deceived),
            as_heard(loss, 0.0, deceived),
        )
    }
}

/// The parts of the world that a discussion reads.
#[derive(Clone, Copy)]
pub(in crate::world) struct Floor<'w> {
    pub run: &'w Run<'w>,
    pub members: &'w Members,
    pub bodies: &'w Bodies,
    pub attack: &'w Attack,
}

impl Floor<'_> {
    /// Returns a body's facilitator and liaison for a proposal, in that order. The proposer, the
    /// subject of a motion and fully distrusted members hold no role.
    fn roles(self, decisions: &Decisions, body: BodyId, slot: Slot) -> [Option<PartyId>; 2] {
        let table = &decisions.proposals;
        let at = decisions.states[slot.idx()].proposal.idx();
        let is_concerned =
            |party| table.subject()[at].is_some_and(|it| self.members.is_concerned(it, party));
        self.members.role_holders(self.run, body, |party| {
            party != table.proposer()[at]
                && !is_concerned(party)
                && self.attack.is_believed(self.run, self.members, party)
        })
    }

    /// Gives the limited turns to speak to the highest-ranked among the present speakers, the
    /// liaison and `candidates`, and lets new speakers speak. A candidate must be seated, have
    /// examined the proposal, still be believed, and not be the proposer. Returns whether anybody
    /// new has spoken.
    fn give_voices(
        self,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        slot: Slot,
        [facilitator, liaison]: [Option<PartyId>; 2],
        candidates: impl Iterator<Item = PartyId>,
    ) -> bool {
        let table = &self.members.table;
        let rule = &decisions.stage(slot).mechanism;
        let is_weighted = rule.asks() != Asks::Nothing && rule.counts_weight();
        let mut speakers =
            std::mem::take(&mut decisions.states[slot.idx()].readers.discussion.speakers);
        let state = &decisions.states[slot.idx()];
        let at = state.proposal.idx();

        let precedence = |party: PartyId| match facilitator {
            _ if Some(party) == liaison => Precedence::Liaison,
            Some(facilitator)
                if table.bought()[facilitator.idx()] && table.bought()[party.idx()] =>
            {
                Precedence::Favoured(table.context()[party.idx()].to_bits())
            }
            Some(_) => Precedence::Member(table.context()[party.idx()].to_bits()),
            None if is_weighted => Precedence::Member(state.stage_state.weight[party.idx()].0),
            None => Precedence::Member(0),
        };
        let may_speak = |party: &PartyId| {
            state.readers.marks[party.idx()].only(Flags::READ | Flags::SEATED, Flags::NONE)
                && !state.readers.skims(*party)
                && *party != decisions.proposals.proposer()[at]
                && self.attack.is_believed(self.run, self.members, *party)
        };
        let lot = LazyCell::new(|| {
            self.run.draw_lots(Purpose::Speakers, decisions.proposals.lineage()[at].0)
        });

        for party in liaison.into_iter().chain(candidates.filter(may_speak)) {
            if speakers.iter().all(|speaker| speaker.party != party) {
                speakers.push(Speaker { party, statement: None, precedence: precedence(party) });
            }
            if speakers.len() > self.run.in_force.organisation.vigilance.voices as usize {
                let last = (0..speakers.len()).min_by(|one, other| {
                    let [one, other] = [speakers[*one], speakers[*other]];
                    let by_lot = || lot(one.party).0.cmp(&lot(other.party).0);
                    one.precedence.cmp(&other.precedence).then_with(by_lot)
                });
                speakers.remove(last.expect("there are too many speakers"));
            }
        }

        let has_news = speakers.iter().any(|speaker| speaker.statement.is_none());
        for speaker in speakers.iter_mut().filter(|speaker| speaker.statement.is_none()) {
            speaker.statement = Some(self.speak(events, decisions, slot, *speaker));
        }
        decisions.states[slot.idx()].readers.discussion.speakers = speakers;
        has_news
    }

    fn speak(
        self,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        slot: Slot,
        Speaker { party, precedence, .. }: Speaker,
    ) -> Statement {
        let vigilance = &self.run.in_force.organisation.vigilance;
        let is_paid = self.attack.is_paid_for(self.members, decisions, party, slot);
        let state = &mut decisions.states[slot.idx()];
        let table = &decisions.proposals;
        let at = state.proposal.idx();

        let merit = table.merit()[at];
        let is_theft = table.diverted()[at] > Money(0);
        let claim = match (is_theft, table.obstructed()[at]) {
            (true, _) => state.cover_merit,
            (false, true) => -merit.abs(),
            (false, false) => merit.abs(),
        };
        let is_lie = is_paid && (is_theft || claim * merit < 0.0);
        if is_lie {
            state.readers.discussion.claimed_merit = claim;
        }

        let speech = match precedence {
            _ if is_lie => Speech::Lie,
            Precedence::Liaison => Speech::Report,
            Precedence::Member(_) | Precedence::Favoured(_) => Speech::Opinion,
        };
        events.push(Event::Spoke(party, state.proposal, speech));

        let need = table.need()[at] * table.interest()[at];
        let (shared, own) =
            reading_errors(vigilance.shared_error.value(), table.shared_error()[at], need);
        let error = shared + own * state.readers.number[party.idx()];
        let distrust = self.attack.distrust_of(self.run, self.members, party);
        statement(
            (1.0 - distrust) * vigilance.listening.value(),
            self.members.table.context()[party.idx()],
            error,
            is_lie,
        )
    }
}

impl Attention {
    /// Resets the discussion as a stage opens, before anybody is asked. On a forum, the liaison
    /// reads the proposal.
    pub(crate) fn prepare_discussion(
        &mut self,
        floor: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        slot: Slot,
    ) {
        let is_at_meeting = decisions.stage(slot).at_meeting;
        let state = &mut decisions.states[slot.idx()];
        let forum = state
            .audience
            .filter(|body| !is_at_meeting && floor.run.in_force.bodies[body.idx()].forum);
        let discussion = &mut state.readers.discussion;
        std::mem::swap(&mut discussion.speakers, &mut discussion.earlier_speakers);
        discussion.speakers.empty();
        discussion.is_on_forum = forum.is_some();
        if let Some(body) = forum {
            let roles = floor.roles(decisions, body, slot);
            self.take_up_roles(floor, events, decisions, slot, roles);
        }
    }

    /// Lets the liaison, and members who know a proposal from earlier stages, speak on the forum of
    /// a new stage. On the day of submission only the liaison speaks. Does nothing if the stage has
    /// no forum.
    pub(crate) fn open_forum(
        floor: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        slot: Slot,
    ) {
        let state = &decisions.states[slot.idx()];
        if let Some(body) = state.audience.filter(|_| state.readers.discussion.is_on_forum) {
            let is_new = decisions.proposals.submitted()[state.proposal.idx()] == floor.run.now;
            let candidates = floor.bodies.seats.chairs(body).take_while(|_| !is_new);
            floor.give_voices(
                events,
                decisions,
                slot,
                floor.roles(decisions, body, slot),
                candidates,
            );
        }
    }

    /// Lets yesterday's readers speak on the forums; called at the start of the tick. In a stage
    /// that asks for no response, a new statement makes earlier readers reconsider.
    #[inline(never)]
    pub(crate) fn update_forums(
        &self,
        floor: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
    ) {
        for reads in self.finished_reads.chunk_by(|one, next| one.1 == next.1) {
            let slot = reads[0].1;
            let state = &decisions.states[slot.idx()];
            let is_open = state.stage_state.live && state.readers.discussion.is_on_forum;
            let Some(body) = state.audience.filter(|_| is_open) else { continue };
            // The liaison has spoken since the stage opened.
            let [facilitator, _] = floor.roles(decisions, body, slot);
            let readers = reads.iter().map(|(party, _)| *party);
            if floor.give_voices(events, decisions, slot, [facilitator, None], readers)
                && decisions.stage(slot).mechanism.asks() == Asks::Nothing
            {
                decisions.states[slot.idx()].doubted = true;
            }
        }
    }

    /// Lets the meeting under way discuss a proposal that the attendees have read. Nobody speaks if
    /// a single member decides and there is no liaison.
    pub(super) fn discuss_at_meeting(
        &mut self,
        floor: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        body: BodyId,
        slot: Slot,
    ) {
        let roles = floor.roles(decisions, body, slot);
        let state = &mut decisions.states[slot.idx()];
        state.readers.discussion.speakers.clear();
        let guests = roles[0].into_iter().chain(roles[1].filter(|_| roles[1] != roles[0]));
        let guests = guests.filter(|party| !state.seats(*party));
        events.extend(guests.map(|party| Event::SatIn(party, state.proposal)));

        let has_deputies = state.stage_state.has_deputies;
        let is_alone = state.stage_state.electorate.seats <= 1
            || self.agendas.roster.len() <= 1 && !has_deputies;
        if is_alone && roles[1].is_none() {
            return;
        }

        self.take_up_roles(floor, events, decisions, slot, roles);
        if has_deputies {
            floor.give_voices(events, decisions, slot, roles, floor.bodies.seats.chairs(body));
        } else {
            floor.give_voices(events, decisions, slot, roles, self.agendas.roster.iter().copied());
        }
    }

    /// Records the facilitator of a discussion, and lets the liaison examine the proposal. If the
    /// liaison has not read the proposal before, the reading is deducted from its attention on the
    /// following days.
    fn take_up_roles(
        &mut self,
        Floor { run, members, .. }: Floor,
        events: &mut Vec<Event>,
        decisions: &mut Decisions,
        slot: Slot,
        [facilitator, liaison]: [Option<PartyId>; 2],
    ) {
        let state = &mut decisions.states[slot.idx()];
        let proposals = &decisions.proposals;
        events.extend(facilitator.map(|party| Event::Facilitated(party, state.proposal)));
        let Some(liaison) = liaison else { return };
        let scenario = run.in_force;
        let random = &run.rng;
        let parties = &members.table;
        state.readers.examine(liaison);
        if (JudgementContext { scenario, random, parties, proposals }).read(state, liaison) {
            events.push(Event::Read(liaison, state.proposal));
            state.readers.clear_away(&mut self.reading_queue, liaison, slot);
            self.reading_queue.charge_attention(liaison, proposals.need()[state.proposal.idx()]);
        }
    }
}
