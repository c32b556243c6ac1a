//! Whether a decision met a requirement on the whole electorate, and a lower value that it would
//! have met.

use super::Facts;
use super::quorum::{Quorum, QuorumBase, Rounding};
use crate::units::Ratio;

/// How one decision fared against a requirement on the whole electorate, such as a quorum, which
/// absent members count against.
#[derive(Clone, Copy, Debug)]
pub struct QuorumCheck {
    /// The requirement's key in the rule's table.
    pub key: &'static str,
    /// Which ballots count towards the requirement.
    pub counted: QuorumBase,
    /// The counted ballots over the electorate, as an unreduced fraction of seats or of weight,
    /// whichever the rule counts.
    pub had: Ratio,
    /// Whether the requirement was met.
    pub is_met: bool,
    /// Formats, as TOML, a value for `key` that the given participation would meet.
    pub lowered: fn(Ratio) -> String,
}

/// Formats a share as TOML, rounded down to a whole percent or, below 1 %, to a hundredth of one.
pub fn share_below(share: Ratio) -> String {
    match (share.floor_of(100), share.floor_of(10_000)) {
        (0, hundredths @ 1..) => format!("\"0.{hundredths:02}%\""),
        (percent, _) => format!("\"{percent}%\""),
    }
}

impl Quorum {
    /// Returns how a vote fared against this quorum; `None` if there is no quorum.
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
