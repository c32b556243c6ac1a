//! The backstop and the takeover of one rule set, beside one run. A comparison takes as long as
//! 1 600 runs, and these counts should add at most 3 % to that.

use criterion::{BenchmarkId, Criterion, criterion_group, criterion_main};
use folkmoot_analysis::power::Backstop;
use folkmoot_analysis::stress::Takeover;
use folkmoot_engine::control::step_seats::on_first_day;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Worker;
use std::sync::atomic::AtomicBool;

fn counted(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("backstop");
    group.sample_size(10);

    let large = [("people.members.count".to_owned(), "30000".to_owned())];
    for (name, path, edits) in [
        ("partnership", "scenarios/partnership_recall.toml", &[][..]),
        ("club of 30000", "benches/scale/club.toml", &large),
    ] {
        let (scenario, _) = Scenario::load_with(path, edits).expect("the scenario is valid");
        let id = |what| BenchmarkId::new(what, name);
        let never = AtomicBool::new(false);

        group.bench_function(id("backstop"), |it| it.iter(|| Backstop::of(&[&scenario])));
        group
            .bench_function(id("takeover"), |it| it.iter(|| on_first_day(&scenario, Takeover::of)));
        group.bench_function(id("run"), |it| it.iter(|| Worker::new(&scenario, &never).run(0)));
    }
    group.finish();
}

criterion_group!(benches, counted);
criterion_main!(benches);
