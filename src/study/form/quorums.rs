//! The lines of section 4 on how often a step lacks its quorum at the first call.

use super::results::Results;
use super::{FormCell, FormLine, FormVerdict, Subject};
use crate::rights::describe_taking_part_in;
use crate::rights::watched_rows::{has_quorum, steps_in_scope};
use folkmoot_base::format::{distinct, whole_percent};
use folkmoot_base::text::{capital, verb_ending_after};
use folkmoot_model::scenario::Scenario;

/// The least difference in the share of missed quorums that counts. Quorums are counted in few
/// runs, so smaller differences are noise.
const MIN_DIFFERENCE: f64 = 0.05;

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
    forums
        .into_iter()
        .map(|(set, body, at_meeting)| line(results, body, &set.called(body), at_meeting))
        .collect()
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
            _ if steps.is_empty() => FormCell::of_text("no such step"),
            (None, _) => FormCell::of_text("no minimum"),
            (_, None) => FormCell::not_computed(),
            (_, Some(share)) => FormCell::of_value(share, whole_percent(share)),
        });
    }

    let first = cells[0].value;
    for cell in &mut cells[1..] {
        let gap = cell.value.zip(first).map(|(own, first)| (own - first).abs());
        cell.verdict = gap.map(|gap| FormVerdict::unchecked(gap >= MIN_DIFFERENCE));
    }

    let (id, mut note) = if at_meeting {
        ("missed_quorum_at_meetings", "of meetings, at the first call".to_owned())
    } else {
        ("missed_quorum_in_writing", "of written votes".to_owned())
    };
    if !turnouts.is_empty() {
        note += &format!(", if each member {} (assumed)", distinct(turnouts).join(", or "));
    }

    let label = format!("{} lack{} a quorum", capital(name), verb_ending_after(name));
    FormLine {
        about: vec![Subject::Body(body.to_owned())],
        note,
        ..FormLine::simulated(id, label, cells)
    }
}
