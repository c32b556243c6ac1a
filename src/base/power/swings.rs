//! Swing counts, from which the exact power indices are computed, and what the counting methods
//! share.

use num_bigint::BigUint;

/// Coalitions counted by size and weight.
pub(super) trait CoalitionCounter {
    /// Counts, for each size from 0, the coalitions that weigh less than the limit for that size. A
    /// single limit gives one count over all sizes.
    ///
    /// * `without`: a class of which one member is left out; `None` for all players.
    fn lighter(&self, without: Option<usize>, limits: &[u128]) -> Vec<BigUint>;
}

/// The counts of a game's swings and winning coalitions, from which the exact indices are computed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Swings {
    /// Class of each player; `None` for those left aside, who turn nothing and double the
    /// coalitions.
    pub(super) player_class: Vec<Option<usize>>,
    /// The number of players who were counted, without those left aside.
    pub(super) n_players: usize,
    /// The number of winning coalitions among the counted players.
    pub(super) n_winning: BigUint,
    /// By class: coalitions of others that a member turns, by their size; or one number for all
    /// sizes.
    pub(super) class_swings: Vec<Vec<BigUint>>,
}

/// The `n`-th row of Pascal's triangle.
pub(super) fn binomial_row(n: usize) -> Vec<BigUint> {
    let mut row = vec![BigUint::from(1_u8)];
    for k in 0..n {
        row.push(&row[k] * (n - k) / (k + 1));
    }
    row
}
