//! Section 4 of the form under an event, beside the same figures without the event.

use super::{ComparisonForm, FormCell, FormLine, USEFUL_WORK, throughput};
use crate::compare::comparison::Comparison;
use crate::compare::view::{ComparedRuleSets, SignificanceTest};
use crate::power::Rights;
use folkmoot_base::format::fixed;
use folkmoot_base::stats::mean;
use folkmoot_engine::metrics::{MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH, id, last_month};
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::variants::Sample;

/// A form, with the useful work that a form of one rule set has no line for.
#[derive(Default)]
pub struct SimulatedForm {
    /// The form that reports lay out.
    pub form: ComparisonForm,
    /// The useful work under each rule set; empty before any simulation.
    pub followed_work: Vec<Option<f64>>,
    /// The useful work that is shown as 100; `None` where an index would mislead.
    pub followed_base: Option<f64>,
    /// The share of the time in which a typical request cannot be paid, under each rule set.
    pub time_without_money: Vec<Option<f64>>,
}

impl SimulatedForm {
    /// Adds the simulated sections to the `form` of some rule sets, from their `comparison`.
    pub fn new(
        form: ComparisonForm,
        sets: &[&Scenario],
        comparison: &Comparison,
        rights: &Rights,
    ) -> SimulatedForm {
        let compared = ComparedRuleSets {
            scenarios: sets.to_vec(),
            names: form.sides(),
            n_runs: comparison.n_runs() as u64,
            stated: comparison,
            honest: None,
            test: SignificanceTest::USUAL,
            judges_power: false,
        };
        let work = |set| comparison.mean(set, id::FOLLOWED_VALUE_PER_MONTH);
        let runs = sets.iter().zip(&comparison.samples);

        SimulatedForm {
            form: form.with_results(&compared, rights),
            followed_work: (0..sets.len()).map(work).collect(),
            followed_base: comparison.index_base(id::FOLLOWED_VALUE_PER_MONTH),
            time_without_money: runs.map(|(set, runs)| time_without_money(set, runs)).collect(),
        }
    }

    /// Returns this form of an event, with the figures of `calm`, the same rule sets without the
    /// event, in brackets. Section 4 comes first, since an event changes no rule, and it includes
    /// any money stolen.
    pub fn beside(mut self, calm: &SimulatedForm) -> ComparisonForm {
        let mut sections = std::mem::take(&mut self.form.sections);
        sections.sort_by_key(|section| section.id != "throughput");

        let mut thefts = Vec::new();
        for section in &mut sections {
            thefts.extend(section.lines.extract_if(.., |line| line.id == "money_stolen"));
        }
        sections.retain(|section| section.id != "dispute" || !section.lines.is_empty());

        let throughput = &mut sections[0];
        throughput.basis += "; in brackets: without the event";
        throughput.notes.push("The figures in brackets are those without the event.".to_owned());
        let is_index =
            |line: &mut FormLine| [USEFUL_WORK, "value_for_money"].contains(&line.id.as_str());
        let own_indices: Vec<FormLine> = throughput.lines.extract_if(.., is_index).collect();
        for line in &mut throughput.lines {
            add_calm_figures(line, &calm.form);

            // Most events strike at the money.
            if line.id == "unpaid" {
                line.question = Some(throughput::question());
            }
        }

        let heading = throughput.lines.last().map(|it| it.heading.clone()).unwrap_or_default();
        let own = own_indices.iter().find(|line| line.id == USEFUL_WORK);
        throughput.lines.push(FormLine { heading, ..self.work_line(own, calm) });
        throughput.lines.splice(..0, thefts);
        ComparisonForm { sections, ..self.form }
    }

    /// Returns the line on useful work, as an index on which the present rules without the event
    /// are 100.
    fn work_line(&self, own: Option<&FormLine>, calm: &SimulatedForm) -> FormLine {
        let index = |of: &SimulatedForm, set: usize| {
            Some(100.0 * (*of.followed_work.get(set)?)? / calm.followed_base?)
        };

        let mut cells = Vec::new();
        for set in 0..self.form.columns.len() {
            cells.push(match index(self, set).zip(index(calm, set)) {
                Some((with, without)) => FormCell {
                    value: self.followed_work[set],
                    note: format!("({})", fixed(without, 0)),
                    verdict: own.and_then(|line| line.cells[set].verdict.clone()),
                    ..FormCell::of_text(fixed(with, 0))
                },
                None => FormCell::not_computed(),
            });
        }
        FormLine {
            note: "now, without the event = 100".to_owned(),
            question: Some(throughput::question()),
            grid_label: format!("{} (now, without the event = 100)", throughput::WORK_LABEL),
            has_figures_in_notes: true,
            differs: true,
            ..FormLine::new(USEFUL_WORK, "Useful work", cells)
        }
    }
}

/// Returns the mean share of a run in which a typical request cannot be paid: between payments, or
/// after the money has run out for good.
fn time_without_money(scenario: &Scenario, sample: &Sample) -> Option<f64> {
    let [gaps, months] = [MONEY_GAP_SHARE, MONEY_RUNS_OUT_MONTH].map(|id| sample.column(id));
    let n_months = last_month(scenario);

    // On average, the money runs out in the middle of its month.
    let share = |(gap, month): (Option<f64>, Option<f64>)| {
        let at_the_end = month.map_or(0.0, |month| (n_months - month + 0.5) / n_months);
        Some(gap?.max(at_the_end))
    };
    mean(&gaps.zip(months).filter_map(share).collect::<Vec<_>>())
}

/// Notes in each cell of a line the figure that the calm form has there.
fn add_calm_figures(line: &mut FormLine, calm: &ComparisonForm) {
    let mut lines = calm.section("throughput").into_iter().flat_map(|section| &section.lines);
    let Some(twin) = lines.find(|it| it.id == line.id && it.about == line.about) else { return };

    line.has_figures_in_notes = true;
    for (cell, without) in line.cells.iter_mut().zip(&twin.cells) {
        if without.value.is_some() {
            line.differs |= cell.text != without.text;
            cell.note = format!("({})", without.text);
        }
    }
}
