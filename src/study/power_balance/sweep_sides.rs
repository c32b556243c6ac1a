//! The sides in a sweep or a lever table, where each is known by the ids of its metrics.

use super::dispute::Action;
use super::metrics::{DisputeMetric, Figure};
use super::sides::{group_name, is_stop_share_settled};
use super::{DisputeMetrics, DisputeRunner, Side, SidePower, SideRole};
use folkmoot_base::format::{count_of, distinct, list};
use folkmoot_model::metrics::{SideAction, id};
use folkmoot_model::scenario::Scenario;
use std::sync::atomic::AtomicBool;

const MAX_NAMED_GROUPS: usize = 4;

/// The released measures that every drafted sweep has, as far as they have a value.
const RELEASED_STOP_SHARES: [&str; 3] =
    [id::STOP_SHARE_FUNDERS, id::STOP_SHARE_LEAD, id::STOP_SHARE_STAFF];
const RELEASED_EXIT_SHARES: [&str; 3] =
    [id::WITHDRAW_SHARE_LEAD, id::WORK_AFTER_EXIT_SHARE, id::WITHDRAW_SHARE_FUNDERS];

impl Side {
    /// Returns the id of the metric that measures what the side can do under each of these rule
    /// sets. A released metric finds its people anew under each, and serves if they are the side's.
    pub fn metric_id(&self, action: SideAction, sets: &[&Scenario]) -> String {
        let released = action.metric_id(&self.id);
        let has_own_people = |set: &&Scenario| {
            DisputeMetric::parse(&[set], &released)
                .is_some_and(|it| it.side.groups == self.groups_in(set))
        };
        if sets.iter().all(has_own_people) {
            released
        } else {
            action.metric_id(&self.id_by_people())
        }
    }
}

/// Returns the metrics of a sweep over some rule sets: the released ones, and those of the further
/// lines that a comparison would show. If `is_only_exit` varied, nobody is staged as refusing.
pub(crate) fn sweep_metrics(sets: &[&Scenario], is_only_exit: bool) -> Vec<String> {
    let sides = Side::all_of(sets);

    let mut ids = Vec::new();
    if !is_only_exit {
        ids.extend(RELEASED_STOP_SHARES.map(str::to_owned));
        let shown = sides.iter().filter(|side| side.shows_stopping);
        ids.extend(shown.map(|side| side.metric_id(SideAction::Stop, sets)));
    }
    if is_only_exit || sets.iter().any(|set| set.organisation.exit != sets[0].organisation.exit) {
        ids.extend(RELEASED_EXIT_SHARES.map(str::to_owned));
    }
    let leavers = sides.iter().filter(|side| side.shows_leaving);
    ids.extend(leavers.map(|side| side.metric_id(SideAction::Withdraw, sets)));

    let never = AtomicBool::new(false);
    let mut ids = distinct(ids);
    ids.retain(|id| sets.iter().any(|set| DisputeMetrics::new(set, [id], &never).n_runs() > 0));
    ids
}

/// What a report on a sweep says of one measure of a side.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SideMeasure {
    pub id: String,
    /// The measure's name, with the side as people call it; `None` if the released name serves.
    pub label: Option<String>,
    /// Whether an earlier measure has the same people do the same.
    pub is_repeated: bool,
    /// Whether the rules alone keep the measure from moving.
    pub is_settled: bool,
}

/// Describes the measures of a dispute among some ids, in their order.
pub(crate) fn side_measures(sets: &[&Scenario], ids: &[&String]) -> Vec<SideMeasure> {
    let mut earlier: Vec<DisputeMetric> = Vec::new();
    let mut measures = Vec::new();
    for id in ids {
        let Some(metric) = DisputeMetric::parse(sets, id) else { continue };
        let DisputeMetric { ref side, action, figure } = metric;

        // The released measure of the largest funder's exit has a name of its own.
        let is_named_by_side = *id != id::WITHDRAW_SHARE_LEAD && figure == Figure::Share;
        let label = match action {
            Action::Refuse => Some(SideAction::Stop.name(&side.who())),
            Action::Withdraw if is_named_by_side => Some(SideAction::Withdraw.name(&side.who())),
            _ => None,
        };

        measures.push(SideMeasure {
            id: (*id).clone(),
            label,
            is_repeated: earlier.iter().any(|it| {
                (it.action, it.figure) == (action, figure) && it.side.has_same_people(side)
            }),
            is_settled: action == Action::Refuse && is_stop_share_settled(side, sets),
        });
        earlier.push(metric);
    }
    measures
}

/// Says what the sides of these metrics can stop under a scenario if they always take part, where
/// that adds five points, and how they are assumed to take part otherwise.
pub fn describe_full_turnout(
    scenario: &Scenario,
    ids: &[&str],
    runner: &DisputeRunner,
) -> Vec<String> {
    let mut sides = Vec::new();
    for id in ids {
        if let Some(DisputeMetric { side, action: Action::Refuse, .. }) =
            DisputeMetric::parse(&[scenario], id)
        {
            sides.push(side);
        }
    }
    sides.retain(|side| side.has_deciding_seat(scenario, &[]) && !side.is_part_of_group);
    sides.iter_mut().for_each(|side| side.leaves = false);

    // The sweep is complete without these runs.
    let figures = runner.measure(scenario, &sides, false).unwrap_or_default();
    let mut sentences = Vec::new();
    for (side, figures) in sides.into_iter().zip(figures) {
        let power = SidePower { side, by_rule_set: vec![figures] };
        if let Some(more) = power.describe_full_turnout(0) {
            sentences
                .push(format!("Under the present rules, {} can stop {more}.", power.side.who()));
            sentences.extend(power.side.describe_taking_part(scenario));
        }
    }
    sentences
}

/// Says who is on the sides of the released metrics among these. Readers take "funders" for the
/// large donors, even where every member pays.
pub(crate) fn describe_sides(scenario: &Scenario, ids: &[&String]) -> Vec<String> {
    let mut sentences = Vec::new();
    for DisputeMetric { side, .. } in
        ids.iter().filter_map(|id| DisputeMetric::parse(&[scenario], id))
    {
        let names: Vec<String> =
            side.groups.iter().map(|key| format!("the {}", group_name(&[scenario], key))).collect();
        let who = if names.len() > MAX_NAMED_GROUPS {
            count_of(side.members, "member")
        } else {
            list(&names)
        };

        match side.role {
            _ if names.is_empty() => {}
            SideRole::Funders | SideRole::Staff if names.len() > 1 => {
                sentences.push(format!("The {} are {who}.", side.name))
            }
            SideRole::Lead if side.name != "lead funder" => {
                sentences.push(format!("The lead funder is {who}."))
            }
            _ => {}
        }
    }
    distinct(sentences)
}
