//! A build that is not optimised says so during long work.

use crate::support::{Place, script, stderr};
use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};

const NOTE: &str = "this build is not optimised; one made with `--release`";

/// Prepares a script that finds the build of the tests in `$UNOPTIMISED`, whichever program the
/// other tests use.
fn with_unoptimised_build(text: &str, place: &Place) -> Command {
    let mut command = script(text, &place.path(""));
    command.env("UNOPTIMISED", env!("CARGO_BIN_EXE_folkmoot")).env("SHELL", "/bin/sh");
    command
}

/// Returns the command line of a run that lasts until it is interrupted, at the latest after so many
/// seconds.
fn endless_run(seconds: u32) -> String {
    let run = "run small.toml --replicates 1000000 --threads 1 --out out";
    format!("exec timeout --foreground -s INT {seconds} \"$UNOPTIMISED\" {run}")
}

#[test]
#[ignore = "slow"]
fn a_long_run_on_a_terminal_names_the_release_build() {
    const CONTROL_C: u8 = 3;
    let place = Place::new();
    let on_terminal = format!("exec script -qfc '{}' /dev/null", endless_run(120));
    let mut child =
        with_unoptimised_build(&on_terminal, &place).stdin(Stdio::piped()).spawn().unwrap();
    let mut n_notes = 0;
    for line in BufReader::new(child.stdout.take().unwrap()).lines() {
        if line.unwrap().contains(NOTE) {
            n_notes += 1;
            child.stdin.as_mut().unwrap().write_all(&[CONTROL_C]).unwrap();
        }
    }
    child.wait().unwrap();
    assert_eq!(n_notes, 1);
}

#[test]
#[ignore = "gate"]
fn a_long_run_in_a_pipe_does_not_mention_its_build() {
    let output = with_unoptimised_build(&endless_run(3), &Place::new()).output().unwrap();
    assert_eq!(output.status.code(), Some(124), "it ended by itself: {}", stderr(&output));
    assert!(!stderr(&output).contains(NOTE), "{}", stderr(&output));
}
