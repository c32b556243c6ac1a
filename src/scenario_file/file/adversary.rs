//! File format of the adversary, who tries to capture the organisation.

use super::distribution::DistributionSpec;
use super::{default_days, work};
use crate::attack::{Move, Pick};
use crate::deserializer::from_node;
use folkmoot_base::format::distinct;
use folkmoot_base::units::Money;
use folkmoot_base::written::Length;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use toml::de::DeTable;

/// An attacker who tries to capture the organisation.
#[derive(Clone, Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct AdversaryFile {
    /// Members who work for the adversary. They submit its requests and support them.
    pub insiders: InsidersFile,
    /// The moves of the attack, each with its own timing.
    pub plan: Vec<Move>,
    /// Largest net outlay of the adversary at any time, in currency units at the scenario's
    /// `[prices]`; stolen money does not add to the budget. Absent: no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<Money>,
    /// Kind of decision under which the adversary submits its requests. Default: `operational`.
    #[serde(default = "work::default_decision_kind")]
    pub kind: String,
    /// Further kinds of decision. Each dishonest request is submitted under every one of them too,
    /// as far as its limits allow. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub kinds: Vec<String>,
    /// Merit of the work that an inflated request uses as cover, before the loss from diverted
    /// money. Default: that of honest work, assumed.
    #[serde(default = "work::default_merit")]
    pub merit: DistributionSpec,
    /// Risk of the adversary's requests, from 0. Default: that of honest work, assumed.
    #[serde(default = "work::default_risk")]
    pub risk: DistributionSpec,
    /// Mean time until diverted money is discovered if nobody reports it. Above 0. Default: 1 year;
    /// half of the frauds detected in organisations are detected within 12 to 14 months (ACFE 2020,
    /// 2024).
    #[serde(default = "default_days::<365>")]
    pub discovery: Length,
    /// Whether recruits never confess, whatever `prices.confession` says. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub loyal: bool,
}

impl AdversaryFile {
    /// Reads the adversary from the text of a resolved scenario. If the scenario has none, returns
    /// an adversary without insiders or moves.
    pub fn of(resolved: &str) -> AdversaryFile {
        // Through the reader's deserialiser: any other would compile every move again.
        let in_text = |text| {
            DeTable::parse(text)
                .expect("a resolved scenario is TOML")
                .into_inner()
                .remove("adversary")
        };
        let adversary = in_text(resolved)
            .or_else(|| in_text("adversary = { insiders = { seats = 0 }, plan = [] }"));
        let read = adversary.and_then(|node| from_node(node).ok());
        read.expect("what was written can be read")
    }

    /// Reads what [`AdversaryFile::inline`] writes; `None` if it cannot be read.
    pub fn from_inline(plan: &str) -> Option<AdversaryFile> {
        from_node(toml::de::DeValue::parse(plan).ok()?).ok()
    }

    /// Returns `kind` and then the further kinds, each once.
    pub fn all_kinds(&self) -> Vec<&String> {
        distinct(std::iter::once(&self.kind).chain(&self.kinds))
    }

    /// Returns the bodies whose recruits submit proposals of their own, each once.
    pub fn asking_bodies(&self) -> Vec<&String> {
        distinct(self.plan.iter().filter_map(|step| match step {
            Move::Recruit(recruit) if recruit.asks => Some(&recruit.body),
            _ => None,
        }))
    }

    /// Serialises the adversary as an inline TOML table, as `--set adversary=` takes it.
    pub fn inline(&self) -> String {
        self.serialize(toml_edit::ser::ValueSerializer::new())
            .expect("every field has a form in the file format")
            .to_string()
    }
}

/// The members who work for the adversary.
#[derive(Clone, Debug, Default, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct InsidersFile {
    /// Group or team that the insiders belong to. Required unless `office` is set.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub group: String,
    /// Number of insiders, from 1; it may be 0 if the plan has a `join`.
    pub seats: u32,
    /// Which members of the group, or holders of the office, they are. Absent: drawn by lot in each
    /// run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pick: Option<Pick>,
    /// Body whose seat holders are the insiders, such as an elected treasurer; it takes the place
    /// of `group`. Absent: they are named by their `group`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub office: Option<String>,
    /// Whether the attack stays with the `office` when that changes hands: the former holder stops
    /// being an insider, and the next is bought at the usual price. If false, the first holders
    /// remain the only insiders. Absent: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub successors: Option<bool>,
}

impl InsidersFile {
    /// Returns the group and the office that the insiders are named by; only one of them is set.
    pub fn origin(&self) -> (&str, Option<&str>) {
        (&self.group, self.office.as_deref())
    }
}
