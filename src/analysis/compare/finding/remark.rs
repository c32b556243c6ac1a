//! The five wordings of a verdict, which every screen and page uses.

use super::{Finding, Scale};
use crate::compare::robustness::Verdict;
use serde::Serialize;

/// What a report says of a difference between two rule sets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Remark {
    /// The difference shows in nine of ten sets of assumptions, net of reversals.
    Firm,
    /// The difference shows in fewer than nine of ten sets of assumptions, net of reversals, but
    /// the opposite is rare.
    Possible,
    /// Each rule set leads under some assumptions, or the difference could be chance.
    EitherWay,
    /// The difference is below its threshold, or only the end of the run explains it.
    Little,
    /// The difference counts under the stated assumptions, and no others were tried.
    NotChecked,
}

impl Remark {
    /// The question that [`Remark::answer`] answers.
    pub const QUESTION: &str = "A reliable difference?";

    /// Returns the answer to [`Remark::QUESTION`].
    pub fn answer(self) -> &'static str {
        match self {
            Remark::Firm => "yes",
            Remark::Possible => "not under all assumptions",
            Remark::EitherWay => "no",
            Remark::Little => "too small to matter",
            Remark::NotChecked => "not tested",
        }
    }

    /// Returns the wording that programs read, given the adjective of the outcome.
    fn words(self, adjective: &str) -> String {
        match self {
            Remark::Firm => adjective.to_owned(),
            Remark::Possible => format!("may be {adjective}"),
            Remark::EitherWay => "could go either way".to_owned(),
            Remark::Little => "little or no change".to_owned(),
            Remark::NotChecked => "not checked".to_owned(),
        }
    }
}

impl Finding {
    /// Returns the remark; `None` for a lead that comes from doing less, which gets no verdict.
    pub fn applicable_remark(&self) -> Option<Remark> {
        if self.is_identical() || self.is_end_effect() {
            return Some(Remark::Little);
        }

        // Runs that all differ by the same show no chance, even if they are too few for a proof.
        if !self.is_significant && self.size() > 1.0 && self.paired.interval.is_none() {
            return Some(Remark::NotChecked);
        }
        if self.verdict() == Some(Verdict::Depends) || !self.counts() && self.size() > 1.0 {
            return Some(Remark::EitherWay);
        }
        if !self.counts() {
            return Some(Remark::Little);
        }
        if self.no_credit.is_some() {
            return None;
        }

        Some(match self.verdict() {
            None => Remark::NotChecked,
            Some(_) if self.may_hold() => Remark::Firm,
            Some(_) => Remark::Possible,
        })
    }

    /// Returns the remark with the direction of the difference, as JSON has it; empty if there is
    /// none.
    pub fn remark(&self) -> String {
        let (down, up) = match self.quantity.scale {
            Scale::Time(_) => ("shorter", "longer"),
            Scale::Index | Scale::Money(_) => ("less", "more"),
            Scale::OfHundred => ("fewer", "more"),
            Scale::Number | Scale::Share => ("lower", "higher"),
        };
        let adjective = if self.paired.difference > 0.0 { up } else { down };
        self.applicable_remark().map(|it| it.words(adjective)).unwrap_or_default()
    }

    /// Answers [`Remark::QUESTION`]. A lead that earns no credit gets its reason.
    pub fn answer(&self) -> String {
        match (self.applicable_remark(), self.no_credit) {
            (None, Some(why)) => format!("no gain, as it {}", why.reason()),
            (Some(Remark::EitherWay), _) if self.verdict() != Some(Verdict::Depends) => {
                "could be chance".to_owned()
            }
            (remark, _) => remark.unwrap_or(Remark::NotChecked).answer().to_owned(),
        }
    }

    /// Returns the answer in words that need no question before them, for a plot; empty if there is
    /// none.
    pub fn describe_reliability(&self) -> String {
        let words = self.applicable_remark().map(|remark| match remark {
            Remark::Firm => "reliable",
            Remark::EitherWay => "not reliable",
            Remark::Possible | Remark::Little | Remark::NotChecked => remark.answer(),
        });
        words.unwrap_or_default().to_owned()
    }

    /// Returns the answer with the count of the sets of assumptions on which it rests: `yes (158 of
    /// 160)`.
    pub fn answer_with_count(&self) -> String {
        let is_counted = matches!(
            self.applicable_remark(),
            Some(Remark::Firm | Remark::Possible | Remark::EitherWay)
        );
        match &self.robustness {
            Some(found) if is_counted && found.verdict != Verdict::TooSmall => {
                format!("{} ({})", self.answer(), found.describe_briefly())
            }
            _ => self.answer(),
        }
    }
}
