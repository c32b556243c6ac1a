//! A sweep measures the power balance, and its report means what it says.

mod axes;
#[cfg(feature = "plots")]
mod curves;
mod disputes;
mod findings;
mod fitting_drafts;
mod habits;
#[cfg(feature = "plots")]
mod named_metrics;
#[cfg(feature = "plots")]
mod shipped;
mod vary;

use crate::support::Place;

const ROUTE: &str = "decisions.operational.route";

/// Returns a place with `club.toml`, and an experiment `e.toml` on some scenario, with three replicates.
fn experiment(scenario: &str, rest: &str) -> Place {
    let place = Place::new().with_plots("none");
    place.write("club.toml", include_str!("../../analysis/rights/club.toml"));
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

/// Returns the lines of text of a plot in the folder `out`, in the order in which they are drawn.
#[cfg(feature = "plots")]
fn plot_lines(place: &Place, stem: &str) -> Vec<String> {
    let text =
        |element: &str| Some(element.split_once('>')?.1.split_once("</text>")?.0.trim().to_owned());
    place.read(&format!("out/plots/{stem}.svg")).split("<text").skip(1).filter_map(text).collect()
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no `{part}` in: {text}");
}
