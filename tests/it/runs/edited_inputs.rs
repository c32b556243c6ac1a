//! The copies of the inputs in an unfinished result folder: an edit of one is never lost.

use crate::support::{Place, WINDOW};
use folkmoot_runs::plan::{Overrides, Plan};
use folkmoot_sweep::execution::{Completion, Progress, RunOptions};
use folkmoot_sweep::{SweepRequest, sweep};
use std::sync::atomic::{AtomicBool, Ordering};

const SWEEP: &str = "sweep w.toml --plots none --out out";
const EDIT: &str = "# My own change\n";

/// Sweeps into `out`, and calls `meddle` once the inputs are copied. Returns whether the sweep was
/// stopped.
fn sweep_with(place: &Place, meddle: &dyn Fn(&AtomicBool)) -> bool {
    place.write(
        "w.toml",
        format!(
            "schema = 1\nquestion = '?'\nscenario = 'small.toml'\nreplicates = 2\n\
             [levers]\n'{WINDOW}' = ['1 day', '7 days']\n"
        ),
    );
    let plan = Plan::load(&place.path("w.toml"), Overrides::default()).expect("it is valid");
    let out = place.path("out");
    let how = RunOptions::new("folkmoot sweep w.toml", &out);
    let request = SweepRequest { plan: &plan, shard: None, parts: None, how };

    let stop = AtomicBool::new(false);
    let ending = sweep(&request, &stop, &mut |progress| {
        if matches!(progress, Progress::There(_)) {
            meddle(&stop);
        }
    });
    matches!(ending.expect("the folder can be written"), Completion::Stopped(_))
}

fn interrupted_sweep() -> Place {
    let place = Place::new();
    assert!(sweep_with(&place, &|stop| stop.store(true, Ordering::Relaxed)));
    place
}

/// Adds a comment to a file, and returns its new text.
fn edit(place: &Place, file: &str) -> String {
    let text = EDIT.to_owned() + &place.read(file);
    place.write(file, &text);
    text
}

fn kept_files(place: &Place) -> Vec<String> {
    place.results("out").into_keys().filter(|name| name.contains(".kept")).collect()
}

#[test]
fn an_edited_copy_in_an_unfinished_sweep_is_set_aside() {
    for (stem, flag) in
        [("experiment", "--resume"), ("experiment", "--force"), ("scenario", "--resume")]
    {
        let place = interrupted_sweep();
        let edited = edit(&place, &format!("out/{stem}.toml"));
        let said = place.exits(&format!("{SWEEP} {flag}"), 0);

        assert!(said.contains(&format!("{stem}.kept.toml")), "{said}");
        assert_eq!(place.read(&format!("out/{stem}.kept.toml")), edited, "{flag}");
        place.exits("verify out --sample 1", 0);
    }
}

#[test]
fn an_unedited_copy_is_replaced_when_an_unfinished_sweep_changes() {
    for flag in ["--resume", "--force"] {
        let place = interrupted_sweep();
        place.write("w.toml", place.read("w.toml").replace("'7 days'", "'7 days', '9 days'"));
        place.exits(&format!("{SWEEP} {flag}"), 0);

        assert!(place.read("out/experiment.toml").contains("9 days"), "{flag}");
        assert_eq!(kept_files(&place), [""; 0], "{flag}");
    }
}

#[test]
fn a_copy_that_is_edited_during_the_runs_stays_the_users() {
    let place = Place::new();
    assert!(!sweep_with(&place, &|_| drop(edit(&place, "out/experiment.toml"))));
    place.exits(&format!("{SWEEP} --force"), 0);

    assert!(place.read("out/experiment.kept.toml").starts_with(EDIT));
}

#[test]
fn an_edited_copy_is_set_aside_in_a_folder_that_has_no_hash_of_it() {
    let place = interrupted_sweep();
    let mut manifest = place.manifest("out");
    manifest["files"] = serde_json::json!({});
    place.write("out/manifest.json", manifest.to_string());

    edit(&place, "out/experiment.toml");
    place.exits(&format!("{SWEEP} --resume"), 0);
    assert_eq!(kept_files(&place), ["experiment.kept.toml"]);
}

#[test]
fn an_edited_scenario_in_an_unfinished_run_is_set_aside() {
    let run = "run small.toml --replicates 2 --plots none --out out";
    let place = Place::new();
    place.exits(run, 0);
    let mut manifest = place.manifest("out");
    manifest["status"] = "interrupted".into();
    place.write("out/manifest.json", manifest.to_string());

    let edited = edit(&place, "out/scenario.toml");
    place.exits(&format!("{run} --resume"), 0);
    assert_eq!(place.read("out/scenario.kept.toml"), edited);
}
