//! Parses the quota of a voting game: votes or a share, and how ties are resolved.

use super::sheet::format_decimal;
use crate::cli::Failure;
use folkmoot_base::power::BigUint;
use folkmoot_engine::scenario::{TokenAmount, has_two_meanings, ratio_of};

/// A unit of weight, as a decimal number of votes.
pub(crate) struct VoteUnit {
    /// The number of parts of a vote that make one unit of weight.
    pub parts: BigUint,
    /// A vote has ten to the power of this many parts.
    pub places: u32,
}

/// Parses `8`, `60%` or `2/3`, with an optional `>`, and returns the least winning amount in units
/// of weight and in parts of a vote.
///
/// * `total`: the weight of all seats, in units of weight.
///
/// # Errors
/// If the text is not a quota, or the quota is 0 or above the total.
pub(crate) fn parse(text: &str, total: u128, unit: &VoteUnit) -> Result<(u128, BigUint), Failure> {
    let votes = &unit.parts * total;
    let (strict, amount) = match text.trim().strip_prefix('>') {
        Some(rest) if rest.starts_with('=') => (false, &rest[1..]),
        Some(rest) => (true, rest),
        None => (false, text),
    };
    let amount = amount.trim();

    let wrong = |expected: &str, hint: &str| {
        Failure::wrong("--quota", &format!("`{text}`"), expected, hint)
    };
    let examples = "write `8` for votes, `60%` or `2/3` for a share of all votes, or `'> 50%'` for more than half";
    let least = if amount.contains(['%', '/']) {
        let share =
            ratio_of(amount).ok_or_else(|| wrong("whole votes or a share of them", examples))?;
        let parts = &votes * share.num;
        let whole = &parts / share.den;
        let rest = &parts % share.den;
        whole + u8::from(strict || rest.bits() > 0)
    } else {
        // Where seats hold whole votes, or thousands of them, `0.5` is a share without its sign.
        let is_below_one = |parts: &BigUint| *parts < BigUint::from(10_u8).pow(unit.places);
        let is_fraction = |quota: &TokenAmount| {
            unit.places > 0
                && (!amount.starts_with('0') || is_below_one(&(&votes / 2_u8)) || quota.is_whole())
        };
        let quota = TokenAmount::parse(amount).filter(|quota| {
            !amount.contains('.') || is_fraction(quota) && !has_two_meanings(amount)
        });
        let quota = quota.ok_or_else(|| wrong("whole votes or a share of them", examples))?;
        quota.in_parts(unit.places) + u8::from(strict || quota.places() > unit.places)
    };

    match u128::try_from((&least + &unit.parts - 1_u8) / &unit.parts) {
        Ok(0) => Err(wrong(
            "a quota of at least 1",
            "with a quota of 0 every coalition wins, so no seat has power",
        )),
        Ok(weight) if weight <= total => Ok((weight, least)),
        _ => Err(wrong(
            &format!("at most the total of {} votes", format_decimal(votes, unit.places)),
            "a share such as `'> 50%'` works with any total",
        )),
    }
}
