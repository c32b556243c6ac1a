//! The rows of a stress report: attacks by how many members must be dishonest.

use super::{Attack, Goal, Plan};
use folkmoot_scenario_file::attack::Move;
use serde::Serialize;

/// Who must be dishonest for an attack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Row {
    /// One member.
    One,
    /// Two members, recruited and bribed ones included.
    Two,
    /// Three or more members.
    More,
    /// Somebody who joins, or buys or borrows votes. Only here do prices decide what is worth
    /// doing.
    Stranger,
}

impl Row {
    /// All rows, in the order of a report.
    pub(crate) const ALL: [Row; 4] = [Row::One, Row::Two, Row::More, Row::Stranger];

    pub(super) fn of_members(n_members: u32) -> Row {
        match n_members {
            0 | 1 => Row::One,
            2 => Row::Two,
            _ => Row::More,
        }
    }

    /// Returns whether the people of this row can carry out the attacks of another.
    pub(crate) fn includes(self, other: Row) -> bool {
        self == other || other < self && self != Row::Stranger
    }
}

/// Counts the members whom a plan needs: its insiders, and all whom it recruits or bribes.
pub(super) fn n_members(plan: &Plan) -> u32 {
    let accomplices = plan.plan.iter().map(|step| match step {
        Move::Recruit(recruit) => recruit.seats,
        Move::Bribe(bribe) => bribe.seats,
        _ => 0,
    });
    accomplices.fold(plan.insiders.seats, u32::saturating_add)
}

/// Returns whether a move gets votes for money.
pub(super) fn is_purchase(step: &Move) -> bool {
    matches!(step, Move::BuyWeight(_) | Move::BorrowWeight(_) | Move::Sybil(_) | Move::Join(_))
}

/// Returns whether the people of a plan take part under further names.
pub(super) fn uses_false_names(plan: &Plan) -> bool {
    plan.plan.iter().any(|step| matches!(step, Move::Sybil(_)))
}

/// Returns whether a theft counts only if it brings more than it costs, whoever commits it.
pub(super) fn must_pay_for_itself(plan: &Plan, goal: Goal) -> bool {
    goal == Goal::Money && plan.plan.iter().any(|step| step.buys_tokens())
}

/// More people count as a worse attack only if they do this many times the damage.
pub(super) const MIN_RISE: f64 = 1.1;

/// Returns the attack that the people of a row would choose, of those of a report.
pub(crate) fn attack_of(attacks: &[Attack], row: Row) -> Option<&Attack> {
    attacks.iter().rfind(|attack| row.includes(attack.row))
}

/// Returns the attack with the largest loss; of equals, the first.
pub(super) fn worst(attacks: &[Attack]) -> Option<&Attack> {
    attacks.iter().rev().max_by(|one, other| one.loss.total_cmp(&other.loss))
}
