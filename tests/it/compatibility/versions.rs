//! The model version is tied to the golden hashes: results of an unchanged scenario only change
//! together with it.
//!
//! `tests/model_version.txt` names the model version, then has a line for each shipped scenario:
//! path, hash of its source, point id, and hash of its golden hashes. `UPDATE_EXPECT=1` rewrites
//! it, but only if the change is allowed.

use crate::engine::golden::{GOLDEN, GOLDEN_NEUTRAL, shipped};
use crate::support::{Place, stdout};
use folkmoot_runs::folder::FORMAT_VERSION;
use folkmoot_runs::{Identity, MODEL_VERSION, seal};
use std::fs;

fn current_record() -> String {
    let lines = shipped().zip(GOLDEN.lines().zip(GOLDEN_NEUTRAL.lines())).map(
        |((path, scenario), (golden, neutral))| {
            // Parsed, so that comments and layout do not count as edits.
            let source: toml::Table =
                fs::read_to_string(&path).expect("it was loaded").parse().expect("it is TOML");
            let point = Identity::of(&scenario.resolved).point;
            format!(
                "{path} {} {point} {}\n",
                seal(&source.to_string()),
                seal(&format!("{golden}{neutral}"))
            )
        },
    );
    format!("{MODEL_VERSION}\n{}", lines.collect::<String>())
}

/// The forbidden differences between two records.
fn violations(before: &str, now: &str) -> Vec<String> {
    let version = |record: &str| -> Vec<u32> {
        record
            .lines()
            .take(1)
            .flat_map(|line| line.split('.'))
            .map(|number| number.parse().expect("a number"))
            .collect()
    };
    if version(now) != version(before) {
        return Vec::from_iter(
            (version(now) < version(before)).then(|| "the model version went down".to_owned()),
        );
    }
    let rows = |record: &str| -> Vec<Vec<String>> {
        record.lines().skip(1).map(|line| line.split(' ').map(str::to_owned).collect()).collect()
    };
    let before = rows(before);
    let violation = |now: &Vec<String>| {
        let unchanged = before.iter().find(|before| before[..2] == now[..2])?;
        match (unchanged[2] == now[2], unchanged[3] == now[3]) {
            (true, true) => None,
            (_, false) => Some(format!("{}: the results changed; raise MODEL_VERSION", now[0])),
            (false, _) => Some(format!(
                "{}: the point id changed; see src/scenario_file/syntax/later_keys.rs",
                now[0]
            )),
        }
    };
    rows(now).iter().filter_map(violation).collect()
}

#[test]
fn golden_hashes_of_unchanged_scenarios_change_only_with_the_model_version() {
    let before = fs::read_to_string("tests/model_version.txt").expect("it is committed");
    let now = current_record();
    assert_eq!(violations(&before, &now), [""; 0]);
    expect_test::expect_file!["../../model_version.txt"].assert_eq(&now);
}

#[test]
fn only_an_edited_scenario_or_a_higher_version_may_change_results() {
    for (now, violation) in [
        ("0.9.0\na source point golden", None),
        ("0.9.0\na edited other other\nb new new new", None),
        ("0.10.0\na source other other", None),
        ("0.9.0\na source point other", Some("a: the results changed")),
        ("0.9.0\na source other golden", Some("a: the point id changed")),
        ("0.8.0\na source point other", Some("the model version went down")),
    ] {
        let found = violations("0.9.0\na source point golden", now);
        assert_eq!(found.first().and_then(|found| found.split(';').next()), violation, "{now}");
    }
}

#[test]
fn the_program_and_its_manifests_name_the_same_versions() {
    let place = Place::new().with_plots("none");
    place.folkmoot(&["run", "small.toml", "--replicates", "1", "--out", "run"]);
    let manifest = place.manifest("run");
    assert_eq!(
        (&manifest["model_version"], &manifest["format_version"]),
        (&MODEL_VERSION.into(), &FORMAT_VERSION.into())
    );
    let commit = manifest["commit"].as_str().expect("a commit is text");
    let version = format!(
        "folkmoot {} (model version {MODEL_VERSION}, commit {commit})\n",
        env!("CARGO_PKG_VERSION")
    );
    assert_eq!(stdout(&place.folkmoot(&["--version"])), version);
}
