//! The only transcendental functions of a run, through libm: the same bits on every platform.
//!
//! The standard library leaves the precision of `exp`, `ln` and the like open, and links them from
//! the machine. Everything here is either a call into the pure-Rust libm or arithmetic that IEEE
//! 754 fixes. `clippy.toml` bans the rest.

pub mod fraction;
pub mod simd;
pub mod wide;

/// Returns `e` to the power of `x`.
pub fn exp(x: f64) -> f64 {
    libm::exp(x)
}

/// Returns the natural logarithm of `x`.
pub fn ln(x: f64) -> f64 {
    libm::log(x)
}

/// Returns `ln(1 + x)`, without loss of precision for small `x`.
pub fn ln_1p(x: f64) -> f64 {
    libm::log1p(x)
}

/// Returns `x` to the power of `y`.
pub fn pow(x: f64, y: f64) -> f64 {
    libm::pow(x, y)
}

/// Sine of an angle in radians.
pub fn sin(x: f64) -> f64 {
    libm::sin(x)
}

/// Cosine of an angle in radians.
pub fn cos(x: f64) -> f64 {
    libm::cos(x)
}

/// Natural logarithm of the gamma function, for positive `x`.
pub fn ln_gamma(x: f64) -> f64 {
    libm::lgamma(x)
}

/// Square root; fixed by IEEE 754, here so that readers find all of them in one place.
pub fn sqrt(x: f64) -> f64 {
    x.sqrt()
}

/// Probability that a standard normal variate is below `x`.
pub fn normal_cdf(x: f64) -> f64 {
    0.5 * libm::erfc(-x / std::f64::consts::SQRT_2)
}

/// Density of the standard normal distribution at `x`.
pub fn normal_pdf(x: f64) -> f64 {
    const INV_SQRT_TAU: f64 = 0.398_942_280_401_432_7;
    INV_SQRT_TAU * exp(-0.5 * x * x)
}

/// The value that a standard normal variate stays below with probability `p`, for `p` strictly
/// between 0 and 1.
///
/// # Source
/// Wichura, "Algorithm AS 241: The Percentage Points of the Normal Distribution" (1988), PPND16:
/// relative error about 1e-16.
pub fn normal_quantile(p: f64) -> f64 {
    let q = p - 0.5;
    if q.abs() <= 0.425 {
        let r = 0.180_625 - q * q;
        return q * evaluate_rational(r, &CENTRE_QUANTILE_COEFFS);
    }
    let tail = if q < 0.0 { p } else { 1.0 - p };
    let r = sqrt(-ln(tail));
    let x = if r <= 5.0 {
        evaluate_rational(r - 1.6, &MIDDLE_COEFFS)
    } else {
        evaluate_rational(r - 5.0, &TAIL_COEFFS)
    };
    if q < 0.0 { -x } else { x }
}

/// Coefficients of a rational function, highest power first: of the numerator, and of the
/// denominator.
type Rational = [(f64, f64); 8];

#[inline(always)]
fn evaluate_rational(r: f64, coefficients: &Rational) -> f64 {
    let above = coefficients.iter().fold(0.0, |sum, (above, _)| sum * r + above);
    let below = coefficients.iter().fold(0.0, |sum, (_, below)| sum * r + below);
    above / below
}

const CENTRE_QUANTILE_COEFFS: Rational = [
    (2_509.080_928_730_122_7, 5_226.495_278_852_546),
    (33_430.575_583_588_13, 28_729.085_735_721_943),
    (67_265.770_927_008_7, 39_307.895_800_092_71),
    (45_921.953_931_549_87, 21_213.794_301_586_597),
    (13_731.693_765_509_46, 5_394.196_021_424_751),
    (1_971.590_950_306_551_3, 687.187_007_492_057_9),
    (133.141_667_891_784_38, 42.313_330_701_600_91),
    (3.387_132_872_796_366_5, 1.0),
];

const MIDDLE_COEFFS: Rational = [
    (7.745_450_142_783_414e-4, 1.050_750_071_644_416_9e-9),
    (0.022_723_844_989_269_184, 5.475_938_084_995_345e-4),
    (0.241_780_725_177_450_6, 0.015_198_666_563_616_457),
    (1.270_458_252_452_368_4, 0.148_103_976_427_480_08),
    (3.647_848_324_763_204_5, 0.689_767_334_985_1),
    (5.769_497_221_460_691, 1.676_384_830_183_803_8),
    (4.630_337_846_156_546, 2.053_191_626_637_759),
    (1.423_437_110_749_683_5, 1.0),
];

const TAIL_COEFFS: Rational = [
    (2.010_334_399_292_288_1e-7, 2.044_263_103_389_939_8e-15),
    (2.711_555_568_743_487_6e-5, 1.421_511_758_316_446e-7),
    (0.001_242_660_947_388_078_4, 1.846_318_317_510_054_8e-5),
    (0.026_532_189_526_576_124, 7.868_691_311_456_133e-4),
    (0.296_560_571_828_504_87, 0.014_875_361_290_850_615),
    (1.784_826_539_917_291_3, 0.136_929_880_922_735_8),
    (5.463_784_911_164_114, 0.599_832_206_555_888),
    (6.657_904_643_501_104, 1.0),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_quantile_inverts_the_distribution_function() {
        for k in 1..2_000 {
            let p = f64::from(k) / 2_000.0;
            assert!((normal_cdf(normal_quantile(p)) - p).abs() < 1e-14, "p = {p}");
        }
        for p in [1e-300, 1e-20, 1e-9] {
            assert!((normal_cdf(normal_quantile(p)) / p - 1.0).abs() < 1e-11, "p = {p}");
        }
    }

    #[test]
    fn the_quantile_meets_printed_tables() {
        for (p, z) in [
            (0.975, 1.959_963_984_540_054),
            (0.995, 2.575_829_303_548_901),
            (0.5, 0.0),
            (0.1, -1.281_551_565_544_600_4),
        ] {
            assert!((normal_quantile(p) - z).abs() < 1e-15 * 10.0, "p = {p}");
        }
    }
}
