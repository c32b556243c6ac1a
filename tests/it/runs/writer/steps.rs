//! Kills and failures at every step of a write. `strace` delivers them at the n-th system call of a
//! kind.

use super::{FIT_NEW, FIT_OLD, Files, run, two_records, works};
use crate::support::{Place, assert_same, code, program, stderr, stdout};
use std::fs;
use std::os::unix::process::ExitStatusExt;
use std::process::{Command, Output};

const RENAME: &str = "/^rename";
const REMOVE: &str = "/^(unlink|rmdir)";
const KILL: &str = "signal=KILL";
const IMPORT: &str = "import new.csv --out out --force";

/// Runs a command with a fault at its `n`-th call of a kind. Returns nothing if it makes fewer such
/// calls.
fn with_fault(place: &Place, line: &str, calls: &str, fault: &str, n: usize) -> Option<Output> {
    let mut strace = Command::new("strace");
    strace.args([
        "-o",
        "trace",
        "-e",
        &format!("trace={calls}"),
        "-e",
        &format!("inject={calls}:{fault}:when={n}"),
    ]);
    let done = strace.arg(program()).args(line.split(' ')).current_dir(place.path("")).output();
    let done = done.expect("there is `strace`");
    let has_arrived = if fault == KILL {
        done.status.signal() == Some(9)
    } else {
        place.read("trace").contains("INJECTED")
    };
    assert!(has_arrived || done.status.success(), "{line}: {}", stderr(&done));
    has_arrived.then_some(done)
}

fn copy(place: &Place, from: &str, to: &str) {
    let _ = fs::remove_dir_all(place.path(to));
    assert!(
        Command::new("cp")
            .args(["-a", from, to])
            .current_dir(place.path(""))
            .status()
            .expect("there is `cp`")
            .success()
    );
}

fn visible(mut files: Files) -> Files {
    files.retain(|name, _| !name.starts_with('.'));
    files
}

/// Kills a command that replaces the files in `out`, at each step. `reader` reads them, and fails
/// without the file `first`.
fn check_kills(place: &Place, line: &str, reader: &str, first: &str) {
    copy(place, "out", "start");
    let old = place.results("out");
    let old_answer = stdout(&works(place, reader));
    works(place, line);
    let new = place.results("out");
    let new_answer = stdout(&works(place, reader));
    assert_ne!(old_answer, new_answer);
    let mut n_refusals = 0;
    for calls in [RENAME, REMOVE, "fsync"] {
        let mut n_kills = 0;
        copy(place, "start", "out");
        while with_fault(place, line, calls, KILL, n_kills + 1).is_some() {
            n_kills += 1;
            let answer = run(place, reader);
            let found = visible(place.results("out"));
            let is_refused = code(&answer) == 2
                && (stderr(&answer) + &stdout(&answer)).contains("a write that was interrupted");
            assert!(
                is_refused || [&old_answer, &new_answer].contains(&&stdout(&answer)),
                "{calls} {n_kills}: {}",
                stderr(&answer)
            );
            n_refusals += usize::from(is_refused);
            let is_whole = found == visible(old.clone()) || found == visible(new.clone());
            assert!(
                is_whole || !found.contains_key(first),
                "{calls} {n_kills}: a copy without hidden files would pass for whole"
            );
            works(place, line);
            assert_same(&place.results("out"), &new);
            copy(place, "start", "out");
        }
        assert!(n_kills >= 2, "{calls}: {n_kills} kills arrived");
    }
    assert!(n_refusals >= 4);
}

/// Returns a folder in which `out` is a record whose register the user has edited.
fn edited_record() -> Place {
    let place = two_records();
    copy(&place, "old", "out");
    place.write("out/holders.csv", "voter,weight\nNorth,1\nSouth,2\nCentre,1\n");
    place
}

#[test]
#[ignore = "needs strace"]
fn a_killed_import_leaves_the_old_record_or_the_new_one_or_says_so() {
    check_kills(
        &edited_record(),
        IMPORT,
        "recount out --plots none --out counted",
        "proposals.csv",
    );
}

#[test]
#[ignore = "needs strace"]
fn a_killed_fit_leaves_the_old_scenario_or_the_new_one_or_says_so() {
    let place = two_records();
    works(&place, FIT_OLD);
    check_kills(
        &place,
        &format!("{FIT_NEW} --force"),
        "power out/ours.toml --replicates 0 --json",
        "ours.toml",
    );
}

#[test]
#[ignore = "needs strace"]
fn a_failure_at_any_step_leaves_the_old_files() {
    let place = edited_record();
    let old = place.results("out");
    let mut n_failures = 0;
    while let Some(done) = with_fault(&place, IMPORT, RENAME, "error=ENOSPC", n_failures + 1) {
        n_failures += 1;
        assert_eq!(code(&done), 1, "{}", stderr(&done));
        assert_same(&place.results("out"), &old);
    }
    assert!(n_failures >= 10);
}

#[test]
#[ignore = "needs strace"]
fn a_killed_repair_loses_neither_the_old_files_nor_later_edits() {
    let place = edited_record();
    let mut expected = place.results("out");
    copy(&place, "out", "start");
    works(&place, IMPORT);
    let new_ballots = place.read("out/ballots.csv");
    let is_placed = |n: &usize| {
        copy(&place, "start", "out");
        with_fault(&place, IMPORT, RENAME, KILL, *n).expect("the kill arrives");
        fs::read_to_string(place.path("out/ballots.csv")).is_ok_and(|found| found == new_ballots)
    };
    (1..30).find(is_placed).expect("the ballots come before the proposals");
    place.write("out/ballots.csv", "edited after the kill");
    expected.insert("ballots.kept.csv".to_owned(), b"edited after the kill".to_vec());
    copy(&place, "out", "start");
    let mut n_kills = 0;
    while with_fault(&place, IMPORT, RENAME, KILL, n_kills + 1).is_some() {
        n_kills += 1;
        // Without `--force` the import only repairs.
        assert_eq!(code(&run(&place, "import new.csv --out out")), 2);
        assert_same(&visible(place.results("out")), &visible(expected.clone()));
        copy(&place, "start", "out");
    }
    assert!(n_kills >= 20);
}

#[test]
#[ignore = "needs strace"]
fn a_killed_first_write_is_repeated_without_force() {
    let place = two_records();
    for line in ["import new.csv --out out", FIT_NEW] {
        let mut n_kills = 0;
        while with_fault(&place, line, RENAME, KILL, n_kills + 1).is_some() {
            n_kills += 1;
            works(&place, line);
            fs::remove_dir_all(place.path("out")).expect("it was written");
        }
        fs::remove_dir_all(place.path("out")).expect("it was written");
        assert!(n_kills >= 3, "{line}");
    }
}

#[test]
#[ignore = "needs strace"]
fn results_that_were_killed_while_starting_over_hold_one_scenario() {
    let place = Place::new();
    let line = "run small.toml --replicates 1 --threads 1 --plots none --out out";
    works(&place, &format!("{line} --seed 2"));
    let new = place.results("out");
    works(&place, &format!("{line} --force"));
    copy(&place, "out", "start");
    let mut n_kills = 0;
    while with_fault(&place, &format!("{line} --seed 2 --force"), RENAME, KILL, n_kills + 1)
        .is_some()
    {
        n_kills += 1;
        let mode = if place.manifest("out")["seed"] == 2 { "--resume" } else { "--force" };
        works(&place, &format!("{line} --seed 2 {mode}"));
        assert_same(&place.results("out"), &new);
        copy(&place, "start", "out");
    }
    assert!(n_kills >= 6);
}

#[test]
#[ignore = "needs strace"]
fn a_disk_that_cannot_flush_or_set_permissions_takes_files() {
    use std::os::unix::fs::PermissionsExt;
    for calls in ["fsync", "fchmod"] {
        let place = Place::new();
        fs::set_permissions(place.path("small.toml"), fs::Permissions::from_mode(0o600)).unwrap();
        let done =
            with_fault(&place, "edit small.toml --set seed=77", calls, "error=EOPNOTSUPP", 1)
                .unwrap();
        assert!(
            done.status.success() && place.read("small.toml").contains("77"),
            "{calls}: {}",
            stderr(&done)
        );
    }
}
