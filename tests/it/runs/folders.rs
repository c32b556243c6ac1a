//! Result folders that somebody edited, linked, spoilt or may not write into: nothing is lost,
//! nothing of anybody else is touched, and no number is wrong in silence.

use crate::support::{Place, WINDOW, assert_same, code, refused, stderr, stdout, succeeded};
use expect_test::expect;
use folkmoot_base::random::Key;
use std::fs;
#[cfg(unix)]
use std::process::Output;

/// A comparison of two runs each, into `compared`.
const COMPARE: [&str; 8] = [
    "compare",
    "small.toml",
    "--with",
    "a:people.core.count=3",
    "--replicates",
    "2",
    "--out",
    "compared",
];

/// A small sweep in `swept`.
fn swept() -> Place {
    let place = Place::new();
    let small = place.read("small.toml");
    place.write("small.toml", small.replace("\"90 days\"", "\"30 days\""));
    let text = format!(
        "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nreplicates = 6\nreport_every = \"10 days\"\n\
         [levers]\n\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n"
    );
    place.write("what.toml", text);
    place.printed(&["sweep", "what.toml", "--out", "swept"]);
    place
}

/// Runs of one scenario in `run`.
fn run() -> Place {
    let place = Place::new();
    place.printed(&["run", "small.toml", "--replicates", "3", "--out", "run"]);
    place
}

/// The program on a disk that takes no byte.
#[cfg(unix)]
fn on_a_full_disk(place: &Place, args: &[&str]) -> Output {
    let line = "trap '' XFSZ; ulimit -f 0; exec folkmoot \"$@\" 2>/dev/null";
    let mut command = crate::support::script(line, &place.path(""));
    command.arg("sh").args(args).output().expect("there is a shell")
}

#[cfg(unix)]
#[test]
fn old_results_stay_until_a_full_disk_takes_the_new_inputs() {
    let place = swept();
    let before = place.results("swept");
    assert_eq!(
        code(&on_a_full_disk(
            &place,
            &["sweep", "swept/experiment.toml", "--out", "swept", "--force"]
        )),
        1
    );
    assert_same(&place.results("swept"), &before);
    let place = run();
    let before = place.results("run");
    assert_eq!(
        code(&on_a_full_disk(&place, &["run", "run/scenario.toml", "--out", "run", "--force"])),
        1
    );
    assert_same(&place.results("run"), &before);
}

#[test]
fn what_is_run_again_may_lie_in_the_folder_that_is_replaced() {
    let place = swept();
    let before = place.results("swept");
    place.printed(&["sweep", "swept/experiment.toml", "--out", "swept", "--force"]);
    // Pictures say the name of the file.
    let tables = |mut files: std::collections::BTreeMap<String, Vec<u8>>| {
        files.retain(|name, _| !name.starts_with("plots"));
        files
    };
    assert_same(&tables(place.results("swept")), &tables(before));
    // A table of members beside the scenario, and a note in it that only a person could have
    // written.
    let place = run();
    place.write("run/core.csv", "name,attention\nAda,0.5\nBo,0.2\nCy,0.9\n");
    let scenario = place.read("run/scenario.toml");
    let (before, core) = scenario.split_once("[people.core]\n").expect("there is a core team");
    let (traits, rest) = core.split_once("count = ").expect("it has a number of members");
    let (_, rest) = rest.split_once('\n').expect("more follows");
    let changed =
        format!("{before}# two of us\n[people.core]\n{traits}table = \"core.csv\"\n{rest}");
    place.write("run/scenario.toml", &changed);
    let done = place.folkmoot(&[
        "run",
        "run/scenario.toml",
        "--replicates",
        "3",
        "--out",
        "run",
        "--force",
    ]);
    succeeded(&done);
    assert!(stderr(&done).contains("kept: run/scenario.kept.toml"), "{}", stderr(&done));
    assert_eq!(place.read("run/scenario.kept.toml"), changed);
    assert_eq!(place.read("run/core.csv").lines().count(), 4);
    place.printed(&["verify", "run"]);
}

#[test]
#[ignore = "gate"]
fn force_removes_what_we_wrote_and_nothing_else() {
    let place = run();
    place.printed(&["summarize", "run"]);
    place.printed(&["plot", "run", "--kind", "ecdf"]);
    let own = ["run/experiment.toml", "run/boxes.csv", "run/plots/map.svg", "run/plots/mine.svg"];
    own.iter().for_each(|name| place.write(name, "mine"));
    place.write("run/summary.csv", "my own words");
    for kept in ["run/summary.kept.csv", "run/summary.kept2.csv"] {
        let done =
            place.folkmoot(&["run", "small.toml", "--replicates", "3", "--out", "run", "--force"]);
        succeeded(&done);
        assert!(stderr(&done).contains(&format!("kept: {kept}")), "{}", stderr(&done));
        assert_eq!(place.read(kept), "my own words");
        assert!(own.iter().all(|name| place.read(name) == "mine"));
        assert!(
            place.read("run/summary.csv").starts_with("metric,"),
            "the new one is in its place"
        );
        assert!(
            !place.path("run/plots/ecdf.svg").exists(),
            "what was made from the old results is gone"
        );
        place.write("run/summary.csv", "my own words");
    }
    // Asked again for a picture that somebody has painted over, we draw ours and keep theirs.
    place.printed(&["run", "small.toml", "--replicates", "3", "--out", "run", "--force"]);
    place.write("run/plots/ecdf.svg", "painted");
    place.printed(&["plot", "run", "--kind", "ecdf"]);
    assert_eq!(place.read("run/plots/ecdf.kept.svg"), "painted");
}

#[test]
#[ignore = "gate"]
fn a_folder_of_an_older_version_is_replaced_by_its_names() {
    let place = run();
    place.printed(&["plot", "run", "--kind", "ecdf"]);
    let mut manifest = place.manifest("run");
    assert!(manifest.as_object_mut().is_some_and(|parts| parts.remove("files").is_some()));
    place.write("run/manifest.json", manifest.to_string());
    place.write("run/experiment.toml", "mine");
    place.printed(&["verify", "run"]);
    place.printed(&["run", "small.toml", "--replicates", "3", "--out", "run", "--force"]);
    assert!(
        !place.path("run/plots/ecdf.svg").exists() && place.read("run/experiment.toml") == "mine"
    );
}

#[cfg(unix)]
#[test]
#[ignore = "gate"]
fn no_link_in_a_result_folder_is_followed() {
    use std::os::unix::fs::symlink;
    for name in [".lock", ".manifest.json.tmp", ".scenario.toml.tmp"] {
        let place = Place::new();
        place.write("victim", "precious");
        fs::create_dir(place.path("run")).expect("a folder can be made");
        symlink("../victim", place.path("run").join(name)).expect("a link can be made");
        place.folkmoot(&["run", "small.toml", "--replicates", "1", "--out", "run"]);
        assert_eq!(place.read("victim"), "precious", "{name}");
    }
    for (name, args) in [
        ("runs.csv", &["run", "small.toml", "--replicates", "4", "--out", "run", "--resume"][..]),
        ("runs.partial", &["run", "small.toml", "--replicates", "4", "--out", "run", "--resume"]),
        ("summary.csv", &["run", "small.toml", "--replicates", "3", "--out", "run", "--force"]),
    ] {
        let place = run();
        place.write("victim", "precious");
        let _ = fs::remove_file(place.path("run").join(name));
        symlink("../victim", place.path("run").join(name)).expect("a link can be made");
        place.folkmoot(args);
        assert_eq!(place.read("victim"), "precious", "{name}");
    }
    let place = Place::new();
    place.write("victim", "precious");
    fs::create_dir(place.path("compared")).expect("a folder can be made");
    symlink("../victim", place.path("compared/compare.partial")).expect("a link can be made");
    place.folkmoot(&[&COMPARE[..], &["--force"]].concat());
    assert_eq!(place.read("victim"), "precious");
    // Pictures elsewhere: neither written over nor removed, and no number waits for ours.
    let place = run();
    fs::create_dir(place.path("album")).expect("a folder can be made");
    place.write("album/money.svg", "mine");
    fs::remove_dir_all(place.path("run/plots")).expect("there are pictures");
    symlink("../album", place.path("run/plots")).expect("a link can be made");
    let done =
        place.folkmoot(&["run", "small.toml", "--replicates", "3", "--out", "run", "--force"]);
    succeeded(&done);
    assert!(stdout(&done).contains("averages over three months"), "{}", stderr(&done));
    let names: Vec<_> = fs::read_dir(place.path("album"))
        .expect("it is there")
        .flatten()
        .map(|entry| entry.file_name())
        .collect();
    assert_eq!(
        (names, place.read("album/money.svg")),
        (vec!["money.svg".into()], "mine".to_owned())
    );
    // The folder itself may be a link: somebody wants it so.
    let place = run();
    symlink("run", place.path("latest")).expect("a link can be made");
    place.printed(&["run", "small.toml", "--replicates", "4", "--out", "latest", "--resume"]);
    assert_eq!(place.manifest("run")["runs"]["ok"], 4);
}

/// A file as a crash, a spreadsheet or a careless hand leaves it.
fn spoilt(bytes: &[u8], random: Key) -> Vec<u8> {
    let pick = |n: u64, below: usize| (random.nth(n).0 % below.max(1) as u64) as usize;
    const CELLS: [&str; 9] =
        ["", "-1", "1e999", "NaN", "18446744073709551615", "99999999999", "x", "\"", "=1+1"];
    let at = pick(1, bytes.len());
    let mut lines: Vec<Vec<u8>> =
        bytes.split_inclusive(|byte| *byte == b'\n').map(<[u8]>::to_vec).collect();
    let one = pick(2, lines.len());
    let other = pick(3, lines.len());
    match pick(0, 8) {
        0 => return bytes[..at].to_vec(),
        1 => {
            return [
                &bytes[..at],
                &[b' ' + pick(4, 95) as u8],
                &bytes[(at + 1).min(bytes.len())..],
            ]
            .concat();
        }
        2 => return [&bytes[..at], &[0xff, b'\n'], &bytes[at..]].concat(),
        3 => drop(lines.remove(one)),
        4 => lines.insert(one, lines[other].clone()),
        5 => lines.swap(one, other),
        6 => lines.insert(
            one,
            lines[other][..pick(4, lines[other].len())].iter().copied().chain(*b"\n").collect(),
        ),
        _ => {
            let text = String::from_utf8_lossy(&lines[one]).into_owned();
            let mut cells: Vec<&str> = text.split(',').collect();
            let cell = pick(4, cells.len());
            cells[cell] = CELLS[pick(5, CELLS.len())];
            lines[one] = cells.join(",").into_bytes();
        }
    }
    lines.concat()
}

#[test]
#[ignore = "slow"]
fn a_spoilt_folder_is_reported_or_refused_and_never_read_in_silence() {
    let place = swept();
    let mut whole = place.results("swept");
    whole.insert("manifest.json".to_owned(), place.read("swept/manifest.json").into_bytes());
    let id =
        place.read("swept/runs.csv").lines().nth(5).map(|row| row[..16].to_owned()).expect("a row");
    let verbs: [&[&str]; 7] = [
        &["summarize", "spoilt", "--metrics", "all"],
        &["summarize", "spoilt", "--json"],
        &["plot", "spoilt", "--kind", "intervals,time", "--json"],
        &["discover", "spoilt", "--where", "decisions_per_month > 4"],
        &["sweep", "what.toml", "--out", "spoilt", "--resume"],
        &["verify", "spoilt", "--sample", "2"],
        &["replay", &id, "spoilt"],
    ];
    let lay_out = |name: &str, bytes: &[u8]| {
        let _ = fs::remove_dir_all(place.path("spoilt"));
        fs::create_dir_all(place.path("spoilt/plots")).expect("a folder can be made");
        for (other, whole) in &whole {
            fs::write(
                place.path("spoilt").join(other),
                if other == name { bytes } else { whole.as_slice() },
            )
            .expect("it can be written");
        }
    };
    let right = verbs.map(|verb| {
        lay_out("", b"");
        place.printed(verb)
    });
    const SEED: u64 = 14;
    println!("seed {SEED}");
    for (at, (name, bytes)) in
        whole.iter().filter(|(name, _)| !name.starts_with("plots")).enumerate()
    {
        for round in 0..7 {
            let bad = spoilt(bytes, Key(SEED).nth(at as u64).nth(round));
            lay_out(name, &bad);
            let verb = round as usize % verbs.len();
            let done = place.folkmoot(verbs[verb]);
            let case = format!(
                "{name}, round {round}, {:?}:\n{}{}",
                verbs[verb],
                stdout(&done),
                stderr(&done)
            );
            assert!(
                (0..=3).contains(&code(&done)) && !stderr(&done).contains("panicked at"),
                "{case}"
            );
            // Of the manifest, a name or a command may change: nothing else says them.
            // A row that came out again may stand in another line.
            let is_significant = stderr(&done).contains("changed since")
                || stdout(&done).contains("The result matches line ");
            let is_silent = code(&done) == 0 && stdout(&done) != right[verb] && !is_significant;
            assert!(!is_silent || name == "manifest.json", "{case}");
        }
    }
}

/// Checks that the commands that read the sweep in `swept` answer, and say that they wrote nothing.
#[cfg(unix)]
pub fn assert_answers_without_writing(folkmoot: impl Fn(&[&str]) -> Output) {
    for args in [
        &["summarize", "swept"][..],
        &["plot", "swept", "--kind", "intervals"],
        &["discover", "swept", "--where", "decisions_per_month > 4"],
    ] {
        let done = folkmoot(args);
        let said = stderr(&done);
        assert!(code(&done) == 0 && stdout(&done).len() > 40, "{args:?}: {}{said}", stdout(&done));
        assert!(
            said.contains("no tables or plots were written into swept (")
                && said.contains("`cp -r swept COPY`"),
            "{said}"
        );
        assert_eq!(said.lines().count(), 1, "{said}");
    }
}

#[cfg(unix)]
#[test]
fn a_folder_whose_lock_is_a_link_still_answers() {
    let place = swept();
    std::os::unix::fs::symlink("../small.toml", place.path("swept/.lock"))
        .expect("a link can be made");
    assert_answers_without_writing(|args| place.folkmoot(args));
}

#[test]
#[ignore = "gate"]
fn two_stages_and_two_pairs_have_pictures_of_their_own() {
    let place = Place::new().with_plots("all");
    let text = "schema = 1\nquestion = \"?\"\nhorizon = \"30 days\"\nreplicates = 2\nseed = 7\n\
        [people.members]\narchetype = \"domain_expert\"\ncount = 8\nseats = [\"team\"]\n\
        tokens = { lognormal = { median = 10, sigma = 1 } }\n[bodies.team]\nkind = \"council\"\n";
    let kind = |name: &str, stage: &str| {
        format!(
            "[proposals.of_{name}]\nbody = \"team\"\nkind = \"{name}\"\narrivals = \"1 per week\"\nsize = 1000\n\
             merit = {{ normal = {{ mean = 0, sd = 1 }} }}\nselective = false\n[decisions.{name}]\n\
             route = [{{ name = \"{stage}\", optimistic = {{ body = \"team\", window = \"3 days\", weight = \"tokens\", objections = {{ weight = \"20%\" }} }} }}]\n"
        )
    };
    place.write("two.toml", format!("{text}{}{}", kind("a", "b_c"), kind("a_b", "c")));
    place.printed(&["power", "two.toml", "--out", "power"]);
    let pictures = |folder: &str| {
        fs::read_dir(place.path(folder)).map_or(0, |entries| entries.flatten().count())
    };
    assert_eq!(pictures("power/plots"), if cfg!(feature = "plots") { 4 } else { 0 });
    let args = [
        "compare",
        "two.toml",
        "--with",
        "a b:people.members.count=5",
        "--with",
        "a_b:people.members.count=6",
        "--replicates",
        "2",
        "--out",
        "compared",
    ];
    place.printed(&args);
    assert_eq!(pictures("compared/plots"), if cfg!(feature = "plots") { 10 } else { 0 });
}

#[test]
fn a_short_line_and_counts_that_cannot_be_are_reported_with_their_place() {
    let place = run();
    let rows = place.read("run/runs.csv");
    let id = rows.lines().nth(1).map(|row| row[..16].to_owned()).expect("a row");
    place.write("run/runs.csv", rows.replacen('\n', &format!("\n{}\n", &id[..3]), 1));
    refused(
        &place.folkmoot(&["replay", &id[..3], "run"]),
        &expect![[r#"
            error: expected rows that begin with a RUN_ID, found something else in line 2
              --> run/runs.csv
            hint: `folkmoot verify` shows what was changed; give more digits to skip this line
        "#]],
    );
    place.printed(&["replay", &id, "run"]);
    place.write("run/runs.csv", &rows);
    let manifest = place.read("run/manifest.json");
    place.write(
        "run/manifest.json",
        manifest
            .replace("\"ok\": 3", "\"ok\": 18446744073709551615")
            .replace("panicked\": 0", "panicked\": 1"),
    );
    refused(
        &place.folkmoot(&["run", "small.toml", "--replicates", "3", "--out", "run", "--resume"]),
        &expect![[r#"
            error: expected a manifest as folkmoot wrote it, found more runs by status than the 3 that were requested
              --> run/manifest.json
            hint: `--out DIR` runs it again elsewhere; a copy of the folder without this file can still be read
        "#]],
    );
    place.write("run/manifest.json", manifest.replace("\"ok\": 3", "\"ok\": 2"));
    let done = place.folkmoot(&["summarize", "run"]);
    assert!(
        code(&done) == 2
            && stderr(&done).contains("expected 2 runs and 0 that failed, as recorded in manifest.json, found 3 runs and 0"),
        "{}",
        stderr(&done)
    );
    place.write("run/manifest.json", &manifest[..manifest.len() / 2]);
    let done = place.folkmoot(&["summarize", "run"]);
    assert!(
        code(&done) == 2
            && stderr(&done).contains("found one that cannot be read: EOF while parsing"),
        "{}",
        stderr(&done)
    );
}

#[test]
#[ignore = "slow"]
fn tables_in_a_folder_of_their_own_are_replaced_and_changes_to_them_kept() {
    let place = Place::new();
    let small = place.read("small.toml");
    place.write("small.toml", small.replace("\"90 days\"", "\"30 days\""));
    let sensitivity = [
        "sensitivity",
        "small.toml",
        "--replicates",
        "1",
        "--metrics",
        "exits",
        "--out",
        "tornado",
    ];
    for (args, force, file) in [
        (&COMPARE[..], &["--force"][..], "compared/contrasts"),
        (&["power", "small.toml", "--out", "power"], &["--force"], "power/power"),
        (&sensitivity, &[], "tornado/sensitivity"),
    ] {
        place.printed(args);
        let table = format!("{file}.csv");
        let kept = format!("{file}.kept.csv");
        let before = place.read(&table);
        let again = [args, force].concat();
        place.write(&table, "my own words");
        for _ in 0..2 {
            let done = place.folkmoot(&again);
            succeeded(&done);
            assert_eq!(
                (place.read(&kept), place.read(&table)),
                ("my own words".to_owned(), before.clone())
            );
            assert!(
                !place.path(&format!("{file}.kept2.csv")).exists(),
                "nobody changed it since: {}",
                stderr(&done)
            );
        }
    }
}

#[test]
fn a_result_folder_takes_no_tables_of_another_question() {
    let place = run();
    let before = place.results("run");
    let compare = [&COMPARE[..7], &["run", "--force"]].concat();
    refused(
        &place.folkmoot(&compare),
        &expect![[r#"
            error: expected a separate folder for these tables, found results of `small`
              --> run
            hint: `--out DIR` writes elsewhere
        "#]],
    );
    assert_eq!(code(&place.folkmoot(&["power", "small.toml", "--out", "run"])), 2);
    assert_same(&place.results("run"), &before);
}

#[test]
fn tables_that_say_different_levers_are_refused_whichever_was_changed() {
    let place = swept();
    let swap = |text: &str| {
        text.replace("24 hours", "?").replace("7 days", "24 hours").replace('?', "7 days")
    };
    for name in ["swept/points.csv", "swept/runs.csv"] {
        let before = place.read(name);
        place.write(name, swap(&before));
        let done = place.folkmoot(&["summarize", "swept"]);
        let said = stderr(&done);
        assert!(
            code(&done) == 2
                && said.contains("` in line 2 as `")
                && said.contains("as in points.csv for"),
            "{said}"
        );
        place.write(name, &before);
    }
    place.printed(&["summarize", "swept"]);
}

#[test]
#[ignore = "gate"]
fn a_sweep_that_is_added_to_loses_no_run_and_no_table() {
    let place = swept();
    let text = place.read("what.toml");
    let until = |width: &str| {
        let rule = format!(
            "{{ min = 4, max = 8, until = {{ metric = \"harm_passed_share\", half_width = {width} }} }}"
        );
        place.write("what.toml", text.replace("replicates = 6", &format!("replicates = {rule}")));
    };
    until("0.0001");
    place.printed(&["sweep", "what.toml", "--out", "until", "--series", "raw"]);
    let before = place.results("until");
    until("0.9");
    let done = place.folkmoot(&["sweep", "what.toml", "--out", "until", "--resume"]);
    assert!(
        code(&done) == 2 && stderr(&done).contains("`--replicates 8` keeps them all"),
        "{}",
        stderr(&done)
    );
    assert_same(&place.results("until"), &before);
    place.printed(&["sweep", "what.toml", "--out", "until", "--resume", "--replicates", "9"]);
    let rows = |name: &str| place.read(name).lines().count();
    assert_eq!([rows("until/runs.csv"), rows("until/series_raw.csv")], [1 + 2 * 9, 1 + 2 * 9 * 3]);
    place.printed(&["run", "small.toml", "--replicates", "2", "--out", "run", "--series", "raw"]);
    place.printed(&["run", "small.toml", "--replicates", "3", "--out", "run", "--resume"]);
    assert!(rows("run/series_raw.csv") > 4);
}

#[test]
fn a_table_that_is_gone_is_a_wrong_request() {
    let place = swept();
    let id =
        place.read("swept/runs.csv").lines().nth(5).map(|row| row[..16].to_owned()).expect("a row");
    for (table, verb) in [
        ("columns.csv", &["summarize", "swept", "--force"][..]),
        ("runs.csv", &["verify", "swept"]),
        ("runs.csv", &["replay", &id, "swept"]),
    ] {
        let _ = fs::remove_file(place.path(&format!("swept/{table}")));
        let done = place.folkmoot(verb);
        assert!(code(&done) == 2 && stderr(&done).contains(table), "{verb:?}: {}", stderr(&done));
    }
}

#[test]
fn a_folder_that_holds_another_sweep_is_refused_with_its_command() {
    let place = Place::new();
    let sweep = |path: &str| format!("sweep small.toml --vary {path}=[3] --replicates 1");
    place.exits(&(sweep("people.core.count") + " --plots none --out out"), 0);

    for options in ["--out out", "--out out --resume"] {
        let said = place.exits(&format!("{} {options}", sweep("cells.research.members")), 2);
        assert!(said.contains("people.core.count"), "{said}");
    }
}
