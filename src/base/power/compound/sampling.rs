//! Sampled power indices of a compound game, from random coalitions and orders, with 95 %
//! intervals. Equivalent members of a group are pooled, so they get equal indices; a group has its
//! own interval.

use super::stage_outcome::PanelDraw;
use super::{Compound, Indices, PowerTable, add_tallies, pivotal_place, subtract_tallies};
use crate::math;
use crate::power::sampling::{Z_95, default_draw_count, wilson_estimate};
use crate::power::{Estimate, Method};
use crate::random::Stream;
use std::collections::BTreeMap;

/// The cost of evaluating a rule once, in units of the cost of drawing one player.
const RULE_EVALUATION_COST: usize = 10;

/// The passes over each player in one draw: a coin toss, a shuffle, and the count in its order.
const PASSES_PER_PLAYER: usize = 3;

/// Sums for the ratio of two means, part over whole.
#[derive(Clone, Copy, Default)]
struct RatioSums {
    numerator: f64,
    denominator: f64,
    /// The sums of part times part, part times whole, and whole times whole.
    cross_products: [f64; 3],
}

impl RatioSums {
    fn add_sample(&mut self, part: f64, whole: f64) {
        let [parts, mixed, wholes] = self.cross_products;
        let cross_products = [parts + part * part, mixed + part * whole, wholes + whole * whole];
        *self = RatioSums {
            numerator: self.numerator + part,
            denominator: self.denominator + whole,
            cross_products,
        };
    }

    /// Returns the ratio with a 95 % interval by linearisation, widened for events too rare to have
    /// been drawn; `None` if the denominator is 0.
    fn estimate(&self) -> Option<Estimate> {
        let [parts, mixed, wholes] = self.cross_products;
        let value = (self.numerator / self.denominator).min(1.0);
        let error = math::sqrt((parts - 2.0 * value * mixed + value * value * wholes).max(0.0))
            / self.denominator;
        let half = Z_95 * error + Z_95 * Z_95 * wholes / (self.denominator * self.denominator);
        (self.denominator > 0.0).then(|| Estimate {
            value,
            low: (value - half).max(0.0),
            high: (value + half).min(1.0),
        })
    }
}

/// The running sums for the sampled indices of a group, or of a class of equal players.
#[derive(Clone, Copy, Default)]
struct IndexSums {
    absolute_banzhaf: RatioSums,
    swing_share: RatioSums,
    power_to_prevent: RatioSums,
    power_to_initiate: RatioSums,
    n_pivots: f64,
}

impl IndexSums {
    /// Adds one drawn coalition: its chance to carry, and the chance `lost` by leaving it or
    /// `gained` by joining it.
    fn add(&mut self, chance: f64, [lost, gained]: [f64; 2]) {
        self.absolute_banzhaf.add_sample(lost + gained, 1.0);
        self.power_to_prevent.add_sample(lost, chance);
        self.power_to_initiate.add_sample(gained, 1.0 - chance);
    }

    fn indices(&self, shared_by: usize) -> Indices {
        let n = shared_by as f64;
        let each =
            |all: Estimate| Estimate { value: all.value / n, low: all.low / n, high: all.high / n };
        Indices {
            banzhaf_absolute: self.absolute_banzhaf.estimate().expect("something was drawn"),
            banzhaf: self.swing_share.estimate().map(each),
            shapley_shubik: each(wilson_estimate(self.n_pivots, self.absolute_banzhaf.denominator)),
            coleman_prevent: self.power_to_prevent.estimate(),
            coleman_initiate: self.power_to_initiate.estimate(),
        }
    }
}

impl Compound {
    /// Estimates the indices of [`Compound::power`] from `n_draws` random coalitions and as many
    /// orders, at least 1. `None` takes as many draws as fit into a few seconds.
    pub fn sampled(
        &self,
        group_of: &[usize],
        n_draws: Option<u32>,
        stream: &mut Stream,
    ) -> PowerTable {
        let mut classes: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        group_of
            .iter()
            .zip(&self.votes)
            .enumerate()
            .for_each(|(player, key)| classes.entry(key).or_default().push(player));
        let classes: Vec<Vec<usize>> = classes.into_values().collect();
        let mut class_of = vec![0; group_of.len()];
        let mut wholes =
            vec![self.tally_players([]); group_of.iter().max().map_or(0, |last| last + 1)];
        for (class, player) in classes
            .iter()
            .enumerate()
            .flat_map(|(class, all)| all.iter().map(move |one| (class, *one)))
        {
            class_of[player] = class;
            self.update_tally(&mut wholes[group_of[player]], player, true);
        }

        let questions: usize = self.stages.iter().map(|(hurdle, _)| hurdle.n_questions()).sum();
        let tallies = classes.len() + 2 * wholes.len() + group_of.len().ilog2() as usize;
        let n_draws = n_draws.unwrap_or_else(|| {
            default_draw_count(
                PASSES_PER_PLAYER * group_of.len() + RULE_EVALUATION_COST * questions * tallies,
            )
        });

        let [mut equals, mut groups] =
            [classes.len(), wholes.len()].map(|n| vec![IndexSums::default(); n]);
        // The first of equals stands for each of them: the votes of a crowd lie all over the
        // memory.
        let firsts: Vec<usize> = class_of.iter().map(|class| classes[*class][0]).collect();
        let mut act = RatioSums::default();
        let mut order = firsts.clone();

        for _ in 0..n_draws {
            let mut heads = vec![0; classes.len()];
            let mut parts = vec![self.tally_players([]); wholes.len()];
            for &player in firsts.iter().filter(|_| stream.uniform() < 0.5) {
                heads[class_of[player]] += 1;
                self.update_tally(&mut parts[group_of[player]], player, true);
            }
            let mut tally =
                parts.iter().fold(self.tally_players([]), |sum, part| add_tallies(&sum, part));
            let chance = self.win_prob(&tally, PanelDraw::Fair);
            act.add_sample(chance, 1.0);

            let mut by_class = Vec::with_capacity(classes.len());
            let mut by_group = vec![0.0; wholes.len()];
            for ((class, heads), sums) in classes.iter().zip(heads).zip(&mut equals) {
                let turns = [(heads, false, chance), (class.len() - heads, true, 1.0 - chance)]
                    .map(|(n, joins, at_stake)| {
                        if n == 0 || at_stake <= 0.0 {
                            return 0.0;
                        }
                        self.update_tally(&mut tally, class[0], joins);
                        let change = (self.win_prob(&tally, PanelDraw::Fair) - chance).abs();
                        self.update_tally(&mut tally, class[0], !joins);
                        n as f64 * change
                    });
                sums.add(chance, turns.map(|turns| turns / class.len() as f64));
                by_class.push(turns[0] + turns[1]);
                by_group[group_of[class[0]]] += turns[0] + turns[1];
            }

            for ((part, whole), sums) in parts.iter().zip(&wholes).zip(&mut groups) {
                let others = subtract_tallies(&tally, part);
                let without_and_with = [&others, &add_tallies(&others, whole)];
                sums.add(
                    chance,
                    without_and_with
                        .map(|tally| (self.win_prob(tally, PanelDraw::Fair) - chance).abs()),
                );
            }

            let all: f64 = by_group.iter().sum();
            for (sums, own) in
                equals.iter_mut().zip(by_class).chain(groups.iter_mut().zip(by_group))
            {
                sums.swing_share.add_sample(own, all);
            }

            stream.shuffle(&mut order);
            let value = |tally: &[_]| self.win_prob(tally, PanelDraw::Fair);
            let pivot = order[pivotal_place(
                &self.votes,
                self.tally_players([]),
                &value,
                &order,
                stream.uniform(),
            )];
            equals[class_of[pivot]].n_pivots += 1.0;
            groups[group_of[pivot]].n_pivots += 1.0;
        }

        PowerTable {
            method: Method::Sampled { draws: n_draws },
            act: act.estimate().expect("something was drawn"),
            parties: class_of
                .iter()
                .map(|class| equals[*class].indices(classes[*class].len()))
                .collect(),
            groups: groups.iter().map(|sums| sums.indices(1)).collect(),
        }
    }
}
