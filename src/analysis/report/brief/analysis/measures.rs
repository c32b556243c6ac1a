//! Which metrics the criteria of a brief read, and from which runs.

use super::Criterion;
use crate::compare::comparison::Comparison;
use crate::compare::credit::Funding;
use crate::compare::end_of_run;
use crate::compare::passes::Comparisons;
use crate::compare::view::default_metrics;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::route::Decider;
use folkmoot_engine::metrics::{OVERDUE_SHARE, id, waits_by_kind};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::criterion::{EVERY_CRITERION, EveryValue};
use folkmoot_runs::quantity::{Quantity, Role, moves_money};
use folkmoot_runs::variants::Sample;
use folkmoot_scenario_file::attack;

/// The metrics by which the money lost differs from the money stolen.
pub(crate) const LOSS_ADJUSTMENTS: [&str; 2] = [id::MONEY_RECOVERED, id::CONTROL_COST];

/// How the criteria are measured for some rule sets. It follows from their rules alone.
#[derive(Clone)]
pub struct Measures {
    /// The ids of the metrics that the criteria read, as far as the rule sets can be compared in
    /// them.
    pub metrics: Vec<String>,
    /// The id of the metric of [`Criterion::Wait`].
    pub(super) wait: String,
    /// Whether [`Criterion::Wait`] is about one of several kinds, which the rule sets decide
    /// differently.
    pub(super) is_wait_named: bool,
    /// Whether the wait over all kinds has a meaning: they move money, or there is only one.
    pub(super) pools_waits: bool,
    /// Whether the end of a run can explain a lead.
    pub(super) has_long_cycle: bool,
    /// Whether the attack does nothing but steal. One that obstructs shows in all criteria.
    pub(super) is_theft: bool,
    /// The funding of each rule set, for deciding which leads earn credit.
    pub(super) fundings: Vec<Funding>,
}

impl Measures {
    /// Chooses the measures for some rule sets.
    pub fn of(sets: &[&Scenario]) -> Measures {
        let role = |id: &str| Quantity::of(id, sets[0]).role;
        let wait = changed_wait_metric(sets);
        let is_wait_named = wait.as_ref().is_some_and(|id| role(id) != Role::Other);
        let attacks = sets.iter().filter_map(|it| it.organisation.adversary.as_ref());
        let roles: Vec<_> = attacks.flat_map(|it| &it.plan).map(|step| step.role()).collect();

        let of_criteria = EVERY_CRITERION.map(Criterion::metric_id).into_iter();
        let ids = of_criteria.chain(LOSS_ADJUSTMENTS).chain([id::MONEY_PAID_IN, OVERDUE_SHARE]);
        let mut metrics = distinct(ids.map(str::to_owned).chain(wait.clone()));
        let comparable = default_metrics(sets);
        metrics.retain(|id| comparable.contains(id));

        Measures {
            metrics,
            wait: wait.unwrap_or_else(|| Criterion::Wait.metric_id().to_owned()),
            is_wait_named,
            pools_waits: role(Criterion::WaitByMoney.id()) == Role::Headline || !is_wait_named,
            has_long_cycle: sets.iter().any(|set| end_of_run::has_long_cycle(set)),
            is_theft: roles.contains(&attack::Role::Theft)
                && !roles.contains(&attack::Role::Nuisance),
            fundings: sets.iter().map(|set| Funding::of(set)).collect(),
        }
    }

    /// Returns the comparison from which all criteria but those of theft come.
    pub(super) fn ordinary<'c>(&self, comparisons: &'c Comparisons) -> &'c Comparison {
        match &comparisons.honest {
            Some(honest) if self.is_theft => honest,
            _ => &comparisons.stated,
        }
    }

    /// Returns every criterion's value in each run of one rule set. Those of theft come from the
    /// runs as `stated`.
    pub fn values(&self, ordinary: &Sample, stated: &Sample) -> Vec<EveryValue> {
        let columns = EVERY_CRITERION.map(|row| match row {
            Criterion::Taken => money_lost(stated).column(id::MONEY_DIVERTED).collect(),
            Criterion::Paid => self.column(stated, row.metric_id()),
            Criterion::Wait => self.column(ordinary, &self.wait),
            Criterion::Failed => {
                ordinary.column(id::SURVIVED).map(|survived| Some(1.0 - survived?)).collect()
            }
            _ => self.column(ordinary, row.metric_id()),
        });
        (0..ordinary.runs.len()).map(|run| columns.each_ref().map(|column| column[run])).collect()
    }

    fn column(&self, sample: &Sample, id: &str) -> Vec<Option<f64>> {
        if self.metrics.iter().any(|own| own == id) {
            sample.column(id).collect()
        } else {
            vec![None; sample.runs.len()]
        }
    }
}

/// Returns the runs with one metric: the money stolen, less what is recovered, plus audit fees.
pub(super) fn money_lost(sample: &Sample) -> Sample {
    let stolen = sample.index(id::MONEY_DIVERTED);
    let [recovered, fees] = LOSS_ADJUSTMENTS.map(|id| sample.index(id));

    let mut runs = Vec::new();
    for (status, values) in &sample.runs {
        let adjustment = values[fees].unwrap_or(0.0) - values[recovered].unwrap_or(0.0);
        runs.push((*status, vec![values[stolen].map(|stolen| stolen + adjustment)]));
    }
    Sample { metrics: vec![id::MONEY_DIVERTED.to_owned()], runs }
}

/// Returns the id of the wait for the kind of decision that the rule sets are about. Among the
/// kinds that they decide differently, this is the first that moves no money, or else the only one.
fn changed_wait_metric(scenarios: &[&Scenario]) -> Option<String> {
    let place =
        |scenario: &Scenario, name: &str| scenario.kinds.iter().position(|it| it.name == name);
    let procedure = |scenario: &Scenario, name: &str| {
        let kind = &scenario.kinds[place(scenario, name)?];
        let deciders = kind.route.iter().filter_map(|stage| match stage.decider {
            Decider::Body(body) => Some(&scenario.bodies[body.idx()].meets),
            Decider::OwnCell | Decider::Nobody => None,
        });
        Some(format!("{:?}", (&kind.route, &kind.windows, deciders.collect::<Vec<_>>())))
    };

    let first = scenarios.first()?;
    let mut waits = waits_by_kind(scenarios);
    waits.retain(|(kind, _)| {
        scenarios.iter().any(|it| procedure(it, kind) != procedure(first, kind))
    });
    let is_free = |(kind, _): &&(&str, String)| {
        place(first, kind).and_then(|at| moves_money(first, at)) == Some(false)
    };
    let only = waits.first().filter(|_| waits.len() == 1);
    waits.iter().find(is_free).or(only).map(|(_, id)| id.clone())
}
