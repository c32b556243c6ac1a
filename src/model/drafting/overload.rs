//! Finds overloaded teams, meetings and stages.

use super::meeting_path;
use super::pilot::{FEWEST, Observations, StageSample};
use super::stage_context::StageContext;
use crate::scenario::{Document, Problem, Scenario};
use folkmoot_base::format::percent;
use folkmoot_base::math;
use folkmoot_base::units::BodyId;

/// A cell busier than this has no slack: its queue grows in every bad month.
const MAX_LOAD: f64 = 0.9;

/// Warnings of queues that hardly empty.
pub fn warnings(scenario: &Scenario, trial: &Observations, document: &Document) -> Vec<Problem> {
    let mut found = overloaded_cell_warnings(scenario, document);
    found.extend((0..scenario.bodies.len()).filter_map(|idx| full_agenda_warning(scenario, BodyId::at(idx), trial, document)));
    let venues = StageContext::all(scenario);
    found.extend(venues.iter().filter_map(|venue| queue_warning(venue, trial.stages.get(&venue.key())?, document)));
    found
}

fn overloaded_cell_warnings(scenario: &Scenario, document: &Document) -> Vec<Problem> {
    let busy = scenario.cells.iter().zip(scenario.outlook().loads).filter(|(_, load)| *load > MAX_LOAD);
    let warning = |name: &str, load| {
        let message = format!("cell `{name}` is loaded to {} of its capacity, so its queue will grow", percent(load));
        let hint = "give it more `members` or smaller `work`, or expect delays to dominate the results";
        document.at(&format!("cells.{name}.work"), message).hint(hint).warning()
    };
    busy.map(|(cell, load)| warning(&cell.name, load)).collect()
}

fn full_agenda_warning(scenario: &Scenario, id: BodyId, trial: &Observations, document: &Document) -> Option<Problem> {
    let body = &scenario.bodies[id.idx()];
    let (slots, every) = body.meets.as_ref().and_then(|meets| Some((meets.slots?, meets.every)))?;
    let of_body = trial.stages.iter().filter(|((.., body), _)| *body == Some(id));
    let tabled = of_body.filter(|((kind, stage, _), _)| scenario.kinds[kind.idx()].route[stage.idx()].at_meeting);
    let n_items: f64 = tabled.map(|(_, sample)| f64::from(sample.n_opened)).sum();
    let n_meetings = trial.n_ticks as f64 / f64::from(every.0);
    // Two standard errors: chance alone brings some more in a few runs.
    (n_items - 2.0 * math::sqrt(n_items) > f64::from(slots) * n_meetings).then(|| {
        let each = n_items / n_meetings;
        let message = format!("about {each:.1} proposals arrive per meeting of `{}`, which handles {slots}", body.name);
        let hint = format!("write `slots = {}`, meet more often, or expect many to stay undecided", (each / MAX_LOAD).ceil());
        document.at(&meeting_path(body, "slots"), message).hint(hint).warning()
    })
}

fn queue_warning(venue: &StageContext, sample: &StageSample, document: &Document) -> Option<Problem> {
    let (stage, n_queued, n_sent) = (venue.stage(), sample.n_queued, sample.n_opened + sample.n_queued);
    (n_queued >= FEWEST && 5 * n_queued >= n_sent).then(|| {
        let message = format!("{n_queued} of {n_sent} proposals are still queued for `{}` when the pilot runs end", stage.name);
        let key = if stage.one_per.is_some() { "one_per" } else { "at_a_time" };
        document.at(&venue.path(key), message).hint("admit more proposals, or expect many to stay undecided").warning()
    })
}
