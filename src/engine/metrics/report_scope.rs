//! What is measured of the requests and the seats that a report is about.

pub use crate::scenario::report_scope::{ReportScope, ScopeRow, ScopeSeat};

use super::counted_requests::weighted_mean;
use super::{Better, History, Recorder, Unit, id};

use crate::control::formal_power::ScopedPower;
use crate::scenario::Scenario;
use folkmoot_base::units::share_of;

/// A sum over the counted requests in one row of the table of who decides what.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowSum {
    /// The number of requests.
    Requests,
    /// The days of the waits.
    DaysWaited,
    /// The days for which the requests that have a wait were put off.
    DaysPutOff,
    /// The number of requests that were rejected, lapsed or were withdrawn.
    Refused,
    /// The money that the requests ask for.
    Money,
    /// The number of requests that were decided.
    Decided,
    /// The number of requests that lapsed.
    Lapsed,
    /// The number of requests that were approved but not funded, or turned down when they could not
    /// be paid.
    NoMoney,
    /// The number of requests that were turned down or withdrawn, although they could have been
    /// paid.
    Rejected,
    /// The number of honest requests submitted after the warm-up, even outside the counted period.
    Submitted,
    /// The number of requests that have a wait.
    Waiting,
    /// 1 if the row has a mean wait in this run, and otherwise 0.
    RunsWithWait,
}

impl RowSum {
    const ALL: [RowSum; 12] = [
        RowSum::Requests,
        RowSum::DaysWaited,
        RowSum::Refused,
        RowSum::Money,
        RowSum::Decided,
        RowSum::Lapsed,
        RowSum::NoMoney,
        RowSum::Rejected,
        RowSum::Submitted,
        RowSum::Waiting,
        RowSum::DaysPutOff,
        RowSum::RunsWithWait,
    ];
}

/// A subset of the members whom a report lists under one seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeatPart {
    /// The members of one group, given by its index in [`ScopeSeat::groups`].
    Group(usize),
    /// The strongest member.
    TopMember,
    /// The ten strongest members.
    TopTen,
}

/// What is measured of a [`SeatPart`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartMeasure {
    /// The number of members in the part.
    Members,
    /// The part's share of what members pledge and owe in dues.
    Paid,
    /// The part's voting power in office.
    Say,
    /// The largest share of the requests that one member of the part can stop alone.
    Veto,
}

/// A metric over the requests or seats in the scope of a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScopeMetric {
    /// The mean wait of a request in days, weighted by amount if the scope pays. Over all rows it
    /// equals `request_wait_days`.
    Wait,
    /// The share of the decided requests that were not approved.
    Refused,
    /// Harmful requests that were carried out, as a share of all counted requests in the scope.
    WeakPassed,
    /// Good requests that were not approved although they were affordable, as a share of all
    /// counted requests in the scope.
    GoodRefused,
    /// The voting power of the strongest member.
    TopSay,
    /// The mean wait in the row at this index, as [`ScopeMetric::Wait`] is for a scope of that row.
    /// It is 0 without any, because these metrics are summed over runs.
    RowWait(usize),
    /// The part of that wait for which requests are put off.
    RowPutOff(usize),
    /// A sum over the row at this index.
    Row(usize, RowSum),
    /// A measure of one part of the seat at this index.
    Part(usize, SeatPart, PartMeasure),
}

/// The prefix of the ids of the scope metrics that need formal power to be computed.
pub(super) const VOTING_POWER_PREFIX: &str = "scope_say_";

impl ScopeRow {
    /// Returns whether a proposal is an honest request of this row's kind and band of cost.
    fn has(&self, scenario: &Scenario, history: &History) -> bool {
        !history.adversary
            && !history.is_motion
            && self.band.contains(history.cost)
            && scenario.kinds[history.kind.idx()].name == self.kind
    }
}

impl ScopeSeat {
    /// Returns the seat's parts, in the order in which they are recorded.
    pub fn parts(&self) -> impl Iterator<Item = SeatPart> + use<> {
        (0..self.groups.len()).map(SeatPart::Group).chain([SeatPart::TopMember, SeatPart::TopTen])
    }

    fn place_of(&self, part: SeatPart) -> usize {
        match part {
            SeatPart::Group(at) => at,
            SeatPart::TopMember => self.groups.len(),
            SeatPart::TopTen => self.groups.len() + 1,
        }
    }
}

impl ReportScope {
    /// Returns whether the scope includes every row of the table of who decides what.
    pub fn is_whole(&self) -> bool {
        self.rows.iter().all(|row| row.is_included)
    }

    /// Returns whether any included row pays out money.
    pub fn pays(&self) -> bool {
        self.rows.iter().any(|row| row.is_included && row.pays)
    }

    /// Returns the rows that the findings count, with their indices: the included rows that pay out
    /// money, or all included rows if none does.
    pub fn counted_rows(&self) -> Vec<(usize, &ScopeRow)> {
        let pays = self.pays();
        let rows = self.rows.iter().enumerate();
        rows.filter(|(_, row)| row.is_included && row.pays == pays).collect()
    }

    /// Returns the scope's detailed metrics: every `RowSum` and the wait of each row, then every
    /// `PartMeasure` of each part of each seat.
    pub fn details(&self) -> Vec<ScopeMetric> {
        use PartMeasure::{Members, Paid, Say, Veto};

        let mut all = Vec::new();
        for row in 0..self.rows.len() {
            all.extend(RowSum::ALL.map(|sum| ScopeMetric::Row(row, sum)));
            all.extend([ScopeMetric::RowWait(row), ScopeMetric::RowPutOff(row)]);
        }
        for (at, seat) in self.seats.iter().enumerate() {
            for part in seat.parts() {
                let measures = [Members, Paid, Say, Veto];
                all.extend(measures.map(|measure| ScopeMetric::Part(at, part, measure)));
            }
        }
        all
    }
}

impl ScopeMetric {
    /// The scope metrics that are compared between rule sets as findings.
    pub const FINDINGS: [ScopeMetric; 5] = [
        ScopeMetric::TopSay,
        ScopeMetric::Wait,
        ScopeMetric::Refused,
        ScopeMetric::WeakPassed,
        ScopeMetric::GoodRefused,
    ];

    /// Returns the metric among `FINDINGS` that has this id, if any.
    pub fn finding(id: &str) -> Option<ScopeMetric> {
        if !id.starts_with("scope_") {
            return None;
        }
        ScopeMetric::FINDINGS.into_iter().find(|metric| metric.id() == id)
    }

    /// Returns the id of the metric's column.
    pub fn id(self) -> String {
        match self {
            ScopeMetric::Wait => id::SCOPE_WAIT_DAYS.to_owned(),
            ScopeMetric::Refused => id::SCOPE_REFUSED_SHARE.to_owned(),
            ScopeMetric::WeakPassed => id::SCOPE_WEAK_PASSED_SHARE.to_owned(),
            ScopeMetric::GoodRefused => id::SCOPE_GOOD_REFUSED_SHARE.to_owned(),
            ScopeMetric::TopSay => id::SCOPE_SAY_TOP.to_owned(),
            ScopeMetric::RowWait(row) => format!("scope_row_{row}_Wait"),
            ScopeMetric::RowPutOff(row) => format!("scope_row_{row}_PutOff"),
            ScopeMetric::Row(row, sum) => format!("scope_row_{row}_{sum:?}"),
            ScopeMetric::Part(seat, part, measure) => {
                format!("{VOTING_POWER_PREFIX}{seat}_{part:?}_{measure:?}")
            }
        }
    }

    /// Returns the unit of the metric's values.
    pub fn unit(self) -> Unit {
        match self {
            ScopeMetric::Wait => Unit::Days,
            ScopeMetric::RowWait(_)
            | ScopeMetric::RowPutOff(_)
            | ScopeMetric::Row(..)
            | ScopeMetric::Part(..) => Unit::Score,
            _ => Unit::Share,
        }
    }

    /// Returns the direction in which the metric improves.
    pub fn better(self) -> Better {
        match self {
            ScopeMetric::Refused
            | ScopeMetric::RowWait(_)
            | ScopeMetric::RowPutOff(_)
            | ScopeMetric::Row(..)
            | ScopeMetric::Part(..) => Better::Neither,
            _ => Better::Down,
        }
    }

    /// Returns the metric's value in a run; `None` if the scenario has no scope, or the metric has
    /// nothing to measure. A sum over a row without requests is 0.
    pub fn value(self, record: &Recorder) -> Option<f64> {
        self.value_in(record.scenario.scope.as_deref()?, record)
    }

    /// Returns the metric's value over the rows of any scope. Voting power is always measured over
    /// the scenario's own scope.
    pub fn value_in(self, scope: &ReportScope, record: &Recorder) -> Option<f64> {
        match self {
            ScopeMetric::Wait => {
                let rows = scope.counted_rows();
                let includes =
                    |it: &History| rows.iter().any(|(_, row)| row.has(record.scenario, it));
                let days = |it: &History| record.expected_wait_of(it).filter(|_| includes(it));
                weighted_mean(record, &days, scope.pays())
            }
            ScopeMetric::Refused => {
                let decided = record.counted().filter(|it| it.outcome.is_some());
                share(record, scope, decided, History::stopped)
            }
            ScopeMetric::WeakPassed => {
                share(record, scope, record.counted(), |it| it.harmful() && it.executed())
            }
            ScopeMetric::GoodRefused => share(record, scope, record.counted(), |it| {
                it.good() && it.judged() && it.stopped()
            }),
            ScopeMetric::TopSay => record.formal_power.mean_in_scope(|power| power.top_member),
            ScopeMetric::RowWait(row) => {
                mean_of_row(record, &scope.rows[row], Recorder::expected_wait_of).or(Some(0.0))
            }
            ScopeMetric::RowPutOff(row) => {
                mean_of_row(record, &scope.rows[row], Recorder::days_put_off).or(Some(0.0))
            }
            ScopeMetric::Row(row, sum) => Some(sum_of_row(record, &scope.rows[row], sum)),
            ScopeMetric::Part(seat, part, measure) => {
                let at = scope.seats[seat].place_of(part);
                let value = |power: &ScopedPower| power.parts[seat][at][measure as usize];
                // Who leaves has still paid, so only new members change who pays.
                if measure == PartMeasure::Paid && !record.scenario.evolves() {
                    return record.formal_power.first_in_scope().map(value);
                }
                record.formal_power.mean_in_scope(value)
            }
        }
    }
}

fn mean_of_row<'s>(
    record: &Recorder<'s>,
    row: &ScopeRow,
    days: fn(&Recorder<'s>, &History) -> Option<f64>,
) -> Option<f64> {
    let in_row = |it: &History| days(record, it).filter(|_| row.has(record.scenario, it));
    weighted_mean(record, &in_row, row.pays)
}

fn sum_of_row(record: &Recorder, row: &ScopeRow, sum: RowSum) -> f64 {
    let kind = row.kind_in(record.scenario);
    let is_in_row = |it: &&History| Some(it.kind) == kind && row.band.contains(it.cost);
    if sum == RowSum::Submitted {
        return record.after_warm_up().filter(|it| row.has(record.scenario, it)).count() as f64;
    }
    if sum == RowSum::RunsWithWait {
        return f64::from(mean_of_row(record, row, Recorder::expected_wait_of).is_some());
    }

    let term = |it: &History| match sum {
        RowSum::Requests | RowSum::Submitted | RowSum::RunsWithWait => 1.0,
        RowSum::Waiting => f64::from(record.wait_of(it).is_some()),
        RowSum::DaysWaited => record.expected_wait_of(it).unwrap_or(0.0),
        RowSum::DaysPutOff => record.days_put_off(it).unwrap_or(0.0),
        RowSum::Refused => f64::from(it.stopped()),
        RowSum::Money => it.asked,
        RowSum::Decided => f64::from(it.outcome.is_some()),
        RowSum::Lapsed => f64::from(it.lapsed()),
        RowSum::NoMoney => f64::from(it.found_no_money()),
        RowSum::Rejected => f64::from(it.stopped() && !it.lapsed() && !it.found_no_money()),
    };
    record.counted().filter(is_in_row).map(term).sum()
}

/// Returns the share of the `requests` in the scope's counted rows that meet `condition`, by their
/// yearly rates; `None` without any such request.
fn share<'r>(
    record: &Recorder,
    scope: &ReportScope,
    requests: impl Iterator<Item = &'r History>,
    condition: fn(&History) -> bool,
) -> Option<f64> {
    let rows = scope.counted_rows();

    let mut n_meeting = 0.0;
    let mut n_all = 0.0;
    for history in requests {
        if rows.iter().any(|(_, row)| row.has(record.scenario, history)) {
            let weight = record.per_year(history);
            n_meeting += weight * f64::from(condition(history));
            n_all += weight;
        }
    }
    share_of(n_meeting, n_all)
}
