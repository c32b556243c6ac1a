//! A checkpoint of `compare` or `stress` is resumed by the model that wrote it, and by no other.

use super::json_keys::words;
use super::stored::{V0_2, V0_3, V0_4, V0_5, V0_6, V0_7, is_current, release};
use crate::support::{Place, assert_same, code, stderr};
use std::fs::{self, File};

/// A subcommand that writes checkpoints.
struct Study {
    name: &'static str,
    /// The folder of its finished samples. That of the interrupted ones ends in `_interrupted`.
    folder: &'static str,
    /// A short command line for the samples of any release.
    short: &'static str,
    /// Its main table.
    table: &'static str,
    /// Each release, and the command line that its checkpoint is of.
    stored: &'static [(&'static str, &'static str)],
}

const COMPARE: Study = Study {
    name: "compare",
    folder: "compare",
    short: "compare small.toml --with slow:decisions.operational.route.board.vote.period=28days \
        --replicates 10 --no-verdicts",
    table: "contrasts.csv",
    stored: &[
        ("4d92d106", "compare partnership.toml board_approval.toml --replicates 60"),
        (
            V0_2,
            "compare ranged.toml --replicates 100 \
            --with 'slow:decisions.operational.route.board.vote.period=\"28 days\"'",
        ),
        (
            V0_3,
            "compare camps.toml --tactics --replicates 40 \
            --with 'slow:decisions.purchase.route.council.vote.period=\"21 days\"'",
        ),
    ],
};

const SEARCH: &str =
    "stress small.toml --search-runs 600 --replicates 20 --moves self_deal --no-mitigations";

const STRESS: Study = Study {
    name: "stress",
    folder: "stress",
    short: SEARCH,
    table: "attacks.csv",
    stored: &[("4d92d106", SEARCH), (V0_2, SEARCH), (V0_3, SEARCH)],
};

const TACTICS: Study = Study {
    name: "stress",
    folder: "tactics",
    short: "stress camps.toml --goal tactics --replicates 10",
    table: "tactics.csv",
    stored: &[(V0_3, "stress camps.toml --goal tactics --replicates 40")],
};

impl Study {
    fn checkpoint(&self, folder: &str) -> String {
        format!("{folder}/{}.partial", self.name)
    }

    /// Resumes from these lines of a checkpoint, and checks that none is dropped. Returns the lines
    /// that the checkpoint has at the end.
    #[track_caller]
    fn resume(&self, place: &Place, line: &str, folder: &str, earlier: &[String]) -> Vec<String> {
        // A space at the end tells a line that was kept from one that was written again.
        let marked: String = earlier.iter().map(|line| format!("{line} \n")).collect();
        let path = self.checkpoint(folder);
        fs::create_dir_all(place.path(folder)).expect("the folder can be made");
        place.write(&path, &marked);
        // An open file can still be read after the command has removed it.
        let file = File::open(place.path(&path)).expect("it was just written");
        place.printed(&words(&format!("{line} --threads 1 --plots none --resume --out {folder}")));
        let text = std::io::read_to_string(file).expect("a checkpoint is text");
        assert!(text.starts_with(&marked), "{line}: steps of the checkpoint were dropped");
        assert!(!place.path(&path).exists(), "{path} is left");
        text.lines().map(|line| line.trim_end().to_owned()).collect()
    }

    #[track_caller]
    fn assert_resumes_its_own_checkpoint(&self) {
        let place = release(V0_2);
        let whole = self.resume(&place, self.short, "out", &[]);
        assert!(whole.len() >= 4, "half of the checkpoint has no step");
        let uninterrupted = place.results("out");
        fs::remove_dir_all(place.path("out")).expect("it can be removed");
        let resumed = self.resume(&place, self.short, "out", &whole[..whole.len() / 2]);
        assert!(resumed == whole, "steps were repeated or left out");
        assert_same(&place.results("out"), &uninterrupted);
    }

    #[track_caller]
    fn assert_resumes_only_its_own_model(&self) {
        let folder = &format!("{}_interrupted", self.folder);
        for &(commit, line) in self.stored {
            let place = release(commit);
            let table = format!("{folder}/{}", self.table);
            if is_current(&place) {
                let checkpoint = place.read(&self.checkpoint(folder));
                let earlier: Vec<_> = checkpoint.lines().map(str::to_owned).collect();
                self.resume(&place, line, folder, &earlier);
                // The stored search has further rows, for its mitigations.
                let whole = place.rows(&format!("{}/{}", self.folder, self.table));
                for (new, old) in place.rows(&table).iter().zip(&whole) {
                    assert!(old.iter().all(|(name, cell)| new.get(name) == Some(cell)), "{new:?}");
                }
            } else {
                let before = place.results(folder);
                let done = place.folkmoot(&words(&format!("{line} --resume --out {folder}")));
                let said = stderr(&done);
                assert!(code(&done) == 2 && said.contains("found runs of another"), "{said}");
                assert_same(&place.results(folder), &before);
                place.exits(&format!("{} --plots none --force --out {folder}", self.short), 0);
            }
            assert!(!place.rows(&table).is_empty());
        }
    }
}

#[test]
fn a_comparison_resumes_from_its_own_checkpoint_to_the_same_files() {
    COMPARE.assert_resumes_its_own_checkpoint();
}

#[test]
#[ignore = "gate"]
fn an_attack_search_resumes_from_its_own_checkpoint_to_the_same_files() {
    STRESS.assert_resumes_its_own_checkpoint();
}

#[test]
fn stored_comparisons_are_resumed_only_by_their_own_model() {
    COMPARE.assert_resumes_only_its_own_model();
}

#[test]
#[ignore = "gate"]
fn stored_attack_searches_are_resumed_only_by_their_own_model() {
    STRESS.assert_resumes_only_its_own_model();
}

#[test]
fn a_stored_search_for_tactics_is_resumed_only_by_its_own_model() {
    TACTICS.assert_resumes_only_its_own_model();
}

#[test]
#[ignore = "gate"]
fn the_checkpoints_of_0_4_are_resumed_only_by_their_own_model() {
    let compare = Study {
        short: "compare matched.toml amended.toml --replicates 10 --no-verdicts",
        stored: &[(V0_4, "compare matched.toml amended.toml --replicates 100")],
        ..COMPARE
    };
    let stress = Study {
        stored: &[(V0_4, "stress small.toml --search-runs 200 --replicates 20")],
        ..STRESS
    };
    let tactics =
        Study { stored: &[(V0_4, "stress camps.toml --goal tactics --replicates 40")], ..TACTICS };

    for study in [compare, stress, tactics] {
        study.assert_resumes_only_its_own_model();
    }
}

#[test]
#[ignore = "gate"]
fn the_checkpoints_since_0_5_are_resumed_only_by_their_own_model() {
    let compare = Study {
        short: "compare fund.toml weaker.toml --replicates 10 --no-verdicts",
        stored: &[
            (V0_5, "compare fund.toml weaker.toml --replicates 100"),
            (V0_6, "compare fund.toml weaker.toml --replicates 60"),
        ],
        ..COMPARE
    };
    let stress = Study {
        short: "stress fund.toml --replicates 10 --no-mitigations",
        stored: &[
            (V0_5, "stress fund.toml --replicates 20"),
            (V0_6, "stress fund.toml --replicates 20"),
        ],
        ..STRESS
    };

    for study in [compare, stress] {
        study.assert_resumes_only_its_own_model();
    }
}

#[test]
#[ignore = "gate"]
fn the_checkpoints_of_0_7_are_resumed_only_by_their_own_model() {
    let compare = Study {
        short: "compare fund.toml stricter.toml --replicates 10 --no-verdicts",
        stored: &[(V0_7, "compare fund.toml stricter.toml --replicates 60")],
        ..COMPARE
    };
    let stress = Study {
        short: "stress fund.toml --replicates 10 --no-mitigations",
        stored: &[(V0_7, "stress fund.toml --replicates 20")],
        ..STRESS
    };

    for study in [compare, stress] {
        study.assert_resumes_only_its_own_model();
    }
}
