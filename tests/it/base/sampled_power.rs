//! Games that are too large to count are sampled.

use folkmoot_base::power::{Game, Method, Shapley, Tier, Tiered};
use folkmoot_base::random::{Key, Purpose, RandomSource, Stream};

fn stream() -> Stream {
    RandomSource::new(11, 0).stream(Purpose::Coalition, Key::of("large"), Key::NONE, 0)
}

#[test]
fn games_too_large_to_count_are_sampled() {
    let weights: Vec<u64> = (0..60).map(|player| 1_000_000_007 + player * player * 7_919).collect();
    let game = Game::weighted(&weights, 30_000_000_000).expect("a game");

    let found = Shapley::of(&game, &mut stream());
    assert_eq!(found.method, Method::Sampled { draws: 100_000 });
}

#[test]
fn many_unequal_players_in_tiers_are_sampled() {
    let players: Vec<(usize, u64)> =
        (0..30).map(|player| (player % 3, 1 + player as u64)).collect();
    let tier = Tier { count: 2, quotas: vec![Some(50); 3] };
    let tiered = Tiered::new(&players, &[tier]).expect("a game");

    let (banzhaf, shapley) = tiered.indices(&mut stream());
    assert!(matches!(banzhaf.method, Method::Sampled { .. }));
    assert!(matches!(shapley.method, Method::Sampled { .. }));
}
