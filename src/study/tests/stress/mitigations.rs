//! The default search for remedies is short, and what it reports survives a longer attack.

use crate::{lab, seeds};
use folkmoot_model::attack::Move;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::stress::{Attack, Row, SearchOptions, find_attacks, remedies};

const SHIPPED_SEED: u64 = 7;
const MAX_RUNS: u64 = 30_000;

/// By how much of the money a check may exceed a reported loss.
const MAX_UNDERSTATEMENT: f64 = 0.05;

/// The size of the search with which the recommended rules are attacked again.
const CHECK_RUNS: u64 = 12_000;

/// The largest ring of the partnership.
const MAX_MEMBERS: u32 = 7;

/// Returns the most that up to so many members take, as a share of the money.
fn loss<'a>(attacks: impl Iterator<Item = &'a Attack>, n_members: u32) -> f64 {
    let own = attacks.filter(|it| it.row != Row::Stranger && it.n_members <= n_members);
    own.map(|it| it.share_of_stake.mean).fold(0.0, f64::max)
}

/// Returns whether a plan keeps nearly all of each request. It then offers nothing that an honest member
/// would approve.
fn needs_no_approval(attack: &&Attack) -> bool {
    attack.adversary.plan.iter().all(|step| match step {
        Move::SelfDeal(it) => it.diverted.value() >= 0.9,
        Move::BelowLimit(it) => it.diverted.value() >= 0.9,
        Move::Split(it) => it.diverted.value() >= 0.9,
        _ => true,
    })
}

#[test]
#[ignore = "soak"]
fn mitigations_are_found_in_few_runs_and_survive_a_longer_attack() {
    let mut faults = Vec::new();
    for seed in seeds("FOLKMOOT_MITIGATIONS", 1..5).chain([SHIPPED_SEED]) {
        let edit = [("seed".to_owned(), seed.to_string())];
        let (scenario, _) = Scenario::load_with("../../scenarios/partnership.toml", &edit).unwrap();
        let terms = SearchOptions::short(&scenario).for_readers();
        let lab = &mut lab(&scenario);
        let attacks = find_attacks(lab, &scenario, &terms).unwrap();
        let found = remedies(lab, &scenario, &terms, &attacks).unwrap().unwrap();
        if lab.n_runs() > MAX_RUNS {
            faults.push(format!("seed {seed} takes {} runs", lab.n_runs()));
        }

        let best = found.recommended().expect("some change helps");
        let rules =
            Scenario::parse("changed", &best.change.scenario_text(&scenario).unwrap()).unwrap();
        let checked =
            find_attacks(lab, &rules, &SearchOptions { runs: CHECK_RUNS, ..terms }).unwrap();
        for n_members in [1, 2, MAX_MEMBERS] {
            let reported = loss(best.lines.iter().flat_map(|line| &line.attack), n_members);
            let checked = loss(checked.holes.iter().filter(needs_no_approval), n_members);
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
