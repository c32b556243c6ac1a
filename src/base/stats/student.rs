//! Student's t distribution, for the standardised mean of a small sample.

use super::memoisation::Memo;
use crate::math;

/// The value that a Student variate stays within, on both sides of 0, with probability `level`.
///
/// * `level`: 0 to 1 exclusive. `freedom`: degrees of freedom, above 0, not necessarily whole.
/// * returns: relative error below 1e-10 up to ten thousand degrees of freedom, 1e-8 up to ten
///   million.
///
/// Newton's method from the normal quantile. The probability is concave in the value and the start
/// lies below the answer, so every step goes up and none overshoots.
pub fn student_quantile(level: f64, freedom: f64) -> f64 {
    thread_local! { static QUANTILES: Memo<(u64, u64), f64> = const { Memo::new() } }
    QUANTILES.with(|memo| {
        memo.of((level.to_bits(), freedom.to_bits()), || solve_critical_value(level, freedom))
    })
}

fn solve_critical_value(level: f64, freedom: f64) -> f64 {
    const MAX_ITERATIONS: usize = 200;
    let mut t = math::normal_quantile(0.5 + 0.5 * level);
    for _ in 0..MAX_ITERATIONS {
        let step = (level - central_probability(t, freedom)) / absolute_value_density(t, freedom);
        t += step;
        if step <= 1e-15 * t {
            break;
        }
    }
    t
}

/// The probability that a Student variate is at least `t` away from 0, on either side: the
/// two-sided p value.
///
/// * `t`: any size. `freedom`: degrees of freedom, above 0. Taken from the tail itself, so that
///   small values keep their digits.
pub fn student_tail(t: f64, freedom: f64) -> f64 {
    incomplete_beta(freedom / (freedom + t * t), 0.5 * freedom, 0.5)
}

/// The probability that a variate of Fisher's F distribution is at least `ratio`, above 0.
///
/// * `freedom`: degrees of freedom above and below, each above 0.
pub fn f_tail(ratio: f64, [above, below]: [f64; 2]) -> f64 {
    incomplete_beta(below / (below + above * ratio), 0.5 * below, 0.5 * above)
}

/// The probability that a Student variate stays within `t` of 0.
fn central_probability(t: f64, freedom: f64) -> f64 {
    incomplete_beta(t * t / (freedom + t * t), 0.5, 0.5 * freedom)
}

/// The density of the size of a Student variate at `t`.
fn absolute_value_density(t: f64, freedom: f64) -> f64 {
    let ln_constant = math::ln_gamma(0.5 * (freedom + 1.0)) - math::ln_gamma(0.5 * freedom);
    let ln_shape = -0.5 * (freedom + 1.0) * math::ln_1p(t * t / freedom);
    2.0 * math::exp(ln_constant + ln_shape) / math::sqrt(std::f64::consts::PI * freedom)
}

/// The regularised incomplete beta function `I_x(a, b)`.
///
/// # Source
/// NIST Digital Library of Mathematical Functions, 8.17.22, by Lentz's method; mirrored where the
/// fraction converges slowly.
fn incomplete_beta(x: f64, a: f64, b: f64) -> f64 {
    let is_above_mean = x > (a + 1.0) / (a + b + 2.0);
    if is_above_mean {
        1.0 - incomplete_beta_below_mean(1.0 - x, b, a)
    } else {
        incomplete_beta_below_mean(x, a, b)
    }
}

fn incomplete_beta_below_mean(x: f64, a: f64, b: f64) -> f64 {
    if x <= 0.0 {
        return 0.0;
    }
    let ln_beta = math::ln_gamma(a) + math::ln_gamma(b) - math::ln_gamma(a + b);
    math::exp(a * math::ln(x) + b * math::ln_1p(-x) - ln_beta) / (a * continued_fraction(x, a, b))
}

/// `1 + d1/(1 + d2/(1 + ...))` of DLMF 8.17.22.
fn continued_fraction(x: f64, a: f64, b: f64) -> f64 {
    const MAX_ITERATIONS: u32 = 100_000;
    const MIN_DENOMINATOR: f64 = 1e-300;
    let away_from_zero =
        |value: f64| if value.abs() < MIN_DENOMINATOR { MIN_DENOMINATOR } else { value };
    let mut fraction = 1.0;
    let mut upper = 1.0;
    let mut lower = 0.0;
    for k in 1..MAX_ITERATIONS {
        let m = f64::from(k / 2);
        let d = if k % 2 == 0 {
            m * (b - m) * x / ((a + 2.0 * m - 1.0) * (a + 2.0 * m))
        } else {
            -(a + m) * (a + b + m) * x / ((a + 2.0 * m) * (a + 2.0 * m + 1.0))
        };
        lower = 1.0 / away_from_zero(1.0 + d * lower);
        upper = away_from_zero(1.0 + d / upper);
        fraction *= upper * lower;
        if (upper * lower - 1.0).abs() < 1e-16 {
            break;
        }
    }
    fraction
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::theory::near;
    use statrs::distribution::{ContinuousCDF, StudentsT};

    #[test]
    fn one_and_two_degrees_of_freedom_have_closed_forms() {
        for level in [0.01, 0.5, 0.9, 0.95, 0.999] {
            let half_turn = 0.5 * std::f64::consts::PI * level;
            let cauchy = math::sin(half_turn) / math::cos(half_turn);
            near(student_quantile(level, 1.0) / cauchy, 1.0, 1e-10);
            near(
                student_quantile(level, 2.0) / (level * math::sqrt(2.0 / (1.0 - level * level))),
                1.0,
                1e-10,
            );
        }
    }

    #[test]
    fn quantiles_agree_with_another_implementation() {
        for freedom in [3.0, 7.5, 19.0, 49.0, 499.0, 9_999.0] {
            let theirs = StudentsT::new(0.0, 1.0, freedom).expect("freedom is positive");
            for level in [0.5, 0.8, 0.95, 0.99] {
                let found = student_quantile(level, freedom);
                near(2.0 * theirs.cdf(found) - 1.0, level, 1e-11);
            }
        }
    }

    #[test]
    fn tails_are_what_quantiles_leave_out() {
        for freedom in [1.0, 2.5, 9.0, 199.0] {
            for level in [0.1, 0.5, 0.95, 0.999] {
                near(student_tail(student_quantile(level, freedom), freedom), 1.0 - level, 1e-11);
            }
            near(student_tail(0.0, freedom), 1.0, 1e-15);
        }
        // Two degrees of freedom: the tail is 1 - t / sqrt(2 + t^2), about 1 / t^2 far out.
        near(student_tail(1e6, 2.0) * 1e12, 1.0, 1e-9);
    }

    #[test]
    fn much_freedom_is_normal() {
        let normal = math::normal_quantile(0.975);
        // The first two terms of the expansion in 1 / freedom (Abramowitz and Stegun 26.7.5).
        for freedom in [1e5, 1e6, 1e7] {
            let expected = normal + (normal * normal * normal + normal) / (4.0 * freedom);
            near(student_quantile(0.95, freedom), expected, 2e-8);
        }
    }
}
