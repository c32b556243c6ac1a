//! The engine reaches the count: a side that is recruited just after an election holds the board by
//! its latest day, and never before its soonest.

use crate::engine::random::Choices;
use crate::support::{edited, parse};
use folkmoot_analysis::stress::{DaysToControl, Takeover};
use folkmoot_base::units::{BodyId, PartyId};
use folkmoot_engine::control::step_seats::{members, on_first_day};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::Event;
use folkmoot_engine::scenario::Scenario;

const BOARD: BodyId = BodyId(1);

/// Returns an association whose members elect a board of five from among themselves.
fn association(number: u64) -> String {
    let c = &mut Choices::of("elected in a run", number);
    format!(
        r#"schema = 1
question = "Who holds the board?"
horizon = "800 days"
treasury.balance = 1e6
people.members = {{ archetype = "community_member", count = {}, seats = ["members", "board"] }}
bodies.members.kind = "stakeholder_group"
bodies.board.kind = "council"
bodies.board.elected = {{ by = "members", seats = 5, term = "360 days", ballot = "{}"{} }}
proposals.grants = {{ body = "members", kind = "grant", arrivals = "1 per month", size = 100 }}
decisions.grant.route = [{{ council = {{ body = "board", approvals = 3 }} }}]
"#,
        c.between(16, 30),
        c.pick(&["block", "ranked", "stv"]),
        c.pick(&["", ", staggered = 2", ", staggered = 3"]),
    )
}

/// When the first election after the start is held, and when the insiders have won three seats.
#[derive(Debug)]
struct Course {
    first_election: f64,
    control: f64,
}

/// Follows a run. As in the count, a seat that a recruit holds already is not the side's.
fn course_of(scenario: &Scenario) -> Option<Course> {
    let mut simulation = Simulation::new(scenario, 0).without_pivots();
    let mut winners = Vec::new();
    let mut first_election = None;

    let mut day = 0.0;
    while simulation.step() {
        for event in simulation.events() {
            if let Event::Elected(party, _) = *event
                && day > 0.0
            {
                first_election.get_or_insert(day);
                winners.push(party);
            }
        }

        let is_insider = simulation.world().parties().bought();
        let is_won = |party: &&PartyId| is_insider[party.idx()] && winners.contains(party);
        if members(simulation.world(), BOARD).iter().filter(is_won).count() >= 3 {
            return Some(Course { first_election: first_election?, control: day });
        }
        day += 1.0;
    }
    None
}

#[test]
fn the_counted_side_holds_the_seats_by_the_latest_day_and_not_before_the_soonest() {
    for text in (0..12).map(association) {
        let scenario = parse(&text);
        let n_people = on_first_day(&scenario, Takeover::of).unwrap().fewest_to_control.unwrap();
        let side: Vec<PartyId> = (0..n_people).map(PartyId).collect();
        let days = on_first_day(&scenario, |world| DaysToControl::of(world, &side)).unwrap();

        let recruit = format!("{{ body = 'members', seats = {}, at = '1 day' }}", n_people - 1);
        let plan = format!(
            "{{ kind = 'grant', insiders = {{ group = 'members', seats = 1 }}, loyal = true, \
             plan = [{{ recruit = {recruit} }}] }}"
        );
        let course = course_of(&edited(&text, &[("adversary", &plan)]));
        let case = format!("{course:?}, {days:?}\n{text}");
        let Course { first_election, control } = course.expect(&case);

        assert!(control <= days.latest, "{case}");
        assert!(control >= days.soonest, "{case}");

        // Under STV, honest ballots can give the side a seat of which it is not sure.
        assert!(control - first_election >= days.soonest || text.contains("stv"), "{case}");
    }
}
