//! Scenario files: what is said of a mistake, word for word, and what survives being written out.

use crate::support::owned;
use expect_test::expect;
use folkmoot_engine::scenario::{PRESETS, Problems, Scenario, json_schema};
use std::fs;

const SMALL: &str = include_str!("../support/partners.toml");

/// The small scenario with one text replaced.
fn small(from: &str, to: &str) -> String {
    assert_eq!(SMALL.matches(from).count(), 1, "`{from}` stands once in the small scenario");
    SMALL.replace(from, to)
}

/// What is said of the small scenario, written to a folder of its own beside the given table, after
/// the edits.
fn said_in_folder(
    text: &str,
    table: Option<&str>,
    sets: &[(&str, &str)],
) -> Result<(Scenario, String), String> {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let path = folder.path().join("small.toml");
    fs::write(&path, text).expect("the scenario can be written");
    if let Some(table) = table {
        fs::write(folder.path().join("members.csv"), table).expect("the table can be written");
    }
    let sets = owned(sets);
    let plain = |problems: Problems| {
        problems
            .render(false)
            .replace(&format!("{}{}", folder.path().display(), std::path::MAIN_SEPARATOR), "")
    };
    let loaded = Scenario::load_with(&path, &sets).map_err(plain)?;
    Ok((loaded.0, plain(Problems(loaded.1))))
}

#[test]
fn a_short_file_will_do() {
    assert!(SMALL.lines().count() < 40);
    let (scenario, warnings) =
        said_in_folder(SMALL, None, &[]).unwrap_or_else(|said| panic!("{said}"));
    assert_eq!(warnings, "");
    assert_eq!(
        (scenario.name.as_str(), scenario.groups.len(), scenario.bodies.len()),
        ("small", 2, 2)
    );
    assert!((scenario.value.size_one() - 6_000.0).abs() < 0.01);
}

/// Returns all of a scenario but whether its author gave the reference cost and the day rates,
/// which the written-out file always gives.
pub fn meaning(scenario: &Scenario) -> String {
    let stated = Scenario {
        has_default_reference_cost: false,
        cells_with_default_day_rate: Vec::new(),
        ..scenario.clone()
    };
    format!("{stated:#?}")
}

#[test]
fn what_is_written_out_means_the_same() {
    let mut texts: Vec<(&str, String)> =
        PRESETS.iter().map(|preset| (preset.name, preset.text.to_owned())).collect();
    texts.push(("small", SMALL.to_owned()));
    for (name, text) in texts {
        let scenario = Scenario::parse(name, &text).unwrap_or_else(|problems| panic!("{problems}"));
        let again = Scenario::parse(name, &scenario.resolved)
            .unwrap_or_else(|problems| panic!("{problems}"));
        assert_eq!(meaning(&scenario), meaning(&again));
    }
}

#[test]
fn the_presets_raise_no_warning_and_ask_a_question() {
    for preset in &PRESETS {
        let path = format!("scenarios/{}.toml", preset.name);
        let (scenario, warnings) =
            Scenario::load_with(&path, &[]).unwrap_or_else(|problems| panic!("{problems}"));
        assert_eq!(Problems(warnings).render(false), "");
        assert_eq!(scenario.question, preset.question());
    }
}

#[test]
fn the_schema_describes_every_key_and_refuses_others() {
    let schema = json_schema();
    assert_eq!(schema["additionalProperties"], false);
    let properties = schema["properties"].as_object().expect("a table has keys");
    for (key, property) in properties {
        let described = property.get("description").is_some() || property.get("$ref").is_some();
        assert!(described, "`{key}` is described");
    }
    assert_eq!(schema["properties"]["tick"]["default"], "1 day");
}

#[test]
fn a_warning_stops_nothing_and_says_what_to_do() {
    let text = small("members = 5", "members = 12").replace("seats = 2", "seats = 4");
    let (_, warnings) = said_in_folder(&text, None, &[]).unwrap_or_else(|said| panic!("{said}"));
    expect![[r#"
        warning: cell `makers` has 12 members
          --> small.toml:16:11
           |
        16 | members = 12
           |           ^^
        hint: a cell is a team of fewer than ten: split it, or make it a body

        warning: 4 objections can never block: the body has 3 seats
          --> small.toml:20:76
           |
        20 | optimistic = { body = "board", window = "72 hours", objections = { seats = 4 } }
           |                                                                            ^
        hint: ask for at most 3
    "#]]
    .assert_eq(&warnings);
}

#[test]
fn a_veto_of_more_groups_than_there_are_is_pointed_out() {
    let (_, warnings) =
        said_in_folder(&small("seats = 2", "groups = [{ count = 2, each = \"17%\" }]"), None, &[])
            .unwrap_or_else(|said| panic!("{said}"));
    expect![[r#"
        warning: 2 groups can never block: the body has 1
          --> small.toml:20:77
           |
        20 | optimistic = { body = "board", window = "72 hours", objections = { groups = [{ count = 2, each = "17%" }] } }
           |                                                                             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
        hint: ask for at most 1
    "#]]
    .assert_eq(&warnings);
}

#[test]
fn a_gap_between_limits_is_pointed_out() {
    let rule =
        "optimistic = { body = \"board\", window = \"72 hours\", objections = { seats = 2 } }";
    let route = |top: u32, floor: u32, after: &str| {
        let low = format!("when = {{ cost_at_most = {top} }}");
        let high = format!("when = {{ cost_above = {floor} }}");
        small(
            rule,
            &format!(
                "{low}\n{rule}\n[[decisions.operational.route]]\nname = \"large\"\n{high}\n{rule}\n{after}"
            ),
        )
    };
    let said =
        |text: &str| said_in_folder(text, None, &[]).unwrap_or_else(|said| panic!("{said}")).1;
    expect![[r#"
        warning: `operational` accepts a request that costs more than 5 000 and up to 10 000 without a decision
          --> small.toml:20:8
           |
        20 | when = { cost_at_most = 5000 }
           |        ^^^^^^^^^^^^^^^^^^^^^^^
        hint: write `cost_at_most = 10000`, or add a step for it: `timelock = { delay = "0 days" }` if no decision is needed
    "#]]
    .assert_eq(&said(&route(5_000, 10_000, "")));
    let timelock = "[[decisions.operational.route]]\ntimelock = { delay = \"2 days\" }\n";
    assert_eq!(
        said(&route(5_000, 10_000, timelock)),
        said(&route(5_000, 10_000, "")),
        "a pause for all is no decision"
    );
    let meant = "[[decisions.operational.route]]\nwhen = { cost_above = 5_000, cost_at_most = 10_000 }\n\
                 timelock = { delay = \"0 days\" }\n";
    for (top, floor, after) in
        [(5_000, 5_000, ""), (5_000, 10_000, meant), (90_000_000, 95_000_000, "")]
    {
        assert_eq!(said(&route(top, floor, after)), "", "{top}, {floor}");
    }
    let large_only = small(rule, &format!("when = {{ cost_above = 5_000 }}\n{rule}"));
    assert!(
        said(&large_only)
            .contains("`operational` accepts a request that costs up to 5 000 without a decision")
    );
}

#[test]
fn a_rounded_share_that_asks_for_another_seat_is_pointed_out() {
    let nine = small("count     = 3", "count     = 9");
    let with = |from: &str, to: &str| {
        assert_eq!(nine.matches(from).count(), 1, "`{from}` stands once in the small scenario");
        said_in_folder(&nine.replace(from, to), None, &[]).unwrap_or_else(|said| panic!("{said}")).1
    };
    let kind = "kind = \"stakeholder_group\"";
    let quorum = |share: &str| {
        with(kind, &format!("{kind}\nmeets = {{ every = \"30 days\", quorum = {share} }}"))
    };
    expect![[r#"
        warning: `66.7%` asks for 7 of 9 seats, `2/3` for 6
          --> small.toml:14:39
           |
        14 | meets = { every = "30 days", quorum = "66.7%" }
           |                                       ^^^^^^^
        hint: write `"2/3"` if that is what it was rounded from
    "#]]
    .assert_eq(&quorum("\"66.7%\""));
    for share in ["\"2/3\"", "\"66.6%\"", "\"70%\"", "0.5"] {
        assert_eq!(quorum(share), "", "{share}");
    }
    let rule =
        "optimistic = { body = \"board\", window = \"72 hours\", objections = { seats = 2 } }";
    for (stage, told) in [
        (rule.replace("seats = 2", "weight = \"33.4%\""), Some("`33.4%` asks for 4 of 9 seats, `1/3` for 3")),
        (rule.replace("seats = 2", "weight = \"33.3%\""), None),
        (rule.replace("seats = 2", "weight_above = \"33.3%\""), Some("`33.3%` asks for 3 of 9 seats, `1/3` for 4")),
        (rule.replace("seats = 2", "weight = 0.67"), Some("`67%` asks for 7 of 9 seats, `2/3` for 6")),
        (rule.replace("seats = 2", "weight = 0.67").replace("window", "weight = \"contribution\", window"), None),
        (
            "vote = { body = \"board\", period = \"7 days\", majority = { at_least_of_all = \"66.7%\" } }".to_owned(),
            Some("`66.7%` asks for 7 of 9 seats, `2/3` for 6"),
        ),
        (
            "vote = { body = \"board\", period = \"7 days\", quorum = { participation = \"66.7%\" } }".to_owned(),
            Some("`66.7%` asks for 7 of 9 seats, `2/3` for 6"),
        ),
    ] {
        let said = with(rule, &stage);
        assert!(told.map_or(said.is_empty(), |told| said.contains(told)), "{stage}: {said}");
    }
}

#[test]
fn a_table_gives_a_group_its_members() {
    let text = small("count     = 3", "table     = \"members.csv\"");
    let (scenario, _) = said_in_folder(&text, Some("name,pledge\nAda,5_000\nBo,\n"), &[])
        .unwrap_or_else(|said| panic!("{said}"));
    let group = &scenario.groups[0];
    assert_eq!(
        (group.count, group.members[0].pledge, group.members[1].pledge),
        (2, Some(5_000.0), None)
    );
    assert!(!scenario.resolved.contains("members.csv"), "a result folder must stand on its own");
    let again = Scenario::parse("small", &scenario.resolved)
        .unwrap_or_else(|problems| panic!("{problems}"));
    assert_eq!(again.groups[0].members, group.members);
}

#[test]
fn an_edit_reaches_any_key() {
    let edits = [
        ("seed", "18446744073709551615"),
        ("people.partners.count", "4"),
        ("people.partners.attention", "1 item per week"),
        ("value.alarm", "3"),
        ("decisions.operational.route.optimistic.optimistic.window", "24 hours"),
        ("decisions.operational.route.0.optimistic.objections", "{ weight = \"20%\" }"),
    ];
    let (scenario, _) = said_in_folder(SMALL, None, &edits).unwrap_or_else(|said| panic!("{said}"));
    assert_eq!((scenario.seed, scenario.groups[0].count), (u64::MAX, 4));
    assert!(scenario.resolved.contains("seed = \"18446744073709551615\""));
    assert!(
        scenario.resolved.contains("window = \"1 day\", objections = { weight = \"20%\" }"),
        "{}",
        scenario.resolved
    );
    assert!(scenario.resolved.contains("alarm = 3"));
}

#[test]
fn a_program_reads_a_problem_by_its_parts() {
    let text = small("72 hours", "36 hours");
    let problems = Scenario::parse("small.toml", &text)
        .map(|scenario| scenario.resolved)
        .expect_err("the scenario is wrong");
    expect![[r#"{"error":{"expected":"a whole number of ticks of 1 day","found":"36 hours","hint":"`tick = \"12 hours\"` fits every length of time in this file","place":"small.toml:20:41"}}"#]].assert_eq(&problems.json().to_string());
}

/// The small scenario with money, an adversary and a right to leave behind it.
const CAPTURE: &str = r#"
[exit]
takes   = "own_uncommitted"
charged = "pro_rata"
notice  = { length = "30 days", retractable = true }

[adversary]
insiders = { group = "makers", seats = 3 }
plan     = [{ self_deal = { share_of_pool = "5%", every = "60 days" } }]

[captured]
drained_above = "10%"
"#;

/// The small scenario with its capture, one text of which is replaced.
fn capture(from: &str, to: &str) -> String {
    assert_eq!(CAPTURE.matches(from).count(), 1, "`{from}` stands once");
    SMALL.to_owned() + &CAPTURE.replace(from, to)
}

#[test]
fn an_adversary_brings_a_stream_of_its_own() {
    let (scenario, warnings) = said_in_folder(&capture("[exit]", "[exit]"), None, &[])
        .unwrap_or_else(|said| panic!("{said}"));
    assert_eq!(warnings, "");
    let source = scenario.sources.last().expect("there are streams");
    assert_eq!(
        (source.name.as_str(), source.cell().map(|cell| cell.0), source.selective),
        ("adversary", Some(0), false)
    );
    assert_eq!(scenario.bodies[source.body.idx()].name, "makers");
    let resolved = &scenario.resolved;
    for line in [
        "exit_threshold = { normal = { mean = -0.1, sd = 0.2 } }",
        "renewal = 0",
        "penalty = \"0%\"",
        "plan = [{ self_deal = { share_of_pool = \"5%\", diverted = \"77%\", every = \"60 days\", from = \"0 days\" } }]",
        "discovery = \"365 days\"",
        "memory = \"30 days\"",
        "deference = \"30%\"",
    ] {
        assert!(resolved.contains(line), "{line} in\n{resolved}");
    }
}

#[test]
fn every_key_of_the_organisation_survives_being_written_out() {
    let more = r#"
[people.givers]
archetype      = "institutional_funder"
count          = 2
seats          = ["board"]
pledge         = 50_000
tranches       = { count = 4, every = "90 days" }
renewal        = 0.3
exit_threshold = { uniform = [0, 0.2] }
omega          = "20%"
earmark        = "makers"

[proposals.tools]
body     = "board"
kind     = "operational"
pays     = "at_once"
arrivals = "1 per 90 days"
size     = 500

[fair]
givers   = "40%"
partners = 0.6

[feelings]
overruled = -1
memory    = "60 days"

[leverage]
deference = 0
"#;
    let text = (SMALL.to_owned() + more + CAPTURE)
        .replace("charged = \"pro_rata\"", "charged = \"earmarked\"\npaid = \"first_come\"\nlock_up = \"10 days\"\npenalty = \"5%\"")
        .replace("[adversary]", "window = { every = \"90 days\", lasts = \"14 days\" }\n\n[adversary]\ndiscovery = \"45 days\"")
        .replace(
            "plan     = [",
            "plan     = [{ flood = { arrivals = \"3 per day\", size = 100, from = \"30 days\", lasts = \"10 days\" } }, { buy_weight = { tokens = 1_000, price = 0.25, at = \"5 days\" } }, ",
        )
        .replace("drained_above", "by_harm = true\nby_control = \"90 days\"\ndrained_above")
        .replace("members = 5", "members = 5\nbudget = { amount = 2_000, every = \"30 days\" }");
    let (scenario, warnings) = said_in_folder(&text, None, &[("exit.notice.retractable", "false")])
        .unwrap_or_else(|said| panic!("{said}"));
    assert_eq!(warnings, "");
    assert_eq!(scenario.organisation.fair, [0.6, 0.4, 0.0]);
    let again = Scenario::parse("small", &scenario.resolved)
        .unwrap_or_else(|problems| panic!("{problems}\n{}", scenario.resolved));
    assert_eq!(meaning(&scenario), meaning(&again));
}

#[test]
fn what_changes_nothing_is_worth_a_warning() {
    let rows = [
        (
            SMALL.replace("pledge    = 100_000\n", "earmark = \"makers\"\n")
                + "[exit]\ntakes = \"deposit\"\npaid = \"batch\"\n",
            expect![[r#"
                warning: an earmark has no effect here
                  --> small.toml:10:11
                   |
                10 | earmark = "makers"
                   |           ^^^^^^^^
                hint: write `charged = "earmarked"` under `[exit]`, or remove `earmark`

                warning: nobody pledges any money, so members who leave get no refund
                  --> small.toml:21:1
                   |
                21 | [exit]
                   | ^^^^^^
                hint: give a group a `pledge`, or remove `[exit]`
            "#]],
        ),
        (
            SMALL.to_owned() + "[captured]\nby_harm = true\n",
            expect![[r#"
                warning: nobody can capture anything: there is no adversary
                  --> small.toml:21:1
                   |
                21 | [captured]
                   | ^^^^^^^^^^
                hint: describe one under `[adversary]`, or remove `[captured]`
            "#]],
        ),
        (
            capture("drained_above = \"10%\"", "")
                .replace("every = \"60 days\"", "every = \"60 days\", from = \"1 year\""),
            expect![[r#"
                warning: there is an adversary, but nothing counts as capture
                  --> small.toml:27:1
                   |
                27 | [adversary]
                   | ^^^^^^^^^^^
                hint: add `[captured]` with `by_harm = true`, `by_control = "90 days"` or `drained_above = "10%"`

                warning: this move never happens: the run ends after 365 days, and the move starts after 365 days
                  --> small.toml:29:77
                   |
                29 | plan     = [{ self_deal = { share_of_pool = "5%", every = "60 days", from = "1 year" } }]
                   |                                                                             ^^^^^^^^
                hint: start it earlier, or make the horizon longer
            "#]],
        ),
    ];
    for (text, expected) in rows {
        let (_, warnings) =
            said_in_folder(&text, None, &[]).unwrap_or_else(|said| panic!("{said}"));
        expected.assert_eq(&warnings);
    }
}

#[test]
fn a_route_may_take_longer_than_anybody_counts() {
    let revise = "{ revise = { at_most = 255, takes = \"20000000 days\" } }";
    let edit = [("decisions.operational.route.review.on_block".to_owned(), revise.to_owned())];
    let text = std::fs::read_to_string("scenarios/partnership.toml").expect("a shipped scenario");
    let found = Scenario::parse_with("partnership", &text, &edit);
    assert!(
        found.is_ok(),
        "{}",
        found.err().map_or_else(String::new, |problems| problems.to_string())
    );
}

#[test]
fn a_key_that_is_documented_in_currency_units_is_known_to_be_money() {
    let terms = folkmoot_engine::scenario::CATALOGUE.descendants();
    let documented: Vec<_> =
        terms.iter().filter(|term| term.meaning.contains("currency units")).collect();
    assert!(documented.len() > 30);
    for term in documented {
        assert!(term.is_money, "{}", term.path);
    }
}
