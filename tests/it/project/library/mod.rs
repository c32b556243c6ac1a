//! The library of rule sets in `scenarios/library`. `drafting.rs` checks that every warning on them
//! is answered, and `shipped.rs` that `folkmoot new` writes them.

pub mod published;

use crate::support::load;
use folkmoot_engine::scenario::Scenario;
use std::fs;
use std::path::PathBuf;

/// The folders of the library, each with its heading in the gallery.
pub const FOLDERS: [(&str, &str); 3] = [
    ("models", "General models"),
    ("settings", "Typical settings"),
    ("organisations", "Real organisations"),
];

/// Keys whose numbers say nothing about the organisation.
const EXEMPT_KEYS: [&str; 6] =
    ["schema", "seed", "replicates", "report_every", "title", "question"];

/// A file of the library.
pub struct Entry {
    pub name: String,
    pub path: PathBuf,
    text: String,
}

/// Where the numbers of a line come from.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Basis {
    Sourced,
    PartlySourced,
    Assumed,
    Unmarked,
}

/// Returns the files of one folder of the library, sorted by name.
pub fn entries(folder: &str) -> Vec<Entry> {
    let files = fs::read_dir(format!("scenarios/library/{folder}")).expect("the folder is shipped");
    let mut paths: Vec<PathBuf> =
        files.map(|file| file.expect("a readable entry").path()).collect();
    paths.sort();
    let entry = |path: PathBuf| Entry {
        name: path.file_stem().expect("a file name").display().to_string(),
        text: fs::read_to_string(&path).expect("the file can be read"),
        path,
    };
    paths.into_iter().map(entry).collect()
}

pub fn all() -> Vec<Entry> {
    FOLDERS.iter().flat_map(|(folder, _)| entries(folder)).collect()
}

impl Entry {
    pub fn scenario(&self) -> Scenario {
        load(&self.path, &[])
    }

    /// Returns the first paragraph of the opening comment that starts with `start`, on one line and
    /// without `start`.
    pub fn paragraph(&self, start: &str) -> Option<String> {
        self.paragraphs(start).into_iter().next()
    }

    /// Returns every such paragraph.
    fn paragraphs(&self, start: &str) -> Vec<String> {
        let lines: Vec<&str> =
            self.text.lines().map_while(|line| line.strip_prefix('#')).map(str::trim).collect();
        let paragraphs = lines.chunk_by(|line, next| {
            !line.is_empty() && !next.is_empty() && !next.starts_with("Left out: ")
        });
        paragraphs
            .filter_map(|lines| Some(lines.join(" ").strip_prefix(start)?.to_owned()))
            .collect()
    }

    /// Returns each line that has a number, with its basis. A comment cites a source if it starts
    /// with the number of a clause, a word of the paragraph `Source:` or an abbreviation that the
    /// description gives in brackets. `all assumed` on the header of a table covers the lines that
    /// cite none.
    pub fn numbers(&self) -> Vec<(&str, Basis)> {
        let [description, sources] =
            ["", "Source: "].map(|start| self.paragraph(start).unwrap_or_default());
        let is_source = |word: &str| {
            word.starts_with(|c: char| c.is_ascii_digit())
                || words(&sources).any(|source| source.eq_ignore_ascii_case(word))
                || description.contains(&format!("({word})"))
        };
        let mut header = "";
        let mut found = Vec::new();
        for line in self.text.lines() {
            let (code, comment) =
                line.split_once('#').map_or((line, ""), |(code, comment)| (code, comment.trim()));
            if code.starts_with('[') {
                header = comment;
            } else if has_number(code)
                && !EXEMPT_KEYS.contains(&code.split([' ', '=']).next().unwrap_or_default())
            {
                let first_word = words(comment).find(|word| !["the", "a", "as"].contains(word));
                let has_source =
                    first_word.is_some_and(is_source) && !comment.starts_with("assumed");
                let basis = if has_source && comment.contains("assumed") {
                    Basis::PartlySourced
                } else if has_source {
                    Basis::Sourced
                } else if comment.contains("assumed") {
                    Basis::Assumed
                } else if header.starts_with("all assumed but") {
                    Basis::PartlySourced
                } else if header.starts_with("all assumed") {
                    Basis::Assumed
                } else {
                    Basis::Unmarked
                };
                found.push((line, basis));
            }
        }
        found
    }
}

/// Whether a word starts with a digit; one inside a name is no number.
fn has_number(code: &str) -> bool {
    words(code).any(|word| word.starts_with(|c: char| c.is_ascii_digit()))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

#[test]
fn every_file_has_a_title_of_its_own_a_question_a_description_and_a_source() {
    assert_eq!(fs::read_dir("scenarios/library").unwrap().count(), FOLDERS.len());
    assert!(entries("organisations").len() >= 10);
    let mut titles = Vec::new();
    for entry in all() {
        let Scenario { title, question, .. } = entry.scenario();
        assert!(
            !title.is_empty() && !titles.contains(&title) && question.ends_with('?'),
            "{}",
            entry.name
        );
        assert!(
            entry.paragraph("").is_some_and(|first| !first.starts_with("Source")),
            "{} has no description",
            entry.name
        );
        assert!(entry.paragraph("Source: ").is_some(), "{} has no source", entry.name);
        titles.push(title);
    }
}

/// Members' behaviour is assumed, so a run answers no question about the organisation itself.
#[test]
fn the_question_of_every_real_organisation_is_about_its_rules() {
    for entry in entries("organisations") {
        let question = entry.scenario().question;
        assert!(question.starts_with("Under rules like "), "{}: {question}", entry.name);
    }
}

#[test]
fn every_number_has_a_source_or_is_marked_as_assumed() {
    let mut unmarked = Vec::new();
    for entry in all() {
        let lines = entry.numbers().into_iter().filter(|(_, basis)| *basis == Basis::Unmarked);
        unmarked.extend(lines.map(|(line, _)| format!("{}: {line}", entry.name)));
    }
    assert_eq!(unmarked, [""; 0]);
}

#[test]
fn a_comment_counts_as_a_source_only_if_the_file_names_that_source() {
    use Basis::{Assumed, PartlySourced, Sourced, Unmarked};
    let text = "# Source: the charter.\nseed = 7\nbody = \"tier2\"\n[a] # all assumed\nb = 1\nc = 2 # charter\n[d]\ne = 3\n\
                f = \"4 days\" # seems right\ng = 5 # assumed\nh = [6, 7] # charter: six; the rest assumed\ni = 8 # 4.1\n";
    let entry = Entry { name: String::new(), path: PathBuf::new(), text: text.to_owned() };
    let found: Vec<Basis> = entry.numbers().into_iter().map(|(_, basis)| basis).collect();
    assert_eq!(found, [Assumed, Sourced, Unmarked, Unmarked, Assumed, PartlySourced, Sourced]);
}

/// Returns the parts of a resolved scenario that are not rules: seats, tokens and proxies are given
/// by the rules.
fn circumstances(scenario: &Scenario) -> toml::Table {
    let mut table: toml::Table = scenario.resolved.parse().expect("it is TOML");
    table.retain(|key, _| {
        !["title", "question", "without", "names", "bodies", "decisions", "sanctions"]
            .contains(&key)
    });
    for (_, group) in table["people"].as_table_mut().expect("there are people").iter_mut() {
        group
            .as_table_mut()
            .expect("a group is a table")
            .retain(|key, _| !["seats", "tokens", "trusts"].contains(&key));
    }
    table
}

#[test]
fn the_general_models_have_the_people_work_money_and_adversary_of_the_partnership() {
    let expected = circumstances(&Scenario::load("scenarios/partnership.toml").unwrap());
    assert!(
        ["people", "cells", "proposals", "adversary", "seed", "horizon"]
            .iter()
            .all(|key| expected.contains_key(*key))
    );
    let experiment = fs::read_to_string("scenarios/experiments/governance_models.toml").unwrap();
    for entry in entries("models") {
        let found = circumstances(&entry.scenario());
        for key in expected.keys().chain(found.keys()) {
            assert_eq!(found.get(key), expected.get(key), "`{key}` of {}", entry.name);
        }
        assert!(
            experiment.contains(&format!("/{}.toml\"", entry.name)),
            "the experiment leaves out {}",
            entry.name
        );
    }
}

#[cfg(unix)]
mod slow {
    use super::all;
    use crate::support::{code, shell, stderr, stdout};
    use crate::sweep::scenario_lists::assert_point_equals_run;
    use std::path::Path;

    fn succeed(line: &str, folder: &Path) -> String {
        let output = shell(line, folder);
        assert_eq!(code(&output), 0, "{line}\n{}", stderr(&output));
        stdout(&output)
    }

    #[test]
    #[ignore = "slow"]
    fn every_file_runs_explains_itself_and_can_be_stressed() {
        let folder = tempfile::tempdir().unwrap();
        for entry in all() {
            let name = &entry.name;
            let folder = folder.path();
            succeed(
                &format!(
                    "folkmoot new {name} && folkmoot run {name}.toml --replicates 4 --plots svg"
                ),
                folder,
            );
            assert!(
                succeed(&format!("folkmoot explain {name}.toml"), folder).lines().count() > 10,
                "{name}"
            );
            succeed(
                &format!(
                    "folkmoot stress {name}.toml --search-runs 100 --no-mitigations --plots none"
                ),
                folder,
            );
        }
    }

    #[test]
    #[ignore = "slow"]
    fn each_point_of_the_comparison_equals_a_run_of_its_file() {
        let folder = tempfile::tempdir().unwrap();
        let folder = folder.path();
        succeed("folkmoot new governance_models", folder);
        succeed(
            "folkmoot sweep governance_models.toml --replicates 5 --plots svg --out swept",
            folder,
        );
        let models = super::entries("models").into_iter().map(|entry| entry.name);
        for name in
            models.chain(["partnership", "funder_control", "funder_approval"].map(str::to_owned))
        {
            succeed(
                &format!(
                    "folkmoot run {name}.toml --honest --replicates 5 --plots none --out {name}"
                ),
                folder,
            );
            assert_point_equals_run(&folder.join("swept"), &folder.join(name));
        }
    }

    #[cfg(feature = "plots")]
    #[test]
    #[ignore = "slow"]
    fn the_manual_shows_the_plot_of_the_comparison() {
        let folder = tempfile::tempdir().unwrap();
        succeed(
            "folkmoot new governance_models && folkmoot sweep governance_models.toml --plots svg --out swept",
            folder.path(),
        );
        let drawn = std::fs::read_to_string(folder.path().join("swept/plots/front.svg")).unwrap();
        expect_test::expect_file!["../../../../docs/images/governance_models.svg"]
            .assert_eq(&drawn);
    }
}
