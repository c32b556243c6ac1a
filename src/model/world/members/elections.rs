//! Elected seats: holders, terms and recall, and the handover of open proposals when a sole decider leaves office.

use crate::event::Event;
use crate::reuse::{ReusableBuffer, take_each};
use crate::scenario::Scenario;
use crate::world::World;
use crate::world::decisions::slot::Slot;
use folkmoot_base::dice::{Key, Purpose};
use folkmoot_base::rules::election::{self, Election};
use folkmoot_base::units::{BodyId, PartyId, Tick};

/// Terms in a row of everybody with a seat in an elected body, and when each body elects next.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ElectedSeats {
    /// By body and seat; empty for bodies that are not elected.
    consecutive_terms: Vec<Vec<u32>>,
    /// By body and seat: who may not stand in the coming election.
    is_barred: Vec<Vec<bool>>,
    next_election_at: Vec<Tick>,
    winning_seats: Vec<usize>,
}

impl ElectedSeats {
    /// Nobody has served; every elected body elects at the start.
    pub fn restart(&mut self, scenario: &Scenario, n_seats: impl Fn(BodyId) -> u32) {
        let n_bodies = scenario.bodies.len();
        *self = ElectedSeats {
            consecutive_terms: take_each(&mut self.consecutive_terms, n_bodies),
            is_barred: take_each(&mut self.is_barred, n_bodies),
            next_election_at: self.next_election_at.emptied(),
            winning_seats: self.winning_seats.emptied(),
        };
        for (idx, body) in scenario.bodies.iter().enumerate() {
            let id = BodyId::at(idx);
            let seats = if body.elected.is_some() { n_seats(id) as usize } else { 0 };
            self.consecutive_terms[idx].resize(seats, 0);
            self.is_barred[idx].resize(seats, false);
            self.next_election_at.push(if body.elected.is_some() { Tick(0) } else { Tick::NEVER });
        }
    }
}

impl<'s> World<'s> {
    /// The next body that elects today; `None` when all have.
    pub(crate) fn next_electing_body(&self) -> Option<BodyId> {
        self.elected_seats.next_election_at.iter().position(|next| *next <= self.now).map(BodyId::at)
    }

    /// Whether the holder of a seat in an elected body may stand for it, or stand again.
    pub(in crate::world) fn may_be_candidate(&self, elected: &Election, body: BodyId, seat: usize, party: PartyId) -> bool {
        let served = self.elected_seats.consecutive_terms[body.idx()][seat];
        self.parties.active[party.idx()] && !self.elected_seats.is_barred[body.idx()][seat] && elected.may_stand(served)
    }

    /// The lots that break ties in today's election of a body.
    pub(in crate::world) fn election_lots(&self, body: BodyId) -> impl Fn(PartyId) -> Key + Copy + use<'s> {
        self.draw_lots(Purpose::Election, self.scenario.bodies[body.idx()].key.nth(self.now.0.into()))
    }

    /// Those with the most votes take their seats until the next election.
    ///
    /// * `votes`: by chair of the body.
    pub(crate) fn seat_winners(&mut self, body: BodyId, votes: &[u64]) {
        let elected = self.scenario.bodies[body.idx()].elected.as_ref().expect("only elected bodies elect");
        let lot = self.election_lots(body);
        let World { elected_seats, seats, parties, events, now, .. } = self;
        election::elect_with_lots(votes, |seat| lot(seats.chair(body, seat)).0, elected.seats, &mut elected_seats.winning_seats);
        seats.fill_elected_seats(body, &elected_seats.winning_seats);
        events.extend(elected_seats.winning_seats.iter().map(|seat| Event::Elected(seats.chair(body, *seat), body)));
        for (seat, served) in elected_seats.consecutive_terms[body.idx()].iter_mut().enumerate() {
            *served = if elected_seats.winning_seats.contains(&seat) { *served + 1 } else { 0 };
        }
        elected_seats.is_barred[body.idx()].fill(false);
        elected_seats.next_election_at[body.idx()] = *now + elected.term;
        seats.rebuild_stage_rows(self.scenario, parties);
        self.hand_over_proposals(self.now);
    }

    /// What lies on the desk of an office that somebody else holds now goes to the successor: its stage opens again on this morning.
    pub(in crate::world) fn hand_over_proposals(&mut self, morning: Tick) {
        for at in (0..self.open_proposals.open().len()).rev() {
            let slot = self.open_proposals.open()[at];
            if !self.stage_state(slot).live || !self.has_decider_changed(slot) {
                continue;
            }
            self.stop_proposal_reading(slot, morning);
            self.save_reading_progress(slot);
            let state = &mut self.states[slot.idx()];
            state.stage_state.live = false;
            let (proposal, stage) = (state.proposal, state.stage_state.stage);
            // In front of all that waits for the same office.
            self.stage_queues.rejoin_in_front(proposal, stage, morning);
        }
    }

    /// Whether one decides alone in an open stage, and that is no longer whoever was asked.
    fn has_decider_changed(&self, slot: Slot) -> bool {
        let (stage, state) = (self.stage(slot), &self.states[slot.idx()]);
        let is_drawn = self.scenario.panel(stage, state.round).is_some();
        let asked_another = || {
            let holder = self.seats.holders(state.stage_state.row, &self.parties.active).next();
            holder.is_some_and(|(_, party, _)| !state.seats(party))
        };
        stage.mechanism.is_alone() && (state.stage_state.electorate.seats == 0 || !is_drawn && asked_another())
    }

    /// A body whose electors are asked today whether they want another; `None` if this one's are not.
    pub(crate) fn due_recall_vote(&self, body: usize) -> Option<(BodyId, &'s Election)> {
        let elected = self.scenario.bodies[body].elected.as_ref()?;
        let recall = elected.recall?;
        let asks = self.now.0 > 0 && self.now.0.is_multiple_of(recall.every.0.max(1));
        asks.then(|| (BodyId::at(body), elected))
    }

    /// If as many want it as it takes, the holders of a body go, and may not stand in the election that follows at once.
    pub(crate) fn resolve_recall_vote(&mut self, body: BodyId, elected: &Election, unhappy: u64) {
        let World { elected_seats, seats, parties, events, now, .. } = self;
        let electors = seats.members(elected.by).filter(|party| parties.active[party.idx()]).count() as u64;
        if elected.recall.is_some_and(|recall| recall.is_wanted_by(unhappy, electors)) {
            for (seat, barred) in elected_seats.is_barred[body.idx()].iter_mut().enumerate() {
                *barred = seats.is_held(body, u32::try_from(seat).expect("seats are counted in u32"));
            }
            elected_seats.next_election_at[body.idx()] = *now;
            events.push(Event::Recalled(body));
        }
    }
}
