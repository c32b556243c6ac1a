//! Metrics with one column per group, kind of decision or change, and the columns of one scenario.
//!
//! The columns come in this order: the plain metrics, then each family with one column per group or
//! kind, then the metrics of change, of fixed costs and of facts.
//!
//! Which columns there are depends on the scenario's names and keys alone, so that every table of a
//! result folder has the same.

use super::report_scope::ScopeMetric;
use super::{
    Better, Metric, Recorder, SideMetric, Topic, Unit, all, evolution, families, habits,
    staged_metrics, treasury,
};
use crate::scenario::Scenario;
use folkmoot_base::text::snake_case;
use std::sync::Arc;

/// What the columns of a family of metrics range over: groups, kinds of decision or changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FamilyAxis {
    /// Groups, in the order of the scenario; the members of cells come last.
    Group,
    /// Kinds of decision, in the order of the scenario.
    Kind,
    /// Changes, in the order of the scenario, without the adversary's.
    Change,
}

impl FamilyAxis {
    /// Returns the placeholder, such as `<group>`, that stands for a name in ids and definitions.
    pub fn placeholder(self) -> &'static str {
        match self {
            FamilyAxis::Group => "<group>",
            FamilyAxis::Kind => "<kind>",
            FamilyAxis::Change => "<change>",
        }
    }
}

/// A metric with one column for each group, kind of decision or change. Its id ends in a
/// placeholder such as `<group>`, which also occurs in its name and definition.
pub type Family = Metric<fn(&Recorder, usize) -> Option<f64>>;

impl Family {
    /// Returns what the family's columns range over: groups, kinds of decision or changes.
    pub fn over(&self) -> FamilyAxis {
        [FamilyAxis::Group, FamilyAxis::Change]
            .into_iter()
            .find(|over| self.id.ends_with(over.placeholder()))
            .unwrap_or(FamilyAxis::Kind)
    }

    pub(super) fn column_id(&self, name: &str) -> String {
        self.id.replace(self.over().placeholder(), &snake_case(name))
    }

    /// Returns the number and name of each group, kind or change that has a column.
    fn members<'s>(&self, scenario: &'s Scenario) -> Vec<(usize, &'s str)> {
        match self.over() {
            FamilyAxis::Group => {
                scenario.groups.iter().map(|group| group.name.as_str()).enumerate().collect()
            }
            FamilyAxis::Kind => {
                scenario.kinds.iter().map(|kind| kind.name.as_str()).enumerate().collect()
            }
            FamilyAxis::Change => evolution::own_changes(scenario)
                .map(|(at, change)| (at, change.name.as_str()))
                .collect(),
        }
    }
}

/// One column of a scenario's result tables: a metric of the whole organisation, or of one group,
/// kind of decision or change.
#[derive(Clone)]
pub struct Column {
    /// The column's identifier, which is its header in CSV files.
    pub id: String,
    /// The unit of the values.
    pub unit: Unit,
    /// The direction in which the metric improves.
    pub better: Better,
    /// The question that the metric answers.
    pub topic: Topic,
    /// Whether the metric appears in the short summary of a run.
    pub is_headline: bool,
    /// The definition of the metric, in one sentence.
    pub definition: String,
    /// Where the definition comes from.
    pub source: &'static str,
    value_source: ColumnSource,
}

#[derive(Clone, Copy)]
enum ColumnSource {
    Metric(&'static Metric),
    Member(&'static Family, usize),
    Scope(ScopeMetric),
}

impl Column {
    pub(crate) fn for_metric(metric: &'static Metric) -> Column {
        Column::from_parts(
            metric,
            metric.id.to_owned(),
            metric.definition.to_owned(),
            ColumnSource::Metric(metric),
        )
    }

    /// Returns the column of a metric that takes further runs; `None` for any other id.
    pub fn for_dispute(id: &str) -> Option<Column> {
        if let Some(of_side) = SideMetric::parse(id) {
            let model = Column::for_metric(of_side.model());
            return Some(Column { id: id.to_owned(), definition: of_side.definition(), ..model });
        }
        staged_metrics().find(|metric| metric.id == id).map(Column::for_metric)
    }

    fn for_family_member(family: &'static Family, row: usize, name: &str) -> Column {
        let definition =
            family.definition.replace(family.over().placeholder(), &format!("`{name}`"));
        Column::from_parts(
            family,
            family.column_id(name),
            definition,
            ColumnSource::Member(family, row),
        )
    }

    fn for_scope(metric: ScopeMetric) -> Column {
        let topic = match metric {
            ScopeMetric::Wait
            | ScopeMetric::RowWait(_)
            | ScopeMetric::RowPutOff(_)
            | ScopeMetric::Row(..) => Topic::Speed,
            ScopeMetric::TopSay | ScopeMetric::Part(..) => Topic::Power,
            ScopeMetric::Refused | ScopeMetric::WeakPassed | ScopeMetric::GoodRefused => {
                Topic::Errors
            }
        };
        Column {
            id: metric.id(),
            unit: metric.unit(),
            better: metric.better(),
            topic,
            is_headline: false,
            definition: "Measured on the requests that the rule sets treat differently.".to_owned(),
            source: "the table of who decides what",
            value_source: ColumnSource::Scope(metric),
        }
    }

    fn from_parts<F>(
        metric: &Metric<F>,
        id: String,
        definition: String,
        value_source: ColumnSource,
    ) -> Column {
        let Metric { unit, better, topic, is_headline, source, .. } = *metric;
        Column { id, unit, better, topic, is_headline, definition, source, value_source }
    }

    /// Returns the column's value for a whole run; `None` where it is undefined.
    pub fn value(&self, record: &Recorder) -> Option<f64> {
        match self.value_source {
            ColumnSource::Metric(metric) => metric.value.of_run()(record),
            ColumnSource::Member(family, row) => family.value.of_run()(record, row),
            ColumnSource::Scope(metric) => metric.value(record),
        }
        .map(without_negative_zero)
    }

    /// Returns the column's value at a reporting date; `None` where it is undefined or has no
    /// series.
    pub fn at_date(&self, record: &Recorder) -> Option<f64> {
        match self.value_source {
            ColumnSource::Metric(metric) => metric.value.at_date()?(record),
            ColumnSource::Member(family, row) => family.value.at_date()?(record, row),
            ColumnSource::Scope(_) => None,
        }
        .map(without_negative_zero)
    }

    /// Returns whether the column has a value at reporting dates.
    pub fn has_series(&self) -> bool {
        match self.value_source {
            ColumnSource::Metric(metric) => metric.value.at_date().is_some(),
            ColumnSource::Member(family, _) => family.value.at_date().is_some(),
            ColumnSource::Scope(_) => false,
        }
    }

    /// Returns the id of the column's family; `None` for a metric of the whole organisation or of a
    /// report's scope.
    pub fn family(&self) -> Option<&'static str> {
        match self.value_source {
            ColumnSource::Metric(_) | ColumnSource::Scope(_) => None,
            ColumnSource::Member(family, _) => Some(family.id),
        }
    }

    /// Returns whether the column belongs to no family of metrics by group, kind or change.
    pub fn is_plain(&self) -> bool {
        self.family().is_none()
    }
}

/// Turns -0 into 0. The sum of no numbers is -0, which tables would print.
fn without_negative_zero(value: f64) -> f64 {
    value + 0.0
}

/// The columns of a scenario, in their order. A clone shares them.
#[derive(Clone)]
pub struct Columns(Arc<[Column]>);

impl Columns {
    /// Returns the columns of a scenario: every metric, every family's columns, and then the
    /// optional metrics that the scenario uses.
    pub fn of(scenario: &Scenario) -> Columns {
        let mut columns: Vec<Column> = all().map(Column::for_metric).collect();
        let of_family = |family: &'static Family| {
            family
                .members(scenario)
                .into_iter()
                .map(move |(row, name)| Column::for_family_member(family, row, name))
        };
        columns.extend(families().flat_map(of_family));
        columns.extend(used(evolution::METRICS, scenario).map(Column::for_metric));
        columns.extend(used(evolution::FAMILIES, scenario).flat_map(of_family));
        columns.extend(treasury::of_costs(scenario).map(Column::for_metric));
        columns.extend(habits::families_of(scenario).flat_map(of_family));
        Columns(columns.into())
    }

    /// Appends the metrics of the requests that a report is about, if the scenario has such a
    /// scope. Adds the details by row and seat only if `ids` names the first of them.
    #[must_use]
    pub fn with_scope(self, scenario: &Scenario, ids: &[String]) -> Columns {
        let Some(scope) = &scenario.scope else { return self };

        let mut metrics = ScopeMetric::FINDINGS.to_vec();
        // Most workers are made for the findings alone, and the details are many.
        let details = scope.details();
        if details.first().is_some_and(|first| ids.contains(&first.id())) {
            metrics.extend(details);
        }
        Columns(self.all().cloned().chain(metrics.into_iter().map(Column::for_scope)).collect())
    }

    /// Counts the columns of a scenario that have a time series, without building them.
    pub(crate) fn n_series(scenario: &Scenario) -> usize {
        let families = families()
            .chain(used(evolution::FAMILIES, scenario))
            .filter(|family| family.value.at_date().is_some());
        let plain = all()
            .chain(used(evolution::METRICS, scenario))
            .chain(treasury::of_costs(scenario))
            .filter(|metric| metric.value.at_date().is_some());
        plain.count() + families.map(|family| family.members(scenario).len()).sum::<usize>()
    }

    /// Returns all columns, in order.
    pub fn all(&self) -> impl ExactSizeIterator<Item = &Column> + Clone {
        self.0.iter()
    }

    /// Returns the column at an index.
    ///
    /// # Panics
    /// If the index is out of range.
    pub fn at(&self, number: usize) -> &Column {
        &self.0[number]
    }

    /// Returns the columns that have a time series.
    pub fn series(&self) -> impl Iterator<Item = &Column> + Clone {
        self.0.iter().filter(|column| column.has_series())
    }
}

/// Returns the optional metrics or families that a scenario has.
fn used<M>(
    optional: &'static [evolution::Optional<M>],
    scenario: &Scenario,
) -> impl Iterator<Item = &'static M> {
    optional.iter().filter(move |(_, is_used)| is_used(scenario)).map(|(metric, _)| metric)
}

/// Returns the first column id that a new group's or kind's name would share with a metric of the
/// whole organisation, or with one of `names_before`; `None` if there is no clash. Optional metrics
/// and families are not checked.
pub fn clash(over: FamilyAxis, names_before: &[String], name: &str) -> Option<String> {
    let word = snake_case(name);
    let is_taken = names_before.iter().any(|other| snake_case(other) == word);
    let mut ids =
        families().filter(|family| family.over() == over).map(|family| family.column_id(name));
    ids.find(|id| is_taken || all().any(|metric| metric.id == id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_becomes_a_word_of_an_id() {
        for (name, word) in [
            ("core", "core"),
            ("Lead-Funder", "lead_funder"),
            ("a  b!", "a_b"),
            ("7th", "7th"),
            ("??", ""),
        ] {
            assert_eq!(snake_case(name), word);
        }
    }
}
