//! A metric as readers know it: its label, unit and denominator, and its levels in words.

pub mod catalogue;
pub mod criterion;
mod criterion_labels;
pub mod failures;
mod threshold;
mod time_to_decide;
mod words;

pub use threshold::Threshold;
pub use time_to_decide::TimeToDecide;
pub use words::rounded_money;

pub use words::rounded;
pub use words::{attack_clause, attack_notice, duration_words, quoted, score_in_words};

use catalogue::{CATALOGUE, Entry, NUMBER_OF, SHARE_OF, THE};
use folkmoot_base::text::snake_case;
use folkmoot_engine::control::flows::asks_for_money;
use folkmoot_engine::metrics::report_scope::ScopeMetric;
use folkmoot_engine::metrics::{
    self, Columns, NET_LOSS, REQUEST_WAIT, Unit, WAIT_OF_KIND, id, waits_by_kind,
};
use folkmoot_engine::scenario::{Pays, Scenario, Source};
use folkmoot_explain::words::decisions;

/// The id of the complement of `survived`.
pub const STANDSTILL: &str = "standstill_share";
/// The id of the hours of governance for each decision.
pub const HOURS: &str = id::GOVERNANCE_HOURS_PER_DECISION;
const VOTING_POWER_OF: &str = "formal_power_";

/// The question that a quantity answers, in the order of a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Theme {
    /// Who holds power?
    Power,
    /// How fast are requests decided?
    Speed,
    /// How much work gets done?
    Delivery,
    /// How much harm gets through?
    Safety,
}

/// Where a quantity may appear.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// The quantity may appear in the report's answer.
    Headline,
    /// The quantity may appear in the table below the answer, where it explains a headline.
    Detail,
    /// The quantity appears only on request.
    Other,
}

/// How the values of a quantity are formatted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scale {
    /// A percentage.
    Share,
    /// A time in this unit, such as `day`.
    Time(&'static str),
    /// A sum in this currency.
    Money(String),
    /// Useful work, whose own unit no reader knows.
    Index,
    /// A plain number.
    Number,
    /// A share of requests, as a count of 100.
    OfHundred,
}

/// A metric with what reports need to present it: label, scale, better side, theme and role.
#[derive(Clone, Debug)]
pub struct Quantity {
    /// The id of the metric.
    pub id: String,
    /// The metric's name in a table: `useful work`.
    pub label: String,
    /// What the metric is a share or a mean of; may be empty.
    pub note: &'static str,
    /// How the values are formatted.
    pub scale: Scale,
    /// Whether a higher value is better; `None` if neither side is better.
    pub is_more_better: Option<bool>,
    /// The question that the quantity answers.
    pub theme: Theme,
    /// The part that the quantity plays in a report.
    pub role: Role,
    /// For the voting power of a group, the display name of that group.
    pub group: Option<String>,
    /// What goes before the label in a sentence.
    pub article: &'static str,
    /// The unit of the metric's values.
    pub unit: Unit,
    /// The factor by which the size of a difference is weighted to tell how much is at stake;
    /// usually 1.
    pub weight: f64,
}

/// The weight of a kind of decision that moves no money, beside kinds that do.
const WEIGHT_WITHOUT_MONEY: f64 = 0.5;

/// Returns the denominator of a metric; empty if it needs none.
pub fn note_of(id: &str) -> &'static str {
    Entry::of(id).note
}

/// Returns the ids of the metrics that a first screen can show for all of these scenarios.
pub fn headline_metrics(scenarios: &[&Scenario]) -> Vec<String> {
    let shown = CATALOGUE.iter().filter(|entry| entry.is_shown);
    let plain = shown.map(|entry| if entry.id == STANDSTILL { id::SURVIVED } else { entry.id });
    let is_shared = |name: &&String| {
        scenarios.iter().all(|it| it.groups.iter().any(|group| group.name == **name))
    };
    let groups = scenarios[0].groups.iter().map(|group| &group.name).filter(is_shared);
    let says = groups.map(|name| format!("{VOTING_POWER_OF}{}", snake_case(name)));
    let waits = waits_by_kind(scenarios).into_iter().map(|(_, id)| id);
    plain.map(str::to_owned).chain(says).chain(waits).collect()
}

/// Returns the ids of the findings on the scope; none unless all of these scenarios have one.
pub fn scope_metrics(scenarios: &[&Scenario]) -> Vec<String> {
    if scenarios.iter().any(|scenario| scenario.scope.is_none()) {
        return Vec::new();
    }
    ScopeMetric::FINDINGS.map(ScopeMetric::id).to_vec()
}

/// Returns the id of the metric of theft: net of recovery if any of these scenarios recovers money.
pub fn loss_metric(scenarios: &[&Scenario]) -> &'static str {
    let mut sanctions = scenarios.iter().filter_map(|it| it.organisation.sanctions.as_ref());
    if sanctions.any(|it| it.recover.is_some()) { NET_LOSS } else { id::DRAINED_SHARE }
}

fn streams_of(scenario: &Scenario, kind: usize) -> impl Iterator<Item = &Source> {
    scenario.sources.iter().filter(move |it| it.kind.idx() == kind && it.per_day > 0.0)
}

/// Returns whether honest members ask for money under a kind of decision; `None` if they bring no
/// proposals of that kind.
pub fn moves_money(scenario: &Scenario, kind: usize) -> Option<bool> {
    let pays = |it: &Source| it.pays != Pays::Nothing && it.cost.moments().0 > 0.0;
    streams_of(scenario, kind).map(pays).reduce(|one, other| one || other)
}

impl Quantity {
    /// Returns the metric with this id, in the names and the currency of a scenario.
    pub fn of(id: &str, scenario: &Scenario) -> Quantity {
        if let Some(metric) = ScopeMetric::finding(id) {
            return Quantity::of_scope(metric, scenario);
        }

        let plain = metrics::all().find(|metric| metric.id == id).map(|it| (it.unit, it.better));
        let own =
            || Columns::of(scenario).all().find(|it| it.id == id).map(|it| (it.unit, it.better));
        let (unit, better) = plain.or_else(own).unwrap_or((Unit::Share, metrics::Better::Down));
        let &Entry { article, note, theme, role, .. } = Entry::of(id);
        let article = article.unwrap_or(if unit == Unit::Count { NUMBER_OF } else { THE });

        // The metrics that a brief decides by have a better side, even where tables name none.
        let side = (role == Role::Headline || id == id::OPEN_AT_HORIZON_SHARE)
            .then_some(id == id::TEAM_AUTONOMY_SHARE);
        let quantity = Quantity {
            id: id.to_owned(),
            label: match id {
                STANDSTILL => "chance of a standstill".to_owned(),
                id::REQUEST_WAIT_DAYS => TimeToDecide::of(scenario).name().to_owned(),
                _ => metrics::name(id),
            },
            note,
            // The label of the hours names their unit.
            scale: match id {
                HOURS => Scale::Number,
                id::VALUE_FOR_MONEY => Scale::Index,
                _ => Scale::of(unit, &scenario.currency),
            },
            is_more_better: better.more().or(side),
            theme,
            role,
            group: None,
            article,
            unit,
            weight: 1.0,
        };
        quantity.of_group(scenario).of_kind(scenario)
    }

    fn of_scope(metric: ScopeMetric, scenario: &Scenario) -> Quantity {
        let is_whole = scenario.scope.as_ref().is_none_or(|scope| scope.is_whole());
        let is_by_money = scenario.scope.as_ref().is_some_and(|scope| scope.pays());
        let time = TimeToDecide::of_scope(scenario);
        let wait = &match (is_by_money, is_whole) {
            (true, _) => format!("{} (weighted by amount)", time.noun()),
            (false, true) => time.name().to_owned(),
            (false, false) => format!("{} for these requests", time.noun()),
        }[..];

        let (article, label, scale, theme) = match metric {
            ScopeMetric::TopSay => {
                (THE, "largest share of voting power", Scale::Share, Theme::Power)
            }
            ScopeMetric::Wait => (THE, wait, Scale::Time("day"), Theme::Speed),
            ScopeMetric::WeakPassed => {
                (NUMBER_OF, "requests that are harmful but pass", Scale::OfHundred, Theme::Delivery)
            }
            ScopeMetric::GoodRefused => (
                NUMBER_OF,
                "requests that are good but not approved",
                Scale::OfHundred,
                Theme::Delivery,
            ),
            ScopeMetric::Refused
            | ScopeMetric::RowWait(_)
            | ScopeMetric::RowPutOff(_)
            | ScopeMetric::Row(..)
            | ScopeMetric::Part(..) => {
                (SHARE_OF, "requests not approved", Scale::Share, Theme::Delivery)
            }
        };

        Quantity {
            id: metric.id(),
            label: label.to_owned(),
            note: if is_whole {
                "of all requests"
            } else {
                "of the requests that the change concerns"
            },
            scale,
            is_more_better: metric.better().more(),
            theme,
            role: if metric == ScopeMetric::Refused { Role::Detail } else { Role::Headline },
            group: None,
            article,
            unit: metric.unit(),
            weight: 1.0,
        }
    }

    /// Returns whether a report with a scope replaces this quantity by a finding on the scope, a
    /// row's figure or the voting power by seat.
    pub fn is_replaced_by_scope(&self) -> bool {
        const OF_ALL_REQUESTS: [&str; 4] = [
            id::FORMAL_POWER_TOP,
            REQUEST_WAIT,
            id::GOOD_BLOCKED_BY_MONEY_SHARE,
            id::HARM_PASSED_SHARE_HONEST,
        ];
        OF_ALL_REQUESTS.contains(&self.id.as_str())
            || self.group.is_some()
            || self.id.starts_with(id::DELAY_MEDIAN_DAYS)
    }

    /// Returns the id of the metric from which this quantity is computed.
    pub fn metric_id(&self) -> &str {
        if self.id == STANDSTILL { id::SURVIVED } else { &self.id }
    }

    /// Returns whether this quantity is a share of the money that is stolen.
    pub fn is_theft(&self) -> bool {
        [id::DRAINED_SHARE, NET_LOSS].contains(&self.id.as_str())
    }

    fn of_group(self, scenario: &Scenario) -> Quantity {
        let name = self.id.strip_prefix(VOTING_POWER_OF);
        let mut groups = scenario.groups.iter();
        let Some(at) = groups.position(|it| name == Some(&snake_case(&it.name))) else {
            return self;
        };
        let group = scenario.people(at);
        let theme = Theme::Power;
        let role = Role::Headline;
        Quantity {
            label: format!("voting power of the {group}"),
            group: Some(group),
            theme,
            role,
            ..self
        }
    }

    /// Adapts the label, role and weight of a wait to the scenario's kinds of decision. The overall
    /// wait weights kinds by the money that they move, so a kind that moves none is reported by
    /// itself.
    fn of_kind(self, scenario: &Scenario) -> Quantity {
        let uses = || (0..scenario.kinds.len()).filter_map(|kind| moves_money(scenario, kind));
        if self.id == REQUEST_WAIT && !asks_for_money(scenario) {
            let role = if uses().count() > 1 { Role::Other } else { Role::Headline };
            return Quantity { note: "on average", role, ..self };
        }

        let name = self.id.strip_prefix(WAIT_OF_KIND);
        let mut kinds = scenario.kinds.iter();
        let Some(at) = kinds.position(|it| name == Some(&snake_case(&it.name))) else {
            return self;
        };

        let role = match moves_money(scenario, at) {
            Some(false) if uses().count() > 1 => Role::Headline,
            Some(true) if uses().filter(|pays| *pays).count() > 1 => Role::Detail,
            _ => Role::Other,
        };
        let kind = scenario.kinds[at].name.as_str();
        let time = TimeToDecide::of_kinds(&[scenario], [kind]);
        Quantity {
            label: format!("{} for {}", time.noun(), decisions(&scenario.called(kind))),
            note: "half of them take longer",
            theme: Theme::Speed,
            role,
            weight: if asks_for_money(scenario) { WEIGHT_WITHOUT_MONEY } else { 1.0 },
            ..self
        }
    }
}

impl Scale {
    /// Returns the scale on which values of a unit are written.
    pub fn of(unit: Unit, currency: &str) -> Scale {
        match unit {
            Unit::Share | Unit::YesNo => Scale::Share,
            Unit::Days => Scale::Time("day"),
            Unit::Hours => Scale::Time("hour"),
            Unit::Money => Scale::Money(currency.to_owned()),
            Unit::MeritPerMonth => Scale::Index,
            Unit::PerMonth | Unit::Count | Unit::Score | Unit::Distance => Scale::Number,
        }
    }
}
