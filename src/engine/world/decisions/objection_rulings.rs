//! Objections whose grounds are being judged.
//!
#![doc = include_str!("../../description/hearings.md")]

use crate::event::Event;
use crate::reuse::reusable;
use crate::world::World;
use crate::world::attention::readers::{Flags, StageAction};
use crate::world::attention::reading::JudgementContext;
use crate::world::decisions::{proposal_state::ProposalState, slot::Slot};
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::rules::route::{Judge, Stage};
use folkmoot_base::rules::{Asks, objection};
use folkmoot_base::units::{BodyId, Money, PartyId, Tick, distance_squared, moved};

/// An objection that waits for its judges.
#[derive(Clone, Copy, Debug)]
struct PendingObjection {
    slot: Slot,
    objector: PartyId,
    judging_body: BodyId,
    due_at: Tick,
    /// The grounds that it gives.
    ground: Ground,
}

/// Marks an objection that has been judged today.
const RULED_TODAY: Tick = Tick(u32::MAX - 1);

/// An objection, and the judges who are asked about it today.
#[derive(Clone, Copy, Debug)]
pub struct Hearing {
    objection_idx: usize,
    first_judge_idx: usize,
    n_judges: usize,
}

/// Objections that wait, and the hearings of the day with their judges.
#[derive(Default)]
pub(in crate::world) struct PendingObjections {
    objections: Vec<PendingObjection>,
    hearings: Vec<Hearing>,
    judges: Vec<PartyId>,
}

reusable!(PendingObjections: objections, hearings, judges);

impl PendingObjections {
    /// What is judged at a hearing, of which proposal, and by whom.
    pub fn hearing(&self, hearing: &Hearing) -> (Ground, Slot, &[PartyId]) {
        let PendingObjection { ground, slot, .. } = self.objections[hearing.objection_idx];
        (ground, slot, &self.judges[hearing.first_judge_idx..][..hearing.n_judges])
    }

    /// Objections that are on file.
    pub fn n_objections(&self) -> usize {
        self.objections.len()
    }

    /// Puts the latest objections in an order that no act of the day has a say in: meetings hear them in it until their slots are used up.
    pub fn sort_from(&mut self, first: usize, states: &[ProposalState]) {
        self.objections[first..].sort_unstable_by_key(|objection| (objection.objector, states[objection.slot.idx()].proposal));
    }

    /// Nobody will rule on the objection of a former member.
    pub fn withdraw(&mut self, slot: Slot, objector: PartyId) {
        self.objections.retain(|objection| (objection.slot, objection.objector) != (slot, objector));
    }

    /// Returns the proposals with an objection that waits for a meeting of this body.
    pub fn waiting_for(&self, body: BodyId) -> impl Iterator<Item = Slot> + Clone {
        let waits = move |objection: &&PendingObjection| objection.due_at == Tick::NEVER && objection.judging_body == body;
        self.objections.iter().filter(waits).map(|objection| objection.slot)
    }

    /// Nobody will rule on objections in a stage that has ended.
    pub fn dismiss(&mut self, slot: Slot) {
        self.objections.retain(|objection| objection.slot != slot);
    }
}

impl World<'_> {
    /// The objections that are judged today.
    pub(crate) fn hearings(&self) -> &[Hearing] {
        &self.objections.hearings
    }

    /// Judges have spoken: a tie lets the objection stand.
    pub(in crate::world) fn rule_on_objection(&mut self, hearing: u32, upheld: u32, struck: u32) {
        let objection = self.objections.hearings[hearing as usize].objection_idx;
        let PendingObjection { slot, objector, .. } = self.objections.objections[objection];
        let state = &mut self.states[slot.idx()];
        let weight = state.stage_state.weight[objector.idx()];
        state.stage_state.pending.take(weight);
        state.stage_state.touched = true;
        let proposal = state.proposal;
        let stands = upheld >= struck;
        self.release_bonds(slot, Some(objector), stands);
        if stands {
            self.uphold_objection(slot, objector);
        } else if self.stage(slot).mechanism.asks() == Asks::Consent {
            // Whoever is not heard has spoken all the same: nothing of it stands in the way.
            let state = &mut self.states[slot.idx()];
            state.readers.act[objector.idx()] = StageAction::Yes;
            state.stage_state.count.yes.add(weight);
        } else {
            self.states[slot.idx()].readers.act[objector.idx()] = StageAction::None;
        }
        self.objections.objections[objection].due_at = RULED_TODAY;
        self.events.push(Event::Judged(objector, proposal, stands, upheld + struck));
    }

    /// Forgets the hearings of the day.
    pub(in crate::world) fn close_hearings(&mut self) {
        self.objections.objections.retain(|objection| objection.due_at != RULED_TODAY);
        self.objections.hearings.clear();
        self.objections.judges.clear();
    }

    /// Files an objection: struck at once if its grounds are not on the list, else judged or standing.
    pub(in crate::world) fn file_objection(
        &mut self,
        stage: &Stage,
        (objector, slot): (PartyId, Slot),
        ground: Ground,
    ) -> Option<bool> {
        let listed = stage.mechanism.grounds().is_none_or(|grounds| grounds.contains(&ground));
        let listed = ground != Ground::PrivateInterest && listed;
        let row = self.stage_state(slot).row;
        let tests = stage.mechanism.tests();
        if !listed || !tests.is_empty() && !self.objection_facts((objector, slot), ground).passes(tests) {
            return Some(false);
        }
        let judging_body = match stage.judge {
            Judge::Nobody => {
                self.uphold_objection(slot, objector);
                return Some(true);
            }
            Judge::OtherMembers => self.seats.row(row).body.expect("objections come from a body"),
            Judge::Body(body) => body,
        };
        let at_meeting = stage.judging.is_none() && self.scenario.bodies[judging_body.idx()].meets_regularly();
        let due_at = if at_meeting { Tick::NEVER } else { self.now + stage.judging.unwrap_or(self.scenario.judging) };
        let state = &mut self.states[slot.idx()];
        state.readers.act[objector.idx()] = StageAction::Judged;
        state.stage_state.pending.add(state.stage_state.weight[objector.idx()]);
        self.objections.objections.push(PendingObjection { slot, objector, judging_body, due_at, ground });
        None
    }

    /// What is so of an objection, as far as the model knows it: see [`folkmoot_base::rules::objection::Test`].
    fn objection_facts(&self, (party, slot): (PartyId, Slot), ground: Ground) -> objection::Objection {
        let World { proposals, position, ideal_points, .. } = self;
        let (course, purpose) = (position.course(), position.purpose());
        let at = self.states[slot.idx()].proposal.idx();
        let ahead = moved(course, &self.remaining_step(at));
        let leads_away = distance_squared(&ahead, purpose) > distance_squared(course, purpose);
        objection::Objection {
            harms: proposals.subject[at].map_or(proposals.worth[at], |_| proposals.merit[at]) < 0.0,
            is_new: ground != Ground::OffPurpose || leads_away,
            is_not_safe: proposals.merit[at] < proposals.loss[at] || proposals.size[at] > 1.0,
            limits_own_role: ideal_points.squared_distance_gain(party, course, &ahead) < 0.0,
            breaks_constitution: proposals.diverted[at] > Money(0),
        }
    }

    /// An objection counts.
    fn uphold_objection(&mut self, slot: Slot, party: PartyId) {
        let state = &mut self.states[slot.idx()];
        let readers = &mut state.readers;
        readers.act[party.idx()] = StageAction::Stands;
        let weight = state.stage_state.weight[party.idx()];
        state.stage_state.objections.add(weight);
        let run = state.stage_state.run_of[self.parties.group[party.idx()].idx()];
        state.stage_state.groups[run as usize].objections.add(weight);
    }

    /// Calls the judges of objections whose time has come outside meetings.
    pub(crate) fn start_due_hearings(&mut self) {
        for objection in 0..self.objections.objections.len() {
            if self.objections.objections[objection].due_at <= self.now {
                let judges = self.objections.objections[objection].judging_body;
                let first = self.objections.judges.len();
                // On a panel that was drawn for it only those who were drawn judge.
                let slot = self.objections.objections[objection].slot;
                let drawn = self.scenario.bodies[judges.idx()].drawn.is_some();
                let sits = |party: PartyId| !drawn || self.states[slot.idx()].seats(party);
                for party in self.seats.members(judges).filter(|party| self.parties.active[party.idx()] && sits(*party)) {
                    self.objections.judges.push(party);
                }
                self.open_hearing(objection, first);
            }
        }
    }

    /// Puts objections that wait for this body before its meeting. Each takes a slot.
    pub(in crate::world) fn hear_objections(&mut self, body: BodyId, slots: &mut u32) {
        for objection in 0..self.objections.objections.len() {
            let waits = self.objections.objections[objection].due_at == Tick::NEVER
                && self.objections.objections[objection].judging_body == body;
            if waits && *slots > 0 {
                *slots -= 1;
                let first = self.objections.judges.len();
                self.objections.judges.extend_from_slice(self.agendas.present());
                self.open_hearing(objection, first);
            }
        }
    }

    /// Keeps those who may judge: nobody who objected to the proposal, nor its proposer. They read what they judge.
    fn open_hearing(&mut self, objection_idx: usize, first_judge_idx: usize) {
        let slot = self.objections.objections[objection_idx].slot;
        let (motion, recused) = (self.states[slot.idx()].motion, &self.stage(slot).recused_groups);
        if motion.is_some() || !recused.is_empty() {
            let mut judges = std::mem::take(&mut self.objections.judges);
            let stands_aside = |judge: &mut PartyId| {
                recused.contains(&self.parties.group[judge.idx()])
                    || motion.is_some_and(|it| self.is_concerned(it.subject, *judge))
            };
            judges.extract_if(first_judge_idx.., stands_aside).for_each(drop);
            self.objections.judges = judges;
        }
        let World { objections, states, proposals, reading_queue, finished_reads, events, rng: dice, parties, .. } = self;
        let PendingObjections { hearings, judges, .. } = objections;
        let minds = JudgementContext { scenario: self.scenario, dice, parties, proposals };
        let state = &mut states[slot.idx()];
        let id = state.proposal;
        let proposal = id.idx();
        let mut kept = first_judge_idx;
        for at in first_judge_idx..judges.len() {
            let party = judges[at];
            if state.readers.has(party, Flags::OBJECTED) || party == proposals.proposer[proposal] {
                continue;
            }
            if minds.read(state, party) {
                events.push(Event::Read(party, id));
                state.readers.clear_away(reading_queue, party, slot);
                reading_queue.charge_attention(party, proposals.need[proposal]);
                if state.readers.has(party, Flags::MAY_ACT) {
                    finished_reads.push((party, slot));
                }
            }
            judges[kept] = party;
            kept += 1;
        }
        judges.truncate(kept);
        hearings.push(Hearing { objection_idx, first_judge_idx, n_judges: kept - first_judge_idx });
    }
}
