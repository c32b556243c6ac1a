//! A form whose simulations are still running. It has all its lines, so a page can reserve them.

use super::{ComparisonForm, FormCell, Verdicts};
use crate::compare::comparison::Comparison;
use crate::compare::view::{ComparedRuleSets, SignificanceTest};
use crate::power::Rights;
use folkmoot_engine::scenario::Scenario;

pub(super) const PENDING: &str = "\u{2026}";

impl ComparisonForm {
    /// Adds the simulated sections before any simulation has ended.
    #[must_use]
    pub fn with_pending_results(self, sets: &[&Scenario], rights: &Rights) -> ComparisonForm {
        let nothing =
            Comparison { failed: vec![0; sets.len()], ..Comparison::of_one_pair(Vec::new()) };
        let compared = ComparedRuleSets {
            scenarios: sets.to_vec(),
            names: self.sides(),
            n_runs: 0,
            stated: &nothing,
            honest: None,
            test: SignificanceTest::USUAL,
            judges_power: false,
        };

        let mut form = self.with_results(&compared, rights);
        form.simulated_cells().for_each(|cell| *cell = FormCell::of_text(PENDING));
        form.verdicts = Verdicts::Pending;
        form
    }

    /// Marks the unknown figures as still to come, and withholds the verdicts on the others.
    pub fn mark_as_interim(&mut self) {
        let are_withheld = self.verdicts == Verdicts::Withheld;
        self.remove_verdicts();
        if !are_withheld {
            self.verdicts = Verdicts::Pending;
        }

        let unknown = FormCell::not_computed().text;
        for cell in self.simulated_cells().filter(|cell| cell.text == unknown) {
            *cell = FormCell::of_text(PENDING);
        }
    }

    /// Removes all verdicts, and their column.
    pub fn remove_verdicts(&mut self) {
        self.simulated_cells().for_each(|cell| cell.verdict = None);
        self.verdicts = Verdicts::Withheld;
    }

    /// Returns the heading of each column, in quotation marks.
    pub(crate) fn sides(&self) -> Vec<String> {
        self.columns.iter().map(|column| folkmoot_runs::quantity::quoted(&column.side)).collect()
    }

    fn simulated_cells(&mut self) -> impl Iterator<Item = &mut FormCell> {
        let sections = self.sections.iter_mut().filter(|section| !section.is_from_rules());
        sections.flat_map(|section| &mut section.lines).flat_map(|line| &mut line.cells)
    }
}
