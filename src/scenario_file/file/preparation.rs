//! File format of the time that a request takes apart from the steps of its route.

use folkmoot_base::random::Distribution;
use folkmoot_base::written::{Length, NonNegative, Positive};
use schemars::JsonSchema;
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{Error, IgnoredAny, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use std::fmt;

/// A time, or a distribution of days.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum Preparation {
    /// The same time for every request.
    Fixed(Length),
    /// A time that each request draws.
    Drawn(DrawnDays),
}

/// A distribution of days.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum DrawnDays {
    /// Log-normal distribution.
    Lognormal {
        /// Median, in days.
        median: Positive,
        /// Standard deviation of the logarithm.
        sigma: NonNegative,
    },
}

/// The longest mean preparation: ten years.
pub const MAX_MEAN_DAYS: f64 = 3_650.0;

impl Preparation {
    /// Returns the distribution of the days.
    pub fn in_days(self) -> Distribution {
        match self {
            Preparation::Fixed(time) => Distribution::Fixed(time.in_days()),
            Preparation::Drawn(DrawnDays::Lognormal { median, sigma }) => {
                Distribution::Lognormal { median: median.0, sigma: sigma.0 }
            }
        }
    }
}

impl Default for Preparation {
    fn default() -> Preparation {
        Preparation::Fixed(Length(0))
    }
}

struct PreparationVisitor;

impl<'de> Visitor<'de> for PreparationVisitor {
    type Value = Preparation;

    fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str(
            "a time such as `\"4 days\"`, or days as in `{ lognormal = { median = 4, sigma = 1 } }`",
        )
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Preparation, E> {
        Length::deserialize(StrDeserializer::new(text)).map(Preparation::Fixed)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Preparation, A::Error> {
        let days = DrawnDays::deserialize(MapAccessDeserializer::new(&mut map))?;
        if map.next_key::<IgnoredAny>()?.is_some() {
            return Err(A::Error::custom("expected one distribution, found more than one"));
        }

        Ok(Preparation::Drawn(days))
    }
}

impl<'de> Deserialize<'de> for Preparation {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(PreparationVisitor)
    }
}
