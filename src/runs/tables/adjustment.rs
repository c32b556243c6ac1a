//! Regression adjustment: one sampled lever's effect with the others fixed.
//!
//! When levers are sampled together, the settings of one meet different values of the rest. That
//! adds noise, which may be many times the effect of interest. Its linear part is removed: a
//! regression within each setting estimates the metric's slope on each other lever, and every draw
//! is adjusted to their means. The residual spread is widened for the lost degrees of freedom, so
//! that intervals keep their stated coverage.
//!
//! # Source
//! Fisher's analysis of covariance (1932); with slopes of their own for each setting it is good for
//! any shape of effect where levers were drawn: Lin, "Agnostic notes on regression adjustments to
//! experimental data" (2013).

use super::{Column, Over, Settings, Tables};
use crate::folder::LEVEL;
use crate::plan::Role;
use folkmoot_base::math;
use folkmoot_base::stats::sensitivity::{correlations, take_out};
use folkmoot_base::stats::{Paired, StandardError};
use folkmoot_engine::scenario::quantity;
use std::borrow::Cow;
use std::collections::BTreeSet;

/// The residual degrees of freedom that a setting needs for each slope that its regression fits.
const MIN_SPARE_DRAWS_PER_SLOPE: usize = 2;

/// One draw of the other levers: a point that has it, and the metric's mean there.
struct LeverDraw {
    point: usize,
    value: f64,
}

/// A metric's values, adjusted as if the other levers were held at their means.
pub(crate) struct Adjustment<'v> {
    /// The adjusted value of each row.
    pub values: Cow<'v, [Option<f64>]>,
    /// The covariance matrix of the other levers' sample means.
    covariance: Vec<Vec<f64>>,
    /// For each setting, the metric's slope on each of the other levers; empty if no adjustment was
    /// made.
    slopes: Vec<Vec<f64>>,
    /// Degrees of freedom of the covariance.
    deg_freedom: f64,
}

/// Removes the linear effect of the other levers from a metric's values, one per row. Leaves the
/// values unchanged if levers were not sampled, are confounded, or a setting has too few draws.
pub(crate) fn adjust_for_other_levers<'v>(
    tables: &Tables,
    settings: &Settings,
    values: &'v [Option<f64>],
) -> Adjustment<'v> {
    let as_they_are = || Adjustment {
        values: Cow::Borrowed(values),
        covariance: Vec::new(),
        slopes: Vec::new(),
        deg_freedom: f64::INFINITY,
    };
    if settings.over != Over::Draws || !settings.along.is_empty() {
        return as_they_are();
    }

    let column = Column(tables, values);
    let of = |setting: usize| -> Vec<LeverDraw> {
        let means = settings.by_unit(&column, setting).into_iter();
        means
            .filter_map(|(beside, value)| {
                Some(LeverDraw { point: settings.drawn(setting, beside)?, value })
            })
            .collect()
    };
    let draws: Vec<Vec<LeverDraw>> = (0..settings.len()).map(of).collect();
    let n = draws.iter().map(Vec::len).sum::<usize>();
    let inputs = centred_covariates(tables, settings, &draws);

    let mut held = values.to_vec();
    let mut slopes = Vec::new();
    let mut from = 0;
    for (setting, own) in draws.iter().enumerate() {
        if own.len() < 2 || own.len() - 1 < (MIN_SPARE_DRAWS_PER_SLOPE + 1) * inputs.len() {
            return as_they_are();
        }

        let at: Vec<&[f64]> = inputs.iter().map(|input| &input[from..from + own.len()]).collect();
        from += own.len();
        let (effects, wider) = fit_slopes(own, &at);
        let shifts = (0..own.len())
            .map(|draw| effects.iter().zip(&at).map(|(effect, at)| effect * at[draw]).sum::<f64>());
        let shifts: Vec<f64> = shifts.collect();
        let mean = own.iter().zip(&shifts).map(|(draw, shift)| draw.value - shift).sum::<f64>()
            / own.len() as f64;

        for (draw, shift) in own.iter().zip(shifts) {
            for point in settings.like(setting, draw.point) {
                for (_, row) in &tables.point_rows[point] {
                    held[*row] = values[*row].map(|value| mean + wider * (value - shift - mean));
                }
            }
        }
        slopes.push(effects);
    }

    let deg_freedom = n as f64 - 1.0;
    let product = |a: &[f64], b: &[f64]| {
        a.iter().zip(b).map(|(a, b)| a * b).sum::<f64>() / deg_freedom / n as f64
    };
    let covariance =
        inputs.iter().map(|a| inputs.iter().map(|b| product(a, b)).collect()).collect();
    Adjustment { values: Cow::Owned(held), covariance, slopes, deg_freedom }
}

impl Adjustment<'_> {
    /// Returns the standard error that sampling the other levers adds to a setting's mean; `None`
    /// if no adjustment was made.
    pub(crate) fn error(&self, setting: usize) -> Option<StandardError> {
        self.slopes.get(setting).map(|slopes| self.standard_error(slopes))
    }

    /// Returns the adjusted difference, setting `b` minus setting `a`. If the slopes of the two
    /// differ, the difference depends on where the other levers were drawn, which widens its
    /// interval.
    ///
    /// * `yes_no`: whether every value is 0 or 1.
    pub(crate) fn compare(
        &self,
        tables: &Tables,
        settings: &Settings,
        [a, b]: [usize; 2],
        yes_no: bool,
    ) -> Option<Paired> {
        let found = settings.compare(&Column(tables, &self.values), [a, b], yes_no)?;
        let (Some(one), Some(other)) = (self.slopes.get(a), self.slopes.get(b)) else {
            return Some(found);
        };
        let apart: Vec<f64> = one.iter().zip(other).map(|(one, other)| other - one).collect();
        Some(found.with(self.standard_error(&apart), LEVEL))
    }

    /// Returns the standard error of the sum of the other levers' means, weighted by `slopes`.
    fn standard_error(&self, slopes: &[f64]) -> StandardError {
        let row = |covariance: &Vec<f64>| {
            covariance.iter().zip(slopes).map(|(stray, slope)| stray * slope).sum::<f64>()
        };
        let variance: f64 =
            self.covariance.iter().map(row).zip(slopes).map(|(row, slope)| row * slope).sum();
        StandardError { size: math::sqrt(variance.max(0.0)), freedom: self.deg_freedom }
    }
}

/// Returns the other levers as centred columns with a value for each draw. A categorical lever
/// becomes an indicator column for each of its values but the first.
fn centred_covariates(
    tables: &Tables,
    settings: &Settings,
    draws: &[Vec<LeverDraw>],
) -> Vec<Vec<f64>> {
    let mut inputs = Vec::new();
    for axis in (0..tables.axes.len())
        .filter(|axis| tables.axes[*axis].role == Role::Lever && !settings.by.contains(axis))
    {
        let cells =
            || draws.iter().flatten().map(|draw| tables.points[draw.point].cells[axis].as_str());
        let words: BTreeSet<&str> = cells().collect();
        let numbers: Option<Vec<f64>> =
            cells().map(|cell| quantity(cell).map(|(_, number)| number)).collect();

        match numbers {
            _ if words.len() < 2 => {}
            Some(numbers) => inputs.push(numbers),
            None => inputs.extend(
                words
                    .iter()
                    .skip(1)
                    .map(|word| cells().map(|cell| f64::from(cell == *word)).collect()),
            ),
        }
    }

    for input in &mut inputs {
        let mean = input.iter().sum::<f64>() / input.len() as f64;
        input.iter_mut().for_each(|value| *value -= mean);
    }
    inputs
}

/// Regresses a setting's draws on the other levers. Returns the slopes, and the factor by which the
/// residuals must be widened.
fn fit_slopes(draws: &[LeverDraw], inputs: &[&[f64]]) -> (Vec<f64>, f64) {
    let outcome: Vec<f64> = draws.iter().map(|draw| draw.value).collect();
    let all: Vec<&[f64]> = inputs.iter().copied().chain([outcome.as_slice()]).collect();
    let mut matrix = correlations(&all, &vec![1.0; draws.len()]);
    let taken: Vec<bool> = (0..inputs.len()).map(|input| take_out(&mut matrix, input)).collect();
    let slope = |(input, at): (usize, &&[f64])| {
        if taken[input] {
            matrix[input][inputs.len()] * centred_norm(&outcome) / centred_norm(at)
        } else {
            0.0
        }
    };
    let slopes = inputs.iter().enumerate().map(slope).collect();
    let free = draws.len() as f64 - 1.0;
    let used = taken.iter().filter(|taken| **taken).count() as f64;
    // The factor allows for the lost degrees of freedom and for the error of the slopes.
    (slopes, math::sqrt(free / (free - used) * (1.0 + used / (free - used))))
}

/// Returns the Euclidean norm of a column after subtracting its mean.
fn centred_norm(column: &[f64]) -> f64 {
    let mean = column.iter().sum::<f64>() / column.len() as f64;
    math::sqrt(column.iter().map(|value| (value - mean) * (value - mean)).sum())
}
