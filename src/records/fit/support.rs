//! Fits support by maximum likelihood: an ordered probit with a random effect per proposal.
//!
//! A proposal has the support `x = mean + spread f`, with `f` standard normal. A ballot on it is
//! yes with probability `Φ(x - band)`, no with probability `Φ(-x - band)`, and otherwise an
//! abstention.

use folkmoot_base::math;
use serde::Serialize;
use std::collections::BTreeMap;

/// The likelihood is integrated over `x` from `-STEP * HALF_WIDTH` to `STEP * HALF_WIDTH`.
const STEP: f64 = 0.04;
const HALF_WIDTH: i32 = 400;

/// The bounds of the mean and of the spread. Beyond them all ballots of a proposal are alike.
const BOUNDS: [[f64; 2]; 2] = [[-5.0, 5.0], [STEP, 3.0]];
const MAX_BAND: f64 = 3.0;

/// How voters answer, in standard deviations of their disagreement on one proposal.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Support {
    /// The mean support of proposals.
    pub mean: f64,
    /// The standard deviation of support between proposals.
    pub spread: f64,
    /// Half the width of the range in which a voter abstains; 0 if nobody did.
    pub band: f64,
}

impl Support {
    /// Returns the name of each parameter, and whether its estimate is at a bound of the search.
    /// The lower bounds of spread and band do not count.
    pub(crate) fn bounds_reached(&self) -> [(&'static str, bool); 3] {
        let is_near = |value: f64, bound: f64| value.abs() > bound - 0.01;
        [
            ("the mean support", is_near(self.mean, BOUNDS[0][1])),
            ("the spread of support", is_near(self.spread, BOUNDS[1][1])),
            ("the range of abstention", is_near(self.band, MAX_BAND)),
        ]
    }
}

fn grid() -> impl Iterator<Item = f64> + Clone {
    (-HALF_WIDTH..=HALF_WIDTH).map(|step| f64::from(step) * STEP)
}

/// Estimates the support from the numbers of ballots for yes, no and abstain on each proposal.
pub(crate) fn fit_support(heads: impl Iterator<Item = [u32; 3]>) -> Support {
    let mut tallies: BTreeMap<[u32; 3], f64> = BTreeMap::new();
    heads
        .filter(|heads| *heads != [0; 3])
        .for_each(|heads| *tallies.entry(heads).or_default() += 1.0);
    let mut best = fit_with_band(&tallies, 0.0);
    let mut step = 0.5;
    while step > 0.003 && tallies.keys().any(|[_, _, abstain]| *abstain > 0) {
        let bands = [best.0.band + step, best.0.band - step]
            .into_iter()
            .filter(|band| (0.0..=MAX_BAND).contains(band));
        match bands
            .map(|band| fit_with_band(&tallies, band))
            .find(|(_, likelihood)| *likelihood > best.1)
        {
            Some(better) => best = better,
            None => step /= 2.0,
        }
    }
    best.0
}

/// Returns the best mean and spread for a band, by compass search, with their log likelihood.
fn fit_with_band(tallies: &BTreeMap<[u32; 3], f64>, band: f64) -> (Support, f64) {
    let log_chances: Vec<_> = grid()
        .map(|x| {
            let yes = math::normal_cdf(x - band);
            let no = math::normal_cdf(-x - band);
            [yes, no, math::normal_cdf(band - x.abs()) - yes.min(no)]
                .map(|chance| math::ln(chance.max(1e-300)))
        })
        .collect();

    // For each tally: its frequency, its greatest log likelihood, and its likelihood at each `x`
    // relative to that.
    let curves: Vec<_> = tallies
        .iter()
        .map(|(heads, frequency)| {
            let logs: Vec<_> = log_chances
                .iter()
                .map(|logs| (0..3).map(|at| f64::from(heads[at]) * logs[at]).sum::<f64>())
                .collect();
            let peak = logs.iter().copied().fold(f64::MIN, f64::max);
            (*frequency, peak, logs.iter().map(|log| math::exp(log - peak)).collect::<Vec<_>>())
        })
        .collect();

    let log_likelihood = |[mean, spread]: [f64; 2]| {
        let prior: Vec<_> = grid().map(|x| math::normal_pdf((x - mean) / spread)).collect();
        let total: f64 = prior.iter().sum();
        let marginal = |curve: &[f64]| {
            curve.iter().zip(&prior).map(|(likelihood, prior)| likelihood * prior).sum::<f64>()
                / total
        };
        curves
            .iter()
            .map(|(frequency, peak, curve)| {
                frequency * (peak + math::ln(marginal(curve).max(1e-300)))
            })
            .sum::<f64>()
    };

    let mut best = ([0.0_f64, 1.0], log_likelihood([0.0, 1.0]));
    let mut step = 0.5;
    while step > 0.001 {
        let moves = [[step, 0.0], [-step, 0.0], [0.0, step], [0.0, -step]];
        let points = moves
            .map(|by| [0, 1].map(|at| (best.0[at] + by[at]).clamp(BOUNDS[at][0], BOUNDS[at][1])));
        match points
            .into_iter()
            .map(|point| (point, log_likelihood(point)))
            .find(|(_, likelihood)| *likelihood > best.1)
        {
            Some(better) => best = better,
            None => step /= 2.0,
        }
    }
    (Support { mean: best.0[0], spread: best.0[1], band }, best.1)
}
