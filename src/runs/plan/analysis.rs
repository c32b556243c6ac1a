//! The final analyses that an experiment requests: where cases occur, and what differs from a
//! baseline.
//!
//! ```toml
//! # `folkmoot discover` finds where these cases occur.
//! cases    = "drained_share > 15%"
//! # The keys are paths of levers, or their ends.
//! baseline = { "review.optimistic.window" = "72 hours", seats = 2 }
//! ```

use super::file::Experiment;
use super::named;
use super::point::Point;
use folkmoot_engine::scenario::{Problem, Problems, quantity};
use std::ops::Range;

/// The analyses that an experiment file requests after its runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Analysis {
    /// A condition that marks cases, as `folkmoot discover --where` takes it.
    pub cases: Option<String>,
    /// The setting that the others are compared with: the indices of levers and their values, as
    /// tables show them.
    pub baseline: Vec<(usize, String)>,
    /// Whether the design is one for sensitivity analysis.
    pub depends: bool,
}

/// Returns the analyses that an experiment requests, with its baseline checked against `points`.
///
/// # Errors
/// When the baseline names no lever, or not one setting that is run.
pub(crate) fn requested_analysis(
    experiment: &Experiment,
    points: &[Point],
) -> Result<Analysis, Problems> {
    Ok(Analysis {
        cases: experiment.top.cases.clone(),
        baseline: resolve_baseline(experiment, points)?,
        depends: experiment.levers.is_for_sensitivity() || experiment.worlds.is_for_sensitivity(),
    })
}

fn resolve_baseline(
    experiment: &Experiment,
    points: &[Point],
) -> Result<Vec<(usize, String)>, Problems> {
    let Some(first) = experiment.baseline.first() else { return Ok(Vec::new()) };
    let paths: Vec<&str> = experiment.levers.axes.iter().map(|axis| axis.path.as_str()).collect();
    let wrong = |span: &Range<usize>, message: String| {
        experiment.document.problem(Some(span.clone()), message)
    };

    let mut parts = Vec::new();
    for (path, span, value) in &experiment.baseline {
        let axis = named(path, &paths).map_err(|what| Problems::from(wrong(span, what)))?;
        let none = || {
            Problems::from(
                wrong(span, format!("there is no lever `{path}`")).hint(levers_hint(&paths)),
            )
        };
        parts.push((axis.ok_or_else(none)?, value.shown()));
    }

    let same = |cell: &str, value: &str| {
        cell == value || quantity(cell).is_some_and(|one| quantity(value) == Some(one))
    };
    let fits = |point: &&Point| parts.iter().all(|(axis, value)| same(&point.values[*axis], value));
    let mut settings: Vec<usize> = points.iter().filter(fits).map(|point| point.lever).collect();
    settings.sort_unstable();
    settings.dedup();

    let describe =
        |message: &str, hint: &str| -> Problem { wrong(&first.1, message.to_owned()).hint(hint) };
    match settings.len() {
        1 => Ok(parts),
        0 => {
            let titles = if experiment.levers.lists_scenarios {
                "; a scenario is named by its title"
            } else {
                ""
            };
            Err(describe(
                "no setting that is run has these values",
                &format!("use values that the levers list{titles}"),
            )
            .into())
        }
        n => Err(describe(&format!("{n} settings have these values"), "name every lever").into()),
    }
}

fn levers_hint(paths: &[&str]) -> String {
    if paths.is_empty() {
        "the experiment has no levers".to_owned()
    } else {
        format!("the levers are `{}`", paths.join("`, `"))
    }
}
