//! Means, their spread, and Student's interval.

use super::student::{student_quantile, student_tail};
use super::{Interval, Method};
use crate::math;

/// Returns the arithmetic mean, summed in the order given; `None` if there are no values.
pub fn mean(values: &[f64]) -> Option<f64> {
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
}

/// The standard deviation of the population that the sample comes from (divisor `n - 1`); `None`
/// for fewer than two values.
pub fn sd(values: &[f64]) -> Option<f64> {
    let mean = mean(values)?;
    let squares: f64 = values.iter().map(|value| (value - mean) * (value - mean)).sum();
    let sd = math::sqrt(squares / values.len().saturating_sub(1).max(1) as f64);
    // Equal values differ from their mean by its rounding.
    (values.len() > 1).then_some(if sd > 1e-13 * mean.abs() { sd } else { 0.0 })
}

/// The standard error of an estimate, with its degrees of freedom.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StandardError {
    /// Standard error, in the unit of the estimate, at least 0.
    pub size: f64,
    /// Degrees of freedom that it was estimated with, above 0.
    pub freedom: f64,
}

impl StandardError {
    /// Returns the standard error of the mean; `None` for fewer than two values.
    pub fn of_mean(values: &[f64]) -> Option<StandardError> {
        let n = values.len() as f64;
        Some(StandardError { size: sd(values)? / math::sqrt(n), freedom: n - 1.0 })
    }

    /// Returns the unweighted mean of the group means, with its standard error; `None` if any group
    /// has fewer than two values.
    pub fn of_strata(groups: &[Vec<f64>]) -> Option<(f64, StandardError)> {
        let n = groups.len() as f64;
        let means: Vec<f64> = groups.iter().map(|group| mean(group)).collect::<Option<_>>()?;
        let errors: Vec<StandardError> =
            groups.iter().map(|group| StandardError::of_mean(group)).collect::<Option<_>>()?;
        let error = errors.into_iter().reduce(StandardError::and)?;
        Some((mean(&means)?, StandardError { size: error.size / n, ..error }))
    }

    /// Returns the standard error of the sum or difference of two independent estimates.
    ///
    /// # Source
    /// Satterthwaite, "An Approximate Distribution of Estimates of Variance Components" (1946).
    pub fn and(self, other: StandardError) -> StandardError {
        let [a, b] = [self, other].map(|error| error.size * error.size);
        let squares = a * a / self.freedom + b * b / other.freedom;
        let freedom =
            if squares > 0.0 { (a + b) * (a + b) / squares } else { self.freedom + other.freedom };
        StandardError { size: math::sqrt(a + b), freedom }
    }

    /// Returns Student's interval around an estimate at `level`, 0 to 1 exclusive. `None` if the
    /// standard error is 0, because agreement among a few runs does not bound the others.
    pub fn around(self, estimate: f64, level: f64, method: Method) -> Option<Interval> {
        let half = student_quantile(level, self.freedom) * self.size;
        (half > 0.0).then_some(Interval { low: estimate - half, high: estimate + half, method })
    }

    /// Returns the two-sided p value for a true difference of 0. Falls back on the sign test if the
    /// standard error is 0.
    pub fn p(self, difference: f64) -> f64 {
        match self.size {
            size if size > 0.0 => student_tail(difference / size, self.freedom),
            _ if difference.abs() > 0.0 => math::exp(-std::f64::consts::LN_2 * self.freedom),
            _ => 1.0,
        }
    }
}

/// Student's interval of the mean at `level`, 0 to 1 exclusive; `None` for fewer than two values.
///
/// The interval is exact for normal values and suits large samples from any distribution with a
/// variance. Values without spread have no interval. For heavy tails it is too narrow on the side
/// of the tail.
///
/// # Source
/// Student, "The Probable Error of a Mean" (1908).
pub fn t_interval(values: &[f64], level: f64) -> Option<Interval> {
    StandardError::of_mean(values)?.around(mean(values)?, level, Method::T)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn too_few_values_have_no_spread() {
        assert_eq!((mean(&[]), sd(&[]), t_interval(&[], 0.95)), (None, None, None));
        assert_eq!((sd(&[4.0]), t_interval(&[4.0], 0.95)), (None, None));
    }

    #[test]
    fn few_values_that_agree_do_not_say_how_far_others_stray() {
        assert_eq!((t_interval(&[2.5; 5], 0.95), t_interval(&[0.1; 3], 0.95)), (None, None));
        let error = StandardError::of_mean(&[1.0; 5]).expect("five values");
        assert!((error.p(1.0) - 0.0625).abs() < 1e-12 && (error.p(0.0) - 1.0).abs() < 1e-12);
    }
}
