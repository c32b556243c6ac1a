//! The pages to take home of 0.2.0 and the saved meetings of 0.3.0 open in the workbench.

use super::stored::{V0_2, V0_3, release};
use crate::support::server::Server;
use crate::support::{Place, succeeded};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};

/// Returns what a page holds: its `setup`, and the stored `states`.
fn data_of(place: &Place, page: &str) -> Value {
    let html = place.read(page);
    let (_, rest) = html.split_once("id=\"data\">").expect("the page has data");
    let (encoded, _) = rest.split_once('<').expect("the element ends");
    place.write("data.gz", BASE64_STANDARD.decode(encoded).expect("it is Base64"));
    serde_json::from_str(&succeeded(&place.shell("gzip -dc data.gz"))).expect("it is JSON")
}

/// Opens a baseline and a draft in an empty folder, because they must need no other file.
fn open(texts: &Value) -> Server {
    let place = Place::new();
    place.write("baseline.toml", texts[0].as_str().expect("there is a baseline"));
    let server = Server::open(place, "baseline.toml --threads 1");
    server.edit(&json!({ "op": "text", "text": texts[1] }));
    let editor = server.editor();
    assert_eq!(editor["is_valid"], true, "{}", editor["problems"]);
    // A draft takes the place of an invalid baseline, and would then change nothing.
    assert!(editor["rules"]["changes"][0].is_object());
    server
}

#[test]
fn the_proposals_of_a_stored_page_open() {
    let data = data_of(&release(V0_2), "workbench/take-home.html");
    assert_eq!(data["setup"]["named"].as_array().map(Vec::len), Some(1));
    open(&data["setup"]["named"][0]["texts"]);
}

#[test]
fn the_rules_of_a_stored_page_open_with_each_of_its_settings() {
    let data = data_of(&release(V0_2), "workbench/take-home.html");
    let server = open(&data["setup"]["texts"]);
    let states = &data["states"];
    assert!(states[1].is_object());
    for state in states.as_array().expect("a list") {
        let settings = &state["meeting"]["settings"];
        server.edit(&json!({ "op": "settings", "settings": settings }));
        assert_eq!(server.editor()["meeting"]["settings"], *settings);
    }
}

/// Returns what users have put into a setup. Its rules are parsed, because their layout may change.
fn content_of(setup: &Value) -> Value {
    let parse = |text: &Value| -> Value {
        toml::from_str(text.as_str().expect("rules are text")).expect("they are TOML")
    };

    let mut proposals = Vec::new();
    for proposal in setup["named"].as_array().expect("a list") {
        proposals.push(json!([proposal["name"], parse(&proposal["texts"][1])]));
    }
    assert!(!proposals.is_empty());

    json!({
        "rules": [parse(&setup["texts"][0]), parse(&setup["texts"][1])],
        "proposals": proposals,
        "events": setup["events"],
        "answers": setup["answers"],
    })
}

/// Opens a meeting among the samples of 0.3.0, and checks that saving it again loses nothing.
#[track_caller]
fn assert_opens_whole(request: &Value, stored: &Value) {
    let server = Server::open(release(V0_3), "workbench --threads 1");
    let (status, reply) = server.post("open", request);
    assert_eq!(status, 200, "{reply}");

    let (_, saved) = server.post("meeting", &json!({}));
    assert_eq!(content_of(&saved), content_of(stored));
}

#[test]
fn a_saved_meeting_opens_whole() {
    let data = data_of(&release(V0_3), "workbench/meeting.html");
    assert_opens_whole(&json!({ "file": "meeting.html" }), &data["setup"]);
}

#[test]
fn a_meeting_from_the_storage_of_a_browser_opens_whole() {
    let text = release(V0_3).read("workbench/local_storage.json");
    let storage: Value = serde_json::from_str(&text).expect("it is JSON");
    let entry = storage["folkmoot meeting our-rules"].as_str().expect("the meeting is there");
    let meeting: Value = serde_json::from_str(entry).expect("it is JSON");
    assert_opens_whole(&json!({ "meeting": meeting }), &meeting["setup"]);
}
