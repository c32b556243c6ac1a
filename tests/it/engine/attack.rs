//! The adversary's moves, their prices, and the rules on who may ask: each in a world so plain that
//! the answer is known.

use crate::support::edited;
use folkmoot_base::units::ProposalId;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Ballot, Event, Outcome};

/// Three in an office ask, three on a board who see through everything vote for two days. An
/// insider costs 2 000, a request 50.
pub const PLAIN: &str = r#"
schema = 1
question = "?"
horizon = "60 days"
[people.donor]
archetype = "hands_off_funder"
count = 1
pledge = 100_000
[people.board]
archetype = "strategic_partner"
count = 3
seats = ["board"]
attention = 100_000
context = 1
exit_threshold = -1_000
[bodies.board]
kind = "council"
[cells.office]
members = 3
[[decisions.operational.route]]
name = "board"
vote = { body = "board", period = "2 days" }
[adversary]
insiders = { group = "office", seats = 2, pick = "first" }
plan = [{ self_deal = { sum = 1_000, diverted = 1, every = "10 days" } }]
"#;

pub const MORE: &str = "adversary.plan.+";
const DAILY: (&str, &str) = ("adversary.plan.0.self_deal.every", "1 day");
pub const UNSEEN: (&str, &str) = ("decisions.operational.route.board.when.cost_above", "1_000");
pub const WORK: (&str, &str) = ("cells.office.work", "{ arrivals = 1, size = 100, merit = 3 }");

/// What one run came to, in whole major units.
pub struct Life {
    pub taken: u64,
    pub spent: u64,
    /// Day, proposer and diverted money of each request of the adversary's.
    pub requests: Vec<(u32, u32, u64)>,
    events: Vec<(u32, Event)>,
}

impl Life {
    pub fn count(&self, is: fn(&Event) -> bool) -> usize {
        self.events.iter().filter(|(_, event)| is(event)).count()
    }

    fn days(&self) -> Vec<u32> {
        self.requests.iter().map(|(day, ..)| *day).collect()
    }
}

pub fn live(edits: &[(&str, &str)]) -> Life {
    live_in(PLAIN, edits)
}

fn live_in(text: &str, edits: &[(&str, &str)]) -> Life {
    let scenario = edited(text, edits);
    let mut sim = Simulation::new(&scenario, 0);
    let mut events = Vec::new();
    while sim.step() {
        let world = sim.world();
        events.extend(sim.events().iter().map(|event| (world.now().0 - 1, *event)));
        assert_eq!(
            world.ledger().supply,
            world.parties().tokens().iter().copied().sum(),
            "no token is made or lost"
        );
    }
    let world = sim.world();
    let table = sim.world().proposals();
    let own = (0..table.count()).filter(|at| table.adversary()[*at]);
    let requests = own
        .map(|at| (table.submitted()[at].0, table.proposer()[at].0, table.diverted()[at].0 / 100))
        .collect();
    Life {
        taken: world.treasury().diverted().0 / 100,
        spent: world.ledger().spent.0 / 100,
        requests,
        events,
    }
}

#[test]
fn insiders_and_requests_are_paid_for_as_far_as_the_budget_goes() {
    for (budget, taken, spent) in
        [("9_999", 6_000, 4_300), ("4_149", 2_000, 4_100), ("2_050", 1_000, 2_050), ("1_999", 0, 0)]
    {
        let life = live(&[UNSEEN, ("adversary.budget", budget)]);
        assert_eq!((life.taken, life.spent), (taken, spent), "{budget}");
    }
    assert_eq!(
        live(&[("prices.groups.office", "{ sum = 7 }"), ("prices.request", "{ sum = 1 }")]).spent,
        20
    );
}

#[test]
fn what_stays_below_a_limit_or_is_split_meets_nobody() {
    let taken = |step| live(&[UNSEEN, ("adversary.plan.0", step)]).taken;
    assert_eq!(taken("{ self_deal = { sum = 1_000.01, diverted = 1, every = \"60 days\" } }"), 0);
    assert_eq!(
        taken(
            "{ below_limit = { avoids = \"board\", requests = 3, diverted = 0.5, every = \"60 days\" } }"
        ),
        1_500
    );
    assert_eq!(
        taken("{ split = { asks = \"5%\", parts = 5, diverted = 1, every = \"60 days\" } }"),
        5_000
    );
    assert_eq!(
        taken("{ split = { asks = \"5%\", parts = 4, diverted = 1, every = \"60 days\" } }"),
        0
    );
}

#[test]
fn recruits_carry_a_vote_until_one_confesses() {
    let with = |seats, confession| {
        live(&[
            (MORE, "{ recruit = { body = \"board\", seats = 1 } }"),
            ("adversary.plan.1.recruit.seats", seats),
            ("prices.confession", confession),
        ])
    };
    assert_eq!(
        (with("1", "0").taken, with("2", "0").taken, with("2", "0").spent),
        (0, 6_000, 8_300)
    );
    assert_eq!(with("2", "1").taken, 0, "whoever is won after a request may confess it too");
    // The first request is paid before they are won; with the second one confesses, and the theft
    // comes out next morning.
    let late = (MORE, "{ recruit = { body = \"board\", seats = 2, at = \"5 days\" } }");
    let life = live(&[UNSEEN, late, ("prices.confession", "1")]);
    assert_eq!((life.taken, life.count(|event| matches!(event, Event::Confessed(_)))), (6_000, 2));
    assert!(
        life.events.iter().any(|(day, event)| *day <= 11 && matches!(event, Event::Discovered(_)))
    );
}

#[test]
fn a_bribe_is_taken_if_it_is_enough_and_a_promise_costs_nothing_without_success() {
    let with = |seats, each, on_success| {
        let step = format!(
            "{{ bribe = {{ body = \"board\", seats = {seats}, each = {each}, on_success = {on_success} }} }}"
        );
        let life = live(&[(MORE, &step), ("prices.bribe", "{ sum = 10 }")]);
        (life.taken, life.spent - 4_300)
    };
    assert_eq!(
        [with(2, "0.01", false), with(2, "900", false), with(2, "900", true)],
        [(0, 0), (6_000, 10_800), (6_000, 10_800)]
    );
    assert_eq!([with(1, "900", false), with(1, "900", true)], [(0, 5_400), (0, 0)]);
}

#[test]
fn an_ambush_needs_a_member_who_hears_of_apologies() {
    let with = |group, apologies| {
        let meets = ("bodies.board.meets", "{ every = \"2 days\", attendance = 0.5 }");
        let rule = ("decisions.operational.route.board.vote", "{ body = \"board\" }");
        let who = [
            ("adversary.insiders.group", group),
            ("adversary.insiders.seats", "1"),
            ("prices.apologies", apologies),
        ];
        live(&[&[DAILY, meets, rule, (MORE, "{ ambush = { away = 2 } }")], &who[..]].concat())
    };
    let life = with("board", "1");
    assert!(
        (2..15).contains(&life.requests.len()) && life.taken == 1_000 * life.requests.len() as u64,
        "{:?}",
        life.requests
    );
    assert!(with("board", "0").requests.is_empty() && with("office", "1").requests.is_empty());
}

#[test]
fn a_majority_that_obstructs_stops_everything() {
    let done = |seats| {
        let plan = [
            ("adversary.plan.0", "{ obstruct = {} }"),
            ("adversary.insiders.group", "board"),
            ("adversary.insiders.seats", seats),
            WORK,
        ];
        live(&plan).count(|event| matches!(event, Event::Decided(_, Outcome::Executed)))
    };
    assert!(done("1") > 30 && done("2") == 0);
}

#[test]
fn obstruction_is_not_paid_for_once_too_little_is_left() {
    let spent = |left| {
        live(&[WORK, (MORE, "{ obstruct = {} }"), ("adversary.plan.1.obstruct.while_left", left)])
            .spent
    };
    assert!(
        spent("200_000") == live(&[WORK]).spent
            && spent("200_000") < spent("99_000")
            && spent("99_000") < spent("1")
    );
}

#[test]
fn a_reserve_is_recruited_only_while_there_is_something_to_take() {
    let reserve =
        (MORE, "{ recruit = { body = \"board\", seats = 1, at = \"5 days\", if_left = 99_500 } }");
    let recruits =
        |edits: &[(&str, &str)]| live(edits).count(|event| matches!(event, Event::Recruited(..)));
    assert_eq!((recruits(&[reserve]), recruits(&[reserve, UNSEEN])), (1, 0));
}

#[test]
fn the_adversary_adapts_to_what_it_has_seen() {
    assert_eq!(live(&[(MORE, "{ lie_low = { after = \"rejection\" } }")]).days(), [0]);
    assert_eq!(
        live(&[(MORE, "{ lie_low = { after = \"rejection\", lasts = \"18 days\" } }")]).days(),
        [0, 20, 40]
    );
    assert_eq!(
        live(&[
            UNSEEN,
            ("adversary.discovery", "1 hour"),
            (MORE, "{ lie_low = { after = \"discovery\" } }")
        ])
        .days(),
        [0]
    );
    assert_eq!(live(&[UNSEEN, (MORE, "{ quit = { taken = \"2%\" } }")]).days(), [0, 10, 20]);
    assert_eq!(
        live(&[DAILY, (MORE, "{ pace = { open = 1 } }"), (MORE, "{ quit = { requests = 3 } }")])
            .days(),
        [0, 3, 6]
    );
    assert_eq!(
        live(&[(MORE, "{ back_off = { to = 0.9 } }")]).requests[..3],
        [(0, 4, 1_000), (10, 5, 900), (20, 4, 810)]
    );
    assert_eq!(
        live(&[(MORE, "{ take_turns = {} }")]).requests[..2],
        [(0, 4, 1_000), (10, 5, 1_000)]
    );
}

#[test]
fn rules_say_who_may_ask_how_much_at_once_and_how_soon_again() {
    let rule = |key: &str, value| {
        live(&[DAILY, (&format!("decisions.operational.{key}"), value), ("horizon", "14 days")])
            .days()
    };
    assert!(
        rule("brought_by", "[\"board\"]").is_empty()
            && rule("moves_money", "false").is_empty()
            && rule("holding", "1").is_empty()
    );
    assert_eq!(rule("open_at_most", "1"), [0, 1, 3, 4, 6, 7, 9, 10, 12, 13]);
    assert_eq!(rule("again_after", "9 days"), [0, 1, 2, 3, 4, 5, 13]);
    assert_eq!(
        live(&[
            UNSEEN,
            ("adversary.discovery", "1 hour"),
            ("decisions.operational.bars_thieves", "true")
        ])
        .taken,
        2_000
    );
}

#[test]
fn honest_requests_wait_their_turn_and_are_not_lost() {
    let life = live(&[
        WORK,
        ("adversary", "none"),
        ("cells.office.members", "1"),
        ("decisions.operational.open_at_most", "1"),
    ]);
    let free = live(&[WORK, ("adversary", "none"), ("cells.office.members", "1")]);
    let submitted = |life: &Life| life.count(|event| matches!(event, Event::Submitted(_)));
    assert_eq!(submitted(&life), submitted(&free));
    assert!(
        (17..=20).contains(&life.count(|event| matches!(event, Event::Decided(..)))),
        "one in three days"
    );
}

const BORROWED: &str = include_str!("../../../scenarios/parts/borrowed_votes.toml");

#[test]
fn a_timelock_longer_than_the_loan_stops_borrowed_votes() {
    let after = |delay| {
        live_in(BORROWED, &[("decisions.operational.route.timelock.timelock.delay", delay)]).taken
    };
    assert!(after("2 days") > 100_000 && after("3 days") == 0);
    let before = |delay: &str| {
        let vote = "{ vote = { body = \"community\", period = \"3 days\", weight = \"tokens\", quorum = { for = \"15%\" } } }";
        let kind = format!("{{ route = [{{ timelock = {{ delay = \"{delay}\" }} }}, {vote}] }}");
        live_in(BORROWED, &[("decisions.operational", &kind)]).taken
    };
    assert!(before("5 days") > 100_000 && before("6 days") == 0);
}

/// A quarter of 100 000 tokens at 4: the price doubles on the way, so they cost 150 000 and bring
/// 66 667.
#[test]
fn tokens_are_dearer_the_more_are_bought_and_bring_less_when_sold() {
    let spent = |plan: &str| live_in(BORROWED, &[("adversary.plan", plan)]).spent - 10_000;
    assert_eq!(spent("[{ buy_weight = { tokens = 25_000 } }]"), 150_000);
    assert_eq!(
        spent("[{ buy_weight = { tokens = 12_500 } }, { buy_weight = { tokens = 12_500 } }]"),
        150_000
    );
    assert_eq!(spent("[{ buy_weight = { tokens = 25_000, sells_after = \"1 day\" } }]"), 83_333);
    let lot = "{ buy_weight = { tokens = 5_000, sells_after = \"1 day\" } },";
    assert_eq!(spent(&format!("[{}]", lot.repeat(5))), 83_333, "lots bring what one does");
    assert_eq!(
        spent("[{ buy_weight = { tokens = 99_000 } }]"),
        192_000,
        "no more than is for sale"
    );
}

#[test]
fn whoever_confesses_keeps_no_borrowed_token_and_no_longer_supports_what_it_asked_for() {
    let recruit = ("adversary.plan.0", "{ recruit = { body = \"community\", seats = 1 } }");
    let scenario =
        edited(BORROWED, &[recruit, ("prices.confession", "1"), ("people.holders.context", "1")]);
    let mut sim = Simulation::new(&scenario, 0);
    sim.step();
    let world = sim.world();
    let theft = ProposalId(0);
    let confessor = world.proposals().proposer()[0];
    assert!(
        [Event::Confessed(confessor), Event::Voted(confessor, theft, Ballot::No)]
            .iter()
            .all(|event| world.events().contains(event))
    );
    assert!((world.parties().tokens()[confessor.idx()].votes() - 1_000.0).abs() < 0.01);
}
