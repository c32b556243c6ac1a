//! The lines on quorums: how few members can stop a step by staying away, and what share of the
//! votes can approve a request that nobody opposes.

use super::{Measure, PowerLevel, PowerLine, PowerSubject};
use crate::power_balance::absence::fewest_absentees;
use crate::power_balance::step_pairs::{pair_steps, resemblance};
use folkmoot_base::format::{self, distinct};
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::rules::{Mechanism, Stage, route};
use folkmoot_base::units::{SourceId, StageId, Weight, share_of};
use folkmoot_model::engine::Simulation;
use folkmoot_model::scenario::Scenario;

const NO_QUORUM: &str = "no such quorum";

/// What the quorum of one stage comes to on day 0.
struct StageQuorum {
    /// The names of the kind and of the body in the file.
    place: (String, String),
    stage: Stage,
    n_seats: u32,
    absentees: Option<u32>,
    unopposed_share: Option<f64>,
}

pub(super) fn lines(sets: &[&Scenario]) -> Vec<PowerLine> {
    let by_set: Vec<Vec<StageQuorum>> = sets.iter().map(|set| quorums(set)).collect();

    let by_set: Vec<&[StageQuorum]> = by_set.iter().map(Vec::as_slice).collect();

    // The least over a route would hide a change at any other stage.
    let mut lines = Vec::new();
    for same in pair_steps(&by_set, &score_pair) {
        let Some(now) = same[0] else { continue };
        let body = sets[0].called(&now.place.1);
        if same.iter().flatten().any(|own| own.absentees != now.absentees) {
            lines.push(absence_line(&body, now, &same));
        }
        if same.iter().flatten().any(|own| describe_unopposed(own) != describe_unopposed(now)) {
            lines.push(unopposed_line(&body, now, &same));
        }
    }
    distinct(lines)
}

/// Scores how alike two stages are; `None` unless they share kind, body and type of rule. Replacing
/// a vote by another rule is no change of its quorum.
fn score_pair(one: &StageQuorum, other: &StageQuorum) -> Option<u8> {
    let is_same_rule = one.stage.mechanism.key() == other.stage.mechanism.key();
    (one.place == other.place && is_same_rule).then(|| resemblance(&one.stage, &other.stage))
}

fn quorums(scenario: &Scenario) -> Vec<StageQuorum> {
    let start = Simulation::new(scenario, 0);
    let seats = start.world().seats();

    let mut all = Vec::new();
    for (id, kind) in scenario.kinds.iter().enumerate() {
        let Some(source) = scenario.sources.iter().position(|it| it.kind.idx() == id) else {
            continue;
        };

        for (at, stage) in kind.route.iter().enumerate() {
            if route::only_advises(&kind.route, StageId::at(at)) {
                continue;
            }
            let Decider::Body(body) = stage.decider else { continue };
            let row = seats.row_of(SourceId::at(source), StageId::at(at));
            let electorate = seats.row(row).electorate;
            all.push(StageQuorum {
                place: (kind.name.clone(), scenario.bodies[body.idx()].name.clone()),
                stage: stage.clone(),
                n_seats: electorate.seats,
                absentees: fewest_absentees(start.world(), stage, row),
                unopposed_share: share_in_favour(stage, electorate.weight),
            });
        }
    }

    all
}

/// Returns the share of all votes that a quorum of votes in favour asks for; `None` for any other.
fn share_in_favour(stage: &Stage, all_votes: Weight) -> Option<f64> {
    let Mechanism::Vote(vote) = &stage.mechanism else { return None };
    match vote.quorum {
        Quorum::For(share)
        | Quorum::ForAndAbstain(share)
        | Quorum::GrowsWithOpposition { min: share, .. } => Some(share.value()),
        Quorum::ForWeight(votes) => share_of(votes.0 as f64, all_votes.0 as f64),
        _ => None,
    }
}

fn absence_line(body: &str, now: &StageQuorum, all: &[Option<&StageQuorum>]) -> PowerLine {
    let level = |own: &StageQuorum| {
        let text = |n: u32| format!("{} of {}", format::count(n), format::count(own.n_seats));
        PowerLevel::new(
            own.absentees.map(f64::from),
            own.absentees.map_or("none can".to_owned(), text),
        )
    };

    PowerLine {
        measure: Measure::FewestAbsentees,
        label: format!("fewest absentees who can stop the {body}"),
        by_rule_set: all.iter().map(|it| it.map_or(PowerLevel::of_share(None), level)).collect(),
        rows: Vec::new(),
        subject: PowerSubject::Body(now.place.1.clone()),
    }
}

fn unopposed_line(body: &str, now: &StageQuorum, all: &[Option<&StageQuorum>]) -> PowerLine {
    let level = |own: &StageQuorum| PowerLevel::new(own.unopposed_share, describe_unopposed(own));

    PowerLine {
        measure: Measure::UnopposedShare,
        label: format!("votes of the {body} that can approve unopposed"),
        by_rule_set: all.iter().map(|it| it.map_or(PowerLevel::of_share(None), level)).collect(),
        rows: Vec::new(),
        subject: PowerSubject::Body(now.place.1.clone()),
    }
}

fn describe_unopposed(quorum: &StageQuorum) -> String {
    quorum.unopposed_share.map_or(NO_QUORUM.to_owned(), format::percent)
}
