//! The verdicts on the differences between trials, across the plausible assumptions.

use super::trial_runner::TrialRunner;
use super::trials::{PowerDetail, Trials};
use super::{Criterion, LEVEL, Priorities};
use crate::compare::COSTS;
use crate::compare::robustness::{
    Batch, Checker, Coverage, Robustness, SampleSize, StatedDifference, Threshold, Verdict, Worlds,
};
use folkmoot_engine::metrics::report_scope::ScopeMetric;
use folkmoot_engine::metrics::{Unit, is_formal_power};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::quantity::{HOURS, Quantity};
use folkmoot_runs::variants::Halt;
use std::sync::atomic::AtomicBool;

/// The position of the criteria's samples in a set of assumptions. A set has up to three blocks,
/// each with a sample of every rule set: the runs as measured, the criteria, and the honest runs.
const CRITERIA_PART: usize = 1;
pub(super) const HONEST_PART: usize = 2;

/// The verdicts and recommendations across the plausible sets of assumptions.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Verdicts {
    coverage: Coverage,
    /// Each verdict, with the id of its metric and its pair of rule sets, the lower index first.
    found: Vec<(String, [usize; 2], Robustness)>,
    /// The rule set that each set of assumptions would choose, under each order of the priorities.
    choices: Vec<(Priorities, usize)>,
}

/// The rule sets of some trials, and the means to run them under other assumptions.
#[derive(Clone, Copy)]
pub struct RangeRunner<'a> {
    /// The rule sets.
    pub scenarios: &'a [Scenario],
    /// The number of threads to run on.
    pub threads: usize,
    /// Set to interrupt the runs.
    pub stop: &'a AtomicBool,
}

impl RangeRunner<'_> {
    /// Runs every set of assumptions, and calls `done` after each.
    ///
    /// # Errors
    /// If `[ranges]` is invalid, or the machine has no room for the runs.
    pub fn run(&self, trials: &Trials, done: &mut dyn FnMut()) -> Result<Worlds, Halt> {
        self.with_checker(trials, &mut |checker| checker.run_worlds(SampleSize::USUAL, done))
    }

    /// Adds a few tipping points to the verdicts on a pair of rule sets. `rows` are the criteria to
    /// search, the most important first.
    ///
    /// # Errors
    /// If the machine has no room for the runs.
    pub fn add_tipping_points(
        &self,
        trials: &mut Trials,
        worlds: &Worlds,
        pair: [usize; 2],
        rows: &[Criterion],
    ) -> Result<(), Halt> {
        let with_verdict = |row: &Criterion| {
            let id = trials.searched_id(*row);
            Some((trials.difference(id, in_order(pair))?, trials.robustness_of(id, pair)?.clone()))
        };
        let mut all: Vec<_> = rows.iter().filter_map(with_verdict).collect();
        let mut searched: Vec<_> =
            all.iter_mut().map(|(finding, found)| (&*finding, found)).collect();
        self.with_checker(trials, &mut |it| it.add_tipping_points(worlds, &mut searched))?;
        for (id, of, found) in trials.verdicts.iter_mut().flat_map(|verdicts| &mut verdicts.found) {
            if let Some((_, new)) = all.iter().find(|(it, _)| (&it.metric, it.pair) == (id, *of)) {
                found.clone_from(new);
            }
        }
        Ok(())
    }

    fn with_checker<T>(
        &self,
        trials: &Trials,
        work: &mut dyn FnMut(&Checker) -> Result<T, Halt>,
    ) -> Result<T, Halt> {
        let RangeRunner { scenarios, threads, stop } = *self;
        let measure = |batch: &Batch| {
            let needs_power =
                batch.metrics.is_none_or(|ids| ids.iter().any(|id| is_formal_power(id)));
            let power = if needs_power { PowerDetail::TopMember } else { PowerDetail::Omitted };
            let scenarios = batch.scenarios.iter().map(|(_, scenario)| scenario);
            // A tipping point is about one criterion, and a set of assumptions about the findings
            // too.
            let keeps_runs = batch.metrics.is_none();
            let runner = TrialRunner { keeps_runs, ..trials.runner(batch.threads, stop) };
            let Trials { samples, runs, .. } =
                runner.run(scenarios, batch.replicates.clone(), power)?;
            Ok([runs.stated, samples, runs.honest].into_iter().flatten().collect())
        };
        work(&Checker { scenarios, measure: &measure, threads, stop })
    }
}

fn in_order([one, other]: [usize; 2]) -> [usize; 2] {
    [one.min(other), one.max(other)]
}

impl Trials {
    /// Gives every criterion its verdict. From then on only a lead that holds puts a rule set out.
    pub fn judge(&mut self, worlds: &Worlds) {
        let first = CRITERIA_PART * self.sets();
        let mut found = Vec::new();
        for difference in self.differences() {
            let pair = difference.pair;
            let difference = StatedDifference { pair: pair.map(|set| first + set), ..difference };
            found.extend(worlds.judge(&difference).map(|it| (difference.metric, pair, it)));
        }

        let orders: Vec<_> =
            std::iter::once(self.priorities()).chain(self.priorities().others()).collect();
        let winners = |samples: &[_]| {
            let shortlists = self
                .with_samples(samples[first..first + self.sets()].to_vec())
                .apparent_shortlists(&orders);
            let winners = orders.iter().zip(shortlists);
            winners.filter_map(|(order, shortlist)| Some((*order, shortlist.winner()?.0)))
        };
        let choices = worlds.samples().flat_map(winners).collect();
        self.verdicts = Some(Verdicts { coverage: worlds.coverage(), found, choices });
    }

    /// Returns the id of the metric under which a criterion gets its tipping point. Pages report on
    /// the scope, where there is one.
    fn searched_id(&self, row: Criterion) -> &str {
        let scoped = row.in_scope().map(ScopeMetric::id);
        self.scope_ids().find(|id| Some(*id) == scoped.as_deref()).unwrap_or(row.metric_id())
    }

    /// Returns the label of a criterion, and its tipping point in a sentence; `None` if none was
    /// found.
    pub fn describe_tipping_point(
        &self,
        row: Criterion,
        pair: [usize; 2],
        scenario: &Scenario,
    ) -> Option<(String, &str)> {
        let id = self.searched_id(row);
        let causes = &self.robustness_of(id, pair)?.depends_on;
        let text = causes.iter().find_map(|cause| cause.text.as_deref())?;

        let quantity = if id == row.metric_id() {
            self.quantity(row, scenario)
        } else {
            Quantity::of(id, scenario)
        };
        Some((quantity.label, text))
    }

    /// Returns the ids of the metrics of the scope, if every rule set has them.
    fn scope_ids(&self) -> impl Iterator<Item = &str> {
        let is_shared = |id: &&String| self.samples.iter().all(|it| it.metrics.contains(id));
        self.measures.of_scope.iter().filter(is_shared).map(String::as_str)
    }

    /// Returns the difference in every row, between every two rule sets.
    fn differences(&self) -> Vec<StatedDifference> {
        let ids = Criterion::EVERY
            .iter()
            .map(|row| row.metric_id())
            .chain(COSTS)
            .chain([HOURS])
            .chain(self.scope_ids());
        let pairs = || (0..self.sets()).flat_map(|b| (0..b).map(move |a| [a, b]));
        ids.flat_map(|id| pairs().filter_map(move |pair| self.difference(id, pair))).collect()
    }

    fn difference(&self, id: &str, pair @ [a, b]: [usize; 2]) -> Option<StatedDifference> {
        let threshold = match Criterion::EVERY.iter().find(|row| row.metric_id() == id) {
            Some(Criterion::Work | Criterion::Value) => Threshold::Relative,
            Some(row) => Threshold::Absolute(self.matters(*row)),
            None if id == HOURS => Threshold::of(id, Unit::Hours, 0.0),
            None => Threshold::of(
                id,
                ScopeMetric::finding(id).map_or(Unit::Days, ScopeMetric::unit),
                0.0,
            ),
        };
        let kind = folkmoot_base::stats::Kind::Mean;
        let paired = self.samples[a].difference(&self.samples[b], id, kind, LEVEL)?;
        let is_significant =
            self.n() >= Trials::FEWEST && paired.p.is_some_and(|p| p <= 1.0 - LEVEL);
        Some(StatedDifference { pair, metric: id.to_owned(), threshold, paired, is_significant })
    }

    /// Returns how the plausible assumptions were sampled; `None` if they were not.
    pub fn coverage(&self) -> Option<&Coverage> {
        self.verdicts.as_ref().map(|verdicts| &verdicts.coverage)
    }

    /// Returns the verdict on the difference between two rule sets, which is that of the later less
    /// the earlier; `None` if the assumptions were not checked, or too few sets give it a value.
    pub fn robustness(&self, row: Criterion, pair: [usize; 2]) -> Option<&Robustness> {
        self.robustness_of(row.metric_id(), pair)
    }

    pub(crate) fn robustness_of(&self, id: &str, pair: [usize; 2]) -> Option<&Robustness> {
        let mut found = self.verdicts.as_ref()?.found.iter();
        found.find(|(own, of, _)| own == id && *of == in_order(pair)).map(|(.., found)| found)
    }

    /// Returns whether a lead in this metric may be claimed: it holds, or nothing was checked.
    pub(crate) fn may_claim(&self, id: &str, pair: [usize; 2]) -> bool {
        self.verdicts.is_none()
            || self.robustness_of(id, pair).is_some_and(|found| found.verdict == Verdict::Holds)
    }

    /// Returns the number of sets of assumptions under which a rule set is the choice.
    pub(crate) fn n_sets_choosing(&self, set: usize, priorities: Priorities) -> usize {
        let choices = self.verdicts.iter().flat_map(|verdicts| &verdicts.choices);
        choices.filter(|choice| **choice == (priorities, set)).count()
    }
}
