//! A metric's trend along one axis of a sampled design, pooling nearby points regardless of the
//! other axes.

use super::{Axis, Levels, Tables};
use crate::folder::LEVEL;
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::{Kind, Summary, mean};

/// Up to this many distinct values of an axis, each value is a bin of its own.
const MAX_DISTINCT: usize = 20;
/// The most bins into which the values of an axis are pooled.
const MAX_BINS: usize = 16;
const MIN_POINTS_PER_BIN: usize = 8;

/// The bins along an axis, in ascending order: each bin's position, or the index of its class, and
/// the summary of its points.
pub type Trend = Vec<(f64, Summary)>;

/// Returns the trend of a metric along an axis, with equal weight for each point. `values` has one
/// entry per row.
pub fn course(tables: &Tables, axis: &Axis, values: &[Option<f64>], kind: Kind) -> Trend {
    let of_point = |rows: &Vec<(u64, usize)>| {
        mean(&rows.iter().filter_map(|(_, row)| values[*row]).collect::<Vec<f64>>())
    };
    let means: Vec<Option<f64>> = tables.point_rows.iter().map(of_point).collect();

    let place = |point: usize| match &axis.levels {
        Levels::Numbers(_, numbers) => numbers[point],
        Levels::Words(_, of) => of[point] as f64,
    };
    let mut dots: Vec<(f64, f64)> = means
        .iter()
        .enumerate()
        .filter_map(|(point, mean)| Some((place(point), (*mean)?)))
        .collect();
    dots.stable_sort_by(|a, b| a.0.total_cmp(&b.0));

    let groups = if axis.cells.len() <= MAX_DISTINCT || !axis.is_numeric() {
        by_x(&dots)
    } else {
        quantile_bins(&dots)
    };

    let factor = scale(axis).0;
    let together = |group: &[(f64, f64)]| {
        let at = mean(&group.iter().map(|(place, _)| *place).collect::<Vec<f64>>())?;
        let summary =
            Summary::of(&group.iter().map(|(_, value)| *value).collect::<Vec<f64>>(), kind, LEVEL)?;
        Some((factor * at, summary))
    };
    groups.into_iter().filter_map(together).collect()
}

/// Returns the factor and the unit suffix with which the numbers of an axis are displayed.
pub fn scale(axis: &Axis) -> (f64, &'static str) {
    match &axis.levels {
        Levels::Numbers(scale, _) => scale.shown(axis.cells.iter().map(String::as_str)),
        Levels::Words(..) => (1.0, ""),
    }
}

fn by_x(dots: &[(f64, f64)]) -> Vec<&[(f64, f64)]> {
    dots.chunk_by(|a, b| (a.0 - b.0).abs() < 1e-12).collect()
}

/// Divides sorted points into bins whose sizes differ by at most one.
fn quantile_bins(dots: &[(f64, f64)]) -> Vec<&[(f64, f64)]> {
    let places = (dots.len() / MIN_POINTS_PER_BIN).clamp(1, MAX_BINS);
    let end = |n: usize| n * dots.len() / places;
    (0..places).map(|n| &dots[end(n)..end(n + 1)]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbours_are_put_together_in_equal_parts_and_values_by_value() {
        let dots: Vec<(f64, f64)> = (0..100).map(|n| (f64::from(n) / 100.0, 0.0)).collect();
        let sizes = |groups: Vec<&[(f64, f64)]>| {
            groups.iter().map(|group| group.len()).collect::<Vec<usize>>()
        };
        assert_eq!(
            sizes(quantile_bins(&dots)),
            [8, 8, 9, 8, 8, 9, 8, 8, 9, 8, 8, 9].map(|n: usize| n).to_vec()
        );
        assert_eq!(sizes(quantile_bins(&dots[..5])), [5]);
        assert_eq!(sizes(by_x(&[(1.0, 0.0), (1.0, 3.0), (2.0, 0.0)])), [2, 1]);
        assert_eq!(sizes(quantile_bins(&[])), [0]);
    }
}
