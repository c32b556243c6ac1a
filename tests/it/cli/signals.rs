//! A signal that the caller ignores stays ignored; any other stops a run so that it can be resumed.

use crate::support::{Place, code, script, signal, stderr};
use std::fs;
use std::process::Child;

/// Starts a sweep that outlasts the test, after a shell prefix, and waits for its first rows.
fn start(place: &Place, prefix: &str) -> Child {
    let experiment =
        "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nreplicates = 1000000\n";
    place.write("w.toml", experiment);
    let line = format!("{prefix} folkmoot sweep w.toml --threads 1 --out out");
    let mut command = script(&line, &place.path(""));
    let mut child = command.spawn().expect("there is a shell");
    place.wait_for_rows(&mut child, "out", 10_000);
    child
}

#[test]
fn a_sweep_goes_on_after_a_signal_that_its_caller_ignores() {
    for (prefix, name) in [("exec nohup", "HUP"), ("trap '' TERM; exec", "TERM")] {
        let place = Place::new();
        let mut child = start(&place, prefix);
        // The second signal would end a process that handles the first at once.
        for _ in 0..2 {
            signal(name, &child);
            let size = fs::metadata(place.path("out/runs.csv")).expect("there are rows").len();
            place.wait_for_rows(&mut child, "out", size + 20_000);
            assert_eq!(child.try_wait().expect("it can be asked"), None, "{name}");
        }
        signal("INT", &child);
        assert_eq!(code(&child.wait_with_output().expect("it ends")), 130);
    }
}

#[test]
fn a_hangup_without_nohup_leaves_a_sweep_that_can_be_resumed() {
    // A handled signal has its default action in a child, even if the tests themselves run under
    // `nohup`.
    signal_hook::flag::register(signal_hook::consts::SIGHUP, std::sync::Arc::default())
        .expect("it can be handled");
    let place = Place::new();
    let child = start(&place, "exec");
    signal("HUP", &child);
    let done = child.wait_with_output().expect("it ends");
    assert_eq!(code(&done), 130, "{}", stderr(&done));
    assert_eq!(place.manifest("out")["status"], "interrupted");
}
