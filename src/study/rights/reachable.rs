//! Finds the stages that a request can enter, including by escalation or by referral beyond a
//! limit.

use folkmoot_base::rules::route::{self, Decider, Step};
use folkmoot_base::rules::{Asks, Ending, Next, Route};
use folkmoot_base::units::{Money, StageId};
use folkmoot_model::scenario::{Pays, Scenario, Source};
use std::collections::BTreeSet;

/// Returns the stages that a stream's requests of some cost can enter, within a limit or beyond it.
pub(crate) fn entered_stages(
    scenario: &Scenario,
    source: &Source,
    cost: Money,
) -> BTreeSet<StageId> {
    let mut entered = reachable_stages(&scenario.kinds[source.kind.idx()].route, cost);
    if let Some(route) = route_beyond(scenario, source, cost) {
        entered.extend(reachable_stages(&route, cost));
    }
    entered
}

/// Returns the route of a request beyond the limit of the approving body, if it is referred.
pub(crate) fn route_beyond(scenario: &Scenario, source: &Source, cost: Money) -> Option<Route> {
    if source.pays == Pays::Nothing {
        return None;
    }

    let approver = Decider::Body(scenario.approver(source, cost)?);
    let mut route = scenario.kinds[source.kind.idx()].route.clone();
    let target = route.iter().filter(|it| it.decider == approver).find_map(|it| it.beyond)?;
    for stage in route.iter_mut().filter(|it| it.decider == approver) {
        stage.on_pass = Next::Escalate(target);
    }
    Some(route)
}

/// Returns the stages of a route that a request of some cost can enter, however each one ends.
pub(crate) fn reachable_stages(route: &Route, cost: Money) -> BTreeSet<StageId> {
    let mut found = BTreeSet::new();
    let mut open = vec![route::begin(route, cost)];
    while let Some(step) = open.pop() {
        let (Step::Enter(id) | Step::Escalate(id)) = step else { continue };
        open.extend(route::bypass(route, step, cost));

        if found.insert(id) {
            let only_waits = route[id.idx()].mechanism.asks() == Asks::Nothing;
            let endings: &[Ending] = if only_waits { &[Ending::Pass] } else { &Ending::ALL };
            open.extend(endings.iter().map(|it| route::advance(route, id, *it, cost, u8::MAX)));
        }
    }
    found
}
