//! What readers must know before they read the results of a sweep: that the organisation fails.

use super::summaries::SweepSummary;
use crate::plan::Plan;
use crate::quantity::failures::describe_failures;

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
}
