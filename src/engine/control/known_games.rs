//! Remembers the games that were counted last. An election changes who plays, but seldom the game.

use folkmoot_base::power::{QuickShapley, RequestGame};
use folkmoot_base::random::Stream;

const MAX_GAMES: usize = 32;

/// Larger games would take much memory, and hardly ever recur.
const MAX_PLAYERS: usize = 200;

/// Each player's Shapley value, and whether it can stop the request alone.
type Power = (QuickShapley, Vec<bool>);

/// Games with exact results, the one that was asked for last at the end.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownGames(Vec<(RequestGame, Power)>);

impl KnownGames {
    /// Returns the same as [`RequestGame::power`].
    pub(super) fn power(&mut self, game: &RequestGame, stream: &mut Stream) -> Power {
        if let Some(at) = self.0.iter().rposition(|(known, _)| known.is_played_like(game)) {
            let power = self.0[at].1.clone();
            self.0[at..].rotate_left(1);
            return power;
        }

        let power = game.power(stream);
        if power.0.is_exact && game.parties().len() <= MAX_PLAYERS {
            if self.0.len() == MAX_GAMES {
                self.0.remove(0);
            }
            self.0.push((game.clone(), power.clone()));
        }
        power
    }
}
