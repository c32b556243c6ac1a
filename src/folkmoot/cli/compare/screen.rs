//! The screen of `compare`: the grids of the form, and what `--all` adds.

use super::robustness;
use crate::cli::number_format::aligned_table;
use crate::cli::reports::form_text::{render_columns, render_grids};
use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::report::CompareReport;
use folkmoot_analysis::compare::finding::Finding;
use folkmoot_analysis::compare::view::{View, heading};
use folkmoot_analysis::report::form::{ComparisonForm, Grid};
use folkmoot_base::format::distinct;
use folkmoot_base::text::message_line;

/// Renders what stands above the simulated grids, for a reader who waits at a terminal.
pub(super) fn render_rules(form: &ComparisonForm, all: bool) -> String {
    let mut grids = form.grids(all);
    grids.retain(Grid::precedes_results);
    render_columns(form) + &render_grids(&grids)
}

/// Renders the form. If the reader `has_rules` already, only the rest follows.
pub(super) fn render(
    report: &CompareReport,
    form: &ComparisonForm,
    has_rules: bool,
    all: bool,
) -> String {
    let mut text = if has_rules { String::new() } else { render_rules(form, all) };
    let mut rest = form.grids(all);
    rest.retain(|grid| !grid.precedes_results());
    text += &render_grids(&rest);

    text.extend(robustness::describe_skipping(report).map(|it| wrapped_after(" ", &it, " ")));
    if !all {
        return text + "\nMore figures, and the votes that each step needs: --all\n";
    }

    for other in 1..report.variants.len() {
        text += &render_findings(&report.view([0, other]), !report.has_chosen_metrics);
    }
    text
}

/// Renders what a researcher should know of two rule sets, with every finding if it `has_table`.
fn render_findings(view: &View, has_table: bool) -> String {
    let [from, to] = &view.names;
    let sentence = |text: &str, margin| wrapped(&message_line(text), margin);
    let row = |it: &&Finding| {
        let [before, after] = it.levels();
        [format!("  {}", message_line(&it.quantity.label)), before, after, it.answer_with_count()]
    };

    let mut text = String::new();
    for (block, rows) in view.blocks.iter().zip(view.shown()) {
        if has_table {
            text += &sentence(&heading(block.attack.as_deref()), "");
            text += &aligned_table(rows.iter().map(row));
        }

        let counting = rows.iter().filter(|it| it.counts());
        let reasons = distinct(counting.filter_map(|it| it.describe_missing_credit([from, to])));
        text.extend(block.alerts.iter().map(|alert| sentence(alert, "  ")));
        text.extend(reasons.iter().map(|why| sentence(&format!("No verdict: {why}."), "  ")));
    }

    text.extend(view.who_gains.iter().map(|it| sentence(it, "")));
    let question = view.first_question().and_then(|it| it.describe());
    text.extend(question.map(|it| sentence(&format!("Find out first: {it}"), "")));
    if text.is_empty() { text } else { sentence(&format!("From {from} to {to}"), "") + &text }
}
