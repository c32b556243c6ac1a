//! The pages to take home of 0.2.0 and the saved meetings of later releases open in the workbench.

use super::stored::{V0_2, V0_3, V0_4, V0_5, V0_6, V0_7, V0_8, V0_9, V0_10, release};
use crate::support::server::Server;
use crate::support::{Place, succeeded};
use base64::prelude::{BASE64_STANDARD, Engine};
use folkmoot_base::written::Rate;
use folkmoot_engine::scenario::former_defaults;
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
#[ignore = "gate"]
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

/// Parses rules of a setup. In format 2, a number stands for a list of members or of requests in its
/// `tables`.
fn parse_rules(text: &Value, setup: &Value) -> Value {
    let mut rules: Value =
        toml::from_str(text.as_str().expect("rules are text")).expect("they are TOML");

    for (section, key) in [("people", "members"), ("proposals", "requests")] {
        let Some(parts) = rules.get_mut(section) else { continue };
        for part in parts.as_object_mut().expect("parts by name").values_mut() {
            let Some(at) = part[key].as_u64() else { continue };
            let list = setup["tables"][at as usize].as_str().expect("the list is there");
            let mut table: Value = toml::from_str(&format!("list = {list}")).expect("it is TOML");
            part[key] = table["list"].take();
        }
    }
    rules
}

/// Returns what users have put into a setup. Its rules are parsed, because their layout may change.
pub(super) fn content_of(setup: &Value) -> Value {
    let parse = |text: &Value| parse_rules(text, setup);

    let mut proposals = Vec::new();
    for proposal in setup["named"].as_array().expect("a list") {
        let text = proposal.get("text").unwrap_or(&proposal["texts"][1]);
        proposals.push(json!([proposal["name"], proposal["summary"], parse(text)]));
    }

    json!({
        "rules": [parse(&setup["texts"][0]), parse(&setup["texts"][1])],
        "proposals": proposals,
        "events": setup["events"],
        "lever": setup["lever"],
        "has_answers": setup["answers"].is_object(),
    })
}

/// Returns a stored setup with the defaults of its model written out in all its rules.
pub(super) fn with_former_defaults(setup: &Value) -> Value {
    let model = setup["model_version"].as_str().map(str::to_owned);
    let fill = |text: &mut Value| {
        *text =
            former_defaults::in_scenario(text.as_str().expect("rules are text"), model.as_deref())
                .into();
    };

    let mut setup = setup.clone();
    setup["texts"].as_array_mut().expect("a list").iter_mut().for_each(fill);
    for proposal in setup["named"].as_array_mut().expect("a list") {
        let place = if proposal["text"].is_string() { "/text" } else { "/texts/1" };
        fill(proposal.pointer_mut(place).expect("it has rules"));
    }
    setup
}

/// Opens a meeting among the samples of a release, and returns its setup as it is saved again.
#[track_caller]
fn open_and_save(commit: &str, request: &Value) -> Value {
    let server = Server::open(release(commit), "workbench --threads 1");
    let (status, reply) = server.post("open", request);
    assert_eq!(status, 200, "{reply}");

    server.post("setup", &json!({})).1
}

/// Checks that a meeting of a release before 0.9.0 loses nothing when it is opened and saved again.
#[track_caller]
fn assert_opens_whole(commit: &str, request: &Value, stored: &Value) {
    let saved = open_and_save(commit, request);
    assert!(stored["named"][0].is_object(), "the sample has no amendment");
    let [mut saved, mut stored] = [&saved, &with_former_defaults(stored)].map(content_of);
    assert_rates_were_rescaled(&mut saved, &mut stored);
    assert_eq!(saved, stored);
}

/// Checks that each selective stream has 0.7 times its `stored` rate, as the tables of its release
/// showed it. Takes these rates out of both values, so that the rest can be compared.
#[track_caller]
fn assert_rates_were_rescaled(now: &mut Value, stored: &mut Value) {
    let per_day = |rate: Value| {
        let per_day = rate.as_f64().or_else(|| Some(Rate::parse(rate.as_str()?)?.per_day()));
        per_day.expect("it is a rate")
    };

    match (now, stored) {
        (Value::Object(now), Value::Object(stored)) => {
            let is_selective = stored.get("selective") != Some(&json!(false));
            if is_selective && let Some(old) = stored.remove("arrivals") {
                let new = per_day(now.remove("arrivals").expect("it keeps a rate"));
                let shown = 0.7 * per_day(old);
                assert!((new - shown).abs() <= 0.005 * shown, "{new} for {shown}");
            }
            for (key, old) in stored.iter_mut().filter(|(key, _)| *key != "adversary") {
                if let Some(new) = now.get_mut(key) {
                    assert_rates_were_rescaled(new, old);
                }
            }
        }
        (Value::Array(now), Value::Array(stored)) => {
            for (new, old) in now.iter_mut().zip(stored) {
                assert_rates_were_rescaled(new, old);
            }
        }
        _ => {}
    }
}

#[test]
fn a_saved_meeting_opens_whole() {
    for commit in [V0_3, V0_4, V0_5, V0_6, V0_7, V0_8] {
        let data = data_of(&release(commit), "workbench/meeting.html");
        assert_opens_whole(commit, &json!({ "file": "meeting.html" }), &data["setup"]);
    }
}

#[test]
fn a_saved_meeting_keeps_its_preparation_and_its_what_ifs() {
    let data = data_of(&release(V0_10), "workbench/meeting.html");
    let stored = content_of(&with_former_defaults(&data["setup"]));
    assert!(stored["rules"][0]["decisions"]["purchase"]["preparation"].is_object());

    let saved = open_and_save(V0_10, &json!({ "file": "meeting.html" }));
    assert_eq!(content_of(&saved), stored);
    assert_eq!(saved["named"][0]["what_ifs"], json!({ "meet_twice": [] }));
}

#[test]
fn a_saved_meeting_keeps_its_requests() {
    let data = data_of(&release(V0_9), "workbench/meeting.html");
    let stored = content_of(&with_former_defaults(&data["setup"]));
    let requests = &stored["rules"][0]["proposals"]["work"]["requests"];
    assert_eq!(requests.as_array().map(Vec::len), Some(9));

    let saved = open_and_save(V0_9, &json!({ "file": "meeting.html" }));
    assert_eq!(content_of(&saved), stored);
}

#[test]
#[ignore = "gate"]
fn a_meeting_from_the_storage_of_a_browser_opens_whole() {
    for commit in [V0_3, V0_4, V0_5, V0_6, V0_7] {
        let text = release(commit).read("workbench/local_storage.json");
        let storage: Value = serde_json::from_str(&text).expect("it is JSON");
        let entry = storage.as_object().and_then(|entries| entries.values().next()?.as_str());
        let entry = entry.expect("it has a meeting");
        let meeting: Value = serde_json::from_str(entry).expect("it is JSON");
        assert_opens_whole(commit, &json!({ "meeting": meeting }), &meeting["setup"]);
    }
}

#[test]
fn copied_tables_give_the_same_money_bodies_and_decisions() {
    let sections = ["treasury", "bodies", "decisions"];
    assert_tables_are_read_as_they_were(V0_4, &sections);
    assert_tables_are_read_as_they_were(V0_5, &sections);
    assert_tables_are_read_as_they_were(V0_6, &sections);
}

#[test]
fn copied_tables_give_the_same_tranches_aims_applicants_and_terms_of_exit() {
    assert_tables_are_read_as_they_were(V0_6, &["people", "proposals", "exit"]);
}

#[test]
fn a_copied_row_without_a_vote_still_elects() {
    let server = Server::open(release(V0_7), "workbench --threads 1");
    let tables = server.place.read("workbench/tables.tsv");
    assert_eq!(server.post("open", &json!({ "tables": tables })).0, 200);

    let (_, setup) = server.post("setup", &json!({}));
    let rules = parse_rules(&setup["texts"][0], &setup);
    let election = &rules["bodies"]["board"]["elected"];
    assert_eq!([&election["by"], &election["seats"]], [&json!("residents"), &json!(3)]);

    let route = rules["decisions"]["grant"]["route"].as_array().expect("it is a list");
    let bodies: Vec<_> = route.iter().map(|step| &step["vote"]["body"]).collect();
    assert_eq!(bodies, ["board"]);
}

#[track_caller]
fn assert_tables_are_read_as_they_were(commit: &str, sections: &[&str]) {
    let server = Server::open(release(commit), "workbench --threads 1");
    let tables = server.place.read("workbench/tables.tsv");
    let (status, reply) = server.post("open", &json!({ "tables": tables }));
    assert_eq!(status, 200, "{reply}");

    let (_, setup) = server.post("setup", &json!({}));
    let resolve = |text: &str| -> Value {
        toml::from_str(&crate::support::parse(text).resolved).expect("it is TOML")
    };
    let mut pasted = resolve(setup["texts"][0].as_str().expect("rules are text"));
    // The tables used to write a day and a deadline for signatures, which no cell states.
    let mut stored = resolve(&server.place.read("workbench/from_tables.toml"));
    for kind in stored["decisions"].as_object_mut().expect("kinds by name").values_mut() {
        for stage in kind["route"].as_array_mut().expect("a list") {
            if stage.get("council").is_some() && stage.get("at") == Some(&json!("any_day")) {
                stage.as_object_mut().expect("a table").remove("at");
            }
            if stage.get("council").is_some() && stage["lapses_after"] == "30 days" {
                stage.as_object_mut().expect("a table").remove("lapses_after");
            }
        }
    }
    for &section in sections {
        assert_rates_were_rescaled(&mut pasted[section], &mut stored[section]);
        assert_eq!(pasted[section], stored[section], "{section}");
    }
}

#[test]
fn the_what_ifs_that_are_new_in_0_5_make_the_same_edits() {
    let server = Server::open(release(V0_5), "workbench --threads 1");
    let draft_after = |file: &str, edit: Value| {
        assert_eq!(server.post("open", &json!({ "file": file })).0, 200);
        server.edit(&edit);
        let (_, setup) = server.post("setup", &json!({}));
        parse_rules(&setup["texts"][1], &setup)
    };

    let line = server.place.read("workbench/settings.json");
    let settings: Value = serde_json::from_str(&line).expect("the line is JSON");
    let draft = draft_after("from_tables.toml", json!({ "op": "settings", "settings": settings }));
    assert_eq!(draft["bodies"]["board"]["limit"]["amount"], 60_000);
    assert_eq!(draft["exit"]["notice"]["length"], "180 days");
    assert_eq!(draft["exit"]["takes"], "own_uncommitted");
    assert_eq!(draft["decisions"]["grant"]["route"][1]["optimistic"]["window"], "3 days");

    let delegation = json!({ "op": "what_if", "id": "delegation", "values": ["4000"] });
    let draft = draft_after("two_votes.toml", delegation);
    assert_eq!(draft["decisions"]["grant"]["route"][1]["when"]["cost_above"], 4_000);
}

#[test]
fn the_what_if_and_the_assumption_that_are_new_in_0_6_make_the_same_edits() {
    let server = Server::open(release(V0_6), "workbench/from_tables.toml --threads 1");
    let line = server.place.read("workbench/settings.json");
    let settings: Value = serde_json::from_str(&line).expect("the line is JSON");
    server.edit(&json!({ "op": "settings", "settings": settings }));
    server.edit(&json!({ "op": "assume", "id": "time_to_object", "value": "1 per 7 days" }));

    let (_, setup) = server.post("setup", &json!({}));
    let [baseline, draft] = [0, 1].map(|side| parse_rules(&setup["texts"][side], &setup));
    for (at, key) in ["cost_at_most", "cost_above", "cost_above"].into_iter().enumerate() {
        assert_eq!(draft["decisions"]["grant"]["route"][at]["when"][key], 6_000, "{at}");
    }
    for rules in [baseline, draft] {
        assert_eq!(rules["people"]["companies"]["attention"], "1 per 7 days");
    }
}
