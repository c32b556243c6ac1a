//! Turns the means of a sweep into what its screen and its plots show.

use super::{Response, Survey, value_label};
use folkmoot_base::sort::StableSort;
use folkmoot_base::stats::Method;
use folkmoot_engine::metrics::{NET_LOSS, id, is_dispute_metric};
use folkmoot_engine::scenario::{NONE, UNCHANGED};

/// The metrics of the money that an attack takes.
pub const THEFTS: [&str; 3] = [id::DRAINED_SHARE, NET_LOSS, id::MONEY_DIVERTED];

/// What a lever reads at a setting that leaves it unchanged.
pub(super) const AS_STATED: &str = "as stated";

impl Survey {
    /// Makes useful work an index, names the control, and leaves out levers with a single value.
    #[must_use]
    pub fn for_readers(mut self) -> Survey {
        self.make_indices();
        self.omit_distorted_figures();
        self.drop_needless_bounds();

        for lever in (0..self.levers.len()).rev() {
            self.drop_if_constant(lever);
        }
        for lever in (0..self.levers.len()).rev() {
            self.fold_switch(lever);
        }
        for lever in 0..self.levers.len() {
            self.word_switch(lever);
        }
        self
    }

    /// Removes the bound on a rare event where the event cannot happen: a side lacks a right, or
    /// nobody is there to steal.
    fn drop_needless_bounds(&mut self) {
        for seen in &mut self.metrics {
            let id = seen.measure.id.as_str();
            let is_theft = THEFTS.contains(&id);

            for (at, sight) in seen.sights.iter_mut().enumerate() {
                if let Some(summary) = &mut sight.summary
                    && (is_dispute_metric(id)
                        || is_theft && self.honest_settings.binary_search(&at).is_ok())
                {
                    summary.interval.take_if(|interval| interval.method == Method::ExactBound);
                }
            }
        }
    }

    /// Drops a lever that tells no settings apart.
    fn drop_if_constant(&mut self, lever: usize) {
        let [first, _, ..] = &self.settings[..] else { return };
        if self.levers.len() > 1 && self.settings.iter().all(|cells| cells[lever] == first[lever]) {
            self.levers.remove(lever);
            for cells in &mut self.settings {
                cells.remove(lever);
            }
        }
    }

    /// Returns whether a lever only keeps a part of the scenario or takes it out.
    fn is_switch(&self, lever: usize) -> bool {
        self.settings.iter().all(|cells| [NONE, UNCHANGED].contains(&cells[lever].as_str()))
    }

    /// Words the values of a switch as `with` and `without`, and `unchanged` among other values.
    fn word_switch(&mut self, lever: usize) {
        let is_switch = self.is_switch(lever);
        let name = &self.levers[lever].name;
        if is_switch {
            self.phrases.extend([NONE, UNCHANGED].map(|cell| value_label(name, cell)));
        }

        for cell in self.settings.iter_mut().map(|cells| &mut cells[lever]) {
            if is_switch {
                *cell = value_label(name, cell);
            } else if cell == UNCHANGED {
                AS_STATED.clone_into(cell);
            }
        }
    }

    /// Drops a lever that only takes out the part of the scenario which other levers vary. The
    /// values of those levers then name the absence.
    fn fold_switch(&mut self, switch: usize) {
        if !self.is_switch(switch) || self.settings.iter().all(|cells| cells[switch] != NONE) {
            return;
        }

        let follows = |lever: &usize| {
            let goes_along = |it: &Vec<String>| (it[*lever] == NONE) == (it[switch] == NONE);
            !self.is_switch(*lever) && self.settings.iter().all(goes_along)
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
        self.phrases.push(absence.clone());
        self.absences.push(absence);
    }

    /// Returns the metrics that are shown one by one, beginning with the metrics that the levers
    /// move. Of those, the first that was asked for leads; the others follow by their change
    /// relative to the threshold.
    pub fn metrics_by_effect(&self) -> Vec<&Response> {
        let mut all: Vec<&Response> = self.metrics[..self.drawn].iter().collect();
        all.retain(|seen| !self.is_omitted(seen));
        if all.is_empty() {
            all.extend(&self.metrics[..self.drawn]);
        }

        // The side that moves most leads, and the other measures of a dispute follow the rest.
        if let Some(leading) = self.leading_side() {
            let id = &self.metrics[leading].measure.id;
            all.stable_sort_by_key(|seen| {
                is_dispute_metric(&seen.measure.id) && seen.measure.id != *id
            });
        }
        all.stable_sort_by_key(|seen| !seen.counts());

        let n_moving = all.iter().filter(|seen| seen.counts()).count();
        all[n_moving.min(1)..n_moving]
            .stable_sort_by(|one, other| other.size().total_cmp(&one.size()));
        all
    }

    /// Returns sentences on what is assumed of the members, who the sides are, and what the figures
    /// leave out. Some may be empty.
    pub fn describe_assumptions(&self) -> Vec<String> {
        let context = &self.context;
        let has_withdrawing = self.tabled_metrics().iter().any(|seen| seen.is_withdraw_share());
        let withdrawing = has_withdrawing.then_some(&context.withdrawing);

        let assumed = [&context.assumption].into_iter();
        assumed.chain(withdrawing).chain(&context.notes).cloned().collect()
    }
}
