//! A command that saves after its work checks its folder again, since another may have been faster.

use crate::support::{Place, code, stderr};
use folkmoot_runs::folder::Writer;
use std::io::Read;

#[test]
fn nothing_is_saved_into_a_folder_that_a_run_has_taken_meanwhile() {
    let place = Place::new();
    place.exits("run small.toml --replicates 1 --out results", 0);
    let lock = Writer::create(&place.path("out")).expect("the folder is free");

    // The text comes after the first check of the folder, and the files wait for the lock.
    let mut child = place.spawn(&["explain", "small.toml", "--out", "out"]);
    let text = child.stdout.as_mut().expect("it is piped");
    text.read_exact(&mut [0]).expect("the text is printed");
    place.write("out/manifest.json", place.read("results/manifest.json"));
    drop(lock);

    let output = child.wait_with_output().expect("it ends");
    assert_eq!(code(&output), 2, "{}", stderr(&output));
    assert!(!place.path("out/explanation.txt").exists());
}

#[test]
fn of_two_briefs_that_start_together_only_one_gets_the_default_folder() {
    let place = Place::new();
    let amendments = ["Quintet:people.core.count=5", "Sextet:people.core.count=6"];
    let children = amendments.map(|amendment| {
        place.spawn(&["brief", "small.toml", "--with", amendment, "--quick", "--replicates", "2"])
    });
    let codes = children.map(|child| code(&child.wait_with_output().expect("it ends")));

    let page = place.read("output/brief/brief.html");
    let expected = ["Quintet", "Sextet"].map(|name| if page.contains(name) { 0 } else { 2 });
    assert_eq!(codes, expected);
}
