//! A sweep measures the power balance, and its report means what it says.

mod axes;
mod disputes;
mod findings;
#[cfg(feature = "plots")]
mod shipped;

use crate::support::Place;

const ROUTE: &str = "decisions.operational.route";

/// Returns a place with `club.toml`, and an experiment `e.toml` on some scenario, with three replicates.
fn experiment(scenario: &str, rest: &str) -> Place {
    let place = Place::new().with_plots("none");
    place.write("club.toml", include_str!("../rights/club.toml"));
    place.write(
        "e.toml",
        format!("schema = 1\nquestion = 'Which?'\nreplicates = 3\nscenario = {scenario}\n{rest}\n"),
    );
    place
}

/// Runs a command, and returns its report on one line.
fn report(place: &Place, line: &str) -> String {
    let text = place.printed(&line.split(' ').collect::<Vec<_>>());
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no `{part}` in: {text}");
}
