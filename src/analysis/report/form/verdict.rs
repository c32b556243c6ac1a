//! The verdict beside a simulated figure.

use crate::compare::finding::{Finding, Remark};
use serde::Serialize;

/// How a figure differs from that of the first rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct FormVerdict {
    /// Which of the five verdicts applies.
    pub remark: Remark,
    /// The answer to [`Remark::QUESTION`].
    pub text: String,
}

impl FormVerdict {
    /// Returns the verdict on a finding; `None` for a lead that comes from doing less.
    pub(super) fn of(finding: &Finding) -> Option<FormVerdict> {
        finding.applicable_remark().map(|remark| FormVerdict { remark, text: finding.answer() })
    }

    pub(super) fn new(remark: Remark) -> FormVerdict {
        FormVerdict { remark, text: remark.answer().to_owned() }
    }
}
