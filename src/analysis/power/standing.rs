//! The ranks of what a group can do about a request.

use serde::Serialize;

/// What a group can do about a request, if it votes as one against all others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    /// The group has no part in the decision.
    NoVote,
    /// The group elects those who decide.
    Elects,
    /// The group is heard, and does not decide.
    Advises,
    /// The group votes, and cannot block.
    Votes,
    /// The group can block, and cannot approve on its own.
    CanBlock,
    /// The group can approve on its own.
    CanApprove,
}

impl Standing {
    pub(crate) fn words(self) -> &'static str {
        match self {
            Standing::NoVote => "no vote",
            Standing::Elects => "elects",
            Standing::Advises => "advises",
            Standing::Votes => "votes, cannot block",
            Standing::CanBlock => "can block",
            Standing::CanApprove => "can approve on its own",
        }
    }
}
