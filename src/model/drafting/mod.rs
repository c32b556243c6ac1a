//! Finds drafting errors in a valid rule set, for [`Scenario::review`].
//!
//! ```text
//!   the text                  limits, clocks and meetings, stages that no way leads to, controls without effect
//!   the seats as runs begin   recusal, weights, a seat that decides alone
//!   pilot runs                who reads and who votes in time, what limits stop, and when the money ends
//! ```
//!
//! Cheap checks run whenever a scenario is loaded. These do not, because sweeps load thousands.
//!
//! # Why
//! Turnout is measured in the engine. It depends on reading queues, earlier stages, the stakes and delegation: a formula would
//! be a second model, and disagree with the first.

mod dominant_seat;
mod offices;
mod overload;
mod pilot;
mod runway;
mod sanctions;
mod spending_controls;
mod stage_context;
mod stage_pilot;
mod time_limits;
mod turnout;
mod unreachable_outcomes;
mod unused_stages;

use crate::engine::Simulation;
use crate::scenario::{Body, BodyKind, Document, Length, Problem, Scenario};
use folkmoot_base::rules::Defect;
use pilot::Pilot;
use stage_context::StageContext;

/// What comes about less often than this practically never does.
const RARE_EVENT_SHARE: f64 = 0.1;

/// Runs whose seats must all show a fault: holdings may be drawn, and seats elected.
const N_SEAT_CHECK_RUNS: u64 = 5;

/// Adds to the warnings that reading a scenario gave; a stage, or any other place, is told of once for each kind of error.
/// Gives the paths of the stages whose turnout could not be tried.
pub(crate) fn add_drafting_warnings(scenario: &Scenario, document: &Document, warnings: &mut Vec<Problem>) -> Vec<String> {
    let (mut pilot, honest) = (Pilot::new(), without_adversary(scenario.clone()));
    let trial = pilot.survey(&honest);
    let mut defects = scenario.cost_gap_defects(true);
    defects.extend(scenario.kinds.iter().flat_map(|kind| kind.overlap_defects(&scenario.currency)));
    defects.extend(unused_stages::defects(scenario, &trial, &mut pilot));
    defects.extend(at_the_start(scenario));
    defects.extend(offices::defects(scenario));
    defects.extend(sanctions::defects(Simulation::new(scenario, 0).world()));
    defects.extend(spending_controls::defects(scenario, &trial));
    let (observed, untried) = turnout::defects(&honest, &trial, &mut pilot, &defects);
    defects.extend(observed);
    defects.extend(runway::runway(scenario, &trial));
    for problem in defects.into_iter().map(|defect| document.warning(defect)) {
        if !warnings.iter().any(|told| told.flaw == problem.flaw && told.span == problem.span && told.text == problem.text) {
            warnings.push(problem);
        }
    }
    warnings.extend(overload::warnings(scenario, &trial, document));
    untried
}

fn without_adversary(mut scenario: Scenario) -> Scenario {
    scenario.organisation.adversary = None;
    scenario
}

/// What the seats show before anybody has acted, with the numbers of the first run.
pub fn at_the_start(scenario: &Scenario) -> Vec<Defect> {
    let look = |sim: &Simulation| {
        let (world, venues) = (sim.world(), StageContext::all(scenario));
        let mut found = unreachable_outcomes::unheld(world);
        found.extend(time_limits::void_meetings(world));
        let checks = [time_limits::cut_short, time_limits::outlasting, time_limits::office];
        found.extend(venues.iter().flat_map(|venue| checks.iter().filter_map(move |check| check(venue))));
        found.extend(venues.iter().filter_map(|venue| time_limits::lone_attender(world, venue)));
        found.extend(venues.iter().flat_map(|venue| unreachable_outcomes::defects(world, venue)));
        found
    };
    let mut sim = Simulation::new(scenario, 0);
    let (mut found, mut decisive) = (look(&sim), dominant_seat::all(sim.world()));
    for replicate in 1..N_SEAT_CHECK_RUNS {
        if found.is_empty() && decisive.is_empty() {
            break;
        }
        sim.reset(replicate);
        let again = look(&sim);
        found.retain(|defect| again.iter().any(|other| (other.flaw, &other.path) == (defect.flaw, &defect.path)));
        decisive.retain_mut(|seat| seat.recurs(sim.world()));
    }
    found.extend(dominant_seat::defects(scenario, &decisive));
    found
}

/// The scenario with one value changed, so that a mend is tried before it is proposed; `None` if that is refused.
fn scenario_with_value(scenario: &Scenario, path: String, value: &str) -> Option<Scenario> {
    Scenario::parse_with(&scenario.name, &scenario.resolved, &[(path, value.to_owned())]).ok().map(|(scenario, _)| scenario)
}

/// The path of a key of a body's meetings.
fn meeting_path(body: &Body, key: &str) -> String {
    body_path(body, &format!("meets.{key}"))
}

/// The path of a key of a body or a cell.
fn body_path(body: &Body, key: &str) -> String {
    format!("{}.{}.{key}", if body.kind == BodyKind::Cell { "cells" } else { "bodies" }, body.name)
}

/// A number of ticks as a file has it.
fn length(scenario: &Scenario, ticks: u64) -> Length {
    Length(ticks.saturating_mul(scenario.clock.tick_ms))
}
