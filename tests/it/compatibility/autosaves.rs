//! The autosaves of `serve` 0.7.0 are offered, continued and forgotten.

use super::stored::{V0_7, release};
use super::take_home::{content_of, with_former_defaults};
use crate::support::copy;
use crate::support::server::Server;
use serde_json::{Value, json};
use std::fs;

/// Where the autosaves of the scenarios in the folder `workbench` belong.
const AUTOSAVES: &str = "workbench/output/workbench";

/// Serves a folder with the stored autosaves and their scenarios.
pub(super) fn serve_autosaves() -> Server {
    let place = release(V0_7);
    copy(&place.path("workbench/autosaves"), &place.path(AUTOSAVES));
    for file in ["fund.toml", "donors.csv"] {
        place.write(&format!("workbench/{file}"), place.read(file));
    }
    Server::open(place, "workbench --threads 1")
}

/// Opens an autosave, and returns the sample that it is a copy of.
#[track_caller]
fn open(server: &Server, stem: &str) -> Value {
    let name = format!("{stem}.meeting.json");
    let (status, reply) = server.post("open", &json!({ "autosave": name }));
    assert_eq!(status, 200, "{reply}");

    let sample = server.place.read(&format!("workbench/autosaves/{name}"));
    serde_json::from_str(&sample).expect("it is JSON")
}

/// Writes the defaults of the last model that an autosave did not name into its rules.
fn with_defaults_of_its_model(mut autosave: Value) -> Value {
    autosave["model_version"] = "0.17.0".into();
    with_former_defaults(&autosave)
}

/// Removes who is in each table of members. An autosave refers to the table's file, and a saved
/// meeting lists its rows.
fn remove_tables(content: &mut Value) {
    match content {
        Value::Object(keys) => {
            keys.retain(|key, value| match key.as_str() {
                "table" | "repeats" => false,
                "members" => !value.is_array(),
                _ => true,
            });
            keys.values_mut().for_each(remove_tables);
        }
        Value::Array(entries) => entries.iter_mut().for_each(remove_tables),
        _ => {}
    }
}

#[track_caller]
fn assert_opens_whole(server: &Server, stem: &str) {
    let stored = with_defaults_of_its_model(open(server, stem));
    let (_, saved) = server.post("setup", &json!({}));

    let [mut stored, mut saved] = [&stored, &saved].map(content_of);
    remove_tables(&mut stored);
    remove_tables(&mut saved);
    assert_eq!(saved, stored);
}

#[test]
fn the_start_page_offers_every_stored_autosave() {
    let message = serve_autosaves().message("autosave", |_| true);
    let offered = message["others"].as_array().expect("it is a list");
    let find = |name: &str| offered.iter().find(|it| it["name"] == name).expect("it is offered");

    assert_eq!(find("fund.meeting.json")["amendments"], json!(["Three days"]));
    assert_eq!(find("fund-2.meeting.json")["scenario"], "fund.toml");
    assert_eq!(find("our-rules.meeting.json")["scenario"], "our-rules.toml");
}

#[test]
fn a_stored_autosave_opens_whole() {
    let server = serve_autosaves();
    assert_opens_whole(&server, "fund");
    assert_opens_whole(&server, "our-rules");
}

#[test]
fn a_stored_autosave_opens_without_its_scenario() {
    let server = serve_autosaves();
    fs::remove_file(server.place.path("workbench/our-rules.toml")).expect("it is there");

    assert_opens_whole(&server, "our-rules");
}

#[test]
fn a_stored_autosave_keeps_a_draft_with_an_error() {
    let server = serve_autosaves();
    let stored = with_defaults_of_its_model(open(&server, "fund-2"));

    let editor = server.message("editor", Value::is_object);
    assert_eq!([&editor["text"], &editor["is_valid"]], [&stored["texts"][1], &json!(false)]);
}

#[test]
fn an_edit_goes_to_the_continued_autosave_and_not_to_the_scenario() {
    let server = serve_autosaves();
    open(&server, "fund");
    server.edit(&json!({ "op": "keep_proposal", "name": "One week" }));

    let message = server.message("autosave", |data| data["path"].is_string());
    let path = message["path"].as_str().expect("it is text");
    assert!(server.place.read(&format!("workbench/{path}")).contains("One week"));
    assert_eq!(server.place.read("workbench/fund.toml"), server.place.read("fund.toml"));
}

#[test]
fn a_forgotten_autosave_is_deleted() {
    let server = serve_autosaves();
    let name = "fund-2.meeting.json";

    assert_eq!(server.post("autosave/forget", &json!({ "name": name })).0, 200);
    assert!(!server.place.path(AUTOSAVES).join(name).exists());
}

#[test]
fn only_an_autosave_of_an_earlier_model_gets_the_former_defaults() {
    for (model, is_migrated) in [(None, true), (Some(folkmoot_runs::MODEL_VERSION), false)] {
        let server = serve_autosaves();
        let path = format!("{AUTOSAVES}/fund.meeting.json");
        let mut autosave: Value = serde_json::from_str(&server.place.read(&path)).expect("JSON");
        autosave["model_version"] = json!(model);
        server.place.write(&path, autosave.to_string());

        open(&server, "fund");
        server.edit(&json!({ "op": "keep_proposal", "name": "One week" }));
        server.message("autosave", |data| data["path"].is_string());

        let written: Value = serde_json::from_str(&server.place.read(&path)).expect("JSON");
        assert_eq!(written["model_version"], folkmoot_runs::MODEL_VERSION);
        assert_eq!(written["texts"].to_string().contains("leaves_over"), is_migrated, "{model:?}");
    }
}
