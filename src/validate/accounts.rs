//! The token accounts named in a test vector.

use super::VectorError;
use super::input::Input;
use std::collections::BTreeMap;

/// Accounts by name, with their tokens.
pub(crate) struct Accounts<'v>(BTreeMap<&'v str, u128>);

impl<'v> Accounts<'v> {
    /// Reads the accounts from the input `weights`.
    pub(crate) fn read(given: &Input<'v>) -> Result<Accounts<'v>, VectorError> {
        let weights = given.get("weights")?.entries()?;
        weights
            .into_iter()
            .map(|(name, weight)| Ok((name, weight.tokens()?)))
            .collect::<Result<_, VectorError>>()
            .map(Accounts)
    }

    /// Returns the name and the tokens of an account. An account that `weights` does not list has
    /// no tokens, but may still vote.
    pub(crate) fn find(&self, name: &Input<'v>) -> Result<(&'v str, u128), VectorError> {
        let name = name.text()?;
        Ok((name, self.0.get(name).copied().unwrap_or(0)))
    }
}
