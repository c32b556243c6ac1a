//! Names an attack in words that a trustee knows, and names everybody who must be dishonest.

use super::Plan;
use super::rows::{Row, is_purchase};
use folkmoot_base::format::{distinct, list};
use folkmoot_base::units::Ratio;
use folkmoot_model::attack::{Move, Role};
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::ring_in_words;

/// Whoever keeps less of a request than this overcharges for real work.
const OUTRIGHT: f64 = 0.9;

/// Returns what a plan does, without a subject: `buys votes and empties the account`.
///
/// * `is_within_a_limit`: whether its usual request, as the runs show it, stays within a limit.
pub(super) fn name(plan: &Plan, is_within_a_limit: bool) -> String {
    let aids = plan.plan.iter().filter_map(aid).map(str::to_owned);
    let mut thefts = plan.plan.iter().filter(|step| step.role() == Role::Theft);
    let theft = thefts.next().map(|step| theft(step, is_within_a_limit).to_owned());
    list(&distinct(aids.chain(theft)))
}

fn aid(step: &Move) -> Option<&'static str> {
    match step {
        Move::Amend(_) => Some("changes the rules"),
        Move::Join(_) => Some("packs the vote with newcomers"),
        Move::Sybil(_) => Some("uses false names"),
        Move::BuyWeight(_) => Some("buys votes"),
        Move::BorrowWeight(_) => Some("borrows votes"),
        Move::Ambush(_) => Some("waits for a thin meeting"),
        Move::Flood(_) => Some("floods the agenda"),
        Move::Obstruct(it) if it.boycotts => Some("stays away from votes and meetings"),
        Move::Obstruct(_) => Some("opposes all other requests"),
        _ => None,
    }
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
