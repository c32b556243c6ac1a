//! Whether a decision met a requirement on the whole electorate, and a lower value that it would
//! have met.

use super::Facts;
use super::quorum::{Quorum, QuorumBase, Rounding};
use crate::units::Ratio;

/// What a rule asks of the whole electorate, so that staying away counts against it, and how one
/// decision fared.
#[derive(Clone, Copy, Debug)]
pub struct QuorumCheck {
    /// Its key in the rule's table.
    pub key: &'static str,
    /// Which ballots help.
    pub counted: QuorumBase,
    /// Those that there were, over the electorate: seats or weight, as the rule counts, and not
    /// reduced.
    pub had: Ratio,
    /// Whether they were enough.
    pub is_met: bool,
    /// A value for the key, as TOML, for which so much would be enough.
    pub lowered: fn(Ratio) -> String,
}

/// A share as TOML, rounded down to the percent, or below that to a hundredth of one.
pub fn share_below(share: Ratio) -> String {
    match (share.floor_of(100), share.floor_of(10_000)) {
        (0, hundredths @ 1..) => format!("\"0.{hundredths:02}%\""),
        (percent, _) => format!("\"{percent}%\""),
    }
}

impl Quorum {
    /// How a vote fared with it; `None` where nothing is asked for.
    pub(super) fn quorum_check(&self, rounding: Rounding, facts: &Facts) -> Option<QuorumCheck> {
        let counted = self.counted();
        let lowered: fn(Ratio) -> String = match counted {
            QuorumBase::Cast => |had| format!("{{ participation = {} }}", share_below(had)),
            QuorumBase::Yes => |had| format!("{{ for = {} }}", share_below(had)),
            QuorumBase::YesAndAbstain => {
                |had| format!("{{ for_and_abstain = {} }}", share_below(had))
            }
            QuorumBase::YesAndNo => |had| format!("{{ for_and_against = {} }}", share_below(had)),
            QuorumBase::No => |had| format!("{{ against = {} }}", share_below(had)),
        };
        let had = Ratio {
            num: counted.counted_votes(facts).weight.0,
            den: facts.electorate.weight.0.max(1),
        };
        let is_met = self.is_met(rounding, facts);
        (*self != Quorum::None).then_some(QuorumCheck {
            key: "quorum",
            counted,
            had,
            is_met,
            lowered,
        })
    }
}
