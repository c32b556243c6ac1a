use super::*;

fn candidate(key: &str, (n_searches, n_quiet): (u32, u32)) -> Candidate {
    let rules = Scenario::load("../../scenarios/parts/ring.toml").expect("a shipped scenario");
    let plan = Plan::of(&rules.resolved);
    let change = Amendment::new(String::new(), key.into(), "");
    let plan = Plan { budget: None, ..plan };
    Candidate { n_searches, n_quiet, ..Candidate::new(change, rules, [plan.clone(), plan]) }
}

#[test]
fn a_plan_sets_the_floor_of_each_adversary_who_can_afford_it() {
    let mut one = candidate("a", (0, 0));
    let rich = SearchOptions::usual(&one.rules);
    let adversaries = [SearchOptions { budget: Some(Money(100)), ..rich.clone() }, rich];
    for (gain, outlay, floors) in [
        (-0.1, 0, [0.0, 0.0]),
        (0.2, 100, [0.2, 0.2]),
        (0.5, 101, [0.2, 0.5]),
        (0.3, 1, [0.3, 0.5]),
    ] {
        let plan = one.best_plans[RICH].plan.clone();
        one.accept(Entrant { gain, outlay: Money(outlay), ..Entrant::new(plan) }, &adversaries);
        assert_eq!(one.best_plans.each_ref().map(|best| best.gain).to_vec(), floors);
        assert_eq!(one.best_plans[LIMITED].plan.budget.is_some(), gain > 0.0);
    }
}

#[test]
fn the_front_has_at_most_two_changes_of_one_key() {
    let candidates = ["a", "a", "a", "b", "c", "d", "e"].map(|key| candidate(key, (0, 0))).to_vec();
    assert_eq!(Level::of_single_changes(candidates.clone()).front(), [0, 1, 3, 4, 5]);
    assert_eq!(Level::of_packages(candidates, 3).front(), [0, 1, 2]);
}

#[test]
fn every_reported_rule_set_gets_two_quiet_searches_and_the_leader_its_first_soonest() {
    // Searches and quiet ones of three candidates; the next single change, and the next package.
    for (searches, next) in [
        ([(3, 0), (0, 0), (0, 0)], [Some(0), Some(0)]),
        ([(1, 1), (1, 0), (0, 0)], [Some(2), Some(2)]),
        ([(4, 1), (1, 1), (2, 2)], [Some(1), Some(0)]),
        ([(2, 2), (2, 2), (3, 1)], [Some(2), None]),
        ([(2, 2), (2, 2), (3, 2)], [None, None]),
    ] {
        let all = ["a", "b", "c"].into_iter().zip(searches);
        let all: Vec<Candidate> = all.map(|(key, searches)| candidate(key, searches)).collect();
        let levels = [Level::of_single_changes(all.clone()), Level::of_packages(all, 3)];
        assert_eq!(levels.map(|level| level.next_to_search(&level.front())), next, "{searches:?}");
    }
}

#[test]
fn a_closed_level_keeps_its_first_candidates_and_those_that_were_searched() {
    let candidates = [0, 0, 0, 0, 1, 0].map(|n_searches| candidate("a", (n_searches, 0))).to_vec();
    let mut level = Level::of_packages(candidates, 1);
    assert!(level.close() && !level.close());
    assert_eq!(level.candidates.iter().map(|one| one.n_searches).collect::<Vec<_>>(), [0, 0, 0, 1]);
}
