//! Every report shows the same takeover.

use super::{FUND, fund, takeover};
use crate::support::{Place, form};

const QUESTION: &str = "Who could take control by election?";
const BY_HEADS: &str = "Equal:bodies.board.elected.weight=none";

fn place_with(text: &str) -> Place {
    let place = Place::new().with_plots("none");
    place.write("fund.toml", text);
    place
}

fn screen(place: &Place, args: &[&str]) -> String {
    let all = [&args[..1], &["fund.toml", "--replicates", "10"], &args[1..]].concat();
    place.printed(&all).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn all_commands_print_one_sentence() {
    let same = "Same:title='Same'";
    for text in (0..3).map(fund) {
        let words = takeover(&text, &[]).unwrap().in_words;
        let place = place_with(&text);
        let commands: [&[&str]; 4] = [
            &["run"],
            &["power"],
            &["stress", "--no-mitigations", "--moves", "self_deal"],
            &["compare", "--with", same, "--no-verdicts"],
        ];

        for command in commands {
            let screen = screen(&place, command);
            assert!(screen.contains(QUESTION) && screen.contains(&words), "{words}\n{screen}");
        }
    }
}

#[test]
fn a_comparison_has_the_figures_and_calls_no_group_unchanged() {
    let place = place_with(FUND);
    let args = ["compare", "fund.toml", "--with", BY_HEADS, "--replicates", "2", "--no-verdicts"];

    let report = place.json(&args);
    assert_eq!(form::values(form::line(&report, "fewest_to_control")), [1.0, 21.0]);
    assert!(!place.printed(&[&args[..], &["--all"]].concat()).contains("block is unchanged"));
}

#[test]
fn a_brief_has_the_line() {
    let place = place_with(FUND);
    screen(&place, &["brief", "--with", BY_HEADS, "--quick", "--out", "out"]);

    assert!(place.read("out/brief.html").contains("The lead funder alone can take control"));
}

#[test]
fn a_sweep_prints_the_figures_that_differ() {
    let screen =
        screen(&place_with(FUND), &["sweep", "--vary", "people.lead_funder.tokens=[10, 60]"]);

    assert!(screen.to_lowercase().contains("fewest electors"), "{screen}");
    assert!(!screen.to_lowercase().contains("how soon electors"), "{screen}");
}
