//! An axis as read from the tables: its path, its role, and its values, parsed as numbers where
//! possible.

use crate::plan::Role;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::scenario::{Scale, quantity};
use std::collections::BTreeSet;

/// The values of an axis, point by point.
#[derive(Clone, Debug, PartialEq)]
pub enum Levels {
    /// Numbers of one scale.
    Numbers(Scale, Vec<f64>),
    /// Categories, such as words or rules: the distinct values, and each point's index among them.
    Words(Vec<String>, Vec<usize>),
}

/// An input that varies between the design points of a result folder.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// The dotted path of the scenario key that the axis sets.
    pub path: String,
    /// The shortest end of the path that no other axis has.
    pub short: String,
    /// The axis's display name.
    pub name: String,
    /// Whether the axis is a lever or describes the world.
    pub role: Role,
    /// The value at each design point.
    pub levels: Levels,
    /// The distinct values: numbers in ascending order, and words in order of appearance.
    pub cells: Vec<String>,
}

impl Axis {
    /// Reads the cells of an axis, one per point.
    pub fn of(path: &str, [short, name]: [String; 2], role: Role, cells: &[&str]) -> Axis {
        let mut seen = BTreeSet::new();
        let mut distinct: Vec<&str> =
            cells.iter().copied().filter(|cell| seen.insert(*cell)).collect();

        let levels = numeric_levels(cells).unwrap_or_else(|| {
            let which = |cell: &&str| distinct.iter().position(|known| known == cell).unwrap_or(0);
            Levels::Words(
                distinct.iter().map(|cell| (*cell).to_owned()).collect(),
                cells.iter().map(which).collect(),
            )
        });

        if let Levels::Numbers(..) = &levels {
            let number = |cell: &&str| quantity(cell).map_or(0.0, |(_, number)| number);
            distinct.stable_sort_by(|a, b| number(a).total_cmp(&number(b)));
        }
        Axis {
            path: path.to_owned(),
            short,
            name,
            role,
            levels,
            cells: distinct.into_iter().map(str::to_owned).collect(),
        }
    }

    /// Returns the axis's value at a point; `None` if the axis is not numeric.
    pub fn number(&self, point: usize) -> Option<f64> {
        match &self.levels {
            Levels::Numbers(_, numbers) => numbers.get(point).copied(),
            Levels::Words(..) => None,
        }
    }

    /// Whether all values are numbers.
    pub fn is_numeric(&self) -> bool {
        matches!(self.levels, Levels::Numbers(..))
    }

    /// Returns whether the axis has more than one distinct value.
    pub fn varies(&self) -> bool {
        self.cells.len() > 1
    }
}

/// Parses all cells as numbers of one scale, if possible. A plain number among shares is a share.
fn numeric_levels(cells: &[&str]) -> Option<Levels> {
    let read: Vec<(Scale, f64)> = cells.iter().map(|cell| quantity(cell)).collect::<Option<_>>()?;
    let scale = if read.iter().any(|(scale, _)| *scale == Scale::Share) {
        Scale::Share
    } else {
        read.first()?.0
    };
    let fits =
        read.iter().all(|(own, _)| *own == scale || (*own, scale) == (Scale::Plain, Scale::Share));
    fits.then(|| Levels::Numbers(scale, read.into_iter().map(|(_, number)| number).collect()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn axis(cells: &[&str]) -> Axis {
        Axis::of("a.b", ["b", "b"].map(str::to_owned), Role::Lever, cells)
    }

    #[test]
    fn cells_are_numbers_only_if_all_of_them_are_of_one_scale() {
        assert_eq!(
            axis(&["7 days", "24 hours"]).levels,
            Levels::Numbers(Scale::Days, vec![7.0, 1.0])
        );
        assert_eq!(axis(&["0.5", "25%"]).levels, Levels::Numbers(Scale::Share, vec![0.5, 0.25]));
        for cells in [["none", "2%"], ["3", "2 days"], ["true", "false"]] {
            assert!(!axis(&cells).is_numeric(), "{cells:?}");
        }
        let words = axis(&["none", "2%", "none"]);
        assert_eq!(
            words.levels,
            Levels::Words(vec!["none".to_owned(), "2%".to_owned()], vec![0, 1, 0])
        );
    }

    #[test]
    fn distinct_numbers_go_by_size_and_words_as_they_come() {
        assert_eq!(axis(&["7 days", "24 hours", "7 days"]).cells, ["24 hours", "7 days"]);
        assert_eq!(axis(&["none", "2%", "1%"]).cells, ["none", "2%", "1%"]);
        assert!(!axis(&["3", "3"]).varies());
    }
}
