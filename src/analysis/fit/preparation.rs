//! Matches a known wait, without a search: what the steps do not explain is `preparation`.
//!
//! `M` is the known mean less that of the steps, and `m` the same for the medians, kept between
//! half a day and `M`. A log-normal distribution with the median `m` and `sigma = sqrt(2 ln(M /
//! m))` has the mean `M`. If only one of the two figures is known, the preparation is a plain time.

use super::fact::{Fact, Measure};
use super::fitting::{Fitted, Move};
use super::outcome::suggest_cause;
use super::parameters::{Key, Values};
use super::tally::{Counter, Tally, counted_replicates};
use super::values::{are_same, number_value};
use super::words;
use folkmoot_base::format::plain;
use folkmoot_base::math::{ln, sqrt};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::command_line::{Edit, honest_edits};
use folkmoot_runs::quantity::Scale;
use folkmoot_runs::variants::Halt;
use folkmoot_scenario_file::file::preparation::MAX_MEAN_DAYS;
use toml::Value;

const NO_PREPARATION: &str = "0 days";
const MIN_MEDIAN_DAYS: f64 = 0.5;

/// A shorter preparation would be written as none.
const MIN_DAYS: f64 = 0.05;

/// The steps are timed in the runs of a report, so that it prints the known wait; but in at most
/// so many.
const MAX_RUNS: u64 = 200;

/// Matches only the waits of a scenario. `load` is as for [`super::fit_to_facts`].
///
/// # Errors
/// If it is stopped, or the machine has no room for the runs.
pub fn fit_preparation(
    scenario: &Scenario,
    load: &dyn Fn(&[Edit]) -> Option<Scenario>,
    counter: Counter,
) -> Result<Fitted, Halt> {
    let mut fitted = Fitted::default();
    add_to(&mut fitted, scenario, load, counter)?;
    Ok(fitted)
}

/// Adds the preparation of each kind with a known wait to a fit of the other facts.
pub(super) fn add_to(
    fitted: &mut Fitted,
    scenario: &Scenario,
    load: &dyn Fn(&[Edit]) -> Option<Scenario>,
    counter: Counter,
) -> Result<(), Halt> {
    let values = Values::of(scenario);
    for fact in Fact::all_of(scenario).into_iter().filter(|fact| fact.measure.is_wait()) {
        let kind = &scenario.kinds[fact.kind].name;
        let key = Key::of(&["decisions", kind, "preparation"]);
        let earlier = fitted.edits();
        let with = |value: &Value| {
            load(&[&earlier[..], &[(key.path(), value.to_string())], &honest_edits()].concat())
        };

        let replicates = counted_replicates(scenario);
        let Some(bare) = with(&Value::from(NO_PREPARATION)) else { continue };
        let n_runs = u64::from(scenario.replicates).min(MAX_RUNS).max(replicates.end);
        let steps = counter.tally(&bare, 0..n_runs)?;
        let Some(days_of_steps) = fact.check(&steps).simulated else { continue };

        let new = unexplained(&fact, days_of_steps, &steps);
        let Some(old) = values.get(&key) else { continue };
        let is_free = values.allows(&key, &new);
        let Some(matched) = with(if is_free { &new } else { old }) else { continue };

        // Every report judges by the first runs, but all of them tell the level better.
        let mut check = fact.check(&counter.tally(&matched, replicates)?);
        check.simulated = fact.check(&counter.tally(&matched, 0..n_runs)?).simulated;

        let label = words::label(scenario, &check);
        let [known, simulated] = words::levels(&check);
        let is_matched = is_free && new.as_str() != Some(NO_PREPARATION);
        let sentence = if is_matched {
            let steps = Scale::Time("day").level(days_of_steps, None, 0);
            format!(
                "Matched: {label}, {known}. The steps take {steps}, and the rest counts as preparation."
            )
        } else if check.agrees == Some(true) {
            format!("Agrees as it is: {label}, {known}; simulated {simulated}.")
        } else {
            let why = if is_free {
                suggest_cause(&check).to_owned()
            } else {
                format!("`{}` stays within what you state under [ranges].", key.path())
            };
            format!("Cannot match: {label}, {known}; these rules give {simulated}. {why}")
        };

        if is_free && !are_same(old, &new) {
            let [old, new] = [old, &new].map(Value::to_string);
            fitted.moves.push(Move { kind: kind.clone(), path: key.path(), old, new });
        }
        let at = fitted.facts.len();
        fitted.facts.push(check);
        fitted.sentences.insert(at, sentence);
    }
    Ok(())
}

/// Returns the preparation that makes up a known wait, given the days that its steps take.
fn unexplained(fact: &Fact, days_of_steps: f64, steps: &Tally) -> Value {
    let rest = (fact.known - days_of_steps).min(MAX_MEAN_DAYS / 2.0);
    if rest < MIN_DAYS {
        return Value::from(NO_PREPARATION);
    }

    let kind = &steps.scenario.kinds[fact.kind].name;
    let facts = steps.scenario.facts.iter().find(|(name, _)| name == kind);
    let medians = facts.and_then(|(_, facts)| facts.wait).zip(steps.median_wait(fact.kind));
    match medians.map(|(known, steps)| (known.in_days() - steps).max(MIN_MEDIAN_DAYS)) {
        Some(median) if fact.measure == Measure::MeanWait && median < rest => {
            let sigma = sqrt(2.0 * ln(rest / median));
            let [median, sigma] = [median, sigma].map(number_value);
            Value::Table(toml::toml! { lognormal = { median = (median), sigma = (sigma) } })
        }
        _ => Value::from(format!("{} days", plain(rest, 1))),
    }
}
