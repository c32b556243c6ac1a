//! The bound of a ring against what it takes, in generated rule sets.

use super::find;
use crate::support::parse;
use folkmoot_analysis::stress::TheftLine;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const N_RULE_SETS: u64 = 24;

/// Nobody watches or leaves, and all the money is in the bank.
const PEOPLE: &str = r#"schema = 1
question = "What can a ring take?"
horizon = "1 year"
treasury.balance = 10_000_000
people.chair = { archetype = "core_team_member", count = 1, seats = ["chair", "board"] }
people.clerk = { archetype = "core_team_member", count = 1, seats = ["clerk"] }
people.trustees = { archetype = "core_team_member", count = 4, seats = ["board"] }
people.members = { archetype = "core_team_member", count = 30, seats = ["assembly"] }
bodies.assembly.kind = "council"
"#;

/// Returns the keys of a total that at most two requests in each period use up.
fn total(random: &mut ChaCha8Rng) -> String {
    let amount = 1_000 * random.random_range(2..40);
    let key = ["amount", "amount", "per_member"].choose(random).expect("a key");
    let periods = ["within = '100 days'", "every = '130 days'", "per = 'quarter'", "per = 'year'"];
    format!("{key} = {amount}, {}", periods.choose(random).expect("a period"))
}

fn rule_set(seed: u64, has_honest_requests: bool) -> String {
    let random = &mut ChaCha8Rng::seed_from_u64(seed);
    let deciders = [
        ("chair", "executive.body = 'chair'"),
        ("clerk", "executive.body = 'clerk'"),
        ("board", "council = { body = 'board', approvals = 2 }"),
    ];

    let mut text = PEOPLE.to_owned();
    let mut used = Vec::new();
    for kind in 0..random.random_range(1..=3) {
        let (body, stage) = deciders.choose(random).expect("a body");
        let (asker, _) = deciders.choose(random).expect("a body");
        let limit = total(random);
        let arrivals = if has_honest_requests { "1 per month" } else { "1 per 1000000 days" };
        used.push(body);

        text += &format!(
            "proposals.k{kind} = {{ body = '{asker}', kind = 'k{kind}', pays = 'at_once', arrivals = '{arrivals}', size = 500 }}
            decisions.k{kind}.brought_by = ['{asker}']
            decisions.k{kind}.limit = {{ {limit} }}
            decisions.k{kind}.route = [{{ {stage} }}, {{ name = 'above', only = 'escalated', council = {{ body = 'assembly', approvals = 30 }} }}]\n"
        );
    }

    for (body, _) in &deciders {
        text += &format!("bodies.{body}.kind = 'council'\n");
        if used.contains(&body) && random.random_bool(0.5) {
            let beyond = if random.random_bool(0.5) { ", beyond = 'above'" } else { "" };
            text += &format!("bodies.{body}.limit = {{ {}{beyond} }}\n", total(random));
        }
    }
    text
}

/// Returns the simulated lines that have a bound.
fn bounded_lines(text: &str) -> Vec<TheftLine> {
    let mut lines = find(&parse(text)).lines;
    lines.retain(|line| line.bound.is_some() && line.attack.is_some());
    assert!(!lines.is_empty(), "{text}");
    lines
}

#[test]
#[ignore = "slow"]
fn no_ring_takes_more_than_its_bound() {
    for seed in 0..N_RULE_SETS {
        let text = rule_set(seed, seed % 2 == 0);
        for line in bounded_lines(&text) {
            let most = line.attack.unwrap().taken_by_run.into_iter().reduce(f64::max);
            assert!(most <= line.bound, "{}: {most:?} of {:?} in\n{text}", line.people, line.bound);
        }
    }
}

#[test]
#[ignore = "slow"]
fn an_unwatched_ring_takes_four_fifths_of_its_bound() {
    let mut misses = Vec::new();
    for seed in 0..N_RULE_SETS {
        let text = rule_set(seed, false);
        let lines = bounded_lines(&text);

        for line in &lines {
            // The line of one row has the bound of all the rows that its ring controls.
            let same =
                lines.iter().filter(|it| it.n_members <= line.n_members && it.bound >= line.bound);
            let taken = same.map(TheftLine::taken).fold(0.0, f64::max);
            if Some(taken / 0.8) < line.bound {
                misses.push(format!("{}: {taken} of {:?} in\n{text}", line.people, line.bound));
            }
        }
    }
    assert!(misses.is_empty(), "{}", misses.join("\n"));
}
