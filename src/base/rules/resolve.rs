//! Resolves a rule, as written in a scenario file, into the form used in a run.

use crate::units::{Money, Ratio, Ticks, Weight};
use crate::written::Length;
use schemars::JsonSchema;
use serde::Serialize;
use serde::de::DeserializeOwned;

// Defaults that the keys of several rules share.
pub(super) fn default_one() -> u32 {
    1
}
pub(super) fn zero_percent() -> Ratio {
    Ratio::percent(0)
}
pub(super) fn twenty_percent() -> Ratio {
    Ratio::percent(20)
}

/// The scenario that a rule is written in, as far as the rule needs it. Keys are those of the
/// rule's own table.
pub trait Draft {
    /// Converts a length to ticks, and reports it if it is not a whole number of ticks.
    fn ticks(&mut self, key: &str, length: Length) -> Ticks;

    /// Length of a tick.
    fn tick(&self) -> Length;

    /// Money in the fullest purse.
    fn fullest_purse(&self) -> Money;

    /// Reports a bond or a fee that no member's purse could pay.
    fn check_purses(&mut self, key: &str, money: Money);

    /// Whether the members of a body are drawn by lot for each proposal.
    fn is_drawn(&self, body: &str) -> bool;

    /// Reports an error in the value of `key`, with a hint on how to fix it, which may be empty.
    fn refuse(&mut self, key: &str, message: &str, hint: &str);

    /// Warns that the value of `key` is valid, but unlikely to be meant.
    fn warn(&mut self, key: &str, message: &str, hint: &str);

    /// Refuses a length of zero.
    fn above_zero(&mut self, key: &str, length: Length) {
        if length.0 == 0 {
            self.refuse(key, "expected a length of time above 0, found 0", "");
        }
    }

    /// Refuses a count of zero.
    fn at_least_one(&mut self, key: &str, what: &str, count: u32) {
        if count == 0 {
            self.refuse(key, &format!("expected at least 1 {what}, found 0"), "");
        }
    }
}

/// The size of a stage's electorate, against which a rule is checked for drafting errors.
pub struct Electors {
    /// Seats of the body, of the smallest where each team decides for itself; `None` where there is
    /// no such number.
    pub seats: Option<u32>,
    /// The size of each group, for each body that may decide the stage.
    pub groups: Vec<Vec<u32>>,
    /// The total voting weight, in the body where that is least; `None` if it is not known.
    pub votes: Option<Weight>,
}

/// A rule that a scenario may name.
pub trait Resolve: Sized {
    /// The rule as a scenario file states it, with lengths of time in place of ticks. Its
    /// documentation is that of the file format.
    type Written: Clone + std::fmt::Debug + DeserializeOwned + Serialize + JsonSchema;

    /// Returns the name of the deciding body; `None` where time alone decides.
    fn body(written: &Self::Written) -> Option<&str>;

    /// Who says whether an objection counts, by name: `nobody`, `other_members` or a body.
    fn judged_by(_written: &Self::Written) -> &str {
        "nobody"
    }

    /// Returns whether members deal with a proposal together if their body has meetings, rather
    /// than one deciding alone or each acting in its own time.
    fn is_talked_over(_written: &Self::Written) -> bool {
        false
    }

    /// Converts the written rule for use in a run, and reports all its problems to `draft`.
    fn resolve(written: &Self::Written, draft: &mut dyn Draft) -> Self;
}
