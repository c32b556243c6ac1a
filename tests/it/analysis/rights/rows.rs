//! What a side can stop is the sum over the rows of who decides what, weighted by the money requested.

use super::{Edits, FUND, OBJECTIONS, PARTNERSHIP, WINDOW, figures_of, screen, swept};
use folkmoot_analysis::power::SideRole::Funders;

/// The funders alone approve the large requests, which are half of the money.
const BOARD: &str = r#"
schema   = 1
question = "What can the funders stop?"
horizon  = "2 years"

people.funders = { archetype = "institutional_funder", count = 6, pledge = 10_000_000, seats = ["board"] }
people.staff   = { archetype = "core_team_member", count = 1, seats = ["office"] }
bodies.board   = { kind = "stakeholder_group", meets = { every = "60 days", attendance = "60%", quorum = "50%", slots = 6 } }
bodies.office  = { kind = "council" }

proposals.grants = { body = "office", kind = "grant", pays = "at_once", arrivals = "4 per month", size = { lognormal = { median = 10_000, sigma = 0.7 } } }
decisions.grant.route = [
    { name = "office", when = { cost_at_most = 16_000 }, executive = { body = "office" } },
    { name = "board", when = { cost_above = 16_000 }, vote = { body = "board" } },
]
"#;

const QUORUM: &str = "bodies.board.meets.quorum";
const MAJORITY: &str = "decisions.grant.route.board.vote.majority";
const MAJORITIES: [&str; 4] =
    ["half", "{ at_least = '2/3' }", "{ at_least = '4/5' }", "{ at_least = '100%' }"];

#[test]
fn a_veto_player_stops_its_whole_row_under_any_majority_or_quorum() {
    let never_quorate = [(QUORUM, "100%"), ("bodies.board.meets.attendance", "1%")];
    for edits in [&[][..], &[(MAJORITY, MAJORITIES[3])], &[(QUORUM, "100%")], &never_quorate] {
        let share = figures_of(Funders, BOARD, edits, 8).stop_share.unwrap();
        assert!((share - 0.5).abs() < 0.06, "{share} with {edits:?}");
    }
}

#[test]
#[ignore = "slow"]
fn no_edit_that_strengthens_a_right_lowers_the_figure() {
    let quorums = ["25%", "50%", "60%", "80%", "100%"];
    let windows = ["1 day", "2 days", "3 days", "7 days", "14 days"];
    let without_review: Edits = &[("decisions.operational.route.review", "none")];
    let ladders: [(&str, Edits, &str, &[&str]); 9] = [
        (BOARD, &[], QUORUM, &quorums),
        (BOARD, &[], MAJORITY, &MAJORITIES),
        (PARTNERSHIP, &[], WINDOW, &windows),
        (PARTNERSHIP, &[], OBJECTIONS, &["5", "4", "3", "2", "1"]),
        (
            PARTNERSHIP,
            &[],
            "decisions.operational.route.review.when.cost_above",
            &["20000", "10000", "5000"],
        ),
        (FUND, &[], WINDOW, &windows),
        (FUND, &[], OBJECTIONS, &["3", "2", "1"]),
        (FUND, without_review, QUORUM, &quorums),
        (FUND, without_review, "decisions.operational.route.board.vote.majority", &MAJORITIES),
    ];

    let mut n_edits = 0;
    for (text, common, path, values) in ladders {
        let share = |value: &&str| {
            swept("stop_share_funders", text, &[common, &[(path, value)]].concat()).unwrap()
        };
        let shares: Vec<f64> = values.iter().map(share).collect();
        assert!(shares.windows(2).all(|pair| pair[1] > pair[0] - 0.02), "{path}: {shares:?}");
        n_edits += shares.len() - 1;
    }
    assert_eq!(n_edits, 30);
}

#[test]
fn the_rows_add_up_to_the_figure_of_reports_and_sweeps() {
    let figures = figures_of(Funders, PARTNERSHIP, &[], 4);
    let sum: f64 = figures.rows.iter().map(|row| row.weight * row.stopped).sum();

    assert_eq!(figures.rows.len(), 2);
    assert!((sum - figures.stop_share.unwrap()).abs() < 1e-9);
    assert!((sum - swept("stop_share_funders", PARTNERSHIP, &[]).unwrap()).abs() < 1e-9);
}

#[test]
fn power_names_the_input_that_the_steps_of_a_side_use() {
    let window = (
        "decisions.grant.route",
        "[{ optimistic = { body = 'board', window = '7 days', objections = { seats = 2 } } }]",
    );
    for (edits, assumed) in [
        (&[][..], "attends 60 % of the meetings."),
        (&[window], "reads a small request in 4 days, and a large one sooner."),
        (&[window, ("vigilance.materiality", "1")], "reads a request in 4 days."),
        (&[window, ("people.funders.turnout", "30%")], "takes part 30 % of the time."),
    ] {
        let text = screen("power", BOARD, edits);
        assert!(text.contains(&format!("Assumed: each member {assumed}")), "{text}");
    }
}

#[test]
fn one_absentee_stops_a_row_that_needs_everybody_even_if_it_never_meets() {
    let lead =
        "{ archetype = 'institutional_funder', count = 1, pledge = 90_000_000, seats = ['board'] }";
    let stopped = |quorum| {
        let edits =
            [("people.lead", lead), (QUORUM, quorum), ("bodies.board.meets.attendance", "1%")];
        swept("stop_share_lead", BOARD, &edits).unwrap()
    };
    assert!(stopped("100%") > 0.4 && stopped("80%") < 0.05);
}
