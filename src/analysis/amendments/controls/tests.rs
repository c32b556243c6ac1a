use super::*;

const CLUB: &str = "schema = 1\nquestion = '?'\nhorizon = '2 years'
    people.donor = { archetype = 'hands_off_funder', count = 1, pledge = 500_000 }
    people.board = { archetype = 'strategic_partner', count = 3, seats = ['board'] }
    bodies.board.kind = 'council'
    cells.office = { members = 3, work = { arrivals = '1 per 10 days', size = 1_234 } }
    cells.garden = { members = 2, work = { arrivals = '1 per 30 days', size = 500 }, budget = { amount = 900, every = '30 days' } }
    decisions.operational.route = [{ name = 'board', vote = { body = 'board', period = '7 days' } }]";

/// Returns the edits of all drafts as `path=value`, having checked that each draft gives a valid
/// scenario.
fn drafted(edits: &[(&str, &str)]) -> Vec<String> {
    let edits: Vec<_> =
        edits.iter().map(|(path, value)| ((*path).to_owned(), (*value).to_owned())).collect();
    let (scenario, _) = Scenario::parse_with("club", CLUB, &edits).unwrap();
    let drafts = draft(
        &scenario,
        &InsidersFile { group: "office".to_owned(), seats: 1, ..InsidersFile::default() },
    );
    for draft in &drafts {
        assert!(draft.apply_to_scenario(&scenario).is_some(), "{draft:?}");
    }
    drafts
        .into_iter()
        .flat_map(|draft| draft.edits)
        .map(|(path, value)| format!("{path}={value}"))
        .collect()
}

#[test]
fn a_control_is_drafted_only_where_it_makes_sense() {
    let silent = (
        "decisions.operational.route",
        "[{ optimistic = { body = 'board', window = '7 days', objections.seats = 1 } }]",
    );
    let accusing = ("sanctions", "{ on = ['accusation'], suspend = '30 days' }");

    let cases: [(&[(&str, &str)], &str, bool); 12] = [
        (&[], "decisions.operational.limit.request=1300", true),
        (&[("decisions.operational.limit.request", "1_250")], "limit.request", false),
        (&[], "cells.garden.limit.amount", true),
        (&[], "cells.garden.wallet={ amount = 900,", true),
        (&[], "treasury.reserve=250000", true),
        (&[("treasury.reserve", "300_000")], "treasury.reserve", false),
        (&[], "audit=", false),
        (&[("decisions.operational.bars_thieves", "true")], "audit=", true),
        (&[], "sanctions.dismiss={ proposed = { body = \"board\"", true),
        (&[], "at_once", false),
        (&[silent], "at_once", true),
        (&[silent, accusing], "at_once", false),
    ];

    for (edits, wanted, is_drafted) in cases {
        assert_eq!(
            drafted(edits).iter().any(|edit| edit.contains(wanted)),
            is_drafted,
            "{wanted} with {edits:?}"
        );
    }
}

#[test]
fn a_limit_is_rounded_up_to_two_digits() {
    assert_eq!(
        [0.05, 1_200.0, 1_200.01, 9_950.0].map(|major| rounded_up(major).0),
        [5, 120_000, 130_000, 1_000_000]
    );
}
