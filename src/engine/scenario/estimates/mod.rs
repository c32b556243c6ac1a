//! What follows from a scenario without running it: memory, workload, and the duration of routes.

pub(super) mod cost_limits;
pub(crate) mod expected_merit;
pub(super) mod longest_route;
pub(crate) mod outlook;
pub(super) mod resource_demand;
mod schedule;
mod spending_bounds;
pub(super) mod timing;
