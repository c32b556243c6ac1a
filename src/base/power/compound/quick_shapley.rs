//! The Shapley-Shubik index of a compound game at a cost that every run can afford, with a share for the proposer if wanted.
//!
//! If members join at uniformly random times and the pivot joins at `t`, a proposer whose support is also needed is pivotal with
//! probability `1 - t` (Owen 1972). The proposer therefore needs no place in the game.

use super::{Compound, TallyContribution};
use crate::dice::{Key, Stream};

/// A game is counted exactly up to this many players, and this many coalitions that differ in more than interchangeable players.
const MAX_EXACT_PLAYERS: usize = 64;
const MAX_EXACT_COALITIONS: usize = 4096;

/// The least and the most orders that are drawn, and the players in all of them together between those bounds.
const DRAWS: (usize, usize) = (2, 48);
const PLAYERS_DRAWN: usize = 30_000;

/// Shapley-Shubik indices that are exact or an unbiased estimate.
#[derive(Clone, Debug, PartialEq)]
pub struct QuickShapley {
    /// In the order of [`Compound::parties`]. What they leave of 1 is the proposer's.
    pub shares: Vec<f64>,
    /// Whether they depend on no random number.
    pub is_exact: bool,
    /// The players among whom to look for the strongest: the largest of many estimates would be too large.
    pub contenders: Vec<usize>,
}

impl Compound {
    /// Counts a small game, and samples a few orders of a large one. With `needs_proposer`, nothing passes without one more player.
    pub fn quick_shapley(&self, needs_proposer: bool, stream: &mut Stream) -> QuickShapley {
        let n = self.votes.len();
        let class_of = self.first_equals();
        let is_one_class = class_of.iter().all(|class| *class == 0);
        let mut sizes = vec![0_usize; n];
        class_of.iter().for_each(|class| sizes[*class] += 1);
        let n_coalitions = sizes.iter().fold(1_usize, |product, size| product.saturating_mul(size + 1));
        let is_small = n <= MAX_EXACT_PLAYERS && n_coalitions <= MAX_EXACT_COALITIONS;
        let mut by_class = vec![0.0; n];
        let exact = is_small.then(|| self.exact_shapley(needs_proposer)).flatten();
        if let Some(shares) = &exact {
            shares.iter().zip(&class_of).for_each(|(share, class)| by_class[*class] += share);
        } else {
            let n_draws = if is_one_class { 1 } else { (PLAYERS_DRAWN / n).clamp(DRAWS.0, DRAWS.1) };
            let mut order = class_of.clone();
            for _ in 0..n_draws {
                stream.shuffle(&mut order);
                let place = self.pivotal_place(&order, stream.uniform());
                let kept = if needs_proposer { (place + 1) as f64 / (n + 1) as f64 } else { 1.0 };
                by_class[order[place]] += kept / n_draws as f64;
            }
        }
        QuickShapley {
            shares: class_of.iter().map(|class| by_class[*class] / sizes[*class] as f64).collect(),
            is_exact: exact.is_some() || is_one_class && !needs_proposer,
            contenders: if exact.is_some() { (0..n).collect() } else { self.heaviest_players() },
        }
    }

    /// Returns, for each player, the first player with the same votes.
    fn first_equals(&self) -> Vec<usize> {
        // Sorting by a digest keeps the comparisons of a large body within the processor's cache.
        let digest = |votes: &TallyContribution| {
            votes.iter().fold(Key::NONE, |key, (counter, side)| key.nth(*counter as u64).nth(side.weight.0)).0
        };
        let mut players: Vec<(u64, usize)> = self.votes.iter().map(digest).zip(0..).collect();
        players.sort_unstable();
        let mut firsts = vec![0; players.len()];
        for alike in players.chunk_by(|one, next| one.0 == next.0) {
            for (_, player) in alike {
                let mut earlier = alike.iter().map(|(_, other)| *other);
                firsts[*player] =
                    earlier.find(|other| other == player || self.votes[*other] == self.votes[*player]).unwrap_or(*player);
            }
        }
        firsts
    }

    /// Returns the heaviest player of each counter; of equals, the one with most seats and weight elsewhere.
    fn heaviest_players(&self) -> Vec<usize> {
        let heaviest = |counter: usize| {
            let rank = |(player, votes): (usize, &TallyContribution)| {
                let (_, own) = votes.iter().find(|(at, _)| *at == counter)?;
                Some((own.weight, votes.len(), votes.iter().map(|(_, side)| u128::from(side.weight.0)).sum::<u128>(), player))
            };
            self.votes.iter().enumerate().filter_map(rank).max().map(|(.., player)| player)
        };
        (0..self.full_tally.len()).filter_map(heaviest).collect()
    }
}
