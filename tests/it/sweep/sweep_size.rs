//! The size of a sweep's tables: its prediction, and the short summary.

use crate::support::{Place, code, stderr, stdout};
use serde_json::Value;
use std::fmt::Write;

const METRIC: &str = "harm_passed_share";

/// Returns a place with `wide.toml`, which samples so many assumptions at 20 points.
fn place_with(top: &str, n_axes: usize) -> Place {
    let place = Place::new().with_plots("none");
    let scenario = folkmoot_engine::scenario::Scenario::load(place.path("small.toml"))
        .expect("a valid scenario");
    let mut text = format!(
        "schema = 1\nquestion = \"How large?\"\nscenario = \"small.toml\"\nreplicates = 3\n\
         metrics = [\"{METRIC}\"]\n{top}\n[worlds]\ndesign = {{ latin_hypercube = {{ samples = 20 }} }}\n"
    );
    let shares = scenario.numbers().into_iter().map(|it| it.path).filter(|path| {
        [".context", ".pull_back", ".rate", ".autonomy", ".drift"]
            .iter()
            .any(|it| path.ends_with(it))
    });
    for path in shares.take(n_axes) {
        writeln!(text, "\"{path}\" = {{ uniform = [0.01, 0.5] }}").expect("it can be written");
    }
    place.write("wide.toml", text);
    place
}

fn sweep(place: &Place, options: &[&str]) -> Value {
    let done = place.folkmoot(&[&["sweep", "wide.toml", "--json"], options].concat());
    assert_eq!(code(&done), 0, "{}", stderr(&done));
    serde_json::from_str(&stdout(&done)).expect("it is JSON")
}

#[test]
#[ignore = "slow"]
fn the_size_of_the_tables_is_predicted_within_a_quarter() {
    for (top, n_axes) in [("", 1), ("", 20), ("summary = \"reported\"", 20)] {
        let place = place_with(top, n_axes);
        let predicted = sweep(&place, &["--dry-run"])["bytes"].as_f64().unwrap();
        sweep(&place, &["--out", "out"]);
        let tables = place.results("out").into_iter().filter(|(name, _)| name.contains(".csv"));
        let size = tables.map(|(_, bytes)| bytes.len()).sum::<usize>() as f64;
        assert!(
            (0.75..1.25).contains(&(predicted / size)),
            "{n_axes} {top}: {predicted} for {size}"
        );
    }
}

#[test]
#[ignore = "gate"]
fn a_short_summary_has_the_same_columns_and_only_the_reported_rows() {
    let [(whole, all), (short, reported)] = ["", "summary = \"reported\""].map(|top| {
        let place = place_with(top, 3);
        let report = sweep(&place, &["--out", "out"]);
        assert_eq!(report, sweep(&place, &["--out", "out", "--resume"]), "it is read back");
        (place.results("out"), report)
    });
    assert_eq!(whole["runs.csv"], short["runs.csv"]);
    let mean = |report: &Value| report["points"][19]["metrics"][METRIC]["mean"].clone();
    assert_eq!(mean(&all), mean(&reported));
    let [whole, short] =
        [whole, short].map(|it| String::from_utf8(it["summary.csv"].clone()).unwrap());
    let kept = whole
        .lines()
        .filter(|line| line.starts_with("point,") || line.contains(&format!(",{METRIC},")));
    assert_eq!(kept.collect::<Vec<_>>(), short.lines().collect::<Vec<_>>());
    assert_eq!(short.lines().count(), 21);
}

#[test]
fn a_summary_of_several_batches_has_every_point_in_order() {
    let place = Place::new();
    place.write(
        "w.toml",
        r#"schema = 1
question = "?"
scenario = "small.toml"
replicates = 1
metrics = ["backlog"]
summary = "reported"
[levers]
design = { latin_hypercube = { samples = 65 } }
"people.core.context" = { uniform = [0, 1] }
"#,
    );
    place.exits("sweep w.toml --threads 2 --plots none --out out", 0);

    let points = place.rows("out/points.csv");
    let summary = place.rows("out/summary.csv");
    assert_eq!([points.len(), summary.len()], [65, 65]);
    for (point, row) in points.iter().zip(&summary) {
        for column in ["point", "people.core.context"] {
            assert_eq!(row[column], point[column]);
        }
    }
}
