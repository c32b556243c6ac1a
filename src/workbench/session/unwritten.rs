//! What the user has entered in the two tables that a scenario cannot hold yet.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The entries of one rule set's tables that have no key in its scenario. None affects a run. Parts
/// go by their keys, so that they keep their entries under another name.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
pub struct Unwritten {
    /// By body, how it will decide once it has a vote.
    pub(crate) terms: BTreeMap<String, Terms>,
    /// By kind of decision, the costs at which a row is split although the cells on both sides are
    /// the same, in hundredths of the currency.
    pub(crate) splits: BTreeMap<String, Vec<u64>>,
    /// The bodies in the order of their columns; empty if the routes give that order.
    pub(crate) columns: Vec<String>,
    /// The notice to leave as it was typed, if that is a guess.
    pub(crate) guessed_notice: Option<String>,
}

/// The cells of a body's row that a scenario states only in the steps in which the body votes.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(crate) struct Terms {
    pub decides: String,
    pub quorum: String,
    pub proxies: String,
    pub take_part: String,
}

impl Unwritten {
    /// Returns whether the scenarios of both rule sets hold all that was entered.
    pub fn are_empty(sides: &[Unwritten; 2]) -> bool {
        sides.iter().all(|side| *side == Unwritten::default())
    }

    /// Returns the entries with each key replaced, less those for which `new_key` gives none.
    pub(crate) fn with_keys(self, new_key: &dyn Fn(&str) -> Option<String>) -> Unwritten {
        let Unwritten { terms, splits, columns, guessed_notice } = self;
        Unwritten {
            terms: terms.into_iter().filter_map(|(key, it)| Some((new_key(&key)?, it))).collect(),
            splits: splits.into_iter().filter_map(|(key, it)| Some((new_key(&key)?, it))).collect(),
            columns: columns.iter().filter_map(|key| new_key(key)).collect(),
            guessed_notice,
        }
    }
}
