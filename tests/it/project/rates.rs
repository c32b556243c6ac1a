//! Default members refuse about as often as real bodies, whose figures are in `tests/rates`.
//!
//! Members who never refused would match those figures best. So the guards require that a veto
//! still stops harm and theft, and that stated behaviour still counts. Their bounds are judgements.

use crate::support::{Place, Row};
use serde::Deserialize;
use std::fs;

/// Bodies with like rules differ by about so many points.
const MAX_GAP: f64 = 15.0;
const MAX_MEAN_GAP: f64 = 8.0;
const MAX_TURNOUT_GAP: f64 = 20.0;
const MAX_ROUND_GAP: f64 = 10.0;

/// A row of `rates.csv`: a count between `least` and `most`, out of `of`.
#[derive(Deserialize)]
struct RealRate {
    scenario: String,
    procedure: String,
    measure: String,
    least: f64,
    most: f64,
    of: f64,
}

/// The rates of failure of a body that counts in the mean gap, in percent.
struct ScoredBody {
    /// The lower end and the middle of the real range.
    least: f64,
    middle: f64,
    /// The simulated rate, and its distance from the real range.
    found: f64,
    gap: f64,
}

fn mean_of(bodies: &[ScoredBody], figure: impl Fn(&ScoredBody) -> f64) -> f64 {
    bodies.iter().map(figure).sum::<f64>() / bodies.len() as f64
}

/// Returns Pearson's correlation of the simulated rates with the real ones.
fn correlation(bodies: &[ScoredBody]) -> f64 {
    let mean_real = mean_of(bodies, |it| it.middle);
    let mean_found = mean_of(bodies, |it| it.found);
    let real = |it: &ScoredBody| it.middle - mean_real;
    let found = |it: &ScoredBody| it.found - mean_found;

    let variances =
        mean_of(bodies, |it| real(it) * real(it)) * mean_of(bodies, |it| found(it) * found(it));
    mean_of(bodies, |it| real(it) * found(it)) / variances.sqrt()
}

/// The tables of some runs.
struct Tables {
    runs: Vec<Row>,
    stages: Vec<Row>,
}

impl Tables {
    fn of(file: &str, edits: &[&str]) -> Tables {
        Tables::of_runs(file, edits, "30")
    }

    fn of_runs(file: &str, edits: &[&str], n_runs: &str) -> Tables {
        let place = Place::new().with_plots("none");
        place.write("body.toml", fs::read(format!("tests/rates/{file}.toml")).expect("it exists"));

        let mut words = vec!["run", "body.toml", "--replicates", n_runs, "--out", "out"];
        words.extend(edits.iter().flat_map(|edit| ["--set", edit]));
        place.printed(&words);
        Tables { runs: place.rows("out/runs.csv"), stages: place.rows("out/stages.csv") }
    }

    fn mean(&self, metric: &str) -> f64 {
        let values: Vec<f64> =
            self.runs.iter().filter_map(|row| row[metric].parse().ok()).collect();
        values.iter().sum::<f64>() / values.len() as f64
    }

    /// Returns a measure of `rates.csv` for a kind of decision, in percent.
    fn rate(&self, measure: &str, kind: &str) -> f64 {
        let stages: Vec<&Row> = self.stages.iter().filter(|row| row["kind"] == kind).collect();
        let count = |row: &Row, column: &str| row[column].parse().unwrap_or(0.0);
        let total = |column: &str| stages.iter().map(|row| count(row, column)).sum::<f64>();

        let decided = count(stages[0], "came_in") - total("open");
        let appeal = stages.iter().find(|row| row["stage"] == "appeal");
        let appealed = appeal.map_or(0.0, |row| count(row, "came_in"));

        let share = match measure {
            "turnout" => self.mean("participation"),
            "inquorate" => total("meetings_inquorate") / total("meetings"),
            "lapsed" => total("lapsed") / decided,
            "failed" => (total("lapsed") + total("stopped") - appealed) / decided,
            other => panic!("unknown measure `{other}`"),
        };
        100.0 * share
    }
}

#[test]
#[ignore = "slow"]
fn default_members_refuse_about_as_often_as_real_ones_and_the_manual_has_the_table() {
    let mut table = String::new();
    let mut scored = Vec::new();

    for real in csv::Reader::from_path("tests/rates/rates.csv").unwrap().deserialize() {
        let RealRate { scenario, procedure, measure, least, most, of } = real.unwrap();
        let [least, most] = [least, most].map(|count| 100.0 * count / of);
        let found = Tables::of(&format!("scenarios/{scenario}"), &[]).rate(&measure, "request");
        let gap = (least - found).max(found - most).max(0.0);

        let tolerance = match (procedure.as_str(), measure.as_str()) {
            ("tokens" | "quorum" | "open call", _) => None,
            ("round", _) => Some(MAX_ROUND_GAP),
            (_, "turnout") => Some(MAX_TURNOUT_GAP),
            _ => {
                scored.push(ScoredBody { least, middle: f64::midpoint(least, most), found, gap });
                Some(MAX_GAP)
            }
        };
        assert!(tolerance.is_none_or(|most| gap <= most), "{scenario}: {found} % {measure}");

        let real =
            if least < most { format!("{least:.0} to {most:.0}") } else { format!("{most:.0}") };
        let status = if tolerance.is_some() { "fitted" } else { "not scored" };
        table += &format!(
            "| `{scenario}` | {procedure} | {measure} | {real} | {found:.0} | {status} |\n"
        );
    }

    let mean_gap = mean_of(&scored, |it| it.gap);
    assert!(mean_gap <= MAX_MEAN_GAP, "{mean_gap}");

    table += &format!(
        "\nThe mean gap of the {} scored bodies is {mean_gap:.1} points, and {:.1} for members who \
         never refuse.\nThe correlation of the simulated rates with the real ones is {:.2}.",
        scored.len(),
        mean_of(&scored, |it| it.least),
        correlation(&scored)
    );
    assert!(fs::read_to_string("docs/validation.md").unwrap().contains(&table), "\n{table}");

    let range = |rate: fn(&ScoredBody) -> f64| {
        let lowest = scored.iter().map(rate).fold(f64::INFINITY, f64::min);
        format!("refuse {lowest:.0} to {:.0} %", scored.iter().map(rate).fold(0.0, f64::max))
    };
    let readme = fs::read_to_string("README.md").unwrap();
    for claim in [format!("members {}", range(|it| it.found)), range(|it| it.middle)] {
        assert!(readme.contains(&claim), "{claim}");
    }
}

const VETO: &str = "guards/veto";

#[test]
#[ignore = "slow"]
fn a_veto_of_one_costs_some_spending_and_little_useful_work() {
    let one = Tables::of(VETO, &[]);
    let four = Tables::of(VETO, &["decisions.request.route.review.optimistic.objections.seats=4"]);
    let unused = Tables::of(VETO, &["people.funders.attention=0"]);
    let index = |tables: &Tables, metric| 100.0 * tables.mean(metric) / unused.mean(metric);

    assert!((85.0..=110.0).contains(&index(&one, "followed_value_per_month")));
    assert!(index(&four, "money_spent") - index(&one, "money_spent") >= 3.0);
}

#[test]
#[ignore = "slow"]
fn plain_harm_is_vetoed() {
    let edits = [
        "proposals.bad={ body = 'office', kind = 'bad', pays = 'at_once', arrivals = '4 per year', \
         size = 10000, merit = -2, selective = false }",
        "decisions.bad={ route = [{ optimistic = { body = 'board', window = '14 days', \
         objections = { seats = 1 } } }] }",
    ];
    assert!(Tables::of(VETO, &edits).rate("failed", "bad") >= 80.0);
}

#[test]
#[ignore = "slow"]
fn most_thefts_are_vetoed_or_voted_down() {
    let vote = ["decisions.request.route=[{ vote = { body = 'board', period = '14 days' } }]"];
    for (diverted, route, most_passed) in [(77, &[][..], 0.1), (50, &[], 0.25), (77, &vote, 0.1)] {
        let thief = format!(
            "adversary={{ kind = 'request', insiders = {{ group = 'staff', seats = 1 }}, plan = \
             [{{ self_deal = {{ share_of_pool = '5%', diverted = '{diverted}%', every = '1 year' }} }}] }}"
        );
        let edits = [&[thief.as_str(), "horizon=60 days"], route].concat();

        let passed = Tables::of_runs(VETO, &edits, "300").mean("harm_passed_share_adversary");
        assert!(passed <= most_passed, "{passed} of {edits:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_bloc_in_a_dispute_uses_its_veto() {
    let bloc = "blocs.side={ groups = ['funders'], demands = 'all' }";
    assert!(Tables::of(VETO, &[bloc]).rate("failed", "request") >= 95.0);
}

#[test]
#[ignore = "slow"]
fn a_batch_of_written_votes_lapses_only_with_a_stated_low_turnout_or_attention() {
    let lapsed = |edits: &[&str]| Tables::of("guards/batch", edits).rate("lapsed", "request");

    assert!(lapsed(&[]) <= 10.0);
    assert!(lapsed(&["people.trustees.turnout=30%"]) >= 70.0);
    assert!(lapsed(&["people.trustees.attention=1 per 60 days"]) >= 70.0);
}
