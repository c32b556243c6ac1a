//! The lines of section 4 on how often a step lacks its quorum, and how many vote.

use super::results::{Results, mark_differences};
use super::{FormCell, FormLine, Subject};
use crate::power::describe_taking_part_in;
use crate::power::watched_rows::{
    WatchedRows, bodies_with_changed_period, has_quorum, steps_in_scope,
};
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_base::rules::Next;
use folkmoot_base::text::{capital, verb_ending_after};
use folkmoot_engine::metrics::id::MISSED_QUORUM_SHARE;
use folkmoot_engine::scenario::Scenario;

/// Returns a line for the meetings and for the written votes of each body that needs a quorum.
pub(super) fn lines(results: &Results) -> Vec<FormLine> {
    let mut forums: Vec<(&Scenario, &str, bool)> = Vec::new();
    for set in results.sets {
        for (stage, body) in steps_in_scope(set) {
            let forum = (set.bodies[body.idx()].name.as_str(), stage.at_meeting);
            if has_quorum(set, stage, body)
                && forums.iter().all(|known| (known.1, known.2) != forum)
            {
                forums.push((set, forum.0, forum.1));
            }
        }
    }
    let mut lines = Vec::new();
    for (set, body, at_meeting) in forums {
        lines.push(line(results, body, &set.called(body), at_meeting));
        if !at_meeting && results.sets.iter().any(|set| has_second_vote(set, body)) {
            let share = |watched: &WatchedRows, id| watched.lapsed_share((id, false));
            let label = "\u{2013} after any second vote".to_owned();
            lines.push(results.watched_line("lapsed_after_second_vote", label, body, &share));
        }
    }
    for body in bodies_with_changed_period(results.sets) {
        let share = |watched: &WatchedRows, id| watched.turnout((id, false));
        let label = format!("{}: turnout in written votes", capital(&results.sets[0].called(body)));
        lines.push(results.watched_line("turnout", label, body, &share));
    }

    if results.sets.iter().any(|set| has_second_call(set)) {
        let label = "\u{2013} after any second call, in the body that fails most";
        lines.push(results.ordinary.line(
            "missed_quorum_after_second_call",
            label,
            MISSED_QUORUM_SHARE,
        ));
    }
    lines
}

/// Returns whether a meeting on the changed rows is called again if it misses its quorum.
fn has_second_call(scenario: &Scenario) -> bool {
    steps_in_scope(scenario).into_iter().any(|(stage, body)| {
        let meetings = scenario.bodies[body.idx()].meets.as_ref();
        stage.at_meeting
            && has_quorum(scenario, stage, body)
            && meetings.is_some_and(|it| it.convening.reconvene.is_some())
    })
}

/// Returns whether a written vote of a body that misses its quorum is followed by another step.
fn has_second_vote(scenario: &Scenario, body: &str) -> bool {
    steps_in_scope(scenario).into_iter().any(|(stage, id)| {
        scenario.bodies[id.idx()].name == body
            && !stage.at_meeting
            && has_quorum(scenario, stage, id)
            && matches!(stage.on_lapse, Next::Escalate(_))
    })
}

fn line(results: &Results, body: &str, name: &str, at_meeting: bool) -> FormLine {
    let mut cells = Vec::new();
    let mut turnouts = Vec::new();
    for (at, set) in results.sets.iter().enumerate() {
        let mut steps = steps_in_scope(set);
        steps.retain(|(stage, id)| {
            set.bodies[id.idx()].name == body && stage.at_meeting == at_meeting
        });
        turnouts.extend(describe_taking_part_in(set, &steps));

        let with_quorum = steps.iter().find(|(stage, id)| has_quorum(set, stage, *id));
        let share = with_quorum
            .and_then(|(_, id)| results.rights.watched.get(at)?.missed_share((*id, at_meeting)));
        cells.push(match (with_quorum, share) {
            _ if steps.is_empty() => FormCell::of_text("not on these requests"),
            (None, _) => FormCell::of_text("no minimum"),
            (_, None) => FormCell::not_computed(),
            (_, Some(share)) => FormCell::of_value(share, whole_percent(share)),
        });
    }

    mark_differences(&mut cells);

    let (id, mut note) = if at_meeting {
        ("missed_quorum_at_meetings", "of meetings, at the first call".to_owned())
    } else {
        ("missed_quorum_in_writing", "of written votes".to_owned())
    };
    if !turnouts.is_empty() {
        note += &format!(", if each member {} (assumed)", distinct(turnouts).join(", or "));
    }

    let occasions = if at_meeting { "meetings" } else { "written votes" };
    let label = format!("{} lack{} a quorum", capital(name), verb_ending_after(name));
    FormLine {
        about: vec![Subject::Body(body.to_owned())],
        grid_label: format!("{}: {occasions} without a quorum", capital(name)),
        note,
        ..FormLine::simulated(id, label, cells)
    }
}
