//! The stages that the requests of one row can enter under one rule set.

use super::Row;
use folkmoot_base::rules::route::{self, Step};
use folkmoot_base::rules::{Ending, Route};
use folkmoot_base::units::{BodyId, Money, SourceId, StageId};
use folkmoot_engine::control::step_seats::StageSeats;
use folkmoot_engine::scenario::{Kind, Source};
use folkmoot_engine::world::World;

/// The stages that the requests of one row can enter under one rule set, on the first day.
pub struct RowWay<'w> {
    /// The state on the first day.
    pub world: &'w World<'w>,
    /// The row's kind of decision.
    pub kind: &'w Kind,
    /// A cost that stands for the whole row.
    pub cost: Money,
    /// The streams of such requests; empty if nobody brings any.
    pub streams: Vec<StreamWay<'w>>,
}

/// The stages that one stream's requests can enter, and the seats in each.
pub struct StreamWay<'w> {
    /// The stream of requests.
    pub source: &'w Source,
    /// The seats in every stage of the route.
    pub seats: Vec<StageSeats<'w>>,
    /// The stages that a request within all limits can enter.
    pub within_limit: Vec<StageId>,
    /// The stages that any request can enter.
    pub entered: Vec<StageId>,
    /// The route of a request beyond the limit of the body that approves it, if it is referred.
    pub route_beyond: Option<Route>,
}

impl<'w> RowWay<'w> {
    /// Returns the way of a row; `None` if the rule set lacks its kind of decision.
    pub fn of(world: &'w World<'w>, row: &Row) -> Option<RowWay<'w>> {
        let scenario = world.scenario();
        let at = scenario.kinds.iter().position(|kind| kind.name == row.kind)?;
        let cost = if row.is_motion { Money(0) } else { row.band.cost() };

        // Motions, and then attacks, stand in only where nobody brings ordinary requests.
        let rank = |source: &Source| (source.is_attack(), source.is_motion);
        let sources = scenario.sources.iter().enumerate().filter(|(_, it)| it.kind.idx() == at);
        let best = sources.clone().map(|(_, source)| rank(source)).min();
        let sources = sources.filter(|(_, source)| Some(rank(source)) == best);

        let streams = sources.map(|(id, _)| StreamWay::of(world, SourceId::at(id), cost)).collect();
        Some(RowWay { world, kind: &scenario.kinds[at], cost, streams })
    }

    /// Returns the seats of every stage that asks anybody, once for each stream.
    pub fn all_seats(&self) -> impl Iterator<Item = &StageSeats<'w>> {
        let all =
            self.streams.iter().flat_map(|it| it.entered.iter().map(|id| &it.seats[id.idx()]));
        all.filter(|seats| seats.body.is_some())
    }

    /// Returns whether votes can be delegated in any stage.
    pub fn allows_proxies(&self) -> bool {
        self.all_seats().any(|seats| seats.stage.mechanism.delegation().is_some())
    }

    /// Returns the body that can cancel the later instalments of some of a row's requests.
    pub fn reviewers(&self, row: &Row) -> Option<BodyId> {
        let terms = self.kind.instalments?;
        let is_too_cheap =
            terms.cost_above.zip(row.band.at_most).is_some_and(|(floor, top)| top <= floor);
        if terms.count < 2 || is_too_cheap || row.is_motion {
            return None;
        }
        terms.reviewed_by
    }

    /// Returns whether a stage only advises on the row's requests.
    pub fn is_advice(&self, stage: StageId) -> bool {
        route::is_advice(&self.kind.route, stage, self.cost)
    }

    /// Returns whether a stage is on the way of a request that passes every stage.
    pub fn is_main(&self, stage: StageId) -> bool {
        route::if_all_pass(&self.kind.route, self.cost).any(|visit| visit.id == stage)
    }

    /// Returns where a request goes after an ending, once its revisions are used up.
    pub fn after(&self, stage: StageId, ending: Ending) -> Step {
        route::advance(&self.kind.route, stage, ending, self.cost, u8::MAX)
    }
}

impl<'w> StreamWay<'w> {
    fn of(world: &'w World<'w>, id: SourceId, cost: Money) -> StreamWay<'w> {
        let scenario = world.scenario();
        let source = &scenario.sources[id.idx()];
        let route = &scenario.kinds[source.kind.idx()].route;

        let route_beyond = scenario.route_beyond(source, cost);
        let within_limit = route::reachable(route, cost);
        let entered = scenario.entered_stages(source, cost);

        let seats = StageSeats::of_route(world, id);
        StreamWay { source, seats, within_limit, entered, route_beyond }
    }
}
