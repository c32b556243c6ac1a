//! Runs several rule sets with common random numbers, keeping only what the brief compares.

use super::credit::Funding;
use super::criterion::{Criterion, EVERY_CRITERION, EveryValue, Means};
use super::priority::Priorities;
use super::robustness::Verdicts;
use crate::error::Error;
use crate::runs::Run;
use crate::runs::variants::{Evaluator, Halt, Sample, unless_interrupted};
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::{Kind, Paired, mean, quantile};
use folkmoot_base::text::snake_case;
use folkmoot_model::metrics::{
    BEGAN_DAY_OF, LATE_VALUE_ID, MONEY_RUNS_OUT_MONTH, Milestone, PowerBalance, timeline,
};
use folkmoot_model::scenario::Scenario;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// The runs of several rule sets with common random numbers.
#[derive(Clone, Debug, Default, PartialEq, serde::Serialize)]
pub struct Trials {
    /// One per rule set, after [`convert_to_rows`].
    #[serde(rename = "by_rule_set", serialize_with = "serialize_rows")]
    pub(super) samples: Vec<Sample>,
    /// By rule set and group, the id of the group's share of decisive votes.
    #[serde(skip)]
    decisive_ids: Vec<Vec<String>>,
    /// The kind of decision that [`Criterion::Wait`] is about, and the id of its wait; `None` for
    /// all kinds.
    wait: Option<(String, String)>,
    #[serde(skip)]
    priorities: Priorities,
    /// One per rule set.
    #[serde(skip)]
    fundings: Vec<Funding>,
    /// `None` unless the plausible assumptions were checked.
    #[serde(skip)]
    pub(super) verdicts: Option<Verdicts>,
}

/// How much of the account of power a batch of trials measures. Formal power is costly.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PowerDetail {
    /// [`Criterion::Power`] has no value.
    Omitted,
    /// Every row has a value.
    TopMember,
    /// The power of each group too. Such trials can be extended only by others of this kind.
    ByGroup,
}

/// The metric of the money that was paid in.
const PAID_IN_METRIC: &str = "money_paid_in";

/// The metrics of recovery and of what controls cost, which every trial measures besides the rows.
const CONTROL_METRICS: [&str; 7] = [
    "money_recovered",
    "control_cost",
    "dismissed_honest",
    "suspended_days_honest",
    "delivery_delay_median_days",
    "dismissed_innocent",
    "suspended_days_innocent",
];

/// The smallest difference that counts in each cost of controls.
pub(crate) const COST_THRESHOLDS: [(&str, f64); 4] = [
    ("dismissed_innocent", 0.05),
    ("suspended_days_innocent", 1.0),
    ("control_cost", 1.0),
    ("delivery_delay_median_days", 1.0),
];

/// Returns a sample of these metrics for each scenario.
type Evaluate<'a> = &'a mut dyn FnMut(Vec<&Scenario>, &[String]) -> Result<Vec<Sample>, Halt>;

/// Makes runs with these metrics; `None` if it was stopped.
type MakeRuns<'a> = &'a mut dyn FnMut(&[String]) -> Result<Option<Vec<Run>>, Error>;

/// Runs the trials of a brief, which all measure the wait of the same kind of decision.
#[derive(Clone)]
pub(super) struct TrialRunner<'a> {
    wait: Option<(String, String)>,
    priorities: Priorities,
    n_threads: usize,
    stop: &'a AtomicBool,
    /// Rule sets whose trials need not be run again.
    known: Option<(&'a [Scenario], &'a Trials)>,
}

impl<'a> TrialRunner<'a> {
    pub(crate) fn new(
        rule_sets: &[Scenario],
        priorities: Priorities,
        threads: usize,
        stop: &'a AtomicBool,
    ) -> Self {
        TrialRunner {
            wait: changed_wait_metric(rule_sets),
            priorities,
            n_threads: threads,
            stop,
            known: None,
        }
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
            evaluator.run(scenarios, replicates.clone(), || ())
        })
    }

    fn run_by(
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
            .chain([PAID_IN_METRIC, MONEY_RUNS_OUT_MONTH, LATE_VALUE_ID])
            .chain(CONTROL_METRICS);
        let mut metrics: Vec<String> = common
            .chain(self.wait.as_ref().map(|(_, id)| id.as_str()))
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
                    .collect::<BTreeSet<String>>(),
            );
        }
        // An id that names no metric gives an empty column, so batches with and without formal
        // power line up.
        let mut requested = metrics.clone();
        if power == PowerDetail::Omitted {
            requested[Criterion::Power as usize].clear();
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
            priorities: self.priorities,
            fundings,
            verdicts: None,
        })
    }
}

impl Trials {
    /// Runs these replicates of each scenario; `None` if `stop` was set.
    ///
    /// # Errors
    /// When there is not enough memory, or no thread can be started.
    pub fn run(
        scenarios: &[Scenario],
        trials: Range<u64>,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Option<Trials>, Error> {
        let runner = TrialRunner::new(scenarios, Priorities::default(), threads, stop);
        unless_interrupted(runner.run(scenarios, trials, PowerDetail::ByGroup))
    }

    /// As [`Trials::run`] for one scenario, from runs that the caller makes and can watch.
    ///
    /// # Errors
    /// Those of `run`.
    #[doc(hidden)]
    pub fn of_runs(scenario: &Scenario, run: MakeRuns) -> Result<Option<Trials>, Error> {
        let never = AtomicBool::new(false);
        let runner =
            TrialRunner::new(std::slice::from_ref(scenario), Priorities::default(), 1, &never);
        let mut evaluate = |_: Vec<&Scenario>, metrics: &[String]| {
            let runs = run(metrics)?.ok_or(Halt::Interruption)?.into_iter();
            let runs = runs.map(|run| (run.status, run.metrics)).collect();
            Ok(vec![Sample { metrics: metrics.to_vec(), runs }])
        };
        let trials = runner.run_by(vec![scenario], &(0..0), PowerDetail::ByGroup, &mut evaluate);
        unless_interrupted(trials)
    }

    /// Puts rule sets that were run separately with the same seed side by side, with the first `n`
    /// trials of each.
    pub fn side_by_side(parts: &[&Trials], n: usize) -> Trials {
        let first = |sample: &Sample| Sample {
            metrics: sample.metrics.clone(),
            runs: sample.runs.iter().take(n).cloned().collect(),
        };
        let samples = parts.iter().flat_map(|part| &part.samples).map(first).collect();
        let decisive_ids = parts.iter().flat_map(|part| part.decisive_ids.clone()).collect();
        let fundings = parts.iter().flat_map(|part| part.fundings.clone()).collect();
        Trials { samples, decisive_ids, fundings, ..Trials::default() }
    }

    /// Returns a runner whose trials measure what these do.
    pub(super) fn runner<'a>(&self, n_threads: usize, stop: &'a AtomicBool) -> TrialRunner<'a> {
        let (wait, priorities) = (self.wait.clone(), self.priorities);
        TrialRunner { wait, priorities, n_threads, stop, known: None }
    }

    /// Returns other trials of the same rule sets.
    pub(super) fn with_samples(&self, samples: Vec<Sample>) -> Trials {
        let (priorities, fundings) = (self.priorities, self.fundings.clone());
        Trials { samples, priorities, fundings, ..Trials::default() }
    }

    pub(super) fn fundings(&self) -> &[Funding] {
        &self.fundings
    }

    /// Returns the mean under a rule set of the criterion with this [`Criterion::id`], or of
    /// `money_runs_out_month`; `None` for any other id, and if no trial has a value.
    pub fn mean_of(&self, set: usize, id: &str) -> Option<f64> {
        let metric = Criterion::EVERY.iter().find(|row| row.id() == id).map(|row| row.metric_id());
        mean(&self.samples[set].values(metric.or((id == MONEY_RUNS_OUT_MONTH).then_some(id))?))
    }

    /// Returns the number of trials of a rule set that failed, and so have no values.
    pub fn n_failed(&self, set: usize) -> u64 {
        self.samples[set].n_failed()
    }

    /// Returns the order of priorities by which [`Trials::choice`] decides.
    pub fn priorities(&self) -> Priorities {
        self.priorities
    }

    /// Returns the balance of power under a rule set, whose scenario this is, as means over all
    /// trials.
    pub fn power_balance(&self, set: usize, scenario: &Scenario) -> PowerBalance {
        PowerBalance::new(scenario, |id| mean(&self.samples[set].values(id)))
    }

    /// Returns the kind of decision that [`Criterion::Wait`] is about; `None` if it is about all
    /// kinds.
    pub fn kind_of_wait(&self) -> Option<&str> {
        self.wait.as_ref().map(|(kind, _)| kind.as_str())
    }

    /// Appends further replicates of the same rule sets.
    pub fn extend(&mut self, more: Trials) {
        let earlier = std::mem::replace(self, more).samples;
        self.samples
            .iter_mut()
            .zip(earlier)
            .for_each(|(sample, earlier)| drop(sample.runs.splice(..0, earlier.runs)));
    }

    /// Trials of each rule set.
    pub fn n(&self) -> usize {
        self.samples.first().map_or(0, |sample| sample.runs.len())
    }

    /// Rule sets.
    pub fn sets(&self) -> usize {
        self.samples.len()
    }

    /// The values of a row under a rule set, of those trials that have one.
    pub fn values(&self, set: usize, row: Criterion) -> Vec<f64> {
        self.samples[set].values(row.metric_id())
    }

    /// Returns, by trial, `money_recovered` or one of the costs that
    /// [`control_metrics`](folkmoot_model::metrics::control_metrics) names; empty for any other id.
    pub fn control_values(&self, set: usize, id: &str) -> Vec<Option<f64>> {
        if CONTROL_METRICS.contains(&id) {
            self.samples[set].column(id).collect()
        } else {
            Vec::new()
        }
    }

    /// Returns the second rule set less the first in one of the metrics of
    /// [`Trials::control_values`].
    pub fn control_difference(&self, id: &str, [a, b]: [usize; 2]) -> Option<Paired> {
        CONTROL_METRICS
            .contains(&id)
            .then(|| self.samples[a].difference(&self.samples[b], id, Kind::Mean, super::LEVEL))?
    }

    /// The value of a row in a trial under a rule set.
    pub fn value(&self, set: usize, trial: usize, row: Criterion) -> Option<f64> {
        self.samples[set].runs[trial].1[row as usize]
    }

    /// The mean of a row under a rule set; `None` without any.
    pub fn typical(&self, set: usize, row: Criterion) -> Option<f64> {
        mean(&self.values(set, row))
    }

    /// What is typical of the rows of [`Criterion::ALL`] over these trials, by rule set.
    pub fn means(&self, trials: impl Iterator<Item = usize> + Clone) -> Vec<Means> {
        self.all_values(trials)
            .iter()
            .map(|values| Criterion::ALL.map(|row| values[row as usize]))
            .collect()
    }

    /// What is typical of every row over these trials, by rule set.
    pub(super) fn all_values(
        &self,
        trials: impl Iterator<Item = usize> + Clone,
    ) -> Vec<EveryValue> {
        let values = |set, row| {
            trials.clone().filter_map(|trial| self.value(set, trial, row)).collect::<Vec<f64>>()
        };
        (0..self.sets()).map(|set| EVERY_CRITERION.map(|row| mean(&values(set, row)))).collect()
    }

    /// Mean money that was paid in under a rule set.
    pub fn paid_in(&self, set: usize) -> f64 {
        mean(
            &self.samples[set]
                .column(PAID_IN_METRIC)
                .map(Option::unwrap_or_default)
                .collect::<Vec<f64>>(),
        )
        .unwrap_or(0.0)
    }

    /// Mean share of decisions that would have gone another way without a group, by its number;
    /// `None` where no trial has a value.
    pub fn turned(&self, set: usize, group: usize) -> Option<f64> {
        mean(&self.samples[set].values(&self.decisive_ids[set][group]))
    }

    /// Returns the timeline of changes under a rule set, whose scenario this is.
    pub fn timeline(&self, set: usize, scenario: &Scenario) -> Vec<Milestone> {
        let sample = &self.samples[set];
        timeline(scenario, sample.runs.len() as u64 - sample.n_failed(), |id| {
            let mut days = sample.values(id);
            sort_numbers(&mut days);
            Some((
                days.len(),
                [quantile(&days, 0.05)?, quantile(&days, 0.5)?, quantile(&days, 0.95)?],
            ))
        })
    }

    /// Returns the trials with each value of one rule set made worse by the half-width of the
    /// interval of its difference from the others. A rare theft may not have occurred yet, so under
    /// attack the money lost rises by at least what one run that lost everything would add.
    pub(super) fn with_handicap(&self, set: usize, is_attacked: bool) -> Trials {
        let mut trials = self.clone();
        for row in EVERY_CRITERION {
            let unseen = if is_attacked && row == Criterion::Taken {
                self.paid_in(set) / self.n() as f64
            } else {
                0.0
            };
            let others = (0..self.sets())
                .filter(|other| *other != set)
                .filter_map(|other| self.apart(row, [other, set]));
            let margin = others
                .map(|found| super::bounds(&found))
                .map(|(low, high)| (high - low) / 2.0)
                .fold(unseen, f64::max);
            let values = trials.samples[set]
                .runs
                .iter_mut()
                .filter_map(|(_, values)| values[row as usize].as_mut());
            values.for_each(|value| *value += if row.is_more_better() { -margin } else { margin });
        }
        trials
    }

    /// The second rule set less the first, trial by trial; `None` where no trial has a value under
    /// both.
    pub fn apart(&self, row: Criterion, [a, b]: [usize; 2]) -> Option<Paired> {
        self.samples[a].difference(&self.samples[b], row.metric_id(), Kind::Mean, super::LEVEL)
    }
}

/// Returns the name of the only kind of decision whose route differs between the scenarios, and the
/// id of its wait.
fn changed_wait_metric(scenarios: &[Scenario]) -> Option<(String, String)> {
    let route = |set: usize, name: &str| {
        scenarios[set].kinds.iter().find(|kind| kind.name == name).map(|kind| &kind.route)
    };
    let mut waits = folkmoot_model::metrics::waits_by_kind(&Vec::from_iter(scenarios));
    waits.retain(|(kind, _)| (1..scenarios.len()).any(|set| route(set, kind) != route(0, kind)));
    waits.pop().filter(|_| waits.is_empty()).map(|(kind, id)| (kind.to_owned(), id))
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

/// Serialises the values of [`Criterion::ALL`], by rule set and run.
fn serialize_rows<S: serde::Serializer>(samples: &[Sample], to: S) -> Result<S::Ok, S::Error> {
    to.collect_seq(samples.iter().map(|sample| {
        Vec::from_iter(sample.runs.iter().map(|(_, values)| &values[..Criterion::ALL.len()]))
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_group_turned_is_found_however_its_name_is_written() {
        let text = std::fs::read_to_string("../../scenarios/partnership.toml")
            .expect("a shipped scenario")
            .replace("lead_funder", "Lead-Funder");
        let scenario =
            Scenario::parse("names", &text).expect("a shipped scenario with another name in it");
        let group = scenario
            .groups
            .iter()
            .position(|group| group.name == "Lead-Funder")
            .expect("it is there");
        let trials =
            Trials::run(&[scenario], 0..1, 1, &AtomicBool::new(false)).expect("there is room");
        assert!(trials.expect("nobody stops it").turned(0, group).is_some());
    }
}
