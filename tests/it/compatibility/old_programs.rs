//! Code published with commit 1af6806, and the forms of commits 867b4b4 and 4d92d106 that must work
//! beside it.
#![allow(deprecated, reason = "released programs use the old names")]

use folkmoot::experiment::sweep::{Bench, Instead, Job, Plan};
use folkmoot::metrics::Value;
use folkmoot::scenario::{Effect, Sanctions};
use folkmoot::{
    engine::Simulation,
    metrics::{self, Record},
    scenario::Scenario,
};
use serde::{Deserialize, Serialize};
use std::path::Path;
use std::sync::atomic::AtomicBool;

#[test]
fn the_front_page_example_reads_the_value_of_the_whole_run()
-> Result<(), folkmoot::scenario::Problems> {
    let scenario = Scenario::load("scenarios/partnership.toml")?;
    let mut sim = Simulation::new(&scenario, 0);
    let mut record = Record::new(&scenario);
    while sim.step() {
        record.observe(sim.world(), sim.events());
    }
    for metric in metrics::all() {
        let (Value::OfRun(read) | Value::SoFar(read) | Value::Apart { run: read, .. }) =
            metric.value;
        assert_eq!(
            [(metric.value)(&record), metric.value.of_run()(&record)],
            [read(&record); 2],
            "{}",
            metric.id
        );
    }
    Ok(())
}

/// The body of `benches/bare.rs`, after its one upgrade step: `Bench::new` takes a time limit.
#[test]
fn the_bare_benchmark_runs_a_plan_through_the_old_paths() {
    let experiment = "scenarios/experiments/window_and_threshold.toml";
    let plan = Plan::load(Path::new(experiment), Instead::default())
        .unwrap_or_else(|problems| panic!("{problems}"));
    let stop = AtomicBool::new(false);
    let mut bench = Bench::new(&plan, None, &stop);
    for point in 0..u32::try_from(plan.points.len()).expect("points are counted in u32") {
        let run = bench.run(Job { point, replicate: 0 }).expect("nobody gives it up");
        assert!(run.metrics.iter().flatten().count() > 0);
    }
}

#[test]
fn an_effect_with_names_is_read_without_a_type_for_bodies() -> serde_json::Result<()> {
    let text = r#"{ "splits": { "cell": "research", "into": "lab" } }"#;
    let effect: Effect<String, String, Vec<f64>> = serde_json::from_str(text)?;
    assert_eq!(effect, Effect::Splits { cell: "research".to_owned(), into: "lab".to_owned() });
    Ok(())
}

#[test]
fn sanctions_are_written_although_their_motions_cannot_be_cloned() -> serde_json::Result<()> {
    #[derive(Deserialize, Serialize)]
    struct Motion(String);

    fn json<P: Serialize>(sanctions: &Sanctions<P>) -> serde_json::Result<serde_json::Value> {
        serde_json::to_value(sanctions)
    }

    let text = r#"{ "dismiss": { "proposed": "board" }, "suspend": "60 days" }"#;
    let written = json(&serde_json::from_str::<Sanctions<Motion>>(text)?)?;
    assert_eq!(written["dismiss"]["proposed"], "board");
    assert_eq!(written["suspend"], "60 days");
    Ok(())
}
