//! What a reader must know beside the measures of a dispute in a sweep.

use super::metrics::{Action, parse};
use super::sides::group_name;
use super::{DisputeRunner, Side, SidePower, SideRole};
use folkmoot_base::format::{count_of, distinct, list, whole_percent};
use folkmoot_model::scenario::Scenario;

const MAX_NAMED_GROUPS: usize = 4;

/// Says what the sides of these metrics can stop under a scenario if they always take part, where
/// that adds five points, and how they are assumed to take part otherwise.
pub fn describe_full_turnout(
    scenario: &Scenario,
    ids: &[&str],
    runner: &DisputeRunner,
) -> Vec<String> {
    let mut sides = Vec::new();
    for id in ids {
        if let Some((Action::Refuse, role)) = parse(id) {
            sides.push(Side::new(&[scenario], role));
        }
    }
    sides.retain(|side| side.has_deciding_seat(scenario, &[]));

    // The sweep is complete without these runs.
    let figures = runner.measure(scenario, &sides).unwrap_or_default();
    let mut sentences = Vec::new();
    for (side, figures) in sides.into_iter().zip(figures) {
        let power = SidePower { side, by_rule_set: vec![figures] };
        if let Some(more) = power.describe_full_turnout(0) {
            sentences
                .push(format!("Under the present rules, the {} can stop {more}.", power.side.name));
            sentences.extend(power.side.describe_taking_part(scenario));
        }
    }
    sentences
}

/// Says from the rows why the power of the funders, or else of the next side, is fixed under the
/// present rules: they can stop all of the requests that reach them, or have no seat.
pub fn describe_fixed_power(scenario: &Scenario, runner: &DisputeRunner) -> Vec<String> {
    let side_of = |role| Some(Side::new(&[scenario], role)).filter(|side| !side.groups.is_empty());
    let overseers = side_of(SideRole::Funders).or_else(|| side_of(SideRole::Objectors));

    // The staff explain it only if those who oversee them do not.
    let sides = overseers.into_iter().chain(side_of(SideRole::Staff));
    let mut reasons = sides.map(|side| describe_fixed_side(scenario, runner, side));
    reasons.find(|sentences| !sentences.is_empty()).unwrap_or_default()
}

/// Says that a side has no deciding seat, or where it stops everything; empty if neither holds.
fn describe_fixed_side(scenario: &Scenario, runner: &DisputeRunner, side: Side) -> Vec<String> {
    const NEARLY_ALL: f64 = 0.95;

    let name = side.name.clone();
    if !side.has_deciding_seat(scenario, &[]) {
        return vec![format!("No step that can stop spending includes the {name}.")];
    }

    let mut sentences = Vec::new();
    for figures in runner.measure(scenario, &[side]).unwrap_or_default() {
        let vetoed = figures.rows.iter().filter(|row| row.stopped >= NEARLY_ALL);
        let bodies =
            distinct(vetoed.clone().filter_map(|row| Some(format!("the {}", row.bodies.first()?))));
        let weight: f64 = vetoed.map(|row| row.weight).sum();
        if bodies.is_empty() {
            continue;
        }

        let place = list(&bodies);
        sentences.push(if weight >= NEARLY_ALL {
            format!("The {name} can stop everything at {place} anyway.")
        } else {
            format!(
                "The {name} can stop all that reaches {place} anyway: {} of the money requested.",
                whole_percent(weight)
            )
        });
    }
    sentences
}

/// Says who is on the sides of these metrics. Readers take "funders" for the large donors, even
/// where every member pays.
pub(crate) fn describe_sides(scenario: &Scenario, ids: &[&String]) -> Vec<String> {
    let mut sentences = Vec::new();
    for role in distinct(ids.iter().filter_map(|id| Some(parse(id)?.1))) {
        let side = Side::new(&[scenario], role);
        let names: Vec<String> =
            side.groups.iter().map(|key| format!("the {}", group_name(&[scenario], key))).collect();
        let who = if names.len() > MAX_NAMED_GROUPS {
            count_of(side.members, "member")
        } else {
            list(&names)
        };

        match role {
            _ if names.is_empty() => {}
            SideRole::Funders => sentences.push(format!("The funders are all who pay: {who}.")),
            SideRole::Staff => sentences.push(format!("The non-funders who decide are {who}.")),
            SideRole::Lead if side.name != "lead funder" => {
                sentences.push(format!("The lead funder is {who}."))
            }
            SideRole::Lead | SideRole::Objectors => {}
        }
    }
    sentences
}

/// Returns whether all who decide on spending, apart from the cells, also pay.
pub(crate) fn do_only_funders_decide(scenario: &Scenario) -> bool {
    let [funders, staff] =
        [SideRole::Funders, SideRole::Staff].map(|role| Side::new(&[scenario], role));
    funders.has_deciding_seat(scenario, &[]) && staff.groups.is_empty()
}
