//! A sweep says how often its simulated members refuse.

use super::{ROUTE, assert_has, experiment, report};
use crate::support::Place;

const WARNING: &str = "of the good requests fail";

/// Members who object at first sight to whatever they dislike.
const WARY: &str = "vigilance.second_look = 0\npeople.members.theta = 0.1\n\
                    people.members.alpha = 1\npeople.members.rho = 1\n";

/// Returns a sweep of a review in which any of six funders may object.
fn review(set: &str) -> Place {
    let rest = format!(
        "metrics = ['stop_share_funders']\nlevers.'{ROUTE}.review' = ['none', 'unchanged']\n[set]\n\
         people.members.archetype = 'institutional_funder'\npeople.members.count = 6\n\
         people.members.pledge = 10_000\n{ROUTE}.review.optimistic.window = '14 days'\n\
         {ROUTE}.review.optimistic.objections.seats = 1\n{set}"
    );
    experiment("'club.toml'", &rest)
}

#[test]
fn sweep_and_summarize_state_the_habits_and_warn_only_of_many_refusals() {
    for (set, has_warning) in [(WARY, true), ("", false)] {
        let place = review(set);
        for line in ["sweep e.toml --out out", "summarize out"] {
            let text = report(&place, line);
            assert_has(&text, "Check against your minutes. The simulation decides about");

            let (above_finding, _) = text.split_once("Spending that").unwrap();
            assert_eq!(above_finding.contains(WARNING), has_warning, "{text}");
        }
    }
}

#[test]
fn only_a_fact_that_agrees_ends_the_warning() {
    for (passed, has_warning) in [("25%", false), ("95%", true)] {
        let place =
            review(&format!("{WARY}facts.operational = {{ decided = 20, passed = '{passed}' }}"));
        let text = report(&place, "sweep e.toml");
        assert_eq!(text.contains(WARNING), has_warning, "{text}");
    }
}

#[cfg(feature = "plots")]
#[test]
fn the_plots_have_the_warning_too() {
    let place = review(WARY).with_plots("svg");
    place.exits("sweep e.toml --out out", 0);
    place.exits("plot out --kind ecdf", 0);

    for stem in ["levers", "front", "ecdf"] {
        assert_has(&super::plot_lines(&place, stem).join(" "), WARNING);
    }
}

#[test]
fn a_veto_that_slow_readers_weaken_names_their_rate_of_reading() {
    let place = review("people.members.attention = '1 item per 200 days'");
    let text = report(&place, "sweep e.toml");
    assert_has(
        &text,
        "Assumed: each member of the meeting reads a small request in 200 days, and a large one sooner.",
    );
    assert_has(&text, "Spent without the");
    assert_has(&text, "without ‘review’ the office, alone no such right in these rules 24 000");
    assert_has(&text, "with ‘review’ 7 people, such as the office not needed nothing");
}
