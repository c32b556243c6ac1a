//! How far the weight cast moves away from a fit, as forecasts within the fitted period show it.
//!
//! All weights of a later decision are multiplied by `level exp(spread e)`, with `e` standard
//! normal. Both numbers are chosen by the scores of forecasts from a rolling origin: each knows the
//! level of the decisions before its origin, and has the fit's shape.

use crate::scores::Sample;
use folkmoot_base::math;
use serde::Serialize;

/// The number of parts, each with its own spread, into which the forecast horizon is divided. The
/// horizon is half as long as the fitted period.
const PARTS: usize = 4;

/// The spreads that are tried.
const SPREADS: [f64; 16] =
    [0.0, 0.025, 0.05, 0.075, 0.1, 0.15, 0.2, 0.25, 0.3, 0.4, 0.5, 0.6, 0.8, 1.0, 1.25, 1.5];

/// The most origins of rolling forecasts. They are evenly spaced over the last three quarters of
/// the fitted period.
const ORIGINS: usize = 40;

/// The half-lives, as fractions of the fitted period, of the exponentially weighted means that are
/// averaged into the recent level.
const HALF_LIVES: [f64; 4] = [f64::INFINITY, 1.0 / 4.0, 1.0 / 8.0, 1.0 / 16.0];

/// The standard errors by which the recent level must forecast better than the plain mean to be
/// used.
const MIN_STANDARD_ERRORS: f64 = 2.0;

/// How the weight cast on later decisions differs from that of the fitted scenario.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Drift {
    /// The median factor on all weights: 1, unless recent decisions forecast significantly better
    /// than all.
    pub level: f64,
    /// The standard deviation of the factor's logarithm, in each quarter of the later decisions. It
    /// never falls.
    pub spread: [f64; PARTS],
}

impl Drift {
    /// Returns the spread for the later decision at index `ahead`, counted from the end of the
    /// `n_fitted` fitted decisions.
    pub(crate) fn spread_at(&self, ahead: usize, n_fitted: usize) -> f64 {
        self.spread[part(ahead, n_fitted)]
    }
}

fn part(ahead: usize, n_fitted: usize) -> usize {
    (ahead * PARTS / n_fitted.div_ceil(2)).min(PARTS - 1)
}

/// Returns a low-discrepancy sequence of standard normal values: any stretch of it is evenly
/// spread.
pub(crate) fn normal_scores() -> impl Iterator<Item = f64> {
    let golden = (math::sqrt(5.0) - 1.0) / 2.0;
    (1..=u32::MAX).map(move |at| math::normal_quantile((f64::from(at) * golden).fract()))
}

/// Fits the drift to `cast`, the weight cast on each fitted decision in order. `simulated` is the
/// weight cast on proposals of the fitted scenario.
pub(crate) fn fit_drift(cast: &[f64], simulated: &[f64]) -> Drift {
    let mean = cast.iter().sum::<f64>() / cast.len() as f64;
    let scores: Vec<_> = normal_scores().take(simulated.len()).collect();
    let shapes = SPREADS.map(|spread| {
        Sample::new(
            simulated.iter().zip(&scores).map(|(weight, e)| weight / mean * math::exp(spread * e)),
        )
    });
    let [steady, recent] =
        [&HALF_LIVES[..1], &HALF_LIVES].map(|half_lives| Trial::new(cast, half_lives, &shapes));
    if recent.beats(&steady) {
        Drift { level: recent.last_level / mean, spread: recent.spread }
    } else {
        Drift { level: 1.0, spread: steady.spread }
    }
}

/// Returns for each decision the mean weight cast up to it, in which older decisions count for
/// less.
fn levels(cast: &[f64], half_lives: &[f64]) -> Vec<f64> {
    let mut levels = vec![0.0; cast.len()];
    for half_life in half_lives {
        let decay = math::pow(0.5, 1.0 / (half_life * cast.len() as f64));
        let mut sum = 0.0;
        let mut count = 0.0;
        for (level, weight) in levels.iter_mut().zip(cast) {
            (sum, count) = (sum * decay + weight, count * decay + 1.0);
            *level += sum / count / half_lives.len() as f64;
        }
    }
    levels
}

/// Returns the origin and the target of each forecast within `n` fitted decisions. It knows the
/// decisions before its origin.
fn forecasts(n: usize) -> impl Iterator<Item = [usize; 2]> {
    let origins = n / 4..n;
    let step = origins.len().div_ceil(ORIGINS);
    origins.step_by(step).flat_map(move |origin| {
        (origin..n.min(origin + n.div_ceil(2))).map(move |target| [origin, target])
    })
}

/// The scores and best spreads of one estimator of the level, from rolling forecasts within the
/// fitted period.
struct Trial {
    last_level: f64,
    spread: [f64; PARTS],
    /// For each decision that was forecast, the sum of the scores at the best spreads.
    scores: Vec<f64>,
}

impl Trial {
    fn new(cast: &[f64], half_lives: &[f64], shapes: &[Sample; SPREADS.len()]) -> Trial {
        let n = cast.len();
        let levels = levels(cast, half_lives);
        let crps = |shape: &Sample, [origin, target]: [usize; 2]| match levels[origin - 1] {
            level if level > 0.0 => level * shape.crps(cast[target] / level),
            _ => cast[target],
        };

        let mut sums = [[0.0; SPREADS.len()]; PARTS];
        for [origin, target] in forecasts(n) {
            let of_part = sums[part(target - origin, n)].iter_mut();
            of_part.zip(shapes).for_each(|(sum, shape)| *sum += crps(shape, [origin, target]));
        }
        let best = sums.map(|sums| {
            (0..SPREADS.len()).min_by(|one, other| sums[*one].total_cmp(&sums[*other])).unwrap_or(0)
        });

        let mut scores = vec![0.0; n - n / 4];
        for [origin, target] in forecasts(n) {
            scores[target - n / 4] +=
                crps(&shapes[best[part(target - origin, n)]], [origin, target]);
        }

        let spread = std::array::from_fn(|at| {
            best[..=at].iter().map(|best| SPREADS[*best]).fold(0.0, f64::max)
        });
        Trial { last_level: levels[n - 1], spread, scores }
    }

    fn beats(&self, other: &Trial) -> bool {
        let gains: Vec<_> =
            other.scores.iter().zip(&self.scores).map(|(other, own)| other - own).collect();
        let total = gains.iter().sum::<f64>();
        let n = gains.len() as f64;
        let squares: f64 = gains.iter().map(|gain| (gain - total / n) * (gain - total / n)).sum();
        total > MIN_STANDARD_ERRORS * math::sqrt(squares)
    }
}
