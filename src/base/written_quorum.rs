//! The quorum of a meeting as it is written: a share, or a table.

use crate::rules::meeting_quorum::{MeetingQuorum, QuorumTerms, QuorumWeight};
use crate::units::Ratio;
use crate::written::Threshold;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, IntoDeserializer, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::fmt;

/// A number of members, or a share with further terms.
#[derive(Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct QuorumTable {
    /// Number of members who must be present, from 1, however large the body is. Absent: the
    /// `share` decides.
    #[serde(skip_serializing_if = "Option::is_none")]
    members: Option<u32>,
    /// Share of the members, or of their `weight`, that must be present, 0 to 1. Absent: `members`
    /// decides.
    #[serde(default, deserialize_with = "Threshold::read")]
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<Threshold>")]
    share: Option<Ratio>,
    /// What the `share` is a share of. Absent: the members.
    #[serde(skip_serializing_if = "Option::is_none")]
    weight: Option<QuorumWeight>,
    /// Number of members who must be present even if fewer make up the `share`, from 1. Absent: the
    /// share is enough.
    #[serde(skip_serializing_if = "Option::is_none")]
    at_least: Option<u32>,
    /// Number of members who are enough even if they do not make up the `share`, from 1. Absent: the
    /// share is needed.
    #[serde(skip_serializing_if = "Option::is_none")]
    at_most: Option<u32>,
}

impl QuorumTable {
    /// Returns the quorum, or else a message with its hint on a second line.
    fn validated(self) -> Result<MeetingQuorum, String> {
        const FORMS: &str =
            "write `{ members = 20 }`, or `{ share = \"10%\", at_least = 5, at_most = 20 }`";
        let QuorumTable { members, share, weight, at_least, at_most } = self;

        if [members, at_least, at_most].contains(&Some(0)) {
            return Err(
                "expected at least 1 member, found 0\nwith `\"0%\"`, whoever comes decides"
                    .to_owned(),
            );
        }
        if let Some((least, most)) = at_least.zip(at_most).filter(|(least, most)| least > most) {
            return Err(format!(
                "expected `at_least` up to `at_most`, found {least} and {most}\nswap them"
            ));
        }

        let has_terms = share.is_some() || weight.is_some() || at_least.or(at_most).is_some();
        match (members, share) {
            (Some(_), _) if has_terms => {
                Err(format!("expected `members` alone, found further keys\n{FORMS}"))
            }
            (None, None) => Err(format!("expected `members` or `share`, found neither\n{FORMS}")),
            _ => Ok(MeetingQuorum {
                share: share.unwrap_or(Ratio::percent(0)),
                terms: QuorumTerms { weight, at_least: members.or(at_least).unwrap_or(0), at_most },
            }),
        }
    }
}

struct QuorumVisitor;

impl<'de> Visitor<'de> for QuorumVisitor {
    type Value = MeetingQuorum;

    fn expecting(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str("a share such as `\"25%\"`, or a number such as `{ members = 20 }`")
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<MeetingQuorum, E> {
        if number > 1 {
            return Err(E::custom(format!(
                "expected a share between 0 and 1, found {number}\n\
                 for {number} members, write `{{ members = {number} }}`; for a share, write `\"25%\"` or `\"3/5\"`"
            )));
        }
        Threshold::read(number.into_deserializer())
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<MeetingQuorum, E> {
        self.visit_i64(i64::try_from(number).unwrap_or(i64::MAX))
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<MeetingQuorum, E> {
        Threshold::read(number.into_deserializer())
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<MeetingQuorum, E> {
        let count = text.trim().split_once(' ').filter(|(_, noun)| noun.ends_with('s'));
        if let Some(Ok(number)) = count.map(|(number, _)| number.parse::<u32>()) {
            let hint = format!("write `{{ members = {number} }}`, without quotes");
            return Err(E::custom(format!("expected a share, found `{text}`\n{hint}")));
        }
        Threshold::read(text.into_deserializer())
    }

    fn visit_map<M: MapAccess<'de>>(self, map: M) -> Result<MeetingQuorum, M::Error> {
        let table = QuorumTable::deserialize(MapAccessDeserializer::new(map))?;
        table.validated().map_err(Error::custom)
    }
}

impl<'de> Deserialize<'de> for MeetingQuorum {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(QuorumVisitor)
    }
}

impl Serialize for MeetingQuorum {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if let Some(share) = self.plain_share() {
            return share.serialize(serializer);
        }

        let QuorumTerms { weight, at_least, at_most } = self.terms;
        let at_least = (at_least > 0).then_some(at_least);
        let table = if self.share.num == 0 && at_least.is_some() {
            QuorumTable { members: at_least, ..QuorumTable::default() }
        } else {
            QuorumTable { members: None, share: Some(self.share), weight, at_least, at_most }
        };
        table.serialize(serializer)
    }
}

impl JsonSchema for MeetingQuorum {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "MeetingQuorum".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let forms =
            [generator.subschema_for::<Threshold>(), generator.subschema_for::<QuorumTable>()];
        json_schema!({ "anyOf": forms })
    }
}
