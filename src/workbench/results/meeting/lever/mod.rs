//! The lever table: a row for each value of one rule, with what it gains and what it costs.
//!
//! The rows and their words follow from the rules, so a page can lay the table out before any run.

mod columns;
mod figures;

use crate::editor::PRESENT_RULES;
use crate::results::Halt;
use crate::results::cache::Cache;
use crate::roles::with_article;
use crate::session::levers::{Lever, LeverValue};
use crate::session::{Side, Staged};
use columns::{LeverCell, LeverColumn};
use figures::RowReader;
use folkmoot_base::format::{count_of, distinct};
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::sha256;
use serde::Serialize;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

/// The table that compares several values of one rule.
#[derive(Serialize)]
pub struct LeverTable {
    pub(crate) id: &'static str,
    /// A hash of the rows' rule sets. It does not cover the chosen row, the columns or the number
    /// of runs.
    key: String,
    pub(crate) question: String,
    /// The id and the question of each rule that the user can choose to vary.
    menu: Vec<[String; 2]>,
    /// Whether the page shows this table above the comparison form.
    pub(crate) comes_first: bool,
    pub(crate) heading: &'static str,
    pub(crate) columns: Vec<LeverColumn>,
    pub(crate) rows: Vec<LeverRow>,
    pub(crate) assumption: Option<AssumptionMenu>,
    /// The number of runs behind each row's mean wait so far; other columns may use fewer. It is 0
    /// while the figures are pending.
    n_runs: usize,
    pub(crate) footnote: String,
    /// This table under each other value of `assumption`. Filled only for a saved page without the
    /// simulation engine.
    pub(crate) alternatives: Vec<LeverTable>,
}

#[derive(Serialize)]
pub(crate) struct LeverRow {
    /// The SHA-256 hash of the row's resolved scenario.
    key: String,
    value: String,
    pub label: String,
    /// The row's badge: `now` for the present rules, `proposed` for the draft, and otherwise empty.
    pub role: &'static str,
    is_chosen: bool,
    pub cells: Vec<LeverCell>,
}

#[derive(Serialize)]
pub(crate) struct AssumptionMenu {
    /// The start of the sentence that the chosen value of the assumption completes.
    pub lead: String,
    /// The assumption's value in force; empty unless it is one of the usual options.
    pub value: String,
    pub label: String,
    pub options: Vec<[String; 2]>,
}

/// A lever table whose figures are yet to be simulated, with the scenario of each row.
pub(crate) struct LeverPlan {
    table: LeverTable,
    scenarios: Vec<Scenario>,
    has_events: bool,
}

impl LeverPlan {
    /// Lays out the table that compares values of the rule that `task` has chosen as its lever,
    /// ignoring any events. Without such a choice, takes the first lever that the draft moves, or
    /// else the first of all. Returns `None` if there is no rule to vary.
    pub(crate) fn of(task: &Staged) -> Option<LeverPlan> {
        let sides = task.calm.as_ref().unwrap_or(&task.pair.sides);
        let draft = &sides[1].scenario;
        let levers = Lever::all_of(sides);
        let lever = Lever::chosen(&levers, task.lever.as_deref())?;

        let (rows, scenarios) =
            rows_of(lever, sides, &task.pair.path).into_iter().unzip::<_, _, Vec<_>, Vec<_>>();
        let keys: String = rows.iter().map(|row| row.key.as_str()).collect();
        let question = |it: &Lever| it.rule.question(&name_of_body(it, draft));
        let has_events = task.calm.is_some();
        let is_on_lever = task.pair.is_unchanged() || levers.iter().any(Lever::is_moved);

        let table = LeverTable {
            id: lever.rule.id(),
            key: sha256(keys.as_bytes()),
            question: question(lever),
            menu: levers.iter().map(|it| [it.rule.id().to_owned(), question(it)]).collect(),
            comes_first: is_on_lever && !has_events,
            heading: lever.rule.heading(),
            columns: LeverColumn::all_of(lever, draft, &Vec::from_iter(&scenarios)),
            rows,
            assumption: AssumptionMenu::of(lever, draft),
            n_runs: 0,
            footnote: "Simulating\u{2026}".to_owned(),
            alternatives: Vec::new(),
        };
        Some(LeverPlan { table, scenarios, has_events })
    }

    /// Returns whether the cache has the figures of every row for `n_runs` runs.
    pub(in crate::results) fn is_known(
        &self,
        cache: &Cache,
        n_runs: usize,
        stop: &AtomicBool,
    ) -> bool {
        let reader = RowReader { cache, columns: &self.table.columns, n_runs, stop };
        self.scenarios.iter().all(|it| reader.is_known(it))
    }

    /// Returns the table with figures from up to `n_runs` runs for each row. With 0, the cells are
    /// marked as pending.
    pub(in crate::results) fn fill_in(
        self,
        cache: &Cache,
        n_runs: usize,
        stop: &AtomicBool,
    ) -> Result<LeverTable, Halt> {
        let LeverPlan { mut table, scenarios, has_events } = self;
        if n_runs == 0 {
            for row in &mut table.rows {
                row.cells.resize_with(table.columns.len(), LeverCell::pending);
            }
            return Ok(table);
        }

        let reader = RowReader { cache, columns: &table.columns, n_runs, stop };
        let mut figures = Vec::new();
        for scenario in &scenarios {
            figures.push(reader.figures(scenario)?);
        }
        for (at, column) in table.columns.iter().enumerate() {
            let values: Vec<_> = figures.iter().map(|row| row.values[at]).collect();
            for (row, cell) in table.rows.iter_mut().zip(column.cells(&values, &scenarios[0])) {
                row.cells.push(cell);
            }
        }

        let has_waits = table.columns.iter().any(LeverColumn::is_wait);
        let most = if has_waits { n_runs } else { n_runs.min(cache.n_first_runs()) };
        let events = if has_events { " without the events" } else { "" };
        table.footnote = format!(
            "Means of up to {}{events}, not a forecast.",
            count_of(most as u64, "simulation")
        );
        for gap in distinct(figures.iter().flat_map(|row| &row.gaps)) {
            table.footnote += &format!(" {}.", capital(gap));
        }
        Ok(LeverTable { n_runs, ..table })
    }
}

impl LeverTable {
    /// Returns the texts of the table, with the headings first.
    pub(crate) fn texts(&self) -> Vec<Vec<String>> {
        let mut lines = vec![vec![self.heading.to_owned()]];
        lines[0].extend(self.columns.iter().map(|it| it.label.clone()));
        for row in &self.rows {
            let cells = row.cells.iter().map(|it| it.text.clone());
            lines.push([row.label.clone()].into_iter().chain(cells).collect());
        }
        lines
    }
}

/// Returns the name of the body whose rule the lever varies, such as `the board`; empty if the
/// lever concerns no body.
fn name_of_body(lever: &Lever, scenario: &Scenario) -> String {
    lever.step.map(|(_, body)| with_article(&scenario.called(&body.name))).unwrap_or_default()
}

/// Builds a row without figures, and its scenario, for each value of a lever. Skips values that
/// make the rules invalid, and puts the baseline first if no row equals it.
fn rows_of(lever: &Lever, sides: &[Arc<Side>; 2], path: &Path) -> Vec<(LeverRow, Scenario)> {
    let [baseline, draft] = sides.each_ref().map(|side| &side.scenario);
    let row_of = |value: String, label: String, scenario: Scenario| {
        let is_chosen = value == lever.proposed.text;
        let role = if scenario.resolved == baseline.resolved {
            "now"
        } else if is_chosen {
            "proposed"
        } else {
            ""
        };
        let key = sha256(scenario.resolved.as_bytes());
        (LeverRow { key, value, label, role, is_chosen, cells: Vec::new() }, scenario)
    };

    let mut rows = Vec::new();
    for value in lever.values() {
        let is_draft = value.text == lever.proposed.text;
        let scenario =
            if is_draft { Some(draft.clone()) } else { load_with(lever, &value, baseline, path) };
        rows.extend(scenario.map(|it| row_of(value.text, value.label, it)));
    }

    if rows.iter().all(|(_, it)| it.resolved != baseline.resolved) {
        rows.insert(0, row_of(PRESENT_RULES.to_owned(), "The rules".to_owned(), baseline.clone()));
    }
    rows
}

/// Loads the draft with the lever set to `value`, and with the baseline's unit of value and prices.
/// Returns `None` if the result is invalid.
fn load_with(
    lever: &Lever,
    value: &LeverValue,
    baseline: &Scenario,
    path: &Path,
) -> Option<Scenario> {
    let text = lever.draft_with(value).ok()?;
    let (scenario, _) = Scenario::load_text(path, &text, &[]).ok()?;

    let shared = scenario.edits_to_share_defaults(baseline);
    if shared.is_empty() {
        return Some(scenario);
    }
    Some(Scenario::load_text(path, &text, &shared).ok()?.0)
}

impl AssumptionMenu {
    fn of(lever: &Lever, draft: &Scenario) -> Option<AssumptionMenu> {
        let assumption = lever.assumption()?;
        let label = assumption.describe(draft)?;
        let mut options = assumption.options(draft);

        let listed = options.iter().find(|[_, own]| *own == label);
        let value = listed.map(|[value, _]| value.clone()).unwrap_or_default();
        if value.is_empty() {
            options.insert(0, [String::new(), label.clone()]);
        }
        Some(AssumptionMenu { lead: assumption.lead(draft), value, label, options })
    }
}
