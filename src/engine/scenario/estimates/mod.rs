//! What follows from a scenario without running it: memory, workload, and the duration of routes.
//!
//! Most of these are methods of `Scenario`. They read the resolved rules and draw no random
//! numbers. The resolver, the drafting checks, the metrics and the reports call them.
//!
//! * **Money and work.** Start with `outlook`, which gives each cell's load and the runway if every
//!   request is approved. It uses `expected_merit` for the share of ideas that are submitted, and
//!   `schedule` for the earliest start of each change.
//! * **Limits.** `spending_bounds` finds the largest payment that the controls allow. `cost_limits`
//!   finds gaps and overlaps between the cost ranges of stages.
//! * **Time.** `timing` walks a route through the calendar for its shortest and longest decision
//!   times. `longest_route` is a simpler sum, by which metrics leave out late proposals.
//!   `reading_load` counts the requests that are open before a body at once.
//! * **Size.** `resource_demand` estimates the memory of one run. The estimate is the same on every
//!   machine, because it decides whether a scenario is valid.
//!
//! A change is *live* if neither it nor any of its prerequisites is switched off or the
//! adversary's. A stream is *dormant* if it lacks proposers or workers on day 0.

pub(super) mod cost_limits;
pub(crate) mod expected_merit;
pub(super) mod longest_route;
pub(crate) mod outlook;
mod reading_load;
pub(super) mod resource_demand;
mod schedule;
mod spending_bounds;
pub(super) mod timing;
