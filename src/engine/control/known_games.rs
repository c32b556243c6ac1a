//! Remembers the games that were counted last. An election changes who plays, but seldom the game.

use folkmoot_base::power::{QuickShapley, RequestGame};
use folkmoot_base::random::Stream;

const MAX_GAMES: usize = 32;

/// Larger games would take much memory, and hardly ever recur.
const MAX_PLAYERS: usize = 200;

/// So many estimates give a share to about a point. That of a large game draws more orders, so fewer are needed.
const MAX_ESTIMATES: usize = 64;
const PLAYERS_IN_ALL_ESTIMATES: usize = 32_000;

/// Each player's Shapley value, and whether it can stop the request alone.
type Power = (QuickShapley, Vec<bool>);

/// Games with exact results, the one that was asked for last at the end.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownGames {
    games: Vec<(RequestGame, Power)>,
    is_precise: bool,
}

impl KnownGames {
    /// Returns games whose estimates can be shown by themselves. The usual ones are several points off, which only a
    /// mean over many runs makes up for.
    pub(super) fn precise() -> KnownGames {
        KnownGames { games: Vec::new(), is_precise: true }
    }

    /// Returns the same as [`RequestGame::power`].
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

/// Averages an estimate with further ones.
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
