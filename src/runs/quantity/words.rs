//! Levels, lengths of time, names and attacks in words.

use super::{Quantity, Scale, Theme};
use folkmoot_base::format::{self, distinct, verb_ending};
use folkmoot_base::text::counted;
use folkmoot_base::units::DAYS_PER_CALENDAR_MONTH;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::attack_plan::{OF_THE_DAY, plan_in_words};
use folkmoot_scenario_file::attack::Move;

/// Puts the name of a rule set in quotation marks.
pub fn quoted(name: &str) -> String {
    format!("\u{2018}{name}\u{2019}")
}

/// Says who does what in the attacks on these scenarios, to follow "if": `three of the core team
/// overcharge`. `None` if everybody is honest.
pub fn attack_clause(scenarios: &[&Scenario]) -> Option<String> {
    let clause = |scenario: &&Scenario| {
        let adversary = scenario.organisation.adversary.as_ref()?;
        let (who, _) = plan_in_words(scenario)?;
        let verb = match &adversary.plan[..] {
            [Move::SelfDeal(deal)] if deal.diverted.num < deal.diverted.den => "overcharge",
            _ => "attack",
        };
        Some(format!("{who} {verb}{}", verb_ending(adversary.insiders.1)))
    };
    let mut clauses = distinct(scenarios.iter().filter_map(clause));

    // Where a body is elected in one scenario only, one clause is enough for both.
    let all = clauses.clone();
    let is_repeated = |own: &String| all.contains(&own.replace(OF_THE_DAY, ""));
    clauses.retain(|own| !(own.contains(OF_THE_DAY) && is_repeated(own)));
    (!clauses.is_empty()).then(|| format::joined(&clauses, "or"))
}

/// Says in a sentence whether runs of these scenarios include an attack.
pub fn attack_notice(scenarios: &[&Scenario]) -> String {
    attack_clause(scenarios).map_or("Everybody is honest.".to_owned(), |attack| {
        format!("With an attack: we suppose that {attack}.")
    })
}

/// Formats a number with about two significant digits and `further` more decimal places. Digits
/// before the point are all kept.
pub fn rounded(number: f64, further: i32) -> String {
    format::trimmed(number, format::places(number.abs(), &[9.95, 0.095]) + further as usize)
}

/// Formats a score with about three significant digits. Its size can depend on the currency, as
/// that of value for money does.
pub fn score_in_words(score: f64) -> String {
    if score != 0.0 && score.abs() < 0.01 {
        return format!("{score:.2e}");
    }
    format::significant(score)
}

/// Formats a sum that has been rounded. From ten million on, zeros are too many to count.
pub fn rounded_money(currency: &str, sum: f64) -> String {
    let amount = match sum.abs() {
        1e9.. => format!("{} billion", format::trimmed(sum / 1e9, 3)),
        1e7.. => format!("{} million", format::trimmed(sum / 1e6, 3)),
        _ => format::fixed(sum, 0),
    };
    format::with_currency(currency, &amount)
}

impl Quantity {
    /// Formats a level. `base` is the useful work that is shown as 100.
    pub fn level(&self, value: f64, base: Option<f64>) -> String {
        self.level_with(value, base, 0)
    }

    /// Formats a value with `further` more digits than usual. An index shows `base` as 100.
    pub fn level_with(&self, value: f64, base: Option<f64>, further: i32) -> String {
        if self.scale == Scale::Share && self.theme == Theme::Power && further == 0 {
            return format::whole_percent(value);
        }
        self.scale.level(value, base, further)
    }
}

impl Scale {
    /// Formats a value with two significant digits and `further` more. An index shows `base`
    /// as 100.
    pub fn level(&self, value: f64, base: Option<f64>, further: i32) -> String {
        match (self, base) {
            (Scale::Share, _) if further == 0 && !(0.0001..0.1).contains(&value) => {
                format::whole_percent(value)
            }
            (Scale::Share, _) => format!("{} %", rounded(100.0 * value, further)),
            (Scale::OfHundred, _) => {
                format!("{} of 100", Scale::count_of_hundred(value, further))
            }
            (Scale::Time(unit), _) => {
                format::with_noun(Scale::time_without_unit(value, further), unit)
            }
            (Scale::Money(currency), _) => {
                let mut steps = std::iter::successors(Some(1.0), |step| Some(10.0 * step));
                let most = f64::from(10_u32.pow(2 + further as u32));
                let step = steps.find(|step| value.abs() < most * step).unwrap_or(1.0);
                rounded_money(currency, (value / step).round() * step)
            }
            (Scale::Index, Some(base)) => format::fixed(100.0 * value / base, further as usize),
            (Scale::Index, None) if value.abs() < 0.01 => score_in_words(value),
            (Scale::Index, None) | (Scale::Number, _) => {
                rounded(value, further + i32::from(value.abs() < 1.0))
            }
        }
    }

    /// Formats the number in a level of [`Scale::OfHundred`]: the `12` of `12 of 100`.
    pub fn count_of_hundred(share: f64, further: i32) -> String {
        format::fixed(100.0 * share, further as usize)
    }

    /// Formats the number in a level of [`Scale::Time`]: the `4` of `4 days`.
    pub fn time_without_unit(time: f64, further: i32) -> String {
        rounded(time, further)
    }
}

const DAYS_PER_YEAR: f64 = 12.0 * DAYS_PER_CALENDAR_MONTH;

/// Returns whether a duration is within about a week of a whole, positive number of years.
fn is_whole_years(years: f64) -> bool {
    years > 0.9 && (years - years.round()).abs() < 0.02
}

/// Puts a number of days into words, rounded and without its sign: `five weeks`, `one day`.
pub fn duration_words(days: f64) -> String {
    let days = days.abs();
    // The nearer of so many weeks and so many months.
    let off = |unit: f64| (days - unit * (days / unit).round()).abs();
    let (number, what) = match days {
        _ if days < 13.5 => (days, "day"),
        _ if days <= 60.0 && off(7.0) <= off(DAYS_PER_CALENDAR_MONTH) => (days / 7.0, "week"),
        _ if is_whole_years(days / DAYS_PER_YEAR) => (days / DAYS_PER_YEAR, "year"),
        _ => (days / DAYS_PER_CALENDAR_MONTH, "month"),
    };
    counted(number.round().max(1.0) as u32, what)
}
