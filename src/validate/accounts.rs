//! Accounts of tokens that a vector names.

use super::VectorError;
use super::input::Input;
use super::live::Unit;
use folkmoot_base::units::Weight;
use std::collections::BTreeMap;

/// Accounts by name, with their tokens.
pub struct Accounts<'v>(BTreeMap<&'v str, u128>);

impl<'v> Accounts<'v> {
    /// Those of `weights`.
    pub fn read(given: &Input<'v>) -> Result<Accounts<'v>, VectorError> {
        let weights = given.get("weights")?.entries()?;
        weights.into_iter().map(|(name, weight)| Ok((name, weight.tokens()?))).collect::<Result<_, VectorError>>().map(Accounts)
    }

    /// The name and the tokens of an account. One that no weight is given for has none, and may vote all the same.
    pub fn find(&self, name: &Input<'v>) -> Result<(&'v str, u128), VectorError> {
        let name = name.text()?;
        Ok((name, self.0.get(name).copied().unwrap_or(0)))
    }

    /// The unit in which their tokens, all together, and these amounts are weights; and all of theirs.
    pub fn unit(&self, given: &Input, amounts: &[u128]) -> Result<(Unit, Weight), VectorError> {
        let all: Vec<u128> = self.0.values().chain(amounts).copied().collect();
        let unit = Unit::of(given, &all)?;
        Ok((unit, unit.weight(self.0.values().sum())))
    }
}
