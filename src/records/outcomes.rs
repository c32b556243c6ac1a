//! Says what the recorded outcomes cannot show about a rule.

use crate::amount::Amount;
use crate::record::Outcome;
use folkmoot_base::format::{count_of, trimmed};

/// A decision's recorded outcome, beside its count under the rule in force.
pub(crate) struct Checked {
    pub recorded: Option<Outcome>,
    pub passes: bool,
    pub yes: Amount,
}

/// Returns a caution if all recorded outcomes are alike. A Governor's events and a Safe's
/// transactions state only passes, so a rule that passes everything agrees with them.
pub(crate) fn describe_one_sided(decisions: &[Checked]) -> Option<String> {
    let stated = || decisions.iter().filter(|it| it.recorded.is_some());
    let first = stated().next()?.recorded;
    if stated().any(|it| it.recorded != first) {
        return None;
    } else if first == Some(Outcome::Failed) {
        return Some(
            "The record states only failures, so it cannot show that the rule is too strict."
                .to_owned(),
        );
    }

    let mut text =
        "The record states only passes, so it cannot show that the rule is too lax.".to_owned();
    let unconfirmed = || decisions.iter().filter(|it| it.recorded.is_none() && it.passes);
    let Some(highest) = unconfirmed().map(|it| it.yes).max() else { return Some(text) };

    text += &format!(
        " The rule also passes {} without a recorded outcome, such as those that were never queued or executed. A quorum may be \
         missing from rule.toml.",
        count_of(unconfirmed().count(), "decision")
    );
    if let Some(lowest) = stated().map(|it| it.yes).min().filter(|lowest| *lowest > highest) {
        let [highest, lowest] = [highest, lowest].map(|amount| trimmed(amount.votes(), 2));
        text += &format!(
            " Those decisions have at most {highest} votes in favour, and the recorded passes at least {lowest}."
        );
    }
    Some(text)
}
