//! The form has the same lines whatever the results, and the same text wherever it is laid out.

use crate::compatibility::json_keys::words;
use crate::support::{Place, WINDOW, edited, form, load};
use serde_json::Value;

/// Returns a place with the garden of the tutorial in `now.toml`, and its amendment in `new.toml`.
fn garden() -> Place {
    let tutorial = include_str!("../../../../docs/tutorial.md");
    let block = |head: &str| {
        tutorial.split("```").find_map(|it| it.strip_prefix(head)).expect("the tutorial has it")
    };
    let amendment = [
        ("title", "'Two signatures'"),
        ("decisions.operational.route.treasurer.executive", "none"),
        ("decisions.operational.route.treasurer.council", "{ body = 'board', approvals = 2 }"),
        ("decisions.operational.route.treasurer.at", "'any_day'"),
    ];

    let place = Place::new();
    place.write("requests.csv", block("csv file=requests.csv\n"));
    place.write("now.toml", block("toml file=garden.toml\n"));
    place.write("new.toml", load(place.path("now.toml"), &amendment).resolved);
    place
}

/// Returns a place with the short partnership, which has funders and an attack, and an amendment.
fn partnership(edits: &[(&str, &str)]) -> Place {
    let place = Place::new();
    let small = place.read("small.toml");
    let amendment = [("title", "'A longer review'"), (WINDOW, "'14 days'")];
    place.write("now.toml", edited(&small, edits).resolved);
    place.write("new.toml", edited(&small, &[edits, &amendment].concat()).resolved);
    place
}

fn compared(place: &Place, options: &str) -> Value {
    place.json(&words(&format!("compare now.toml new.toml {options}")))
}

/// Checks that all layouts agree, and returns the JSON, the screen and the page.
#[track_caller]
fn agreeing_layouts(place: &Place) -> (Value, String, String) {
    let report = compared(place, "--replicates 12");
    let screen = place.printed(&words("compare now.toml new.toml --replicates 12"));
    let brief = place.json(&words("brief now.toml new.toml --replicates 12 --quick"));
    let page = place.read("output/brief/brief.html");

    assert_eq!(form::screen_faults(&report, &screen), [""; 0], "{screen}");
    assert_eq!(form::page_faults(&report, &page), [""; 0]);
    assert_eq!(form::page_faults(&brief, &page), [""; 0]);
    (report, screen, page)
}

#[test]
#[ignore = "gate"]
fn another_seed_or_number_of_runs_adds_drops_and_moves_no_line() {
    let outline = |report: &Value| -> Vec<_> {
        let keys = ["id", "about", "heading", "label"];
        form::lines(report).iter().map(|line| keys.map(|key| line[key].to_string())).collect()
    };

    for place in [garden(), partnership(&[])] {
        let first = compared(&place, "--seed 1 --replicates 2");
        for options in ["--seed 2 --replicates 2", "--seed 1 --replicates 12"] {
            let other = compared(&place, options);
            assert_eq!(outline(&first), outline(&other), "{options}");
            assert_ne!(form::line(&first, "hours"), form::line(&other, "hours"), "{options}");
        }
    }
}

#[test]
#[ignore = "gate"]
fn another_seed_adds_drops_and_moves_no_line_or_column_of_a_page() {
    let place = partnership(&[]);
    let [first, other] = [1, 2].map(|seed| {
        place.exits(
            &format!("brief now.toml new.toml --replicates 2 --quick --seed {seed} --out {seed}"),
            0,
        );
        let page = place.read(&format!("{seed}/brief.html"));
        let headings = page.split("<th ").skip(1).filter_map(|it| it.split_once("</th>"));
        // Brackets hold what the runs decide: a row's number of requests, and whether useful work
        // is positive enough for an index.
        headings.map(|(it, _)| it.split(" (").next().unwrap().to_owned()).collect::<Vec<_>>()
    });

    assert!(first.len() > 25, "{first:?}");
    assert_eq!(first, other);
}

#[test]
#[ignore = "gate"]
fn the_terminal_the_brief_and_the_json_have_the_same_numbers() {
    for place in [garden(), partnership(&[])] {
        let (mut report, screen, page) = agreeing_layouts(&place);

        // Both readers must notice cells that have changed places.
        let sections = report["form"]["sections"].as_array_mut().unwrap();
        let throughput = sections.iter_mut().find(|it| it["id"] == "throughput").unwrap();
        let lines = throughput["lines"].as_array_mut().unwrap();
        let wait = lines.iter_mut().find(|line| line["id"] == "mean_wait").unwrap();
        wait["cells"].as_array_mut().unwrap().reverse();
        assert_eq!(form::screen_faults(&report, &screen).len(), 1);
        assert_eq!(form::page_faults(&report, &page).len(), 1);
    }
}

/// Returns the partnership with this text in its title, its summary and its names.
fn partnership_called(text: &str) -> Place {
    let keys = ["core", "stakeholders", "lead_funder", "operational", "review"];
    let mut edits = vec![("title".to_owned(), text.to_owned()), ("summary".into(), text.into())];
    edits.extend(keys.map(|key| (format!("names.{key}"), format!("{text} {}", &key[..2]))));
    for (_, value) in &mut edits {
        *value = Value::from(value.as_str()).to_string();
    }
    partnership(&edits.iter().map(|(path, value)| (&path[..], &value[..])).collect::<Vec<_>>())
}

#[test]
#[ignore = "gate"]
fn markup_in_a_name_stays_text_in_every_cell() {
    let (report, _, page) = agreeing_layouts(&partnership_called("</td><img src='x'>&lt;\""));

    for id in ["row", "standing", "step", "smallest_ring", "takers", "stop_share"] {
        assert!(form::line(&report, id).to_string().contains("<img src='x'>"), "{id}");
    }
    assert!(!page.contains("<img"));
}

#[test]
fn a_control_character_in_a_name_reaches_neither_the_terminal_nor_the_page() {
    let place = partnership_called("x\u{1b}[2J\u{7}");
    let outputs = [
        place.exits("compare now.toml new.toml --replicates 2", 0),
        place.exits("explain now.toml new.toml", 0),
        place.exits("brief now.toml new.toml --replicates 2 --quick", 0),
        place.read("output/brief/brief.html"),
    ];
    for text in outputs {
        assert!(text.contains("[2J"));
        assert_eq!(text.lines().find(|line| line.contains(['\u{1b}', '\u{7}'])), None);
    }
}

#[test]
fn with_the_amendment_of_the_tutorial_one_person_can_no_longer_pay_alone() {
    let report = compared(&garden(), "--replicates 2");
    let ring = form::line(&report, "smallest_ring");

    assert_eq!(form::values(ring), [1.0, 2.0], "{ring}");
    assert!(form::texts(ring)[0].contains("treasurer") && ring["differs"] == true, "{ring}");
}
