//! Collects the data for the plots of a sweep that has just been run.

use super::summaries::SweepSummary;
use crate::export::Head;
use crate::export::survey::{Lever, Response, Survey, shown_settings};
use crate::folder::Counts;
use crate::plan::Plan;
use crate::tables::Measure;
use folkmoot_base::stats::Sight;

impl Survey {
    /// What a sweep says that has just been run.
    pub fn of_sweep(plan: &Plan, told: &SweepSummary, command: &str, runs: Counts) -> Survey {
        let lever = |(place, axis): (usize, usize)| Lever::of(&plan.axes[axis].name, &told.settings.values(place));
        let seen = |(&column, sights): (&usize, &Vec<Sight>)| {
            let (measure, sights) = (Measure::from(&plan.columns[column]), sights.clone());
            Response { measure, sights, runs: Vec::new(), courses: Vec::new(), trends: Vec::new() }
        };
        let days = plan.base.clock.days(plan.base.horizon);
        let failed = if runs.failed() > 0 { format!(", {} more failed", runs.failed()) } else { String::new() };
        Survey {
            head: Head {
                name: plan.name.clone(),
                question: plan.question.clone(),
                basis: format!("{} runs of {days} days{failed}, seed {}.", runs.ok, plan.base.seed),
                command: command.to_owned(),
            },
            over: told.settings.over,
            drawn: plan.reported.len(),
            levers: plan.levers().into_iter().enumerate().map(lever).collect(),
            settings: shown_settings(&told.settings.cells),
            metrics: plan.reported.iter().zip(&told.sights).map(seen).collect(),
            front: None,
            timelines: Vec::new(),
        }
    }
}
