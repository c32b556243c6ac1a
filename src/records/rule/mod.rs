//! The rule by which a record is counted: the keys of a scenario's `vote` that bear on the count,
//! and a few that only a record needs.

mod rejection;
mod scenario;

pub(crate) use rejection::Rejection;

use crate::method::Method;
use crate::{invalid, settings};
use folkmoot_base::format;
use folkmoot_base::rules::majority::Majority;
use folkmoot_base::rules::quorum::{Quorum, QuorumBase, Rounding};
use folkmoot_base::rules::weight::Curve;
use folkmoot_base::text::{Prose, at_least, exact_part};
use folkmoot_base::units::{Ratio, Weight};
use folkmoot_base::written::{Factor, Threshold};
use folkmoot_engine::scenario::{Document, Problems, Scenario};
use scenario::keys_of_scenario;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::path::Path;

pub(crate) const HINT: &str =
    "copy the record's `rule.toml` and change it; `folkmoot help recount` lists the keys";

/// Whether a ballot counts with its recorded weight, or as one vote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Weighing {
    #[default]
    #[serde(alias = "tokens", alias = "reputation", alias = "contribution")]
    Recorded,
    PerSeat,
}

/// What a cap is a share of.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum CapBase {
    #[default]
    Electorate,
    Cast,
}

/// Whether weights are taken before or after `weight`, `curve` and `cap`. Its number is a position
/// in a pair of tallies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Weights {
    Recorded,
    Adjusted,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Ranked {
    #[default]
    RunOff,
    FirstPreference,
}

/// The ballots that count towards a threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Counts {
    For,
    Participation,
    ForAndAbstain,
    ForAndAgainst,
    /// A rejection quorum: the proposal fails if the votes against exceed the amount.
    Against,
    /// All ballots, each as one whatever its weight.
    Voters,
}

impl Counts {
    /// Returns the engine's quorum that counts these ballots and requires `share`.
    pub(crate) fn quorum(self, share: Ratio) -> Quorum {
        match self {
            Counts::For => Quorum::For(share),
            Counts::Participation | Counts::Voters => Quorum::Participation(share),
            Counts::Against => Quorum::Against(share),
            Counts::ForAndAbstain => Quorum::ForAndAbstain(share),
            Counts::ForAndAgainst => Quorum::ForAndAgainst(share),
        }
    }

    pub(crate) fn of(quorum: Quorum) -> Option<Counts> {
        match quorum.counted() {
            QuorumBase::Yes => Some(Counts::For),
            QuorumBase::Cast => Some(Counts::Participation),
            QuorumBase::YesAndAbstain => Some(Counts::ForAndAbstain),
            QuorumBase::YesAndNo => Some(Counts::ForAndAgainst),
            QuorumBase::No => None,
        }
    }
}

/// A quorum whose amount is each proposal's own, from the record's column `quorum`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct OwnThreshold {
    pub counts: Counts,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub times: Option<Factor>,
}

impl OwnThreshold {
    fn describe(self) -> String {
        let demand = match self.counts {
            Counts::For => "the votes in favour must reach",
            Counts::Participation => "the votes cast must reach",
            Counts::ForAndAbstain => "the votes in favour or abstaining must reach",
            Counts::ForAndAgainst => "the votes for or against must reach",
            Counts::Against => "it is rejected if the votes against exceed",
            Counts::Voters => "the number of voters must reach",
        };
        format!(
            "{demand} {}the proposal's own threshold",
            self.times.map_or_else(String::new, |n| format!("{n} times "))
        )
    }
}

macro_rules! keys {
    ($($(#[$attribute:meta])* $key:ident: $kind:ty,)*) => {
        /// A rule as a file has it. A kind of decision takes the keys that it leaves out from the
        /// general rule.
        #[derive(Clone, Debug, Default, Deserialize, Serialize)]
        #[serde(deny_unknown_fields)]
        pub(crate) struct Keys {
            $($(#[$attribute])* pub $key: Option<$kind>,)*
            #[serde(default, skip_serializing)]
            pub kinds: BTreeMap<String, Keys>,
        }

        impl Keys {
            fn over(&self, general: &Keys) -> Keys {
                Keys { $($key: self.$key.or(general.$key),)* kinds: BTreeMap::new() }
            }
        }
    };
}

keys! {
    weight: Weighing,
    curve: Curve,
    cap: Ratio,
    cap_of: CapBase,
    quorum: Quorum,
    rounding: Rounding,
    threshold: OwnThreshold,
    #[serde(default, deserialize_with = "Threshold::read")]
    approval: Ratio,
    quorum_on: Weights,
    majority: Majority,
    optimistic: bool,
    rejection: Rejection,
    electorate: Weight,
    members: u32,
    ranked: Ranked,
    method: Method,
    seats: NonZeroU32,
    budget: Weight,
}

impl Keys {
    /// Validates the rule beyond the types of its keys. Returns, for each error, its path after
    /// `prefix`, a message and a hint.
    pub(crate) fn faults(&self, prefix: &str) -> Vec<(String, String, &'static str)> {
        let nested = self.kinds.iter().filter(|(_, keys)| !keys.kinds.is_empty());
        let message = || "expected the keys of a rule, found `kinds` inside a kind".to_owned();
        nested
            .map(|(kind, _)| {
                (format!("{prefix}kinds.{kind}.kinds"), message(), "move it to the top")
            })
            .collect()
    }

    /// Returns whether the rule counts anything other than the recorded weights.
    pub(crate) fn adjusts_weights(&self, is_weighted: bool) -> bool {
        let reshapes =
            self.weight == Some(Weighing::PerSeat) || self.curve == Some(Curve::SquareRoot);
        is_weighted && reshapes || self.cap.is_some()
    }

    /// Returns the share of all votes that must be in favour; `None` if it is absent or zero.
    pub(crate) fn required_approval(&self) -> Option<Ratio> {
        self.approval.filter(|share| share.num > 0)
    }

    /// Returns the rule's quorum; `Quorum::None` if it is absent or its share is zero.
    pub(crate) fn required_quorum(&self) -> Quorum {
        self.quorum
            .filter(|quorum| quorum.share().is_none_or(|share| share.num > 0))
            .unwrap_or_default()
    }

    /// Returns whether a proposal passes without a majority.
    pub(crate) fn is_optimistic(&self) -> bool {
        self.optimistic == Some(true)
    }

    /// Returns whether each proposal's own threshold counts these ballots.
    pub(crate) fn has_threshold_of(&self, counts: Counts) -> bool {
        self.threshold.is_some_and(|own| own.counts == counts)
    }

    /// Returns whether enough votes against reject a proposal.
    pub(crate) fn can_reject(&self) -> bool {
        self.rejection.is_some() || self.has_threshold_of(Counts::Against)
    }

    /// Returns whether a scenario's vote can state the rule.
    pub(crate) fn can_be_simulated(&self, is_weighted: bool) -> bool {
        !(self.is_optimistic()
            || self.can_reject()
            || is_weighted && self.has_threshold_of(Counts::Voters))
    }

    fn to_toml(&self) -> String {
        let table = toml::Table::try_from(self).expect("a rule is a table");
        table.iter().map(|(key, value)| format!("{key} = {value}\n")).collect()
    }

    /// Describes how the rule changes the recorded weights.
    fn weighing(&self, is_weighted: bool) -> Prose {
        let whole =
            if self.cap_of == Some(CapBase::Cast) { "the weight cast" } else { "all holdings" };
        Prose::default()
            .and_if(
                is_weighted && self.weight == Some(Weighing::PerSeat),
                "each voter has one vote",
            )
            .and_if(self.curve == Some(Curve::SquareRoot), "the square root of each weight counts")
            .and_any(self.cap.map(|cap| {
                format!("no ballot counts for more than {} of {whole}", exact_part(cap))
            }))
    }

    /// Describes how the rule decides between yes and no.
    fn describe(&self, is_weighted: bool) -> String {
        let votes = |weight: Weight| format!("{} votes", format::trimmed(weight.votes(), 6));
        let majority = match self.majority.unwrap_or_default() {
            _ if self.is_optimistic() => Prose::of("it needs no majority"),
            Majority::Margin(margin) => {
                Prose::of(format!("it passes if yes leads by more than {}", votes(margin)))
            }
            majority => majority.provisions(),
        };

        let threshold = self.threshold.map(OwnThreshold::describe);
        let quorum = self.required_quorum();
        let approval = self.required_approval();
        let has_requirement = threshold.is_some() || approval.is_some();

        self.weighing(is_weighted)
            .then(majority)
            .then(
                (quorum != Quorum::None || !has_requirement)
                    .then(|| quorum.provisions(self.rounding.unwrap_or_default(), &votes)),
            )
            .and_any(approval.map(|share| {
                format!("{} of all votes must be in favour", at_least(share, exact_part))
            }))
            .and_any(threshold)
            .and_any(self.rejection.map(|rejection| rejection.describe(&votes)))
            .and_if(
                self.quorum_on == Some(Weights::Recorded) && self.adjusts_weights(is_weighted),
                "the quorum counts recorded weights",
            )
            .text()
    }
}

/// The rule of a vote, and its exceptions for some kinds of decision.
#[derive(Clone, Debug)]
pub struct Rules {
    /// The file, as messages call it.
    pub(crate) name: String,
    /// The general rule and its exceptions, as the file states them.
    keys: Keys,
    /// Each kind's rule, with the keys that it takes from the general one.
    kinds: BTreeMap<String, Keys>,
}

impl Rules {
    pub(crate) fn new(name: &str, keys: Keys) -> Rules {
        let kinds = keys.kinds.iter().map(|(kind, own)| (kind.clone(), own.over(&keys))).collect();
        Rules { name: name.to_owned(), keys, kinds }
    }

    /// Returns the rule that is taken where nobody states one: more yes than no, and any threshold
    /// that the proposals have.
    pub(crate) fn assumed(threshold: Option<Counts>) -> Rules {
        let threshold = threshold.map(|counts| OwnThreshold { counts, times: None });
        Rules::new(
            "the assumed rule",
            Keys { majority: Some(Majority::Half), threshold, ..Keys::default() },
        )
    }

    /// Adds the rules that an export states for some kinds. A kind that already has a rule keeps
    /// it.
    pub(crate) fn with_kinds(mut self, stated: BTreeMap<String, Keys>) -> Rules {
        for (kind, keys) in stated {
            self.keys.kinds.entry(kind).or_insert(keys);
        }
        Rules::new(&self.name, self.keys)
    }

    /// Reads a file of rules, or takes the vote of a scenario. `stage` picks one of several, as
    /// `KIND` or `KIND.STAGE`.
    ///
    /// # Errors
    /// When the file is neither, and when a scenario does not have exactly one such vote.
    pub fn load(path: &Path, stage: Option<&str>) -> Result<Rules, Problems> {
        let name = path.display().to_string();
        let text = settings::read_text(path, HINT)?.text;
        if Document::parse(&name, &text).is_ok_and(|document| document.says("schema")) {
            return Ok(Rules::new(&name, keys_of_scenario(&name, &Scenario::load(path)?, stage)?));
        } else if let Some(stage) = stage {
            return Err(invalid(
                &name,
                &format!("a scenario with the stage `{stage}`"),
                "a file of rules",
                "leave out `--stage`",
            ));
        }
        let keys: Keys = settings::parse(&name, &text, HINT)?;
        match keys.faults("").pop() {
            Some((path, message, hint)) => {
                Err(Document::parse(&name, &text)?.at(&path, message).hint(hint).into())
            }
            None => Ok(Rules::new(&name, keys)),
        }
    }

    /// Returns the rule of a kind of decision, and the kind's name if it has a rule of its own.
    pub(crate) fn of_kind(&self, kind: &str) -> (&Keys, Option<&str>) {
        self.kinds.get_key_value(kind).map_or((&self.keys, None), |(name, keys)| (keys, Some(name)))
    }

    /// Refuses a rule for a kind that is not among the known ones, and a threshold where no
    /// proposal has one.
    pub(crate) fn check(
        &self,
        known: &BTreeSet<&str>,
        has_thresholds: bool,
    ) -> Result<(), Problems> {
        if let Some(kind) = self.kinds.keys().find(|kind| !known.contains(kind.as_str())) {
            let known: Vec<_> = known.iter().copied().filter(|kind| !kind.is_empty()).collect();
            let hint = folkmoot_engine::scenario::nearest_or_all(kind, &known)
                .filter(|_| !known.is_empty());
            let hint = hint.unwrap_or("the record's column `kind` is empty".to_owned());
            return Err(invalid(
                &self.name,
                "a kind of decision that the record has",
                &format!("`{kind}`"),
                &hint,
            ));
        }

        if !has_thresholds && self.all().any(|keys| keys.threshold.is_some()) {
            let hint = "for one amount that holds for all, write `quorum = { for_weight = 1_000 }`";
            return Err(invalid(
                &self.name,
                "amounts for `threshold` in the record's column `quorum`",
                "none",
                hint,
            ));
        }
        Ok(())
    }

    /// Returns each kind's rule, and the general one.
    pub(crate) fn all(&self) -> impl Iterator<Item = &Keys> {
        self.kinds.values().chain([&self.keys])
    }

    pub(crate) fn describe_general(&self, is_weighted: bool) -> String {
        self.keys.describe(is_weighted)
    }

    /// Describes the rule of each kind that has its own.
    pub(crate) fn describe_kinds(&self, is_weighted: bool) -> Vec<String> {
        let kinds = self.kinds.iter();
        kinds
            .map(|(kind, keys)| format!("For the kind `{kind}`: {}", keys.describe(is_weighted)))
            .collect()
    }

    /// Describes how the general rule changes the recorded weights; empty if it does not.
    pub(crate) fn describe_weights(&self, is_weighted: bool) -> String {
        self.keys.weighing(is_weighted).text()
    }

    pub(crate) fn to_toml(&self, is_assumed: bool) -> String {
        let source = match (is_assumed, self.kinds.is_empty()) {
            (true, true) => "It is assumed: correct it",
            (true, false) => {
                "The export states the keys of the kinds; the rest is assumed: correct it"
            }
            (false, _) => "It comes from the mapping",
        };
        let general =
            Keys { majority: Some(self.keys.majority.unwrap_or_default()), ..self.keys.clone() };
        let kinds = self.keys.kinds.iter().map(section_of_kind);
        let head = format!(
            "# The rule that was in force. {source}.\n# `folkmoot help recount` lists the keys.\n\n"
        );
        head + &general.to_toml() + &kinds.collect::<String>()
    }

    /// Writes the sections of the kinds that have a rule here and none in `other`.
    pub(crate) fn sections_missing_in(&self, other: &Rules) -> String {
        let missing = self.keys.kinds.iter().filter(|(kind, _)| !other.kinds.contains_key(*kind));
        missing.map(section_of_kind).collect()
    }
}

fn section_of_kind((kind, keys): (&String, &Keys)) -> String {
    format!("\n[kinds.{}]\n{}", toml::Value::from(kind.as_str()), keys.to_toml())
}

/// Converts the amount of a quorum that is a number of votes.
pub(crate) fn with_amount(quorum: Quorum, convert: impl Fn(Weight) -> Weight) -> Quorum {
    match quorum {
        Quorum::ForWeight(votes) => Quorum::ForWeight(convert(votes)),
        Quorum::ParticipationWeight(votes) => Quorum::ParticipationWeight(convert(votes)),
        other => other,
    }
}

/// Converts the amount of a majority by margin.
pub(crate) fn with_margin(majority: Majority, convert: impl Fn(Weight) -> Weight) -> Majority {
    if let Majority::Margin(margin) = majority {
        Majority::Margin(convert(margin))
    } else {
        majority
    }
}
