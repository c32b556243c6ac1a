//! Makes the runs of `compare`: with nobody dishonest, as stated, and under other assumptions.

use super::robustness::{self, Depth};
use crate::cli::run_options::STOP;
use crate::cli::terminal::comparison_bar::ComparisonBar;
use crate::report::{Alternative, CompareReport};
use folkmoot_analysis::compare::comparison::{
    CompareRequest, Comparison, PairedReplicate, compare,
};
use folkmoot_analysis::compare::view::{finding_metrics, honest_rule_sets};
use folkmoot_analysis::power::{DisputeRunner, ReplicateCount, Rights};
use folkmoot_analysis::stress::Halt;
use folkmoot_runs::folder::Checkpoint;

/// The passes over the rule sets, and how far they have come.
pub(super) struct Passes<'a> {
    /// The rule sets as stated, with any attack.
    pub request: &'a CompareRequest<'a>,
    /// Whether the user gave the request's number of replicates.
    pub has_given_replicates: bool,
    /// The checkpoint that saves the runs of the rule sets as stated, if there is an output folder.
    pub checkpoint: Option<&'a mut Checkpoint<PairedReplicate>>,
    /// The number of finished replicates of the rule sets as stated.
    pub n_done: u64,
}

impl Passes<'_> {
    /// Makes all runs of the comparison and returns the report. `saved` has the runs from before an
    /// interruption.
    pub(super) fn run<'v>(
        &mut self,
        variants: &'v [Alternative],
        saved: Vec<PairedReplicate>,
        has_chosen_metrics: bool,
        depth: Depth,
    ) -> Result<CompareReport<'v>, Halt> {
        let request = self.request;
        let replicates = request.replicates;
        let scenarios = Vec::from_iter(request.scenarios);
        let honest_sets =
            if has_chosen_metrics { None } else { honest_rule_sets(request.scenarios)? };
        let metrics = &finding_metrics(&scenarios);
        let honest_request = honest_sets.as_deref().map(|scenarios| CompareRequest {
            scenarios,
            metrics,
            ..*request
        });

        let n_blocks = 1 + u64::from(honest_request.is_some());
        let bar = ComparisonBar::new(replicates, n_blocks, depth != Depth::Unchecked);
        let (mut comparison, honest) = match &honest_request {
            // The runs that a checkpoint saves come first, or a job that is often interrupted would
            // never reach them.
            Some(honest) if self.checkpoint.is_some() => {
                (self.run_stated(saved, &bar)?, Some(run_honest(honest, n_blocks, &bar)?))
            }
            Some(honest) => {
                let honest = run_honest(honest, 1, &bar)?;
                (self.run_stated(saved, &bar)?, Some(honest))
            }
            None => (self.run_stated(saved, &bar)?, None),
        };
        if scenarios.iter().all(|it| it.organisation.adversary.is_none()) {
            bar.show_first_figures(1, &|| comparison.authority(&scenarios, replicates));
        }

        let has_given_replicates = self.has_given_replicates;
        let count = ReplicateCount { n: replicates, is_given: has_given_replicates };
        let runner = DisputeRunner { replicates: count, threads: request.threads, stop: &STOP };
        if !has_chosen_metrics {
            comparison.rights =
                Rights::measure(&scenarios, &runner)?.with_watched_rows(&scenarios, &runner)?;
        }

        let mut report = CompareReport {
            variants,
            replicates,
            has_given_replicates,
            comparison,
            has_chosen_metrics,
            honest,
        };
        if let Some(honest) = &honest_request {
            robustness::check(honest, &mut report, true, depth, &bar)?;
        }
        robustness::check(request, &mut report, false, depth, &bar)?;
        Ok(report)
    }

    fn run_stated(
        &mut self,
        saved: Vec<PairedReplicate>,
        bar: &ComparisonBar,
    ) -> Result<Comparison, Halt> {
        self.n_done = saved.len() as u64;
        bar.advance(self.n_done);

        let comparison = compare(self.request, saved, &STOP, &mut |round| {
            bar.advance(1);
            self.n_done += 1;
            self.checkpoint.as_mut().map_or(Ok(()), |checkpoint| checkpoint.keep(round))
        })?;
        comparison.ok_or(Halt::Interruption)
    }
}

/// Compares the rule sets without their adversary, and shows the first figures. `n_blocks` is the
/// number of blocks of runs that are then complete.
fn run_honest(
    request: &CompareRequest,
    n_blocks: u64,
    bar: &ComparisonBar,
) -> Result<Comparison, Halt> {
    let comparison = compare(request, Vec::new(), &STOP, &mut |_| {
        bar.advance(1);
        Ok(())
    })?;
    let comparison = comparison.ok_or(Halt::Interruption)?;

    let scenarios = Vec::from_iter(request.scenarios);
    bar.show_first_figures(n_blocks, &|| comparison.authority(&scenarios, request.replicates));
    Ok(comparison)
}
