//! Moves a value of a scenario file: a number, a rate, a share or a distribution.

use folkmoot_base::format::plain;
use folkmoot_base::math::exp;
use folkmoot_base::written::{Rate, ratio_of};
use toml::Value;

/// The share that stands in for 100 % when odds are moved, since 100 % has no finite odds.
pub(super) const NEARLY_ALL: f64 = 0.99;

/// How much less closely members look for each unit of merit that a fit adds. At this ratio, about
/// as many harmful requests pass as before. It was chosen on the tutorial's scenario.
const LAXITY: f64 = 3.0;

/// How an offset moves a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Movement {
    /// The value is multiplied by the exponential of the offset.
    Scale,
    /// The offset is added to the value.
    Shift,
    /// The offset is added to the value, which stays at least 0.
    ShiftFromZero,
    /// The odds of a share are multiplied by the exponential of the offset.
    Odds,
    /// A positive offset multiplies the odds of a share by `exp(-LAXITY * offset)`.
    Laxer,
}

impl Movement {
    /// Returns the moved value, to three digits; `None` for a value that cannot move so.
    pub(super) fn apply(self, value: &Value, offset: f64) -> Option<Value> {
        let factor = exp(offset);
        let shifted = |level: f64| (100.0 * (level + offset)).round() / 100.0;

        match (self, value) {
            (Movement::Odds, _) => Some(share_value(with_odds_times(share_of(value)?, factor))),
            (Movement::Laxer, _) if offset < 0.0 => None,
            (Movement::Laxer, _) => {
                let lower = |share| with_odds_times(share, exp(-LAXITY * offset));
                moved_level(value, &["mean", "median"], &lower)
            }
            (Movement::Scale, Value::String(text)) => match ratio_of(text) {
                Some(share) => Some(share_value((factor * share.value()).min(1.0))),
                None => Rate::parse(text).map(|rate| rate_value(rate, factor)),
            },
            (Movement::Scale, _) => {
                moved_level(value, &["mean", "sd", "median", "min"], &|it| factor * it)
            }
            (Movement::Shift | Movement::ShiftFromZero, Value::Table(law))
                if !law.contains_key("normal") && !law.contains_key("uniform") =>
            {
                None
            }
            (Movement::Shift, _) => moved_level(value, &["mean"], &shifted),
            (Movement::ShiftFromZero, _) => {
                moved_level(value, &["mean"], &|it| shifted(it).max(0.0))
            }
        }
    }
}

fn with_odds_times(share: f64, factor: f64) -> f64 {
    let share = share.min(NEARLY_ALL);
    factor * share / (factor * share + 1.0 - share)
}

/// Moves a number, both ends of a uniform distribution, or these parameters of another.
fn moved_level(value: &Value, parameters: &[&str], moved: &dyn Fn(f64) -> f64) -> Option<Value> {
    match value {
        Value::Array(ends) => {
            let ends = ends.iter().map(|end| moved_level(end, parameters, moved));
            ends.collect::<Option<Vec<Value>>>().map(Value::Array)
        }
        Value::Table(table) => {
            let mut table = table.clone();
            for (key, value) in &mut table {
                if number_of(value).is_none() || parameters.contains(&key.as_str()) {
                    *value = moved_level(value, parameters, moved)?;
                }
            }
            Some(Value::Table(table))
        }
        _ => Some(number_value(moved(number_of(value)?))),
    }
}

fn number_of(value: &Value) -> Option<f64> {
    value.as_float().or_else(|| Some(value.as_integer()? as f64))
}

pub(super) fn share_of(value: &Value) -> Option<f64> {
    number_of(value).or_else(|| Some(ratio_of(value.as_str()?)?.value()))
}

fn rounded(number: f64) -> f64 {
    format!("{number:.2e}").parse().unwrap_or(number)
}

/// Returns a number as a TOML value, rounded to three significant digits. A whole number becomes an
/// integer.
pub(super) fn number_value(number: f64) -> Value {
    let number = rounded(number);
    if number.fract().abs() > 0.0 { Value::Float(number) } else { Value::Integer(number as i64) }
}

fn share_value(share: f64) -> Value {
    Value::String(format!("{}%", plain(rounded(100.0 * share), 3)))
}

/// Multiplies a rate by `factor`, and writes it over the same period, such as `28 per year`.
fn rate_value(rate: Rate, factor: f64) -> Value {
    let period = match rate.within.to_string().as_str() {
        "365 days" => "year".to_owned(),
        "30 days" => "month".to_owned(),
        "7 days" => "week".to_owned(),
        other => other.to_owned(),
    };
    Value::String(format!("{} per {period}", plain(rounded(factor * rate.count), 6)))
}

/// Returns whether two values mean the same, however they are written.
pub(super) fn are_same(one: &Value, other: &Value) -> bool {
    let size =
        |value: &Value| share_of(value).or_else(|| Some(Rate::parse(value.as_str()?)?.per_day()));
    match (one, other) {
        (Value::Table(one), Value::Table(other)) => {
            one.len() == other.len()
                && one
                    .iter()
                    .all(|(key, value)| other.get(key).is_some_and(|it| are_same(value, it)))
        }
        (Value::Array(one), Value::Array(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(a, b)| are_same(a, b))
        }
        _ => match size(one).zip(size(other)) {
            Some((a, b)) => (a - b).abs() <= 1e-9 * a.abs(),
            None => one == other,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::math::ln;

    fn value(text: &str) -> Value {
        text.parse().expect("it is TOML")
    }

    #[test]
    fn each_form_of_a_value_moves_as_a_whole() {
        let double = ln(2.0);

        for (movement, offset, before, after) in [
            (Movement::Scale, double, "\"14 per 365 days\"", Some("\"28 per year\"")),
            (Movement::Scale, double, "\"70%\"", Some("\"100%\"")),
            (Movement::Scale, double, "{ uniform = [1, 3] }", Some("{ uniform = [2, 6] }")),
            (
                Movement::Scale,
                double,
                "{ lognormal = { median = 400, sigma = 0.6 } }",
                Some("{ lognormal = { median = 800, sigma = 0.6 } }"),
            ),
            (
                Movement::Shift,
                -1.0,
                "{ normal = { mean = 0.5, sd = 1 } }",
                Some("{ normal = { mean = -0.5, sd = 1 } }"),
            ),
            (Movement::Shift, 1.0, "{ exponential = { mean = 1 } }", None),
            (
                Movement::ShiftFromZero,
                -0.5,
                "{ uniform = [0.3, 0.7] }",
                Some("{ uniform = [0, 0.2] }"),
            ),
            (Movement::Laxer, double / LAXITY, "0.5", Some("0.333")),
            (
                Movement::Laxer,
                double / LAXITY,
                "{ uniform = [0.2, 0.5] }",
                Some("{ uniform = [0.111, 0.333] }"),
            ),
            (Movement::Laxer, -1.0, "0.5", None),
            (Movement::Odds, double, "\"20%\"", Some("\"33.3%\"")),
            (Movement::Odds, -ln(99.0), "\"100%\"", Some("\"50%\"")),
        ] {
            assert_eq!(movement.apply(&value(before), offset), after.map(value), "{before}");
        }
    }

    #[test]
    fn a_value_is_the_same_in_another_notation() {
        assert!(are_same(&value("\"1 per month\""), &value("\"1 per 30 days\"")));
        assert!(are_same(&value("0.5"), &value("\"50%\"")));
        assert!(!are_same(
            &value("{ normal = { mean = 1 } }"),
            &value("{ normal = { mean = 1.5 } }")
        ));
    }
}
