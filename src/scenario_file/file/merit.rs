//! The default merit of requests whose outcomes are known.
//!
//! A table without a refusal holds what was found good enough, like prepared business. The first
//! few refusals show that requests vary, and further ones that they are worse. The constants are
//! measured: with them, a board or a treasurer with default traits refuses about the table's share.
//! `tests/it/engine/requests.rs` repeats that measurement.

use super::DistributionSpec;
use folkmoot_base::math::normal_quantile;
use folkmoot_base::random::Distribution;

const PREPARED_MEAN: f64 = 2.0;
const PREPARED_SD: f64 = 0.5;

/// The merit of proposals that seldom do harm.
pub(super) const PREPARED_MERIT: DistributionSpec =
    DistributionSpec(Distribution::Normal { mean: PREPARED_MEAN, sd: PREPARED_SD });

/// The mean merit at which default members refuse half of the requests.
const MEAN_AT_HALF: f64 = -0.1;

/// How much the mean rises for each standard deviation by which fewer requests are refused.
const MEAN_PER_DEVIATION: f64 = 0.87;

/// The spread at which default members refuse `RARE_SHARE` of the requests while their mean is
/// still near that of prepared business.
const VARIED_SD: f64 = 1.25;
const RARE_SHARE: f64 = 0.01;

/// The shares refused beyond which the mean no longer changes.
const SHARES: std::ops::RangeInclusive<f64> = 0.001..=0.99;

/// Returns the merit of requests of which a share, from 0 to 1, is refused.
pub(super) fn merit_at(refused_share: f64) -> DistributionSpec {
    let deviations = -normal_quantile(refused_share.clamp(*SHARES.start(), *SHARES.end()));
    let mean = (MEAN_AT_HALF + MEAN_PER_DEVIATION * deviations).min(PREPARED_MEAN);
    let sd = PREPARED_SD + (VARIED_SD - PREPARED_SD) * (refused_share / RARE_SHARE).min(1.0);

    let [mean, sd] = [mean, sd].map(|number| (100.0 * number).round() / 100.0);
    DistributionSpec(Distribution::Normal { mean, sd })
}
