//! Exact fractions of big integers, and their nearest floats.

use crate::units::common_measure;
use num_bigint::BigUint;
use std::fmt;

/// An exact non-negative fraction of big integers, in lowest terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fraction {
    /// Numerator.
    pub num: BigUint,
    /// Denominator, never zero.
    pub den: BigUint,
}

impl Fraction {
    /// `num / den` in lowest terms; `None` if `den` is zero.
    pub fn new(num: BigUint, den: BigUint) -> Option<Fraction> {
        let measure = common_measure([&num, &den].into_iter());
        (den.bits() > 0).then(|| Fraction { num: num / &measure, den: den / &measure })
    }

    /// Returns a whole number as a fraction.
    pub fn whole(number: impl Into<BigUint>) -> Fraction {
        Fraction { num: number.into(), den: BigUint::from(1_u8) }
    }

    /// Returns the fraction as a float, within one unit in the last place.
    pub fn value(&self) -> f64 {
        float_quotient(&self.num, &self.den)
    }
}

impl fmt::Display for Fraction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.den == BigUint::from(1_u8) {
            write!(f, "{}", self.num)
        } else {
            write!(f, "{}/{}", self.num, self.den)
        }
    }
}

/// `num / den` as a float, within one unit in the last place, however big both are. `den` must not
/// be zero.
pub(crate) fn float_quotient(num: &BigUint, den: &BigUint) -> f64 {
    // Both are brought to where the quotient has 64 or 65 bits: more than a float keeps, and never
    // too big for one.
    let shift = 64 + bit_length(den) - bit_length(num);
    let scaled = if shift >= 0 {
        (num << shift.unsigned_abs()) / den
    } else {
        num / (den << shift.unsigned_abs())
    };
    let whole =
        scaled.iter_u64_digits().rev().fold(0_u128, |sum, digit| (sum << 64) | u128::from(digit));
    libm::scalbn(whole as f64, -shift)
}

fn bit_length(number: &BigUint) -> i32 {
    i32::try_from(number.bits()).expect("a count of coalitions has fewer than 2^31 bits")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_float_is_the_nearest() {
        for (num, den, value) in [
            (1_u64, 3_u64, 1.0_f64 / 3.0),
            (421, 2145, 421.0 / 2145.0),
            (0, 5, 0.0),
            (7, 1, 7.0),
            (3, 8, 0.375),
        ] {
            assert_eq!(
                float_quotient(&BigUint::from(num), &BigUint::from(den)).to_bits(),
                value.to_bits(),
                "{num}/{den}"
            );
        }
        let huge = BigUint::from(1_u8) << 5_000_u32;
        assert_eq!(float_quotient(&(&huge * 3_u8), &(&huge * 4_u8)).to_bits(), 0.75_f64.to_bits());
        assert_eq!(float_quotient(&BigUint::from(1_u8), &huge).to_bits(), 0.0_f64.to_bits());
    }
}
