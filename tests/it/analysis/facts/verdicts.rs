//! The sets of assumptions behind a verdict stay within the facts.

use super::{JURY, library_text, place_with};
use crate::compatibility::json_keys::words;
use serde_json::Value;

const COMPARE: &str = "compare matched.toml --with one:people.jurors.count=1 --replicates 100";

fn n_sets(report: &Value) -> u64 {
    report["robustness"]["n_sets"].as_u64().expect("it is there")
}

#[test]
#[ignore = "slow"]
fn verdicts_within_the_facts_do_not_depend_on_threads_and_skip_what_is_known() {
    let place = place_with(
        JURY,
        "[facts.prize]\nover = \"5 years\"\ndecided = 60\npassed = \"90%\"\nobjected = \"10%\"",
    );
    place.printed(&words("fit now.toml --out matched.toml"));
    let [one, two] =
        [1, 2].map(|threads| place.json(&words(&format!("{COMPARE} --threads {threads}"))));

    assert_eq!(one, two);
    assert!(n_sets(&one) >= 120);
    assert_eq!(one["robustness"]["n_against_facts"].as_u64(), Some(160 - n_sets(&one)));

    let metrics = one["pairs"][0]["metrics"].as_object().unwrap().values();
    let causes: Vec<&Value> =
        metrics.filter_map(|it| it["robustness"]["depends_on"].as_array()).flatten().collect();
    assert!(!causes.is_empty());
    assert!(causes.iter().all(|cause| cause["paths"][0] != "proposals.prizes.arrivals"));
}

#[test]
#[ignore = "slow"]
fn a_fact_that_differs_as_stated_filters_nothing() {
    let [plain, contradicted] = ["", "[facts.prize]\ndecided = 500"]
        .map(|facts| place_with(JURY, facts).json(&words(&COMPARE.replace("matched", "now"))));
    assert_eq!(plain["robustness"], contradicted["robustness"]);
    assert_eq!(plain["pairs"][0]["findings"], contradicted["pairs"][0]["findings"]);
}

#[test]
#[ignore = "slow"]
fn three_quarters_of_the_sets_agree_with_the_figures_of_four_token_organisations() {
    for (name, facts) in [
        ("nouns", "[facts.spending]\ndecided = 221\npassed = \"45%\"\nturnout = \"18%\""),
        ("arbitrum", "[facts.spending]\ndecided = 211\npassed = \"89%\"\nturnout = \"43%\""),
        ("uniswap", "[facts.spending]\ndecided = 49\npassed = \"89%\"\nlapsed = \"11%\""),
        ("ens", "[facts.executable]\ndecided = 26\npassed = \"93%\"\nlapsed = \"0%\""),
    ] {
        let place = place_with(&library_text(name), facts);
        place.printed(&words("fit now.toml --out matched.toml"));

        let line = "compare matched.toml --with fewer:people.small_holders.count=90 --replicates 100 --metrics backlog";
        let report = place.json(&words(line));
        assert!(report["robustness"]["n_against_facts"].is_u64(), "{name}: no fact was applied");
        assert!(n_sets(&report) >= 120, "{name}: {}", report["robustness"]);
    }
}
