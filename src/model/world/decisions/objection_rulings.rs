//! Objections whose grounds are being judged.
//!
#![doc = include_str!("../../odd/hearings.md")]

use crate::event::Event;
use crate::reuse::reusable;
use crate::world::World;
use crate::world::attention::readers::{Act, Marks};
use crate::world::attention::reading::Minds;
use crate::world::decisions::proposal_state::{Slot, Standing};
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_base::rules::route::{Judge, Stage};
use folkmoot_base::rules::{Asks, objection};
use folkmoot_base::units::{BodyId, Money, PartyId, Tick, distance_squared, moved};

/// An objection that waits for its judges.
#[derive(Clone, Copy, Debug)]
struct Objection {
    slot: Slot,
    party: PartyId,
    judges: BodyId,
    due: Tick,
    /// The grounds that it gives.
    ground: Ground,
}

/// Marks an objection that has been judged today.
const RULED: Tick = Tick(u32::MAX - 1);

/// An objection, and the judges who are asked about it today.
#[derive(Clone, Copy, Debug)]
pub struct Hearing {
    objection: usize,
    first: usize,
    n_judges: usize,
}

/// Objections that wait, and the hearings of the day with their judges.
#[derive(Default)]
pub(in crate::world) struct Court {
    objections: Vec<Objection>,
    hearings: Vec<Hearing>,
    judges: Vec<PartyId>,
}

reusable!(Court: objections, hearings, judges);

impl Court {
    /// What is judged at a hearing, of which proposal, and by whom.
    pub fn hearing(&self, hearing: &Hearing) -> (Ground, Slot, &[PartyId]) {
        let Objection { ground, slot, .. } = self.objections[hearing.objection];
        (ground, slot, &self.judges[hearing.first..][..hearing.n_judges])
    }

    /// Objections that are on file.
    pub fn n_objections(&self) -> usize {
        self.objections.len()
    }

    /// Puts the latest objections in an order that no act of the day has a say in: meetings hear them in it until their slots are used up.
    pub fn sort_from(&mut self, first: usize, standings: &[Standing]) {
        self.objections[first..].sort_unstable_by_key(|objection| (objection.party, standings[objection.slot.idx()].proposal));
    }

    /// Nobody will rule on objections in a stage that has ended.
    pub fn dismiss(&mut self, slot: Slot) {
        self.objections.retain(|objection| objection.slot != slot);
    }
}

impl World<'_> {
    /// The objections that are judged today.
    pub(crate) fn hearings(&self) -> &[Hearing] {
        &self.court.hearings
    }

    /// Judges have spoken: a tie lets the objection stand.
    pub(in crate::world) fn rule(&mut self, hearing: u32, upheld: u32, struck: u32) {
        let objection = self.court.hearings[hearing as usize].objection;
        let Objection { slot, party, .. } = self.court.objections[objection];
        let standing = &mut self.standings[slot.idx()];
        let weight = standing.sitting.weight[party.idx()];
        standing.sitting.pending.take(weight);
        standing.sitting.touched = true;
        let proposal = standing.proposal;
        let stands = upheld >= struck;
        self.release_bonds(slot, Some(party), stands);
        if stands {
            self.let_stand(slot, party);
        } else if self.stage(slot).mechanism.asks() == Asks::Consent {
            // Whoever is not heard has spoken all the same: nothing of it stands in the way.
            let standing = &mut self.standings[slot.idx()];
            standing.readers.act[party.idx()] = Act::Yes;
            standing.sitting.count.yes.add(weight);
        } else {
            self.standings[slot.idx()].readers.act[party.idx()] = Act::None;
        }
        self.court.objections[objection].due = RULED;
        self.events.push(Event::Judged(party, proposal, stands, upheld + struck));
    }

    /// Forgets the hearings of the day.
    pub(in crate::world) fn close_hearings(&mut self) {
        self.court.objections.retain(|objection| objection.due != RULED);
        self.court.hearings.clear();
        self.court.judges.clear();
    }

    /// Files an objection: struck at once if its grounds are not on the list, else judged or standing.
    pub(in crate::world) fn file_objection(
        &mut self,
        stage: &Stage,
        (party, slot): (PartyId, Slot),
        ground: Ground,
    ) -> Option<bool> {
        let listed = stage.mechanism.grounds().is_none_or(|grounds| grounds.contains(&ground));
        let listed = ground != Ground::PrivateInterest && listed;
        let row = self.sitting(slot).row;
        let tests = stage.mechanism.tests();
        if !listed || !tests.is_empty() && !self.claims((party, slot), ground).passes(tests) {
            return Some(false);
        }
        let judges = match stage.judge {
            Judge::Nobody => {
                self.let_stand(slot, party);
                return Some(true);
            }
            Judge::OtherMembers => self.seats.row(row).body.expect("objections come from a body"),
            Judge::Body(body) => body,
        };
        let at_meeting = stage.judging.is_none() && self.scenario.bodies[judges.idx()].meets.is_some();
        let due = if at_meeting { Tick::NEVER } else { self.now + stage.judging.unwrap_or(self.scenario.judging) };
        let standing = &mut self.standings[slot.idx()];
        standing.readers.act[party.idx()] = Act::Judged;
        standing.sitting.pending.add(standing.sitting.weight[party.idx()]);
        self.court.objections.push(Objection { slot, party, judges, due, ground });
        None
    }

    /// What is so of an objection, as far as the model knows it: see [`folkmoot_base::rules::objection::Test`].
    fn claims(&self, (party, slot): (PartyId, Slot), ground: Ground) -> objection::Objection {
        let World { proposals, compass, ideals, .. } = self;
        let (course, purpose) = (compass.course(), compass.purpose());
        let at = self.standings[slot.idx()].proposal.idx();
        let ahead = moved(course, &self.step_now(at));
        let leads_away = distance_squared(&ahead, purpose) > distance_squared(course, purpose);
        objection::Objection {
            harms: proposals.worth[at] < 0.0,
            is_new: ground != Ground::OffPurpose || leads_away,
            is_not_safe: proposals.merit[at] < proposals.loss[at] || proposals.size[at] > 1.0,
            limits_own_role: ideals.nearer(party, course, &ahead) < 0.0,
            breaks_constitution: proposals.diverted[at] > Money(0),
        }
    }

    /// An objection counts.
    fn let_stand(&mut self, slot: Slot, party: PartyId) {
        let standing = &mut self.standings[slot.idx()];
        let readers = &mut standing.readers;
        readers.act[party.idx()] = Act::Stands;
        let weight = standing.sitting.weight[party.idx()];
        standing.sitting.objections.add(weight);
        let run = standing.sitting.run_of[self.parties.group[party.idx()].idx()];
        standing.sitting.groups[run as usize].objections.add(weight);
    }

    /// Calls the judges of objections whose time has come outside meetings.
    pub(crate) fn call_judges(&mut self) {
        for objection in 0..self.court.objections.len() {
            if self.court.objections[objection].due <= self.now {
                let judges = self.court.objections[objection].judges;
                let first = self.court.judges.len();
                // On a panel that was drawn for it only those who were drawn judge.
                let slot = self.court.objections[objection].slot;
                let drawn = self.scenario.bodies[judges.idx()].drawn.is_some();
                let sits = |party: PartyId| !drawn || self.standings[slot.idx()].seats(party);
                for party in self.seats.members(judges).filter(|party| self.parties.active[party.idx()] && sits(*party)) {
                    self.court.judges.push(party);
                }
                self.swear_in(objection, first);
            }
        }
    }

    /// Puts objections that wait for this body before its meeting. Each takes a slot.
    pub(in crate::world) fn hear_objections(&mut self, body: BodyId, slots: &mut u32) {
        for objection in 0..self.court.objections.len() {
            let waits = self.court.objections[objection].due == Tick::NEVER && self.court.objections[objection].judges == body;
            if waits && *slots > 0 {
                *slots -= 1;
                let first = self.court.judges.len();
                self.court.judges.extend_from_slice(self.hall.present());
                self.swear_in(objection, first);
            }
        }
    }

    /// Keeps those who may judge: nobody who objected to the proposal, nor its proposer. They read what they judge.
    fn swear_in(&mut self, objection: usize, first: usize) {
        let World { court, standings, proposals, desk, fresh, events, dice, parties, .. } = self;
        let Court { objections, hearings, judges } = court;
        let minds = Minds { scenario: self.scenario, dice, parties, proposals };
        let slot = objections[objection].slot;
        let standing = &mut standings[slot.idx()];
        let id = standing.proposal;
        let proposal = id.idx();
        let mut kept = first;
        for at in first..judges.len() {
            let party = judges[at];
            if standing.readers.has(party, Marks::OBJECTED) || party == proposals.proposer[proposal] {
                continue;
            }
            if minds.read(standing, party) {
                events.push(Event::Read(party, id));
                standing.readers.clear_away(desk, party, slot);
                desk.charge(party, proposals.need[proposal]);
                if standing.readers.has(party, Marks::MAY_ACT) {
                    fresh.push((party, slot));
                }
            }
            judges[kept] = party;
            kept += 1;
        }
        judges.truncate(kept);
        hearings.push(Hearing { objection, first, n_judges: kept - first });
    }
}
