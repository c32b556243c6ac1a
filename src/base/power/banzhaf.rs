//! Banzhaf power and Coleman's three indices: how often a player is pivotal when all coalitions are
//! equally likely.

use super::exact_counting::swings;
use super::game::Game;
use super::game_reduction::Reduction;
use super::swings::Swings;
use super::{Estimate, Method};
use crate::math::fraction::{Fraction, float_quotient};
use num_bigint::BigUint;

/// The Banzhaf and Coleman power indices, which count swings: coalitions that win with a player and
/// lose without.
///
/// One entry per player in the order of the game.
/// The harmonic mean of `prevent` and `initiate` is `absolute`.
///
/// # Source
/// Penrose (1946), "The Elementary Statistics of Majority Voting"; Banzhaf (1965), "Weighted Voting
/// Doesn't Work"; Coleman (1971), "Control of Collectivities and the Power of a Collectivity to
/// Act".
#[derive(Clone, Debug, PartialEq)]
pub struct Banzhaf {
    /// How the numbers were found.
    pub method: Method,
    /// The exact counts of swings and winning coalitions; `None` when sampled.
    pub counts: Option<Counts>,
    /// Probability of turning the decision when everybody else decides by a fair coin, 0 to 1.
    pub absolute: Vec<Estimate>,
    /// Share of all swings, 0 to 1, sum 1 over all players; absent when nobody ever turned a
    /// decision.
    pub normalised: Option<Vec<Estimate>>,
    /// Power of the whole to act: share of coalitions that win, 0 to 1.
    pub act: Estimate,
    /// Power to prevent: share of winning coalitions that the player can break, 0 to 1; absent when
    /// none won.
    pub prevent: Option<Vec<Estimate>>,
    /// Power to initiate: share of losing coalitions that the player can make win, 0 to 1; absent
    /// when none lost.
    pub initiate: Option<Vec<Estimate>>,
}

/// Coalitions counted exactly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counts {
    /// Number of players, so that there are `2^n_players` coalitions.
    pub n_players: usize,
    /// Coalitions that win.
    pub winning: BigUint,
    /// Winning coalitions that the player is in and that lose without, by player.
    pub swings: Vec<BigUint>,
}

impl Counts {
    /// Returns a player's absolute Banzhaf index as an exact fraction. See [`Banzhaf::absolute`].
    pub fn absolute(&self, player: usize) -> Fraction {
        let others = BigUint::from(1_u8) << self.n_players.saturating_sub(1);
        Fraction::new(self.swings[player].clone(), others).expect("a power of two is not zero")
    }

    /// Returns a player's exact share of all swings. See [`Banzhaf::normalised`].
    pub fn normalised(&self, player: usize) -> Option<Fraction> {
        Fraction::new(self.swings[player].clone(), self.swings.iter().sum())
    }

    /// Returns the exact share of coalitions that win. See [`Banzhaf::act`].
    pub fn act(&self) -> Fraction {
        Fraction::new(self.winning.clone(), self.coalitions()).expect("a power of two is not zero")
    }

    /// Returns a player's exact power to prevent. See [`Banzhaf::prevent`].
    pub fn prevent(&self, player: usize) -> Option<Fraction> {
        Fraction::new(self.swings[player].clone(), self.winning.clone())
    }

    /// Returns a player's exact power to initiate. See [`Banzhaf::initiate`].
    pub fn initiate(&self, player: usize) -> Option<Fraction> {
        Fraction::new(self.swings[player].clone(), self.coalitions() - &self.winning)
    }

    /// Returns the number of all coalitions, the empty one included.
    pub fn coalitions(&self) -> BigUint {
        BigUint::from(1_u8) << self.n_players
    }
}

impl Banzhaf {
    /// Computes the indices exactly, by counting; `None` if that would take more than a few
    /// seconds.
    ///
    /// O(n W) for `n` players of total weight `W`, after equal weights are merged and common
    /// factors divided out.
    pub fn exact(game: &Game) -> Option<Banzhaf> {
        swings(&Reduction::from_game(game), false).map(|found| Banzhaf::from_swings(&found))
    }

    /// The players that never turn a coalition, in order; `None` when sampled, where that cannot be
    /// known.
    pub fn dummies(&self) -> Option<Vec<usize>> {
        let swings = &self.counts.as_ref()?.swings;
        Some((0..swings.len()).filter(|&player| swings[player].bits() == 0).collect())
    }

    /// Returns the indices of the dual game. Swings are unchanged, but winning and losing change
    /// places, and so do the powers to prevent and to initiate.
    ///
    /// # Source
    /// Dubey and Shapley (1979), "Mathematical Properties of the Banzhaf Power Index".
    pub fn dual(self) -> Banzhaf {
        let Estimate { value, low, high } = self.act;
        let counts = self
            .counts
            .map(|counts| Counts { winning: counts.coalitions() - &counts.winning, ..counts });
        let act = Estimate { value: 1.0 - value, low: 1.0 - high, high: 1.0 - low };
        Banzhaf { counts, act, prevent: self.initiate, initiate: self.prevent, ..self }
    }

    /// Computes each player's indices from the swings of its class.
    pub(super) fn from_swings(found: &Swings) -> Banzhaf {
        let n_players = found.player_class.len();
        let aside = n_players - found.n_players;
        let by_class: Vec<BigUint> = found
            .class_swings
            .iter()
            .map(|by_size| by_size.iter().sum::<BigUint>() << aside)
            .collect();
        let by_player = found
            .player_class
            .iter()
            .map(|class| class.map_or(BigUint::ZERO, |class| by_class[class].clone()));
        let counts =
            Counts { n_players, winning: &found.n_winning << aside, swings: by_player.collect() };

        let coalitions = counts.coalitions();
        let losing = &coalitions - &counts.winning;
        let shares = |whole: &BigUint| -> Vec<Estimate> {
            counts
                .swings
                .iter()
                .map(|swings| Estimate::exact(float_quotient(swings, whole)))
                .collect()
        };
        let shares_if_any = |whole: &BigUint| (whole.bits() > 0).then(|| shares(whole));

        Banzhaf {
            method: Method::Exact,
            absolute: shares(&(BigUint::from(1_u8) << n_players.saturating_sub(1))),
            normalised: shares_if_any(&counts.swings.iter().sum()),
            act: Estimate::exact(float_quotient(&counts.winning, &coalitions)),
            prevent: shares_if_any(&counts.winning),
            initiate: shares_if_any(&losing),
            counts: Some(counts),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hundred_seats_are_counted_with_integers_that_do_not_overflow() {
        // 100 equal seats, simple majority: each turns C(99, 50) coalitions.
        let game = Game::weighted(&[3; 100], 153).expect("a game");
        let swings = Banzhaf::exact(&game).and_then(|found| found.counts).expect("counted").swings;
        assert_eq!(swings[42].to_string(), "50445672272782096667406248628");
    }
}
