//! The number of replicates of a report, and whether the user chose it.
//!
//! Some figures take several runs for each replicate, and so use fewer replicates by default. A
//! number that the user gives holds for these figures too.

use super::staging::N_DAYS_TO_LEAVE;
use folkmoot_engine::scenario::Scenario;

/// The usual number of replicates of a dispute, which gives a share to within a few points. Large
/// organisations and long runs get fewer, because they are slow and vary less.
const N_REPLICATES: u64 = 20;
const N_REPLICATES_IF_LARGE: u64 = 5;
const MAX_MEMBERS_IF_SMALL: u32 = 1_000;
const N_REPLICATES_IF_LONG: u64 = 3;
const MAX_DAYS_IF_SHORT: f64 = 3_660.0;

/// The number of replicates of a report's ordinary runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicateCount {
    /// The number of replicates.
    pub n: u64,
    /// Whether the user gave the number.
    pub is_given: bool,
}

impl ReplicateCount {
    /// Returns the number that the user has `given`, or else the default.
    pub fn new(given: Option<u64>, default: u64) -> ReplicateCount {
        ReplicateCount { n: given.unwrap_or(default), is_given: given.is_some() }
    }

    /// Returns the number of replicates of a figure that by default has at most `usual` ones.
    pub(crate) fn or_at_most(self, usual: u64) -> u64 {
        if self.is_given { self.n } else { self.n.min(usual) }
    }

    /// Returns the number of replicates in which the disputes of a rule set are staged.
    pub fn of_disputes(self, scenario: &Scenario) -> u64 {
        let n_members: u32 = scenario.groups.iter().map(|group| group.count).sum();
        let usual = if scenario.clock.days(scenario.horizon) > MAX_DAYS_IF_SHORT {
            N_REPLICATES_IF_LONG
        } else if n_members > MAX_MEMBERS_IF_SMALL {
            N_REPLICATES_IF_LARGE
        } else {
            N_REPLICATES
        };
        self.or_at_most(usual)
    }

    /// Returns the number of replicates in which a side leaves on an ordinary day. By default each
    /// day is taken equally often, which makes a mean of few runs much more precise.
    pub(super) fn of_withdrawals(self, scenario: &Scenario) -> u64 {
        if self.is_given {
            return self.n;
        }

        let n_days = u64::from(N_DAYS_TO_LEAVE);
        (self.of_disputes(scenario) / n_days).max(1) * n_days
    }
}
