//! `folkmoot summarize`: answers from the tables alone, ours or anybody's, and every wrong request
//! refused.

use crate::support::{Place, SEATS, WINDOW, code, refused, stderr, stdout};
use expect_test::{Expect, expect};
use folkmoot_base::random::{Key, Purpose, RandomSource};
use serde_json::Value;
use std::fs;

/// A sweep of two levers with two values each, in a folder `swept`.
fn swept() -> Place {
    let place = Place::new();
    let head = "schema = 1\nquestion = \"What if?\"\nscenario = \"small.toml\"\nreplicates = 12\n";
    let metrics = "metrics = [\"harm_passed_share\", \"delay_p90_days\"]\n";
    let levers =
        format!("[levers]\n\"{WINDOW}\" = [\"24 hours\", \"7 days\"]\n\"{SEATS}\" = [1, 3]\n");
    place.write("what.toml", format!("{head}{metrics}{levers}"));
    place.printed(&["sweep", "what.toml", "--out", "swept"]);
    place
}

/// A folder `foreign` with these tables.
fn foreign(runs: &str, points: Option<&str>) -> Place {
    let place = Place::new();
    fs::create_dir(place.path("foreign")).expect("a folder can be made");
    place.write("foreign/runs.csv", runs);
    if let Some(points) = points {
        place.write("foreign/points.csv", points);
    }
    place
}

#[track_caller]
fn object(place: &Place, args: &[&str]) -> Value {
    place.json(&[&["summarize"], args].concat())
}

fn close(found: &Value, expected: f64) {
    let found = found.as_f64().unwrap_or(f64::NAN);
    assert!((found - expected).abs() < 1e-9, "found {found}, expected {expected}");
}

#[test]
fn the_first_line_answers_and_the_tables_are_written_once() {
    let place = swept();
    let done = place.folkmoot(&["summarize", "swept"]);
    assert_eq!(code(&done), 0, "{}", stderr(&done));
    let text = stdout(&done);
    assert!(
        text.lines()
            .next()
            .is_some_and(|line| line.starts_with("Harmful or dishonest requests passed: ")),
        "{text}"
    );
    for part in [
        "what: 4 settings of window and seats, 48 runs in all.",
        "Differences are from window = 24 hours, seats = 1",
    ] {
        assert!(text.contains(part), "`{part}` in\n{text}");
    }
    assert_eq!(stderr(&done), "written: swept/settings.csv, swept/contrasts.csv\n");
    let again = place.folkmoot(&["summarize", "swept"]);
    assert_eq!((stdout(&again), stderr(&again)), (text, String::new()));
    let forced = place.folkmoot(&["summarize", "swept", "--force"]);
    assert_eq!(stderr(&forced), "written: swept/settings.csv, swept/contrasts.csv\n");
}

#[test]
fn settings_in_one_world_are_summed_up_as_the_sweep_did() {
    let place = swept();
    let before = place.read("swept/summary.csv");
    place.folkmoot(&["summarize", "swept"]);
    let settings = place.read("swept/settings.csv");
    // What is made of all runs together needs more than the rows of the metric.
    let pooled = |line: &&str| !line.contains(",power_imbalance,");
    let of_points: Vec<&str> =
        before.lines().filter(pooled).map(|line| line.split_once(',').expect("cells").1).collect();
    let whole =
        |line: &str| line.trim_end_matches(",worst,regret").trim_end_matches(",,").to_owned();
    assert_eq!(
        settings.lines().filter(pooled).map(whole).collect::<Vec<String>>(),
        of_points.into_iter().map(whole).collect::<Vec<String>>()
    );
    fs::remove_file(place.path("swept/summary.csv")).expect("it can be removed");
    let done = place.folkmoot(&["summarize", "swept"]);
    assert_eq!(stderr(&done), "written: swept/summary.csv\n");
    let after = place.read("swept/summary.csv");
    assert_eq!(
        after.lines().filter(pooled).collect::<Vec<&str>>(),
        before.lines().filter(pooled).collect::<Vec<&str>>()
    );
}

#[test]
#[ignore = "gate"]
fn what_was_made_from_a_sweep_goes_when_it_is_extended_or_replaced() {
    let place = swept();
    place.folkmoot(&["summarize", "swept"]);
    place.printed(&["sweep", "what.toml", "--out", "swept", "--replicates", "13", "--resume"]);
    assert!(
        !place.path("swept/settings.csv").exists() && !place.path("swept/contrasts.csv").exists()
    );
    place.folkmoot(&["summarize", "swept"]);
    let same =
        place.folkmoot(&["sweep", "what.toml", "--out", "swept", "--replicates", "13", "--resume"]);
    assert!(
        stderr(&same).starts_with("already complete") && place.path("swept/settings.csv").exists()
    );
    place.folkmoot(&["sweep", "what.toml", "--out", "swept", "--force"]);
    assert!(!place.path("swept/settings.csv").exists());
}

const RUNS: &str = "\
point,replicate,status,profit,captured
a,0,ok,1,0
a,1,ok,2,0
a,2,ok,3,1
b,2,ok,4,1
b,1,ok,2,0
b,0,ok,3,1
b,3,panicked,,
";

#[test]
fn tables_of_another_program_are_paired_by_replicate_in_whatever_order_they_come() {
    let place = foreign(RUNS, Some("point,rule\na,old\nb,new\n"));
    let found = object(&place, &["foreign", "--metrics", "profit,captured"]);
    assert_eq!(
        (&found["runs"], &found["runs_failed"], &found["baseline"]["rule"]),
        (&6.into(), &1.into(), &"old".into())
    );
    let [old, new] = [0, 1].map(|setting| &found["settings"][setting]["metrics"]);
    close(&old["profit"]["mean"], 2.0);
    close(&new["profit"]["mean"], 3.0);
    // Replicate by replicate 2, 0, 1: mean 1, standard deviation 1, Student's 4.302653 with two
    // degrees.
    let difference = &new["profit"]["difference"];
    close(&difference["mean"], 1.0);
    assert!(
        (difference["high"].as_f64().expect("a number") - (1.0 + 4.302_652_73 / 3.0_f64.sqrt()))
            .abs()
            < 1e-6
    );
    assert_eq!(old["profit"]["difference"], Value::Null);
    assert_eq!(
        (&new["captured"]["method"], &old["profit"]["method"]),
        (&"wilson".into(), &"t".into())
    );
    // Nobody says which way profit is better.
    assert_eq!(
        (&new["profit"]["standing"], &new["captured"]["standing"]),
        (&Value::Null, &"may_be".into())
    );
    let words = stdout(&place.folkmoot(&["summarize", "foreign", "--metrics", "profit"]));
    assert!(words.starts_with("Profit: 2.00 to 3.00"), "{words}");
    let tables = ["settings.csv", "contrasts.csv", "summary.csv"]
        .map(|name| place.path(&format!("foreign/{name}")).exists());
    assert_eq!(tables, [true; 3]);
}

#[test]
fn worlds_count_alike_and_levers_that_are_left_out_are_averaged_over() {
    let runs = "point,replicate,x\np,0,1\np,1,3\nq,0,10\nr,0,2\nr,1,6\ns,0,14\n";
    let points = "point,rule,rain\np,old,no\nq,old,yes\nr,new,no\ns,new,yes\n";
    let place = foreign(runs, Some(points));
    let found = object(&place, &["foreign", "--worlds", "rain"]);
    let [old, new] = [0, 1].map(|setting| &found["settings"][setting]["metrics"]["x"]);
    assert_eq!((&found["worlds"], &old["n"]), (&2.into(), &2.into()));
    // Worlds of 2 and 10, whatever the number of runs in each.
    close(&old["mean"], 6.0);
    // Differences of 2 and 4.
    close(&new["difference"]["mean"], 3.0);
    let by_rule = object(&place, &["foreign", "--by", "rule"]);
    let old = &by_rule["settings"][0]["metrics"]["x"];
    // Replicate 0 over both kinds of rain: 5.5; replicate 1: 3.
    close(&old["mean"], 4.25);
    assert_eq!((&by_rule["worlds"], &old["n"]), (&1.into(), &2.into()));
}

#[test]
fn one_sign_for_no_value_does_not_make_a_metric_vanish() {
    let runs =
        "point,replicate,window,day\na,0,1,10\na,1,1,-\na,2,1,20\nb,0,2,30\nb,1,2,n/a\nb,2,2,40\n";
    let place = foreign(runs, Some("point,window\na,1\nb,2\n"));
    let found = object(&place, &["foreign"]);
    let day = &found["settings"][0]["metrics"]["day"];
    assert_eq!(day["n"], 2);
    close(&day["mean"], 15.0);
    let place = foreign(&runs.replace('-', "late"), Some("point,window\na,1\nb,2\n"));
    let refused = place.folkmoot(&["summarize", "foreign"]);
    assert_eq!(code(&refused), 2);
    assert!(stderr(&refused).contains("found `late` in line 3"), "{}", stderr(&refused));
}

#[test]
fn a_column_with_more_words_than_numbers_is_there_and_its_words_are_reported() {
    let points = Some("point,window\na,1\nb,2\n");
    let runs =
        "point,replicate,harm,day,name\na,0,1,10,x\na,1,2,never,y\nb,0,3,never,z\nb,1,4,never,7\n";
    let place = foreign(runs, points);
    for args in [&["foreign"][..], &["foreign", "--metrics", "day"]] {
        refuses(
            &place,
            args,
            &expect![[r#"
                error: expected a number in `day`, found `never` in line 3
                  --> foreign/runs.csv
                hint: leave the cell empty if there is no value
            "#]],
        );
    }
    for nothing in [".", "na", "NULL"] {
        let place = foreign(&runs.replace("never", nothing), points);
        assert_eq!(
            object(&place, &["foreign", "--metrics", "day"])["settings"][0]["metrics"]["day"]["n"],
            1
        );
        let done = place.folkmoot(&["summarize", "foreign", "--metrics", "name"]);
        assert!(
            stderr(&done).starts_with("error: expected a number in `name`, found `x` in line 2"),
            "{}",
            stderr(&done)
        );
        let done = place.folkmoot(&["summarize", "foreign", "--metrics", "window"]);
        assert!(stderr(&done).contains("found the axis `window`"), "{}", stderr(&done));
    }
}

#[test]
fn a_mean_of_some_runs_says_of_how_many() {
    let runs = "point,replicate,day\na,0,10\na,1,\na,2,20\nb,0,30\nb,1,\nb,2,\n";
    let place = foreign(runs, Some("point,window\na,1\nb,2\n"));
    let text = stdout(&place.folkmoot(&["summarize", "foreign"])).replace("\n ", "");
    let lines: Vec<&str> = text.lines().take(2).collect();
    assert!(lines[0].contains("Day: 15.0 to 30.0"), "{text}");
    let warning = "day has a value in 3 of 6 runs (1 of 3 with window = 2, 2 of 3 with window = 1): the result describes only those runs, which may not be typical";
    assert_eq!(lines[1], format!("warning: {warning}"));
    let found = object(&place, &["foreign"]);
    assert_eq!(found["warnings"], serde_json::json!([warning]));
    let day = &found["settings"][1]["metrics"]["day"];
    assert_eq!((&day["runs"], &day["runs_with_value"]), (&3.into(), &1.into()));
}

#[test]
fn runs_of_one_scenario_have_one_setting() {
    let place = Place::new();
    place.folkmoot(&["run", "small.toml", "--out", "run"]);
    let done = place.folkmoot(&["summarize", "run", "--metrics", "harm_passed_share"]);
    assert_eq!((code(&done), stderr(&done)), (0, String::new()));
    assert!(
        stdout(&done).starts_with("Harmful or dishonest requests passed: "),
        "{}",
        stdout(&done)
    );
    let found = object(&place, &["run", "--metrics", "all"]);
    let metrics = found["settings"][0]["metrics"].as_object().map_or(0, serde_json::Map::len);
    let summary = place.read("run/summary.csv");
    assert_eq!(metrics, summary.lines().count() - 1);
}

#[test]
fn json_has_the_shape_that_the_help_promises() {
    let place = swept();
    let found = object(&place, &["swept"]);
    let keys = |value: &Value| {
        value.as_object().map(|of| of.keys().cloned().collect::<Vec<String>>()).unwrap_or_default()
    };
    assert_eq!(
        keys(&found),
        [
            "baseline",
            "model_version",
            "name",
            "runs",
            "runs_failed",
            "settings",
            "warnings",
            "worlds",
            "zone"
        ]
    );
    let metric = &found["settings"][3]["metrics"]["harm_passed_share"];
    let numbers = [
        "difference",
        "high",
        "low",
        "mean",
        "method",
        "n",
        "near",
        "q05",
        "q25",
        "q50",
        "q75",
        "q95",
        "regret",
    ];
    assert_eq!(
        keys(metric),
        [&numbers[..], &["runs", "runs_with_value", "sd", "standing", "worst"]].concat()
    );
    assert_eq!(
        keys(&metric["difference"]),
        ["high", "low", "mean", "n", "p", "p_holm", "variance_ratio"]
    );
    assert_eq!(found["settings"][3]["axes"][WINDOW], "7 days");
}

#[track_caller]
fn refuses(place: &Place, args: &[&str], message: &Expect) {
    refused(&place.folkmoot(&[&["summarize"], args].concat()), message);
}

#[test]
fn tables_that_do_not_fit_together_are_reported_with_the_line() {
    for (runs, points, message) in [
        (
            "replicate,x\n0,1\n",
            Some("point,rule\na,old\n"),
            "expected a column `point`, found none\n  --> foreign/runs.csv",
        ),
        (
            "point,x\na,1\nb,2\n",
            Some("point,rule\na,old\n"),
            "found the point `b` in line 3\n  --> foreign/runs.csv",
        ),
        ("point,replicate,x\na,0,1\na,0,2\n", None, "found replicate 0 of a point twice"),
        (
            "point,x\na,1\na,\n",
            Some("point,rule\na,old\na,new\n"),
            "found `a` twice\n  --> foreign/points.csv",
        ),
        (
            "point,x\na,1\nb,2\n",
            Some("point,rule\na,old\nb,old\n"),
            "found the same values at `a` and `b`",
        ),
        ("point,x\na,1\na,2,3\n", None, "found 3 cells instead of 2 in line 3"),
        ("point,x,x\na,1,2\n", None, "found the column `x` twice"),
        (
            "point,status,x\na,panicked,\n",
            None,
            "expected at least one run, found only runs that failed",
        ),
        ("point,x\n", None, "expected at least one run, found no row"),
        ("point,name\na,abc\n", None, "expected at least one metric, found no column of numbers"),
    ] {
        let place = foreign(runs, points);
        let done = place.folkmoot(&["summarize", "foreign"]);
        assert_eq!(code(&done), 2, "{}", stderr(&done));
        assert!(
            stderr(&done).contains(message) && stderr(&done).contains("\nhint: "),
            "`{message}` in\n{}",
            stderr(&done)
        );
    }
    let rows: String = (0..300).map(|row| format!("a,{row},1\n")).collect();
    let place = foreign(&format!("point,replicate,x\n{rows}a,300,many\n"), None);
    refuses(
        &place,
        &["foreign"],
        &expect![[r#"
            error: expected a number in `x`, found `many` in line 302
              --> foreign/runs.csv
            hint: leave the cell empty if there is no value
        "#]],
    );
}

#[test]
fn the_best_on_average_may_regret_more_than_another() {
    // By world: the bold rule gains 9 three times and loses 5 once, the careful one has 5 and 4;
    // the mild one nothing.
    let mut runs = "point,replicate,rule,world,delay_p90_days\n".to_owned();
    let mut points = "point,rule,world\n".to_owned();
    for (rule, days) in [("bold", [1, 1, 1, 15]), ("careful", [5, 5, 5, 6]), ("mild", [8, 8, 8, 8])]
    {
        for (world, days) in days.iter().enumerate() {
            points += &format!("{rule}{world},{rule},{world}\n");
            runs += &format!("{rule}{world},0,{rule},{world},{days}\n");
        }
    }
    let place = foreign(&runs, Some(&points));
    let found = object(&place, &["foreign", "--worlds", "world"]);
    let of = |setting: usize, what: &str| {
        found["settings"][setting]["metrics"]["delay_p90_days"][what].as_f64().expect("a number")
    };
    for (setting, expected) in
        [[4.5, 15.0, 9.0], [5.25, 6.0, 4.0], [8.0, 8.0, 7.0]].iter().enumerate()
    {
        for (what, expected) in ["mean", "worst", "regret"].iter().zip(expected) {
            assert!((of(setting, what) - expected).abs() < 1e-9, "{setting} {what}");
        }
    }
    let words = stdout(&place.folkmoot(&["summarize", "foreign", "--worlds", "world"]));
    assert!(
        words.contains(
            "Least regret: rule = careful, at most 4.00 days behind the best setting in any world."
        ),
        "{words}"
    );
}

#[test]
fn a_sampled_lever_is_reported_with_the_others_held() {
    // The window makes a day a day, the rule two days; windows are drawn, and the old rule met
    // longer ones.
    let windows = [21, 3, 18, 9, 20, 15, 12, 19, 2, 8, 1, 11, 14, 5, 6, 17];
    let mut points = "point,rule,window\n".to_owned();
    let mut runs = "point,replicate,rule,window,delay_p90_days\n".to_owned();
    for (at, window) in windows.iter().enumerate() {
        let (rule, gain) = if at < 8 { ("old", 0.0) } else { ("new", 2.0) };
        let days = f64::from(*window) - gain + 0.04 * ((at * 7 % 5) as f64 - 2.0);
        points += &format!("p{at},{rule},{window}\n");
        runs += &format!("p{at},0,{rule},{window},{days}\n");
    }
    let place = foreign(&runs, Some(&points));
    let found = object(&place, &["foreign", "--by", "rule"]);
    let difference = &found["settings"][1]["metrics"]["delay_p90_days"]["difference"];
    let [low, high] = ["low", "high"].map(|end| difference[end].as_f64().expect("a number"));
    assert!(low < -2.0 && -2.0 < high && high - low < 0.3, "{difference}");
}

#[test]
#[ignore = "gate"]
fn equal_rules_are_not_told_apart_where_a_sampled_lever_helps_one_and_harms_the_other() {
    let told = |study: u64| {
        let mut points = "point,rule,window\n".to_owned();
        let mut runs = "point,replicate,rule,window,delay_p90_days\n".to_owned();
        let mut random = RandomSource::new(study, 0).stream(
            Purpose::Resample,
            Key::of("interact"),
            Key::NONE,
            0,
        );
        for at in 0..40 {
            let window = 20.0 * random.uniform();
            let (rule, days) = if at % 2 == 0 { ("old", window) } else { ("new", 20.0 - window) };
            points += &format!("p{at},{rule},{window}\n");
            runs += &format!("p{at},0,{rule},{window},{}\n", days + random.normal());
        }
        let found = object(&foreign(&runs, Some(&points)), &["foreign", "--by", "rule"]);
        let p = &found["settings"][1]["metrics"]["delay_p90_days"]["difference"]["p"];
        p.as_f64().expect("a number") < 0.05
    };
    // One in twenty, and three standard deviations. Without the error of where windows were drawn
    // it is more than half.
    let told = (0..40).filter(|study| told(*study)).count();
    assert!(told <= 6, "{told} of 40");
}

#[test]
fn the_best_is_near_the_best_only_where_no_other_may_be_far_better() {
    let runs = |a: [f64; 4], b: [f64; 4]| {
        let rows = |id: &str, values: [f64; 4]| {
            values
                .iter()
                .enumerate()
                .map(|(at, value)| format!("{id},{at},{value}\n"))
                .collect::<String>()
        };
        format!("point,replicate,delay_p90_days\n{}{}", rows("a", a), rows("b", b))
    };
    let near = |runs: &str| {
        let place = foreign(runs, Some("point,rule\na,old\nb,new\n"));
        let found = object(&place, &["foreign"]);
        [0, 1]
            .map(|setting| found["settings"][setting]["metrics"]["delay_p90_days"]["near"].clone())
    };
    assert_eq!(near(&runs([9.0, 13.0, 10.0, 11.0], [12.0, 8.0, 11.0, 13.0])), [false, false]);
    assert_eq!(near(&runs([9.0, 13.0, 10.0, 11.0], [19.0, 23.5, 20.0, 21.0])), [true, false]);
}
