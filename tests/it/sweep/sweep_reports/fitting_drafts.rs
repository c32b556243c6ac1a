//! Laws on the sweeps that `--vary` drafts for organisations unlike the flagship: with a manager's
//! limit, with applicants who have no vote, and with a crowd.

use crate::support::{Place, Row};
use folkmoot_runs::plan::{Overrides, Plan};

const HEAD: &str = "schema = 1\nquestion = 'Which rule?'\nhorizon = '1 year'\n";

/// A manager signs alone up to a limit, and a board of some size decides above it.
fn with_manager(limit: u32, n_directors: u32) -> String {
    format!(
        "{HEAD}treasury.balance = 300_000
people.manager   = {{ archetype = 'core_team_member', count = 1, seats = ['manager'] }}
people.directors = {{ archetype = 'strategic_partner', count = {n_directors}, seats = ['board'] }}
bodies.manager   = {{ kind = 'council' }}
bodies.board     = {{ kind = 'council', meets = {{ every = '1 month', quorum = '> 50%' }} }}
proposals.bills  = {{ body = 'manager', kind = 'bill', pays = 'at_once', arrivals = '2 per month', size = {{ uniform = [{}, {}] }} }}
decisions.bill.route = [
    {{ name = 'manager', when.cost_at_most = {limit}, executive.body = 'manager' }},
    {{ name = 'board', when.cost_above = {limit}, vote.body = 'board' }},
]",
        limit / 2,
        limit * 2
    )
}

/// Only a team may ask, and a panel of some size decides.
fn with_applicants(n_judges: u32) -> String {
    format!(
        "{HEAD}people.donors = {{ archetype = 'hands_off_funder', count = 3, pledge = 100_000 }}
people.judges  = {{ archetype = 'domain_expert', count = {n_judges}, seats = ['panel'] }}
bodies.panel   = {{ kind = 'council', meets = {{ every = '14 days', attendance = '90%' }} }}
cells.research = {{ members = 5, work = {{ arrivals = '2 per month', size = 4_000 }} }}
decisions.operational = {{ brought_by = ['research'], route = [{{ vote.body = 'panel' }}] }}"
    )
}

/// A crowd with some turnout votes in writing, and one of it holds a fifth of the votes.
fn with_crowd(n_members: u32, percent: u32) -> String {
    let pledge = n_members * 2_500;
    format!(
        "{HEAD}people.largest = {{ archetype = 'strategic_partner', count = 1, pledge = {pledge}, seats = ['members'], turnout = '60%' }}
people.others  = {{ archetype = 'strategic_partner', count = {n_members}, pledge = 10_000, seats = ['members'], turnout = '{percent}%' }}
bodies.members = {{ kind = 'stakeholder_group' }}
cells.research = {{ members = 8, work = {{ arrivals = '2 per month', size = 4_000 }} }}
decisions.operational.route = [{{ name = 'vote', vote = {{ body = 'members', period = '7 days', weight = 'contribution' }} }}]"
    )
}

fn managers() -> Vec<String> {
    [(2_000, 3), (10_000, 5), (500, 7)].map(|(limit, n)| with_manager(limit, n)).into()
}

fn crowds() -> Vec<String> {
    [(30, 25), (60, 10), (40, 55)].map(|(n, percent)| with_crowd(n, percent)).into()
}

fn place_with(text: &str) -> Place {
    let place = Place::new().with_plots("svg");
    place.write("rules.toml", text);
    place
}

fn drafted(place: &Place, rule: &str) -> Plan {
    let plan = folkmoot_sweep::vary(
        &place.path("rules.toml"),
        None,
        &[rule.to_owned()],
        Overrides::default(),
        false,
    );
    plan.expect("the rule can be varied")
}

/// A finished sweep: its screen, and the runs of each point.
struct Sweep {
    screen: String,
    points: Vec<Vec<Row>>,
}

impl Sweep {
    fn of(text: &str, rule: &str) -> Sweep {
        let place = place_with(text);
        let line = ["sweep", "rules.toml", "--vary", rule, "--replicates", "6", "--out", "out"];
        let screen = place.printed(&line);

        let runs = place.rows("out/runs.csv");
        let points = runs.chunk_by(|one, next| one["point"] == next["point"]);
        Sweep { screen, points: points.map(<[Row]>::to_vec).collect() }
    }

    fn means(&self, id: &str) -> Vec<f64> {
        self.points.iter().map(|runs| mean(runs, id)).collect()
    }
}

fn mean(runs: &[Row], id: &str) -> f64 {
    runs.iter().filter_map(|run| run[id].parse::<f64>().ok()).sum::<f64>() / runs.len() as f64
}

#[test]
#[ignore = "gate"]
fn the_drafted_thieves_can_steal_and_leave_somebody_honest() {
    for text in [managers(), [3, 5, 9].map(with_applicants).into(), crowds()].concat() {
        let sweep = Sweep::of(&text, "capture");

        let most = sweep.means("drained_share").into_iter().fold(0.0, f64::max);
        assert!(most >= 0.1, "at most {most} is stolen:\n{}\n{text}", sweep.screen);
        let decided = sweep.means("requests_decided_per_year");
        assert!(decided.iter().all(|n| *n > 0.0), "{}\n{text}", sweep.screen);
    }
}

#[test]
#[ignore = "gate"]
fn a_crowd_can_meet_two_of_its_drafted_quorums() {
    for text in crowds() {
        let sweep = Sweep::of(&text, "quorum");
        let stated = sweep.points.iter().filter(|runs| {
            let turnout = &runs[0]["people.others.turnout"];
            text.contains(&format!("turnout = '{turnout}'"))
        });

        // The first setting has no quorum.
        let work: Vec<f64> = stated.map(|runs| mean(runs, "followed_value_per_month")).collect();
        let n_usable = work[1..].iter().filter(|it| **it >= work[0] / 3.0).count();
        assert!(n_usable >= 2, "{}", sweep.screen);
        assert!(sweep.screen.contains("the largest can stop"), "{}", sweep.screen);
    }
}

#[test]
#[ignore = "gate"]
fn every_drafted_sweep_has_the_present_rules() {
    for text in [managers(), vec![with_applicants(5)], crowds()].concat() {
        let place = place_with(&text);
        for rule in ["quorum", "capture"] {
            assert!(drafted(&place, rule).present_setting.is_some(), "{rule}:\n{text}");
        }
    }
}

#[test]
fn a_quorum_of_more_than_half_takes_the_place_of_half() {
    let plan = drafted(&place_with(&with_manager(2_000, 5)), "quorum");
    let mut quorums: Vec<&str> = plan.points.iter().map(|it| it.values[0].as_str()).collect();
    quorums.dedup();
    assert_eq!(quorums, ["0%", "25%", "> 50%", "75%", "100%"]);
}

#[test]
fn no_power_and_no_wait_are_shown_where_nothing_passes() {
    let place = place_with(&with_crowd(30, 25));
    let axis = "decisions.operational.route.vote.vote.quorum=[{ participation = '100%' }]";
    let screen = place.printed(&["sweep", "rules.toml", "--vary", axis, "--replicates", "3"]);

    let row =
        screen.lines().find(|line| line.starts_with("participation 100%")).expect("it has a row");
    assert!(row.matches('%').count() == 1 && !row.contains("day"), "{screen}");
    assert!(screen.contains("- Left out, because failing requests would distort it."), "{screen}");
}

#[test]
fn the_time_to_object_is_not_varied_where_a_stated_turnout_overrides_it() {
    let plan = drafted(&place_with(&with_crowd(30, 25)), "veto");
    let has_axis = |end: &str| plan.axes.iter().any(|axis| axis.path.ends_with(end));
    assert!(has_axis("objections.seats") && !has_axis("window"));
}

#[test]
fn a_veto_that_an_emergency_skips_still_has_its_control() {
    let veto = "{ name = 'veto', optimistic = { body = 'board', window = '3 days', objections.seats = 2 } },\n]";
    let urgent = "\ndecisions.bill.urgent = { share = '10%', skips = ['veto'] }";
    let text =
        with_manager(2_000, 5).strip_suffix(']').expect("it ends so").to_owned() + veto + urgent;

    let plan = drafted(&place_with(&text), "veto");
    assert_eq!(plan.points.iter().filter(|point| point.values[0] == "none").count(), 1);
}

#[test]
fn set_edits_the_scenario_before_the_sweep_is_drafted() {
    let text = with_manager(2_000, 5);
    let points = |text: &str, options: &[&str]| {
        let place = place_with(text).with_plots("none");
        let line = ["sweep", "rules.toml", "--vary", "quorum", "--replicates", "1", "--out", "out"];
        place.printed(&[&line[..], options].concat());
        place.read("out/points.csv")
    };

    let by_option = points(&text, &["--set", "bodies.board.meets.quorum=60%"]);
    assert_eq!(by_option, points(&text.replace("> 50%", "60%"), &[]));
}
