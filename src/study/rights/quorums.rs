//! The lines on quorums: how few members can stop a step by staying away, and what share of the votes
//! can approve a request that nobody opposes.

use super::absence::{fewest_absentees, smallest_quorum};
use super::lines::{Measure, PowerLevel, PowerLine, PowerSubject, Rank};
use super::step_pairs::{pair_steps, resemblance};
use folkmoot_base::format::{self, distinct};
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::rules::route::{Decider, Next};
use folkmoot_base::rules::{Mechanism, Stage};
use folkmoot_base::text::{capital, count, counted, is_plural};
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
    /// The fewest members who can hold its meeting.
    attendees: Option<u32>,
    /// Whether an earlier stage can accept a request without this one.
    has_shortcut: bool,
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
        lines.push(absence_line(&body, now, &same));
        lines.push(unopposed_line(&body, now, &same));
    }

    lines.retain(|line| line.by_rule_set.iter().any(|level| level.rank == Rank::Quorum));
    distinct(lines)
}

/// Scores two stages as versions of one. Another rule in a vote's place is no change of its quorum.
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

        for (at, stage) in kind.route.iter().enumerate().filter(|(_, it)| !super::only_advises(it))
        {
            let Decider::Body(body) = stage.decider else { continue };
            let row = seats.row_of(SourceId::at(source), StageId::at(at));
            let electorate = seats.row(row).electorate;
            all.push(StageQuorum {
                place: (kind.name.clone(), scenario.bodies[body.idx()].name.clone()),
                stage: stage.clone(),
                n_seats: electorate.seats,
                absentees: fewest_absentees(start.world(), stage, row),
                attendees: smallest_quorum(start.world(), stage, row),
                has_shortcut: kind.route[..at]
                    .iter()
                    .any(|it| it.optional.is_some() && it.on_pass == Next::Accept),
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
    let before = now.absentees.map_or("nobody can".to_owned(), count);
    let level = |own: &StageQuorum| {
        let text = |n: u32| format!("{} of {}", format::count(n), format::count(own.n_seats));
        let who = match own.absentees {
            None => "none".to_owned(),
            Some(n) if is_plural(body) => count(n),
            Some(n) => counted(n, "member"),
        };
        let is_harder = now.absentees.is_some() && own.absentees > now.absentees;
        let start = if is_harder {
            format!("It would take {who} of the {body} to")
        } else {
            format!("{} of the {body} could", capital(&who))
        };

        let what =
            if own.has_shortcut && own.attendees.is_some() { "a meeting" } else { "a request" };
        let mut sentence = format!("{start} stop {what} by staying away (now {before})");

        // A lower quorum is not only harder to miss: it also lets fewer members decide.
        if let Some((old, new)) = now.attendees.zip(own.attendees)
            && new < old
        {
            sentence += &format!(", but {} could hold a meeting (now {})", count(new), count(old));
        }

        PowerLevel {
            rank: if own.absentees == now.absentees { Rank::Unchanged } else { Rank::Quorum },
            sentence,
            ..PowerLevel::new(
                own.absentees.map(f64::from),
                own.absentees.map_or("none can".to_owned(), text),
            )
        }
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
    let text = |it: &StageQuorum| it.unopposed_share.map_or(NO_QUORUM.to_owned(), format::percent);
    let level = |own: &StageQuorum| {
        let [before, after] = [now, own].map(text);
        let need = own.unopposed_share.map_or("no quorum of votes in favour".to_owned(), |_| {
            format!("{after} of the votes of the {body}")
        });
        PowerLevel {
            rank: if before == after { Rank::Unchanged } else { Rank::Quorum },
            sentence: format!("A request that nobody opposes would need {need} (now {before})"),
            ..PowerLevel::new(own.unopposed_share, after)
        }
    };

    PowerLine {
        measure: Measure::UnopposedShare,
        label: format!("votes of the {body} that can approve unopposed"),
        by_rule_set: all.iter().map(|it| it.map_or(PowerLevel::of_share(None), level)).collect(),
        rows: Vec::new(),
        subject: PowerSubject::Body(now.place.1.clone()),
    }
}
