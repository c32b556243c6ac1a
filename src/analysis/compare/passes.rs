//! Makes all runs that compare some rule sets: with nobody dishonest, as stated, in disputes, and
//! under other assumptions. `folkmoot compare` and `folkmoot brief` both begin here.

use super::comparison::{CompareRequest, Comparison, PairedReplicate, RangeCheck, compare};
use super::finding::{Findings, Role};
use super::robustness::SampleSize;
use super::view::{ComparedRuleSets, SignificanceTest, honest_rule_sets};
use crate::power::authority::Authority;
use crate::power::{DisputeRunner, ReplicateCount, Rights};
use folkmoot_engine::metrics::{NET_LOSS, id, is_formal_power};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::folder::Checkpoint;
use folkmoot_runs::variants::Halt;
use std::sync::atomic::AtomicBool;

/// How far differences are checked under other assumptions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CheckDepth {
    /// No other assumptions are tried.
    Unchecked,
    /// The differences that the form shows get their verdicts.
    Verdicts,
    /// Every difference gets its verdict, and a few get tipping points.
    TippingPoints,
}

/// What the passes report while they run.
pub enum Progress<'a> {
    /// The runs begin, in so many blocks: 2 if there are honest runs beside those under attack.
    Blocks(u64),
    /// So many further runs of each rule set are done.
    Runs(u64),
    /// The runs with nobody dishonest are done.
    FirstFigures {
        /// The number of complete blocks of runs: 2 if those under attack came first.
        n_blocks: u64,
        /// Builds the table of who decides what from the honest runs.
        authority: &'a dyn Fn() -> Authority,
    },
}

/// The comparisons from which everything that a report says of some rule sets comes.
pub struct Comparisons {
    /// The comparison of the scenarios as they are, with any attack. It has the disputes.
    pub stated: Comparison,
    /// The comparison with nobody dishonest; `None` if there is no attack, or if the rule sets
    /// differ only in the attack.
    pub honest: Option<Comparison>,
}

/// The passes over some rule sets, and how far they have come.
pub struct Passes<'a> {
    /// The rule sets as stated, with any attack.
    pub request: &'a CompareRequest<'a>,
    /// The ids of the metrics to compare in further runs with nobody dishonest.
    pub honest_metrics: &'a [String],
    /// Whether the user gave the request's number of replicates, which then holds for the disputes.
    pub has_given_replicates: bool,
    /// Whether the user chose the metrics. Only the rule sets as stated are then run.
    pub has_chosen_metrics: bool,
    /// How far the differences are checked.
    pub depth: CheckDepth,
    /// The checkpoint that saves the runs of the rule sets as stated, if there is one.
    pub checkpoint: Option<&'a mut Checkpoint<PairedReplicate>>,
    /// Set to interrupt the runs.
    pub stop: &'a AtomicBool,
    /// Receives the progress.
    pub seen: &'a dyn Fn(Progress),
    /// The number of finished replicates of the rule sets as stated.
    pub n_done: u64,
}

/// Returns those of `metrics` whose verdicts the form can show. Voting power, which is costly to
/// measure, has none there.
pub fn metrics_with_shown_verdicts(metrics: &[String]) -> Vec<String> {
    metrics.iter().filter(|id| !is_formal_power(id)).cloned().collect()
}

impl Passes<'_> {
    /// Makes all runs, and compares the rule sets. `saved` has the runs from before an
    /// interruption.
    ///
    /// # Errors
    /// If the runs are stopped, `[ranges]` is invalid, the checkpoint cannot be written, or the
    /// machine has no room.
    pub fn run(&mut self, saved: Vec<PairedReplicate>) -> Result<Comparisons, Halt> {
        let request = self.request;
        let honest_sets =
            if self.has_chosen_metrics { None } else { honest_rule_sets(request.scenarios)? };
        let honest_request = honest_sets.as_deref().map(|scenarios| CompareRequest {
            scenarios,
            metrics: self.honest_metrics,
            ..*request
        });

        (self.seen)(Progress::Blocks(1 + u64::from(honest_request.is_some())));

        let (mut stated, mut honest) = match &honest_request {
            // The runs that a checkpoint saves come first, or a job that is often interrupted would
            // never reach them.
            Some(honest) if self.checkpoint.is_some() => {
                (self.run_stated(saved)?, Some(self.run_honest(honest, 2)?))
            }
            Some(honest) => {
                let honest = self.run_honest(honest, 1)?;
                (self.run_stated(saved)?, Some(honest))
            }
            None => (self.run_stated(saved)?, None),
        };
        if request.scenarios.iter().all(|it| it.organisation.adversary.is_none()) {
            self.show_first_figures(request, &stated, 1);
        }
        if !self.has_chosen_metrics {
            stated.rights = self.measure_rights()?;
        }

        if let Some((request, comparison)) = honest_request.as_ref().zip(honest.as_mut()) {
            self.check(request, comparison, false)?;
        }
        self.check(request, &mut stated, honest.is_some())?;
        Ok(Comparisons { stated, honest })
    }

    fn run_stated(&mut self, saved: Vec<PairedReplicate>) -> Result<Comparison, Halt> {
        self.n_done = saved.len() as u64;
        (self.seen)(Progress::Runs(self.n_done));

        let comparison = compare(self.request, saved, self.stop, &mut |round| {
            (self.seen)(Progress::Runs(1));
            self.n_done += 1;
            self.checkpoint.as_mut().map_or(Ok(()), |checkpoint| checkpoint.keep(round))
        })?;
        comparison.ok_or(Halt::Interruption)
    }

    /// Compares the rule sets without their adversary. `n_blocks` is the number of blocks of runs
    /// that are then complete.
    fn run_honest(&self, request: &CompareRequest, n_blocks: u64) -> Result<Comparison, Halt> {
        let comparison = compare(request, Vec::new(), self.stop, &mut |_| {
            (self.seen)(Progress::Runs(1));
            Ok(())
        })?;
        let comparison = comparison.ok_or(Halt::Interruption)?;

        self.show_first_figures(request, &comparison, n_blocks);
        Ok(comparison)
    }

    fn show_first_figures(&self, request: &CompareRequest, honest: &Comparison, n_blocks: u64) {
        let scenarios: Vec<&Scenario> = request.scenarios.iter().collect();
        let authority = &|| honest.authority(&scenarios, request.replicates);
        (self.seen)(Progress::FirstFigures { n_blocks, authority });
    }

    fn measure_rights(&self) -> Result<Rights, Halt> {
        let CompareRequest { scenarios, replicates, threads, .. } = *self.request;
        let scenarios: Vec<&Scenario> = scenarios.iter().collect();
        let replicates = ReplicateCount { n: replicates, is_given: self.has_given_replicates };

        let runner = DisputeRunner { replicates, threads, stop: self.stop };
        Rights::measure(&scenarios, &runner)?.with_watched_rows(&scenarios, &runner)
    }

    /// Adds the verdicts, and what to find out first, to the comparison that was made for
    /// `request`. If it `is_only_for_theft`, honest runs give all other figures.
    fn check(
        &self,
        request: &CompareRequest,
        comparison: &mut Comparison,
        is_only_for_theft: bool,
    ) -> Result<(), Halt> {
        let mut metrics = request.metrics.to_vec();
        let mut important = Vec::new();
        match self.depth {
            CheckDepth::Unchecked => return Ok(()),
            CheckDepth::Verdicts if is_only_for_theft => {
                metrics.retain(|it| [id::DRAINED_SHARE, NET_LOSS].contains(&it.as_str()));
            }
            CheckDepth::Verdicts => metrics = metrics_with_shown_verdicts(&metrics),
            CheckDepth::TippingPoints => {
                important = self.headlines(request, comparison, is_only_for_theft);
            }
        }

        let size = SampleSize::USUAL;
        let check = RangeCheck { size, test: self.test(), important: &important };
        let request = &CompareRequest { metrics: &metrics, ..*request };
        check.apply(request, comparison, self.stop, &mut |_| {
            (self.seen)(Progress::Runs(size.n_runs));
        })?;

        let judged = self.findings_by_pair(request, comparison);
        for (pair, findings) in comparison.pairs.iter_mut().zip(judged) {
            pair.find_out_first = findings.first_question();
        }
        Ok(())
    }

    /// Returns the indices of the pair and the metric of each finding that may get a tipping point.
    fn headlines(
        &self,
        request: &CompareRequest,
        comparison: &Comparison,
        is_only_for_theft: bool,
    ) -> Vec<[usize; 2]> {
        let mut places = Vec::new();
        for (pair, findings) in self.findings_by_pair(request, comparison).iter().enumerate() {
            for quantity in findings.iter().map(|finding| &finding.quantity) {
                if quantity.role == Role::Headline && (quantity.is_theft() || !is_only_for_theft) {
                    let mut standings = comparison.standings.iter();
                    let metric = standings.position(|it| it.metric.id == quantity.metric_id());
                    places.extend(metric.map(|metric| [pair, metric]));
                }
            }
        }
        places
    }

    fn findings_by_pair(&self, request: &CompareRequest, comparison: &Comparison) -> Vec<Findings> {
        let compared = ComparedRuleSets {
            scenarios: request.scenarios.iter().collect(),
            names: request.scenarios.iter().map(|it| it.name.clone()).collect(),
            n_runs: request.replicates,
            stated: comparison,
            honest: None,
            test: self.test(),
            judges_power: self.has_chosen_metrics,
        };
        let pairs = comparison.pairs.iter();
        pairs.map(|pair| compared.block(comparison, pair.of, true).findings).collect()
    }

    fn test(&self) -> SignificanceTest {
        SignificanceTest { has_chosen_metrics: self.has_chosen_metrics, ..SignificanceTest::USUAL }
    }
}
