//! The server carries out each request that the page sends. It ignores a key that it does not know,
//! so the tests check what each key does.

use crate::compatibility::stored::{V0_2, release};
use crate::support::server::Server;
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};

const OUR_RULES: &str = "workbench/our-rules.toml";
const MEETING_WITH_NAMES: &str = include_str!("../../releases/1a26fae0/workbench/meeting.html");

/// Serves a file or a folder among some stored samples.
fn start(path: &str) -> Server {
    Server::open(release(V0_2), &format!("{path} --threads 1"))
}

/// Sends a request that must succeed, and returns the body of the reply.
#[track_caller]
fn reply(server: &Server, route: &str, body: &Value) -> String {
    let (status, reply) = server.exchange(route, body);
    assert_eq!(status, 200, "{route} {body}: {reply}");
    reply
}

#[track_caller]
fn get(server: &Server, path: &str) -> Value {
    serde_json::from_str(&reply(server, &format!("GET {path}"), &Value::Null)).expect("it is JSON")
}

#[track_caller]
fn post(server: &Server, action: &str, body: &Value) -> Value {
    serde_json::from_str(&reply(server, &format!("POST /api/{action}"), body)).expect("it is JSON")
}

/// Sends requests to a route. Each comes with values that the topic `editor` has only afterwards,
/// by JSON pointer; `/draft` stands for the content of its text.
#[track_caller]
fn assert_effects(server: &Server, action: &str, cases: &[(Value, Value)]) {
    let editor = |server: &Server| {
        let mut editor = server.editor();
        let text = editor["text"].as_str().unwrap_or_default();
        editor["draft"] = toml::from_str(text).expect("the draft is TOML");
        editor
    };
    let mut before = editor(server);
    for (request, effects) in cases {
        post(server, action, request);
        let after = editor(server);
        let mut is_changed = false;
        for (pointer, expected) in effects.as_object().expect("values by pointer") {
            let [old, new] =
                [&before, &after].map(|it| it.pointer(pointer).unwrap_or(&Value::Null));
            assert_eq!(new, expected, "{request}: {pointer}");
            is_changed |= old != new;
        }
        assert!(is_changed, "{request} shows no effect");
        before = after;
    }
}

#[test]
#[ignore = "gate"]
fn the_start_page_lists_and_opens_scenarios() {
    let server = start("workbench");
    for route in ["GET /", "GET /index.html"] {
        assert!(reply(&server, route, &Value::Null).contains("<html"), "{route}");
    }
    assert_eq!(get(&server, "/api/files")[0]["name"], "our-rules.toml");
    let answers = get(&server, "/api/library")["answers"].take();
    let mut revised = answers.clone();
    revised["core"] = "6".into();
    // The form of an open scenario also has the key of each row.
    for (noun, n) in ["funder", "team"].into_iter().flat_map(|noun| [1, 2, 3].map(|n| (noun, n))) {
        let name = answers[format!("{noun}_name_{n}")].as_str().unwrap();
        revised[format!("{noun}_key_{n}")] = name.to_lowercase().into();
    }

    let cases = [
        (json!({ "file": "our-rules.toml" }), json!({ "/file": "our-rules.toml" })),
        (json!({ "example": "partnership" }), json!({ "/file": "partnership.toml" })),
        (json!({ "answers": answers }), json!({ "/answers/core": "4" })),
        (json!({ "revised_answers": revised }), json!({ "/draft/people/core/count": 6 })),
    ];
    assert_effects(&server, "open", &cases);

    let setup = post(&server, "meeting", &json!({}));
    let text = server.place.read("workbench/short.toml");
    let cases = [
        (json!({ "text": { "stem": "pasted", "text": text } }), json!({ "/text": text })),
        (
            json!({ "meeting": { "stem": "again", "setup": setup } }),
            json!({ "/draft/people/core/count": 6 }),
        ),
    ];
    assert_effects(&server, "open", &cases);

    let ballots: String = (0..12).map(|id| format!("{id},a,yes\n{id},b,no\n")).collect();
    let content = BASE64_STANDARD.encode(format!("proposal,voter,choice\n{ballots}"));
    let upload = json!({ "files": [{ "name": "votes.csv", "content": content }] });
    assert_effects(&server, "import", &[(upload, json!({ "/file": "our-record.toml" }))]);
    assert_eq!(get(&server, "/api/records"), json!(["our-record"]));
    let fitted = (json!({ "record": "our-record" }), json!({ "/file": "our-record-2.toml" }));
    assert_effects(&server, "open", &[fitted]);

    let tables = include_str!("../../releases/1a26fae0/workbench/tables.tsv");
    let pasted = (json!({ "tables": tables }), json!({ "/draft/names/organisation": "A club" }));
    assert_effects(&server, "open", &[pasted]);

    let autosave =
        include_str!("../../releases/0347f706/workbench/autosaves/our-rules.meeting.json");
    server.place.write("workbench/output/workbench/stored.meeting.json", autosave);
    let continued = json!({ "autosave": "stored.meeting.json" });
    assert_effects(&server, "open", &[(continued, json!({ "/answers/core": "4" }))]);

    server.place.write("workbench/named.html", MEETING_WITH_NAMES);
    post(&server, "open", &json!({ "file": "named.html" }));
    assert!(!post(&server, "meeting", &json!({})).to_string().contains("North"));
}

#[test]
fn an_unknown_or_malformed_request_is_refused_with_an_error() {
    let server = start(OUR_RULES);
    for (action, expected) in [("unknown", 404), ("edit", 400)] {
        let (status, reply) = server.post(action, &json!({}));
        assert!(status == expected && reply["error"].is_string(), "{action}: {status} {reply}");
    }
    let status_of = |route| server.exchange(route, &Value::Null).0;
    assert_eq!(["GET /api/unknown", "GET /unknown"].map(status_of), [405, 404]);
}

fn edits_of_values_and_parts() -> Vec<(Value, Value)> {
    let path = "people.core.count";
    let count = "/draft/people/core/count";
    let change = "/rules/changes/0/values";
    let trust = "people.trust";
    vec![
        (json!({ "op": "set", "path": path, "value": "5" }), json!({ change: ["4", "5"] })),
        (json!({ "op": "revert", "path": path }), json!({ count: 4 })),
        (
            json!({ "op": "set_fact", "path": path, "value": "7" }),
            json!({ count: 7, change: null }),
        ),
        (
            json!({ "op": "add_part", "kind": "funder", "name": "Trust", "amount": "30k" }),
            json!({ "/draft/people/trust/pledge": 30_000 }),
        ),
        (
            json!({ "op": "add_part", "kind": "team", "name": "Press" }),
            json!({ "/draft/cells/press/members": 5 }),
        ),
        (
            json!({ "op": "add_part", "kind": "body", "name": "Panel" }),
            json!({ "/draft/bodies/panel/kind": "council" }),
        ),
        (
            json!({ "op": "rename", "path": trust, "name": "Old trust" }),
            json!({ "/draft/names/trust": "Old trust" }),
        ),
        (json!({ "op": "remove_part", "path": trust }), json!({ "/draft/people/trust": null })),
    ]
}

/// Edits the body that [`edits_of_values_and_parts`] adds.
fn edits_of_the_map() -> Vec<(Value, Value)> {
    let path = "bodies.panel";
    vec![(
        json!({ "op": "seat", "path": path, "group": "community_seat", "sits": true }),
        json!({ "/draft/people/community_seat/seats": ["core", "panel"] }),
    )]
}

/// Takes the scenario as it is on disk.
fn edits_of_the_route_and_the_text(text: &str) -> Vec<(Value, Value)> {
    let kind = "operational";
    let title = "/draft/title";
    let stage = |index: usize| format!("/draft/decisions/operational/route/{index}/name");
    let renamed = text.replace("Our partnership", "Our fund");
    vec![
        (json!({ "op": "reload" }), json!({ "/text": text })),
        (
            json!({ "op": "add_step", "kind": kind, "mechanism": "timelock" }),
            json!({ "/rules/section/path": "decisions.operational.route.timelock" }),
        ),
        (
            json!({ "op": "move_step", "kind": kind, "index": 3, "to": 2 }),
            json!({ stage(3): "large" }),
        ),
        (
            json!({ "op": "remove_step", "kind": kind, "index": 2 }),
            json!({ stage(2): "large", stage(3): null }),
        ),
        (json!({ "op": "undo" }), json!({ stage(3): "large" })),
        (json!({ "op": "text", "text": "schema = 2" }), json!({ "/is_valid": false })),
        (json!({ "op": "text", "text": renamed }), json!({ title: "Our fund", "/is_valid": true })),
    ]
}

/// Takes a line of "Copy my settings".
fn edits_of_a_meeting(settings: &Value) -> Vec<(Value, Value)> {
    let chosen = "/meeting/settings";
    let named = "/meeting/named";
    let count = "/draft/people/core/count";
    let members = "/draft/cells/research/members";
    vec![
        (
            json!({ "op": "what_if", "id": "team_limit", "values": ["6000"] }),
            json!({ "/meeting/settings/team_limit": ["6000"] }),
        ),
        (
            json!({ "op": "keep_proposal", "name": "A", "summary": "Less to ask." }),
            json!({ named: [["A", true]] }),
        ),
        (json!({ "op": "settings", "settings": settings }), json!({ chosen: settings })),
        (json!({ "op": "recall_proposal", "name": "A" }), json!({ named: [["A", true]] })),
        (json!({ "op": "forget_proposal", "name": "A" }), json!({ named: [] })),
        (json!({ "op": "try", "edits": [["people.core.count", "8"]] }), json!({ count: 8 })),
        (
            json!({ "op": "try", "edits": [["cells.research.members", "3"]], "keeps_draft": true }),
            json!({ count: 8, members: 3 }),
        ),
    ]
}

/// Takes the rules as they are on disk.
fn edits_of_the_lever_table() -> Vec<(Value, Value)> {
    let window = "/draft/decisions/operational/route/2/optimistic/window";
    vec![
        (
            json!({ "op": "lever", "id": "time_to_object", "value": "14 days" }),
            json!({ window: "14 days" }),
        ),
        (
            json!({ "op": "assume", "id": "time_to_object", "value": "1 per 7 days" }),
            json!({ "/draft/people/city/attention": "1 per 7 days" }),
        ),
    ]
}

/// Edits the two tables, as they are when a user starts from them.
fn edits_of_the_tables() -> Vec<(Value, Value)> {
    let row = "decisions.purchase";
    vec![
        (
            json!({
                "op": "tables", "is_proposed": false, "edit": "set_row",
                "row": "bodies.board", "field": "quorum", "value": "40 %",
            }),
            json!({ "/draft/bodies/board/meets/quorum": "40%", "/rules/changes": [] }),
        ),
        (
            json!({
                "op": "tables", "is_proposed": true, "edit": "set_cell",
                "row": row, "above": null, "column": "Members", "value": "majority",
            }),
            json!({ "/draft/decisions/purchase/route/1/vote/body": "members" }),
        ),
    ]
}

#[test]
#[ignore = "gate"]
fn every_edit_has_its_effect() {
    let server = start(OUR_RULES);
    let text = server.place.read(OUR_RULES);
    let line = server.place.read("workbench/settings.json");
    let settings = serde_json::from_str(&line).expect("the line is JSON");
    assert_effects(&server, "edit", &edits_of_a_meeting(&settings));
    post(&server, "pin", &json!({}));
    let restored = json!({ "op": "set_fact", "path": "people.core.count", "value": "4" });
    post(&server, "edit", &restored);
    assert_effects(&server, "edit", &edits_of_values_and_parts());
    post(&server, "select", &json!({ "part": "bodies.panel" }));
    assert_effects(&server, "edit", &edits_of_the_map());
    assert_effects(&server, "edit", &edits_of_the_route_and_the_text(&text));
    assert_effects(&server, "edit", &edits_of_the_lever_table());
    post(&server, "open", &json!({ "tables": "" }));
    assert_effects(&server, "edit", &edits_of_the_tables());
}

#[test]
fn a_draft_is_shown_pinned_and_saved() {
    let server = start(OUR_RULES);
    post(&server, "edit", &json!({ "op": "set", "path": "people.core.count", "value": "5" }));
    let section = json!({ "path": "people.city", "scope": "assumptions" });
    let selections = [
        (json!({ "section": section }), json!({ "/rules/section": section })),
        (json!({ "is_presenting": true }), json!({ "/is_presenting": true })),
        (json!({ "part": "people.city" }), json!({ "/card/path": "people.city" })),
        (json!({ "tables": "now" }), json!({ "/tables/is_proposed": false })),
        (json!({ "tables": "proposed" }), json!({ "/tables/is_proposed": true })),
        (json!({ "tables": "none" }), json!({ "/tables": null })),
    ];
    assert_effects(&server, "select", &selections);
    assert_effects(&server, "pin", &[(json!({}), json!({ "/rules/changes": [] }))]);
    let receipt = post(&server, "save", &json!({}))["receipt"].take();
    let saved = (json!({ "receipt": receipt }), json!({ "/is_unsaved": false }));
    assert_effects(&server, "save", &[saved]);
    assert_eq!(server.editor()["text"], server.place.read(OUR_RULES));
}

/// Opens a scenario that runs fast, with a draft that is kept as a proposal. Returns the revision.
fn with_draft() -> (Server, Value) {
    let server = start("workbench/short.toml");
    let path = "decisions.operational.route.board.vote.period";
    post(&server, "edit", &json!({ "op": "set", "path": path, "value": "28 days" }));
    let mut reply = post(&server, "edit", &json!({ "op": "keep_proposal", "name": "Slow" }));
    (server, reply["revision"].take())
}

#[test]
#[ignore = "gate"]
fn results_are_published_and_a_request_is_reported() {
    let (server, revision) = with_draft();
    let is_of_draft = |data: &Value| data["revision"] == revision;
    server.message("meeting", |data| is_of_draft(data) && data["is_checked"] == true);
    for topic in ["warnings", "form", "lever", "requests", "flow"] {
        server.message(topic, is_of_draft);
    }
    let examples = server.message("examples", is_of_draft);
    let subjects = examples["subjects"].as_array().expect("a list");
    let subject = subjects.iter().find(|it| it["replicate"] != 0).expect("several runs are shown");
    let mut request = subject.clone();
    request["with_traces"] = true.into();
    let story = post(&server, "story", &request);
    assert!(story["subject"] == *subject && story["traces"][1].is_string(), "{story}");
}

/// Starts a job, and returns its id.
fn start_job(server: &Server, kind: &str) -> Value {
    post(server, "jobs", &json!({ "kind": kind }))["id"].take()
}

#[track_caller]
fn assert_ends(server: &Server, kind: &str, state: &str) {
    let status = server.message(kind, |status| status["state"] != "running");
    assert_eq!(status["state"], state, "{status}");
}

#[track_caller]
fn cancel_stress_test(server: &Server, id: &Value) {
    let (status, reply) = server.post(&format!("jobs/{id}/cancel"), &json!({}));
    assert_eq!(status, 200, "{reply}");
    assert_ends(server, "stress", "cancelled");
}

#[test]
fn a_job_is_started_and_cancelled() {
    let (server, _) = with_draft();
    let id = start_job(&server, "stress");
    cancel_stress_test(&server, &id);
}

#[test]
#[ignore = "slow"]
fn every_job_answers_and_every_format_is_exported() {
    let (server, _) = with_draft();
    let id = start_job(&server, "stress");
    server.message("stress", |it| it["cards"]["attacks"].is_array() || it["state"] != "running");
    cancel_stress_test(&server, &id);
    for kind in ["tactics", "brief"] {
        start_job(&server, kind);
        assert_ends(&server, kind, "done");
    }
    // Tests have no browser to print it.
    server.place.write("workbench/output/workbench/short/brief/brief.pdf", "%PDF");
    for (format, part) in [
        ("scenario", "\"28 days\""),
        ("rules", "28 days"),
        ("trials", "replicate"),
        ("brief_html", "<html"),
        ("brief_pdf", "%PDF"),
        ("meeting", "id=\"data\""),
        ("take_home", "id=\"data\""),
    ] {
        let request = json!({ "format": format });
        let file = reply(&server, "POST /api/export", &request);
        assert!(file.contains(part), "{format}");
    }
}
