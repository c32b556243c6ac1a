//! Runs and plots the final analysis of a sweep, as its design and experiment file require.
//!
//! ```text
//!   walks or blocks      what outcomes depend on          as `folkmoot sensitivity DIR`
//!   `cases`              where they happen                as `folkmoot discover DIR --where CASES`
//!   `baseline`           what differs from it             as `folkmoot summarize DIR`
//!   none of these        which settings are best          the tables of the sweep itself
//! ```

use super::text;
use crate::cli::discover::{self, Condition};
use crate::cli::{Failure, messages, plot, plot_option, sensitivity, summarize, usual};
use crate::experiment::sweep::SweepResults;
use crate::export::Plots;
use crate::export::survey::SAMPLED;
use crate::export::sweep::SweepSummary;
use crate::folder::Kind;
use crate::metrics::Unit;
use crate::plan::Plan;
use std::path::Path;

/// Settings that have room for a panel each.
const PANELS: usize = 12;

/// Refuses what could not be told in the end, before anything is run.
///
/// # Errors
/// When the cases of the experiment cannot be read.
pub fn foresee(plan: &Plan, experiment: &Path) -> Result<(), Failure> {
    let Some(cases) = &plan.asked.cases else { return Ok(()) };
    let metrics: Vec<(&str, Option<Unit>)> = plan.columns.iter().map(|column| (column.id.as_str(), Some(column.unit))).collect();
    Condition::parse(cases, &format!("{}, `cases`", experiment.display()), &metrics).map(drop)
}

/// The answers, then the tables, in words; what they are drawn from and drawn as goes into the folder.
///
/// # Errors
/// When the tables cannot be read. What cannot be told of these runs is only said.
pub fn tell(
    plan: &Plan,
    (told, finished): (&SweepSummary, &SweepResults),
    folder: &Path,
    again: &str,
) -> Result<String, Failure> {
    let asked = &plan.asked;
    let mut answers = Vec::new();
    if asked.depends {
        answers.push(sensitivity::told(folder));
    }
    if let Some(cases) = &asked.cases {
        answers.push(discover::found(&usual([format!("--where={cases}")], folder)));
    }
    if !asked.baseline.is_empty() {
        answers.push(summarize::summed(&usual(["--force"], folder)));
    }
    let picture = match told.settings.len() {
        1 if !asked.depends => Some(Kind::Intervals),
        n if n > SAMPLED => Some(Kind::Multiples),
        _ => None,
    };
    let over_time = (!plan.dated.is_empty() && told.settings.len() <= PANELS).then_some(Kind::Time);
    for kind in picture.into_iter().chain(over_time).filter(|_| plot_option::chosen() != Plots::None) {
        plot::run(&usual(["--kind", kind.word()], folder)).map(drop).or_else(only_said)?;
    }
    let mut texts = Vec::new();
    for answer in answers {
        match answer {
            Ok(text) => texts.push(text),
            Err(failure) => only_said(failure)?,
        }
    }
    Ok(text::in_words(plan, (told, finished), &texts, again))
}

/// A request that these runs do not answer is no failure of the sweep, which is whole; a machine that fails is.
fn only_said(failure: Failure) -> Result<(), Failure> {
    if failure.is_wrong_request() {
        messages::say_rendered(&failure.as_warning());
        return Ok(());
    }
    Err(failure)
}
