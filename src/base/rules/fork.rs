//! Nouns' fork: a minority that is large enough leaves together and takes its share of the
//! treasury.

use super::exit::part_of;
use crate::units::Ratio;

/// The tokens that decide whether a fork can take place: those in escrow, and the supply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork {
    /// Tokens in the hands of members.
    pub adjusted_supply: u128,
    /// Tokens of those who want to leave.
    pub in_escrow: u128,
    /// Share that must be exceeded, ten-thousandths of the supply.
    pub threshold_bps: u64,
}

impl Fork {
    /// Tokens that must be exceeded, rounded down.
    pub fn threshold(&self) -> u128 {
        Ratio { num: self.threshold_bps, den: 10_000 }.floor_of_tokens(self.adjusted_supply)
    }

    /// Returns whether the fork can be carried out. The tokens in escrow must exceed the threshold.
    pub fn executable(&self) -> bool {
        self.in_escrow > self.threshold()
    }

    /// Returns the part of a treasury's asset that the forking members take, rounded down; 0 if the
    /// fork cannot be carried out.
    ///
    /// # Source
    /// nounsDAO/nouns-monorepo @86a781ec, `contracts/governance/fork/NounsDAOFork.sol`.
    pub fn sent(&self, treasury: u128) -> u128 {
        if self.executable() { part_of(treasury, self.in_escrow, self.adjusted_supply) } else { 0 }
    }
}
