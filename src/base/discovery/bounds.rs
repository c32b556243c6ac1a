//! A PRIM box: limits on inputs, and the points within them.

use super::cases::{Cases, InputValues};

/// The limit of one input.
#[derive(Clone, Debug, PartialEq)]
pub enum Limit {
    /// Any value.
    Free,
    /// The numbers between two inclusive ends; `None` for no end.
    Between {
        /// Lower end.
        low: Option<f64>,
        /// Upper end.
        high: Option<f64>,
    },
    /// The classes whose entry is `true`.
    Among(Vec<bool>),
}

/// A box in the space of inputs, as one limit per input.
#[derive(Clone, Debug, PartialEq)]
pub struct Bounds(pub Vec<Limit>);

impl Bounds {
    /// Returns the box that limits no input.
    pub fn free(cases: &Cases) -> Bounds {
        Bounds(vec![Limit::Free; cases.inputs.len()])
    }

    /// Returns whether a point lies within all limits.
    pub fn hold(&self, cases: &Cases, point: usize) -> bool {
        self.0
            .iter()
            .zip(&cases.inputs)
            .all(|(limit, input)| limit.contains_point(&input.values, point))
    }

    /// Returns whether a point lies within all limits, ignoring that of the input `but`.
    pub fn hold_but(&self, cases: &Cases, point: usize, but: usize) -> bool {
        let limits = self.0.iter().zip(&cases.inputs).enumerate();
        limits
            .filter(|(at, _)| *at != but)
            .all(|(_, (limit, input))| limit.contains_point(&input.values, point))
    }

    /// Returns the indices of the inputs that have a limit.
    pub fn restricted(&self) -> Vec<usize> {
        (0..self.0.len()).filter(|&at| self.0[at] != Limit::Free).collect()
    }

    /// Returns a copy of the box with the limit of input `at` replaced.
    pub fn with(&self, at: usize, limit: Limit) -> Bounds {
        let mut bounds = self.clone();
        bounds.0[at] = limit;
        bounds
    }

    /// Returns the box with each numeric end rounded to the fewest digits that still divide the
    /// points in the same way.
    pub fn rounded(&self, cases: &Cases) -> Bounds {
        let limit = |at: usize| match (&self.0[at], &cases.inputs[at].values) {
            (Limit::Between { low, high }, InputValues::Numbers(numbers))
                if cases.inputs[at].shown > 0.0 =>
            {
                let round = |end: Option<f64>| {
                    end.map(|end| round_threshold(end, numbers, cases.inputs[at].shown))
                };
                Limit::Between { low: round(*low), high: round(*high) }
            }
            (limit, _) => limit.clone(),
        };
        Bounds((0..self.0.len()).map(limit).collect())
    }
}

impl Limit {
    fn contains_point(&self, values: &InputValues, point: usize) -> bool {
        match (self, values) {
            (Limit::Free, _) => true,
            (Limit::Between { low, high }, InputValues::Numbers(numbers)) => {
                low.is_none_or(|low| numbers[point] >= low)
                    && high.is_none_or(|high| numbers[point] <= high)
            }
            (Limit::Among(wanted), InputValues::Classes { of, .. }) => wanted[of[point]],
            (Limit::Between { .. }, InputValues::Classes { .. })
            | (Limit::Among(_), InputValues::Numbers(_)) => false,
        }
    }

    /// Returns the limit between two ends, or `Free` if both are `None`.
    pub(super) fn between(low: Option<f64>, high: Option<f64>) -> Limit {
        if low.is_none() && high.is_none() { Limit::Free } else { Limit::Between { low, high } }
    }

    /// Returns the lower and the upper end of a numeric limit; `None` for both under any other
    /// limit.
    pub(super) fn endpoints(&self) -> (Option<f64>, Option<f64>) {
        match self {
            Limit::Between { low, high } => (*low, *high),
            Limit::Free | Limit::Among(_) => (None, None),
        }
    }
}

/// Rounds `cut` to the fewest digits, when displayed at the scale `shown`, that keep it strictly
/// between the same two of `numbers`.
fn round_threshold(cut: f64, numbers: &[f64], shown: f64) -> f64 {
    let below =
        numbers.iter().copied().filter(|number| *number < cut).fold(f64::NEG_INFINITY, f64::max);
    let above =
        numbers.iter().copied().filter(|number| *number > cut).fold(f64::INFINITY, f64::min);
    let on_value = numbers.iter().any(|number| (number - cut).abs() <= 0.0);
    if on_value || !below.is_finite() || !above.is_finite() {
        return cut;
    }

    let rounded = |places: usize| {
        format!("{:.places$e}", cut * shown).parse::<f64>().map_or(cut, |number| number / shown)
    };
    (0..15).map(rounded).find(|candidate| *candidate > below && *candidate < above).unwrap_or(cut)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::discovery::Input;

    fn cases() -> Cases {
        let a = Input {
            name: "a".to_owned(),
            values: InputValues::Numbers(vec![0.11, 0.187, 0.2143, 0.5]),
            shown: 100.0,
        };
        let b = Input {
            name: "b".to_owned(),
            values: InputValues::Classes { n: 3, of: vec![0, 1, 2, 0] },
            shown: 1.0,
        };
        Cases {
            inputs: vec![a, b],
            runs: vec![1; 4],
            hits: vec![0; 4],
            crossing: crate::stats::Crossing::default(),
        }
    }

    fn inside(bounds: &Bounds) -> Vec<usize> {
        (0..4).filter(|&point| bounds.hold(&cases(), point)).collect()
    }

    #[test]
    fn points_lie_within_both_ends_and_among_classes() {
        let free = Bounds::free(&cases());
        assert_eq!(inside(&free), [0, 1, 2, 3]);
        let below = free.with(0, Limit::Between { low: None, high: Some(0.2) });
        assert_eq!(inside(&below), [0, 1]);
        let among = below.with(1, Limit::Among(vec![true, false, true]));
        assert_eq!((inside(&among), among.restricted()), (vec![0], vec![0, 1]));
        assert!(among.hold_but(&cases(), 2, 0) && !among.hold_but(&cases(), 1, 0));
        // An end belongs to it.
        assert_eq!(inside(&free.with(0, Limit::Between { low: Some(0.2143), high: None })), [2, 3]);
    }

    #[test]
    fn ends_get_the_fewest_digits_that_divide_the_points_alike() {
        let cut = |low: f64| {
            Bounds::free(&cases()).with(0, Limit::Between { low: Some(low), high: None })
        };
        for (low, round) in [(0.200_65, 0.2), (0.3571, 0.4), (0.1485, 0.1)] {
            let found = cut(low).rounded(&cases());
            let (found, _) = found.0[0].endpoints();
            let expected = if round > 0.11 { round } else { 0.15 };
            assert!(
                found.is_some_and(|found| (found - expected).abs() < 1e-12),
                "{low}: {found:?}"
            );
        }
        assert_eq!(cut(0.05).rounded(&cases()), cut(0.05), "nothing lies below");
    }
}
