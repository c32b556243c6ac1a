//! What the report and the plots of a sweep say beside their figures.

use super::{ROUTE, assert_has, experiment, report};
use crate::support::{Place, WINDOW};

/// A third of the members vote, so nothing passes under a full quorum.
fn quorums() -> Place {
    let vote = "{ name = 'vote', vote = { body = 'meeting', period = '7 days', quorum.participation = '10%' } }";
    let rest = format!(
        "metrics = ['leave_share_funders', 'stop_share_funders', 'followed_value_per_month']\n\
         set = {{ '{ROUTE}' = [{vote}], 'people.members.turnout' = '33%' }}\n[levers]\n\
         '{ROUTE}.vote.vote.quorum.participation' = ['10%', '100%']\n'{ROUTE}.vote.vote.period' = ['3 days', '7 days']"
    );
    experiment("'club.toml'", &rest)
}

#[test]
fn sweep_and_summarize_both_leave_out_the_power_where_nothing_passes() {
    let place = quorums();
    for line in ["sweep e.toml --out out", "summarize out"] {
        let text = report(&place, line);
        assert_has(&text, "wherever requests pass");
    }
}

#[cfg(feature = "plots")]
#[test]
fn plot_draws_what_the_sweep_drew() {
    let place = quorums().with_plots("svg");
    place.exits("sweep e.toml --out out", 0);
    let front = place.read("out/plots/front.svg");
    assert_has(&front, "The ring marks");

    place.exits("plot out --kind front,map,curves", 0);
    let [levers, curves] = ["levers", "curves"].map(|stem| super::plot_lines(&place, stem));
    assert_eq!(levers, curves);
    assert_eq!(place.read("out/plots/front.svg"), front);
    for part in ["The dot marks", "Useful work (100 now)"] {
        assert_has(&super::plot_lines(&place, "map").join(" "), part);
    }
}

#[test]
fn only_a_step_that_is_seldom_reached_is_called_so() {
    for (path, is_rare) in [(format!("{ROUTE}.vote.vote.period"), true), (WINDOW.to_owned(), false)]
    {
        let place = experiment("'small.toml'", &format!("levers.'{path}' = ['3 days', '7 days']"));
        let text = report(&place, "sweep e.toml --honest");
        assert_eq!(text.contains("is seldom reached"), is_rare, "{text}");
    }
}

#[test]
fn a_fact_that_differs_is_reported_above_the_finding() {
    let place = experiment(
        "'club.toml'",
        "set.facts = { operational.decided = 90 }\nlevers.'people.members.count' = [8, 9]",
    );
    let text = report(&place, "sweep e.toml");
    let opening = "Check against your minutes. The simulation differs from your minutes in";
    assert!(text.starts_with(opening), "{text}");
}

#[test]
fn matched_values_that_a_file_lacks_get_a_fix_that_works() {
    let place = experiment("['now.toml', 'slower.toml']", "");
    let club = place.read("club.toml") + "facts.operational.decided = 40\n";
    place.write("club.toml", &club);
    place.write("slower.toml", club.replace("7 days", "14 days"));
    place.exits("fit club.toml --out now.toml", 0);

    let text = place.exits("sweep e.toml --dry-run", 0);
    assert_has(&text, "matched to the facts of `now` are missing from `slower`");
    let fix = text.split('`').find(|part| part.starts_with("set = ")).unwrap();

    place.write("e.toml", place.read("e.toml") + fix);
    assert!(!place.exits("sweep e.toml --dry-run", 0).contains("matched"));
}

#[test]
fn without_budgets_different_sums_get_no_alert_and_the_side_is_named() {
    let levers = format!(
        "levers.'{ROUTE}.review' = ['none', 'unchanged']\nlevers.'proposals.repairs.size' = [500, 1000]"
    );
    let text = report(
        &experiment("'club.toml'", &format!("metrics = ['stop_share_funders']\n{levers}")),
        "sweep e.toml",
    );
    assert!(!text.contains("blocked anyway"), "{text}");
    assert_has(&text, "Spending that the members can stop");
}

#[cfg(feature = "plots")]
#[test]
fn a_plot_has_the_question_then_the_finding_and_two_lines_of_notes() {
    let place = quorums().with_plots("svg");
    place.exits("sweep e.toml --out out", 0);
    place.exits("plot out --kind intervals,ecdf", 0);

    for stem in ["front", "intervals", "ecdf"] {
        let lines = super::plot_lines(&place, stem);
        let n_notes = lines.iter().skip_while(|line| !line.starts_with("12 runs")).count();
        assert!(lines[0] == "Which?" && (1..=2).contains(&n_notes), "{lines:?}");
    }
}

#[test]
fn neither_the_base_of_the_index_nor_theft_without_thieves_has_an_interval() {
    let rest = "metrics = ['drained_share', 'followed_value_per_month']\nlevers.'people.members.count' = [4, 12]";
    assert_has(&report(&experiment("'club.toml'", rest), "sweep e.toml"), "12 0 % 100 <");
}

#[test]
fn settings_are_described_in_words_and_without_levers_of_one_value() {
    let rest = format!(
        "[levers]\n'exit.takes' = ['own_uncommitted', 'pro_rata']\n'people.members.count' = [12]\n\
         '{ROUTE}.review' = ['none', 'unchanged']"
    );
    let text = report(&experiment("'club.toml'", &rest), "sweep e.toml");
    assert_has(&text, "own unspent money with \u{2018}review\u{2019}");
    assert_has(&text, "share of the pool without \u{2018}review\u{2019}");
}

/// Repairs empty the club's treasury in one world of four.
fn dear_repairs(levers: &str) -> Place {
    let rest = format!(
        "metrics = ['delay_p90_days']\nset = {{ 'people.members.dues' = 'none' }}\n{levers}\n\
         worlds.'proposals.repairs.size' = [5000, 10, 20, 30]"
    );
    experiment("'club.toml'", &rest)
}

#[test]
fn a_share_of_runs_without_money_is_one_of_all_runs() {
    let text = report(&dear_repairs(""), "sweep e.toml --replicates 1");
    assert_has(&text, "At 1 of 4 points, the money runs out (25 % of all runs).");
}

#[test]
fn each_kind_of_failure_has_its_own_count_of_points() {
    let meetings = "bodies.office.meets = { every = '7 days', quorum = '100%' }\n";
    let place = dear_repairs("levers.'bodies.office.meets.attendance' = ['1%', '100%']");
    let club = place.read("club.toml").replace("executive = {", "vote = {");
    place.write("club.toml", club + meetings);

    let text = report(&place, "sweep e.toml --replicates 1");
    assert_has(&text, "At 1 of 8 points, the money runs out");
    assert_has(&text, "At 4 of 8 points, one body\u{2019}s meetings hardly ever reach");
}

#[cfg(feature = "plots")]
#[test]
fn the_money_of_the_present_rules_is_judged_in_all_worlds() {
    let levers = format!("levers.'{ROUTE}.review.optimistic.objections.seats' = [4, 8, 12]");
    let place = dear_repairs(&levers).with_plots("svg");
    place.exits("sweep e.toml --replicates 1 --out out", 0);
    assert_has(&super::plot_lines(&place, "levers").join(" "), "(25 % of runs)");
}

#[test]
fn what_the_rules_fix_has_a_row_for_each_value() {
    let rest = format!(
        "metrics = ['stop_share_funders']\nlevers.'{ROUTE}.review.optimistic.objections.seats' = [2, 4, 8]"
    );
    assert_has(
        &report(&experiment("'club.toml'", &rest), "sweep e.toml"),
        "What else changes? (from the rules) \
         Objections needed Fewest who could pass their own request, against all others \
         2 12 people, such as the office and eleven members of the meeting \
         4 10 people, such as the office and nine members of the meeting \
         8 6 people, such as the office and five members of the meeting",
    );
}
