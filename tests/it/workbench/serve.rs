//! The workbench's server admits only its own page, and stays inside the opened folder.
//! `tests/browser` tests the page.

use crate::support::server::{Server, status};
use crate::support::{Place, code, form, stderr};
use serde_json::{Value, json};
use std::fs;

/// Starts a server on the folder `opened`, which holds `small.toml`. Another copy and `members.csv`
/// lie outside.
fn start() -> Server {
    let place = Place::new();
    fs::create_dir(place.path("opened")).expect("the folder can be made");
    place.write("opened/small.toml", place.read("small.toml"));
    place.write("members.csv", "name\nA\n");
    Server::open(place, "opened/small.toml")
}

#[test]
fn a_request_from_elsewhere_or_of_too_great_a_size_changes_nothing() {
    let server = start();
    let request = server.request("open", &json!({ "example": "recall" }));
    let host = &server.host;
    let token = &server.token;
    for (from, to, expected) in [
        (format!("Authorization: Bearer {token}\r\n"), String::new(), 401),
        (token.clone(), "0".repeat(64), 401),
        (format!("Host: {host}"), "Host: example.org".to_owned(), 403),
        (format!("Origin: http://{host}"), "Origin: http://127.0.0.1:1".to_owned(), 403),
        (format!("Origin: http://{host}\r\n"), String::new(), 403),
        ("application/json".to_owned(), "text/plain".to_owned(), 415),
        ("POST".to_owned(), "GET".to_owned(), 405),
        ("\r\nHost".to_owned(), format!("\r\nPadding: {}\r\nHost", "x".repeat(40_000)), 431),
    ] {
        assert_eq!(status(&server.send(&request.replace(&from, &to))), expected, "{from}");
    }
    let large =
        server.request("open", &json!({ "example": "recall" })).replace(": 20\r", ": 2000020\r")
            + &" ".repeat(2_000_000);
    assert_eq!(status(&server.send(&large)), 413);
    assert_eq!(server.post("session", &json!({ "code": server.code })).0, 403, "a link works once");
    assert_eq!(status(&server.send(&server.head("GET /api/events", 0).replace(token, ""))), 401);
    assert!(!server.place.path("opened/recall.toml").exists());
    assert!(
        status(&server.send(&request)) == 200 && server.place.path("opened/recall.toml").exists()
    );
}

#[test]
fn only_embedded_files_are_served_and_all_under_the_policy() {
    let server = start();
    for (path, expected) in
        [("/", 200), ("/main.js", 200), ("/small.toml", 404), ("/../members.csv", 404)]
    {
        let response = server.send(&server.head(&format!("GET {path}"), 0));
        assert!(
            status(&response) == expected
                && response.contains("content-security-policy: default-src 'none'"),
            "{path}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_request_that_never_ends_is_dropped_while_others_are_answered() {
    let server = start();
    let mut unfinished =
        [server.connect("GET / HTTP/1.1\r\n"), server.connect(&server.head("POST /api/pin", 2))];
    assert_eq!(server.post("pin", &json!({})).0, 200);
    let statuses =
        unfinished.each_mut().map(|stream| status(&std::io::read_to_string(stream).unwrap()));
    assert_eq!(statuses, [0, 408]);
}

#[cfg(unix)]
#[test]
#[ignore = "gate"]
fn no_path_leads_out_of_the_folder() {
    let server = start();
    let outside = server.place.path("small.toml");
    for (target, link) in
        [("../small.toml", "link.toml"), ("../members.csv", "link.csv"), ("..", "output")]
    {
        std::os::unix::fs::symlink(target, server.place.path("opened").join(link)).unwrap();
    }
    for file in [
        "../small.toml",
        "../missing.toml",
        outside.to_str().unwrap(),
        "link.toml",
        "output/small.toml",
    ] {
        assert_eq!(server.post("open", &json!({ "file": file })).0, 403, "{file}");
    }
    assert_eq!(server.post("jobs", &json!({ "kind": "stress" })).0, 403);
    fs::copy(server.place.path("members.csv"), server.place.path("opened/members.csv")).unwrap();
    for (table, is_allowed) in [
        ("../members.csv", false),
        ("link.csv", false),
        ("output/members.csv", false),
        ("members.csv", true),
    ] {
        server.set("people.lead_funder.table", table);
        let editor = server.editor();
        let is_refused = editor["problems"][0]["message"]
            .as_str()
            .is_some_and(|text| text.contains("inside the opened folder"));
        assert_eq!(
            (is_refused, editor["is_valid"] == true),
            (!is_allowed, is_allowed),
            "{table}: {}",
            editor["problems"]
        );
        assert_eq!(server.post("save", &json!({})).0, if is_allowed { 200 } else { 400 });
    }
}

#[test]
#[ignore = "slow"]
fn the_last_form_has_the_numbers_of_its_command_and_an_assumption_changes_both_sides() {
    let server = start();
    server.set("adversary.insiders.seats", "4");
    server.set("decisions.operational.route.review.optimistic.window", "7");
    let command = server.editor()["rules"]["command"].as_str().unwrap().to_owned();
    assert!(
        command.starts_with(
            "folkmoot compare small.toml --set adversary.insiders.seats=4 --with 'draft:"
        ),
        "{command}"
    );
    let output = crate::support::shell(
        &format!("{command} --honest --replicates 200 --no-verdicts --json"),
        &server.place.path("opened"),
    );

    // An edit of the attack shows it, but the form of `compare` is without it.
    let revision = server.edit(&json!({ "op": "what_if", "id": "assumed_attack", "values": null }));
    let shown = server.message("meeting", |it| it["revision"] == revision && it["n"] == 200);
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    for id in ["mean_wait", "followed_work"] {
        assert_eq!(form::values(form::line(&shown, id)), form::values(form::line(&report, id)));
    }
}

#[test]
#[ignore = "gate"]
fn a_draft_has_the_unit_of_value_of_the_baseline() {
    let server = start();
    let work = |revision: Value| {
        let shown = server.message("meeting", |it| it["revision"] == revision);
        form::values(form::line(&shown, "followed_work"))
    };
    let notes = "\n[proposals.notes]\nbody = 'core'\nkind = 'strategy'\narrivals = '30 per month'\nsize = 10\n";
    let text = server.editor()["text"].as_str().unwrap().to_owned() + notes;
    let revision =
        server.post("edit", &json!({ "op": "text", "text": text })).1["revision"].clone();
    assert_eq!(server.editor()["is_valid"], true, "{}", server.editor()["problems"]);

    // In its own unit, the draft would deliver hundreds of times the value.
    let values = work(revision);
    assert!(values[1] < 10.0 * values[0], "{values:?}");
    assert!(server.editor()["rules"]["command"].as_str().unwrap().starts_with("folkmoot compare"));
}

#[test]
#[ignore = "gate"]
fn the_listed_changes_are_all_that_the_draft_proposes() {
    let server = start();
    let changes = || {
        server.editor()["rules"]["changes"]
            .as_array()
            .unwrap()
            .iter()
            .map(|it| it["label"].clone())
            .collect::<Vec<_>>()
    };
    let edit = |operation: Value| assert_eq!(server.post("edit", &operation).0, 200);
    server.set("people.core.count", "5");
    assert_eq!(changes(), ["Members"]);
    edit(json!({ "op": "revert", "path": "people.core.count" }));
    server.set("adversary", "");
    server.set("adversary", "{ insiders = { group = \"core\", seats = 1 }, plan = [] }");
    assert!(
        changes().is_empty()
            && server.editor()["text"].as_str().unwrap().contains("seats = 3 }    # assumed")
    );
    server.set("decisions.operational.route.cell.when.cost_at_most", "€3,000");
    edit(json!({ "op": "add_step", "kind": "operational", "mechanism": "timelock" }));
    assert_eq!(changes(), ["Route", "Applies up to", "Applies above"]);
    edit(json!({ "op": "revert", "path": "decisions.operational.route.core.when.cost_above" }));
    assert_eq!(changes(), ["Route"]);
}

#[test]
#[ignore = "gate"]
fn a_table_that_changes_on_disk_changes_on_both_sides() {
    let server = start();
    let write_table = |pledge: &str| {
        fs::write(server.place.path("opened/members.csv"), format!("name,pledge\nA,{pledge}\n"))
            .unwrap()
    };
    write_table("700000");
    server.set("people.lead_funder.table", "members.csv");
    let before = server.editor();
    write_table("7000000");
    server.set("decisions.operational.open_at_most", "5");
    server.set("decisions.operational.open_at_most", "4");
    let after = server.editor();
    assert_ne!(after["keys"]["search"], before["keys"]["search"]);
    assert_eq!(after["rules"]["changes"], json!([]));
}

#[test]
#[ignore = "slow"]
fn a_job_accepts_its_copy_of_a_large_table() {
    let server = start();
    let rows = (0..30_000).map(|n| format!("{n:060},1\n"));
    server
        .place
        .write("opened/members.csv", "name,pledge\n".to_owned() + &rows.collect::<String>());
    let holders = "{ archetype = 'hands_off_funder', table = 'members.csv' }";
    server.edit(&json!({ "op": "try", "edits": [["people.holders", holders]] }));
    assert_eq!(server.post("jobs", &json!({ "kind": "stress" })).0, 200);
    let job = server.message("stress", |job| job["state"] != "running" || job["progress"].is_f64());
    let copy = server.place.read("opened/output/workbench/small/stressed.toml");
    assert!(copy.len() > 2_000_000 && job["state"] == "running", "{}", job["messages"]);
}

#[test]
fn a_missing_path_or_a_busy_port_is_an_ordinary_error() {
    let place = Place::new();
    let busy = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let port = busy.local_addr().unwrap().port().to_string();
    for args in
        [&["serve", "--no-open", "nothing.toml"][..], &["serve", "--no-open", "--port", &port]]
    {
        let output = place.folkmoot(args);
        assert!(code(&output) == 2 && stderr(&output).contains("hint:"), "{}", stderr(&output));
    }
}

#[test]
#[ignore = "gate"]
fn exports_that_the_page_sends_become_a_record_and_a_scenario_or_nothing() {
    use base64::prelude::{BASE64_STANDARD, Engine};
    let server = start();
    let upload = |text: &str| {
        server.post(
            "import",
            &json!({ "files": [{ "name": "v.csv", "content": BASE64_STANDARD.encode(text) }] }),
        )
    };
    let (status, answer) = upload("name,price\ntea,3\n");
    assert!(
        status == 400 && answer["error"].as_str().unwrap().contains("`name`, `price`"),
        "{answer}"
    );
    assert_eq!(
        server.post("open", &json!({ "record": "our-record" })).0,
        400,
        "nothing was written"
    );
    let ballots = (0..12)
        .map(|id| format!("{id},a,yes\n{id},b,no\n"))
        .fold("proposal,voter,choice\n".to_owned(), |text, rows| text + &rows);
    let (status, answer) = upload(&ballots);
    assert!(
        status == 200 && answer["notice"].as_str().unwrap().contains("fitted to 12 decisions"),
        "{answer}"
    );
    assert_eq!(server.post("open", &json!({ "record": "../our-record" })).0, 400);
    assert_eq!(server.post("open", &json!({ "record": "our-record" })).0, 200);
    server.message("editor", |editor| editor["file"] == "our-record-2.toml");
}

#[test]
#[ignore = "gate"]
fn an_upload_has_the_limits_and_the_notes_of_an_import() {
    use base64::prelude::{BASE64_STANDARD, Engine};
    let server = start();
    let upload = |bytes: &[u8]| {
        server.post(
            "import",
            &json!({ "files": [{ "name": "v", "content": BASE64_STANDARD.encode(bytes) }] }),
        )
    };
    for (bytes, limit) in [
        (include_bytes!("../../tables/repeated.ods").to_vec(), "at most 5000000 cells"),
        (
            format!("proposal,voter,choice\nRoof,{},yes\n", "x".repeat(200_001)).into(),
            "at most 200000 bytes",
        ),
        (format!("proposal,voter,choice{}\n", ",x".repeat(16_382)).into(), "at most 16384 columns"),
    ] {
        let (status, answer) = upload(&bytes);
        assert!(status == 400 && answer["error"].as_str().unwrap().contains(limit), "{answer}");
    }
    let ballots: String = (0..12).map(|id| format!("{id},a,yes\n{id},b,no\n")).collect();
    let (status, answer) =
        upload(&[b"proposal,voter,choice\n0,Zo\xEB,yes\n", ballots.as_bytes()].concat());
    assert!(
        status == 200 && answer["notice"].as_str().unwrap().contains("windows-1252"),
        "{answer}"
    );
}

#[test]
#[ignore = "gate"]
fn a_job_starts_afresh_if_its_checkpoint_cannot_be_resumed() {
    let server = start();
    let start_and_cancel = |kind: &str| {
        let id = server.post("jobs", &json!({ "kind": kind })).1["id"].take();
        let has_ended = |job: &Value| job["id"] == id && job["state"] != "running";
        server.message(kind, |job| has_ended(job) || job["id"] == id && job["progress"].is_f64());
        server.post(&format!("jobs/{id}/cancel"), &json!({}));
        server.message(kind, has_ended)
    };

    let of_0_4 = include_bytes!("../../releases/1a26fae0/stress_interrupted/stress.partial");
    for kind in ["stress", "tactics"] {
        start_and_cancel(kind);
        for checkpoint in [&of_0_4[..], b"\xff\n"] {
            let path = format!("opened/output/workbench/small/{kind}/stress.partial");
            server.place.write(&path, checkpoint);

            let job = start_and_cancel(kind);
            assert_ne!(job["state"], "failed", "{job}");
            assert!(fs::read(server.place.path(&path)).unwrap_or_default() != checkpoint);
        }
    }
}
