//! Published figures about real organisations, and their simulated counterparts. Each is a
//! paragraph of a file's opening comment:
//!
//! ```text
//! # Published: WHAT | VALUE | MEASURE | STATUS | REMARK | SOURCE
//! ```

use super::{Entry, all};
use crate::support::{Place, code, stderr};
use std::collections::BTreeMap;

/// How a figure relates to its simulated counterpart. The gallery defines these.
const STATUSES: [&str; 3] = ["check", "fitted", "different measure"];

type Row = BTreeMap<String, String>;

/// A published figure.
pub struct Figure {
    pub what: String,
    pub value: String,
    /// The simulated counterpart, as [`Results::value`] reads it.
    pub measure: String,
    pub status: String,
    pub remark: String,
    pub source: String,
}

impl Figure {
    /// Returns `None` unless the paragraph has six fields, none of them empty, and a known status.
    fn parse(paragraph: &str) -> Option<Figure> {
        let fields: Vec<String> =
            paragraph.split('|').map(|field| field.trim().to_owned()).collect();
        let is_complete = fields.iter().all(|field| !field.is_empty());
        let [what, value, measure, status, remark, source] =
            <[String; 6]>::try_from(fields).ok()?;
        let is_valid = is_complete && STATUSES.contains(&status.as_str());
        is_valid.then_some(Figure { what, value, measure, status, remark, source })
    }
}

/// Returns the published figures of a file, in their order.
pub fn figures(entry: &Entry) -> Vec<Figure> {
    let parse = |paragraph: &String| {
        Figure::parse(paragraph)
            .unwrap_or_else(|| panic!("{}: malformed figure: {paragraph}", entry.name))
    };
    entry.paragraphs("Published: ").iter().map(parse).collect()
}

/// The inputs of a file, and the tables that `folkmoot run` writes for it.
pub struct Results {
    inputs: toml::Table,
    summary: Vec<Row>,
    stages: Vec<Row>,
    /// Each fact of the file beside its simulated value.
    facts: Vec<serde_json::Value>,
    /// Years observed, summed over the runs.
    years: f64,
}

impl Results {
    pub fn of(entry: &Entry, n_runs: u32) -> Results {
        let place = Place::new();
        place.write("file.toml", &entry.text);
        let line = format!("run file.toml --replicates {n_runs} --plots none --out out --json");
        let output = place.folkmoot(&line.split(' ').collect::<Vec<_>>());
        assert_eq!(code(&output), 0, "{}: {}", entry.name, stderr(&output));
        let report: serde_json::Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
        let scenario = entry.scenario();
        let days = scenario.clock.days(scenario.horizon) - scenario.clock.days(scenario.warm_up);
        Results {
            inputs: entry.text.parse().expect("it is TOML"),
            summary: place.rows("out/summary.csv"),
            stages: place.rows("out/stages.csv"),
            facts: report["habits"]["facts"].as_array().cloned().unwrap_or_default(),
            years: f64::from(n_runs) * days / 365.0,
        }
    }

    /// Returns the value of a measure with its unit, or `None` if it has none. A measure is the id
    /// of a metric, `input PATH`, `fact KIND.KEY`, or `decided_a_year`, `passed_a_year` or `pass_share` followed by
    /// `KIND.STAGE`. A `STAGE` alone stands for the stages of that name in all kinds.
    pub fn value(&self, measure: &str) -> Option<String> {
        let Some((name, argument)) = measure.split_once(' ') else { return self.metric(measure) };
        if name == "input" {
            return self.input(argument);
        }
        if name == "fact" {
            return self.fact(argument);
        }
        let passed = self.count(argument, "passed")?;
        let decided = self.count(argument, "came_in")? - self.count(argument, "open")?;
        match name {
            "decided_a_year" => Some(format!("{:.0}", decided / self.years)),
            "passed_a_year" => Some(format!("{:.0}", passed / self.years)),
            "pass_share" if decided > 0.0 => Some(percent(passed / decided)),
            _ => None,
        }
    }

    fn metric(&self, id: &str) -> Option<String> {
        let row = self.summary.iter().find(|row| row["metric"] == id)?;
        let mean: f64 = row["mean"].parse().ok()?;
        Some(match row["unit"].as_str() {
            "share" => percent(mean),
            "days" => format!("{mean:.0} days"),
            _ => format!("{mean:.2}"),
        })
    }

    /// Returns the simulated value of a fact that the file states, and that must agree.
    fn fact(&self, path: &str) -> Option<String> {
        let (kind, key) = path.split_once('.')?;
        let check = self.facts.iter().find(|it| it["kind"] == kind && it["fact"] == key)?;
        assert_eq!(check["agrees"], true, "{check}");

        let value = check["simulated"].as_f64()?;
        Some(if key == "decided" { format!("{value:.0}") } else { percent(value) })
    }

    /// Returns an input that is written as a string.
    fn input(&self, path: &str) -> Option<String> {
        let mut keys = path.split('.');
        let first = self.inputs.get(keys.next()?)?;
        let value = keys.try_fold(first, |value, key| value.get(key))?;
        Some(value.as_str()?.replace('%', " %"))
    }

    /// Returns the sum of a column of `stages.csv`, or `None` if there is no such stage.
    fn count(&self, stage: &str, column: &str) -> Option<f64> {
        let is_named = |row: &&Row| {
            row["stage"] == stage || format!("{}.{}", row["kind"], row["stage"]) == stage
        };
        let count = |row: &Row| row[column].parse::<f64>().expect("a count");
        self.stages.iter().filter(is_named).map(count).reduce(|sum, next| sum + next)
    }
}

fn percent(share: f64) -> String {
    format!("{:.0} %", 100.0 * share)
}

#[test]
#[ignore = "slow"]
fn every_published_figure_has_a_source_and_a_simulated_counterpart() {
    let mut n_figures = 0;
    for entry in all() {
        let figures = figures(&entry);
        assert_eq!(figures.len(), entry.text.matches("Published:").count(), "{}", entry.name);
        if figures.is_empty() {
            continue;
        }
        // A fact must agree with the simulation, which one run is too few to tell.
        let has_fact = figures.iter().any(|figure| figure.measure.starts_with("fact "));
        let results = Results::of(&entry, if has_fact { 50 } else { 1 });
        for Figure { what, value, measure, status, remark, source } in &figures {
            let place = format!("{}: {what}", entry.name);
            assert!(value.contains(|c: char| c.is_ascii_digit()), "{place}: no number");
            assert!(results.value(measure).is_some(), "{place}: `{measure}` has no value");
            assert!(status == "fitted" || !measure.starts_with("input "), "{place}: it is fitted");
            assert!(remark.ends_with('.'), "{place}: the remark is no sentence");
            let is_address = |word: &str| word.trim_end_matches('.').contains('.');
            assert!(source.split(' ').any(is_address), "{place}: the source has no address");
        }
        n_figures += figures.len();
    }
    assert!(n_figures >= 20);
}

#[test]
fn a_figure_needs_six_fields_and_a_known_status() {
    for (paragraph, is_valid) in [
        ("Polls | 9 | backlog | check | Few. | example.org", true),
        ("Polls | 9 | backlog | agrees | Few. | example.org", false),
        ("Polls | 9 | backlog | check | Few. | ", false),
        ("Polls | 9 | backlog | check | Few.", false),
    ] {
        assert_eq!(Figure::parse(paragraph).is_some(), is_valid, "{paragraph}");
    }
}

#[test]
fn a_measure_has_a_value_only_if_it_names_a_metric_a_stage_or_an_input() {
    let table = |text: &str| -> Vec<Row> {
        let mut reader = csv::Reader::from_reader(text.as_bytes());
        reader.deserialize().map(|row| row.expect("a row")).collect()
    };
    let results = Results {
        inputs: "[people]\nturnout = \"77%\"".parse().expect("it is TOML"),
        summary: table("metric,unit,mean\nwait,days,32.8\nlapsed,share,0.2\nabsent,days,\n"),
        stages: table("kind,stage,came_in,passed,open\na,poll,11,8,1\nb,poll,30,22,0\n"),
        facts: Vec::new(),
        years: 2.0,
    };
    for (measure, expected) in [
        ("wait", Some("33 days")),
        ("lapsed", Some("20 %")),
        ("absent", None),
        ("unknown", None),
        ("input people.turnout", Some("77 %")),
        ("input people.count", None),
        ("pass_share a.poll", Some("80 %")),
        ("pass_share poll", Some("75 %")),
        ("decided_a_year poll", Some("20")),
        ("passed_a_year b.poll", Some("11")),
        ("pass_share vote", None),
        ("unknown poll", None),
    ] {
        assert_eq!(results.value(measure).as_deref(), expected, "{measure}");
    }
}
