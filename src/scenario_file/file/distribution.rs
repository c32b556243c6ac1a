//! A number, or a distribution to draw it from: `0.4` or `{ normal = { mean = 0.4, sd = 0.1 } }`.

use folkmoot_base::random::Distribution;
use folkmoot_base::written::Rate;
use folkmoot_base::written::number::{NonNegative, Number, Positive, outside, write_number};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserialize, Deserializer, Error, IgnoredAny, MapAccess, Unexpected, Visitor};
use serde::ser::{Serialize, Serializer};
use std::borrow::Cow;
use std::fmt;

/// A number, or a distribution to draw it from, as a file writes it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DistributionSpec(pub Distribution);

impl DistributionSpec {
    /// Returns the distribution of a member trait. Defaults have been filled in, so none is absent.
    pub fn to_distribution(law: Option<DistributionSpec>) -> Distribution {
        law.map_or(Distribution::Fixed(0.0), |law| law.0)
    }
}

/// How many proposals a member reads: a rate, or a number or distribution per day.
#[derive(Clone, Copy, Debug, PartialEq, serde::Serialize)]
#[serde(untagged)]
pub enum Attention {
    /// A rate, such as `"1 item per week"`.
    Rate(Rate),
    /// A number of items per day, or a distribution of that number.
    Distribution(DistributionSpec),
}

impl Attention {
    /// Returns the distribution of the number of items read per day.
    pub fn per_day(self) -> Distribution {
        match self {
            Attention::Rate(rate) => Distribution::Fixed(rate.per_day()),
            Attention::Distribution(law) => law.0,
        }
    }
}

/// A probability distribution with its parameters, in the unit of the quantity drawn.
#[derive(serde::Deserialize, serde::Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
enum LawTable {
    /// Uniform between two bounds, `[low, high]`.
    Uniform([Number; 2]),
    /// Normal distribution.
    Normal {
        /// Mean.
        mean: Number,
        /// Standard deviation.
        sd: NonNegative,
    },
    /// Log-normal distribution.
    Lognormal {
        /// Median.
        median: Positive,
        /// Standard deviation of the logarithm.
        sigma: NonNegative,
    },
    /// Exponential distribution.
    Exponential {
        /// Mean.
        mean: Positive,
    },
    /// Pareto distribution.
    Pareto {
        /// Smallest value.
        min: Positive,
        /// Tail exponent.
        alpha: Positive,
    },
}

impl LawTable {
    fn into_distribution<E: Error>(self) -> Result<DistributionSpec, E> {
        let law = match self {
            LawTable::Uniform([low, high]) if low.0 > high.0 => {
                return Err(E::custom(format!(
                    "expected two bounds in order, found {} before {}",
                    low.0, high.0
                )));
            }
            LawTable::Uniform([low, high]) => Distribution::Uniform { low: low.0, high: high.0 },
            LawTable::Normal { mean, sd } => Distribution::Normal { mean: mean.0, sd: sd.0 },
            LawTable::Lognormal { median, sigma } => {
                Distribution::Lognormal { median: median.0, sigma: sigma.0 }
            }
            LawTable::Exponential { mean } => Distribution::Exponential { mean: mean.0 },
            LawTable::Pareto { min, alpha } => Distribution::Pareto { min: min.0, alpha: alpha.0 },
        };
        Ok(DistributionSpec(law))
    }

    fn from_distribution(law: Distribution) -> Option<LawTable> {
        Some(match law {
            Distribution::Fixed(_) => return None,
            Distribution::Uniform { low, high } => LawTable::Uniform([Number(low), Number(high)]),
            Distribution::Normal { mean, sd } => {
                LawTable::Normal { mean: Number(mean), sd: NonNegative(sd) }
            }
            Distribution::Lognormal { median, sigma } => {
                LawTable::Lognormal { median: Positive(median), sigma: NonNegative(sigma) }
            }
            Distribution::Exponential { mean } => LawTable::Exponential { mean: Positive(mean) },
            Distribution::Pareto { min, alpha } => {
                LawTable::Pareto { min: Positive(min), alpha: Positive(alpha) }
            }
        })
    }
}

/// Reads a number, a distribution or, where allowed, a rate.
struct DistributionVisitor {
    allows_rate: bool,
}

impl<'de> Visitor<'de> for DistributionVisitor {
    type Value = Attention;

    fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
        if self.allows_rate {
            out.write_str("a rate such as `\"1 item per week\"`, a number a day, or a distribution")
        } else {
            out.write_str(
                "a number, or a distribution such as `{ normal = { mean = 0.4, sd = 0.1 } }`",
            )
        }
    }

    fn visit_i64<E: Error>(self, found: i64) -> Result<Attention, E> {
        self.visit_f64(found as f64)
    }

    fn visit_f64<E: Error>(self, found: f64) -> Result<Attention, E> {
        match Number::new(found) {
            _ if self.allows_rate && found < 0.0 => Err(Rate::refused(&found)),
            Some(number) => {
                Ok(Attention::Distribution(DistributionSpec(Distribution::Fixed(number.0))))
            }
            None => Err(outside(found, "a number or a distribution")),
        }
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Attention, E> {
        if !self.allows_rate {
            return Err(E::invalid_type(Unexpected::Str(text), &self));
        }
        Rate::parse(text)
            .map(Attention::Rate)
            .ok_or_else(|| Rate::refused(&format_args!("`{text}`")))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Attention, A::Error> {
        let table = LawTable::deserialize(MapAccessDeserializer::new(&mut map))?;
        if map.next_key::<IgnoredAny>()?.is_some() {
            return Err(A::Error::custom("expected one distribution, found more than one"));
        }
        table.into_distribution().map(Attention::Distribution)
    }
}

impl<'de> Deserialize<'de> for DistributionSpec {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer
            .deserialize_any(DistributionVisitor { allows_rate: false })
            .map(|value| DistributionSpec(value.per_day()))
    }
}

impl Serialize for DistributionSpec {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match LawTable::from_distribution(self.0) {
            Some(table) => table.serialize(serializer),
            None => write_number(self.0.median(), serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Attention {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(DistributionVisitor { allows_rate: true })
    }
}

impl JsonSchema for DistributionSpec {
    fn schema_name() -> Cow<'static, str> {
        "Law".into()
    }
    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let table = generator.subschema_for::<LawTable>();
        json_schema!({ "description": "A number, or a distribution to draw it from.", "anyOf": [{ "type": "number" }, table] })
    }
}

impl JsonSchema for Attention {
    fn schema_name() -> Cow<'static, str> {
        "Attention".into()
    }
    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let rate = Rate::json_schema(generator);
        let law = generator.subschema_for::<LawTable>();
        json_schema!({ "description": "Items per day: a rate, a number or a distribution.", "anyOf": [rate, law] })
    }
}
