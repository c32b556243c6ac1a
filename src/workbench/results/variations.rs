//! Results under other values: of the main assumption, and of the control that is being presented.

use super::Halt;
use super::findings::Findings;
use super::wording::Wording;
use crate::edit::join;
use crate::editor::Control;
use crate::session::{Pair, Side};
use folkmoot_base::format::distinct;
use folkmoot_base::text::count;
use folkmoot_model::scenario::Scenario;
use folkmoot_study::command_line::{Edit, honest_edits, with_seed};
use folkmoot_study::experiment::brief::{Criterion, Trials};
use serde_json::{Value, json};

/// The criteria of which the presentation shows the one that its control moves most.
const STOP_ROWS: [Criterion; 8] = [
    Criterion::Power,
    Criterion::Autonomy,
    Criterion::Value,
    Criterion::Stopped,
    Criterion::Harmful,
    Criterion::Taken,
    Criterion::Wait,
    Criterion::Long,
];

fn vary(pair: &Pair, side: &Side, edits: &[Edit]) -> Option<Scenario> {
    let load = |edits: &[Edit]| {
        Scenario::load_text(&pair.path, &side.text, &with_seed(edits, Some(side.scenario.seed)))
            .ok()
    };
    let (scenario, _) = load(edits)?;
    let shared = scenario.edits_to_share_defaults(&pair.sides[0].scenario);
    if shared.is_empty() {
        Some(scenario)
    } else {
        load(&[edits, &shared].concat()).map(|(scenario, _)| scenario)
    }
}

/// Returns the difference in a criterion under other values of the assumption that it depends on
/// most directly.
pub fn robustness(
    pair: &Pair,
    row: Criterion,
    mut run: impl FnMut(&[&Scenario]) -> Result<Trials, Halt>,
) -> Result<Value, Halt> {
    let follows_theft = matches!(
        row,
        Criterion::Taken
            | Criterion::Paid
            | Criterion::Value
            | Criterion::Shortfall
            | Criterion::RunsOut
            | Criterion::Unpaid
            | Criterion::Left
            | Criterion::Failed
    );
    let mut by_insiders = insider_cases(&pair.sides[1].scenario).filter(|_| follows_theft);
    if let Some(cases) =
        by_insiders.as_mut().filter(|_| !matches!(row, Criterion::Taken | Criterion::Paid))
    {
        cases.insert(0, ("nobody".to_owned(), honest_edits().to_vec()));
    }
    let question = if by_insiders.is_some() {
        "with fewer or more dishonest members"
    } else {
        "with fewer or more requests"
    };
    let mut cells = Vec::new();
    for (label, edits) in by_insiders.unwrap_or_else(|| workload_cases(&pair.sides[1])) {
        let [Some(baseline), Some(draft)] =
            pair.sides.each_ref().map(|side| vary(pair, side, &edits))
        else {
            continue;
        };
        let trials = run(&[&baseline, &draft])?;
        let (findings, wording) = (Findings::of(&trials), Wording::new(&trials, &draft));
        cells.push(match findings.get(row).filter(|contrast| contrast.is_significant) {
            Some(found) => {
                let side = found.no_credit.is_none().then(|| usize::from(found.size() < 0.0));
                json!({ "label": label, "text": wording.difference(found), "side": side })
            }
            None => json!({ "label": label, "text": "no clear difference", "side": null }),
        });
    }
    Ok(json!({ "question": format!("{} {question}", row.label()), "cells": cells }))
}

/// Returns up to four numbers of insiders around the assumed one.
fn insider_cases(scenario: &Scenario) -> Option<Vec<(String, Vec<Edit>)>> {
    let ((_, size), (_, assumed)) =
        (scenario.insider_pool()?, scenario.organisation.adversary.as_ref()?.insiders);
    let seats = if size <= 4 {
        Vec::from_iter(1..=size)
    } else {
        vec![1, assumed.div_ceil(2), assumed, 2 * assumed]
    };
    let case = |seats: u32| {
        let label = format!(
            "{} of {}{}",
            count(seats),
            count(size),
            if seats == assumed { " (assumed)" } else { "" }
        );
        (
            label,
            Vec::from_iter(
                (seats != assumed)
                    .then(|| ("adversary.insiders.seats".to_owned(), seats.to_string())),
            ),
        )
    };
    Some(Vec::from_iter(
        distinct(seats.into_iter().map(|seats| seats.clamp(1, size.max(1)))).into_iter().map(case),
    ))
    .filter(|it| it.len() > 1)
}

/// Returns half, all and twice the assumed requests.
fn workload_cases(side: &Side) -> Vec<(String, Vec<Edit>)> {
    let edits = |factor: f64| {
        let sources =
            side.scenario.sources.iter().filter(|source| source.per_day > 0.0).filter_map(
                |source| {
                    let paths = [
                        join("cells", &source.name) + ".work.arrivals",
                        join("proposals", &source.name) + ".arrivals",
                    ];
                    Some((
                        paths.into_iter().find(|path| side.resolved.at(path).is_some())?,
                        (factor * source.per_day).to_string(),
                    ))
                },
            );
        sources.collect()
    };
    [("half as many", edits(0.5)), ("as assumed", Vec::new()), ("twice as many", edits(2.0))]
        .map(|(it, edits)| (it.to_owned(), edits))
        .to_vec()
}

/// Returns one criterion at each stop of a control; `null` at a stop that makes the scenario
/// invalid.
pub fn stops(
    pair: &Pair,
    control: &Control,
    run: impl FnOnce(&[&Scenario]) -> Result<Trials, Halt>,
) -> Result<Value, Halt> {
    let at_stop =
        |value: &String| vary(pair, &pair.sides[1], &[(control.path.clone(), value.clone())]);
    let scenarios = Vec::from_iter(control.choices.iter().map(|stop| at_stop(&stop.value)));
    let trials = run(&Vec::from_iter(
        [&pair.sides[0].scenario].into_iter().chain(scenarios.iter().flatten()),
    ))?;
    let extreme = |row: Criterion, pick: fn(f64, f64) -> f64| {
        (1..trials.sets()).filter_map(|set| trials.typical(set, row)).reduce(pick).unwrap_or(0.0)
    };
    let spread = |row: &Criterion| {
        (extreme(*row, f64::max) - extreme(*row, f64::min))
            / trials.matters(*row).max(f64::MIN_POSITIVE)
    };
    let row = STOP_ROWS
        .into_iter()
        .rev()
        .max_by(|one, other| spread(one).total_cmp(&spread(other)))
        .unwrap_or(Criterion::Value);
    let (wording, mut sets) = (Wording::new(&trials, &pair.sides[1].scenario), 1..);
    let column = |set: usize| {
        let bar =
            trials.typical(set, row).unwrap_or(0.0) / extreme(row, f64::max).max(f64::MIN_POSITIVE);
        json!({ "text": wording.mean(set, row), "bar": bar.clamp(0.0, 1.0) })
    };
    let columns = Value::from_iter(
        scenarios.iter().map(|scenario| scenario.as_ref().and_then(|_| sets.next()).map(column)),
    );
    Ok(json!({ "path": control.path, "label": row.label(), "n": trials.n(), "columns": columns }))
}
