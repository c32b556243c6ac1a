//! Members mind whose aims the money serves.

use super::{Edit, VALUE, assert_near, mean, rejected_share, warnings};
use crate::support::{Place, edited};

const BOARD: &str = r#"
schema   = 1
question = "What does unanimity cost a divided board, and whom does it protect?"
horizon  = "2 years"

people.north   = { archetype = "strategic_partner", count = 6, seats = ["board"], pledge = 200_000 }
people.south   = { archetype = "strategic_partner", count = 3, seats = ["board"], leaves_over = "anything" }
cells.research = { members = 5, work = { arrivals = "2 per month", size = 6_000 } }
bodies.board   = { kind = "council", meets = { every = "30 days", quorum = "50%" } }

decisions.operational.route = [{ name = "board", consent = { body = "board" } }]
"#;

const SPLIT: Edit = ("people.south.ideal", "[2]");
const OPPOSED: Edit = ("people.south.ideal", "[3]");
const MAJORITY: Edit = ("decisions.operational.route", "[{ vote = { body = 'board' } }]");
const NOBODY_MINDS: Edit = ("feelings.misfit", "0");

fn rejected(edits: &[Edit]) -> f64 {
    rejected_share(&edited(BOARD, edits), 12)
}

fn level(metric: &str, edits: &[Edit]) -> f64 {
    mean(&edited(BOARD, edits), metric, 12)
}

#[test]
fn a_distant_minority_blocks_under_consent_and_is_outvoted_under_a_majority() {
    assert!(rejected(&[OPPOSED]) > 0.7);
    for control in [&[][..], &[OPPOSED, MAJORITY], &[OPPOSED, NOBODY_MINDS]] {
        assert!(rejected(control) < 0.2, "{control:?}");
    }
}

#[test]
fn unanimity_protects_a_distant_minority_at_the_cost_of_useful_work() {
    let gain = |metric| {
        (level(metric, &[OPPOSED]) - level(metric, &[OPPOSED, MAJORITY]))
            / level(metric, &[MAJORITY])
    };
    assert!(gain("benefit_south") > 0.1);
    assert!(gain(VALUE) < -0.15);
}

#[test]
fn a_distant_minority_leaves_only_over_work_that_it_cannot_stop() {
    assert!(level("exits_south", &[OPPOSED]) < 0.3);
    assert!(level("exits_south", &[OPPOSED, MAJORITY]) > 2.5);
}

#[test]
fn a_revision_concedes_to_the_aims_of_its_critics() {
    let revise = (
        "decisions.operational.route.board.on_block",
        "{ revise = { at_most = 2, takes = '1 day' } }",
    );
    assert!(rejected(&[OPPOSED, revise, ("value.repair", "0")]) < 0.75 * rejected(&[OPPOSED]));
}

#[test]
fn an_objection_over_aims_passes_the_test_of_the_own_role() {
    let tested = [
        ("decisions.operational.route.board.consent.tests", "['limits_own_role']"),
        ("space", "{ step_share = 0, step_noise = 0 }"),
    ];
    assert!(rejected(&[&tested[..], &[SPLIT]].concat()) > 0.2);
    assert_near(rejected(&tested), 0.0, 0.0);
}

#[test]
fn a_team_that_decides_alone_follows_its_own_aims() {
    let alone = ("decisions.operational.route", "[{ consent = { body = 'own_cell' } }]");
    let own_aims = ("cells.research.people.ideal", "[2]");

    assert!(level("purpose_distance", &[alone, own_aims]) > 1.2);
    assert!(level("purpose_distance", &[alone]) < 0.8);
    assert!(level(VALUE, &[alone, own_aims]) < 0.5 * level(VALUE, &[alone]));
}

#[test]
fn without_an_ideal_the_weight_of_aims_changes_nothing() {
    assert_near(level(VALUE, &[NOBODY_MINDS]), level(VALUE, &[("feelings.misfit", "9")]), 0.0);
}

#[test]
fn ideals_beyond_the_scale_get_a_warning() {
    let beyond = ("people.north.ideal", "[-0.5]");
    assert!(warnings(BOARD, &[OPPOSED, beyond]).contains("are 3.5 apart"));
    assert!(!warnings(BOARD, &[OPPOSED]).contains("apart"));
    assert!(!warnings(BOARD, &[OPPOSED, beyond, NOBODY_MINDS]).contains("apart"));
}

#[test]
fn an_ideal_that_all_constituents_share_gets_a_warning() {
    assert!(warnings(BOARD, &[SPLIT, ("constituents", "['south']")]).contains("space.purpose"));
    assert!(!warnings(BOARD, &[SPLIT]).contains("space.purpose"));
}

#[test]
fn run_says_when_most_of_a_group_with_seats_leaves() {
    let says_so = |edits: &[Edit]| {
        let place = Place::new().with_plots("none");
        place.write("board.toml", &edited(BOARD, edits).resolved);
        place.printed(&["run", "board.toml", "--replicates", "4"]).contains("leave before the end")
    };
    assert!(says_so(&[OPPOSED, MAJORITY]));
    assert!(!says_so(&[OPPOSED]));
}
