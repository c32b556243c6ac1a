//! Metrics. Each metric, or family with a column per group or kind, is one literal, from which its
//! CSV column, axis, glossary entry and line in `folkmoot metrics` are derived.
//!
//! A metric reads a [`Recorder`], which reads events and columns. It never changes a run. Absent is
//! `None`, never 0.

mod accountability;
mod autonomy;
mod blockers;
mod by_group;
mod by_kind;
mod by_money;
mod capture;
mod column_families;
mod controls_in_use;
mod counted_period;
mod counted_requests;
mod disputes;
mod evolution;
mod formal_power_record;
mod funder_influence;
mod funding;
mod group_record;
#[doc(hidden)]
pub mod habits;
#[doc(hidden)]
pub mod id;
mod member_record;
mod money;
mod payoffs;
mod power;
mod power_balance;
mod power_indices;
mod power_measures;
mod proposal_history;
mod quality;
mod quorum;
mod record;
#[doc(hidden)]
pub mod report_scope;
mod role_counts;
mod roll;
mod stages;
mod standstill;
mod throughput;
mod timeline;
mod treasury;
mod voting_power_by_seat;
mod weights;

pub use blockers::blocking_groups;
pub use by_kind::{WAIT_OF_KIND, waits_by_kind};
pub use column_families::{Column, Columns, Family, FamilyAxis, clash};
pub use controls_in_use::{NET_LOSS, control_metrics};
#[doc(hidden)]
pub use counted_period::CountedPeriod;
#[doc(hidden)]
pub use counted_requests::{
    APPROVED_VALUE_ID, DECIDED_PER_YEAR, NO_MONEY_SHARE, OVERDUE_SHARE, REQUEST_WAIT,
};
#[doc(hidden)]
pub use disputes::{DISPUTE_METRICS, dispute_metric_hint, is_dispute_metric};
pub use funder_influence::Pull;
#[doc(hidden)]
pub use funding::MONEY_GAP_SHARE;
pub use funding::{MONEY_RUNS_OUT_MONTH, last_month};
pub use group_record::{Groups, imbalance};
pub use member_record::MemberRecord;
#[doc(hidden)]
pub use payoffs::benefit_id;
pub use power_measures::{GroupBalance, PowerBalance, is_formal_power};
pub use proposal_history::History;
pub use record::Recorder;
pub use role_counts::{Pivots, needs_pivots};
pub use stages::{StageCounts, StageLedger, StageTotals};
#[doc(hidden)]
pub use throughput::LATE_VALUE_ID;
pub use timeline::{BEGAN_DAY_OF, Milestone, timeline};
pub use weights::Weights;

use folkmoot_base::stats::Kind;

/// Which way is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Better {
    /// More is better.
    Up,
    /// Less is better.
    Down,
    /// It describes.
    Neither,
}

impl Better {
    /// Whether more is better; `None` where nothing is.
    pub fn more(self) -> Option<bool> {
        match self {
            Better::Up => Some(true),
            Better::Down => Some(false),
            Better::Neither => None,
        }
    }
}

/// The question that a metric answers. Theft is a topic of its own: no number of it is mixed with
/// honest mistakes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// What an adversary gets.
    Theft,
    /// Both errors in honest work.
    Errors,
    /// Throughput and delay.
    Speed,
    /// Who can turn decisions, and who does.
    Power,
    /// People, purpose and money.
    Health,
    /// All decisions together.
    Quality,
    /// Rules and members that change.
    Change,
}

impl Topic {
    /// Returns its place in a summary: power and throughput come first, and capture next.
    pub fn rank(self) -> (bool, bool, Topic) {
        (self != Topic::Power, self != Topic::Speed, self)
    }

    /// As people ask it.
    pub fn question(self) -> &'static str {
        match self {
            Topic::Theft => "How much was stolen?",
            Topic::Errors => "How often were honest proposals decided wrongly?",
            Topic::Speed => "How fast were decisions, and how much was delivered?",
            Topic::Power => "Who holds power?",
            Topic::Health => "Who takes part, and how much money is left?",
            Topic::Quality => "How good were decisions on all proposals, honest and dishonest?",
            Topic::Change => "How did rules and members change?",
        }
    }
}

/// The unit of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// 0 to 1.
    Share,
    /// Yes (1) or no (0) per run.
    YesNo,
    /// Days.
    Days,
    /// Hours.
    Hours,
    /// A number of things.
    Count,
    /// A number of things per 30 days.
    PerMonth,
    /// Standard deviations of honest merit times size, per 30 days.
    MeritPerMonth,
    /// A score without unit.
    Score,
    /// Money, major units.
    Money,
    /// Distance in issue space.
    Distance,
}

impl Unit {
    /// All of them.
    pub const ALL: [Unit; 10] = [
        Unit::Share,
        Unit::YesNo,
        Unit::Days,
        Unit::Hours,
        Unit::Count,
        Unit::PerMonth,
        Unit::MeritPerMonth,
        Unit::Score,
        Unit::Money,
        Unit::Distance,
    ];

    /// What kind of number each run gives.
    pub fn kind(self) -> Kind {
        match self {
            Unit::YesNo => Kind::YesNo,
            Unit::Share => Kind::Share,
            Unit::Count => Kind::Count,
            Unit::Days | Unit::Hours | Unit::PerMonth | Unit::Money | Unit::Distance => {
                Kind::Amount
            }
            Unit::MeritPerMonth | Unit::Score => Kind::Mean,
        }
    }
}

/// The definition of a metric: its id, unit and computation. By default it measures the whole
/// organisation.
pub struct Metric<F = fn(&Recorder) -> Option<f64>> {
    /// Id: CSV column, axis, key. Once published it stays.
    pub id: &'static str,
    /// What people call it, in pictures.
    pub name: &'static str,
    /// Unit.
    pub unit: Unit,
    /// Direction.
    pub better: Better,
    /// The question that it answers.
    pub topic: Topic,
    /// Whether a newcomer asks for it first: it is in the short summary of a run.
    pub is_headline: bool,
    /// What it is, in one sentence that a newcomer understands.
    pub definition: &'static str,
    /// Where the definition comes from. SuperBenefit's "Implementation Guide for Multi-Stakeholder
    /// Governance" names many of the concerns, but gives no formula.
    pub source: &'static str,
    /// How it is read.
    pub value: Value<F>,
}

impl Metric {
    /// Returns a base for struct update syntax. Only its topic, source and `is_headline: false` are
    /// meant to be inherited.
    const fn with_defaults(topic: Topic, source: &'static str) -> Metric {
        let unit = Unit::Score;
        let better = Better::Neither;
        Metric {
            id: "",
            name: "",
            unit,
            better,
            topic,
            is_headline: false,
            definition: "",
            source,
            value: Value::OfRun(|_| None),
        }
    }
}

/// What reads a metric; it gives `None` where the metric is undefined.
pub enum Value<F> {
    /// One value per run.
    OfRun(F),
    /// Of a whole run, and at each reporting date of what happened so far.
    SoFar(F),
    /// Of a whole run, and of something else at a reporting date.
    Apart {
        /// Of a whole run.
        run: F,
        /// At a reporting date.
        at_date: F,
    },
}

impl<F: Copy> Value<F> {
    /// Reads a whole run.
    pub fn of_run(&self) -> F {
        **self
    }

    /// Reads a run at a reporting date, if there is a value then.
    pub fn at_date(&self) -> Option<F> {
        match self {
            Value::OfRun(_) => None,
            Value::SoFar(read) | Value::Apart { at_date: read, .. } => Some(*read),
        }
    }
}

/// Makes a value callable: `(metric.value)(&record)` is `metric.value.of_run()(&record)`.
impl<F> std::ops::Deref for Value<F> {
    type Target = F;

    fn deref(&self) -> &F {
        let (Value::OfRun(read) | Value::SoFar(read) | Value::Apart { run: read, .. }) = self;
        read
    }
}

/// What people call the metric with this id, also of a group, a kind of decision or a change;
/// another id with spaces.
pub fn name(id: &str) -> String {
    let member = |family: &'static Family| {
        let rest = id.strip_prefix(family.id.strip_suffix(family.over().placeholder())?)?;
        Some((family, rest))
    };
    // `stage_banzhaf_core` begins with no other family, `harm_passed_share_core` is nobody's.
    let of_family = || {
        let (family, rest) = families()
            .chain(optional_families())
            .filter_map(member)
            .max_by_key(|(family, _)| family.id.len())?;
        Some(family.name.replace(family.over().placeholder(), &rest.replace('_', " ")))
    };
    let plain = all()
        .chain(optional())
        .chain(DISPUTE_METRICS)
        .find(|metric| metric.id == id)
        .map(|metric| metric.name.to_owned());
    plain.or_else(of_family).unwrap_or_else(|| id.replace('_', " "))
}

/// The metrics of a whole organisation that every scenario has, in the order of the columns;
/// [`Columns`] has those of a scenario.
pub fn all() -> impl Iterator<Item = &'static Metric> {
    [
        throughput::METRICS,
        quality::METRICS,
        power::METRICS,
        autonomy::METRICS,
        capture::METRICS,
        money::METRICS,
        power_indices::METRICS,
        treasury::METRICS,
        power_balance::METRICS,
        money::MISSING,
        accountability::METRICS,
        power_measures::METRICS,
        funding::METRICS,
        quorum::METRICS,
        accountability::WRONGFUL_SANCTIONS,
        by_money::METRICS,
        funding::GAPS,
        counted_requests::METRICS,
    ]
    .into_iter()
    .flatten()
}

/// The families that every scenario has, in the order of its columns.
pub fn families() -> impl Iterator<Item = &'static Family> {
    [by_group::FAMILIES, by_kind::FAMILIES, power_measures::FAMILIES, payoffs::FAMILIES]
        .into_iter()
        .flatten()
}

/// The metrics of a whole organisation that only scenarios with changing rules or members, or with
/// fixed costs, have.
pub fn optional() -> impl Iterator<Item = &'static Metric> {
    evolution::METRICS.iter().map(|(metric, _)| metric).chain(treasury::OF_COSTS)
}

/// The families that only scenarios with changing rules or members, or with facts, have.
pub fn optional_families() -> impl Iterator<Item = &'static Family> {
    evolution::FAMILIES.iter().map(|(family, _)| family).chain(habits::FAMILIES)
}

#[deprecated(note = "renamed to `Recorder`")]
#[doc(hidden)]
pub type Record<'s> = Recorder<'s>;

#[deprecated(note = "renamed to `MemberRecord`")]
#[doc(hidden)]
pub type Society = MemberRecord;

#[deprecated(note = "renamed to `FamilyAxis`")]
#[doc(hidden)]
pub use FamilyAxis as Over;
