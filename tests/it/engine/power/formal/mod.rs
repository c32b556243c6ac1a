//! Formal power depends only on which coalitions can get a request paid.

mod cases;
mod enumeration;
mod large_bodies;
mod scope;
mod wordings;

use crate::support::parse;
use folkmoot_analysis::compare::measure_power;
use folkmoot_engine::metrics::{GroupBalance, PowerBalance};
use std::sync::atomic::AtomicBool;

/// A group: its name, its number of members, the letters of its bodies, and further keys.
type People<'p> = (&'p str, u32, &'p str, &'p str);

/// Returns a scenario in which the members of body `a` ask for money under the kind `spending`.
/// `rest` is TOML with dotted keys.
fn text(people: &[People], route: &[&str], rest: &str) -> String {
    let mut text = format!(
        "schema = 1\nquestion = 'Who?'\nhorizon = '7 days'\nexit = {{ takes = 'nothing', lock_up = '1 year' }}\n\
         treasury.income = {{ amount = 1_000_000, every = '1 year' }}\n{rest}\n\
         proposals.requests = {{ body = 'a', kind = 'spending', arrivals = '1 per week', size = 1000, pays = 'at_once' }}\n"
    );
    for (name, count, bodies, keys) in people {
        let seats: Vec<char> = bodies.chars().collect();
        text += &format!(
            "people.{name} = {{ archetype = 'domain_expert', count = {count}, seats = {seats:?}, {keys} }}\n"
        );
    }
    for body in
        ('a'..='z').filter(|body| people.iter().any(|(_, _, bodies, _)| bodies.contains(*body)))
    {
        text += &format!("bodies.{body}.kind = 'council'\n");
    }
    let stages =
        route.iter().enumerate().map(|(at, stage)| format!("{{ name = 's{at}', {stage} }}"));
    (text + &format!("decisions.spending.route = [{}]\n", stages.collect::<Vec<_>>().join(", ")))
        .replace(",  }", " }")
}

fn balance(text: &str) -> PowerBalance {
    measure_power(&parse(text), 1, 1, &AtomicBool::new(false)).expect("it runs").0
}

/// By group: formal power, indirect power and veto share; then the top member's share. Empty if
/// nothing can pass.
fn figures(balance: &PowerBalance) -> Vec<f64> {
    let columns: [fn(&GroupBalance) -> Option<f64>; 3] =
        [|it| it.formal_power, |it| it.indirect_power, |it| it.veto_share];
    columns
        .into_iter()
        .flat_map(|column| balance.groups.iter().map(column))
        .chain([balance.top_member])
        .flatten()
        .collect()
}

#[track_caller]
fn assert_near(found: &[f64], expected: &[f64], context: &str) {
    let is_near = found.len() == expected.len()
        && found.iter().zip(expected).all(|(one, other)| (one - other).abs() < 1e-8);
    assert!(is_near, "found    {found:?}\nexpected {expected:?}\n{context}");
}
