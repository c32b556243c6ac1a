//! Resampling and permutation, to estimate sampling error.
//!
//! Each draw has an address of its own, so that any number of threads makes the same draws.

use super::{ALPHA_LEVEL, Cell, Luck, Z_95};
use crate::math;
use crate::random::{Key, Purpose, Stream};
use crate::sort::sort_numbers;
use crate::stats::{Crossing, mean, quantile, sd, student_quantile};

/// Resamples of an estimate, and shuffles for a floor.
const RESAMPLE_COUNT: u64 = 1000;

/// Computes statistics on many bootstrap resamples of `n` rows; `of` receives how often each row is
/// drawn. Returns the values by statistic, omitting missing ones.
pub(crate) fn resampled(
    n: usize,
    crossing: &Crossing,
    luck: Luck,
    of: impl Fn(&[f64]) -> Vec<Option<f64>> + Sync,
) -> Vec<Vec<f64>> {
    draw_statistics(luck, "rows", |dice| of(&crossing.weights(n, dice)))
}

/// Computes statistics on many permutations of `n` rows; `of` receives the rows in random order.
pub(crate) fn shuffled(
    n: usize,
    crossing: &Crossing,
    luck: Luck,
    of: impl Fn(&[usize]) -> Vec<Option<f64>> + Sync,
) -> Vec<Vec<f64>> {
    draw_statistics(luck, "order", |dice| of(&crossing.order(n, dice)))
}

/// Returns each input's noise floor, found by flipping the signs of differences at random. In 19 of
/// 20 studies, all inert inputs stay below their floors.
///
/// * `differences`: by input and pair of rows that differ in it, those of their replicates under
///   the same random numbers.
/// * `size`: what the mean difference of a pair adds to the measure.
/// * returns: `None` for an input without a pair of two replicates: a single difference is as large
///   with either sign.
///
/// # Source
/// Fisher, "The Design of Experiments" (1935), section 21: runs that an input does not influence
/// are as likely to lie the other way round.
pub(crate) fn by_signs(
    differences: &[Vec<Vec<f64>>],
    luck: Luck,
    size: impl Fn(f64) -> f64 + Sync,
) -> Vec<Option<f64>> {
    let of = |pairs: &Vec<Vec<f64>>, dice: &mut Stream| {
        pairs.iter().any(|pair| pair.len() > 1).then(|| {
            let mean = |pair: &Vec<f64>| {
                let sum: f64 = pair
                    .iter()
                    .map(|difference| if dice.uniform() < 0.5 { -difference } else { *difference })
                    .sum();
                size(sum / pair.len() as f64)
            };
            pairs.iter().filter(|pair| !pair.is_empty()).map(mean).sum::<f64>()
                / pairs.iter().filter(|pair| !pair.is_empty()).count() as f64
        })
    };

    floors(
        &draw_statistics(luck, "signs", |dice| {
            differences.iter().map(|pairs| of(pairs, dice)).collect()
        }),
        1.0 - ALPHA_LEVEL,
    )
}

/// Differences of the replicates that have a value in both rows, second less first.
pub(crate) fn differences(from: &Cell, to: &Cell) -> Vec<f64> {
    from.iter().zip(to).filter_map(|(from, to)| Some((*to)? - (*from)?)).collect()
}

/// Evaluates `of` on many draws, each with its own random stream, and returns the values by
/// statistic.
fn draw_statistics(
    luck: Luck,
    what: &str,
    of: impl Fn(&mut Stream) -> Vec<Option<f64>> + Sync,
) -> Vec<Vec<f64>> {
    let draw = |draw: u64| {
        of(&mut luck.dice.stream(Purpose::Resample, luck.subject, Key::of(what).nth(draw), 0))
    };
    let draws: Vec<Vec<Option<f64>>> = crate::parallel::map(RESAMPLE_COUNT, draw);
    (0..draws[0].len())
        .map(|statistic| draws.iter().filter_map(|draw| draw[statistic]).collect())
        .collect()
}

/// The least number of resamples with a value that an interval is made of.
const MIN_VALID_RESAMPLES: usize = 100;

/// Returns the 95 % percentile interval from resamples of `n` rows, two or more, widened for small
/// `n` as Student's interval is.
///
/// # Source
/// Hesterberg, "What Teachers Should Know About the Bootstrap" (2015), the expanded percentile
/// interval.
pub(crate) fn middle(mut values: Vec<f64>, n: usize) -> Option<(f64, f64)> {
    let freedom = n as f64 - 1.0;
    let tail = math::normal_cdf(-student_quantile(0.95, freedom) * math::sqrt(n as f64 / freedom));
    sort_numbers(&mut values);
    (values.len() >= MIN_VALID_RESAMPLES)
        .then(|| quantile(&values, tail).zip(quantile(&values, 1.0 - tail)))
        .flatten()
}

/// 1.96 standard deviations of resamples on either side of an estimate, within bounds.
pub(crate) fn around(estimate: f64, values: &[f64], bounds: (f64, f64)) -> Option<(f64, f64)> {
    let half = Z_95 * sd(values).filter(|_| values.len() >= MIN_VALID_RESAMPLES)?;
    Some(((estimate - half).max(bounds.0), (estimate + half).min(bounds.1)))
}

/// Returns a floor for each statistic, such that all stay below their floors together with
/// probability `level`; `None` for a statistic with too few values.
///
/// # Source
/// Westfall and Young, "Resampling-Based Multiple Testing" (1993): the largest of them, each in
/// units of its own spread.
pub(crate) fn floors(shuffles: &[Vec<f64>], level: f64) -> Vec<Option<f64>> {
    let scale = |values: &Vec<f64>| {
        mean(values).zip(sd(values).filter(|_| values.len() >= MIN_VALID_RESAMPLES))
    };
    let scales: Vec<Option<(f64, f64)>> = shuffles.iter().map(scale).collect();
    let mut largest: Vec<f64> = Vec::new();
    for (values, (mean, sd)) in
        shuffles.iter().zip(&scales).filter_map(|(values, scale)| Some((values, (*scale)?)))
    {
        largest.resize(values.len().max(largest.len()), 0.0);
        let far = values.iter().map(|value| if sd > 0.0 { (value - mean) / sd } else { 0.0 });
        largest.iter_mut().zip(far).for_each(|(largest, far)| *largest = largest.max(far));
    }
    sort_numbers(&mut largest);
    let far = quantile(&largest, level);
    scales
        .into_iter()
        .map(|scale| scale.zip(far).map(|((mean, sd), far)| mean + far * sd))
        .collect()
}

/// The weighted mean of the values that are there; `None` if their weights are all 0.
pub(crate) fn weighted(values: &[Option<f64>], weights: &[f64]) -> Option<f64> {
    let there =
        || values.iter().zip(weights).filter_map(|(value, weight)| Some(((*value)?, *weight)));
    let weight: f64 = there().map(|(_, weight)| weight).sum();
    (weight > 0.0).then(|| there().map(|(value, weight)| value * weight).sum::<f64>() / weight)
}

/// Returns weights under which each of `n` rows counts once.
pub(crate) fn once(n: usize) -> Vec<f64> {
    vec![1.0; n]
}
