//! Finds drafting errors in a valid rule set, for [`review`].
//!
//! A drafting error is a rule that is valid, but unlikely to do what its author meant. Each check
//! returns `Defect`s with a key path, a message and a fix. Start with `add_drafting_warnings` and
//! `review` in this file, which run the checks and place each warning once in the author's text.
//! The checks use four kinds of evidence:
//!
//! * **The text:** `time_limits` for deadlines and meetings, `unused_stages`, `spending_controls`,
//!   `sanctions`, `exit_terms`, `offices`, `unfilled_seats`, `split_identities` and `diligence`.
//! * **The seats as runs begin:** `unreachable_outcomes` for recusal and weights, `super_quorum`,
//!   `dominant_seat` for a seat that decides alone, and `vacancies` for what turnover locks.
//! * **Pilot runs,** a few simulations made by `pilot`: `turnout` checks who reads and votes in
//!   time, `overload` the queues, `spending_controls` what limits stop, and `runway` when the money
//!   ends. `stage_pilot` makes a *rehearsal*, which sends extra proposals to a rarely reached
//!   stage.
//! * **Changes of the rules:** `snapshots` repeats the checks under each version. `change_gates`
//!   finds changes that cannot begin, and `change_powers` power that is too easy to get or keep.
//!
//! Most checks read a stage through `stage_context`. Pilot runs have a budget of work, not of time,
//! so every machine gives the same warnings.
//!
//! Cheap checks run whenever a scenario is loaded. These do not, because sweeps load thousands.
//!
//! # Why
//! Turnout is measured in the engine. It depends on reading queues, earlier stages, the stakes and
//! delegation: a formula would be a second model, and disagree with the first.

mod change_gates;
mod change_powers;
mod diligence;
mod dominant_seat;
mod exit_terms;
mod offices;
mod overload;
mod pilot;
mod review;
mod runway;
mod sanctions;
mod snapshots;
mod spending_controls;
mod split_identities;
mod stage_context;
mod stage_pilot;
mod super_quorum;
mod time_limits;
mod turnout;
mod unfilled_seats;
mod unreachable_outcomes;
mod unused_stages;
mod vacancies;

pub use review::{review, review_text};

use folkmoot_base::rules::{Defect, Flaw};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Body, BodyKind, Document, Length, Problem, Scenario};
use pilot::{Observations, Pilot};
use stage_context::StageContext;

/// The frequency below which an event counts as practically never happening.
const RARE_EVENT_SHARE: f64 = 0.1;

/// The number of runs whose seats must all show a fault, since holdings may be drawn and seats
/// elected.
const N_SEAT_CHECK_RUNS: u64 = 5;

/// A warning before it has a place in the author's text.
#[derive(Clone)]
struct Finding {
    /// The kind of flaw; `None` for an overload, or an edit that lacks its intended effect.
    flaw: Option<Flaw>,
    path: String,
    message: String,
    hint: String,
}

impl From<Defect> for Finding {
    fn from(Defect { flaw, path, message, hint, .. }: Defect) -> Finding {
        Finding { flaw: Some(flaw), path, message, hint }
    }
}

/// What is wrong with one set of rules and members.
struct Review {
    /// The flaws, each with whether it says that something is never used. Such a finding is
    /// reported only if it holds in every version of the rules.
    flaws: Vec<(Finding, bool)>,
    overloads: Vec<Finding>,
    /// The paths of the stages whose turnout the pilot runs could not test.
    untried: Vec<String>,
}

/// Appends a scenario's drafting errors to the warnings from loading it. An error with a kind of
/// flaw is added at most once for each place. Returns the paths of the stages and changes that
/// pilot runs could not test.
fn add_drafting_warnings(
    scenario: &Scenario,
    document: &Document,
    warnings: &mut Vec<Problem>,
) -> Vec<String> {
    let mut pilot = Pilot::one_of(1);
    let honest = without_adversary(scenario.clone());
    // With changes, each snapshot has its own pilot runs for the stages.
    let trial = if scenario.changes.is_empty() {
        pilot.survey(&honest)
    } else {
        pilot.survey_money(&honest)
    };

    let (mut findings, untried) = if scenario.changes.is_empty() {
        let Review { flaws, overloads, untried } =
            review_version(scenario, Some(&trial), &mut pilot);
        (flaws.into_iter().map(|(finding, _)| finding).chain(overloads).collect(), untried)
    } else {
        snapshots::review_all(scenario, document, warnings)
    };
    findings.extend(exit_terms::defects(scenario).into_iter().map(Finding::from));
    findings.extend(exit_terms::unbound_tranches_defect(scenario, document).map(Finding::from));
    findings.extend(runway::runway(scenario, &trial).map(Finding::from));

    let first_overload =
        findings.iter().position(|finding| finding.flaw.is_none()).unwrap_or(findings.len());
    findings.splice(first_overload..first_overload, overload::cells(scenario));
    findings.extend(diligence::findings(scenario, document));

    for Finding { flaw, path, message, hint } in findings {
        let problem = Problem { flaw, ..document.at(&path, message).hint(hint).warning() };
        let is_reported = |reported: &Problem| {
            reported.flaw == flaw && reported.span == problem.span && reported.text == problem.text
        };
        if flaw.is_none() || !warnings.iter().any(is_reported) {
            warnings.push(problem);
        }
    }
    untried
}

/// Runs the drafting checks on one fixed version of the rules. Without the pilot runs in `trial`,
/// only the text and the seats are checked.
fn review_version(scenario: &Scenario, trial: Option<&Observations>, pilot: &mut Pilot) -> Review {
    let nothing = Observations::default();
    let seen = trial.unwrap_or(&nothing);

    let mut defects = scenario.cost_gap_defects(true);
    defects.extend(scenario.kinds.iter().flat_map(|kind| kind.overlap_defects(&scenario.currency)));
    let unused = unused_stages::defects(scenario, seen, trial.is_some().then_some(&mut *pilot));
    defects.extend(unused.iter().cloned());
    defects.extend(at_the_start(scenario));
    defects.extend(offices::defects(scenario));
    defects.extend(unfilled_seats::defects(scenario));
    defects.extend(split_identities::defects(scenario));
    let start = Simulation::new(scenario, 0);
    defects.extend(unfilled_seats::shared_seat_defects(start.world()));
    defects.extend(sanctions::defects(start.world()));
    defects.extend(spending_controls::defects(scenario, seen));

    let observe =
        |trial| turnout::defects(&without_adversary(scenario.clone()), trial, pilot, &defects);
    let (observed, untried) = trial.map(observe).unwrap_or_default();

    let with_scope = |defect: Defect| {
        let is_unused = defect.flaw == Flaw::IdleControl
            || defect.flaw == Flaw::UnreachableStage && unused.contains(&defect);
        (Finding::from(defect), is_unused)
    };
    Review {
        flaws: defects.into_iter().chain(observed).map(with_scope).collect(),
        overloads: overload::queues(scenario, seen),
        untried,
    }
}

fn without_adversary(mut scenario: Scenario) -> Scenario {
    scenario.edit_every_version(|rules| rules.organisation.adversary = None);
    scenario
}

/// Returns the defects that the initial seats show in each of the first few runs. The messages have
/// the numbers of the first run.
pub fn at_the_start(scenario: &Scenario) -> Vec<Defect> {
    let look = |sim: &Simulation| {
        let world = sim.world();
        let contexts = StageContext::staffed(scenario);
        let mut found = unreachable_outcomes::unheld(world);
        found.extend(time_limits::void_meetings(world));
        found.extend(contexts.iter().filter_map(|context| time_limits::void_stage(world, context)));
        found.extend(contexts.iter().filter_map(|context| super_quorum::defect(world, context)));
        let checks = [time_limits::cut_short, time_limits::outlasting, time_limits::office];
        found.extend(
            contexts
                .iter()
                .flat_map(|context| checks.iter().filter_map(move |check| check(context))),
        );
        found.extend(
            contexts.iter().filter_map(|context| time_limits::lone_attender(world, context)),
        );
        found.extend(
            contexts.iter().flat_map(|context| unreachable_outcomes::defects(world, context)),
        );
        found.extend(contexts.iter().filter_map(|context| vacancies::defect(world, context)));
        found
    };

    let mut sim = Simulation::new(scenario, 0);
    let mut found = look(&sim);
    let mut decisive = dominant_seat::all(sim.world());

    for replicate in 1..N_SEAT_CHECK_RUNS {
        if found.is_empty() && decisive.is_empty() {
            break;
        }
        sim.reset(replicate);
        let again = look(&sim);
        found.retain(|defect| {
            again.iter().any(|other| (other.flaw, &other.path) == (defect.flaw, &defect.path))
        });
        decisive.retain_mut(|seat| seat.recurs(sim.world()));
    }

    found.extend(dominant_seat::defects(scenario, &decisive));
    found
}

/// Returns the scenario with one value changed, so that a fix can be tried before it is suggested;
/// `None` if the result is invalid.
fn scenario_with_value(scenario: &Scenario, path: String, value: &str) -> Option<Scenario> {
    Scenario::parse_with(&scenario.name, &scenario.resolved, &[(path, value.to_owned())])
        .ok()
        .map(|(scenario, _)| scenario)
}

/// Returns the path of a key in a body's `meets` table.
fn meeting_path(body: &Body, key: &str) -> String {
    body_path(body, &format!("meets.{key}"))
}

/// Returns the path of a key in the table of a body or a cell.
fn body_path(body: &Body, key: &str) -> String {
    format!("{}.{}.{key}", if body.kind == BodyKind::Cell { "cells" } else { "bodies" }, body.name)
}

/// Converts a number of ticks to a duration as a scenario file writes it.
fn length(scenario: &Scenario, ticks: u64) -> Length {
    Length(ticks.saturating_mul(scenario.clock.tick_ms))
}
