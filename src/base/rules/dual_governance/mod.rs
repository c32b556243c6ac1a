//! Lido's dual governance: the more stake protests, the longer decisions wait; with enough of it
//! they wait until it has left.
//!
//! ```text
//! Normal --R1--> VetoSignalling <--protest grows-- Deactivation --3 d--> VetoCooldown
//!                  |       `--timelock over, R below R2--^                   ^   `--5 h--> Normal
//!                  `--R2 held for the longest timelock--> RageQuit --all out-'
//! ```
//!
//! Moments and lengths are seconds; support is a share of all stake in 10^-18.

pub mod machine;

use crate::text::{Prose, exact_part};
use crate::units::Ratio;

/// The support of all stake, in units of 10^-18.
pub const WHOLE: u64 = 1_000_000_000_000_000_000;

/// The thresholds and durations of dual governance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Config {
    /// `R1`: the support at which a protest begins to delay decisions.
    pub first_seal: u64,
    /// `R2`: the support at which a protest can lead to a rage quit; above `first_seal`.
    pub second_seal: u64,
    /// `Lmin`: timelock at the first seal.
    pub min_duration: u64,
    /// `Lmax`: timelock from the second seal on.
    pub max_duration: u64,
    /// Shortest time of signalling after it begins or begins again.
    pub min_active: u64,
    /// Seconds between the end of veto signalling and the cooldown, in which a growing protest can
    /// resume the signalling.
    pub deactivation: u64,
    /// Length of the cooldown that follows a protest, in seconds.
    pub cooldown: u64,
    /// Withdrawal delay before any growth.
    pub withdraw_min: u64,
    /// Longest withdrawal delay.
    pub withdraw_max: u64,
    /// Growth of the withdrawal delay with each rage quit in a row.
    pub withdraw_growth: u64,
    /// The least time from a proposal's submission to its execution.
    pub proposal_min_timelock: u64,
}

impl Config {
    /// `T_lock`: how long support keeps decisions waiting. Reaching a seal is enough; between the
    /// two it grows in proportion, rounded down to a second.
    ///
    /// # Source
    /// lidofinance/dual-governance @0d31f5b3, `contracts/libraries/DualGovernanceConfig.sol`.
    pub fn timelock(&self, support: u64) -> u64 {
        if support < self.first_seal {
            return 0;
        }
        if support >= self.second_seal {
            return self.max_duration;
        }
        let above = u128::from(support - self.first_seal);
        let range = u128::from(self.max_duration.saturating_sub(self.min_duration));
        let grown = above * range / u128::from(self.second_seal - self.first_seal);
        self.min_duration
            + u64::try_from(grown).expect("a part of a length is no longer than the length")
    }

    /// How long those who left in a rage quit wait for their money.
    ///
    /// * `round`: rage quits in a row, this one included, so that the first waits one growth longer
    ///   than the minimum.
    ///
    /// # Source
    /// As [`Config::timelock`]. An older document has it grow with the square.
    pub fn withdraw_delay(&self, round: u64) -> u64 {
        self.withdraw_min
            .saturating_add(self.withdraw_growth.saturating_mul(round))
            .min(self.withdraw_max)
    }

    /// Describes the mechanism in full sentences. `rage_quit` is how long a rage quit takes, and
    /// `time` formats a length.
    pub fn provisions(&self, rage_quit: u64, time: &dyn Fn(u64) -> String) -> Prose {
        // A share such as a third has lost its last digits here.
        let share = |support: u64| {
            Ratio::new(support / (WHOLE / 1_000_000), 1_000_000).map(exact_part).unwrap_or_default()
        };
        // A strict seal is one part above its share.
        let seal = |support: u64| {
            if support % (WHOLE / 1_000_000) == 1 { "more than " } else { "" }.to_owned()
                + &share(support)
        };
        let first = seal(self.first_seal);
        let second = seal(self.second_seal);
        let [least, growth, most] =
            [self.withdraw_min, self.withdraw_growth, self.withdraw_max].map(time);
        Prose::of(format!("a protest by {first} of all votes holds decisions back for {}", time(self.min_duration)))
            .and(format!("that time grows evenly with the protest, to {} at {second}", time(self.max_duration)))
            .and_if(self.min_active > 0, format!("once begun, a protest lasts at least {}", time(self.min_active)))
            .and(format!("if {second} still protest by then, they leave, and decisions wait another {}", time(rage_quit)))
            .and(format!("they wait {least} for their money, plus {growth} for each such departure in a row, but {most} at most"))
            .and(format!("a smaller protest ends {} after its time is up, unless it grows again", time(self.deactivation)))
            .and(format!("requests from before the protest then have {} to go ahead", time(self.cooldown)))
            .and("no new request is taken in these last two periods")
    }
}
