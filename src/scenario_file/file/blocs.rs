//! File format of `[blocs]`: groups that act together, within the rules.

use folkmoot_base::written::Number;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::{Error, IntoDeserializer, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::fmt;

/// Groups whose members follow a common line in ballots, objections and elections. Each member
/// still reads for itself, but weighs direction, risk and private benefit as the bloc does on
/// average.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BlocFile {
    /// Its groups and teams; each can be in one bloc at most.
    pub groups: Vec<String>,
    /// Merit that it adds to the requests of its own members, or `"all"` to back every one.
    /// Default: 0.
    #[serde(default)]
    pub favours: Bias,
    /// Merit that it takes off all other requests, or `"all"` to oppose every one; a negative
    /// number is lenient. Default: 0.
    #[serde(default)]
    pub demands: Bias,
    /// Whether its members stay away from a vote or a meeting instead of voting against. Default:
    /// false.
    #[serde(default)]
    pub boycotts: bool,
}

/// What a bloc adds to a judgement or takes off it, in units of merit.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Bias(pub f64);

impl Bias {
    /// The bias that a file calls `"all"`. It outweighs any judgement.
    pub const ALL: Bias = Bias(1_000.0);

    /// Returns whether the bias outweighs any judgement.
    pub fn is_all(self) -> bool {
        self.0 >= Bias::ALL.0
    }
}

/// Formats the bias as a scenario file writes it.
impl fmt::Display for Bias {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        if *self == Bias::ALL { out.write_str("\"all\"") } else { self.0.fmt(out) }
    }
}

impl Serialize for Bias {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if *self == Bias::ALL { to.serialize_str("all") } else { Number(self.0).serialize(to) }
    }
}

impl<'de> Deserialize<'de> for Bias {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct BiasVisitor;
        impl Visitor<'_> for BiasVisitor {
            type Value = Bias;
            fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
                out.write_str("a number or \"all\"")
            }
            fn visit_i64<E: Error>(self, merit: i64) -> Result<Bias, E> {
                self.visit_f64(merit as f64)
            }
            fn visit_f64<E: Error>(self, merit: f64) -> Result<Bias, E> {
                Number::deserialize(merit.into_deserializer()).map(|merit| Bias(merit.0))
            }
            fn visit_str<E: Error>(self, word: &str) -> Result<Bias, E> {
                let refusal = || E::invalid_value(Unexpected::Str(word), &self);
                (word == "all").then_some(Bias::ALL).ok_or_else(refusal)
            }
        }
        from.deserialize_any(BiasVisitor)
    }
}

impl JsonSchema for Bias {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Bias".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "oneOf": [{ "type": "number" }, { "type": "string", "const": "all" }] })
    }
}
