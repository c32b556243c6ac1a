//! The first screen of `compare`: for each rule set against the first, the answer and the levels behind it.

use super::robustness;
use crate::cli::habits_text;
use crate::cli::number_format::aligned_table;
use crate::cli::reports::authority_text::{render_bodies, render_differences, render_rows};
use crate::cli::reports::rights_text;
use crate::cli::trace_text::wrapped;
use crate::experiment::robustness::Verdict;
use crate::export::brief::numbers::duration_words;
use crate::report::CompareReport;
use crate::text::message_line;
use folkmoot_base::format::count_of;
use folkmoot_study::experiment::authority::Authority;
use folkmoot_study::experiment::finding::{Finding, Remark};
use folkmoot_study::experiment::view::{View, heading};

/// What fits three lines.
const MAX_ANSWER_LENGTH: usize = 280;
/// The rows of all tables together, and the fewest of one.
const MAX_ROWS: usize = 8;
const MIN_ROWS: usize = 4;

const MAX_LINES: usize = 40;
const MAX_DIFFERENCES: usize = 3;

const LEGEND: [(Verdict, &str); 3] = [
    (Verdict::Holds, "true in nine of ten plausible sets of assumptions"),
    (Verdict::MayVanish, "true in under nine of ten, but the opposite is rare"),
    (Verdict::Depends, "each side is ahead in some"),
];

/// Renders the screen; with `all` findings, it may be longer.
pub(super) fn render(report: &CompareReport, habits: &str, all: bool) -> String {
    let views: Vec<_> = (1..report.variants.len()).map(|other| report.view([0, other])).collect();
    let authority = report.rule_sets().authority();
    let table = |n_rows: usize| {
        if report.has_chosen_metrics { String::new() } else { changed_rows(&authority, n_rows) }
    };
    let habits = habits_text::render(habits);
    let question = views.iter().find_map(|view| view.first_question()?.describe());
    let mut advice = habits.clone();
    advice.extend(question.map(|it| wrapped(&message_line(&format!("Find out first: {it}")), "")));

    let screen = |n_rows, n_findings, advice: &str| {
        render_sized(report, &views, advice, &table(n_rows), n_findings)
    };
    if all {
        return screen(usize::MAX, usize::MAX, &advice);
    }

    // The table gives way first, down to two rows, and then the findings do.
    let most = (MAX_ROWS / views.len().max(1)).max(MIN_ROWS);
    let fewer_rows = (2..=Authority::MAX_ROWS).rev().map(|n_rows| (n_rows, most));
    let fewer_findings = (MIN_ROWS..most).rev().map(|n_findings| (2, n_findings));
    let sizes = fewer_rows.chain(fewer_findings).chain([(1, MIN_ROWS)]);
    let usual = sizes.map(|(n_rows, n_findings)| screen(n_rows, n_findings, &advice));

    // A crowded screen leaves the question, and then the lesser findings, to `--all`.
    let crowded = (2..=MIN_ROWS).rev().map(|n_findings| screen(1, n_findings, &habits));
    let fitting = usual.chain(crowded).find(|text| text.lines().count() <= MAX_LINES);
    fitting.unwrap_or_else(|| screen(1, MIN_ROWS, &advice))
}

/// Renders up to so many of the changed rows, and what else differs in the rules.
fn changed_rows(authority: &Authority, most: usize) -> String {
    let n_changed = authority.n_changed_rows();
    let mut table = authority.shown(most.min(n_changed));
    if most >= n_changed && !authority.table.has_phases {
        table.note.clear();
    }
    let text = render_rows(&table)
        + &render_bodies(&table, true)
        + &render_differences(&table, most.min(MAX_DIFFERENCES));
    if text.is_empty() { text } else { text + "\n" }
}

/// Renders the screen with a table after the first answer, and up to so many findings for each pair.
fn render_sized(
    report: &CompareReport,
    views: &[View],
    advice: &str,
    table: &str,
    most: usize,
) -> String {
    let all = most == usize::MAX;
    let tables = [table].into_iter().chain(std::iter::repeat(""));
    let mut text: String =
        views.iter().zip(tables).map(|(view, table)| section(view, table, most) + "\n").collect();
    text += advice;

    let remarks: Vec<_> = views
        .iter()
        .flat_map(|view| view.shown(most).concat())
        .filter_map(Finding::applicable_remark)
        .collect();
    let used = LEGEND.iter().filter(|(verdict, _)| remarks.contains(&Remark::Verdict(*verdict)));
    let first = &report.variants[0].scenario;
    let method = format!(
        "{} of {} each; not a forecast.",
        count_of(report.replicates, "run"),
        duration_words(first.clock.days(first.horizon))
    );
    let failed = report
        .comparisons()
        .flat_map(|it| report.variants.iter().zip(&it.failed))
        .filter(|(_, n)| **n > 0);
    let failed = failed
        .map(|(variant, n)| format!("{n} runs of {} failed and are not counted.", variant.label));
    let notes = used
        .map(|(verdict, meaning)| format!("{}: {meaning}.", verdict.words()))
        .chain([method])
        .chain(report.comparisons().find_map(|it| it.coverage.as_ref()?.describe_agreement()))
        .chain(failed)
        .chain(robustness::describe_gaps(report));
    text += &wrapped(&notes.collect::<Vec<_>>().join(" "), "");
    if all {
        text
    } else {
        text + "More: --all (every metric, with intervals, and the requests that ended differently)\n"
    }
}

fn section(view: &View, rules: &str, most: usize) -> String {
    let [from, to] = &view.names;
    let shown = view.shown(most);
    let answer = view.sentences(if most < usize::MAX { MAX_ANSWER_LENGTH } else { usize::MAX });
    let paragraph = |sentences: &[String], margin| {
        wrapped(&sentences.iter().map(|it| message_line(it)).collect::<Vec<_>>().join(" "), margin)
    };
    let row = |it: &Finding| {
        let [before, after] = it.levels();
        [format!("  {}", message_line(&it.quantity.label)), before, after, it.remark_with_count()]
    };
    let head = ["", "now", "proposed", ""].map(str::to_owned);
    let table = aligned_table([head].into_iter().chain(shown.concat().into_iter().map(row)));
    let mut lines = table.split_inclusive('\n');

    let mut text = format!(
        "{}\n{}\n",
        paragraph(&[format!("From {from} to {to}")], ""),
        paragraph(&answer, "")
    );
    text += rules;
    text += &rights_text::render_pair(&view.power);
    text.extend(lines.next());
    let mut who_gains =
        if view.has_losers || most == usize::MAX { view.who_gains.clone() } else { None };
    for (block, rows) in view.blocks.iter().zip(&shown) {
        text += &paragraph(&[heading(block.attack.as_deref())], "");
        text.extend(lines.by_ref().take(rows.len()));
        let reasons = view.describe_missing_credit(rows);
        let notes: Vec<_> =
            block.alerts.iter().cloned().chain(reasons).chain(who_gains.take()).collect();
        text.extend((!notes.is_empty()).then(|| paragraph(&notes, "  ")));
    }
    text
}
