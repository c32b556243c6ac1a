//! Chooses the precision of voting weight for tokens and money.
//!
//! Weight is a whole number of small units whose sums must fit 64 bits. A millionth of a vote
//! serves wherever all holdings are multiples of it and there are fewer than some 10^12 votes.
//! Elsewhere another unit does, so that registers of any length are exact:
//!
//! ```text
//!   weight = holding / common divisor of all holdings * largest power of ten that leaves room
//! ```
//!
//! Shares of weight are unchanged. [`super::weight`] converts the amounts of votes in rules to the
//! same unit.

use super::Resolver;
use crate::scenario::Distribution;
use crate::scenario::file::token_amount::TokenAmount;
use crate::scenario::file::{DistributionSpec, GroupFile, MemberFile, Traits};
use folkmoot_base::units::{Money, Weight, common_measure};
use num_bigint::BigUint;

/// The largest total weight of all seats, and the largest total of money in hundredths: a quarter
/// of what fits in a `u64`.
const MAX_TOTAL_WEIGHT: u64 = u64::MAX / 4;

/// The decimal places to which votes are counted, unless listed token holdings need more.
const DEFAULT_DECIMALS: u32 = 6;

/// The most decimal places that a token can have.
pub(super) const MAX_DECIMALS: u32 = 40;

/// The power of ten from which a number of whole tokens is implausibly large.
const EXCESSIVE_EXPONENT: u32 = 18;

/// The scale that converts holdings of tokens and money to whole units of voting weight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Grain {
    /// The number of places by which the decimal point of a token holding is shifted to make an
    /// integer.
    places: u32,
    /// The number by which an integer holding is divided, after `factor`, to give its weight.
    divisor: BigUint,
    /// The number by which an integer holding is multiplied, before `divisor`, to give its weight.
    factor: BigUint,
    /// The units of weight in one hundredth of a major unit of money.
    pub per_hundredth: u64,
}

impl Default for Grain {
    /// Returns the scale that counts in millionths of a vote.
    fn default() -> Grain {
        let one = BigUint::from(1_u8);
        Grain {
            places: DEFAULT_DECIMALS,
            divisor: one.clone(),
            factor: one,
            per_hundredth: Weight::ONE.0 / Money::MAJOR,
        }
    }
}

impl Grain {
    /// Returns whether tokens are counted in millionths of a vote.
    pub(crate) fn is_usual(&self) -> bool {
        self.places == DEFAULT_DECIMALS && self.divisor == self.factor
    }

    /// Returns the units of weight in one token.
    pub(crate) fn per_token(&self) -> f64 {
        let float =
            |number: BigUint| number.to_string().parse::<f64>().expect("digits are a number");
        float(ten_pow(self.places) * &self.factor) / float(self.divisor.clone())
    }

    /// Converts a member's tokens to weight, rounding down. With `decimals`, `held` counts the
    /// token's smallest units; without, it counts whole tokens.
    pub(crate) fn weight(&self, held: &TokenAmount, decimals: Option<u32>) -> Weight {
        saturating_weight(
            holding_with_decimals(held, decimals, self.places) * &self.factor / &self.divisor,
        )
    }

    /// Converts `votes`, in millionths of a vote, to this scale's unit of token weight, rounding
    /// up.
    pub(crate) fn at_least(&self, votes: Weight) -> Weight {
        let parts = BigUint::from(votes.0) * ten_pow(self.places - DEFAULT_DECIMALS) * &self.factor;
        saturating_weight((parts + &self.divisor - 1_u8) / &self.divisor)
    }

    /// Converts `votes`, in millionths of a vote, to this scale's unit of token weight, rounding
    /// down.
    pub(crate) fn at_most(&self, votes: Weight) -> Weight {
        saturating_weight(
            BigUint::from(votes.0) * ten_pow(self.places - DEFAULT_DECIMALS) * &self.factor
                / &self.divisor,
        )
    }
}

/// Converts to a weight, saturating at `u64::MAX`, which is more than all seats weigh together.
fn saturating_weight(units: BigUint) -> Weight {
    Weight(u64::try_from(units).unwrap_or(u64::MAX))
}

impl Resolver<'_, '_> {
    /// Chooses a unit of weight in which all listed and drawn holdings can be summed without
    /// overflow.
    pub(super) fn choose_weight_precision(&mut self) -> Grain {
        self.check_token_units();
        let file = self.file;
        let per_hundredth = self.weight_per_cent();
        let groups = || file.people.0.iter().map(|(_, group)| group);
        let places = groups()
            .filter_map(|group| group.decimals)
            .max()
            .unwrap_or(0)
            .clamp(DEFAULT_DECIMALS, MAX_DECIMALS);

        let rows = || {
            groups().flat_map(|group| {
                group.members.iter().filter_map(|row| Some((row.tokens.as_ref()?, group.decimals)))
            })
        };
        let in_places = |(held, decimals)| holding_with_decimals(held, decimals, places);
        let listed: BigUint = rows().map(in_places).sum();
        let drawn = max_drawn_total(self, |row| row.tokens.is_some(), |traits| traits.tokens);
        let whole = listed
            + BigUint::from((drawn * Weight::ONE.0 as f64) as u128)
                * ten_pow(places - DEFAULT_DECIMALS);

        let exact: Vec<BigUint> =
            rows().filter(|(_, decimals)| decimals.is_some()).map(in_places).collect();
        let finer = ten_pow(places - DEFAULT_DECIMALS);
        let most = BigUint::from(MAX_TOTAL_WEIGHT);
        if whole <= &most * &finer && exact.iter().all(|held| (held % &finer) == BigUint::ZERO) {
            return Grain { per_hundredth, ..Grain::default() };
        }

        // Without a register to keep exact, any unit will do.
        let divisor = common_measure(exact.iter());
        let divisor = if divisor == BigUint::ZERO { ten_pow(2 * MAX_DECIMALS) } else { divisor };
        let whole = whole.max(BigUint::from(1_u8));
        let room = &most * &divisor / &whole;
        if room == BigUint::ZERO {
            let zeros = count_digits(&(whole / most));
            self.warn_rounded_holdings(zeros, places, &exact);
            return Grain {
                places,
                divisor: ten_pow(zeros),
                factor: BigUint::from(1_u8),
                per_hundredth,
            };
        }

        let factor = ten_pow(count_digits(&room) - 1);
        Grain { places, divisor, factor, per_hundredth }
    }

    /// Warns that holdings lose their last `zeros` digits, because their sum has too many. Does
    /// nothing if no group states `decimals`.
    fn warn_rounded_holdings(&mut self, zeros: u32, places: u32, held: &[BigUint]) {
        let file = self.file;
        let Some((name, _)) = file.people.0.iter().find(|(_, group)| group.decimals.is_some())
        else {
            return;
        };
        let rounded = rounded_down(zeros, places, held.iter());
        let message =
            format!("the holdings have too many digits to be added exactly: tokens are {rounded}");
        self.warn(
            &format!("people.{name}.decimals"),
            message,
            "accept this, or round the holdings in the table yourself",
        );
    }

    /// Reports holdings that seem to be written in another unit than `decimals` says.
    fn check_token_units(&mut self) {
        let file = self.file;
        let rows = |in_units: bool| {
            let groups =
                file.people.0.iter().filter(move |(_, group)| group.decimals.is_some() == in_units);
            let rows = groups.flat_map(|(name, group)| {
                group
                    .members
                    .iter()
                    .enumerate()
                    .map(move |(at, row)| ((name.as_str(), at, row), group.decimals))
            });
            rows.filter_map(|(row, decimals)| Some((row, row.2.tokens.as_ref()?, decimals)))
        };

        let all: BigUint = rows(true)
            .map(|(_, held, decimals)| holding_with_decimals(held, decimals, MAX_DECIMALS))
            .sum();
        let first = rows(true).find(|(_, held, _)| held.in_parts(0) != BigUint::ZERO);
        if let Some((row, held, _)) = first.filter(|_| all < ten_pow(MAX_DECIMALS)) {
            let message = format!(
                "expected tokens in their smallest unit, found `{held}`, and less than one token in total"
            );
            self.error_in_row(
                row,
                "tokens",
                message,
                "these look like whole tokens: remove `decimals`",
            );
        }

        if let Some((row, held, _)) =
            rows(false).find(|(_, held, _)| held.in_parts(0) >= ten_pow(EXCESSIVE_EXPONENT))
        {
            let message = format!("`{held}` is larger than the supply of any token");
            let hint = "if it is given in the smallest unit, add `decimals = 18` to the group; otherwise add `decimals = 0`";
            self.problems.push(self.in_row(row, "tokens", message).hint(hint).warning());
        }
    }

    /// Returns the units of weight in a hundredth of money: ten thousand, so that a major unit is a
    /// vote, or fewer if the sum of all money would overflow. Reports an error if the sum is too
    /// large even at one unit.
    fn weight_per_cent(&mut self) -> u64 {
        let listed = |row: &MemberFile| row.pledge.map_or(0.0, |pledge| pledge.0);
        let listed: f64 =
            self.file.people.0.iter().flat_map(|(_, group)| group.members.iter().map(listed)).sum();
        let drawn = max_drawn_total(self, |row| row.pledge.is_some(), |traits| traits.pledge);
        let purses = max_drawn_total(
            self,
            |_| false,
            |traits| traits.purse.map(|purse| DistributionSpec(Distribution::Fixed(purse.0))),
        );
        let in_kind = |(name, group): &(String, GroupFile)| {
            Some(
                group.in_kind?.major()
                    * (f64::from(group.count?) + f64::from(self.membership(name).spare_rows)),
            )
        };
        let in_kind: f64 = self.file.people.0.iter().filter_map(in_kind).sum();

        let money = listed + drawn + purses + in_kind;
        let most = MAX_TOTAL_WEIGHT as f64;
        let hundredths = money * Money::MAJOR as f64;
        if hundredths > most {
            let message = format!(
                "expected at most {:.1e} of money in total, found {money:.1e}",
                most / Money::MAJOR as f64
            );
            self.error_hint("people", message, "use a larger unit of account");
        }

        let usual = Grain::default().per_hundredth;
        [usual, usual / 100].into_iter().find(|per| hundredths * *per as f64 <= most).unwrap_or(1)
    }
}

/// Returns a bound on the total that members without a value of their own draw from a distribution.
/// It holds in all but one run of a million.
fn max_drawn_total(
    resolver: &Resolver,
    has_own: fn(&MemberFile) -> bool,
    law: fn(&Traits) -> Option<DistributionSpec>,
) -> f64 {
    let file = resolver.file;
    let spare = |name| f64::from(resolver.membership(name).spare_rows);

    let groups = file.people.0.iter().map(|(name, group)| {
        let own = group.members.iter().filter(|row| has_own(row)).count();
        (law(&group.traits()), f64::from(group.count.unwrap_or(0)) + spare(name) - own as f64)
    });
    let cells = file
        .cells
        .0
        .iter()
        .map(|(name, cell)| (law(&cell.people), f64::from(cell.members) + spare(name)));

    let sums = groups.chain(cells).filter(|(_, n)| *n > 0.0).map(|(law, n)| {
        match DistributionSpec::to_distribution(law) {
            law @ (Distribution::Fixed(_) | Distribution::Uniform { .. }) => n * law.highest(n),
            // One may draw the highest; the others stay around the mean, where there is one.
            law => 2.0 * (n * law.moments().0.min(law.highest(n)) + law.highest(n)),
        }
    });
    sums.filter(|sum| *sum > 0.0).sum()
}

/// Returns a holding as an integer with `places` decimal places of a vote, rounded down.
fn holding_with_decimals(held: &TokenAmount, decimals: Option<u32>, places: u32) -> BigUint {
    let decimals = decimals.map(|decimals| decimals.min(MAX_DECIMALS));
    match decimals.map(|decimals| places.checked_sub(decimals).ok_or_else(|| decimals - places)) {
        None => held.in_parts(DEFAULT_DECIMALS) * ten_pow(places - DEFAULT_DECIMALS),
        Some(Ok(more)) => held.in_parts(0) * ten_pow(more),
        Some(Err(fewer)) => held.in_parts(0) / ten_pow(fewer),
    }
}

/// Returns a clause that describes the effect of dropping the last `zeros` digits of holdings that
/// have `places` decimal places.
pub fn rounded_down<'n>(
    zeros: u32,
    places: u32,
    held: impl Iterator<Item = &'n BigUint>,
) -> String {
    let smallest = held.filter(|held| **held != BigUint::ZERO).min().map_or(0, count_digits);
    let unit = format_power_of_ten(zeros, places);
    let least = match smallest.checked_sub(zeros + 1) {
        Some(finer @ 0..=6) => {
            format!("at most {} % of the smallest holding", format_power_of_ten(2, finer))
        }
        Some(_) => "less than a millionth of the smallest holding".to_owned(),
        None => "and smaller holdings count as zero".to_owned(),
    };
    format!("rounded down to multiples of {unit}, {least}")
}

/// Formats `10^(up - down)` in plain digits.
fn format_power_of_ten(up: u32, down: u32) -> String {
    match down.checked_sub(up) {
        None | Some(0) => ten_pow(up - down).to_string(),
        Some(places) => format!("0.{:0>width$}", 1, width = places as usize),
    }
}

/// Returns the number of decimal digits of a whole number.
fn count_digits(number: &BigUint) -> u32 {
    u32::try_from(number.to_string().len()).unwrap_or(u32::MAX)
}

fn ten_pow(power: u32) -> BigUint {
    BigUint::from(10_u8).pow(power)
}
