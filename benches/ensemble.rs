//! Prints the seconds that runs of a scenario take in memory, with all metrics. `benches/python.py`
//! compares the Python package with it.

use folkmoot_engine::metrics::Columns;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::{Ensemble, Stopwatch};
use std::sync::atomic::AtomicBool;

fn main() {
    let args: Vec<String> = std::env::args().skip(1).filter(|arg| arg != "--bench").collect();
    let [scenario, replicates, threads] = args.as_slice() else {
        println!("ensemble SCENARIO REPLICATES THREADS: see benches/python.py");
        return;
    };
    let scenario = Scenario::load(scenario).unwrap_or_else(|problems| panic!("{problems}"));
    let metrics: Vec<_> = Columns::of(&scenario).all().map(|column| column.id.clone()).collect();
    let ensemble = Ensemble {
        scenarios: vec![&scenario],
        replicates: 0..replicates.parse().expect("a number of replicates"),
        metrics: &metrics,
        threads: threads.parse().expect("a number of threads"),
    };
    let clock = Stopwatch::start();
    std::hint::black_box(ensemble.rows(&AtomicBool::new(false), || ()).expect("there are threads"));
    println!("{}", clock.elapsed().as_secs_f64());
}
