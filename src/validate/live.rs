//! Votes that somebody counted elsewhere, put to the rule that simulations run.

use super::VectorError;
use super::input::Input;
use folkmoot_base::rules::{Count, Facts, Side};
use folkmoot_base::units::{Ticks, Weight};

/// What a weight of 1 stands for in tokens: one of them, or the smallest power of ten in which all amounts are whole and fit into 64 bits.
#[derive(Clone, Copy)]
pub struct Unit(u128);

impl Unit {
    /// Of all amounts in question.
    ///
    /// # Errors
    /// Amounts that no such unit brings into 64 bits.
    pub fn of(given: &Input, amounts: &[u128]) -> Result<Unit, VectorError> {
        let sum = amounts.iter().fold(0, |sum: u128, amount| sum.saturating_add(*amount));
        let mut unit = 1;
        while u64::try_from(sum / unit).is_err() {
            unit *= 10;
            if amounts.iter().any(|amount| amount % unit != 0) {
                return Err(given.refused("amounts of fewer digits", "the rule counts in 64 bits"));
            }
        }
        Ok(Unit(unit))
    }

    /// A weight, of one of these amounts.
    pub fn weight(self, amount: u128) -> Weight {
        Weight(u64::try_from(amount / self.0).unwrap_or(u64::MAX))
    }

    /// The tokens of a weight.
    pub fn tokens(self, weight: Weight) -> u128 {
        u128::from(weight.0) * self.0
    }
}

/// Amounts of tokens as weights.
///
/// # Errors
/// Amounts that do not fit into 64 bits together.
pub fn weights<const N: usize>(given: &Input, keys: [&str; N]) -> Result<[Weight; N], VectorError> {
    let mut amounts = [0; N];
    for (amount, key) in amounts.iter_mut().zip(keys) {
        *amount = given.get(key)?.tokens()?;
    }
    let unit = Unit::of(given, &amounts)?;
    Ok(amounts.map(|amount| unit.weight(amount)))
}

/// A length of time; what does not fit into 32 bits has no end.
pub fn ticks(length: u64) -> Ticks {
    Ticks(u32::try_from(length).unwrap_or(u32::MAX))
}

/// Somebody with this weight.
pub fn side(weight: Weight) -> Side {
    Side { seats: u32::from(weight.0 > 0), weight }
}

/// A question with these ballots, on the first morning of a window of one day or on its last evening.
pub fn ballots([yes, no, abstain, all]: [Weight; 4], is_open: bool) -> Facts<'static> {
    let count = Count { yes: side(yes), no: side(no), abstain: side(abstain) };
    // One seat for each side, and one for those who are silent.
    let electorate = Side { seats: 4, weight: all };
    Facts { elapsed: Ticks(u32::from(!is_open)), count, tabled: false, ..Facts::all_spoken(electorate) }
}
