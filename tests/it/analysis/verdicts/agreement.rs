//! Compares the verdicts with those of a sample eight times as large.

use crate::support::Place;
use folkmoot_analysis::compare::comparison::{CompareRequest, RangeCheck, compare};
use folkmoot_analysis::compare::robustness::{Robustness, SampleSize, Verdict};
use folkmoot_analysis::compare::view::SignificanceTest;
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

const REFERENCE: SampleSize = SampleSize { n_worlds: 320, n_runs: 16 };

/// A finding that is reversed in this share of the sets must be said to depend on them.
const OFTEN: f64 = 0.15;

const RULE_SETS: [&str; 4] = ["funder_control", "funder_approval", "board_approval", "partnership"];
const PAIRS: [[usize; 2]; 4] = [[0, 3], [1, 3], [2, 3], [0, 1]];

/// A finding that counts as stated.
struct Judged {
    name: String,
    verdict: Verdict,
    reference: Robustness,
}

impl Judged {
    fn falsely_holds(&self) -> bool {
        let kept = self.reference.kept_without_noise - self.reference.reversed_without_noise;
        self.verdict == Verdict::Holds && kept < 0.8
    }

    fn misjudges_reversals(&self) -> bool {
        let reversed = self.reference.reversed_without_noise;
        if self.verdict == Verdict::Depends { reversed < 0.03 } else { reversed >= OFTEN }
    }
}

/// Judges every metric of the four pairs by the usual sample and by the reference.
fn judge_all() -> Vec<Judged> {
    let seed = [("seed".to_owned(), "7".to_owned())];
    let scenarios = RULE_SETS.map(|name| {
        Scenario::load_with(format!("scenarios/{name}.toml"), &seed).expect("a valid scenario").0
    });
    let metrics: Vec<_> =
        folkmoot_engine::metrics::all().map(|metric| metric.id.to_owned()).collect();
    let request =
        CompareRequest { scenarios: &scenarios, metrics: &metrics, replicates: 200, threads: 2 };
    let stop = AtomicBool::new(false);

    let [usual, reference] = [SampleSize::USUAL, REFERENCE].map(|size| {
        let compared = compare(&request, Vec::new(), &stop, &mut |_| Ok(()));
        let mut compared = compared.expect("it runs").expect("nobody stops it");
        let checked = RangeCheck {
            size,
            test: SignificanceTest { has_chosen_metrics: true, ..SignificanceTest::USUAL },
            important: &[],
        }
        .apply(&request, &mut compared, &stop, &mut |_| ());
        checked.expect("it runs");

        let coverage = compared.coverage.expect("it was checked");
        assert_eq!(coverage.n_sets, size.n_worlds, "every set is valid");
        compared.pairs.retain(|pair| PAIRS.contains(&pair.of));
        assert_eq!(compared.pairs.len(), PAIRS.len());
        compared.pairs
    });

    let mut all = Vec::new();
    for (pair, larger) in usual.into_iter().zip(reference) {
        let [a, b] = pair.of.map(|at| RULE_SETS[at]);
        for (contrast, larger) in pair.contrasts.into_iter().zip(larger.contrasts) {
            if let (Some(found), Some(reference)) = (contrast.robustness, larger.robustness)
                && found.counts_as_stated
            {
                let name = format!("{a} {b} {}", metrics[contrast.metric]);
                all.push(Judged { name, verdict: found.verdict, reference });
            }
        }
    }
    all
}

#[test]
#[ignore = "slow"]
fn no_verdict_misleads_beside_a_sample_eight_times_as_large() {
    let all = judge_all();
    for Judged { name, verdict, reference } in &all {
        let kept = reference.kept_without_noise;
        let reversed = reference.reversed_without_noise;
        println!("{name}: {}; kept {kept:.3}, reversed {reversed:.3}", verdict.id());
    }
    let names = |is_so: fn(&Judged) -> bool| -> Vec<&str> {
        all.iter().filter(|it| is_so(it)).map(|it| it.name.as_str()).collect()
    };

    assert!(names(|it| it.verdict == Verdict::Holds).len() > 20);
    assert!(names(|it| it.reference.reversed_without_noise >= OFTEN).len() > 4);
    assert_eq!(names(Judged::falsely_holds), [""; 0]);
    let misjudged = names(Judged::misjudges_reversals);
    assert!(misjudged.len() <= 4, "{misjudged:?}");
}

#[test]
#[ignore = "slow"]
fn the_first_screen_has_the_same_verdicts_with_and_without_a_result_folder() {
    let place = Place::new().with_plots("none");
    place.write("rules.toml", include_str!("../../../../scenarios/partnership.toml"));
    let line = [
        "compare",
        "rules.toml",
        "--with",
        "open:decisions.operational.route.review.optimistic.objections.seats=1",
        "--with",
        "slow:decisions.operational.route.review.optimistic.window=30days",
        "--replicates",
        "100",
    ];

    let alone = place.printed(&line);
    let with_folder = place.printed(&[&line[..], &["--out", "out"]].concat());

    let judged = |screen: &str| -> Vec<String> {
        let grids = screen.split("\n\n");
        grids.filter(|it| it.starts_with("Is each difference")).map(str::to_owned).collect()
    };
    assert!(judged(&alone).iter().any(|it| it.contains("Share of all the money")), "{alone}");
    assert_eq!(judged(&alone), judged(&with_folder));
}
