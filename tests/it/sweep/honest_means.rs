//! The folder of an attacked scenario also has the means of its honest runs, and its readers use
//! them.

use crate::support::{Place, Row};

const STATISTICS: [&str; 4] = ["mean", "low", "high", "method"];

/// Runs the small scenario into `attacked`, and without its adversary into `honest`.
fn both_folders() -> Place {
    let place = Place::new().with_plots("none");
    place.exits("run small.toml --replicates 4 --out attacked", 0);
    place.exits("run small.toml --replicates 4 --out honest --honest", 0);
    place
}

#[test]
fn every_honest_mean_is_that_of_a_run_without_the_adversary() {
    let place = both_folders();
    let honest = place.rows("honest/summary.csv");
    let attacked = place.rows("attacked/summary.csv");
    let of = |row: &Row, suffix: &str| STATISTICS.map(|it| row[&format!("{it}{suffix}")].clone());

    for row in &attacked {
        let own = honest.iter().find(|own| own["metric"] == row["metric"]);
        let expected = own.map(|own| of(own, "")).unwrap_or_default();
        assert_eq!(of(row, "_honest"), expected, "{}", row["metric"]);
    }
    assert!(attacked.iter().any(|row| row["method_honest"] == "jackknife"));
    assert!(attacked.iter().any(|row| row["mean_honest"] != row["mean"]));
    assert!(!honest[0].contains_key("mean_honest"));
}

#[test]
fn the_json_of_run_and_of_summarize_has_the_honest_means() {
    let place = both_folders();
    let run = |out, more: &[&str]| {
        place.json(
            &[&["run", "small.toml", "--replicates=4", "--resume", "--out", out], more].concat(),
        )
    };
    let honest = run("honest", &["--honest"]);
    let attacked = run("attacked", &[]);
    let summarized = place.json(&["summarize", "attacked", "--metrics", "all"]);

    for id in ["decisions_per_month", "money_spent"] {
        let again = &summarized["settings"][0]["metrics"][id];
        assert_eq!(attacked["metrics"][id]["mean"], again["mean"], "{id}");
        for key in STATISTICS {
            let expected = &honest["metrics"][id][key];
            assert_eq!(&attacked["metrics"][id][format!("{key}_honest")], expected, "{id}");
            assert_eq!(&again[format!("{key}_honest")], expected, "{id}");
        }
    }
}

#[test]
fn summarize_leads_with_the_honest_mean() {
    let place = both_folders();
    let line = |folder, at: usize| {
        let text = place.printed(&["summarize", folder, "--metrics", "decisions_per_month"]);
        let table = text.lines().skip_while(|line| !line.starts_with("decisions_per_month"));
        let words = table.skip(at).flat_map(str::split_whitespace);
        words.take(6).map(str::to_owned).collect::<Vec<_>>()
    };

    let honest = line("honest", 2);
    assert_eq!(
        line("attacked", 2),
        [&["everybody".into(), "honest".into()], &honest[1..5]].concat()
    );
}

#[cfg(feature = "plots")]
#[test]
fn plot_draws_an_attacked_folder_like_its_honest_twin() {
    let place = both_folders();
    let [attacked, honest] = ["attacked", "honest"].map(|folder| {
        place.exits(&format!("plot {folder} --out of_{folder}"), 0);
        place.read(&format!("of_{folder}/plots/power.svg"))
    });
    assert_eq!(attacked, honest);
}
