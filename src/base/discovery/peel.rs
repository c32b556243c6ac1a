//! One PRIM step: every way to peel a slice off a box or paste one back.

use super::bounds::{Bounds, Limit};
use super::cases::{CaseCount, Cases, InputValues};
use super::sorted_inputs::{SortedInputs, TiedGroup, cut_above, cut_below};

/// A box that one step of peeling or pasting could lead to.
pub(crate) struct Candidate {
    /// The limits of the box.
    pub bounds: Bounds,
    /// Runs inside, and how many of them are cases.
    pub tally: CaseCount,
}

/// The data and settings that a step of peeling or pasting reads.
pub(crate) struct PeelContext<'c> {
    /// The points.
    pub cases: &'c Cases,
    /// The points in ascending order of each numeric input.
    pub order: &'c SortedInputs,
    /// Which points are searched.
    pub open: &'c [bool],
    /// The share of runs that one step takes off or puts back.
    pub share: f64,
}

impl PeelContext<'_> {
    /// Returns every box that results from peeling a slice off one end of one input, or from
    /// dropping one class.
    pub(crate) fn peels(&self, bounds: &Bounds, inside: &[bool]) -> Vec<Candidate> {
        let mut all = Vec::new();
        for (at, input) in self.cases.inputs.iter().enumerate() {
            match &input.values {
                InputValues::Numbers(_) => {
                    let groups = self.order.groups(self.cases, at, |point| inside[point]);
                    let (low, high) = bounds.0[at].endpoints();
                    if let Some(cut) = cut_above(&groups, self.share) {
                        let tally = total_count(groups.iter().filter(|group| group.value <= cut));
                        all.push(Candidate {
                            bounds: bounds.with(at, Limit::between(low, Some(cut))),
                            tally,
                        });
                    }

                    if let Some(cut) = cut_below(&groups, self.share) {
                        let tally = total_count(groups.iter().filter(|group| group.value >= cut));
                        all.push(Candidate {
                            bounds: bounds.with(at, Limit::between(Some(cut), high)),
                            tally,
                        });
                    }
                }
                InputValues::Classes { n, of } => {
                    let wanted = included_classes(&bounds.0[at], *n);
                    if wanted.iter().filter(|wanted| **wanted).count() < 2 {
                        continue;
                    }

                    for class in (0..*n).filter(|&class| wanted[class]) {
                        let tally = self.cases.tally(|point| inside[point] && of[point] != class);
                        let mut fewer = wanted.clone();
                        fewer[class] = false;
                        all.push(Candidate { bounds: bounds.with(at, Limit::Among(fewer)), tally });
                    }
                }
            }
        }

        all
    }

    /// Returns every box that results from pasting a slice onto one end of a limited input, or from
    /// adding one class.
    pub(crate) fn pastes(&self, bounds: &Bounds) -> Vec<Candidate> {
        let mut all = Vec::new();
        for at in bounds.restricted() {
            let near: Vec<bool> = (0..self.cases.len())
                .map(|point| self.open[point] && bounds.hold_but(self.cases, point, at))
                .collect();
            let limits = match &self.cases.inputs[at].values {
                InputValues::Numbers(_) => self.widened_limits(&bounds.0[at], at, &near),
                InputValues::Classes { n, .. } => {
                    limits_with_one_more_class(&included_classes(&bounds.0[at], *n))
                }
            };
            for limit in limits {
                let bounds = bounds.with(at, limit);
                let tally = self.cases.tally(|point| near[point] && bounds.hold(self.cases, point));
                all.push(Candidate { bounds, tally });
            }
        }
        all
    }

    /// Returns one wider limit for each end of a numeric limit, with that end moved outwards by a
    /// step.
    fn widened_limits(&self, limit: &Limit, at: usize, near: &[bool]) -> Vec<Limit> {
        let groups = self.order.groups(self.cases, at, |point| near[point]);
        let (low, high) = limit.endpoints();
        let mut limits = Vec::new();
        if let Some(low) = low {
            let beyond: Vec<TiedGroup> =
                groups.iter().copied().filter(|group| group.value <= low).collect();
            let moved = cut_above(&beyond, self.share)
                .filter(|cut| beyond.first().is_some_and(|least| *cut > least.value));
            limits.push(Limit::between(moved, high));
        }
        if let Some(high) = high {
            let beyond: Vec<TiedGroup> =
                groups.iter().copied().filter(|group| group.value >= high).collect();
            let moved = cut_below(&beyond, self.share)
                .filter(|cut| beyond.last().is_some_and(|most| *cut < most.value));
            limits.push(Limit::between(low, moved));
        }
        limits
    }
}

fn total_count<'g>(groups: impl Iterator<Item = &'g TiedGroup>) -> CaseCount {
    groups.fold(CaseCount::default(), |sum, group| sum + group.tally)
}

fn included_classes(limit: &Limit, n: usize) -> Vec<bool> {
    match limit {
        Limit::Among(wanted) => wanted.clone(),
        Limit::Free | Limit::Between { .. } => vec![true; n],
    }
}

fn limits_with_one_more_class(wanted: &[bool]) -> Vec<Limit> {
    let with = |class: usize| {
        let mut more = wanted.to_vec();
        more[class] = true;
        if more.iter().all(|wanted| *wanted) { Limit::Free } else { Limit::Among(more) }
    };
    (0..wanted.len()).filter(|&class| !wanted[class]).map(with).collect()
}
