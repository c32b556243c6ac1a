//! Results that stand side by side have one unit of value, and variants have the prices of their
//! original.

use crate::support::{Place, copy};
use folkmoot_base::units::Money;
use folkmoot_engine::scenario::Scenario;
use folkmoot_sweep::execution::counterfactual;
use serde_json::Value;
use std::path::Path;

const VALUE: &str = "delivered_value_per_month";

/// Work of merit 1 for 12 000 a month, which is a value of 2 in its own unit.
const WHOLE: &str = "schema = 1\nquestion = '?'\nhorizon = '2 years'\nreplicates = 20\nspace = { step_share = 0, step_noise = 0 }\n\
    [decisions.operational]\nroute = [{ timelock = { delay = '1 day' } }]\n\
    [cells.team]\nmembers = 9\npeople = { exit_threshold = -99 }\n\
    work = { arrivals = '2 per month', size = 6000, merit = 1, risk = 0, selective = false }\n";

const UNIT: &str = "1 = work of merit 1 that costs 6 000.";
const NOTES: &str = "proposals.notes={ body = 'team', kind = 'operational', arrivals = '4 per month', size = 1000 }";

/// A folder with the same work in whole pieces, in halves, and in halves with a reference cost of
/// their own.
fn place() -> Place {
    let place = Place::new();
    let halves = WHOLE.replace("'2 per month', size = 6000", "'4 per month', size = 3000");
    place.write("whole.toml", WHOLE);
    place.write("halves.toml", &halves);
    place.write("own.toml", format!("value.reference_cost = 500\n{halves}"));
    place
}

#[track_caller]
fn assert_is_about_two(value: &Value) {
    assert!(value.as_f64().is_some_and(|value| (1.7..2.2).contains(&value)), "{value}");
}

#[test]
#[ignore = "gate"]
fn the_same_work_has_the_same_value_in_a_comparison_and_in_the_command_of_each_side() {
    let place = place();
    let notes = format!("b:{NOTES}");
    place.exits("run halves.toml --replicates 1 --plots none --out stored", 0);
    for (other, edit) in [
        (&["--with", &notes][..], "value.reference_cost=6000"),
        (&["halves.toml", "--honest"], "value.reference_cost=6000 --honest"),
        (&["own.toml"], "value.unit=6000"),
        (&["stored"], "value.unit=6000"),
        (&["--with", "b:value.reference_cost=100"], "value.unit=6000"),
    ] {
        let found = place.json(&[&["compare", "whole.toml", "--metrics", VALUE], other].concat());
        let means = &found["pairs"][0]["metrics"][VALUE];
        let command = found["scenarios"][1]["command"].as_str().unwrap();
        ["a", "b"].iter().for_each(|side| assert_is_about_two(&means[side]));
        assert!(
            found["value_unit"] == 6000.0 && command.contains(&format!("--set {edit} ")),
            "{command}"
        );
        #[cfg(unix)]
        {
            let again = crate::support::shell(
                &format!("{command} --plots none --force --json"),
                &place.path(""),
            );
            let again: Value = serde_json::from_slice(&again.stdout).expect("it prints JSON");
            assert!(
                (again["metrics"][VALUE]["mean"].as_f64().unwrap() - means["b"].as_f64().unwrap())
                    .abs()
                    < 1e-9,
                "{command}"
            );
        }
    }
    assert!(place.exits("compare whole.toml halves.toml --replicates 2 --all", 0).contains(UNIT));
}

#[test]
fn the_unit_scales_value_and_changes_nothing_else() {
    let place = Place::new();
    let run = |unit: &str| {
        place.exits(
            &format!(
                "run small.toml --replicates 2 --plots none --set value.unit={unit} --out {unit}"
            ),
            0,
        );
        place.rows(&format!("{unit}/runs.csv"))
    };
    let mut n_compared = 0;
    for (small, large) in run("1000").iter().zip(&run("4000")) {
        for (column, cell) in
            small.iter().filter(|(column, _)| !["run_id", "point"].contains(&column.as_str()))
        {
            if [VALUE, "followed_value_per_month", "value_for_money"].contains(&column.as_str())
                || column.starts_with("benefit_")
            {
                let [small, large] =
                    [cell, &large[column]].map(|cell| cell.parse::<f64>().expect("a number"));
                assert!((small / large - 4.0).abs() < 1e-4, "{small} and {large}");
                n_compared += usize::from(column == VALUE);
            } else {
                assert_eq!(*cell, large[column], "{column}");
            }
        }
    }
    assert_eq!(n_compared, 2);
}

#[test]
fn value_in_different_currencies_is_not_compared() {
    let place = place();
    let said = place.exits(
        "compare whole.toml --set currency=EUR --with b:currency=ETH --replicates 2 --all",
        0,
    );
    assert!(
        said.contains("Value delivered cannot be compared")
            && !said.contains(VALUE)
            && !said.contains(UNIT),
        "{said}"
    );
}

#[test]
#[ignore = "gate"]
fn a_sweep_has_one_unit_in_shards_and_when_it_is_extended_verified_or_replayed() {
    let place = place();
    let top = format!("schema = 1\nquestion = '?'\nreplicates = 20\nmetrics = ['{VALUE}']\n");
    let pieces = "'cells.team.work.size' = [3000, 6000]\n'cells.team.work.arrivals' = ['4 per month', '2 per month']";
    place.write(
        "pieces.toml",
        format!("{top}scenario = 'whole.toml'\n[levers]\ndesign = 'zip'\n{pieces}"),
    );
    place.write("files.toml", format!("{top}scenario = ['whole.toml', 'halves.toml', 'own.toml']"));
    for (name, n_points) in [("pieces", 2), ("files", 3)] {
        for shard in 0..2 {
            place.exits(
                &format!(
                    "sweep {name}.toml --replicates 4 --plots none --shard {shard}/2 --out {name}"
                ),
                0,
            );
        }
        place.exits(&format!("merge {name} --plots none"), 0);
        assert_eq!(place.manifest(name)["value_unit"], 6000.0);
        let found = place.json(&[
            "sweep",
            &format!("{name}.toml"),
            "--plots",
            "none",
            "--resume",
            "--out",
            name,
        ]);
        assert_eq!(found["value_unit"], 6000.0);
        (0..n_points).for_each(|point| {
            assert_is_about_two(&found["points"][point]["metrics"][VALUE]["mean"])
        });
        place.exits(&format!("verify {name}"), 0);
        let last = place.rows(&format!("{name}/runs.csv")).pop().expect("there are rows");
        assert!(
            place.exits(&format!("replay {} {name}", last["run_id"]), 0).contains("byte for byte")
        );
        let said = place.exits(&format!("summarize {name}"), 0);
        assert!(said.contains(UNIT) && !said.contains("warning"), "{said}");
    }
}

#[test]
fn a_stored_sweep_with_a_unit_for_each_point_opens_with_a_warning() {
    let place = Place::new();
    copy(Path::new("tests/releases/4d92d106/pieces"), &place.path("pieces"));
    assert!(
        place
            .exits("summarize pieces", 0)
            .contains("warning: the design points have different units of value")
    );
    let origin = folkmoot_sweep::origin::Origin::of(&place.path("pieces")).expect("it opens");
    assert_eq!(
        origin.plan.hash, origin.manifest.scenario_hash,
        "its runs are repeated as they were made"
    );
}

#[test]
fn varying_the_reference_cost_does_not_move_the_unit_of_a_tornado() {
    let command = format!("sensitivity whole.toml --metrics {VALUE} --replicates 1 --plots none");
    let said = place().exits(&command, 0);
    let (_, idle) = said
        .split_once("change none of these metrics")
        .expect("most parameters change nothing here");
    assert!(said.contains(UNIT) && idle.contains("value.reference_cost"), "{said}");
}

#[test]
fn a_brief_sees_no_gain_in_smaller_pieces() {
    let place = place();
    place.exits(
        "brief whole.toml halves.toml --quick --replicates 20 --for researchers --out brief",
        0,
    );
    let trials = place.rows("brief/trials.csv");
    for name in ["Whole", "Halves"] {
        let values = trials
            .iter()
            .filter(|row| row["rule_set"] == name)
            .map(|row| row[VALUE].parse::<f64>().expect("a number"));
        assert_is_about_two(&(values.sum::<f64>() / 20.0).into());
    }
    assert!(place.read("brief/brief.html").contains("1 = work of merit 1 that costs 6"));
}

#[cfg(feature = "plots")]
#[test]
#[ignore = "gate"]
fn a_plot_of_several_folders_converts_their_value() {
    let place = place();
    place.exits("run whole.toml --replicates 4 --plots none --out whole", 0);
    let front = |unit: u32| {
        place.exits(&format!(
                "run halves.toml --replicates 4 --plots none --set value.unit={unit} --force --out halves"
            ),
            0,
        );
        place.exits("plot whole halves --out both", 0);
        place.read("both/plots/front.svg")
    };
    let converted = front(1500);
    assert!(converted == front(6000) && converted.contains("1 = work of merit 1"));
}

/// A funder who pledges so much, and an adversary who pays for one insider and next to nothing
/// else.
fn attacked(pledge: u32) -> String {
    let funder =
        format!("[people.funder]\narchetype = 'domain_expert'\ncount = 1\npledge = {pledge}\n");
    let adversary = "[adversary]\ninsiders = { group = 'team', seats = 1 }\nplan = [{ self_deal = { sum = 100, every = '60 days' } }]\n";
    format!("prices.request.sum = 0.01\n{}{funder}{adversary}", WHOLE.replace("2 years", "30 days"))
}

#[test]
fn the_scenario_without_its_rule_keeps_the_unit_and_the_prices() {
    let text = format!(
        "without = 'treasury'\ntreasury.income = {{ amount = 50_000, every = '30 days' }}\n{}",
        attacked(100_000)
    );
    let with = Scenario::parse("income", &text).unwrap_or_else(|problems| panic!("{problems}"));
    let without = counterfactual(&with).expect("it is valid").expect("it names a rule");
    assert!(without.shares_value_unit_with(&with));
    assert_eq!(without.organisation.prices.funds, Some(Money(150_000 * Money::MAJOR)));
}

#[test]
fn a_variant_with_more_money_pays_the_prices_of_its_original_and_another_file_its_own() {
    let place = Place::new();
    place.write("a.toml", attacked(100_000));
    place.write("b.toml", attacked(300_000));
    let whole = |cost: &Value| cost.as_f64().expect("a cost").round() as u32;
    let costs = |other: &[&str]| {
        let found = place.json(
            &[&["compare", "a.toml", "--replicates", "2", "--metrics", "attack_cost"], other]
                .concat(),
        );
        ["a", "b"].map(|side| whole(&found["pairs"][0]["metrics"]["attack_cost"][side]))
    };
    // An insider costs 2 % of all money.
    assert_eq!(costs(&["--with", "b:people.funder.pledge=300000"]), [2_000, 2_000]);
    assert_eq!(costs(&["--with", "b:prices.funds=50000"]), [2_000, 1_000]);
    assert_eq!(costs(&["b.toml"]), [2_000, 6_000]);
    let levers = "[levers]\n'people.funder.pledge' = [100000, 300000]";
    place.write(
        "money.toml",
        format!("schema = 1\nquestion = '?'\nreplicates = 1\nscenario = 'a.toml'\n{levers}"),
    );
    let swept = place.json(&["sweep", "money.toml", "--plots", "none"]);
    (0..2).for_each(|point| {
        assert_eq!(whole(&swept["points"][point]["metrics"]["attack_cost"]["mean"]), 2_000)
    });
}
