//! The two tables have no defaults of their own.

use super::tables::{WORKSHOP, text_of};
use crate::engine::accountability::Run;
use crate::engine::random::Choices;
use crate::support::{Place, edited};

#[test]
fn the_tables_leave_signing_ballots_and_payments_to_the_model() {
    let text = text_of(WORKSHOP).expect("the tables are valid");
    for key in ["any_day", "ballot =", "pays =", "by_election"] {
        assert!(!text.contains(key), "{key} in {text}");
    }
}

#[test]
fn an_empty_cell_leaves_the_attendance_to_the_model() {
    let mut page = super::tables::Page::pasted(WORKSHOP);
    page.set("bodies.board", "take_part", "50 %").expect("it is a share");
    page.set("bodies.board", "take_part", "").expect("the cell may be empty");

    let text = &page.session.texts[0];
    let unstated = edited(text, &[("bodies.board.meets.attendance", "none")]);
    assert_eq!(edited(text, &[]).resolved, unstated.resolved);
}

#[test]
fn signing_at_a_meeting_is_called_so() {
    let place = Place::new().with_plots("none");
    place.write("rules.toml", text_of(WORKSHOP).expect("the tables are valid"));
    let route = "decisions.contract.route=[{ council = { body = 'board', approvals = 2 } }]";
    let amendment = "Slow:decisions.contract.route.0.at=meeting";

    let line = ["compare", "rules.toml", "--set", route, "--with", amendment, "--quick"];
    let screen = place.printed(&[&line[..], &["--replicates", "2"]].concat());
    assert!(screen.contains("at a meeting"), "{screen}");
}

/// Returns generated tables of a club, and the shortest file that states the same cells.
fn club(number: u64) -> [String; 2] {
    let c = &mut Choices::of("tables of a club", number);
    let n_members = c.between(20, 90);
    let n_seats = c.between(3, 7);
    let years = c.between(1, 3);
    let n_requests = c.between(6, 40);
    let cost = c.between(100, 90_000);
    let balance = 100 * cost;
    let (manner, meets, word, rule) = *c
        .one(&[
            ("every 2 months", ", meets.every = '2 months'", "majority", "vote.body = 'board'"),
            ("ballot of 7 days", "", "majority", "vote = { body = 'board', period = '7 days' }"),
            ("any day", "", "2 sign", "council = { body = 'board', approvals = 2 }"),
        ])
        .expect("there are three");

    let tables = format!(
        "in the bank\t{balance}\n
name\tpeople\tchosen from\telected by\tterm\tdecides
Members\t{n_members}\t\t\t\tno vote
Board\t{n_seats}\tMembers\tMembers\t{years} years\t{manner}
Treasurer\t1\tBoard\tBoard\t2 years\tany day\n
decision\tasked by\ta year\ttypically\tBoard\tTreasurer
Expense\tMembers\t{n_requests}\t{cost}\t{word}\t1 signs\n"
    );
    let file = format!(
        "schema = 1\nquestion = '?'\nhorizon = '3 years'\nseed = 7\ntreasury.balance = {balance}
people.members = {{ archetype = 'community_representative', count = {n_members}, seats = ['members', 'board', 'treasurer'] }}
bodies.board = {{ kind = 'council', elected = {{ by = 'members', seats = {n_seats}, term = '{years} years' }}{meets} }}
bodies.treasurer = {{ kind = 'council', among = ['board'], elected = {{ by = 'board', seats = 1, term = '2 years' }} }}
bodies.members.kind = 'council'
proposals.expense = {{ body = 'members', kind = 'expense', arrivals = '{n_requests} per year', size.lognormal = {{ median = {cost}, sigma = 0.7 }} }}
decisions.expense.route = [{{ {rule} }}, {{ council = {{ body = 'treasurer', approvals = 1 }} }}]"
    );
    [tables, file]
}

#[test]
fn a_scenario_from_the_tables_runs_like_the_shortest_file_with_the_same_cells() {
    for number in 0..9 {
        let [tables, file] = club(number);
        let written = text_of(&tables).expect("the tables are valid");
        let [written_rules, shortest] = [&written, &file].map(|text| edited(text, &[]));
        let [one, other] = [&written_rules, &shortest].map(|rules| Run::of(rules, 0).events);
        assert!(one.len() > 50 && one == other, "club {number}:\n{written}\n{file}");
    }
}
