//! Turns the means of a sweep into what its screen and its plots show.

use super::{Response, Survey, value_label};
use crate::plots::RuleSetSummary;
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::{Interval, Method, Summary};
use folkmoot_model::metrics::{REQUEST_WAIT, Unit, is_dispute_metric};
use folkmoot_model::scenario::{NONE, UNCHANGED};

/// The present rules are no base of an index if another setting gets so many times as much done.
const MAX_RATIO_TO_BASE: f64 = 5.0;

#[doc(hidden)]
impl Survey {
    /// Makes useful work an index, names the control, and puts the alerts and the attack into the heading.
    #[must_use]
    pub fn for_readers(mut self) -> Survey {
        let work =
            self.metrics.iter_mut().find(|seen| seen.measure.id == RuleSetSummary::THROUGHPUT);
        if let Some(factor) =
            work.and_then(|seen| seen.make_index(self.present, self.context.present_word))
        {
            let of_sets = self
                .rule_sets
                .iter_mut()
                .filter_map(|set| set.metrics.get_mut(RuleSetSummary::THROUGHPUT));
            of_sets.for_each(|summary| scale(summary, factor));
        }
        for seen in self.metrics.iter_mut().filter(|seen| is_dispute_metric(&seen.measure.id)) {
            // A right that gives nothing in any run is missing, which is no rare event to put a bound on.
            for summary in seen.sights.iter_mut().filter_map(|it| it.summary.as_mut()) {
                summary.interval.take_if(|interval| interval.method == Method::ExactBound);
            }
        }
        for lever in (0..self.levers.len()).rev() {
            self.fold_switch(lever);
        }

        // A lever can seem to do what the lack of money does, so the alert stands under the title.
        let context = &self.context;
        let sentences = [&context.caveats, &context.alerts, &[self.head.question][..]].concat();
        self.head.question = sentences.join(" ").trim_end().to_owned();
        self.head.basis = format!("{} {}", self.head.basis, context.attack).trim_end().to_owned();
        self
    }

    /// Drops a lever that only takes out the part which other levers vary. Their values then say so.
    fn fold_switch(&mut self, switch: usize) {
        let is_switch =
            self.settings.iter().all(|cells| [NONE, UNCHANGED].contains(&cells[switch].as_str()));
        if !is_switch || self.settings.iter().all(|cells| cells[switch] != NONE) {
            return;
        }

        let follows = |lever: &usize| {
            self.settings
                .iter()
                .all(|it| it[*lever] != UNCHANGED && (it[*lever] == NONE) == (it[switch] == NONE))
        };
        let inner: Vec<usize> =
            (0..self.levers.len()).filter(|it| *it != switch).filter(follows).collect();
        if inner.is_empty() {
            return;
        }

        let absence = value_label(&self.levers.remove(switch).name, NONE);
        for cells in &mut self.settings {
            if cells[switch] == NONE {
                inner.iter().for_each(|lever| cells[*lever].clone_from(&absence));
            }
            cells.remove(switch);
        }
        self.absences.push(absence);
    }

    /// Returns the metrics that are shown one by one, those that move first. Among them, the first that was asked for
    /// leads; the others follow by their change over the threshold.
    pub fn metrics_by_effect(&self) -> Vec<&Response> {
        let mut all: Vec<&Response> = self.metrics[..self.drawn].iter().collect();
        all.stable_sort_by_key(|seen| !seen.counts());

        let n_moving = all.iter().filter(|seen| seen.counts()).count();
        all[n_moving.min(1)..n_moving]
            .stable_sort_by(|one, other| other.size().total_cmp(&one.size()));
        all
    }

    /// Says what the measures of a dispute and the wait mean, and what they leave out; may be empty.
    pub fn describe_measures(&self) -> String {
        let ids =
            || self.metrics.iter().map(|seen| &seen.measure.id).filter(|id| is_dispute_metric(id));

        let mut sentences = Vec::new();
        if ids().any(|id| id.starts_with("stop")) {
            sentences.push(
                "Can stop: the side refuses every request, and takes part no more than usual; a share of what that setting \
                 would spend.",
            );
        }
        if ids().any(|id| id.starts_with("leave")) {
            sentences.push("Can withdraw: the side gives notice on day 1; its refund and what it no longer pays, before the run ends.");
        }
        if !sentences.is_empty() {
            sentences.push("Nobody is dishonest in that dispute, and the other figures are from runs without it.");
        }

        sentences.extend(self.context.notes.iter().map(String::as_str));
        if self.metrics[..self.drawn].iter().any(|seen| seen.measure.id == REQUEST_WAIT) {
            sentences.push("The wait is a mean over all kinds of request, in which a larger amount counts for more.");
        }
        sentences.join(" ")
    }
}

impl Response {
    pub(crate) fn is_index(&self) -> bool {
        self.measure.id == RuleSetSummary::THROUGHPUT && self.measure.unit == Some(Unit::Score)
    }

    /// Sets the present rules to 100, or else the highest mean. Returns the factor; `None` if no mean is
    /// positive, or there is nothing to compare.
    fn make_index(&mut self, present: Option<usize>, present_word: &str) -> Option<f64> {
        let [_, highest] =
            self.range().filter(|[_, highest]| *highest > 0.0 && self.sights.len() > 1)?;
        let (base, word) = match present.and_then(|at| self.mean(at)) {
            Some(mean) if MAX_RATIO_TO_BASE * mean >= highest => (mean, present_word),
            _ => (highest, "at most"),
        };

        let factor = 100.0 / base;
        self.label += &format!(" (100 {word})");
        self.measure.unit = Some(Unit::Score);
        self.threshold *= factor;

        let of_trends =
            self.trends.iter_mut().flat_map(|it| &mut it.bins).map(|(_, summary)| summary);
        for summary in self.sights.iter_mut().filter_map(|it| it.summary.as_mut()).chain(of_trends)
        {
            scale(summary, factor);
        }
        self.runs.iter_mut().flatten().for_each(|value| *value *= factor);
        self.courses.iter_mut().flatten().for_each(|date| *date = date.times(factor));
        Some(factor)
    }
}

fn scale(summary: &mut Summary, factor: f64) {
    let Summary { n: _, mean, sd, interval, q05, q25, q50, q75, q95 } = summary;
    let ends = interval.iter_mut().flat_map(|Interval { low, high, .. }| [low, high]);
    for value in [mean, q05, q25, q50, q75, q95].into_iter().chain(sd).chain(ends) {
        *value *= factor;
    }
}
