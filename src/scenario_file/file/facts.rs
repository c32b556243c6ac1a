//! File format of `[facts]`: what an organisation's minutes say of a kind of decision.

use super::{Length, Rate, default_days};
use crate::edits::Edits;
use folkmoot_base::units::Ratio;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What was counted of one kind of decision, under the rules of this file. Facts change no run:
/// reports say whether the simulation agrees with them, and `fit` matches them.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct FactsFile {
    /// Length of the period that was counted, above 0. Default: 1 year.
    #[serde(default = "default_days::<365>")]
    pub over: Length,
    /// Number of requests that were decided in that period, whatever the outcome, from 1. It also
    /// tells how precise the other facts are. Absent: it is counted in the table of requests, like
    /// `over`, `passed`, `refused_money`, `wait` and `mean_wait`.
    #[serde(default, skip_serializing_if = "is_uncounted")]
    pub decided: u32,
    /// Share of them that were accepted, 0 to 1. Absent: not known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub passed: Option<Ratio>,
    /// Share of the money requested that was refused or withdrawn, 0 to 1. Reports leave it out of
    /// the usual spending. Absent: the share of the requests that did not pass, or else none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refused_money: Option<Ratio>,
    /// Share of the votes that were cast in the last vote or meeting of the route, weighted as its
    /// rule weighs them, above 0 and up to 1. Absent: not known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub turnout: Option<Ratio>,
    /// Share of the decided requests that failed only for want of votes in time, 0 to 1. Absent: not
    /// known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lapsed: Option<Ratio>,
    /// Median time from submission to decision, of the requests that were not rejected. Absent: not
    /// known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait: Option<Length>,
    /// Mean of that time, weighted by amount if the requests spend money. It is checked in the place
    /// of the median, because reports show it. Absent: not known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mean_wait: Option<Length>,
    /// Share of the requests that met an objection, of those that reached the last objection window
    /// or consent round of the route, 0 to 1. Absent: not known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub objected: Option<Ratio>,
    /// How often bodies held a special meeting, by their names, as in `"1 per 5 years"`. Absent: not
    /// known.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub special_meetings: BTreeMap<String, Rate>,
    /// Written by `fit`: by quoted path, the old and the new value of each assumption that it moved.
    /// In a comparison, another rule set takes the new value where it still has the old one.
    /// Absent: none.
    #[serde(default, skip_serializing_if = "Edits::is_empty")]
    pub fitted: Edits,
    /// Whether `decided` is only a guess. It is then not matched, and the other facts count as if they
    /// rested on 100 requests. Default: false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub decided_is_guess: bool,
}

impl Default for FactsFile {
    fn default() -> FactsFile {
        FactsFile {
            over: default_days::<365>(),
            decided: 0,
            passed: None,
            refused_money: None,
            turnout: None,
            lapsed: None,
            wait: None,
            mean_wait: None,
            objected: None,
            special_meetings: BTreeMap::new(),
            fitted: Edits::default(),
            decided_is_guess: false,
        }
    }
}

impl FactsFile {
    /// Returns the share of the money requested that was granted; `None` if that is not known.
    pub fn granted_share(&self) -> Option<f64> {
        match self.refused_money {
            Some(refused) => Some(1.0 - refused.value()),
            None => self.passed.map(Ratio::value),
        }
    }
}

/// Returns whether `decided` still awaits its count, which no valid scenario does.
fn is_uncounted(decided: &u32) -> bool {
    *decided == 0
}
