//! The README and the manual match the program.
//! `UPDATE_EXPECT=1 cargo test --locked --test it manual -- --include-ignored` rewrites the output
//! of their examples and the generated reference.

mod examples;
mod experiments;
mod reference;
mod tables;

use std::fs;
use std::path::{Path, PathBuf};

/// The README's commands, which the gate runs.
const RUN: &str = "cargo run --locked -- run scenarios/partnership.toml --replicates 200";
const TEST: &str = "cargo test --locked";

/// Returns the files below a folder that have this extension, sorted.
fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> = fs::read_dir(folder)
        .expect("a folder")
        .map(|entry| entry.expect("readable").path())
        .collect();
    paths.sort();
    let (folders, mut found): (Vec<PathBuf>, Vec<PathBuf>) =
        paths.into_iter().partition(|path| path.is_dir());
    found.retain(|path| path.extension().is_some_and(|own| own == extension));
    found.into_iter().chain(folders.iter().flat_map(|folder| files(folder, extension))).collect()
}

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(path).expect("the page exists")
}

#[test]
fn the_readme_is_short_and_gives_the_two_commands_exactly() {
    let readme = read("README.md");
    assert!(readme.lines().count() <= 150, "details belong in `docs`");
    let example = readme.split("```toml\n").nth(1).and_then(|rest| rest.split("```").next());
    crate::support::parse(example.expect("it shows a scenario"));
    for command in [RUN, TEST] {
        assert!(
            readme.contains(&format!("```sh\n{command}\n```")),
            "`{command}` in a block of its own"
        );
    }
}

/// The output on that page is itself compared with the program's.
#[test]
fn the_table_of_the_readme_has_the_figures_that_compare_prints() {
    let page = read("docs/partnership-or-funder-control.md");
    let readme = read("README.md");
    let rows: Vec<&str> = readme.lines().filter_map(|line| line.strip_prefix("| **")).collect();
    assert_eq!(rows.len(), 5);

    for (column, name) in [(2, "partnership"), (3, "partnership_budgets")] {
        let command =
            format!("$ folkmoot compare scenarios/funder_control.toml scenarios/{name}.toml\n");
        let (_, output) = page.split_once(&command).unwrap();

        for row in &rows {
            let (label, _) = row.split_once("**").unwrap();
            let line = output.lines().find(|line| line.starts_with(&format!("  {label}"))).unwrap();
            let printed: Vec<&str> =
                line.split("  ").map(str::trim).filter(|it| !it.is_empty()).collect();

            let cells: Vec<&str> = row.split('|').map(str::trim).collect();
            assert_eq!([cells[1], cells[column]], printed[1..3], "{name}: {label}");
        }
    }
}

/// Returns whether the target of a link exists, with the heading that it names.
fn is_there(page: &Path, target: &str) -> bool {
    let Some((file, anchor)) = target.split_once('#') else {
        return page.with_file_name(target).exists();
    };
    let text = fs::read_to_string(if file.is_empty() {
        page.to_owned()
    } else {
        page.with_file_name(file)
    })
    .unwrap_or_default();
    let is_dropped = |letter: char| !letter.is_alphanumeric() && !" -_".contains(letter);
    let mut headings =
        text.lines().filter(|line| line.starts_with('#')).map(|line| line.replace(is_dropped, ""));
    headings.any(|heading| heading.trim().replace(' ', "-").to_lowercase() == anchor)
}

#[test]
fn every_link_leads_to_a_file_and_the_index_lists_every_page() {
    let pages = files(Path::new("docs"), "md");
    let index = read("docs/README.md");
    let mut broken = Vec::new();
    for page in pages
        .iter()
        .cloned()
        .chain(["README.md", "CONTRIBUTING.md", "CHANGELOG.md"].map(PathBuf::from))
    {
        let text = read(&page);
        let targets = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        let missing = targets.filter(|target| !target.contains("://") && !is_there(&page, target));
        broken.extend(missing.map(|target| format!("{}: {target}", page.display())));
    }
    let names = pages
        .iter()
        .filter_map(|page| Some(page.strip_prefix("docs").ok()?.to_str()?.replace('\\', "/")));
    broken
        .extend(names.filter(|name| name != "README.md" && !index.contains(&format!("]({name})"))));
    assert_eq!(broken, [""; 0]);
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "gate"]
fn the_plots_that_are_shown_are_those_of_the_readmes_command() {
    let place = crate::support::Place::new();
    fs::create_dir(place.path("scenarios")).expect("a folder can be made");
    fs::copy("scenarios/partnership.toml", place.path("scenarios/partnership.toml"))
        .expect("it can be copied");
    let (_, args) = RUN.split_once("-- ").expect("the program's arguments follow");
    assert!(place.folkmoot(&args.split(' ').collect::<Vec<_>>()).status.success());
    for name in ["power", "throughput"] {
        let drawn = read(place.path(&format!("output/partnership/plots/{name}.svg")));
        assert!(drawn.len() < 300_000, "{name}.svg has {} bytes", drawn.len());
        expect_test::expect_file![format!("../../../../output/readme/{name}.svg")]
            .assert_eq(&drawn);
    }
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "slow"]
fn the_plots_of_verdicts_and_of_the_say_are_those_of_funder_control_and_the_partnership() {
    let place = crate::support::Place::new();
    let [a, b] = ["funder_control", "partnership"]
        .map(|name| format!("{}/scenarios/{name}.toml", env!("CARGO_MANIFEST_DIR")));
    assert!(place.folkmoot(&["compare", &a, &b, "--out", "out"]).status.success());
    let drawn = read(place.path("out/plots/verdicts_funder_control_partnership.svg"));
    expect_test::expect_file!["../../../../output/readme/verdicts.svg"].assert_eq(&drawn);
    let drawn = read(place.path("out/plots/power.svg"));
    expect_test::expect_file!["../../../../output/readme/say.svg"].assert_eq(&drawn);
}

#[test]
fn the_page_on_the_model_has_every_description_of_the_engine() {
    const MARK: &str = "<!-- The rest is generated from src/engine/description. -->\n";
    const SECTIONS: &str = "entities schedule=One_tick symbols initialisation proposals accommodation aims vigilance attention \
        participation=Salience_and_rally meetings convening windows judgement discussion hearings choices elections blocs routes \
        inactivity money dues work drift satisfaction leverage protest reputation sanctions audits changes=Changes_of_the_rules \
        membership training identity adversary concepts=Design_concepts";
    let mut page = read("docs/model.md").split_inclusive(MARK).next().unwrap().to_owned();
    for section in SECTIONS.split(' ') {
        let (file, heading) = section.split_once('=').unwrap_or((section, section));
        let heading = folkmoot::text::capital(&heading.replace('_', " "));
        page += &format!("\n## {heading}\n\n{}", read(format!("src/engine/description/{file}.md")));
    }
    assert_eq!(SECTIONS.split(' ').count(), files(Path::new("src/engine/description"), "md").len());
    page += &format!("\n## Staged disputes\n\n{}", read("src/study/rights/disputes.md"));
    expect_test::expect_file!["../../../../docs/model.md"].assert_eq(&page);
}
