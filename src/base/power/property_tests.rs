//! Property tests for all games, with brute-force enumeration as the reference for the faster
//! algorithms.

use super::*;
use proptest::prelude::*;

fn total<'a>(shares: impl IntoIterator<Item = &'a Estimate>) -> f64 {
    shares.into_iter().map(|share| share.value).sum()
}

fn close(a: f64, b: f64) -> bool {
    (a - b).abs() < 1e-12
}

/// Weighted games and double majorities of up to 12 players, zero weights, veto players and
/// dictators among them.
fn games() -> impl Strategy<Value = Game> {
    let weights = prop_oneof![
        prop::collection::vec(0_u64..8, 1..13),
        prop::collection::vec(0_u64..1_000, 1..13),
        prop::collection::vec(any::<u64>(), 1..13),
    ];
    (weights, 0.0..1.0_f64, 0_usize..6, prop::option::of(1_usize..13)).prop_filter_map(
        "nobody or everybody wins",
        |(weights, share, heads, alone)| {
            let all: u128 = weights.iter().copied().map(u128::from).sum();
            let quota = ((all as f64 * share) as u128 + 1).min(all);
            Game::double_majority(&weights, heads / 2, quota, alone.filter(|_| heads > 2)).ok()
        },
    )
}

proptest! {
    #[test]
    fn the_quick_ways_count_what_counting_one_by_one_counts(game in games()) {
        let (banzhaf, shapley) = Listed::of_game(&game).expect("few players").swings().indices();
        prop_assert_eq!(Banzhaf::exact(&game), Some(banzhaf));
        prop_assert_eq!(Shapley::exact(&game), Some(shapley));
    }

    #[test]
    fn shares_of_power_sum_to_one(game in games()) {
        let banzhaf = Banzhaf::exact(&game).expect("few players");
        prop_assert!(close(total(&banzhaf.normalised.expect("somebody turns something")), 1.0));
        prop_assert!(close(total(&Shapley::exact(&game).expect("few players").index), 1.0));
        let minimal = Listed::of_game(&game).and_then(|listed| listed.minimal()).expect("few players");
        for index in [minimal.deegan_packel, minimal.holler, minimal.johnston] {
            prop_assert!(close(index.iter().map(Fraction::value).sum(), 1.0));
        }
    }

    #[test]
    fn dummies_have_nothing_and_blockers_can_prevent_everything(game in games()) {
        let banzhaf = Banzhaf::exact(&game).expect("few players");
        let dummies = banzhaf.dummies().expect("counted");
        let shapley = Shapley::exact(&game).expect("few players").exact.expect("counted");
        let minimal = Listed::of_game(&game).and_then(|listed| listed.minimal()).expect("few players");
        let prevent = banzhaf.prevent.expect("some win");
        let blockers = game.blockers();
        for player in 0..game.n_players() {
            for index in [&shapley, &minimal.deegan_packel, &minimal.holler, &minimal.johnston] {
                prop_assert_eq!(index[player].num.bits() == 0, dummies.contains(&player));
            }
            prop_assert_eq!(close(prevent[player].value, 1.0), blockers.contains(&player));
        }
        prop_assert_eq!(game.nakamoto_block() == 1, !blockers.is_empty());
    }

    #[test]
    fn a_game_and_its_dual_give_the_same_power(game in games()) {
        let here = Banzhaf::exact(&game).expect("few players");
        let (there, shapley) = Listed::of_game(&game.dual()).expect("few players").swings().indices();
        prop_assert_eq!(&here.absolute, &there.absolute);
        prop_assert_eq!(&here.normalised, &there.normalised);
        prop_assert!(close(here.act.value, 1.0 - there.act.value));
        prop_assert_eq!(here.prevent, there.initiate);
        prop_assert_eq!(Shapley::exact(&game), Some(shapley));
    }

    #[test]
    fn concentration_stays_within_its_bounds(held in prop::collection::vec(0_u64..1_000, 1..30)) {
        prop_assume!(held.iter().any(|amount| *amount > 0));
        let found = Concentration::of(held.as_slice()).expect("somebody holds something");
        let n = held.len() as f64;
        prop_assert!(found.gini >= 0.0 && found.gini <= (n - 1.0) / n + 1e-12);
        prop_assert!(found.hhi >= 1.0 / n - 1e-12 && found.hhi <= 1.0 + 1e-12);
        prop_assert!(found.theil_t >= 0.0 && found.theil_t <= crate::math::ln(n) + 1e-12);
        prop_assert!(found.top_share >= 1.0 / n - 1e-12 && found.nakamoto_half <= found.nakamoto_51);
        let pairs: u64 = held.iter().flat_map(|a| held.iter().map(move |b| a.abs_diff(*b))).sum();
        prop_assert!(close(found.gini, pairs as f64 / (2.0 * n * held.iter().sum::<u64>() as f64)));
    }
}

#[test]
fn weights_too_large_for_a_table_have_the_power_of_their_small_twins() {
    // Crumbs that even together are less than one unit change no coalition, and leave no common
    // factor to divide out.
    let small: Vec<u64> = (1..=28_u64).map(|state| 4 + state * state / 9).collect();
    let large: Vec<u64> = small
        .iter()
        .zip(1..)
        .map(|(weight, crumb): (_, u64)| weight * 1_000_000_000 + crumb)
        .collect();
    let quota = (small.iter().copied().map(u128::from).sum::<u128>() * 65).div_ceil(100);
    let by_table = Game::double_majority(&small, 16, quota, Some(25));
    let by_halves = Game::double_majority(&large, 16, quota * 1_000_000_000, Some(25));
    let by_table = by_table.expect("a game");
    let by_halves = by_halves.expect("a game");
    let found = Shapley::exact(&by_halves).expect("meeting in the middle");
    assert!(close(total(&found.index), 1.0));
    assert_eq!(Some(found), Shapley::exact(&by_table));
    assert_eq!(Banzhaf::exact(&by_halves), Banzhaf::exact(&by_table));
}
