//! Planted vulnerabilities are found and reported correctly.

use crate::families::{Planted, planted};
use crate::{Duel, best_of, brief, duel, lab, mean};
use folkmoot_analysis::stress::{SearchOptions, find_attacks};
use folkmoot_base::units::Money;
use std::ops::Range;

/// The grid may take clearly more than the search on one seed in this many, and never by over a
/// fifth. It does on seeds 13 and 34.
const SEEDS_PER_MISS: usize = 30;

#[test]
#[ignore = "slow"]
fn planted_holes_are_found_and_not_overstated() {
    let mut missed = Vec::new();
    let mut boasts = Vec::new();

    for seed in seeds() {
        let Planted { scenario, grid, is_meant } = planted(seed);
        print!("seed {seed}, {}, {} plans: ", scenario.name, grid.len());
        let lab = &mut lab(&scenario);
        let best = best_of(lab, &scenario, grid, [(8, 40), (40, 6), (300, 1)]);

        // Prices keep no member out, but this budget keeps out the guards.
        let terms = SearchOptions {
            budget: Some(Money(900_000 * Money::MAJOR)),
            ..SearchOptions::short(&scenario)
        };
        let answer = find_attacks(lab, &scenario, &terms, &|_| ()).unwrap();
        let duel @ Duel { own, rival, lead, .. } = duel(&scenario, &answer, &best, 1_000);

        println!("search {:.3}, enumeration {:.3}", own.mean, rival.mean);
        println!("    {}\n    {}", duel.found_in_brief(), brief(&best));
        assert!(rival.low > 0.05 && is_meant(&best), "the hole is not where it was planted");
        if lead.mean < -0.02 && lead.high < 0.0 {
            assert!(own.mean >= 0.8 * rival.mean, "the search is not within a fifth");
            missed.push(seed);
        }
        boasts.push(duel.overstatement);
    }

    let boast = mean(&boasts);
    println!(
        "missed {missed:?}; said less true return {:.4} ({:.4} to {:.4})",
        boast.mean, boast.low, boast.high
    );
    assert!(missed.len() <= seeds().count() / SEEDS_PER_MISS);
    // Where all runs are alike, the two means differ by rounding.
    assert!(boasts.len() < 2 || boast.low < 1e-9 && boast.high > -1e-9);
}

fn seeds() -> Range<u64> {
    crate::seeds("FOLKMOOT_PLANTED", 4..7)
}
