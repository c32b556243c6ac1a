//! Finds the smallest winning or blocking coalition: a greedy guess, then a brief branch-and-bound
//! search.
//!
//! Players are arranged in chains, in which each has at least the votes of the next in every stage.
//! Only a prefix of a chain is worth taking, so a body of any size under one weighting is a single
//! choice.

use super::{Compound, add_tallies, subtract_tallies};
use crate::format::distinct;
use crate::power::Acts;
use crate::rules::Side;
use crate::rules::quorum::least;
use crate::sort::StableSort;
use crate::units::PartyId;
use std::cmp::Reverse;

/// Most chains that are searched.
const MAX_CHAINS: usize = 64;

/// The most branches that are tried: enough for a complete search of 16 players.
const MAX_BRANCHES: u32 = 1 << 17;

impl Compound {
    /// Returns the smallest coalition found for which [`Compound::can`] holds, in order of id, and
    /// whether it is proven that none is smaller.
    pub fn smallest(&self, acts: Acts) -> (Vec<PartyId>, bool) {
        // A stage can stand at several places of a ring's game.
        let stages = distinct(self.stages.iter().map(|(hurdle, _)| hurdle.counters.clone()));
        let guesses = stages
            .into_iter()
            .chain((self.stages.len() > 1).then_some(0..self.full_tally.len()))
            .map(|counters| self.greedy_coalition(acts, &counters));
        let best_coalition = guesses.min_by_key(Vec::len).expect("a game has a stage");

        let chains = self.dominance_chains();
        let mut search = BranchAndBound {
            game: self,
            coalition_goal: acts,
            max_contributions: self.max_contributions(),
            chosen_players: Vec::new(),
            best_coalition,
            branches: 0,
        };

        let nobody = self.tally_players([]);
        let is_proven =
            !search.may_succeed(&nobody, &self.full_tally, search.best_coalition.len() - 1)
                || chains
                    .as_ref()
                    .is_some_and(|chains| search.branch(chains, &nobody, &self.full_tally));
        let is_proven = is_proven && !self.stages.iter().any(|(hurdle, _)| hurdle.omits_quorums());

        search.best_coalition.sort_unstable();
        (search.best_coalition.iter().map(|player| self.parties[*player]).collect(), is_proven)
    }

    /// Returns a minimal coalition, found by dropping every player who is not needed, beginning
    /// with the weakest in `counters`.
    fn greedy_coalition(&self, acts: Acts, counters: &std::ops::Range<usize>) -> Vec<usize> {
        let share = |&(counter, vote): &(usize, Side)| {
            let all = self.full_tally[counter];
            f64::from(vote.seats) / f64::from(all.seats.max(1))
                + vote.weight.0 as f64 / all.weight.0.max(1) as f64
        };
        let mut players: Vec<usize> = (0..self.votes.len()).rev().collect();
        players.sort_by_cached_key(|player| {
            let votes = self.votes[*player].iter();
            let here = votes.clone().filter(|(counter, _)| counters.contains(counter));
            // Floats without a sign are in the order of their bits.
            [here.map(share).sum::<f64>(), votes.map(share).sum()]
                .map(|voting_power| voting_power.abs().to_bits())
        });

        let mut tally = self.full_tally.clone();
        players.retain(|player| {
            self.update_tally(&mut tally, *player, false);
            let is_needed = !self.is_sure_to_succeed(acts, &tally);
            if is_needed {
                self.update_tally(&mut tally, *player, true);
            }
            is_needed
        });
        players
    }

    /// Returns, for each counter and each number of players, the most that so many players add to
    /// the counter.
    fn max_contributions(&self) -> Vec<Vec<Side>> {
        let mut tops = vec![vec![Side::default()]; self.full_tally.len()];
        self.votes.iter().flatten().for_each(|(counter, vote)| tops[*counter].push(*vote));
        for top in &mut tops {
            top[1..].sort_unstable_by_key(|vote| Reverse(*vote));
            (1..top.len()).for_each(|at| top[at] = top[at] + top[at - 1]);
        }
        tops
    }

    /// Arranges the players in chains of dominance, the longest last; `None` if that takes more
    /// than `MAX_CHAINS`.
    fn dominance_chains(&self) -> Option<Vec<DominanceChain>> {
        let covers = |one: usize, other: usize| {
            self.votes[other]
                .iter()
                .all(|less| self.votes[one].iter().any(|more| more.0 == less.0 && more.1 >= less.1))
        };

        let mut players: Vec<usize> = (0..self.votes.len()).collect();
        players.stable_sort_by_key(|player| Reverse(&self.votes[*player]));
        let mut chains: Vec<DominanceChain> = Vec::new();
        for player in players {
            let fits = |chain: &DominanceChain| {
                chain.players.last().is_some_and(|last| covers(*last, player))
            };
            let at = chains
                .iter()
                .position(fits)
                .or((chains.len() < MAX_CHAINS).then_some(chains.len()))?;
            if at == chains.len() {
                chains.push(DominanceChain {
                    players: Vec::new(),
                    tallies: vec![self.tally_players([])],
                });
            }
            let DominanceChain { players, tallies } = &mut chains[at];
            tallies.push(add_tallies(&tallies[players.len()], &self.tally_players([player])));
            players.push(player);
        }

        chains.stable_sort_by_key(|chain| chain.players.len());
        Some(chains)
    }
}

struct DominanceChain {
    players: Vec<usize>,
    /// The tally of each prefix of `players`, from none to all.
    tallies: Vec<Vec<Side>>,
}

struct BranchAndBound<'g> {
    game: &'g Compound,
    coalition_goal: Acts,
    max_contributions: Vec<Vec<Side>>,
    /// The players chosen from each chain so far.
    chosen_players: Vec<&'g [usize]>,
    best_coalition: Vec<usize>,
    branches: u32,
}

impl<'g> BranchAndBound<'g> {
    /// Looks for a smaller coalition by adding players from `chains`, whose total votes are `left`,
    /// to a tally. Returns `false` if the search gave up.
    fn branch(&mut self, chains: &'g [DominanceChain], tally: &[Side], left: &[Side]) -> bool {
        let Some((DominanceChain { players, tallies }, later)) = chains.split_first() else {
            self.best_coalition = self.chosen_players.concat();
            return true;
        };
        let left = subtract_tallies(left, &tallies[players.len()]);
        let so_far: usize = self.chosen_players.iter().map(|some| some.len()).sum();
        let needed = least(players.len() as u64, |n| {
            self.may_succeed(&add_tallies(tally, &tallies[n as usize]), &left, usize::MAX)
        });
        for n in needed as usize..=players.len() {
            let Some(room) = self.best_coalition.len().checked_sub(so_far + n + 1) else { break };
            let tally = add_tallies(tally, &tallies[n]);
            self.branches += 1;
            self.chosen_players.push(&players[..n]);
            if self.branches > MAX_BRANCHES
                || self.may_succeed(&tally, &left, room) && !self.branch(later, &tally, &left)
            {
                return false;
            }
            self.chosen_players.pop();
        }
        true
    }

    /// Returns whether a tally could succeed with `more` of the remaining players, if they were the
    /// strongest in every stage at once. This is the search's upper bound.
    fn may_succeed(&self, tally: &[Side], left: &[Side], more: usize) -> bool {
        let most = self.max_contributions.iter().zip(left).map(|(top, left)| {
            let top = top[more.min(top.len() - 1)];
            Side { seats: top.seats.min(left.seats), weight: top.weight.min(left.weight) }
        });
        self.game.is_sure_to_succeed(
            self.coalition_goal,
            &add_tallies(tally, &most.collect::<Vec<Side>>()),
        )
    }
}
