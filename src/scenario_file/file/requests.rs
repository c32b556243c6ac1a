//! File format of an organisation's own requests: the rows, and the keys that choose them from a
//! table.

use super::Positive;
use super::people::Headings;
use crate::table::outcomes::Outcome;
use chrono::NaiveDate;
use folkmoot_base::units::Money;
use schemars::JsonSchema;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::collections::BTreeMap;

/// One request that was really made.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct RequestFile {
    /// Day on which the request was made, as in `"2026-03-04"`. Absent: the requests that were
    /// decided on one day are spread over the days since the decision before.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub date: Option<Day>,
    /// Day on which the request was decided. Absent: not known, and `date` is required.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub decided: Option<Day>,
    /// Sum of the request, in currency units, above 0.
    #[schemars(extend("x-unit" = "money"))]
    pub amount: Positive,
    /// Number of the member of the proposing body who asks, from 1; counting starts again after the
    /// last member. Absent: the proposer is drawn.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub asker: Option<u32>,
    /// What became of the request. It changes no run, but fills `[facts]`. Absent: not known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<Outcome>,
}

impl RequestFile {
    /// Returns the day by which the request belongs to a year: that on which it was made, or else
    /// that of its decision. Loading refuses a request without either.
    pub fn recorded(&self) -> Option<Day> {
        self.date.or(self.decided)
    }

    /// Returns the sum, to the nearest hundredth.
    pub fn cost(&self) -> Money {
        Money((self.amount.0 * Money::MAJOR as f64).round() as u64)
    }
}

/// A day of the calendar, written as `"2026-03-04"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Day(pub NaiveDate);

impl Serialize for Day {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Day {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Day, D::Error> {
        let text = plain_text(toml::Value::deserialize(deserializer)?);
        // `04-03-26` would be read as a day of the year 4.
        let has_whole_year = text.find('-') == Some(4);
        text.parse().ok().filter(|_| has_whole_year).map(Day).ok_or_else(|| {
            D::Error::custom(format!("expected a date such as `\"2026-03-04\"`, found `{text}`"))
        })
    }
}

/// The headings of the columns of a table of requests.
#[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct RequestColumns {
    /// The column of sums, or a list of columns: a row takes the first that is not empty or 0.
    pub amount: Option<Headings>,
    /// The column of the days on which requests were made.
    pub date: Option<String>,
    /// The column of the days on which they were decided.
    pub decided: Option<String>,
    /// The column of outcomes, such as `approved` or `declined`.
    pub outcome: Option<String>,
    /// The column of those who ask. Their names are replaced by numbers.
    pub asker: Option<String>,
}

/// By heading, the values of which a row must have one to be read.
pub type RowFilter = BTreeMap<String, WantedValues>;

/// One value of a column, or several.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(transparent)]
#[schemars(inline)]
pub struct WantedValues(#[schemars(schema_with = "super::paths::schema")] pub Vec<String>);

impl<'de> Deserialize<'de> for WantedValues {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<WantedValues, D::Error> {
        let values = match toml::Value::deserialize(deserializer)? {
            toml::Value::Array(values) => values,
            value => vec![value],
        };
        if values.is_empty() {
            return Err(D::Error::custom("expected a value or a list of values, found none"));
        }
        Ok(WantedValues(values.into_iter().map(plain_text).collect()))
    }
}

/// Returns a value as a cell would show it, so that a date or an account needs no quotes.
fn plain_text(value: toml::Value) -> String {
    match value {
        toml::Value::String(text) => text,
        toml::Value::Datetime(time) => time.to_string(),
        other => other.to_string(),
    }
}

/// Returns whether any of some requests is known to have been refused.
pub(crate) fn lists_refusal(rows: &[RequestFile]) -> bool {
    rows.iter().any(|row| row.outcome == Some(Outcome::Failed))
}
