//! The command line as people and programs meet it: whole messages, exit codes, and a result folder
//! that survives whatever happens to the process that writes it.

use crate::support::{Place, assert_same, code, kill, load, refused, signal, stderr, stdout};
use expect_test::expect;
use folkmoot_base::random::{Key, Purpose, RandomSource};
use folkmoot_engine::metrics::{self, Columns};
use folkmoot_plots::Plots;
use folkmoot_runs::Order;
use folkmoot_runs::folder::Mode;
use folkmoot_sweep::execution::{Completion, Progress, RunOptions, RunRequest, run_scenario};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::path::Path;
use std::process::Output;
use std::sync::atomic::{AtomicBool, Ordering};

/// Returns what one uninterrupted run leaves.
fn uninterrupted(place: &Place, replicates: u64) -> BTreeMap<String, Vec<u8>> {
    place.exits(&format!("run small.toml --out whole --force --replicates {replicates}"), 0);
    place.results("whole")
}

fn uninterrupted_by_default(place: &Place) -> BTreeMap<String, Vec<u8>> {
    place.exits("run small.toml --out whole --force", 0);
    place.results("whole")
}

#[test]
#[ignore = "gate"]
fn a_run_leaves_a_folder_with_nothing_half_done_in_it() {
    let place = Place::new().with_plots("all");
    let done = place.folkmoot(&["run", "small.toml"]);
    assert_eq!((code(&done), stderr(&done).as_str()), (0, "results: output/small\n"));
    let text = stdout(&done);
    for part in [
        "averages over three months",
        "can each side stop",
        "and a remedy: folkmoot stress small.toml\n",
    ] {
        assert!(text.contains(part), "`{part}` in\n{text}");
    }
    let mut expected = vec![
        "columns.csv",
        "runs.csv",
        "say.csv",
        "scenario.toml",
        "series.csv",
        "sides.csv",
        "stages.csv",
        "summary.csv",
        "without.csv",
    ];
    expected.extend(["without_attack.csv", "without_honest.csv"]);
    if cfg!(feature = "plots") {
        let pictures = [
            "plots/money.png",
            "plots/money.svg",
            "plots/power.png",
            "plots/power.svg",
            "plots/throughput.png",
            "plots/throughput.svg",
        ];
        expected.splice(1..1, pictures);
    }
    expected.insert(0, "authority.csv");
    assert_eq!(place.results("output/small").keys().collect::<Vec<_>>(), expected);
    let manifest = place.manifest("output/small");
    assert_eq!(manifest["status"], "complete");
    assert_eq!(manifest["runs"]["ok"], 24);
    assert_eq!(manifest["result_hash"].as_str().map(str::len), Some(64));
}

#[test]
#[ignore = "gate"]
fn a_used_folder_is_refused_and_the_message_names_the_ways_out() {
    let place = Place::new();
    place.folkmoot(&["run", "small.toml"]);
    let before = place.results("output/small");
    refused(
        &place.folkmoot(&["run", "small.toml"]),
        &expect![[r#"
            error: expected a new or empty folder, found 24 of 24 runs of `small` (complete)
              --> output/small
            hint: `--resume` continues them, `--force` replaces them, `--out DIR` writes elsewhere
        "#]],
    );
    let json = place.folkmoot(&["run", "small.toml", "--json"]);
    expect![[r#"
        {"error":{"expected":"a new or empty folder","found":"24 of 24 runs of `small` (complete)","hint":"`--resume` continues them, `--force` replaces them, `--out DIR` writes elsewhere","place":"output/small"}}
    "#]]
    .assert_eq(&stdout(&json));
    assert_eq!((code(&json), stderr(&json).as_str()), (2, ""));
    assert_same(&place.results("output/small"), &before);
    place.printed(&["run", "small.toml", "--force"]);
    assert_same(&place.results("output/small"), &before);
}

#[test]
fn a_folder_of_somebody_else_is_refused_even_with_force() {
    let place = Place::new();
    fs::create_dir(place.path("mine")).expect("a folder can be made");
    place.write("mine/manifest.json", r#"{"name": "a web page"}"#);
    place.write("mine/notes.txt", "dear diary");
    for mode in [&["--force"][..], &["--resume"], &[]] {
        refused(
            &place.folkmoot(&[&["run", "small.toml", "--out", "mine"], mode].concat()),
            &expect![[r#"
                error: expected a new or empty folder, or one with Folkmoot results, found `manifest.json` and no Folkmoot manifest
                  --> mine
                hint: `--out DIR` writes elsewhere; nothing in this folder was changed
            "#]],
        );
    }
    assert_eq!(fs::read_dir(place.path("mine")).expect("it is there").count(), 2);
    refused(
        &place.folkmoot(&["run", "small.toml", "--out", "small.toml"]),
        &expect![[r#"
            error: expected a new or empty folder, or one with Folkmoot results, found a file
              --> small.toml
            hint: `--out DIR` writes elsewhere; nothing in this folder was changed
        "#]],
    );
}

#[test]
fn force_removes_our_files_and_no_others() {
    let place = Place::new();
    place.folkmoot(&["run", "small.toml"]);
    place.write("output/small/notes.txt", "dear diary");
    place.printed(&["run", "small.toml", "--force", "--seed", "8"]);
    assert_eq!(place.manifest("output/small")["seed"], 8);
    assert_eq!(
        fs::read_to_string(place.path("output/small/notes.txt")).ok().as_deref(),
        Some("dear diary")
    );
}

#[test]
fn what_is_complete_is_left_alone() {
    let place = Place::new();
    let first = place.folkmoot(&["run", "small.toml", "--json"]);
    let manifest = fs::read(place.path("output/small/manifest.json")).expect("there is a manifest");
    let again = place.folkmoot(&["run", "small.toml", "--json", "--resume"]);
    assert_eq!((code(&again), stdout(&again)), (0, stdout(&first)));
    assert_eq!(stderr(&again), "already complete, nothing to do: output/small\n");
    assert_eq!(fs::read(place.path("output/small/manifest.json")).ok(), Some(manifest));
}

#[test]
#[ignore = "gate"]
fn more_replicates_give_the_bytes_of_one_go() {
    let place = Place::new();
    let whole = uninterrupted(&place, 40);
    place.folkmoot(&["run", "small.toml", "--replicates", "15"]);
    place.printed(&["run", "small.toml", "--replicates", "40", "--resume"]);
    assert_same(&place.results("output/small"), &whole);
    refused(
        &place.folkmoot(&["run", "small.toml", "--replicates", "10", "--resume"]),
        &expect![[r#"
            error: expected at most 10, as requested, found 40 runs
              --> output/small
            hint: `--replicates 40` or more keeps these runs, `--force` replaces them
        "#]],
    );
}

#[test]
fn another_scenario_or_seed_does_not_go_on() {
    let place = Place::new();
    place.folkmoot(&["run", "small.toml"]);
    for change in [["--seed", "8"], ["--set", "people.core.count=5"]] {
        let output = place.folkmoot(&[&["run", "small.toml", "--resume"], &change[..]].concat());
        let message = stderr(&output);
        assert_eq!(code(&output), 2, "{message}");
        assert!(
            message.contains("found results of another scenario or seed (point ")
                && message.contains(", seed 7)"),
            "{message}"
        );
        assert!(
            message
                .ends_with("hint: `--force` replaces the results, `--out DIR` writes elsewhere\n"),
            "{message}"
        );
    }
}

#[test]
#[ignore = "gate"]
fn threads_change_no_byte() {
    let place = Place::new();
    let whole = uninterrupted_by_default(&place);
    for threads in ["1", "2", "3", "8"] {
        let out = format!("threads-{threads}");
        place.printed(&["run", "small.toml", "--threads", threads, "--out", &out]);
        assert_same(&place.results(&out), &whole);
    }
}

/// Conducts the small scenario in this process until `rows` rows are written.
fn conduct_until(place: &Place, out: &str, order: Order, replicates: u64, rows: u64) {
    let scenario = load(place.path("small.toml"), &[]);
    let stop = AtomicBool::new(false);
    let out = place.path(out);
    let command = format!("folkmoot run small.toml --seed 7 --replicates {replicates}");
    let how = RunOptions {
        threads: 3,
        order,
        mode: Mode::Resume,
        plots: Plots::Svg,
        ..RunOptions::new(&command, &out)
    };
    let request = RunRequest { scenario: &scenario, replicates, how };
    let mut seen = 0;
    let ended = run_scenario(&request, &stop, &mut |progress| {
        seen += u64::from(matches!(progress, Progress::New(_)));
        stop.store(seen >= rows, Ordering::Relaxed);
    });
    let finished =
        !matches!(ended.unwrap_or_else(|error| panic!("{error}")), Completion::Stopped(_));
    assert_eq!(
        finished,
        fs::metadata(out.join("runs.partial")).is_err(),
        "the sidecar stays exactly as long as it is needed"
    );
}

#[test]
#[ignore = "gate"]
fn the_order_in_which_replicates_are_run_changes_no_byte() {
    let place = Place::new();
    let whole = uninterrupted(&place, 300);
    for seed in [1, 2] {
        conduct_until(&place, "shuffled", Order::Shuffled(seed), 300, 100);
        conduct_until(&place, "shuffled", Order::Shuffled(seed), 300, u64::MAX);
        assert_same(&place.results("shuffled"), &whole);
        fs::remove_dir_all(place.path("shuffled")).expect("it can be removed");
    }
}

/// Cuts a file to a share of its length.
fn cut(path: &Path, share: f64) {
    let file = OpenOptions::new().write(true).open(path).expect("the file is there");
    let len = file.metadata().expect("it has a length").len();
    file.set_len((len as f64 * share) as u64).expect("it can be cut");
}

#[test]
#[ignore = "slow"]
fn a_crash_at_any_byte_is_taken_up_without_a_trace() {
    let place = Place::new();
    let whole = uninterrupted(&place, 300);
    for (table, sidecar) in [
        (1.0, 1.0),
        (0.97, 1.0),
        (1.0, 0.97),
        (0.5, 0.8),
        (0.8, 0.31),
        (0.02, 1.0),
        (1.0, 0.0),
        (0.0, 0.0),
    ] {
        conduct_until(&place, "cut", Order::Plan, 300, 40);
        cut(&place.path("cut/runs.csv"), table);
        cut(&place.path("cut/runs.partial"), sidecar);
        conduct_until(&place, "cut", Order::Plan, 300, u64::MAX);
        assert_same(&place.results("cut"), &whole);
        fs::remove_dir_all(place.path("cut")).expect("it can be removed");
    }
}

#[test]
#[ignore = "gate"]
fn rows_that_somebody_changed_are_made_again() {
    let place = Place::new();
    let whole = uninterrupted(&place, 300);
    conduct_until(&place, "changed", Order::Plan, 300, 40);
    let table = place.path("changed/runs.csv");
    let text = fs::read_to_string(&table).expect("there are rows");
    fs::write(&table, text.replacen(",7,ok,", ",7,panicked,", 1)).expect("it can be written");
    conduct_until(&place, "changed", Order::Plan, 300, u64::MAX);
    assert_same(&place.results("changed"), &whole);
}

#[test]
#[ignore = "gate"]
fn killed_at_any_moment_it_goes_on_to_the_same_bytes() {
    let place = Place::new();
    let whole = uninterrupted(&place, 400);
    let length = whole["runs.csv"].len() as f64;
    let args = ["run", "small.toml", "--replicates", "400", "--resume", "--out", "killed"];
    let mut n_kills = 0;
    for moment in 0..6 {
        let at = RandomSource::new(5, moment).uniform(Purpose::Gap, Key::NONE, Key::NONE, 0);
        let mut child = place.spawn(&args);
        place.wait_for_rows(&mut child, "killed", (at * length) as u64);
        n_kills += u32::from(kill(child));
    }
    assert!(n_kills > 0, "no kill arrived in time");
    place.printed(&args);
    assert_same(&place.results("killed"), &whole);
}

#[test]
#[cfg_attr(not(unix), ignore = "sends a Unix signal")]
fn an_interruption_is_tidy_and_says_how_to_go_on() {
    let place = Place::new();
    for name in ["INT", "TERM"] {
        let mut child =
            place.spawn(&["run", "small.toml", "--replicates", "5000000", "--out", name]);
        place.wait_for_rows(&mut child, name, 5_000);
        signal(name, &child);
        let output = child.wait_with_output().expect("it ends");
        let manifest = place.manifest(name);
        let rows = manifest["runs"]["ok"].as_u64().expect("a count");
        assert_eq!((code(&output), stdout(&output)), (130, String::new()));
        assert_eq!(
            stderr(&output),
            format!(
                "interrupted after {rows} of 5000000 runs, which are kept in {name}\nhint: to continue, repeat the command with `--resume`\n"
            )
        );
        assert_eq!(
            (&manifest["status"], &manifest["parts"][0]["status"]),
            (&"interrupted".into(), &"interrupted".into())
        );
        let replicates = (rows + 5).to_string();
        place.printed(&[
            "run",
            "small.toml",
            "--replicates",
            &replicates,
            "--out",
            name,
            "--resume",
        ]);
        assert_same(&place.results(name), &uninterrupted(&place, rows + 5));
        assert_eq!(place.manifest(name)["parts"][1]["from"], rows);
    }
}

#[test]
fn two_processes_never_write_into_one_folder() {
    let place = Place::new();
    let mut first = place.spawn(&["run", "small.toml", "--replicates", "5000000"]);
    place.wait_for_rows(&mut first, "output/small", 1_000);
    for mode in ["--resume", "--force"] {
        refused(
            &place.folkmoot(&["run", "small.toml", mode]),
            &expect![[r#"
                error: expected a folder that is not in use, found another process writing to it
                  --> output/small
                hint: wait for it to finish, or write elsewhere with `--out DIR`
            "#]],
        );
    }
    assert!(kill(first), "it was under way");
    refused(
        &place.folkmoot(&["run", "small.toml"]),
        &expect![[r#"
            error: expected a new or empty folder, found an unfinished run of `small`
              --> output/small
            hint: `--resume` continues them, `--force` replaces them, `--out DIR` writes elsewhere
        "#]],
    );
    place.printed(&["run", "small.toml", "--force"]);
}

/// Runs with files limited to so many blocks of 512 bytes, as a full disk limits them.
fn with_little_room(place: &Place, blocks: u32) -> Output {
    place.shell(&format!(
        "trap '' XFSZ; ulimit -f {blocks}; exec folkmoot run small.toml --out full --resume"
    ))
}

fn temporary_files(place: &Place, folder: &str) -> Vec<String> {
    place
        .results(folder)
        .into_keys()
        .filter(|name| name.contains("tmp") || name.contains(".lock"))
        .collect()
}

#[test]
#[cfg_attr(not(unix), ignore = "needs a POSIX shell")]
fn a_full_disk_loses_no_whole_row_and_leaves_no_half_file() {
    let place = Place::new();
    let whole = uninterrupted_by_default(&place);
    let output = with_little_room(&place, 100);
    expect![[r#"
        error: could not write: File too large (os error 27)
          --> full/columns.csv
        hint: no file is half-written; check disk space and permissions, then repeat the command (with `--resume`, if it has that option)
    "#]]
    .assert_eq(&stderr(&output));
    assert_eq!((code(&output), stdout(&output)), (1, String::new()));
    let rows = place.results("full")["runs.csv"].clone();
    assert!(
        whole["runs.csv"].starts_with(&rows)
            && rows.ends_with(b"\n")
            && rows.len() < whole["runs.csv"].len()
    );
    assert_eq!(place.manifest("full")["status"], "failed");
    assert_eq!(temporary_files(&place, "full"), Vec::<String>::new());
    place.printed(&["run", "small.toml", "--out", "full", "--resume"]);
    assert_same(&place.results("full"), &whole);
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "slow"]
fn a_disk_that_is_full_at_the_end_costs_no_run() {
    let place = Place::new().with_plots("all");
    // With few reporting dates the picture is the largest file.
    let small = place.read("small.toml");
    place.write("small.toml", small.replace("\"7 days\"\nreplicates", "\"45 days\"\nreplicates"));
    let whole = uninterrupted_by_default(&place);
    let (largest, content) = whole.iter().max_by_key(|(_, content)| content.len()).unwrap();
    assert!(largest.ends_with(".png"), "{largest}");
    let blocks = (content.len() / 512 - 1) as u32;
    let output = with_little_room(&place, blocks);
    assert!(stderr(&output).contains(&format!("--> full/{largest}")), "{}", stderr(&output));
    assert_eq!((code(&output), temporary_files(&place, "full")), (1, Vec::new()));
    assert_eq!(place.manifest("full")["runs"]["ok"], 24);
    place.printed(&["run", "small.toml", "--out", "full", "--resume"]);
    assert_same(&place.results("full"), &whole);
}

#[test]
fn a_scenario_that_is_not_there_is_a_wrong_request() {
    let place = Place::new();
    let output = place.folkmoot(&["run", "nothing.toml"]);
    assert_eq!(code(&output), 2);
    assert!(
        stderr(&output).starts_with("error: expected a file, found nothing of this name\n"),
        "{}",
        stderr(&output)
    );
    assert!(!place.path("output").exists());
    let json = place.folkmoot(&["run", "small.toml", "--colour", "--json"]);
    let error: Value = serde_json::from_str(&stdout(&json)).expect("one object");
    assert_eq!(
        error["error"].as_object().map(|parts| parts.keys().cloned().collect()),
        Some(shape(&["expected", "found", "hint", "place"]))
    );
    assert_eq!(code(&json), 2);
}

#[test]
fn a_file_that_cannot_be_read_is_a_wrong_request() {
    let place = Place::new();
    fs::create_dir(place.path("folder.toml")).expect("a folder can be made");
    refused(
        &place.folkmoot(&["run", "folder.toml"]),
        &expect![[r#"
            error: expected a file, found a folder
            --> folder.toml
            hint: give the path of a file in that folder
        "#]],
    );
    place.write("image.toml", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR");
    refused(
        &place.folkmoot(&["run", "image.toml"]),
        &expect![[r#"
            error: expected UTF-8 text, found other bytes
            --> image.toml
            hint: give a text file; if this is one, save it again as UTF-8
        "#]],
    );
    assert!(!place.path("output").exists());
}

fn shape(keys: &[&str]) -> Vec<String> {
    keys.iter().map(|&key| key.to_owned()).collect()
}

/// The columns of the small scenario.
fn columns(place: &Place) -> Columns {
    Columns::of(&load(place.path("small.toml"), &[]))
}

#[test]
fn json_has_the_shape_that_the_help_promises() {
    let place = Place::new();
    let output = place.folkmoot(&["run", "small.toml", "--json", "--seed", "18446744073709551615"]);
    let object: Value = serde_json::from_str(&stdout(&output)).expect("one object");
    let keys = |value: &Value| {
        value
            .as_object()
            .map(|object| object.keys().cloned().collect::<Vec<String>>())
            .unwrap_or_default()
    };
    assert_eq!(
        keys(&object),
        shape(&[
            "authority",
            "habits",
            "metrics",
            "model_version",
            "power_balance",
            "power_notes",
            "replicates",
            "rights",
            "runs_failed",
            "scenario",
            "seed",
            "stages",
            "stands_out",
            "takeover"
        ])
    );
    assert_eq!(
        (&object["seed"], &object["replicates"]),
        (&"18446744073709551615".into(), &24.into())
    );
    for column in columns(&place).all() {
        let id = &column.id;
        assert_eq!(
            keys(&object["metrics"][id]),
            shape(&[
                "high",
                "high_honest",
                "low",
                "low_honest",
                "mean",
                "mean_honest",
                "method",
                "method_honest",
                "n",
                "sd"
            ]),
            "{id}"
        );
    }
    assert_eq!(place.manifest("output/small")["seed"], "18446744073709551615");
    assert!(
        stdout(&place.folkmoot(&["run", "--help"]))
            .contains("{id: {n, mean, sd, low, high, method, and with an adversary mean_honest,")
    );
}

#[test]
fn every_metric_is_listed_and_has_its_column() {
    let place = Place::new();
    let listed = |args: &[&str]| -> Vec<String> {
        let listed: Value =
            serde_json::from_str(&stdout(&place.folkmoot(args))).expect("one array");
        listed
            .as_array()
            .expect("an array")
            .iter()
            .filter_map(|metric| metric["id"].as_str())
            .map(str::to_owned)
            .collect()
    };
    let families = metrics::families().map(|family| family.id.to_owned());
    let all: Vec<String> =
        metrics::all().map(|metric| metric.id.to_owned()).chain(families).collect();
    let optional = metrics::optional()
        .map(|metric| metric.id)
        .chain(metrics::optional_families().map(|family| family.id))
        .chain(metrics::staged_metrics().map(|metric| metric.id));
    assert_eq!(
        listed(&["metrics", "--json"]),
        [all, optional.map(str::to_owned).collect()].concat()
    );
    let ids = listed(&["metrics", "small.toml", "--json"]);
    assert_eq!(ids, columns(&place).all().map(|column| column.id.clone()).collect::<Vec<String>>());
    place.folkmoot(&["run", "small.toml"]);
    let rows = place.read("output/small/runs.csv");
    assert_eq!(
        rows.lines().next(),
        Some(format!("run_id,point,replicate,status,{}", ids.join(",")).as_str())
    );
    assert_eq!(rows.lines().count(), 25);
}

#[test]
fn a_reader_that_goes_away_is_no_error() {
    let place = Place::new();
    for args in [&["metrics"][..], &["run", "small.toml"], &["check", "--schema"], &["--help"]] {
        let mut child = place.spawn(args);
        drop(child.stdout.take());
        let output = child.wait_with_output().expect("it ends");
        assert_eq!(code(&output), 0, "{args:?}: {}", stderr(&output));
        assert!(!stderr(&output).contains("panicked"), "{}", stderr(&output));
    }
}

#[test]
fn one_run_is_enough_for_a_folder() {
    let place = Place::new();
    let output = place.folkmoot(&["run", "small.toml", "--replicates", "1", "--all"]);
    assert_eq!(code(&output), 0, "{}", stderr(&output));
    assert!(
        stdout(&output).contains("1 run of 90 days") && stdout(&output).contains("(one run)"),
        "{}",
        stdout(&output)
    );
}

#[test]
fn a_preset_becomes_a_file_that_is_sound() {
    let place = Place::new();
    place.printed(&["new", "partnership", "ours.toml"]);
    let checked = place.folkmoot(&["check", "ours.toml"]);
    assert!(stdout(&checked).starts_with("ours is valid: "), "{}", stderr(&checked));
}

/// A cell of one, who does 150 of work a day, and a funder; every idea is submitted.
fn busy(size: u32, pledge: u32) -> String {
    format!(
        r#"schema = 1
question = "Is there time and money enough?"
horizon = "60 days"
[people.funder]
archetype = "hands_off_funder"
count = 1
pledge = {pledge}
[cells.makers]
members = 1
day_rate = 150
work = {{ arrivals = "1 per day", size = {size}, selective = false }}
[[decisions.operational.route]]
consent = {{ body = "own_cell" }}
"#
    )
}

#[test]
fn check_warns_of_a_queue_that_grows_and_of_money_that_runs_out() {
    let place = Place::new();
    let warnings = |size, pledge| {
        place.write("busy.toml", busy(size, pledge));
        let checked = place.folkmoot(&["check", "busy.toml"]);
        assert_eq!(code(&checked), 0, "a warning is no error: {}", stderr(&checked));
        stderr(&checked)
    };
    // 140 of 150 a day are 93 %; 4 200 pay for 30 days.
    expect![[r#"
        warning: if every request were approved, the money would last 1.0 months (a run lasts 2.0 months)
         --> busy.toml:7:10
          |
        7 | pledge = 4200
          |          ^^^^
        hint: increase the money paid in during the run by 4 300, or expect accepted work to go unfunded

        warning: team `makers` is loaded to 93 % of its capacity, so its queue will grow
          --> busy.toml:11:8
           |
        11 | work = { arrivals = "1 per day", size = 140, selective = false }
           |        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
        hint: give it a higher `day_rate`, more `members` or smaller `work`, or expect long delays; for grants that others carry out, use a stream with `pays = "at_once"`
    "#]]
    .assert_eq(&warnings(140, 4_200));
    assert_eq!(warnings(134, 8_041), "", "89 % of its time and 60 days of money are enough");
}
