//! What each side can stop or withdraw, as metrics of a single replicate: the form that sweeps need.

use super::accounts::Accounts;
use super::staging::{Ways, stage, way_to_leave, ways_to_refuse};
use super::{Side, SideRole};
use crate::command_line::Edit;
use crate::runs::{Run, Status, Worker};
use folkmoot_model::metrics::id;
use folkmoot_model::scenario::Scenario;
use std::sync::OnceLock;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

#[derive(Clone, Copy)]
pub(super) enum Action {
    Refuse,
    Leave,
}

/// One metric of one scenario.
struct DisputeMetric {
    /// Its place among the values of a run.
    column: usize,
    action: Action,
    side: Side,
    /// Each way to act takes a run, and the largest share counts.
    ways: Vec<StagedScenario>,
    /// Its calm run, unless that is the usual one.
    own_calm: Option<StagedScenario>,
}

/// A scenario that is read when it is first run, so that counting the runs costs little.
struct StagedScenario {
    edits: Vec<Edit>,
    /// `None` within if the edits make it invalid.
    scenario: OnceLock<Option<Scenario>>,
}

/// Why a replicate gets no values.
enum Abort {
    Interruption,
    Failure(Box<Run>),
}

/// Fills in those metrics of a scenario's runs that need a staged dispute.
pub struct DisputeMetrics<'s> {
    scenario: &'s Scenario,
    calm: StagedScenario,
    metrics: Vec<DisputeMetric>,
    stop: &'s AtomicBool,
    time_limit: Option<Duration>,
}

/// Returns who does what in the metric with this id.
pub(super) fn parse(id: &str) -> Option<(Action, SideRole)> {
    Some(match id {
        id::STOP_SHARE_FUNDERS => (Action::Refuse, SideRole::Funders),
        id::STOP_SHARE_LEAD => (Action::Refuse, SideRole::Lead),
        id::STOP_SHARE_STAFF => (Action::Refuse, SideRole::Staff),
        id::LEAVE_SHARE_FUNDERS => (Action::Leave, SideRole::Funders),
        id::LEAVE_SHARE_LEAD => (Action::Leave, SideRole::Lead),
        _ => return None,
    })
}

impl StagedScenario {
    fn new(edits: Vec<Edit>) -> StagedScenario {
        StagedScenario { edits, scenario: OnceLock::new() }
    }
}

impl DisputeMetric {
    /// Returns `None` for any other id, and where the metric has no value in any run.
    fn new(scenario: &Scenario, column: usize, id: &str) -> Option<DisputeMetric> {
        let (action, role) = parse(id)?;

        // Where only funders decide, the others stop nothing, which is a finding.
        let side = Side::new(&[scenario], role);
        if side.groups.is_empty() && role != SideRole::Staff {
            return None;
        }

        let ways = match action {
            Action::Refuse => ways_to_refuse(scenario, &side)?,
            Action::Leave => {
                Ways { calm: Vec::new(), staged: vec![vec![way_to_leave(scenario, &side)]] }
            }
        };
        let own_calm = (!ways.calm.is_empty()).then(|| StagedScenario::new(ways.calm));
        let ways = ways.staged.into_iter().map(StagedScenario::new).collect();
        Some(DisputeMetric { column, action, side, ways, own_calm })
    }
}

impl<'s> DisputeMetrics<'s> {
    /// Prepares for runs whose values have these ids. The scenario must have its resolved text.
    pub fn new<'i>(
        scenario: &'s Scenario,
        ids: impl IntoIterator<Item = &'i String>,
        stop: &'s AtomicBool,
    ) -> DisputeMetrics<'s> {
        let columns = ids.into_iter().enumerate();
        let metrics = columns.filter_map(|(at, id)| DisputeMetric::new(scenario, at, id)).collect();
        DisputeMetrics {
            scenario,
            calm: StagedScenario::new(Vec::new()),
            metrics,
            stop,
            time_limit: None,
        }
    }

    /// Limits the time of each staged run.
    pub(crate) fn with_limit(self, time_limit: Option<Duration>) -> DisputeMetrics<'s> {
        DisputeMetrics { time_limit, ..self }
    }

    /// Returns how many further runs a replicate takes.
    pub(crate) fn n_runs(&self) -> usize {
        let n_calm = usize::from(!self.metrics.is_empty());
        let n_own = |it: &DisputeMetric| it.ways.len() + usize::from(it.own_calm.is_some());
        n_calm + self.metrics.iter().map(n_own).sum::<usize>()
    }

    /// Adds the values to a run, which fails if a staged run does; `None` if one was given up.
    pub fn complete(&self, mut run: Run) -> Option<Run> {
        if self.metrics.is_empty() || run.status != Status::Ok {
            return Some(run);
        }

        match self.fill_in(&mut run) {
            Ok(()) => Some(run),
            Err(Abort::Interruption) => None,
            Err(Abort::Failure(failed)) => {
                run.metrics.fill(None);
                run.series.fill(None);
                Some(Run {
                    status: failed.status,
                    note: format!("in a staged dispute: {}", failed.note),
                    ..run
                })
            }
        }
    }

    fn fill_in(&self, run: &mut Run) -> Result<(), Abort> {
        let Some(calm) = self.accounts(&self.calm, run.replicate)? else { return Ok(()) };
        for metric in &self.metrics {
            run.metrics[metric.column] = match &metric.own_calm {
                None => self.value(metric, &calm, run.replicate)?,
                Some(own) => match self.accounts(own, run.replicate)? {
                    Some(calm) => self.value(metric, &calm, run.replicate)?,
                    None => None,
                },
            };
        }
        Ok(())
    }

    fn value(
        &self,
        metric: &DisputeMetric,
        calm: &Accounts,
        replicate: u64,
    ) -> Result<Option<f64>, Abort> {
        let mut largest = match metric.action {
            // Without a way to refuse, this is 0, or no share at all if nothing is spent.
            Action::Refuse => calm.share_stopped_in(calm),
            Action::Leave => None,
        };

        for way in &metric.ways {
            let Some(staged) = self.accounts(way, replicate)? else { return Ok(None) };
            let share = match metric.action {
                Action::Refuse => calm.share_stopped_in(&staged),
                Action::Leave => calm.share_withdrawn_in(&staged, &metric.side.groups),
            };
            if share > largest {
                largest = share;
            }
        }
        // Tables would print a negative zero.
        Ok(largest.map(|share| share + 0.0))
    }

    fn accounts(&self, staged: &StagedScenario, replicate: u64) -> Result<Option<Accounts>, Abort> {
        let scenario = staged.scenario.get_or_init(|| stage(self.scenario, &staged.edits));
        let Some(scenario) = scenario else { return Ok(None) };

        let mut worker = Worker::for_metrics(scenario, &[], self.stop).with_limit(self.time_limit);
        let ended = Accounts::of(&mut worker, replicate).ok_or(Abort::Interruption)?;
        ended.map(Some).map_err(|run| Abort::Failure(Box::new(run)))
    }
}
