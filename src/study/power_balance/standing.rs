//! The ranks of what a group can do about a request.

use serde::Serialize;

/// What a group can do about a request, if it votes as one against all others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    NoVote,
    Elects,
    Advises,
    Votes,
    CanBlock,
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
