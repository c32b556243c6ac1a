//! Laws on the first screens of generated organisations: all reports name the same people who could
//! take the money, and none needs a key to its signs.

use crate::engine::random::{self, amendments, boards};
use crate::support::form::{rows_of_page, squeezed};
use crate::support::{Place, code, parse, stderr, succeeded};
use folkmoot_base::text::capital;
use folkmoot_workbench::take_home::{Presenter, Setup};
use serde_json::json;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

const TAKERS: &str = "Who could take the money?";
const FILES: [&str; 2] = ["now.toml", "new.toml"];
const RUN: &str = "run now.toml --replicates 2";
const COMPARE: &str = "compare now.toml new.toml --replicates 2";

/// The width at which screens break their sentences.
const WIDTH: usize = 100;

/// A generated rule set and an amendment of it, in the [`FILES`] of a folder.
struct Pair {
    place: Place,
    /// The path of the key that the amendment sets.
    path: String,
}

impl Pair {
    /// Returns `None` if the scenario has no valid amendment.
    fn generate(scenario: fn(u64) -> String, number: u64) -> Option<Pair> {
        let text = scenario(number);
        let amendments = amendments::of_votes(number, &text);
        let (edit, amended) = amendments.iter().rev().cycle().nth(number as usize)?;

        let place = Place::new().with_plots("none");
        place.write(FILES[0], parse(&text).resolved);
        place.write(FILES[1], &amended.resolved);
        Some(Pair { place, path: edit.split(' ').next()?.to_owned() })
    }

    /// Returns what a command prints; `None` if it has a reason to refuse these rules.
    fn screen(&self, line: &str) -> Option<String> {
        let done = self.place.folkmoot(&line.split(' ').collect::<Vec<_>>());
        if code(&done) == 2 && stderr(&done).contains("hint:") {
            return None;
        }
        Some(succeeded(&done))
    }

    /// Returns the answers on the amendment's slide, under the present rules and the proposed ones.
    fn answers_of_slide(&self) -> Option<Vec<String>> {
        let [now, new] = FILES.map(|file| self.place.read(file));
        let setup = Setup::new([&now, &now], vec![("Amended".to_owned(), new)]);
        let mut presenter = Presenter::new(&setup, 1).ok()?;
        let mut slide = |at| presenter.slide(at, 2, false, &AtomicBool::new(false)).ok();

        let at = slide(0)?.outline.iter().position(|title| title == "Amended")?;
        let slide = json!(slide(at)?);
        let effects = slide["answers"]["effects"].as_array()?;
        let answer = effects.iter().find(|it| it["question"] == TAKERS);
        let cells = answer.and_then(|it| it["cells"].as_array()).into_iter().flatten();
        Some(cells.map(|cell| squeezed(cell["text"].as_str().unwrap_or_default())).collect())
    }
}

/// Returns the text below [`TAKERS`] on a screen, on one line; empty if it is not asked.
fn answer_on(screen: &str) -> String {
    let block = screen.split("\n\n").find(|block| block.starts_with(TAKERS)).unwrap_or_default();
    block.lines().skip(1).flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

/// Returns the answers of `compare`: one for each rule set, or one for both.
fn answers_of_comparison(screen: &str) -> Vec<String> {
    let answer = answer_on(screen);
    let texts = answer.trim_start_matches("Unchanged ").trim_start_matches("Now ");
    texts.split(" Proposed ").map(squeezed).collect()
}

/// Lists the rings of a `lines.csv` that have no sentence in the answer of `stress`.
fn missing_rings(place: &Place, table: &str, answer: &str) -> Vec<String> {
    let mut faults = Vec::new();
    for row in place.rows(table) {
        let people = capital(&row["people"]);
        let is_its_line = |sentence: &str| {
            let subject = sentence.split(" could take ").next().unwrap_or_default();
            subject.trim_end_matches(" alone").trim_end_matches(", or fewer,") == people
        };
        let is_ring = ["rules", "silence"].contains(&row["basis"].as_str());
        if is_ring && !answer.split(". ").any(is_its_line) {
            faults.push(format!("`stress` lacks {people}: {answer}"));
        }
    }
    faults
}

/// Compares each report with the first line of `stress`; `None` unless both rule sets have a ring.
fn taker_faults(pair: &Pair) -> Option<Vec<String>> {
    let mut faults = Vec::new();
    let mut first_lines = Vec::new();
    let mut of_runs = Vec::new();
    for (set, file) in FILES.iter().enumerate() {
        let line =
            format!("stress {file} --replicates 10 --search-runs 0 --no-mitigations --out {set}");
        let answer = answer_on(&pair.screen(&line)?);
        let first = answer.split(". ").next().filter(|it| it.contains(" could take "))?;
        first_lines.push(squeezed(first.trim_end_matches('.')) + ".");
        faults.extend(missing_rings(&pair.place, &format!("{set}/lines.csv"), &answer));

        of_runs.push(squeezed(&answer_on(&pair.screen(&format!("run {file} --replicates 2"))?)));
    }

    let compared = pair.screen(COMPARE)?;
    pair.screen("brief now.toml new.toml --replicates 2 --quick --out brief")?;
    for (report, answers) in [
        ("run", of_runs),
        ("compare", answers_of_comparison(&compared)),
        ("the brief", rows_of_page(&pair.place.read("brief/brief.html"), "takers").concat()),
        ("the slide", pair.answers_of_slide()?),
    ] {
        for (answer, line) in [answers.first(), answers.last()].into_iter().zip(&first_lines) {
            if !answer.is_some_and(|it| it.starts_with(line)) {
                faults.push(format!("{report} says {answer:?}, and `stress` {line}"));
            }
        }
    }
    Some(faults)
}

/// Returns the sentences and the cells of a screen, with their broken lines joined.
fn sentences_of(screen: &str) -> Vec<String> {
    let mut text = String::new();
    let mut room = WIDTH;
    for line in screen.lines() {
        let first_word = line.trim_start().split(' ').next().unwrap_or_default();
        text += if first_word.chars().count() < room { "  " } else { " " };
        text += line.trim();
        room = WIDTH.saturating_sub(line.chars().count());
    }
    text.split("  ").flat_map(|cell| cell.split(". ")).map(str::to_owned).collect()
}

/// Lists what a reader of a screen would need a key for.
fn shorthand_in(screen: &str) -> Vec<String> {
    let mut faults = Vec::new();
    for sentence in sentences_of(screen) {
        let has_sign = sentence.contains(['→', '●', '*', '±']) || sentence.contains("; also");
        if has_sign || sentence.matches(": ").count() > 1 {
            faults.push(sentence);
        }
    }

    let is_dash = |word: &str| ["-", "–", "—"].contains(&word);
    let dashed = screen.lines().filter(|line| line.split_whitespace().next().is_some_and(is_dash));
    faults.extend(dashed.map(str::to_owned));
    faults
}

/// Reads the screens of some commands; `None` if one refuses the pair.
fn shorthand_of(pair: &Pair, lines: &[&str]) -> Option<Vec<String>> {
    let mut faults = Vec::new();
    for line in lines {
        let found = shorthand_in(&pair.screen(line)?);
        faults.extend(found.iter().map(|fault| format!("{line}: {fault}")));
    }
    Some(faults)
}

/// Reads all four default screens.
fn shorthand_faults(pair: &Pair) -> Option<Vec<String>> {
    let values = if pair.path.ends_with("quorum") { "['50%','100%']" } else { "[1,1000]" };
    let sweep = format!("sweep now.toml --vary {}={values} --replicates 2", pair.path);
    shorthand_of(pair, &[RUN, COMPARE, "stress now.toml --replicates 10", &sweep])
}

/// Applies a law to generated pairs, of which it must be able to check half.
#[track_caller]
fn assert_law(
    law: fn(&Pair) -> Option<Vec<String>>,
    scenario: fn(u64) -> String,
    numbers: Range<u64>,
) {
    let mut faults = Vec::new();
    let mut unchecked = Vec::new();
    for number in numbers.clone() {
        match Pair::generate(scenario, number).and_then(|pair| law(&pair)) {
            Some(own) => faults.extend(own.iter().map(|it| format!("scenario {number}: {it}"))),
            None => unchecked.push(number),
        }
    }

    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(2 * unchecked.len() <= numbers.count(), "not checked: {unchecked:?}");
}

#[test]
fn every_report_on_a_board_names_those_whom_stress_names_first() {
    assert_law(taker_faults, boards::scenario, 0..2);
}

#[test]
#[ignore = "gate"]
fn every_report_on_further_boards_names_those_whom_stress_names_first() {
    assert_law(taker_faults, boards::scenario, 2..7);
}

#[test]
fn no_first_screen_on_a_board_has_shorthand() {
    assert_law(shorthand_faults, boards::scenario, 0..2);
}

#[test]
#[ignore = "gate"]
fn no_first_screen_on_further_boards_has_shorthand() {
    assert_law(shorthand_faults, boards::scenario, 2..7);
}

/// A stress test of one such scenario can take a minute.
#[test]
#[ignore = "gate"]
fn neither_run_nor_compare_has_shorthand_on_any_organisation() {
    assert_law(|pair| shorthand_of(pair, &[RUN, COMPARE]), random::static_scenario, 0..8);
}

#[test]
fn the_reader_of_screens_finds_each_kind_of_shorthand() {
    let broken = format!("Expense: {}\n Owners: majority", "w".repeat(90));
    for screen in
        ["2 → 3", "●○○", "5 *", "±3", "the board; also all", " – if split", "A: b: c", &broken]
    {
        assert_eq!(shorthand_in(screen).len(), 1, "{screen}");
    }
    assert_eq!(shorthand_in("Now: ‘A’. Proposed: ‘B’.\nResults: out\nMore: --all"), [""; 0]);
}
