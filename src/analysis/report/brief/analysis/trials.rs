//! The runs of several rule sets with common random numbers, as far as the brief compares them.

use super::priority::Priorities;
use super::robustness::Verdicts;
use super::trial_runner::{Measures, TrialRunner};
use crate::compare::credit::Funding;
use crate::power::authority_text::Authority;
use folkmoot_base::sort::sort_numbers;
use folkmoot_base::stats::{Kind, Paired, mean, quantile};
use folkmoot_engine::metrics::{
    MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH, Milestone, PowerBalance, id, last_month, timeline,
};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::Run;
use folkmoot_runs::quantity::HOURS;
use folkmoot_runs::quantity::criterion::{Criterion, EVERY_CRITERION, EveryValue, Means};
use folkmoot_runs::variants::{Halt, Sample};
use std::ops::Range;
use std::sync::atomic::AtomicBool;

/// The runs of several rule sets with common random numbers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Trials {
    /// The sample of each rule set, whose first metrics are the criteria.
    pub(super) samples: Vec<Sample>,
    /// By rule set and group, the id of the group's share of decisive votes.
    pub(super) decisive_ids: Vec<Vec<String>>,
    /// The kind of decision that [`Criterion::Wait`] is about, and the id of its wait; `None` for
    /// all kinds.
    pub(super) wait: Option<(String, String)>,
    pub(super) priorities: Priorities,
    /// The funding of each rule set, for deciding which leads earn credit.
    pub(super) fundings: Vec<Funding>,
    /// The verdicts on the differences; `None` unless the plausible assumptions were checked.
    pub(super) verdicts: Option<Verdicts>,
    pub(super) measures: Measures,
    /// The runs from which `samples` are derived; none where only the criteria are needed.
    pub(super) runs: Samples,
}

/// The metrics as they were measured, in one sample for each rule set.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Samples {
    /// The samples of the scenarios as they are, with any attack.
    pub stated: Vec<Sample>,
    /// The samples with nobody dishonest; empty unless such runs were made besides.
    pub honest: Vec<Sample>,
}

/// How much of the account of power a batch of trials measures. Formal power is costly.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PowerDetail {
    /// [`Criterion::Power`] has no value.
    Omitted,
    /// The strongest member's power is measured, so every criterion has a value.
    TopMember,
    /// The power of each group too. Such trials can be extended only by others of this kind.
    ByGroup,
}

/// The metric of the money that was paid in.
pub(super) const PAID_IN_METRIC: &str = id::MONEY_PAID_IN;

/// The metrics of recovered money and of what controls and decisions cost, which every trial
/// measures besides the criteria.
pub(super) const CONTROL_METRICS: [&str; 9] = [
    id::MONEY_RECOVERED,
    id::CONTROL_COST,
    id::DISMISSED_HONEST,
    id::SUSPENDED_DAYS_HONEST,
    id::DELIVERY_DELAY_MEDIAN_DAYS,
    id::DISMISSED_INNOCENT,
    id::SUSPENDED_DAYS_INNOCENT,
    id::EXITS,
    HOURS,
];

/// Makes runs with these metrics.
type MakeRuns<'a> = &'a mut dyn FnMut(&[String]) -> Result<Vec<Run>, Halt>;

impl Trials {
    /// Runs these replicates of each scenario.
    ///
    /// # Errors
    /// When there is not enough memory, or no thread can be started.
    pub fn run(
        scenarios: &[Scenario],
        trials: Range<u64>,
        threads: usize,
        stop: &AtomicBool,
    ) -> Result<Trials, Halt> {
        let runner = TrialRunner::new(scenarios, Priorities::default(), threads, stop);
        runner.run(scenarios, trials, PowerDetail::ByGroup)
    }

    /// Builds trials as [`Trials::run`] does, for one scenario, from runs that the caller makes and
    /// can watch.
    ///
    /// # Errors
    /// Any error that the callback `run` returns.
    pub fn of_runs(scenario: &Scenario, run: MakeRuns) -> Result<Trials, Halt> {
        let never = AtomicBool::new(false);
        let runner =
            TrialRunner::new(std::slice::from_ref(scenario), Priorities::default(), 1, &never);
        let mut evaluate = |_: Vec<&Scenario>, metrics: &[String]| {
            let runs = run(metrics)?.into_iter();
            let runs = runs.map(|run| (run.status, run.metrics)).collect();
            let stated = vec![Sample { metrics: metrics.to_vec(), runs }];
            Ok(Samples { stated, honest: Vec::new() })
        };
        runner.run_by(vec![scenario], &(0..0), PowerDetail::ByGroup, &mut evaluate)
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
        let measures = parts.first().map(|part| part.measures.clone()).unwrap_or_default();
        let runs = Samples {
            stated: parts.iter().flat_map(|part| &part.runs.stated).map(first).collect(),
            honest: parts.iter().flat_map(|part| &part.runs.honest).map(first).collect(),
        };
        Trials { samples, decisive_ids, fundings, measures, runs, ..Trials::default() }
    }

    /// Returns a runner that measures the same metrics as these trials.
    pub(super) fn runner<'a>(&self, n_threads: usize, stop: &'a AtomicBool) -> TrialRunner<'a> {
        let wait = self.wait.clone();
        let priorities = self.priorities;
        TrialRunner {
            wait,
            measures: self.measures.clone(),
            priorities,
            n_threads,
            stop,
            known: None,
            keeps_runs: true,
        }
    }

    /// Returns trials of the same rule sets and priorities that hold `samples` instead, without
    /// verdicts.
    pub(super) fn with_samples(&self, samples: Vec<Sample>) -> Trials {
        let priorities = self.priorities;
        let fundings = self.fundings.clone();
        Trials {
            samples,
            priorities,
            fundings,
            measures: self.measures.clone(),
            ..Trials::default()
        }
    }

    pub(super) fn fundings(&self) -> &[Funding] {
        &self.fundings
    }

    /// Returns the mean under a rule set of the criterion with this [`Criterion::id`], or of
    /// `money_runs_out_month` or `money_gap_share`; `None` for any other id, and if no trial has a
    /// value.
    pub fn mean_of(&self, set: usize, id: &str) -> Option<f64> {
        let metric = Criterion::EVERY.iter().find(|row| row.id() == id).map(|row| row.metric_id());
        let is_of_money = [MONEY_RUNS_OUT_MONTH, MONEY_GAP_SHARE].contains(&id);
        mean_if_measured(&self.samples[set], metric.or(is_of_money.then_some(id))?)
    }

    /// Returns the mean share of a run in which a typical request cannot be paid: between payments,
    /// or after the money has run out for good.
    pub(super) fn time_without_money(&self, set: usize, scenario: &Scenario) -> Option<f64> {
        let [gaps, months] =
            [MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH].map(|id| self.samples[set].column(id));
        let n_months = last_month(scenario);

        // On average, the money runs out in the middle of its month.
        let share = |(gap, month): (Option<f64>, Option<f64>)| {
            let at_the_end = month.map_or(0.0, |month| (n_months - month + 0.5) / n_months);
            Some(gap?.max(at_the_end))
        };
        mean(&gaps.zip(months).filter_map(share).collect::<Vec<_>>())
    }

    /// Returns the table of who decides what under the rule sets, whose scenarios these are.
    pub fn authority(&self, scenarios: &[&Scenario]) -> Authority {
        authority_of(scenarios, &self.samples)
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
        let earlier = std::mem::replace(self, more);
        for (samples, earlier) in [
            (&mut self.samples, earlier.samples),
            (&mut self.runs.stated, earlier.runs.stated),
            (&mut self.runs.honest, earlier.runs.honest),
        ] {
            for (sample, earlier) in samples.iter_mut().zip(earlier) {
                sample.runs.splice(..0, earlier.runs);
            }
        }
    }

    /// Returns the number of trials of each rule set.
    pub fn n(&self) -> usize {
        self.samples.first().map_or(0, |sample| sample.runs.len())
    }

    /// Returns the number of rule sets.
    pub fn sets(&self) -> usize {
        self.samples.len()
    }

    /// Returns a criterion's values under a rule set, skipping trials that have none.
    pub fn values(&self, set: usize, row: Criterion) -> Vec<f64> {
        self.samples[set].values(row.metric_id())
    }

    /// Returns, by trial, `money_recovered` or one of the costs that
    /// [`control_metrics`](folkmoot_engine::metrics::control_metrics) names; empty for any other id.
    pub fn control_values(&self, set: usize, id: &str) -> Vec<Option<f64>> {
        if CONTROL_METRICS.contains(&id) {
            self.samples[set].column(id).collect()
        } else {
            Vec::new()
        }
    }

    /// Returns a criterion's value in one trial of a rule set.
    pub fn value(&self, set: usize, trial: usize, row: Criterion) -> Option<f64> {
        self.samples[set].runs[trial].1[row as usize]
    }

    /// Returns a criterion's mean under a rule set; `None` if no trial has a value.
    pub fn typical(&self, set: usize, row: Criterion) -> Option<f64> {
        mean(&self.values(set, row))
    }

    /// Returns the means of the criteria in [`Criterion::ALL`] over the trials with these indices,
    /// by rule set.
    pub fn means(&self, trials: impl Iterator<Item = usize> + Clone) -> Vec<Means> {
        self.all_values(trials)
            .iter()
            .map(|values| Criterion::ALL.map(|row| values[row as usize]))
            .collect()
    }

    /// Returns the mean of every criterion over the trials with these indices, by rule set.
    pub(super) fn all_values(
        &self,
        trials: impl Iterator<Item = usize> + Clone,
    ) -> Vec<EveryValue> {
        let values = |set, row| {
            trials.clone().filter_map(|trial| self.value(set, trial, row)).collect::<Vec<f64>>()
        };
        (0..self.sets()).map(|set| EVERY_CRITERION.map(|row| mean(&values(set, row)))).collect()
    }

    /// Returns the mean money that was paid in under a rule set.
    pub fn paid_in(&self, set: usize) -> f64 {
        mean(
            &self.samples[set]
                .column(PAID_IN_METRIC)
                .map(Option::unwrap_or_default)
                .collect::<Vec<f64>>(),
        )
        .unwrap_or(0.0)
    }

    /// Returns the mean share of decisions that would have gone another way without the group at
    /// index `group`; `None` if no trial has a value.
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

    /// Returns the paired difference in a criterion, rule set `b` less `a`; `None` if no trial has
    /// a value under both.
    pub fn apart(&self, row: Criterion, [a, b]: [usize; 2]) -> Option<Paired> {
        self.samples[a].difference(&self.samples[b], row.metric_id(), Kind::Mean, super::LEVEL)
    }
}

/// Returns who decides what, with the figures of one sample of each rule set.
pub(super) fn authority_of(scenarios: &[&Scenario], samples: &[Sample]) -> Authority {
    let n_runs: Vec<u64> = samples.iter().map(|it| it.runs.len() as u64 - it.n_failed()).collect();
    Authority::new(scenarios, &n_runs, &|set, id| mean_if_measured(&samples[set], id))
}

fn mean_if_measured(sample: &Sample, id: &str) -> Option<f64> {
    sample.metrics.iter().find(|own| *own == id).and_then(|id| mean(&sample.values(id)))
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
        assert!(trials.turned(0, group).is_some());
    }
}
