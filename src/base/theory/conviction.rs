//! Closed forms for conviction, which grows while support stays.

use crate::math;
use crate::units::Ratio;
use crate::written::Length;

/// Conviction after `t` blocks: `alpha^t y0 + x (1 - alpha^t) / (1 - alpha)`.
///
/// * `alpha`: what is left of conviction after a block, 0 to below 1. `y0`: at the start. `stake`:
///   tokens that stay.
///
/// # Source
/// 1Hive/conviction-voting-app @27df568f; the contract rounds to the unit.
pub fn after(alpha: f64, t: f64, y0: f64, stake: f64) -> f64 {
    let left = math::pow(alpha, t);
    left * y0 + stake * (1.0 - left) / (1.0 - alpha)
}

/// The parameters that set how much conviction a request from a pool needs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pool {
    /// What is left of conviction after a block, 0 to below 1.
    pub alpha: f64,
    /// Exclusive upper limit on the share of the pool that a request may ask for.
    pub beta: f64,
    /// Scale of the threshold.
    pub rho: f64,
}

impl Pool {
    /// Conviction that a request must exceed; `None` where it asks for too much to ever pass.
    ///
    /// * `share`: the share of the pool that is requested.
    /// * `stake`: the tokens that support any request, raised to the minimum that counts.
    ///
    /// # Source
    /// As [`after`]: `rho S / ((1 - alpha) (beta - r)^2)`.
    pub fn threshold(&self, share: f64, stake: f64) -> Option<f64> {
        Some(self.least_share(share)? * stake / (1.0 - self.alpha))
    }

    /// Least share of the active stake that can ever carry a request; above 1 none can.
    ///
    /// # Source
    /// As [`after`]: `rho / (beta - r)^2`.
    pub fn least_share(&self, share: f64) -> Option<f64> {
        let room = self.beta - share;
        (room > 0.0).then(|| self.rho / (room * room))
    }
}

/// Blocks until conviction reaches a threshold; `None` if it never does, 0 if it has.
///
/// # Source
/// As [`after`], `getRemainingTimeToPass`.
pub fn blocks_to(alpha: f64, threshold: f64, y0: f64, stake: f64) -> Option<f64> {
    let ceiling = stake / (1.0 - alpha);
    if y0 >= threshold {
        return Some(0.0);
    }
    // A threshold within rounding error of the ceiling is never reached.
    (threshold < ceiling * (1.0 - 1e-12))
        .then(|| math::ln((threshold - ceiling) / (y0 - ceiling)) / math::ln(alpha))
}

/// Converts a half-life to `alpha`, the share of conviction that remains after a tick. The result
/// is below 1, in parts per ten million as in the contract.
pub fn keeps(half_life: Length, tick: Length) -> Ratio {
    const DECAY_DENOMINATOR: u64 = 10_000_000;
    let ticks = half_life.0 as f64 / tick.0.max(1) as f64;
    let keeps = (math::exp(-std::f64::consts::LN_2 / ticks.max(f64::MIN_POSITIVE))
        * DECAY_DENOMINATOR as f64) as u64;
    Ratio { num: keeps.min(DECAY_DENOMINATOR - 1), den: DECAY_DENOMINATOR }
}

/// Blocks in which half of a conviction without support is gone.
pub fn half_life(alpha: f64) -> f64 {
    math::ln(0.5) / math::ln(alpha)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_never_covered_takes_for_ever_and_what_is_reached_no_time() {
        assert_eq!(blocks_to(0.9, 150_000.0, 0.0, 15_000.0), None);
        assert_eq!(blocks_to(0.9, 5.0, 5.0, 0.0), Some(0.0));
    }
}
