//! Rejection quorums: the votes against that stop a proposal, whatever its majority. They must be
//! exceeded, as in Snapshot.

use folkmoot_base::text::exact_part;
use folkmoot_base::units::{Ratio, Weight};
use serde::{Deserialize, Serialize};

/// A rejection quorum that is the same for all proposals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Rejection {
    /// A number of votes.
    Above(Weight),
    /// A share of the votes cast, abstentions included.
    AboveOfCast(Ratio),
    /// A share of the electorate.
    AboveOfAll(Ratio),
}

impl Rejection {
    pub(crate) fn describe(self, votes: &dyn Fn(Weight) -> String) -> String {
        let limit = match self {
            Rejection::AboveOfCast(share) | Rejection::AboveOfAll(share) if share.num == 0 => {
                return "any vote against rejects it".to_owned();
            }
            Rejection::Above(amount) => votes(amount),
            Rejection::AboveOfCast(share) => format!("{} of the votes cast", exact_part(share)),
            Rejection::AboveOfAll(share) => {
                format!("{} of all votes, cast or not,", exact_part(share))
            }
        };
        format!("it is rejected if more than {limit} are against it")
    }
}
