//! The grids show the figure that an amendment is for, and agree with `explain`.

use crate::support::{Place, form};
use serde_json::Value;

const BOARD: &str = r#"schema = 1
question = "Should the board's rules change?"
currency = "€"
horizon = "1 year"
treasury.balance = 200_000
people.treasurer = { archetype = "core_team_member", count = 1, seats = ["treasurer", "board"] }
people.directors = { archetype = "community_representative", count = 4, seats = ["board"] }
bodies.treasurer.kind = "council"
bodies.board = { kind = "council", meets = { every = "1 month", quorum = { members = 3 }, attendance = "80%" } }
proposals.spending = { body = "board", kind = "spending", pays = "at_once", arrivals = "2 per month", size = { lognormal = { median = 600, sigma = 1 } } }
decisions.spending.route = [{ name = "board", vote = { body = "board" } }]
"#;

const MEMBERS: &str = r#"schema = 1
question = "Should the members vote differently?"
currency = "€"
horizon = "2 years"
treasury.balance = 200_000
people.members = { archetype = "community_representative", count = 16, seats = ["members"] }
bodies.members.kind = "council"
proposals.spending = { body = "members", kind = "spending", pays = "at_once", arrivals = "2 per month", size = 2_000 }
decisions.spending.route = [{ name = "first", vote = { body = "members", period = "2 days", quorum = { participation = "50%" } } }]
"#;

const TEAMS: &str = r#"schema = 1
question = "Should the larger team have a limit?"
currency = "€"
horizon = "2 years"
treasury.balance = 80_000
cells.large = { members = 4, work = { arrivals = "3 per month", size = 5_000 } }
cells.small = { members = 4, work = { arrivals = "1 per month", size = 2_000 } }
decisions.operational.route = []
"#;

const ROUTE: &str = "decisions.spending.route";

/// Returns what `explain` prints for some rules and their amendment, on one line.
fn explained(rules: &str, amended: &str) -> String {
    let place = Place::new();
    place.write("now.toml", rules);
    place.write("then.toml", amended);
    let screen = place.printed(&["explain", "now.toml", "then.toml"]);
    screen.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn with_route(rules: &str, steps: &str) -> String {
    let (start, _) = rules.split_once(ROUTE).expect("the route comes last");
    format!("{start}{ROUTE} = [{steps}]\n")
}

fn compared(rules: &str, edit: &str) -> Value {
    let place = Place::new();
    place.write("now.toml", rules);
    let with = format!("New:{edit}");
    place.json(&["compare", "now.toml", "--with", &with, "--replicates", "20", "--no-verdicts"])
}

fn values_of(report: &Value, id: &str) -> Vec<Vec<f64>> {
    form::lines(report).into_iter().filter(|line| line["id"] == id).map(form::values).collect()
}

#[test]
fn a_recused_proposer_is_not_counted() {
    let recused = with_route(BOARD, "{ name = 'board', vote.body = 'board', recuse = 'proposer' }");
    let screen = explained(BOARD, &recused);

    assert!(screen.contains("if all vote 3 of 5 3 of 4"), "{screen}");
    assert!(screen.contains("Votes against that block it 3 2"), "{screen}");
}

#[test]
fn a_warning_of_splitting_has_the_proposed_limit() {
    let tiers = |limit: u32| {
        let steps = format!(
            "{{ name = 'treasurer', when.cost_at_most = {limit}, executive.body = 'treasurer' }}, \
             {{ name = 'board', when.cost_above = {limit}, vote.body = 'board' }}"
        );
        with_route(BOARD, &steps)
    };
    let screen = explained(&tiers(250), &tiers(750));

    let warning = "Proposed: the treasurer could split a larger sum into requests of €750";
    assert!(screen.contains(warning), "{screen}");
}

#[test]
fn a_step_in_which_all_must_sign_keeps_its_column_beside_another_count() {
    let signed_by = |n: u32| {
        with_route(
            BOARD,
            &format!(
                "{{ name = 'board', council = {{ body = 'board', approvals = {n} }}, at = 'meeting' }}"
            ),
        )
    };
    let screen = explained(&signed_by(5), &signed_by(3));

    assert!(screen.contains("Votes against that block it 1 3"), "{screen}");
}

#[test]
fn a_window_of_no_days_is_no_veto() {
    let holders = "people.holders = { archetype = 'strategic_partner', count = 3, pledge = 50_000, seats = ['holders'] }\n\
                   bodies.holders.kind = 'stakeholder_group'\ndecisions.spending.route";
    let window = |days: u32| {
        let veto = format!(
            "{{ name = 'veto', optimistic = {{ body = 'holders', window = '{days} days', objections.seats = 1 }} }}"
        );
        with_route(BOARD, &format!("{{ name = 'board', vote.body = 'board' }}, {veto}"))
            .replace(ROUTE, holders)
    };
    let screen = explained(&window(7), &window(0));

    assert!(screen.contains("Holders 100 % – can block cannot block"), "{screen}");
}

#[test]
fn a_second_vote_has_its_own_heading_and_its_own_share_of_lapses() {
    let steps = "{ name = 'first', vote = { body = 'members', period = '2 days', quorum.participation = '50%' }, on_lapse.escalate = 'second' }, \
                 { name = 'second', only = 'escalated', vote = { body = 'members', period = '7 days' } }";
    let screen = explained(MEMBERS, &with_route(MEMBERS, steps));
    assert!(screen.contains("Members: second vote"), "{screen}");

    let report = compared(MEMBERS, &format!("{ROUTE}=[{steps}]"));
    let first = &values_of(&report, "missed_quorum_in_writing")[0];
    let lapsed = &values_of(&report, "lapsed_after_second_vote")[0];
    assert!(first[0] > 0.3 && (first[1] - first[0]).abs() < 0.1, "{first:?}");
    assert!((lapsed[0] - first[0]).abs() < 0.05 && lapsed[1] < 0.1, "{lapsed:?}");
}

#[test]
fn a_longer_vote_shows_its_turnout() {
    let longer = compared(MEMBERS, &format!("{ROUTE}.first.vote.period='7 days'"));
    let turnout = &values_of(&longer, "turnout")[0];
    assert!(turnout[1] > turnout[0] + 0.1, "{turnout:?}");

    let other = compared(MEMBERS, &format!("{ROUTE}.first.vote.quorum.participation='25%'"));
    assert!(values_of(&other, "turnout").is_empty());
}

#[test]
fn a_limit_on_one_team_shows_what_the_other_gains() {
    let report = compared(TEAMS, "cells.large.limit={ amount = 15_000, per = 'year' }");
    let [large, small] = &values_of(&report, "unpaid_of_team")[..] else { panic!("two teams") };

    assert!(large[1] > large[0] && small[1] < small[0] - 0.1, "{large:?} {small:?}");
}

#[test]
fn check_warns_of_a_board_in_which_one_member_holds_two_seats() {
    let offices = "bodies.officers = { kind = 'council', among = ['members'], elected = { by = 'members', seats = 9, term = '1 year' } }\n\
                   bodies.directors = { kind = 'council', among = ['members'], elected = { by = 'members', seats = 9, term = '1 year' } }\n\
                   bodies.board = { kind = 'council', among = ['officers', 'directors'] }\n";
    let rules = with_route(MEMBERS, "{ vote = { body = 'board', period = '7 days' } }")
        .replace(r#"["members"]"#, "['members', 'officers', 'directors', 'board']");
    let place = Place::new();
    place.write("club.toml", rules + offices);
    let output = place.folkmoot(&["check", "club.toml"]);

    let said = crate::support::stdout(&output) + &crate::support::stderr(&output);
    assert!(said.contains("instead of 18") && said.contains("incompatible"), "{said}");
}
