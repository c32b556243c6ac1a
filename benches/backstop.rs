//! The backstop of one rule set. A comparison counts it once, which should take at most 2 % of its
//! processor time.

use criterion::{Criterion, criterion_group, criterion_main};
use folkmoot_analysis::power::Backstop;
use folkmoot_engine::scenario::Scenario;

fn counted(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("backstop");
    group.sample_size(10);

    let large = [("people.members.count".to_owned(), "30000".to_owned())];
    for (name, path, edits) in [
        ("partnership", "scenarios/partnership_recall.toml", &[][..]),
        ("club of 30000", "benches/scale/club.toml", &large),
    ] {
        let (scenario, _) = Scenario::load_with(path, edits).expect("the scenario is valid");
        group.bench_function(name, |bencher| bencher.iter(|| Backstop::of(&[&scenario])));
    }
    group.finish();
}

criterion_group!(benches, counted);
criterion_main!(benches);
