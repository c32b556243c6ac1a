//! JSON output of `power`: floats, and exact fractions where coalitions were counted.

use super::route_power::WholeWay;
use super::sheet::{Group, INDICES, Sheet};
use super::stages::AtRest;
use crate::power::{Acts, BigUint, Counts, Estimate, Minimal};
use crate::scenario::Scenario;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// All of one body.
pub fn of_sheet(sheet: &Sheet) -> Value {
    let power = &sheet.power;
    let counts = power.banzhaf.counts.as_ref();
    let named = |seats: &[usize]| seats.iter().map(|&seat| sheet.names[seat].clone()).collect::<Vec<String>>();
    let (coalitions, orders) = sheet.draws().unwrap_or_default();
    let method = |draws: Option<u32>| match draws {
        None => json!({ "name": "exact" }),
        Some(draws) => json!({ "name": "sampled", "draws": draws, "level": 0.95, "seed": sheet.seed.to_string() }),
    };
    json!({
        "rule": sheet.rule(),
        "acts": match sheet.body.acts { Acts::Carry => "carry", Acts::Stop => "stop" },
        "quota": sheet.quota(),
        "total": sheet.votes(sheet.total),
        "banzhaf_method": method(coalitions),
        "shapley_method": method(orders),
        "seats": seats(sheet),
        "groups": groups(sheet),
        "coalitions": counts.map(|counts| counts.coalitions().to_string()),
        "winning": counts.map(|counts| counts.winning.to_string()),
        "act": estimate(power.banzhaf.act, counts.map(Counts::act).map(|act| act.to_string())),
        "nakamoto_pass": power.nakamoto_pass,
        "nakamoto_block": power.nakamoto_block,
        "gini_weight": sheet.concentration.as_ref().map(|held| held.gini),
        "hhi_weight": sheet.concentration.as_ref().map(|held| held.hhi),
        "theil_weight": sheet.concentration.as_ref().map(|held| held.theil_t),
        "dummies": power.dummies.as_deref().map(named),
        "blockers": named(&power.blockers),
        "minimal_coalitions": power.minimal.as_ref().map(|minimal| minimal.n_minimal),
    })
}

/// All decisions and all stages of a scenario.
pub fn of_scenario(scenario: &Scenario, whole: &[WholeWay], stages: &[AtRest]) -> Value {
    let one = |stage: &AtRest| {
        json!({
            "kind": stage.kind,
            "stage": stage.stage,
            "mechanism": stage.mechanism,
            "body": stage.body,
            "notes": stage.notes,
            "power": stage.found.as_ref().ok().map(of_sheet),
            "no_power_because": stage.found.as_ref().err(),
        })
    };
    json!({
        "scenario": scenario.name,
        "seed": scenario.seed.to_string(),
        "replicate": 0,
        "whole_way": whole,
        "stages": stages.iter().map(one).collect::<Vec<Value>>(),
    })
}

fn seats(sheet: &Sheet) -> Vec<Value> {
    let power = &sheet.power;
    // Seats with equally many swings share the texts of theirs, because lowest terms of long numbers take time.
    let mut texts: BTreeMap<&BigUint, [Option<String>; 4]> = BTreeMap::new();
    let mut exact = |seat: usize| {
        let counts = power.banzhaf.counts.as_ref();
        let of_swings = counts.map(|counts| texts.entry(&counts.swings[seat]).or_insert_with(|| fractions(counts, seat)).clone());
        let [absolute, normalised, prevent, initiate] = of_swings.unwrap_or_default();
        let shapley = power.shapley.exact.as_ref().map(|exact| exact[seat].to_string());
        let of_few = |few: &Minimal| [&few.deegan_packel, &few.holler, &few.johnston].map(|index| Some(index[seat].to_string()));
        let [deegan_packel, holler, johnston] = power.minimal.as_ref().map(of_few).unwrap_or_default();
        [absolute, normalised, shapley, prevent, initiate, deegan_packel, holler, johnston]
    };
    let one = |seat: usize| {
        let mut object = json!({
            "name": sheet.names[seat],
            "group": sheet.groups.iter().find(|group| group.seats.contains(&seat)).map(|group| &group.name),
            "weight": sheet.votes(sheet.weights[seat].into()),
            "weight_share": sheet.share(seat),
            "swings": power.banzhaf.counts.as_ref().map(|counts| counts.swings[seat].to_string()),
        });
        for ((name, index), exact) in INDICES.into_iter().zip(sheet.indices(seat)).zip(exact(seat)) {
            object[name] = index.map_or(Value::Null, |index| estimate(index, exact));
        }
        object
    };
    (0..sheet.names.len()).map(one).collect()
}

/// Exact shares that hang on the swings of a seat alone.
fn fractions(counts: &Counts, seat: usize) -> [Option<String>; 4] {
    let shares = [Some(counts.absolute(seat)), counts.normalised(seat), counts.prevent(seat), counts.initiate(seat)];
    shares.map(|share| share.map(|share| share.to_string()))
}

fn groups(sheet: &Sheet) -> Vec<Value> {
    let one = |group: &Group| {
        let [weight, banzhaf, shapley] = sheet.together(group);
        json!({
            "name": group.name,
            "seats": group.seats.len(),
            "weight_share": weight,
            "banzhaf": banzhaf,
            "shapley_shubik": shapley,
        })
    };
    sheet.groups.iter().map(one).collect()
}

fn estimate(of: Estimate, exact: Option<String>) -> Value {
    json!({ "value": of.value, "low": of.low, "high": of.high, "exact": exact })
}
