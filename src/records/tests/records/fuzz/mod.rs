//! Whatever is imported or opened gives a record or a refusal with a hint: no panic, no hang, and
//! no record that does not open again.
//!
//! Input `n` is the same on every machine. `FOLKMOOT_FUZZ=100000` runs so many inputs,
//! `FOLKMOOT_FUZZ=400..500` those. The files of one that goes wrong are kept.

mod mutation;

use crate::workbook_files::{self, EXCEL_FILES, Value, cells, ods};
use folkmoot_engine::scenario::Problems;
use folkmoot_records::{Imported, Record, import_contents, recount};
use mutation::{Dice, mutate};
use std::io::{Cursor, Read};
use std::ops::Range;
use std::path::Path;
use std::sync::mpsc;
use std::time::Duration;

/// The number of inputs, unless `FOLKMOOT_FUZZ` gives another.
const INPUTS: u64 = 1_000;

/// The time after which an input counts as hanging.
const TIME_LIMIT: Duration = Duration::from_secs(120);

/// The name and the content of each file of an input.
type Files = Vec<(String, Vec<u8>)>;

/// How the changed files reach Folkmoot.
#[derive(Clone, Copy, PartialEq)]
enum Route {
    Import,
    /// As the parts of a workbook: a change to the archive itself seldom passes its checksums.
    Zip,
    /// As a stored record.
    Open,
}

#[derive(Clone)]
struct Input {
    route: Route,
    files: Files,
}

fn unzip(bytes: &[u8]) -> Option<Files> {
    let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).ok()?;
    let part = |index| {
        let mut part = archive.by_index(index).ok()?;
        let mut bytes = Vec::new();
        part.read_to_end(&mut bytes).ok()?;
        Some((String::from_utf8_lossy(part.name_raw()).into_owned(), bytes))
    };
    Some((0..).map_while(part).collect())
}

/// Returns the inputs before any change.
fn samples() -> Vec<Input> {
    let mut samples = Vec::new();
    for sample in include_str!("samples.txt").split("\n### ").skip(1) {
        let named = sample.split("\n=== ").skip(1).filter_map(|file| file.split_once('\n'));
        let files: Files =
            named.map(|(name, text)| (name.to_owned(), format!("{text}\n").into())).collect();
        let imported = import_contents(files.clone())
            .unwrap_or_else(|problems| panic!("{sample:.30}: {problems}"));
        let stored = imported.files().into_iter().filter(|(_, bytes)| !bytes.is_empty());
        samples.push(Input {
            route: Route::Open,
            files: stored.map(|(name, bytes)| (name.to_owned(), bytes)).collect(),
        });
        samples.extend(vec![Input { route: Route::Import, files }; 2]);
    }

    let mut votes = cells("proposal,voter,choice,weight,time\nRoof,Zoë,yes,1.125\nRoof,Bo,no,2");
    votes.push((2, 4, Value::Date("2026-03-01T09:00:00")));
    let sheets =
        [("Votes", votes), (".Old", cells("x")), ("Notes", vec![(3, 1, Value::Duration("PT36H"))])];
    let excel_files = EXCEL_FILES.map(|(name, bytes)| (name, bytes.to_vec()));
    for (name, bytes) in excel_files.into_iter().chain([("votes.ods", ods(&sheets))]) {
        if let Some(files) = unzip(&bytes) {
            samples.extend(vec![Input { route: Route::Zip, files }; 2]);
        }
        samples.push(Input { route: Route::Import, files: vec![(name.to_owned(), bytes)] });
    }

    samples
}

fn changed(samples: &[Input], number: u64) -> Input {
    let mut dice = Dice(number);
    let Input { route, mut files } = samples[dice.below(samples.len())].clone();
    for _ in 0..=dice.below(3) {
        let file = dice.below(files.len());
        mutate(&mut files[file].1, &mut dice);
    }
    match route {
        Route::Zip => Input {
            route: Route::Import,
            files: vec![("votes.xlsx".to_owned(), workbook_files::zip(&files))],
        },
        route => Input { route, files },
    }
}

fn write(folder: &Path, files: &Files) {
    std::fs::create_dir_all(folder).expect("a folder can be made");
    files.iter().for_each(|(name, bytes)| {
        std::fs::write(folder.join(name), bytes).expect("the file can be written")
    });
}

/// Checks that a record opens again with the same ballots, register and polls. Ballots of one time
/// may change their order.
fn assert_keeps_its_rows(imported: &Imported) {
    let (record, _) =
        Record::open(crate::store(imported).path()).unwrap_or_else(|problems| panic!("{problems}"));
    let opened = Imported { record, ..imported.clone() };
    for name in ["ballots.csv", "holders.csv", "manifest.toml"] {
        let [before, after] = [imported, &opened]
            .map(|it| std::collections::BTreeSet::from_iter(crate::rows(it, name)));
        assert_eq!(before, after, "{name}");
    }
}

/// Returns whether the input is taken, and panics if anything is wrong.
fn feed(input: Input) -> bool {
    let check_refusal = |Problems(problems): Problems| {
        assert!(
            problems.iter().any(|problem| problem.hint.is_some()),
            "no hint: {}",
            Problems(problems)
        );
    };
    let record = if input.route == Route::Open {
        let folder = tempfile::tempdir().expect("a folder can be made");
        write(folder.path(), &input.files);
        Record::open(folder.path()).map(|(record, _)| record)
    } else {
        import_contents(input.files).inspect(assert_keeps_its_rows).map(|imported| imported.record)
    };
    record.and_then(|record| recount(&record, None, true)).map_err(check_refusal).is_ok()
}

fn asked() -> Range<u64> {
    #[expect(
        clippy::disallowed_methods,
        reason = "it says how many inputs there are, and changes none"
    )]
    let Ok(asked) = std::env::var("FOLKMOOT_FUZZ") else { return 0..INPUTS };
    let number = |text: &str| {
        text.parse().expect("`FOLKMOOT_FUZZ` is a number, or a range such as `400..500`")
    };
    asked.split_once("..").map_or_else(|| 0..number(&asked), |(from, to)| number(from)..number(to))
}

#[test]
#[ignore = "gate"]
fn whatever_is_fed_in_gives_a_record_or_a_refusal_with_a_hint() {
    let samples = samples();
    let numbers = asked();
    let mut n_taken = 0;
    let mut wrong = Vec::new();

    for number in numbers.clone() {
        let input = changed(&samples, number);
        let (sender, receiver) = mpsc::channel();
        let work = move || sender.send(feed(input));
        std::thread::Builder::new()
            .name(format!("input {number}"))
            .spawn(work)
            .expect("a thread can be started");
        match receiver.recv_timeout(TIME_LIMIT) {
            Ok(is_taken) => n_taken += u64::from(is_taken),
            Err(_) => wrong.push(number),
        }
    }

    let kept = Path::new(env!("CARGO_TARGET_TMPDIR")).join("fuzz-records");
    wrong.iter().for_each(|number| {
        write(&kept.join(number.to_string()), &changed(&samples, *number).files)
    });
    assert!(
        wrong.is_empty(),
        "the inputs {wrong:?} panic or hang; their files are in {}",
        kept.display()
    );

    // Refusals alone would show nothing of what follows the readers.
    let n_inputs = numbers.end - numbers.start;
    assert!(
        n_inputs < INPUTS || n_taken * 5 > n_inputs,
        "only {n_taken} of {n_inputs} inputs are taken"
    );
}
