//! What an earlier model stored keeps the defaults of that model.

use super::stored::{V0_7, release};
use crate::support::Place;
use folkmoot_engine::scenario::Scenario;
use folkmoot_workbench::take_home::Setup;
use serde_json::json;

/// Rules that state none of the keys whose defaults have changed.
const RULES: &str = r#"
schema   = 1
question = "Do the rules keep their meaning?"
horizon  = "180 days"

treasury.balance = 100_000
people.members   = { archetype = "community_representative", count = 9, seats = ["members", "board"] }
bodies.members   = { kind = "stakeholder_group" }
bodies.board     = { kind = "council", meets = { every = "1 month" }, elected = { by = "members", seats = 3, term = "1 year" } }
cells.team       = { members = 3 }
proposals.grants = { body = "members", kind = "grant", arrivals = "2 per month", size = 3_000 }

decisions.grant.route = [{ council = { body = "board", approvals = 2 } }]
"#;

/// The defaults of model 0.17.0, and then those that only models before 0.14.0 had.
const FORMER_DEFAULTS: [(&str, &str); 8] = [
    ("bodies.board.elected.by_election", "none"),
    ("cells.team.day_rate", "150"),
    ("cells.team.people.leaves_over", "anything"),
    ("people.members.leaves_over", "anything"),
    ("proposals.grants.pays", "nothing"),
    ("decisions.grant.route.0.at", "meeting"),
    ("bodies.board.elected.ballot", "single"),
    ("bodies.board.meets.attendance", "100%"),
];

const EXPERIMENT: &str = r#"
schema     = 1
question   = "How many should sign?"
scenario   = "scenario.toml"
replicates = 2

[levers]
"decisions.grant.route.0.council.approvals" = [1, 2]
"#;

fn resolved(text: &str) -> String {
    crate::support::parse(text).resolved
}

fn with_former_defaults() -> String {
    crate::support::edited(RULES, &FORMER_DEFAULTS).resolved
}

/// Returns a place whose folder `sweep` has the manifest of an older model, and `RULES`.
fn old_sweep() -> Place {
    let place = release(V0_7).with_plots("none");
    place.write("sweep/scenario.toml", RULES);
    place.write("sweep/experiment.toml", EXPERIMENT);
    place
}

#[test]
fn the_scenario_of_an_older_sweep_keeps_its_meaning() {
    let scenario = Scenario::load(old_sweep().path("sweep/scenario.toml")).expect("it loads");
    assert_eq!(scenario.resolved, with_former_defaults());
}

#[test]
fn an_older_sweep_that_is_run_again_stores_the_former_defaults() {
    let place = old_sweep();
    place.exits("sweep sweep/experiment.toml --out again", 0);
    assert_eq!(resolved(&place.read("again/scenario.toml")), with_former_defaults());
    place.exits("verify again", 0);
}

#[test]
fn a_scenario_file_beside_an_older_sweep_takes_the_new_defaults() {
    let place = old_sweep();
    place.write("sweep/mine.toml", RULES);
    let scenario = Scenario::load(place.path("sweep/mine.toml")).expect("it loads");
    assert_eq!(scenario.resolved, resolved(RULES));
}

#[test]
fn only_a_meeting_of_an_older_model_gets_the_former_defaults() {
    // Its rate is rescaled too, to the number of requests that its tables showed.
    let older = RULES.replace("2 per month", "1.4 per month");
    let older = crate::support::edited(&older, &FORMER_DEFAULTS).resolved;
    for (model, expected) in [
        (None, older.clone()),
        (Some("0.13.0"), older),
        (Some("0.17.0"), crate::support::edited(RULES, &FORMER_DEFAULTS[..4]).resolved),
        (Some(folkmoot_runs::MODEL_VERSION), resolved(RULES)),
    ] {
        let named = json!([{ "name": "Kept", "texts": [RULES, RULES] }]);
        let stored = json!({ "texts": [RULES, RULES], "events": {}, "named": named, "model_version": model });
        let setup: Setup = serde_json::from_value(stored).expect("it is a meeting");

        for text in setup.texts.iter().chain(&setup.named[0].texts) {
            assert_eq!(resolved(text), expected, "{model:?}");
        }
    }
}
