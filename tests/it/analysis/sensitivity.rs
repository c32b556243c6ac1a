//! Sensitivity as people and programs meet it: what the tables say is what is told, whoever made
//! the folder, and every wrong request is refused.

use crate::support::{Place, SEATS, WINDOW, assert_same, code, signal, stderr, stdout};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;

const CONTEXT: &str = "people.core.context";
const EVERY: &str = "bodies.core.meets.every";

/// Three inputs in a design.
fn three(design: &str) -> String {
    format!(
        "[worlds]\ndesign = {design}\n\"{CONTEXT}\" = {{ uniform = [0.3, 0.9] }}\n\"{EVERY}\" = {{ from = 3, to = 30, step = 3, unit = \
         \"days\" }}\n\"{SEATS}\" = {{ from = 1, to = 4, step = 1 }}\n"
    )
}

/// A folder with the small scenario and an experiment over it.
fn place(axes: &str) -> Place {
    let place = Place::new();
    write(&place, "", axes);
    place
}

fn write(place: &Place, top: &str, axes: &str) {
    let head =
        "schema = 1\nquestion = \"What matters?\"\nscenario = \"small.toml\"\nreplicates = 6\n";
    let text =
        format!("{head}metrics = [\"harm_passed_share\", \"delay_p90_days\"]\n{top}\n{axes}");
    place.write("what.toml", text);
}

/// A table as rows of cells, without its header.
fn table(place: &Place, path: &str) -> Vec<Vec<String>> {
    let mut reader =
        csv::Reader::from_path(place.path(path)).unwrap_or_else(|error| panic!("{path}: {error}"));
    reader
        .records()
        .map(|row| row.expect("it is a table").iter().map(str::to_owned).collect())
        .collect()
}

/// The estimates of a folder by metric, input and measure.
fn estimates(place: &Place, folder: &str) -> BTreeMap<[String; 3], f64> {
    let rows = table(place, &format!("{folder}/sensitivity.csv"));
    let key = |row: &Vec<String>| [0, 1, 2].map(|cell| row[cell].clone());
    rows.iter().map(|row| (key(row), row[3].parse().expect("an estimate is a number"))).collect()
}

/// The mean of a metric at each row of the design.
fn levels(place: &Place, folder: &str, metric: &str) -> Vec<f64> {
    let mut reader =
        csv::Reader::from_path(place.path(&format!("{folder}/runs.csv"))).expect("there are runs");
    let column = reader
        .headers()
        .expect("a header")
        .iter()
        .position(|id| id == metric)
        .expect("the metric has a column");
    let mut sums: BTreeMap<String, (f64, f64)> = BTreeMap::new();
    for row in reader.records().map(|row| row.expect("a row")) {
        let sum = sums.entry(row[1].to_owned()).or_default();
        if let Ok(value) = row[column].parse::<f64>() {
            (sum.0, sum.1) = (sum.0 + value, sum.1 + 1.0);
        }
    }
    design(place, folder).iter().map(|point| sums[point].0 / sums[point].1).collect()
}

/// The point of each row of the design.
fn design(place: &Place, folder: &str) -> Vec<String> {
    let own = place.path(&format!("{folder}/design.csv")).exists();
    let (name, column) = if own { ("design.csv", 1) } else { ("points.csv", 0) };
    table(place, &format!("{folder}/{name}")).into_iter().map(|row| row[column].clone()).collect()
}

#[test]
fn an_experiment_is_swept_and_its_effects_are_those_of_its_tables() {
    let place = place(&three("{ morris = { walks = 6 } }"));
    let text = place.printed(&["sensitivity", "what.toml"]);
    let first = text.lines().next().expect("it says something");
    assert!(
        first.starts_with("harm_passed_share depends most on ")
            && first.contains(" points over its range ("),
        "{first}"
    );
    for part in [
        "What matters?",
        "Morris screening: 6 walks over 3 inputs; ",
        "mu*",
        "Simulation noise accounts for ",
    ] {
        assert!(text.contains(part), "`{part}` in\n{text}");
    }
    // By hand: rows in walks of four; the context goes up or down by half its range where its value
    // changes.
    let levels = levels(&place, "output/what", "delay_p90_days");
    let points = table(&place, "output/what/points.csv");
    let design = fs::read_to_string(place.path("output/what/design.csv")).unwrap_or_default();
    let point_of: Vec<&Vec<String>> = if design.is_empty() {
        points.iter().collect()
    } else {
        let find = |id: &str| points.iter().find(|point| point[0] == id).expect("a row is a point");
        design.lines().skip(1).map(|row| find(row.split(',').nth(1).expect("two cells"))).collect()
    };
    assert_eq!(levels.len(), 24);
    let mut effects = Vec::new();
    for at in (1..24).filter(|at| at % 4 != 0) {
        let context = |at: usize| point_of[at][1].parse::<f64>().expect("a number");
        let step = context(at) - context(at - 1);
        if step.abs() > 1e-9 {
            assert!((step.abs() - 0.3).abs() < 1e-9, "half of the range: {step}");
            effects.push((levels[at] - levels[at - 1]) / (step.signum() * 0.5));
        }
    }
    assert_eq!(effects.len(), 6);
    let found = estimates(&place, "output/what");
    let of = |measure: &str| found[&["delay_p90_days", CONTEXT, measure].map(str::to_owned)];
    let mean = |values: &mut dyn Iterator<Item = f64>| values.sum::<f64>() / 6.0;
    assert!((of("mu") - mean(&mut effects.iter().copied())).abs() < 1e-9);
    assert!((of("mu_star") - mean(&mut effects.iter().map(|effect| effect.abs()))).abs() < 1e-9);
    assert!(
        of("floor") > 0.0
            && found.contains_key(&["delay_p90_days", "", "noise_share"].map(str::to_owned))
    );
    if cfg!(feature = "plots") {
        let svg = place.read("output/what/plots/sensitivity.svg");
        assert!(
            svg.contains("Harmful or dishonest requests passed: depends most on ")
                && !svg.contains("NaN")
        );
    }
}

#[test]
#[ignore = "gate"]
fn the_answer_is_the_same_whoever_made_the_folder_and_is_made_anew_when_the_sweep_grows() {
    let place = place(&three("{ morris = { walks = 4 } }"));
    place.printed(&["sensitivity", "what.toml", "--threads", "1"]);
    let whole = place.results("output/what");
    assert!(whole.contains_key("sensitivity.csv"));
    let hash = place.manifest("output/what")["result_hash"].clone();
    let again = place.printed(&["sensitivity", "output/what", "--json"]);
    assert_same(&place.results("output/what"), &whole);
    assert_eq!(
        place.manifest("output/what")["result_hash"],
        hash,
        "what is made of results is no part of them"
    );
    let json: Value = serde_json::from_str(&again).expect("it is JSON");
    assert_eq!(
        (&json["design"], &json["answers"][0]["metric"]),
        (&"morris".into(), &"harm_passed_share".into())
    );
    for part in ["0/2", "1/2"] {
        place.printed(&["sweep", "what.toml", "--out", "parts", "--shard", part]);
    }
    place.printed(&["merge", "parts", "--out", "merged"]);
    place.printed(&["sensitivity", "merged"]);
    assert_same(&place.results("merged"), &whole);
    // The same line takes up a sweep that is there, and more replicates give another answer.
    place.printed(&["sensitivity", "what.toml"]);
    assert_same(&place.results("output/what"), &whole);
    place.printed(&["sweep", "what.toml", "--replicates", "8", "--resume"]);
    assert_ne!(place.results("output/what")["sensitivity.csv"], whole["sensitivity.csv"]);
}

#[test]
#[ignore = "gate"]
fn saltellis_design_gives_indices_for_each_setting_of_the_levers() {
    let place = place(&format!(
        "[levers]\n\"{WINDOW}\" = [\"1 day\", \"7 days\"]\n\n{}",
        three("{ saltelli = { samples = 16 } }")
    ));
    let text = place.printed(&["sensitivity", "what.toml", "--metrics", "harm_passed_share"]);
    let firsts: Vec<&str> = text.lines().take(2).collect();
    for (line, value) in firsts.iter().zip(["1 day", "7 days"]) {
        assert!(
            line.starts_with(&format!("harm_passed_share, where {WINDOW} = {value}, depends ")),
            "{line}"
        );
    }
    let rows = table(&place, "output/what/sensitivity.csv");
    assert!(rows.iter().all(|row| row[0] == "harm_passed_share" && row[8].starts_with(&format!("{WINDOW} = "))));
    // By hand, of the first setting: blocks of A, A with one input from B after the other, B.
    let levels = &levels(&place, "output/what", "harm_passed_share")[..16 * 5];
    let mut ends = Vec::new();
    let mut squares = 0.0;
    for block in levels.chunks(5) {
        ends.extend([block[0], block[4]]);
        squares += 0.5 * (block[0] - block[1]) * (block[0] - block[1]) / 16.0;
    }
    let mean = ends.iter().sum::<f64>() / 32.0;
    let variance = ends.iter().map(|level| (level - mean) * (level - mean)).sum::<f64>() / 32.0;
    let total = rows
        .iter()
        .find(|row| row[1] == CONTEXT && row[2] == "total_order" && row[8].ends_with("1 day"));
    let total: f64 = total.expect("there is an index")[3].parse().expect("a number");
    assert!((total - squares / variance).abs() < 1e-9, "{total} {}", squares / variance);
}

#[test]
#[ignore = "gate"]
fn any_other_design_is_taken_as_it_is() {
    let place = place(&format!(
        "{}\"exit.takes\" = [\"own_uncommitted\", \"deposit\"]\n",
        three("{ latin_hypercube = { samples = 60 } }")
    ));
    let text = place.printed(&["sensitivity", "what.toml"]);
    assert!(text.contains("of 1 by PAWN (") && text.contains("rank correlation"), "{text}");
    let found = estimates(&place, "output/what");
    let has = |input: &str, measure: &str| {
        found.contains_key(&["harm_passed_share", input, measure].map(str::to_owned))
    };
    assert!(
        has(CONTEXT, "prcc")
            && has(CONTEXT, "floor")
            && has("exit.takes", "pawn")
            && !has("exit.takes", "prcc")
    );
    let context = found[&["harm_passed_share", CONTEXT, "prcc"].map(str::to_owned)];
    assert!(context < -0.35, "those who know more see more harm: {context}");
}

#[test]
#[ignore = "gate"]
fn an_axis_that_repeats_another_is_named_and_blanks_nothing() {
    let linked = "\"people.strategic_partners.context\" = { uniform = [0.1, 0.7] }\n\"people.domain_expert.context\" = { uniform = \
                  [\"strategic_partners.context\", \"strategic_partners.context\"] }\n";
    let place = place(&(three("{ latin_hypercube = { samples = 60 } }") + linked));
    let text = place.printed(&["sensitivity", "what.toml"]);
    let warning = "warning: strategic_partners.context and domain_expert.context vary together: ";
    assert_eq!(text.matches(warning).count(), 1, "{text}");
    let found = estimates(&place, "output/what");
    let of = |input: &str, measure: &str| {
        found.get(&["harm_passed_share", input, measure].map(str::to_owned)).copied()
    };
    let context = of(CONTEXT, "prcc").expect("it moves alone");
    assert!(context < -0.35, "those who know more see more harm: {context}");
    let [one, other] = ["strategic_partners", "domain_expert"]
        .map(|who| of(&format!("people.{who}.context"), "prcc_together"));
    assert!(one.is_some() && one == other, "{one:?} {other:?}");
    let json: Value =
        serde_json::from_str(&place.printed(&["sensitivity", "output/what", "--json"]))
            .expect("it is JSON");
    assert_eq!(
        json["answers"][0]["together"],
        serde_json::json!([["people.strategic_partners.context", "people.domain_expert.context"]])
    );
}

/// Puts other values of a metric into the rows of a folder, each by the id of its point.
fn rewrite(place: &Place, folder: &str, metric: &str, value: impl Fn(&str) -> Option<f64>) {
    let path = place.path(&format!("{folder}/runs.csv"));
    let mut reader = csv::Reader::from_path(&path).expect("there are runs");
    let header = reader.headers().expect("a header").clone();
    let column = header.iter().position(|id| id == metric).expect("the metric has a column");
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record(&header).expect("it fits into memory");
    for row in reader.records().map(|row| row.expect("a row")) {
        let other = value(&row[1]).map_or_else(String::new, |value| value.to_string());
        let cells =
            row.iter().enumerate().map(|(place, cell)| if place == column { &other } else { cell });
        writer.write_record(cells).expect("it fits into memory");
    }
    fs::write(path, writer.into_inner().expect("it fits into memory"))
        .expect("the file can be written");
}

#[test]
#[ignore = "gate"]
fn a_small_effect_that_is_sure_is_reported_by_its_rank_correlation() {
    let place = place(&three("{ latin_hypercube = { samples = 60 } }"));
    place.printed(&["sensitivity", "what.toml", "--replicates", "1"]);
    let points: BTreeMap<String, Vec<String>> = table(&place, "output/what/points.csv")
        .into_iter()
        .map(|row| (row[0].clone(), row))
        .collect();
    let number = |id: &str, axis: usize| points[id][axis].parse::<f64>().expect("a number");
    // Columns: point, context, period, seats.
    rewrite(&place, "output/what", "delay_p90_days", |id| {
        Some(100.0 * number(id, 1) + number(id, 3))
    });
    let text = place.printed(&["sensitivity", "output/what", "--metrics", "delay_p90_days"]);
    let found = estimates(&place, "output/what");
    let of = |measure: &str| found[&["delay_p90_days", SEATS, measure].map(str::to_owned)];
    assert!(of("pawn") < of("floor") && of("prcc") > of("prcc_floor"), "{text}");
    let first = text.lines().next().expect("there are lines");
    assert!(
        first.ends_with("; then on objections.seats; 1 of 3 inputs has no significant effect"),
        "{first}"
    );
}

#[test]
#[ignore = "gate"]
fn where_values_are_missing_the_answer_says_how_much_is_left() {
    for (rule, size, what) in
        [("morris = { walks = 6 }", 4, "walks"), ("saltelli = { samples = 16 }", 5, "samples")]
    {
        let place = place(&three(&format!("{{ {rule} }}")));
        place.printed(&["sensitivity", "what.toml", "--replicates", "2"]);
        let rows = design(&place, "output/what");
        let left = if what == "walks" { 1 } else { 9 };
        let some = &rows[..left * size];
        let values = |id: &str| {
            rows.iter().position(|row| row == id).filter(|_| some.iter().any(|row| row == id))
        };
        rewrite(&place, "output/what", "delay_p90_days", |id| values(id).map(|place| place as f64));
        let text = place.printed(&["sensitivity", "output/what", "--metrics", "delay_p90_days"]);
        let (first, second) = text.split_once('\n').expect("there are lines");
        assert!(first.contains(&format!(" in {left} of {} {what}", rows.len() / size)), "{first}");
        assert!(what != "walks" || !first.contains(" to "), "one walk has no interval: {first}");
        assert!(second.starts_with("warning: delay_p90_days has a value in "), "{second}");
        let json: Value = serde_json::from_str(&place.printed(&[
            "sensitivity",
            "output/what",
            "--metrics",
            "delay_p90_days",
            "--json",
        ]))
        .expect("JSON");
        let answer = &json["answers"][0];
        assert_eq!(answer["runs"], 2 * table(&place, "output/what/points.csv").len());
        assert!(
            answer["runs_with_value"].as_u64() < answer["runs"].as_u64()
                && answer["warnings"][0].is_string(),
            "{answer}"
        );
    }
}

#[test]
#[cfg_attr(not(unix), ignore = "sends a Unix signal")]
fn an_interrupted_sweep_is_refused() {
    let place = place(&three("{ morris = { walks = 4 } }"));
    let mut child =
        place.spawn(&["sweep", "what.toml", "--replicates", "1000000", "--out", "stopped"]);
    place.wait_for_rows(&mut child, "stopped", 5_000);
    signal("INT", &child);
    assert_eq!(code(&child.wait_with_output().expect("it ends")), 130);
    let output = place.folkmoot(&["sensitivity", "stopped"]);
    assert!(
        stderr(&output)
            .starts_with("error: expected a finished sweep, found a sweep that is interrupted, "),
        "{}",
        stderr(&output)
    );
    assert!(
        stderr(&output).ends_with(
            "hint: `folkmoot sweep what.toml --replicates 1000000 --resume` finishes it\n"
        )
    );
    assert_eq!(code(&output), 2);
    assert!(!place.path("stopped/sensitivity.csv").exists());
}

#[test]
#[ignore = "gate"]
fn too_few_rows_and_designs_with_gaps_are_refused() {
    let place = Place::new();
    write(&place, "", &format!("[levers]\n\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n"));
    let output = place.folkmoot(&["sensitivity", "what.toml", "--out", "grid"]);
    assert!(
        stderr(&output).starts_with("error: expected at least 20 points, found 2\n"),
        "{}",
        stderr(&output)
    );
    write(&place, "constraints = [\"seats <= 3\"]", &three("{ morris = { walks = 5 } }"));
    let output = place.folkmoot(&["sensitivity", "what.toml", "--out", "gaps"]);
    let gaps = "error: expected every row of the design, found ";
    assert!(
        stderr(&output).starts_with(gaps)
            && stderr(&output).contains("let a bound refer to another axis"),
        "{}",
        stderr(&output)
    );
    let both = format!(
        "[levers]\ndesign = {{ morris = {{ walks = 4 }} }}\n\"{WINDOW}\" = {{ from = 1, to = 4, step = 1, unit = \"days\" }}\n"
    );
    write(&place, "", &format!("{both}{}", three("{ morris = { walks = 4 } }")));
    let output =
        place.folkmoot(&["sensitivity", "what.toml", "--out", "both", "--replicates", "1"]);
    assert!(
        stderr(&output).starts_with(
            "error: expected a single Morris or Saltelli design, found a design for levers and"
        ),
        "{}",
        stderr(&output)
    );
}

#[test]
fn a_bound_that_is_another_axis_holds_in_every_row() {
    let place = place(
        "[worlds]\ndesign = { morris = { walks = 5 } }\n\"people.core.count\" = { from = 3, to = 6, step = 1 }\n\
         \"adversary.insiders.seats\" = { from = 1, to = \"core.count\", step = 1 }\n",
    );
    place.printed(&["sensitivity", "what.toml"]);
    let rows = table(&place, "output/what/points.csv");
    let number = |cell: &str| cell.parse::<u32>().expect("a number");
    assert!(
        rows.iter().all(|row| number(&row[2]) <= number(&row[1]))
            && rows.iter().any(|row| number(&row[2]) > 3),
        "{rows:?}"
    );
}

#[test]
#[ignore = "slow"]
fn a_scenario_is_told_what_it_hangs_on_that_nobody_set() {
    let place = Place::new();
    let args = [
        "sensitivity",
        "small.toml",
        "--replicates",
        "6",
        "--metrics",
        "harm_passed_share,delay_p90_days",
    ];
    let text = place.printed(&args);
    let first = text.lines().next().expect("it says something");
    assert!(first.starts_with("harm_passed_share depends "), "{first}");
    let unwrapped = text.split_whitespace().collect::<Vec<&str>>().join(" ");
    assert!(
        text.contains("change none of these metrics in any run: ")
            && unwrapped.contains("* significant at 95 %"),
        "{text}"
    );
    let rows = table(&place, "output/small-assumptions/sensitivity.csv");
    assert!(rows.iter().all(|row| row[1] != "people.lead_funder.pledge"), "its author set it");
    // By hand: the difference is that of two runs.
    let row = rows
        .iter()
        .find(|row| row[0] == "harm_passed_share" && row[1] == CONTEXT && row[2] == "half")
        .expect("it varies");
    assert_eq!(row[8], "0.3");
    let mean = |set: &[&str]| {
        let done = place.folkmoot(
            &[&["run", "small.toml", "--replicates", "6", "--json", "--force"], set].concat(),
        );
        let json: Value = serde_json::from_str(&stdout(&done)).expect("it is JSON");
        json["metrics"]["harm_passed_share"]["mean"].as_f64().expect("a number")
    };
    let difference = mean(&["--set", &format!("{CONTEXT}=0.3")]) - mean(&[]);
    let found: f64 = row[3].parse().expect("a number");
    assert!((found - difference).abs() < 1e-9, "{found} {difference}");
    let before = place.results("output/small-assumptions");
    place.printed(&[&args[..], &["--threads", "1"]].concat());
    assert_same(&place.results("output/small-assumptions"), &before);
    place.printed(&[&args[..], &["--all-parameters", "--out", "all"]].concat());
    let all = table(&place, "all/sensitivity.csv");
    assert!(
        all.len() > rows.len()
            && all.iter().any(|row| row[1] == WINDOW && row[2] == "double" && row[8] == "6 days")
    );
}

#[test]
#[ignore = "slow"]
fn an_input_whose_signed_interval_excludes_zero_is_significant_below_its_noise_floor() {
    let experiment =
        concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/experiments/morris_partnership.toml");
    let place = Place::new();
    let report = place.json(&[
        "sensitivity",
        experiment,
        "--metrics",
        "harm_passed_share",
        "--replicates",
        "2",
    ]);
    let answer = &report["answers"][0];
    let estimates = answer["estimates"].as_array().unwrap();
    let of = |input: &Value, measure: &str, key: &str| {
        let found = estimates.iter().find(|it| it["input"] == *input && it["measure"] == measure);
        found.unwrap()[key].as_f64().unwrap()
    };

    let mut n_by_sign_alone = 0;
    for input in answer["ranking"].as_array().unwrap() {
        let has_size = of(input, "mu_star", "estimate") > of(input, "floor", "estimate") + 1e-9;
        let has_sign = of(input, "mu", "low") > 1e-9 || of(input, "mu", "high") < -1e-9;
        let is_significant = answer["told"].as_array().unwrap().contains(input);
        assert_eq!(is_significant, has_size || has_sign, "{input}");
        n_by_sign_alone += usize::from(has_sign && !has_size);
    }
    assert!(n_by_sign_alone > 0);

    if cfg!(feature = "plots") {
        let plot = place.read("output/morris_partnership/plots/sensitivity.svg");
        assert!(plot.contains("14 of 19 inputs are drawn"));
    }
}
