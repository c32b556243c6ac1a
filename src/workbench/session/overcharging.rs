//! The event in which one member overcharges: a few plain plans, of which the worst is shown.

use super::Side;
use crate::edit::quoted;
use crate::roles::{committee, groups_of, in_sentence, main_kind, pledged, usual_steps};
use folkmoot_base::format;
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

    let limits = usual_steps(scenario)
        .filter_map(|(stage, _)| Some((stage, stage.guard.cost_above.filter(|it| it.0 > 0)?)));
    let limits: Vec<_> = limits.take(2).collect();
    let mut plans = Vec::new();
    for group in groups {
        for (share, part) in SHARES_KEPT {
            let below = limits.iter().map(|(stage, limit)| {
                let theft = format!(r#"below_limit = {{ avoids = {}, requests = 1, diverted = "{share}", every = "7 days" }}"#, quoted(&stage.name));
                (theft, format!("every week, just below {}", format::money(&scenario.currency, *limit)))
            });
            let thefts =
                [(monthly_theft(share), "every month".to_owned())].into_iter().chain(below);
            plans.extend(thefts.map(|(theft, when)| Plan {
                clause: format!(
                    "one of {} overcharges {when}, and keeps {part}",
                    in_sentence(scenario, &group.name)
                ),
                edits: edits(&group.name, 1, &kind.name, &theft),
            }));
        }
    }
    plans
}

pub(crate) fn monthly_theft(share_kept: &str) -> String {
    format!(
        r#"self_deal = {{ share_of_pool = "5%", diverted = "{share_kept}", every = "30 days" }}"#
    )
}

/// Returns the edits that add an adversary with `n_seats` insiders from `group`, whose plan is the
/// move `theft` in decisions of `kind`. The edits also define capture as a loss of over 10 %.
pub(crate) fn edits(group: &str, n_seats: u32, kind: &str, theft: &str) -> Vec<Edit> {
    let insiders = format!("{{ group = {}, seats = {n_seats} }}", quoted(group));
    vec![
        (
            "adversary".to_owned(),
            format!("{{ insiders = {insiders}, kind = {}, plan = [{{ {theft} }}] }}", quoted(kind)),
        ),
        ("captured".to_owned(), r#"{ drained_above = "10%" }"#.to_owned()),
    ]
}

impl Side {
    /// Returns the overcharging plan that steals most under these rules in a few pilot runs. A tie
    /// goes to the first plan.
    pub(crate) fn worst_plan(&self) -> Option<&Plan> {
        let never = AtomicBool::new(false);
        let metrics = [id::MONEY_DIVERTED.to_owned()];
        let with_takings = |plan: Plan| {
            let (attacked, _) =
                Scenario::parse_with(&self.scenario.name, &self.scenario.resolved, &plan.edits)
                    .ok()?;
            let mut worker = Worker::new(&attacked, &never).without_series().with_metrics(&metrics);
            Some((
                PILOT_RUNS.filter_map(|replicate| worker.run(replicate)?.metrics[0]).sum::<f64>(),
                plan,
            ))
        };
        let worst = || {
            let tried = plans(&self.scenario).into_iter().rev().filter_map(with_takings);
            tried.max_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, plan)| plan)
        };
        self.worst_plan.get_or_init(worst).as_ref()
    }
}
