//! Input beyond the limits in the manual is rejected with a short message, and without being
//! loaded.

use crate::support::{Place, code, stderr};
use std::fs::{self, File};
use std::process::Output;

/// Runs a command; on Linux within 500 MB of address space.
fn limited(place: &Place, line: &str) -> Output {
    if !cfg!(target_os = "linux") {
        return place.folkmoot(&line.split(' ').collect::<Vec<_>>());
    }
    // Every thread reserves address space that it does not use.
    place.shell(&format!("ulimit -v 500000; MALLOC_ARENA_MAX=1 exec folkmoot {line}"))
}

#[track_caller]
fn assert_rejected(place: &Place, line: &str, message: &str) -> String {
    let done = limited(place, line);
    let text = stderr(&done);
    assert!(code(&done) == 2 && text.contains(message), "{line}: {}: {text:.1000}", code(&done));
    assert!(!place.path("output").exists(), "{line}: nothing is written");
    text
}

fn small(place: &Place) -> String {
    place.read("small.toml")
}

fn experiment(scenario: &str, rest: &str) -> String {
    format!("schema = 1\nquestion = \"What if?\"\nscenario = \"{scenario}\"\n{rest}\n")
}

fn repeated(n: usize, line: impl Fn(usize) -> String) -> String {
    (0..n).map(line).collect()
}

/// A folder with `members.toml` and `points.toml`, which both read `table.csv`.
fn with_table() -> Place {
    let place = Place::new();
    place.write(
        "members.toml",
        small(&place) + "[people.many]\narchetype = \"domain_expert\"\ntable = \"table.csv\"\n",
    );
    place.write(
        "points.toml",
        experiment("small.toml", "[levers]\ndesign = { table = \"table.csv\" }"),
    );
    place
}

#[test]
fn every_kind_of_file_has_a_size_limit() {
    let place = with_table();
    place.write("names_big.toml", experiment("big", ""));
    for (name, size) in [("big", 2_000_001), ("table.csv", 32_000_001)] {
        File::create(place.path(name))
            .and_then(|file| file.set_len(size))
            .expect("the file can be written");
    }
    let verbs = [
        "check",
        "run",
        "explain",
        "power",
        "sensitivity",
        "sweep",
        "validate --vectors",
        "stress small.toml --gate",
    ];
    for line in verbs
        .map(|verb| format!("{verb} big"))
        .iter()
        .map(String::as_str)
        .chain(["sweep names_big.toml"])
    {
        assert_rejected(&place, line, "expected a file of at most 2 MB, found 2000001 bytes");
    }
    for line in ["check members.toml", "sweep points.toml", "power --table table.csv --quota 1"] {
        assert_rejected(&place, line, "expected a file of at most 32 MB, found 32000001 bytes");
    }
    if cfg!(target_os = "linux") {
        assert_rejected(
            &place,
            "check /dev/zero",
            "expected a file of at most 2 MB, found a longer one",
        );
    }
}

#[test]
fn a_scenario_may_reach_the_limit_and_exceed_it_in_a_result_folder() {
    let place = Place::new();
    let padded = |size: usize| small(&place) + &"#".repeat(size - small(&place).len());
    place.write("full.toml", padded(2_000_000));
    place.printed(&["explain", "full.toml"]);
    place.write("scenario.toml", padded(2_000_001));
    place.write("manifest.json", "{}");
    assert_rejected(&place, "explain scenario.toml", "at most 2 MB");
    place.write("manifest.json", r#"{ "scenario_hash": "" }"#);
    place.printed(&["explain", "scenario.toml"]);
}

#[test]
fn tables_of_a_toml_file_are_limited() {
    let place = Place::new();
    place.write("tables.toml", format!("a = [{}]", "{},".repeat(100_001)));
    assert_rejected(&place, "check tables.toml", "at most 100000 tables");
}

#[test]
#[ignore = "gate"]
fn rows_columns_and_cells_of_a_table_are_limited() {
    let place = with_table();
    let wide = repeated(10_000, |n| format!(",c{n}"));
    for (table, line, message) in [
        (
            "tokens\n".to_owned() + &"1\n".repeat(500_001),
            "check members.toml",
            "at most 500000 rows",
        ),
        (
            "tokens".to_owned() + &",".repeat(16_384),
            "power --table table.csv --quota 1",
            "at most 16384 columns",
        ),
        (
            format!("tokens{wide}\n{}", "1\n".repeat(10_000)),
            "check members.toml",
            "at most 3000000 cells",
        ),
        ("seed\n".to_owned() + &"1\n".repeat(100_001), "sweep points.toml", "at most 100000 rows"),
        (format!("seed{wide}\n"), "sweep points.toml", "at most 1000 columns"),
        (
            "tokens\n".to_owned() + &"1".repeat(200_001),
            "check members.toml",
            "at most 200000 bytes",
        ),
        ("seed\n".to_owned() + &"1".repeat(200_001), "sweep points.toml", "at most 200000 bytes"),
    ] {
        place.write("table.csv", table);
        assert_rejected(&place, line, message);
    }
}

fn write_sparse(place: &Place, name: &str, start: &str, size: u64) {
    place.write(name, start);
    File::options()
        .write(true)
        .open(place.path(name))
        .and_then(|file| file.set_len(size))
        .expect("the file can be written");
}

#[test]
fn a_workbook_is_limited_in_every_command() {
    let place = with_table();
    let lines = [
        "check members.toml",
        "sweep points.toml",
        "power --table table.csv --quota 1",
        "import table.csv --out output",
    ];
    place.write("table.csv", include_bytes!("../../tables/repeated.ods"));
    for line in lines {
        assert_rejected(&place, line, "expected a workbook of at most 5000000 cells");
    }
    write_sparse(&place, "table.csv", "PK\x03\x04", 900_000_000);
    for line in lines {
        assert_rejected(&place, line, "at most 32 MB, found 900000000 bytes");
    }
}

#[test]
#[ignore = "gate"]
fn exports_and_records_are_limited_in_every_command() {
    let place = Place::new();
    fs::create_dir(place.path("record")).expect("a folder can be made");
    place.write("record/proposals.csv", "proposal,outcome\nRoof,passed\n");
    let assert_all_reject = |message: &str| {
        for line in [
            "import record/ballots.csv --out output",
            "recount record",
            "fit record --out ours.toml",
            "backtest record",
        ] {
            assert_rejected(&place, line, message);
        }
    };
    let header = "proposal,voter,choice,weight";
    for (table, message) in [
        (format!("{header}{}\n", ",x".repeat(16_381)), "at most 16384 columns"),
        (format!("{header}\nRoof,Ash,yes,1000000000000000001\n"), "at most 10^18 votes"),
        (repeated(100_001, |n| format!("{{\"k{n}\": 1}}")), "at most 100000 different keys"),
    ] {
        place.write("record/ballots.csv", table);
        assert_all_reject(message);
    }
    write_sparse(&place, "record/ballots.csv", header, 1_000_000_001);
    assert_all_reject("at most 1000 MB");
    place.write(
        "answers.csv",
        format!("proposal,voter,choice\n{}", repeated(1001, |n| format!("Name,v{n},w{n}\n"))),
    );
    place.write("polls.toml", "ballots.polls = true");
    assert_rejected(
        &place,
        "import answers.csv --map polls.toml --out output",
        "at most 1000 options",
    );
    let name = "x".repeat(200_001);
    for table in [
        format!("{header}\nRoof,{name},yes,1\n"),
        format!(r#"[{{"proposal": 1, "voter": "{name}", "choice": "yes"}}]"#),
    ] {
        place.write("export", table);
        assert_rejected(&place, "import export --out output", "at most 200000 bytes");
    }
}

#[test]
#[ignore = "slow"]
fn only_the_first_fifty_errors_are_listed() {
    let place = with_table();
    let base = small(&place);
    let keys = |n| repeated(n, |n| format!("unknown_key_{n} = \"x\"\n"));
    place.write("table.csv", format!("name{}\n", ",token".repeat(10_000)));
    place.write("names.toml", base.replace("[names]", &format!("[names]\n{}", keys(10_000))));
    place.write("top.toml", keys(1000) + &base);
    place.write(
        "group.toml",
        base.replace("[people.core]", &format!("[people.core]\n{}", keys(1000))),
    );
    place.write(
        "seats.toml",
        base.replace(
            "seats     = [",
            &format!("seats = [{}", repeated(1000, |n| format!("'s{n}',"))),
        ),
    );
    place.write("axes.toml", experiment("small.toml", &format!("[levers]\n{}", keys(10_000))));
    for line in [
        "check names.toml",
        "check top.toml",
        "check group.toml",
        "check seats.toml",
        "check members.toml",
        "sweep axes.toml",
    ] {
        let text = assert_rejected(&place, line, "too many errors");
        let errors: Vec<&str> = text.lines().filter(|line| line.starts_with("error: ")).collect();
        assert_eq!(
            errors[50..],
            ["error: too many errors: only the first ones are listed"],
            "{line}"
        );
    }
    place.write("fifty.toml", base.replace("[names]", &format!("[names]\n{}", keys(50))));
    assert!(!assert_rejected(&place, "check fifty.toml", "unknown_key_49").contains("too many"));
}

#[test]
fn only_the_first_fifty_warnings_are_listed() {
    let place = Place::new();
    let members = repeated(5000, |n| format!("{{ name = \"m{n}\", pledge = 1.500 }},\n"));
    place.write(
        "a.toml",
        small(&place)
            + &format!("[people.many]\narchetype = \"domain_expert\"\nmembers = [{members}]\n"),
    );
    let done = limited(&place, "explain a.toml");
    assert_eq!(
        (code(&done), stderr(&done).matches("warning: ").count()),
        (0, 51),
        "{:.1000}",
        stderr(&done)
    );
}

#[test]
fn long_lists_are_rejected_before_their_entries_are_compared() {
    let place = Place::new();
    place.write(
        "a.toml",
        small(&place).replacen("seats     = [", &format!("seats = [{}", "'s',".repeat(2000)), 1),
    );
    assert_rejected(&place, "check a.toml", "expected at most 2000 entries, found 2001");
    place.write("keys.toml", small(&place) + &repeated(2001, |n| format!("[t{n}]\n")));
    assert_rejected(&place, "check keys.toml", "expected at most 2000 keys");
    place.write(
        "b.toml",
        experiment(
            "small.toml",
            &format!("[levers]\n{}", repeated(1001, |n| format!("a{n} = [1]\n"))),
        ),
    );
    assert_rejected(&place, "sweep b.toml", "expected at most 1000 axes");
}
