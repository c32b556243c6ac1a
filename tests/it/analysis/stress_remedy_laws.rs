//! Laws that the remedy of `stress` obeys on seeded ladders of approvals.

use super::stress_lines::{prescribed, recommended};
use crate::support::{edited, parse};
use folkmoot_analysis::stress::{Remedy, TheftBasis};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const N_LADDERS: u64 = 6;
const BALANCE: f64 = 200_000.0;

/// Officers approve small sums, a board the middle ones, and an assembly of over 24 the rest.
struct Ladder {
    text: String,
    n_signers: u32,
    /// The most that the officers may approve at once.
    lowest_limit: u32,
}

fn ladder(seed: u64) -> Ladder {
    let mut rng = ChaCha8Rng::seed_from_u64(seed);
    let n_signers = rng.random_range(1..=2);
    let lowest_limit = 100 * rng.random_range(3..=8);
    let board_limit = lowest_limit * rng.random_range(3..=6);
    let n_members = rng.random_range(25..=40);
    let median = lowest_limit * rng.random_range(1..=2);
    let arrivals = rng.random_range(2..=4);

    let text = format!(
        r#"schema = 1
question = "What could the officers take?"
currency = "€"
horizon = "2 years"
treasury.balance = {BALANCE}
people.officers = {{ archetype = "community_representative", count = 3, seats = ["officers", "board", "assembly"] }}
people.directors = {{ archetype = "community_representative", count = 4, seats = ["board", "assembly"] }}
people.members = {{ archetype = "community_member", count = {n_members}, seats = ["assembly"] }}
bodies.officers.kind = "council"
bodies.board.kind = "council"
bodies.assembly = {{ kind = "stakeholder_group", meets = {{ every = "1 month", quorum = "40%", attendance = "65%" }} }}
proposals.spending = {{ body = "officers", kind = "spending", pays = "at_once", arrivals = "{arrivals} per month", size = {{ lognormal = {{ median = {median}, sigma = 1.1 }} }} }}
decisions.spending.route = [
    {{ name = "officers", when = {{ cost_at_most = {lowest_limit} }}, council = {{ body = "officers", approvals = {n_signers} }} }},
    {{ name = "board", when = {{ cost_above = {lowest_limit}, cost_at_most = {board_limit} }}, council = {{ body = "board", approvals = 4 }} }},
    {{ name = "assembly", when = {{ cost_above = {board_limit} }}, vote = {{ body = "assembly" }} }},
]
"#
    );
    Ladder { text, n_signers, lowest_limit }
}

fn edits_of<'r>(remedy: &'r Remedy, key: &'r str) -> impl Iterator<Item = &'r str> {
    let edits = remedy.change.edits.iter().filter(move |(path, _)| path.ends_with(key));
    edits.map(|(_, value)| value.as_str())
}

fn assert_limits_fit_the_rungs(ladder: &Ladder, remedy: &Remedy) {
    let words = &remedy.change.words;
    let periods: Vec<&str> = edits_of(remedy, "limit.within").collect();
    assert_eq!(periods, ["\"90 days\""; 2], "{words}");
    assert!(remedy.value_kept.is_some_and(|kept| kept >= 0.9), "{words}");

    // Four requests a month at the officers' limit, for the nine quarters that begin in a run.
    let honest_at_most = f64::from(ladder.lowest_limit) * 12.0 * 9.0;
    let sure = || remedy.lines.iter().filter(|line| line.basis == TheftBasis::Rules);
    let smallest = sure().min_by_key(|line| line.n_members).expect("somebody can pay");
    assert_eq!(smallest.n_members, ladder.n_signers.max(2), "{words}");
    assert!(smallest.bound.is_some_and(|sum| sum <= honest_at_most), "{words}");

    let large: Vec<_> = sure().filter(|line| line.n_members > 12).collect();
    assert!(!large.is_empty() && large.iter().all(|it| it.limits_allow.is_none()), "{words}");
}

#[test]
#[ignore = "gate"]
fn each_rung_gets_its_own_limit_for_90_days_and_the_assembly_none() {
    for ladder in (0..N_LADDERS).map(ladder) {
        let remedy = recommended(&parse(&ladder.text));
        assert_limits_fit_the_rungs(&ladder, &remedy);
        assert_eq!(edits_of(&remedy, "sanctions.suspend").count(), 1, "{}", remedy.change.words);
    }
}

#[test]
#[ignore = "gate"]
fn a_limit_that_allows_all_the_money_does_not_change_the_remedy() {
    let loose = format!("{{ amount = {BALANCE}, within = '365 days' }}");
    for ladder in (0..N_LADDERS / 2).map(ladder) {
        let plain = recommended(&parse(&ladder.text));
        let limited = recommended(&edited(&ladder.text, &[("decisions.spending.limit", &loose)]));
        assert_eq!(limited.change.words, plain.change.words);
    }
}

#[test]
#[ignore = "gate"]
fn sound_rules_get_a_suspension_or_no_change_and_never_an_audit() {
    let by_all = "[{ vote = { body = 'assembly', majority.above_of_all = '50%' } }]";
    let sound = ("decisions.spending.route", by_all);
    for ladder in (0..N_LADDERS / 2).map(ladder) {
        let found = prescribed(&edited(&ladder.text, &[sound]));
        let change = found.recommended().map(|it| &it.change).or(found.sanction.as_ref());
        let edits = &change.expect("a thief is dealt with").edits;
        let paths: Vec<&String> = edits.iter().map(|(path, _)| path).collect();
        let is_sanction = |path: &&String| path.contains("sanctions") || path.contains("thieves");
        assert!(paths.iter().all(is_sanction), "{paths:?}");

        let suspends = edited(&ladder.text, &[sound, ("sanctions.suspend", "'90 days'")]);
        let found = prescribed(&suspends);
        assert!(found.has_no_weakness && found.recommended().is_none() && found.sanction.is_none());
    }
}

#[test]
#[ignore = "gate"]
fn a_vote_that_one_member_can_carry_gets_a_quorum() {
    let in_writing = "[{ name = 'board', vote = { body = 'board', period = '7 days' } }]";
    let remedy = recommended(&edited(&ladder(0).text, &[("decisions.spending.route", in_writing)]));

    let rings = remedy.lines.iter().filter(|line| line.basis == TheftBasis::Silence);
    assert!(remedy.change.words.contains("to take part"), "{}", remedy.change.words);
    assert_eq!(rings.map(|line| line.n_members).min(), Some(3));
}

#[test]
#[ignore = "gate"]
fn a_rung_below_which_teams_decide_gets_its_own_limit_in_a_valid_file() {
    let place = crate::support::Place::new().with_plots("none");
    let scenario =
        concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/library/models/top_down_cells.toml");
    place.printed(&["stress", scenario, "--replicates", "10", "--out", "out"]);

    assert!(place.read("out/remedy.toml").contains("beyond = \"stakeholders\""));
    place.exits("check out/remedy.toml", 0);
}
