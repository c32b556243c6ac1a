//! Morris screening: the elementary effects of each input, by trajectory.

use super::resample::{by_signs, differences, middle, once, resampled, weighted};
use super::{Cell, Estimate, How, Luck, Measure, WALKS};
use crate::math;
use crate::stats::{Crossing, mean};

/// Estimates the mean, mean magnitude and spread of the elementary effects of each of `k` inputs.
///
/// * `samples`: walks of `k + 1` rows in the unit cube; each step moves one input.
/// * `outcomes`: the values at each row. A step with a row without values is left out.
/// * returns: per input [`Measure::MuStar`], [`Measure::Mu`] and [`Measure::Sigma`], in units of
///   the outcome over the whole range of the input, with bootstrap intervals over walks; and a
///   [`Measure::Floor`] of the first from the random numbers alone, where there are several
///   replicates. An input whose steps all lack values is left out.
///
/// # Source
/// Morris, "Factorial sampling plans for preliminary computational experiments" (1991); mu* by
/// Campolongo, Cariboni and Saltelli, "An effective screening design for sensitivity analysis of
/// large models" (2007). The floor is ours.
///
/// # Panics
/// When rows are no whole walks: a bug of the caller.
pub fn morris(samples: &[Vec<f64>], outcomes: &[Cell], luck: Luck) -> Vec<Estimate> {
    let k = samples.first().map_or(0, Vec::len);
    assert!(
        samples.len() == outcomes.len() && samples.len().is_multiple_of(k + 1),
        "walks have a row more than inputs"
    );

    let walks: Vec<Vec<Vec<f64>>> = samples
        .chunks(k + 1)
        .zip(outcomes.chunks(k + 1))
        .map(|(samples, outcomes)| walk_effects(samples, outcomes))
        .collect();
    // By input and walk: its effect in each replicate under the same random numbers.
    let effects: Vec<Vec<Vec<f64>>> =
        (0..k).map(|input| walks.iter().map(|walk| walk[input].clone()).collect()).collect();
    let values: Vec<Vec<Option<f64>>> =
        effects.iter().map(|effects| effects.iter().map(|effect| mean(effect)).collect()).collect();

    let floors = by_signs(&effects, luck, f64::abs);
    let n = walks.len();
    let all = |weights: &[f64]| {
        values
            .iter()
            .flat_map(|values| effect_statistics(values, weights))
            .collect::<Vec<Option<f64>>>()
    };
    let mut spread = resampled(n, &Crossing::default(), luck, all).into_iter();

    let mut found = Vec::new();
    for (input, values) in values.iter().enumerate() {
        let whole = effect_statistics(values, &once(n));
        let intervals = whole.map(|_| spread.next().and_then(|spread| middle(spread, n)));
        let there @ 1.. = values.iter().flatten().count() else { continue };
        for ((measure, value), interval) in
            [Measure::MuStar, Measure::Mu, Measure::Sigma].into_iter().zip(whole).zip(intervals)
        {
            let interval = interval.filter(|_| there >= WALKS);
            let estimate = |value| Estimate {
                input: Some(input),
                measure,
                value,
                interval,
                how: How::Bootstrap,
                n: there,
            };
            found.extend(value.map(estimate));
        }

        let floor = |value| Estimate {
            input: Some(input),
            measure: Measure::Floor,
            value,
            interval: None,
            how: How::Pairs,
            n: there,
        };
        found.extend(floors[input].map(floor));
    }
    found
}

/// The effects of each input in one walk, by replicate: change of the outcome over that of the
/// input, which goes from 0 to 1.
fn walk_effects(samples: &[Vec<f64>], outcomes: &[Cell]) -> Vec<Vec<f64>> {
    let mut effects = vec![Vec::new(); samples[0].len()];
    for ([from, to], [before, after]) in samples.array_windows().zip(outcomes.array_windows()) {
        let moved = |input: &usize| (to[*input] - from[*input]).abs();
        let input = (0..effects.len())
            .max_by(|a, b| moved(a).total_cmp(&moved(b)))
            .expect("a step moves an input");
        let step = to[input] - from[input];
        effects[input] =
            differences(before, after).into_iter().map(|difference| difference / step).collect();
    }
    effects
}

/// Returns the weighted mean magnitude, mean and standard deviation of the effects.
fn effect_statistics(values: &[Option<f64>], weights: &[f64]) -> [Option<f64>; 3] {
    let sizes: Vec<Option<f64>> = values.iter().map(|value| value.map(f64::abs)).collect();
    let mu = weighted(values, weights);
    let sigma = mu.and_then(|mu| {
        let squares: Vec<Option<f64>> =
            values.iter().map(|value| value.map(|value| (value - mu) * (value - mu))).collect();
        let n: f64 = values
            .iter()
            .zip(weights)
            .filter(|(value, _)| value.is_some())
            .map(|(_, weight)| weight)
            .sum();
        weighted(&squares, weights)
            .filter(|_| n > 1.5)
            .map(|variance| math::sqrt(variance * n / (n - 1.0)))
    });
    [weighted(&sizes, weights), mu, sigma]
}
