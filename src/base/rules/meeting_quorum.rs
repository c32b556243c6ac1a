//! The quorum of a meeting: who must be present before it can decide or elect.
//!
//! A meeting that misses it keeps its business. The quorum of a vote, whose miss ends the stage, is
//! in [`super::quorum`].

use super::Side;
use super::weight::{Holding, Measure};
use crate::text::counted;
use crate::units::Ratio;
use crate::written::Threshold;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, IntoDeserializer, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::fmt;

/// A share of a body's members or of their weight, between a least and a greatest number of members.
/// A plain number is a share of 0 with that least number. Meeting either exactly is enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MeetingQuorum {
    pub share: Ratio,
    pub terms: QuorumTerms,
}

/// What a quorum says besides its share.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QuorumTerms {
    /// `None` if heads are counted.
    pub weight: Option<QuorumWeight>,
    pub at_least: u32,
    pub at_most: Option<u32>,
}

/// What the share of a meeting's quorum is a share of, instead of the members.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum QuorumWeight {
    /// The tokens that the members hold, such as shares or lots.
    Tokens,
    /// The money that the members have pledged.
    Contribution,
}

impl QuorumWeight {
    pub fn measure(self) -> Measure {
        match self {
            QuorumWeight::Tokens => Measure::Tokens,
            QuorumWeight::Contribution => Measure::Contribution,
        }
    }
}

/// Some members of a body, with what they hold.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Attendees {
    pub heads: u64,
    tokens: u64,
    contribution: u64,
}

impl Attendees {
    /// Returns so many members whose holdings do not matter.
    #[inline]
    pub fn counted(heads: u64) -> Attendees {
        Attendees { heads, ..Attendees::default() }
    }

    /// Returns the members of a side, whose weight in a stage stands for whatever a quorum weighs.
    pub fn of_side(side: Side) -> Attendees {
        Attendees { heads: side.seats.into(), tokens: side.weight.0, contribution: side.weight.0 }
    }

    #[inline]
    pub fn add(&mut self, holding: &Holding) {
        self.heads += 1;
        self.tokens = self.tokens.saturating_add(holding.tokens.0);
        self.contribution = self.contribution.saturating_add(holding.contribution.0);
    }

    #[inline]
    fn amount(self, weight: Option<QuorumWeight>) -> u64 {
        match weight {
            None => self.heads,
            Some(QuorumWeight::Tokens) => self.tokens,
            Some(QuorumWeight::Contribution) => self.contribution,
        }
    }
}

/// Those who count as present at a meeting, and all who could.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presence {
    pub present: Attendees,
    pub all: Attendees,
}

impl From<Ratio> for MeetingQuorum {
    fn from(share: Ratio) -> MeetingQuorum {
        MeetingQuorum { share, terms: QuorumTerms::default() }
    }
}

impl MeetingQuorum {
    #[inline]
    pub fn is_met(self, Presence { present, all }: Presence) -> bool {
        let QuorumTerms { weight, at_least, at_most } = self.terms;
        let has_share = self.share.is_reached_by(present.amount(weight), all.amount(weight));
        let has_most = at_most.is_some_and(|most| present.heads >= most.into());
        (has_share || has_most) && present.heads >= at_least.into()
    }

    /// Returns how many of so many members must be present, if all weigh the same.
    pub fn n_needed(self, n_members: u64) -> u64 {
        let most = self.terms.at_most.map_or(u64::MAX, u64::from);
        self.share.ceil_of(n_members).min(most).max(self.terms.at_least.into())
    }

    /// Returns whether whoever comes is enough.
    pub fn is_nominal(self) -> bool {
        self.share.num == 0 && self.terms.at_least == 0
    }

    /// Returns the share of the members, if the quorum is nothing else.
    pub fn plain_share(self) -> Option<Ratio> {
        (self.terms == QuorumTerms::default()).then_some(self.share)
    }

    /// Says who must be present: `a third of the owners (but at least two members)`.
    ///
    /// * `of_members`: follows a share of the members, as in ` of the owners`; may be empty.
    pub fn in_words(self, share_words: &dyn Fn(Ratio) -> String, of_members: &str) -> String {
        let QuorumTerms { weight, at_least, at_most } = self.terms;
        if self.share.num == 0 && at_least > 0 {
            return counted(at_least, "member");
        }

        let share = share_words(self.share);
        let share = match weight {
            None => format!("{share}{of_members}"),
            Some(QuorumWeight::Tokens) => format!("the holders of {share} of the tokens"),
            Some(QuorumWeight::Contribution) => format!("those who give {share} of the money"),
        };

        let least = (at_least > 0).then(|| format!("at least {}", counted(at_least, "member")));
        let most = at_most.map(|most| format!("never more than {}", counted(most, "member")));
        let bounds: Vec<_> = least.into_iter().chain(most).collect();
        if bounds.is_empty() { share } else { format!("{share} (but {})", bounds.join(", and ")) }
    }
}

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
                "expected a share from 0 to 1, found {number}\n\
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::units::Weight;

    fn quorum(percent: u64, at_least: u32, at_most: Option<u32>) -> MeetingQuorum {
        let terms = QuorumTerms { weight: None, at_least, at_most };
        MeetingQuorum { share: Ratio::percent(percent), terms }
    }

    #[test]
    fn exactly_the_needed_number_is_a_quorum() {
        for (quorum, n_members, n_needed) in [
            (quorum(25, 0, None), 100, 25),
            (quorum(25, 0, None), 101, 26),
            (quorum(0, 20, None), 40, 20),
            (quorum(0, 20, None), 15, 20),
            (quorum(10, 0, Some(10)), 60, 6),
            (quorum(10, 0, Some(10)), 600, 10),
            (quorum(33, 2, None), 3, 2),
            (quorum(33, 2, None), 9, 3),
        ] {
            let all = Attendees::counted(n_members);
            let is_met = |n| quorum.is_met(Presence { present: Attendees::counted(n), all });

            assert_eq!(quorum.n_needed(n_members), n_needed, "{quorum:?}");
            assert!(is_met(n_needed) && !is_met(n_needed - 1), "{quorum:?} of {n_members}");
        }
    }

    #[test]
    fn a_share_of_the_weight_needs_its_least_number_too() {
        let terms = QuorumTerms { weight: Some(QuorumWeight::Tokens), at_least: 2, at_most: None };
        let quorum = MeetingQuorum { share: Ratio::percent(50), terms };
        let side = |seats, weight| Attendees::of_side(Side { seats, weight: Weight(weight) });

        for (present, is_met) in [(side(2, 50), true), (side(9, 49), false), (side(1, 90), false)] {
            assert_eq!(quorum.is_met(Presence { present, all: side(10, 100) }), is_met);
        }
    }
}
