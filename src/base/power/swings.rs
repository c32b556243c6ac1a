//! Swing counts, from which the exact power indices are computed, and what the counting methods
//! share.

use num_bigint::BigUint;

/// Coalitions counted by size and weight.
pub(super) trait CoalitionCounter {
    /// For each size from 0, the coalitions of that size that weigh less than the limit of that
    /// size, among all players (`None`) or all but one member of a class. One single limit asks for
    /// all sizes at once.
    fn lighter(&self, without: Option<usize>, limits: &[u128]) -> Vec<BigUint>;
}

/// What the exact indices are computed from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Swings {
    /// Class of each player; `None` for those left aside, who turn nothing and double the
    /// coalitions.
    pub(super) player_class: Vec<Option<usize>>,
    /// Players who were counted.
    pub(super) n_players: usize,
    /// Winning coalitions.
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
