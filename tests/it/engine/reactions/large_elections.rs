//! A large membership elects from a bounded field, so the work grows as the members do.

use super::Edit;
use crate::support::edited;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;

const COOPERATIVE: &str = r#"
schema   = 1
question = "Who stands?"
horizon  = "30 days"

treasury.balance = 10_000
people.members = { archetype = "community_member", count = 2_000, seats = ["members", "board"] }
bodies.members = { kind = "stakeholder_group" }
bodies.board = { kind = "council", elected = { by = "members", seats = 5, term = "1 year", ballot = "block" } }
proposals.purchases = { body = "board", kind = "purchase", pays = "at_once", arrivals = "1 per month", size = 300 }
decisions.purchase.route = [{ vote = { body = "board", period = "3 days" } }]
"#;

/// Returns the candidates of the first election, and the insiders who win it.
fn first_election(edits: &[Edit]) -> (u32, usize) {
    let scenario = edited(COOPERATIVE, edits);
    let mut simulation = Simulation::new(&scenario, 0);
    simulation.step();

    let mut n_candidates = 0;
    let mut n_insiders = 0;
    for event in simulation.events() {
        match *event {
            Event::ElectionHeld(_, _, n, _) => n_candidates = n,
            Event::Elected(party, _) => {
                n_insiders += usize::from(simulation.world().parties().bought()[party.idx()])
            }
            _ => {}
        }
    }
    (n_candidates, n_insiders)
}

#[test]
fn all_stand_up_to_200_members_and_100_above() {
    for (n_members, expected) in [("200", 200), ("201", 100), ("5000", 100)] {
        assert_eq!(first_election(&[("people.members.count", n_members)]).0, expected);
    }
}

#[test]
fn a_few_insiders_among_thousands_still_stand() {
    let adversary = r#"{ insiders = { group = "members", seats = 6 }, kind = "purchase", plan = [{ self_deal = { share_of_pool = "5%", every = "30 days" } }] }"#;
    let edits = [("adversary", adversary), ("people.members.turnout", "0")];
    assert_eq!(first_election(&edits).1, 5);
}
