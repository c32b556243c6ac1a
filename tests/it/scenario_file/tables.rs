//! Tables as programs export them and people save them: all three kinds give what the clean file
//! gives, or name the cause.

use crate::support::{Place, code, stderr, stdout};
use serde_json::Value;
use std::fs;
use std::process::Output;

const SCENARIO: &str = r#"schema = 1
question = "What does the table say?"
horizon = "30 days"
[people.holders]
archetype = "community_member"
seats = ["assembly"]
table = "table.csv"
[bodies.assembly]
kind = "community"
[proposals.ideas]
body = "assembly"
kind = "grants"
arrivals = "1 per week"
size = 1
[[decisions.grants.route]]
vote = { body = "assembly", period = "7 days", weight = "tokens" }
"#;

const EXPERIMENT: &str = "schema = 1\nquestion = \"?\"\nscenario = \"scenario.toml\"\nreplicates = 1\nmetrics = [\"money_pledged\"]\n";

const WEIGHTS: [&str; 3] = ["50000", "30000.125", "25000"];

fn place_with(files: &[(&str, &[u8])]) -> Place {
    let place = Place::new().with_plots("none");
    files.iter().for_each(|(name, bytes)| place.write(name, bytes));
    place
}

/// Reads a table of members through `power --table` and through a scenario.
fn read_members(name: &str, table: &[u8]) -> [Output; 2] {
    let place = place_with(&[
        (name, table),
        ("scenario.toml", SCENARIO.replace("table.csv", name).as_bytes()),
    ]);
    [
        place.folkmoot(&["power", "--table", name, "--quota", "> 50%", "--json"]),
        place.folkmoot(&["power", "scenario.toml", "--json"]),
    ]
}

#[track_caller]
fn seats(output: &Output, key: &str) -> Vec<String> {
    assert_eq!(code(output), 0, "{}{}", stdout(output), stderr(output));
    let json: Value = serde_json::from_str(&stdout(output)).expect("it is JSON");
    let seats = json["seats"]
        .as_array()
        .or(json["stages"][0]["power"]["seats"].as_array())
        .expect("a list of seats");
    seats.iter().map(|seat| seat[key].as_str().expect("a text").to_owned()).collect()
}

#[test]
fn exports_and_typed_amounts_give_the_weights_of_the_clean_table() {
    for (table, note) in [
        ("name,tokens\nAda,50000\nSoma,30000.125\nCy,25000\n", ""),
        (
            "HolderAddress,Balance,PendingBalanceUpdate\n0x1,\"50,000\",No\n0x2,\"30,000.125\",No\n0x3,\"25,000\",No\n",
            "`Balance` as",
        ),
        (
            "address,choice,voting_power,timestamp\n0x1,1,50000,17\n0x2,2,30000.125,18\n0x3,1,25000,19\n",
            "`voting_power` as",
        ),
        (",name,tokens\n0,Ada,5e4\n1,Bo,3.0000125e+04\n2,Cy,25000.0\n", ""),
        ("name;tokens\nAda;CHF 50000\nBo;CHF 30'000.125\nCy;CHF 25k\n", ""),
        ("name,tokens\nAda,\"€50,000\"\nBo,\"€30,000.125\"\nCy,€25000\n", ""),
        (
            "name,tokens\nAda,50000\nBo,30000.125\nNorth total,80000.125\nCy,25000\nGrand total,105000.125\n",
            "is ignored",
        ),
    ] {
        for output in read_members("table.csv", table.as_bytes()) {
            assert_eq!(seats(&output, "weight"), WEIGHTS, "{table}");
            assert!(stderr(&output).contains(note), "{table}: {}", stderr(&output));
        }
    }
}

#[test]
fn workbooks_and_other_encodings_are_read_as_they_are() {
    let utf16: Vec<u8> = "\u{FEFF}name\ttokens\r\nZoë\t50000\r\nSoma\t30000.125\r\nCy\t25000"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    for (name, table) in [
        ("table.xlsx", &include_bytes!("../../tables/members.xlsx")[..]),
        ("table.ods", include_bytes!("../../tables/members.ods")),
        ("stray.ods", include_bytes!("../../tables/stray.ods")),
        ("table.csv", b"name;tokens\r\nZo\xEB;50000\r\nSoma;30000,125\r\nCy;25000\r\n"),
        ("table.txt", &utf16),
    ] {
        for output in read_members(name, table) {
            assert_eq!(seats(&output, "weight"), WEIGHTS, "{name}");
            assert_eq!(seats(&output, "name"), ["Zoë", "Soma", "Cy"], "{name}");
        }
    }
}

#[test]
fn repeated_members_burn_addresses_and_footers_are_pointed_out() {
    let address = "ab".repeat(20);
    let burn = format!("0x{:0>40}", "dEaD");
    for (rows, exit_code, message) in [
        (format!("0x{address},5\n0x{},4", address.to_uppercase()), 2, "again, as in line 2"),
        ("Zo\u{EB},5\nZoe\u{308},4".to_owned(), 2, "again, as in line 2"),
        ("A,1\nB,7\nC,4\n\nYear,2024".to_owned(), 0, "after a blank row"),
        ("A,1\nB,7\nLast updated,2024".to_owned(), 0, "is a footnote"),
        (format!("{burn},5\n0x{address},4"), 0, "is a burn address"),
    ] {
        for output in read_members("table.csv", format!("name,tokens\n{rows}\n").as_bytes()) {
            assert_eq!(code(&output), exit_code, "{rows}");
            assert!(
                (stdout(&output) + &stderr(&output)).contains(message),
                "{rows}: {}",
                stderr(&output)
            );
        }
    }
}

#[test]
fn another_column_does_not_turn_thousands_into_a_fraction() {
    for output in read_members(
        "table.csv",
        "name,tokens,pledge\nAda,€50.000,0.5\nBo,€12.500,0.25\n".as_bytes(),
    ) {
        assert_eq!(seats(&output, "weight"), ["50000", "12500"]);
    }
    for rows in ["50.000,0.5\nBo,12.500,0.25", "€50.000,1\nBo,€1.5k,1", "50.000,1\nBo,1.25,1"] {
        for output in
            read_members("table.csv", format!("name,tokens,pledge\nAda,{rows}\n").as_bytes())
        {
            assert!(
                code(&output) == 2 && stdout(&output).contains("an unambiguous number"),
                "{rows}"
            );
        }
    }
}

#[test]
fn columns_can_be_chosen() {
    let scenario = SCENARIO.replace("table =", "columns = { tokens = \"Staked\" }\ntable =");
    let place = place_with(&[
        ("table.csv", b"Holder,Balance,Staked\nAda,9,1\nBo,8,2\n"),
        ("scenario.toml", scenario.as_bytes()),
    ]);
    for line in [
        "power scenario.toml --json",
        "power --table table.csv --columns tokens=Staked --quota 2 --json",
    ] {
        assert_eq!(
            seats(&place.folkmoot(&line.split(' ').collect::<Vec<_>>()), "weight"),
            ["1", "2"],
            "{line}"
        );
    }
}

#[test]
fn a_declined_column_is_not_counted_as_votes() {
    let place = place_with(&[
        ("both.csv", b"name,tokens,pledge\nAda,9,1\nBo,8,2\n"),
        ("pledges.csv", b"name,pledge\nAda,1\nBo,2\n"),
    ]);
    let power = |table, columns| {
        place.folkmoot(&["power", "--table", table, "--columns", columns, "--quota", "2", "--json"])
    };

    assert_eq!(seats(&power("both.csv", "tokens=none"), "weight"), ["1", "2"]);
    assert_eq!(code(&power("pledges.csv", "pledge=none")), 2);
}

/// Runs a sweep of two members; `rest` ends the experiment.
fn sweep(rest: &str, files: &[(&str, &[u8])]) -> (Output, String) {
    let scenario = SCENARIO.replace("table = \"table.csv\"", "count = 2\ntokens = 1");
    let experiment = [EXPERIMENT, rest].concat();
    let place = place_with(
        &[
            &[("scenario.toml", scenario.as_bytes()), ("experiment.toml", experiment.as_bytes())],
            files,
        ]
        .concat(),
    );
    let output = place.folkmoot(&["sweep", "experiment.toml", "--out", "out"]);
    (output, fs::read_to_string(place.path("out/runs.csv")).unwrap_or_default())
}

#[test]
fn a_table_of_points_gives_the_runs_of_the_clean_one() {
    let runs = |name: &str, table: &[u8]| {
        let (output, runs) =
            sweep(&format!("[levers]\ndesign = {{ table = \"{name}\" }}"), &[(name, table)]);
        assert_eq!(code(&output), 0, "{}", stderr(&output));
        runs
    };
    let clean = runs(
        "points.csv",
        b"people.holders.pledge,people.holders.alone\n1500,true\n2750.125,false\n",
    );
    assert_eq!(clean.lines().count(), 3);
    for (name, table) in [
        ("points.csv", &b",people.holders.pledge,people.holders.alone\n0,1500.0,True\n1,2750.125,False\n"[..]),
        ("points.csv", b"Plan;\r\n;\r\npeople.holders.pledge;people.holders.alone\r\n1.500;TRUE\r\n;\r\n2.750,125;FALSE\r\n"),
        ("points.xlsx", include_bytes!("../../tables/points.xlsx")),
        ("points.ods", include_bytes!("../../tables/points.ods")),
    ] {
        assert_eq!(runs(name, table), clean, "{name}: {:.80}", String::from_utf8_lossy(table));
    }
}

#[test]
fn thousands_are_never_misread_in_silence() {
    for (rest, message) in [
        ("[levers]\n'people.holders.pledge' = [1,500, 2,750]", "`1,500` is read as two values"),
        ("[levers]\n'people.holders.pledge' = [50.000, 60.000]", "`50.000` is read as 50"),
        ("[levers]\n'proposals.ideas.arrivals' = ['2 dozen per year']", "2 dozen per year"),
        ("[levers]\ndesign = { table = 'points.csv' }", "an unambiguous number"),
    ] {
        let (output, _) = sweep(rest, &[("points.csv", b"people.holders.pledge\n1.500\n50.000\n")]);
        assert!(stderr(&output).contains(message), "{rest}: {}", stderr(&output));
    }
    let place = Place::new();
    for (args, message) in [
        (&["power", "--weights", "A=1,500,B=2,750", "--quota", "50%"][..], "`A=1500`"),
        (&["power", "--weights", "1,000,2", "--quota", "50%"], "`1000`"),
        (&["stress", "small.toml", "--budget", "50.000"], "`50000`"),
    ] {
        let output = place.folkmoot(args);
        assert!(
            code(&output) == 2 && stderr(&output).contains(message),
            "{args:?}: {}",
            stderr(&output)
        );
    }
}
