//! The plausible ranges, and the table that narrows them.

use super::{PANEL, board_with, unwrapped};
use crate::support::{code, stderr};
use folkmoot_analysis::compare::robustness::Ranges;
use std::slice::from_ref;

#[test]
#[ignore = "gate"]
fn every_assumption_of_every_shipped_scenario_has_a_range_and_a_reason() {
    let library = crate::project::library::all().into_iter().map(|entry| entry.scenario());
    for scenario in crate::engine::golden::shipped().map(|(_, scenario)| scenario).chain(library) {
        let ranges = Ranges::of(from_ref(&scenario)).unwrap();
        assert_eq!(ranges.unclaimed, Vec::<String>::new(), "{}", scenario.name);
        assert!(ranges.listed.iter().filter(|it| it.ends.is_some()).count() > 10);
        for range in ranges.listed {
            assert!(range.reason.matches('.').count() >= 2, "{}: {}", range.path, range.reason);
        }
    }
}

#[test]
fn explain_prints_the_ranges_as_the_table_leaves_them() {
    let place = board_with(
        "[ranges]\n\"people.experts.context\" = [\"20%\", 0.4]\nvigilance.candour = \"known\"\n",
    );
    let text = unwrapped(&place.printed(&["explain", "board.toml", "--defaults"]));
    let text = text.replace(['\u{a0}', '\u{202f}'], " ");
    for part in [
        "As [ranges] says. people.experts.context = 25 %: 20 % to 40 %",
        "people.directors.context = 50 %: 17 % to 83 %",
        "vigilance.candour = 50 %: stays",
    ] {
        assert!(text.contains(part), "`{part}` in {text}");
    }
}

#[test]
fn ranges_change_no_run() {
    let [plain, narrowed] = ["", super::ONE_UNKNOWN].map(|lines| {
        let args = ["compare", "board.toml", "--with", PANEL, "--replicates", "4"];
        board_with(lines).json(&args)["pairs"][0]["metrics"].take()
    });
    assert!(plain.is_object());
    assert_eq!(plain, narrowed);
}

#[test]
#[ignore = "gate"]
fn a_bad_range_is_refused_before_anything_is_written() {
    for (entry, expected) in [
        ("\"people.experts.context\" = [0.3, 0.4]", "a range that contains 0.25"),
        ("\"people.experts.context\" = [0.4, 0.1]", "people.experts.context"),
        ("\"people.experts.context\" = [0.1, 1.5]", "1.5"),
        ("\"people.experts.context\" = [\"1 day\", \"9 days\"]", "1 day"),
        ("\"people.experts.context\" = [0.1]", "two ends of a range"),
        ("\"people.experts.context\" = \"unknown\"", "two ends of a range"),
        ("\"people.expert.context\" = [0.1, 0.4]", "did you mean `people.experts.context`"),
        ("\"decisions.operational.route.vote.vote.period\" = [\"1 day\", \"9 days\"]", "a rule"),
    ] {
        let place = board_with(&format!("[ranges]\n{entry}\n"));
        for command in [
            &["check", "board.toml"][..],
            &["compare", "board.toml", "--with", PANEL, "--out", "out"],
            &["brief", "board.toml", "--with", PANEL, "--out", "out"],
            &["sensitivity", "board.toml", "--rules", "--front", "--out", "out"],
        ] {
            let done = place.folkmoot(command);
            let message = stderr(&done);
            assert_eq!(code(&done), 2, "{entry} {command:?}: {message}");
            assert!(message.contains(expected) && message.contains("[ranges]"), "{message}");
            assert!(!place.path("out").exists(), "{entry} {command:?}");
        }
    }
}
