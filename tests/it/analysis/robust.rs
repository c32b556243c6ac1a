//! What a machine may do to a sweep: fill its disk, start it twice, stop it anywhere. No whole row
//! is lost, nothing is half-written, and it ends with the same bytes.

use crate::support::{Place, SEATS, WINDOW, assert_same, code, kill, refused, stderr};
use expect_test::expect;
use std::collections::BTreeMap;
use std::fs;
use std::process::Output;

pub fn place() -> Place {
    let place = Place::new();
    write(&place, 40, &format!("\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n"));
    place
}

fn write(place: &Place, replicates: u64, levers: &str) {
    let text = format!(
        "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nreplicates = {replicates}\n[levers]\n{levers}"
    );
    place.write("what.toml", text);
}

pub fn swept(place: &Place, out: &str) -> BTreeMap<String, Vec<u8>> {
    place.printed(&["sweep", "what.toml", "--out", out, "--resume"]);
    place.results(out)
}

fn left_over(place: &Place, folder: &str) -> Vec<String> {
    place
        .results(folder)
        .into_keys()
        .filter(|name| name.contains("tmp") || name.contains(".lock"))
        .collect()
}

/// Sweeps with files limited to so many blocks of 512 bytes, as a full disk limits them.
fn with_short_files(place: &Place, blocks: u32) -> Output {
    place.shell(&format!(
        "trap '' XFSZ; ulimit -f {blocks}; exec folkmoot sweep what.toml --out full --resume"
    ))
}

#[test]
#[cfg_attr(not(unix), ignore = "needs a POSIX shell")]
fn a_full_disk_costs_a_sweep_no_whole_row() {
    let place = place();
    let whole = swept(&place, "whole");
    for blocks in [2, 40, 90] {
        let output = with_short_files(&place, blocks);
        assert_eq!(code(&output), 1, "{}", stderr(&output));
        assert!(
            stderr(&output)
                .contains("\nhint: no file is half-written; check disk space and permissions"),
            "{}",
            stderr(&output)
        );
        let rows = place.results("full").remove("runs.csv").unwrap_or_default();
        assert!(whole["runs.csv"].starts_with(&rows) && (rows.is_empty() || rows.ends_with(b"\n")));
        assert_eq!(left_over(&place, "full"), Vec::<String>::new());
    }
    assert_same(&swept(&place, "full"), &whole);
}

#[test]
fn a_folder_of_somebody_else_is_left_alone() {
    let place = place();
    fs::create_dir(place.path("mine")).expect("a folder can be made");
    place.write("mine/runs.csv", "my,own\n");
    for mode in [&["--force"][..], &["--resume"], &[], &["--shard", "0/2"]] {
        let output = place.folkmoot(&[&["sweep", "what.toml", "--out", "mine"], mode].concat());
        if mode == ["--shard", "0/2"] {
            // A part has a folder of its own below it.
            assert_eq!(code(&output), 0, "{}", stderr(&output));
            continue;
        }
        refused(
            &output,
            &expect![[r#"
                error: expected a new or empty folder, or one with Folkmoot results, found `runs.csv` and no Folkmoot manifest
                  --> mine
                hint: `--out DIR` writes elsewhere; nothing in this folder was changed
            "#]],
        );
    }
    assert_eq!(fs::read_to_string(place.path("mine/runs.csv")).ok().as_deref(), Some("my,own\n"));
}

#[test]
#[ignore = "gate"]
fn a_second_stress_test_says_that_the_folder_is_in_use() {
    let place = Place::new();
    let long = ["stress", "small.toml", "--search-runs", "1000000", "--out", "out"];
    let mut first = place.spawn(&long);
    place.wait_for(&mut first, || place.path("out/stress.partial").exists());

    let second = place.folkmoot(&long);
    assert!(kill(first), "it was under way");
    refused(
        &second,
        &expect![[r#"
            error: expected a folder that is not in use, found another process writing to it
              --> out
            hint: wait for it to finish, or write elsewhere with `--out DIR`
        "#]],
    );
}

#[test]
#[ignore = "gate"]
fn two_processes_share_a_sweep_only_by_parts() {
    let place = place();
    let long = ["sweep", "what.toml", "--replicates", "1000000", "--out", "out"];
    let mut first = place.spawn(&long);
    place.wait_for_rows(&mut first, "out", 5_000);
    for mode in ["--resume", "--force"] {
        refused(
            &place.folkmoot(&[&long[..], &[mode]].concat()),
            &expect![[r#"
                error: expected a folder that is not in use, found another process writing to it
                  --> out
                hint: wait for it to finish, or write elsewhere with `--out DIR`
            "#]],
        );
    }
    assert!(kill(first), "it was under way");
    let part =
        |number: &str| place.spawn(&["sweep", "what.toml", "--out", "parts", "--shard", number]);
    let both = [part("0/2"), part("1/2")].map(|child| child.wait_with_output().expect("it ends"));
    assert!(
        both.iter().all(|output| code(output) == 0),
        "{}{}",
        stderr(&both[0]),
        stderr(&both[1])
    );
    place.printed(&["merge", "parts", "--out", "merged"]);
    assert_same(&place.results("merged"), &swept(&place, "whole"));
}

#[test]
#[ignore = "slow"]
fn an_unfinished_sweep_is_given_more_values_without_losing_a_row() {
    let place = place();
    write(&place, 400, &format!("\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n\"{SEATS}\" = [1]\n"));
    let mut child = place.spawn(&["sweep", "what.toml", "--out", "grown"]);
    place.wait_for_rows(&mut child, "grown", 60_000);
    assert!(kill(child), "it was under way");
    let before = place.read("grown/runs.csv");
    let whole_rows: Vec<&str> =
        before.split_inclusive('\n').filter(|row| row.ends_with('\n')).collect();
    assert!(whole_rows.len() > 20 && whole_rows.len() < 800, "{} rows", whole_rows.len());
    write(
        &place,
        420,
        &format!("\"{WINDOW}\" = [\"24 hours\", \"72 hours\", \"7 days\"]\n\"{SEATS}\" = [1, 3]\n"),
    );
    let mut n_kills = 0;
    // At any moment of being extended: before the rows are copied, after it, and among the new
    // ones.
    for bytes in [0, 1, 20_000, 90_000] {
        let mut child = place.spawn(&["sweep", "what.toml", "--out", "grown", "--resume"]);
        place.wait_for(&mut child, || bytes == 0 || place.path("grown/runs.earlier").is_file());
        place.wait_for_rows(&mut child, "grown", bytes);
        n_kills += u32::from(kill(child));
    }
    assert!(n_kills > 0, "no kill arrived in time");
    // And then once more.
    write(
        &place,
        430,
        &format!(
            "\"{WINDOW}\" = [\"24 hours\", \"72 hours\", \"7 days\"]\n\"{SEATS}\" = [1, 2, 3]\n"
        ),
    );
    let grown = swept(&place, "grown");
    assert_same(&grown, &swept(&place, "at_once"));
    let after = String::from_utf8_lossy(&grown["runs.csv"]).into_owned();
    assert!(whole_rows.iter().all(|row| after.contains(*row)), "every row is still there");
}

#[test]
fn an_unfinished_sweep_is_not_built_upon_by_another() {
    let place = place();
    write(&place, 100_000, &format!("\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n"));
    let mut child = place.spawn(&["sweep", "what.toml", "--out", "begun"]);
    place.wait_for_rows(&mut child, "begun", 10_000);
    assert!(kill(child), "it was under way");
    let rows = fs::read(place.path("begun/runs.csv")).expect("there are rows");
    write(&place, 100_000, &format!("\"{WINDOW}\" = [\"24 hours\", \"3 days\"]\n"));
    refused(
        &place.folkmoot(&["sweep", "what.toml", "--out", "begun", "--resume"]),
        &expect![[r#"
            error: expected only points of this experiment, found the results of `folkmoot sweep what.toml`, with 1 of 2 points that are not in this experiment
              --> begun
            hint: a sweep can only be extended with more values and replicates; `--force` replaces the results, `--out DIR` writes elsewhere
        "#]],
    );
    assert_eq!(fs::read(place.path("begun/runs.csv")).ok(), Some(rows), "nothing is touched");
}

#[test]
#[ignore = "slow"]
fn a_merge_that_is_killed_is_made_again() {
    let place = place();
    write(&place, 3000, &format!("\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n"));
    let text = place.read("small.toml");
    place.write("small.toml", text.replace("\"90 days\"", "\"7 days\""));
    let whole = swept(&place, "whole");
    for number in ["0/3", "1/3", "2/3"] {
        place.printed(&["sweep", "what.toml", "--out", "parts", "--shard", number]);
    }
    let mut n_kills = 0;
    for share in [0.01, 0.5, 0.9] {
        let mut child = place.spawn(&["merge", "parts", "--out", "merged", "--resume"]);
        place.wait_for_rows(&mut child, "merged", (share * whole["runs.csv"].len() as f64) as u64);
        n_kills += u32::from(kill(child));
    }
    assert!(n_kills > 0, "no kill arrived in time");
    place.printed(&["merge", "parts", "--out", "merged", "--resume"]);
    assert_same(&place.results("merged"), &whole);
}
