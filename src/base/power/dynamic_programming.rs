//! Coalitions counted in a table over size and weight, by dynamic programming.
//!
//! Cell `(s, x)` holds the coalitions of size `s` that weigh at most `x`, for `x` below the largest
//! quota. A player with weight `w` is taken out again by the alternating sum
//! `P(s, x) - P(s-1, x-w) + P(s-2, x-2w) - ...`, which reads a few cells instead of rebuilding the
//! table. Without sizes there is one row and every step stays in it.
//!
//! # Source
//! Mann and Shapley, "Values of Large Games VI" (1962), generating functions; Bilbao et al.,
//! "Generating functions for computing power indices efficiently" (2000).

use super::game_reduction::Reduction;
use super::swings::{CoalitionCounter, binomial_row};
use super::wide_counter::WideCounter;
use num_bigint::BigUint;

/// Largest table, bytes.
const MAX_TABLE_BYTES: f64 = 5e8;

struct CoalitionCountTable<'a, const LIMBS: usize> {
    game: &'a Reduction,
    /// Weights from 0 up to here, exclusive.
    limit: usize,
    /// One row, or one for each size.
    rows: Vec<WideCounter<LIMBS>>,
    by_size: bool,
}

/// Estimates the machine operations that a game's table takes; `None` if the table would not fit
/// into memory or into the counters.
pub(super) fn estimated_operations(game: &Reduction, by_size: bool) -> Option<f64> {
    let n_players = game.n_players() as f64;
    let rows = if by_size { n_players + 1.0 } else { 1.0 };
    let cells = rows * game.max_reachable_quota() as f64 * limb_count(game)? as f64;
    let reads = if by_size { n_players * n_players } else { game.max_reachable_quota() as f64 };
    // Rows fill up as players come in, so that half of them are empty on average.
    let passes = if by_size { n_players / 2.0 } else { n_players };
    (cells * 8.0 <= MAX_TABLE_BYTES).then_some(cells * passes + reads * game.classes.len() as f64)
}

/// Builds the table of a game's coalition counts; `None` as for [`estimated_operations`].
pub(super) fn build_count_table(
    game: &Reduction,
    by_size: bool,
) -> Option<Box<dyn CoalitionCounter + '_>> {
    estimated_operations(game, by_size)?;
    match limb_count(game)? {
        1 => Some(Box::new(CoalitionCountTable::<1>::new(game, by_size)?)),
        2 => Some(Box::new(CoalitionCountTable::<2>::new(game, by_size)?)),
        4 => Some(Box::new(CoalitionCountTable::<4>::new(game, by_size)?)),
        8 => Some(Box::new(CoalitionCountTable::<8>::new(game, by_size)?)),
        16 => Some(Box::new(CoalitionCountTable::<16>::new(game, by_size)?)),
        _ => None,
    }
}

/// Returns how many 64-bit limbs hold any count of coalitions below 2^n; `None` above 1 024
/// players.
fn limb_count(game: &Reduction) -> Option<usize> {
    [1, 2, 4, 8, 16].into_iter().find(|limbs| game.n_players() <= 64 * limbs)
}

impl<'a, const LIMBS: usize> CoalitionCountTable<'a, LIMBS> {
    fn new(game: &'a Reduction, by_size: bool) -> Option<CoalitionCountTable<'a, LIMBS>> {
        let limit = usize::try_from(game.max_reachable_quota()).ok()?;
        let n_rows = if by_size { game.n_players() + 1 } else { 1 };
        let mut table = CoalitionCountTable {
            game,
            limit,
            rows: vec![WideCounter::ZERO; n_rows * limit],
            by_size,
        };
        if let Some(nobody) = table.rows.first_mut() {
            *nobody = WideCounter::one();
        }

        let mut so_far = 0;
        for (n_so_far, weight) in game.weights().enumerate() {
            // A player heavier than the reach is in no coalition that the table holds.
            let Some(weight) = usize::try_from(weight).ok().filter(|&weight| weight < limit) else {
                continue;
            };
            so_far = (so_far + weight).min(limit - 1);
            if by_size {
                table.add_player_by_size(weight, n_so_far, so_far)
            } else {
                table.add_player(weight, so_far)
            }
        }

        table.take_prefix_sums();
        Some(table)
    }

    /// Adds a player to a table with one row per size. `heaviest` bounds what coalitions weigh
    /// afterwards.
    fn add_player_by_size(&mut self, weight: usize, n_so_far: usize, heaviest: usize) {
        for size in (0..=n_so_far).rev() {
            let (smaller, larger) =
                self.rows[size * self.limit..(size + 2) * self.limit].split_at_mut(self.limit);
            for (with, without) in larger[weight..=heaviest].iter_mut().zip(smaller.iter()) {
                with.add(*without);
            }
        }
    }

    /// Adds a player to a table with a single row for all sizes.
    fn add_player(&mut self, weight: usize, heaviest: usize) {
        for with in (weight..=heaviest).rev() {
            let without = self.rows[with - weight];
            self.rows[with].add(without);
        }
    }

    fn take_prefix_sums(&mut self) {
        for row in self.rows.chunks_exact_mut(self.limit.max(1)) {
            let mut sum = WideCounter::ZERO;
            for cell in row {
                sum.add(*cell);
                *cell = sum;
            }
        }
    }

    /// Counts the coalitions of `size` that weigh less than `limit`, leaving out one player of this
    /// `weight`.
    fn count_without_player(&self, weight: u64, size: usize, limit: u128) -> WideCounter<LIMBS> {
        let mut sum = WideCounter::ZERO;
        let mut row = size;
        let mut below = limit;
        let mut odd = false;
        while let Some(cell) = usize::try_from(below).ok().and_then(|below| below.checked_sub(1)) {
            let count = self.rows[row * self.limit + cell];
            if odd {
                sum.subtract(count)
            } else {
                sum.add(count)
            }
            if self.by_size && row == 0 {
                break;
            }
            row -= usize::from(self.by_size);
            below = below.saturating_sub(u128::from(weight));
            odd = !odd;
        }
        sum
    }
}

impl<const LIMBS: usize> CoalitionCounter for CoalitionCountTable<'_, LIMBS> {
    fn lighter(&self, without: Option<usize>, limits: &[u128]) -> Vec<BigUint> {
        let n_others = self.game.n_players() - usize::from(without.is_some());
        let weight = without.map(|class| self.game.classes[class].weight);
        let total = self.game.total_weight - u128::from(weight.unwrap_or(0));
        let everyone = if self.by_size {
            binomial_row(n_others)
        } else {
            vec![BigUint::from(1_u8) << n_others]
        };
        let count = |(size, &limit): (usize, &u128)| match weight {
            _ if limit == 0 => BigUint::ZERO,
            _ if limit > total => everyone[size].clone(),
            Some(weight) => self.count_without_player(weight, size, limit).to_biguint(),
            None => self.rows[size * self.limit + limit as usize - 1].to_biguint(),
        };
        limits.iter().enumerate().map(count).collect()
    }
}
