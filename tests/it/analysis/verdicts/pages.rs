//! The brief claims only what holds.

use super::{ONE_UNKNOWN, PANEL, SLOW, board_with, unwrapped};
use crate::support::form;
use folkmoot_analysis::compare::finding::Remark;

#[test]
#[ignore = "gate"]
fn a_lead_that_depends_decides_nothing_and_has_a_tipping_point() {
    let place = board_with(ONE_UNKNOWN);
    let args =
        ["brief", "board.toml", "--with", PANEL, "--replicates", "200", "--priority", "power"];
    let text = unwrapped(&place.printed(&args));
    for part in [
        "By your priorities, no option is clearly best.",
        "The difference is gone if the experts understand at least",
    ] {
        assert!(text.contains(part), "`{part}` in {text}");
    }
    assert!(!text.contains("Find out first"), "no record says how much they understand: {text}");
    let page = place.read("output/brief/brief.html");
    assert!(page.contains("no option is clearly best") && page.contains("it also reverses"));
    assert_eq!(form::remark(form::line(&place.json(&args), "harmful_approved")), "either_way");

    let quick = unwrapped(&place.printed(&[&args[..], &["--quick"]].concat()));
    assert!(quick.contains("We did not test other assumptions."), "{quick}");
    assert!(quick.contains("Choose "), "{quick}");
}

#[test]
#[ignore = "slow"]
fn a_lead_that_holds_has_its_verdict_in_json_too() {
    let place = board_with("");
    let report = place.json(&["brief", "board.toml", "--with", SLOW, "--replicates", "100"]);
    let wait = form::line(&report, "mean_wait");
    assert_eq!(form::remark(wait), "firm");
}

#[test]
#[ignore = "slow"]
fn a_minor_lead_that_holds_does_not_win_against_the_choice_in_most_sets() {
    let place = board_with("");
    let vote = "at = \"meeting\"\nvote = { body = \"board\", majority = \"half\" }";
    let object =
        "optimistic = { body = \"board\", window = \"7 days\", objections = { seats = 2 } }";
    let decides = include_str!("charity.toml");
    let objects = decides.replace(vote, object).replace("Board decides", "Board may object");
    place.write("decides.toml", decides);
    place.write("objects.toml", objects);
    let args = ["brief", "decides.toml", "objects.toml", "--replicates", "200", "--priority"];
    let text = unwrapped(&place.printed(&[&args[..], &["safety"]].concat()));
    for part in [
        "By your priorities, no option is clearly best.",
        "the choice is ‘Board decides’ in",
        "Find out first: What was the turnout when requests were last decided?",
        "speed comes first, choose ‘Board may object’.",
    ] {
        assert!(text.contains(part), "`{part}` in {text}");
    }
    assert!(place.read("output/brief/brief.html").contains(">yes<"));
}

#[test]
fn the_manual_has_every_wording_of_a_verdict() {
    use Remark::{EitherWay, Firm, Little, NotChecked, Possible};

    let page = std::fs::read_to_string("docs/guides/read-a-report.md").expect("the guide is there");
    let terms: Vec<&str> = page.lines().filter_map(|row| row.split('|').nth(1)).collect();
    for remark in [Firm, Possible, EitherWay, Little, NotChecked] {
        let wording = remark.answer();
        assert!(terms.iter().any(|term| term.trim() == wording), "{wording}");
    }
}
