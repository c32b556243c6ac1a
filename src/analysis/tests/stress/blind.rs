//! On the shipped scenarios the search is no worse than random plans with ten times its runs.

use crate::{Duel, asked, best_of, brief, duel, lab, plan, random};
use folkmoot_analysis::stress::{Episode, Goal, SearchOptions, find_attacks, under_attack};
use folkmoot_base::math;
use folkmoot_base::random::Stream;
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::{AdversaryFile as Plan, Scenario};
use folkmoot_scenario_file::attack::MOVES;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Runs of the search, as in `.ci/soak blind`.
const RUNS: u64 = 800;

#[test]
#[ignore = "slow"]
fn blind_search_with_ten_times_the_runs_does_no_better() {
    let runs: Option<u64> = asked("FOLKMOOT_BLIND")
        .map(|runs| runs.parse().expect("`FOLKMOOT_BLIND` is a number of runs"));
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    let mut paths: Vec<PathBuf> =
        folder.read_dir().unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.retain(|path| {
        path.to_string_lossy().ends_with(if runs.is_some() {
            ".toml"
        } else {
            "attacker_alone.toml"
        })
    });
    paths.sort();
    paths.retain(|path| !holds_its_own(&Scenario::load(path).unwrap(), runs.unwrap_or(RUNS)));
    assert!(paths.is_empty(), "blind search does better on {paths:?}");
}

/// A run with the goal of control simulates every day, so it is the reference for runs that end
/// early.
#[test]
#[ignore = "gate"]
fn a_run_that_ends_with_its_plot_says_what_the_whole_run_does() {
    for name in
        ["partnership", "open_network", "parts/instalments", "parts/borrowed_votes", "parts/ring"]
    {
        let scenario = &Scenario::load(format!("../../scenarios/{name}.toml")).unwrap();
        let blank = Plan::of(&scenario.resolved);
        let random = &mut random(0);
        let budgets = [None, Some(Money(10_000_000)), None, Some(Money(500_000))]
            .into_iter()
            .cycle()
            .take(200);
        let mut plans: Vec<Plan> = budgets
            .map(|budget| Plan { budget, ..random_plan(scenario, &blank, random) })
            .collect();

        let body = &scenario.bodies[0].name;
        let late = format!(
            "{{ quit.taken = '10%' }}, {{ obstruct = {{ from = '40 days', while_left = 20_000 }} }}, \
             {{ recruit = {{ body = '{body}', seats = 1, at = '50 days', if_left = 20_000 }} }}, {{ quit.below = 500 }}"
        );
        for (own, late) in
            plans.iter_mut().skip(100).zip(plan("", 1, "", &late).plan.windows(2).cycle())
        {
            own.plan.extend_from_slice(late);
        }

        let [short, whole] = [Goal::Money, Goal::Control].map(|goal| {
            lab(scenario)
                .run(scenario, goal, &plans.iter().map(Some).collect::<Vec<_>>(), 0..1)
                .unwrap()
        });
        assert!(whole.concat().len() > 20, "{name}");
        for ((plan, short), whole) in plans.iter().zip(short).zip(whole) {
            let whole: Vec<Episode> = whole
                .into_iter()
                .map(|run| Episode { good: [0; 2], turned: [0; 2], ..run })
                .collect();
            assert_eq!(short, whole, "{name}: {}", plan.inline());
        }
    }
}

fn holds_its_own(scenario: &Scenario, runs: u64) -> bool {
    let own_lab = &mut lab(scenario);
    let blind_lab = &mut lab(scenario);
    let answer = find_attacks(
        own_lab,
        scenario,
        &SearchOptions { runs, replicates: 20, ..SearchOptions::usual(scenario) },
        &|_| (),
    )
    .expect("every run ends");

    // Seven tenths of the runs go to new plans, the rest to telling the best of them apart; what is
    // refused is not counted.
    let n = own_lab.n_runs() as usize;
    let random = &mut random(scenario.seed);
    let blank = Plan { budget: None, ..Plan::of(&scenario.resolved) };
    let plans = std::iter::repeat_with(|| random_plan(scenario, &blank, random));
    let plans =
        plans.filter(|plan| under_attack(scenario, Some(plan)).is_some()).take(7 * n / 2).collect();
    let best = best_of(blind_lab, scenario, plans, [(2, n / 4), (8, n / 50), (50, 1)]);
    let duel @ Duel { own, rival, lead, .. } = duel(scenario, &answer, &best, 200);
    println!(
        "{}: search {:.3} in {n} runs, blind {:.3} in {}",
        scenario.name,
        own.mean,
        rival.mean,
        blind_lab.n_runs()
    );
    println!("    {}\n    {}", duel.found_in_brief(), brief(&best));
    lead.high >= -crate::SLACK
}

/// Returns a plan with random insiders and kind of decision, a theft, and up to three other moves.
fn random_plan(scenario: &Scenario, blank: &Plan, random: &mut Stream) -> Plan {
    let group = any(&scenario.groups, random);
    let kind = any(&scenario.kinds, random);
    let mut keys: Vec<&str> = (0..random.below(4)).map(|_| *any(MOVES, random)).collect();
    keys.push(*any(&["self_deal", "below_limit", "split"], random));
    let mut moves = String::new();
    for key in keys {
        let body = &any(&scenario.bodies, random).name;
        let stage = &any(&kind.route, random).name;
        moves += &format!("{{ {key} = {{ {} }} }},", random_table(key, body, stage, random));
    }
    let Plan { insiders, kind, plan, .. } =
        plan(&group.name, 1 + random.below(group.count.min(8) as usize), &kind.name, &moves);
    Plan { insiders, kind, plan, ..blank.clone() }
}

fn random_table(key: &str, body: &str, stage: &str, random: &mut Stream) -> String {
    let [days, count, sum] =
        [120.0, 11.0, 1_000.0].map(|most| math::exp(math::ln(most) * random.uniform()) as u64);
    let share = 1 + random.below(100);
    let kept = (10 + random.below(120)).min(100);
    let either = random.below(2) == 0;
    let theft = format!("diverted = '{kept}%', every = '{days} days'");
    let members = format!(
        "body = '{body}', seats = {count}, pick = '{}'",
        any(&["cheapest", "richest", "first"], random)
    );

    match key {
        "self_deal" if either => format!("share_of_pool = '{share}%', {theft}"),
        "self_deal" => format!("sum = {sum}_000, {theft}"),
        "below_limit" => format!("avoids = '{stage}', requests = {count}, {theft}"),
        "split" => format!("asks = '{share}%', parts = {count}, {theft}"),
        "flood" => {
            format!("arrivals = '{count} per 3 days', size = {sum}00, lasts = '{days} days'")
        }
        "obstruct" => String::new(),
        "ambush" => format!("away = {}", random.below(3)),
        "recruit" => members,
        "bribe" => format!("{members}, each = {sum}00, on_success = {either}"),
        "buy_weight" if either => format!("tokens = {sum}_000"),
        "buy_weight" => format!("tokens = {sum}_000, sells_after = '{days} days'"),
        "borrow_weight" => format!("tokens = {sum}_000, lasts = '{days} days'"),
        "lie_low" => format!(
            "after = '{}', lasts = '{days} days'",
            if either { "rejection" } else { "discovery" }
        ),
        "back_off" => format!("to = '{share}%'"),
        "pace" => format!("open = {count}"),
        "quit" if either => format!("below = {sum}00"),
        "quit" => format!("requests = {days}"),
        _ => as_shipped(key, body),
    }
}

/// Returns the keys of a move as a scenario in `scenarios/parts` writes them, with its body
/// replaced by `body`.
fn as_shipped(key: &str, body: &str) -> String {
    let find = |path: PathBuf| {
        let scenario: toml::Table = std::fs::read_to_string(path).ok()?.parse().ok()?;
        scenario
            .get("adversary")?
            .get("plan")?
            .as_array()?
            .iter()
            .find_map(|step| step.get(key)?.as_table().cloned())
    };
    let files = Path::new("../../scenarios/parts").read_dir().expect("there are scenarios");
    let paths: BTreeSet<PathBuf> = files.flatten().map(|entry| entry.path()).collect();
    let table = paths
        .into_iter()
        .find_map(find)
        .unwrap_or_else(|| panic!("no scenario in `scenarios/parts` shows `{key}`"));
    let entry = |(key, value): (String, toml::Value)| {
        format!("{key} = {}", if key == "body" { body.into() } else { value })
    };
    table.into_iter().map(entry).collect::<Vec<String>>().join(", ")
}

fn any<'a, T>(all: &'a [T], random: &mut Stream) -> &'a T {
    &all[random.below(all.len())]
}
