//! How metrics go over time in a sweep: only where it is asked for, the same as at a point alone,
//! and the same bytes whatever happens on the way.

use crate::support::{Place, WINDOW, assert_same, code, kill, stderr};
use std::collections::BTreeMap;

const ASKED: &str = "report_every = \"30 days\"";
const TWO: &str = "[\"24 hours\", \"7 days\"]";

fn write(place: &Place, top: &str, windows: &str) {
    let head = "schema = 1\nquestion = \"When?\"\nscenario = \"small.toml\"\nmetrics = [\"harm_passed_share\", \"delay_p90_days\", \"exits\"]\n";
    place.write("when.toml", format!("{head}{top}\n[levers]\n\"{WINDOW}\" = {windows}\n"));
}

fn place() -> Place {
    let place = Place::new();
    write(&place, &format!("replicates = 12\n{ASKED}"), TWO);
    place
}

#[track_caller]
fn swept(place: &Place, out: &str, more: &[&str]) -> BTreeMap<String, Vec<u8>> {
    place.printed(&[&["sweep", "when.toml", "--out", out], more].concat());
    place.results(out)
}

fn lines(results: &BTreeMap<String, Vec<u8>>, name: &str) -> Vec<String> {
    String::from_utf8_lossy(&results[name]).lines().map(str::to_owned).collect()
}

#[test]
fn a_point_goes_over_time_as_it_does_alone() {
    let place = place();
    let series = lines(&swept(&place, "sweep", &[]), "series.csv");
    assert_eq!(series[0], format!("point,{WINDOW},day,metric,n,mean,q05,q25,q50,q75,q95"));
    // `delay_p90_days` has a value per run alone.
    assert_eq!(series.len(), 1 + 3 * 2 * 2, "dates, metrics, points");
    let window = format!("{WINDOW}=\"7 days\"");
    let sets = ["--set", window.as_str(), "--set", "report_every=\"30 days\""];
    let alone = place.folkmoot(
        &[&["run", "small.toml", "--replicates", "12", "--out", "alone"], &sets[..]].concat(),
    );
    assert_eq!(code(&alone), 0, "{}", stderr(&alone));
    let of_point: Vec<&str> =
        series.iter().filter_map(|row| Some(row.split_once(",7 days,")?.1)).collect();
    let alone = lines(&place.results("alone"), "series.csv");
    let dated =
        |row: &&String| [",harm_passed_share,", ",exits,"].iter().any(|id| row.contains(id));
    assert_eq!(of_point, alone.iter().filter(dated).collect::<Vec<_>>());
}

#[test]
fn nobody_pays_for_what_nobody_asks() {
    let place = place();
    swept(&place, "out", &["--series", "raw"]);
    write(&place, "replicates = 12", TWO);
    let results = swept(&place, "out", &["--force"]);
    assert!(!results.contains_key("series.csv") && !results.contains_key("series_raw.csv"));
}

#[test]
#[ignore = "gate"]
fn threads_parts_kills_and_more_runs_change_no_byte() {
    let place = place();
    for top in [
        "replicates = 30".to_owned(),
        "replicates = { min = 4, max = 12, until = { metric = \"harm_passed_share\", half_width = 0.15 } }".to_owned(),
    ] {
        write(&place, &format!("{top}\n{ASKED}"), TWO);
        let raw = ["--force", "--series", "raw"];
        let whole = swept(&place, "whole", &raw);
        assert!(whole.contains_key("series.csv") && whole.contains_key("series_raw.csv"));
        assert_same(&swept(&place, "threads", &[&raw[..], &["--threads", "3"]].concat()), &whole);
        for part in ["1/3", "0/3", "2/3"] {
            swept(&place, "parts", &["--force", "--shard", part]);
        }
        let merged = place.folkmoot(&["merge", "parts", "--out", "merged", "--force", "--series", "raw"]);
        assert_eq!(code(&merged), 0, "{}", stderr(&merged));
        assert_same(&place.results("merged"), &whole);
    }
}

#[test]
#[ignore = "gate"]
fn a_sweep_that_is_killed_or_given_more_ends_with_the_same_series() {
    let place = place();
    let more = ["--replicates", "150", "--resume"];
    let whole = swept(&place, "whole", &more);
    let mut n_kills = 0;
    for share in [0.2, 0.7] {
        let mut child =
            place.spawn(&[&["sweep", "when.toml", "--out", "killed"], &more[..]].concat());
        place.wait_for_rows(&mut child, "killed", (share * whole["runs.csv"].len() as f64) as u64);
        n_kills += u32::from(kill(child));
    }
    assert!(n_kills > 0, "no kill arrived in time");
    assert_same(&swept(&place, "killed", &more), &whole);
    swept(&place, "grown", &[]);
    assert_same(&swept(&place, "grown", &more), &whole);
    write(
        &place,
        &format!("replicates = 150\n{ASKED}"),
        "[\"24 hours\", \"72 hours\", \"7 days\"]",
    );
    assert_same(&swept(&place, "grown", &["--resume"]), &swept(&place, "wider", &[]));
}

#[test]
fn the_course_of_every_run_makes_the_means_of_all() {
    let place = place();
    let results = swept(&place, "out", &["--series", "raw"]);
    let cells = |name: &str| -> Vec<Vec<String>> {
        lines(&results, name)
            .iter()
            .map(|row| row.split(',').map(str::to_owned).collect())
            .collect()
    };
    let raw = cells("series_raw.csv");
    let series = cells("series.csv");
    assert_eq!(raw[0], ["run_id", "point", "replicate", "day", "harm_passed_share", "exits"]);
    assert_eq!(raw.len(), 1 + 24 * 3, "runs and dates");
    let runs = cells("runs.csv");
    assert!(
        raw[1..]
            .chunks(3)
            .zip(&runs[1..])
            .all(|(dates, run)| dates.iter().all(|row| row[..3] == run[..3]))
    );
    for row in &series[1..] {
        let column = raw[0].iter().position(|id| *id == row[3]).expect("the metric has a column");
        let inside = raw.iter().filter(|run| run[1] == row[0] && run[3] == row[2]);
        let values: Vec<f64> = inside.filter_map(|run| run[column].parse().ok()).collect();
        let mean = values.iter().sum::<f64>() / values.len() as f64;
        assert_eq!(row[4], values.len().to_string());
        assert!(
            values.is_empty()
                || row[5].parse::<f64>().is_ok_and(|found| (found - mean).abs() < 1e-12),
            "{row:?}: {mean}"
        );
    }
}

#[cfg(feature = "plots")]
#[test]
fn a_series_makes_a_picture_over_time() {
    let place = place();
    swept(&place, "out", &[]);
    let svg = place.read("out/plots/time.svg");
    assert!(svg.contains("panels: time to object") && !svg.contains("NaN"));
    place.printed(&["plot", "out", "--kind", "time", "--metrics", "exits"]);
    let only = place.read("out/plots/time.svg");
    assert!(only.contains("exits") && !only.contains("harm passed share, %"));
}
