//! The data for scenario discovery: points with their inputs and counts of runs and cases.

use crate::random::{Key, Purpose, RandomSource};
use crate::stats::Crossing;
use std::ops::Add;

/// The values of an input, one per point.
#[derive(Clone, Debug, PartialEq)]
pub enum InputValues {
    /// Numbers that can be cut off at an end; all finite.
    Numbers(Vec<f64>),
    /// Classes without an order, numbered from 0 to `n - 1`.
    Classes {
        /// The number of classes.
        n: usize,
        /// The class of each point.
        of: Vec<usize>,
    },
}

/// One input of an experiment, with its value at each design point.
#[derive(Clone, Debug, PartialEq)]
pub struct Input {
    /// The input's name.
    pub name: String,
    /// The input's value at each point.
    pub values: InputValues,
    /// The factor by which the input's numbers are multiplied for display, such as 100 for
    /// percentages. Limits are rounded on that scale. 0 keeps limits half way between two values,
    /// for inputs of few levels.
    pub shown: f64,
}

/// The design points to search, each with its inputs, its runs and its cases of interest.
#[derive(Clone, Debug, PartialEq)]
pub struct Cases {
    /// The inputs, each with one value per point.
    pub inputs: Vec<Input>,
    /// Runs of each point, at least 1.
    pub runs: Vec<u64>,
    /// The number of each point's runs that are cases of interest.
    pub hits: Vec<u64>,
    /// Which points share their random numbers.
    pub crossing: Crossing,
}

/// The totals of points, runs and cases of interest in a set of points.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CaseCount {
    /// The number of points.
    pub points: usize,
    /// The number of runs at these points.
    pub runs: u64,
    /// The number of runs that are cases of interest.
    pub hits: u64,
}

impl Add for CaseCount {
    type Output = CaseCount;

    fn add(self, other: CaseCount) -> CaseCount {
        CaseCount {
            points: self.points + other.points,
            runs: self.runs + other.runs,
            hits: self.hits + other.hits,
        }
    }
}

impl CaseCount {
    /// The share of runs that are cases; `None` without runs.
    pub fn density(self) -> Option<f64> {
        (self.runs > 0).then(|| self.hits as f64 / self.runs as f64)
    }

    /// Returns the share of runs that are cases; 0 without runs.
    pub(super) fn density_or_zero(self) -> f64 {
        self.density().unwrap_or(0.0)
    }
}

impl Cases {
    /// Returns the number of points.
    pub fn len(&self) -> usize {
        self.runs.len()
    }

    /// Returns whether there are no points.
    pub fn is_empty(&self) -> bool {
        self.runs.is_empty()
    }

    /// Counts the points that `wanted` selects, with their runs and cases.
    pub fn tally(&self, wanted: impl Fn(usize) -> bool) -> CaseCount {
        (0..self.len())
            .filter(|&point| wanted(point))
            .map(|point| self.count(point))
            .fold(CaseCount::default(), CaseCount::add)
    }

    /// Returns the runs and cases of a single point.
    pub(super) fn count(&self, point: usize) -> CaseCount {
        CaseCount { points: 1, runs: self.runs[point], hits: self.hits[point] }
    }

    /// Returns a random permutation of the indices into `among`. Points that share their random
    /// numbers stay together.
    pub(super) fn permutation(
        &self,
        among: &[usize],
        random: &RandomSource,
        what: &str,
        number: u64,
    ) -> Vec<usize> {
        let crossing = self.crossing.among(among);
        if crossing.is_crossed() {
            crossing.order(
                among.len(),
                &mut random.stream(Purpose::Resample, Key::of(what).nth(number), Key::NONE, 0),
            )
        } else {
            order_of(among.len(), random, what, number)
        }
    }

    /// Returns a copy with the outcomes permuted: the `n`-th point of `among` gets the runs and
    /// cases of the `order[n]`-th.
    pub(super) fn shuffled(&self, among: &[usize], order: &[usize]) -> Cases {
        let mut shuffled = self.clone();
        for (to, from) in among.iter().zip(order) {
            shuffled.runs[*to] = self.runs[among[*from]];
            shuffled.hits[*to] = self.hits[among[*from]];
        }
        shuffled
    }
}

/// Returns a random permutation of `0..n`, addressed by `what` and `number`.
pub(crate) fn order_of(n: usize, random: &RandomSource, what: &str, number: u64) -> Vec<usize> {
    let mut keys = vec![0.0; n];
    random.fill(Purpose::Resample, Key::of(what).nth(number), Key::NONE, &mut keys);
    argsort(&keys)
}

/// The indices of `keys` in ascending order of their values; ties keep their order.
pub(super) fn argsort(keys: &[f64]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..keys.len()).collect();
    order.sort_by(|&a, &b| keys[a].total_cmp(&keys[b]).then(a.cmp(&b)));
    order
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    /// Points with two uniform inputs and one that means nothing, one run each; a case with this
    /// probability.
    pub(crate) fn planted(n: usize, chance: impl Fn(f64, f64) -> f64) -> Cases {
        let random = RandomSource::new(3, 0);
        let column = |name: &str| -> Vec<f64> {
            let mut numbers = vec![0.0; n];
            random.fill(Purpose::Design, Key::of(name), Key::NONE, &mut numbers);
            numbers
        };

        let a = column("a");
        let b = column("b");
        let noise = column("noise");
        let luck = column("luck");
        let hits =
            (0..n).map(|point| u64::from(luck[point] < chance(a[point], b[point]))).collect();

        let input = |(name, numbers)| Input {
            name: String::from(name),
            values: InputValues::Numbers(numbers),
            shown: 1.0,
        };
        Cases {
            inputs: [("a", a), ("b", b), ("noise", noise)].map(input).into(),
            runs: vec![1; n],
            hits,
            crossing: Crossing::default(),
        }
    }
}
