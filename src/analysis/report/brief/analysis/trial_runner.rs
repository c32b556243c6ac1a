//! Runs the trials of a brief.

use super::priority::Priorities;
use super::trials::{CONTROL_METRICS, PAID_IN_METRIC, PowerDetail, Samples, Trials};
use crate::compare::comparison::evidence_metrics;
use crate::compare::credit::Funding;
use crate::compare::end_of_run;
use crate::power::authority_text::Authority;
use folkmoot_runs::command_line::without_attack;

use crate::compare::view::finding_metrics;
use folkmoot_base::format::distinct;
use folkmoot_base::rules::route::Decider;
use folkmoot_base::text::snake_case;
use folkmoot_engine::metrics::{
    BEGAN_DAY_OF, MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH, PowerBalance, id, is_formal_power,
    waits_by_kind,
};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Status;
use folkmoot_runs::quantity::criterion::{Criterion, EVERY_CRITERION};
use folkmoot_runs::quantity::failures::LOCK_METRICS;
use folkmoot_runs::quantity::{Quantity, Role, moves_money, scope_metrics};
use folkmoot_runs::variants::{Evaluator, Halt, Sample};
use folkmoot_scenario_file::attack;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// The ids of the metrics of what an attack takes, and what it costs in people.
const THEFT_METRICS: [&str; 9] = [
    id::EXITS,
    id::MONEY_DIVERTED,
    id::HARM_PASSED_SHARE_ADVERSARY,
    id::MONEY_RECOVERED,
    id::CONTROL_COST,
    id::DISMISSED_HONEST,
    id::SUSPENDED_DAYS_HONEST,
    id::DISMISSED_INNOCENT,
    id::SUSPENDED_DAYS_INNOCENT,
];

/// How the trials of some rule sets are measured.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Measures {
    /// The ids of the waits by kind of decision.
    waits: Vec<String>,
    /// The ids of all findings.
    of_findings: Vec<String>,
    /// Whether the findings need honest runs beside those under attack.
    has_honest_block: bool,
    /// The ids of the findings on the scope.
    pub of_scope: Vec<String>,
    /// Whether [`Criterion::Wait`] is about one of several kinds, which the rule sets decide
    /// differently.
    pub is_wait_named: bool,
    /// Whether the wait over all kinds has a meaning: they move money, or there is only one.
    pub pools_waits: bool,
    /// Whether the end of a run can explain a lead.
    pub has_long_cycle: bool,
    /// Whether only [`THEFT_METRICS`] come from runs with the attack, and all other metrics from
    /// honest runs.
    keeps_thefts_apart: bool,
    /// Whether the attack does nothing but steal, and the rules have a meaning without it.
    is_theft: bool,
}

impl Trials {
    /// Returns whether a criterion or a cost comes from runs with the attack, if there is one.
    pub(crate) fn includes_attack(&self, id: &str) -> bool {
        !self.measures.keeps_thefts_apart || THEFT_METRICS.contains(&id)
    }
}

/// Returns samples of these metrics for each scenario.
type Evaluate<'a> = &'a mut dyn FnMut(Vec<&Scenario>, &[String]) -> Result<Samples, Halt>;

/// Runs the trials of a brief, which all measure the wait of the same kind of decision.
#[derive(Clone)]
pub(crate) struct TrialRunner<'a> {
    pub wait: Option<(String, String)>,
    pub measures: Measures,
    pub priorities: Priorities,
    pub n_threads: usize,
    pub stop: &'a AtomicBool,
    /// Rule sets whose trials need not be run again.
    pub known: Option<(&'a [Scenario], &'a Trials)>,
    /// Whether the trials measure and keep what findings need, besides the criteria.
    pub keeps_runs: bool,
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
            of_findings: finding_metrics(&Vec::from_iter(rule_sets)),
            has_honest_block: false,
            is_wait_named,
            pools_waits: role(Criterion::WaitByMoney.id()) == Role::Headline || !is_wait_named,
            has_long_cycle: rule_sets.iter().any(end_of_run::has_long_cycle),
            keeps_thefts_apart: false,
            is_theft: roles.contains(&attack::Role::Theft)
                && !roles.contains(&attack::Role::Nuisance),
        };

        TrialRunner {
            wait,
            measures,
            priorities,
            n_threads: threads,
            stop,
            known: None,
            keeps_runs: true,
        }
    }

    /// Returns a runner that measures a theft in runs of its own, and all else with nobody
    /// dishonest. An attack that obstructs shows in the other criteria, so it stays in their runs.
    pub(crate) fn with_thefts_apart(mut self, has_honest_block: bool) -> Self {
        self.measures.has_honest_block = has_honest_block;
        self.measures.keeps_thefts_apart = self.measures.is_theft;
        self
    }

    /// Returns a runner that measures only the criteria, and reuses the runs in `trials` for any
    /// scenario among `rule_sets`.
    pub(crate) fn reusing(
        &self,
        rule_sets: &'a [Scenario],
        trials: &'a Trials,
        threads: usize,
    ) -> Self {
        TrialRunner {
            known: Some((rule_sets, trials)),
            keeps_runs: false,
            n_threads: threads,
            ..self.clone()
        }
    }

    /// Returns `metrics` for these replicates of `scenario` from the known trials; `None` if they
    /// must be simulated.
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
        self.run_watched(Vec::from_iter(scenarios), replicates, power, &|_| ())
    }

    /// Runs the trials as [`TrialRunner::run`] does, and calls `on_honest` with the honest runs
    /// before making any others.
    pub(super) fn run_watched(
        &self,
        scenarios: Vec<&Scenario>,
        replicates: Range<u64>,
        power: PowerDetail,
        on_honest: &dyn Fn(&[Sample]),
    ) -> Result<Trials, Halt> {
        self.run_by(scenarios, &replicates, power, &mut |scenarios, metrics| {
            self.simulate(scenarios, metrics, &replicates, on_honest)
        })
    }

    /// Runs the scenarios with nobody dishonest, if that is needed, and then as they are.
    fn simulate(
        &self,
        scenarios: Vec<&Scenario>,
        metrics: &[String],
        replicates: &Range<u64>,
        on_honest: &dyn Fn(&[Sample]),
    ) -> Result<Samples, Halt> {
        let Measures { keeps_thefts_apart, has_honest_block, .. } = self.measures;
        let evaluator = Evaluator { metrics, threads: self.n_threads, stop: self.stop };

        if !(keeps_thefts_apart || has_honest_block && self.keeps_runs) {
            let is_honest = scenarios.iter().all(|it| it.organisation.adversary.is_none());
            let stated = evaluator.run(scenarios, replicates.clone(), || ())?;
            if is_honest {
                on_honest(&stated);
            }
            return Ok(Samples { stated, honest: Vec::new() });
        }

        let honest: Vec<Scenario> =
            scenarios.iter().copied().map(without_attack).collect::<Result<_, _>>()?;
        let honest = evaluator.run(honest.iter().collect(), replicates.clone(), || ())?;
        on_honest(&honest);

        // Some metrics are costly, so the attacked runs measure only those that are read.
        let mut needed = THEFT_METRICS.map(str::to_owned).to_vec();
        if self.keeps_runs {
            needed.extend(self.measures.of_findings.iter().cloned());
            needed.extend(evidence_metrics());
            let of_table = Authority::metric_ids(scenarios[0]).into_iter();
            needed.extend(of_table.filter(|id| metrics.contains(id)));
        }
        let needed = distinct(needed);
        let metrics = if keeps_thefts_apart { &needed } else { metrics };
        let stated =
            Evaluator { metrics, ..evaluator }.run(scenarios, replicates.clone(), || ())?;
        Ok(Samples { stated, honest })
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
            .chain([PAID_IN_METRIC, MONEY_RUNS_OUT_MONTH, MONEY_GAP_SHARE])
            .chain(LOCK_METRICS)
            .chain(end_of_run::METRICS)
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
                    .collect::<BTreeSet<String>>(),
            );
        }
        if self.keeps_runs {
            let mut further = self.measures.of_findings.clone();
            further.retain(|id| !metrics.contains(id));
            metrics.extend(further);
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
        let runs = evaluate(missing.collect(), &requested)?;

        let simulated = if self.measures.keeps_thefts_apart {
            splice_thefts(&runs)
        } else {
            runs.stated.clone()
        };
        let mut simulated = simulated.into_iter().map(|mut sample| {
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
            runs: if self.keeps_runs { runs } else { Samples::default() },
        })
    }
}

/// Returns the honest samples, with the metrics of theft from the runs under attack. The criteria
/// are defined on these mixed samples; findings never mix the two.
fn splice_thefts(runs: &Samples) -> Vec<Sample> {
    let mut samples = runs.honest.clone();
    for (sample, attacked) in samples.iter_mut().zip(&runs.stated) {
        let places = THEFT_METRICS.map(|id| (sample.index(id), attacked.index(id)));
        for (own, (status, values)) in sample.runs.iter_mut().zip(&attacked.runs) {
            if *status != Status::Ok {
                *own = (*status, vec![None; own.1.len()]);
            } else if own.0 == Status::Ok {
                places.iter().for_each(|(to, from)| own.1[*to] = values[*from]);
            }
        }
    }
    samples
}

/// Returns the name of the kind of decision whose wait the rule sets are about, and the id of that
/// wait. Among the kinds that they decide differently, this is the first that moves no money, or
/// else the only one.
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
    let [recovered, audit_fees] =
        [id::MONEY_RECOVERED, id::CONTROL_COST].map(|id| sample.index(id));
    for (_, values) in &mut sample.runs {
        let adjustment = values[audit_fees].unwrap_or(0.0) - values[recovered].unwrap_or(0.0);
        values[Criterion::Taken as usize] =
            values[Criterion::Taken as usize].map(|stolen| stolen + adjustment);
        values[Criterion::Wait as usize] = values[wait_index];
        values[Criterion::Failed as usize] =
            values[Criterion::Failed as usize].map(|survived| 1.0 - survived);
    }
}
