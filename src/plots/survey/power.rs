//! Chooses the measure of power that a sweep shows: what the side that moves most can stop, or else
//! the fewest absentees who can stop a body.

use super::{Response, SAMPLED, Survey};
use folkmoot_analysis::power::absence::absentees_under_quorum;
use folkmoot_base::sort::StableSort;
use folkmoot_engine::metrics::{SideAction, is_dispute_metric};
use folkmoot_runs::plan::{Plan, ends_in};
use std::collections::BTreeMap;

/// The fewest absentees who can stop the body whose quorum a sweep varies.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Absentees {
    /// What people call the body.
    body: String,
    /// The number of absentees for each setting, keyed by the values of all levers.
    counts: BTreeMap<Vec<String>, u32>,
}

impl Absentees {
    /// Counts the absentees at each point of a plan. The result is empty unless the sweep measures
    /// what a side can stop, has one world, and varies only one quorum and how many take part.
    pub(super) fn of(plan: &Plan) -> Absentees {
        let mut absentees = Absentees::default();
        let has_stop_share = plan.ids().any(|id| SideAction::Stop.is_measured_by(id));
        if !has_stop_share || plan.points.len() > SAMPLED || plan.levers().len() < plan.axes.len() {
            return absentees;
        }

        let mut paths: Vec<&str> = plan.axes.iter().map(|axis| axis.path.as_str()).collect();
        paths.retain(|path| !ends_in(path, "attendance") && !ends_in(path, "turnout"));
        let [quorum] = paths[..] else { return absentees };

        for point in plan.points.iter().filter(|point| point.scenario.too_large.is_none()) {
            if let Some((body, n)) = absentees_under_quorum(&point.scenario, quorum) {
                absentees.body = point.scenario.called(&body.name);
                absentees.counts.insert(point.values.clone(), n);
            }
        }
        absentees
    }

    /// Returns the counts at some settings, in the form of a metric; `None` unless they differ.
    pub(super) fn response(&self, settings: &[Vec<String>]) -> Option<Response> {
        let count = |cells| self.counts.get(cells).copied().map(f64::from);
        let label = format!("fewest absentees who can stop the {}", self.body);
        let response =
            Response::of_counts("fewest_absentees", label, settings.iter().map(count).collect());
        response.counts().then_some(response)
    }
}

impl Response {
    pub(super) fn is_stop_share(&self) -> bool {
        SideAction::Stop.is_measured_by(&self.measure.id)
    }

    pub(super) fn is_withdraw_share(&self) -> bool {
        SideAction::Withdraw.is_measured_by(&self.measure.id)
    }
}

impl Survey {
    /// Returns how far the levers move a side's power to stop, in thresholds. If a quorum varies,
    /// only what a stricter quorum adds counts: a share that falls as meetings fail is nobody's
    /// gain.
    pub(super) fn movement(&self, side: &Response) -> f64 {
        let Some(absentees) = &self.absentees else { return side.size() };

        let mut largest_gain = 0.0_f64;
        for (lax, lax_cells) in self.settings.iter().enumerate() {
            for (strict, cells) in self.settings.iter().enumerate() {
                let n_changes =
                    lax_cells.iter().zip(cells).filter(|(one, other)| one != other).count();
                if n_changes == 1
                    && absentees.mean(strict) < absentees.mean(lax)
                    && let Some((before, after)) = side.mean(lax).zip(side.mean(strict))
                {
                    largest_gain = largest_gain.max(after - before);
                }
            }
        }
        largest_gain / side.threshold.max(f64::MIN_POSITIVE)
    }

    /// Returns the place in `metrics` of the side whose power to stop moves most, or of the first
    /// side if none moves enough to count.
    pub(super) fn leading_side(&self) -> Option<usize> {
        let size = |at: &usize| self.movement(&self.metrics[*at]);
        let mut sides: Vec<usize> =
            (0..self.drawn).filter(|at| self.metrics[*at].is_stop_share()).collect();
        sides.stable_sort_by_key(|at| self.is_omitted(&self.metrics[*at]));

        let is_replaced = |at: &usize| self.replacement(&self.metrics[*at]).is_some();
        let moving = sides.iter().copied().rev().filter(|at| size(at) > 1.0 && !is_replaced(at));
        moving.max_by(|one, other| size(one).total_cmp(&size(other))).or(sides.first().copied())
    }

    /// Returns whether what the sides can stop was measured, and the levers move none of it.
    pub fn is_power_fixed(&self) -> bool {
        let Some(side) = self.leading_side().map(|at| &self.metrics[at]) else { return false };
        self.settings.len() > 1 && side.range().is_some() && self.movement(side) <= 1.0
    }

    /// Returns whether the leading side's power is left out at some settings.
    pub fn has_distorted_power(&self) -> bool {
        self.leading_side().is_some_and(|at| !self.metrics[at].omitted.is_empty())
    }

    /// Returns whether no side's power moves, and those whose right varies are no side.
    pub fn lacks_holders(&self) -> bool {
        self.is_power_fixed() && !self.context.unmeasured.is_empty()
    }

    /// Returns whether the rules leave open what any of the measured sides can stop.
    pub fn has_contested_side(&self) -> bool {
        self.leading_side().is_some_and(|at| !self.is_omitted(&self.metrics[at]))
    }

    /// Returns the fewest absentees, where they stand in for a power to stop that does not move.
    pub fn shown_absentees(&self) -> Option<&Response> {
        if self.is_power_fixed() { self.absentees.as_ref() } else { None }
    }

    /// Returns the id of the measure that stands in the place of a measure of a side.
    pub(super) fn replacement(&self, seen: &Response) -> Option<&str> {
        self.context.side_measure(&seen.measure.id)?.replaced_by.as_deref()
    }

    /// Returns whether a measure of a side is no finding: another stands in its place, or the rules
    /// alone keep it still.
    pub(super) fn is_omitted(&self, seen: &Response) -> bool {
        let is_settled =
            self.context.side_measure(&seen.measure.id).is_some_and(|it| it.is_settled);
        self.replacement(seen).is_some() || is_settled && !seen.counts()
    }

    /// Returns the columns of the table of settings. Of the measures of a dispute and of useful
    /// work, it lacks those that are still, but has one power to stop in any case.
    pub fn tabled_metrics(&self) -> Vec<&Response> {
        let leading = self.leading_side();
        let does_any_move = self.metrics.iter().any(|seen| !self.is_still(seen));

        let mut columns = Vec::new();
        for (at, seen) in self.metrics.iter().enumerate() {
            let needs_no_column = if Some(at) == leading {
                columns.extend(self.shown_absentees());
                self.shown_absentees().is_some() || self.lacks_holders()
            } else if self.replacement(seen).is_some() {
                continue;
            } else if seen.is_work() {
                does_any_move
            } else {
                leading.is_some() && is_dispute_metric(&seen.measure.id)
            };

            if !(needs_no_column && self.is_still(seen)) {
                columns.push(seen);
            }
        }
        columns
    }

    /// Returns the metrics of the line "About the same", which has those that the table lacks.
    pub fn still_metrics(&self) -> Vec<&Response> {
        let mut still = self.metrics_by_effect();
        for seen in &self.metrics[..self.drawn] {
            if self.replacement(seen).is_none() && !still.contains(&seen) {
                still.push(seen);
            }
        }
        still.retain(|seen| self.is_still(seen));
        still
    }

    /// Returns a sentence for each measure that the table lacks because another stands in its
    /// place.
    pub fn describe_replaced(&self) -> Vec<String> {
        let tabled = self.tabled_metrics();

        let mut sentences = Vec::new();
        for seen in self.metrics.iter().filter(|seen| !tabled.contains(seen)) {
            if let Some(other) = self.replacement(seen) {
                let id = &seen.measure.id;
                sentences.push(format!("`{id}` is not shown, because `{other}` covers its side."));
            }
        }
        sentences
    }

    /// Puts the measure that moves into a trade-off plot of what a side can stop.
    pub fn choose_plotted_power(&mut self) {
        let absentees = self.shown_absentees().cloned();
        let (Some(side), Some(front)) = (self.leading_side(), &mut self.front) else { return };
        if !self.metrics[front.metrics[1]].is_stop_share() {
            return;
        }

        front.metrics[1] = if absentees.is_some() { self.metrics.len() } else { side };
        self.metrics.extend(absentees);
    }
}
