//! A shallow classification tree for scenario discovery, with each split tested for significance.
//!
//! # Source
//! Breiman, Friedman, Olshen and Stone, "Classification and Regression Trees" (1984), with Gini
//! impurity. Instead of pruning, a split must beat the best split of permuted points, as in
//! Hothorn, Hornik and Zeileis (2006).

use super::bounds::{Bounds, Limit};
use super::cases::{CaseCount, Cases, InputValues};
use super::permutation_tests::share;
use super::sorted_inputs::SortedInputs;
use crate::random::{Key, RandomSource};
use crate::sort::StableSort;
use std::ops::Add;

/// A node of a tree.
#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    /// The points, runs and cases in this node.
    pub tally: CaseCount,
    /// The split of this node; `None` for a leaf.
    pub parting: Option<Box<Split>>,
}

/// The split of a tree's node into two branches, by one input.
#[derive(Clone, Debug, PartialEq)]
pub struct Split {
    /// The index of the input that is split on.
    pub input: usize,
    /// The limit on the input in each branch.
    pub limits: [Limit; 2],
    /// The child node of each branch.
    pub ways: [Node; 2],
    /// The probability of so good a split if nothing depended on the inputs.
    pub p: f64,
}

/// The number of permutations in the test of a split.
const N_PERMUTATIONS: u64 = 199;

/// The settings for growing a classification tree.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Growth {
    /// The greatest number of splits from the root to a leaf.
    pub depth: usize,
    /// No leaf holds a smaller share of all runs.
    pub least: f64,
    /// The significance level of each split's test.
    pub level: f64,
    /// The seed of the permutations.
    pub seed: u64,
}

/// Grows a tree over all points.
pub fn tree(cases: &Cases, growth: Growth) -> Node {
    let order = SortedInputs::new(cases);
    let min_leaf_runs = growth.least * cases.tally(|_| true).runs as f64;
    let grower = TreeBuilder { cases, sorted_inputs: &order, min_leaf_runs, options: growth };
    grower.grow_node(&vec![true; cases.len()], growth.depth, Key::of("tree"))
}

struct TreeBuilder<'c> {
    cases: &'c Cases,
    sorted_inputs: &'c SortedInputs,
    min_leaf_runs: f64,
    options: Growth,
}

/// A possible split, and by how much it reduces the Gini impurity.
struct CandidateSplit {
    input_index: usize,
    branch_limits: [Limit; 2],
    gini_gain: f64,
}

impl TreeBuilder<'_> {
    fn grow_node(&self, here: &[bool], depth: usize, place: Key) -> Node {
        let tally = self.cases.tally(|point| here[point]);
        let mixed = tally.hits > 0 && tally.hits < tally.runs;
        let cut = if depth > 0 && mixed { self.best_split(self.cases, here) } else { None };
        let Some(cut) = cut else { return Node { tally, parting: None } };

        let p = self.permutation_p_value(here, &cut, place);
        if p > self.options.level {
            return Node { tally, parting: None };
        }

        let way = |which: usize| {
            let bounds =
                Bounds::free(self.cases).with(cut.input_index, cut.branch_limits[which].clone());
            let there: Vec<bool> = (0..here.len())
                .map(|point| here[point] && bounds.hold(self.cases, point))
                .collect();
            self.grow_node(&there, depth - 1, place.nth(which as u64))
        };
        let ways = [way(0), way(1)];
        Node {
            tally,
            parting: Some(Box::new(Split {
                input: cut.input_index,
                limits: cut.branch_limits,
                ways,
                p,
            })),
        }
    }

    /// Returns the split that most reduces the Gini impurity. A tie goes to the first input.
    fn best_split(&self, cases: &Cases, here: &[bool]) -> Option<CandidateSplit> {
        let cuts = (0..cases.inputs.len()).filter_map(|input| match &cases.inputs[input].values {
            InputValues::Numbers(_) => self.best_numeric_split(cases, here, input),
            InputValues::Classes { n, of } => self.class_cut(cases, here, input, *n, of),
        });
        cuts.reduce(|best, next| if next.gini_gain > best.gini_gain { next } else { best })
    }

    fn best_numeric_split(
        &self,
        cases: &Cases,
        here: &[bool],
        input_index: usize,
    ) -> Option<CandidateSplit> {
        let groups = self.sorted_inputs.groups(cases, input_index, |point| here[point]);
        let parts: Vec<CaseCount> = groups.iter().map(|group| group.tally).collect();
        let (after, gini_gain) = self.best_gini_split(&parts)?;
        let cut = (groups[after].value + groups[after + 1].value) / 2.0;
        let below =
            Bounds::free(cases).with(input_index, Limit::between(None, Some(cut))).rounded(cases);
        let cut = below.0[input_index].endpoints().1;
        Some(CandidateSplit {
            input_index,
            branch_limits: [Limit::between(None, cut), Limit::between(cut, None)],
            gini_gain,
        })
    }

    /// Returns the best split of an input of classes. With two outcomes, it is among the cuts of
    /// the classes in order of density (Breiman).
    fn class_cut(
        &self,
        cases: &Cases,
        here: &[bool],
        input_index: usize,
        n: usize,
        of: &[usize],
    ) -> Option<CandidateSplit> {
        let tallies: Vec<CaseCount> =
            (0..n).map(|class| cases.tally(|point| here[point] && of[point] == class)).collect();
        let mut there: Vec<usize> = (0..n).filter(|&class| tallies[class].runs > 0).collect();
        there.stable_sort_by(|&a, &b| {
            tallies[a].density_or_zero().total_cmp(&tallies[b].density_or_zero()).then(a.cmp(&b))
        });
        let (after, gini_gain) = self.best_gini_split(
            &there.iter().map(|&class| tallies[class]).collect::<Vec<CaseCount>>(),
        )?;
        // A class that is not there goes with those that are rarer.
        let high: Vec<bool> = (0..n).map(|class| there[after + 1..].contains(&class)).collect();
        let low = high.iter().map(|high| !high).collect();
        Some(CandidateSplit {
            input_index,
            branch_limits: [Limit::Among(low), Limit::Among(high)],
            gini_gain,
        })
    }

    /// Returns the index of the part after which a cut reduces the Gini impurity most, and that
    /// reduction, in runs.
    fn best_gini_split(&self, parts: &[CaseCount]) -> Option<(usize, f64)> {
        let impurity = |runs: u64, hits: u64| {
            let share = hits as f64 / runs.max(1) as f64;
            2.0 * runs as f64 * share * (1.0 - share)
        };
        let all = parts.iter().copied().fold(CaseCount::default(), CaseCount::add);
        let mut below = CaseCount::default();
        let mut best = None;
        for (at, part) in parts.iter().enumerate().take(parts.len().saturating_sub(1)) {
            below = below + *part;
            if (below.runs.min(all.runs - below.runs) as f64) < self.min_leaf_runs {
                continue;
            }
            let above = impurity(all.runs - below.runs, all.hits - below.hits);
            let gain = impurity(all.runs, all.hits) - impurity(below.runs, below.hits) - above;
            if best.is_none_or(|(_, most)| gain > most) && gain > 1e-9 {
                best = Some((at, gain));
            }
        }
        best
    }

    fn permutation_p_value(&self, here: &[bool], cut: &CandidateSplit, place: Key) -> f64 {
        let among: Vec<usize> = (0..here.len()).filter(|&point| here[point]).collect();
        let random = RandomSource::new(self.options.seed, place.0);
        share(N_PERMUTATIONS, |shuffle| {
            let shuffled = self
                .cases
                .shuffled(&among, &self.cases.permutation(&among, &random, "parting", shuffle));
            self.best_split(&shuffled, here)
                .is_some_and(|best| best.gini_gain >= cut.gini_gain - 1e-9)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::Input;
    use super::super::cases::tests::planted;
    use super::*;
    use crate::stats::Crossing;

    const GROWTH: Growth = Growth { depth: 3, least: 0.05, level: 0.05, seed: 1 };

    #[test]
    fn a_tree_parts_where_the_planted_box_ends() {
        let found =
            tree(&planted(600, |a, b| if a < 0.4 && b > 0.5 { 0.95 } else { 0.05 }), GROWTH);
        let first = found.parting.as_ref().expect("the ways part");
        let inner = first.ways.iter().find_map(|way| way.parting.as_ref()).expect("and part again");
        let mut cuts: Vec<(usize, f64)> = [first, inner]
            .map(|parting| (parting.input, parting.limits[0].endpoints().1.expect("a number")))
            .to_vec();
        cuts.sort_by_key(|cut| cut.0);
        assert!(cuts[0].0 == 0 && (cuts[0].1 - 0.4).abs() < 0.06, "{cuts:?}");
        assert!(cuts[1].0 == 1 && (cuts[1].1 - 0.5).abs() < 0.06, "{cuts:?}");
        assert_eq!(found.tally.runs, first.ways.iter().map(|way| way.tally.runs).sum::<u64>());
    }

    #[test]
    fn classes_part_by_density_and_noise_not_at_all() {
        let of: Vec<usize> = (0..200).map(|point| point % 4).collect();
        let hits = of
            .iter()
            .enumerate()
            .map(|(point, class)| u64::from(class % 2 == 1 && point % 9 > 0))
            .collect();
        let rule = Input {
            name: "rule".to_owned(),
            values: InputValues::Classes { n: 4, of },
            shown: 1.0,
        };
        let cases =
            Cases { inputs: vec![rule], runs: vec![1; 200], hits, crossing: Crossing::default() };
        let found = tree(&cases, GROWTH);
        let parting = found.parting.expect("the rule decides");
        assert_eq!(parting.limits[1], Limit::Among(vec![false, true, false, true]));
        assert!(tree(&planted(300, |_, _| 0.4), GROWTH).parting.is_none());
        assert!(tree(&planted(100, |_, _| 2.0), GROWTH).parting.is_none());
    }

    #[test]
    fn no_leaf_is_smaller_than_asked_for_and_no_tree_deeper() {
        let found =
            tree(&planted(600, |a, b| (a + b) / 2.0), Growth { depth: 2, least: 0.2, ..GROWTH });
        fn leaves(node: &Node) -> Vec<u64> {
            node.parting
                .as_ref()
                .map_or_else(|| vec![node.tally.runs], |p| p.ways.iter().flat_map(leaves).collect())
        }
        let leaves = leaves(&found);
        assert!(leaves.len() <= 4 && leaves.iter().all(|runs| *runs >= 120), "{leaves:?}");
    }
}
