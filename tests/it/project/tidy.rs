//! Guards of the house: what a module may name.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// Every Rust file below a folder.
fn sources(folder: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut folders = vec![PathBuf::from(folder)];
    while let Some(folder) = folders.pop() {
        for entry in
            fs::read_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()))
        {
            let path = entry.expect("a readable entry").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                found.push(path);
            }
        }
    }
    found.sort();
    found
}

/// The lines of code of a file: no comments, no blank lines, nothing from its module of tests on.
fn code(path: &Path) -> Vec<String> {
    let text = fs::read_to_string(path).expect("sources are text");
    let before_tests = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let lines = before_tests.lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with("//")).map(String::from).collect()
}

fn forbid(folder: &str, words: &[&str]) {
    let mut faults = Vec::new();
    for path in sources(folder) {
        for line in code(&path) {
            for word in words.iter().filter(|word| line.contains(*word)) {
                faults.push(format!("{}: `{word}` in `{line}`", path.display()));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

/// That rules and power see no organisation, no world and no agents the compiler says: they are in
/// a crate below.
#[test]
fn rules_draw_no_random_numbers_and_neither_they_nor_power_do_io() {
    forbid("src/base/rules", &["random", "std::fs", "std::io", "println!"]);
    forbid("src/base/power", &["std::fs", "std::io", "println!"]);
}

/// Tallies, thresholds, payments and weights are exact.
#[test]
fn money_and_votes_are_counted_in_integers() {
    for place in ["src/base/rules", "src/scenario_file/attack"] {
        forbid(place, &["f64", "f32"]);
    }
    let treasury = code(Path::new("src/engine/world/finance/treasury.rs"));
    assert!(treasury.len() > 100 && !treasury.iter().any(|line| line.contains("f64")));
    let units = code(Path::new("src/base/units.rs")).join(" ");
    assert!(
        units.contains("pub struct Money(pub u64)") && units.contains("pub struct Weight(pub u64)")
    );
}

#[test]
fn agents_see_a_view_and_no_rule() {
    forbid(
        "src/engine/agents",
        &[
            "World",
            "Mechanism",
            "Scenario",
            "crate::scenario",
            "Vote(Vote",
            "Optimistic",
            "Stage",
            "random::",
            "worth",
        ],
    );
}

/// An equation takes numbers and returns numbers.
#[test]
fn behaviour_has_no_state_and_draws_no_random_number() {
    let of_the_world = [
        "World",
        "View",
        "crate::world",
        "crate::scenario",
        "crate::agents",
        "&mut",
        "static",
        "Cell<",
    ];
    forbid("src/engine/behaviour", &of_the_world);
    forbid("src/engine/behaviour", &["random", "Random", "rng", "Stream"]);
}

/// The signatures keep one part from writing another. Only a procedure could, or a function that is
/// handed the whole world.
#[test]
fn only_its_own_folder_writes_a_part_of_the_world() {
    forbid("src/engine/world", &["&mut World"]);
    let parts = "Attack Attention Attitudes Bodies Decisions Evolution Finance Members Work";
    for writer in parts.split(' ') {
        // The table of shared columns in `world/mod.rs`.
        let shared = match writer {
            "Attention" => "Decisions",
            "Attack" | "Attitudes" | "Finance" => "Members",
            _ => "",
        };
        for other in parts.split(' ').filter(|other| ![writer, shared].contains(other)) {
            let borrows = [",", ")"].map(|end| format!("&mut {other}{end}"));
            let folder = format!("src/engine/world/{}", writer.to_lowercase());
            forbid(&folder, &borrows.each_ref().map(String::as_str));
        }
    }
    for path in sources("src/engine/world/procedures") {
        for line in code(&path)
            .iter()
            .filter(|line| line.starts_with("self.") || line.starts_with("(self."))
        {
            let is_assignment = [" = ", " += ", " -= ", " *= ", " |= ", " &= ", " ^= "]
                .iter()
                .any(|sign| format!("{line} ").contains(sign));
            assert!(
                !is_assignment || line.contains("_ ="),
                "{}: `{line}` belongs in a method of the part",
                path.display()
            );
        }
    }
}

#[test]
fn only_the_engine_and_the_world_change_the_world() {
    for folder in
        ["src/engine/agents", "src/engine/metrics", "src/engine/scenario", "src/explain/story"]
    {
        forbid(folder, &["&mut World", "Simulation"]);
    }
}

#[test]
fn a_run_depends_on_no_clock_thread_or_environment() {
    for folder in [
        "src/base/rules",
        "src/engine/agents",
        "src/engine/behaviour",
        "src/engine/world",
        "src/engine/metrics",
    ] {
        forbid(
            folder,
            &[
                "std::time",
                "std::thread",
                "std::env",
                "rayon",
                "HashMap",
                "HashSet",
                ".powf(",
                ".powi(",
                ".exp()",
                ".ln()",
            ],
        );
    }
}

/// It runs in a browser too, where a `Pool` works on the calling thread.
#[test]
fn the_workbench_library_starts_no_thread_of_its_own_and_reads_no_clock() {
    forbid(
        "src/workbench",
        &["std::thread", "std::net", "Instant", "SystemTime::now", "Stopwatch"],
    );
}

/// Tables, links and examples cannot be wrapped, and some docs are printed as the product's help.
#[test]
fn comments_have_at_most_100_columns() {
    let mut faults = Vec::new();
    for path in sources("src") {
        let text = fs::read_to_string(&path).expect("sources are text");
        let has_help =
            ["JsonSchema", "clap::", "pyo3", "counts!"].iter().any(|it| text.contains(it));

        let mut is_example = false;
        for (at, line) in text.lines().enumerate() {
            let comment = line.trim_start();
            if !comment.starts_with("//") {
                continue;
            }

            is_example ^= comment.contains("```");
            let is_table_or_link = ["/ |", "! |", "://"].iter().any(|it| comment.contains(it));
            let is_help = has_help && comment.starts_with("///");
            if line.chars().count() > 100 && !is_example && !is_table_or_link && !is_help {
                faults.push(format!("{}:{}", path.display(), at + 1));
            }
        }
    }
    assert!(faults.is_empty(), "wrap these comments: {faults:#?}");
}

/// Terms that the field's own have replaced: voting power, drawback, harmful, rejected and so on.
const RETIRED_TERMS: [&str; 14] = [
    "the say ",
    "the say.",
    "the say?",
    "say of the top",
    "the price:",
    "no price ",
    "gains and prices",
    "weak request",
    "bad request",
    "requests refused",
    "stolen for good",
    "(by money)",
    "surely be",
    "kept proposal",
];

#[test]
fn screens_and_guides_use_no_retired_term() {
    let mut texts = Vec::new();
    for path in sources("src") {
        let text = code(&path).join(" ");
        texts.push((path, text));
    }

    let mut pages = ["README.md", "docs/tutorial.md", "docs/concepts.md", "docs/glossary.md"]
        .map(PathBuf::from)
        .to_vec();
    for folder in [
        "docs/clauses",
        "docs/guides",
        "docs/reference",
        "src/workbench/page",
        "src/analysis/templates",
        "src/workbench/templates",
    ] {
        let entries = fs::read_dir(folder).expect("the folder exists");
        pages.extend(entries.map(|entry| entry.expect("a readable entry").path()));
    }
    for path in pages {
        let text = fs::read_to_string(&path).expect("pages are text").replace('\n', " ");
        texts.push((path, text));
    }

    let mut faults = Vec::new();
    for (path, text) in texts {
        let text = text.to_lowercase();
        for term in RETIRED_TERMS.into_iter().filter(|term| text.contains(*term)) {
            faults.push(format!("{}: `{term}`", path.display()));
        }
    }
    assert!(faults.is_empty(), "use the words of docs/glossary.md: {faults:#?}");
}

/// Returns whether a statement has the form `let (a, b) = (x, y);`.
fn binds_a_tuple_literal(statement: &str) -> bool {
    let Some((pattern, value)) = statement.split_once(" = ") else { return false };
    if !pattern.starts_with("let (") || !value.starts_with('(') {
        return false;
    }

    // In `(x, y).into()` and before `else`, something follows the first pair of brackets.
    let mut depth = 0;
    for (at, letter) in value.char_indices() {
        match letter {
            '(' => depth += 1,
            ')' if depth == 1 => return value[at..].starts_with(");"),
            ')' => depth -= 1,
            _ => {}
        }
    }
    false
}

#[test]
fn a_tuple_of_values_is_told_from_a_value_that_is_a_tuple() {
    for (statement, expected) in [
        ("let (a, b) = (f(x), y); g();", true),
        ("let (a, mut b): (u8, u8) = ( 1, 2, );", true),
        ("let (a, b) = f(x, y);", false),
        ("let (a, b) = (0..n).map(f).unzip();", false),
        ("let (Some(a), Some(b)) = (x, y) else { return };", false),
        ("let pair = (x, y);", false),
    ] {
        assert_eq!(binds_a_tuple_literal(statement), expected, "{statement}");
    }
}

#[test]
fn separate_values_get_a_let_each() {
    let mut faults = Vec::new();
    for path in ["src", "tests/it", "benches"].into_iter().flat_map(sources) {
        let text = fs::read_to_string(&path).expect("sources are text");
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        for at in (0..lines.len()).filter(|at| lines[*at].starts_with("let (")) {
            if binds_a_tuple_literal(&lines[at..].join(" ")) {
                faults.push(format!("{}:{}", path.display(), at + 1));
            }
        }
    }
    assert!(faults.is_empty(), "bind one name in each `let`: {faults:#?}");
}

/// Between crates the compiler refuses a cycle. Within one, modules are taken away that name none
/// of those left, until none is left.
#[test]
fn the_modules_of_a_crate_form_no_cycle() {
    for folder in [
        "src/analysis",
        "src/base",
        "src/engine",
        "src/explain",
        "src/plots",
        "src/runs",
        "src/scenario_file",
        "src/records",
        "src/sweep",
        "src/workbench",
    ] {
        let mut names: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        let first_word = |text: &str| {
            text.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect::<String>()
        };
        for path in sources(folder) {
            let module = first_word(
                &path.strip_prefix(folder).expect("it lies in the crate").to_string_lossy(),
            );
            let code = code(&path).join(" ");
            let others: Vec<String> = code
                .split("crate::")
                .skip(1)
                .map(first_word)
                .filter(|other| *other != module)
                .collect();
            names.entry(module).or_default().extend(others);
        }
        while let Some(lowest) = names
            .keys()
            .find(|module| !names[*module].iter().any(|other| names.contains_key(other)))
        {
            names.remove(&lowest.clone());
        }
        assert!(names.is_empty(), "a cycle in {folder} is among {names:#?}");
    }
}

/// A crate with `test = false` would otherwise ignore its unit tests without a word.
#[test]
fn the_unit_tests_of_the_engine_are_compiled_by_another_crate() {
    let manifest = fs::read_to_string("src/explain/Cargo.toml").expect("a manifest is text");
    assert!(manifest.contains("[[test]]\nname = \"engine\"\npath = \"../engine/lib.rs\"\n"));
}

#[test]
fn only_one_rule_asks_for_objections() {
    let has_line =
        |path: &PathBuf, is_wanted: fn(&str) -> bool| code(path).iter().any(|line| is_wanted(line));
    let mut rules = sources("src/base/rules");
    rules.retain(|path| has_line(path, |line| line == "Asks::Objection"));

    let folders = ["analysis", "engine", "explain", "runs", "scenario_file", "sweep", "workbench"];
    let mut users: Vec<PathBuf> =
        folders.into_iter().flat_map(|name| sources(&format!("src/{name}"))).collect();
    users.retain(|path| has_line(path, |line| line.to_lowercase().contains("optimistic")));

    assert_eq!(
        rules,
        [Path::new("src/base/rules/optimistic.rs")],
        "these files know a veto only as `optimistic`: {users:#?}"
    );
}
