//! Says that the money runs out, that meetings hardly ever reach their quorum, or that a step is
//! locked.
//!
//! Each function takes the rule sets, their names as they stand in a sentence, and the mean of a
//! metric by rule set and id. With no names, the sentence is about a single scenario.

use folkmoot_base::format::{fixed, whole_percent};
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::{MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH, id, last_month};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::words::list;

/// The id of the share of runs that end without money.
pub const ENDED_WITHOUT_MONEY: &str = id::ENDED_WITHOUT_MONEY;
/// The id of the share of meetings that miss their quorum.
pub const MISSED_QUORUM: &str = id::MISSED_QUORUM_SHARE;

/// The share of requests that a locked step refuses, and of runs that end with one.
pub const LOCK_METRICS: [&str; 2] = [id::LOCKED_OUT_SHARE, id::ENDED_LOCKED];

/// A smaller share of either would be printed as none.
const MIN_LOCKED_SHARE: f64 = 0.005;

/// Meetings hardly ever reach their quorum if more than this share of them miss it.
const MAX_MISSED_QUORUM_SHARE: f64 = 0.75;

/// Reports warn of undecided requests from this share on.
pub const MIN_UNDECIDED_SHARE: f64 = 0.2;

/// From this share of runs on, the money "runs out", in whichever month.
const USUAL_SHARE: f64 = 0.5;

/// From this share of runs on, the money "may run out", unless it still lasts for [`LASTING_SHARE`]
/// of the months: a grant may be meant to be spent.
const POSSIBLE_SHARE: f64 = 0.2;
const LASTING_SHARE: f64 = 0.9;

/// Shorter times without money, in months a year, are not mentioned.
pub const MIN_GAP_MONTHS: f64 = 2.0;

/// Returns the mean over runs of a metric, by the index of the rule set and the metric's id.
pub type MeanOf<'a> = &'a dyn Fn(usize, &str) -> Option<f64>;

/// Returns whether meetings hardly ever reach their quorum, given the mean of
/// `missed_quorum_share`.
pub fn hardly_ever_has_quorum(missed_share: Option<f64>) -> bool {
    missed_share.is_some_and(|share| share > MAX_MISSED_QUORUM_SHARE)
}

/// Returns whether vacancies lock a step in a rule set, in any notable share of requests or runs.
pub fn has_locks(set: usize, mean: MeanOf) -> bool {
    LOCK_METRICS.iter().any(|id| mean(set, id) >= Some(MIN_LOCKED_SHARE))
}

/// Returns whether requests wait for the next payment for [`MIN_GAP_MONTHS`] a year or more.
pub fn has_money_gaps(set: usize, mean: MeanOf) -> bool {
    mean(set, MONEY_GAP_SHARE).is_some_and(|share| 12.0 * share >= MIN_GAP_MONTHS)
}

/// Returns whether the money of a rule set runs out often enough, or early enough, for an alert.
pub fn runs_out_notably(scenario: &Scenario, set: usize, mean: MeanOf) -> bool {
    let is_early = mean(set, MONEY_RUNS_OUT_MONTH)
        .is_some_and(|month| month <= LASTING_SHARE * last_month(scenario));
    let least_share = if is_early { POSSIBLE_SHARE } else { USUAL_SHARE };
    mean(set, ENDED_WITHOUT_MONEY) >= Some(least_share)
}

/// Returns the alerts that depend on the runs: that the money runs out, and that a step is locked.
pub fn describe_failures(
    scenarios: &[&Scenario],
    names: &[String],
    include_attack: bool,
    mean: MeanOf,
) -> Vec<String> {
    let money = describe_money_gaps(scenarios.len(), names, mean)
        .or_else(|| describe_money_running_out(scenarios, names, include_attack, mean));
    [money, describe_locks(scenarios.len(), names, mean)].into_iter().flatten().collect()
}

/// Says that vacancies lock a step, and what that stops; `None` if it happens under no rule set.
pub fn describe_locks(n_sets: usize, names: &[String], mean: MeanOf) -> Option<String> {
    let notable = |set: usize, id: &str| mean(set, id).filter(|share| *share >= MIN_LOCKED_SHARE);
    let sets: Vec<_> = (0..n_sets).filter(|set| has_locks(*set, mean)).collect();

    let [refused, lasting] = LOCK_METRICS
        .map(|id| range(sets.iter().filter_map(|set| notable(*set, id)), whole_percent));
    let effects = [
        refused.map(|share| format!("refuses {share} of the requests")),
        lasting.map(|share| format!("stays locked in {share} of runs")),
    ];
    let effects: Vec<String> = effects.into_iter().flatten().collect();
    (!effects.is_empty()).then(|| {
        let cause = "vacancies lock a step, because too few members are left";
        capital(&format!("{}{cause}: it {}.", under(&sets, names), list(&effects)))
    })
}

/// Says for how much of a year requests wait for the next payment; `None` if that is short under
/// every rule set.
fn describe_money_gaps(n_sets: usize, names: &[String], mean: MeanOf) -> Option<String> {
    let months = |set: usize| mean(set, MONEY_GAP_SHARE).map(|share| 12.0 * share);
    let sets: Vec<_> = (0..n_sets).filter(|set| has_money_gaps(*set, mean)).collect();
    let months = range(sets.iter().filter_map(|set| months(*set)), |months| fixed(months, 0))?;
    Some(capital(&format!(
        "{}the money runs out between payments: for about {months} months a year, a typical request cannot be paid.",
        under(&sets, names)
    )))
}

/// Returns `Under A the money runs out in month 19 of 24 (88 % of runs).`; `None` if that is rare
/// under every rule set. The month is the mean over the runs in which it does.
pub fn describe_money_running_out(
    scenarios: &[&Scenario],
    names: &[String],
    include_attack: bool,
    mean: MeanOf,
) -> Option<String> {
    let share = |set: usize| mean(set, ENDED_WITHOUT_MONEY);
    let is_notable = |set: &usize| runs_out_notably(scenarios[*set], *set, mean);
    let sets: Vec<_> = (0..scenarios.len()).filter(is_notable).collect();

    let month = range(sets.iter().filter_map(|set| mean(*set, MONEY_RUNS_OUT_MONTH)), |month| {
        fixed(month, 0)
    })?;
    let last = range(sets.iter().map(|set| last_month(scenarios[*set])), |month| fixed(month, 0))?;
    let shares = range(sets.iter().filter_map(|set| share(*set)), whole_percent)?;

    let verb =
        if sets.iter().any(|set| share(*set) >= Some(USUAL_SHARE)) { "runs" } else { "may run" };
    // Theft can be the whole cause, so the month must not be quoted without that condition.
    let attack = if include_attack
        && sets.iter().any(|set| scenarios[*set].organisation.adversary.is_some())
    {
        " with an attack"
    } else {
        ""
    };

    Some(capital(&format!(
        "{}the money {verb} out in month {month} of {last} ({shares} of runs{attack}).",
        under(&sets, names)
    )))
}

/// Returns `under A and B `, or nothing if there are no names.
pub fn under(sets: &[usize], names: &[String]) -> String {
    match (names.len(), sets.len() == names.len()) {
        (0, _) => String::new(),
        (2, true) => "under both rule sets ".to_owned(),
        (3.., true) => "under every rule set ".to_owned(),
        _ => {
            format!(
                "under {} ",
                list(&sets.iter().map(|set| names[*set].clone()).collect::<Vec<_>>())
            )
        }
    }
}

/// Formats the least and the largest value, or one if they read the same; `None` if there are none.
fn range(values: impl Iterator<Item = f64> + Clone, format: fn(f64) -> String) -> Option<String> {
    let [least, largest] = [values.clone().reduce(f64::min)?, values.reduce(f64::max)?].map(format);
    Some(if least == largest { least } else { format!("{least} to {largest}") })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn running_out_is_reported_if_it_is_usual_or_both_possible_and_early() {
        let scenario =
            Scenario::load("../../scenarios/all_honest.toml").expect("a shipped scenario");
        for (share, month, expected) in [
            (0.5, 24.0, Some("The money runs out in month 24 of 24 (50 % of runs).")),
            (0.49, 22.0, None),
            (0.2, 21.0, Some("The money may run out in month 21 of 24 (20 % of runs).")),
            (0.19, 3.0, None),
        ] {
            let mean = |_, id: &str| Some(if id == MONEY_RUNS_OUT_MONTH { month } else { share });
            assert_eq!(
                describe_money_running_out(&[&scenario], &[], true, &mean).as_deref(),
                expected
            );
        }
    }
}
