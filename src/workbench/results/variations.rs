//! Results under other values of the control that is being presented.

use super::Halt;
use super::wording::Wording;
use crate::editor::Control;
use crate::session::{Pair, Side};
use folkmoot_model::scenario::Scenario;
use folkmoot_study::command_line::{Edit, with_seed};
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
