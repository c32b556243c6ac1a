//! Exact indices from a binary decision diagram: players join or refuse one after the other, and
//! coalitions that have come to the same tally go on as one.
//!
//! If everybody joins with probability `p`, a player turns the decision with a probability that is
//! a polynomial in `p`. At one half that is Banzhaf's measure; its integral is the index of Shapley
//! and Shubik, which Gauss-Legendre quadrature gives without error.
//!
//! # Source
//! Bolus, "Power indices of simple games and vector-weighted majority games by means of binary
//! decision diagrams" (2011); Owen, "Multilinear Extensions of Games" (1972).

use super::stage_outcome::PanelDraw;
use super::{Compound, Indices, PowerTable};
use crate::math;
use crate::power::{Estimate, Method};
use crate::rules::Side;
use std::cmp::Reverse;

/// The limit on nodes times players, counting at least `MIN_COSTED_PLAYERS` players. It allows some
/// seconds of work, at 16 bytes a node.
const MAX_STEPS: usize = 4_000_000_000;
const MIN_COSTED_PLAYERS: usize = 200;

/// The most players for whom the probability of a single coalition still fits into a float.
const MAX_PLAYERS: usize = 900;

/// Most counters in the tallies of one layer.
const MAX_COUNTERS: usize = 1 << 20;

/// Probabilities below this count as zero, because the smallest floats are slow.
const NEGLIGIBLE_PROBABILITY: f64 = 1e-290;

struct Bdd {
    /// A player, and for each node where refusing and joining lead in the next layer.
    layers: Vec<(usize, Vec<[u32; 2]>)>,
    /// The probability of carrying, at each node behind the last layer.
    leaf_win_probabilities: Vec<f64>,
}

impl Compound {
    /// Computes all power indices exactly; `None` if that would take more than a few seconds.
    pub(super) fn exact_power_table(&self, group_of: &[usize]) -> Option<PowerTable> {
        let mut bdd = Bdd::from_game(self)?;
        let mut shapley = bdd.shapley();

        // The rarer outcome is counted: next to 1 a float has no digits for it.
        let mostly_carries = bdd.win_and_swings(|_| 0.5).0 > 0.5;
        bdd.leaf_win_probabilities
            .iter_mut()
            .filter(|_| mostly_carries)
            .for_each(|leaf| *leaf = 1.0 - *leaf);
        let (rare, mut swings) = bdd.win_and_swings(|_| 0.5);
        let (act, fail) = if mostly_carries { (1.0 - rare, rare) } else { (rare, 1.0 - rare) };

        // Equals are neighbours, and get the same rounding.
        for &[(seat, _), (next, _)] in bdd.layers.array_windows() {
            if self.votes[seat] == self.votes[next] {
                swings[next] = swings[seat];
                shapley[next] = shapley[seat];
            }
        }

        let all_swings: f64 = swings.iter().sum();
        let share =
            |part: f64, whole: f64| (whole > 0.0).then(|| rounded_exact_estimate(part / whole));
        let indices = |[lost, gained]: [f64; 2], swings: f64, shapley: f64| Indices {
            banzhaf_absolute: rounded_exact_estimate(lost + gained),
            banzhaf: share(swings, all_swings),
            shapley_shubik: rounded_exact_estimate(shapley),
            coleman_prevent: share(lost, act),
            coleman_initiate: share(gained, fail),
        };

        let of_group = |group: usize| {
            let sum = |of: &[f64]| {
                of.iter().zip(group_of).filter(|(_, own)| **own == group).map(|(one, _)| one).sum()
            };
            let change = |p: f64| {
                (bdd.win_and_swings(|player| if group_of[player] == group { p } else { 0.5 }).0
                    - rare)
                    .abs()
            };
            indices([0.0, 1.0].map(change), sum(&swings), sum(&shapley))
        };

        Some(PowerTable {
            method: Method::Exact,
            act: rounded_exact_estimate(act),
            parties: swings
                .iter()
                .zip(&shapley)
                .map(|(swings, shapley)| indices([swings / 2.0; 2], *swings, *shapley))
                .collect(),
            groups: (0..=*group_of.iter().max()?).map(of_group).collect(),
        })
    }

    /// Merges tallies for the stages of `player` whose ending the players who are `left` cannot
    /// change: each takes the stage's counters from the first tally with that ending.
    fn normalise_decided(&self, player: usize, tallies: &mut [Side], left: &[Side]) {
        let mut utmost = self.full_tally.clone();
        for (hurdle, _) in &self.stages {
            if !self.votes[player].iter().any(|(counter, _)| hurdle.counters.contains(counter)) {
                continue;
            }
            let mut firsts: [Option<Vec<Side>>; 4] = Default::default();
            for tally in tallies.chunks_exact_mut(left.len()) {
                hurdle.counters.clone().for_each(|at| utmost[at] = tally[at] + left[at]);
                let ending = hurdle.ending(tally, PanelDraw::Worst);
                if ending == hurdle.ending(&utmost, PanelDraw::Best) {
                    let own = &mut tally[hurdle.counters.clone()];
                    let first = firsts[ending.map_or(3, |ending| ending as usize)]
                        .get_or_insert_with(|| own.to_vec());
                    own.copy_from_slice(first);
                }
            }
        }
    }
}

impl Bdd {
    fn from_game(game: &Compound) -> Option<Bdd> {
        let n = Some(game.votes.len()).filter(|n| *n <= MAX_PLAYERS)?;
        let len = game.full_tally.len();

        // Body by body, the largest first, and in each the heaviest first: few stages are then
        // undecided at once.
        let mut players: Vec<usize> = (0..n).collect();
        players.sort_by_cached_key(|player| {
            let counters: Vec<usize> =
                game.votes[*player].iter().map(|(counter, _)| *counter).collect();
            let own = game
                .stages
                .iter()
                .filter(|(hurdle, _)| counters.iter().any(|at| hurdle.counters.contains(at)));
            Reverse((own.map(|(hurdle, _)| hurdle.n_players).min(), counters, &game.votes[*player]))
        });

        let mut tallies = game.tally_players([]);
        let mut left = game.full_tally.clone();
        let mut layers = Vec::new();
        let mut n_nodes = 0;
        for player in players {
            let width = tallies.len() / len;
            n_nodes += width;
            if tallies.len() > MAX_COUNTERS
                || n_nodes + width * (n - layers.len()) / 4 > MAX_STEPS / n.max(MIN_COSTED_PLAYERS)
            {
                return None;
            }

            let mut children = tallies.repeat(2);
            children
                .chunks_exact_mut(len)
                .skip(width)
                .for_each(|tally| game.update_tally(tally, player, true));
            game.update_tally(&mut left, player, false);
            game.normalise_decided(player, &mut children, &left);

            let mut sorted: Vec<(&[Side], usize)> = children.chunks_exact(len).zip(0..).collect();
            sorted.sort_by_key(|(tally, _)| *tally);
            let mut edges = vec![[0; 2]; width];
            tallies.clear();
            for (node, equals) in (0..).zip(sorted.chunk_by(|one, other| one.0 == other.0)) {
                tallies.extend_from_slice(equals[0].0);
                equals.iter().for_each(|(_, child)| edges[child % width][child / width] = node);
            }
            layers.push((player, edges));
        }

        Some(Bdd {
            layers,
            leaf_win_probabilities: tallies
                .chunks_exact(len)
                .map(|tally| game.win_prob(tally, PanelDraw::Fair))
                .collect(),
        })
    }

    /// Returns each player's Shapley-Shubik index, by integrating its swing probability.
    fn shapley(&self) -> Vec<f64> {
        let mut shapley = vec![0.0; self.layers.len()];
        for (p, weight) in gauss_legendre(self.layers.len().div_ceil(2)) {
            shapley
                .iter_mut()
                .zip(self.win_and_swings(|_| p).1)
                .for_each(|(sum, turns)| *sum += weight * turns);
        }
        shapley
    }

    /// Returns the expected value of the leaves, and each player's expected effect on it, if each
    /// player joins with the probability that `joins` gives.
    fn win_and_swings(&self, joins: impl Fn(usize) -> f64) -> (f64, Vec<f64>) {
        let mut values = vec![self.leaf_win_probabilities.clone()];
        for (player, edges) in self.layers.iter().rev() {
            let p = joins(*player);
            let below = &values[values.len() - 1];
            let means = edges
                .iter()
                .map(|[no, yes]| (1.0 - p) * below[*no as usize] + p * below[*yes as usize]);
            values.push(
                means.map(|mean| if mean < NEGLIGIBLE_PROBABILITY { 0.0 } else { mean }).collect(),
            );
        }

        let mut reach = vec![1.0];
        let mut turns = vec![0.0; self.layers.len()];
        for ((player, edges), below) in self.layers.iter().zip(values.iter().rev().skip(1)) {
            let p = joins(*player);
            let mut next = vec![0.0; below.len()];
            for (&[no, yes], here) in
                edges.iter().zip(reach).filter(|(_, here)| *here >= NEGLIGIBLE_PROBABILITY)
            {
                turns[*player] += here * (below[yes as usize] - below[no as usize]).abs();
                next[no as usize] += here * (1.0 - p);
                next[yes as usize] += here * p;
            }
            reach = next;
        }

        (values[self.layers.len()][0], turns)
    }
}

/// Rounds a share to the twelve digits that floating-point error has not affected.
fn rounded_exact_estimate(share: f64) -> Estimate {
    Estimate::exact(
        format!("{:.11e}", share.abs().min(1.0)).parse().expect("a float reads as it is written"),
    )
}

/// Returns the `n` Gauss-Legendre points between 0 and 1 with their weights, which integrate every
/// polynomial of a degree below `2 n`.
fn gauss_legendre(n: usize) -> impl Iterator<Item = (f64, f64)> {
    (0..n).map(move |root| {
        let mut x = math::cos(std::f64::consts::PI * (root as f64 + 0.75) / (n as f64 + 0.5));
        let mut slope = 0.0;
        // Newton's method on Legendre's polynomial doubles the digits each time.
        for _ in 0..8 {
            let next = |(last, before): (f64, f64), k: f64| {
                (((2.0 * k - 1.0) * x * last - (k - 1.0) * before) / k, last)
            };
            let (value, before) = (1..=n).map(|k| k as f64).fold((1.0, 0.0), next);
            slope = n as f64 * (x * value - before) / (x * x - 1.0);
            x -= value / slope;
        }
        ((1.0 + x) / 2.0, 1.0 / ((1.0 - x * x) * slope * slope))
    })
}
