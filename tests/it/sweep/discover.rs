//! `folkmoot discover`: a planted box comes out in a sentence, noise comes out as noise, and every
//! wrong request is pointed at.

use crate::support::{Place, code, refused, stderr, stdout};
use expect_test::{Expect, expect};
use folkmoot_base::random::{Key, Purpose, RandomSource};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;

/// A folder `table` with 500 points, one run each: attention per day, a window of whole days, a
/// rule, and the share of harm that `harm` says.
fn table(harm: impl Fn(f64, u64, &str) -> f64) -> Place {
    let place = Place::new();
    let random = RandomSource::new(11, 0);
    let number =
        |what: &str, point: u64| random.uniform(Purpose::Design, Key::of(what), Key::NONE, point);
    let mut points = "point,people.attention,route.window,quorum\n".to_owned();
    let mut runs = "point,replicate,harm_passed_share\n".to_owned();
    for point in 0..500 {
        let attention = number("attention", point);
        let window = 1 + (14.0 * number("window", point)) as u64;
        let rule = ["none", "2%", "{ for = \"1%\" }"][(3.0 * number("rule", point)) as usize];
        let cell = rule.replace('"', "\"\"");
        points += &format!("p{point},{attention},{window} days,\"{cell}\"\n");
        let share = (harm(attention, window, rule) + 0.1 * number("luck", point)).min(1.0);
        runs += &format!("p{point},0,{share}\n");
    }
    fs::create_dir(place.path("table")).expect("a folder can be made");
    place.write("table/points.csv", points);
    place.write("table/runs.csv", runs);
    place
}

fn planted() -> Place {
    table(|attention, window, _| if attention < 0.3 && window <= 5 { 0.7 } else { 0.1 })
}

#[track_caller]
fn object(place: &Place, args: &[&str]) -> Value {
    place.json(&[&["discover"], args].concat())
}

#[test]
fn a_planted_box_comes_out_in_a_sentence() {
    let place = planted();
    let text = place.printed(&["discover", "table", "--where", "harm_passed_share > 50%"]);
    let first = text.lines().next().unwrap_or_default();
    assert!(
        first.starts_with("harm_passed_share > 50% in ")
            && first.contains(" % of runs with attention below 0.3"),
        "{first}"
    );
    assert!(
        first.contains(" and window at most 5 days (")
            && first.ends_with("this box covers 100 % of the cases."),
        "{first}"
    );
    for part in [
        "Box 1: attention below 0.3",
        "Tree, share of runs with harm_passed_share > 50%",
        "To reproduce: folkmoot discover table --where",
    ] {
        assert!(text.contains(part), "`{part}` in\n{text}");
    }
    let found = object(&place, &["table", "--where", "harm_passed_share > 50%"]);
    let keys = |value: &Value| {
        value.as_object().map(|of| of.keys().cloned().collect::<Vec<String>>()).unwrap_or_default()
    };
    assert_eq!(
        keys(&found),
        ["boxes", "cases", "name", "p", "points", "points_held_back", "runs", "tree", "where"]
    );
    let one = &found["boxes"][0];
    assert_eq!(
        keys(one),
        ["cases", "coverage", "density", "held_back", "limits", "mass", "p", "runs", "words"]
    );
    let high = one["limits"][0]["high"].as_f64().expect("a number");
    assert!(
        (high - 0.3).abs() < 0.04 && one["density"].as_f64().is_some_and(|density| density > 0.95),
        "{one}"
    );
    assert_eq!(
        (&one["limits"][1]["path"], &one["limits"][1]["low"]),
        (&"route.window".into(), &Value::Null)
    );
    assert_eq!((&found["points"], &found["points_held_back"]), (&500.into(), &150.into()));
}

#[test]
fn tables_and_picture_say_the_same_and_are_those_of_the_last_search() {
    let place = planted();
    place.folkmoot(&["discover", "table", "--where", "harm_passed_share > 50%"]);
    let read = |name: &str| fs::read_to_string(place.path(name)).unwrap_or_default();
    let boxes = read("table/boxes.csv");
    let rows: Vec<&str> = boxes.lines().collect();
    assert!(
        rows.len() == 3 && rows[1].starts_with("1,harm_passed_share > 50%,people.attention,,,0.3"),
        "{boxes}"
    );
    assert!(rows[2].starts_with("1,harm_passed_share > 50%,route.window,days,,5.5,,"), "{boxes}");
    assert!(
        read("table/peeling.csv").lines().nth(1).is_some_and(|row| row.starts_with("1,0,1,")),
        "all is inside at first"
    );
    if cfg!(feature = "plots") {
        let drawn = read("table/plots/boxes.svg");
        assert!(
            drawn.contains("<title>Harmful or dishonest requests passed &gt; 50%: ")
                && !drawn.contains("NaN")
        );
    }
    let again = place.folkmoot(&["discover", "table", "--where", "harm_passed_share > 50%"]);
    assert_eq!((code(&again), read("table/boxes.csv")), (0, boxes.clone()));
    // Luck alone is no box.
    let noise = place.folkmoot(&[
        "discover",
        "table",
        "--where",
        "harm_passed_share > 50%",
        "--inputs",
        "quorum",
    ]);
    assert!(
        stdout(&noise).contains("No box was found: no region of the inputs"),
        "{}",
        stdout(&noise)
    );
    assert_eq!(read("table/boxes.csv").lines().count(), 1);
    assert!(
        !place.path("table/plots/boxes.svg").exists()
            && !place.path("table/plots/boxes.png").exists()
    );
}

#[test]
fn rules_are_taken_out_by_name() {
    let place = table(|_, window, rule| if rule == "none" && window > 7 { 0.7 } else { 0.1 });
    let found = object(&place, &["table", "--where", "harm_passed_share > 0.5"]);
    let limits = &found["boxes"][0]["limits"];
    assert_eq!(
        (&limits[1]["path"], &limits[1]["values"]),
        (&"quorum".into(), &serde_json::json!(["none"]))
    );
    assert_eq!(found["boxes"][0]["words"], "window at least 8 days and quorum = none");
}

#[test]
fn luck_alone_is_said_to_be_luck() {
    let place = table(|_, _, _| 0.1);
    let text = place.printed(&["discover", "table", "--where", "harm_passed_share > 15%"]);
    for part in [
        "of 500 runs. No box was found: no region of the inputs has significantly more cases.",
        "No box: the best box that peeling finds is no better than those in permuted results (p = ",
        "no split of the points is significant",
    ] {
        assert!(text.contains(part), "`{part}` in\n{text}");
    }
}

#[test]
#[ignore = "gate"]
fn a_sweep_of_ours_is_searched_over_levers_and_worlds() {
    let place = Place::new();
    let text = "schema = 1\nquestion = \"Where?\"\nscenario = \"small.toml\"\nreplicates = 3\n\n[levers]\n\
        design = { latin_hypercube = { samples = 30 } }\n\"adversary.insiders.seats\" = [1, 4]\n\n[worlds]\n\
        design = { latin_hypercube = { samples = 4 } }\n\"people.core.context\" = { uniform = [0.2, 0.8] }\n";
    place.write("what.toml", text);
    place.printed(&["sweep", "what.toml", "--out", "swept"]);
    let found = object(&place, &["swept", "--where", "harm_passed_share > 50%"]);
    assert!(
        found["points"].as_u64().is_some_and(|points| points <= 8)
            && found["points_held_back"] == 0,
        "{found}"
    );
    // Everything that was made from the sweep goes with it, and none of it is part of its results.
    let again = place.folkmoot(&["sweep", "what.toml", "--out", "swept", "--resume"]);
    assert!(stderr(&again).contains("already complete"), "{}", stderr(&again));
    place.folkmoot(&["sweep", "what.toml", "--out", "swept", "--replicates", "4", "--resume"]);
    assert!(!place.path("swept/boxes.csv").exists());
}

#[track_caller]
fn refuses(place: &Place, args: &[&str], message: &Expect) {
    refused(&place.folkmoot(&[&["discover"], args].concat()), message);
    assert!(!place.path("table/boxes.csv").exists());
}

#[test]
fn a_refusal_names_its_place_for_programs() {
    let place = planted();
    let json = place.folkmoot(&["discover", "table", "--where", "harm > 1", "--json"]);
    let object: Value = serde_json::from_str(&stdout(&json)).expect("one object");
    assert_eq!((code(&json), &object["error"]["place"]), (2, &"--where:1:1".into()));
}

#[test]
fn all_or_none_of_the_runs_leave_nothing_to_search() {
    let place = planted();
    refuses(
        &place,
        &["table", "--where", "harm_passed_share > 90%"],
        &expect![[r#"
            error: expected a condition that some runs meet and others do not, found none of 500 runs
              --> --where
            hint: in these results `harm_passed_share` ranges from 10.0 % to 79.9 %, with a median of 15.5 %
        "#]],
    );
    refuses(
        &place,
        &["table", "--where", "harm_passed_share < 1"],
        &expect![[r#"
            error: expected a condition that some runs meet and others do not, found all 500 runs
              --> --where
            hint: in these results `harm_passed_share` ranges from 10.0 % to 79.9 %, with a median of 15.5 %
        "#]],
    );
}

#[test]
#[ignore = "gate"]
fn the_dictionary_says_what_every_column_means_and_what_may_stand_there() {
    let place = Place::new();
    let text = "schema = 1\nquestion = \"What?\"\nscenario = \"small.toml\"\nreplicates = 6\n\n[levers]\n\
        \"adversary.insiders.seats\" = [1, 4]\n\n[worlds]\ndesign = { latin_hypercube = { samples = 16 } }\n\
        \"people.core.context\" = { uniform = [0.2, 0.8] }\n";
    place.write("what.toml", text);
    place.folkmoot(&["sweep", "what.toml", "--out", "swept"]);
    place.folkmoot(&["summarize", "swept"]);
    place.folkmoot(&["discover", "swept", "--where", "drained_share > 0"]);
    place.folkmoot(&["run", "small.toml", "--out", "run"]);
    for folder in ["swept", "run"] {
        let meanings = meanings(&place, folder);
        for entry in fs::read_dir(place.path(folder)).expect("it is there") {
            let path = entry.expect("readable").path();
            let name = path.file_name().expect("a file").to_string_lossy().into_owned();
            if name.ends_with(".csv") && name != "columns.csv" {
                check(&path, &name, &meanings);
            }
        }
    }
}

/// Range and definition by file and column.
fn meanings(place: &Place, folder: &str) -> BTreeMap<(String, String), String> {
    let mut reader =
        csv::Reader::from_path(place.path(folder).join("columns.csv")).expect("it is there");
    let header = ["file", "column", "unit", "direction", "definition", "range", "role"];
    assert_eq!(reader.headers().expect("a header").iter().collect::<Vec<&str>>(), header);
    let rows = reader.records().map(|row| row.expect("a row"));
    let told = rows.inspect(|row| {
        assert!(!row[4].is_empty() && !row[5].is_empty() && !row[6].is_empty(), "{row:?}")
    });
    told.map(|row| ((row[0].to_owned(), row[1].to_owned()), row[5].to_owned())).collect()
}

#[track_caller]
fn check(path: &std::path::Path, name: &str, meanings: &BTreeMap<(String, String), String>) {
    let mut reader = csv::Reader::from_path(path).expect("it is there");
    let header = reader.headers().expect("a header").clone();
    let ranges: Vec<&String> = header
        .iter()
        .map(|column| {
            meanings
                .get(&(name.to_owned(), column.to_owned()))
                .unwrap_or_else(|| panic!("{name}: {column} in columns.csv"))
        })
        .collect();
    for row in reader.records() {
        for ((cell, range), column) in row.expect("a row").iter().zip(&ranges).zip(&header) {
            let Ok(number) = cell.parse::<f64>() else { continue };
            let fits = match range.as_str() {
                "0 to 1" => (0.0..=1.0).contains(&number),
                "0 or 1" => ["0", "1"].contains(&cell),
                "0 and up" | "whole, 0 and up" => number >= 0.0,
                _ => true,
            };
            assert!(fits, "{name}: {column} = {cell} is not {range}");
        }
    }
}

#[test]
fn a_case_meets_every_condition() {
    let place = table(|attention, _, _| attention);
    let n_cases = |conditions: &[&str]| {
        let options = conditions.iter().flat_map(|condition| ["--where", condition]);
        let args: Vec<&str> = ["table"].into_iter().chain(options).collect();
        object(&place, &args)["cases"].as_u64().unwrap()
    };

    let [above, below] = ["harm_passed_share > 30%", "harm_passed_share < 60%"];
    let n_both = n_cases(&[above, below]);
    assert_eq!(n_both, n_cases(&[above]) + n_cases(&[below]) - 500);
    assert_eq!(n_cases(&[&format!("{above} and {below}")]), n_both);
}
