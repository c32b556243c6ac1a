//! When the money runs out, the shortfall if the largest funder leaves, and missed quorums, where
//! the answer is known.

use crate::support::owned;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::{Columns, Recorder};
use folkmoot_engine::scenario::Scenario;

/// Two funders give 30 500 and 10 000. Every request costs 1 000 and is paid after a day; one comes
/// each day on average.
const GRANTS: &str = r#"
schema = 1
question = "How long does the money last?"
horizon = "1 year"
[people.large]
archetype = "hands_off_funder"
count = 1
seats = ["board"]
pledge = 30_500
exit_threshold = -1000
renewal = -1000
[people.small]
archetype = "hands_off_funder"
count = 1
seats = ["board"]
pledge = 10_000
exit_threshold = -1000
[bodies.board]
kind = "council"
[proposals.ideas]
body = "board"
kind = "grants"
arrivals = "1 per day"
size = 1000
selective = false
pays = "at_once"
[[decisions.grants.route]]
name = "pay"
timelock = { delay = "1 day" }
"#;

/// Runs [`GRANTS`] with edits. Returns these metrics, and the first day that ended with less than 1
/// 000 uncommitted.
fn measure<const N: usize>(
    edits: &[(&str, &str)],
    ids: [&str; N],
) -> ([Option<f64>; N], Option<u32>) {
    let edits = owned(edits);
    let (scenario, _) = Scenario::parse_with("grants", GRANTS, &edits)
        .unwrap_or_else(|problems| panic!("{problems}"));
    let mut simulation = Simulation::new(&scenario, 0);
    let mut record = Recorder::new(&scenario);
    let mut first_short = None;
    while simulation.step() {
        let world = simulation.world();
        record.observe(world, simulation.events());
        first_short = first_short
            .or((world.treasury().at_hand().major() < 1000.0).then(|| world.now().0 - 1));
    }
    let columns = Columns::of(&scenario);
    (
        ids.map(|id| {
            columns.all().find(|column| column.id == id).expect("a metric").value(&record)
        }),
        first_short,
    )
}

const MONEY: [&str; 4] =
    ["money_uncommitted", "ended_without_money", "money_runs_out_month", "survived"];

#[test]
fn money_has_run_out_once_a_typical_request_cannot_be_paid() {
    let (values, day) = measure(&[], MONEY);
    assert!((31..=60).contains(&day.expect("it runs short")), "{day:?}");
    assert_eq!(values, [500.0, 1.0, 2.0, 0.0].map(Some));
    let (values, _) = measure(&[("treasury.reserve", "20000")], MONEY);
    assert_eq!(values, [20_500.0, 1.0, 1.0, 0.0].map(Some), "a reserve pays no request");
    let (values, _) = measure(&[("people.large.pledge", "1000000")], MONEY);
    assert_eq!(values[1..], [Some(0.0), None, Some(1.0)]);
}

#[test]
fn money_that_is_still_to_come_counts_unless_it_is_being_withheld() {
    let tranches = ("people.large.tranches", r#"{ count = 3, every = "200 days" }"#);
    let has_run_out = |edits: &[(&str, &str)]| {
        let ([left, has_run_out], _) = measure(edits, ["money_uncommitted", "ended_without_money"]);
        assert!(left < Some(1000.0), "{edits:?} ends with {left:?}");
        has_run_out
    };
    assert_eq!(has_run_out(&[tranches]), Some(0.0));
    assert_eq!(has_run_out(&[tranches, ("people.large.renewal", "1000")]), Some(1.0));
    assert_eq!(
        has_run_out(&[("treasury.income", r#"{ amount = 5000, every = "100 days" }"#)]),
        Some(0.0)
    );
}

#[test]
fn a_grant_that_is_spent_by_the_last_day_is_no_standstill() {
    let day = measure(&[], MONEY).1.expect("it runs short");
    let ending = |horizon: u32| {
        measure(&[("horizon", &format!("\"{horizon} days\""))], ["ended_without_money", "survived"])
            .0
    };
    assert_eq!(ending(day + 2), [Some(1.0), Some(1.0)]);
    assert_eq!(ending(day + 10), [Some(1.0), Some(0.0)]);
}

#[test]
fn the_shortfall_is_what_the_largest_funder_can_take_along_or_withhold() {
    let exit = ("exit", r#"{ takes = "own_uncommitted", notice = { length = "0 days" } }"#);
    let tranches = ("people.large.tranches", r#"{ count = 4, every = "7 days" }"#);
    // Nearly all the money is planned for, so the shortfall is about a share of what is paid in.
    for (edits, expected) in [
        (&[exit][..], 30_500.0 / 40_500.0),
        (&[], 0.0),
        (&[tranches], 0.75 * 30_500.0 / 40_500.0),
        (
            &[exit, ("treasury.income", r#"{ amount = 5000, every = "100 days" }"#)],
            45_500.0 * 30_500.0 / 40_500.0 / 60_500.0,
        ),
        (&[exit, ("people.large.pledge", "2000000"), ("people.small.pledge", "1000000")], 0.0),
    ] {
        let ([shortfall], _) = measure(edits, ["funder_shortfall"]);
        assert!(
            shortfall.is_some_and(|share| (share - expected).abs() < 0.02),
            "{edits:?}: {shortfall:?}, not {expected}"
        );
    }
}

#[test]
fn only_meetings_with_business_count_as_missing_their_quorum() {
    let missed = |stage: &str, reconvene: &str| {
        let meets =
            format!(r#"{{ every = "1 day", attendance = "50%", quorum = "100%"{reconvene} }}"#);
        let edits = [
            ("bodies.board.meets", meets.as_str()),
            ("decisions.grants.route", stage),
            ("horizon", "\"4 years\""),
        ];
        let busy = [("proposals.ideas.arrivals", "\"5 per day\""), ("proposals.ideas.size", "1")];
        measure(&[&edits[..], &busy].concat(), ["missed_quorum_share"]).0[0].expect("a share")
    };
    let consent = r#"[{ consent = { body = "board" } }]"#;
    // Both members come to one meeting in four; the standard error is 0.011.
    assert!((missed(consent, "") - 0.75).abs() < 0.04, "{}", missed(consent, ""));
    assert!(
        missed(r#"[{ timelock = { delay = "1 day" } }]"#, "") <= 0.0,
        "nothing waits for the board"
    );
    assert!(
        missed(consent, r#", reconvene = { after = "1 day" }"#) < 0.02,
        "a reconvened meeting needs no quorum"
    );
}
