//! Sensitivity analysis of arbitrary designs: a grid, a Latin hypercube, Sobol' points, a table.

use super::collinearity::groups;
use super::input::{Input, design_matrix};
use super::partial_correlation::Ranks;
use super::pawn::{pawn, steps};
use super::resample::{around, floors, middle, once, resampled, shuffled};
use super::{ALPHA_LEVEL, Cell, Estimate, How, Luck, Measure, ROWS, replicate_mean};
use crate::stats::Crossing;

/// Returns the indices and mean outcomes of the rows that have a value.
fn non_missing_outcomes(outcomes: &[Cell]) -> (Vec<usize>, Vec<f64>) {
    outcomes.iter().enumerate().filter_map(|(row, cell)| Some((row, replicate_mean(cell)?))).unzip()
}

/// Returns the groups of collinear inputs, whose effects cannot be separated, over the rows that
/// have an outcome. An input is collinear if others explain all but a tenth of its variance, in
/// values or in ranks. The arguments are as in [`given`].
pub fn together(inputs: &[Input], outcomes: &[Cell]) -> Vec<Vec<usize>> {
    let (kept, _) = non_missing_outcomes(outcomes);
    groups(&inputs.iter().map(|input| input.select_rows(&kept)).collect::<Vec<Input>>())
}

/// Given-data measures of each input.
///
/// * `inputs`: equally long columns. `outcomes`: the values at each row; a row without any is left
///   out. `crossing`: which rows share their luck.
/// * returns: per input [`Measure::Pawn`] and its [`Measure::Floor`] from shuffled outcomes; and,
///   for inputs in numbers, [`Measure::Prcc`], or [`Measure::PrccTogether`] where it moves
///   [`together`] with others, and [`Measure::PrccFloor`]. Inputs in words are held in the partial
///   correlations of the others and have none of their own. Empty where fewer than two rows have a
///   value or all have the same.
///
/// # Source
/// Pianosi and Wagener, "Distribution-based sensitivity analysis from a generic input-output
/// sample" (2018); Iman and Helton, "An investigation of uncertainty and sensitivity analysis
/// techniques for computer models" (1988). Resampling raises the distances of PAWN, so that its
/// interval is made of the standard deviation of resamples; that of the correlation is made of
/// their quantiles.
pub fn given(
    inputs: &[Input],
    outcomes: &[Cell],
    crossing: &Crossing,
    luck: Luck,
) -> Vec<Estimate> {
    let (kept, outcome) = non_missing_outcomes(outcomes);
    let order = steps(&outcome);
    if order.len() < 2 {
        return Vec::new();
    }
    let inputs: Vec<Input> = inputs.iter().map(|input| input.select_rows(&kept)).collect();
    let crossing = crossing.among(&kept);
    let mut found = pawn_estimates(&inputs, &order, &crossing, luck);
    found.extend(correlation_estimates(&inputs, &outcome, &crossing, luck));
    found
}

/// Quantile of each noise floor. The significance level is split between the two measures.
const NOISE_FLOOR_QUANTILE: f64 = 1.0 - ALPHA_LEVEL / 2.0;

fn pawn_estimates(
    inputs: &[Input],
    order: &[Vec<usize>],
    crossing: &Crossing,
    luck: Luck,
) -> Vec<Estimate> {
    let n = order.iter().map(Vec::len).sum();
    let slices: Vec<Vec<usize>> = inputs.iter().map(Input::slice_by_row).collect();
    let all = |weights: &[f64]| {
        slices.iter().map(|slices| pawn(order, slices, weights)).collect::<Vec<Option<f64>>>()
    };

    let spread = resampled(n, crossing, luck, all);
    let by_chance = shuffled(n, crossing, luck, |rows| {
        let dealt =
            |slices: &Vec<usize>| rows.iter().map(|&row| slices[row]).collect::<Vec<usize>>();
        slices.iter().map(|slices| pawn(order, &dealt(slices), &once(n))).collect()
    });
    let floors = floors(&by_chance, NOISE_FLOOR_QUANTILE);

    let mut found = Vec::new();
    for (input, ((value, spread), most)) in
        all(&once(n)).into_iter().zip(spread).zip(floors).enumerate()
    {
        let Some(value) = value else { continue };
        let interval = around(value, &spread, (0.0, 1.0)).filter(|_| n >= ROWS);
        found.push(Estimate {
            input: Some(input),
            measure: Measure::Pawn,
            value,
            interval,
            how: How::BootstrapSd,
            n,
        });
        found.extend(most.map(|value| noise_floor_estimate(input, Measure::Floor, value, n)));
    }
    found
}

fn correlation_estimates(
    inputs: &[Input],
    outcome: &[f64],
    crossing: &Crossing,
    luck: Luck,
) -> Vec<Estimate> {
    let n = outcome.len();
    let (owners, columns) = design_matrix(inputs);
    let groups = groups(inputs);
    let group = |input: usize| groups.iter().find(|group| group.contains(&input));
    let along = |&input: &usize| {
        let moves = |other: usize| {
            other != input && group(input).is_some_and(|group| group.contains(&other))
        };
        (0..owners.len()).filter(|&column| moves(owners[column])).collect::<Vec<usize>>()
    };

    let ranked = Ranks::new(
        columns.iter().map(Vec::as_slice).chain([outcome]),
        owners.iter().map(along).collect(),
    );
    let whole = ranked.partial(&once(n), None);
    let is_number = |input: usize| matches!(inputs[input], Input::Numbers(_));
    if !owners.iter().zip(&whole).any(|(&input, value)| is_number(input) && value.is_some()) {
        return Vec::new();
    }

    let spread = resampled(n, crossing, luck, |weights| ranked.partial(weights, None));
    let size =
        |(input, found): (&usize, Option<f64>)| found.filter(|_| is_number(*input)).map(f64::abs);
    let by_chance = shuffled(n, crossing, luck, |order| {
        owners.iter().zip(ranked.partial(&once(n), Some(order))).map(size).collect()
    });
    let floors = floors(&by_chance, NOISE_FLOOR_QUANTILE);

    let mut found = Vec::new();
    for (((input, value), spread), most) in owners.into_iter().zip(whole).zip(spread).zip(floors) {
        let Some(value) = value.filter(|_| is_number(input)) else { continue };
        let measure = if group(input).is_some() { Measure::PrccTogether } else { Measure::Prcc };
        let interval = middle(spread, crossing.independent(n)).filter(|_| n >= ROWS);
        found.push(Estimate {
            input: Some(input),
            measure,
            value,
            interval,
            how: How::Bootstrap,
            n,
        });
        found.extend(most.map(|value| noise_floor_estimate(input, Measure::PrccFloor, value, n)));
    }
    found
}

fn noise_floor_estimate(input: usize, measure: Measure, value: f64, n: usize) -> Estimate {
    Estimate { input: Some(input), measure, value, interval: None, how: How::Shuffles, n }
}
