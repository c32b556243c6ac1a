//! The fixed form of every comparison: five sections, with a column for each rule set.
//!
//! ```text
//!   the rules --> changes, rules ------------+                      +--> grids --> terminal | page
//!   staged disputes --> dispute              +--> ComparisonForm ---+
//!   paired runs --> throughput, assumptions -+                      +--> JSON
//! ```
//!
//! The rules that differ decide which lines appear; the size of a result never does. A figure is
//! about one step, row or named group. What is unknown reads "not computed", never "the same".
//! Layouts hold no condition on a result.
//!
//! Start with `line`, which has the parts of a form: a section has lines, and a line has a cell for
//! each rule set. Each section has a module of its name:
//!
//! 1. `changes` words every difference between the rule sets.
//! 2. `rules` counts, without simulating, who can approve, block or pay themselves.
//! 3. `dispute` shows what each side can stop or withdraw, and what an attack takes.
//! 4. `throughput` shows effort and outcomes, with the lines of `waits` and `quorums`.
//! 5. `assumptions` says what the figures rest on.
//!
//! A line that belongs on the first screen has a `question`. `results` turns findings into cells,
//! each with its `verdict`. `pending` fills a form whose runs have not ended, `event` sets the
//! figures under an event beside those without it. `grids` lays the form out, `html` renders the
//! grids, and `rule_lines` fills the lines on each step and row. `differing` picks the lines from
//! the rules that a sweep shows.
//!
//! Here a *row* is a row of the table of who decides what: one kind of decision in one band of
//! costs. A *step* is a stage, and a row's *way* is the stages that its requests can enter.

mod assumptions;
mod changes;
mod differing;
mod dispute;
mod event;
mod grids;
mod html;
mod line;
mod pending;
mod question;
mod quorums;
mod results;
mod rule_lines;
mod rules;
mod throughput;
mod verdict;
mod waits;
mod workload;

pub use crate::grid::{FROM_THE_RULES, Grid, GridBlock, GridCell, GridLine, Subject};
pub use crate::power::standing::Standing;
pub use differing::differing_counts;
pub(super) use dispute::{THEFT_SHARE, theft_label, theft_question};
pub use event::SimulatedForm;
pub use html::STYLE;
pub use line::{Clause, FormCell, FormLine, FormSection};
pub(super) use question::SIMULATED;
pub use question::{Question, Topic};
pub use verdict::FormVerdict;

use crate::compare::finding::Remark;
use crate::compare::view::ComparedRuleSets;
use crate::power::Rights;
use crate::power::authority::side_name;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::id::UNPREVENTABLE_SPENDING;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::authority::AuthorityTable;
use results::Results;
use serde::Serialize;

/// The words before the simulated habits, on every screen and page.
pub const RECORDS: &str = "Check against your minutes.";

/// The lines that "Overall" repeats.
const OVERALL: [&str; 5] =
    ["stop_share", UNPREVENTABLE_SPENDING, "mean_wait", USEFUL_WORK, "money_stolen"];

/// The heading of the lines that no minutes can confirm.
const ASSUMED: &str = "On assumed behaviour only";

/// The id of the line on the value that comes of the run's requests.
const USEFUL_WORK: &str = "followed_work";

/// One rule set or several, as every report lays them out.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ComparisonForm {
    /// The heading of each rule set; the first is the present rules.
    pub columns: Vec<FormColumn>,
    /// The sections, from the top.
    pub sections: Vec<FormSection>,
    /// Whether the figures are shown with their verdicts.
    #[serde(skip)]
    pub verdicts: Verdicts,
}

/// What a form shows in the place of its verdicts.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Verdicts {
    /// The verdicts themselves.
    #[default]
    Given,
    /// A sign that they are still to come.
    Pending,
    /// Nothing.
    Withheld,
}

/// The heading of a rule set.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct FormColumn {
    /// The column's label: `Now`, `Proposed` or `Option 2`.
    pub side: String,
    /// What people call the rule set.
    pub name: String,
    /// The scenario author's description of the rule set; may be empty.
    pub summary: String,
}

/// Returns the sections that need no simulation.
pub fn sections_from_rules(sets: &[&Scenario]) -> [FormSection; 2] {
    let table = AuthorityTable::of(sets);
    [changes::section(sets, &table), rules::section(sets, &table)]
}

/// Says in one paragraph each what an amendment brings in the place of a rule of the present ones.
pub fn describe_changes(sets: [&Scenario; 2]) -> Vec<String> {
    let section = changes::section(&sets, &AuthorityTable::of(&sets));
    let shown = section.lines.iter().filter(|line| line.question.is_some());
    shown.map(|line| format!("{}: {}", line.label, line.cells[1].text)).collect()
}

impl ComparisonForm {
    /// Returns the form as far as it needs no simulation. There is a name for each rule set.
    pub fn of_rules(sets: &[&Scenario], names: &[String]) -> ComparisonForm {
        let sections = sections_from_rules(sets).into();
        ComparisonForm { sections, ..ComparisonForm::of_columns(sets, names) }
    }

    /// Returns a form with its headings, and no section yet.
    pub fn of_columns(sets: &[&Scenario], names: &[String]) -> ComparisonForm {
        let mut columns = Vec::new();
        for (at, (set, name)) in sets.iter().zip(names).enumerate() {
            // A variant of the first file inherits its summary, which does not describe the
            // variant.
            let is_inherited = at > 0 && set.summary == sets[0].summary;
            let summary = if is_inherited { String::new() } else { set.summary.clone() };
            columns.push(FormColumn {
                side: capital(&side_name(at, sets.len())),
                name: name.clone(),
                summary,
            });
        }
        ComparisonForm { columns, ..ComparisonForm::default() }
    }

    /// Returns the form of a single rule set for the first screen of `run`, which has figures of
    /// its own for waits and thefts.
    ///
    /// * `attack`: the attack in the runs of those waits, if any, as a clause to follow "if".
    pub(super) fn of_run(
        scenario: &Scenario,
        table: &AuthorityTable,
        rights: &Rights,
        attack: Option<&str>,
    ) -> ComparisonForm {
        let sets = [scenario];
        let mut changes = changes::section(&sets, table);
        changes.lines.retain(|line| line.id == "row");

        let sections = vec![
            changes,
            rules::section_of_run(scenario, table, rights.backstop.as_ref()),
            dispute::section_of_sides(&sets, rights),
            assumptions::section_of_run(scenario, attack),
        ];
        ComparisonForm { sections, ..ComparisonForm::of_columns(&sets, &[String::new()]) }
    }

    /// Adds the simulated sections to the result of [`ComparisonForm::of_rules`].
    #[must_use]
    pub fn with_results(mut self, compared: &ComparedRuleSets, rights: &Rights) -> ComparisonForm {
        let results = Results::new(compared, rights);
        if let Some(changes) = self.sections.first_mut() {
            changes::add_figures(changes, results.sets, &results.authority);
            changes.grids = vec![grids::rows::grid(results.sets, &results.authority)];
            // Runs for chosen metrics count no requests.
            changes.grids.retain(|grid| !grid.lines.is_empty());
        }

        if compared.test.has_chosen_metrics {
            self.sections.push(throughput::of_chosen_metrics(&results));
        } else {
            self.sections.extend(dispute::section(&results));
            self.sections.push(throughput::section(&results));
        }

        self.sections.push(assumptions::section(&results, &compared.names));
        self
    }

    /// States the simulated habits among the assumptions, in the place of any earlier ones.
    pub fn set_records(&mut self, habits: &str) {
        if let Some(section) = self.sections.iter_mut().find(|it| it.id == "assumptions") {
            assumptions::set_records(section, habits);
        }
    }

    /// Returns the section with this id.
    pub fn section(&self, id: &str) -> Option<&FormSection> {
        self.sections.iter().find(|section| section.id == id)
    }

    /// Returns the main simulated lines without their small print, for slides and for the table of
    /// kept amendments.
    pub fn overall(&self) -> FormSection {
        let mut lines = Vec::new();
        for id in OVERALL {
            let sections = self.sections.iter();
            lines.extend(sections.flat_map(|it| &it.lines).filter(|line| line.id == id).cloned());
        }
        lines.retain(|line| match line.id.as_str() {
            UNPREVENTABLE_SPENDING => line.differs,
            _ => line.question.is_some(),
        });

        let question = Question::simulated(Topic::Overall, "How do the amendments compare?");
        for line in &mut lines {
            line.question = Some(question.clone());
            line.grid_label.clear();
            line.heading.clear();
            line.cells.iter_mut().for_each(|cell| cell.note.clear());
        }

        let [title, basis] = ["Overall", "simulated"].map(str::to_owned);
        FormSection { id: "overall", title, basis, lines, ..FormSection::default() }
    }

    /// Returns the form of the first rule set and one other, for a sheet of its own.
    pub(crate) fn of_amendment(&self, compared: &ComparedRuleSets, set: usize) -> ComparisonForm {
        let pair = [0, set];
        let mut sections = Vec::from(sections_from_rules(&pair.map(|at| compared.scenarios[at])));
        changes::add_figures(&mut sections[0], &compared.scenarios, &compared.authority());

        for mut section in
            ["dispute", "throughput"].iter().filter_map(|id| self.section(id).cloned())
        {
            for line in &mut section.lines {
                line.cells = pair.map(|at| line.cells[at].clone()).into();
                line.differs &= line.differs_in(1);
            }
            sections.push(section);
        }
        let columns = pair.map(|at| self.columns[at].clone()).into();
        ComparisonForm { columns, sections, verdicts: self.verdicts }
    }
}

impl FormSection {
    /// Returns whether the section's cells follow from the rules alone, without simulation.
    pub fn is_from_rules(&self) -> bool {
        ["changes", "rules"].contains(&self.id)
    }
}

impl FormLine {
    /// Returns whether a rule set differs from the first: by its verdict, or else by its text.
    fn differs_in(&self, set: usize) -> bool {
        match &self.cells[set].verdict {
            Some(verdict) => verdict.remark != Remark::Little,
            None => self.cells[set].text != self.cells[0].text,
        }
    }

    /// Returns a line of simulated figures.
    fn simulated(id: &str, label: impl Into<String>, cells: Vec<FormCell>) -> FormLine {
        let line = FormLine::new(id, label, cells);
        FormLine { differs: (1..line.cells.len()).any(|set| line.differs_in(set)), ..line }
    }
}
