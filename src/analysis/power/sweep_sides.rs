//! The sides in a sweep or a lever table, where each is known by the ids of its metrics.

use super::dispute::Action;
use super::metrics::DisputeMetric;
use super::side_measures::MeasuredSide;
use super::sides::group_name;
use super::{DisputeMetrics, DisputeRunner, KeptRuns, Side, SideRole};
use folkmoot_base::format::{count_of, distinct, list, whole_percent};
use folkmoot_engine::metrics::{SideAction, id};
use folkmoot_engine::scenario::Scenario;
use std::sync::atomic::AtomicBool;

const MAX_NAMED_GROUPS: usize = 4;

/// The measures of roles that every drafted sweep has, as far as they have a value.
const ROLE_STOP_SHARES: [&str; 3] =
    [id::STOP_SHARE_FUNDERS, id::STOP_SHARE_LEAD, id::STOP_SHARE_STAFF];
const ROLE_EXIT_SHARES: [&str; 2] = [id::WITHDRAW_SHARE_LEAD, id::WITHDRAW_SHARE_FUNDERS];

impl Side {
    /// Returns the id of the metric that measures what the side can do under each of these rule
    /// sets. The metric of a role finds its people anew under each, and serves if they are the
    /// side's.
    pub fn metric_id(&self, action: SideAction, sets: &[&Scenario]) -> String {
        let of_role = action.metric_id(&self.id);
        let has_own_people = |set: &&Scenario| {
            DisputeMetric::parse(&[set], &of_role)
                .is_some_and(|it| it.side.has_same_people_in(self, set))
        };
        if sets.iter().all(has_own_people) {
            of_role
        } else {
            action.metric_id(&self.id_by_people())
        }
    }
}

/// Returns the metrics of a sweep over some rule sets: those of the roles, and those of the further
/// lines that a comparison would show. If `is_only_exit` varied, nobody is staged as refusing.
pub fn sweep_metrics(sets: &[&Scenario], is_only_exit: bool) -> Vec<String> {
    let sides = Side::all_of(sets);

    let mut ids = Vec::new();
    if !is_only_exit {
        ids.extend(ROLE_STOP_SHARES.map(str::to_owned));
        let shown = sides.iter().filter(|side| side.shows_stopping);
        ids.extend(shown.map(|side| side.metric_id(SideAction::Stop, sets)));
    }
    if is_only_exit || sets.iter().any(|set| set.organisation.exit != sets[0].organisation.exit) {
        ids.extend(ROLE_EXIT_SHARES.map(str::to_owned));
        ids.push(id::WORK_AFTER_EXIT_SHARE.to_owned());
    }
    let leavers = sides.iter().filter(|side| side.shows_leaving);
    ids.extend(leavers.map(|side| side.metric_id(SideAction::Withdraw, sets)));

    let never = AtomicBool::new(false);
    let mut ids = distinct(ids);
    ids.retain(|id| sets.iter().any(|set| DisputeMetrics::new(set, [id], &never).n_runs() > 0));

    let measures = MeasuredSide::all_of(sets, &Vec::from_iter(&ids));
    let shifting = measures.iter().filter(|it| it.of_fixed_people(&measures).is_some());
    for measure in shifting {
        ids.retain(|id| *id != measure.id);
    }
    ids
}

/// Says what the sides of these metrics can stop under a scenario if requests are split; `None`
/// unless that changes five points.
pub fn describe_splitting(
    scenario: &Scenario,
    ids: &[&str],
    runner: &DisputeRunner,
) -> Option<String> {
    let mut sides = Vec::new();
    for id in ids {
        if let Some(DisputeMetric { side, action: Action::Refuse, .. }) =
            DisputeMetric::parse(&[scenario], id)
        {
            sides.push(side);
        }
    }
    sides.retain(|side| side.has_deciding_seat(scenario, &[]) && side.has_whole_groups());
    sides.retain(|side| side.can_be_avoided(scenario));
    for side in &mut sides {
        side.leaves = false;
        side.shows_stopping = true;
    }

    // The sweep is complete without these runs.
    let figures =
        runner.measure(scenario, &sides, false, &mut KeptRuns::default()).unwrap_or_default();
    let mut clauses = Vec::new();
    for (side, figures) in sides.iter().zip(figures) {
        let share = figures.notable_share_if_split().map(whole_percent);
        clauses.extend(share.map(|share| format!("{} can stop {share}", side.who())));
    }
    if clauses.is_empty() {
        return None;
    }
    Some(format!("If requests are split under the present rules, {}.", clauses.join("; ")))
}

/// Says who is on the sides of the metrics of roles among these. Readers take "funders" for the
/// large donors, even where every member pays.
pub fn describe_sides(scenario: &Scenario, ids: &[&String]) -> Vec<String> {
    let mut sentences = Vec::new();
    for DisputeMetric { side, .. } in
        ids.iter().filter_map(|id| DisputeMetric::parse(&[scenario], id))
    {
        let names: Vec<String> =
            side.groups.iter().map(|key| group_name(&[scenario], key)).collect();
        let is_named_by_groups = side.name == list(&names);
        let who = if names.len() > MAX_NAMED_GROUPS {
            count_of(side.members, "member")
        } else {
            list(&names.iter().map(|name| format!("the {name}")).collect::<Vec<_>>())
        };

        match side.role {
            _ if names.is_empty() => {}
            SideRole::Staff if side.approvers(&[scenario]).is_some() => {}
            SideRole::Funders | SideRole::Staff if !is_named_by_groups => {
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
