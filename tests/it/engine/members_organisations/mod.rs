//! What clubs, co-operatives and associations need: quorums, proxies, bills, and funders and members
//! who react in proportion. Each claim has its control.

mod funders;
mod meetings;
mod money;

use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::metrics::{Columns, Recorder};
use folkmoot_engine::scenario::Scenario;

/// Returns the events of the first run, each with its day.
fn events(scenario: &Scenario) -> Vec<(u32, Event)> {
    let mut sim = Simulation::new(scenario, 0);
    let mut events = Vec::new();
    while sim.step() {
        let today = sim.world().now().0 - 1;
        events.extend(sim.events().iter().map(|event| (today, *event)));
    }
    events
}

/// Returns the mean of a metric over so many runs, all of which must have a value.
fn mean(scenario: &Scenario, metric: &str, n_runs: u32) -> f64 {
    let columns = Columns::of(scenario);
    let column = columns.all().find(|column| column.id == metric).expect("there is such a metric");

    let mut sum = 0.0;
    for replicate in 0..n_runs {
        let mut sim = Simulation::new(scenario, replicate.into());
        let mut record = Recorder::new(scenario);
        while sim.step() {
            record.observe(sim.world(), sim.events());
        }
        sum += column.value(&record).expect("it has a value");
    }
    sum / f64::from(n_runs)
}

/// Returns the messages and hints of the warnings that loading gives.
fn warnings(text: &str, edits: &[(&str, &str)]) -> String {
    let (_, problems) =
        Scenario::parse_with("test", text, &crate::support::owned(edits)).expect("it is valid");
    format!("{problems:?}")
}
