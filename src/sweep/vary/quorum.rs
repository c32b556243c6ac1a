//! `--vary quorum`: the quorum of one body in all of its steps, and how many take part there.

use super::draft::{Draft, shown};
use super::rules::{amount, describe_deciders, percentage};
use super::turnout::{PARTS_OF_THE_TURNOUT, simulate_turnouts, vary_attendance};
use folkmoot_analysis::amendments::steps::{MoneyStep, QuorumKey, StepQuorum, quorum_steps};
use folkmoot_analysis::amendments::values::{Unit, surrounding};
use folkmoot_base::format::distinct;
use folkmoot_base::rules::quorum::Quorum;
use folkmoot_base::sort::sort_numbers;
use folkmoot_engine::scenario::{NONE, Problems, Scenario, number};
use toml::Value;

/// The quorums that a sweep tries.
pub const QUORUM_PERCENTAGES: [u32; 4] = [0, 50, 75, 100];

/// A quorum is within reach if it is met so often. A request can wait for the next meeting, but has
/// only one vote.
const MIN_SHARE_OF_MEETINGS: f64 = 0.1;
const MIN_SHARE_OF_VOTES: f64 = 0.4;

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
        let usual = usual_percentages(draft, &steps, &keys);
        if try_counts(draft, &keys, &usual, n_seats) || try_shares(draft, &keys, &usual) {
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

/// Returns the quorums to try: those of a board if the body can meet most of them, and otherwise
/// some around its usual turnout.
fn usual_percentages(draft: &Draft, steps: &[MoneyStep], keys: &[QuorumKey]) -> Vec<f64> {
    let of_board = QUORUM_PERCENTAGES.map(f64::from).to_vec();

    // A vote may close once it has its quorum, which would hide how many more would come.
    let key = &keys[0];
    let is_vote = matches!(key.quorum, StepQuorum::OfVote(_));
    let strictest =
        draft.load_at(&distinct(keys.iter().map(|it| it.path.clone())), &key.with_share("100%"));
    let rules = strictest.as_ref().filter(|_| is_vote).unwrap_or(&draft.scenario);
    let mut turnouts = simulate_turnouts(rules, steps, key);
    sort_numbers(&mut turnouts);
    let Some(&usual) = turnouts.get(turnouts.len() / 2).filter(|it| **it > 0.0) else {
        return of_board;
    };

    let needed = if is_vote { MIN_SHARE_OF_VOTES } else { MIN_SHARE_OF_MEETINGS };
    let n_met = turnouts.iter().filter(|it| **it >= of_board[2]).count();
    if usual >= of_board[1] && n_met as f64 >= needed * turnouts.len() as f64 {
        return of_board;
    }

    let two_digits = |percent: f64| format!("{percent:.1e}").parse().unwrap_or(percent);
    [0.0].into_iter().chain(PARTS_OF_THE_TURNOUT.map(|part| two_digits(part * usual))).collect()
}

/// Varies a quorum that is a number of members or of votes. Returns false if it is none.
fn try_counts(draft: &mut Draft, keys: &[QuorumKey], usual: &[f64], n_seats: u32) -> bool {
    for unit in ["members", "for_weight", "participation_weight"] {
        let paths = distinct(keys.iter().map(|key| format!("{}.{unit}", key.path)));
        let stated = paths.iter().map(|path| number(&shown(&draft.present_value(path)?)));
        let Some(stated) = stated.collect::<Option<Vec<f64>>>() else { continue };

        let present = stated.iter().sum::<f64>() / stated.len() as f64;
        let values = if unit == "members" {
            let of_seats = |percent: &f64| (percent * f64::from(n_seats) / 100.0).ceil().max(1.0);
            surrounding(
                &usual.iter().map(of_seats).collect::<Vec<_>>(),
                present,
                Unit::Whole,
                n_seats.into(),
            )
        } else {
            surrounding(&[], present, Unit::Fine, f64::INFINITY)
        };
        let is_added = draft.try_lever(&paths, &values.into_iter().map(amount).collect::<Vec<_>>());
        if is_added && unit == "members" {
            draft.compare_also(amount(n_seats.into()));
        }
        return is_added;
    }
    false
}

/// Varies a quorum as a share. Returns false if the rules allow none.
fn try_shares(draft: &mut Draft, keys: &[QuorumKey], usual: &[f64]) -> bool {
    let share = |key: &QuorumKey| match key.quorum {
        StepQuorum::OfMeeting(quorum) => quorum.map(|it| it.share.value()),
        StepQuorum::OfVote(quorum) => quorum.share().map(|it| it.value()),
    };
    let present = keys.iter().filter_map(share).sum::<f64>() / keys.len() as f64;
    let percentages = surrounding(usual, 100.0 * present, Unit::Fine, 100.0);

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

    let is_added = draft.try_lever(&distinct(keys.iter().map(|key| key.path.clone())), &values);
    if is_added {
        // One member is a side only where it can block by the rules, but it gains long before.
        draft.compare_also(keys[0].with_share("100%"));
    }
    is_added
}
