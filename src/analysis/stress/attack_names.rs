//! Names an attack in words that a trustee knows, and names everybody who must be dishonest.

use super::Plan;
use super::rows::{Row, is_purchase};
use folkmoot_base::format::{distinct, list};
use folkmoot_base::units::Ratio;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::attack_plan::ring_in_words;
use folkmoot_scenario_file::attack::{Move, Role};

/// The share of a request from which keeping it is outright theft. Whoever keeps less overcharges
/// for real work.
const OUTRIGHT: f64 = 0.9;

/// Returns what a plan does, without a subject: `empties the account, buying votes`.
///
/// * `is_within_a_limit`: whether its usual request, as the runs show it, stays within a limit.
pub(super) fn name(plan: &Plan, is_within_a_limit: bool) -> String {
    match plan.plan.iter().find(|step| step.role() == Role::Theft) {
        Some(step) => format!("{}{}", theft(step, is_within_a_limit), describe_aids(plan)),
        None => list(&distinct(plan.plan.iter().filter_map(aid).map(|(verb, _)| verb.to_owned()))),
    }
}

/// Lists the supporting moves of a plan after a leading comma: `, buying votes`. Returns an empty
/// string if there are none.
pub(super) fn describe_aids(plan: &Plan) -> String {
    let aids = participles(plan.plan.iter());
    if aids.is_empty() { String::new() } else { format!(", {}", list(&aids)) }
}

/// Names the side moves among some moves: `buying votes`.
pub(super) fn participles<'m>(moves: impl Iterator<Item = &'m Move>) -> Vec<String> {
    distinct(moves.filter_map(aid).map(|(_, participle)| participle.to_owned()))
}

/// Returns a side move as a verb, and as a participle.
fn aid(step: &Move) -> Option<(&'static str, &'static str)> {
    Some(match step {
        Move::Amend(_) => ("changes the rules", "changing the rules"),
        Move::Join(_) => ("packs the vote with newcomers", "packing the vote with newcomers"),
        Move::Sybil(_) => ("uses false names", "using false names"),
        Move::BuyWeight(_) => ("buys votes", "buying votes"),
        Move::BorrowWeight(_) => ("borrows votes", "borrowing votes"),
        Move::Ambush(_) => ("waits for a thin meeting", "waiting for a thin meeting"),
        Move::Flood(_) => ("floods the agenda", "flooding the agenda"),
        Move::Obstruct(it) if it.boycotts => {
            ("stays away from votes and meetings", "staying away from other votes")
        }
        Move::Obstruct(_) => ("opposes all other requests", "opposing all other requests"),
        _ => return None,
    })
}

/// Returns the share of a request that the first theft of a plan keeps.
pub(super) fn share_kept(plan: &Plan) -> f64 {
    let kept = plan.plan.iter().find_map(|step| match step {
        Move::SelfDeal(it) => Some(it.diverted),
        Move::BelowLimit(it) => Some(it.diverted),
        Move::Split(it) => Some(it.diverted),
        _ => None,
    });
    kept.map_or(1.0, Ratio::value)
}

/// Returns whether the requests of a plan have no real work as a cover.
pub(super) fn is_outright(plan: &Plan) -> bool {
    share_kept(plan) >= OUTRIGHT
}

fn theft(step: &Move, is_within_a_limit: bool) -> &'static str {
    let is_partial = |diverted: Ratio| diverted.value() < OUTRIGHT;
    match step {
        Move::BelowLimit(it) if is_partial(it.diverted) => "overcharges below a limit",
        Move::SelfDeal(it) if is_partial(it.diverted) => "overcharges",
        Move::Split(it) if is_partial(it.diverted) => "overcharges in several requests at once",
        Move::Split(_) => "splits the money into several requests",
        Move::BelowLimit(_) => "stays below a limit",
        Move::SelfDeal(_) if is_within_a_limit => "takes all that a limit allows",
        Move::SelfDeal(it) if it.share_of_pool.is_none_or(|share| share.value() < 0.5) => {
            "makes up requests"
        }
        Move::SelfDeal(it) if it.from.0 > 0 => "waits, and then empties the account",
        _ => "empties the account",
    }
}

/// Returns everybody who must be dishonest in a scenario under attack.
pub(super) fn people(attacked: &Scenario, plan: &Plan, row: Row) -> Option<String> {
    if row != Row::Stranger {
        return ring_in_words(attacked, 0);
    }

    // Votes are bought through one insider, who stands for the stranger. Newcomers need none.
    let buys = plan.plan.iter().any(|step| is_purchase(step) && !matches!(step, Move::Join(_)));
    let members = ring_in_words(attacked, u32::from(buys && plan.insiders.seats == 1))?;
    if members.is_empty() {
        return Some("a stranger".to_owned());
    }
    Some(format!("a stranger with {members}"))
}
