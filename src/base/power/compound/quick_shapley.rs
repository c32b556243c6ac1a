//! Shapley values and vetoes at a cost that every run can afford: counted over sets of
//! interchangeable players where those are few, and otherwise estimated from random orders of
//! joining.

use super::blocked_orders::sample_pivots;
use super::shapley_table::{Class, count_shapley};
use super::{Compound, RequestGame, TallyContribution, add_votes, pivotal_place};
use crate::random::{Key, Stream};
use crate::rules::Side;

/// A game is counted if it has at most this many coalitions that differ in more than
/// interchangeable players.
const MAX_EXACT_COALITIONS: usize = 4096;

/// A simple game is also counted if it has at most this many distinct coalitions per player, as
/// with one large holder among many equal ones.
const MAX_COALITIONS_PER_PLAYER: usize = 4;

/// The most voting players for which whole orders of the players are drawn. Larger games are
/// sampled in blocks.
const MAX_SHUFFLED_PLAYERS: usize = 500;
/// The number of orders of the players that are drawn for an estimate.
const N_DRAWS: usize = 48;

/// Shapley-Shubik indices that are exact or an unbiased estimate.
#[derive(Clone, Debug, PartialEq)]
pub struct QuickShapley {
    /// Each player's index, in the order of [`Compound::parties`]. Any remainder up to 1 is the
    /// proposer's.
    pub shares: Vec<f64>,
    /// Whether the shares were counted, and so depend on no random number.
    pub is_exact: bool,
    /// The players among whom to look for the strongest: the largest of many estimates would be too
    /// large.
    pub contenders: Vec<usize>,
}

impl Compound {
    /// Returns the players' Shapley-Shubik indices, counted in a small game and sampled in a large
    /// one. With `needs_proposer`, nothing passes without one more player.
    pub fn quick_shapley(&self, needs_proposer: bool, stream: &mut Stream) -> QuickShapley {
        let (mut found, _) = RequestGame::of_route(self.clone(), needs_proposer).power(stream);
        found.shares.truncate(self.parties.len());
        found.contenders.retain(|player| *player < self.parties.len());
        found
    }
}

impl RequestGame {
    /// Returns each player's Shapley value, and whether it can stop the request alone.
    pub fn power(&self, stream: &mut Stream) -> (QuickShapley, Vec<bool>) {
        let n = self.votes.len();
        let first_of = self.first_equals();
        let mut sizes = vec![0_usize; n];
        first_of.iter().for_each(|first| sizes[*first] += 1);
        let mut classes: Vec<_> = (0..n)
            .filter(|at| sizes[*at] > 0)
            .map(|first| Class { first, size: sizes[first] })
            .collect();

        let mut stops = vec![false; n];
        let everybody = self.full_tally();
        self.mark_vetoes(&classes, &everybody, &mut stops);

        let mut by_class = vec![0.0; n];
        let is_exact = if let [only] = classes[..] {
            by_class[only.first] = 1.0;
            true
        } else {
            // Of those who have nothing but a right, only the first to join matters, however many
            // they are.
            let has_no_vote = |at: &usize| {
                self.votes[classes[*at].first]
                    .iter()
                    .all(|(counter, _)| self.rights.contains(counter))
            };
            let outsiders = (0..classes.len())
                .filter(has_no_vote)
                .max_by_key(|at| classes[*at].size)
                .map(|at| classes.remove(at));
            let is_small = self.is_small(&classes);
            if is_small {
                count_shapley(self, classes, outsiders, &mut by_class);
            } else if n - outsiders.map_or(0, |class| class.size) <= MAX_SHUFFLED_PLAYERS {
                self.sample_shapley(&first_of, outsiders, stream, &mut by_class);
            } else {
                drop(classes);
                let pivots = sample_pivots(self, &everybody, stream);
                let share = 1.0 / pivots.len() as f64;
                pivots.into_iter().for_each(|pivot| by_class[first_of[pivot]] += share);
            }
            is_small
        };

        let shares = first_of.iter().map(|first| by_class[*first] / sizes[*first] as f64).collect();
        let contenders = if is_exact { (0..n).collect() } else { self.heaviest_players() };
        (
            QuickShapley { shares, is_exact, contenders },
            first_of.iter().map(|first| stops[*first]).collect(),
        )
    }

    fn is_small(&self, classes: &[Class]) -> bool {
        let n_coalitions =
            classes.iter().fold(1_usize, |product, class| product.saturating_mul(class.size + 1));
        let n_players: usize = classes.iter().map(|class| class.size).sum();
        n_coalitions <= MAX_EXACT_COALITIONS
            || self.is_simple() && n_coalitions <= MAX_COALITIONS_PER_PLAYER * n_players
    }

    /// Marks the classes whose members can each stop the request. If several together cannot, none
    /// of them can.
    fn mark_vetoes(&self, classes: &[Class], everybody: &[Side], stops: &mut [bool]) {
        let mut others = everybody.to_vec();
        classes.iter().for_each(|class| add_votes(&mut others, &self.votes[class.first], false));
        match classes {
            _ if self.value(&others) > 0.0 => {}
            [] => {}
            [only] => stops[only.first] = true,
            _ => classes
                .chunks(classes.len().div_ceil(2))
                .for_each(|half| self.mark_vetoes(half, everybody, stops)),
        }
    }

    fn sample_shapley(
        &self,
        first_of: &[usize],
        outsiders: Option<Class>,
        stream: &mut Stream,
        by_class: &mut [f64],
    ) {
        let mut order: Vec<_> = first_of
            .iter()
            .copied()
            .filter(|first| outsiders.is_none_or(|class| class.first != *first))
            .collect();
        let n = order.len();

        for _ in 0..N_DRAWS {
            stream.shuffle(&mut order);
            let first_outsider = outsiders.map(|class| {
                let place = (0..n)
                    .find(|place| stream.below(n - place + class.size) < class.size)
                    .unwrap_or(n);
                order.insert(place, class.first);
                place
            });

            let place = pivotal_place(
                &self.votes,
                vec![Side::default(); self.n_counters],
                &|tally| self.value(tally),
                &order,
                stream.uniform(),
            );
            by_class[order[place]] += 1.0 / N_DRAWS as f64;
            if let Some(place) = first_outsider {
                order.remove(place);
            }
        }
    }

    /// Returns, for each player, the first player with the same votes.
    fn first_equals(&self) -> Vec<usize> {
        // Sorting by a digest keeps the comparisons of a large body within the processor's cache.
        let digest = |votes: &TallyContribution| {
            votes
                .iter()
                .fold(Key::NONE, |key, (counter, side)| key.nth(*counter as u64).nth(side.weight.0))
                .0
        };
        let mut players: Vec<(u64, usize)> = self.votes.iter().map(digest).zip(0..).collect();
        players.sort_unstable();
        let mut firsts = vec![0; players.len()];
        for alike in players.chunk_by(|one, next| one.0 == next.0) {
            for (_, player) in alike {
                let mut earlier = alike.iter().map(|(_, other)| *other);
                firsts[*player] = earlier
                    .find(|other| other == player || self.votes[*other] == self.votes[*player])
                    .unwrap_or(*player);
            }
        }
        firsts
    }

    /// Returns the heaviest player of each counter; of equals, the one with most seats and weight
    /// elsewhere.
    fn heaviest_players(&self) -> Vec<usize> {
        let mut heaviest = vec![None; self.n_counters];
        for (player, votes) in self.votes.iter().enumerate() {
            let total: u128 = votes.iter().map(|(_, side)| u128::from(side.weight.0)).sum();
            for (counter, own) in votes {
                heaviest[*counter] =
                    heaviest[*counter].max(Some((own.weight, votes.len(), total, player)));
            }
        }
        heaviest.into_iter().flatten().map(|(.., player)| player).collect()
    }
}
