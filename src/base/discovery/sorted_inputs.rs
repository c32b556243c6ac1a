//! Sorted values of an input, weighted by runs: gives quantiles over runs without listing each run.

use super::cases::{CaseCount, Cases, InputValues};

/// For each numeric input, the points in ascending order of its value; empty for an input of
/// classes.
pub(crate) struct SortedInputs(Vec<Vec<usize>>);

impl SortedInputs {
    /// Sorts the points of each input once.
    pub(crate) fn new(cases: &Cases) -> SortedInputs {
        let sorted = |values: &InputValues| match values {
            InputValues::Numbers(numbers) => super::cases::argsort(numbers),
            InputValues::Classes { .. } => Vec::new(),
        };
        SortedInputs(cases.inputs.iter().map(|input| sorted(&input.values)).collect())
    }

    /// Returns the distinct values of an input at the `wanted` points, in ascending order, each
    /// with its runs and cases.
    pub(crate) fn groups(
        &self,
        cases: &Cases,
        input: usize,
        wanted: impl Fn(usize) -> bool,
    ) -> Vec<TiedGroup> {
        let InputValues::Numbers(numbers) = &cases.inputs[input].values else { return Vec::new() };
        let mut groups: Vec<TiedGroup> = Vec::new();
        for &point in self.0[input].iter().filter(|&&point| wanted(point)) {
            let value = numbers[point];
            let tally = cases.count(point);
            match groups.last_mut() {
                Some(last) if last.value >= value => last.tally = last.tally + tally,
                _ => groups.push(TiedGroup { value, tally }),
            }
        }
        groups
    }
}

/// The points at which an input has the same value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct TiedGroup {
    /// The input's value at these points.
    pub value: f64,
    /// The runs and cases at these points.
    pub tally: CaseCount,
}

/// Returns the value that cuts off a share of the runs at the lower end; `None` without groups.
///
/// The cut lies half way between two neighbouring values, and never divides ties. If all values are
/// equal, it is that value.
///
/// # Source
/// `get_quantile` of EMA Workbench and of sdtoolkit, on runs written out one by one.
pub(crate) fn cut_below(groups: &[TiedGroup], share: f64) -> Option<f64> {
    let place = (total_runs(groups)? - 1) as f64 * share;
    let low = group_at_rank(groups, place.floor() as u64);
    let high = group_at_rank(groups, place.ceil() as u64);
    let high = if low == high { (high + 1).min(groups.len() - 1) } else { high };
    Some((groups[low].value + groups[high].value) / 2.0)
}

/// Returns the value that cuts off a share of the runs at the upper end, as `cut_below` does at the
/// lower.
pub(crate) fn cut_above(groups: &[TiedGroup], share: f64) -> Option<f64> {
    let place = (total_runs(groups)? - 1) as f64 * (1.0 - share);
    let low = group_at_rank(groups, place.floor() as u64);
    let high = group_at_rank(groups, place.ceil() as u64);
    let low = if low == high { low.saturating_sub(1) } else { low };
    Some((groups[low].value + groups[high].value) / 2.0)
}

fn total_runs(groups: &[TiedGroup]) -> Option<u64> {
    Some(groups.iter().map(|group| group.tally.runs).sum()).filter(|runs| *runs > 0)
}

/// Returns the index of the group that holds the run of rank `place`, from 0.
fn group_at_rank(groups: &[TiedGroup], place: u64) -> usize {
    let mut before = 0;
    let holds = |group: &TiedGroup| {
        before += group.tally.runs;
        place < before
    };
    groups.iter().position(holds).unwrap_or(groups.len() - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn groups(values: &[(f64, u64)]) -> Vec<TiedGroup> {
        values
            .iter()
            .map(|&(value, runs)| TiedGroup {
                value,
                tally: CaseCount { runs, ..CaseCount::default() },
            })
            .collect()
    }

    #[test]
    fn a_cut_lies_between_neighbours_and_never_within_equal_numbers() {
        // EMA Workbench 2.5.3, get_quantile of [0, 1, ..., 9] at 0.05 and 0.95, and of
        // [1, 1, 1, 2, 5] at 0.1 and 0.9.
        let ten: Vec<(f64, u64)> = (0..10).map(|n| (f64::from(n), 1)).collect();
        let close = |found: Option<f64>, expected: f64| {
            assert!(found.is_some_and(|found| (found - expected).abs() < 1e-12))
        };
        close(cut_below(&groups(&ten), 0.05), 0.5);
        close(cut_above(&groups(&ten), 0.05), 8.5);
        let ties = groups(&[(1.0, 3), (2.0, 1), (5.0, 1)]);
        close(cut_below(&ties, 0.1), 1.5);
        close(cut_above(&ties, 0.1), 3.5);
        let same = groups(&[(4.0, 9)]);
        close(cut_below(&same, 0.1), 4.0);
        close(cut_above(&same, 0.1), 4.0);
        assert_eq!(cut_below(&[], 0.1), None);
    }
}
