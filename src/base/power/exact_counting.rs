//! Counts the coalitions of each size that weigh less than a limit: the basis of every exact power
//! index.
//!
//! A player is pivotal for `s` others if they weigh too little for `s` members but, with the
//! player, enough for `s + 1`: the difference of two such counts.

use super::class_counting;
use super::dynamic_programming;
use super::game_reduction::Reduction;
use super::meet_in_middle::{self, MeetInMiddleCounter};
use super::swings::{CoalitionCounter, Swings};
use num_bigint::BigUint;

/// Largest cost of an exact answer, in machine operations: a few seconds.
const MAX_STEPS: f64 = 2e9;

/// Counts a game's swings by the cheapest exact method; `None` if all would take too long. Swings
/// are counted by coalition size if `by_size` is set or the quota depends on the size.
pub(super) fn swings(game: &Reduction, by_size: bool) -> Option<Swings> {
    let by_size = by_size || !game.has_constant_quota();
    let table = dynamic_programming::estimated_operations(game, by_size).unwrap_or(f64::INFINITY);
    let halves = meet_in_middle::estimated_operations(game);
    let heads = class_counting_cost(game);
    let least = table.min(halves).min(heads);
    if least > MAX_STEPS {
        return None;
    }

    // Prefer class counting: where costs are close, it needs the least memory.
    if heads <= least {
        return Some(swings_by_class_counting(game));
    }
    if halves <= least {
        return Some(swings_from_counts(game, by_size, &MeetInMiddleCounter(game)));
    }
    dynamic_programming::build_count_table(game, by_size)
        .map(|table| swings_from_counts(game, by_size, table.as_ref()))
}

/// Estimates the machine operations that counting by classes of equal weight takes.
fn class_counting_cost(game: &Reduction) -> f64 {
    // A product of two numbers of `n` bits and a sum, with their allocations, for each way and
    // question.
    let limbs = (game.n_players() / 64 + 1) as f64;
    class_counting::count_compositions(&game.class_sizes())
        * (100.0 + limbs * limbs)
        * 2.0
        * (game.classes.len() + 1) as f64
}

fn swings_by_class_counting(game: &Reduction) -> Swings {
    let wins = |heads: &[usize]| {
        let parts =
            heads.iter().zip(&game.classes).map(|(&n, class)| n as u128 * u128::from(class.weight));
        parts.sum::<u128>() >= game.quotas[heads.iter().sum::<usize>()]
    };
    let found = class_counting::swings(&game.class_sizes(), game.player_class.clone(), wins);
    let n_winning = if game.is_dual {
        (BigUint::from(1_u8) << found.n_players) - found.n_winning
    } else {
        found.n_winning
    };
    Swings { n_winning, ..found }
}

fn swings_from_counts(game: &Reduction, by_size: bool, census: &dyn CoalitionCounter) -> Swings {
    let n_players = game.n_players();
    let n_limits = if by_size { n_players } else { 1 };
    let too_light = &game.quotas[..n_limits];
    let classes = game.classes.iter().enumerate().map(|(class, players)| {
        let weight = u128::from(players.weight);
        let still_too_light: Vec<u128> =
            game.quotas[1..=n_limits].iter().map(|quota| quota.saturating_sub(weight)).collect();
        let before = census.lighter(Some(class), too_light);
        let after = census.lighter(Some(class), &still_too_light);
        before.into_iter().zip(after).map(|(b, a)| b - a).collect()
    });

    let all_sizes = if by_size { &game.quotas[..] } else { too_light };
    let losing: BigUint = census.lighter(None, all_sizes).into_iter().sum();
    let n_winning = if game.is_dual { losing } else { (BigUint::from(1_u8) << n_players) - losing };
    Swings {
        player_class: game.player_class.clone(),
        n_players,
        n_winning,
        class_swings: classes.collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::power::game::Game;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn all_ways_of_counting_agree(
            weights in prop::collection::vec(0_u64..12, 1..9),
            quota in 1_u128..60,
            heads in 0_usize..6,
            alone in prop::option::of(3_usize..9),
        ) {
            let games = [Game::weighted(&weights, quota), Game::double_majority(&weights, heads, quota, alone)];
            prop_assume!(games.iter().any(Result::is_ok));
            for game in games.into_iter().flatten() {
                let small = Reduction::from_game(&game);
                for by_size in [true, !small.has_constant_quota()] {
                    let by_table = dynamic_programming::build_count_table(&small, by_size).expect("small numbers fit");
                    let by_table = swings_from_counts(&small, by_size, by_table.as_ref());
                    prop_assert_eq!(&by_table, &swings_from_counts(&small, by_size, &MeetInMiddleCounter(&small)));
                    prop_assert!(!by_size || by_table == swings_by_class_counting(&small));
                }
            }
        }
    }
}
