//! Links between rules and behaviour that a board would check first, each with its control.

use crate::engine::people::mean;
use crate::support::edited;
use folkmoot_base::rules::optimistic::Ground;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::Scenario;
use std::collections::BTreeSet;

/// A board of five decides on the grants that applicants ask for.
const FUND: &str = r#"
schema   = 1
question = "Who gets a grant?"
horizon  = "2 years"

treasury.balance  = 9_000_000
people.trustees   = { archetype = "community_representative", count = 5, seats = ["board"] }
people.applicants = { archetype = "community_member", count = 10, seats = ["applicants"] }
bodies.board      = { kind = "council", meets = { every = "30 days" } }
bodies.applicants = { kind = "stakeholder_group" }

proposals.grants = { body = "applicants", kind = "grant", pays = "at_once", arrivals = "5 per month", size = 10_000, selective = false }
decisions.grant.route = [{ name = "board", vote = { body = "board" } }]
"#;

/// Donors decide on the work of a team, one of whose members may steal.
const LAB: &str = r#"
schema   = 1
question = "What does the team get done?"
horizon  = "3 years"

people.donors = { archetype = "institutional_funder", count = 8, pledge = 200_000, seats = ["board"] }
bodies.board  = { kind = "council", meets = { every = "30 days" } }
cells.lab     = { members = 8, work = { arrivals = "3 per month", size = 8_000 } }
decisions.operational.route = [{ name = "board", vote = { body = "board" } }]
"#;

const THIEF: [(&str, &str); 2] = [
    (
        "adversary",
        "{ insiders = { group = 'lab', seats = 1 }, \
         plan = [{ self_deal = { share_of_pool = '5%', diverted = '90%', every = '30 days' } }] }",
    ),
    ("captured.drained_above", "10%"),
];

fn each_event(scenario: &Scenario, replicate: u64, see: &mut dyn FnMut(&Simulation, &Event)) {
    let mut run = Simulation::new(scenario, replicate);
    while run.step() {
        run.events().iter().for_each(|event| see(&run, event));
    }
}

#[test]
fn a_question_does_not_erase_what_an_expert_has_said() {
    let lay = ("people.trustees.context", "0.1");
    let expert = ("people.expert", "{ archetype = 'domain_expert', count = 1, context = 1 }");
    let harm = |edits: &[(&str, &str)]| mean(&edited(FUND, edits), "harm_passed_share", 10);

    assert!(harm(&[lay, expert, ("bodies.board.liaison", "expert")]) < 0.1);
    assert!(harm(&[lay]) > 0.3);
}

#[test]
fn whoever_objects_to_self_dealing_and_is_outvoted_reports_it() {
    let n_unreported = |candour: &str| {
        let veto = "[{ optimistic = { body = 'board', window = '3 days', objections.seats = 8 } }]";
        let edits = [
            ("decisions.operational.route", veto),
            ("bodies.board", "{ kind = 'stakeholder_group' }"),
            ("adversary.plan.0.self_deal.diverted", "50%"),
            ("vigilance.candour", candour),
            ("vigilance.reaction", "0"),
        ];
        let scenario = edited(LAB, &[&THIEF[..], &edits].concat());

        let mut accused = BTreeSet::new();
        let mut n_unreported = 0;
        each_event(&scenario, 0, &mut |_, event| match *event {
            Event::Objected(_, proposal, Ground::SelfDealing) => _ = accused.insert(proposal),
            Event::Warned(_, proposal) => _ = accused.remove(&proposal),
            Event::Decided(proposal, Outcome::Executed) => {
                n_unreported += u32::from(accused.contains(&proposal))
            }
            _ => {}
        });
        n_unreported
    };

    assert_eq!(n_unreported("100%"), 0);
    assert!(n_unreported("0%") > 3);
}

#[test]
fn donors_stay_in_a_fund_that_meets_twice_a_year() {
    let rare = ("bodies.board.meets.every", "6 months");
    let may_leave = ("people.donors.leaves_over", "anything");
    let left = |edits: &[(&str, &str)]| mean(&edited(LAB, edits), "funders_left_share", 20);

    assert!(left(&[rare, may_leave]) < 0.27);
    assert!(left(&[rare, may_leave, ("feelings.delay_per_day", "0.05")]) > 0.5);
}

#[test]
fn a_round_funds_the_best_of_the_requests_that_all_approve() {
    let knowing = [("people.trustees.context", "1"), ("people.trustees.attention", "5 per day")];
    let round = "[{ round = { body = 'board', every = '180 days', budget = 60_000 } }]";
    let in_rounds = [("decisions.grant.route", round), ("bodies.board", "{ kind = 'council' }")];
    let value = |edits: &[(&str, &str)]| {
        mean(&edited(FUND, &[&knowing[..], edits].concat()), "value_for_money", 5)
    };

    // The board's own vote funds all that is good.
    assert!(value(&in_rounds) > 1.5 * value(&[]));
}

#[test]
fn a_refused_thief_does_not_slow_the_team_but_refused_honest_requests_do() {
    let motivation = |edits: &[(&str, &str)]| {
        let knowing = [("people.donors.context", "1")];
        mean(&edited(LAB, &[&knowing[..], edits].concat()), "motivation", 5)
    };
    let usual = motivation(&[]);

    assert!((motivation(&THIEF) - usual).abs() < 0.02);
    assert!(motivation(&[("people.donors.rho", "5")]) < usual - 0.1);
}

#[test]
fn an_absent_member_reads_the_minutes_only_of_what_has_passed_its_last_step() {
    let n_reading_at_once = |route: &str| {
        let edits = [
            ("decisions.grant.route", route),
            ("bodies.board.meets.attendance", "60%"),
            ("people.trustees.attention", "0"),
        ];
        let mut n_reads = 0.0;
        let mut n_decisions = 0.0;
        each_event(&edited(FUND, &edits), 0, &mut |_, event| {
            n_reads += f64::from(matches!(event, Event::Read(..)));
            n_decisions += f64::from(matches!(event, Event::Decided(..)));
        });
        n_reads / n_decisions
    };
    let vote = "{ vote = { body = 'board' } }";
    let veto = "{ optimistic = { body = 'board', window = '1 day', objections.seats = 1 } }";

    // Three of the five attend.
    assert!(n_reading_at_once(&format!("[{vote}, {veto}]")) < 3.5);
    assert!(n_reading_at_once(&format!("[{vote}]")) > 4.0);
}

#[test]
#[ignore = "slow"]
fn more_meetings_do_not_raise_the_chance_of_a_standstill() {
    let standstill = |months: &str, attendance: &str| {
        let meets =
            format!("{{ months = {months}, quorum = '> 50%', attendance = '{attendance}' }}");
        let policies = "{ body = 'office', kind = 'policy', size = 0, arrivals = '3 per year' }";
        let edits = [
            ("bodies.board.meets", meets.as_str()),
            ("people.staff", "{ archetype = 'core_team_member', count = 3, seats = ['office'] }"),
            ("bodies.office", "{ kind = 'council', meets = { every = '1 month' } }"),
            ("proposals.policy", policies),
            ("decisions.policy", "{ route = [{ vote = { body = 'office' } }] }"),
        ];
        1.0 - mean(&edited(FUND, &edits), "survived", 300)
    };
    let twice = "['April', 'October']";
    let quarterly = "['January', 'April', 'July', 'October']";

    assert!(standstill(quarterly, "45%") < standstill(twice, "45%") + 0.06);
    assert!(standstill(twice, "45%") > standstill(twice, "100%") + 0.15);
}

#[test]
fn a_cap_neither_shortens_the_wait_nor_saves_hours_but_refuses_requests() {
    let costs = ("proposals.grants.size", "{ lognormal = { median = 10_000, sigma = 0.7 } }");
    let plain = edited(FUND, &[costs]);
    let capped = edited(FUND, &[costs, ("decisions.grant.limit", "{ request = 10_000 }")]);
    let change = |metric: &str| mean(&capped, metric, 10) - mean(&plain, metric, 10);

    assert!(change("request_wait_days").abs() < 1.0);
    assert!(change("governance_hours_per_decision") >= 0.0);
    assert!(change("good_blocked_share") > 0.3);
}
