//! Fills in the comparison form from the runs of the cache.

use super::cache::Cache;
use super::{Depth, Halt, side_by_side};
use crate::session::Staged;
use folkmoot_analysis::report::form::{ComparisonForm, FormCell, FormSection, SimulatedForm};
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use folkmoot_runs::quantity::{Scale, TimeToDecide};
use std::sync::atomic::AtomicBool;

/// The display name of a draft that the user has not saved as a named amendment.
pub(crate) const DRAFT: &str = "The amendment";

/// Builds comparison forms from `n_runs` cached runs. With no runs, a form has its lines but no
/// simulated figure.
#[derive(Clone, Copy)]
pub(crate) struct FormMaker<'a> {
    pub(super) cache: &'a Cache,
    pub(super) n_runs: usize,
    pub(super) depth: Depth,
    pub(super) stop: &'a AtomicBool,
}

/// Returns the title of the meeting view, which names its subject and no result.
pub(super) fn title_of(task: &Staged) -> String {
    let subject = match task.kept_draft() {
        _ if task.pair.is_unchanged() => "The rules today",
        Some(kept) => &kept.name,
        None => DRAFT,
    };
    if task.events.is_empty() {
        subject.to_owned()
    } else {
        format!("{subject}, if {}", task.events.join(", and "))
    }
}

/// Returns a comparison form with a column for each rule set, but no sections.
fn blank(sets: &[&Scenario]) -> ComparisonForm {
    ComparisonForm::of_columns(sets, &vec![String::new(); sets.len()])
}

impl FormMaker<'_> {
    /// Builds the full comparison form, with a column for the baseline and, if it differs, one for
    /// the draft. If events are chosen, the figures without them stand beside those with them.
    pub(crate) fn of_draft(self, task: &Staged) -> Result<ComparisonForm, Halt> {
        let sets = task.rule_sets();
        let mut form = blank(&sets);
        form.sections = self.cache.sections(&sets, self.stop)?.into();
        if let (Some(kept), Some(column)) = (task.kept_draft(), form.columns.get_mut(1))
            && !kept.summary.is_empty()
        {
            column.summary.clone_from(&kept.summary);
        }

        let simulated = self.fill_in(form, &sets)?;
        let mut form = match &task.calm {
            Some(sides) => {
                let calm: Vec<_> = sides[..sets.len()].iter().map(|it| &it.scenario).collect();
                let maker = FormMaker { depth: self.depth.min(Depth::Requests), ..self };
                simulated.beside(&maker.fill_in(blank(&calm), &calm)?)
            }
            None => simulated.form,
        };
        if self.depth == Depth::Trials {
            form.mark_as_interim();
        }
        Ok(form)
    }

    /// Returns the simulated sections for the baseline and all named proposals. They have no
    /// verdicts, because other assumptions are tried only for one amendment at a time.
    pub(crate) fn of_named(self, task: &Staged) -> Result<SimulatedForm, Halt> {
        let mut scenarios = vec![task.pair.sides[0].scenario.clone()];
        scenarios.extend(task.named.iter().map(|it| it.side.scenario.clone()));
        AuthorityTable::set_scope(scenarios.iter_mut().collect());
        let sets = Vec::from_iter(&scenarios);

        let mut form = blank(&sets);
        for (column, proposal) in form.columns[1..].iter_mut().zip(&task.named) {
            column.side.clone_from(&proposal.name);
        }

        let mut simulated = self.fill_in(form, &sets)?;
        simulated.form.remove_verdicts();

        // The requests that any of several amendments affects are those of no other slide.
        let lines = simulated.form.sections.iter_mut().flat_map(|section| &mut section.lines);
        for line in lines.filter(|line| line.id == "mean_wait") {
            line.label = format!("{}, all requests", TimeToDecide::of(sets[0]).heading());
            line.grid_label.clear();
            line.about.clear();
            for (cell, set) in line.cells.iter_mut().zip(&sets) {
                let value = self.cache.mean_wait(set, self.n_runs, self.stop)?;
                let text =
                    value.map_or("\u{2013}".to_owned(), |it| Scale::Time("day").level(it, None, 0));
                *cell = FormCell { value, text, ..FormCell::default() };
            }
        }
        Ok(simulated)
    }

    /// Builds a comparison form with only the summary section "Overall", for the baseline and all
    /// named amendments. With `has_verdicts`, each amendment that has been checked has its own.
    pub(crate) fn overall(self, task: &Staged, has_verdicts: bool) -> Result<ComparisonForm, Halt> {
        let baseline = &task.pair.sides[0].scenario;
        let amended = || task.named.iter().map(|it| &it.side.scenario);

        // Other terms of exit show in no other line.
        let shows_exit = amended().any(|it| it.organisation.exit != baseline.organisation.exit);
        let mut by_amendment = Vec::new();
        for amendment in amended() {
            let mut pair = [baseline.clone(), amendment.clone()];
            AuthorityTable::set_scope(pair.iter_mut().collect());
            let own = self.fill_in(blank(&pair.each_ref()), &pair.each_ref())?.form;

            let mut lines = own.overall().lines;
            if shows_exit {
                let all = own.sections.iter().flat_map(|section| &section.lines);
                lines.extend(all.filter(|line| line.id == "withdraw_share").cloned());
            }
            by_amendment.push(lines);
        }

        let mut form = blank(&[baseline].into_iter().chain(amended()).collect::<Vec<_>>());
        for (column, proposal) in form.columns[1..].iter_mut().zip(&task.named) {
            column.side.clone_from(&proposal.name);
        }
        form.sections =
            vec![FormSection { lines: side_by_side::joined(&by_amendment), ..form.overall() }];

        if !has_verdicts {
            form.remove_verdicts();
        }
        if self.depth == Depth::Trials {
            form.mark_as_interim();
        }
        Ok(form)
    }

    fn fill_in(self, form: ComparisonForm, sets: &[&Scenario]) -> Result<SimulatedForm, Halt> {
        let rights = self.cache.rights(sets, self.n_runs, self.depth, self.stop)?;
        if self.n_runs == 0 {
            let form = form.with_pending_results(sets, &rights);
            return Ok(SimulatedForm { form, ..SimulatedForm::default() });
        }

        let comparison = self.cache.comparison(sets, self.n_runs, self.stop)?;
        Ok(SimulatedForm::new(form, sets, &comparison, &rights))
    }
}
