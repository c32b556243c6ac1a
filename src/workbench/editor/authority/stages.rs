//! Maps the stages of a route to the columns and cost bands of the table "Who decides what?".

use super::values::money_at;
use super::word::mechanism_of;
use crate::edit::Tree;
use folkmoot_base::units::Money;

/// The value of a stage's `body` key which means that the proposing team decides.
pub(super) const OWN_CELL: &str = "own_cell";

/// The range of costs to which a stage applies: more than `above`, up to and including `at_most`.
/// `None` means no limit.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Costs {
    pub above: Option<Money>,
    pub at_most: Option<Money>,
}

impl Costs {
    pub(super) fn of_stage(stage: &Tree) -> Costs {
        let limit = |path| money_at(stage, path);
        Costs { above: limit("when.cost_above"), at_most: limit("when.cost_at_most") }
    }

    pub(super) fn contains(self, cost: Money) -> bool {
        self.above < Some(cost) && self.at_most.is_none_or(|top| cost <= top)
    }

    pub(super) fn overlaps(self, other: Costs) -> bool {
        let begins_below = |one: Costs, top: Option<Money>| top.is_none() || one.above < top;
        begins_below(self, other.at_most) && begins_below(other, self.at_most)
    }
}

pub(super) fn body_of(stage: &Tree) -> Option<&str> {
    mechanism_of(stage)?.1.text_at("body")
}

/// Returns, for each stage, the key of the body whose column shows the stage. The entry is `None`
/// if the stage has no body, is only entered by escalation, or overlaps in costs with an earlier
/// stage in the same column.
pub(super) fn columns_of(route: &[Tree]) -> Vec<Option<&str>> {
    let mut columns: Vec<Option<&str>> = Vec::new();
    for stage in route {
        let body = body_of(stage);
        let costs = Costs::of_stage(stage);
        let is_rival = |(column, earlier): (&Option<&str>, &Tree)| {
            *column == body && Costs::of_stage(earlier).overlaps(costs)
        };

        let is_aside = stage.has("only") || columns.iter().zip(route).any(is_rival);
        columns.push(if is_aside { None } else { body });
    }
    columns
}

pub(super) fn route_of<'t>(scenario: &'t Tree, kind_path: &str) -> &'t [Tree] {
    scenario.elements_at(&format!("{kind_path}.route"))
}

/// Returns the `vote` tables of the stages in which a body votes, in all routes.
pub(super) fn votes_of<'t>(scenario: &'t Tree, body: &str) -> Vec<&'t Tree> {
    let kinds = scenario.entries_at("decisions").iter();
    let stages = kinds.flat_map(|(_, kind)| kind.elements_at("route"));
    let votes = stages.filter_map(|stage| stage.child("vote"));
    votes.filter(|vote| vote.text_at("body") == Some(body)).collect()
}
