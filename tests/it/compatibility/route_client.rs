//! A client of the workbench's server that compares its requests and the replies with the lists of
//! versions 0.2.0 to 0.7.0.

use super::autosaves::serve_autosaves;
use super::keys::Keys;
use super::stored::{V0_2, V0_3, V0_4, V0_5, V0_6, V0_7, release};
use crate::support::server::Server;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// By test, and by route or topic, the paths of the keys that a release answered with. Those
/// of the topic `editor` are divided among the tests.
type StoredKeys = BTreeMap<String, BTreeMap<String, String>>;

fn stored_keys() -> [(&'static str, StoredKeys); 2] {
    let parse = |list| serde_json::from_str(list).expect("the list is valid");
    [
        (V0_2, parse(include_str!("route-keys-8ca13560.json"))),
        (V0_3, parse(include_str!("route-keys-5ecc6b15.json"))),
    ]
}

/// A request that is new in 0.4.0, with the paths of the keys of its reply.
#[derive(serde::Deserialize)]
struct Exchange {
    /// The end of the route, or `topic editor`.
    action: String,
    body: Value,
    paths: String,
}

fn exchanges_of_0_4() -> Vec<Exchange> {
    serde_json::from_str(include_str!("../../releases/1a26fae0/route_keys.json"))
        .expect("the list is valid")
}

/// Returns the paths of the keys of a slide and of the topics that are new or changed in 0.5.0.
fn keys_of_0_5() -> BTreeMap<String, String> {
    serde_json::from_str(include_str!("../../releases/26078bfb/route_keys.json"))
        .expect("the list is valid")
}

/// Returns the paths and types of the keys of the slides and topics that are new in 0.6.0.
fn keys_of_0_6() -> BTreeMap<String, String> {
    serde_json::from_str(include_str!("../../releases/53f60fa2/route_keys.json"))
        .expect("the list is valid")
}

/// Returns the paths and types of the keys of the slides and topics that are new in 0.7.0.
fn keys_of_0_7() -> BTreeMap<String, String> {
    serde_json::from_str(include_str!("../../releases/0347f706/route_keys.json"))
        .expect("the list is valid")
}

/// Returns each released route, with the keys and the listed values of its requests.
fn released_routes() -> BTreeMap<&'static str, BTreeSet<&'static str>> {
    let lines = include_str!("routes-0347f706.txt").lines().filter(|line| !line.starts_with('#'));
    let routes = lines.map(|line| {
        let (route, body) = line.split_once("  ").unwrap_or((line, ""));
        let words = body.split(|letter: char| letter != '_' && !letter.is_ascii_lowercase());
        (route, words.filter(|word| !word.is_empty()).collect())
    });
    routes.collect()
}

/// Adds the keys of a request, and the values of those that choose what it does.
fn add_words(body: &Value, words: &mut BTreeSet<String>) {
    for (key, value) in body.as_object().into_iter().flatten() {
        words.insert(key.clone());
        if ["op", "format", "kind", "rule", "tables"].contains(&key.as_str()) {
            words.extend(value.as_str().map(str::to_owned));
        }
        add_words(value, words);
        for entry in value.as_array().into_iter().flatten() {
            add_words(entry, words);
        }
    }
}

pub struct Client {
    pub server: Server,
    /// By route.
    sent: BTreeMap<String, BTreeSet<String>>,
    /// By route or topic.
    received: BTreeMap<String, Keys>,
}

impl Client {
    /// Serves a file or a folder among the samples of the release.
    pub fn start(path: &str) -> Client {
        let server = Server::open(release(V0_2), &format!("{path} --threads 1"));
        let mut client = Client { server, sent: BTreeMap::new(), received: BTreeMap::new() };
        // The server is opened with this request, which works only once.
        let code = client.server.code.clone();
        let token = client.server.token.clone();
        client.note("POST /api/session", &json!({ "code": code }), &json!({ "token": token }));
        client
    }

    pub fn note(&mut self, subject: &str, request: &Value, reply: &Value) {
        add_words(request, self.sent.entry(subject.to_owned()).or_default());
        self.received.entry(subject.to_owned()).or_default().add(reply);
    }

    /// Sends a request that must succeed, and returns the body of the reply.
    #[track_caller]
    pub fn text(&mut self, route: &str, body: &Value) -> String {
        let (status, reply) = self.server.exchange(route, body);
        assert_eq!(status, 200, "{route} {body}: {reply}");
        self.note(route, body, &serde_json::from_str(&reply).unwrap_or_default());
        reply
    }

    #[track_caller]
    pub fn get(&mut self, path: &str) -> Value {
        serde_json::from_str(&self.text(&format!("GET {path}"), &Value::Null)).expect("it is JSON")
    }

    #[track_caller]
    pub fn post(&mut self, action: &str, body: &Value) -> Value {
        serde_json::from_str(&self.text(&format!("POST /api/{action}"), body)).expect("it is JSON")
    }

    /// Returns the data of the first event on a topic that meets a condition.
    pub fn event(&mut self, topic: &str, is_wanted: &dyn Fn(&Value) -> bool) -> Value {
        let mut event = self.server.event(topic, is_wanted);
        self.note(&format!("topic {topic}"), &Value::Null, &event);
        event["data"].take()
    }

    pub fn editor(&mut self) -> Value {
        self.event("editor", &|_| true)
    }

    /// Checks that each route and topic of a test was used in every released way, and that the
    /// replies had every stored key.
    #[track_caller]
    pub fn assert_keeps_keys(&self, test: &str) {
        let routes = released_routes();
        for (commit, stored) in stored_keys() {
            for (subject, paths) in &stored[test] {
                let keys = self.received.get(subject);
                let keys = keys.unwrap_or_else(|| panic!("{subject} is unused"));
                keys.assert_keeps(commit, paths, subject);

                let listed = routes.get(subject.as_str()).into_iter().flatten();
                let unsent: Vec<_> =
                    listed.filter(|it| !self.sent[subject].contains(**it)).collect();
                assert!(unsent.is_empty(), "{subject} was not sent with {unsent:?}");
            }
        }
    }
}

#[test]
fn every_released_route_and_topic_has_a_test() {
    let mut routes = released_routes();
    assert_eq!(routes.len(), 23);
    let mut topics = routes.remove("GET /api/events").expect("it is listed");
    // Only a machine that is short of memory publishes a failure.
    topics.retain(|word| !["topic", "failure"].contains(word));
    let routes = routes.into_keys().map(str::to_owned);
    let [.., (_, latest)] = stored_keys();
    let mut tested: BTreeSet<_> = latest.into_values().flat_map(BTreeMap::into_keys).collect();
    tested.extend(exchanges_of_0_4().iter().map(|it| format!("POST /api/{}", it.action)));
    tested.extend(keys_of_0_5().into_keys());
    tested.extend(keys_of_0_6().into_keys());
    tested.extend(keys_of_0_7().into_keys());
    // The tests of stored autosaves send this request.
    tested.insert("POST /api/autosave/forget".to_owned());
    // The test of the topic `saving` ends with this request.
    tested.insert("POST /api/export/cancel".to_owned());
    for subject in routes.chain(topics.iter().map(|topic| format!("topic {topic}"))) {
        assert!(tested.contains(&subject), "{subject}");
    }
}

#[test]
#[ignore = "gate"]
fn the_requests_that_are_new_in_0_4_keep_the_keys_of_their_replies() {
    let server = Server::open(release(V0_4), "workbench --threads 1");
    for Exchange { action, body, paths } in exchanges_of_0_4() {
        let reply = if action == "topic editor" {
            server.editor()
        } else {
            let (status, reply) = server.post(&action, &body);
            assert_eq!(status, 200, "{action} {body}: {reply}");
            reply
        };
        Keys::of(&reply).assert_keeps(V0_4, &paths, &action);
    }
}

#[test]
#[ignore = "gate"]
fn the_topics_and_slides_of_0_5_keep_their_keys() {
    let server = Server::open(release(V0_5), "workbench --threads 1");
    let text = server.place.read("run/scenario.toml");
    server.post("open", &json!({ "text": { "stem": "fund", "text": text } }));
    let what_if = json!({ "op": "what_if", "id": "time_to_object", "values": ["1 day"] });
    let revision = server.post("edit", &what_if).1["revision"].take();

    // This topic is the last, so the others have their final messages.
    server.message("robustness", |data| data["revision"] == revision);
    let mut replies = BTreeMap::new();
    for topic in ["meeting", "requests", "year"] {
        let message = server.message(topic, |data| data["revision"] == revision);
        replies.insert(format!("topic {topic}"), message);
    }
    let (_, slide) = server.post("slide", &json!({ "at": 2, "is_quick": true }));
    replies.insert("slide".to_owned(), slide);

    let _export = server.connect(&server.request("export", &json!({ "format": "take_home" })));
    replies.insert("topic saving".to_owned(), server.message("saving", Value::is_object));
    assert_eq!(server.post("export/cancel", &json!({})).0, 200);

    for (subject, paths) in keys_of_0_5() {
        Keys::of(&replies[&subject]).assert_keeps(V0_5, &paths, &subject);
    }
}

#[test]
#[ignore = "gate"]
fn the_topics_and_slides_of_0_6_keep_their_keys_with_their_types() {
    let server = Server::open(release(V0_6), "workbench --threads 1");
    let text = server.place.read("run/scenario.toml");
    server.post("open", &json!({ "text": { "stem": "fund", "text": text } }));
    let revision =
        server.edit(&json!({ "op": "lever", "id": "time_to_object", "value": "3 days" }));

    let mut replies = BTreeMap::new();
    for topic in ["form", "meeting", "lever"] {
        let is_ready = |data: &Value| data["revision"] == revision && data["table"]["n_runs"] != 0;
        replies.insert(format!("topic {topic}"), server.message(topic, is_ready));
    }
    let slide = |at| server.post("slide", &json!({ "at": at, "is_quick": true })).1;
    let n_slides = slide(0)["outline"].as_array().expect("it is a list").len();
    replies.insert("slides".to_owned(), (0..n_slides).map(slide).collect());

    for (subject, paths) in keys_of_0_6() {
        Keys::of(&replies[&subject]).assert_keeps(V0_6, &paths, &subject);
    }
    let rows = replies["topic lever"]["table"]["rows"].as_array().expect("it is a list");
    for (role, value) in [("now", "14 days"), ("proposed", "3 days")] {
        assert!(rows.iter().any(|row| row["role"] == role && row["value"] == value), "{role}");
    }
}

#[test]
#[ignore = "gate"]
fn the_topics_and_slides_of_0_7_keep_their_keys_with_their_types() {
    let server = serve_autosaves();
    assert_eq!(server.post("open", &json!({ "autosave": "fund.meeting.json" })).0, 200);
    let revision = server.edit(&json!({ "op": "keep_proposal", "name": "One week" }));

    let mut replies = BTreeMap::new();
    let autosave = server.message("autosave", |data| data["path"].is_string());
    replies.insert("topic autosave", autosave);
    replies.insert("topic meeting", server.message("meeting", |data| data["revision"] == revision));
    let slide = |at| server.post("slide", &json!({ "at": at, "is_quick": true })).1;
    let n_slides = slide(0)["outline"].as_array().expect("it is a list").len();
    replies.insert("slides", (0..n_slides).map(slide).collect());

    for (subject, paths) in keys_of_0_7() {
        Keys::of(&replies[subject.as_str()]).assert_keeps(V0_7, &paths, &subject);
    }

    let length = |list: &Value| list.as_array().expect("it is a list").len();
    for slide in replies["slides"].as_array().expect("it is a list") {
        let bars = &slide["bars"];
        for row in bars["rows"].as_array().into_iter().flatten() {
            assert_eq!(length(&row["cells"]), length(&bars["columns"]), "{row}");
        }
    }
}
