//! Tells whether the seats of a large body have moved enough to measure its power again.

use crate::world::World;
use folkmoot_base::units::{BodyId, PartyId};

/// A body with more seats is large.
const MAX_SMALL_SEATS: u32 = 10_000;

/// A large body is measured again once one in so many of its members or of its weight has moved.
const MOVED_ONE_IN: u128 = 100;

/// A body, and the way in which its seats are weighed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Voters {
    /// All its members count alike.
    Members(BodyId),
    /// It decides in this row of the stages.
    Stage(BodyId, usize),
    /// It elects the second body.
    Electors(BodyId, BodyId),
}

/// Who held the seats of a body at one moment, and with what weight.
#[derive(Clone, Debug)]
pub(super) struct Roll {
    voters: Voters,
    /// By seat.
    is_held: Vec<bool>,
    weights: Vec<u64>,
    total: Amount,
}

#[derive(Clone, Copy, Debug, Default)]
struct Amount {
    n_members: u64,
    weight: u128,
}

impl Amount {
    fn add(&mut self, is_member: bool, weight: u64) {
        self.n_members += u64::from(is_member);
        self.weight += u128::from(weight);
    }
}

pub(super) fn is_large(world: &World, body: BodyId) -> bool {
    world.seats().n_seats(body) > MAX_SMALL_SEATS
}

impl Voters {
    fn body(self) -> BodyId {
        let (Voters::Members(body) | Voters::Stage(body, _) | Voters::Electors(body, _)) = self;
        body
    }

    /// Visits the number and the weight of each seat that is held.
    fn for_each_seat(self, world: &World, mut visit: impl FnMut(usize, u64)) {
        let (seats, active, body) = (world.seats(), world.parties().active(), self.body());
        let runs = seats.runs(body);
        let held = || {
            let chairs = runs.iter().flat_map(|run| (run.seat..).zip(run.parties()));
            chairs.filter(|(seat, party)| active[*party] && seats.is_held(body, *seat))
        };
        match self {
            Voters::Members(_) => held().for_each(|(seat, _)| visit(seat as usize, 1)),
            Voters::Stage(_, row) => seats.holders(row, active).for_each(|(run, party, weight)| {
                visit((runs[run].seat + (party.0 - runs[run].first.0)) as usize, weight.0);
            }),
            Voters::Electors(_, elected) => {
                let Some(election) = &world.rules().bodies[elected.idx()].elected else { return };
                let weight = world.elector_weights(election);
                held().for_each(|(seat, party)| visit(seat as usize, weight(PartyId::at(party))));
            }
        }
    }
}

impl Roll {
    pub fn take(world: &World, voters: Voters) -> Roll {
        let n_seats = world.seats().n_seats(voters.body()) as usize;
        let (is_held, weights) = (vec![false; n_seats], vec![0; n_seats]);
        let mut roll = Roll { voters, is_held, weights, total: Amount::default() };
        voters.for_each_seat(world, |seat, weight| {
            (roll.is_held[seat], roll.weights[seat]) = (true, weight);
            roll.total.add(true, weight);
        });
        roll
    }

    /// Returns the rolls of all bodies, in every way in which they are weighed.
    pub fn take_all(world: &World) -> Vec<Roll> {
        let (seats, bodies) = (world.seats(), &world.rules().bodies);
        let in_stage = |row| Some(Voters::Stage(seats.row(row).body?, row));
        let mut all = Vec::from_iter(seats.distinct_rows().filter_map(in_stage));
        for (id, body) in (0..).map(BodyId::at).zip(bodies) {
            all.extend(body.elected.map(|election| Voters::Electors(election.by, id)));
        }
        for id in (0..bodies.len()).map(BodyId::at) {
            if all.iter().all(|voters| voters.body() != id) {
                all.push(Voters::Members(id));
            }
        }
        all.into_iter().map(|voters| Roll::take(world, voters)).collect()
    }

    /// Returns whether anything has changed in a small body, or 1 % of the members or of the weight
    /// has come, gone or changed hands in a large one.
    pub fn is_outdated(&self, world: &World) -> bool {
        let [mut now, mut kept] = [Amount::default(); 2];
        self.voters.for_each_seat(world, |seat, weight| {
            now.add(true, weight);
            kept.add(self.is_held[seat], weight.min(self.weights[seat]));
        });
        let is_large = is_large(world, self.voters.body());
        let has_moved = |[then, now, kept]: [u128; 3]| {
            let moved = then.max(now) - kept;
            moved > 0 && (!is_large || moved * MOVED_ONE_IN >= then)
        };
        let amounts = [self.total, now, kept];
        has_moved(amounts.map(|amount| amount.n_members.into()))
            || has_moved(amounts.map(|amount| amount.weight))
    }
}
