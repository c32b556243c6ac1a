//! Compares the verdicts with those of a sample ten times as large.

use folkmoot::experiment::compare::{CompareRequest, RangeCheck, compare};
use folkmoot::experiment::robustness::{SampleSize, Verdict};
use folkmoot::scenario::Scenario;
use std::sync::atomic::AtomicBool;

const LARGE: SampleSize = SampleSize { n_worlds: 320, n_runs: 16 };

/// Returns the verdict of the usual sample and of the large one, for each metric that has both.
fn verdicts(names: [&str; 2]) -> Vec<(String, [Verdict; 2])> {
    let seed = [("seed".to_owned(), "7".to_owned())];
    let scenarios = names.map(|name| {
        Scenario::load_with(format!("scenarios/{name}.toml"), &seed).expect("a valid scenario").0
    });
    let metrics: Vec<_> = folkmoot::metrics::all().map(|metric| metric.id.to_owned()).collect();
    let request =
        CompareRequest { scenarios: &scenarios, metrics: &metrics, replicates: 200, threads: 2 };
    let stop = AtomicBool::new(false);
    let [usual, large] = [SampleSize::USUAL, LARGE].map(|size| {
        let mut checked = compare(&request, Vec::new(), &stop, &mut |_| Ok(()))
            .expect("it runs")
            .expect("nobody stops it");
        let check = RangeCheck { size, important: &[] };
        check
            .apply(&request, &mut checked, &stop, &mut |_| ())
            .expect("it runs")
            .expect("nobody stops it");
        assert_eq!(
            checked.coverage.expect("it was checked").n_sets,
            size.n_worlds,
            "every set is valid"
        );
        let contrasts = checked.pairs.remove(0).contrasts;
        contrasts.into_iter().map(|it| it.robustness.map(|it| it.verdict)).collect::<Vec<_>>()
    });
    let both = metrics.into_iter().zip(usual.into_iter().zip(large));
    both.filter_map(|(id, (usual, large))| Some((id, [usual?, large?]))).collect()
}

#[test]
#[ignore = "slow: 46 000 runs"]
fn the_usual_sample_agrees_with_one_ten_times_as_large() {
    let mut shares = Vec::new();
    for pair in [
        ["funder_control", "partnership"],
        ["funder_approval", "partnership"],
        ["board_approval", "partnership"],
        ["funder_control", "funder_approval"],
    ] {
        let all = verdicts(pair);
        let differing: Vec<_> = all.iter().filter(|(_, [usual, large])| usual != large).collect();
        let n_counting = all.iter().filter(|(_, both)| *both != [Verdict::TooSmall; 2]).count();
        println!("{pair:?}: {} findings, {n_counting} count; differing: {differing:?}", all.len());
        assert!(
            all.iter().all(|(_, both)| *both != [Verdict::Holds, Verdict::Depends]),
            "{pair:?}"
        );
        shares.push(1.0 - differing.len() as f64 / all.len() as f64);
    }
    assert!(shares.iter().all(|share| *share >= 0.9), "{shares:?}");
}
