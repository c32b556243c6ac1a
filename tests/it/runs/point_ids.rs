//! A sweep writes the text behind a point's id directly, and `run` derives it from the resolved
//! scenario. Both must give the same id.

use crate::support::{Place, load, owned, shipped_scenarios};
use folkmoot_engine::scenario::{Scenario, identifying_text};
use folkmoot_runs::Identity;
use folkmoot_runs::plan::{Overrides, Plan};
use std::path::Path;

#[track_caller]
fn assert_same_text(path: &Path, edits: &[(&str, &str)]) {
    let (point, _) = Scenario::load_point(path, &owned(edits)).expect("it is valid");
    let whole = load(path, edits);
    assert_eq!(point.resolved, identifying_text(&whole.resolved), "{}", path.display());
}

#[test]
#[ignore = "gate"]
fn every_shipped_scenario_has_one_id() {
    let paths = shipped_scenarios(Path::new("scenarios"));
    assert!(paths.len() > 50);
    for path in paths {
        assert_same_text(&path, &[]);
    }
}

#[test]
fn a_scenario_with_tables_of_members_has_one_id() {
    assert_same_text(Path::new("tests/releases/1a26fae0/new_keys.toml"), &[]);
}

#[test]
fn a_scenario_under_a_change_has_one_id() {
    let change = r#"{ at = "30 days", set = { "bodies.core.meets.every" = "7 days" } }"#;
    let edits = [("changes.weekly", change), ("under", "weekly")];
    assert_same_text(Path::new("scenarios/partnership.toml"), &edits);
}

#[test]
fn a_point_has_the_id_of_its_scenario() {
    let place = Place::new();
    let path = "decisions.operational.route.review.optimistic.window";
    let head = "schema = 1\nquestion = '?'\nscenario = 'small.toml'";
    place.write("w.toml", format!("{head}\n[levers]\n'{path}' = ['1 day', '2 weeks']"));
    let plan = Plan::load(&place.path("w.toml"), Overrides::default()).expect("it is valid");

    let scenario = load(place.path("small.toml"), &[(path, "14 days")]);
    assert_eq!(plan.points[1].id, Identity::of(&scenario.resolved).point);
}
