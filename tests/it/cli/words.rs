//! Words between people and the program: what a newcomer is told of a first wrong guess, and what a
//! text cannot do to whatever shows it.

use crate::support::{Place, code, stderr, stdout};
use folkmoot_engine::scenario::Scenario;
use std::fs;

const SMALL: &str = r#"schema   = 1
question = "Does it work?"
horizon  = "60 days"

[people.partners]
archetype = "institutional_funder"
count     = 3
seats     = ["board"]
pledge    = 10_000

[bodies.board]
kind  = "stakeholder_group"
meets = { every = "30 days", quorum = "50%" }

[cells.makers]
members = 5
work    = { arrivals = "2 per month", size = 1_000 }

[[decisions.operational.route]]
optimistic = { body = "board", window = "72 hours", objections = { seats = 2 } }

[[decisions.operational.route]]
vote = { body = "board", period = "7 days", majority = "half" }
"#;

/// The small scenario with one text replaced.
fn small(right: &str, wrong: &str) -> String {
    assert!(SMALL.contains(right), "`{right}` stands in the small scenario");
    SMALL.replacen(right, wrong, 1)
}

/// What stands in the place of what, the error that must come of it, and the way out that it must
/// name.
const GUESSES: &[(&str, &str, &str, &str)] = &[
    // What a key takes.
    (r#""half""#, r#""2/3""#, "unknown word `2/3`", r#"majority = { at_least = "2/3" }"#),
    (r#""2 per month""#, r#""monthly""#, "expected a rate, found `monthly`", "1 per month"),
    (r#"["board"]"#, r#""board""#, "expected an array, found `board`", r#"seats = ["board"]"#),
    (
        r#"quorum = "50%""#,
        "quorum = 50",
        "expected a share between 0 and 1, found 50",
        "`quorum = { members = 50 }`",
    ),
    (r#""72 hours""#, "3", "expected a length of time, found 3", "\"3 days\""),
    (
        r#""72 hours""#,
        r#""three days""#,
        "expected a length of time, found `three days`",
        r#"window = "3 days""#,
    ),
    ("= 3\n", "= \"ten\"\n", "expected a whole number from 0, found `ten`", "count = 10"),
    (r#""72 hours""#, r#""some days""#, "expected a length of time", "write a number and a unit"),
    (r#""institutional_funder""#, r#""funder""#, "unknown word `funder`", "`institutional_funder`"),
    (
        r#"{ every = "30 days", quorum = "50%" }"#,
        r#""monthly""#,
        "expected a table, found `monthly`",
        r#"meets = { every = "1 month" }"#,
    ),
    (
        r#"{ seats = 2 }"#,
        "2",
        "expected a word or a table, found neither",
        "objections = { seats = 2 }",
    ),
    // Names.
    ("question", "questoin", "unknown key `questoin`", "did you mean `question`?"),
    ("size = 1_000", "sise = 1_000", "unknown key `sise`", "did you mean `size`?"),
    ("pledge ", "pledges ", "unknown key `pledges`", "did you mean `pledge`?"),
    ("count ", "Count ", "unknown key `Count`", "did you mean `count`?"),
    ("[bodies.board]", "[body.board]", "unknown key `body`", "did you mean `bodies`?"),
    ("vote = {", "voting = {", "unknown key `voting`", "did you mean `vote`?"),
    (
        r#"vote = { body = "board""#,
        r#"vote = { body = "bord""#,
        "there is no body `bord`",
        "did you mean `board`?",
    ),
    // What is no TOML.
    (
        r#""Does it work?""#,
        r#""Does it work?"#,
        "expected `\"` at the end of a string",
        "write \"Does it work?\"",
    ),
    (
        r#""Does it work?""#,
        "“Does it work?”",
        "expected a straight quote, found `“`",
        "type `\"` there",
    ),
    ("count     = 3", "count 3", "expected `key = value`, found `count 3`", "write `count = 3`"),
    (
        "count     = 3",
        "count: 3",
        "expected `=` between a key and its value, found `:`",
        "write `count = ...`",
    ),
    (
        "count     = 3",
        "count     = 3\ncount = 4",
        "`count` appears twice",
        "remove or rename one of the two",
    ),
    ("10_000", "18446744073709551615", "expected a number up to 10^15", "larger units"),
    ("10_000", "1000000000000000000000", "expected a number up to 10^15", "larger units"),
    (
        "count     = 3",
        "count = 5000000000",
        "expected a whole number up to 4 294 967 295",
        "smaller",
    ),
    ("10_000", "10,000", "expected a number without a comma, found `10,000`", "write `10000`"),
    (
        "10_000",
        "10.000.000",
        "expected a number in plain digits, found `10.000.000`",
        "write `10000000`",
    ),
    ("10_000", r#""70 %""#, "expected a number, or a distribution", "in currency units"),
    ("10_000", r#""10.000.000""#, "expected a number, or a distribution", "write `10000000`"),
    (
        "10_000",
        r#""10.000""#,
        "expected a number, or a distribution",
        "write `10000`, or `10` if the last three digits are a fraction",
    ),
    (
        "count     = 3",
        "tokens = \"1.500\"\ncount = 3",
        "expected a number",
        "write `1500`, or `1.5`",
    ),
    (
        r#"majority = "half""#,
        r#"majority = "simple""#,
        "unknown word `simple`",
        r#"write `majority = "half"`"#,
    ),
    (
        r#"majority = "half""#,
        r#"majority = "qualified""#,
        "unknown word `qualified`",
        "write `half`, or for example `majority = ",
    ),
    (
        r#"majority = "half""#,
        "majority = { at_least = 66.7 }",
        "expected a share between 0 and 1, found 66.7",
        r#"`"2/3"`"#,
    ),
    ("pledge ", "\"pledge, EUR\" ", "unknown key `pledge, EUR`", "did you mean `pledge`?"),
    (
        "count     = 3",
        r#"table = "C:\Users\me.csv""#,
        "expected an escape code such as `\\n` after `\\`",
        "write a path with `/`",
    ),
    ("size = 1_000", "size = 0,5", "expected a number without a comma, found `0,5`", "write `0.5`"),
    (
        r#""72 hours""#,
        "72 hours",
        "expected a text in quotes, found `72 hours`",
        r#"write `"72 hours"`"#,
    ),
    (r#""50%""#, "50%", "expected a text in quotes, found `50%`", r#"write `"50%"`"#),
    (r#"["board"]"#, r#"["board""#, "expected `]` for this `[`", "where it ends"),
    (
        "[people.partners]",
        "[people.partners",
        "expected `]` after the name of a table",
        "write `[people.partners]`",
    ),
    (
        "[people.partners]",
        "[people.our partners]",
        "expected a name, found `our partners`",
        "`our_partners`",
    ),
    ("= 3\n", "=\n", "expected a value, found none", "write a value after the `=`"),
];

#[test]
fn a_first_wrong_guess_gets_its_place_and_a_way_out() {
    for (right, wrong, error, hint) in GUESSES {
        let text = small(right, wrong);
        let said = Scenario::parse("small.toml", &text).map(|_| ()).expect_err(wrong).render(false);
        let first = said.split("\n\n").next().unwrap_or_default();
        assert!(first.starts_with(&format!("error: {error}")), "{wrong}\n{said}");
        let way_out =
            first.split("\nhint: ").nth(1).unwrap_or_else(|| panic!("no way out: {said}"));
        assert!(way_out.contains(hint), "{wrong}\n{said}");
        assert!(first.contains("--> small.toml:"), "{wrong}\n{said}");
    }
}

#[test]
fn what_can_only_mean_one_thing_is_taken() {
    for (right, other) in [
        (r#""72 hours""#, r#""3d""#),
        (r#""72 hours""#, r#""72h""#),
        (r#""72 hours""#, r#""3 Days""#),
        ("count     = 3", "\tcount\t=\t3"),
        ("schema ", "\u{feff}schema "),
    ] {
        let read = Scenario::parse("small", &small(right, other))
            .unwrap_or_else(|problems| panic!("{problems}"));
        let expected =
            Scenario::parse("small", SMALL).unwrap_or_else(|problems| panic!("{problems}"));
        assert_eq!(read.resolved, expected.resolved, "{other}");
    }
}

/// What can be run and does not do what it says: what stands in the place of what, the warning, and
/// its way out.
const DOUBTS: &[(&str, &str, &str, &str)] = &[
    ("10_000", "10.000", "`10.000` is read as 10", "write `10000`, or `10` if"),
    ("size = 1_000", "size = 1.500", "`1.500` is read as 1.5", "write `1500`, or `1.5` if"),
    (
        r#""half""#,
        r#"{ above = "100%" }"#,
        "this majority asks for more than everybody in favour",
        r#"{ at_least = "100%" }"#,
    ),
    (
        r#""half""#,
        r#"{ above_of_all = 1 }"#,
        "this majority asks for more than everybody in favour",
        "at_least",
    ),
    (
        r#""half""#,
        r#""half", quorum = { square_root = 2 }"#,
        "this quorum asks for more votes than all have together",
        "ask for less",
    ),
    (
        "{ seats = 2 }",
        "{ seats = 4 }",
        "4 objections can never block: the body has 3 seats",
        "at most 3",
    ),
    (
        "{ seats = 2 }",
        "{ votes = 4 }",
        "these objections take more votes than all have together",
        "ask for less",
    ),
    (
        "{ seats = 2 }",
        r#"{ weight_above = "100%" }"#,
        "this takes more than everybody's objection",
        r#"{ weight = "100%" }"#,
    ),
    (
        r#", quorum = "50%" }"#,
        " }\ndrawn = { seats = 5 }",
        "5 seats are drawn from 3 members",
        "draw at most 3",
    ),
];

#[test]
fn what_can_never_work_or_may_be_meant_otherwise_is_warned_of() {
    let warnings = |text: &str| {
        let (_, warnings) = Scenario::parse_with("small.toml", text, &[])
            .unwrap_or_else(|problems| panic!("{text}{problems}"));
        warnings.iter().map(|warning| warning.render(false)).collect::<String>()
    };
    assert_eq!(warnings(SMALL), "");
    for (right, wrong, warning, hint) in DOUBTS {
        let said = warnings(&small(right, wrong));
        assert!(
            said.contains(&format!("warning: {warning}")) && said.contains(hint),
            "{wrong}\n{said}"
        );
    }
    for sound in [
        r#"{ at_least = "100%" }"#,
        r#"{ above = "99%" }"#,
        r#""half", quorum = { square_root = 1.5 }"#,
    ] {
        assert_eq!(warnings(&small(r#""half""#, sound)), "", "{sound}");
    }
}

/// What an edit says, and what must be said of it; nothing where it is simply taken.
#[test]
fn an_edit_that_changes_nothing_or_may_be_meant_otherwise_is_warned_of() {
    let own = "members = [{ name = \"Ada\", pledge = 5 }, { name = \"Bo\", pledge = 7 }]";
    let some = own.replace(", pledge = 7", "");
    for (members, path, value, said) in [
        (own, "people.partners.pledge", "999", "this key has no effect: every member has `pledge`"),
        (&some, "people.partners.pledge", "999", ""),
        (own, "people.partners.attention", "3", ""),
        (own, "cells.makers.work.size", "1.000", "`1.000` is read as 1"),
        (own, "decisions.operational.route.vote.vote.majority.at_least", "2/3", ""),
    ] {
        let text =
            small("count     = 3", members).replace("\"half\"", "{ at_least_of_cast = \"3/4\" }");
        let edit = [(path.to_owned(), value.to_owned())];
        let (scenario, warnings) = Scenario::parse_with("small.toml", &text, &edit)
            .unwrap_or_else(|problems| panic!("{problems}"));
        let warnings: String = warnings.iter().map(|warning| warning.render(false)).collect();
        assert!(
            warnings.contains(said) && warnings.is_empty() == said.is_empty(),
            "{path}={value}\n{warnings}"
        );
        assert!(said.is_empty() || warnings.contains("--> command line"), "{warnings}");
        assert_eq!(scenario.resolved.contains("2/3"), value == "2/3", "{}", scenario.resolved);
    }
    let edit =
        [("decisions.operational.route.vote.vote.majority.at_least".to_owned(), "2/3".to_owned())];
    let instead =
        Scenario::parse_with("small.toml", SMALL, &edit).map(|(scenario, _)| scenario.resolved);
    assert!(instead.is_ok_and(|resolved| resolved.contains("2/3")), "in place of `half`");
    let edit = [("cells.makers.work.size".to_owned(), "1,000".to_owned())];
    let said = Scenario::parse_with("small.toml", SMALL, &edit)
        .map(|_| ())
        .expect_err("a comma")
        .render(false);
    assert!(said.contains("write `1000`"), "{said}");
}

/// What is no scenario at all.
#[test]
fn another_file_is_told_from_a_wrong_one() {
    let place = Place::new();
    for (name, bytes, error) in [
        ("empty.toml", &b""[..], "expected keys and their values, found none"),
        ("a.json", br#"{"schema": 1}"#, "expected TOML, found what looks like JSON"),
        (
            "a.yaml",
            b"schema: 1\npeople:\n  - name: Ada\n",
            "expected `=` between a key and its value, found `:`",
        ),
        ("a.png", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "expected UTF-8 text, found other bytes"),
        ("letter.toml", b"Dear board, please find our bylaws.\n", "expected `key = value`, found"),
    ] {
        place.write(name, bytes);
        let checked = place.folkmoot(&["check", name]);
        let said = stderr(&checked);
        assert!(
            said.starts_with(&format!("error: {error}")) && said.contains("\nhint: "),
            "{name}: {said}"
        );
        assert_eq!(code(&checked), 2, "{name}");
    }
}

#[test]
fn a_wrong_line_of_the_shell_leads_to_the_right_one() {
    let place = Place::new();
    for (args, said) in [
        (&["simulate", "small.toml"][..], "`folkmoot run` does that"),
        (&["optimize"], "`folkmoot sensitivity SCENARIO --rules` does that"),
        (&["suggest"], "`folkmoot sensitivity SCENARIO --rules` does that"),
        (&["attack"], "`folkmoot stress` does that"),
        (&["blocs"], "`folkmoot stress SCENARIO --goal tactics` does that"),
        (&["small.toml"], "`folkmoot run small.toml` runs a scenario"),
        (&["chek", "small.toml"], "did you mean `check`?"),
        (&["chek", "small.toml"], "error: unknown command `chek`\n"),
        (&["check", "small.toml", "--threads", "2"], "error: unknown option `--threads`\n"),
        (&["run", "small.toml", "--seeds", "3"], "did you mean `--seed`?"),
        (&["run", "small.toml", "--runs", "3"], "did you mean `--replicates`?"),
        (&["run", "small.toml", "--thread", "2"], "did you mean `--threads`?"),
        (
            &["run", "small.toml", "--set", "people.core.count"],
            "expected PATH=VALUE, such as `people.core.count=5`, found",
        ),
        (&["run", "small.toml", "--set", "horizon=2", "years"], "contains spaces in quotes"),
        (&["run", "small.toml", "20"], "expected no more arguments, found `20`"),
        (&["run", "small.toml", "--replicates", "ten"], "expected a whole number, found `ten`"),
        (&["run", "small.toml", "--resume", "--force"], "remove one of the two"),
        (&["run"], "write `folkmoot run"),
        (&["check", "small.toml", "--set", "people.core.archetype=funder"], "hint: "),
    ] {
        let output = place.folkmoot(args);
        let text = stderr(&output);
        assert!(
            text.contains(said) && text.starts_with("error: ") && text.contains("--> "),
            "{args:?}: {text}"
        );
        assert_eq!((code(&output), stdout(&output)), (2, String::new()), "{args:?}");
    }
}

/// Escape codes, bells, turned text and a character that XML refuses.
const HARMFUL: &str = "\u{1b}[31mred\u{1b}]0;title\u{7}\u{9b}2J\u{202e}\u{1}";

fn harmless(text: &str) -> bool {
    !text.contains(|letter: char| letter.is_control() && letter != '\n' || letter == '\u{202e}')
}

#[test]
fn text_from_people_commands_no_terminal_and_breaks_no_picture() {
    let place = Place::new();
    let quoted = serde_json::Value::from(HARMFUL).to_string();
    let members = format!(
        "members   = [{{ name = {quoted} }}, {{ name = \"Zoë\\nBo\" }}, {{ name = \"{}\" }}]",
        "山".repeat(5_000)
    );
    let text = small("count     = 3", &members).replace("\"Does it work?\"", &quoted);
    place.write("harm.toml", text);
    for args in [
        &["check", "harm.toml"][..],
        &["check", "harm.toml", "--resolved"],
        &["trace", "harm.toml"],
        &["trace", "harm.toml", "--json"],
        &["trace", "harm.toml", "--member", HARMFUL],
        &["power", "harm.toml"],
        &["run", "harm.toml", "--replicates", "2", "--out", "harm"],
        &["run", "harm.toml", "--replicates", "2", "--out", "harm", "--resume", "--json"],
    ] {
        let output = place.folkmoot(args);
        let said = stdout(&output) + &stderr(&output);
        assert_eq!(code(&output), 0, "{args:?}: {said}");
        assert!(harmless(&said), "{args:?}: {said:?}");
    }
    let told = stdout(&place.folkmoot(&["power", "harm.toml"]));
    assert!(told.contains("\\u001b[31mred"), "shown as text: {told}");
    assert!(told.lines().all(|line| line.len() < 1_000), "a long name is shortened");
    for args in [
        &["check", "\u{1b}[31m.toml"][..],
        &["\u{1b}[31m"],
        &["run", "harm.toml", "--\u{1b}[31m"],
        &["check", "harm.toml", "--set", "people.\u{1b}[31m=1"],
        &["check", "harm.toml", "--set", "horizon=\u{9b}2J \u{202e}"],
        &["trace", "harm.toml", "--member", "\u{1b}[31m"],
        &["power", "--weights", "\u{1b}[31m=x", "--quota", "8"],
    ] {
        let output = place.folkmoot(args);
        assert_eq!(code(&output), 2, "{args:?}: {}", stderr(&output));
        assert!(harmless(&stderr(&output)), "{args:?}: {:?}", stderr(&output));
    }
}

#[test]
fn a_spreadsheet_runs_no_cell_and_ours_reads_it_as_it_was() {
    let place = Place::new();
    place.write("small.toml", SMALL);
    let formula = "=HYPERLINK(\"http://x\",\"y\")";
    let levers = format!("question = ['{formula}', \"@SUM(A1)\", \"-1+1\", \"two\\nlines\"]");
    let sweep = format!(
        "schema = 1\nquestion = \"q\"\nscenario = \"small.toml\"\nreplicates = 2\n\n[levers]\n{levers}\n"
    );
    place.write("formula.toml", sweep);
    place.printed(&["sweep", "formula.toml", "--out", "out"]);
    for name in ["points.csv", "runs.csv", "summary.csv", "columns.csv"] {
        let mut table =
            csv::Reader::from_path(place.path("out").join(name)).expect("there is a table");
        let cells: Vec<String> = table
            .records()
            .flat_map(|row| row.expect("a row").iter().map(str::to_owned).collect::<Vec<_>>())
            .collect();
        let runs = |cell: &&String| {
            cell.len() > 1
                && cell.starts_with(['=', '@', '+', '-', '\t', '\r'])
                && cell.parse::<f64>().is_err()
        };
        assert_eq!(cells.iter().find(runs), None, "{name}");
    }
    let told = stdout(&place.folkmoot(&["summarize", "out"]));
    assert!(told.contains(formula) && !told.contains("'="), "{told}");
    let again = "schema = 1\nquestion = \"q\"\nscenario = \"small.toml\"\nreplicates = 2\n\n[levers]\ndesign = { table = \"out/questions.csv\" }\n";
    let points = place.read("out/points.csv");
    let cells = points
        .lines()
        .map(|line| line.split_once(',').map_or(line, |(_, rest)| rest))
        .collect::<Vec<_>>()
        .join("\n");
    place.write("out/questions.csv", cells);
    place.write("again.toml", again);
    place.printed(&["sweep", "again.toml", "--out", "again"]);
    assert_eq!(
        fs::read_to_string(place.path("again/points.csv")).ok(),
        Some(points),
        "the same settings are the same points"
    );
    for condition in ["> é", "é", "participation > é", ""] {
        let output = place.folkmoot(&["discover", "out", "--where", condition]);
        assert_eq!(code(&output), 2, "{condition}: {}", stderr(&output));
        assert!(
            stderr(&output).starts_with("error: ") && stderr(&output).contains("\nhint: "),
            "{}",
            stderr(&output)
        );
    }
}

#[test]
fn weights_that_cannot_be_added_up_fail_their_vector_with_its_place() {
    let place = Place::new();
    let vector = |id: &str, weights: &str| {
        format!(
            r#"{{"id": "{id}", "kind": "quorum.poisson_binomial", "inputs": {{"weights": {weights}, "turnout": [0.5, 1.0], "quorum": 4}},
                "expected": {{"p_quorum": 1.0}}, "tolerance": {{"type": "abs", "value": 1e-9}}}}"#
        )
    };
    let rows = [
        vector("one", "[7, 18446744073709551615]"),
        vector("sum", "[1152921504606846976, 1]"),
        vector("good", "[7, 4]"),
    ];
    let file = format!(r#"{{"schema": "folkmoot-vectors/1", "vectors": [{}]}}"#, rows.join(","));
    place.write("vectors.json", file);
    let output = place.folkmoot(&["validate", "--vectors", "vectors.json"]);
    let said = stderr(&output);
    assert_eq!(code(&output), 2, "{said}");
    assert!(
        said.contains("vectors[0] (one).inputs.weights[1]")
            && said.contains("vectors[1] (sum).inputs.weights"),
        "{said}"
    );
    assert!(
        !said.contains("panicked") && stdout(&output).contains("1 passed, 2 failed"),
        "{said}{}",
        stdout(&output)
    );
}
