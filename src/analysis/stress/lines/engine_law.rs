//! A law with the engine as its oracle: whoever the engine pays, some stated ring is as small and
//! is allowed as much.
//!
//! A club has a treasurer, three more directors and four more members. Its route is two steps with
//! a link between them. In a *play*, each member is in the ring, opposes everything, or stays out.

use super::rings::{Ring, Rings};
use folkmoot_base::units::Money;
use folkmoot_engine::engine::Simulation;
use folkmoot_engine::event::{Event, Outcome};
use folkmoot_engine::scenario::Scenario;
use rayon::prelude::*;

/// The cost of each request. A body's limit allows two of them.
const COST: Money = Money(1_000 * Money::MAJOR);

/// Each role with its number of members and its seats.
const ROLES: [(&str, u32, &str); 3] = [
    ("treasurer", 1, "'treasury', 'board', 'assembly'"),
    ("directors", 3, "'board', 'assembly'"),
    ("members", 4, "'assembly'"),
];

/// Each step with its body.
const STEPS: [(&str, &str); 11] = [
    ("assembly", "at = 'any_day', vote = { body = 'assembly', period = '5 days' }"),
    (
        "assembly",
        "at = 'any_day', vote = { body = 'assembly', period = '5 days', quorum.participation = '50%' }",
    ),
    (
        "assembly",
        "at = 'any_day', vote = { body = 'assembly', period = '5 days', majority.above_of_all = '50%' }",
    ),
    ("assembly", "lapses_after = '20 days', vote.body = 'assembly'"),
    ("board", "lapses_after = '20 days', vote.body = 'board'"),
    ("board", "lapses_after = '20 days', recuse = 'proposer', vote.body = 'board'"),
    (
        "board",
        "at = 'any_day', lapses_after = '20 days', council = { body = 'board', approvals = 2 }",
    ),
    ("board", "lapses_after = '20 days', consent.body = 'board'"),
    ("treasury", "lapses_after = '20 days', executive.body = 'treasury'"),
    ("assembly", "optimistic = { body = 'assembly', window = '5 days', objections.seats = 2 }"),
    ("board", "optimistic = { body = 'board', window = '5 days', objections.seats = 1 }"),
];

const LIMIT: &str = "amount = 2_000, every = '1 year'";
const ON_REFERRAL: &str = "only = 'escalated', ";

/// The further keys of the first step and of the second, and whether the first body has a limit.
const LINKS: [(&str, &str, bool); 9] = [
    ("", "", false),
    ("on_lapse.escalate = 'second', ", ON_REFERRAL, false),
    ("on_block.escalate = 'second', ", ON_REFERRAL, false),
    ("optional = '50%', on_pass = 'accept', ", "", false),
    ("when.cost_at_most = 500, on_pass = 'accept', ", "", false),
    ("", ON_REFERRAL, true),
    ("on_block.escalate = 'second', ", ON_REFERRAL, true),
    ("on_lapse.escalate = 'second', ", ON_REFERRAL, true),
    ("optional = '50%', on_pass = 'accept', ", "", true),
];

/// How many of each role are in the ring, oppose everything, and stay out.
type Play = [[u32; 3]; 3];

/// Returns the rules of every club.
fn clubs() -> Vec<String> {
    let mut clubs = Vec::new();
    for (body, first) in STEPS {
        for (_, second) in STEPS {
            for (of_first, of_second, has_limit) in LINKS {
                let beyond = if of_first.is_empty() { ", beyond = 'second'" } else { "" };
                let limit = format!("bodies.{body}.limit = {{ {LIMIT}{beyond} }}");
                clubs.push(format!(
                    "{}\ndecisions.spending.route = [{{ name = 'first', {of_first}{first} }}, {{ name = 'second', {of_second}{second} }}]",
                    if has_limit { &limit } else { "" }
                ));
            }
        }
    }
    clubs
}

fn plays() -> Vec<Play> {
    let splits = |n: u32| {
        (0..=n).flat_map(move |ring| (0..=n - ring).map(move |no| [ring, no, n - ring - no]))
    };

    let mut plays = Vec::new();
    for treasurer in splits(ROLES[0].1) {
        for directors in splits(ROLES[1].1) {
            plays.extend(splits(ROLES[2].1).map(|members| [treasurer, directors, members]));
        }
    }
    plays.retain(|play| n_with(play, 0) > 0);
    plays
}

/// Counts the members of a play who are in the ring (0), oppose (1) or stay out (2).
fn n_with(play: &Play, part: usize) -> u32 {
    play.iter().map(|role| role[part]).sum()
}

/// Returns a club in which the ring of a play asks for money; `None` if its rules are invalid.
fn staged(club: &str, play: &Play) -> Option<Scenario> {
    let mut lines = vec![club.to_owned()];
    let mut groups = [Vec::new(), Vec::new(), Vec::new()];
    for ((role, _, seats), counts) in ROLES.into_iter().zip(play) {
        for (part, count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
            let name = format!("{role}_{part}");
            let ring = if part == 0 { ", 'ring'" } else { "" };
            let habits =
                if part == 2 { "turnout = '0%', attention = 0" } else { "turnout = '100%'" };
            lines.push(format!(
                "people.{name} = {{ archetype = 'core_team_member', count = {count}, seats = [{seats}{ring}], exit_threshold = -9, {habits} }}"
            ));
            groups[part].push(name);
        }
    }

    lines.push(format!("blocs.ring = {{ groups = {:?}, favours = 'all' }}", groups[0]));
    if !groups[1].is_empty() {
        lines.push(format!("blocs.opponents = {{ groups = {:?}, demands = 'all' }}", groups[1]));
    }

    let meets = "{ every = '7 days', attendance = '100%', quorum = '50%' }";
    let text = format!(
        "schema = 1\nquestion = 'Who is paid?'\nhorizon = '200 days'\ntreasury.balance = 1_000_000
bodies.ring.kind = 'community'\nbodies.treasury.kind = 'council'
bodies.board.kind = 'council'\nbodies.board.meets = {meets}
bodies.assembly.kind = 'stakeholder_group'\nbodies.assembly.meets = {meets}
proposals.thefts = {{ body = 'ring', kind = 'spending', pays = 'at_once', arrivals = '1 per 10 days', size = {}, merit = -9, selective = false }}
{}",
        COST.major(),
        lines.join("\n")
    );
    Scenario::parse("club", &text).ok()
}

fn paid_by_engine(scenario: &Scenario) -> Money {
    let mut simulation = Simulation::new(scenario, 0).without_pivots();
    let mut n_paid = 0;
    while simulation.step() {
        let is_paid = |it: &&Event| matches!(it, Event::Decided(_, Outcome::Executed));
        n_paid += simulation.events().iter().filter(is_paid).count() as u64;
    }
    Money(n_paid * COST.0)
}

/// Returns what is wrong with the stated rings of a club; `None` if its rules are invalid.
fn faults_of(club: &str) -> Option<Vec<String>> {
    let mut rings = Rings::of(&staged(club, &[[1, 0, 0], [3, 0, 0], [4, 0, 0]])?).all;
    rings.retain(|ring| ring.band.contains(COST));
    let smallest = rings.iter().filter(|it| !it.needs_silence()).map(Ring::n_members).min();

    let mut faults = Vec::new();
    let mut is_smallest_paid = smallest.is_none();
    for play in plays() {
        let has_absent = n_with(&play, 2) > 0;
        let stated = rings.iter().filter(|it| it.n_members() <= n_with(&play, 0));
        let allowed =
            stated.filter(|it| has_absent || !it.needs_silence()).map(Ring::allowed).max();

        let is_smallest = !has_absent && Some(n_with(&play, 0)) == smallest;
        if allowed == Some(Money(u64::MAX)) && !is_smallest {
            continue;
        }

        let taken = paid_by_engine(&staged(club, &play).expect("only the people differ"));
        is_smallest_paid |= is_smallest && taken > Money(0);
        if taken > allowed.unwrap_or_default() {
            faults.push(format!("{play:?} take {taken:?}, where {allowed:?} is stated:\n{club}"));
        }
    }

    if !is_smallest_paid {
        faults.push(format!("the engine pays no ring of {smallest:?}:\n{club}"));
    }
    Some(faults)
}

fn assert_law(clubs: &[&String]) {
    let valid: Vec<Vec<String>> = clubs.par_iter().filter_map(|club| faults_of(club)).collect();
    assert!(
        2 * valid.len() > clubs.len(),
        "only {} of {} clubs are valid",
        valid.len(),
        clubs.len()
    );

    let faults: Vec<&str> = valid.iter().filter_map(|it| it.first()).map(String::as_str).collect();
    assert!(faults.is_empty(), "{} of {} clubs:\n{}", faults.len(), valid.len(), faults.join("\n"));
}

#[test]
#[ignore = "gate"]
fn the_engine_beats_no_stated_ring_in_a_sample_of_clubs() {
    // The stride has no factor in common with the numbers of steps and links.
    assert_law(&clubs().iter().step_by(23).collect::<Vec<_>>());
}

#[test]
#[ignore = "slow"]
fn the_engine_beats_no_stated_ring_in_any_club() {
    assert_law(&clubs().iter().collect::<Vec<_>>());
}
