//! The values that a sweep or a lever table tries for one term of the rules.

use folkmoot_base::sort::sort_numbers;

/// A usual value is a neighbour of the present one if it is at least this part of it.
const MIN_PART: f64 = 0.25;

/// A usual value is a neighbour of the present one if it is at most this multiple of it.
const MAX_MULTIPLE: f64 = 3.0;

/// How the values of a term are written.
#[derive(Clone, Copy)]
pub enum Unit {
    /// Days or members: whole numbers from 1.
    Whole,
    /// Shares or sums, which are rounded to three digits.
    Fine,
}

/// Returns the `usual` values up to `most`, in ascending order. On each side of the `present` value
/// where none of them is near it, adds some that are: half of it, or one and a half times and twice
/// as much.
pub fn surrounding(usual: &[f64], present: f64, unit: Unit, most: f64) -> Vec<f64> {
    let mut factors = Vec::new();
    if !usual.iter().any(|value| (MIN_PART * present..present).contains(value)) {
        factors.push(0.5);
    }
    if !usual.iter().any(|value| *value > present && *value <= MAX_MULTIPLE * present) {
        factors.extend([1.5, 2.0]);
    }

    let mut values = usual.to_vec();
    if present > 0.0 {
        values.extend(factors.into_iter().map(|factor| match unit {
            Unit::Whole => (factor * present).round().max(1.0),
            Unit::Fine => three_digits(factor * present),
        }));
    }

    values.retain(|value| *value <= most);
    sort_numbers(&mut values);
    values.dedup();
    values
}

fn three_digits(number: f64) -> f64 {
    format!("{number:.2e}").parse().unwrap_or(number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_added_on_each_side_that_lacks_a_neighbour() {
        let usual = [0.0, 50.0, 75.0, 100.0];
        for (present, expected) in [
            (0.0, &usual[..]),
            (4.0, &[0.0, 2.0, 6.0, 8.0, 50.0, 75.0, 100.0]),
            (20.0, &[0.0, 10.0, 50.0, 75.0, 100.0]),
            (60.0, &usual),
            (100.0, &usual),
        ] {
            assert_eq!(surrounding(&usual, present, Unit::Fine, 100.0), expected, "{present}");
        }
    }
}
