//! Rejects a scenario too large for one run, at the key responsible.

use crate::problem::Problem;
use crate::scenario::document::Document;
use crate::scenario::file::ScenarioFile;
use crate::scenario::resource_demand::{
    Demand, MOST_MEMORY, MOST_PROPOSALS, MOST_TICKS, MOST_VALUES, Stream, in_bytes, in_digits,
};
use crate::scenario::{Group, Membership, Scenario};

/// Returns an error if one run would exceed the limit on ticks, reported values, proposals or
/// memory.
pub(crate) fn too_large(
    document: &Document,
    file: &ScenarioFile,
    scenario: &Scenario,
) -> Option<Problem> {
    if scenario.horizon.0 > MOST_TICKS {
        let message = format!(
            "expected at most {MOST_TICKS} ticks, found {} in ticks of {}",
            file.horizon, file.tick
        );
        return Some(
            document.at("horizon", message).hint("make the tick longer, or the horizon shorter"),
        );
    }

    let demand = &scenario.demand;
    if demand.values() > MOST_VALUES {
        let dates = demand.dates;
        let metrics = demand.dated;
        let message = format!(
            "expected at most {MOST_VALUES} values at reporting dates, found {dates} dates of {metrics} metrics"
        );
        return Some(
            document.at("report_every", message).hint("make the reporting interval longer"),
        );
    }

    if demand.proposals() > MOST_PROPOSALS {
        let stream = busiest_stream(demand);
        let all = in_digits(demand.proposals().round());
        let message = format!(
            "expected a run of at most {MOST_PROPOSALS} proposals, found {all}, most of them from this key"
        );
        return Some(
            document.at(&stream.path, message).hint("lower the rate, or make the horizon shorter"),
        );
    }

    let bytes = demand.bytes();
    if bytes <= MOST_MEMORY {
        return None;
    }

    let CostlyKey { path, count, count_label, memory_bytes } = costliest_key(demand, scenario);
    let limit = in_bytes(MOST_MEMORY);
    let message = format!(
        "expected a run that needs at most {limit} of memory, found one that needs {}: {} {count_label}",
        in_bytes(bytes),
        in_digits(count)
    );
    let left = 1.0 - (bytes - MOST_MEMORY) / memory_bytes;
    let hint = match floor_to_two_digits(count * left) {
        fits if fits >= 1.0 && count < 1e15 => format!("about {fits} would fit"),
        _ => "reduce this value and the other large values in this scenario".to_owned(),
    };
    Some(document.at(&path, message).hint(hint))
}

/// A scenario key that sets a number of members or proposals, with the memory that they need.
struct CostlyKey {
    path: String,
    count: f64,
    count_label: String,
    /// The bytes that this key accounts for.
    memory_bytes: f64,
}

/// Returns the key to blame for a run's memory: the size of the largest group or, if proposals
/// weigh more, the rate of the stream with the most proposals.
fn costliest_key(demand: &Demand, scenario: &Scenario) -> CostlyKey {
    let [people, proposals, _] = demand.memory;
    let (group, place) = scenario
        .groups
        .iter()
        .zip(0..)
        .max_by_key(|(group, _)| group.n_rows())
        .expect("a sound scenario has a group");

    // Everybody has something to keep for every open proposal: the larger of the two numbers is to
    // blame.
    if people >= proposals && demand.parties as f64 >= demand.open() {
        let memory_bytes = people * f64::from(group.n_rows()) / demand.parties as f64;
        let newcomers =
            if group.membership.spare_rows > 0 { ", with those who may join" } else { "" };
        let path = group_count_path(scenario, group, place);
        let count_label = format!("members in `{}`{newcomers}", group.name);
        return CostlyKey { path, count: f64::from(group.n_rows()), count_label, memory_bytes };
    }

    let stream = busiest_stream(demand);
    let memory_bytes = (people + proposals) * stream.proposals / demand.proposals();
    CostlyKey {
        path: stream.path.clone(),
        count: stream.proposals.round(),
        count_label: "proposals".to_owned(),
        memory_bytes,
    }
}

/// Returns the stream with the most proposals.
fn busiest_stream(demand: &Demand) -> &Stream {
    demand
        .streams
        .iter()
        .max_by(|a, b| a.proposals.total_cmp(&b.proposals))
        .expect("there are proposals")
}

/// Returns the path of the key that accounts for most of a group's members.
fn group_count_path(scenario: &Scenario, group: &Group, place: usize) -> String {
    let of_cell = place >= scenario.groups.len() - scenario.cells.len();
    let (section, count) = if of_cell { ("cells", "members") } else { ("people", "count") };
    let key = match group.membership {
        Membership { spare_rows, .. } if spare_rows <= group.count => count,
        Membership { joins: Some(_), .. } => "joins",
        Membership { turnover: Some(_), replaced_after: Some(_), .. } => "turnover",
        Membership { .. } => count,
    };
    format!("{section}.{}.{key}", group.name)
}

/// Rounds a number down to a whole number with at most two significant digits.
fn floor_to_two_digits(number: f64) -> f64 {
    let mut unit = 1.0;
    while number / unit >= 100.0 {
        unit *= 10.0;
    }
    (number / unit).floor() * unit
}
