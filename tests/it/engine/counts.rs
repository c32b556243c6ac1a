//! Results of whole runs whose right value is known: early verdicts, locked stages, pending steps,
//! waits and delivered value.

use crate::support::{Place, parse, stdout};
use folkmoot_analysis::report::brief::analysis::Criterion;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::metrics::{Columns, Recorder};

/// A board that decides on one stream of requests; `more` adds to its last table and may add
/// others.
fn board(rule: &str, more: &str) -> String {
    format!(
        r#"schema = 1
question = "?"
horizon = "200 days"
[bodies.board]
kind = "council"
[proposals.ideas]
body = "board"
kind = "grants"
arrivals = "1 per week"
size = 1000
selective = false
[[decisions.grants.route]]
name = "sign"
{rule}
[people.members]
archetype = "domain_expert"
seats = ["board"]
pledge = 1_000_000
{more}
"#
    )
}

/// Runs a replicate, and returns its events and the values of some metrics.
fn run<const N: usize>(
    text: &str,
    replicate: u64,
    ids: [&str; N],
) -> (Vec<Event>, [Option<f64>; N]) {
    let scenario = parse(text);
    let mut sim = Simulation::new(&scenario, replicate);
    let mut record = Recorder::new(&scenario);
    let mut events = Vec::new();
    while sim.step() {
        record.observe(sim.world(), sim.events());
        events.extend_from_slice(sim.events());
    }
    let columns = Columns::of(&scenario);
    (
        events,
        ids.map(|id| {
            columns.all().find(|column| column.id == id).expect("a metric").value(&record)
        }),
    )
}

#[test]
fn delegated_votes_do_not_end_a_vote_that_members_can_still_turn() {
    let members = "count = 8\nalone = true\nattention = \"1 item per 3 days\"\ntrusts = [{ to = \"delegate\" }]\n\
                   [people.delegate]\narchetype = \"domain_expert\"\ncount = 1\nseats = [\"board\"]\nattention = 50";
    let first_outcome = |early: &str, replicate| {
        let rule = format!(
            "vote = {{ body = \"board\", period = \"14 days\", delegation = {{}}, early = \"{early}\" }}"
        );
        let (events, []) =
            run(&board(&rule, members).replace("200 days", "60 days"), replicate, []);
        events.into_iter().find_map(|event| {
            if let Event::Decided(id, outcome) = event {
                (id.idx() == 0).then_some(outcome)
            } else {
                None
            }
        })
    };
    let full: Vec<_> = (0..60).map(|replicate| first_outcome("never", replicate)).collect();
    assert!(full.contains(&Some(Outcome::Executed)) && full.contains(&Some(Outcome::Rejected)));
    for early in ["carried", "decided"] {
        assert_eq!(
            (0..60).map(|replicate| first_outcome(early, replicate)).collect::<Vec<_>>(),
            full,
            "{early}"
        );
    }
}

#[test]
fn pending_proposals_do_not_push_the_course_past_their_target() {
    let text = board(
        "vote = { body = \"board\", period = \"7 days\" }",
        "count = 5\nstake = 0\nattention = 1000\nexit_threshold = -99",
    );
    let text = text.replace("\"1 per week\"", "5\nmerit = 2").replace("size = 1000", "size = 1");
    let (_, [distance, decisions]) = run(&text, 0, ["purpose_distance", "decisions_grants"]);
    assert!(
        decisions > Some(500.0) && distance < Some(1.0),
        "{distance:?} after {decisions:?} decisions"
    );
}

/// Two members who stay and one who soon leaves.
const ONE_LEAVES: &str = "count = 2\nattention = 5\ntheta = 9\nexit_threshold = -99\n\
                          [people.restless]\narchetype = \"domain_expert\"\ncount = 1\nseats = [\"board\"]\nattention = 5\nexit_threshold = 5";

#[test]
fn a_stage_that_nothing_can_pass_is_locked_and_decides_nothing() {
    for (rule, is_locked) in [
        ("council = { body = \"board\", approvals = 3 }", true),
        ("council = { body = \"board\", approvals = 2 }", false),
        ("council = { body = \"board\", approvals = 2 }\nrecuse = \"proposer\"", true),
        (
            "council = { body = \"board\", approvals = 3 }\nlapses_after = \"9 days\"\non_lapse = \"continue\"",
            true,
        ),
        (
            "vote = { body = \"board\", period = \"3 days\", quorum = { participation_weight = 3 } }",
            true,
        ),
        (
            "vote = { body = \"board\", period = \"3 days\", quorum = { participation = \"100%\" } }",
            false,
        ),
    ] {
        let (events, [survived, locked, decisions]) =
            run(&board(rule, ONE_LEAVES), 0, ["survived", "ended_locked", "decisions_grants"]);
        assert_eq!(
            [survived, locked],
            [!is_locked, is_locked].map(|truth| Some(f64::from(truth))),
            "{rule}"
        );
        let before_lock = events.iter().take_while(|event| !matches!(event, Event::Locked(..)));
        assert_eq!(
            decisions,
            Some(before_lock.filter(|event| matches!(event, Event::Decided(..))).count() as f64),
            "{rule}"
        );
    }
}

#[test]
fn the_trace_and_the_summary_name_a_lock() {
    let place = Place::new().with_plots("none");
    place.write("safe.toml", board("council = { body = \"board\", approvals = 3 }", ONE_LEAVES));
    let words = |args: &[&str]| {
        stdout(&place.folkmoot(args)).split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let trace = words(&["trace", "safe.toml", "--to", "90"]);
    assert!(
        trace.contains("stage sign of grants is locked: with two seats left")
            && trace.contains("fails automatically"),
        "{trace}"
    );
    assert!(
        words(&["run", "safe.toml", "--replicates", "3"]).contains("stays locked in 100 % of runs")
    );
}

#[test]
fn what_is_paid_for_at_once_is_delivered() {
    let text = |pays: &str| {
        board("council = { body = \"board\", approvals = 1 }", "count = 3")
            .replace("size =", &format!("pays = \"{pays}\"\nmerit = 2\nsize ="))
    };
    let [paid, unpaid] =
        ["at_once", "nothing"].map(|pays| run(&text(pays), 0, ["delivered_value_per_month"]).1[0]);
    assert!(paid > Some(0.0) && unpaid.is_none(), "{paid:?} {unpaid:?}");
    let (_, [nothing]) =
        run(&text("at_once").replace("\"1 per week\"", "1e-9"), 0, ["delivered_value_per_month"]);
    assert_eq!(nothing.map(f64::to_bits), Some(0), "zero has no sign");
}

#[test]
fn the_wait_is_reported_for_the_kind_that_the_rule_belongs_to() {
    let other = "count = 3\n[proposals.chores]\nbody = \"board\"\nkind = \"chores\"\narrivals = 1\nsize = 0\nselective = false\n\
                 [[decisions.chores.route]]\ntimelock = { delay = \"1 day\" }";
    let rule = "timelock = { delay = \"9 days\" }\n[[decisions.grants.route]]\nname = \"pause\"\ntimelock = { delay = \"2 days\" }";
    let board = |rule: &str, more: &str| {
        board(rule, more).replace("size = 1000", "size = 1000\npays = \"nothing\"")
    };
    let place = Place::new().with_plots("none");
    place.write(
        "two.toml",
        format!("without = \"decisions.grants.route.pause\"\n{}", board(rule, other)),
    );
    let summary = stdout(&place.folkmoot(&["run", "two.toml", "--replicates", "16", "--all"]))
        .replace('\n', " ");
    assert!(
        summary.contains(
            "The time that the steps take for decisions on grants rises from 9 days to 11."
        ),
        "{summary}"
    );
    let sets = [board(rule, other), board("timelock = { delay = \"9 days\" }", other)]
        .map(|text| parse(&text));
    let criteria = crate::support::criteria::criteria_of(&sets, 4);
    assert_eq!([0, 1].map(|set| criteria.typical(set, Criterion::Wait)), [Some(11.0), Some(9.0)]);
}

#[test]
fn power_over_the_whole_route_counts_vetoes() {
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/mechanisms/no_with_veto.toml");
    let power = stdout(&Place::new().folkmoot(&["power", scenario])).replace('\n', " ");
    assert!(power.contains("10 of the 15") && power.contains("6 can stop it"), "{power}");
}
