//! Mathematical functions over many numbers at once, written so that the compiler can vectorise
//! them.
//!
//! Every number comes out with the bits of its plain twin in [`super`]: only sums, products,
//! quotients and integers, in the twin's order, and no step that depends on a number's neighbours.

use super::simd::{MAX_FLAGS, Positions, vectorised};
use super::{CENTRE_QUANTILE_COEFFS, MIDDLE_COEFFS, TAIL_COEFFS, evaluate_rational};

/// Replaces each number with its natural logarithm, as [`super::ln`] gives it. Numbers must be
/// positive, finite and not subnormal.
pub fn ln(numbers: &mut [f64]) {
    vectorised(
        #[inline(always)]
        || numbers.iter_mut().for_each(|number| *number = logarithm(*number)),
    );
}

/// Returns the natural logarithm of one number as [`ln`] does, for use in a vectorised loop.
#[inline(always)]
pub fn logarithm(number: f64) -> f64 {
    // The coefficients and the reduction are those of `libm`, after FreeBSD's `e_log.c`.
    const SQRT_HALF_TO_ONE_BITS: u64 = (0x3ff0_0000 - 0x3fe6_a09e) << 32;
    const SQRT_HALF_BITS: u64 = 0x3fe6_a09e << 32;
    const MANTISSA_MASK: u64 = (1 << 52) - 1;
    // As an integer's bits are the lowest of a float in [2^52, 2^53), this much has to be taken off
    // again.
    const TWO_POW_52_BITS: u64 = 0x4330_0000_0000_0000;
    const EXPONENT_OFFSET: f64 = (1_u64 << 52) as f64 + 1023.0;
    let moved = number.to_bits().wrapping_add(SQRT_HALF_TO_ONE_BITS);
    let exponent = f64::from_bits(TWO_POW_52_BITS | (moved >> 52)) - EXPONENT_OFFSET;
    let f = f64::from_bits((moved & MANTISSA_MASK).wrapping_add(SQRT_HALF_BITS)) - 1.0;
    let hfsq = 0.5 * f * f;
    let s = f / (2.0 + f);
    let z = s * s;
    let w = z * z;
    let t1 = w * (LOG_COEFFICIENTS[1] + w * (LOG_COEFFICIENTS[3] + w * LOG_COEFFICIENTS[5]));
    let t2 = z
        * (LOG_COEFFICIENTS[0]
            + w * (LOG_COEFFICIENTS[2] + w * (LOG_COEFFICIENTS[4] + w * LOG_COEFFICIENTS[6])));
    s * (hfsq + (t2 + t1)) + exponent * LN2_LOW - hfsq + f + exponent * LN2_HIGH
}

const LN2_HIGH: f64 = 6.931_471_803_691_238e-1;
const LN2_LOW: f64 = 1.908_214_929_270_587_7e-10;
const LOG_COEFFICIENTS: [f64; 7] = [
    6.666_666_666_666_735e-1,
    3.999_999_999_940_942e-1,
    2.857_142_874_366_239e-1,
    2.222_219_843_214_978_4e-1,
    1.818_357_216_161_805e-1,
    1.531_383_769_920_937_3e-1,
    1.479_819_860_511_658_6e-1,
];

/// Replaces each number in (0, 1) with its standard normal quantile, as [`super::normal_quantile`]
/// gives it.
pub fn normal_quantile(numbers: &mut [f64]) {
    if numbers.len() < MIN_VECTOR_LEN {
        numbers.iter_mut().for_each(|number| *number = super::normal_quantile(*number));
    } else {
        vectorised(
            #[inline(always)]
            || normal_quantiles(numbers),
        );
    }
}

/// The shortest slice that is vectorised; shorter ones are computed one number at a time.
const MIN_VECTOR_LEN: usize = 8;

/// The size of a batch whose tail quantiles are computed together. About one number in seven is in
/// a tail.
const QUANTILE_BATCH_SIZE: usize = 128;

#[inline(always)]
fn normal_quantiles(numbers: &mut [f64]) {
    let mut places = [0; QUANTILE_BATCH_SIZE];
    let mut given = [0.0; QUANTILE_BATCH_SIZE];
    let mut roots = [0.5; QUANTILE_BATCH_SIZE];
    let mut sizes = [0.0; QUANTILE_BATCH_SIZE];

    for batch in numbers.chunks_mut(QUANTILE_BATCH_SIZE) {
        let mut n_tails = 0;
        for (first, some) in (0..).step_by(MAX_FLAGS).zip(batch.chunks(MAX_FLAGS)) {
            for at in Positions::of(some.iter().map(|number| (number - 0.5).abs() > 0.425)) {
                (places[n_tails], given[n_tails]) = (first + at, some[at]);
                n_tails += 1;
            }
        }

        for number in batch.iter_mut() {
            let q = *number - 0.5;
            *number = q * evaluate_rational(0.180_625 - q * q, &CENTRE_QUANTILE_COEFFS);
        }

        // Whole vectors are faster than a remainder; what is computed beyond the tails is not used.
        let padded = n_tails.next_multiple_of(MIN_VECTOR_LEN);
        for ((root, size), given) in roots[..padded].iter_mut().zip(&mut sizes).zip(&given) {
            *root = super::sqrt(-logarithm(given.min(1.0 - given)));
            *size = evaluate_rational(*root - 1.6, &MIDDLE_COEFFS);
        }

        for (((place, root), size), given) in
            places[..n_tails].iter().zip(&roots).zip(&sizes).zip(&given)
        {
            let size =
                if *root <= 5.0 { *size } else { evaluate_rational(*root - 5.0, &TAIL_COEFFS) };
            batch[*place] = size.copysign(given - 0.5);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::math;
    use crate::random::{Key, Purpose, RandomSource};

    fn numbers() -> Vec<f64> {
        let mut numbers = vec![0.0; 100_000];
        RandomSource::new(3, 1).fill(Purpose::Reading, Key::NONE, Key::NONE, &mut numbers);
        numbers.extend([
            f64::MIN_POSITIVE,
            1e-300,
            f64::EPSILON,
            0.075,
            0.5,
            0.925,
            1.0 - f64::EPSILON / 2.0,
        ]);
        numbers
    }

    #[track_caller]
    fn check(given: &[f64], wide: impl Fn(&mut [f64]), plain: impl Fn(f64) -> f64) {
        let mut found = given.to_vec();
        wide(&mut found);
        for (given, found) in given.iter().zip(found) {
            assert_eq!(found.to_bits(), plain(*given).to_bits(), "{given:e}");
        }
    }

    #[test]
    fn logarithms_are_those_of_the_plain_twin() {
        let mut given = numbers();
        given.extend([1.0, 2.0, 0.707, 0.708, 1.414, 1.415, 1e300, f64::MAX]);
        given.extend(numbers().iter().map(|number| 1e6 * number));
        check(&given, super::ln, math::ln);
    }

    #[test]
    fn quantiles_are_those_of_the_plain_twin() {
        let numbers = numbers();
        check(&numbers, super::normal_quantile, math::normal_quantile);
        check(&numbers, super::normal_quantiles, math::normal_quantile);
        check(&[0.01; 300], super::normal_quantile, math::normal_quantile);
        for few in [0, 1, 7, 8, 9, 64, 65, 129] {
            check(&numbers[numbers.len() - few..], super::normal_quantile, math::normal_quantile);
        }
    }
}
