//! Metrics of sanctions, audits and instalments: what they bring back, and what they cost honest
//! members.

use super::treasury::flow;
use super::{Better, Metric, Topic, Unit, Value, id};
use crate::event::{Event, Reason};
use crate::world::Treasury;
use crate::world::World;
use folkmoot_base::units::{Money, Tick, share_of};

/// What sanctions and controls did in one run, after the warm-up.
#[derive(Clone, Debug, Default)]
pub(super) struct SanctionsRecord {
    n_cases: u32,
    n_dismissed: u32,
    n_dismissed_honest: u32,
    suspended_honest_ticks: u64,
    n_dismissed_innocent: u32,
    suspended_innocent_ticks: u64,
    n_discoveries: u32,
    undiscovered_ticks: u64,
    stopped: Money,
    fees: Money,
}

impl SanctionsRecord {
    /// Adds an event to the totals of sanctions and controls, if it `counts`: after the warm-up.
    pub(crate) fn take_in(&mut self, world: &World, event: &Event, now: Tick, counts: bool) {
        let table = world.proposals();
        match *event {
            Event::Cancelled(proposal, _) if counts => {
                self.stopped += table.diverted()[proposal.idx()] - table.stolen()[proposal.idx()]
            }
            Event::Audited(fee) | Event::Trained(_, _, fee) if counts => {
                self.fees.0 = self.fees.0.saturating_add(fee.0)
            }
            Event::Charged(..) | Event::Complaint(_, None) if counts => self.n_cases += 1,
            Event::Left(party, Reason::Dismissed, _) if counts => {
                self.n_dismissed += 1;
                self.n_dismissed_honest += u32::from(!world.is_guilty(party));
                self.n_dismissed_innocent += u32::from(world.is_innocent(party));
            }
            Event::Discovered(proposal) if counts => {
                self.n_discoveries += 1;
                self.undiscovered_ticks += u64::from(now.since(table.decided()[proposal.idx()]).0);
            }
            _ => {}
        }
    }

    /// Adds one tick of suspension for each honest or innocent member who is suspended.
    pub(crate) fn observe(&mut self, world: &World) {
        for party in world.suspended_members() {
            self.suspended_honest_ticks += u64::from(!world.is_guilty(party));
            self.suspended_innocent_ticks += u64::from(world.is_innocent(party));
        }
    }
}

const METRIC_DEFAULTS: Metric = Metric::with_defaults(
    Topic::Theft,
    "SuperBenefit, Multi-Stakeholder Governance: accountability",
);

/// The metrics of recovered money, audits and sanctions.
pub(crate) const METRICS: &[Metric] = &[
    Metric {
        id: id::NET_LOSS_SHARE,
        name: "money stolen and not recovered",
        unit: Unit::Share,
        better: Better::Down,
        definition: "Money stolen and not recovered, as a share of all money paid in.",
        value: Value::SoFar(|r| {
            // What comes back after the warm-up may have been stolen in it.
            let lost = r.since_warm_up(Treasury::diverted) - r.since_warm_up(Treasury::recovered);
            share_of(lost.max(0.0), r.society.pool.paid_in().major())
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MONEY_RECOVERED,
        name: "money recovered",
        unit: Unit::Money,
        definition: "Stolen money that has been recovered.",
        value: Value::SoFar(|r| flow(r, Treasury::recovered)),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::MONEY_STOPPED,
        name: "theft stopped by instalments",
        unit: Unit::Money,
        definition: "Money that would have been diverted from instalments that were cancelled.",
        value: Value::OfRun(|r| Some(r.sanctions.stopped.major())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::CONTROL_COST,
        name: "cost of audits and training",
        unit: Unit::Money,
        better: Better::Down,
        definition: "Money paid for audits and training. The time for checking instalments counts as hours of governance.",
        value: Value::SoFar(|r| Some(r.sanctions.fees.major())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DISCOVERY_DAYS,
        name: "time to discover a theft",
        unit: Unit::Days,
        better: Better::Down,
        definition: "Mean time from the first payment of a theft to its discovery; no value if none was discovered.",
        value: Value::OfRun(|r| {
            share_of(
                r.sanctions.undiscovered_ticks as f64 * r.scenario.clock.days_per_tick(),
                r.sanctions.n_discoveries.into(),
            )
        }),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::CASES,
        name: "disciplinary cases",
        unit: Unit::Count,
        definition: "Number of cases opened against members, over a theft, an accusation or a complaint. Motions to remove a \
            member from a body are not counted.",
        value: Value::OfRun(|r| Some(r.sanctions.n_cases.into())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DISMISSED,
        name: "members dismissed",
        unit: Unit::Count,
        definition: "Number of members dismissed as a sanction, honest or not. Removals from a body are not counted.",
        value: Value::OfRun(|r| Some(r.sanctions.n_dismissed.into())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::DISMISSED_HONEST,
        name: "honest members dismissed",
        unit: Unit::Count,
        better: Better::Down,
        definition: "Number of dismissed members who were neither insiders nor exposed thieves, even if a complaint was true.",
        value: Value::OfRun(|r| Some(r.sanctions.n_dismissed_honest.into())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::SUSPENDED_DAYS_HONEST,
        name: "suspension of honest members",
        unit: Unit::Days,
        better: Better::Down,
        definition: "Days of suspension, summed over the members who were neither insiders nor exposed thieves, even if a \
            complaint was true.",
        value: Value::OfRun(|r| {
            Some(r.sanctions.suspended_honest_ticks as f64 * r.scenario.clock.days_per_tick())
        }),
        ..METRIC_DEFAULTS
    },
];

/// The sanctions that fell on members who had done no wrong.
pub(crate) const WRONGFUL_SANCTIONS: &[Metric] = &[
    Metric {
        id: id::DISMISSED_INNOCENT,
        name: "innocent members dismissed",
        unit: Unit::Count,
        better: Better::Down,
        definition: "Number of dismissed members who were neither insiders, exposed thieves nor the subject of a true complaint.",
        value: Value::OfRun(|r| Some(r.sanctions.n_dismissed_innocent.into())),
        ..METRIC_DEFAULTS
    },
    Metric {
        id: id::SUSPENDED_DAYS_INNOCENT,
        name: "suspension of innocent members",
        unit: Unit::Days,
        better: Better::Down,
        definition: "Days of suspension, summed over the members who were neither insiders, exposed thieves nor the subject of a \
            true complaint.",
        value: Value::OfRun(|r| {
            Some(r.sanctions.suspended_innocent_ticks as f64 * r.scenario.clock.days_per_tick())
        }),
        ..METRIC_DEFAULTS
    },
];
