//! Section 4 of the form under an event, beside the same figures without the event.

use super::{ComparisonForm, FormCell, FormLine};
use folkmoot_base::format::fixed;

/// A form, with the useful work that a form of one rule set has no line for.
#[derive(Default)]
pub struct SimulatedForm {
    pub form: ComparisonForm,
    /// The mean under each rule set; empty before any simulation.
    pub useful_work: Vec<Option<f64>>,
    /// The useful work that is shown as 100; `None` where an index would mislead.
    pub base: Option<f64>,
}

impl SimulatedForm {
    /// Returns this form of an event, with the figures of `calm`, the same rule sets without the
    /// event, in brackets. Section 4 comes first, since an event changes no rule, and it includes
    /// any money stolen.
    pub fn beside(mut self, calm: &SimulatedForm) -> ComparisonForm {
        let mut sections = std::mem::take(&mut self.form.sections);
        sections.retain(|section| section.id != "overall");
        sections.sort_by_key(|section| section.id != "throughput");

        let mut thefts = Vec::new();
        for section in &mut sections {
            thefts.extend(section.lines.extract_if(.., |line| line.id == "money_stolen"));
        }
        sections.retain(|section| section.id != "dispute" || !section.lines.is_empty());

        let throughput = &mut sections[0];
        throughput.basis += "; in brackets: without the event";
        let own_work = throughput.lines.pop_if(|line| line.id == "useful_work");
        for line in &mut throughput.lines {
            add_calm_figures(line, &calm.form);
        }

        let heading = throughput.lines.last().map(|it| it.heading.clone()).unwrap_or_default();
        throughput.lines.push(FormLine { heading, ..self.work_line(own_work.as_ref(), calm) });
        throughput.lines.splice(..0, thefts);
        ComparisonForm { sections, ..self.form }
    }

    /// Returns the line of useful work, as an index on which the present rules without the event
    /// are 100.
    fn work_line(&self, own: Option<&FormLine>, calm: &SimulatedForm) -> FormLine {
        let index = |of: &SimulatedForm, set: usize| {
            Some(100.0 * (*of.useful_work.get(set)?)? / calm.base?)
        };

        let mut cells = Vec::new();
        for set in 0..self.form.columns.len() {
            cells.push(match index(self, set).zip(index(calm, set)) {
                Some((with, without)) => FormCell {
                    value: self.useful_work[set],
                    note: format!("({})", fixed(without, 0)),
                    verdict: own.and_then(|line| line.cells[set].verdict.clone()),
                    ..FormCell::of_text(fixed(with, 0))
                },
                None => FormCell::not_computed(),
            });
        }
        FormLine {
            note: "now, without the event = 100".to_owned(),
            differs: true,
            ..FormLine::new("useful_work", "Useful work", cells)
        }
    }
}

/// Notes in each cell of a line the figure that the calm form has there.
fn add_calm_figures(line: &mut FormLine, calm: &ComparisonForm) {
    let mut lines = calm.section("throughput").into_iter().flat_map(|section| &section.lines);
    let Some(twin) = lines.find(|it| it.id == line.id && it.about == line.about) else { return };

    for (cell, without) in line.cells.iter_mut().zip(&twin.cells) {
        if without.value.is_some() {
            line.differs |= cell.text != without.text;
            cell.note = format!("({})", without.text);
        }
    }
}
