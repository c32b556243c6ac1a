//! Sweeps on a file system that is really full, or read-only. Mounting one needs root, or
//! `unshare --map-root-user --mount`.

use crate::analysis::robust::{place, swept};
use crate::support::{assert_same, code, stderr};
use expect_test::expect;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A small file system in memory.
struct Disk(PathBuf);

impl Disk {
    fn mount(path: PathBuf, size: &str) -> Disk {
        fs::create_dir_all(&path).expect("a folder can be made");
        mount(&["-t", "tmpfs", "-o", &format!("size={size}"), "tmpfs"], &path);
        Disk(path)
    }

    fn remount(&self, options: &str) {
        mount(&["-o", &format!("remount,{options}")], &self.0);
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg(&self.0).output();
    }
}

fn mount(args: &[&str], path: &Path) {
    let output = Command::new("mount").args(args).arg(path).output().expect("there is `mount`");
    assert!(output.status.success(), "{}", stderr(&output));
}

#[test]
#[ignore = "needs mount"]
fn a_disk_that_is_full_and_then_larger_gives_the_same_bytes() {
    let place = place();
    let whole = swept(&place, "whole");
    let disk = Disk::mount(place.path("disk"), "96k");
    let output = place.folkmoot(&["sweep", "what.toml", "--out", "disk/full"]);
    assert_eq!(code(&output), 1, "{}", stderr(&output));
    assert!(stderr(&output).contains("No space left on device"), "{}", stderr(&output));
    let rows = place.results("disk/full").remove("runs.csv").unwrap_or_default();
    assert!(
        whole["runs.csv"].starts_with(&rows) && rows.ends_with(b"\n"),
        "{} bytes of rows",
        rows.len()
    );
    disk.remount("size=50m");
    assert_same(&swept(&place, "disk/full"), &whole);
}

#[test]
#[ignore = "needs mount"]
fn a_disk_that_may_not_be_written_is_said_to_be_so() {
    let place = place();
    let disk = Disk::mount(place.path("disk"), "1m");
    disk.remount("ro");
    let output = place.folkmoot(&["sweep", "what.toml", "--out", "disk/out"]);
    assert_eq!(code(&output), 1);
    expect![[r#"
        error: could not make the folder: Read-only file system (os error 30)
          --> disk/out
        hint: no file is half-written; check disk space and permissions, then repeat the command (with `--resume`, if it has that option)
    "#]]
    .assert_eq(&stderr(&output));
    disk.remount("rw");
    let whole = swept(&place, "disk/out");
    disk.remount("ro");
    // What is only read may be read-only: checking, making a run again.
    place.printed(&["verify", "disk/out"]);
    let row = String::from_utf8_lossy(&whole["runs.csv"])
        .lines()
        .nth(1)
        .map(|row| row[..16].to_owned())
        .expect("a row");
    place.printed(&["replay", &row, "disk/out"]);
}
