//! Same scenario, seed and version: same bytes. The golden hashes also run in debug and on other
//! instruction sets.

use crate::registry::{FAMILIES, METRICS};
use folkmoot::engine::Simulation;
use folkmoot::metrics::{Column, Columns, Recorder};
use folkmoot::scenario::Scenario;
use sha2::{Digest, Sha256};
use std::fmt::Write;
use std::sync::LazyLock;

/// A hash of everything that happened in one replicate: every event, the course after every tick,
/// every published metric. A new metric moves no hash, so that it cannot hide a run that has
/// changed.
fn story(sim: &mut Simulation, record: &mut Recorder, columns: &Columns, replicate: u64) -> String {
    sim.reset(replicate);
    record.reset();
    let mut hash = Sha256::new();
    let mut line = String::new();
    while sim.step() {
        record.observe(sim.world(), sim.events());
        line.clear();
        for event in sim.events() {
            write!(line, "{event:?};").expect("strings do not fail");
        }
        for axis in sim.world().course() {
            write!(line, "{:x},", axis.to_bits()).expect("strings do not fail");
        }
        hash.update(&line);
    }
    let is_published = |column: &&Column| {
        column.family().map_or(METRICS.contains(&column.id.as_str()), |id| FAMILIES.contains(&id))
    };
    for column in columns.all().filter(is_published) {
        let value = column.value(record).map(f64::to_bits);
        hash.update(format!("{}={value:x?};", column.id));
    }
    hash.finalize()[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Replicates in turn, in the buffers of those before them.
fn in_turn(scenario: &Scenario, replicates: impl IntoIterator<Item = u64>) -> Vec<String> {
    let mut sim = Simulation::new(scenario, 0);
    let mut record = Recorder::new(scenario);
    let columns = Columns::of(scenario);
    replicates
        .into_iter()
        .map(|replicate| story(&mut sim, &mut record, &columns, replicate))
        .collect()
}

/// Every scenario that is shipped, by its path.
pub fn shipped() -> impl Iterator<Item = (String, Scenario)> {
    shipped_with(&[])
}

/// The same after edits.
fn shipped_with(sets: &[(&str, &str)]) -> impl Iterator<Item = (String, Scenario)> {
    let sets: Vec<_> =
        sets.iter().map(|(path, value)| ((*path).to_owned(), (*value).to_owned())).collect();
    let folders = ["scenarios", "scenarios/bench", "scenarios/mechanisms", "scenarios/parts"];
    let mut paths: Vec<_> = folders
        .iter()
        .flat_map(|folder| std::fs::read_dir(folder).expect("there are scenarios"))
        .map(|entry| entry.expect("readable").path())
        .filter(|path| path.is_file())
        .map(|path| path.to_string_lossy().replace('\\', "/"))
        .collect();
    paths.sort();
    paths.into_iter().map(move |path| {
        let (scenario, _) = Scenario::load_with(&path, &sets).expect("a shipped scenario");
        (path, scenario)
    })
}

/// A line for every shipped scenario: its path and the hashes of replicates 0, 1 and 2.
pub static GOLDEN: LazyLock<String> = LazyLock::new(|| {
    shipped()
        .map(|(path, scenario)| format!("{path} {}\n", in_turn(&scenario, 0..3).join(" ")))
        .collect()
});

/// The same for replicate 0 with vigilance switched off: nobody looks more closely, suspects,
/// tells, listens, errs together or reacts.
pub static GOLDEN_NEUTRAL: LazyLock<String> = LazyLock::new(|| {
    let neutral = [
        ("materiality", "1"),
        ("suspicion", "0"),
        ("candour", "0"),
        ("shared_error", "0"),
        ("reaction", "0"),
        ("listening", "0"),
    ];
    let sets = neutral.map(|(key, value)| (format!("vigilance.{key}"), value));
    let sets = sets.each_ref().map(|(path, value)| (path.as_str(), *value));
    shipped_with(&sets)
        .map(|(path, scenario)| format!("{path} {}\n", in_turn(&scenario, 0..1).join(" ")))
        .collect()
});

/// A change belongs in a commit of its own, with the reason; `UPDATE_EXPECT=1` writes the file
/// anew.
#[test]
fn golden_hashes_hold() {
    expect_test::expect_file!["../golden.txt"].assert_eq(&GOLDEN);
}

/// The library's scenarios are large, so each has the hash of one replicate only.
#[test]
fn golden_hashes_of_the_library_hold() {
    let line = |entry: &crate::library::Entry| {
        format!("{} {}\n", entry.name, in_turn(&entry.scenario(), [0]).concat())
    };
    expect_test::expect_file!["../golden_library.txt"]
        .assert_eq(&crate::library::all().iter().map(line).collect::<String>());
}

/// The closed forms that the oracles use assume neutral people, so their runs are held separately.
#[test]
fn neutral_people_are_as_if_nobody_had_thought_of_them() {
    expect_test::expect_file!["../golden_neutral.txt"].assert_eq(&GOLDEN_NEUTRAL);
}

/// A buffer that carries anything from one run into the next shows here: which replicates a thread
/// has lived before depends on how many threads there are.
#[test]
fn a_replicate_is_the_same_alone_and_after_others() {
    for (path, scenario) in shipped() {
        // Fewer of those that take long.
        let n = if scenario.groups.iter().map(|group| group.count).sum::<u32>() > 1_000 {
            3
        } else {
            8
        };
        let after_others = in_turn(&scenario, (0..n).rev());
        for (replicate, story) in (0..n).rev().zip(after_others) {
            assert_eq!(in_turn(&scenario, [replicate]), [story], "{path}, replicate {replicate}");
        }
    }
}

#[test]
fn observing_changes_nothing() {
    let scenario = Scenario::load("scenarios/partnership.toml").expect("a shipped scenario");
    let mut unseen = Simulation::new(&scenario, 1);
    while unseen.step() {}
    let mut seen = Simulation::new(&scenario, 1);
    let mut record = Recorder::new(&scenario);
    let columns = Columns::of(&scenario);
    while seen.step() {
        record.observe(seen.world(), seen.events());
        for column in columns.all() {
            std::hint::black_box((column.value(&record), column.at_date(&record)));
        }
    }
    assert_eq!(unseen.world().course().map(f64::to_bits), seen.world().course().map(f64::to_bits));
    assert_eq!(unseen.world().proposals().outcome(), seen.world().proposals().outcome());
    assert_eq!(unseen.world().proposals().decided(), seen.world().proposals().decided());
}

/// No shipped scenario has independent readers who lose a seat and regain it while a conspicuous
/// proposal is open. The value is that of model version 0.5.0, which these settings leave as it was.
#[test]
fn independent_readers_who_regain_a_seat_read_as_in_the_released_model() {
    let text = r#"
        schema = 1
        question = "Who takes part?"
        horizon = "2 years"
        seed = 7
        space.purpose_drift = 0
        leverage.accommodation = 0
        people.watch = { archetype = "core_team_member", count = 8, seats = ["watch"] }
        people.members = { archetype = "community_member", count = 60, seats = ["members"], alone = true, attention = "1 item per 60 days" }
        bodies.watch = { kind = "council" }
        bodies.members = { kind = "stakeholder_group", inactive = { after = "20 days", asks = "1 per 20 days", returns = "1 per 10 days" } }
        cells.team = { members = 5, pull_back = 0, work = { arrivals = "1 per month", size = 1000, selective = false } }
        decisions.operational.route = [
            { name = "watch", optimistic = { body = "watch", window = "7 days", objections = { seats = 8 } } },
            { name = "first", optimistic = { body = "members", window = "30 days", objections = { seats = 50 } } },
            { name = "second", vote = { body = "members", period = "30 days" } },
        ]"#;
    let scenario =
        Scenario::parse("regained", text).unwrap_or_else(|problems| panic!("{problems}"));
    let (mut sim, mut record) = (Simulation::new(&scenario, 0), Recorder::new(&scenario));
    while sim.step() {
        record.observe(sim.world(), sim.events());
    }
    assert_eq!(
        record.society.participation().map(|share| share.to_string()).as_deref(),
        Some("0.8890750084870923")
    );
}
