//! What a sweep ends in: the answer in its first line, and what was asked for beside it; wrong
//! wishes are refused before anything runs.

use crate::support::{Place, SEATS, WINDOW, code, stderr, stdout};
use std::fs;

const CONTEXT: &str = "people.core.context";

/// A folder with the small scenario and an experiment with these keys and tables.
fn place(top: &str, tables: &str) -> Place {
    let place = Place::new();
    let head = "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nmetrics = [\"harm_passed_share\", \"delay_p90_days\"]\n";
    place.write("what.toml", format!("{head}{top}\n{tables}"));
    place
}

fn four() -> String {
    format!("[levers]\n\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n\"{SEATS}\" = [1, 3]\n")
}

#[test]
fn the_first_lines_say_how_far_each_metric_moves() {
    let text = place("replicates = 40", &four()).printed(&["sweep", "what.toml"]);
    let opening: Vec<&str> = text.split("\n\n").take(2).collect();
    expect_test::expect![[r#"
        What if?
        Harmful or dishonest requests passed: 40 % to 62 %."#]]
    .assert_eq(&opening.join("\n"));
}

#[test]
fn one_run_of_each_setting_is_reported_without_marks_or_intervals() {
    let text = place("replicates = 1", &four()).printed(&["sweep", "what.toml"]);
    assert!(
        text.replace("\n ", "").contains("one run per setting is too few to compare."),
        "{text}"
    );
    assert!(!text.replace("(from the rules)", "").contains(['~', '*', '(']), "{text}");
}

#[test]
#[ignore = "gate"]
fn a_sample_shows_ten_rows_and_says_where_the_others_are() {
    let sample = format!(
        "[levers]\ndesign = {{ latin_hypercube = {{ samples = 70 }} }}\n\"{CONTEXT}\" = {{ uniform = [0.1, 0.9] }}\n"
    );
    let place = place("replicates = 1", &sample).with_plots("all");
    let text = place.printed(&["sweep", "what.toml"]);
    assert!(text.contains("\nand 60 more settings in summary.csv\n"), "{text}");
    let points = place.read("output/what/points.csv");
    let exact = points.lines().nth(1).and_then(|line| line.split_once(',')).expect("two cells").1;
    assert!(
        exact.len() > 8 && !text.contains(exact),
        "the table is exact, the screen is short: {exact}"
    );
    #[cfg(feature = "plots")]
    assert!(place.path("output/what/plots/multiples.png").exists());
}

#[test]
#[ignore = "gate"]
fn cases_are_searched_at_the_end_and_drawn() {
    let sample = format!(
        "[levers]\ndesign = {{ latin_hypercube = {{ samples = 80 }} }}\n\"{CONTEXT}\" = {{ uniform = [0.1, 0.9] }}\n"
    );
    let place = place("replicates = 2\ncases = \"harm_passed_share > 60%\"", &sample);
    let text = place.printed(&["sweep", "what.toml"]);
    assert!(text.starts_with("harm_passed_share > 60% in "), "{text}");
    assert!(
        text.contains("\nWith an attack")
            && text.ends_with("To reproduce: folkmoot sweep what.toml\n"),
        "{text}"
    );
    assert!(place.path("output/what/boxes.csv").exists());
    let alone = place.folkmoot(&["discover", "output/what", "--where", "harm_passed_share > 60%"]);
    assert!(text.starts_with(&stdout(&alone)), "{}", stdout(&alone));
}

#[test]
fn cases_that_no_run_is_are_said_and_the_sweep_is_whole() {
    let place = place("replicates = 2\ncases = \"delay_p90_days > 9000 days\"", &four());
    let done = place.folkmoot(&["sweep", "what.toml"]);
    assert_eq!(code(&done), 0, "{}", stderr(&done));
    assert!(
        stderr(&done).starts_with("warning: expected a condition that some runs meet and others do not, found none of 8 runs\n")
    );
    assert!(stdout(&done).contains("Harmful or dishonest requests passed: "), "{}", stdout(&done));
}

#[test]
fn a_baseline_of_the_experiment_is_what_others_differ_from() {
    let place = place("replicates = 6\nbaseline = { window = \"7 days\", seats = 3 }", &four());
    let text = place.printed(&["sweep", "what.toml"]);
    assert!(
        text.contains(
            "Differences are from window = 7 days, seats = 3, with common random numbers"
        ),
        "{text}"
    );
    assert!(text.starts_with("Harmful or dishonest requests passed: "), "{text}");
    let contrasts = place.read("output/what/contrasts.csv");
    assert!(contrasts.lines().count() > 6, "{contrasts}");
    let again = stdout(&place.folkmoot(&["summarize", "output/what"]));
    let (again, _) = again.split_once("\nCheck against").unwrap();
    assert!(text.starts_with(again), "`summarize` takes it from the folder:\n{again}");
    let other = stdout(&place.folkmoot(&["summarize", "output/what", "--by", "window"]));
    assert!(
        other.contains("Differences are from window = 7 days, with common random numbers"),
        "{other}"
    );
}

#[test]
fn walks_end_in_what_the_outcomes_depend_on() {
    let walks = format!(
        "[worlds]\ndesign = {{ morris = {{ walks = 4 }} }}\n\"{CONTEXT}\" = {{ uniform = [0.1, 0.9] }}\n\"{WINDOW}\" = {{ from = 1, to = 9, step = 1, unit = \"days\" }}\n"
    );
    let place = place("replicates = 3", &walks);
    let text = place.printed(&["sweep", "what.toml"]);
    assert!(text.starts_with("harm_passed_share depends "), "{text}");
    assert!(place.path("output/what/sensitivity.csv").exists());
    let hash = place.manifest("output/what")["result_hash"].clone();
    place.folkmoot(&["sweep", "what.toml", "--force"]);
    assert_eq!(
        place.manifest("output/what")["result_hash"],
        hash,
        "what is made from results is no part of them"
    );
}

#[test]
fn tables_that_were_spoilt_are_refused_by_every_verb_that_reads_them() {
    let sample = format!(
        "[levers]\ndesign = {{ latin_hypercube = {{ samples = 24 }} }}\n\"{CONTEXT}\" = {{ uniform = [0.1, 0.9] }}\n"
    );
    let place = place("replicates = 1", &sample);
    place.printed(&["sweep", "what.toml"]);
    let spoil = |name: &str, change: &dyn Fn(&str) -> String| {
        let path = place.path(&format!("output/what/{name}"));
        let text = fs::read_to_string(&path).expect("the sweep wrote it");
        fs::write(&path, change(&text)).expect("it can be written");
        text
    };
    let second = |text: &str, with: &str| {
        text.lines()
            .enumerate()
            .map(|(at, line)| format!("{}\n", if at == 2 { with } else { line }))
            .collect::<String>()
    };
    for (name, with, found) in [
        ("points.csv", "x", "found 1 cells instead of 3 in line 3"),
        ("runs.csv", "x,y", "found 2 cells instead of "),
        ("columns.csv", "a,b", "found 2 cells instead of 7 in line 3"),
    ] {
        let before = spoil(name, &|text| second(text, with));
        for verb in [
            &["summarize", "output/what"] as &[&str],
            &["plot", "output/what"],
            &["sensitivity", "output/what"],
            &["discover", "output/what", "--where", "harm_passed_share > 60%"],
        ] {
            let done = place.folkmoot(verb);
            assert!(
                code(&done) == 2 && stderr(&done).contains(found),
                "{verb:?} of {name}: {}",
                stderr(&done)
            );
        }
        spoil(name, &|_| before.clone());
    }
    let before = spoil("runs.csv", &|text| {
        let (head, rest) = text.split_once('\n').expect("a header");
        let (row, rest) = rest.split_once('\n').expect("a row");
        let (cells, _) = row.rsplit_once(',').expect("cells");
        format!("{head}\n{cells},abc\n{rest}")
    });
    let done = place.folkmoot(&["summarize", "output/what"]);
    assert!(
        code(&done) == 2
            && stderr(&done).contains("found `abc` in line 2\n  --> output/what/runs.csv"),
        "{}",
        stderr(&done)
    );
    spoil("runs.csv", &|_| before.clone());
    place.printed(&["summarize", "output/what"]);
}
