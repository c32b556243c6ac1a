//! The brief claims only what holds.

use super::{ONE_UNKNOWN, PANEL, SLOW, board_with, json, printed, unwrapped};

#[test]
fn a_lead_that_depends_is_a_close_call_and_names_what_to_find_out() {
    let place = board_with(ONE_UNKNOWN);
    let args = ["brief", "board.toml", "--with", PANEL, "--replicates", "200"];
    let text = unwrapped(&printed(&place, &args));
    for part in [
        "are too close to call",
        "(depends)",
        "The difference is gone if the experts understand at least",
        "Find out first: How much of a request do the experts understand?",
    ] {
        assert!(text.contains(part), "`{part}` in {text}");
    }
    let quick = unwrapped(&printed(&place, &[&args[..], &["--quick"]].concat()));
    assert!(quick.contains("We did not test other assumptions."), "{quick}");
    assert!(!quick.contains("too close to call") && !quick.contains("Find out first"), "{quick}");
}

#[test]
fn a_lead_that_holds_enters_the_title_in_json_too() {
    let place = board_with("");
    let report = json(&place, &["brief", "board.toml", "--with", SLOW, "--replicates", "100"]);
    let title = report["page"]["finding"].as_str().unwrap_or_else(|| panic!("{report:#}"));
    assert!(title.contains("oard") && title.contains("sooner"), "{title}");
}
