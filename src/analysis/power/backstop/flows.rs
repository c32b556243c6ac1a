//! The usual requests, by stream and by the stages that they take.

use super::closing::Closing;
use crate::power::route_game::urgent_route;
use folkmoot_base::rules::{Route, route};
use folkmoot_base::units::{Money, SourceId, Ticks};
use folkmoot_engine::control::bands;
use folkmoot_engine::control::flows::has_proposers;
use folkmoot_engine::control::step_seats::StageSeats;
use folkmoot_engine::scenario::{Approvers, ExpectedRequest, Pays, Scenario, Source};
use std::rc::Rc;

/// The usual requests of one stream that take the same stages, before any limit.
#[derive(Clone)]
pub(super) struct Flow<'w> {
    pub source: &'w Source,
    pub route: Route,
    /// A cost that stands for all of the requests on the route.
    pub cost: Money,
    /// The seats in every stage of the route.
    pub stages: Rc<[StageSeats<'w>]>,
    pub requests: Vec<ExpectedRequest>,
    /// The time until the flow closes, or the run ends; `None` if that cannot be counted.
    pub open_for: Option<Ticks>,
}

/// Returns the flows of all honest streams that move money, and have somebody to ask on the first
/// day. What the facts of any of the rule `sets` show to be refused is no usual spending.
pub(super) fn usual<'w>(closing: &Closing<'w>, sets: &[&Scenario]) -> Vec<Flow<'w>> {
    let calendar = &closing.calendar;
    let world = calendar.seats.world;

    let mut flows = Vec::new();
    for (at, source) in calendar.rules.sources.iter().enumerate() {
        let moves_money = source.pays != Pays::Nothing || source.refills.is_some();
        if !moves_money || source.is_attack() || !has_proposers(world, source) {
            continue;
        }

        let all: Vec<_> = source.expected().filter(|it| it.cost > Money(0)).collect();

        let kind = &calendar.rules.kinds[source.kind.idx()];
        let stages: Rc<[StageSeats]> = StageSeats::of_route(world, SourceId::at(at)).into();
        let granted = granted_share(calendar.rules, sets, &kind.name);
        let urgent = kind.urgent_share.map_or(0.0, |share| share.value());
        for (route, share) in
            [(kind.route.clone(), 1.0 - urgent), (urgent_route(&kind.route), urgent)]
        {
            for band in bands(&route) {
                let mut requests = scaled(&all, granted * share);
                requests.retain(|it| band.contains(it.cost) && it.per_day > 0.0);
                if requests.is_empty() {
                    continue;
                }

                let cost = band.cost();
                let open_for = closing.time_to_close(source.kind, &route, cost, &stages);
                let stages = stages.clone();
                flows.push(Flow { source, route: route.clone(), cost, stages, requests, open_for });
            }
        }
    }
    flows
}

/// Returns the share of a kind's money that is granted, by the facts of its own rule set, or else
/// of another. A fact that only one file states must not look like an effect of its rules.
fn granted_share(rules: &Scenario, sets: &[&Scenario], kind: &str) -> f64 {
    let facts = [rules].into_iter().chain(sets.iter().copied()).flat_map(|set| &set.facts);
    let mut own = facts.filter(|(name, _)| name == kind);
    own.find_map(|(_, facts)| facts.granted_share()).unwrap_or(1.0)
}

/// Returns requests of the same costs, and `factor` times as many.
pub(super) fn scaled(requests: &[ExpectedRequest], factor: f64) -> Vec<ExpectedRequest> {
    requests.iter().map(|it| ExpectedRequest { per_day: factor * it.per_day, ..*it }).collect()
}

impl Flow<'_> {
    /// Returns the same flow, if nothing is counted after some time.
    pub(super) fn until(&self, end: Ticks) -> Self {
        Flow { open_for: self.open_for.map(|time| time.min(end)), ..self.clone() }
    }

    /// Returns whether the money leaves the organisation, and does not only go to a budget or a
    /// wallet.
    pub(super) fn is_spending(&self) -> bool {
        self.source.pays != Pays::Budgets && self.source.refills.is_none()
    }

    pub(super) fn is_closed_at_once(&self) -> bool {
        self.open_for == Some(Ticks(0))
    }

    /// Returns the money that is requested a day, in major units.
    pub(super) fn money_per_day(&self) -> f64 {
        self.requests.iter().map(|it| it.cost.major() * it.per_day).sum()
    }

    /// Returns the bodies whose limits apply to a request that passes every stage.
    pub(super) fn approvers(&self) -> Approvers {
        let first = route::begin(&self.route, self.cost);
        Approvers::default().at_the_end(&self.route, first, self.source.own_body, self.cost)
    }
}
