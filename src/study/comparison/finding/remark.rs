//! What stands beside the levels of a finding in a table.

use super::Finding;
use crate::comparison::robustness::Verdict;

/// The verdict on a finding, or why it has none. The guide on verdicts defines each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remark {
    /// Every run gives the same on both sides.
    Same,
    /// The difference is above its threshold, but not significant.
    Chance,
    /// The lead comes from doing less, running out of money or missing quorums.
    NoCredit,
    /// One side gives a power that the other gives not at all.
    ByRule,
    /// Too few sets of assumptions give a value.
    NoVerdict,
    Verdict(Verdict),
    /// One side merely has more of its requests decided when the run ends.
    EndOfRun,
}

impl Remark {
    /// In the order in which they apply.
    pub const ALL: [Remark; 10] = [
        Remark::Same,
        Remark::EndOfRun,
        Remark::Verdict(Verdict::Depends),
        Remark::Chance,
        Remark::Verdict(Verdict::TooSmall),
        Remark::NoCredit,
        Remark::ByRule,
        Remark::Verdict(Verdict::Holds),
        Remark::Verdict(Verdict::MayVanish),
        Remark::NoVerdict,
    ];

    pub fn words(self) -> String {
        match self {
            Remark::Same => "the same".to_owned(),
            Remark::Chance => "could be chance".to_owned(),
            Remark::EndOfRun => "only where the run ends".to_owned(),
            Remark::NoCredit => "no credit".to_owned(),
            Remark::ByRule => "by the rules".to_owned(),
            Remark::NoVerdict => "no verdict".to_owned(),
            Remark::Verdict(verdict) => verdict.words(),
        }
    }
}

impl Finding {
    /// Returns the first remark that applies; `None` for a difference that counts and is unchecked.
    pub fn applicable_remark(&self) -> Option<Remark> {
        Remark::ALL.into_iter().find(|remark| match *remark {
            Remark::Same => self.is_identical(),
            Remark::EndOfRun => self.is_end_effect(),
            Remark::Chance => !self.counts() && self.size() > 1.0,
            Remark::Verdict(Verdict::TooSmall) => !self.counts(),
            Remark::NoCredit => self.no_credit.is_some(),
            Remark::ByRule => self.is_by_rule(),
            Remark::Verdict(verdict) => self.verdict() == Some(verdict),
            Remark::NoVerdict => self.is_checked,
        })
    }

    /// Returns the remark in words; empty if there is none.
    pub fn remark(&self) -> String {
        self.applicable_remark().map(Remark::words).unwrap_or_default()
    }

    /// Returns the remark with the sets of assumptions on which it rests: `holds (158 of 160)`.
    pub fn remark_with_count(&self) -> String {
        match (self.applicable_remark(), &self.robustness) {
            (Some(Remark::Verdict(verdict)), Some(found)) if verdict != Verdict::TooSmall => {
                format!("{} ({})", verdict.words(), found.describe_briefly())
            }
            _ => self.remark(),
        }
    }
}
