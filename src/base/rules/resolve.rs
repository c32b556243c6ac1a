//! Resolves a rule, as written in a scenario file, into the form used in a run.

use crate::units::{Money, Ratio, Ticks, Weight};
use crate::written::Length;
use schemars::JsonSchema;
use serde::Serialize;
use serde::de::DeserializeOwned;

// What keys of several rules stand for where a scenario leaves them out.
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
    /// A length in ticks. One that is no whole number of them is told of.
    fn ticks(&mut self, key: &str, length: Length) -> Ticks;

    /// Length of a tick.
    fn tick(&self) -> Length;

    /// Money in the fullest purse.
    fn fullest_purse(&self) -> Money;

    /// Tells of a bond or a fee that nobody could pay.
    fn check_purses(&mut self, key: &str, money: Money);

    /// Whether the members of a body are drawn by lot for each proposal.
    fn is_drawn(&self, body: &str) -> bool;

    /// Refuses what stands at a key, with a way out; an empty one if there is none to tell.
    fn refuse(&mut self, key: &str, message: &str, hint: &str);

    /// Says that what stands at a key is hardly meant so.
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

/// Who is asked in a stage, once all bodies are known.
pub struct Electors {
    /// Seats of the body, of the smallest where each team decides for itself; `None` where there is
    /// no such number.
    pub seats: Option<u32>,
    /// By body that may be asked, members of each of its groups.
    pub groups: Vec<Vec<u32>>,
    /// What all votes weigh together, in the body where that is least; `None` where it cannot be
    /// told.
    pub votes: Option<Weight>,
}

/// A rule that a scenario may name.
pub trait Resolve: Sized {
    /// The same as somebody writes it: with lengths of time where the rule has ticks. Its
    /// documentation is that of the file format.
    type Written: Clone + std::fmt::Debug + DeserializeOwned + Serialize + JsonSchema;

    /// Who decides, by name; `None` where time alone does.
    fn body(written: &Self::Written) -> Option<&str>;

    /// Who says whether an objection counts, by name: `nobody`, `other_members` or a body.
    fn judged_by(_written: &Self::Written) -> &str {
        "nobody"
    }

    /// Whether members deal with it together where they meet: neither one decides alone, nor does
    /// each act in its own time.
    fn is_talked_over(_written: &Self::Written) -> bool {
        false
    }

    /// The rule, once all that is wrong with it has been told.
    fn resolve(written: &Self::Written, draft: &mut dyn Draft) -> Self;
}
