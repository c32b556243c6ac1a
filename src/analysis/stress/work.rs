//! Counts the work of a run, so that the default search takes about as long for every organisation.
//! The count is the same on every machine.

use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::{Scenario, overflows};

/// The assumed work of a tick, relative to that of a member in a tick (`MEMBER`) and of an event
/// (`EVENT`).
const TICK: f64 = 20.0;
const MEMBER: f64 = 1.0;
const EVENT: f64 = 10.0;

/// A run with up to this work gets the whole search.
const USUAL_WORK: f64 = 200_000.0;

/// The work at which counting stops. A search reaches its minimum size well before that.
const MAX_WORK: f64 = 20.0 * USUAL_WORK;

/// Returns the share of the usual runs that a search of a scenario gets, above 0, to 1.
pub(super) fn share_of_runs(scenario: &Scenario) -> f64 {
    let n_members = scenario.demand.parties;
    let mut work = f64::from(scenario.horizon.0) * (TICK + MEMBER * n_members as f64);
    if work < MAX_WORK {
        let mut simulation = Simulation::new(scenario, 0).without_pivots();
        while work < MAX_WORK
            && simulation.step()
            && !overflows(n_members, simulation.world().n_open())
        {
            work += EVENT * simulation.events().len() as f64;
        }
    }
    (USUAL_WORK / work).min(1.0)
}
