//! The token accounts named in a test vector.

use super::VectorError;
use super::input::Input;
use std::collections::BTreeMap;

/// Accounts by name, with their tokens.
pub(crate) struct Accounts<'v>(BTreeMap<&'v str, u128>);

impl<'v> Accounts<'v> {
    /// Those of `weights`.
    pub(crate) fn read(given: &Input<'v>) -> Result<Accounts<'v>, VectorError> {
        let weights = given.get("weights")?.entries()?;
        weights
            .into_iter()
            .map(|(name, weight)| Ok((name, weight.tokens()?)))
            .collect::<Result<_, VectorError>>()
            .map(Accounts)
    }

    /// The name and the tokens of an account. One that no weight is given for has none, and may
    /// vote all the same.
    pub(crate) fn find(&self, name: &Input<'v>) -> Result<(&'v str, u128), VectorError> {
        let name = name.text()?;
        Ok((name, self.0.get(name).copied().unwrap_or(0)))
    }
}
