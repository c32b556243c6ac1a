//! Every report shows the backstop.

use super::{ELECTED, FUND};
use crate::support::{Place, edited};

const RECALL: &str = "bodies.board.elected.recall={ share = '> 50%', every = '30 days' }";

/// Returns what a command prints about the fund with an elected board, on one line.
fn screen(place: &Place, command: &str, more: &[&str]) -> String {
    place.write("fund.toml", edited(FUND, ELECTED).resolved);
    let printed = place.printed(&[&[command, "fund.toml", "--replicates", "2"], more].concat());
    printed.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn run_and_power_show_both_lines() {
    for command in ["run", "power"] {
        let text = screen(&Place::new().with_plots("none"), command, &[]);

        assert!(
            text.contains("What can the funders do if the board turns against them?"),
            "{text}"
        );
        assert!(
            text.contains("They can replace the board within two years, by election."),
            "{text}"
        );
        assert!(text.contains("€730 000"), "{text}");
    }
}

#[test]
fn compare_shows_and_draws_what_a_recall_buys() {
    let place = Place::new().with_plots("svg");
    let variant = format!("Recall:{RECALL}");
    let text = screen(&place, "compare", &["--with", &variant, "--quick", "--out", "out"]);

    assert!(text.contains("within 30 days, by recall") && text.contains("€30 000"), "{text}");
    assert!(place.read("out/plots/backstop.svg").contains("within 30 days, by recall"));
}

#[test]
fn a_sweep_reports_a_counted_line_that_no_run_shows() {
    let terms = r#"bodies.board.elected.term=["180 days", "1 year"]"#;
    let text = screen(&Place::new().with_plots("none"), "sweep", &["--vary", terms]);

    assert!(text.contains("within 180 days, by election"), "{text}");
    assert!(text.contains("€180 000"), "{text}");
}
