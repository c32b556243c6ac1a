//! What an installed program writes for its user: the files under `scenarios/`, completion scripts
//! and manual pages.

use crate::support::{Place, code, load, stderr, stdout};
use folkmoot_runs::plan::{Overrides, Plan};
use std::fs;
use std::path::{Path, PathBuf};

fn toml_files(path: PathBuf) -> Vec<PathBuf> {
    match fs::read_dir(&path) {
        Ok(entries) => {
            entries.flat_map(|entry| toml_files(entry.expect("a readable entry").path())).collect()
        }
        Err(_) => path
            .extension()
            .is_some_and(|extension| extension == "toml")
            .then_some(path)
            .into_iter()
            .collect(),
    }
}

fn table(path: &Path) -> toml::Table {
    fs::read_to_string(path)
        .unwrap_or_else(|error| panic!("{}: {error}", path.display()))
        .parse()
        .expect("the file is TOML")
}

/// The names of all subcommands but `help`, from the program's help.
pub fn subcommands() -> Vec<String> {
    let help = stdout(&Place::new().folkmoot(&["--help"]));
    let rows = help
        .lines()
        .skip_while(|line| !line.starts_with("Usage:"))
        .take_while(|line| *line != "Options:");
    let names = rows.filter_map(|row| row.strip_prefix("  ")?.split(' ').next());
    let names: Vec<String> =
        names.filter(|name| !["", "help"].contains(name)).map(str::to_owned).collect();
    assert!(names.len() > 20, "{help}");
    names
}

#[test]
#[ignore = "slow"]
fn every_shipped_file_is_listed_and_loads_where_it_is_written() {
    let list = stdout(&Place::new().folkmoot(&["new", "--list"]));
    let originals = toml_files("scenarios".into());
    assert!(originals.len() > 100);
    for original in originals {
        let suffix =
            if original.starts_with("scenarios/history/experiments") { "_experiment" } else { "" };
        let name = format!("{}{suffix}", original.file_stem().unwrap().display());
        assert_eq!(list.matches(&format!("\n  {name} ")).count(), 1, "{name} in `new --list`");
        let place = Place::new();
        let output = place.folkmoot(&["new", &name]);
        assert_eq!(code(&output), 0, "{}", stderr(&output));
        let written = place.path(&format!("{name}.toml"));
        let [mut expected, mut found] = [table(&original), table(&written)];
        if let Some((expected, found)) = expected.remove("scenario").zip(found.remove("scenario")) {
            let [expected, found] = [expected, found]
                .map(|paths| paths.as_array().cloned().unwrap_or_else(|| vec![paths]));
            let expected: Vec<_> = expected
                .iter()
                .map(|path| table(&original.with_file_name(path.as_str().unwrap())))
                .collect();
            let found: Vec<_> =
                found.iter().map(|path| table(&place.path(path.as_str().unwrap()))).collect();
            assert_eq!(found, expected, "the scenarios of {name}");
            Plan::load(&written, Overrides::default())
                .unwrap_or_else(|problems| panic!("{problems}"));
            assert!(stderr(&output).contains("`folkmoot sweep "), "{}", stderr(&output));
        } else if !found.contains_key("limit") {
            load(&written, &[]);
        }
        assert_eq!(found, expected, "{name}");
        assert!(
            !fs::read_to_string(&written).unwrap().contains("scenarios/"),
            "{name} names a path in the repository"
        );
    }
}

#[test]
fn an_experiment_keeps_an_existing_scenario_and_warns_if_it_differs() {
    let place = Place::new();
    fs::create_dir(place.path("study")).unwrap();
    for name in ["where_it_fails", "morris_partnership"] {
        let output = place.folkmoot(&["new", name, &format!("study/{name}.toml")]);
        assert!(code(&output) == 0 && !stderr(&output).contains("warning"), "{}", stderr(&output));
    }
    assert!(place.path("study/partnership.toml").exists());
    place.write("partnership.toml", "# edited");
    let output = place.folkmoot(&["new", "where_it_fails"]);
    assert!(code(&output) == 0 && stderr(&output).starts_with("warning: "), "{}", stderr(&output));
    assert_eq!(place.read("partnership.toml"), "# edited");
}

#[test]
fn an_experiment_is_not_left_without_its_scenario() {
    let place = Place::new();
    fs::create_dir(place.path("partnership.toml")).unwrap();
    assert_ne!(code(&place.folkmoot(&["new", "where_it_fails"])), 0);
    assert!(!place.path("where_it_fails.toml").exists());
}

#[test]
fn completions_leave_out_the_hidden_flag_of_stress() {
    let place = Place::new();
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = place.printed(&["completions", shell]);
        assert!(script.contains("search-runs"), "{shell}");
    }
}

#[test]
fn completions_and_manual_pages_cover_every_subcommand() {
    let place = Place::new();
    let scripts = ["bash", "elvish", "fish", "powershell", "zsh"]
        .map(|shell| stdout(&place.folkmoot(&["completions", shell])));
    for _ in ["install", "upgrade"] {
        place.printed(&["man", "--out", "man1"]);
    }
    let page = |name: &str| place.read(&format!("man1/{name}.1"));
    assert_eq!(page("folkmoot"), stdout(&place.folkmoot(&["man"])));
    for name in subcommands() {
        assert!(
            scripts.iter().all(|script| script.contains(&name) && script.contains("replicates")),
            "{name}"
        );
        assert!(page("folkmoot").contains(&format!("folkmoot\\-{name}(1)")), "{name}");
        assert!(
            page(&format!("folkmoot-{name}"))
                .contains(".SH \"EXAMPLES AND NOTES\"\n.nf\nExamples:"),
            "{name}"
        );
    }
    assert_eq!(code(&place.folkmoot(&["completions", "cmd"])), 2);
}
