//! Tells whether the seats of a large body have moved enough to measure its power again.

use crate::world::World;
use folkmoot_base::math::simd::vectorised;
use folkmoot_base::units::{BodyId, PartyId};
use std::ops::Range;

/// The most seats of a small body. In such a body, any change of seats makes a measurement of power
/// outdated.
const MAX_SMALL_SEATS: u32 = 10_000;

/// A large body's power is measured again once `1 / MOVED_ONE_IN` of its members or of its voting
/// weight has changed.
const MOVED_ONE_IN: u64 = 100;

/// A body, and the way in which its seats are weighed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Voters {
    /// A body whose members all count alike.
    Members(BodyId),
    /// A body with its weights in the stage at this row of `Seats`.
    Stage(BodyId, usize),
    /// A body with its weights as the electors of the second body.
    Electors(BodyId, BodyId),
}

/// Who held the seats of a body at one moment, and with what weight.
#[derive(Clone, Debug)]
pub(super) struct Roll {
    voters: Voters,
    /// By seat, whether the seat was held.
    is_held: Vec<bool>,
    /// By seat, the voting weight; 0 if the seat was not held.
    weights: Vec<u64>,
    /// One per cent of the total weight, rounded up. Any change to a seat of at least this weight
    /// outdates the roll, since its holder may cross a threshold by a single token.
    large_weight: u64,
}

/// The most seats that are read at a time. Loops over such plain columns are vectorised.
const BATCH_SIZE: usize = 1024;

/// The members or the weight of a body when its roll was taken, now, and on the same seats at both
/// times.
#[derive(Default)]
struct Totals {
    then: u64,
    now: u64,
    kept: u64,
}

impl Totals {
    /// Adds the earlier and present values of a batch of seats to the totals. The sums cannot wrap,
    /// because the weights of a body total less than 2^64.
    #[inline(always)]
    fn add<T: Copy + Ord + Into<u64>>(&mut self, then: &[T], now: &[T]) {
        let kept = then.iter().zip(now).map(|(then, now)| (*then).min(*now));
        self.kept = kept.map(T::into).fold(self.kept, u64::wrapping_add);
        self.then = then.iter().copied().map(T::into).fold(self.then, u64::wrapping_add);
        self.now = now.iter().copied().map(T::into).fold(self.now, u64::wrapping_add);
    }

    fn moved(&self) -> u64 {
        self.then.max(self.now).saturating_sub(self.kept)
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

    /// Calls `visit` for each batch of the body's seats, with their indices, whether each is held
    /// now, and their present weights. The weight is 0 for a vacant seat, and for every seat of
    /// `Voters::Members`.
    fn for_each_batch(self, world: &World, mut visit: impl FnMut(Range<usize>, &[bool], &[u64])) {
        let seats = world.seats();
        let active = world.parties().active();
        let body = self.body();
        let election = match self {
            Voters::Electors(_, elected) => world.rules().bodies[elected.idx()].elected.as_ref(),
            Voters::Members(_) | Voters::Stage(..) => None,
        };
        let elector_weight = election.map(|election| world.elector_weights(election));

        let mut is_held = [false; BATCH_SIZE];
        let mut weights = [0; BATCH_SIZE];
        for run in seats.runs(body) {
            for (first, seat) in run.parties().zip(run.seat as usize..).step_by(BATCH_SIZE) {
                let parties = first..run.parties().end.min(first + BATCH_SIZE);
                let n = parties.len();
                let is_held = &mut is_held[..n];
                let weights = &mut weights[..n];
                is_held.copy_from_slice(&active[parties.clone()]);
                let vacancies = seats.vacancies(body).get(seat..).unwrap_or_default();
                is_held.iter_mut().zip(vacancies).for_each(|(held, vacant)| *held &= !vacant);

                if let Voters::Stage(_, row) = self {
                    let table = weights.iter_mut().zip(seats.weights_in(row, parties));
                    table.for_each(|(own, weight)| *own = weight.0);
                } else if let Some(weight) = &elector_weight {
                    let rows = weights.iter_mut().zip(parties).zip(&*is_held);
                    rows.filter(|(_, held)| **held)
                        .for_each(|((own, party), _)| *own = weight(PartyId::at(party)));
                }

                for (weight, held) in weights.iter_mut().zip(&*is_held) {
                    *weight = if *held { *weight } else { 0 };
                }
                visit(seat..seat + n, is_held, weights);
            }
        }
    }
}

impl Roll {
    pub(crate) fn take(world: &World, voters: Voters) -> Roll {
        let n_seats = world.seats().n_seats(voters.body()) as usize;
        let mut roll = Roll {
            voters,
            is_held: vec![false; n_seats],
            weights: vec![0; n_seats],
            large_weight: 0,
        };
        voters.for_each_batch(world, |seats, is_held, weights| {
            roll.is_held[seats.clone()].copy_from_slice(is_held);
            roll.weights[seats].copy_from_slice(weights);
        });
        roll.large_weight = roll.weights.iter().sum::<u64>().div_ceil(MOVED_ONE_IN);
        roll
    }

    /// Returns the rolls of all bodies, in every way in which they are weighed.
    pub(crate) fn take_all(world: &World) -> Vec<Roll> {
        let seats = world.seats();
        let bodies = &world.rules().bodies;
        let in_stage = |row| Some(Voters::Stage(seats.row(row).body?, row));
        let mut all: Vec<_> = seats.distinct_rows().filter_map(in_stage).collect();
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

    /// Returns whether the seats have moved enough to measure power again. Any change counts in a
    /// small body. In a large one, a holder of 1 % must have changed, or 1 % of the members or the
    /// weight must have come, gone or changed hands.
    pub(crate) fn is_outdated(&self, world: &World) -> bool {
        let mut members = Totals::default();
        let mut weight = Totals::default();
        let mut largest_changed = 0;
        self.voters.for_each_batch(world, |seats, is_held, weights| {
            vectorised(
                #[inline(always)]
                || {
                    members.add(&self.is_held[seats.clone()], is_held);
                    weight.add(&self.weights[seats.clone()], weights);
                    let pairs = self.weights[seats.clone()].iter().zip(weights);
                    let changed =
                        pairs.map(|(then, now)| if then == now { 0 } else { *then.max(now) });
                    largest_changed = changed.fold(largest_changed, u64::max);
                },
            );
        });
        let is_large = is_large(world, self.voters.body());
        let least = |then: u64| if is_large { then.div_ceil(MOVED_ONE_IN).max(1) } else { 1 };
        largest_changed >= self.large_weight.max(1)
            || [members, weight].iter().any(|totals| totals.moved() >= least(totals.then))
    }
}
