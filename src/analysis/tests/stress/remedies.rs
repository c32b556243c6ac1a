//! The default search for remedies is short, and what it reports survives a longer attack.

use crate::{lab, mean, seeds};
use folkmoot_analysis::stress::{
    Attack, Goal, Row, SearchOptions, TheftLine, find_attacks, remedies,
};
use folkmoot_base::units::Ratio;
use folkmoot_engine::scenario::Scenario;
use folkmoot_scenario_file::attack::Move;

const SHIPPED_SEED: u64 = 7;
const MAX_RUNS: u64 = 30_000;

/// By how much of the money a check may exceed a reported loss.
const MAX_UNDERSTATEMENT: f64 = 0.05;

/// The size of the search with which the recommended rules are attacked again.
const CHECK_RUNS: u64 = 12_000;

/// Returns the most that up to so many members take in some lines, as a share of the money.
fn loss(lines: &[TheftLine], n_members: u32) -> f64 {
    let own = lines.iter().filter(|it| it.n_members <= n_members).flat_map(|it| &it.attack);
    own.map(|it| it.share_of_stake.mean).fold(0.0, f64::max)
}

/// Returns what a plan takes if it keeps the whole of each request. It then offers nothing that an
/// honest member would approve.
fn loss_without_cover(rules: &Scenario, attack: &Attack) -> f64 {
    let mut plan = attack.adversary.clone();
    for step in &mut plan.plan {
        match step {
            Move::SelfDeal(it) => it.diverted = Ratio::percent(100),
            Move::BelowLimit(it) => it.diverted = Ratio::percent(100),
            Move::Split(it) => it.diverted = Ratio::percent(100),
            _ => {}
        }
    }

    let runs =
        lab(rules).run(rules, Goal::Money, &[Some(&plan)], 0..200).expect("it ends").concat();
    mean(&runs.iter().map(|run| run.of_funds(run.taken)).collect::<Vec<_>>()).mean
}

#[test]
#[ignore = "soak"]
fn remedies_are_found_in_few_runs_and_survive_a_longer_attack() {
    let mut faults = Vec::new();
    for seed in seeds("FOLKMOOT_MITIGATIONS", 1..5).chain([SHIPPED_SEED]) {
        let edit = [("seed".to_owned(), seed.to_string())];
        let (scenario, _) = Scenario::load_with("../../scenarios/partnership.toml", &edit).unwrap();
        let terms = SearchOptions::short(&scenario).for_readers();
        let lab = &mut lab(&scenario);
        let attacks = find_attacks(lab, &scenario, &terms, &|_| ()).unwrap();
        let found = remedies(lab, &scenario, &terms, &attacks, &|_| ()).unwrap().unwrap();
        if lab.n_runs() > MAX_RUNS {
            faults.push(format!("seed {seed} takes {} runs", lab.n_runs()));
        }

        let best = found.recommended().expect("some change helps");
        let rules =
            Scenario::parse("changed", &best.change.scenario_text(&scenario).unwrap()).unwrap();
        let checked =
            find_attacks(lab, &rules, &SearchOptions { runs: CHECK_RUNS, ..terms }, &|_| ())
                .unwrap();
        assert!(checked.holes.iter().any(|it| it.row == Row::More), "no ring is compared");
        for attack in &checked.holes {
            let n_members = attack.n_members;
            let reported = loss(&best.lines, n_members);
            let checked = loss_without_cover(&rules, attack);
            println!(
                "seed {seed}, {n_members}: {reported:.3}, checked {checked:.3}: {}",
                best.change.words
            );
            if checked - reported > MAX_UNDERSTATEMENT {
                faults.push(format!("seed {seed} flatters: {}", best.change.words));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
