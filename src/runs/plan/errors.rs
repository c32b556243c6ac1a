//! Errors in an experiment as a whole, located in its file.

use super::axis::{Axis, Domain};
use super::file::{Experiment, Overrides};
use super::value::Value;
use folkmoot_engine::scenario::{Document, MOST_RUNS, Problem, Problems, Scenario, Term, report};

/// Refuses an experiment that both varies the seed as an axis and sets one seed for all points.
pub(crate) fn refuse_two_seeds(
    experiment: &Experiment,
    instead: Overrides,
) -> Result<(), Problems> {
    let Some(axis) = experiment
        .axes()
        .find(|axis| axis.path == "seed")
        .filter(|_| experiment.top.seed.is_some())
    else {
        return Ok(());
    };
    let other = if instead.seed.is_some() {
        "by `--seed`"
    } else {
        "by `seed` at the top of the experiment"
    };
    let message = format!("the seed is set twice: by this axis and {other}");
    Err(experiment
        .document
        .problem(Some(axis.span.clone()), message)
        .hint("remove one of the two")
        .into())
}

/// Refuses a list whose scenarios differ in seed or horizon, and returns warnings on differing
/// currencies. A difference between rule sets would otherwise include one between random numbers,
/// or between lengths of time.
pub(crate) fn check_comparable(
    experiment: &Experiment,
    scenarios: &[Scenario],
) -> Result<Vec<Problem>, Problems> {
    type Shown = fn(&Scenario) -> String;
    let keys: [(&str, Shown, &str); 3] = [
        (
            "seed",
            |scenario| scenario.seed.to_string(),
            "write `seed` at the top of the experiment, so that all share their random numbers",
        ),
        (
            "horizon",
            |scenario| format!("{} days", scenario.clock.days(scenario.horizon)),
            "give all the same, as in `set = { horizon = \"2 years\" }`",
        ),
        (
            "currency",
            |scenario| format!("`{}`", scenario.currency),
            "amounts are not converted: compare shares and times, not sums of money or value delivered",
        ),
    ];

    let mut errors = Vec::new();
    let mut warnings = Vec::new();
    let files = &experiment.scenarios;
    for (key, shown, hint) in
        keys.into_iter().filter(|(key, ..)| experiment.axes().all(|axis| axis.path != *key))
    {
        let expected = shown(&scenarios[0]);
        let Some((file, other)) =
            files.iter().zip(scenarios).find(|(_, other)| shown(other) != expected)
        else {
            continue;
        };

        let message = format!(
            "expected the {key} of `{}`, {expected}, found {}",
            files[0].name(),
            shown(other)
        );
        let problem = experiment.document.problem(Some(file.span.clone()), message).hint(hint);
        if key == "currency" { warnings.push(problem.warning()) } else { errors.push(problem) }
    }

    if errors.is_empty() { Ok(warnings) } else { Err(Problems(errors)) }
}

/// Refuses an experiment whose points times replicates exceed `MOST_RUNS`.
pub(crate) fn refuse_too_many_runs(
    document: &Document,
    points: usize,
    replicates: u64,
) -> Result<(), Problems> {
    if replicates <= MOST_RUNS / points.max(1) as u64 {
        return Ok(());
    }
    let message = format!(
        "expected at most {MOST_RUNS} runs in all, found {replicates} replicates of {points} points"
    );
    Err(document
        .at("replicates", message)
        .hint("intervals narrow very little beyond a few thousand replicates")
        .into())
}

/// Adds the problems `found` in a point's scenario to `problems`, once each, located at the axis or
/// value in the experiment that caused them.
pub(crate) fn add_point_problems(
    problems: &mut Vec<Problem>,
    found: Problems,
    experiment: &Experiment,
    values: &[&Value],
) {
    let file = experiment.scenario_at(values);
    for problem in found.0.into_iter().map(|problem| experiment.relocate_problem(problem, file)) {
        let at = experiment.axes().zip(values).find(|(axis, _)| axis.is_place_of(&problem));
        let problem = match at {
            Some((axis, value)) => {
                // A path that leads nowhere is wrong whatever stands there.
                let in_path = problem
                    .span
                    .as_ref()
                    .is_some_and(|span| span.end <= "--set ".len() + axis.path.len());
                let span = if in_path {
                    axis.span.clone()
                } else {
                    value.span.clone().unwrap_or(axis.span.clone())
                };
                if problems.iter().any(|known| known.span.as_ref() == Some(&span)) {
                    // A distribution gives another wrong number at every point.
                    continue;
                }

                let said = experiment
                    .document
                    .problem(Some(span), problem.message.clone() + &file.mention());
                let own =
                    distribution_hint(axis, value).map(str::to_owned).or_else(|| list_hint(axis));
                let hint = if in_path { None } else { own }.or(problem.hint.clone());
                Problem { hint, ..said }
            }
            None => {
                let point: Vec<String> = experiment
                    .axes()
                    .zip(values)
                    .map(|(axis, value)| format!("{} = {}", axis.path, value.text))
                    .collect();
                Problem {
                    message: format!("{} (at {})", problem.message, point.join(", ")),
                    ..problem
                }
            }
        };

        if !problems.contains(&problem) {
            report::add(problems, problem);
        }
    }
}

/// Returns how to mend a distribution that drew a refused value. The key's own hint would be about
/// that one value, which nobody wrote.
fn distribution_hint(axis: &Axis, drawn: &Value) -> Option<&'static str> {
    let Domain::Drawn(law, notation) = &axis.levels else { return None };
    let form = Term::at(&axis.path)?.forms.first()?;
    let takes = |placeholder: &str| form.contains(placeholder);
    let is_negative = drawn.shown().starts_with('-');
    let has_unit = notation.unit.is_some();

    Some(if takes("TIME") && !has_unit {
        "add the unit to the distribution, as in `whole = true, unit = \"days\"`"
    } else if takes("SHARE") && !has_unit && law.median() > 1.0 {
        "shares are fractions; for percent, add `unit = \"%\"` to the distribution"
    } else if takes("SHARE") {
        "the distribution draws values outside this key's range: use one with bounds, as in `{ uniform = [0.6, 0.9] }`"
    } else if (takes("TIME") || takes("COUNT")) && !notation.whole && !is_negative {
        "add `whole = true` to the distribution: this key takes whole numbers"
    } else {
        "the distribution draws values that this key does not take: use `uniform` with bounds that it takes"
    })
}

/// Returns a hint on how to vary a key that takes a list, if no value of the axis is a list. The
/// key's own hint would have the same fault.
fn list_hint(axis: &Axis) -> Option<String> {
    let Domain::Listed(values) = &axis.levels else { return None };
    let takes_list = Term::at(&axis.path)?.forms.first()?.starts_with('[');
    if !takes_list || values.is_empty() || values.iter().any(|value| value.text.starts_with('[')) {
        return None;
    }

    let lists: Vec<String> =
        values.iter().take(2).map(|value| format!("[{}]", value.text)).collect();
    Some(format!("each value of this axis is a list, as in `[{}]`", lists.join(", ")))
}
