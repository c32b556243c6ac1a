//! Leaves out the figures that failing requests distort.
//!
//! A request that is refused at once has hardly waited, and of a row that pays nothing no side can
//! stop much. So a stricter rule could look faster, or seem to take power away. Useful work says
//! what happens at those settings, and the tables keep every figure.

use super::{Response, SAMPLED, Survey};
use folkmoot_base::stats::mean;
use folkmoot_engine::metrics::{REQUEST_WAIT, id};
use folkmoot_engine::scenario::{NONE, UNCHANGED};
use folkmoot_runs::plan::Plan;
use folkmoot_runs::quantity::failures::MeanOf;
use std::collections::BTreeMap;

/// Hardly anything passes where less than this share of another setting's work gets done.
const MIN_WORK_RATIO: f64 = 0.1;

/// The least fall in work, as a share of it, and the least rise in the share of failing requests.
const MIN_CHANGE: f64 = 0.05;

/// What gets done and what fails, by the values of all levers.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Outcomes(BTreeMap<Vec<String>, Outcome>);

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Outcome {
    work: f64,
    /// The share of the requests that fail although they are good, or stay undecided.
    failing: f64,
}

impl Outcomes {
    pub(super) fn of(plan: &Plan, mean_at: MeanOf) -> Outcomes {
        let n_levers = plan.levers().len();
        let mut points: BTreeMap<&[String], Vec<usize>> = BTreeMap::new();
        for (at, point) in plan.points.iter().enumerate() {
            points.entry(&point.values[..n_levers]).or_default().push(at);
        }

        let mut outcomes = BTreeMap::new();
        for (values, own) in points {
            let mean_of =
                |id| mean(&own.iter().filter_map(|at| mean_at(*at, id)).collect::<Vec<_>>());
            let Some(work) = mean_of(id::DELIVERED_VALUE_PER_MONTH) else { continue };
            let failing =
                [id::GOOD_BLOCKED_SHARE, id::OVERDUE_SHARE].into_iter().filter_map(mean_of);
            outcomes.insert(values.to_vec(), Outcome { work, failing: failing.sum() });
        }
        Outcomes(outcomes)
    }

    /// Returns the outcome of each setting, as far as it is known.
    pub(super) fn at(&self, settings: &[Vec<String>]) -> Vec<Option<Outcome>> {
        settings.iter().map(|cells| self.0.get(cells).copied()).collect()
    }
}

/// A setting at which more requests fail than at a neighbouring one, or fail sooner.
struct Decline {
    worse: usize,
    better: usize,
    is_stricter_quorum: bool,
}

impl Survey {
    /// Takes the power to stop and the wait from the settings at which hardly
    /// anything passes, and from those at which they fall because requests fail.
    pub(super) fn omit_distorted_figures(&mut self) {
        if !self.metrics.iter().any(Response::is_work) {
            return;
        }
        let stalled = self.stalled_settings();
        let mut declines = self.declines();
        declines.extend(self.against_no_veto());

        for seen in &mut self.metrics {
            let is_wait = seen.measure.id == REQUEST_WAIT;
            if !is_wait && !seen.is_stop_share() {
                continue;
            }

            let mut omitted = stalled.clone();
            for it in declines.iter().filter(|it| is_wait || it.is_stricter_quorum) {
                let means = seen.mean(it.worse).zip(seen.mean(it.better));
                if means.is_some_and(|(worse, better)| better - worse > seen.least_fall(better)) {
                    omitted.push(it.worse);
                }
            }
            seen.omit(&omitted);
        }
    }

    fn stalled_settings(&self) -> Vec<usize> {
        let most = self.outcomes.iter().flatten().map(|it| it.work).fold(0.0, f64::max);
        let is_stalled = |it: Outcome| it.work < MIN_WORK_RATIO * most && it.failing > 0.5;
        (0..self.outcomes.len()).filter(|at| self.outcomes[*at].is_some_and(is_stalled)).collect()
    }

    /// Pairs each setting that has a veto with its control. A veto can shorten the wait only by
    /// refusing sooner than a later step would.
    fn against_no_veto(&self) -> Vec<Decline> {
        let context = &self.context;
        let switch = context.lever_paths.iter().position(|path| context.veto_paths.contains(path));
        let Some(switch) = switch.filter(|_| !self.outcomes.is_empty()) else { return Vec::new() };

        let mut pairs = Vec::new();
        for (better, control) in self.settings.iter().enumerate().filter(|it| it.1[switch] == NONE)
        {
            for (worse, cells) in self.settings.iter().enumerate() {
                let is_alike = cells.iter().zip(control).all(|(own, it)| own == it || it == NONE);
                if is_alike && cells[switch] == UNCHANGED {
                    pairs.push(Decline { worse, better, is_stricter_quorum: false });
                }
            }
        }
        pairs
    }

    /// Returns the pairs of settings that differ in one lever only, and of which one gets less done
    /// because requests fail. Different rule sets, as in a list of files, make no such pair.
    fn declines(&self) -> Vec<Decline> {
        let known = self.outcomes.iter().enumerate().filter(|_| self.settings.len() <= SAMPLED);
        let known: Vec<(usize, Outcome)> =
            known.filter_map(|(at, it)| Some((at, (*it)?))).collect();

        let mut declines = Vec::new();
        for &(worse, own) in &known {
            for &(better, other) in
                known.iter().filter(|it| own.work < (1.0 - MIN_CHANGE) * it.1.work)
            {
                let differs =
                    |lever: &usize| self.settings[worse][*lever] != self.settings[better][*lever];
                let [lever] = (0..self.levers.len()).filter(differs).collect::<Vec<_>>()[..] else {
                    continue;
                };
                let Some(values) = &self.levers[lever].ordered else { continue };

                let is_stricter_quorum =
                    values.is_quorum && values.numbers[worse] > values.numbers[better];
                if is_stricter_quorum || own.failing > other.failing + MIN_CHANGE {
                    declines.push(Decline { worse, better, is_stricter_quorum });
                }
            }
        }
        declines
    }
}

impl Response {
    /// Returns the least fall from a level that a reader would notice. One very long wait raises
    /// the threshold of the whole sweep, so that does not serve for the wait.
    fn least_fall(&self, level: f64) -> f64 {
        if self.measure.id == REQUEST_WAIT { (0.1 * level).max(0.5) } else { self.threshold }
    }

    fn omit(&mut self, settings: &[usize]) {
        for &at in settings {
            if self.sights[at].summary.take().is_some() {
                self.omitted.push(at);
            }
            if let Some(runs) = self.runs.get_mut(at) {
                runs.clear();
            }
        }
    }
}
