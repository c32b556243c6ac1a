//! Runs the trials of a brief.

use super::priority::Priorities;
use super::trials::{CONTROL_METRICS, PAID_IN_METRIC, PowerDetail, Trials};
use crate::command_line::without_attack;
use crate::comparison::authority::Authority;
use crate::comparison::credit::Funding;
use crate::comparison::criterion::{Criterion, EVERY_CRITERION};
use crate::comparison::finding::benefit_metrics;
use crate::quantity::{Quantity, Role, moves_money, scope_metrics};
use crate::runs::Status;
use crate::runs::variants::{Evaluator, Halt, Sample};
use folkmoot_base::rules::route::Decider;
use folkmoot_base::text::snake_case;
use folkmoot_model::attack;
use folkmoot_model::metrics::is_formal_power;
use folkmoot_model::metrics::{
    BEGAN_DAY_OF, LATE_VALUE_ID, MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH, PowerBalance, waits_by_kind,
};
use folkmoot_model::scenario::Scenario;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// What an attack takes, and what it costs in people.
const THEFT_METRICS: [&str; 9] = [
    "exits",
    "money_diverted",
    "harm_passed_share_adversary",
    "money_recovered",
    "control_cost",
    "dismissed_honest",
    "suspended_days_honest",
    "dismissed_innocent",
    "suspended_days_innocent",
];

/// How the trials of some rule sets are measured.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Measures {
    /// The ids of the waits by kind of decision.
    waits: Vec<String>,
    /// The ids of the findings on the scope.
    pub of_scope: Vec<String>,
    /// Whether [`Criterion::Wait`] is about one of several kinds, which the rule sets decide differently.
    pub is_wait_named: bool,
    /// Whether the wait over all kinds has a meaning: they move money, or there is only one.
    pub pools_waits: bool,
    /// Whether only [`THEFT_METRICS`] come from runs with the attack, and all others from honest ones.
    keeps_thefts_apart: bool,
    /// Whether the attack does nothing but steal, and the rules have a meaning without it.
    is_theft: bool,
}

impl Trials {
    /// Returns whether a metric comes from runs with the attack, if there is one.
    pub(crate) fn includes_attack(&self, id: &str) -> bool {
        !self.measures.keeps_thefts_apart || THEFT_METRICS.contains(&id)
    }
}

/// Returns a sample of these metrics for each scenario.
type Evaluate<'a> = &'a mut dyn FnMut(Vec<&Scenario>, &[String]) -> Result<Vec<Sample>, Halt>;

/// Runs the trials of a brief, which all measure the wait of the same kind of decision.
#[derive(Clone)]
pub(super) struct TrialRunner<'a> {
    pub wait: Option<(String, String)>,
    pub measures: Measures,
    pub priorities: Priorities,
    pub n_threads: usize,
    pub stop: &'a AtomicBool,
    /// Rule sets whose trials need not be run again.
    pub known: Option<(&'a [Scenario], &'a Trials)>,
}

impl<'a> TrialRunner<'a> {
    pub(crate) fn new(
        rule_sets: &[Scenario],
        priorities: Priorities,
        threads: usize,
        stop: &'a AtomicBool,
    ) -> Self {
        let role = |id: &str| Quantity::of(id, &rule_sets[0]).role;
        let wait = changed_wait_metric(rule_sets);
        let is_wait_named = wait.as_ref().is_some_and(|(_, id)| role(id) != Role::Other);
        let attacks = rule_sets.iter().filter_map(|it| it.organisation.adversary.as_ref());
        let roles: Vec<_> = attacks.flat_map(|it| &it.plan).map(|step| step.role()).collect();
        let measures = Measures {
            waits: waits_by_kind(&Vec::from_iter(rule_sets))
                .into_iter()
                .map(|(_, id)| id)
                .collect(),
            of_scope: scope_metrics(&rule_sets.iter().collect::<Vec<_>>()),
            is_wait_named,
            pools_waits: role(Criterion::WaitByMoney.id()) == Role::Headline || !is_wait_named,
            keeps_thefts_apart: false,
            is_theft: roles.contains(&attack::Role::Theft)
                && !roles.contains(&attack::Role::Nuisance)
                && rule_sets.iter().all(|it| without_attack(it).is_some()),
        };
        TrialRunner { wait, measures, priorities, n_threads: threads, stop, known: None }
    }

    /// Returns a runner that measures a theft in runs of its own, and all else with nobody dishonest. An
    /// attack that obstructs shows in the other criteria, so it stays in them.
    pub(crate) fn with_thefts_apart(mut self) -> Self {
        self.measures.keeps_thefts_apart = self.measures.is_theft;
        self
    }

    /// Returns a runner with so many threads, which takes the runs of these rule sets from their
    /// `trials`.
    pub(crate) fn reusing(
        &self,
        rule_sets: &'a [Scenario],
        trials: &'a Trials,
        threads: usize,
    ) -> Self {
        TrialRunner { known: Some((rule_sets, trials)), n_threads: threads, ..self.clone() }
    }

    /// Returns the first so many metrics of these replicates, if they have been run.
    fn known_sample(
        &self,
        scenario: &Scenario,
        replicates: &Range<u64>,
        metrics: &[String],
    ) -> Option<Sample> {
        let (rule_sets, trials) = self.known?;
        let sample = &trials.samples
            [rule_sets.iter().position(|known| known.resolved == scenario.resolved)?];
        let runs = sample.runs.get(replicates.start as usize..replicates.end as usize)?;
        let runs = runs.iter().map(|(status, values)| (*status, values[..metrics.len()].to_vec()));
        sample
            .metrics
            .starts_with(metrics)
            .then(|| Sample { metrics: metrics.to_vec(), runs: runs.collect() })
    }

    pub(crate) fn run<'s>(
        &self,
        scenarios: impl IntoIterator<Item = &'s Scenario>,
        replicates: Range<u64>,
        power: PowerDetail,
    ) -> Result<Trials, Halt> {
        self.run_by(Vec::from_iter(scenarios), &replicates, power, &mut |scenarios, metrics| {
            let evaluator = Evaluator { metrics, threads: self.n_threads, stop: self.stop };
            if self.measures.keeps_thefts_apart {
                run_apart(&evaluator, &scenarios, &replicates)
            } else {
                evaluator.run(scenarios, replicates.clone(), || ())
            }
        })
    }

    pub(super) fn run_by(
        &self,
        scenarios: Vec<&Scenario>,
        replicates: &Range<u64>,
        power: PowerDetail,
        evaluate: Evaluate,
    ) -> Result<Trials, Halt> {
        let decisive_ids: Vec<Vec<String>> =
            scenarios.iter().copied().map(decisive_metric_ids).collect();
        let common = EVERY_CRITERION
            .map(Criterion::metric_id)
            .into_iter()
            .chain([PAID_IN_METRIC, MONEY_RUNS_OUT_MONTH, MONEY_GAP_SHARE, LATE_VALUE_ID])
            .chain(CONTROL_METRICS);
        let mut metrics: Vec<String> = common
            .chain(self.measures.waits.iter().chain(&self.measures.of_scope).map(String::as_str))
            .map(str::to_owned)
            .collect();
        if power == PowerDetail::ByGroup {
            let changes = scenarios.iter().flat_map(|scenario| &scenario.changes);
            let first_days =
                changes.map(|change| format!("{BEGAN_DAY_OF}{}", snake_case(&change.name)));
            let balance = scenarios.iter().flat_map(|scenario| PowerBalance::ids(scenario));
            metrics.extend(
                decisive_ids
                    .concat()
                    .into_iter()
                    .chain(first_days)
                    .chain(balance)
                    .chain(scenarios.iter().flat_map(|it| Authority::metric_ids(it)))
                    .chain(scenarios.iter().flat_map(|it| benefit_metrics(&[it])))
                    .collect::<BTreeSet<String>>(),
            );
        }
        // An id that names no metric gives an empty column, so batches with and without formal
        // power line up.
        let mut requested = metrics.clone();
        if power == PowerDetail::Omitted {
            requested.iter_mut().filter(|id| is_formal_power(id)).for_each(String::clear);
        }
        let known: Vec<Option<Sample>> = scenarios
            .iter()
            .map(|scenario| self.known_sample(scenario, replicates, &metrics))
            .collect();
        let missing = scenarios
            .iter()
            .zip(&known)
            .filter(|(_, known)| known.is_none())
            .map(|(scenario, _)| *scenario);
        let mut simulated =
            evaluate(missing.collect(), &requested)?.into_iter().map(|mut sample| {
                sample.metrics.clone_from(&metrics);
                convert_to_rows(&mut sample, self.wait.as_ref());
                sample
            });
        let mut samples: Vec<Sample> =
            known.into_iter().filter_map(|known| known.or_else(|| simulated.next())).collect();
        if power == PowerDetail::Omitted {
            samples
                .iter_mut()
                .flat_map(|sample| &mut sample.runs)
                .for_each(|(_, values)| values[Criterion::Power as usize] = None);
        }
        let fundings = scenarios.into_iter().map(Funding::of).collect();
        Ok(Trials {
            samples,
            decisive_ids,
            wait: self.wait.clone(),
            measures: self.measures.clone(),
            priorities: self.priorities,
            fundings,
            verdicts: None,
        })
    }
}

/// Runs each scenario with nobody dishonest, and takes the metrics of theft from runs with its attack.
fn run_apart(
    evaluator: &Evaluator,
    scenarios: &[&Scenario],
    replicates: &Range<u64>,
) -> Result<Vec<Sample>, Halt> {
    let honest: Vec<_> = scenarios.iter().copied().map(without_attack).collect();
    let honest = honest.iter().zip(scenarios).map(|(honest, own)| honest.as_ref().unwrap_or(own));
    let mut samples = evaluator.run(honest.collect(), replicates.clone(), || ())?;

    let metrics = THEFT_METRICS.map(str::to_owned);
    let thefts = Evaluator { metrics: &metrics, ..*evaluator }.run(
        scenarios.to_vec(),
        replicates.clone(),
        || (),
    )?;
    for (sample, theft) in samples.iter_mut().zip(thefts) {
        let places = THEFT_METRICS.map(|id| sample.index(id));
        for (own, (status, values)) in sample.runs.iter_mut().zip(theft.runs) {
            if status != Status::Ok {
                *own = (status, vec![None; own.1.len()]);
            } else if own.0 == Status::Ok {
                places.iter().zip(values).for_each(|(at, value)| own.1[*at] = value);
            }
        }
    }
    Ok(samples)
}

/// Returns the name of the kind of decision whose wait the rule sets are about, and the id of that wait:
/// of those that are decided differently, the first that moves no money, or else the only one.
fn changed_wait_metric(scenarios: &[Scenario]) -> Option<(String, String)> {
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
    let mut waits = waits_by_kind(&Vec::from_iter(scenarios));
    waits.retain(|(kind, _)| {
        scenarios.iter().any(|it| procedure(it, kind) != procedure(first, kind))
    });
    let is_free = |(kind, _): &&(&str, String)| {
        place(first, kind).and_then(|at| moves_money(first, at)) == Some(false)
    };
    let only = waits.first().filter(|_| waits.len() == 1);
    waits.iter().find(is_free).or(only).map(|(kind, id)| ((*kind).to_owned(), id.clone()))
}

/// Returns, by group, the id of the metric of how often the group was decisive.
fn decisive_metric_ids(scenario: &Scenario) -> Vec<String> {
    scenario
        .groups
        .iter()
        .map(|group| format!("decisive_share_{}", snake_case(&group.name)))
        .collect()
}

/// Converts a sample's first metrics, which are those of [`Criterion::EVERY`] in order, to the
/// values that [`Criterion`] describes.
fn convert_to_rows(sample: &mut Sample, wait: Option<&(String, String)>) {
    let wait_index = wait.map_or(Criterion::Wait as usize, |(_, id)| sample.index(id));
    let [recovered, audit_fees] = ["money_recovered", "control_cost"].map(|id| sample.index(id));
    for (_, values) in &mut sample.runs {
        let adjustment = values[audit_fees].unwrap_or(0.0) - values[recovered].unwrap_or(0.0);
        values[Criterion::Taken as usize] =
            values[Criterion::Taken as usize].map(|stolen| stolen + adjustment);
        values[Criterion::Wait as usize] = values[wait_index];
        values[Criterion::Failed as usize] =
            values[Criterion::Failed as usize].map(|survived| 1.0 - survived);
    }
}
