//! Voting power is about spending, and the output says who holds the rest.

use super::{parse, text};
use crate::support::{Place, code, form, stderr, stdout};
use folkmoot_explain::power_scope::power_notes;

const MOTIONS: &str = "proposals.motions = { body = 'b', kind = 'policy', pays = 'nothing', arrivals = '1 per day', size = 1 }\n\
    decisions.policy.route = [{ name = 'vote', vote = { body = 'b', period = '1 day' } }]\n\
    names = { a = 'office', b = 'assembly' }\n";

fn club(rest: &str, route: &str) -> String {
    text(&[("treasurer", 1, "ab", ""), ("members", 8, "b", "")], &[route], rest)
}

fn amendment(stage: &str) -> String {
    format!(
        "decisions.charter.route = [{{ name = 'only', {stage} }}]\n\
         changes.reform = {{ proposed = {{ body = 'b', kind = 'charter' }}, at = '1 day', set = {{ 'exit.lock_up' = '2 years' }} }}\n"
    )
}

#[test]
fn an_assembly_with_a_treasurer_does_not_read_as_ruled_by_it() {
    let place = Place::new().with_plots("none");
    let rest = MOTIONS.to_owned() + &amendment("vote = { body = 'b', period = '1 day' }");
    place.write("club.toml", club(&rest, "executive = { body = 'a' }"));
    for args in [
        &["run", "club.toml", "--replicates", "2", "--all"][..],
        &["power", "club.toml", "--replicates", "2"],
    ] {
        let done = place.folkmoot(args);
        assert_eq!(code(&done), 0, "{}", stderr(&done));
        let said = stdout(&done)
            .split_whitespace()
            .map(str::to_owned)
            .collect::<Vec<_>>()
            .join(" ")
            .replace('\u{a0}', " ");
        for claim in [
            "Voting power is about spending.",
            "In policy decisions, the members have 89 %.",
            "In changing the rules, the members have 89 %.",
        ] {
            assert!(said.contains(claim), "{args:?} lacks `{claim}`: {said}");
        }
    }
}

#[test]
fn unpaid_decisions_are_named_even_if_they_share_their_kind_with_payments() {
    let rest = "proposals.motions = { body = 'b', kind = 'spending', pays = 'nothing', arrivals = '1 per day', size = 5000 }";
    let route = [
        "when.cost_at_most = 2000, executive.body = 'a'",
        "when.cost_above = 2000, vote = { body = 'b', period = '1 day' }",
    ];
    let notes = power_notes(&parse(&text(
        &[("treasurer", 1, "ab", ""), ("members", 8, "b", "")],
        &route,
        rest,
    )));
    assert_eq!(notes[1], "In unpaid spending decisions, the members have 89 %.");
}

#[test]
fn a_board_that_one_funder_fills_earns_no_credit_for_power() {
    let place = Place::new();
    let people = [
        ("trustees", 3, "a", ""),
        ("funder", 1, "b", "pledge = 700"),
        ("partners", 3, "b", "pledge = 100"),
    ];
    let elected = "bodies.a.elected = { by = 'b', seats = 3, term = '1 year', ballot = 'block', weight = 'contribution' }";
    for (name, stage, rest) in [
        ("direct", "vote = { body = 'b', period = '1 day', weight = 'contribution' }", ""),
        ("board", "council = { body = 'a', approvals = 2 }", elected),
    ] {
        place.write(&format!("{name}.toml"), text(&people, &[stage], rest));
    }
    let done = place.folkmoot(&[
        "brief",
        "direct.toml",
        "board.toml",
        "--quick",
        "--replicates",
        "40",
        "--json",
    ]);
    let brief: serde_json::Value =
        serde_json::from_slice(&done.stdout).unwrap_or_else(|_| panic!("{}", stderr(&done)));
    assert_ne!(brief["recommendation"]["priority"], "power", "{}", brief["recommendation"]);
}

#[test]
fn a_brief_describes_the_rules_for_spending_however_large_the_unpaid_decisions_are() {
    let place = Place::new();
    let scenario =
        club(&MOTIONS.replace("size = 1 }", "size = 90_000 }"), "executive = { body = 'a' }");
    place.write("club.toml", scenario);
    let page = stdout(&place.folkmoot(&[
        "brief",
        "club.toml",
        "--with",
        "twin:title='Twin'",
        "--quick",
        "--replicates",
        "20",
        "--json",
    ]));
    assert!(page.contains("The office alone could take all of it."), "{page}");
}

#[test]
#[ignore = "slow"]
fn a_brief_of_the_three_steps_reports_what_delegating_alone_does() {
    let files = ["funder_control", "funder_approval", "partnership"]
        .map(|name| format!("{}/scenarios/{name}.toml", env!("CARGO_MANIFEST_DIR")));
    let args = [
        &["brief"][..],
        &files.each_ref().map(String::as_str),
        &["--honest", "--quick", "--replicates", "60"],
    ]
    .concat();
    let report = Place::new().json(&args);
    let lines = form::lines(&report);
    let staff = lines.iter().find(|it| it["label"] == "Spending that the core team can stop");
    let shares = form::values(staff.expect("the core team is a side"));
    assert!(shares[1] > shares[0] + 0.2, "{shares:?}");
}

#[test]
fn kinds_with_the_same_holders_need_no_note() {
    assert_eq!(
        power_notes(&parse(&club(MOTIONS, "vote = { body = 'b', period = '1 day' }"))),
        [""; 0]
    );
}

#[test]
fn rules_that_are_easier_to_change_than_to_spend_under_are_pointed_out() {
    let vote = "vote = { body = 'b', period = '1 day' }";
    let notes = |stage| power_notes(&parse(&club(&amendment(stage), vote))).join(" ");
    let shortcut =
        "It takes five members to pass most spending, but only one member to change the rules.";
    assert!(
        notes("executive = { body = 'a' }").ends_with(shortcut),
        "{}",
        notes("executive = { body = 'a' }")
    );
    assert_eq!(notes(vote), "");
}
