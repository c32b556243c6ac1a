//! The Shapley-Shubik index of a compound game at a cost that every run can afford, with a share for the proposer if wanted.
//!
//! If members join at uniformly random times and the pivot joins at `t`, a proposer whose support is also needed is pivotal with
//! probability `1 - t` (Owen 1972). The proposer therefore needs no place in the game.

use super::Compound;
use crate::dice::Stream;
use std::collections::BTreeMap;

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
        let mut classes = BTreeMap::new();
        let class_of: Vec<usize> = (0..n).map(|player| *classes.entry(&self.votes[player]).or_insert(player)).collect();
        let mut sizes = vec![0_usize; n];
        class_of.iter().for_each(|class| sizes[*class] += 1);
        let n_coalitions = sizes.iter().fold(1_usize, |product, size| product.saturating_mul(size + 1));
        let is_small = n <= MAX_EXACT_PLAYERS && n_coalitions <= MAX_EXACT_COALITIONS;
        let mut by_class = vec![0.0; n];
        let exact = is_small.then(|| self.exact_shapley(needs_proposer)).flatten();
        if let Some(shares) = &exact {
            shares.iter().zip(&class_of).for_each(|(share, class)| by_class[*class] += share);
        } else {
            let n_draws = if classes.len() == 1 { 1 } else { (PLAYERS_DRAWN / n).clamp(DRAWS.0, DRAWS.1) };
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
            is_exact: exact.is_some() || classes.len() == 1 && !needs_proposer,
            contenders: if exact.is_some() { (0..n).collect() } else { self.heaviest_players() },
        }
    }

    /// Returns the heaviest player of each counter; of equals, the one with most seats and weight elsewhere.
    fn heaviest_players(&self) -> Vec<usize> {
        let heaviest = |counter: usize| {
            let rank = |(player, votes): (usize, &super::TallyContribution)| {
                let (_, own) = votes.iter().find(|(at, _)| *at == counter)?;
                Some((own.weight, votes.len(), votes.iter().map(|(_, side)| u128::from(side.weight.0)).sum::<u128>(), player))
            };
            self.votes.iter().enumerate().filter_map(rank).max().map(|(.., player)| player)
        };
        (0..self.full_tally.len()).filter_map(heaviest).collect()
    }
}
