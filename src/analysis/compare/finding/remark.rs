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
    /// The legend that explains the dots of a verdict.
    pub const KEY: &str = "●●● holds under nearly all other assumptions tried; \
        ●●○ holds less often; ●○○ may be chance, or turn the other way.";

    /// Returns the wording without its dots, given the adjective of the outcome.
    pub fn words(self, adjective: &str) -> String {
        match self {
            Remark::Firm => adjective.to_owned(),
            Remark::Possible => format!("may be {adjective}"),
            Remark::EitherWay => "could go either way".to_owned(),
            Remark::Little => "little or no change".to_owned(),
            Remark::NotChecked => "not checked".to_owned(),
        }
    }

    /// Returns the dots before the wording, with their space; empty if it has none.
    pub fn dots(self) -> &'static str {
        match self {
            Remark::Firm => "●●● ",
            Remark::Possible => "●●○ ",
            Remark::EitherWay => "●○○ ",
            Remark::Little | Remark::NotChecked => "",
        }
    }
}

impl Finding {
    /// Returns the remark; `None` for a lead that comes from doing less, which gets no verdict.
    pub fn applicable_remark(&self) -> Option<Remark> {
        if self.is_identical() || self.is_end_effect() {
            return Some(Remark::Little);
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

    /// Returns the remark in words, without dots; empty if there is none.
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

    /// Returns the remark as the form has it: `●●○ may be shorter`.
    pub fn remark_with_dots(&self) -> String {
        self.applicable_remark().map_or("", Remark::dots).to_owned() + &self.remark()
    }

    /// Returns the remark with the count of the sets of assumptions on which it rests: `●●● shorter
    /// (158 of 160)`.
    pub fn remark_with_count(&self) -> String {
        let has_dots = self.applicable_remark().is_some_and(|it| !it.dots().is_empty());
        match &self.robustness {
            Some(found) if has_dots && found.verdict != Verdict::TooSmall => {
                format!("{} ({})", self.remark_with_dots(), found.describe_briefly())
            }
            _ => self.remark_with_dots(),
        }
    }
}
