//! However much is asked for, there is an answer: a row with a status, or a refusal at the key that
//! asks, within a moment and before anything is run.

use crate::support::{Place, code, refused, stderr, stdout};
use expect_test::expect;
use std::fs;
use std::process::Output;

/// Eight people who object or do not.
const COUNCIL: &str = include_str!("../support/council.toml");

fn place() -> Place {
    let place = Place::new();
    place.write("council.toml", COUNCIL);
    place
}

/// Sweeps the council over these levers.
fn sweep(place: &Place, top: &str, levers: &str, args: &[&str]) -> Output {
    let text = format!(
        "schema = 1\nquestion = \"What if?\"\nscenario = \"council.toml\"\n{top}\n[levers]\n{levers}\n"
    );
    place.write("what.toml", text);
    place.folkmoot(&[&["sweep", "what.toml"], args].concat())
}

/// Whether it is refused with a message of a few lines. What these tests ask for would not end if
/// it were run.
#[track_caller]
fn refused_at_once(done: impl FnOnce() -> Output, message: &str) {
    let done = done();
    let said = stderr(&done);
    assert!(code(&done) == 2 && said.contains(message), "{}: {said:.2000}", code(&done));
    assert!(said.lines().all(|line| line.len() < 1000), "{said:.2000}");
}

/// The same in a process with so many kilobytes of addresses.
#[cfg(target_os = "linux")]
fn within(place: &Place, kilobytes: u32, args: &str) -> Output {
    place.shell(&format!("ulimit -v {kilobytes}; exec folkmoot {args}"))
}

#[test]
fn more_members_than_a_run_can_hold_are_refused_where_they_are_counted() {
    let place = place();
    let text = COUNCIL.replace("count = 8", "count = 3000000000").replace(
        "[bodies.team]",
        "[people.others]\narchetype = \"domain_expert\"\ncount = 3000000000\nseats = [\"team\"]\n\n[bodies.team]",
    );
    place.write("many.toml", text);
    let message = expect![[r#"
        error: expected a run that needs at most 400.0 MB of memory, found one that needs 2817.3 GB: 3000000000 members in `others`
          --> many.toml:13:9
           |
        13 | count = 3000000000
           |         ^^^^^^^^^^
        hint: reduce this value and the other large values in this scenario
    "#]];
    for verb in ["check", "run", "trace", "metrics"] {
        refused(&place.folkmoot(&[verb, "many.toml"]), &message);
    }
    assert!(!place.path("output").exists());
}

#[test]
#[ignore = "slow"]
fn a_command_whose_runs_outgrow_their_memory_does_not_report_success() {
    let place = Place::new();
    place.write(
        "queue.toml",
        r#"schema = 1
question = "What if the queue only grows?"
horizon = "1 year"
people.members = { archetype = "domain_expert", count = 3, seats = ["team"] }
people.others = { archetype = "community_member", count = 15000 }
bodies.team = { kind = "council", meets = { every = "1 week", slots = 1 } }
proposals.ideas = { body = "team", kind = "grants", arrivals = "20 per day", size = 10 }
decisions.grants.route = [{ vote.body = "team" }]
"#,
    );

    let two_sets = "brief --quick --with More:bodies.team.meets.slots=2 --out two";
    for (command, failed) in
        [("power", "2 runs"), ("brief --quick", "2 runs"), (two_sets, "4 runs")]
    {
        let done = place.shell(&format!(
            "FOLKMOOT_BROWSER=none folkmoot {command} queue.toml --replicates 2 --threads 1"
        ));
        let said = stderr(&done);
        assert!(
            code(&done) == 3 && said.contains(&format!("{failed} failed")),
            "{command}: {said}"
        );
    }
}

/// Checks the council with these edits.
fn check(edits: &[&str]) -> Output {
    let sets = edits.iter().flat_map(|edit| ["--set", edit]);
    place().folkmoot(&["check", "council.toml"].into_iter().chain(sets).collect::<Vec<&str>>())
}

#[test]
#[ignore = "slow"]
fn an_organisation_just_below_the_memory_limit_is_accepted() {
    let sound = check(&["people.members.count=850000"]);
    assert_eq!(
        (code(&sound), stdout(&sound).lines().nth(1).is_some()),
        (0, true),
        "{}",
        stderr(&sound)
    );
}

#[test]
#[ignore = "gate"]
fn a_point_that_is_too_large_is_a_row_and_the_others_run() {
    let place = place();
    let counts = "\"people.members.count\" = [2, 4000000000, 3]";
    let dates = "report_every = \"10 days\"\nreplicates = 2";
    let done = sweep(&place, dates, counts, &["--out", "all"]);
    assert_eq!(code(&done), 3, "{}", stderr(&done));
    assert_eq!(
        code(&sweep(&place, dates, "\"people.members.count\" = [2, 3]", &["--out", "small"])),
        0
    );
    let rows = |folder: &str| -> Vec<String> {
        let text = fs::read_to_string(place.path(folder).join("runs.csv")).expect("there are runs");
        text.lines().map(str::to_owned).collect()
    };
    let (large, others): (Vec<_>, Vec<_>) =
        rows("all").into_iter().partition(|row| row.contains(",too_large,4000000000,"));
    assert_eq!((large.len(), others), (2, rows("small")));
    assert!(large.iter().all(|row| row.ends_with(",,,,,,")), "{large:?}");
    assert_eq!(place.manifest("all")["runs"]["too_large"], 2);
    // It is known for what it is afterwards.
    let again = sweep(&place, dates, counts, &["--out", "all", "--resume"]);
    assert!(stderr(&again).contains("nothing to do"), "{}", stderr(&again));
    let verified = place.folkmoot(&["verify", "all"]);
    assert!(
        stdout(&verified).contains("6 of 6 rerun (seed 0): the same bytes"),
        "{}",
        stdout(&verified)
    );
    let id = &large[0][..16];
    assert!(
        stdout(&place.folkmoot(&["replay", id, "all"]))
            .contains("Its status is `too_large`: expected a run that needs at most 400.0 MB")
    );
    assert_eq!(code(&place.folkmoot(&["replay", id, "all", "--trace"])), 2);
    for part in ["0/2", "1/2"] {
        assert_eq!(code(&sweep(&place, dates, counts, &["--out", "parts", "--shard", part])), 3);
    }
    assert_eq!(code(&place.folkmoot(&["merge", "parts", "--out", "merged"])), 3);
    crate::support::assert_same(&place.results("merged"), &place.results("all"));
    place.printed(&["summarize", "all"]);
}

#[test]
fn numbers_beyond_all_measure_are_refused_at_once() {
    let place = place();
    let counts = "\"people.members.count\" = [2, 3]";
    let refuse = |top: &str, levers: &str, message: &str| {
        refused_at_once(|| sweep(&place, top, levers, &["--dry-run"]), message);
    };
    refuse(
        "replicates = 9223372036854775807",
        counts,
        "found 9223372036854775807 replicates of 2 points",
    );
    refuse(
        "replicates = { min = 2, max = 9223372036854775807, until = { metric = \"captured\", half_width = 0.1 } }",
        counts,
        "replicates of 2 points",
    );
    refuse(
        "",
        "\"seed\" = { from = 0, to = 1e12, step = 1 }",
        "expected up to 10000 steps from low to high, found 1000000000000.0",
    );
    let thousand = "{ from = 1, to = 1000, step = 1 }";
    let many = format!(
        "\"seed\" = {thousand}\n\"people.members.count\" = {thousand}\n\"people.members.theta\" = {thousand}"
    );
    refuse("", &many, "expected 1 to 100000 settings, found 1000000000");
    let above =
        "\"seed\" = [1000000000]\n\"people.members.count\" = { from = 1, to = \"seed\", step = 1 }";
    refuse("", above, "expected up to 10000 steps from low to high, found 999999999.0");
    for design in ["random", "latin_hypercube", "sobol", "saltelli"] {
        let levers = format!(
            "design = {{ {design} = {{ samples = 4611686018427387904 }} }}\n\"people.members.theta\" = {{ uniform = [0, 1] }}"
        );
        refuse("", &levers, "expected 1 to 100000 settings");
    }
    let walks = "design = { morris = { walks = 9223372036854775807 } }\n\"people.members.theta\" = { uniform = [0, 1] }";
    refuse("", walks, "expected 1 to 100000 settings");
}

#[test]
fn what_is_thousands_deep_or_long_is_refused_at_once() {
    let place = place();
    let path = format!("people.members{}", ".a".repeat(30_000));
    refused_at_once(
        || sweep(&place, "", &format!("\"{path}\" = [1, 2]"), &["--dry-run"]),
        "expected a path of at most 20 parts, found 30002",
    );
    refused_at_once(
        || place.folkmoot(&["check", "council.toml", "--set", &format!("{path}=1")]),
        "found 30002",
    );
    let open = "[".repeat(20_000);
    let close = "]".repeat(20_000);
    let texts = [
        format!("{path} = 1"),
        format!("[{path}]\na = 1"),
        format!("ideal = {open}{close}"),
        format!("ideal = {}1{}", "{a=".repeat(20_000), "}".repeat(20_000)),
    ];
    for text in texts {
        place.write("deep.toml", format!("{COUNCIL}\n{text}\n"));
        refused_at_once(|| place.folkmoot(&["check", "deep.toml"]), "error");
        refused_at_once(|| sweep(&place, "", &text, &["--dry-run"]), "error");
    }
    place.write("deep.json", format!("{open}{close}"));
    refused_at_once(|| place.folkmoot(&["validate", "--vectors", "deep.json"]), "error");
    assert_eq!(code(&sweep(&place, "", "\"people.members.count\" = [2, 3]", &["--out", "out"])), 0);
    let condition = format!("{}captured{} > 3", "(".repeat(50_000), ")".repeat(50_000));
    refused_at_once(|| place.folkmoot(&["discover", "out", "--where", &condition]), "error");
}

#[test]
fn more_names_or_stages_than_tables_have_room_for_are_refused() {
    let place = place();
    let groups: String = (0..2_000)
        .map(|n| format!("[people.g{n}]\narchetype = \"domain_expert\"\ncount = 1\n"))
        .collect();
    place.write("groups.toml", format!("{COUNCIL}{groups}"));
    refused_at_once(
        || place.folkmoot(&["check", "groups.toml"]),
        "expected at most 1000 names, found 2001",
    );
    let stage =
        "{ optimistic = { body = \"team\", window = \"3 days\", objections = { seats = 1 } } }, ";
    let text = COUNCIL.replace("route = [", &format!("route = [{}", stage.repeat(300)));
    place.write("stages.toml", text);
    refused_at_once(
        || place.folkmoot(&["check", "stages.toml"]),
        "expected at most 100 stages, found 301",
    );
}

#[test]
fn there_are_no_more_threads_than_runs_or_cores() {
    let place = place();
    place.printed(&["run", "council.toml", "--threads", "1000", "--out", "run"]);
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    assert_eq!(place.manifest("run")["parts"][0]["threads"], cores.min(4));
    place.printed(&["run", "council.toml", "--replicates", "1", "--out", "one"]);
    assert_eq!(place.manifest("one")["parts"][0]["threads"], 1);
}

#[test]
#[cfg(target_os = "linux")]
fn what_this_machine_cannot_hold_is_refused_before_anything_is_replaced() {
    let place = place();
    place.printed(&["run", "council.toml", "--out", "out"]);
    let before = place.results("out");
    let large = "run council.toml --set people.members.count=800000 --out out --force";
    let done = within(&place, 300_000, large);
    let said = stderr(&done);
    assert!(
        code(&done) == 2
            && said.contains(" of memory for ")
            && said.contains("\n  --> this machine\n"),
        "{said}"
    );
    crate::support::assert_same(&place.results("out"), &before);
}

#[test]
#[ignore = "gate"]
fn a_trial_run_that_takes_long_is_given_up_and_it_says_so() {
    let place = place();
    let text = COUNCIL
        .replace("\"30 days\"", "\"9000000 days\"\nreport_every = \"9000000 days\"")
        .replace("per week", "per 90000 days");
    place.write("council.toml", text);
    let done = sweep(&place, "", "\"people.members.count\" = [2000, 2001]", &["--dry-run"]);
    let said = stdout(&done);
    assert!(
        code(&done) == 0 && said.contains("had not finished after 2 s: more than "),
        "{said}{}",
        stderr(&done)
    );
}
