//! An axis as read from the tables: its path, its role, and its values, parsed as numbers where
//! possible.

use crate::plan::Role;
use folkmoot_base::sort::StableSort;
use folkmoot_model::scenario::{Scale, quantity};
use std::collections::BTreeSet;

/// The values of an axis, point by point.
#[derive(Clone, Debug, PartialEq)]
pub enum Levels {
    /// Numbers of one scale.
    Numbers(Scale, Vec<f64>),
    /// Words, or rules: which of the distinct cells it is.
    Words(Vec<String>, Vec<usize>),
}

/// An axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// Dotted path.
    pub path: String,
    /// The shortest end of the path that no other axis has.
    pub short: String,
    /// What people call it.
    pub name: String,
    /// What it is.
    pub role: Role,
    /// Its values.
    pub levels: Levels,
    /// Its distinct cells, numbers by size, words in the order of their first appearance.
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

    /// The number at a point, if the axis has numbers.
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

    /// Whether it has more than one value.
    pub fn varies(&self) -> bool {
        self.cells.len() > 1
    }
}

/// All cells as numbers of one scale. A plain number beside shares is a share.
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
