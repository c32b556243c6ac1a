//! `stress` keeps what the rules allow apart from what is simulated, and understates neither.

mod bounds;
mod own_money;

use super::stress_lines::{HALL, find};
use crate::support::{Place, edited, load};
use folkmoot_analysis::stress::TheftBasis::{Deception, Rules, Silence};
use folkmoot_analysis::stress::{TheftBasis, TheftLine};
use folkmoot_engine::scenario::Scenario;

fn case(name: &str, edits: &[(&str, &str)]) -> Scenario {
    load(format!("tests/it/analysis/stress_sums/{name}.toml"), edits)
}

fn largest(lines: &[TheftLine], basis: TheftBasis, n_members: u32) -> TheftLine {
    let own = lines.iter().filter(|it| it.basis == basis && it.n_members == n_members);
    own.max_by(|one, other| one.taken().total_cmp(&other.taken())).expect("a line").clone()
}

/// Returns what a command prints about a scenario, on one line.
fn screen(command: &str, scenario: &Scenario) -> String {
    let place = Place::new();
    place.write("case.toml", &scenario.resolved);
    let arguments: Vec<&str> = command.split(' ').chain(["case.toml"]).collect();
    let output = place.folkmoot(&arguments);

    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_sum_if_nobody_objects_counts_no_objections() {
    let scenario = case("sum_if_nobody_objects_counts_objections", &[]);
    let text = screen("stress --replicates 10 --no-mitigations", &scenario);

    assert!(text.contains("The manager could take all of it, if nobody objects."), "{text}");
    assert!(text.contains("The manager, by overcharging on a request of €"), "{text}");
}

#[test]
fn a_limit_does_not_raise_the_loss_by_deception() {
    let scenario = case("limit_seems_to_raise_the_loss", &[]);
    let limit = ("bodies.board.limit", "{ amount = 200_000, within = '90 days' }");
    let limited = case("limit_seems_to_raise_the_loss", &[limit]);
    let [now, then] = [scenario, limited].map(|it| largest(&find(&it).lines, Deception, 1).taken());
    assert!(then <= 1.15 * now, "{now} and {then}");
}

#[test]
fn a_second_signer_confesses_only_if_the_scenario_says_so() {
    let taken = |edits| {
        largest(&find(&case("second_signer_is_assumed_to_confess", edits)).lines, Rules, 2).taken()
    };
    assert!(taken(&[]) > 160_000.0);
    assert!(taken(&[("prices.confession", "10%")]) < 40_000.0);
}

#[test]
fn a_total_with_a_referral_is_taken_in_each_period() {
    let line = largest(&find(&case("total_is_not_taken_in_each_period", &[])).lines, Rules, 1);
    assert_eq!((line.bound, line.taken()), (Some(100_000.0), 100_000.0));
}

#[test]
fn a_ring_uses_every_kind_of_spending() {
    let paths =
        ["grants", "events", "travel", "equipment"].map(|it| format!("decisions.{it}.limit"));
    let edits = paths.each_ref().map(|it| (it.as_str(), "{ amount = 38_000, within = '90 days' }"));
    let line = largest(&find(&case("ring_uses_every_kind_of_spending", &edits)).lines, Rules, 3);

    assert_eq!(line.bound, Some(4.0 * 5.0 * 38_000.0));
    assert!(line.taken() > 550_000.0, "{}", line.taken());
}

#[test]
fn a_ring_is_chosen_by_what_it_takes_from_others() {
    let line = largest(&find(&case("ring_steals_its_own_money", &[])).lines, Rules, 6);
    assert_eq!(line.attack.unwrap().adversary.insiders.group, "builders");
}

#[test]
fn only_a_refundable_pledge_is_a_thiefs_own_money() {
    let share_of_others = |takes| {
        let edits = [("people.builders.pledge", "50_000"), ("exit", takes)];
        let line = largest(&find(&case("ring_steals_its_own_money", &edits)).lines, Rules, 6);
        let attack = line.attack.unwrap();
        (100.0 * attack.taken_from_others / attack.taken).round() as u32
    };
    assert_eq!(share_of_others("{ takes = 'pro_rata' }"), 40);
    assert_eq!(share_of_others("{ takes = 'nothing' }"), 100);
}

#[test]
fn check_warns_of_a_notice_that_outlasts_the_grace_period() {
    for (notice, warns) in [("6 days", false), ("7 days", true)] {
        let text =
            screen("check", &case("ring_steals_its_own_money", &[("exit.notice.length", notice)]));
        assert_eq!(text.contains("ends too late for the grace period"), warns, "{text}");
    }
}

#[test]
fn a_super_quorum_below_the_quorum_makes_a_smaller_ring_and_a_warning() {
    for (share, n_members) in [(20, 4), (40, 8)] {
        let route = format!(
            "[{{ vote = {{ body = 'board', period = '7 days', quorum.for_and_abstain = '40%', early.super = '{share}%' }} }}]"
        );
        let scenario =
            edited(HALL, &[("people.trustees.count", "20"), ("decisions.projects.route", &route)]);

        let lines = find(&scenario).lines;
        assert_eq!(lines.iter().find(|it| it.basis == Silence).unwrap().n_members, n_members);
        assert_eq!(screen("check", &scenario).contains("super quorum is below"), share < 40);
    }
}

#[test]
fn a_plan_file_runs_although_the_scenario_studies_a_step_that_it_avoids() {
    let edits = [
        ("decisions.projects.route.board.when", "{ cost_above = 250 }"),
        ("without", "decisions.projects.route.board"),
    ];
    let lines = find(&edited(HALL, &edits)).lines;
    let attack = lines.iter().flat_map(|it| &it.attack).find(|it| it.scenario.contains("avoids"));

    let place = Place::new();
    place.write("line.toml", &attack.expect("a plan stays below the step").scenario);
    place.exits("run line.toml --replicates 2", 0);
}

#[test]
fn stress_and_run_count_the_same_habits() {
    let scenario = case("limit_seems_to_raise_the_loss", &[]);
    let [stress, run] = ["stress --no-mitigations", "run"]
        .map(|command| screen(&format!("{command} --replicates 40"), &scenario));
    let word_after = |text: &str, start: &str| {
        let (_, rest) = text.split_once(start).expect("the requests of a year");
        rest.split(' ').next().map(str::to_owned)
    };

    let of_run = word_after(&run, "Rejected Requests ");
    assert_eq!(word_after(&stress, "The simulation decides about "), of_run);
    assert!(stress.contains("none fail") && run.contains("none of the requests fail"));
}
