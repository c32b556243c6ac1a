//! Sobol' indices: which share of the outcome's variance each input makes, alone and with the
//! others.

use super::resample::{by_signs, differences, middle, once, resampled};
use super::{BLOCKS, Cell, Estimate, How, Luck, Measure, replicate_mean};
use crate::stats::Crossing;

/// What one block of the design adds to the sums.
struct BlockSums {
    /// Sum and sum of squares of the outcome at the two rows that differ in all inputs.
    row_moments: [f64; 2],
    /// The terms of the total-order and first-order estimators, by input.
    terms_by_input: Vec<[f64; 2]>,
}

/// First- and total-order indices of each of `k` inputs.
///
/// * `outcomes`: the values at the rows of Saltelli's design, in blocks of `k + 2`: `A`, `A` with
///   one input after the other from `B`, `B`. A block with a row without values is left out.
/// * returns: per input [`Measure::TotalOrder`] and [`Measure::FirstOrder`], shares of the variance
///   of the rows' means, with bootstrap intervals over blocks; and a [`Measure::Floor`] of the
///   first, where there are several replicates. Empty where the outcome does not vary, or fewer
///   than two blocks are whole. Never clipped: sampling may put them below 0 and above 1.
///
/// # Source
/// Saltelli et al., "Variance based sensitivity analysis of model output" (2010), table 2, (b) for
/// first order and (f), by Jansen (1999), for total order. Outcomes are centred first, which does
/// not change what is estimated but makes the first order less noisy. The floor is ours.
///
/// # Panics
/// When rows are no whole blocks: a bug of the caller.
pub fn sobol(k: usize, outcomes: &[Cell], luck: Luck) -> Vec<Estimate> {
    assert!(outcomes.len().is_multiple_of(k + 2), "a block has two rows more than inputs");

    let levels = |cells: &[Cell]| cells.iter().map(replicate_mean).collect::<Option<Vec<f64>>>();
    let whole: Vec<(&[Cell], Vec<f64>)> =
        outcomes.chunks(k + 2).filter_map(|cells| Some((cells, levels(cells)?))).collect();
    let n = whole.len();
    let all = || whole.iter().flat_map(|(_, levels)| levels).copied();
    let varies = all().fold(f64::INFINITY, f64::min) < all().fold(f64::NEG_INFINITY, f64::max);
    if n < 2 || !varies {
        return Vec::new();
    }

    let centre = all().sum::<f64>() / (n * (k + 2)) as f64;
    let blocks: Vec<BlockSums> =
        whole.iter().map(|(_, levels)| block_sums(levels, centre)).collect();
    let estimates = sobol_indices(&blocks, &once(n));
    let mut spread =
        resampled(n, &Crossing::default(), luck, |weights| sobol_indices(&blocks, weights))
            .into_iter();

    let variance = outcome_variance(&blocks, &once(n));
    let pairs = |input: usize| {
        whole
            .iter()
            .map(|(cells, _)| differences(&cells[0], &cells[input + 1]))
            .collect::<Vec<Vec<f64>>>()
    };
    let floors = by_signs(&(0..k).map(pairs).collect::<Vec<_>>(), luck, |difference| {
        0.5 * difference * difference
    });

    let mut found = Vec::new();
    for (input, pair) in estimates.chunks(2).enumerate() {
        for (measure, value) in [Measure::TotalOrder, Measure::FirstOrder].into_iter().zip(pair) {
            let interval =
                spread.next().and_then(|spread| middle(spread, n)).filter(|_| n >= BLOCKS);
            let estimate = |value| Estimate {
                input: Some(input),
                measure,
                value,
                interval,
                how: How::Bootstrap,
                n,
            };
            found.extend(value.map(estimate));
        }

        let estimate = |value| Estimate {
            input: Some(input),
            measure: Measure::Floor,
            value,
            interval: None,
            how: How::Pairs,
            n,
        };
        found.extend(floors[input].map(|floor| estimate(floor / variance)));
    }
    found
}

fn block_sums(levels: &[f64], centre: f64) -> BlockSums {
    let last = levels.len() - 1;
    let a = levels[0] - centre;
    let b = levels[last] - centre;
    let part = |mixed: &f64| {
        let mixed = mixed - centre;
        [0.5 * (a - mixed) * (a - mixed), b * (mixed - a)]
    };
    BlockSums {
        row_moments: [a + b, a * a + b * b],
        terms_by_input: levels[1..last].iter().map(part).collect(),
    }
}

/// Returns the total-order and first-order index of each input in turn, from weighted blocks;
/// `None` if the outcome does not vary.
fn sobol_indices(blocks: &[BlockSums], weights: &[f64]) -> Vec<Option<f64>> {
    let k = blocks.first().map_or(0, |block| block.terms_by_input.len());
    let n = weights.iter().sum::<f64>();
    let variance = outcome_variance(blocks, weights);
    let index = |input: usize, which: usize| {
        let sum: f64 = blocks
            .iter()
            .zip(weights)
            .map(|(block, weight)| weight * block.terms_by_input[input][which])
            .sum();
        (variance > 0.0).then_some(sum / n / variance)
    };
    (0..k).flat_map(|input| [index(input, 0), index(input, 1)]).collect()
}

/// Variance of the outcome over the rows that differ in all inputs.
fn outcome_variance(blocks: &[BlockSums], weights: &[f64]) -> f64 {
    let n = 2.0 * weights.iter().sum::<f64>();
    let sum = |which: usize| {
        blocks
            .iter()
            .zip(weights)
            .map(|(block, weight)| weight * block.row_moments[which])
            .sum::<f64>()
            / n
    };
    let mean = sum(0);
    let square = sum(1);
    square - mean * mean
}
