//! Metrics. Each metric, or family with a column per group or kind, is one literal, from which its
//! CSV column, axis, glossary entry and line in `folkmoot metrics` are derived.
//!
//! After every tick, a [`Recorder`] reads the events and the state of the world. It keeps a
//! `History` of each proposal, and smaller records of members, groups, funding and power. A metric
//! is a function of that recorder. `Columns`, in `column_families`, lists the metrics of one
//! scenario.
//!
//! Read `record` first, then a file of metrics such as `throughput`. The others are named for their
//! subject: `quality`, `capture`, `accountability`, `money`, `treasury`, `funding`, `evolution`,
//! and `power_measures` beside the other `power` files. `stages` counts what each stage does,
//! `habits` what `[facts]` can state, and `report_scope` the requests that a comparison is about.
//!
//! To add a metric, give it a constant in `id` and a literal in a list that `all` returns. The
//! order of those lists is the order of the columns.
//!
//! A metric never changes a run. An absent value is `None`, never 0. A published id never changes.
//!
//! A *reporting date* is a tick at which time series get a value, and at which records *take stock*
//! of the world. A parameter `counts` says whether the warm-up is over. A *counted* request is an
//! honest one that had time for its route; see `counted_period`.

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
mod follow_up;
mod formal_power_record;
mod funder_influence;
mod funding;
mod group_record;
pub mod habits;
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
pub mod report_scope;
mod role_counts;
mod roll;
mod stages;
mod standstill;
mod throughput;
mod timeline;
mod treasury;
mod voting_power_by_seat;
mod waits;
mod weights;
mod wind_down;

pub use blockers::blocking_groups;
pub use by_kind::{WAIT_OF_KIND, waits_by_kind};
pub use column_families::{Column, Columns, Family, FamilyAxis, clash};
pub use controls_in_use::{NET_LOSS, control_metrics};
pub use counted_period::CountedPeriod;
pub use counted_requests::{DECIDED_PER_YEAR, NO_MONEY_SHARE, OVERDUE_SHARE, REQUEST_WAIT};
pub use disputes::{
    DISPUTE_METRICS, OTHER_AIMS_METRIC, SideAction, SideMembers, SideMetric, is_dispute_metric,
    is_staged_metric, one_member_of, staged_metrics,
};
pub use follow_up::{FollowUp, needs_follow_up};
pub use funder_influence::Pull;
pub use funding::{MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH, last_month};
pub use group_record::{Groups, imbalance};
pub use member_record::MemberRecord;
pub use payoffs::benefit_id;
pub use power_measures::{GroupBalance, PowerBalance, is_formal_power};
pub use proposal_history::History;
pub use record::Recorder;
pub use role_counts::{Pivots, needs_pivots};
pub use stages::{StageCounts, StageLedger, StageTotals};
pub use waits::{PutOffTime, Wait};
pub use wind_down::{can_rest_on_last_day, time_to_wind_down};

pub use timeline::{BEGAN_DAY_OF, Milestone, timeline};
pub use weights::Weights;

use folkmoot_base::stats::Kind;

/// The direction in which a metric improves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Better {
    /// More is better.
    Up,
    /// Less is better.
    Down,
    /// The metric is descriptive, and neither direction is better.
    Neither,
}

impl Better {
    /// Returns whether more is better; `None` if neither direction is.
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
    /// Wrong decisions on honest proposals: good ones stopped, and harmful ones passed.
    Errors,
    /// Throughput and delay.
    Speed,
    /// Who can turn decisions, and who does.
    Power,
    /// People, purpose and money.
    Health,
    /// The quality of all decisions, on honest and dishonest proposals together.
    Quality,
    /// Rules and members that change.
    Change,
}

impl Topic {
    /// Returns the topic's sort key in a summary: power and throughput come first, and theft next.
    pub fn rank(self) -> (bool, bool, Topic) {
        (self != Topic::Power, self != Topic::Speed, self)
    }

    /// Returns the topic as a question in plain words.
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
    /// A share from 0 to 1.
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
    /// The value of work per 30 days: its merit, in standard deviations of honest proposals' merit,
    /// times its size.
    MeritPerMonth,
    /// A number without a unit, such as an index or a level of motivation.
    Score,
    /// Money, major units.
    Money,
    /// Distance in issue space.
    Distance,
}

impl Unit {
    /// Every unit.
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

    /// Returns the statistical kind of the number that each run gives in this unit.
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
    /// The identifier in CSV columns, axes and keys. A published id never changes.
    pub id: &'static str,
    /// The display name, as used in plots.
    pub name: &'static str,
    /// The unit of the value.
    pub unit: Unit,
    /// The direction in which the metric improves.
    pub better: Better,
    /// The question that the metric answers.
    pub topic: Topic,
    /// Whether the metric appears in the short summary of a run.
    pub is_headline: bool,
    /// The definition, in one sentence that a newcomer understands.
    pub definition: &'static str,
    /// Where the definition comes from. SuperBenefit's "Implementation Guide for Multi-Stakeholder
    /// Governance" names many of the concerns, but gives no formula.
    pub source: &'static str,
    /// The function that computes the value from the record of a run.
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

/// The functions that compute a metric. They return `None` where the metric is undefined.
pub enum Value<F> {
    /// One value per run.
    OfRun(F),
    /// One function gives the value of a whole run, and the value so far at each reporting date.
    SoFar(F),
    /// Separate functions give the value of a whole run and the value at a reporting date.
    Apart {
        /// Computes the value of a whole run.
        run: F,
        /// Computes the value at a reporting date.
        at_date: F,
    },
}

impl<F: Copy> Value<F> {
    /// Returns the function that computes the value of a whole run.
    pub fn of_run(&self) -> F {
        **self
    }

    /// Returns the function that computes the value at a reporting date, if the metric has one.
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

/// Returns the display name of the metric with this id, which may belong to a group, a kind of
/// decision or a change. An unknown id is returned with spaces for its underscores.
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
        .chain(staged_metrics())
        .find(|metric| metric.id == id)
        .map(|metric| metric.name.to_owned());
    let of_side = || Some(SideMetric::parse(id)?.name());
    plain.or_else(of_side).or_else(of_family).unwrap_or_else(|| id.replace('_', " "))
}

/// Returns the metrics of a whole organisation that every scenario has, in the order of the
/// columns. [`Columns`] lists all metrics of one scenario.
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
        throughput::RETURNS,
        counted_requests::LOCKED_OUT,
        counted_requests::PUT_OFF,
    ]
    .into_iter()
    .flatten()
}

/// Returns the families of metrics that every scenario has, in the order of their columns.
pub fn families() -> impl Iterator<Item = &'static Family> {
    [by_group::FAMILIES, by_kind::FAMILIES, power_measures::FAMILIES, payoffs::FAMILIES]
        .into_iter()
        .flatten()
}

/// Returns the metrics of a whole organisation that exist only in scenarios with changing rules or
/// members, or with fixed costs.
pub fn optional() -> impl Iterator<Item = &'static Metric> {
    evolution::METRICS.iter().map(|(metric, _)| metric).chain(treasury::OF_COSTS)
}

/// Says where a metric that only some studies have is measured; `None` for any other id.
pub fn missing_metric_hint(id: &str) -> Option<&'static str> {
    if id == OTHER_AIMS_METRIC.id {
        return Some("only a sweep measures it, if `metrics` in the experiment names it");
    }
    if is_staged_metric(id) {
        return Some(
            "only a sweep measures it, if `metrics` in the experiment names it; `run` and `compare` show it under \"Power balance\"",
        );
    }
    if habits::FAMILIES.iter().any(|family| id.starts_with(&family.column_id(""))) {
        return Some(
            "a scenario has it for each of its kinds of decision if it has a table of requests or `[facts]`; `authority.csv` of `run` has the shares that are rejected and that lapse",
        );
    }
    None
}

/// Returns the families that exist only in scenarios with changing rules or members, or with facts.
pub fn optional_families() -> impl Iterator<Item = &'static Family> {
    evolution::FAMILIES.iter().map(|(family, _)| family).chain(habits::FAMILIES)
}
