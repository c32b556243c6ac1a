//! Collects the warnings that the values of an axis cause, such as that a key has no effect.

use super::file::Experiment;
use super::value::Value;
use folkmoot_engine::scenario::{Document, Problem, ambiguity_warnings};

/// The warnings of all points that concern an axis, each once.
#[derive(Default)]
pub(super) struct AxisWarnings {
    found: Vec<AxisWarning>,
    n_points: usize,
}

struct AxisWarning {
    /// The warning as the first point gave it, located at the axis's line in the experiment.
    problem: Problem,
    axis: usize,
    n_points: usize,
    last_point: usize,
}

impl AxisWarnings {
    /// Adds the warnings on the scenario of the next point.
    pub(super) fn add(&mut self, experiment: &Experiment, values: &[&Value], warnings: &[Problem]) {
        self.n_points += 1;

        for warning in warnings {
            let mut axes = experiment.axes().enumerate();
            let Some((at, axis)) = axes.find(|(_, axis)| axis.is_place_of(warning)) else {
                continue;
            };
            if is_about_notation(warning, &axis.path, values[at]) {
                continue;
            }

            match self.found.iter_mut().find(|known| known.axis == at && known.is_like(warning)) {
                Some(known) if known.last_point == self.n_points => {}
                Some(known) => {
                    known.n_points += 1;
                    known.last_point = self.n_points;
                }
                None => {
                    let message =
                        warning.message.clone() + &experiment.scenario_at(values).mention();
                    let place = experiment.document.problem(Some(axis.span.clone()), message);
                    let hint = warning.hint.clone();
                    let problem =
                        Problem { severity: warning.severity, flaw: warning.flaw, hint, ..place };
                    let last_point = self.n_points;
                    self.found.push(AxisWarning { problem, axis: at, n_points: 1, last_point });
                }
            }
        }
    }

    /// Returns the warnings. A sweep may well try values that are drafting errors, so such an error
    /// is left out unless every point has it.
    pub(super) fn finish(self) -> Vec<Problem> {
        let mut problems = Vec::new();
        for AxisWarning { mut problem, n_points, .. } in self.found {
            if n_points < self.n_points {
                if problem.flaw.is_some() {
                    continue;
                }
                problem.message += &format!(" (at {n_points} of {} points)", self.n_points);
            }
            problems.push(problem);
        }
        problems
    }
}

/// Returns whether a warning says that a value could be read in two ways. The experiment has that
/// warning already for a value that its author wrote, and nobody wrote a sampled one.
fn is_about_notation(warning: &Problem, path: &str, value: &Value) -> bool {
    let line = format!("{} = {}", toml::Value::from(path), value.text);
    let Ok(document) = Document::parse("", &line) else { return false };
    ambiguity_warnings(&document).any(|ambiguity| ambiguity.message == warning.message)
}

impl AxisWarning {
    /// Returns whether a warning of another point is this one again. Messages and hints may quote
    /// the point's value, so digits do not count.
    fn is_like(&self, warning: &Problem) -> bool {
        if self.problem.flaw.is_some() || warning.flaw.is_some() {
            return self.problem.flaw == warning.flaw;
        }

        let letters =
            |text: &str| -> String { text.chars().filter(|it| it.is_alphabetic()).collect() };
        letters(&self.problem.message).starts_with(&letters(&warning.message))
    }
}
