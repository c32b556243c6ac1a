//! Shapley-Shubik power: how often a player is pivotal when all join in a random order.

use super::exact_counting::swings;
use super::game::Game;
use super::game_reduction::Reduction;
use super::swings::Swings;
use super::{Estimate, Method};
use crate::math::fraction::Fraction;
use num_bigint::BigUint;

/// The Shapley-Shubik power index: each player's probability of being pivotal when players join in
/// random order.
///
/// `sum over coalitions of s others that the player turns: s! (n - 1 - s)! / n!`; sum 1 over all
/// players.
///
/// # Source
/// Shapley and Shubik, "A Method for Evaluating the Distribution of Power in a Committee System"
/// (1954).
#[derive(Clone, Debug, PartialEq)]
pub struct Shapley {
    /// How the numbers were found.
    pub method: Method,
    /// The index as exact fractions; absent when sampled.
    pub exact: Option<Vec<Fraction>>,
    /// The index, 0 to 1.
    pub index: Vec<Estimate>,
}

impl Shapley {
    /// Computes the index exactly, by counting; `None` if that would take more than a few seconds.
    ///
    /// O(n^2 W) for `n` players of total weight `W`, after equal weights are merged and common
    /// factors divided out.
    pub fn exact(game: &Game) -> Option<Shapley> {
        let small = Reduction::from_game(game);
        // Players left aside turn nothing in any order, and the orders of the others stay equally
        // likely.
        let by_class = match small.classes.as_slice() {
            // Equals share alike, however many they are.
            [equals] => vec![
                Fraction::new(BigUint::from(1_u8), BigUint::from(equals.members))
                    .expect("a class has members"),
            ],
            _ => indices_by_class(&swings(&small, true)?),
        };
        Some(Shapley::from_class_indices(&by_class, &small.player_class))
    }

    /// Computes each player's index from swings, which must be counted by coalition size.
    pub(super) fn from_swings(found: &Swings) -> Shapley {
        Shapley::from_class_indices(&indices_by_class(found), &found.player_class)
    }

    fn from_class_indices(by_class: &[Fraction], class_of: &[Option<usize>]) -> Shapley {
        let nothing = Fraction::whole(0_u8);
        let exact: Vec<Fraction> = class_of
            .iter()
            .map(|class| class.map_or(&nothing, |class| &by_class[class]).clone())
            .collect();
        let index = exact.iter().map(|index| Estimate::exact(index.value())).collect();
        Shapley { method: Method::Exact, exact: Some(exact), index }
    }
}

fn indices_by_class(found: &Swings) -> Vec<Fraction> {
    let mut factorials = vec![BigUint::from(1_u8)];
    for k in 1..=found.n_players {
        factorials.push(&factorials[k - 1] * k);
    }
    let orders = |size: usize| &factorials[size] * &factorials[found.n_players - 1 - size];
    let turned = |by_size: &[BigUint]| {
        by_size.iter().enumerate().map(|(size, swings)| swings * orders(size)).sum()
    };
    let index =
        |by_size: &[BigUint]| Fraction::new(turned(by_size), factorials[found.n_players].clone());
    found
        .class_swings
        .iter()
        .map(|by_size| index(by_size).expect("a factorial is not zero"))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn index(weights: &[u64], quota: u128) -> Vec<String> {
        let game = Game::weighted(weights, quota).expect("a game");
        let found = Shapley::exact(&game).expect("few players");
        found.exact.expect("counted").iter().map(Fraction::to_string).collect()
    }

    #[test]
    fn equal_seats_have_equal_power_however_many_they_are() {
        assert_eq!(index(&[1; 200], 101), vec!["1/200"; 200]);
        assert_eq!(index(&[3; 500_000], 900_000)[7], "1/500000");
        assert_eq!(index(&[u64::MAX; 7], 4 * u128::from(u64::MAX)), vec!["1/7"; 7]);
    }
}
