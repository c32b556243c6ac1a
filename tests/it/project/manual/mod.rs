//! The README and the manual match the program.
//! `UPDATE_EXPECT=1 cargo test --locked --test it manual -- --include-ignored` rewrites the output
//! of their examples and the generated reference.

mod amounts;
mod book;
mod examples;
mod experiments;
mod reference;
mod tables;
mod vocabulary;

use std::fs;
use std::path::{Path, PathBuf};

/// The README's commands, which the gate runs.
const RUN: &str = "cargo run --locked -- run scenarios/partnership.toml";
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
    let example =
        readme.split("```toml file=ours.toml\n").nth(1).and_then(|rest| rest.split("```").next());
    crate::support::parse(example.expect("it shows a scenario"));

    let first_screen = readme.lines().take(20).collect::<Vec<_>>().join("\n");
    assert!(first_screen.contains(&format!("```sh\n{RUN}\n{TEST}\n```")), "{first_screen}");
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "gate"]
fn the_plots_and_the_figures_that_are_shown_are_those_of_the_readmes_command() {
    let place = crate::support::Place::new();
    fs::create_dir(place.path("scenarios")).expect("a folder can be made");
    fs::copy("scenarios/partnership.toml", place.path("scenarios/partnership.toml"))
        .expect("it can be copied");
    let (_, args) = RUN.split_once("-- ").expect("the program's arguments follow");
    let screen = place.printed(&args.split(' ').collect::<Vec<_>>());
    let figure = |label: &str| {
        let line = screen.lines().find_map(|line| line.strip_prefix(label));
        line.unwrap().trim().to_owned()
    };
    let readme = read("README.md").replace('\n', " ");
    let share = figure(" The funders  ");
    assert!(readme.contains(&format!("can stop {share} of the spending")), "{share}");
    let wait = figure(" All of these, weighted by amount");
    let days: f64 = wait.strip_suffix(" days").unwrap().parse().unwrap();
    let days = folkmoot_base::text::counted(days.round() as u32, "day");
    assert!(readme.contains(&format!("The steps take {days}.")), "{days}");

    for name in ["power", "throughput"] {
        let drawn = read(place.path(&format!("output/partnership/plots/{name}.svg")));
        assert!(drawn.len() < 300_000, "{name}.svg has {} bytes", drawn.len());
        expect_test::expect_file![format!("../../../../docs/images/{name}.svg")].assert_eq(&drawn);
    }
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "slow"]
fn the_plots_of_verdicts_and_of_the_voting_power_are_those_of_funder_control_and_the_partnership() {
    let place = crate::support::Place::new();
    let [a, b] = ["funder_control", "partnership"]
        .map(|name| format!("{}/scenarios/{name}.toml", env!("CARGO_MANIFEST_DIR")));
    assert!(place.folkmoot(&["compare", &a, &b, "--out", "out"]).status.success());
    let drawn = read(place.path("out/plots/verdicts_funder_control_partnership.svg"));
    expect_test::expect_file!["../../../../docs/images/verdicts.svg"].assert_eq(&drawn);
    let drawn = read(place.path("out/plots/power.svg"));
    expect_test::expect_file!["../../../../docs/images/say.svg"].assert_eq(&drawn);
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "slow"]
fn the_readme_shows_the_plot_of_its_sweep() {
    let place = crate::support::Place::new();
    crate::support::copy(Path::new("scenarios"), &place.path("scenarios"));
    let readme = read("README.md");
    let arguments = readme.lines().find_map(|line| line.strip_prefix("folkmoot sweep ")).unwrap();

    place.exits(&format!("sweep {arguments} --out out"), 0);
    expect_test::expect_file!["../../../../docs/images/vary_veto.svg"]
        .assert_eq(&place.read("out/plots/levers.svg"));
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "slow"]
fn the_readme_shows_the_plot_of_its_comparison() {
    let place = crate::support::Place::new();
    crate::support::copy(Path::new("scenarios"), &place.path("scenarios"));
    let readme = read("README.md");
    let files = readme.lines().find_map(|line| line.strip_prefix("folkmoot compare ")).unwrap();

    place.exits(&format!("compare {files} --out out"), 0);
    expect_test::expect_file!["../../../../docs/images/backstop.svg"]
        .assert_eq(&place.read("out/plots/backstop.svg"));
}

#[test]
fn the_page_on_the_model_has_every_description_of_the_engine() {
    const MARK: &str = "<!-- The rest is generated from src/engine/description. -->\n";
    const SECTIONS: &str = "entities schedule=One_tick symbols initialisation proposals=Requests \
        accommodation aims vigilance attention \
        participation=Salience_and_rally meetings convening windows judgement discussion hearings choices elections blocs routes \
        inactivity money dues work drift satisfaction leverage protest reputation sanctions audits changes=Changes_of_the_rules \
        membership training identity adversary observation concepts=Design_concepts";
    let mut page = read("docs/model.md").split_inclusive(MARK).next().unwrap().to_owned();
    for section in SECTIONS.split(' ') {
        let (file, heading) = section.split_once('=').unwrap_or((section, section));
        let heading = folkmoot_base::text::capital(&heading.replace('_', " "));
        page += &format!("\n## {heading}\n\n{}", read(format!("src/engine/description/{file}.md")));
        if file == "initialisation" {
            page += &table_of_archetypes();
        }
    }
    assert_eq!(SECTIONS.split(' ').count(), files(Path::new("src/engine/description"), "md").len());
    page += &format!("\n## Staged disputes\n\n{}", read("src/analysis/power/disputes.md"));
    expect_test::expect_file!["../../../../docs/model.md"].assert_eq(&page);
}

/// Returns the default traits of each archetype, as the resolved scenario states them.
fn table_of_archetypes() -> String {
    const ARCHETYPES: &str = "hands_off_funder institutional_funder strategic_partner domain_expert \
        community_representative core_team_member cell_member community_member";
    const TRAITS: &str =
        "attention context theta alpha rho stake own_benefit exit_threshold omega diligence";

    let mut table = "\nA trait that a group does not state comes from its `archetype`. All values are assumed; \
        `exit_threshold` is normal, with this mean and standard deviation.\n\n"
        .to_owned();
    table += &format!("| archetype | {} |\n|{}\n", TRAITS.replace(' ', " | "), "---|".repeat(11));

    for archetype in ARCHETYPES.split_whitespace() {
        let edit = [("people.core.archetype", archetype)];
        let scenario = crate::support::load("scenarios/all_honest.toml", &edit);
        let resolved: toml::Table = scenario.resolved.parse().expect("it is TOML");
        let cell = |name: &str| match &resolved["people"]["core"][name] {
            toml::Value::String(text) => text.clone(),
            toml::Value::Table(it) => format!("{}, {}", it["normal"]["mean"], it["normal"]["sd"]),
            number => number.to_string(),
        };
        let cells: Vec<String> = TRAITS.split(' ').map(cell).collect();
        table += &format!("| `{archetype}` | {} |\n", cells.join(" | "));
    }
    table
}
