//! A program can tell whom and which requests a line is about without reading its label.

use super::{Edits, measure};
use crate::support::edited;
use folkmoot_model::story::authority::AuthorityTable;
use serde_json::json;

const TRUST: &str = r#"schema = 1
question = "Whose power moves?"
horizon = "180 days"
names = { board = "trustees", patron = "Old Foundation" }
people.staff = { archetype = "core_team_member", count = 5, seats = ["board"] }
people.patron = { archetype = "institutional_funder", count = 1, pledge = 60_000, seats = ["payers"] }
people.donors = { archetype = "institutional_funder", count = 3, pledge = 10_000, seats = ["payers"] }
bodies.board.kind = "council"
bodies.payers.kind = "stakeholder_group"
proposals.work = { body = "board", kind = "work", pays = "at_once", arrivals = "3 per month", size = 3_000 }
decisions.work.route = [
    { name = "board", vote = { body = "board", period = "7 days" } },
    { name = "review", optimistic = { body = "payers", window = "14 days", objections.seats = 1 } },
]
"#;

#[test]
fn a_line_names_its_side_body_or_group_by_a_key() {
    let objections = &[("decisions.work.route.review.optimistic.objections.seats", "3")];
    let seat = &[("people.patron.seats", "['payers', 'board']"), ("people.donors.seats", "[]")];
    let quorum = &[("decisions.work.route.board.vote.quorum", "{ for = '80%' }")];
    let turnout = &[("decisions.work.route.board.vote.quorum", "{ participation = '80%' }")];
    let cases: [(Edits, _); 7] = [
        (objections, json!(["stop_share", "side", "lead"])),
        (objections, json!(["leave_share", "side", "funders"])),
        (objections, json!(["body_voting_power", "body", "payers"])),
        (objections, json!(["fewest_to_stop", "deciders", null])),
        (seat, json!(["group_voting_power", "group", "donors"])),
        (turnout, json!(["fewest_absentees", "body", "board"])),
        (quorum, json!(["unopposed_share", "body", "board"])),
    ];

    for (edits, expected) in cases {
        let lines = measure(TRUST, &[&[], edits], 2).lines.into_iter().map(|line| json!(line));
        let keys: Vec<_> = lines.map(|it| json!([it["measure"], it["about"], it["of"]])).collect();
        assert!(keys.contains(&expected), "no {expected} in {}", json!(keys));
    }
}

#[test]
fn a_row_gives_its_band_of_cost_in_numbers() {
    let scenario = edited(TRUST, &[("decisions.work.route.review.when", "{ cost_above = 250 }")]);
    let rows = json!(AuthorityTable::of(&[&scenario]).rows);

    let bounds = [0, 1].map(|at| ["cost_above", "cost_at_most"].map(|key| rows[at][key].as_f64()));
    assert_eq!(bounds, [[None, Some(250.0)], [Some(250.0), None]]);
}
