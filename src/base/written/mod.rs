//! Parses and formats quantities as people write them: `"2/3"`, `"7 days"`, `2_000`. Errors state
//! what was expected, and values are written back in the same notation.
//!
//! `time` has lengths of time, their units and rates; `interval` has the periods of what recurs.
//! `number`, `share` and `threshold` have plain numbers, exact fractions and shares that must be
//! reached. `scalar` is the serde visitor for a number or a string.

mod interval;
pub mod number;
pub(crate) mod optional_length;
mod scalar;
pub mod share;
mod threshold;
pub mod time;

pub use interval::{Interval, IntervalUnit};
pub use number::{NonNegative, Number, Positive, Seed};
pub use share::{Factor, ratio_of};
pub use threshold::Threshold;
pub use time::{Length, Rate};

use crate::units::{Money, Ratio, Weight};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use std::borrow::Cow;

/// The pattern of a length of time in the schema.
const LENGTH_PATTERN: &str = "^[0-9_]+(\\.[0-9]+)? *(ms|s|min|h|d|w|y|(millisecond|second|minute|hour|day|week|month|year)s?)$";

/// Implements `JsonSchema` for quantities, with each schema inlined wherever it is used.
macro_rules! schemas {
    ($($quantity:ident, $schema:tt;)*) => {$(
        impl JsonSchema for $quantity {
            fn inline_schema() -> bool { true }
            fn schema_name() -> Cow<'static, str> { stringify!($quantity).into() }
            fn json_schema(_: &mut SchemaGenerator) -> Schema { json_schema!($schema) }
        }
    )*};
}

schemas! {
    Number, { "type": "number" };
    NonNegative, { "type": "number", "minimum": 0 };
    Positive, { "type": "number", "exclusiveMinimum": 0 };
    Money, { "type": "number", "minimum": 0, "x-unit": "money" };
    Weight, { "type": "number", "minimum": 0 };
    Seed, { "oneOf": [{ "type": "integer", "minimum": 0 }, { "type": "string", "pattern": "^[0-9]{1,20}$" }] };
    Ratio, { "oneOf": [
        { "type": "number", "minimum": 0, "maximum": 1 },
        { "type": "string", "pattern": "^[0-9]+(\\.[0-9]+)?%?$|^[0-9]+ */ *[0-9]+$" }
    ] };
    Threshold, { "oneOf": [
        { "type": "number", "minimum": 0, "maximum": 1 },
        { "type": "string", "pattern": "^(>=? *)?([0-9]+(\\.[0-9]+)?%?|[0-9]+ */ *[0-9]+)$" }
    ] };
    Factor, { "oneOf": [
        { "type": "number", "minimum": 0 },
        { "type": "string", "pattern": "^[0-9]+(\\.[0-9]+)?%?$|^[0-9]+ */ *[0-9]+$" }
    ] };
    Length, { "type": "string", "pattern": LENGTH_PATTERN };
    Interval, { "type": "string", "pattern": LENGTH_PATTERN };
    Rate, { "oneOf": [{ "type": "number", "minimum": 0 }, { "type": "string", "pattern": "^[0-9_.]+( [a-z]+)? per .+$" }] };
}
