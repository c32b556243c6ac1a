//! Shapley values of a large game, from many orders of joining that each cost little.
//!
//! Every player joins at a uniform time (Owen 1972). The many small players are dealt once into
//! blocks within blocks, whose votes are summed. An order shuffles only the blocks on the way to
//! the pivotal player, so its cost hardly grows with the game. The few large players get new times
//! in every order, from a randomly shifted lattice that covers all times evenly.
//!
//! Each order is uniformly random, so the estimate is unbiased in any game. Where the small players
//! are nearly a continuum, the lattice removes most of the noise from the shares of the large ones.
//!
//! # Source
//! Owen, "Multilinear Extensions of Games" (1972); Milnor and Shapley, "Values of Large Games II:
//! Oceanic Games" (1978).

use super::{RequestGame, TallyContribution, add_votes, pivotal_place};
use crate::math;
use crate::random::Stream;
use crate::rules::Side;
use crate::rules::quorum::least;
use crate::sort::StableSort;

/// The parts of a block, and the most players that a smallest block has on average.
const N_PARTS: usize = 32;

/// The number of players for each order that is drawn, within the bounds `N_ORDERS`.
const PLAYERS_PER_ORDER: usize = 8;
/// The fewest and the most orders that are drawn.
const N_ORDERS: (usize, usize) = (128, 4096);

/// A player is large if it holds more than 1 / `LARGE_ONE_IN` of a counter's seats or weight.
const LARGE_ONE_IN: u64 = 256;
const MAX_LARGE_PLAYERS: usize = 64;

const NOBODY: u32 = u32::MAX;

/// The small players of a game, in blocks.
struct Blocks<'g> {
    game: &'g RequestGame,
    /// By depth, the tallies of the blocks in a row; the parts of one block are consecutive.
    tallies: Vec<Vec<Side>>,
    /// The players of each smallest block as a linked list: by block its last player, and by player
    /// the one before it.
    last_players: Vec<u32>,
    previous_players: Vec<u32>,
}

/// Returns the pivotal player of each of many random orders.
pub(super) fn sample_pivots(
    game: &RequestGame,
    everybody: &[Side],
    stream: &mut Stream,
) -> Vec<usize> {
    let large = large_players(&game.votes, everybody);
    let blocks = Blocks::deal(game, &large, stream);
    // The multiples of the roots of primes are evenly and independently spread modulo 1.
    let primes = (2_u32..).filter(|n| (2..*n).all(|divisor| !n.is_multiple_of(divisor)));
    let lattice: Vec<_> = primes
        .take(large.len() + 1)
        .map(|prime| (stream.uniform(), math::sqrt(prime.into())))
        .collect();
    let n_orders = (game.votes.len() / PLAYERS_PER_ORDER).clamp(N_ORDERS.0, N_ORDERS.1);
    let pivot = |order: usize| {
        let mut point = lattice.iter().map(|(shift, step)| (shift + order as f64 * step).fract());
        let bar = point.next()?;
        blocks.pivot(large.iter().copied().zip(point).collect(), bar, stream)
    };
    (0..n_orders).filter_map(pivot).collect()
}

/// Returns the large players, largest first.
fn large_players(votes: &[TallyContribution], everybody: &[Side]) -> Vec<usize> {
    let large_share = |own: u64, all: u64| {
        if own > all / LARGE_ONE_IN { own as f64 / all as f64 } else { 0.0 }
    };
    let size = |votes: &TallyContribution| {
        let shares = votes.iter().map(|(counter, own)| {
            let all = everybody[*counter];
            large_share(own.seats.into(), all.seats.into())
                .max(large_share(own.weight.0, all.weight.0))
        });
        shares.fold(0.0, f64::max)
    };
    let mut large: Vec<_> =
        votes.iter().map(size).zip(0..).filter(|(size, _)| *size > 0.0).collect();
    large.stable_sort_by(|one, other| other.0.total_cmp(&one.0));
    large.into_iter().take(MAX_LARGE_PLAYERS).map(|(_, player)| player).collect()
}

impl<'g> Blocks<'g> {
    /// Deals every player but the large ones into a random block.
    fn deal(game: &'g RequestGame, large: &[usize], stream: &mut Stream) -> Blocks<'g> {
        let n = game.votes.len();
        let width = game.n_counters;
        let depth = (n - 1).ilog(N_PARTS).max(1);
        let n_blocks = N_PARTS.pow(depth);
        let mut is_large = vec![false; n];
        large.iter().for_each(|player| is_large[*player] = true);

        let mut last_players = vec![NOBODY; n_blocks];
        let mut previous_players = vec![NOBODY; n];
        let mut tallies = vec![vec![Side::default(); n_blocks * width]];
        for player in (0..n).filter(|player| !is_large[*player]) {
            let block = stream.below(n_blocks);
            previous_players[player] = std::mem::replace(&mut last_players[block], player as u32);
            add_votes(&mut tallies[0][block * width..], &game.votes[player], true);
        }

        for _ in 1..depth {
            let mut sums = vec![Side::default(); tallies[0].len() / N_PARTS];
            for (part, tally) in tallies[0].chunks(width).enumerate() {
                add_tally(&mut sums[part / N_PARTS * width..], tally);
            }
            tallies.insert(0, sums);
        }
        Blocks { game, tallies, last_players, previous_players }
    }

    /// Returns the players of a smallest block, in ascending order.
    fn players_of(&self, block: usize) -> Vec<usize> {
        let mut players = Vec::with_capacity(2 * N_PARTS);
        let mut player = self.last_players[block];
        while player != NOBODY {
            players.push(player as usize);
            player = self.previous_players[player as usize];
        }
        players.reverse();
        players
    }

    /// Draws an order, and returns the player with whom the value rises above the bar; possibly
    /// `None` if there is no such player.
    ///
    /// * `large`: the large players, each with its time of joining from 0 to 1.
    fn pivot(&self, mut large: Vec<(usize, f64)>, bar: f64, stream: &mut Stream) -> Option<usize> {
        let game = self.game;
        let width = self.game.n_counters;
        let mut block = 0;
        let mut before = vec![Side::default(); width];
        let mut parts: [usize; N_PARTS] = std::array::from_fn(|part| part);
        // By place in the order of the parts, the tally once that part has joined.
        let mut after = vec![Side::default(); N_PARTS * width];

        for tallies in &self.tallies {
            stream.shuffle(&mut parts);
            after.fill(Side::default());
            for (player, time) in &mut large {
                *time *= N_PARTS as f64;
                add_votes(&mut after[*time as usize * width..], &game.votes[*player], true);
            }
            let mut so_far = &before[..];
            for (tally, part) in after.chunks_mut(width).zip(parts) {
                add_tally(tally, so_far);
                add_tally(tally, &tallies[(block * N_PARTS + part) * width..]);
                so_far = tally;
            }

            let tally_at = |place: usize| &after[place * width..][..width];
            let is_above = |place: u64| game.value(tally_at(place as usize)) > bar;
            let place = least(N_PARTS as u64 - 1, is_above) as usize;
            if place > 0 {
                before.copy_from_slice(tally_at(place - 1));
            }
            block = block * N_PARTS + parts[place];
            large.retain(|(_, time)| *time as usize == place);
            large.iter_mut().for_each(|(_, time)| *time -= place as f64);
        }

        let mut order = self.players_of(block);
        order.extend(large.iter().map(|(player, _)| *player));
        stream.shuffle(&mut order);
        let place = pivotal_place(&game.votes, before, &|tally| game.value(tally), &order, bar);
        order.get(place).copied()
    }
}

/// Adds `more` to a tally counter by counter, up to the length of the shorter.
fn add_tally(tally: &mut [Side], more: &[Side]) {
    tally.iter_mut().zip(more).for_each(|(sum, more)| *sum = *sum + *more);
}
