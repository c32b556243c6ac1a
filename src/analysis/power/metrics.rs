//! What each side can stop or withdraw, as metrics of a single replicate: the form that sweeps
//! need.

use super::accounts::total_stopped;
use super::dispute::{Abort, Action, Dispute, NewVoter, Outcome, Replicate, Stager};
use super::largest_funder::LargestFunder;
use super::{Backstop, OtherAims, Side, SideRole};
use folkmoot_base::format::distinct;
use folkmoot_engine::agents::Voter;
use folkmoot_engine::metrics::{SideAction, SideMembers, SideMetric, id};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::{Run, Status};
use std::sync::OnceLock;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

/// What a metric reads of the outcome of its dispute.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Figure {
    /// The share of the money that the side stops or withdraws.
    Share,
    /// The share of the useful work that remains.
    WorkKept,
}

/// A metric that needs a staged dispute.
pub(super) struct DisputeMetric {
    pub side: Side,
    pub action: Action,
    pub figure: Figure,
}

/// A dispute, and the values of a run that it fills. Several ids can name the same people.
struct MeasuredDispute {
    dispute: Dispute,
    /// Each value's index in a run, and what it holds.
    columns: Vec<(usize, Figure)>,
}

/// Fills in those metrics of a scenario's runs that need a staged dispute.
pub struct DisputeMetrics<'s> {
    pub(super) stager: Stager<'s>,
    disputes: Vec<MeasuredDispute>,
    other_aims: Option<OtherAimsRun>,
    /// The index in a run of the spending that cannot be prevented, and that sum once it is needed.
    backstop: Option<(usize, OnceLock<Option<f64>>)>,
}

/// The run with other aims, and the index of its value in a run.
struct OtherAimsRun {
    aims: OtherAims,
    column: usize,
    /// The scenario once it has been needed, or the warning that it is invalid.
    scenario: OnceLock<Result<Scenario, String>>,
}

impl OtherAimsRun {
    fn scenario(&self, stager: &Stager) -> &Result<Scenario, String> {
        self.scenario.get_or_init(|| self.aims.apply(stager.scenario))
    }
}

impl DisputeMetric {
    /// Returns who does what in the metric with this id, under some rule sets; `None` if the id
    /// needs no dispute. The side may have no groups.
    pub(super) fn parse(sets: &[&Scenario], id: &str) -> Option<DisputeMetric> {
        let (action, side) = parse_dispute(sets, id)?;
        let figure = if id == id::WORK_AFTER_EXIT_SHARE { Figure::WorkKept } else { Figure::Share };
        Some(DisputeMetric { side, action, figure })
    }
}

fn parse_dispute(sets: &[&Scenario], id: &str) -> Option<(Action, Side)> {
    if let Some(metric) = SideMetric::parse(id) {
        let action = match metric.action {
            SideAction::Stop => Action::Refuse,
            SideAction::Withdraw => Action::Withdraw,
        };
        let side = match metric.members {
            SideMembers::One => Side::of_member(sets, metric.groups[0]),
            SideMembers::Rest => Side::of_rest(sets, metric.groups[0]),
            SideMembers::Row(place) => Side::of_place(sets, metric.groups[0], place),
            SideMembers::All => Side::of_groups(
                sets,
                SideRole::Groups,
                metric.groups.into_iter().map(str::to_owned).collect(),
            ),
        };
        return Some((action, side));
    }

    // The largest funder leaves however small its share is, so that every fund has these figures.
    let largest = || match LargestFunder::among(sets, &|_| true) {
        Some(largest) => largest.as_member(sets),
        None => Side::of_groups(sets, SideRole::Lead, Vec::new()),
    };
    Some(match id {
        id::STOP_SHARE_FUNDERS => (Action::Refuse, Side::of_role(sets, SideRole::Funders)),
        id::STOP_SHARE_LEAD => (Action::Refuse, Side::of_role(sets, SideRole::Lead)),
        id::STOP_SHARE_STAFF => (Action::Refuse, Side::of_role(sets, SideRole::Staff)),
        id::LEAVE_SHARE_FUNDERS => (Action::Leave, Side::of_role(sets, SideRole::Funders)),
        id::LEAVE_SHARE_LEAD => (Action::Leave, Side::of_role(sets, SideRole::Lead)),
        id::WITHDRAW_SHARE_FUNDERS => (Action::Withdraw, Side::of_role(sets, SideRole::Funders)),
        id::WITHDRAW_SHARE_LEAD | id::WORK_AFTER_EXIT_SHARE => (Action::Withdraw, largest()),
        _ => return None,
    })
}

impl Figure {
    fn of(self, outcome: &Outcome) -> Option<f64> {
        let value = match (outcome, self) {
            (Outcome::Stopped(stopped), _) => total_stopped(&stopped.rows),
            (Outcome::Withdrawn(withdrawn), Figure::Share) => withdrawn.share,
            (Outcome::Withdrawn(withdrawn), Figure::WorkKept) => withdrawn.work_kept,
        };

        // Tables would print a negative zero.
        value.map(|value| value + 0.0)
    }
}

impl<'s> DisputeMetrics<'s> {
    /// Prepares for runs whose values have these ids. The scenario must have its resolved text.
    pub fn new<'i>(
        scenario: &'s Scenario,
        ids: impl IntoIterator<Item = &'i String>,
        stop: &'s AtomicBool,
    ) -> DisputeMetrics<'s> {
        let mut metrics = DisputeMetrics {
            stager: Stager::new(scenario, stop),
            disputes: Vec::new(),
            other_aims: None,
            backstop: None,
        };
        for (column, id) in ids.into_iter().enumerate() {
            if let Some(metric) = DisputeMetric::parse(&[scenario], id) {
                metrics.add(scenario, column, metric);
            } else if id == id::VALUE_FOR_MONEY_OTHER_AIMS {
                let run = |aims| OtherAimsRun { aims, column, scenario: OnceLock::new() };
                metrics.other_aims = OtherAims::of(&[scenario]).map(run);
            } else if id == id::UNPREVENTABLE_SPENDING {
                metrics.backstop = Some((column, OnceLock::new()));
            }
        }
        metrics
    }

    /// Adds a metric, unless it can have no value in any run.
    fn add(&mut self, scenario: &Scenario, column: usize, metric: DisputeMetric) {
        let DisputeMetric { side, action, figure } = metric;

        // Where only funders decide, the others stop nothing, which is a finding. So does a group
        // that only other rule sets have.
        if side.groups.is_empty() && side.role != SideRole::Staff {
            return;
        }

        let is_same = |it: &MeasuredDispute| {
            it.dispute.action == action && it.dispute.side.has_same_people(&side)
        };
        let at = self.disputes.iter().position(is_same).unwrap_or(self.disputes.len());
        if at == self.disputes.len() {
            let Some(dispute) = Dispute::new(scenario, side, action) else { return };
            self.disputes.push(MeasuredDispute { dispute, columns: Vec::new() });
        }

        self.disputes[at].columns.push((column, figure));
        if figure == Figure::WorkKept {
            self.disputes[at].dispute.measures_work = true;
            self.stager.measures_work = true;
        }
    }

    /// Limits the time of each staged run.
    pub fn with_limit(mut self, time_limit: Option<Duration>) -> DisputeMetrics<'s> {
        self.stager.time_limit = time_limit;
        self
    }

    /// Returns how many further runs a replicate takes at most.
    pub fn n_runs(&self) -> usize {
        let n_calm = usize::from(!self.disputes.is_empty());
        let n_other = usize::from(self.other_aims.is_some());
        n_calm + n_other + self.disputes.iter().map(|it| it.dispute.n_runs()).sum::<usize>()
    }

    /// Returns a warning for each dispute that cannot be staged, and whose metrics therefore have
    /// no values. Makes no run.
    pub fn describe_invalid(&self) -> Vec<String> {
        let of_aims =
            self.other_aims.iter().filter_map(|it| it.scenario(&self.stager).as_ref().err());
        let of_disputes =
            self.disputes.iter().filter_map(|it| self.stager.describe_invalid(&it.dispute));
        distinct(of_disputes.chain(of_aims.cloned()))
    }

    /// Adds the metrics of disputes to a run, which fails if a staged run does; `None` if a staged
    /// run was interrupted.
    pub fn complete(&self, run: Run) -> Option<Run> {
        self.complete_replicate(None, run)
    }

    /// Adds the metrics of disputes like [`DisputeMetrics::complete`], with a caller's own voting
    /// behaviour. `new_voter` makes a voter for the calm run and for each staged run, given that
    /// run's scenario, which has the groups of the original.
    pub fn complete_with<'a>(
        &'a self,
        run: Run,
        new_voter: &'a (dyn Fn(&'a Scenario) -> Box<dyn Voter + 'a> + 'a),
    ) -> Option<Run> {
        self.complete_replicate(Some(new_voter), run)
    }

    fn complete_replicate<'a>(
        &'a self,
        new_voter: Option<&'a NewVoter<'a>>,
        mut run: Run,
    ) -> Option<Run> {
        if run.status != Status::Ok {
            return Some(run);
        }

        match self.fill_in(&Replicate::new(run.replicate, new_voter), &mut run.metrics) {
            Ok(()) | Err(Abort::Invalid(_)) => Some(run),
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

    /// Writes the metrics of a replicate into their columns. Those of a dispute that cannot be
    /// staged stay empty, and [`DisputeMetrics::describe_invalid`] says why.
    pub(super) fn fill_in<'a>(
        &'a self,
        replicate: &Replicate<'a>,
        values: &mut [Option<f64>],
    ) -> Result<(), Abort> {
        for MeasuredDispute { dispute, columns } in &self.disputes {
            let outcome = match self.stager.stage(dispute, replicate) {
                Err(Abort::Invalid(_)) => continue,
                outcome => outcome?,
            };
            for (column, figure) in columns {
                values[*column] = figure.of(&outcome);
            }
        }

        if let Some(run) = &self.other_aims
            && let Ok(scenario) = run.scenario(&self.stager)
        {
            values[run.column] = self.stager.value_for_money(scenario, replicate)?;
        }
        if let Some((column, sum)) = &self.backstop {
            let count =
                || Backstop::of(&[self.stager.scenario])?.by_rule_set[0].unpreventable_spending;
            values[*column] = *sum.get_or_init(count);
        }
        Ok(())
    }
}
