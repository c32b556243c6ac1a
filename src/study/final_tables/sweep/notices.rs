//! What readers must know before they read the results of a sweep: that the organisation fails, or
//! that an axis never reaches the model.

use super::summaries::SweepSummary;
use crate::plan::Plan;
use crate::quantity::failures::describe_failures;
use std::collections::BTreeMap;

impl SweepSummary {
    /// Says at how many points the money runs out or quorums are missed.
    #[doc(hidden)]
    pub fn describe_failures(&self, plan: &Plan) -> Vec<String> {
        let mean =
            |point: usize, id: &str| Some(self.points[point][plan.column(id)?].summary?.mean);
        let all = vec![&plan.base; self.points.len()];
        let fails = |point: &usize| {
            !describe_failures(&all[..1], &[], true, &|_, id| mean(*point, id)).is_empty()
        };

        let mut sentences = describe_failures(&all, &[], true, &mean);
        let n_failing = (0..all.len()).filter(fails).count();
        if (1..all.len()).contains(&n_failing) {
            sentences.insert(0, format!("At {n_failing} of {} points:", all.len()));
        }
        sentences
    }

    /// Returns the axes whose values all give the same results.
    #[doc(hidden)]
    pub fn idle_axes(&self, plan: &Plan) -> Vec<usize> {
        (0..plan.axes.len()).filter(|axis| self.is_idle(plan, *axis)).collect()
    }

    /// Returns whether there are points that differ in this axis alone, and all such points have
    /// the same statistics of every metric. Sampled points have seeds of their own, and never do.
    fn is_idle(&self, plan: &Plan, axis: usize) -> bool {
        let mut first_with_others: BTreeMap<(Vec<&String>, u64), usize> = BTreeMap::new();
        let mut has_pair = false;

        for (at, point) in plan.points.iter().enumerate() {
            // A point whose runs all failed says nothing.
            if self.points[at].iter().all(|statistics| statistics.summary.is_none()) {
                continue;
            }

            let mut others: Vec<&String> = point.values.iter().collect();
            others.remove(axis);
            let first = *first_with_others.entry((others, point.scenario.seed)).or_insert(at);
            if first == at {
                continue;
            }

            if self.points[first] != self.points[at] {
                return false;
            }
            has_pair = true;
        }
        has_pair
    }
}
