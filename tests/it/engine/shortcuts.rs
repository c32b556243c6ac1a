//! Runs that lead the engine's shortcuts into their corners. With debug assertions, each shortcut
//! is compared with the plain computation, so a difference fails the run.

use crate::engine::random::Choices;
use crate::support::{edited, parse};
use folkmoot_base::units::{GroupId, Tick};
use folkmoot_engine::agents::{Reading, Response, Voter};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;

/// Returns an association that elects by block vote, and pays dues. In every second one, all
/// candidates tie.
fn association(number: u64) -> String {
    let c = &mut Choices::of("shortcuts", number);
    let spread = if number.is_multiple_of(2) { "0" } else { "0.3" };
    format!(
        r#"schema = 1
question = "Do the shortcuts change anything?"
horizon = "200 days"
treasury.balance = 1e6
bodies.members.kind = "stakeholder_group"
bodies.board = {{ kind = "council", elected = {{ by = "members", seats = {}, term = "90 days" }} }}
proposals.grants = {{ body = "members", kind = "grant", arrivals = "1 per week", size = 100 }}
decisions.grant.route = [{{ vote = {{ body = "board", period = "20 days" }} }}]

[people.many]
archetype = "community_member"
count = {}
seats = ["members", "board"]
ideal_spread = {spread}
joins = "2 per month"
dues = {{ amount = 10, every = "1 month", arrears = "1 per year", lapses_after = "40 days" }}

[people.few]
archetype = "community_member"
count = {}
seats = ["members", "board"]
ideal = [{}]
ideal_spread = {spread}
"#,
        c.between(1, 9),
        c.pick(&["9", "63", "64", "129", "230"]),
        c.between(3, 20),
        c.pick(&["0", "1"]),
    )
}

fn n_events(scenario: &Scenario, is_counted: fn(&Event) -> bool) -> usize {
    let mut simulation = Simulation::new(scenario, 0);
    let mut n_counted = 0;
    while simulation.step() {
        n_counted += simulation.events().iter().filter(|event| is_counted(event)).count();
    }
    n_counted
}

#[test]
fn block_votes_and_dues_agree_with_the_plain_computation() {
    let plan = "{ kind = 'grant', insiders = { group = 'few', seats = 3 }, loyal = true, \
                plan = [{ self_deal = { sum = 1_000, every = '30 days' } }] }";

    for text in (0..16).map(association) {
        for scenario in [parse(&text), edited(&text, &[("adversary", plan)])] {
            assert!(n_events(&scenario, |it| matches!(it, Event::Elected(..))) > 0, "{text}");
            assert!(n_events(&scenario, |it| matches!(it, Event::DuesPaid(..))) > 0, "{text}");
        }
    }
}

#[test]
fn a_deferred_count_of_delegated_votes_ends_each_vote_as_a_daily_one_does() {
    let text = include_str!("../../../scenarios/mechanisms/delegation.toml");
    let cases: [&[(&str, &str)]; 5] = [
        &[],
        &[("decisions.grants.route.vote.vote.early", "decided")],
        &[("decisions.grants.route.vote.vote.ballots", "replace")],
        &[("decisions.grants.route.vote.vote.confirm", "2 days")],
        &[("decisions.grants.route.vote.lapses_after", "4 days")],
    ];

    for edits in cases {
        let scenario = edited(text, edits);
        let [mut deferred, mut daily] = [0, 0].map(|number| Simulation::new(&scenario, number));
        while deferred.step() {
            daily.step_with(&mut Onlooker);
            assert_eq!(deferred.events(), daily.events(), "{edits:?}");
        }
    }
}

/// A voter for nobody, whose presence has delegated votes counted on every day.
struct Onlooker;

impl Voter for Onlooker {
    fn claims(&self, _: GroupId) -> bool {
        false
    }

    fn respond(&mut self, _: Tick, _: &[Reading], _: &mut [Response]) {}
}
