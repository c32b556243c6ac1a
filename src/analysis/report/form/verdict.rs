//! The verdict beside a simulated figure.

use crate::compare::finding::{Finding, Remark};
use serde::Serialize;

/// How a figure differs from that of the first rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct FormVerdict {
    /// Which of the wordings of a verdict applies.
    pub remark: Remark,
    /// The wording, with any dots.
    pub text: String,
    /// Whether the change is a gain or a drawback; `None` unless it counts and earns credit.
    #[serde(skip)]
    pub is_gain: Option<bool>,
}

impl FormVerdict {
    /// Returns the verdict on a finding; `None` for a lead that comes from doing less.
    pub(super) fn of(finding: &Finding) -> Option<FormVerdict> {
        let counts = finding.counts() && finding.no_credit.is_none();
        Some(FormVerdict {
            remark: finding.applicable_remark()?,
            text: finding.remark_with_dots(),
            is_gain: if counts { finding.is_gain() } else { None },
        })
    }

    /// Returns the verdict on a difference that is too small to count.
    pub(super) fn little() -> FormVerdict {
        FormVerdict { remark: Remark::Little, text: Remark::Little.words(""), is_gain: None }
    }
}
