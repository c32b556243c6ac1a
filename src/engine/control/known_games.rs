//! Caches the most recently solved voting games. An election changes who plays, but seldom the
//! game.

use folkmoot_base::power::{QuickShapley, RequestGame};
use folkmoot_base::random::Stream;

const MAX_GAMES: usize = 32;

/// The most players of a cached game. Larger games would take much memory, and hardly ever recur.
const MAX_PLAYERS: usize = 200;

/// The most estimates that are averaged, which gives a share to about one percentage point.
const MAX_ESTIMATES: usize = 64;
/// The budget for a game's players times its estimates. An estimate of a large game samples more
/// orders, so fewer estimates are needed.
const PLAYERS_IN_ALL_ESTIMATES: usize = 32_000;

/// Each player's Shapley value, and whether it can stop the request alone.
type Power = (QuickShapley, Vec<bool>);

/// A cache of games with exact results, with the most recently used game last.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownGames {
    games: Vec<(RequestGame, Power)>,
    is_precise: bool,
}

impl KnownGames {
    /// Returns an empty cache that averages many estimates of each sampled game. A single estimate
    /// is several percentage points off, which only a mean over many runs makes up for.
    pub(super) fn precise() -> KnownGames {
        KnownGames { games: Vec::new(), is_precise: true }
    }

    /// Returns [`RequestGame::power`] of a game, from the cache if possible.
    pub(super) fn power(&mut self, game: &RequestGame, stream: &mut Stream) -> Power {
        if let Some(at) = self.games.iter().rposition(|(known, _)| known.is_played_like(game)) {
            let power = self.games[at].1.clone();
            self.games[at..].rotate_left(1);
            return power;
        }

        let mut power = game.power(stream);
        if self.is_precise && !power.0.is_exact {
            refine(&mut power.0.shares, game, stream);
        }

        if power.0.is_exact && game.parties().len() <= MAX_PLAYERS {
            if self.games.len() == MAX_GAMES {
                self.games.remove(0);
            }
            self.games.push((game.clone(), power.clone()));
        }
        power
    }
}

/// Replaces estimated Shapley values with their mean over several independent estimates.
fn refine(shares: &mut [f64], game: &RequestGame, stream: &mut Stream) {
    let n_estimates = (PLAYERS_IN_ALL_ESTIMATES / shares.len()).clamp(1, MAX_ESTIMATES);
    for _ in 1..n_estimates {
        for (sum, share) in shares.iter_mut().zip(game.power(stream).0.shares) {
            *sum += share;
        }
    }

    for sum in shares {
        *sum /= n_estimates as f64;
    }
}
