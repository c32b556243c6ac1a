//! An arbitrary game, listed coalition by coalition: for few players, and for the indices of
//! minimal winning coalitions.

use super::game::Game;
use super::swings::Swings;
use crate::math::fraction::Fraction;
use num_bigint::BigUint;

/// Who wins, for each of the `2^n` coalitions. Bit `i` of a coalition's number says whether player
/// `i` is in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    n_players: usize,
    is_winning: Vec<bool>,
}

/// The indices that rest on minimal winning coalitions or on critical players, by player; each sums
/// to 1.
///
/// # Source
/// Deegan and Packel (1978), "A New Index of Power for Simple n-Person Games"; Holler (1982),
/// "Forming Coalitions and Measuring Voting Power"; Johnston (1978), "On the Measurement of Power:
/// Some Reactions to Laver".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Minimal {
    /// Winning coalitions that every single member can break.
    pub n_minimal: u64,
    /// Mean over minimal winning coalitions of 1/size for each member.
    pub deegan_packel: Vec<Fraction>,
    /// Memberships in minimal winning coalitions, as a share of all memberships: the public good
    /// index.
    pub holler: Vec<Fraction>,
    /// Mean over coalitions that somebody can break of 1/(number who can), for each who can.
    pub johnston: Vec<Fraction>,
}

/// The most players whose coalitions are enumerated: a million coalitions.
const MAX_PLAYERS: usize = 20;

impl Listed {
    /// Enumerates all coalitions under a rule; `None` with more than 20 players.
    ///
    /// * `wins`: whether the coalition with these bits wins. Joining must never turn winning into
    ///   losing.
    pub fn of(n_players: usize, wins: impl Fn(u32) -> bool) -> Option<Listed> {
        (n_players <= MAX_PLAYERS)
            .then(|| Listed { n_players, is_winning: (0..1 << n_players).map(wins).collect() })
    }

    /// Enumerates all coalitions of a weighted game; `None` with more than 20 players.
    pub fn of_game(game: &Game) -> Option<Listed> {
        Listed::of(game.n_players(), |coalition| {
            let members = game
                .weights()
                .iter()
                .enumerate()
                .filter(|(player, _)| coalition >> player & 1 == 1);
            game.wins(
                coalition.count_ones() as usize,
                members.map(|(_, &weight)| u128::from(weight)).sum(),
            )
        })
    }

    /// The indices of minimal winning coalitions; `None` where all coalitions win or none does.
    pub fn minimal(&self) -> Option<Minimal> {
        let mut minimal = PowerShareCounts::new(self.n_players);
        let mut broken = PowerShareCounts::new(self.n_players);
        for coalition in 0..self.is_winning.len() {
            let critical = self.critical_members(coalition);
            if critical > 0 {
                broken.add(critical);
            }
            if critical > 0 && critical == coalition {
                minimal.add(critical);
            }
        }
        Some(Minimal {
            n_minimal: minimal.n_coalitions,
            deegan_packel: minimal.equal_shares()?,
            holler: minimal.membership_shares()?,
            johnston: broken.equal_shares()?,
        })
    }

    /// Returns, as a bit mask, the members without whom a winning coalition loses; 0 for a losing
    /// one.
    fn critical_members(&self, coalition: usize) -> usize {
        let breaks = |player: &usize| {
            coalition >> player & 1 == 1 && !self.is_winning[coalition ^ (1 << player)]
        };
        if !self.is_winning[coalition] {
            return 0;
        }
        (0..self.n_players).filter(breaks).fold(0, |players, player| players | 1 << player)
    }

    /// Counts each player's swings by coalition size, with every player as a class of its own.
    pub(super) fn swings(&self) -> Swings {
        let mut by_size = vec![vec![0_u64; self.n_players]; self.n_players];
        for coalition in 0..self.is_winning.len() {
            for player in coalition_members(self.critical_members(coalition)) {
                by_size[player][coalition.count_ones() as usize - 1] += 1;
            }
        }
        Swings {
            player_class: (0..self.n_players).map(Some).collect(),
            n_players: self.n_players,
            n_winning: self.is_winning.iter().filter(|&&won| won).count().into(),
            class_swings: by_size
                .into_iter()
                .map(|sizes| sizes.into_iter().map(Into::into).collect())
                .collect(),
        }
    }
}

/// Coalitions whose unit of power is split among some of their members.
struct PowerShareCounts {
    n_coalitions: u64,
    /// Coalitions by player and by how many share: `[player][sharers]`.
    counts_by_n_sharers: Vec<Vec<u64>>,
}

impl PowerShareCounts {
    fn new(n_players: usize) -> PowerShareCounts {
        PowerShareCounts {
            n_coalitions: 0,
            counts_by_n_sharers: vec![vec![0; n_players + 1]; n_players],
        }
    }

    fn add(&mut self, sharers: usize) {
        self.n_coalitions += 1;
        for player in coalition_members(sharers) {
            self.counts_by_n_sharers[player][sharers.count_ones() as usize] += 1;
        }
    }

    /// Returns each player's share of power, if every coalition's unit is split equally among its
    /// sharers.
    fn equal_shares(&self) -> Option<Vec<Fraction>> {
        let common = (1..=self.counts_by_n_sharers.len() as u64)
            .fold(1, |lcm, k| lcm / crate::units::gcd(lcm, k) * k);
        let share = |counts: &Vec<u64>| -> u64 {
            (1_u64..).zip(&counts[1..]).map(|(sharers, count)| count * (common / sharers)).sum()
        };
        let whole = BigUint::from(common) * self.n_coalitions;
        self.counts_by_n_sharers
            .iter()
            .map(|counts| Fraction::new(share(counts).into(), whole.clone()))
            .collect()
    }

    /// Returns each player's share of all memberships in the counted coalitions.
    fn membership_shares(&self) -> Option<Vec<Fraction>> {
        let by_player: Vec<u64> =
            self.counts_by_n_sharers.iter().map(|counts| counts.iter().sum()).collect();
        let all: u64 = by_player.iter().sum();
        by_player.into_iter().map(|own| Fraction::new(own.into(), all.into())).collect()
    }
}

fn coalition_members(coalition: usize) -> impl Iterator<Item = usize> {
    (0..usize::BITS as usize).filter(move |player| coalition >> player & 1 == 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn where_all_or_none_win_nobody_has_power() {
        for constant in [true, false] {
            let listed = Listed::of(3, |_| constant).expect("three players");
            assert_eq!(listed.minimal(), None);
            let (banzhaf, _) = listed.swings().indices();
            assert_eq!(
                (banzhaf.normalised, banzhaf.prevent.is_some(), banzhaf.initiate.is_some()),
                (None, constant, !constant)
            );
        }
        assert_eq!(Listed::of(21, |_| true), None);
    }
}
