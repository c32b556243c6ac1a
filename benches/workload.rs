//! Simulates runs of a scenario on one thread and does nothing else, for `against.sh` to measure.
//!
//! ```sh
//! cargo bench --bench workload -- engine|metrics SCENARIO RUNS [PATH=VALUE]...
//! ```

use folkmoot_engine::engine::Simulation;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Ensemble;
use std::sync::atomic::AtomicBool;

/// Ten of the metrics that a brief compares under every assumption.
const METRICS: [&str; 10] = [
    "money_diverted",
    "harm_passed_share_honest",
    "good_blocked_share",
    "open_at_horizon_share",
    "unfunded_share",
    "delay_median_days",
    "delay_p90_days",
    "survived",
    "funder_dependence",
    "delivered_value_per_month",
];

fn main() {
    let words: Vec<String> = std::env::args().skip(1).filter(|word| word != "--bench").collect();
    let [mode, path, runs, edits @ ..] = &words[..] else {
        return eprintln!("usage: workload engine|metrics SCENARIO RUNS [PATH=VALUE]...");
    };
    let edit = |word: &String| {
        word.split_once('=').map(|(path, value)| (path.to_owned(), value.to_owned()))
    };
    let edits: Vec<_> =
        edits.iter().map(|word| edit(word).expect("an edit is PATH=VALUE")).collect();
    let (scenario, _) =
        Scenario::load_with(path, &edits).unwrap_or_else(|problems| panic!("{problems}"));
    let runs: u64 = runs.parse().expect("a number of runs");
    match mode.as_str() {
        "engine" => println!("{} pairs", run_engine(&scenario, runs)),
        "metrics" => {
            let metrics = &METRICS.map(str::to_owned);
            let ensemble =
                Ensemble { scenarios: vec![&scenario], replicates: 0..runs, metrics, threads: 1 };
            ensemble.rows(&AtomicBool::new(false), || ()).expect("there is room for one run");
        }
        _ => panic!("expected `engine` or `metrics`, found `{mode}`"),
    }
}

fn run_engine(scenario: &Scenario, runs: u64) -> u64 {
    let mut simulation = Simulation::new(scenario, 0);
    let run = |replicate| {
        if replicate > 0 {
            simulation.reset(replicate);
        }
        while simulation.step() {}
        simulation.world().pairs()
    };
    (0..runs).map(run).sum()
}
