//! The default search for mitigations is short, and what it reports survives a longer attack.

use crate::{FRESH, best_of, lab, mean, returns, seeds};
use folkmoot_base::units::Money;
use folkmoot_model::scenario::{AdversaryFile as Plan, Scenario};
use folkmoot_study::stress::{
    Attack, InterimRemedy, PlanEvaluator, SearchOptions, find_attacks, remedies_with_preview,
};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};

/// The limit on all runs holds for the shipped seed, and for the mean of the seeds.
const SHIPPED_SEED: u64 = 7;
const MAX_RUNS: u64 = 65_000;
const MAX_RUNS_TO_FIRST_CHANGE: u64 = 25_000;

/// By how much of the money a check may exceed a reported gain.
const MAX_UNDERSTATEMENT: f64 = 0.05;

/// The size of the search with which each adversary attacks a reported rule set again.
const CHECK_RUNS: u64 = 3_800;

#[test]
#[ignore = "it takes minutes: `.ci/soak mitigations` runs it"]
fn mitigations_are_found_in_few_runs_and_survive_a_longer_attack() {
    let mut faults = Vec::new();
    let mut lengths = Vec::new();
    for seed in seeds("FOLKMOOT_MITIGATIONS", 1..5).chain([SHIPPED_SEED]) {
        let edit = [("seed".to_owned(), seed.to_string())];
        let (scenario, _) = Scenario::load_with("../../scenarios/partnership.toml", &edit).unwrap();
        let stop = AtomicBool::new(false);
        let n_runs = AtomicU64::new(0);
        let first = AtomicU64::new(u64::MAX);
        let progress = |n| n_runs.store(n, Relaxed);
        let terms = SearchOptions::short(&scenario);
        let preview = |_: &InterimRemedy| _ = first.fetch_min(n_runs.load(Relaxed), Relaxed);
        let threads = std::thread::available_parallelism().map_or(1, usize::from);
        let lab = &mut PlanEvaluator::new(&scenario, threads, &stop, &progress).unwrap();
        let attacks = find_attacks(lab, &scenario, &terms).unwrap();
        let found = remedies_with_preview(lab, &scenario, &terms, &attacks, Some(&preview));
        let found = found.unwrap().unwrap();
        let first = first.load(Relaxed);
        let gains: Vec<_> = attacks.holes.iter().map(|hole| hole.gain.mean).collect();
        println!(
            "seed {seed}: {} runs, first change after {first}, attacks {gains:.3?}",
            lab.n_runs()
        );
        lengths.push(lab.n_runs() as f64);
        if seed == SHIPPED_SEED && lab.n_runs() > MAX_RUNS || first > MAX_RUNS_TO_FIRST_CHANGE {
            faults.push(format!("seed {seed} takes too many runs"));
        }
        let rows = || found.changes.iter().chain(&found.pair).chain(&found.triple);
        let known =
            attacks.holes.iter().chain(rows().flat_map(|row| row.new_plans.iter().flatten()));
        let known: Vec<Plan> = known.map(|attack| attack.adversary.clone()).collect();
        let budgets = [Some(Money((found.means * Money::MAJOR as f64) as u64)), None];
        for row in rows() {
            let mut gains = [0.0; 2];
            for (attack, budget) in row.new_plans.iter().zip(budgets) {
                let [reported, checked] = check(attack.as_ref().unwrap(), budget, &known);
                gains = [gains[0] + 0.5 * reported, gains[1] + 0.5 * checked];
                print!("  {reported:.3}/{checked:.3}");
            }
            // A row shows a plan that does more damage in place of the one that pays best.
            gains[0] = gains[0].max(mean(&row.gains).mean);
            println!("  reported {:.3}, checked {:.3}: {}", gains[0], gains[1], row.change.words);
            if gains[1] - gains[0] > MAX_UNDERSTATEMENT {
                faults.push(format!("seed {seed} flatters: {}", row.change.words));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
    assert!(mean(&lengths).mean <= MAX_RUNS as f64, "{lengths:?}");
}

/// Returns the gain of a reported plan and the best gain after a new search, in the same fresh runs.
fn check(reported: &Attack, budget: Option<Money>, known: &[Plan]) -> [f64; 2] {
    let rules = &Scenario::parse("changed", &reported.scenario).expect("it is a scenario");
    let lab = &mut lab(rules);
    let terms =
        SearchOptions { budget, runs: CHECK_RUNS, replicates: 20, ..SearchOptions::usual(rules) };
    let found = find_attacks(lab, rules, &terms).expect("every run ends");
    let rivals = found.holes.iter().map(|hole| &hole.adversary).chain(known);
    let rivals = rivals.map(|plan| Plan { budget, ..plan.clone() }).collect();
    let plans =
        [reported.adversary.clone(), best_of(lab, rules, rivals, [(4, 8), (20, 3), (60, 1)])];
    let gains = returns(lab, rules, &plans, FRESH..FRESH + 200);
    let [own, rival] = [0, 1].map(|at| mean(&gains[at]).mean.max(0.0));
    [own, own.max(rival)]
}
