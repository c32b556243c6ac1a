//! Where silence approves: the steps that pass a request unless members object.

use crate::requests::{Place, Selection};

use folkmoot_base::format::{distinct, list};
use folkmoot_base::rules::Asks;
use folkmoot_model::scenario::Scenario;
use folkmoot_model::story::authority::Row;

pub(super) fn has_objections(scenario: &Scenario, row: &Row) -> bool {
    !deciders(scenario, row, &|asks| asks == Asks::Objection).is_empty()
}

/// Names who still approves a row where a body can only object, although it approves under another
/// of the `sets`. `None` if no right to object replaces an approval.
pub(super) fn name_remaining_approvers(
    scenario: &Scenario,
    sets: &[&Scenario],
    row: &Row,
) -> Option<String> {
    let own = approvers(scenario, row);
    let elsewhere: Vec<Place> = sets.iter().flat_map(|set| approvers(set, row)).collect();

    let objectors = deciders(scenario, row, &|asks| asks == Asks::Objection);
    if !objectors.iter().any(|place| elsewhere.contains(place) && !own.contains(place)) {
        return None;
    }
    if own.is_empty() {
        return Some("whoever asks".to_owned());
    }

    let names: Vec<String> = own.iter().map(|it| format!("the {}", it.called(sets))).collect();
    Some(list(&names))
}

fn approvers(scenario: &Scenario, row: &Row) -> Vec<Place> {
    deciders(scenario, row, &|asks| !matches!(asks, Asks::Objection | Asks::Nothing))
}

/// Returns the deciders on the way of a row whose stage asks for a response that `is_wanted`
/// accepts. Advisory stages are left out.
fn deciders(scenario: &Scenario, row: &Row, is_wanted: &dyn Fn(Asks) -> bool) -> Vec<Place> {
    let way = Selection::binding_way(scenario, row).into_iter();
    distinct(way.filter(|(_, stage)| is_wanted(stage.mechanism.asks())).map(|(place, _)| place))
}
