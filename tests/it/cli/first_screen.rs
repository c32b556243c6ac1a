//! What `run` prints by default fits one screen, and leads with what happens when nobody is
//! dishonest.

use crate::support::{Place, stdout};
use std::fs;

/// Runs a scenario, and returns its summary after checking that it fits.
fn summary(place: &Place, args: &[&str]) -> String {
    let text = place.printed(&[&["run", "--force", "--out", "out"], args].concat());
    let n_lines = crate::support::n_lines_that_must_fit(&text);
    assert!(n_lines < 40, "{args:?} prints {n_lines} lines:\n{text}");
    text
}

#[test]
fn the_summary_has_the_answer_power_throughput_loss_and_the_plots_in_that_order() {
    let place = Place::new();
    let text = summary(&place, &["small.toml"]).split_whitespace().collect::<Vec<_>>().join(" ");
    let parts = [
        "In a dispute, the core team can stop",
        "Throughput: who decides what",
        "Power balance",
        "spending it can stop",
        "What changes with the right to object?",
        "If three of the core team overcharge",
        "Without the right to object, ",
        "Results: out (start with README.txt)",
    ];
    let places =
        parts.map(|part| text.find(part).unwrap_or_else(|| panic!("`{part}` is missing:\n{text}")));
    assert!(places.is_sorted() && place.path("out/plots/power.svg").is_file(), "{text}");
    let all = stdout(&place.folkmoot(&["run", "small.toml", "--out", "out", "--resume", "--all"]));
    for part in [
        "What did each rule do?",
        "governance_hours_per_decision",
        "Here: step `review` of `operational`.",
    ] {
        assert!(all.contains(part) && !text.contains(part), "{part}");
    }
}

#[test]
#[ignore = "slow"]
fn a_long_list_of_effects_is_printed_whole() {
    let place = Place::new().with_plots("none");
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership.toml");
    // A theft that nobody asks about is large enough to have many effects.
    let text = place.printed(&[
        "run",
        scenario,
        "--replicates",
        "100",
        "--all",
        "--set=vigilance.second_look=0",
    ]);
    let attack = text
        .split("\n\n")
        .find(|it| it.starts_with("If three of the core team overcharge"))
        .expect("the attack has a paragraph");

    assert!(attack.matches(';').count() >= 3 && !attack.contains('…'), "{attack}");
}

#[test]
#[ignore = "gate"]
fn the_effect_with_nobody_dishonest_is_that_of_an_honest_run() {
    let place = Place::new().with_plots("none");
    let differences = |table: &str| {
        let table = fs::read_to_string(place.path("out").join(table)).expect("it is written");
        // The last columns are adjusted for the number of rows.
        table
            .lines()
            .map(|row| row.split(',').take(13).collect::<Vec<_>>().join(","))
            .collect::<Vec<_>>()
    };
    let attacked = summary(&place, &["small.toml"]);
    let found = differences("without_honest.csv");
    let under_attack = differences("without.csv");
    let honest = summary(&place, &["small.toml", "--honest"]);
    let expected = differences("without.csv");
    assert!(found.len() > 5 && found.iter().all(|row| expected.contains(row)), "{found:#?}");
    assert!(!found.iter().all(|row| under_attack.contains(row)));
    assert!(!place.path("out/without_honest.csv").exists());
    assert!(!honest.contains("attack"), "{honest}");

    // The block on the attack leaves room for fewer rows of both tables.
    let [attacked, honest] = [&attacked, &honest].map(|it| it.split("\n\n").collect::<Vec<_>>());
    assert_eq!([0, 1, 4].map(|at| attacked[at]), [0, 1, 4].map(|at| honest[at]));
    for table in [2, 3] {
        let mut rows = attacked[table].lines().filter(|line| !line.contains(" more"));
        assert!(rows.all(|line| honest[table].contains(line)), "{attacked:#?}\n{honest:#?}");
    }
}

#[test]
#[ignore = "gate"]
fn many_groups_and_a_long_question_still_fit() {
    let place = Place::new().with_plots("none");
    let group = |n| {
        format!(
            "people.partner_{n}={{ archetype = 'domain_expert', count = 1, seats = ['stakeholders'] }}"
        )
    };
    let others =
        [format!("question='{}'", "Why? ".repeat(200)), "names.stakeholders='partners'".into()];
    let edits: Vec<_> = (0..20).map(group).chain(others).collect();
    let args: Vec<_> = edits
        .iter()
        .flat_map(|edit| ["--set", edit])
        .chain(["small.toml", "--replicates", "3"])
        .collect();
    let text = summary(&place, &args);
    assert!(text.contains("  funders (6) ") && text.contains("  partners (26) "), "{text}");
}

#[test]
#[ignore = "slow"]
fn every_shipped_scenario_fits() {
    let place = Place::new().with_plots("none");
    let paths = crate::support::shipped_scenarios("scenarios".as_ref());
    assert!(paths.len() > 120);
    for path in paths {
        summary(
            &place,
            &[&std::path::absolute(path).expect("a path").to_string_lossy(), "--replicates", "3"],
        );
    }
}

#[test]
fn the_readme_of_a_folder_has_the_screen_and_names_every_table() {
    let place = Place::new().with_plots("none");
    for options in [&["small.toml"][..], &["small.toml", "--honest"]] {
        let screen = summary(&place, options);
        let readme = place.read("out/README.txt");
        let (figures, _) = screen.split_once("Results: out").unwrap();
        assert!(readme.starts_with(figures), "{readme}");
        summary(&place, &[options, &["--threads", "1"]].concat());
        assert_eq!(place.read("out/README.txt"), readme);
        assert_eq!(readme.contains("With the attack"), options.len() == 1, "{readme}");

        for entry in fs::read_dir(place.path("out")).unwrap() {
            let name = entry.unwrap().file_name().into_string().unwrap();
            let is_table = name.ends_with(".csv") && name != "timing.csv";
            assert!(!is_table || readme.contains(&name), "{name}");
        }
    }

    place.exits("verify out", 0);
    fs::remove_file(place.path("out/README.txt")).unwrap();
    place.exits("verify out", 0);
}

#[test]
fn a_readme_of_the_user_stays() {
    let place = Place::new().with_plots("none");
    summary(&place, &["small.toml", "--replicates", "2"]);
    place.write("out/README.txt", "Our notes");
    for _ in 0..2 {
        let screen = summary(&place, &["small.toml", "--replicates", "2"]);
        assert!(!screen.contains("README"), "{screen}");
        assert_eq!(place.read("out/README.txt"), "Our notes");
    }
}

#[test]
fn the_screen_has_every_row_that_pays_and_the_chance_of_capture() {
    let place = Place::new().with_plots("none");
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/partnership.toml");
    let text = summary(&place, &[scenario, "--replicates", "2"]);

    assert_eq!(text.matches("\n  Operational ").count(), 3, "{text}");
    assert!(text.replace("\n ", "").contains("% of runs: a harmful request of theirs"), "{text}");
}
