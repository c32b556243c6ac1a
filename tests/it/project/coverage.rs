//! Which mechanism is where: the table in the documentation of the rules, generated from the first
//! lines of the scenarios and checked against the files, the scenarios and the vectors.
//! `UPDATE_EXPECT=1 cargo test --release --locked --test it coverage` writes it anew.

use crate::support::load;
use expect_test::expect_file;
use serde_json::Value;
use std::fs;
use std::path::PathBuf;

/// A scenario, and what its first line says: `# Shows WHAT | rule MODULE | key KEY`, and perhaps
/// ` | vectors KIND KIND`.
struct Row {
    name: String,
    mechanism: String,
    rule: String,
    key: String,
    vectors: Vec<String>,
}

fn rows() -> Vec<Row> {
    let row = |path: PathBuf| {
        let name = path.file_stem().unwrap_or_default().display().to_string();
        let text = fs::read_to_string(&path).expect("it can be read");
        let part = |start: &str| {
            text.lines().next()?.split(" | ").find_map(|part| part.strip_prefix(start))
        };
        let [mechanism, rule, key] = ["# Shows ", "rule ", "key "].map(|start| {
            part(start)
                .unwrap_or_else(|| {
                    panic!("{name} begins with `# Shows WHAT | rule MODULE | key KEY`")
                })
                .to_owned()
        });
        let vectors =
            part("vectors ").unwrap_or_default().split_whitespace().map(str::to_owned).collect();
        Row { name, mechanism, rule, key, vectors }
    };
    let entries = fs::read_dir("scenarios/mechanisms").expect("there are scenarios");
    let mut rows: Vec<Row> = entries.map(|entry| row(entry.expect("readable").path())).collect();
    rows.sort_by(|one, other| (&one.rule, &one.name).cmp(&(&other.rule, &other.name)));
    rows
}

#[test]
fn the_table_of_mechanisms_is_up_to_date() {
    let mut text = String::from(
        "Each mechanism, with its rule and its checks. The scenarios are in `scenarios/mechanisms`, and `folkmoot validate` runs the \
         vectors. Written by a test.\n\n| mechanism | rule | key in a scenario | scenario | its question | vectors |\n|---|---|---|---|---|---|\n",
    );
    for Row { mechanism, rule, key, name, vectors } in rows() {
        let scenario = load(format!("scenarios/mechanisms/{name}.toml"), &[]);
        let vectors: Vec<String> = vectors.iter().map(|kind| format!("`{kind}`")).collect();
        let path = rule.replace('/', "::");
        let question = &scenario.question;
        text += &format!(
            "| {mechanism} | [`{path}`] | `{key}` | `{name}` | {question} | {} |\n",
            vectors.join(", ")
        );
    }
    expect_file!["../../../src/base/rules/coverage.md"].assert_eq(&text);
}

#[test]
fn what_the_table_names_is_there() {
    let vectors: Value = serde_json::from_str(include_str!("../../vectors/published.json"))
        .expect("the vectors are JSON");
    let listed = vectors["vectors"].as_array().expect("a list");
    let kinds: Vec<&str> = listed.iter().filter_map(|vector| vector["kind"].as_str()).collect();
    for Row { mechanism, rule, key, name, vectors: of } in rows() {
        let module = [format!("src/base/rules/{rule}.rs"), format!("src/base/rules/{rule}/mod.rs")];
        assert!(
            module.iter().any(|path| fs::exists(path).unwrap_or(false)),
            "{mechanism}: there is no rule `{rule}`"
        );
        let text = fs::read_to_string(format!("scenarios/mechanisms/{name}.toml"))
            .expect("the scenario is there");
        let said =
            text.lines().filter(|line| !line.starts_with('#')).any(|line| line.contains(&key));
        assert!(said, "{mechanism}: `{name}` does not say `{key}`");
        assert!(
            of.iter().all(|kind| kinds.contains(&kind.as_str())),
            "{mechanism}: no vector is of one of {of:?}"
        );
    }
}
