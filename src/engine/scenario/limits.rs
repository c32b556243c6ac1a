//! Finds the spending limits that apply to a proposal, and the periods over which they count.

use super::calendar::Calendar;
use super::{Limit, Pays, Period, Scenario, Source, SpendingControl};
pub use folkmoot_base::rules::approvers::Approvers;
pub(crate) use folkmoot_base::rules::approvers::stage_beyond;
use folkmoot_base::rules::route::{self, Decider};
use folkmoot_base::rules::{Next, Route};
use folkmoot_base::units::{BodyId, CellId, Money, StageId, Tick, Ticks};

/// Returns a copy of a route for proposals that exceed the limit of `body`, in which that body's
/// approval escalates to the limit's `beyond` stage; `None` if the route has no such stage.
pub fn route_beyond(route: &Route, body: BodyId) -> Option<Route> {
    let target = stage_beyond(route, body)?;
    let mut route = route.clone();
    for stage in route.iter_mut().filter(|stage| stage.decider == Decider::Body(body)) {
        stage.on_pass = Next::Escalate(target);
    }
    Some(route)
}

impl Scenario {
    /// Returns the kind, cell and bodies towards whose spending a proposal of this source counts,
    /// whether or not they have a limit today. Returns none for a stream that pays nothing.
    pub(crate) fn controls_on(
        &self,
        source: &Source,
        by: Approvers,
    ) -> impl Iterator<Item = SpendingControl> + use<> {
        let buyer = || self.cells.iter().position(|cell| cell.body == source.body).map(CellId::at);
        let cell = if source.pays == Pays::AtOnce { buyer() } else { source.cell() };
        let controls = [
            Some(SpendingControl::Kind(source.kind)),
            cell.map(SpendingControl::Cell),
            by.approved.map(SpendingControl::Body),
            by.passed_over.filter(|body| by.approved != Some(*body)).map(SpendingControl::Body),
        ];
        (if source.pays == Pays::Nothing { [None; 4] } else { controls }).into_iter().flatten()
    }

    /// Returns the spending limits on a proposal of this source that has the approvers `by`, each
    /// with the kind, cell or body that owns the limit.
    pub fn limits_on(
        &self,
        source: &Source,
        by: Approvers,
    ) -> impl Iterator<Item = (SpendingControl, Limit)> + use<'_> {
        self.controls_on(source, by).filter_map(|control| Some((control, *self.limit_of(control)?)))
    }

    /// Returns the spending limit of a kind, a cell or a body; `None` if it has none, and for a
    /// wallet or the reserve.
    pub fn limit_of(&self, control: SpendingControl) -> Option<&Limit> {
        match control {
            SpendingControl::Kind(kind) => self.kinds[kind.idx()].limit.as_ref(),
            SpendingControl::Cell(cell) => self.cells[cell.idx()].limit.as_ref(),
            SpendingControl::Body(body) => self.bodies[body.idx()].limit.as_ref(),
            SpendingControl::Wallet(_) | SpendingControl::Reserve => None,
        }
    }

    /// Returns the limits of all kinds, cells and bodies.
    pub fn limits(&self) -> impl Iterator<Item = &Limit> {
        let of_kinds = self.kinds.iter().map(|kind| &kind.limit);
        of_kinds
            .chain(self.cells.iter().map(|cell| &cell.limit))
            .chain(self.bodies.iter().map(|body| &body.limit))
            .flatten()
    }

    /// Returns the body whose limit, if it has one, applies to a proposal of this source and cost
    /// that passes every stage; `None` if no body decides on the proposal.
    pub fn approver(&self, source: &Source, cost: Money) -> Option<BodyId> {
        self.approvers_if_passed(source, cost).approved
    }

    /// Returns the route of a proposal of this source and cost that exceeds the limit of its
    /// [approver](Scenario::approver); `None` if such a proposal is not referred.
    pub fn route_beyond(&self, source: &Source, cost: Money) -> Option<Route> {
        if source.pays == Pays::Nothing {
            return None;
        }
        route_beyond(&self.kinds[source.kind.idx()].route, self.approver(source, cost)?)
    }

    /// Returns the stages that a proposal of this source and cost can enter, within a limit or
    /// beyond it, in the order of the route.
    pub fn entered_stages(&self, source: &Source, cost: Money) -> Vec<StageId> {
        let mut entered = route::reachable(&self.kinds[source.kind.idx()].route, cost);
        if let Some(route) = self.route_beyond(source, cost) {
            entered.extend(route::reachable(&route, cost));
        }

        entered.sort_unstable();
        entered.dedup();
        entered
    }

    /// Returns the approvers of a proposal of this source and cost that passes every stage.
    pub(crate) fn approvers_if_passed(&self, source: &Source, cost: Money) -> Approvers {
        let route = &self.kinds[source.kind.idx()].route;
        Approvers::default().at_the_end(route, route::begin(route, cost), source.own_body, cost)
    }

    /// Returns the first tick of the period that includes `now`, or that ends with it if the period
    /// is rolling.
    pub(crate) fn period_start(&self, period: Period, now: Tick) -> Tick {
        Tick(match period {
            Period::Fixed(every) => every.latest(Ticks(now.0), self.clock).0,
            Period::Calendar(per, year_starts) => {
                Calendar { first_day: self.starts_on.0, tick_ms: self.clock.tick_ms }.period_start(
                    per,
                    year_starts,
                    now.0,
                )
            }
            Period::Rolling(within) => (now.0 + 1).saturating_sub(within.longest(self.clock).0),
        })
    }
}
