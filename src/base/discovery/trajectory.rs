//! The PRIM trajectory: peels from all points down to a small box, then pastes some back.

use super::bounds::Bounds;
use super::cases::{CaseCount, Cases};
use super::peel::{Candidate, PeelContext};
use super::sorted_inputs::SortedInputs;

/// How much each step of PRIM peels off, and how small a box may get.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PeelOptions {
    /// The share of runs in the box that one step takes off, or puts back: 0 to 0.5.
    pub alpha: f64,
    /// No box holds a smaller share of all runs: 0 to 1.
    pub least: f64,
}

/// One box of a PRIM trajectory, with its statistics.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The limits of the box.
    pub bounds: Bounds,
    /// The searched points inside the box, with their runs and cases.
    pub tally: CaseCount,
    /// The share of all searched cases that lie inside the box.
    pub coverage: f64,
    /// Share of the runs inside that are cases.
    pub density: f64,
    /// The searched runs inside the box, as a share of all runs.
    pub mass: f64,
}

/// Returns the boxes that PRIM passes through, starting with the box of all `open` points.
pub fn trajectory(cases: &Cases, open: &[bool], patience: PeelOptions) -> Vec<Step> {
    peel_and_paste(cases, &SortedInputs::new(cases), open, patience)
}

/// Returns the PRIM trajectory as `trajectory` does, from inputs that are already sorted.
pub(crate) fn peel_and_paste(
    cases: &Cases,
    order: &SortedInputs,
    open: &[bool],
    patience: PeelOptions,
) -> Vec<Step> {
    let ground = PeelContext { cases, order, open, share: patience.alpha };
    let whole = Totals::new(cases, open);
    let mut inside = open.to_vec();
    let mut steps = vec![whole.step(Bounds::free(cases), cases.tally(|point| open[point]))];

    // Peel until nothing is gained, or the box would be too small.
    loop {
        let here = &steps[steps.len() - 1];
        let gain = |next: &Candidate| {
            (next.tally.density_or_zero() - here.density) / runs_removed(here.tally, next.tally)
        };
        let Some(next) = best_candidate(ground.peels(&here.bounds, &inside), gain) else { break };
        let fits =
            whole.share_of_runs(next.tally) >= patience.least && next.tally.runs < here.tally.runs;
        if !fits || gain(&next) <= 0.0 {
            break;
        }

        inside
            .iter_mut()
            .enumerate()
            .for_each(|(point, inside)| *inside &= next.bounds.hold(cases, point));
        steps.push(whole.step(next.bounds, next.tally));
    }

    // Greed takes off too much of what came early: put back what makes the box denser.
    loop {
        let here = &steps[steps.len() - 1];
        let gain = |next: &Candidate| {
            (next.tally.density_or_zero() - here.density) / runs_removed(next.tally, here.tally)
        };
        let Some(next) = best_candidate(ground.pastes(&here.bounds), gain) else { break };
        if next.tally.runs <= here.tally.runs || next.tally.density_or_zero() <= here.density {
            break;
        }
        steps.push(whole.step(next.bounds, next.tally));
    }

    steps
}

/// Returns how many more runs one box has than another, but at least 1, so that an unchanged box
/// has a gain of 0.
fn runs_removed(more: CaseCount, fewer: CaseCount) -> f64 {
    more.runs.saturating_sub(fewer.runs).max(1) as f64
}

/// Returns the box with the largest gain. A tie goes to the box with the fewest limits, then to the
/// first.
fn best_candidate(
    candidates: Vec<Candidate>,
    gain: impl Fn(&Candidate) -> f64,
) -> Option<Candidate> {
    let limits = |candidate: &Candidate| candidate.bounds.restricted().len();
    candidates.into_iter().reduce(|best, next| {
        let one = gain(&best);
        let other = gain(&next);
        if other > one || (other >= one && limits(&next) < limits(&best)) { next } else { best }
    })
}

/// The denominators of a box's mass and coverage.
pub(crate) struct Totals {
    n_runs: u64,
    n_cases: u64,
}

impl Totals {
    /// Counts all runs, and the cases at the points that are searched.
    pub(crate) fn new(cases: &Cases, open: &[bool]) -> Totals {
        Totals {
            n_runs: cases.tally(|_| true).runs,
            n_cases: cases.tally(|point| open[point]).hits,
        }
    }

    fn share_of_runs(&self, tally: CaseCount) -> f64 {
        tally.runs as f64 / self.n_runs.max(1) as f64
    }

    /// Computes the coverage, density and mass of a box from the counts inside it.
    pub(crate) fn step(&self, bounds: Bounds, tally: CaseCount) -> Step {
        let coverage = tally.hits as f64 / self.n_cases.max(1) as f64;
        Step {
            bounds,
            tally,
            coverage,
            density: tally.density_or_zero(),
            mass: self.share_of_runs(tally),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::cases::tests::planted;
    use super::super::{Input, InputValues, Limit};
    use super::*;
    use crate::stats::Crossing;

    const PATIENCE: PeelOptions = PeelOptions { alpha: 0.05, least: 0.05 };

    /// These points with so many runs each: all of them are cases where the number is low, but for
    /// every fifth point.
    fn rows(points: &[usize], runs: Vec<u64>) -> Cases {
        let number = |point: usize| point * 37 % 60;
        let hits = points
            .iter()
            .zip(&runs)
            .map(|(&point, runs)| if number(point) < 20 && point % 5 > 0 { *runs } else { 0 });
        let values =
            InputValues::Numbers(points.iter().map(|&point| number(point) as f64).collect());
        let input = Input { name: "seats".to_owned(), values, shown: 1.0 };
        Cases { inputs: vec![input], hits: hits.collect(), runs, crossing: Crossing::default() }
    }

    #[test]
    fn runs_of_a_point_count_as_if_each_were_a_row() {
        let points: Vec<usize> = (0..60).collect();
        let each: Vec<usize> =
            points.iter().flat_map(|&point| vec![point; 1 + point % 3]).collect();
        let weighted = rows(&points, points.iter().map(|point| 1 + *point as u64 % 3).collect());
        let boxes = |cases: &Cases| -> Vec<(Bounds, u64, u64)> {
            let steps = trajectory(cases, &vec![true; cases.len()], PATIENCE).into_iter();
            steps.map(|step| (step.bounds, step.tally.runs, step.tally.hits)).collect()
        };
        assert_eq!(boxes(&weighted), boxes(&rows(&each, vec![1; each.len()])));
    }

    #[test]
    fn ties_are_never_cut_apart() {
        let numbers: Vec<f64> = (0..100).map(|point| f64::from(point % 4)).collect();
        let hits = numbers.iter().map(|number| u64::from(*number < 0.5)).collect();
        let input =
            Input { name: "seats".to_owned(), values: InputValues::Numbers(numbers), shown: 0.0 };
        let cases =
            Cases { inputs: vec![input], runs: vec![1; 100], hits, crossing: Crossing::default() };
        let steps = trajectory(&cases, &[true; 100], PATIENCE);
        let runs: Vec<u64> = steps.iter().map(|step| step.tally.runs).collect();
        assert_eq!(runs, [100, 75, 50, 25]);
        assert_eq!(steps[3].bounds.0, [Limit::Between { low: None, high: Some(0.5) }]);
    }

    #[test]
    fn where_all_or_none_are_cases_there_is_nothing_to_peel() {
        for chance in [0.0, 2.0] {
            let cases = planted(50, |_, _| chance);
            assert_eq!(trajectory(&cases, &[true; 50], PATIENCE).len(), 1);
        }
    }
}
