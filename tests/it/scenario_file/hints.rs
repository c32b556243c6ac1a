//! Hints for the mistakes of somebody who types in bylaws: each leads to the rule that was meant.

use folkmoot_engine::scenario::{Problem, Scenario};

/// Each `#NAME` is a place at which a test writes a line.
const CLUB: &str = r#"schema = 1
question = "Does the board protect the fund?"
horizon = "2 years"
#top

[people.members]
archetype = "community_representative"
seats = ["board", "auditors"]
pledge = 1_000
count = 8
#group

[bodies.auditors]
kind = "council"
elected = { by = "board", seats = 1, term = "1 year" }

[bodies.board]
kind = "council"
#body

[bodies.board.meets]
every = "1 month"
#meets

[cells.workshop]
members = 5
work = { arrivals = "2 per month", size = 3_000 }

[[decisions.operational.route]]
name = "board"
#stage

[decisions.operational.route.vote]
body = "board"
period = "7 days"
#vote
"#;

const ELECTED: &str = "elected = { by = \"board\", seats = 3, term = \"1 year\" }";

fn club(old: &str, new: &str) -> String {
    assert!(CLUB.contains(old), "`{old}` stands in the scenario");
    CLUB.replacen(old, new, 1)
}

fn errors(text: &str) -> Vec<Problem> {
    Scenario::parse("club.toml", text).map(drop).expect_err(text).0
}

fn only_hint(text: &str) -> String {
    let found = errors(text);
    assert_eq!(found.len(), 1, "{found:#?}");
    found[0].hint.clone().unwrap_or_default()
}

/// The place, the mistake, and the line that says what was meant.
#[rustfmt::skip]
const VALUES: &[(&str, &str, &str)] = &[
    ("#meets", r#"quorum = "50%+1""#, r#"quorum = "> 50%""#),
    ("#meets", "quorum = majority", r#"quorum = "> 50%""#),
    ("#meets", r#"quorum = "more than one-third of the members""#, r#"quorum = "> 1/3""#),
    ("#meets", r#"quorum = "at least half""#, r#"quorum = "50%""#),
    ("#meets", r#"quorum = "5 of 7""#, "quorum = { members = 5 }"),
    ("#meets", r#"quorum = "five""#, "quorum = { members = 5 }"),
    ("#meets", r#"quorum = "5""#, "quorum = { members = 5 }"),
    ("#meets", r#"notice = "two weeks""#, r#"notice = "2 weeks""#),
    ("#meets", r#"special = "10%""#, r#"special = { share = "10%" }"#),
    ("#vote", "quorum = 4", "quorum = { participation_weight = 4 }"),
    ("#vote", "quorum.participation = 4", "participation_weight = 4"),
    ("#vote", r#"quorum.participation_weight = "50%""#, r#"participation = "50%""#),
    ("#vote", r#"quorum = "a majority""#, r#"quorum = { participation = "> 50%" }"#),
    ("#vote", "majority = 3/4", r#"majority = { at_least = "75%" }"#),
    ("#vote", r#"majority = "50%+1""#, r#"majority = "half""#),
    ("#vote", r#"majority = "absolute""#, r#"majority = { above_of_all = "50%" }"#),
    ("#vote", r#"majority = "two thirds of those present""#, r#"majority = { at_least_of_cast = "2/3" }"#),
    ("#vote", r#"majority = "two thirds of the members who vote""#, r#"majority = { at_least = "2/3" }"#),
    ("#vote", r#"majority = "two thirds of the ballots""#, r#"majority = { at_least = "2/3" }"#),
    ("#vote", r#"majority = "two thirds of the directors in attendance""#, r#"majority = { at_least_of_cast = "2/3" }"#),
    ("#vote", r#"majority = "two thirds of all voting members""#, r#"majority = { at_least_of_all = "2/3" }"#),
    ("#vote", r#"majority = "not less than half""#, r#"majority = { at_least = "50%" }"#),
    ("#vote", r#"majority = "3 of 5""#, r#"majority = { at_least_of_all = "60%" }"#),
    ("#vote", r#"majority = "unanimous""#, r#"majority = { at_least = "100%" }"#),
    ("#top", "treasury = 5000", "treasury = { balance = 5000 }"),
    ("#body", "forum = yes", "forum = true"),
    ("#body", r#"forum = "no""#, "forum = false"),
    ("#body", r#"among = "auditors""#, r#"among = ["auditors"]"#),
    ("#body", "drawn = 5", "drawn = { seats = 5 }"),
    ("#group", r#"dues = "60 per year""#, r#"dues = { amount = 60, every = "1 year" }"#),
    ("count = 8", r#"count = "7""#, "count = 7"),
    ("count = 8", "members = 7", "count = 7"),
    ("count = 8", r#"members = "7""#, "count = 7"),
    ("#stage", "recuse = yes", r#"recuse = "proposer""#),
    (r#"every = "1 month""#, r#"every = "quarterly""#, r#"every = "3 months""#),
    (r#"every = "1 month""#, r#"every = "twice a year""#, r#"every = "6 months""#),
    (r#"every = "1 month""#, r#"every = "May""#, r#"months = ["May"]"#),
    (r#"arrivals = "2 per month""#, r#"arrivals = "twice a year""#, r#"arrivals = "2 per year""#),
];

#[test]
fn the_hint_for_a_value_is_a_valid_line_that_says_what_was_meant() {
    for (place, mistake, meant) in VALUES {
        let hint = only_hint(&club(place, mistake));
        assert!(hint.contains(&format!("`{meant}`")), "{mistake}: {hint}");

        let table = if mistake.starts_with("quorum.") { "quorum." } else { "" };
        let followed = Scenario::parse("club.toml", &club(place, &format!("{table}{meant}")));
        assert_eq!(followed.err(), None, "{meant}");
    }
}

#[test]
fn a_list_in_place_of_a_table_is_shown_inside_that_table() {
    let found = errors(&club("#body", &format!("{ELECTED}\nincompatible = [\"auditors\"]")));

    assert_eq!(found[0].message, "expected a table, found an array");
    assert_eq!(found[0].hint.as_deref(), Some("write `incompatible = { with = [\"auditors\"] }`"));
}

#[test]
fn a_key_in_the_wrong_table_is_sent_to_the_right_one() {
    for (place, line, right) in [
        ("#body", r#"quorum = "50%""#, "belongs inside `meets = { ... }` under `[bodies.board]`"),
        ("#body", r#"quorum = "50%""#, r#"as `quorum = { participation = "50%" }`"#),
        ("#body", r#"term = "2 years""#, "belongs inside `elected = { ... }`"),
        ("#body", "members = 7", "`count` under `[people.NAME]`"),
        ("#body", "turnout = 0.5", "belongs directly under `[people.NAME]`"),
        ("#body", "dues = 5", "belongs directly under `[people.NAME]`"),
        ("members = 5", "members = 5\npledge = 5", "belongs inside `people = { ... }`"),
        ("#meets", "forum = true", "belongs directly under `[bodies.board]`"),
        ("#stage", r#"majority = "half""#, "belongs inside `vote = { ... }`"),
        ("#vote", "cost_above = 500", "belongs inside `when = { ... }`"),
        ("#vote", r#"recuse = "proposer""#, "directly under `[[decisions.operational.route]]`"),
        ("#vote", "replicates = 50", "belongs at the top of the file"),
        ("#stage", "when = { cost_below = 500 }", "write `cost_at_most`"),
        ("#stage", "when = { cost_at_least = 500 }", "write `cost_above`"),
        ("#vote", r#"threshold = "60%""#, "did you mean `majority`?"),
        ("pledge = 1_000", r#"pledge = "500 per month""#, "write `dues = "),
        ("#top", "reserve = 500", "belongs directly under `[treasury]`"),
        ("#body", "froum = true", "did you mean `forum`?"),
    ] {
        let hint = only_hint(&club(place, line));
        assert!(hint.contains(right), "{line}: {hint}");
    }
}

#[test]
fn an_edit_of_a_misplaced_key_is_given_the_right_path() {
    let edit = ("bodies.board.quorum".to_owned(), "50%".to_owned());
    let found = Scenario::parse_with("club.toml", CLUB, &[edit]).map(drop).unwrap_err();

    assert!(found.to_string().contains("belongs at `bodies.board.meets.quorum`"), "{found}");
}

#[test]
fn a_misspelt_key_is_reported_once() {
    let inline_stage =
        "[decisions.other]\nroute = [{ vote = { body = 'board', perod = '7 days' } }]";
    for (text, key) in [
        ("schema = 1\nquestoin = 'x'".to_owned(), "questoin"),
        ("schema = 1\nhorizn = '1 year'".to_owned(), "horizn"),
        (club("#vote", inline_stage), "perod"),
    ] {
        let found = errors(&text);
        assert_eq!(found.iter().filter(|it| it.message.contains(key)).count(), 1, "{found:#?}");
        assert!(found.len() <= 2, "{found:#?}");
    }
}

#[test]
fn a_hint_keeps_the_word_or_the_rule_that_was_meant() {
    let veto = r#"veto = { body = "board", window = "3 days", objections = { seats = 2 } }"#;
    let plan =
        r#"adversary = { insiders = { group = "members", seats = 1 }, plan = ["self_deal"] }"#;
    for (old, new, expected) in [
        ("#stage", veto, "`optimistic`"),
        ("#stage", r#"on_block = "escalate""#, "{ escalate = \""),
        ("#top", plan, "{ self_deal = { share_of_pool"),
        ("pledge = 1_000", "pledge = [200_000, 50_000]", "members = [{ name = "),
        (r#"seats = ["board", "auditors"]"#, "seats = 4", r#"seats = ["auditors"]"#),
    ] {
        let hint = errors(&club(old, new))[0].hint.clone().unwrap_or_default();
        assert!(hint.contains(expected), "{new}: {hint}");
    }
}
