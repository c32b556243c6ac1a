//! What each side can stop or withdraw, as metrics of a single replicate: the form that sweeps
//! need.

use super::accounts::{Accounts, total_stopped};
use super::blocking::BlockingGames;
use super::largest_funder::LargestFunder;
use super::staging::{Ways, stage, way_to_leave, ways_to_refuse, ways_to_withdraw};
use super::{Side, SideRole};
use crate::command_line::Edit;
use crate::runs::{Run, Status, Worker};
use folkmoot_base::units::PartyId;
use folkmoot_model::agents::Voter;
use folkmoot_model::metrics::{SideAction, SideMetric, id};
use folkmoot_model::scenario::Scenario;
use std::sync::OnceLock;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

/// What a side does in the staged runs of a metric, and what is measured there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Action {
    Refuse,
    /// The side gives notice on day 1.
    Leave,
    /// The side decides to leave on an ordinary day; the measure is the money withdrawn.
    Withdraw,
    /// The side decides to leave on an ordinary day; the measure is the useful work that remains.
    LeaveWork,
}

/// A metric that needs a staged dispute, with the edited scenarios that measure it.
struct DisputeMetric {
    /// The metric's indices among the values of a run. Several ids can name the same people.
    columns: Vec<usize>,
    action: Action,
    side: Side,
    /// A scenario for each way in which the side can act. A replicate tries every way to refuse,
    /// but only one of the days to leave.
    ways: Vec<StagedScenario>,
    /// The calm scenario to compare with, if this metric cannot use the shared one.
    own_calm: Option<StagedScenario>,
}

/// An edited scenario that is parsed when it is first run, so that counting the runs costs little.
struct StagedScenario {
    edits: Vec<Edit>,
    lone_member: Option<PartyId>,
    /// The parsed scenario; the cell holds `None` if the edits make it invalid.
    scenario: OnceLock<Option<Scenario>>,
}

/// Makes the voter of one calm or staged run, given that run's scenario.
type NewVoter<'a> = dyn Fn(&'a Scenario) -> Box<dyn Voter + 'a> + 'a;

/// The replicate whose disputes are staged, with the caller's own voters if it has any.
#[derive(Clone, Copy)]
pub(super) struct Replicate<'a> {
    number: u64,
    new_voter: Option<&'a NewVoter<'a>>,
}

impl Replicate<'_> {
    pub(super) fn built_in(number: u64) -> Self {
        Replicate { number, new_voter: None }
    }
}

/// Why a replicate gets no values.
pub(super) enum Abort {
    Interruption,
    Failure(Box<Run>),
}

/// Fills in those metrics of a scenario's runs that need a staged dispute.
pub struct DisputeMetrics<'s> {
    scenario: &'s Scenario,
    games: BlockingGames<'s>,
    calm: StagedScenario,
    metrics: Vec<DisputeMetric>,
    stop: &'s AtomicBool,
    time_limit: Option<Duration>,
}

/// Returns who does what in the metric with this id, under some rule sets; `None` if the id needs
/// no dispute. The side may have no groups.
pub(crate) fn parse(sets: &[&Scenario], id: &str) -> Option<(Action, Side)> {
    if let Some(metric) = SideMetric::parse(id) {
        let action = match metric.action {
            SideAction::Stop => Action::Refuse,
            SideAction::Withdraw => Action::Withdraw,
        };
        let side = match metric.groups[..] {
            [group] if metric.is_one_member => Side::of_member(sets, group),
            _ => Side::of_groups(
                sets,
                SideRole::Groups,
                metric.groups.into_iter().map(str::to_owned).collect(),
            ),
        };
        return Some((action, side));
    }

    // The largest funder leaves however small its share is, so that every fund has these figures.
    let largest = || match LargestFunder::among(sets, &|it| it.listed.is_none()) {
        Some(largest) => Side::of_member(sets, &largest.group.name),
        None => Side::of_groups(sets, SideRole::Lead, Vec::new()),
    };
    Some(match id {
        id::STOP_SHARE_FUNDERS => (Action::Refuse, Side::of_role(sets, SideRole::Funders)),
        id::STOP_SHARE_LEAD => (Action::Refuse, Side::of_role(sets, SideRole::Lead)),
        id::STOP_SHARE_STAFF => (Action::Refuse, Side::of_role(sets, SideRole::Staff)),
        id::LEAVE_SHARE_FUNDERS => (Action::Leave, Side::of_role(sets, SideRole::Funders)),
        id::LEAVE_SHARE_LEAD => (Action::Leave, Side::of_role(sets, SideRole::Lead)),
        id::WITHDRAW_SHARE_FUNDERS => (Action::Withdraw, Side::of_role(sets, SideRole::Funders)),
        id::WITHDRAW_SHARE_LEAD => (Action::Withdraw, largest()),
        id::WORK_AFTER_EXIT_SHARE => (Action::LeaveWork, largest()),
        _ => return None,
    })
}

impl StagedScenario {
    fn new(edits: Vec<Edit>) -> StagedScenario {
        StagedScenario { edits, lone_member: None, scenario: OnceLock::new() }
    }
}

impl DisputeMetric {
    /// Prepares the staged scenarios of a metric; `None` if the id needs no dispute, or the metric
    /// can have no value in any run.
    fn new(scenario: &Scenario, column: usize, id: &str) -> Option<DisputeMetric> {
        let (action, side) = parse(&[scenario], id)?;

        // Where only funders decide, the others stop nothing, which is a finding. So does a group
        // that only other rule sets have.
        if side.groups.is_empty() && side.role != SideRole::Staff {
            return None;
        }

        let Ways { calm, staged, lone_member } = match action {
            Action::Refuse => ways_to_refuse(scenario, &side)?,
            Action::Leave => {
                Ways { staged: vec![vec![way_to_leave(scenario, &side)]], ..Ways::default() }
            }
            Action::Withdraw | Action::LeaveWork => {
                Ways { staged: ways_to_withdraw(scenario, &side), ..Ways::default() }
            }
        };
        let own_calm = (!calm.is_empty()).then(|| StagedScenario::new(calm));
        let way = |edits| StagedScenario { lone_member, ..StagedScenario::new(edits) };
        let ways = staged.into_iter().map(way).collect();
        Some(DisputeMetric { columns: vec![column], action, side, ways, own_calm })
    }
}

impl<'s> DisputeMetrics<'s> {
    /// Prepares for runs whose values have these ids. The scenario must have its resolved text.
    pub fn new<'i>(
        scenario: &'s Scenario,
        ids: impl IntoIterator<Item = &'i String>,
        stop: &'s AtomicBool,
    ) -> DisputeMetrics<'s> {
        let mut metrics: Vec<DisputeMetric> = Vec::new();
        for (column, id) in ids.into_iter().enumerate() {
            let Some(own) = DisputeMetric::new(scenario, column, id) else { continue };
            match metrics
                .iter_mut()
                .find(|it| it.action == own.action && it.side.has_same_people(&own.side))
            {
                Some(same) => same.columns.push(column),
                None => metrics.push(own),
            }
        }
        DisputeMetrics {
            scenario,
            games: BlockingGames::new(scenario),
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

    /// Returns how many further runs a replicate takes at most.
    pub(crate) fn n_runs(&self) -> usize {
        let n_calm = usize::from(!self.metrics.is_empty());
        let n_own = |it: &DisputeMetric| match it.action {
            Action::Refuse => it.ways.len() + usize::from(it.own_calm.is_some()),
            Action::Leave | Action::Withdraw | Action::LeaveWork => 1,
        };
        n_calm + self.metrics.iter().map(n_own).sum::<usize>()
    }

    /// Adds the metrics of disputes to a run, which fails if a staged run does; `None` if a staged
    /// run was interrupted.
    pub fn complete(&self, run: Run) -> Option<Run> {
        self.complete_replicate(Replicate::built_in(run.replicate), run)
    }

    /// Adds the metrics of disputes like [`DisputeMetrics::complete`], with a caller's own voting
    /// behaviour. `new_voter` makes a voter for the calm run and for each staged run, given that
    /// run's scenario, which has the groups of the original.
    pub fn complete_with<'a>(
        &'a self,
        run: Run,
        new_voter: &'a (dyn Fn(&'a Scenario) -> Box<dyn Voter + 'a> + 'a),
    ) -> Option<Run> {
        let replicate = Replicate { number: run.replicate, new_voter: Some(new_voter) };
        self.complete_replicate(replicate, run)
    }

    fn complete_replicate<'a>(&'a self, replicate: Replicate<'a>, mut run: Run) -> Option<Run> {
        if self.metrics.is_empty() || run.status != Status::Ok {
            return Some(run);
        }

        match self.fill_in(replicate, &mut run.metrics) {
            Ok(_) => Some(run),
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

    /// Writes the metrics of a replicate into their columns, and returns its calm run.
    pub(super) fn fill_in<'a>(
        &'a self,
        replicate: Replicate<'a>,
        values: &mut [Option<f64>],
    ) -> Result<Option<Accounts>, Abort> {
        let Some(calm) = self.accounts(&self.calm, replicate)? else { return Ok(None) };
        for metric in &self.metrics {
            let value = match &metric.own_calm {
                None => self.value(metric, &calm, replicate)?,
                Some(own) => match self.accounts(own, replicate)? {
                    Some(calm) => self.value(metric, &calm, replicate)?,
                    None => None,
                },
            };
            metric.columns.iter().for_each(|column| values[*column] = value);
        }
        Ok(Some(calm))
    }

    fn value<'a>(
        &self,
        metric: &'a DisputeMetric,
        calm: &Accounts,
        replicate: Replicate<'a>,
    ) -> Result<Option<f64>, Abort> {
        let share = if metric.action == Action::Refuse {
            self.share_stopped(metric, calm, replicate)?
        } else {
            let day = &metric.ways[replicate.number as usize % metric.ways.len()];
            match self.accounts(day, replicate)? {
                Some(staged) if metric.action == Action::LeaveWork => calm.work_kept_in(&staged),
                Some(staged) => calm.share_withdrawn_in(&staged, &metric.side.groups),
                None => None,
            }
        };

        // Tables would print a negative zero.
        Ok(share.map(|share| share + 0.0))
    }

    /// Returns the largest share of the money requested that any way to refuse stops: 0 if the side
    /// has no way, and `None` if nothing is requested.
    fn share_stopped<'a>(
        &self,
        metric: &'a DisputeMetric,
        calm: &Accounts,
        replicate: Replicate<'a>,
    ) -> Result<Option<f64>, Abort> {
        let can_block = |row| self.games.can_block(&metric.side, row);

        let mut largest = total_stopped(&self.games.unopposed(calm));
        for way in &metric.ways {
            if largest.is_none_or(|share| share >= 1.0) {
                break;
            }

            let Some(staged) = self.accounts(way, replicate)? else { return Ok(None) };
            let share = total_stopped(&calm.stopped_in(&staged, &can_block));
            if share > largest {
                largest = share;
            }
        }
        Ok(largest)
    }

    fn accounts<'a>(
        &self,
        staged: &'a StagedScenario,
        replicate: Replicate<'a>,
    ) -> Result<Option<Accounts>, Abort> {
        let scenario =
            staged.scenario.get_or_init(|| stage(self.scenario, &staged.edits, staged.lone_member));
        let Some(scenario) = scenario else { return Ok(None) };

        let worker = if self.metrics.iter().any(|metric| metric.action == Action::LeaveWork) {
            Worker::for_metrics(scenario, &[id::DELIVERED_VALUE_PER_MONTH.to_owned()], self.stop)
        } else {
            Worker::unmeasured(scenario, self.stop)
        };
        let mut worker = worker.with_limit(self.time_limit);

        let ended = match replicate.new_voter {
            Some(new_voter) => {
                Accounts::of(&mut worker, replicate.number, Some(&mut *new_voter(scenario)))
            }
            None => Accounts::of(&mut worker, replicate.number, None),
        };
        let ended = ended.ok_or(Abort::Interruption)?;
        ended.map(Some).map_err(|run| Abort::Failure(Box::new(run)))
    }
}
