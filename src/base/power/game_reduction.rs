//! A game made small without changing anybody's power: equal weights merged, common factors divided
//! out, players without weight left aside, and the dual taken where its quota is lower.

use super::game::Game;

/// Players of one weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Class {
    /// The weight of each player in the class, in units of the common factor.
    pub(super) weight: u64,
    /// The number of players in the class.
    pub(super) members: usize,
}

/// A game in a form that is cheaper to count, in which every player has the same power as before.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Reduction {
    /// The classes of players of equal weight, the lightest first.
    pub(super) classes: Vec<Class>,
    /// Class of each player of the whole game; `None` for those left aside.
    pub(super) player_class: Vec<Option<usize>>,
    /// Weight needed by number of heads.
    pub(super) quotas: Vec<u128>,
    /// The weight of all players together, in units of the common factor.
    pub(super) total_weight: u128,
    /// Whether this is the dual of the original game. The swings are the same, but the counts of
    /// winning and losing coalitions change places.
    pub(super) is_dual: bool,
}

impl Reduction {
    /// Reduces a game, or its dual if that has the lower quota.
    pub(super) fn from_game(game: &Game) -> Reduction {
        let reach = |game: &Game| highest_reachable_quota(game.quotas(), game.total());
        let dual = game.dual();
        if reach(&dual) < reach(game) {
            Reduction::by_class(&dual, true)
        } else {
            Reduction::by_class(game, false)
        }
    }

    fn by_class(game: &Game, is_dual: bool) -> Reduction {
        // Where heads count, a player without weight is still one of them.
        let keeps_zeros = !game.is_flat();
        let mut distinct: Vec<u64> =
            game.weights().iter().copied().filter(|&weight| weight > 0 || keeps_zeros).collect();
        let n_players = distinct.len();
        distinct.sort_unstable();
        distinct.dedup();

        let factor = distinct.iter().copied().fold(0, crate::units::gcd).max(1);
        let player_class: Vec<Option<usize>> =
            game.weights().iter().map(|weight| distinct.binary_search(weight).ok()).collect();
        let mut members = vec![0; distinct.len()];
        player_class.iter().flatten().for_each(|class| members[*class] += 1);
        let classes = distinct
            .iter()
            .zip(members)
            .map(|(weight, members)| Class { weight: weight / factor, members });

        Reduction {
            classes: classes.collect(),
            quotas: game.quotas()[..=n_players]
                .iter()
                .map(|quota| quota.div_ceil(u128::from(factor)))
                .collect(),
            total_weight: game.total() / u128::from(factor),
            player_class,
            is_dual,
        }
    }

    /// Number of players that were kept.
    pub(super) fn n_players(&self) -> usize {
        self.quotas.len() - 1
    }

    /// Number of players of each class.
    pub(super) fn class_sizes(&self) -> Vec<usize> {
        self.classes.iter().map(|class| class.members).collect()
    }

    /// Returns whether the quota is the same for any number of players.
    pub(super) fn has_constant_quota(&self) -> bool {
        self.quotas.first() == self.quotas.last()
    }

    /// Returns the largest quota that does not exceed the total weight. Only lighter coalitions
    /// need counting.
    pub(super) fn max_reachable_quota(&self) -> u128 {
        highest_reachable_quota(&self.quotas, self.total_weight)
    }

    /// Weights of all players, lightest first.
    pub(super) fn weights(&self) -> impl Iterator<Item = u64> {
        self.classes.iter().flat_map(|class| std::iter::repeat_n(class.weight, class.members))
    }
}

fn highest_reachable_quota(quotas: &[u128], total: u128) -> u128 {
    quotas.iter().copied().filter(|&quota| quota <= total).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_weights_merge_and_common_factors_go() {
        let game =
            Game::weighted(&[4_000_000, 0, 2_000_000, 4_000_000], 5_000_000).expect("a game");
        let small = Reduction::from_game(&game);
        assert_eq!(
            small.classes,
            [Class { weight: 1, members: 1 }, Class { weight: 2, members: 2 }]
        );
        assert_eq!(small.player_class, [Some(1), None, Some(0), Some(1)]);
        assert_eq!(
            (small.quotas.as_slice(), small.total_weight, small.is_dual),
            ([3; 4].as_slice(), 5, false)
        );
    }

    #[test]
    fn the_lower_quota_of_a_game_and_its_dual_is_counted() {
        let game = Game::weighted(&[1; 10], 9).expect("a game");
        let small = Reduction::from_game(&game);
        assert!(small.is_dual);
        assert_eq!(small.max_reachable_quota(), 2);
    }
}
