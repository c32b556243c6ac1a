//! A metric as read from the tables: its id, and its description in the data dictionary or the
//! registry.

use folkmoot_base::stats::Kind;
use folkmoot_engine::metrics::{self, Better, Column, Unit, families};

/// The description of a metric in a result folder.
#[derive(Clone, Debug, PartialEq)]
pub struct Measure {
    /// The metric's id, which is the name of its column.
    pub id: String,
    /// The metric's unit; `None` if it is unknown.
    pub unit: Option<Unit>,
    /// Which way is better.
    pub better: Better,
    /// The metric's definition; empty if it is unknown.
    pub definition: String,
}

impl From<&Column> for Measure {
    fn from(column: &Column) -> Measure {
        let id = column.id.clone();
        let definition = column.definition.clone();
        Measure { id, unit: Some(column.unit), better: column.better, definition }
    }
}

impl Measure {
    /// Looks up a metric in the registry. A metric of one group or kind is found by the prefix of
    /// its id, and an unknown id gets no unit or definition.
    pub fn of(id: &str) -> Measure {
        if let Some(column) = Column::for_dispute(id) {
            return Measure::from(&column);
        }

        let metric = metrics::all().chain(metrics::optional()).find(|metric| metric.id == id);
        let begins = |family: &&metrics::Family| {
            family.id.split_once('<').is_some_and(|(start, _)| {
                id.strip_prefix(start).is_some_and(|rest| !rest.is_empty())
            })
        };
        // The longer of two matching prefixes is the more specific.
        let family = families()
            .chain(metrics::optional_families())
            .filter(begins)
            .max_by_key(|family| family.id.len());
        let (unit, better, definition) = match (metric, family) {
            (Some(metric), _) => (Some(metric.unit), metric.better, metric.definition),
            (None, Some(family)) => (Some(family.unit), family.better, family.definition),
            (None, None) => (None, Better::Neither, ""),
        };
        Measure { id: id.to_owned(), unit, better, definition: definition.to_owned() }
    }

    /// Returns the statistical kind of the metric, from its unit. Without a unit, it is yes-or-no
    /// if all values are 0 or 1.
    pub fn kind(&self, values: impl Iterator<Item = f64>) -> Kind {
        if let Some(unit) = self.unit {
            return unit.kind();
        }
        let mut values = values.peekable();
        let yes_no = values.peek().is_some()
            && values.all(|value| value.abs() < 1e-12 || (value - 1.0).abs() < 1e-12);
        if yes_no { Kind::YesNo } else { Kind::Mean }
    }

    /// Returns the metric's display name.
    pub fn shown(&self) -> String {
        folkmoot_engine::metrics::name(&self.id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_registry_knows_metrics_and_members_of_families() {
        let harm = Measure::of("harm_passed_share");
        assert_eq!((harm.unit, harm.better), (Some(Unit::Share), Better::Down));
        assert_eq!(Measure::of("decisive_share_core").unit, Some(Unit::Share));
        let foreign = Measure::of("profit");
        assert_eq!((foreign.unit, foreign.better), (None, Better::Neither));
    }

    #[test]
    fn without_a_unit_values_tell_yes_from_numbers() {
        let foreign = Measure::of("profit");
        assert_eq!(foreign.kind([0.0, 1.0, 1.0].into_iter()), Kind::YesNo);
        assert_eq!(foreign.kind([0.0, 2.0].into_iter()), Kind::Mean);
        assert_eq!(foreign.kind([].into_iter()), Kind::Mean);
    }
}
