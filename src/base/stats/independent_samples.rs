//! The difference in means between two independent samples of runs.

use super::{Interval, Method, Paired, StandardError, f_tail, mean, wilson};
use crate::math;

/// Estimates the difference in means `b - a` of independent samples at confidence `level`, 0 to 1
/// exclusive; `None` if either sample is empty.
///
/// Uses Welch's interval and p value, which suit large samples from any distribution with a
/// variance. Use [`apart_yes_no`] for binary values. The result's `n` is the size of the smaller
/// sample.
///
/// # Source
/// Welch, "The Generalization of 'Student's' Problem when Several Different Population Variances
/// are Involved" (1947).
pub fn apart(a: &[f64], b: &[f64], level: f64) -> Option<Paired> {
    let mean_a = mean(a)?;
    let mean_b = mean(b)?;
    let difference = mean_b - mean_a;
    let error = StandardError::of_mean(a).zip(StandardError::of_mean(b)).map(|(a, b)| a.and(b));
    Some(Paired {
        n: a.len().min(b.len()),
        a: mean_a,
        b: mean_b,
        difference,
        error,
        interval: error.and_then(|error| error.around(difference, level, Method::Welch)),
        p: error.map(|error| error.p(difference)),
        variance_ratio: None,
    })
}

/// As [`apart`] for values of 1 and 0: the interval is Newcombe's and the p value Fisher's exact
/// one.
///
/// # Source
/// Newcombe, "Interval Estimation for the Difference Between Independent Proportions" (1998),
/// method 10; Fisher (1934), two-sided by doubling.
pub fn apart_yes_no(a: &[f64], b: &[f64], level: f64) -> Option<Paired> {
    let apart = apart(a, b, level)?;
    let yes = |values: &[f64]| values.iter().filter(|value| **value >= 0.5).count();
    let of_a = wilson(yes(a), a.len(), level)?;
    let of_b = wilson(yes(b), b.len(), level)?;
    let wide = |one: f64, other: f64| math::sqrt(one * one + other * other);
    let low = apart.difference - wide(apart.b - of_b.low, of_a.high - apart.a);
    let high = apart.difference + wide(of_b.high - apart.b, apart.a - of_a.low);
    let p = fisher_exact_p_value([yes(a), a.len()], [yes(b), b.len()]);
    Some(Paired {
        interval: Some(Interval { low, high, method: Method::Newcombe }),
        p: Some(p),
        ..apart
    })
}

/// Returns the p value of a one-way analysis of variance, which tests whether all groups have the
/// same mean. `None` if fewer than two groups have values, or no group has two.
///
/// # Source
/// Fisher, "Statistical Methods for Research Workers" (1925).
pub fn one_way(groups: &[Vec<f64>]) -> Option<f64> {
    let known: Vec<(f64, &Vec<f64>)> =
        groups.iter().filter_map(|group| Some((mean(group)?, group))).collect();
    let n: usize = known.iter().map(|(_, group)| group.len()).sum();
    let whole = known.iter().map(|(mean, group)| mean * group.len() as f64).sum::<f64>() / n as f64;
    let between: f64 = known
        .iter()
        .map(|(mean, group)| (mean - whole) * (mean - whole) * group.len() as f64)
        .sum();
    let squares = |(mean, group): &(f64, &Vec<f64>)| {
        group.iter().map(|value| (value - mean) * (value - mean)).sum::<f64>()
    };
    let within: f64 = known.iter().map(squares).sum();
    let freedom = [known.len().checked_sub(1)? as f64, (n - known.len()) as f64];
    if freedom[0] < 1.0 || freedom[1] < 1.0 {
        return None;
    }
    let ratio = between / freedom[0] / (within / freedom[1]);
    Some(if within > 0.0 { f_tail(ratio, freedom) } else { f64::from(u8::from(between <= 0.0)) })
}

/// Returns Fisher's exact p value for two proportions, each given as successes and trials.
fn fisher_exact_p_value([yes_a, n_a]: [usize; 2], [yes_b, n_b]: [usize; 2]) -> f64 {
    let ways = |n: usize, k: usize| {
        math::ln_gamma(n as f64 + 1.0)
            - math::ln_gamma(k as f64 + 1.0)
            - math::ln_gamma((n - k) as f64 + 1.0)
    };
    let yes = yes_a + yes_b;
    let all = ways(n_a + n_b, yes);
    let probability = |of_b: usize| math::exp(ways(n_b, of_b) + ways(n_a, yes - of_b) - all);
    let least = yes.saturating_sub(n_a);
    let most = yes.min(n_b);
    let up: f64 = (yes_b..=most).map(probability).sum();
    let down: f64 = (least..=yes_b).map(probability).sum();
    (2.0 * up.min(down)).min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::theory::near;

    #[test]
    fn gossets_two_drugs_as_two_groups_come_out() {
        // R 4.3, t.test(extra ~ group, data = sleep): t = -1.8608, df = 17.776, p-value = 0.07939,
        // 95 % -3.3654832 to 0.2054832.
        let one = [0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0.0, 2.0];
        let two = [1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4];
        let found = apart(&two, &one, 0.95).expect("ten each");
        let interval = found.interval.expect("ten each");
        near(found.p.expect("ten each"), 0.07939, 5e-6);
        near(interval.low, -3.365_483_2, 1e-6);
        near(interval.high, 0.205_483_2, 1e-6);
    }

    #[test]
    fn shares_of_two_groups_come_out() {
        // Newcombe (1998), table II, 56/70 - 48/80 by method 10: 0.0524 to 0.3339.
        let of = |yes: usize, n: usize| {
            (0..n).map(|at| f64::from(u8::from(at < yes))).collect::<Vec<f64>>()
        };
        let interval = apart_yes_no(&of(48, 80), &of(56, 70), 0.95)
            .and_then(|found| found.interval)
            .expect("many");
        near(interval.low, 0.0524, 5e-5);
        near(interval.high, 0.3339, 5e-5);
        // Fisher's tea: 3 of 4 against 1 of 4, one-sided 17/70.
        near(
            apart_yes_no(&of(1, 4), &of(3, 4), 0.95).and_then(|found| found.p).expect("eight cups"),
            34.0 / 70.0,
            1e-9,
        );
        let none = apart_yes_no(&of(0, 10), &of(0, 10), 0.95).expect("ten each");
        assert!(
            none.p == Some(1.0) && none.interval.is_some_and(|interval| interval.high > 0.2),
            "{none:?}"
        );
    }

    #[test]
    fn groups_with_other_means_are_told_by_their_variance() {
        // R 4.3, anova(lm(weight ~ group, PlantGrowth)): F = 4.846, p = 0.01591.
        let groups = [
            vec![4.17, 5.58, 5.18, 6.11, 4.50, 4.61, 5.17, 4.53, 5.33, 5.14],
            vec![4.81, 4.17, 4.41, 3.59, 5.87, 3.83, 6.03, 4.89, 4.32, 4.69],
            vec![6.31, 5.12, 5.54, 5.50, 5.37, 5.29, 4.92, 6.15, 5.80, 5.26],
        ];
        near(one_way(&groups).expect("thirty plants"), 0.01591, 5e-6);
        assert_eq!(one_way(&[vec![1.0], vec![2.0]]), None);
    }

    #[test]
    fn one_value_has_no_spread() {
        let found = apart(&[1.0], &[2.0, 3.0], 0.95).expect("values");
        assert_eq!((found.n, found.interval, found.p), (1, None, None));
        assert_eq!(apart(&[], &[2.0, 3.0], 0.95), None);
    }
}
