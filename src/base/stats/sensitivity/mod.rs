//! How much an outcome depends on each of several inputs.
//!
//! ```text
//!   design of the rows       what is estimated                                                 what it is ranked by
//!   Morris' walks        ->  mu*, mu, sigma of the elementary effects                          mu*
//!   Saltelli's blocks    ->  Sobol' indices, first and total order                             total order
//!   any other            ->  PAWN: how far an input moves the whole distribution; PRCC         PAWN
//! ```
//!
//! Everything here works on columns of numbers, without scenarios, files or runs. A design row has
//! one value per replicate. Replicate `r` uses the same random numbers in every row, so paired
//! differences estimate the noise between two rows. Each measure has a noise floor, because noise
//! alone makes a mean of magnitudes positive: in 19 of 20 studies no inert input exceeds its floor
//! on any measure. Without it, one of twenty inert inputs would appear to matter.
//!
//! What the rows cannot estimate is omitted, never 0. Indices are never clipped: a negative
//! first-order index means too few rows.

mod any_design;
mod collinearity;
mod input;
mod morris;
mod noise;
mod partial_correlation;
mod pawn;
mod regression;
mod resample;
mod sobol;

pub use any_design::{given, together};
pub use input::Input;
pub use morris::morris;
pub use noise::noise;
#[doc(hidden)]
pub use partial_correlation::ranks;
pub use regression::{correlations, take_out};
pub use sobol::sobol;

use super::mean;
use crate::random::{Key, RandomSource};

/// The values of an outcome at one row of a design, by replicate; `None` where a replicate has
/// none.
pub type Cell = Vec<Option<f64>>;

/// What is estimated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Measure {
    /// Mean size of the elementary effects, in units of the outcome over the whole range of the
    /// input.
    MuStar,
    /// Mean of the elementary effects, likewise; near 0 with a large [`Measure::MuStar`], effects
    /// have both signs.
    Mu,
    /// Standard deviation of the elementary effects, likewise: curvature and interaction with other
    /// inputs.
    Sigma,
    /// Share of the outcome's variance that is gone once the input is known, alone and with all
    /// others.
    TotalOrder,
    /// Share of the outcome's variance that the input makes alone.
    FirstOrder,
    /// Mean distance of Kolmogorov and Smirnov between the outcome in a slice of the input and
    /// everywhere, 0 to 1.
    Pawn,
    /// Partial rank correlation of input and outcome, the other inputs held, -1 to 1.
    Prcc,
    /// The same for an input that is collinear with others, which are not held constant: the
    /// correlation is theirs as well.
    PrccTogether,
    /// What the ranking measure goes beyond for no input without influence, in 19 of 20 studies.
    Floor,
    /// The same of the size of [`Measure::Prcc`] and [`Measure::PrccTogether`].
    PrccFloor,
    /// Share of the variance of one run that the random numbers make, whatever the inputs.
    DiceShare,
    /// Share of the variance between the means of rows that the random numbers have left there.
    NoiseShare,
}

impl Measure {
    /// Its name in tables.
    pub fn name(self) -> &'static str {
        match self {
            Measure::MuStar => "mu_star",
            Measure::Mu => "mu",
            Measure::Sigma => "sigma",
            Measure::TotalOrder => "total_order",
            Measure::FirstOrder => "first_order",
            Measure::Pawn => "pawn",
            Measure::Prcc => "prcc",
            Measure::PrccTogether => "prcc_together",
            Measure::Floor => "floor",
            Measure::PrccFloor => "prcc_floor",
            Measure::DiceShare => "dice_share",
            Measure::NoiseShare => "noise_share",
        }
    }

    /// Whether inputs are ranked by it.
    pub fn ranks(self) -> bool {
        matches!(self, Measure::MuStar | Measure::TotalOrder | Measure::Pawn)
    }
}

/// Walks with values that an interval needs at least: a few resemble each other more than all do.
pub const WALKS: usize = 4;
/// Blocks likewise.
pub const BLOCKS: usize = 8;
/// Rows likewise.
pub const ROWS: usize = 20;

/// How the interval, or the floor, was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum How {
    /// Quantiles of resamples, further out where there are few: of walks, of blocks, or of rows.
    Bootstrap,
    /// 1.96 standard deviations of resamples on either side, for a measure that resampling itself
    /// raises.
    BootstrapSd,
    /// From the differences between replicates under the same random numbers, with signs dealt out
    /// at random.
    Pairs,
    /// From outcomes dealt out to the rows at random.
    Shuffles,
    /// From sums of squares, without an interval.
    Moments,
}

impl How {
    /// Its name in tables.
    pub fn name(self) -> &'static str {
        match self {
            How::Bootstrap => "bootstrap",
            How::BootstrapSd => "bootstrap_sd",
            How::Pairs => "pairs",
            How::Shuffles => "shuffles",
            How::Moments => "moments",
        }
    }
}

/// One estimate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Estimate {
    /// Number of the input; `None` for what concerns the random numbers.
    pub input: Option<usize>,
    /// What it is.
    pub measure: Measure,
    /// Its value.
    pub value: f64,
    /// The 95 % interval; `None` for a floor, and where there are too few rows.
    pub interval: Option<(f64, f64)>,
    /// How interval or floor was made.
    pub how: How,
    /// Walks, blocks or rows that it rests on.
    pub n: usize,
}

/// Where resamples and shuffles come from: the same numbers for the same seed and subject.
#[derive(Clone, Copy, Debug)]
pub struct Luck<'d> {
    /// Random numbers of the seed.
    pub dice: &'d RandomSource,
    /// What is resampled: the outcome's key.
    pub subject: Key,
}

/// Standard normal deviate that 19 of 20 stay within, on both sides.
const Z_95: f64 = 1.959_963_984_540_054;

/// Studies in which chance may pass for influence.
const ALPHA_LEVEL: f64 = 0.05;

/// Mean over the replicates that have a value.
fn replicate_mean(cell: &Cell) -> Option<f64> {
    mean(&cell.iter().flatten().copied().collect::<Vec<f64>>())
}

#[cfg(test)]
mod reference_tests;
