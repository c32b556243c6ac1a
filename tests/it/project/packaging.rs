//! Each crate must be complete on its own, so some files are copied into the inner crates. These
//! tests keep the copies equal to their originals; `UPDATE_EXPECT=1` refreshes them. `.ci/install`
//! builds the packages themselves.

use expect_test::expect_file;
use folkmoot_engine::scenario::PRESETS;
use std::fs;

fn original(path: &str) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

#[test]
fn the_presets_are_copies_of_the_shipped_scenarios() {
    for name in PRESETS.map(|preset| preset.name) {
        expect_file![format!("../../../src/engine/scenario/presets/{name}.toml")]
            .assert_eq(&original(&format!("scenarios/{name}.toml")));
    }
}

#[test]
fn every_inner_crate_has_both_licences() {
    let folders = fs::read_dir("src").unwrap().map(|entry| entry.unwrap().path());
    let crates: Vec<_> = folders.filter(|folder| folder.join("Cargo.toml").exists()).collect();
    assert!(crates.len() >= 4, "{crates:?}");
    for folder in crates {
        for licence in ["LICENSE-APACHE", "LICENSE-MIT"] {
            expect_file![format!("../../../{}/{licence}", folder.display())]
                .assert_eq(&original(licence));
        }
    }
}

#[test]
fn the_workflow_that_users_copy_has_the_actions_of_our_own() {
    let [sample, own] = ["scenarios/gate/workflow.yml", ".github/workflows/ci.yml"]
        .map(|path| std::fs::read_to_string(path).expect("it is there"));

    let actions: Vec<&str> = sample.lines().filter(|line| line.contains("uses: ")).collect();
    assert!(!actions.is_empty());
    for action in actions {
        assert!(own.contains(action.trim()), "{action}");
    }
}
