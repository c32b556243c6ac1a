//! People who notice, remember and react: what somebody who knows organisations expects of them.
//! Each answer was once another.

use crate::engine::random::Choices;
use crate::support::{edited, load};
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::metrics::Columns;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Worker;
use std::sync::atomic::AtomicBool;

/// The mean of a metric over so many replicates.
pub fn mean(scenario: &Scenario, metric: &str, replicates: u64) -> f64 {
    let stop = AtomicBool::new(false);
    let mut worker = Worker::new(scenario, &stop).without_series().with_metrics(&[metric.into()]);
    let values: Vec<f64> =
        (0..replicates).filter_map(|replicate| worker.run(replicate)?.metrics[0]).collect();
    assert!(!values.is_empty(), "no run has a value of {metric}");
    values.iter().sum::<f64>() / values.len() as f64
}

/// An assembly of forty in which thirty work for the adversary.
const MAJORITY: &str = r#"
schema   = 1
question = "Does an adversary with three quarters of the seats get its way?"
horizon  = "2 years"
[people.funder]
archetype = "hands_off_funder"
count  = 1
pledge = 1_000_000
[people.members]
archetype = "community_member"
count = 40
seats = ["assembly"]
[bodies.assembly]
kind = "community"
[cells.team]
members = 5
work = { arrivals = "1 per month", size = 10_000 }
[[decisions.operational.route]]
vote = { body = "assembly", period = "7 days", quorum = { participation = "50%" } }
[adversary]
insiders = { group = "members", seats = 30 }
plan     = [{ self_deal = { share_of_pool = "5%", every = "60 days" } }]
[captured]
by_harm = true
"#;

#[test]
fn insiders_who_hold_a_majority_capture_a_majority_vote_whatever_their_attention() {
    for sets in
        [&[][..], &[("people.members.attention", "0")], &[("adversary.insiders.seats", "40")]]
    {
        assert!(mean(&edited(MAJORITY, sets), "captured", 20) > 0.95, "{sets:?}");
    }
    // Ten of forty are no quorum by themselves.
    let few =
        edited(MAJORITY, &[("adversary.insiders.seats", "10"), ("people.members.attention", "0")]);
    assert!(mean(&few, "captured", 20) < 0.05);
}

#[test]
fn capture_has_no_value_where_nobody_attacks_or_nothing_counts_as_it() {
    let stop = AtomicBool::new(false);
    for (sets, has_value) in
        [(&[][..], true), (&[("adversary", "none")], false), (&[("captured", "none")], false)]
    {
        let scenario = edited(MAJORITY, sets);
        let run = Worker::new(&scenario, &stop).run(0).expect("nobody stops it");
        let columns = Columns::of(&scenario);
        for id in ["captured", "captured_by_harm"] {
            let at = columns.all().position(|column| column.id == id).expect("it is measured");
            assert_eq!(run.metrics[at].is_some(), has_value, "{id} with {sets:?}");
        }
    }
}

/// Lazy consensus: one objection within three days stops it.
const LAZY: &str = r#"
schema   = 1
question = "Does a bigger theft attract more attention?"
horizon  = "1 year"
[people.funder]
archetype = "hands_off_funder"
count  = 1
pledge = 1_000_000
[people.members]
archetype = "domain_expert"
count = 6
seats = ["members"]
[people.insider]
archetype = "core_team_member"
count = 1
seats = ["members"]
[bodies.members]
kind = "community"
[cells.team]
members = 5
work = { arrivals = "2 per month", size = 5_000 }
[[decisions.operational.route]]
optimistic = { body = "members", window = "3 days", objections = { seats = 1 } }
[adversary]
insiders = { group = "insider", seats = 1 }
plan     = [{ self_deal = { share_of_pool = "1%", every = "60 days" } }]
[captured]
by_harm = true
"#;

#[test]
#[ignore = "gate"]
fn a_theft_never_passes_more_easily_because_it_is_bigger() {
    let passes =
        |sets: &[(&str, &str)]| mean(&edited(LAZY, sets), "harm_passed_share_adversary", 150);
    let of = |share| passes(&[("adversary.plan.0.self_deal.share_of_pool", share)]);
    let shares = [of("0.1%"), of("1%"), of("5%"), of("20%"), of("50%")];
    // Half a percent is what chance may do.
    assert!(shares.is_sorted_by(|less, more| *more <= less + 0.005), "{shares:?}");
    assert!(shares[4] < 0.5 * shares[0], "{shares:?}");
    // Where no share of the money is material, it does not matter how large it is.
    let blind = |share| {
        passes(&[
            ("adversary.plan.0.self_deal.share_of_pool", share),
            ("vigilance.materiality", "100%"),
        ])
    };
    assert!(blind("20%") > 2.0 * shares[3], "{} {}", blind("20%"), shares[3]);
}

/// An assembly of 500 that votes on small and on large requests.
const ASSEMBLY: &str = r#"
schema   = 1
question = "Do more people vote when more money is at stake?"
horizon  = "2 years"
[people.funder]
archetype = "hands_off_funder"
count  = 1
pledge = 100_000_000
[people.members]
archetype = "community_member"
count     = 500
seats     = ["assembly"]
alone     = true
attention = "1 item per 14 days"
[bodies.assembly]
kind = "community"
[proposals.large]
body = "assembly"
kind = "large"
arrivals = "1 per 30 days"
size = 1_000_000
pays = "at_once"
[[decisions.large.route]]
vote = { body = "assembly", period = "7 days", quorum = { participation = "10%" } }
"#;

#[test]
fn more_people_vote_when_more_is_at_stake() {
    let turnout = |size| {
        mean(
            &edited(ASSEMBLY, &[("proposals.large.size", size), ("vigilance.materiality", "0.1%")]),
            "participation",
            3,
        )
    };
    let [small, large, huge] = ["10_000", "1_000_000", "10_000_000"].map(turnout);
    assert!((small - 0.393).abs() < 0.02, "half a reading in seven days: {small}");
    assert!(large > small + 0.2 && huge > large + 0.1, "{small} {large} {huge}");
}

/// Stewards pass a theft of 60 % of the money. It waits, and forty stakers may protest and leave
/// with their share.
const PENDING: &str = r#"
schema   = 1
question = "Does a timelock with a right to protest save the money?"
horizon  = "1 year"
seed     = 7
[people.stakers]
archetype = "domain_expert"
count     = 40
seats     = ["stakers"]
exit_threshold = { uniform = [-1.5, 0.5] }
omega     = "10%"
tokens    = { lognormal = { median = 100, sigma = 1 } }
pledge    = 10_000
[people.stewards]
archetype = "domain_expert"
count     = 3
seats     = ["stewards"]
attention = 5
theta     = 9
[bodies.stakers]
kind = "community"
[bodies.stewards]
kind = "council"
[cells.field]
members = 5
work    = { arrivals = "1 per week", size = 3_000, merit = { normal = { mean = 0.8, sd = 0.3 } }, selective = false }
[[decisions.operational.route]]
optimistic = { body = "stewards", window = "2 days", objections = { seats = 2 } }
[[decisions.operational.route]]
timelock = { delay = "3 days", held_by_protest = true }
[exit]
takes   = "pro_rata"
lock_up = "1 year"                      # only a rage quit leads out
[protest]
body        = "stakers"
first_seal  = "5%"
second_seal = "40%"
withdrawal  = { shortest = "30 days", grows = "15 days", longest = "60 days" }
[adversary]
insiders = { group = "stewards", seats = 3 }
merit    = 0
plan     = [{ self_deal = { share_of_pool = "60%", every = "5 years", from = "60 days" } }]
[captured]
by_harm = true
"#;

#[test]
fn a_right_to_protest_defends_against_what_is_pending() {
    let captured = |sets: &[(&str, &str)]| mean(&edited(PENDING, sets), "captured", 60);
    let short = captured(&[("decisions.operational.route.1.timelock.delay", "\"1 day\"")]);
    let long = captured(&[("decisions.operational.route.1.timelock.delay", "\"30 days\"")]);
    assert!(short < 0.95 && long < short, "{short} {long}");
    // Of requests that are made: a protest over something else may have closed the door on that
    // day.
    let paid =
        mean(&edited(PENDING, &[("vigilance.reaction", "0")]), "harm_passed_share_adversary", 60);
    assert!(paid > 0.99, "nobody is moved by what is pending");
}

/// One funder pays nine tenths of the money, every quarter; what has been paid is not refunded.
const RENEWAL: &str = r#"
schema   = 1
question = "Whose leaving would hurt most?"
horizon  = "1 year"
[people.lead]
archetype = "institutional_funder"
count     = 1
seats     = ["board"]
pledge    = 900_000
tranches  = { every = "90 days", count = 8 }
exit_threshold = -99
[people.others]
archetype = "institutional_funder"
count     = 4
seats     = ["board"]
pledge    = 25_000
tranches  = { every = "90 days", count = 8 }
exit_threshold = -99
[bodies.board]
kind  = "stakeholder_group"
[cells.team]
members  = 9
day_rate = 200
work     = { arrivals = "3 per week", size = 5_000 }
[[decisions.operational.route]]
consent = { body = "own_cell" }
[exit]
takes   = "own_uncommitted"
penalty = "100%"
"#;

#[test]
fn a_funder_who_may_stop_paying_is_depended_on() {
    assert!(mean(&edited(RENEWAL, &[]), "dependency_top", 20) > 0.5);
    let paid = [("people.lead.tranches.count", "1"), ("people.others.tranches.count", "1")];
    assert!(mean(&edited(RENEWAL, &paid), "dependency_top", 20) < 1e-9, "what has been paid stays");
    let right = [paid[0], paid[1], ("exit.penalty", "0")];
    assert!(
        mean(&edited(RENEWAL, &right), "dependency_top", 20) > 0.1,
        "who may take it along is depended on"
    );
    let locked = [right[0], right[1], right[2], ("exit.lock_up", "\"2 years\"")];
    assert!(
        mean(&edited(RENEWAL, &locked), "dependency_top", 20) < 1e-9,
        "whoever may not leave has no lever"
    );
}

/// All the money is given to the team as a budget at the start.
const BUDGET: &str = r#"
schema   = 1
question = "Does an organisation that has handed all its money to its team count as dead?"
horizon  = "1 year"
[people.funder]
archetype = "hands_off_funder"
count  = 1
pledge = 100_000
[cells.team]
members = 4
budget  = { amount = 100_000, every = "2 years" }
work    = { arrivals = "1 per week", size = 500 }
[[decisions.operational.route]]
consent = { body = "own_cell" }
"#;

#[test]
fn budgets_are_money() {
    let scenario = edited(BUDGET, &[]);
    assert!(mean(&scenario, "survived", 20) > 0.99);
    assert!(mean(&scenario, "runway_days", 20) > 300.0);
}

/// A review by a few readers, and a thief outside, drawn by number.
fn review(number: u64) -> String {
    let mut c = Choices::of("a review with a thief", number);
    let readers = c.between(3, 8);
    let objections = c.between(1, 2);
    let window = c.between(2, 8);
    let attention = c.between(5, 40);
    let context = c.between(20, 80);
    format!(
        r#"
schema   = 1
question = "A law"
horizon  = "1 year"
seed     = {number}
[people.readers]
archetype = "strategic_partner"
count     = {readers}
seats     = ["readers"]
attention = 0.{attention:02}
context   = 0.{context}
pledge    = 200_000
[people.officer]
archetype = "core_team_member"
count     = 1
seats     = ["office"]
[bodies.readers]
kind = "stakeholder_group"
[bodies.office]
kind = "council"
[[decisions.operational.route]]
optimistic = {{ body = "readers", window = "{window} days", objections = {{ seats = {objections} }} }}
[exit]
takes   = "nothing"
lock_up = "1 year"
[adversary]
insiders  = {{ group = "officer", seats = 1 }}
discovery = "60 days"
plan      = [{{ self_deal = {{ share_of_pool = "1%", every = "30 days" }} }}]
"#
    )
}

/// Thefts that pass, of a thousand, over organisations of many kinds.
fn thefts(set: impl Fn(&str) -> Vec<(String, String)>) -> f64 {
    let of = |number: u64| {
        let text = review(number);
        let sets = set(&text);
        let sets: Vec<(&str, &str)> =
            sets.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect();
        mean(&edited(&text, &sets), "harm_passed_share_adversary", 25)
    };
    (0..16).map(of).sum::<f64>() * 1_000.0 / 16.0
}

/// What a law says never to rise, up to what chance does to 4 800 thefts.
#[track_caller]
fn never_rises(law: &str, path: &str, values: &[&str]) -> Vec<f64> {
    let passed: Vec<f64> = values
        .iter()
        .map(|value| thefts(|_| vec![(path.to_owned(), (*value).to_owned())]))
        .collect();
    assert!(passed.is_sorted_by(|before, after| *after <= before + 12.0), "{law}: {passed:?}");
    passed
}

#[test]
#[ignore = "slow"]
fn whoever_can_defend_an_organisation_never_makes_it_easier_to_rob() {
    let size = never_rises(
        "a larger theft",
        "adversary.plan.0.self_deal.share_of_pool",
        &["0.2%", "2%", "20%"],
    );
    assert!(size[2] < 0.7 * size[0], "{size:?}");
    never_rises("readers who tell", "vigilance.candour", &["0", "1"]);
    let reaction = never_rises("people who react", "vigilance.reaction", &["0", "1", "3"]);
    assert!(reaction[1] < reaction[0], "{reaction:?}");
    never_rises("people who look sooner", "vigilance.materiality", &["100%", "5%", "0.5%"]);
    let longer = |days: u32| {
        move |_: &str| {
            vec![(
                "decisions.operational.route.0.optimistic.window".to_owned(),
                format!("\"{days} days\""),
            )]
        }
    };
    let [short, long] = [3, 12].map(|days| thefts(longer(days)));
    assert!(long < 0.5 * short, "a longer review: {short} {long}");
    let one_more = |text: &str| {
        let count = text
            .split("count     = ")
            .nth(1)
            .and_then(|rest| rest.lines().next())
            .expect("it has readers");
        vec![(
            "people.readers.count".to_owned(),
            (count.parse::<u32>().expect("a number") + 1).to_string(),
        )]
    };
    let [as_many, more] = [thefts(|_| Vec::new()), thefts(one_more)];
    assert!(more <= as_many + 12.0, "one more honest reader: {as_many} {more}");
}

#[test]
fn honest_noes_may_complete_a_quorum_that_counts_everybody() {
    let passes = |period: &str| {
        let sets = [
            ("people.members.count", "75"),
            ("adversary.insiders.seats", "15"),
            ("adversary.plan.0.self_deal.share_of_pool", "\"0.5%\""),
            ("decisions.operational.route.0.vote.quorum.participation", "\"30%\""),
            ("decisions.operational.route.0.vote.period", period),
        ];
        mean(&edited(MAJORITY, &sets), "harm_passed_share_adversary", 40)
    };
    let short = passes("\"4 days\"");
    let long = passes("\"7 days\"");
    assert!(
        short < 0.15 && long > short + 0.2,
        "a longer vote lets more thefts pass here: {short} {long}"
    );
}

#[test]
fn more_leave_the_more_is_stolen() {
    let nobody_reads = [
        ("people.members.attention", "0"),
        ("people.insider.attention", "0"),
        ("people.members.pledge", "10_000"),
    ];
    let exits = |share| {
        let theft = [
            ("adversary.plan.0.self_deal.share_of_pool", share),
            ("adversary.plan.0.self_deal.every", "\"5 years\""),
        ];
        mean(
            &edited(
                LAZY,
                &[&nobody_reads[..], &theft, &[("adversary.discovery", "\"10 days\"")]].concat(),
            ),
            "exits",
            60,
        )
    };
    let exits = ["1%", "10%", "30%", "60%"].map(exits);
    assert!(exits.is_sorted(), "{exits:?}");
    assert!(exits[3] > exits[0] + 3.0, "{exits:?}");
}

#[test]
fn where_nobody_diverts_hardly_anybody_is_distrusted() {
    let scenario = load("scenarios/all_honest.toml", &[]);
    let mut sim = Simulation::new(&scenario, 0);
    let mut distrust = 0.0;
    let mut n = 0.0;
    for replicate in 0..40 {
        sim.reset(replicate);
        while sim.step() {}
        distrust += sim.world().parties().distrust().iter().sum::<f64>();
        n += sim.world().parties().distrust().len() as f64;
    }
    assert!(distrust / n < 0.01, "{}", distrust / n);
}

#[test]
fn common_errors_do_not_go_away_with_more_judges() {
    let harm = |seats: &str, shared: &str| {
        let sets = [
            ("people.members.count", seats),
            ("vigilance.shared_error", shared),
            // The answer to a question is an error in common too.
            ("vigilance.second_look", "0"),
            ("people.members.attention", "50"),
        ];
        mean(&edited(JUDGES, &sets), "harm_passed_share", 12)
    };
    let [alone, few, many] = ["1", "9", "243"].map(|seats| harm(seats, "0"));
    assert!(
        alone > few + 0.05 && few > many + 0.05 && many < 0.15,
        "errors of their own: {alone} {few} {many}"
    );
    assert!(harm("243", "30%") > many + 0.1, "some of them in common");
}

/// A body that votes on many requests of which it has read everything.
const JUDGES: &str = r#"
schema   = 1
question = "Do more judges judge better?"
horizon  = "1 year"
value    = { trust_rate = 0 }
space    = { course = [0, 0], purpose_drift = 0, step_share = 0, step_noise = 0 }
exit     = { takes = "nothing", lock_up = "1 year" }
[people.members]
archetype = "community_member"
count     = 9
seats     = ["assembly"]
context   = 0.3
trust     = 0
alpha     = 0
rho       = 0
stake     = 0
alone     = true
[people.others]
archetype = "core_team_member"
count     = 1
seats     = ["office"]
[bodies.assembly]
kind = "community"
[bodies.office]
kind = "council"
[proposals.requests]
body      = "office"
kind      = "operational"
arrivals  = "1 per day"
size      = 1_000
merit     = { normal = { mean = 0, sd = 1 } }
selective = false
[[decisions.operational.route]]
vote = { body = "assembly", period = "3 days" }
"#;

/// Six who see everything, care about the course alone, and send back what they dislike.
const CIRCLE: &str = r#"
schema = 1
question = "?"
horizon = "1 year"
space.step_noise = 0.5
bodies.circle.kind = "council"
cells.team = { members = 5, work = { arrivals = "1 per week", size = 1000, merit = 0.3, risk = 0, selective = false } }
decisions.operational.route = [{ consent = { body = "circle" }, on_block.revise = { at_most = 3, takes = "1 day" } }]
[people.six]
archetype = "domain_expert"
count = 6
seats = ["circle"]
attention = 5
context = 1
rho = 0
theta = 0
stake = 3
ideal_spread = 0.3
leaves_over = "anything"
"#;

#[test]
fn an_objection_that_led_to_a_revision_was_not_overruled() {
    let exits = |sets: &[(&str, &str)]| mean(&edited(CIRCLE, sets), "exits", 30);
    let thick_skinned = ("feelings.overruled", "0");
    let unheard = ("decisions.operational.route.0.on_block", "continue");
    assert_eq!(exits(&[]).to_bits(), exits(&[thick_skinned]).to_bits());
    assert!(exits(&[unheard]) > exits(&[unheard, thick_skinned]));
}

/// Five who object to nothing dread a bad request while it waits, and then vote it down. Nothing
/// else happens.
const SCARE: &str = r#"
schema = 1
question = "?"
horizon = "1 year"
space = { step_share = 0, step_noise = 0 }
bodies = { all.kind = "council", office.kind = "council" }
people.clerk = { archetype = "domain_expert", count = 1, seats = ["office"], exit_threshold = -99 }
proposals.ideas = { body = "office", kind = "grant", size = 1000, arrivals = "1 per 180 days", selective = false, merit = -4, pays = "at_once" }
exit = { takes = "pro_rata", notice = { length = "30 days", retractable = true } }
decisions.grant.route = [
    { optimistic = { body = "all", window = "2 days", objections = { seats = 2 } } },
    { timelock = { delay = "3 days" } },
    { vote = { body = "all", period = "2 days" } },
]
[people.five]
archetype = "domain_expert"
count = 5
seats = ["all"]
pledge = 400
attention = 20
context = 1
theta = 99
trust = 0
exit_threshold = -0.5
ideal_spread = 0
"#;

#[test]
fn a_notice_is_taken_back_once_what_was_feared_is_rejected() {
    let bound = mean(&edited(SCARE, &[("exit.notice.retractable", "false")]), "exits", 30);
    let free = mean(&edited(SCARE, &[]), "exits", 30);
    assert!(bound > 3.0 && free < 1.0, "{bound} leave who cannot take it back, {free} who can");
}
