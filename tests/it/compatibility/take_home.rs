//! The scenarios and settings in a page to take home of commit 8ca13560 open in the workbench.

use super::stored::{LATEST, release};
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
    let data = data_of(&release(LATEST), "workbench/take-home.html");
    assert_eq!(data["setup"]["named"].as_array().map(Vec::len), Some(1));
    open(&data["setup"]["named"][0]["texts"]);
}

#[test]
fn the_rules_of_a_stored_page_open_with_each_of_its_settings() {
    let data = data_of(&release(LATEST), "workbench/take-home.html");
    let (server, states) = (open(&data["setup"]["texts"]), &data["states"]);
    assert!(states[1].is_object());
    for state in states.as_array().expect("a list") {
        let settings = &state["meeting"]["settings"];
        server.edit(&json!({ "op": "settings", "settings": settings }));
        assert_eq!(server.editor()["meeting"]["settings"], *settings);
    }
}
