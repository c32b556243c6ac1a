//! `--vary quorum`: the quorum of one body in all of its steps, and how many take part there.

use super::draft::{Draft, shown};
use super::rules::{amount, describe_deciders, percentage};
use crate::amendments::steps::{MoneyStep, QuorumKey, StepQuorum, meetings_path, quorum_steps};
use crate::amendments::values::{Unit, surrounding};
use crate::plan::group_path;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_model::scenario::{NONE, Problems, Scenario, number};
use toml::Value;

/// The quorums that a sweep tries.
pub const QUORUM_PERCENTAGES: [u32; 4] = [0, 50, 75, 100];

/// The most percentage points by which the stated attendance is moved either way.
const ATTENDANCE_STEP: f64 = 20.0;

pub(super) fn vary(draft: &mut Draft, scenario: &Scenario) -> Result<(), Problems> {
    for mut keyed in quorum_steps(scenario) {
        // One lever writes the same value at all its paths, so votes get the same form of quorum.
        if keyed.iter().any(|(_, key)| key.table_key != keyed[0].1.table_key) {
            for (step, key) in &mut keyed {
                if matches!(key.quorum, StepQuorum::OfVote(_)) {
                    key.path = step.path() + ".vote.quorum";
                    key.table_key = Some("participation");
                }
            }
        }
        let table_key = keyed[0].1.table_key;
        keyed.retain(|(_, key)| key.table_key == table_key);

        let (steps, keys): (Vec<MoneyStep>, Vec<QuorumKey>) = keyed.into_iter().unzip();
        let n_seats = steps[0].body.seats(&scenario.groups);
        if try_counts(draft, &keys, n_seats) || try_shares(draft, &keys) {
            vary_attendance(draft, scenario, &steps);
            let who = describe_deciders(scenario, &steps);
            draft.question = format!("Who gains from a quorum of {who}, and at what cost?");
            return Ok(());
        }
    }

    Err(draft.refusal(
        "expected a meeting or a vote on money for `--vary quorum`, found none: \
         signatures, rights to object, rounds and one person's decisions have no quorum",
        "give a route a step with `vote` by a body of several members",
    ))
}

/// Varies a quorum that is a number of members or of votes. Returns false if it is none.
fn try_counts(draft: &mut Draft, keys: &[QuorumKey], n_seats: u32) -> bool {
    for unit in ["members", "for_weight", "participation_weight"] {
        let paths = distinct(keys.iter().map(|key| format!("{}.{unit}", key.path)));
        let stated = paths.iter().map(|path| number(&shown(&draft.present_value(path)?)));
        let Some(stated) = stated.collect::<Option<Vec<f64>>>() else { continue };

        let present = stated.iter().sum::<f64>() / stated.len() as f64;
        let values = if unit == "members" {
            let of_seats = |percent: u32| (f64::from(percent * n_seats) / 100.0).ceil().max(1.0);
            surrounding(&QUORUM_PERCENTAGES.map(of_seats), present, Unit::Whole, n_seats.into())
        } else {
            surrounding(&[], present, Unit::Fine, f64::INFINITY)
        };
        return draft.try_lever(&paths, &values.into_iter().map(amount).collect::<Vec<_>>());
    }
    false
}

/// Varies a quorum as a share. Returns false if the rules allow none.
fn try_shares(draft: &mut Draft, keys: &[QuorumKey]) -> bool {
    let share = |key: &QuorumKey| match key.quorum {
        StepQuorum::OfMeeting(quorum) => quorum.map(|it| it.share.value()),
        StepQuorum::OfVote(quorum) => quorum.share().map(|it| it.value()),
    };
    let present = keys.iter().filter_map(share).sum::<f64>() / keys.len() as f64;
    let percentages =
        surrounding(&QUORUM_PERCENTAGES.map(f64::from), 100.0 * present, Unit::Fine, 100.0);

    let mut values: Vec<Value> = Vec::new();
    for percent in percentages {
        // A quorum of 0 % would repeat the runs without any.
        let has_none = matches!(
            keys[0].quorum,
            StepQuorum::OfMeeting(None) | StepQuorum::OfVote(Quorum::None)
        );
        values.push(if percent <= 0.0 && has_none {
            NONE.into()
        } else {
            keys[0].with_share(&shown(&percentage(percent)))
        });
    }
    draft.try_lever(&distinct(keys.iter().map(|key| key.path.clone())), &values)
}

/// Varies the attendance or the turnout by which most members take part in some steps, wherever the
/// scenario states that value.
fn vary_attendance(draft: &mut Draft, scenario: &Scenario, steps: &[MoneyStep]) {
    let mut stated = Vec::new();
    for MoneyStep { stage, body, .. } in steps {
        for group in body.groups.iter().map(|id| &scenario.groups[id.idx()]) {
            // A group's own turnout overrides the attendance, except in an elected body.
            let path = if stage.at_meeting && (group.turnout.is_none() || body.elected.is_some()) {
                meetings_path(scenario, body) + ".attendance"
            } else {
                group_path(scenario, &group.name, "turnout")
            };
            if let Some(share) = draft.present_value(&path).and_then(|it| number(&shown(&it))) {
                stated.push(Participation { path, percent: 100.0 * share, n_members: group.count });
            }
        }
    }

    // One lever gives all its paths the same value, which would level unequal turnouts.
    let alike =
        |percent: f64| stated.iter().filter(move |it| it.percent.total_cmp(&percent).is_eq());
    let n_alike = |percent: &f64| alike(*percent).map(|it| it.n_members).sum::<u32>();
    let Some(present) = stated.iter().map(|it| it.percent).max_by_key(n_alike) else { return };

    let step = ATTENDANCE_STEP.min(present / 2.0);
    let values = [present - step, present + step]
        .map(|it| percentage(((10.0 * it).round() / 10.0).min(100.0)));
    draft.try_lever(&distinct(alike(present).map(|it| it.path.clone())), &values);
}

/// The stated attendance or turnout of one group.
struct Participation {
    path: String,
    percent: f64,
    n_members: u32,
}
