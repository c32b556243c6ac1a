//! The usual plot of a sweep: the rule across, and the outcomes up.

use super::{ROUTE, assert_has, plot_lines};
use crate::analysis::advice::auditor::reading::{attribute, crossed_labels, plot_faults};
use crate::support::{Place, shipped_scenarios};
use std::path::Path;

const GRID_COLOUR: &str = "#E1E1E1";

fn partnership() -> Place {
    let place = Place::new().with_plots("svg");
    place.exits("new partnership", 0);
    place
}

/// The heights of a panel's grid lines with their numbers, and the heights of its dots.
#[derive(Default)]
struct Panel {
    grid: Vec<f64>,
    numbers: Vec<f64>,
    dots: Vec<f64>,
}

impl Panel {
    /// Reads the dots off the axis, as a reader would.
    fn values(&self) -> Vec<f64> {
        let last = self.grid.len() - 1;
        let slope = (self.numbers[last] - self.numbers[0]) / (self.grid[last] - self.grid[0]);
        self.dots.iter().map(|y| self.numbers[0] + slope * (y - self.grid[0])).collect()
    }
}

fn panels(svg: &str) -> Vec<Panel> {
    let number = |text: &str| text.trim().parse::<f64>().expect("it is a number");
    let mut panels: Vec<Panel> = Vec::new();
    for element in svg.split('<') {
        let text = element.split_once('>').map_or("", |(_, text)| text.trim());
        if text.starts_with("Power balance:") || text.starts_with("Throughput:") {
            panels.push(Panel::default());
        }

        let Some(panel) = panels.last_mut() else { continue };
        if attribute(element, "stroke") == Some(GRID_COLOUR) {
            let points = attribute(element, "points").expect("it is a line");
            panel.grid.push(number(points.rsplit(',').next().expect("it has a point")));
        } else if element.starts_with("text") && panel.numbers.len() < panel.grid.len() {
            panel.numbers.push(number(text.trim_end_matches('%')));
        } else if element.starts_with("circle") && attribute(element, "fill") != Some("none") {
            panel.dots.push(number(attribute(element, "cy").expect("it has a centre")));
        }
    }
    panels
}

fn faults(place: &Place) -> Vec<String> {
    let svg = place.read("out/plots/levers.svg");
    [plot_faults(&svg), crossed_labels(&svg)].concat()
}

#[test]
fn each_point_equals_its_row_of_the_summary() {
    let place = partnership();
    let window = format!("{ROUTE}.review.optimistic.window");
    let seats = format!("{ROUTE}.review.optimistic.objections.seats");
    place.write(
        "e.toml",
        format!(
            "schema = 1\nquestion = 'Which?'\nreplicates = 2\nscenario = 'partnership.toml'\n\
             metrics = ['stop_share_funders', 'request_wait_days']\n\
             [levers]\n'{window}' = ['7 days', '24 hours', '3 days']\n'{seats}' = [1, 4]\n"
        ),
    );
    place.exits("sweep e.toml --honest --out out", 0);

    let rows = place.rows("out/summary.csv");
    let drawn = panels(&place.read("out/plots/levers.svg"));
    assert_eq!(drawn.len(), 2);
    for (panel, (metric, factor)) in
        drawn.iter().zip([("stop_share_funders", 100.0), ("request_wait_days", 1.0)])
    {
        let mut values = panel.values().into_iter();
        for n_objections in ["1", "4"] {
            for time in ["24 hours", "3 days", "7 days"] {
                let row = rows.iter().find(|row| {
                    row["metric"] == metric && row[&window] == time && row[&seats] == n_objections
                });
                let mean = factor * row.unwrap()["mean"].parse::<f64>().unwrap();
                let shown = values.next().unwrap();
                assert!((shown - mean).abs() < 0.002 * factor.max(10.0), "{shown} is not {mean}");
            }
        }
        assert_eq!(values.next(), None);
    }
}

#[test]
#[ignore = "slow"]
fn a_lever_with_41_values_is_one_readable_line() {
    let place = partnership();
    let shares: Vec<String> = (0..=40).map(|at| format!("'{}%'", 2.5 * f64::from(at))).collect();
    let axis = format!("bodies.core.meets.quorum=[{}]", shares.join(","));
    place.exits(&format!("sweep partnership.toml --vary {axis} --replicates 2 --out out"), 0);

    assert_has(&plot_lines(&place, "levers").join(" "), "Throughput: wait for a decision");
    assert_eq!(faults(&place), [""; 0]);
}

#[test]
#[ignore = "slow"]
fn no_text_is_covered_in_the_sweeps_of_the_library() {
    let mut n_drawn = 0;
    for path in shipped_scenarios(Path::new("scenarios/library/settings")) {
        let name = path.file_stem().unwrap().to_str().unwrap();
        let place = Place::new().with_plots("svg");
        place.exits(&format!("new {name}"), 0);

        for rule in ["veto", "quorum", "exit", "capture"] {
            let line = format!("sweep {name}.toml --vary {rule} --replicates 3 --out out --force");
            // Not every organisation has all four rules.
            if place.folkmoot(&line.split(' ').collect::<Vec<_>>()).status.success() {
                assert_eq!(faults(&place), [""; 0], "{line}");
                n_drawn += 1;
            }
        }
    }
    assert!(n_drawn >= 20, "{n_drawn}");
}

/// Sweeps the veto of a fund whose panel can spend the same sum unchecked under every veto.
fn swept_veto() -> Place {
    let place = Place::new().with_plots("svg");
    place.write(
        "fund.toml",
        r#"schema = 1
question = "How much review does a small grant fund need?"
horizon = "1 year"
people.donors = { archetype = "institutional_funder", count = 5, pledge = 120_000, seats = ["donors"] }
people.panel = { archetype = "domain_expert", count = 9, seats = ["panel"] }
cells.projects = { members = 8, work = { arrivals = "3 per month", size = { lognormal = { median = 4_000, sigma = 0.9 } } } }
bodies.panel = { kind = "council", meets = { every = "28 days" } }
bodies.donors = { kind = "stakeholder_group" }
decisions.operational.route = [
    { name = "panel", vote = { body = "panel" } },
    { name = "veto", when.cost_above = 8_000, optimistic = { body = "donors", window = "5 days", objections.seats = 2 } },
]
"#,
    );
    place.exits("sweep fund.toml --vary veto --replicates 2 --out out", 0);
    place
}

#[test]
fn the_plot_of_a_veto_has_panels_only_for_what_its_axis_moves() {
    let place = swept_veto();

    let mut titles = plot_lines(&place, "levers");
    titles.retain(|line| line.starts_with("Power balance:"));
    assert_eq!(
        titles,
        [
            "Power balance: spending that the donors can stop",
            "Power balance: spending that one of the donors can stop"
        ]
    );

    let drawn = panels(&place.read("out/plots/levers.svg"));
    assert_eq!(drawn.len(), 3);
    for Panel { dots, .. } in drawn {
        assert!(dots.iter().any(|height| (height - dots[0]).abs() > 1.0), "{dots:?}");
    }
}

#[test]
fn the_caption_of_a_veto_names_what_is_not_drawn_in_words() {
    let text = plot_lines(&swept_veto(), "levers").join(" ");
    assert_has(&text, "Not drawn: ");
    assert!(!text.contains('_'), "{text}");
}

#[test]
fn set_edits_the_scenario_before_a_sweep_is_drafted() {
    let place = partnership().with_plots("none");
    let vary = ["--vary", "people.core.count=[3]", "--replicates", "2"];
    let set = ["--set", "horizon=100 days"];
    let screen = place.printed(&[&["sweep", "partnership.toml"], &vary[..], &set].concat());

    assert_has(&screen, "4 runs of 100 days");
}
