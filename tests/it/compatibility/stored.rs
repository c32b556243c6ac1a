//! Result folders that other builds wrote: those of earlier releases, kept in `tests/releases`, and
//! those with other metrics.

use crate::support::{Place, Row, assert_same, copy};
use folkmoot_runs::plan::{Overrides, Plan};
use folkmoot_runs::{MODEL_VERSION, sha256};
use folkmoot_sweep::execution::{Completion, RunOptions};
use folkmoot_sweep::{SweepRequest, sweep};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

/// Each release, the version of its model if it had one, and the runs in its interrupted sweep.
const RELEASES: [(&str, Option<&str>, u32); 5] = [
    ("1af6806", None, 3),
    ("867b4b4", Some("0.1.0"), 3),
    ("4d92d106", Some("0.3.0"), 2),
    ("c1e13eb9", Some("0.6.2"), 44),
    (V0_2, Some("0.6.2"), 13),
];

/// Version 0.2.0.
pub const V0_2: &str = "8ca13560";

/// Version 0.3.0. It has samples only of what was new in it, and so no sweep.
pub const V0_3: &str = "5ecc6b15";

/// Version 0.4.0. It has no samples of shards, which have not changed.
pub const V0_4: &str = "1a26fae0";

/// Version 0.5.0. It has samples only of what was new or changed in it.
pub const V0_5: &str = "26078bfb";

/// Version 0.6.0. It has samples only of what was new or changed in it.
pub const V0_6: &str = "53f60fa2";

/// Version 0.7.0. It has samples only of what was new or changed in it.
pub const V0_7: &str = "0347f706";

/// Version 0.8.0. It has samples only of what was new or changed in it.
pub const V0_8: &str = "7cbf1fed";

/// Version 0.9.0. It has samples only of what was new or changed in it.
pub const V0_9: &str = "4c280dbb";

/// Version 0.10.0. It has samples only of what was new or changed in it.
pub const V0_10: &str = "d6abba4b";

pub fn release(commit: &str) -> Place {
    let place = Place::new();
    copy(&Path::new("tests/releases").join(commit), &place.path(""));
    place
}

/// Whether this build has the model of a release.
pub fn is_current(release: &Place) -> bool {
    folkmoot_runs::folder::Manifest::read(&release.path("run"))
        .expect("it can be read")
        .expect("it is there")
        .is_current_model()
}

fn first_run(place: &Place, folder: &str) -> String {
    place.read(&format!("{folder}/runs.csv")).lines().nth(1).expect("there is a row")[..16]
        .to_owned()
}

#[test]
#[ignore = "gate"]
fn the_tables_of_every_release_are_read_and_its_shards_merged() {
    for (commit, model, _) in RELEASES {
        let place = release(commit);
        place.exits("merge sharded", 0);
        for file in ["runs.csv", "points.csv"] {
            assert_eq!(
                place.read(&format!("sharded/{file}")),
                place.read(&format!("sweep/{file}")),
                "{commit} {file}"
            );
        }
        let [merged, stored] = ["sharded", "sweep"]
            .map(|folder| place.exits(&format!("summarize {folder} --json"), 0));
        assert_eq!(
            merged.lines().next().map(|json| json.replace("sharded", "sweep")).as_deref(),
            stored.lines().next()
        );
        let label = format!("\"model_version\":\"{}\"", model.unwrap_or("0.1.0+1af6806"));
        assert!(place.exits("merge sharded --resume --json", 0).contains(&label), "{commit}");
        assert!(!place.exits("summarize run", 0).contains("warning"));
        if cfg!(feature = "plots") {
            place.exits("plot sweep --kind intervals", 0);
        }
    }
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "gate"]
fn a_plot_of_folders_from_two_models_names_the_older_model_and_its_measure_of_work() {
    let place = release(V0_6);
    place.exits("run run/scenario.toml --plots none --out fresh", 0);
    place.exits("plot run fresh --out both", 0);

    let plot = place.read("both/plots/front.svg");
    assert!(plot.contains("fund: results of model version 0.10.1"), "{plot}");
    assert!(plot.contains("Work finished by the end"), "{plot}");
    assert!(!plot.contains(MODEL_VERSION), "{plot}");
}

#[test]
#[ignore = "gate"]
fn the_folders_since_0_3_are_read_and_repeated_by_their_own_model() {
    for (commit, folder, command) in [
        (V0_3, "run", "run run/scenario.toml"),
        (V0_4, "run", "run run/scenario.toml"),
        (V0_4, "sweep", "sweep sweep/experiment.toml"),
        (V0_5, "run", "run run/scenario.toml"),
        (V0_5, "sweep", "sweep sweep/experiment.toml"),
        (V0_6, "run", "run run/scenario.toml"),
        (V0_6, "sweep", "sweep sweep/experiment.toml"),
        (V0_7, "run", "run run/scenario.toml"),
        (V0_7, "sweep", "sweep sweep/experiment.toml"),
        (V0_8, "run", "run run/scenario.toml"),
        (V0_8, "sweep", "sweep sweep/experiment.toml"),
        (V0_9, "run", "run run/scenario.toml"),
        (V0_9, "sweep", "sweep sweep/experiment.toml"),
        (V0_10, "run", "run run/scenario.toml"),
        (V0_10, "sweep", "sweep sweep/experiment.toml"),
    ] {
        let place = release(commit);
        // Some of these runs have no harmful request, and the summary of that metric rightly warns.
        let metrics = if [V0_6, V0_7, V0_8, V0_9, V0_10].contains(&commit) {
            " --metrics money_spent"
        } else {
            ""
        };
        assert!(!place.exits(&format!("summarize {folder}{metrics}"), 0).contains("warning"));

        place.exits(&format!("{command} --plots none --out fresh"), 0);
        let verify = format!("verify {folder}");
        if are_reproduced(&place, folder, "fresh").contains(&false) {
            assert!(!is_current(&place), "results changed within a model version");
            assert_asks_for_release(&place, &verify, commit);
        } else {
            place.exits(&verify, 0);
        }
    }
}

#[test]
fn the_interrupted_sweeps_since_0_4_are_resumed_only_by_their_own_model() {
    for (commit, input) in [
        (V0_4, "w.toml --replicates 200"),
        (V0_5, "w.toml --replicates 100"),
        // A sweep of `--vary` goes on from a copy of its own draft, whatever is drafted today.
        (V0_6, "copy/experiment.toml"),
        (V0_7, "copy/experiment.toml"),
    ] {
        let place = release(commit);
        copy(&place.path("sweep_interrupted"), &place.path("copy"));
        let line = format!("sweep {input} --plots none --resume --out sweep_interrupted");
        if !is_current(&place) {
            assert_asks_for_release(&place, &line, commit);
            continue;
        }

        let before = place.read("sweep_interrupted/runs.csv");
        place.exits(&line, 0);
        let after = place.read("sweep_interrupted/runs.csv");
        assert!(after.len() > before.len() && after.starts_with(&before));
    }
}

#[test]
fn the_draft_of_an_interrupted_sweep_starts_it_afresh_under_any_model() {
    let place = release(V0_6);
    let stored = place.rows("sweep_interrupted/points.csv");
    let draft = "sweep_interrupted/experiment.toml";
    place.exits(
        &format!("sweep {draft} --replicates 1 --plots none --force --out sweep_interrupted"),
        0,
    );

    assert_eq!(place.rows("sweep_interrupted/runs.csv").len(), stored.len());
}

#[test]
fn an_edited_draft_of_an_interrupted_sweep_survives_another_sweep() {
    let place = release(V0_7);
    let edited = place.read("sweep_interrupted/experiment.toml") + "# An edit\n";
    place.write("sweep_interrupted/experiment.toml", &edited);
    place.exits("sweep linked.toml --replicates 1 --plots none --force --out sweep_interrupted", 0);

    assert!(place.results("sweep_interrupted").values().any(|file| file == edited.as_bytes()));
}

#[test]
fn a_retired_key_loads_with_a_warning() {
    let place = release("1af6806");
    let said = place.exits("run run/scenario.toml --replicates 1 --out again --plots none", 0);
    assert_eq!(
        said.matches("warning: the key `review_every` is retired and has no effect").count(),
        3,
        "{said}"
    );
    assert!(!place.read("again/scenario.toml").contains("review_every"));
}

/// Checks that a command is refused, with a message that names the release and does not blame the
/// folder.
#[track_caller]
fn assert_asks_for_release(place: &Place, line: &str, commit: &str) {
    let said = place.exits(line, 2);
    assert!(said.contains(&format!("(commit {}", &commit[..7])), "{line}\n{said}");
    let blames = said.contains("--force")
        || said.to_lowercase().replace("unchanged", "").contains("changed");
    assert!(!blames && !said.contains('…'), "{line}\n{said}");
}

/// Returns, for each row of a stored folder, whether the folder `fresh` has a row with the same
/// values.
fn are_reproduced(place: &Place, stored: &str, fresh: &str) -> Vec<bool> {
    let [stored, fresh] = [stored, fresh].map(|folder| place.rows(&format!("{folder}/runs.csv")));
    let is_same = |old: &Row, new: &Row| {
        old.iter().all(|(column, cell)| {
            ["run_id", "point"].contains(&column.as_str()) || new.get(column) == Some(cell)
        })
    };
    stored.iter().map(|old| fresh.iter().any(|new| is_same(old, new))).collect()
}

#[test]
#[ignore = "gate"]
fn runs_of_a_release_are_repeated_exactly_if_this_build_gives_their_values() {
    for (commit, ..) in RELEASES {
        let place = release(commit);
        place.exits("merge sharded --plots none", 0);
        let runs = ["run", "shock"].into_iter().filter(|folder| place.path(folder).exists());
        let sweeps = ["sweep", "sharded", "interrupted", "sampled"]
            .into_iter()
            .filter(|it| place.path(it).exists());
        let inputs = runs
            .map(|it| (it, format!("run {it}/scenario.toml")))
            .chain(sweeps.map(|it| (it, format!("sweep {it}/experiment.toml"))));
        for (folder, command) in inputs {
            let before = place.results(folder);
            let n = place.manifest(folder)["replicates"].as_u64().expect("a number");
            place.exits(&format!("{command} --replicates {n} --plots none --force --out fresh"), 0);
            let same = are_reproduced(&place, folder, "fresh");
            assert!(
                !is_current(&place) || !same.contains(&false),
                "{commit} {folder}: results changed within a model version"
            );
            let replay = format!("replay {} {folder}", first_run(&place, folder));
            let lines = [
                (format!("verify {folder}"), !same.contains(&false)),
                (format!("{replay} --trace"), same[0]),
                (replay, same[0]),
            ];
            for (line, works) in lines {
                if works {
                    drop(place.exits(&line, 0))
                } else {
                    assert_asks_for_release(&place, &line, commit)
                }
            }
            assert_same(&place.results(folder), &before);
        }
    }
}

#[test]
#[ignore = "gate"]
fn runs_of_a_release_are_resumed_only_by_its_own_model() {
    for (commit, model, n_interrupted) in RELEASES {
        let place = release(commit);
        place.exits("merge sharded", 0);
        let name = place.manifest("run")["name"].take();
        let run = format!("run {}.toml --out run", name.as_str().expect("a name"));
        let lines = [
            &format!("{run} --replicates 5 --resume"),
            "sweep w.toml --replicates 20 --resume --out interrupted",
            "sweep w.toml --shard 0/2 --out sharded",
        ];
        let before = place.results("");
        if model == Some(MODEL_VERSION) {
            lines.iter().for_each(|line| drop(place.exits(line, 0)));
            for table in ["run/runs.csv", "interrupted/runs.csv"] {
                let before = &before[table];
                let now = place.read(table);
                assert!(now.len() > before.len() && now.as_bytes().starts_with(before), "{table}");
            }
            place.exits("verify interrupted", 0);
            assert!(!place.exits("summarize interrupted", 0).contains("warning: only"));
        } else {
            let others = [
                run.as_str(),
                "sweep w.toml --slurm 2 --out sharded",
                "merge sharded --resume --out interrupted",
            ];
            lines
                .iter()
                .chain(&others)
                .for_each(|line| assert_asks_for_release(&place, line, commit));
            assert_same(&place.results(""), &before);
            let warning = format!("warning: only {n_interrupted} of 80 runs are used");
            assert!(place.exits("summarize interrupted", 0).contains(&warning));
        }
    }
}

#[test]
fn shards_of_two_releases_are_never_mixed() {
    let place = release("867b4b4");
    copy(Path::new("tests/releases/1af6806/sharded/shards/1-of-2"), &place.path("old"));
    let said = place.exits("merge sharded/shards/0-of-2 old --out mixed", 2);
    assert!(
        said.contains("commit 1af6806")
            && said.contains("commit 867b4b4")
            && !said.contains("--force"),
        "{said}"
    );
    assert!(!place.path("mixed").exists());
}

#[test]
fn a_folder_of_a_newer_format_asks_for_an_upgrade() {
    let place = release("867b4b4");
    place.write(
        "run/manifest.json",
        r#"{"made_by": "folkmoot", "format_version": 99, "commit": "abc"}"#,
    );
    let said = place.exits("summarize run", 2);
    assert!(said.contains("found format 99 (commit abc)") && said.contains("upgrade"), "{said}");
}

/// Metrics that the simulated older build lacks: reported ones, one that is pooled over runs, and
/// the last column.
const NEW_METRICS: [&str; 5] = [
    "delay_median_days",
    "decisive_share_top",
    "survived",
    "power_imbalance",
    "decisions_strategy",
];

/// A table without the columns and rows of [`NEW_METRICS`]; `skip` cells of a row come before the
/// metric's id.
fn without_new_metrics(table: &str, skip: usize) -> String {
    let rows = table.lines().map(|line| line.split(',').collect::<Vec<&str>>());
    let header = rows.clone().next().expect("there is a header");
    let is_old = |name: Option<&&str>| name.is_none_or(|name| !NEW_METRICS.contains(name));
    let kept = rows.filter(|row| is_old(row.get(skip))).map(|row| {
        let cells =
            row.iter().enumerate().filter(|(at, _)| is_old(header.get(*at))).map(|(_, cell)| *cell);
        cells.collect::<Vec<&str>>().join(",") + "\n"
    });
    kept.collect()
}

/// Rewrites the tables of a finished folder, and their hashes in its manifest.
fn rewrite(place: &Place, folder: &str, edit: impl Fn(&str, &str) -> String) {
    let mut manifest = place.manifest(folder);
    let mut list = String::new();
    for (name, hash) in manifest["files"].as_object_mut().expect("it is finished") {
        let file = format!("{folder}/{name}");
        let text = edit(name, &place.read(&file));
        *hash = sha256(text.as_bytes()).into();
        // A derived file is outside the hash of the results.
        if name != "README.txt" {
            list += &format!("{}  {name}\n", sha256(text.as_bytes()));
        }
        place.write(&file, text);
    }
    manifest["result_hash"] = sha256(list.as_bytes()).into();
    fs::write(place.path(folder).join("manifest.json"), manifest.to_string())
        .expect("it can be written");
}

/// Makes a finished folder look as if [`NEW_METRICS`] had not existed; `axes` is the number of
/// cells before a summary's metric.
fn age(place: &Place, folder: &str, axes: usize) {
    rewrite(place, folder, |name, text| match name {
        "runs.csv" => without_new_metrics(text, 0),
        "summary.csv" => without_new_metrics(text, axes),
        "columns.csv" | "series.csv" => without_new_metrics(text, 1),
        _ => text.to_owned(),
    });
}

fn with_experiment(windows: &str) -> Place {
    let place = Place::new();
    write_experiment(&place, windows);
    place
}

fn write_experiment(place: &Place, windows: &str) {
    let lever = format!("\"decisions.operational.route.review.optimistic.window\" = [{windows}]");
    let text = format!(
        "schema = 1\nquestion = \"?\"\nscenario = \"small.toml\"\nreplicates = 2\n[levers]\n{lever}\n"
    );
    place.write("w.toml", text);
}

#[test]
#[ignore = "gate"]
fn runs_without_a_new_metric_keep_their_columns() {
    let place = Place::new();
    place.exits("run small.toml --replicates 2 --out old", 0);
    place.exits("run small.toml --replicates 4 --out new", 0);
    let summary = |line: &str| {
        serde_json::from_str::<Value>(place.exits(line, 0).lines().next().expect("it prints JSON"))
    };
    let all =
        summary("run small.toml --replicates 2 --out old --resume --json").expect("it is JSON");
    age(&place, "old", 0);
    assert!(place.exits("verify old", 0).contains("2 of 2 rerun (seed 0): the same bytes"));
    assert!(
        place
            .exits(&format!("replay {} old", first_run(&place, "old")), 0)
            .contains("byte for byte")
    );
    let fewer =
        summary("run small.toml --replicates 2 --out old --resume --json").expect("it is JSON");
    for (id, value) in all["metrics"].as_object().expect("metrics by id") {
        assert_eq!(
            fewer["metrics"].get(id),
            (!NEW_METRICS.contains(&id.as_str())).then_some(value),
            "{id}"
        );
    }
    place.exits("run small.toml --replicates 4 --out old --resume", 0);
    assert_eq!(
        ["old", "new"].map(|out| place.read(&format!("{out}/without.csv")).contains(",survived,")),
        [false, true]
    );
    age(&place, "new", 0);
    for table in ["runs.csv", "summary.csv", "series.csv", "columns.csv"] {
        assert_eq!(
            place.read(&format!("old/{table}")),
            place.read(&format!("new/{table}")),
            "{table}"
        );
    }
}

#[test]
#[ignore = "gate"]
fn a_sweep_without_a_new_metric_is_merged_and_extended_with_its_columns() {
    let place = with_experiment(r#""1 day", "7 days""#);
    for number in 0..2 {
        place.exits(&format!("sweep w.toml --shard {number}/2 --out old"), 0);
        age(&place, &format!("old/shards/{number}-of-2"), 2);
    }
    place.exits("merge old", 0);
    place.exits("verify old", 0);
    assert!(place.exits("sweep w.toml --resume --out old", 0).contains("already complete"));
    write_experiment(&place, r#""1 day", "3 days", "7 days""#);
    let [old, new] = ["old", "new"].map(|out| {
        place.exits(&format!("sweep w.toml --replicates 3 --resume --json --out {out}"), 0)
    });
    let [old, new] = [old, new].map(|said| {
        serde_json::from_str::<Value>(said.lines().next().expect("JSON")).expect("JSON")
    });
    assert_eq!(
        old["points"][1]["metrics"]["harm_passed_share"],
        new["points"][1]["metrics"]["harm_passed_share"]
    );
    assert!(old["points"][1]["metrics"]["delay_median_days"]["mean"].is_null(), "{old}");
    age(&place, "new", 2);
    for table in ["runs.csv", "summary.csv", "columns.csv"] {
        assert_eq!(
            place.read(&format!("old/{table}")),
            place.read(&format!("new/{table}")),
            "{table}"
        );
    }
}

#[test]
fn an_interrupted_sweep_without_a_new_metric_keeps_its_rows() {
    let place = with_experiment(r#""1 day", "7 days""#);
    place.exits("sweep w.toml --out old", 0);
    age(&place, "old", 2);
    let plan = Plan::load(&place.path("w.toml"), Overrides { seed: None, replicates: Some(20) })
        .expect("it is valid");
    let out = place.path("old");
    let how = RunOptions {
        mode: folkmoot_runs::folder::Mode::Resume,
        ..RunOptions::new("folkmoot sweep w.toml", &out)
    };
    let request = SweepRequest { plan: &plan, shard: None, parts: None, how };
    let stop = AtomicBool::new(false);
    let mut seen = 0;
    let stopped = sweep(&request, &stop, &mut |_| {
        seen += 1;
        stop.store(seen > 6, Ordering::Relaxed);
    });
    let Ok(Completion::Stopped(there)) = stopped else { panic!("it was not stopped") };
    place.exits("sweep w.toml --replicates 20 --resume --out old", 0);
    assert_eq!(place.manifest("old")["parts"][2]["from"], there.total());
    place.exits("sweep w.toml --replicates 20 --out new", 0);
    assert_eq!(place.read("old/runs.csv"), without_new_metrics(&place.read("new/runs.csv"), 0));
}

#[test]
fn a_metric_of_a_newer_build_is_skipped_by_verify_and_stops_resume() {
    let place = Place::new();
    place.exits("run small.toml --replicates 2 --out run", 0);
    rewrite(&place, "run", |_, text| text.replace(",backlog,", ",future_metric,"));
    place.exits("verify run", 0);
    let before = place.results("run");
    let said = place.exits("run small.toml --replicates 3 --resume --out run", 2);
    assert!(
        said.contains("found the metric `future_metric`") && !said.contains("--force"),
        "{said}"
    );
    assert_same(&place.results("run"), &before);
}
