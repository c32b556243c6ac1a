//! A sweep shows every metric that its experiment names.

use super::{ROUTE, assert_has, experiment, plot_lines, report};
use folkmoot_base::random::{Key, Purpose, RandomSource};

/// Metrics of every kind that a report treats specially, each with the start of its label.
const METRICS: [(&str, &str); 9] = [
    ("stop_share_funders", "spending that the funders can stop"),
    ("stop_share_staff", "spending that the core team can stop"),
    ("stop_share_of_core", "spending that the core team can stop"),
    ("withdraw_share_funders", "money that the funders can withdraw"),
    ("withdraw_share_lead", "money that the lead funder can withdraw"),
    ("work_after_exit_share", "funder leaves"),
    ("followed_value_per_month", "useful work (100"),
    ("request_wait_days", "time that the steps take"),
    ("drained_share", "money stolen"),
];

const NOTICE: &str = "'exit.notice.length' = ['1 day', '80 days']";
const QUORUM: &str = "'bodies.core.meets.quorum' = ['50%', '75%']";

#[test]
#[ignore = "gate"]
fn each_is_a_finding_or_about_the_same_or_has_a_reason_to_be_absent() {
    let window = format!("'{ROUTE}.review.optimistic.window' = ['1 day', '7 days']");
    let levers = [NOTICE, QUORUM, &window];

    for seed in 0..8 {
        let mut dice = RandomSource::new(seed, 0).stream(Purpose::Design, Key::NONE, Key::NONE, 0);
        let mut order: Vec<usize> = (0..METRICS.len()).collect();
        dice.shuffle(&mut order);
        order.truncate(2 + dice.below(METRICS.len() - 1));
        let named: Vec<(&str, &str)> = order.into_iter().map(|at| METRICS[at]).collect();
        let ids: Vec<&str> = named.iter().map(|(id, _)| *id).collect();
        let mut varied = levers.to_vec();
        varied.remove(dice.below(levers.len()));

        let rest = format!("metrics = {ids:?}\n[levers]\n{}", varied.join("\n"));
        let screen = report(&experiment("'small.toml'", &rest), "sweep e.toml --honest");
        let screen = screen.to_lowercase();
        for (id, label) in named {
            let has_reason = screen.contains(&format!("`{id}` is not shown, because"));
            assert!(screen.contains(label) || has_reason, "no `{id}` for\n{rest}\nin: {screen}");
        }
    }
}

#[test]
fn what_a_notice_withholds_is_in_the_report_and_the_plot_beside_a_quorum() {
    let ids = ["stop_share_funders", "withdraw_share_funders", "followed_value_per_month"];
    let rest = format!("metrics = {ids:?}\n[levers]\n{NOTICE}\n{QUORUM}");
    let place = experiment("'small.toml'", &rest).with_plots("svg");

    let screen = report(&place, "sweep e.toml --honest --out out");
    assert_has(&screen, "Money that the funders can withdraw: ");
    assert_has(&plot_lines(&place, "levers").join(" "), "the funders can withdraw");
}
