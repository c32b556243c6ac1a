//! Two-tier games: each group votes internally by weight; a set number of groups wins, or another
//! number at a lower threshold.

use super::banzhaf::Banzhaf;
use super::class_counting;
use super::concentration::{fewest, largest_first};
use super::enumerated_game::Listed;
use super::game::GameError;
use super::shapley::Shapley;
use super::swings::Swings;
use super::{sampled_banzhaf, sampled_shapley, sampling};
use crate::random::Stream;
use crate::sort::StableSort;
use std::collections::BTreeMap;

/// One way of winning: at least `count` groups, each with its own quota.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tier {
    /// Groups needed, at least 1.
    pub count: usize,
    /// Weight needed in each group, at least 1; `None` where no weight is enough.
    pub quotas: Vec<Option<u64>>,
}

/// A two-tier voting game, in which a coalition wins if it meets any one tier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tiered {
    group_by_player: Vec<usize>,
    weights: Vec<u64>,
    n_groups: usize,
    tiers: Vec<Tier>,
}

/// The most states in the search for the smallest blocking coalition. A state counts, for each
/// tier, the groups that reach their quota.
const MAX_STATES: usize = 10_000;

impl Tiered {
    /// Creates a two-tier game.
    ///
    /// * `players`: group, from 0, and weight of each.
    /// * `tiers`: the ways of winning, each with one quota per group.
    ///
    /// # Errors
    /// Fails if a tier needs nobody, or if all players together meet no tier. The error reports a
    /// tier's quotas as one sum.
    ///
    /// # Panics
    /// A player of a group that a tier has no quota for.
    pub fn new(players: &[(usize, u64)], tiers: &[Tier]) -> Result<Tiered, GameError> {
        let n_groups = players.iter().map(|(group, _)| group + 1).max().unwrap_or(0);
        assert!(
            tiers.iter().all(|tier| tier.quotas.len() >= n_groups),
            "every player's group has a quota"
        );
        let (group_by_player, weights) = players.iter().copied().unzip();
        let game = Tiered { group_by_player, weights, n_groups, tiers: tiers.to_vec() };
        if game.wins(|_| false) {
            return Err(GameError::NobodyNeeded);
        }
        if !game.wins(|_| true) {
            let asked =
                |tier: &Tier| tier.quotas.iter().flatten().copied().map(u128::from).sum::<u128>();
            let quota = tiers.iter().map(asked).min().unwrap_or(0);
            return Err(GameError::NobodyWins {
                quota,
                total: game.weights.iter().copied().map(u128::from).sum(),
            });
        }
        Ok(game)
    }

    /// Number of players.
    pub fn n_players(&self) -> usize {
        self.weights.len()
    }

    /// Returns whether the coalition of the players that `is_in` selects wins.
    pub fn wins(&self, is_in: impl Fn(usize) -> bool) -> bool {
        let mut held = vec![0; self.n_groups];
        for (player, weight) in self.weights.iter().enumerate().filter(|(player, _)| is_in(*player))
        {
            held[self.group_by_player[player]] += weight;
        }
        self.wins_with_group_weights(&held)
    }

    /// Group and weight of each player.
    pub fn players(&self) -> impl Iterator<Item = (usize, u64)> + '_ {
        self.group_by_player.iter().copied().zip(self.weights.iter().copied())
    }

    /// Returns each player's Banzhaf, Coleman and Shapley-Shubik indices.
    ///
    /// They are exact with up to 20 players, or if the classes of equal group and weight give at
    /// most a million compositions of a coalition. Otherwise they are sampled.
    pub fn indices(&self, stream: &mut Stream) -> (Banzhaf, Shapley) {
        let counted =
            self.listed().map(|listed| listed.swings().indices()).or_else(|| self.counted());
        counted.unwrap_or_else(|| {
            let n = self.n_players();
            let draws = sampling::default_draw_count(self.n_players() * self.n_players());
            let wins = |coalition: &[bool]| self.wins(|player| coalition[player]);
            (sampled_banzhaf(n, draws, stream, wins), sampled_shapley(n, draws, stream, wins))
        })
    }

    /// Computes the Banzhaf and Shapley-Shubik indices exactly, over classes of players of equal
    /// group and weight; `None` if there are too many compositions.
    pub fn counted(&self) -> Option<(Banzhaf, Shapley)> {
        let mut kinds: Vec<(usize, u64)> = self.players().collect();
        kinds.stable_sort_by(Ord::cmp);
        kinds.dedup();
        let kind_of: Vec<Option<usize>> =
            self.players().map(|player| kinds.binary_search(&player).ok()).collect();
        let mut members = vec![0; kinds.len()];
        kind_of.iter().flatten().for_each(|&kind| members[kind] += 1);

        let wins = |heads: &[usize]| {
            let mut held = vec![0; self.n_groups];
            heads
                .iter()
                .zip(&kinds)
                .for_each(|(&heads, &(group, weight))| held[group] += heads as u64 * weight);
            self.wins_with_group_weights(&held)
        };
        class_counting::is_cheap_to_count(&members)
            .then(|| class_counting::swings(&members, kind_of, wins).indices())
    }

    /// Enumerates all coalitions; `None` with more than 20 players.
    pub fn listed(&self) -> Option<Listed> {
        Listed::of(self.n_players(), |coalition| self.wins(|player| coalition >> player & 1 == 1))
    }

    /// The players without whom all others together lose, in order.
    pub fn blockers(&self) -> Vec<usize> {
        (0..self.n_players()).filter(|&absent| !self.wins(|player| player != absent)).collect()
    }

    /// The players who win alone, in order.
    pub fn soloists(&self) -> Vec<usize> {
        (0..self.n_players()).filter(|&alone| self.wins(|player| player == alone)).collect()
    }

    /// Returns the fewest players who win together. They are the heaviest members of the groups
    /// that need fewest, in the easiest tier.
    pub fn nakamoto_pass(&self) -> usize {
        let groups = self.sorted_group_weights();
        let fewest_in = |tier: &Tier| {
            let reach = |(members, quota): (&Vec<u64>, &Option<u64>)| {
                let quota = u128::from((*quota)?);
                fewest(members, |_, weight| weight >= quota)
            };
            let mut needed: Vec<usize> =
                groups.iter().zip(&tier.quotas).filter_map(reach).collect();
            needed.sort_unstable();
            needed.get(..tier.count).map(|few| few.iter().sum())
        };
        self.tiers.iter().filter_map(fewest_in).min().expect("all together meet a tier")
    }

    /// Fewest players without whom all others together lose: in each group the heaviest, as many as
    /// keep it below the quota of some tier. `None` where many tiers over many groups make that a
    /// long search.
    pub fn nakamoto_block(&self) -> Option<usize> {
        // By the number of groups that still reach their quota, tier by tier: the fewest players
        // held back for that.
        let mut found = BTreeMap::from([(vec![0; self.tiers.len()], 0)]);
        for (group, members) in self.sorted_group_weights().iter().enumerate() {
            let reaches = |rest: u64| -> Vec<usize> {
                let quotas = self.tiers.iter().map(|tier| tier.quotas[group]);
                quotas.map(|quota| usize::from(quota.is_some_and(|quota| rest >= quota))).collect()
            };
            let rest = std::iter::once(&0).chain(members).scan(
                members.iter().sum::<u64>(),
                |rest, weight| {
                    *rest -= weight;
                    Some(*rest)
                },
            );
            let mut ways: Vec<(usize, Vec<usize>)> = rest.map(reaches).enumerate().collect();
            ways.dedup_by(|more, fewer| more.1 == fewer.1);

            let mut next = BTreeMap::new();
            for ((reached, so_far), (held_back, reaches)) in
                found.iter().flat_map(|state| ways.iter().map(move |way| (state, way)))
            {
                let reached: Vec<usize> =
                    reached.iter().zip(reaches).map(|(groups, one)| groups + one).collect();
                if reached.iter().zip(&self.tiers).all(|(groups, tier)| *groups < tier.count) {
                    let least = next.entry(reached).or_insert(usize::MAX);
                    *least = (*least).min(so_far + held_back);
                }
            }
            found = next;
            if found.len() > MAX_STATES {
                return None;
            }
        }

        found.into_values().min()
    }

    fn wins_with_group_weights(&self, held: &[u64]) -> bool {
        let meets = |tier: &Tier| {
            let groups = tier.quotas.iter().zip(held);
            groups.filter(|(quota, held)| quota.is_some_and(|quota| **held >= quota)).count()
                >= tier.count
        };
        self.tiers.iter().any(meets)
    }

    /// Returns the players' weights in each group, the largest first.
    fn sorted_group_weights(&self) -> Vec<Vec<u64>> {
        let mut groups = vec![Vec::new(); self.n_groups];
        self.players().for_each(|(group, weight)| groups[group].push(weight));
        groups.into_iter().map(largest_first).collect()
    }
}

impl Swings {
    /// Returns both indices of all players. The swings must be counted by coalition size.
    pub(super) fn indices(&self) -> (Banzhaf, Shapley) {
        (Banzhaf::from_swings(self), Shapley::from_swings(self))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::power::BigUint;
    use crate::random::{Key, Purpose, RandomSource};
    use proptest::prelude::*;

    fn stream() -> Stream {
        RandomSource::new(11, 0).stream(Purpose::Coalition, Key::of("tiered"), Key::NONE, 0)
    }

    fn tier(count: usize, quotas: &[u64]) -> Tier {
        Tier { count, quotas: quotas.iter().map(|&quota| (quota > 0).then_some(quota)).collect() }
    }

    #[test]
    fn groups_of_equals_are_counted_by_heads() {
        // Two houses of 30 and 50 that must both agree: too many to write out.
        let players: Vec<(usize, u64)> =
            (0..80).map(|player| (usize::from(player >= 30), 1)).collect();
        let tiered = Tiered::new(&players, &[tier(2, &[16, 26])]).expect("a game");
        assert_eq!(tiered.counted(), Some(tiered.indices(&mut stream())));
        assert_eq!((tiered.nakamoto_pass(), tiered.nakamoto_block()), (42, Some(15)));
    }

    #[test]
    fn nobody_and_everybody_are_no_game() {
        let nobody = |quota, total| Err(GameError::NobodyWins { quota, total });
        assert_eq!(Tiered::new(&[(0, 1), (1, 1)], &[tier(2, &[3, 0])]), nobody(3, 2));
        assert_eq!(Tiered::new(&[(0, 4)], &[]), nobody(0, 4));
        assert_eq!(Tiered::new(&[(0, 1)], &[tier(0, &[1])]), Err(GameError::NobodyNeeded));
    }

    proptest! {
        #![proptest_config(ProptestConfig { max_global_rejects: 10_000, ..ProptestConfig::default() })]
        #[test]
        fn the_fewest_are_the_fewest_of_all_coalitions(
            players in prop::collection::vec((0_usize..3, 0_u64..6), 1..9),
            tiers in prop::collection::vec((1_usize..4, prop::array::uniform3(0_u64..8)), 1..3),
        ) {
            let tiers: Vec<Tier> = tiers.iter().map(|(count, quotas)| tier(*count, quotas)).collect();
            let game = Tiered::new(&players, &tiers).map_err(|_| TestCaseError::reject("no game"))?;
            let all = || 0..1_u32 << players.len();
            let wins = |coalition: &u32| game.wins(|player| coalition >> player & 1 == 1);
            let fewest = all().filter(wins).map(u32::count_ones).min();
            let against = all().filter(|coalition| !wins(coalition)).map(|coalition| players.len() as u32 - coalition.count_ones());
            prop_assert_eq!(Some(game.nakamoto_pass() as u32), fewest);
            prop_assert_eq!(game.nakamoto_block().map(|n| n as u32), against.min());
            let (banzhaf, shapley) = game.indices(&mut stream());
            prop_assert_eq!(game.counted(), Some((banzhaf.clone(), shapley)));
            let swings = banzhaf.counts.expect("counted").swings;
            prop_assert!(game.blockers().iter().chain(&game.soloists()).all(|&player| swings[player] > BigUint::ZERO));
        }
    }
}
