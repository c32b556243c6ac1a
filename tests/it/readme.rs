//! What the README shows is what the program does. `UPDATE_EXPECT=1 cargo test --locked --test it readme -- --include-ignored` writes the
//! generated sections anew; nobody edits them by hand.

use expect_test::expect_file;
use folkmoot::plan::{Instead, Plan};
use folkmoot::scenario::Scenario;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

const RUN: &str = "cargo run --release --locked -- run scenarios/partnership.toml --replicates 200";
const TEST: &str = "cargo test --locked";
const COMPARE: &str = "compare scenarios/partnership.toml --with one:adversary.insiders.seats=1 --replicates 50 \
                       --metrics harm_passed_share,good_blocked_share,drained_share,delay_median_days";
const SWEEP: &str = "sweep scenarios/experiments/window_and_threshold.toml --replicates 50";
const SENSITIVITY: &str = "sensitivity scenarios/experiments/morris_partnership.toml --metric harm_passed_share --replicates 10";
const FAILS: &str = "scenarios/experiments/where_it_fails.toml";
const CASE: &str = "drained_share > 15%";
const SCENARIOS: [&str; 6] = ["partnership", "board_approval", "token_vote", "open_network", "all_honest", "attacker_alone"];

#[test]
fn the_readme_shows_what_the_program_says() {
    let trace = shown("trace scenarios/partnership.toml --replicate 6 --proposal adversary-1");
    says("README.md", &[("summary", summary()), ("scenarios", scenarios()), ("trace", trace)]);
}

#[test]
fn the_guide_tells_every_rule_in_its_own_words() {
    says("src/guide/writing.md", &[("rules", rules())]);
}

#[test]
#[ignore = "slow: `.ci/run full` runs it"]
fn the_guide_shows_what_the_program_says() {
    says("src/guide/stressing.md", &[("moves", moves())]);
    says("src/guide/comparing.md", &[("compare", shown(COMPARE)), ("power", power())]);
    let [shipped, patterns] = ["scenarios/experiments", "scenarios/experiments/patterns"].map(experiments);
    says("src/guide/sweeping.md", &[("sweep", into_a_folder(SWEEP)), ("experiments", shipped), ("patterns", patterns)]);
    says("src/guide/asking.md", &[("sensitivity", into_a_folder(SENSITIVITY)), ("discover", discover())]);
}

/// Every move as a shipped scenario writes it, with what the schema says of it.
fn moves() -> String {
    let schema = folkmoot::scenario::json_schema();
    let row = |shape: &serde_json::Value| {
        let [key, what] = [&shape["required"][0], &shape["description"]].map(|text| text.as_str().expect("a move has both"));
        format!("| {what} | `{key} = {}` |\n", toml::Value::Table(crate::random::as_shipped(key)))
    };
    let rows = schema["$defs"]["Move"]["oneOf"].as_array().expect("a list of moves").iter().map(row);
    format!("| move | example |\n|---|---|\n{}", rows.collect::<String>())
}

/// Every mechanism that has a scenario of its own, in words.
fn rules() -> String {
    let folder = fs::read_dir("scenarios/mechanisms").expect("there are scenarios").map(|entry| entry.expect("readable").path());
    let mut files: Vec<PathBuf> = folder.filter(|path| path.extension().is_some_and(|extension| extension == "toml")).collect();
    files.sort();
    let row = |path: &PathBuf| {
        let scenario = Scenario::load(path).unwrap_or_else(|problems| panic!("{problems}"));
        let path = path.to_string_lossy().replace('\\', "/");
        format!("| [`{}`](../../{path}) | {} |\n", scenario.name, folkmoot::story::rules(&scenario).join(" "))
    };
    format!("| file | its rule |\n|---|---|\n{}", files.iter().map(row).collect::<String>())
}

#[test]
fn the_scenario_of_the_guide_is_sound() {
    let chapter = fs::read_to_string("src/guide/writing.md").expect("the chapter is there");
    let (_, text) = chapter.split_once("```toml\n").expect("it shows a scenario");
    let (text, _) = text.split_once("```").expect("the block ends");
    let edit = "decisions.operational.route.board";
    let (_, value) = chapter.split_once(&format!("{edit}=")).expect("it shows another version");
    let (value, _) = value.split_once("'\n").expect("the line ends");
    for edits in [vec![], vec![(edit.to_owned(), value.to_owned())]] {
        let (scenario, warnings) = Scenario::parse_with("ours", text, &edits).unwrap_or_else(|problems| panic!("{problems}"));
        assert!(warnings.is_empty(), "{warnings:?}");
        assert_eq!(folkmoot::story::rules(&scenario).len(), 1);
    }
}

/// Each section of a file holds this text.
#[track_caller]
fn says(file: &str, sections: &[(&str, String)]) {
    let text = fs::read_to_string(file).expect("the file is there");
    let text = sections.iter().fold(text, |text, (name, body)| with_section(&text, name, body));
    expect_file![format!("../../{file}")].assert_eq(&text);
}

#[test]
fn the_readme_takes_ten_minutes() {
    assert!(readme().lines().count() <= 250, "what a chapter explains goes into `src/guide`");
}

#[test]
fn the_readme_gives_the_two_commands_exactly() {
    let readme = readme();
    for command in [RUN, TEST] {
        assert!(readme.contains(&format!("```sh\n{command}\n```")), "`{command}` in a block of its own");
    }
}

#[test]
fn the_readme_names_every_shipped_scenario() {
    let mut named = SCENARIOS.map(|name| format!("{name}.toml"));
    named.sort();
    let entries = fs::read_dir("scenarios").expect("there are scenarios").map(|entry| entry.expect("readable"));
    let files = entries.filter(|entry| entry.path().is_file());
    let mut shipped: Vec<String> = files.map(|file| file.file_name().display().to_string()).collect();
    shipped.sort();
    assert_eq!(shipped, named);
}

/// The pictures that the README shows, below `output/readme`.
#[cfg(feature = "plots")]
#[test]
fn the_readme_shows_the_pictures_that_its_command_draws() {
    let readme = readme();
    for name in ["power", "throughput"] {
        let shown = format!("output/readme/{name}.svg");
        assert!(readme.contains(&format!("]({shown})")), "{shown} in README.md");
        let drawn = outcome().place.path().join(format!("output/partnership/plots/{name}.svg"));
        let drawn = fs::read_to_string(drawn).expect("the command draws it");
        assert!(drawn.len() < 300_000, "{shown} has {} bytes", drawn.len());
        expect_file![format!("../../{shown}")].assert_eq(&drawn);
    }
}

fn readme() -> String {
    fs::read_to_string("README.md").expect("there is a README")
}

/// The text with everything between the two markers of a section replaced.
fn with_section(text: &str, name: &str, body: &str) -> String {
    let (start, end) = (format!("<!-- readme:{name} -->\n"), format!("<!-- /readme:{name} -->"));
    let (before, rest) = text.split_once(&start).unwrap_or_else(|| panic!("`{start}` is missing"));
    let (_, after) = rest.split_once(&end).unwrap_or_else(|| panic!("`{end}` is missing"));
    format!("{before}{start}{body}{end}{after}")
}

/// What the README's own command leaves behind.
struct Outcome {
    printed: String,
    #[cfg(feature = "plots")]
    place: tempfile::TempDir,
}

/// Runs the README's own command once for all tests.
fn outcome() -> &'static Outcome {
    static OUTCOME: OnceLock<Outcome> = OnceLock::new();
    OUTCOME.get_or_init(|| {
        let place = tempfile::tempdir().expect("a folder can be made");
        let scenario = Path::new("scenarios/partnership.toml");
        fs::create_dir(place.path().join("scenarios")).expect("a folder can be made");
        fs::copy(scenario, place.path().join(scenario)).expect("it can be copied");
        let (_, args) = RUN.split_once("-- ").expect("the arguments of the program follow");
        let mut command = Command::new(env!("CARGO_BIN_EXE_folkmoot"));
        let output = command.args(args.split(' ')).current_dir(place.path()).output().expect("the program starts");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let printed = String::from_utf8(output.stdout).expect("it prints text");
        Outcome {
            printed,
            #[cfg(feature = "plots")]
            place,
        }
    })
}

/// What the README's own command prints.
fn summary() -> String {
    format!("It prints\n\n```text\n{}```\n", outcome().printed)
}

/// A command about power and all that it prints.
fn power() -> String {
    let args = "power --weights Germany=4,France=4,Italy=4,Belgium=2,Netherlands=2,Luxembourg=1 --quota 12";
    shown(args)
}

/// A command without spaces in its words, and all that it prints.
fn shown(args: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_folkmoot"));
    let output = command.args(args.split(' ')).output().expect("the program starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8(output.stdout).expect("it prints text");
    format!("```sh\nfolkmoot {args}\n```\n\n```text\n{printed}```\n")
}

/// A command that leaves a folder, and all that it prints.
fn into_a_folder(args: &str) -> String {
    let place = tempfile::tempdir().expect("a folder can be made");
    fs::create_dir_all(place.path().join("scenarios/experiments")).expect("a folder can be made");
    let experiments = ["window_and_threshold", "morris_partnership"].map(|name| format!("scenarios/experiments/{name}.toml"));
    for file in experiments.iter().map(String::as_str).chain(["scenarios/partnership.toml"]) {
        fs::copy(file, place.path().join(file)).expect("it can be copied");
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_folkmoot"));
    let output = command.args(args.split(' ')).current_dir(place.path()).output().expect("the program starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8(output.stdout).expect("it prints text");
    format!("```sh\nfolkmoot {args}\n```\n\n```text\n{printed}```\n")
}

/// A search of a sweep and all that it prints.
fn discover() -> String {
    let place = tempfile::tempdir().expect("a folder can be made");
    let (folder, scenario) = (place.path().join("scenarios/experiments"), "scenarios/partnership.toml");
    fs::create_dir_all(&folder).expect("a folder can be made");
    for file in [FAILS, scenario] {
        fs::copy(file, place.path().join(file)).expect("it can be copied");
    }
    let run = |args: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_folkmoot"));
        let output = command.args(args).current_dir(place.path()).output().expect("the program starts");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).expect("it prints text")
    };
    run(&["sweep", FAILS]);
    let printed = run(&["discover", "output/where_it_fails", "--where", CASE]);
    format!(
        "```sh\nfolkmoot sweep {FAILS}\nfolkmoot discover output/where_it_fails --where '{CASE}'\n```\n\n```text\n{printed}```\n"
    )
}

/// Every experiment of a folder with its question.
fn experiments(folder: &str) -> String {
    let entries = fs::read_dir(folder).expect("there are experiments").map(|entry| entry.expect("readable").path());
    let mut paths: Vec<String> =
        entries.filter(|path| path.is_file()).map(|path| path.to_string_lossy().replace('\\', "/")).collect();
    paths.sort();
    let rows = paths.iter().map(|path| {
        let plan = Plan::load(Path::new(path), Instead::default()).unwrap_or_else(|problems| panic!("{problems}"));
        format!("| `{path}` | {} |\n", plan.question)
    });
    format!("| experiment | question |\n|---|---|\n{}", rows.collect::<String>())
}

fn scenarios() -> String {
    let rows = SCENARIOS.iter().map(|name| {
        let path = format!("scenarios/{name}.toml");
        let scenario = Scenario::load(&path).unwrap_or_else(|problems| panic!("{problems}"));
        format!("| [`{path}`]({path}) | {} |\n", scenario.question)
    });
    format!("| scenario | question |\n|---|---|\n{}", rows.collect::<String>())
}
