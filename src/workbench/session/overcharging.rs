//! The event in which one member overcharges: a few plain plans, of which the worst is shown.

use super::Side;
use crate::edit::{quoted, stage_path};
use crate::roles::{
    committee, groups_of, in_sentence, main_kind, name_of_step, pledged, usual_steps,
};
use folkmoot_base::sort::StableSort;
use folkmoot_base::units::Money;
use folkmoot_engine::metrics::id;
use folkmoot_engine::scenario::{Group, Scenario};
use folkmoot_runs::Worker;
use folkmoot_runs::command_line::Edit;
use std::sync::atomic::AtomicBool;

/// The replicates of the pilot runs that rank the overcharging plans. They lie apart from the
/// replicates that the page shows.
const PILOT_RUNS: std::ops::Range<u64> = 100_000..100_006;

/// The shares of a request that the thief may keep, each as a percentage and in words.
const SHARES_KEPT: [(&str, &str); 2] = [("50%", "half"), ("25%", "a quarter")];

#[derive(Clone)]
pub(crate) struct Plan {
    /// The plan in words, as the clause after "If" in a headline.
    pub clause: String,
    pub edits: Vec<Edit>,
    /// The path of the limit below which the requests stay, if they do.
    limit: Option<String>,
}

/// Lists a few plans by which one member overcharges: a request each month, or one each week just
/// below one of the first two cost limits. The member is from the committee's first group without a
/// pledge, or from the first team (the proposers if there is no team). The plans use the kind of
/// decision on which most money is asked.
pub(crate) fn plans(scenario: &Scenario) -> Vec<Plan> {
    let Some(kind) = main_kind(scenario) else { return Vec::new() };
    let seated = committee(scenario).into_iter().flat_map(|(_, body)| groups_of(scenario, body));
    let member = seated.filter(|group| pledged(group) <= 0.0).take(1);
    let team = scenario.cells.iter().map(|cell| &scenario.groups[cell.group.idx()]).take(1);
    let mut groups: Vec<&Group> = member.chain(team).collect();

    let askers =
        scenario.dearest_source().map(|id| &scenario.bodies[scenario.sources[id.idx()].body.idx()]);
    if scenario.cells.is_empty() {
        let asker = askers.and_then(|body| groups_of(scenario, body).next());
        groups.extend(asker.filter(|asker| groups.iter().all(|it| it.name != asker.name)));
    }

    let limited = usual_steps(scenario).map(|(stage, _)| stage);
    let limited: Vec<_> =
        limited.filter(|it| it.guard.cost_above > Some(Money(0))).take(2).collect();
    let mut plans = Vec::new();
    for group in groups {
        for (share, part) in SHARES_KEPT {
            let plan = |theft: String, when: &str, limit| Plan {
                clause: format!(
                    "one of {} overcharges {when}, and keeps {part}",
                    in_sentence(scenario, &group.name)
                ),
                edits: edits(&group.name, &kind.name, &theft),
                limit,
            };
            plans.push(plan(monthly_theft(share), "every month", None));

            for stage in &limited {
                let avoids = quoted(&stage.name);
                let theft = format!(
                    r#"below_limit = {{ avoids = {avoids}, requests = 1, diverted = "{share}", every = "7 days" }}"#
                );
                // The sum may differ between the rule sets, so the limit goes by its step.
                let step = name_of_step(scenario, stage);
                let when =
                    format!("every week, just below the limit of the step \u{2018}{step}\u{2019}");
                let limit = stage_path(&kind.name, &stage.name) + ".when.cost_above";
                plans.push(plan(theft, &when, Some(limit)));
            }
        }
    }
    plans
}

fn monthly_theft(share_kept: &str) -> String {
    format!(
        r#"self_deal = {{ share_of_pool = "5%", diverted = "{share_kept}", every = "30 days" }}"#
    )
}

/// Returns the edits that add an adversary with one insider from `group`, whose plan is the move
/// `theft` in decisions of `kind`. The edits also define capture as a loss of over 10 %.
fn edits(group: &str, kind: &str, theft: &str) -> Vec<Edit> {
    let insiders = format!("{{ group = {}, seats = 1 }}", quoted(group));
    vec![
        (
            "adversary".to_owned(),
            format!("{{ insiders = {insiders}, kind = {}, plan = [{{ {theft} }}] }}", quoted(kind)),
        ),
        ("captured".to_owned(), r#"{ drained_above = "10%" }"#.to_owned()),
    ]
}

impl Plan {
    /// Returns whether the plan can be carried out under some rules.
    pub(super) fn fits(&self, side: &Side) -> bool {
        self.limit
            .as_ref()
            .is_none_or(|path| side.authored.at(path).is_some_and(|it| it.plain() != "0"))
    }
}

impl Side {
    /// Returns the plan whose place among the [`Side::ranked_plans`] is the first of `values`, or
    /// else the worst.
    pub(super) fn plan(&self, values: &[String]) -> Option<&Plan> {
        self.ranked_plans().get(values.first().and_then(|at| at.parse().ok()).unwrap_or(0))
    }

    /// Returns the overcharging plans, first the one that steals most under these rules in a few
    /// pilot runs. Equal plans keep their order.
    pub(super) fn ranked_plans(&self) -> &[Plan] {
        self.ranked_plans.get_or_init(|| rank_plans(&self.scenario))
    }
}

fn rank_plans(scenario: &Scenario) -> Vec<Plan> {
    let mut tried = Vec::new();
    for plan in plans(scenario) {
        if let Some(takings) = takings_in_pilot_runs(scenario, &plan) {
            tried.push((takings, plan));
        }
    }

    tried.stable_sort_by(|one, other| other.0.total_cmp(&one.0));
    tried.into_iter().map(|(_, plan)| plan).collect()
}

/// Returns what a plan steals in all pilot runs together; `None` if the rules do not admit it.
fn takings_in_pilot_runs(scenario: &Scenario, plan: &Plan) -> Option<f64> {
    let (attacked, _) =
        Scenario::parse_with(&scenario.name, &scenario.resolved, &plan.edits).ok()?;
    let never = AtomicBool::new(false);
    let metrics = [id::MONEY_DIVERTED.to_owned()];
    let mut worker = Worker::new(&attacked, &never).without_series().with_metrics(&metrics);
    Some(PILOT_RUNS.filter_map(|replicate| worker.run(replicate)?.metrics[0]).sum())
}
