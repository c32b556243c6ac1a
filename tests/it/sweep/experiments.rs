//! Sweeps as people and programs meet them: the same bytes whatever happens on the way, and every
//! wrong request refused before anything runs.

use crate::support::{
    Place, SEATS, WINDOW, assert_same, code, kill, refused, signal, stderr, stdout,
};
use expect_test::expect;
use folkmoot_base::random::{Key, Purpose, RandomSource};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;

/// A folder with the small scenario and an experiment over it.
fn place(levers: &str) -> Place {
    let place = Place::new();
    write(&place, "replicates = 12", levers);
    place
}

/// Two levers of two values each.
fn four() -> Place {
    place(&format!("\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n\"{SEATS}\" = [1, 3]\n"))
}

fn write(place: &Place, top: &str, levers: &str) {
    let head = "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\n";
    let text = format!(
        "{head}{top}\nmetrics = [\"harm_passed_share\", \"delay_p90_days\"]\n\n[levers]\n{levers}"
    );
    place.write("what.toml", text);
}

/// Sweeps into a folder and gives what it holds.
#[track_caller]
fn swept(place: &Place, out: &str, more: &[&str]) -> BTreeMap<String, Vec<u8>> {
    place.printed(&[&["sweep", "what.toml", "--out", out], more].concat());
    place.results(out)
}

fn lines(results: &BTreeMap<String, Vec<u8>>, name: &str) -> Vec<String> {
    String::from_utf8_lossy(&results[name]).lines().map(str::to_owned).collect()
}

#[test]
fn a_sweep_leaves_a_row_per_run_and_a_summary_per_point() {
    let place = four();
    let done = place.folkmoot(&["sweep", "what.toml"]);
    assert_eq!((code(&done), stderr(&done).as_str()), (0, "results: output/what\n"));
    let text = stdout(&done);
    for part in [
        "4 settings of 2 levers, 48 runs of 90 days, seed 7.",
        "time to   objections  harmful or dishonest",
        "To reproduce: folkmoot sweep what.toml",
    ] {
        assert!(text.contains(part), "`{part}` in\n{text}");
    }
    let results = place.results("output/what");
    let runs = lines(&results, "runs.csv");
    assert!(
        runs[0].starts_with(&format!(
            "run_id,point,replicate,status,{WINDOW},{SEATS},decisions_per_month,"
        )),
        "{}",
        runs[0]
    );
    let plan: Vec<Vec<&str>> = runs[1..].iter().map(|row| row.split(',').collect()).collect();
    let order: Vec<[&str; 3]> = plan[..5].iter().map(|row| [row[2], row[4], row[5]]).collect();
    let expected = [
        ["0", "24 hours", "1"],
        ["0", "24 hours", "3"],
        ["0", "7 days", "1"],
        ["0", "7 days", "3"],
        ["1", "24 hours", "1"],
    ];
    assert_eq!((plan.len(), order), (48, expected.to_vec()));
    let points = lines(&results, "points.csv");
    assert_eq!(
        points[1..].iter().map(|row| &row[..12]).collect::<Vec<_>>(),
        plan[..4].iter().map(|row| row[1]).collect::<Vec<_>>()
    );
    let metrics = runs[0].split(',').count() - 6;
    assert_eq!(lines(&results, "summary.csv").len(), 1 + 4 * metrics);
    let manifest = place.manifest("output/what");
    assert_eq!(
        (&manifest["status"], &manifest["sweep"]["points"], &manifest["runs"]["ok"]),
        (&"complete".into(), &4.into(), &48.into())
    );
}

#[test]
fn a_point_has_the_rows_that_it_has_alone() {
    let place = four();
    let sweep = lines(&swept(&place, "sweep", &[]), "runs.csv");
    let set = format!("{WINDOW}=\"7 days\"");
    let seats = format!("{SEATS}=3");
    let alone = place.folkmoot(&[
        "run",
        "small.toml",
        "--set",
        &set,
        "--set",
        &seats,
        "--replicates",
        "12",
        "--out",
        "alone",
    ]);
    assert_eq!(code(&alone), 0, "{}", stderr(&alone));
    let without_axes = |row: &String| row.replacen(",7 days,3,", ",", 1);
    let of_point: Vec<String> =
        sweep.iter().filter(|row| row.contains(",7 days,3,")).map(without_axes).collect();
    assert_eq!(of_point, lines(&place.results("alone"), "runs.csv")[1..]);

    // Only `run` repeats the runs with everybody honest.
    let mut told = place.rows("alone/summary.csv");
    told.iter_mut().for_each(|row| row.retain(|column, _| !column.ends_with("_honest")));
    let mut here = place.rows("sweep/summary.csv");
    here.retain(|row| row[WINDOW] == "7 days" && row[SEATS] == "3");
    for row in &mut here {
        row.retain(|column, _| !["point", WINDOW, SEATS].contains(&column.as_str()));
    }
    assert_eq!(here, told);
}

#[test]
#[ignore = "gate"]
fn threads_change_no_byte_of_a_sweep() {
    let place = four();
    let whole = swept(&place, "whole", &[]);
    for threads in ["1", "2", "3", "8"] {
        assert_same(&swept(&place, threads, &["--threads", threads]), &whole);
    }
}

/// Moments at which a sweep is killed: a few, or as many as the environment says.
#[expect(clippy::disallowed_methods, reason = "how much is tested, not what comes out")]
fn moments() -> u64 {
    std::env::var("FOLKMOOT_RANDOM_KILLS")
        .map_or(6, |n| n.parse().expect("`FOLKMOOT_RANDOM_KILLS` is a number"))
}

#[test]
#[ignore = "gate"]
fn a_sweep_killed_at_any_moment_goes_on_to_the_same_bytes() {
    let place = four();
    let more = ["--replicates", "150"];
    let whole = swept(&place, "whole", &more);
    let length = whole["runs.csv"].len() as f64;
    let mut n_kills = 0;
    for moment in 0..moments() {
        let at = RandomSource::new(6, moment).uniform(Purpose::Gap, Key::NONE, Key::NONE, 0);
        let mut child = place.spawn(&[
            "sweep",
            "what.toml",
            "--replicates",
            "150",
            "--resume",
            "--out",
            "killed",
        ]);
        place.wait_for_rows(&mut child, "killed", (at * length) as u64);
        n_kills += u32::from(kill(child));
    }
    assert!(n_kills > 0, "no kill arrived in time");
    assert_same(&swept(&place, "killed", &["--replicates", "150", "--resume"]), &whole);
}

/// A sweep of runs that take no time: one day, nine thousand rows.
fn quick() -> Place {
    let place = four();
    let text = place.read("small.toml");
    let text = text
        .replace("\"90 days\"", "\"1 day\"")
        .replace("report_every = \"7 days\"", "report_every = \"1 day\"");
    place.write("small.toml", text);
    write(
        &place,
        "replicates = 2250",
        &format!("\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n\"{SEATS}\" = [1, 3]\n"),
    );
    place
}

#[test]
#[ignore = "slow"]
fn many_rows_killed_at_any_moment_are_taken_up_block_by_block() {
    let place = quick();
    let whole = swept(&place, "whole", &[]);
    let length = whole["runs.csv"].len() as f64;
    let mut blocks = 0;
    let mut n_kills = 0;
    for moment in 0..moments() {
        let at = RandomSource::new(8, moment).uniform(Purpose::Gap, Key::NONE, Key::NONE, 0);
        let mut child = place.spawn(&["sweep", "what.toml", "--resume", "--out", "killed"]);
        place.wait_for_rows(&mut child, "killed", (at * length) as u64);
        n_kills += u32::from(kill(child));
        // A block that was torn, rows of a block that the table lost: both are made again.
        let file = place.path("killed/runs.blocks");
        let written = fs::metadata(&file).map_or(0, |meta| meta.len());
        blocks = blocks.max(written);
        if let Ok(file) = fs::OpenOptions::new().write(true).open(if moment % 2 == 0 {
            file
        } else {
            place.path("killed/runs.csv")
        }) {
            let length = file.metadata().expect("it has a length").len();
            file.set_len((length as f64 * 0.8) as u64).expect("it can be cut");
        }
    }
    assert!(n_kills > 0, "no kill arrived in time");
    // More than the head of the file: a block holds a thousand rows and more, whatever is the same
    // in all of them.
    assert!(blocks > 4_096, "rows fill blocks, or nothing is tested: {blocks} bytes");
    assert_same(&swept(&place, "killed", &["--resume"]), &whole);
    assert!(!place.path("killed/runs.blocks").exists());
}

#[test]
#[ignore = "gate"]
fn parts_of_many_rows_put_together_are_the_whole() {
    let place = quick();
    let whole = swept(&place, "whole", &[]);
    for part in 0..3 {
        place.printed(&["sweep", "what.toml", "--out", "parts", "--shard", &format!("{part}/3")]);
    }
    place.printed(&["merge", "parts"]);
    let mut results = place.results("parts");
    results.retain(|name, _| !name.starts_with("shards/"));
    assert_same(&results, &whole);
    let rows = place.path("parts/shards/1-of-3/runs.csv");
    let text = fs::read_to_string(&rows).expect("there are rows");
    let (last, _) = text.trim_end().rsplit_once('\n').expect("there are several");
    fs::write(&rows, format!("{last}\n")).expect("it can be written");
    let output = place.folkmoot(&["merge", "parts", "--out", "again"]);
    assert!(
        code(&output) == 2
            && stderr(&output)
                .contains("found shard 1/3, which was changed since it was written\n"),
        "{}",
        stderr(&output)
    );
}

#[test]
#[cfg_attr(not(unix), ignore = "sends a Unix signal")]
fn an_interrupted_sweep_says_how_to_go_on() {
    let place = four();
    let mut child =
        place.spawn(&["sweep", "what.toml", "--replicates", "1000000", "--out", "stopped"]);
    place.wait_for_rows(&mut child, "stopped", 5_000);
    signal("INT", &child);
    let output = child.wait_with_output().expect("it ends");
    assert_eq!(code(&output), 130);
    let rows = place.manifest("stopped")["runs"]["ok"].as_u64().expect("a count");
    let told = format!("interrupted after {rows} of 4000000 runs");
    let way_out = "hint: to continue, repeat the command with `--resume`\n";
    assert!(
        stderr(&output).starts_with(&told) && stderr(&output).ends_with(way_out),
        "{}",
        stderr(&output)
    );
}

#[test]
#[ignore = "gate"]
fn parts_put_together_are_the_whole() {
    let place = place(&format!("\"{WINDOW}\" = [\"24 hours\", \"72 hours\", \"7 days\"]\n"));
    for top in [
        "replicates = 7",
        "replicates = { min = 4, max = 12, until = { metric = \"harm_passed_share\", half_width = 0.15 } }",
    ] {
        write(&place, top, &format!("\"{WINDOW}\" = [\"24 hours\", \"72 hours\", \"7 days\"]\n"));
        let whole = swept(&place, "whole", &["--force"]);
        for part in ["1/4", "0/4", "3/4", "2/4"] {
            place.printed(&["sweep", "what.toml", "--out", "parts", "--force", "--shard", part]);
        }
        let merged = place.folkmoot(&["merge", "parts", "--out", "merged", "--force"]);
        assert_eq!(code(&merged), 0, "{}", stderr(&merged));
        assert_same(&place.results("merged"), &whole);
    }
}

#[test]
fn a_part_that_is_missing_is_named_with_the_line_that_runs_it() {
    let place = four();
    place.folkmoot(&["sweep", "what.toml", "--out", "parts", "--shard", "0/2"]);
    refused(
        &place.folkmoot(&["merge", "parts"]),
        &expect![[r#"
            error: expected each shard once and finished, found no shard 1/2
              --> parts
            hint: `folkmoot sweep what.toml --out parts --shard 1/2` runs it
        "#]],
    );
    let again = place.folkmoot(&["sweep", "what.toml", "--out", "parts", "--shard", "0/2"]);
    assert!(
        stderr(&again).starts_with("already complete, nothing to do: parts/shards/0-of-2\n"),
        "{}",
        stderr(&again)
    );
    write(&place, "replicates = 12", &format!("\"{WINDOW}\" = [\"24 hours\"]\n"));
    place.folkmoot(&["sweep", "what.toml", "--out", "parts", "--shard", "1/2"]);
    let output = place.folkmoot(&["merge", "parts"]);
    assert!(
        stderr(&output).contains("found a shard of another sweep\n  --> parts/shards/1-of-2\n"),
        "{}",
        stderr(&output)
    );
    let fourth = place.folkmoot(&["sweep", "what.toml", "--shard", "2/2"]);
    assert!(
        stderr(&fourth).contains("expected `0/2` to `1/2`, as shards count from 0"),
        "{}",
        stderr(&fourth)
    );
}

#[test]
#[ignore = "gate"]
fn a_finished_sweep_is_extended_without_changing_a_row() {
    let place = four();
    let before = lines(&swept(&place, "grown", &[]), "runs.csv");
    assert_same(
        &swept(&place, "grown", &["--replicates", "20", "--resume"]),
        &swept(&place, "at_once", &["--replicates", "20"]),
    );
    let more = lines(&place.results("grown"), "runs.csv");
    assert_eq!(more[..before.len()], before, "more replicates come after those that are there");
    write(
        &place,
        "replicates = 20",
        &format!(
            "\"{WINDOW}\" = [\"24 hours\", \"72 hours\", \"7 days\"]\n\"{SEATS}\" = [1, 2, 3]\n"
        ),
    );
    assert_same(&swept(&place, "grown", &["--resume"]), &swept(&place, "wider", &[]));
    let wider = lines(&place.results("grown"), "runs.csv");
    assert!(more.iter().all(|row| wider.contains(row)), "every row is still there");
    assert_eq!(wider.len(), 1 + 9 * 20);
}

#[test]
#[ignore = "gate"]
fn an_extension_that_is_killed_loses_no_row() {
    let place = four();
    swept(&place, "grown", &["--replicates", "60"]);
    let levers =
        format!("\"{WINDOW}\" = [\"24 hours\", \"72 hours\", \"7 days\"]\n\"{SEATS}\" = [1, 3]\n");
    write(&place, "replicates = 60", &levers);
    let whole = swept(&place, "wider", &[]);
    let mut n_kills = 0;
    for share in [0.1, 0.5, 0.8] {
        let mut child = place.spawn(&["sweep", "what.toml", "--resume", "--out", "grown"]);
        place.wait_for_rows(&mut child, "grown", (share * whole["runs.csv"].len() as f64) as u64);
        n_kills += u32::from(kill(child));
    }
    assert!(n_kills > 0, "no kill arrived in time");
    assert_same(&swept(&place, "grown", &["--resume"]), &whole);
}

#[test]
fn a_result_folder_gives_itself_again() {
    let place = four();
    let first = swept(&place, "first", &["--seed", "9", "--replicates", "5"]);
    let again = place.folkmoot(&["sweep", "first/experiment.toml", "--out", "again"]);
    assert_eq!(code(&again), 0, "{}", stderr(&again));
    let again = place.results("again");
    for name in
        ["runs.csv", "points.csv", "summary.csv", "columns.csv", "experiment.toml", "scenario.toml"]
    {
        assert_eq!(again[name], first[name], "{name}");
    }
}

#[test]
fn levers_meet_every_world_and_laws_are_sampled() {
    let place = place(&format!(
        "\"{SEATS}\" = [1, 3]\n\n[worlds]\ndesign = {{ latin_hypercube = {{ samples = 5 }} }}\n\"people.core.context\" = {{ uniform = [0.2, 0.8] }}\n"
    ));
    let done = place.folkmoot(&["sweep", "what.toml", "--out", "worlds", "--replicates", "3"]);
    assert_eq!(code(&done), 0, "{}", stderr(&done));
    assert!(
        stdout(&done).contains("2 settings of 1 lever in 5 worlds, 30 runs"),
        "{}",
        stdout(&done)
    );
    let points = lines(&place.results("worlds"), "points.csv");
    let contexts = |seats: &str| -> Vec<String> {
        let cells = points[1..].iter().map(|row| row.split(',').collect::<Vec<&str>>());
        cells.filter(|cells| cells[1] == seats).map(|cells| cells[2].to_owned()).collect()
    };
    assert_eq!(contexts("1"), contexts("3"), "the same worlds under every rule");
    let mut slices: Vec<usize> = contexts("1")
        .iter()
        .map(|cell| ((cell.parse::<f64>().expect("a number") - 0.2) / 0.12) as usize)
        .collect();
    slices.sort_unstable();
    assert_eq!(slices, [0, 1, 2, 3, 4]);
}

#[test]
fn a_table_a_zip_and_constraints_choose_points() {
    let place = four();
    let points = |name: &str| {
        lines(&place.results(name), "points.csv")
            .iter()
            .skip(1)
            .map(|row| row[13..].to_owned())
            .collect::<Vec<String>>()
    };
    place.write("rows.csv", format!("{SEATS},{WINDOW}\n1,24 hours\n2,7 days\n2,14 days\n"));
    write(&place, "replicates = 2", "design = { table = \"rows.csv\" }\n");
    swept(&place, "table", &[]);
    assert_eq!(points("table"), ["1,24 hours", "2,7 days", "2,14 days"]);
    let zip = format!(
        "design = \"zip\"\n\"{SEATS}\" = [1, 2, 2]\n\"{WINDOW}\" = [\"24 hours\", \"7 days\", \"14 days\"]\n"
    );
    write(&place, "replicates = 2", &zip);
    swept(&place, "zip", &[]);
    assert_eq!(
        lines(&place.results("zip"), "runs.csv"),
        lines(&place.results("table"), "runs.csv")
    );
    let grid = format!("\"{SEATS}\" = [1, 2]\n\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n");
    write(&place, "replicates = 2\nconstraints = [\"window <= seats\"]", &grid);
    swept(&place, "constraint", &[]);
    assert_eq!(points("constraint"), ["1,24 hours", "2,24 hours"]);
}

#[test]
fn screening_designs_report_which_row_is_which_point() {
    let place = place(&format!(
        "design = {{ morris = {{ walks = 4 }} }}\n\"{SEATS}\" = [1, 2]\n\"people.core.context\" = [0.5]\n"
    ));
    let results = swept(&place, "morris", &["--replicates", "2"]);
    let design = lines(&results, "design.csv");
    let points = lines(&results, "points.csv");
    assert_eq!(design.len(), 1 + 4 * 3);
    assert!(points.len() < design.len(), "rows with the same values share a point");
    assert!(
        design[1..]
            .iter()
            .all(|row| points.iter().any(|point| point.starts_with(&row[row.len() - 12..])))
    );
}

#[test]
fn a_target_decides_how_often_a_point_is_run() {
    let place = four();
    let top = "replicates = { min = 4, max = 40, batch = 3, until = { metric = \"delay_p90_days\", half_width = 1.5 } }";
    write(&place, top, &format!("\"{WINDOW}\" = [\"24 hours\", \"14 days\"]\n"));
    let whole = swept(&place, "one", &["--threads", "1"]);
    assert_same(&swept(&place, "four", &["--threads", "4"]), &whole);
    let runs = lines(&whole, "runs.csv");
    let count = |window: &str| runs.iter().filter(|row| row.contains(window)).count();
    let short = count(",24 hours,");
    let long = count(",14 days,");
    assert!(
        (short - 4) % 3 == 0 && short + long < 80 && short >= 7 && short != long,
        "{short} and {long}"
    );
    // So short a sweep can end before the signal arrives.
    let killed = (0..20).map(|attempt| format!("killed-{attempt}")).find(|out| {
        let mut child = place.spawn(&["sweep", "what.toml", "--resume", "--out", out]);
        place.wait_for_rows(&mut child, out, whole["runs.csv"].len() as u64 / 2);
        kill(child)
    });
    assert_same(&swept(&place, &killed.expect("a kill arrives in time"), &["--resume"]), &whole);
}

#[test]
fn json_of_a_sweep_has_the_shape_that_the_help_promises() {
    let place = four();
    let output = place.folkmoot(&["sweep", "what.toml", "--json", "--replicates", "3"]);
    let object: Value = serde_json::from_str(&stdout(&output)).expect("one object");
    let keys = |value: &Value| {
        value
            .as_object()
            .map(|object| object.keys().cloned().collect::<Vec<String>>())
            .unwrap_or_default()
    };
    assert_eq!(
        keys(&object),
        [
            "experiment",
            "model_version",
            "points",
            "runs",
            "runs_failed",
            "scenario",
            "seed",
            "value_unit"
        ]
    );
    let point = &object["points"][3];
    assert_eq!((&point["axes"][WINDOW], &point["axes"][SEATS]), (&"7 days".into(), &3.into()));
    assert_eq!(
        keys(&point["metrics"]["harm_passed_share"]),
        ["high", "low", "mean", "method", "n", "sd"]
    );
    let again = place.folkmoot(&["sweep", "what.toml", "--json", "--replicates", "3", "--resume"]);
    assert_eq!(
        (stdout(&again), stderr(&again).as_str()),
        (stdout(&output), "already complete, nothing to do: output/what\n")
    );
    let dry = place.folkmoot(&["sweep", "what.toml", "--json", "--dry-run"]);
    let object: Value = serde_json::from_str(&stdout(&dry)).expect("one object");
    assert_eq!((&object["points"], &object["runs"]), (&4.into(), &48.into()));
}

#[test]
fn a_text_of_several_lines_has_one_line_in_tables() {
    let place = place("question = [\"x\", \"a\\nb\"]\n");
    swept(&place, "lines", &["--replicates", "2"]);
    let verified = place.folkmoot(&["verify", "lines"]);
    assert!(stdout(&verified).contains("4 of 4 rerun"), "{}", stdout(&verified));
    swept(&place, "lines", &["--replicates", "3", "--resume"]);
}

#[test]
fn a_seed_that_is_varied_is_used() {
    let place = place("\"seed\" = [1, 2, 3]\n");
    let results = swept(&place, "seeds", &["--replicates", "1"]);
    let mut values: Vec<String> = lines(&results, "runs.csv")
        .iter()
        .skip(1)
        .filter_map(|row| row.split(',').nth(9).map(str::to_owned))
        .collect();
    values.sort();
    values.dedup();
    assert!(values.len() > 1, "another seed, another run: {values:?}");
    assert_eq!(
        code(&place.folkmoot(&["verify", "seeds"])),
        0,
        "the copy of the experiment gives the same rows"
    );
}

#[test]
fn an_experiment_to_start_from_can_be_swept() {
    let place = Place::new();
    for args in [
        &["new", "--experiment"][..],
        &["new", "partnership"],
        &["sweep", "experiment.toml", "--replicates", "2"],
    ] {
        place.printed(args);
    }
}

#[test]
#[ignore = "slow"]
fn comments_of_the_experiment_to_start_from_can_be_taken_over() {
    let place = Place::new();
    place.folkmoot(&["new", "--experiment"]);
    let with_series = r#""request_wait_days", "delivered_value_per_month"]"#;
    let text = place.read("experiment.toml").replace(r#""request_wait_days"]"#, with_series);
    let taken_over = |line: &str| match line.strip_prefix("# ") {
        Some(rest)
            if ["\"", "[", "design = ", "constraints", "report_every"]
                .iter()
                .any(|start| rest.starts_with(start)) =>
        {
            rest.to_owned()
        }
        _ => line.replace("partnership.toml", "small.toml"),
    };
    let lines: Vec<String> = text.lines().map(taken_over).collect();
    place.write("experiment.toml", lines.join("\n"));
    let dry = place.folkmoot(&["sweep", "experiment.toml", "--dry-run"]);
    assert!(
        stdout(&dry).contains("182 settings of 7 levers in 16 worlds"),
        "{}{}",
        stdout(&dry),
        stderr(&dry)
    );
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "gate"]
fn levers_make_a_picture_however_many_they_are() {
    let place = four().with_plots("all");
    let drawn = |name: &str| {
        place
            .results(name)
            .keys()
            .filter(|file| file.starts_with("plots/"))
            .cloned()
            .collect::<Vec<String>>()
    };
    swept(&place, "two", &["--replicates", "2"]);
    write(&place, "", &format!("\"{SEATS}\" = [1, 3]\n"));
    swept(&place, "one", &["--replicates", "2"]);
    assert_eq!(
        (drawn("one"), drawn("two")),
        (drawn("two"), vec!["plots/levers.png".to_owned(), "plots/levers.svg".to_owned()])
    );
    write(
        &place,
        "",
        &format!(
            "\"{SEATS}\" = [1, 3]\n\"{WINDOW}\" = [\"1 day\"]\n\"people.core.count\" = [3, 4]\n"
        ),
    );
    swept(&place, "three", &["--replicates", "2"]);
    assert_eq!(drawn("three"), drawn("two"));
    let svg = String::from_utf8_lossy(&place.results("two")["plots/levers.svg"]).into_owned();
    assert!(svg.contains("Harmful or dishonest requests passed") && !svg.contains("NaN"));
}

#[test]
fn worlds_have_dice_of_their_own_and_one_run_gives_their_rows_again() {
    let place = four();
    let worlds = "\n[worlds]\n\"people.core.context\" = [0.3, 0.7]\n";
    write(&place, "replicates = 3", &format!("\"{SEATS}\" = [1, 3]\n{worlds}"));
    let results = swept(&place, "worlds", &[]);
    let points = lines(&results, "points.csv");
    assert_eq!(points[0], format!("point,{SEATS},people.core.context,seed"));
    let seeds: Vec<&str> = points[1..].iter().filter_map(|row| row.rsplit(',').next()).collect();
    assert!(seeds[0] == seeds[2] && seeds[1] == seeds[3] && seeds[0] != seeds[1], "{seeds:?}");
    let seats = format!("{SEATS}=3");
    let one = [
        "run",
        "small.toml",
        "--set",
        &seats,
        "--set",
        "people.core.context=0.7",
        "--seed",
        seeds[3],
        "--replicates",
        "3",
    ];
    place.printed(&[&one[..], &["--out", "one"]].concat());
    // Behind run, point, replicate, status and two axes.
    let metrics = |rows: Vec<String>, stem: usize| -> Vec<String> {
        let cells = |row: &String| {
            row.split(',').skip(stem).map(str::to_owned).collect::<Vec<String>>().join(",")
        };
        rows.iter().map(cells).collect()
    };
    let last =
        lines(&results, "runs.csv").into_iter().filter(|row| row.contains(",3,0.7,")).collect();
    assert_eq!(
        metrics(last, 6),
        metrics(lines(&place.results("one"), "runs.csv")[1..].to_vec(), 4)
    );
}

#[test]
fn sampled_levers_get_no_credit_for_each_other() {
    let place = four();
    // The window moves the delay by days, the context of a partner hardly.
    let levers = format!(
        "design = {{ latin_hypercube = {{ samples = 24 }} }}\n\"{WINDOW}\" = {{ uniform = [1, 30], whole = true, unit = \"days\" }}\n\
         \"people.core.context\" = [0.5, 0.50001]\n"
    );
    write(&place, "replicates = 2", &levers);
    swept(&place, "sampled", &[]);
    let done = stdout(&place.folkmoot(&[
        "summarize",
        "sampled",
        "--by",
        "people.core.context",
        "--metrics",
        "delay_p90_days",
    ]));
    assert!(
        done.lines().any(|row| row.starts_with("0.5") && row.contains(" ~ "))
            && done.contains("mean over draws of the other levers"),
        "{done}"
    );
}

#[test]
fn a_study_holds_its_own_control() {
    let place = four();
    let levers = "\"decisions.operational.route.review\" = [\"none\", \"unchanged\"]\n\"exit\" = [\"none\", \"unchanged\"]\n";
    write(&place, "replicates = 2", levers);
    let results = swept(&place, "control", &[]);
    let ids: Vec<String> =
        lines(&results, "points.csv")[1..].iter().map(|row| row[..12].to_owned()).collect();
    place.printed(&["run", "small.toml", "--replicates", "2", "--out", "plain"]);
    let plain = lines(&place.results("plain"), "runs.csv");
    assert!(
        plain[1].contains(&ids[3]),
        "what is unchanged is the scenario itself: {ids:?} and {}",
        plain[1]
    );
    let refused =
        place.folkmoot(&["run", "small.toml", "--set", "decisions.operational.route.reviw=none"]);
    assert!(
        code(&refused) == 2 && stderr(&refused).contains("did you mean `review`?"),
        "{}",
        stderr(&refused)
    );
}

#[test]
fn a_part_that_is_taken_out_has_nothing_to_vary_and_stands_beside_the_others() {
    let place = four();
    let levers = format!(
        "\"decisions.operational.route.review\" = [\"none\", \"unchanged\"]\n\"{SEATS}\" = [1, 2]\n"
    );
    write(&place, "replicates = 4", &levers);
    let points = lines(&swept(&place, "control", &[]), "points.csv");
    let cells: Vec<&str> = points[1..].iter().map(|row| &row[13..]).collect();
    assert_eq!(cells, ["none,none", "unchanged,1", "unchanged,2"]);
    let told = stdout(&place.folkmoot(&[
        "summarize",
        "control",
        "--by",
        SEATS,
        "--metrics",
        "delay_p90_days",
    ]));
    assert!(
        told.contains("3 settings of seats, 12 runs") && !told.contains("no paired runs"),
        "{told}"
    );
}

#[test]
fn a_control_is_paired_with_every_value_of_the_levers_inside_its_missing_part() {
    let place = four();
    let levers = format!(
        "\"decisions.operational.route.review\" = [\"none\", \"unchanged\"]\n\
         \"{WINDOW}\" = [\"1 day\", \"14 days\"]\n\"{SEATS}\" = [1, 2]\n"
    );
    write(&place, "replicates = 8", &levers);
    swept(&place, "control", &[]);

    let arguments = ["summarize", "control", "--by", WINDOW, "--metrics", "request_wait_days"];
    let told = stdout(&place.folkmoot(&arguments));
    let told = told.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(told.contains("highest with time to object = 14 days"), "{told}");
    assert!(!told.contains("no paired runs"), "{told}");
}

#[test]
fn worlds_that_are_listed_are_no_sample_of_others() {
    let place = four();
    // Nobody is dishonest in one of the two: what differs between them is no luck.
    let worlds = "\n[worlds]\n\"adversary\" = [\"none\", \"unchanged\"]\n";
    write(
        &place,
        "replicates = 12",
        &format!("\"{WINDOW}\" = [\"24 hours\", \"14 days\"]\n{worlds}"),
    );
    swept(&place, "listed", &[]);
    let done = place.folkmoot(&["summarize", "listed", "--json", "--metrics", "delay_p90_days"]);
    let found: serde_json::Value = serde_json::from_str(&stdout(&done)).expect("an object");
    let metric = &found["settings"][1]["metrics"]["delay_p90_days"];
    assert_eq!((&metric["n"], &metric["difference"]["n"]), (&24.into(), &24.into()));
    assert_eq!(metric["standing"], "behind");
}

/// A folder whose scenario has a table of members, so that their group's pledge has no effect.
fn with_overridden_pledge(axes: &str) -> Place {
    let place = Place::new();
    place.write("donors.csv", "name,pledge\nAsh,10000\nBirch,20000\n");
    let donors =
        "\n[people.donors]\narchetype = \"institutional_funder\"\ntable = \"donors.csv\"\n";
    place.write("small.toml", place.read("small.toml") + donors);
    write(&place, "replicates = 2", axes);
    place
}

#[test]
#[ignore = "gate"]
fn every_design_warns_once_at_an_axis_that_has_no_effect() {
    let pledge = "\"people.donors.pledge\" = { from = 1000, to = 4000, step = 1000 }";
    let context = "\"people.core.context\" = { from = 0.2, to = 0.8, step = 0.2 }";
    for head in [
        "",
        "[worlds]",
        "design = { latin_hypercube = { samples = 8 } }",
        "design = { morris = { walks = 4 } }",
        "[worlds]\ndesign = { saltelli = { samples = 8 } }",
    ] {
        let place = with_overridden_pledge(&format!("{head}\n{pledge}\n{context}\n"));
        let said = place.exits("sweep what.toml --dry-run", 0);
        assert_eq!(said.matches("warning: this key has no effect").count(), 1, "{head}: {said}");
        assert!(said.contains("--> what.toml:") && said.contains(pledge), "{head}: {said}");
    }
}

#[test]
fn a_lever_whose_values_give_the_same_runs_is_named_and_no_other() {
    let levers = format!(
        "\"people.donors.pledge\" = [1000, 9000]\n\"{WINDOW}\" = [\"1 day\", \"7 days\"]\n"
    );
    let text = with_overridden_pledge(&levers).printed(&["sweep", "what.toml"]);
    assert!(text.contains("No result changes with money of the donors: all values"), "{text}");
}

#[test]
#[ignore = "gate"]
fn an_idle_axis_is_named_where_no_two_points_differ_in_it_alone() {
    let axes = format!(
        "\"people.donors.pledge\" = [1000, 9000]\n\"{WINDOW}\" = [\"1 day\", \"7 days\"]\n"
    );
    for (command, head) in [
        ("sweep", "design = \"zip\""),
        ("sweep", "[worlds]"),
        ("sweep", "design = { latin_hypercube = { samples = 4 } }"),
        ("sensitivity", "design = { morris = { walks = 6 } }"),
    ] {
        let place = with_overridden_pledge(&format!("{head}\n{axes}"));
        let text = place.printed(&[command, "what.toml", "--plots", "none"]);
        assert!(text.starts_with("No result changes with money of the donors"), "{head}: {text}");
        assert_eq!(text.matches("No result").count(), 1, "{head}: {text}");
    }
}

#[test]
fn an_axis_is_not_idle_if_only_some_of_its_values_give_the_same_runs() {
    // Pledges change nothing here, and every request is above both low limits.
    let axes = r#"design = "zip"
"people.donors.pledge" = [1000, 1000, 9000]
"decisions.operational.route.review.when.cost_above" = [1, 2, 900_000]
"#;
    let text = with_overridden_pledge(axes).printed(&["sweep", "what.toml", "--plots", "none"]);
    assert!(text.starts_with("No result changes with money of the donors in"), "{text}");
    assert_eq!(text.matches("No result").count(), 1, "{text}");
}

#[cfg(feature = "plots")]
#[test]
fn a_plot_marks_the_rules_of_today_only_if_they_are_among_its_settings() {
    for (window, is_marked) in [("1 day", false), ("72 hours", true)] {
        let place =
            place(&format!("\"{WINDOW}\" = [\"7 days\", \"{window}\"]\n\"{SEATS}\" = [1, 2, 3]\n"));
        swept(&place, "map", &["--replicates", "2"]);
        assert_eq!(
            place.read("map/plots/levers.svg").contains("Ring: the rules"),
            is_marked,
            "{window}"
        );
    }
}

#[test]
fn a_sampled_value_is_never_called_ambiguous() {
    let place = place(
        "design = { morris = { walks = 6 } }\n\"people.core.tokens\" = { uniform = [1, 200] }\n",
    );
    let said = place.exits("sweep what.toml --dry-run", 0);
    assert!(!said.contains("decimal point"), "{said}");
}

#[test]
fn sixteen_threads_give_the_bytes_of_one() {
    use folkmoot_runs::plan::{Overrides, Plan};
    use folkmoot_sweep::execution::RunOptions;
    use folkmoot_sweep::{SweepRequest, sweep};

    let place = Place::new();
    let experiment = r#"
        schema = 1
        question = "?"
        scenario = "small.toml"
        replicates = 8
        metrics = ["stop_share_lead"]
        set.horizon = "30 days"
        levers."people.core.context" = [0.5, 0.9]
    "#;
    place.write("e.toml", experiment);
    let plan = Plan::load(&place.path("e.toml"), Overrides::default()).unwrap();

    let [one, sixteen] = [1, 16].map(|threads| {
        let out = place.path(&format!("out{threads}"));
        let plots = folkmoot_plots::Plots::None;
        let how = RunOptions { threads, plots, ..RunOptions::new("", &out) };
        let request = SweepRequest { plan: &plan, shard: None, parts: None, how };
        sweep(&request, &std::sync::atomic::AtomicBool::new(false), &mut |_| {}).unwrap();
        place.read(&format!("out{threads}/runs.csv"))
    });
    assert_eq!(one.lines().count(), 17);
    assert_eq!(one, sixteen);
}
