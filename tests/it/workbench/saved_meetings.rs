//! A meeting as one value: what it holds, and that it opens again.

use super::map::{described, post};
use crate::support::{Place, code, stderr, stdout};
use folkmoot_workbench::browser::Worker;
use folkmoot_workbench::take_home::{Setup, read_page};
use serde_json::{Value, json};

const RELEASED_PAGE: &str = include_str!("../../releases/8ca13560/workbench/take-home.html");

fn edited(worker: &mut Worker, edits: Value) -> Value {
    for edit in edits.as_array().expect("it is a list") {
        post(worker, "edit", edit.clone()).expect("the edit fits");
    }
    post(worker, "setup", json!({})).expect("the rules are valid")
}

fn opened(setup: &Value) -> Result<(Worker, Value), String> {
    let mut worker = Worker::new(|_, _| ());
    let answer =
        post(&mut worker, "open", json!({ "meeting": { "stem": "again", "setup": setup } }))?;
    Ok((worker, answer))
}

#[test]
fn a_meeting_opens_as_it_was_saved() {
    let setup = edited(
        &mut described(""),
        json!([
            { "op": "what_if", "id": "meet_twice", "values": [] },
            { "op": "keep_proposal", "name": "</script>" },
            { "op": "settings", "settings": { "team_limit": ["4000"], "half_stay_away": [] } },
        ]),
    );
    assert!(
        setup["answers"].is_object()
            && setup["named"][0]["name"] == "</script>"
            && setup["format"] == 1
    );
    let (mut worker, answer) = opened(&setup).unwrap();
    assert!(answer["notice"] == "" && edited(&mut worker, json!([])) == setup);
    let mut later = setup.clone();
    later["format"] = 3.into();
    assert!(opened(&later).is_err_and(|message| message.contains("a newer Folkmoot")));
}

#[test]
#[ignore = "gate"]
fn it_holds_no_comment_and_nothing_that_was_removed_or_corrected() {
    let mut worker =
        described("funder_name_2=Harbour Trust; funder_amount_2=123456; funder_amount_3=98765");
    edited(
        &mut worker,
        json!([
            { "op": "set", "path": "people.harbour_trust.count", "value": "2" },
            { "op": "keep_proposal", "name": "Two" },
            { "op": "try", "edits": [["people.core.count", "5"]] },
            { "op": "keep_proposal", "name": "Five" },
            { "op": "remove_part", "path": "people.harbour_trust" },
            { "op": "set_fact", "path": "people.company.pledge", "value": "50000" },
        ]),
    );
    let setup = post(&mut worker, "meeting", json!({})).unwrap();
    let text = setup.to_string().replace('_', "");
    assert!(["arbour", "123456", "98765", "#"].iter().all(|trace| !text.contains(trace)), "{text}");
    assert!(setup["named"].as_array().unwrap().len() == 1 && setup["named"][0]["name"] == "Five");
}

#[test]
fn a_released_page_opens_with_its_proposal_and_events() {
    let released = json!(read_page("page.html", RELEASED_PAGE).unwrap());
    let (mut worker, answer) = opened(&released).unwrap();
    assert!(answer["notice"].as_str().unwrap().contains("may differ"));
    let setup = edited(&mut worker, json!([]));
    assert!(setup["texts"][0] != setup["texts"][1] && setup["events"] == released["events"]);
}

#[test]
#[ignore = "slow"]
fn check_reads_a_finished_page_and_refuses_a_spoilt_one() {
    let place = Place::new();
    let line = "brief small.toml --with more:people.core.count=5 --interactive --quick --replicates 3 --out home";
    let brief = place.folkmoot(&line.split(' ').collect::<Vec<_>>());
    let page = place.read("home/brief.html");
    assert!(
        !stdout(&brief).contains("on their way")
            && stdout(&brief).contains("Proposed  Five members."),
        "{}",
        stdout(&brief)
    );
    assert!(stdout(&place.folkmoot(&["check", "home/brief.html"])).contains("is valid"));
    let start = page.find("id=\"data\"").unwrap();
    for (text, found) in [(&page[..start + 500], "cut off"), (&page[..start], "a page without one")]
    {
        place.write("spoilt.html", text);
        for command in ["check", "serve"] {
            let output = place.folkmoot(&[command, "spoilt.html"]);
            assert!(code(&output) == 2 && stderr(&output).contains(found), "{}", stderr(&output));
        }
    }
}

/// Returns a meeting with two kept proposals, whose rules list their members.
fn with_members() -> Setup {
    let text = r#"
        schema = 1
        question = "Who decides?"
        horizon = "1 year"
        bodies.owners = { kind = "stakeholder_group" }
        proposals.repairs = { body = "owners", kind = "repair", pays = "at_once", arrivals = "2 per month", size = 100 }
        decisions.repair.route = [{ vote = { body = "owners", period = "7 days" } }]

        [people.owners]
        archetype = "community_representative"
        seats = ["owners"]
        members = [{ name = "Flat 1a", pledge = 900 }, { name = "Flat 2b", pledge = 500 }, { name = "Flat 3c", pledge = 70 }]
    "#;
    let kept =
        ["3 days", "9 days"].map(|period| (period.to_owned(), text.replace("7 days", period)));
    Setup::new([text, &kept[0].1], kept.to_vec())
}

#[test]
fn a_packed_meeting_holds_its_members_once_and_opens_whole() {
    let setup = with_members();
    let packed = setup.packed();
    assert_eq!(packed.to_string().matches("Flat 2b").count(), 1);

    let (mut worker, _) = opened(&packed).unwrap();
    assert_eq!(edited(&mut worker, json!([])), json!(setup));
}

#[test]
fn a_meeting_opens_without_an_event_that_does_not_fit_and_says_so() {
    let mut setup = json!(with_members());
    setup["events"] = json!({ "half_stay_away": [], "twice_the_requests": [] });
    let (mut worker, answer) = opened(&setup).unwrap();

    assert!(answer["notice"].as_str().unwrap().contains("without the event ‘half_stay_away’"));
    assert_eq!(edited(&mut worker, json!([]))["events"], json!({ "twice_the_requests": [] }));
}

#[test]
fn a_meeting_with_more_than_three_kept_proposals_is_refused() {
    let mut setup = json!(with_members());
    setup["named"] = json!(vec![setup["named"][0].clone(); 4]);
    assert!(opened(&setup).is_err_and(|message| message.contains("up to three kept amendments")));
}

#[test]
fn a_command_that_needs_a_scenario_says_what_opens_a_page() {
    let place = Place::new();
    place.write("home.html", RELEASED_PAGE);
    for command in ["run", "explain", "brief", "stress"] {
        let output = place.folkmoot(&[command, "home.html"]);
        assert!(
            code(&output) == 2 && stderr(&output).contains("folkmoot serve home.html"),
            "{command}"
        );
    }
}

#[test]
#[ignore = "gate"]
fn a_meeting_with_too_many_members_is_refused_before_any_run() {
    let place = Place::new();
    let names: Vec<String> = (0..20_001).map(|n| format!("member {n}")).collect();
    place.write("members.csv", format!("name\n{}\n", names.join("\n")));
    let group = "\n[people.listed]\narchetype = \"community_member\"\ntable = \"members.csv\"\n";
    place.write("rules.toml", super::tables::text_of("").unwrap() + group);

    let refused = place.folkmoot(&["brief", "rules.toml", "--interactive", "--out", "out"]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(stderr(&refused).contains("at most 20 000 members"), "{}", stderr(&refused));
}

#[test]
#[cfg(all(unix, feature = "serve"))]
fn serve_tells_the_page_of_an_older_model_and_of_the_file_that_it_writes() {
    let place = Place::new();
    place.write("old.html", RELEASED_PAGE);
    let server = crate::support::server::Server::open(place, "old.html");

    let notice = server.message("opened", |it| it["notice"].is_string())["notice"].to_string();
    assert!(notice.contains("may differ") && notice.contains("old.toml"), "{notice}");
}
