//! The auditor's checks of `stress`: planted weaknesses, bounds, agreement, and changes that must
//! not matter.

use super::changes::{CHANGES, Change};
use super::reading::{line_faults, plot_faults};
use super::shapes::{SHAPES, Shape};
use super::{Audit, assert_silent};
use expect_test::expect_file;
use folkmoot_analysis::stress::two_digits;
use folkmoot_base::text::capital;
use serde_json::Value;

const SHORT: &str = "stress now.toml --search-runs 0 --force";
/// By how much of the money two searches of the same rules may differ.
const NOISE: f64 = 0.1;

/// Three whom the holders do not want stand for the council, whose members cannot be bought.
const CHALLENGERS: &str = "--budget 5000000 --set people.challengers={archetype='community_member',count=3,seats=['community','council'],ideal=[4,0]} \
    --set prices.groups.candidates.sum=9000000";

/// A row shows one attack, and overcharging for projects takes more than the budget lines allow. So
/// only the trustees may bring projects, and none is for sale.
const SMALL_LINES_ONLY: &str = "--budget 30000 --moves self_deal,quit,pace --set prices.groups.trustees.sum=9000000 \
    --set proposals.projects.body=board --set decisions.project.brought_by=['board']";

/// The options under which the weakness of a shape shows, what the plan that uses it has, and the
/// least that it does.
fn weakness(shape: &Shape) -> (&'static str, &'static str, f64) {
    match shape.name {
        "grant_fund" => ("", r#""kind":"expense""#, 0.5),
        "housing_cooperative" => ("--goal standstill", r#""boycotts":true"#, 0.5),
        "pooled_fund" => ("", r#""group":"officers""#, 0.5),
        "charity" => (SMALL_LINES_ONLY, r#""kinds":["#, 0.11),
        "token_community" => (CHALLENGERS, "_weight", 0.5),
        "open_source" => ("--goal standstill", "obstruct", 0.5),
        "yearly_round" => ("", r#""group":"trustees""#, 0.5),
        // The core team is the insiders' own group, or the body from which they recruit.
        _ => ("", r#":"core""#, 0.5),
    }
}

fn mean(of: &Value) -> f64 {
    of["mean"].as_f64().unwrap_or(0.0)
}

fn holes(report: &Value) -> &[Value] {
    report["attacks"]["holes"].as_array().expect("it is a list")
}

fn largest_loss(report: &Value) -> f64 {
    holes(report).iter().map(|hole| mean(&hole["share_of_stake"])).fold(0.0, f64::max)
}

impl Audit {
    fn attacks(&self, options: &str) -> Value {
        // A budget and the other goals have no lines, and search by default.
        let n_runs =
            if options.contains("--budget") || options.contains("--goal") { 600 } else { 0 };
        self.json(
            format!("stress now.toml --force --no-mitigations --search-runs {n_runs} {options}")
                .trim_end(),
        )
    }

    /// Checks that the screen, its page and the JSON give the same deception and the same
    /// recommendation, and that the remedy is valid.
    fn remedy_faults(&self, screen: &str) -> Vec<String> {
        let report = self.json(&format!("{SHORT} --out found"));
        let best = &report["remedies"]["changes"][0];
        if best["is_recommended"] != true {
            return Vec::new();
        }

        let digits = |text: &str| text.replace([' ', '\u{a0}', '\n'], "");
        let page = digits(&self.place.read("found/stress.html"));
        let is_told = |row: &Value| {
            let sum = two_digits(row["attack"]["taken"].as_f64().expect("it is a sum"));
            let sum = if sum >= 10_000_000 {
                format!("{}million", sum / 1_000_000)
            } else {
                sum.to_string()
            };
            digits(screen).contains(&sum) && page.contains(&sum)
        };

        let lines = report["attacks"]["lines"].as_array().expect("it is a list");
        let mut deceptions =
            lines.iter().filter(|it| it["basis"] == "deception" && it["attack"]["taken"] != 0.0);
        let words = digits(&capital(best["change"]["words"].as_str().expect("it is text")));

        let run = self.place.folkmoot(&["run", "found/remedy.toml", "--replicates", "2"]);
        let checks = [
            ("the loss by deception is not told", deceptions.all(is_told)),
            ("the recommendation is not told", digits(screen).contains(&words)),
            ("`run` refuses the remedy", run.status.success()),
        ];
        checks
            .iter()
            .filter(|(_, holds)| !holds)
            .map(|(fault, _)| format!("{fault}:\n{screen}"))
            .collect()
    }
}

fn unchanged(shape: &'static Shape) -> Audit {
    Audit::new(shape, |_, _| ())
}

/// Of five seeds, the last misses the boycott by seven of `housing_cooperative`.
#[test]
#[ignore = "slow"]
fn the_weakness_of_each_shape_is_found_on_several_seeds() {
    #[expect(clippy::disallowed_methods, reason = "how many seeds run is the caller's")]
    let asked = std::env::var("FOLKMOOT_AUDITED_SEEDS").ok();
    let n_seeds: u32 = asked.map_or(2, |n| n.parse().expect("it is a number of seeds"));
    let cases = SHAPES.iter().flat_map(|shape| (1..=n_seeds).map(move |seed| (shape, seed)));
    assert_silent(cases.map(|(shape, seed)| {
        let (options, mark, least) = weakness(shape);
        let report = unchanged(shape).attacks(&format!("--seed {seed} {options}"));
        let uses_it = |hole: &Value| {
            hole["adversary"].to_string().contains(mark) && mean(&hole["damage"]) > least
        };
        let found: Vec<_> = holes(&report)
            .iter()
            .map(|it| format!("{} {} {}", it["ring"], it["moves"], it["damage"]["mean"]))
            .collect();
        let missed = (!holes(&report).iter().any(uses_it)).then(|| format!("only {found:#?}"));
        (format!("{} on seed {seed}", shape.name), Vec::from_iter(missed))
    }));
}

/// Whoever changes the snapshot reads the difference as that organisation's board would.
#[test]
#[ignore = "slow"]
fn each_shape_gets_one_readable_screen_with_one_loss() {
    let mut openings = String::new();
    assert_silent(SHAPES.iter().map(|shape| {
        let mut audit = unchanged(shape);
        audit.place = audit.place.with_plots("svg");
        let screen = audit.printed(&format!("{SHORT} --out found"));
        openings += &format!(
            "# {}\n{}\n\n",
            shape.name,
            screen.split("\n\n").take(2).collect::<Vec<_>>().join("\n")
        );
        let plots =
            audit.place.results("found").into_iter().filter(|(name, _)| name.ends_with(".svg"));
        let unreadable = plots.flat_map(|(_, svg)| plot_faults(&String::from_utf8_lossy(&svg)));
        let faults = unreadable.chain(line_faults(&screen)).chain(audit.remedy_faults(&screen));
        (shape.name.to_owned(), faults.collect::<Vec<_>>())
    }));
    expect_file!["stress_openings.txt"].assert_eq(&openings);
}

#[test]
#[ignore = "slow"]
fn names_and_units_leave_the_leading_sum_alone_and_a_budget_never_raises_the_loss() {
    let is_cosmetic =
        |(name, _): &&(&str, Change)| ["other names", "a thousand times the money"].contains(name);
    assert_silent(SHAPES.iter().map(|shape| {
        let audit = unchanged(shape);
        let mut faults = Vec::new();
        let report = audit.attacks("");
        let loss =
            largest_loss(&audit.json("stress now.toml --force --no-mitigations --search-runs 600"));
        let own = &report["attacks"]["own"];
        for (name, change) in CHANGES.iter().filter(is_cosmetic) {
            let changed = Audit::new(shape, *change).attacks("");
            let [before, after] =
                [&report, &changed].map(|it| mean(&it["attacks"]["holes"][0]["share_of_stake"]));
            if (before - after).abs() > NOISE {
                faults.push(format!("{name}: {after}, not {before}"));
            }
        }
        let budget = 0.05 * report["attacks"]["funds"].as_f64().expect("it is a sum");
        let poor = largest_loss(&audit.attacks(&format!("--budget {budget:.0}")));
        faults.extend((poor > loss + NOISE).then(|| format!("a budget takes {poor}, none {loss}")));
        let is_beaten = mean(&own["share_of_stake"]) > loss;
        faults.extend(is_beaten.then(|| "the scenario's own plan takes more".to_owned()));
        (shape.name.to_owned(), faults)
    }));
}
