//! The table `[sanctions]` as it is written. There, `suspend` is either a length of time or a
//! table.

use super::accountability::{
    Complaints, Dismissal, Recovery, Sanctions, SuspensionProcedure, Trigger,
};
use super::default_percent;
use folkmoot_base::units::Ratio;
use folkmoot_base::written::{Length, Rate};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, IntoDeserializer, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::fmt;
use std::marker::PhantomData;

/// What happens to a member who is found to have stolen, or is accused of it.
#[derive(Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, bound(deserialize = "P: Deserialize<'de>"))]
#[schemars(rename = "SanctionsFile", bound = "P: JsonSchema + Serialize")]
pub(super) struct SanctionsFile<P> {
    /// What opens a case against a proposer. Default: `["discovery"]`.
    #[serde(default = "default_triggers")]
    on: Vec<Trigger>,
    /// Longest suspension, above 0; as a table, also who decides on it. It begins when the case
    /// opens, unless it is `proposed`, and ends with the ruling on a dismissal. A suspended member
    /// holds no seat and does no work, and that member's requests and instalments are not paid.
    /// Absent: no suspension.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    suspend: Option<SuspensionFile<P>>,
    /// How the accused is dismissed. Absent: nobody is dismissed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    dismiss: Option<Dismissal<P>>,
    /// Probability that a discovery also opens a case against each other insider, 0 to 1; a tenth
    /// of it for each honest member who voted for the theft. Default: 50%, assumed.
    #[serde(default = "default_percent::<50>")]
    inquiry: Ratio,
    /// Recovery of stolen money after a discovery. Absent: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    recover: Option<Recovery>,
    /// Complaints of misconduct other than theft, each of which opens a case against a member.
    /// Absent: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    complaints: Option<Complaints>,
}

#[derive(Serialize, JsonSchema)]
#[serde(untagged)]
#[schemars(rename = "SuspensionFile", bound = "P: JsonSchema + Serialize")]
enum SuspensionFile<P> {
    Length(Length),
    Table(SuspensionTable<P>),
}

/// A suspension with its procedure.
#[derive(Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, bound(deserialize = "P: Deserialize<'de>"))]
#[schemars(rename = "SuspensionTable", bound = "P: JsonSchema + Serialize")]
struct SuspensionTable<P> {
    /// Longest suspension, above 0, counted from the day on which it begins.
    #[serde(rename = "for")]
    length: Length,
    /// The motion to suspend, which is brought when the case opens; nobody with an open case has a
    /// say in it. The suspension begins on the morning after it passes. Absent: the accused is
    /// suspended without a motion.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    proposed: Option<P>,
    /// The most suspensions that begin within any period of this length, as in `"2 per month"`; a
    /// whole number from 1. Further ones wait, the oldest case first. Absent: any number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    at_most: Option<Rate>,
    /// The motion to reinstate, which is brought once, when a suspension begins. If it passes, the
    /// suspension ends that evening. Absent: there is no appeal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    reinstate: Option<P>,
}

/// Reads `suspend` as a length or a table. Unlike serde's untagged enums, it reports what is wrong
/// inside the form that was chosen.
struct SuspensionVisitor<P>(PhantomData<P>);

impl<'de, P: Deserialize<'de>> Visitor<'de> for SuspensionVisitor<P> {
    type Value = SuspensionFile<P>;

    fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str("a length of time such as `\"60 days\"`, or a table with `for`")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
        Length::deserialize(text.into_deserializer()).map(SuspensionFile::Length)
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<Self::Value, E> {
        Length::deserialize(number.into_deserializer()).map(SuspensionFile::Length)
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<Self::Value, E> {
        Length::deserialize(number.into_deserializer()).map(SuspensionFile::Length)
    }

    fn visit_map<A: MapAccess<'de>>(self, table: A) -> Result<Self::Value, A::Error> {
        SuspensionTable::deserialize(MapAccessDeserializer::new(table)).map(SuspensionFile::Table)
    }
}

impl<'de, P: Deserialize<'de>> Deserialize<'de> for SuspensionFile<P> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(SuspensionVisitor(PhantomData))
    }
}

impl<P> From<SanctionsFile<P>> for Sanctions<P> {
    fn from(
        SanctionsFile { on, suspend, dismiss, inquiry, recover, complaints }: SanctionsFile<P>,
    ) -> Self {
        let (suspend, suspension) = match suspend {
            None => (None, SuspensionProcedure::default()),
            Some(SuspensionFile::Length(length)) => (Some(length), SuspensionProcedure::default()),
            Some(SuspensionFile::Table(SuspensionTable {
                length,
                proposed,
                at_most,
                reinstate,
            })) => (Some(length), SuspensionProcedure { proposed, at_most, reinstate }),
        };
        Sanctions { on, suspend, dismiss, inquiry, recover, complaints, suspension }
    }
}

/// Borrows the motions, because `#[serde(into)]` would require `P: Clone`.
impl<P: Serialize> Serialize for Sanctions<P> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Sanctions { on, suspend, dismiss, inquiry, recover, complaints, suspension } = self;
        let suspend = suspend.map(|length| match suspension {
            SuspensionProcedure { proposed: None, at_most: None, reinstate: None } => {
                SuspensionFile::Length(length)
            }
            SuspensionProcedure { proposed, at_most, reinstate } => {
                SuspensionFile::Table(SuspensionTable {
                    length,
                    proposed: proposed.as_ref(),
                    at_most: *at_most,
                    reinstate: reinstate.as_ref(),
                })
            }
        });

        let dismiss = dismiss.as_ref().map(|dismissal| match dismissal {
            Dismissal::AtOnce => Dismissal::AtOnce,
            Dismissal::Proposed(motion) => Dismissal::Proposed(motion),
        });

        let file = SanctionsFile {
            on: on.clone(),
            suspend,
            dismiss,
            inquiry: *inquiry,
            recover: *recover,
            complaints: *complaints,
        };
        file.serialize(serializer)
    }
}

impl<P: JsonSchema + Serialize> JsonSchema for Sanctions<P> {
    fn schema_name() -> Cow<'static, str> {
        SanctionsFile::<P>::schema_name()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        SanctionsFile::<P>::json_schema(generator)
    }
}

fn default_triggers() -> Vec<Trigger> {
    vec![Trigger::Discovery]
}
