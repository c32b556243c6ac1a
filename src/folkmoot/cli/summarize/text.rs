//! Text output of `summarize`: the main finding, then a table per metric.

use crate::cli::number_format::{
    aligned_table, more_line, n_listed, prefixed, standing_mark, unit_suffix, value, with_unit,
};
use crate::cli::reports::sweep_findings::{render_conditions, render_effect, render_refusals};
use crate::report::SummaryReport;
use crate::report::evidence::{has_replicates, interval_text, is_testable};
use crate::report::stored_sweep::survey_of;
use folkmoot_base::format;
use folkmoot_base::stats::RankedSetting;
use folkmoot_base::text::capital;
use folkmoot_engine::metrics::Unit;
use folkmoot_explain::words::list;
use folkmoot_plots::survey::{Response, SweepContext, shown_settings};
use folkmoot_runs::folder::MeanEstimate;
use folkmoot_runs::tables::{Answer, Measure, Over};

/// Renders the report.
pub(crate) fn render(report: &SummaryReport, context: SweepContext) -> String {
    let response = |it: &Answer| {
        Response::new(report.tables.metrics[it.metric].clone(), it.sights.clone(), &context)
    };
    let metrics = report.answers.iter().map(response).collect();
    let survey = survey_of(report.tables, &report.settings, metrics, context).for_readers();

    let mut text = render_refusals(&survey);
    if report.settings.along.is_empty() {
        for (answer, seen) in report.answers.iter().zip(&survey.metrics) {
            let sentence = match honest_mean(report, answer) {
                Some(honest) => describe_beside_honest(report, answer, honest),
                None => survey.describe_effect(seen),
            };
            text += &render_effect(&sentence, &report.metric_evidence(answer));
            text += &regret_note(report, answer);
        }
    } else {
        text += &confounding_note(report);
    }
    text += &render_conditions(&survey);

    text += &format!("\n{}\n", describe_runs(report));
    if report
        .answers
        .iter()
        .any(|answer| report.tables.metrics[answer.metric].unit == Some(Unit::MeritPerMonth))
    {
        text.extend(report.tables.about.value_unit_note.iter().map(|note| format!("{note}\n")));
    }
    for answer in &report.answers {
        let heading = metric_heading(&report.tables.metrics[answer.metric]);
        text += &format!("\n{heading}\n{}", aligned_table(setting_rows(report, answer)));
    }
    let n = report.settings.len();
    text + &prefixed("\n", &more_line(n, n_listed(n), "more settings in settings.csv"))
}

/// Returns a metric's mean with everybody honest, if the runs are attacked and their folder has it.
fn honest_mean<'a>(report: &SummaryReport<'a>, answer: &Answer) -> Option<&'a MeanEstimate> {
    report.tables.honest_means.as_ref()?.get(&report.tables.metrics[answer.metric].id)
}

/// Gives a metric's `honest` mean, and then that of the attacked runs.
fn describe_beside_honest(
    report: &SummaryReport,
    answer: &Answer,
    honest: &MeanEstimate,
) -> String {
    let measure = &report.tables.metrics[answer.metric];
    let attacked = match answer.sights[0].summary {
        Some(summary) => with_unit(measure.unit, summary.mean),
        None => "no value".to_owned(),
    };
    format!(
        "{}: {} if everybody is honest, {attacked} with the attack.",
        capital(&measure.shown()),
        with_unit(measure.unit, honest.mean)
    )
}

/// Explains that the grouping levers are confounded with others.
fn confounding_note(report: &SummaryReport) -> String {
    let [by, along] = [&report.settings.by, &report.settings.along]
        .map(|axes| report.axis_names(axes).join(", "));
    let all = format!("{by}, {along}").replace(", ", ",");
    format!(
        "Settings of {by} also differ in {along}: this design cannot separate their effects. `--by {all}` groups by \
         all of them.\n"
    )
}

/// Names the setting with the least regret across worlds; empty if that setting also has the best
/// mean.
fn regret_note(report: &SummaryReport, answer: &Answer) -> String {
    let differing = answer
        .least_regret()
        .filter(|(safest, _)| answer.best().is_some_and(|best| best != *safest));
    let Some((safest, regret)) = differing else { return String::new() };
    let unit = report.tables.metrics[answer.metric].unit;
    let settings = report.settings.shown(report.tables, safest);
    format!(
        "  Least regret: {settings}, at most {} behind the best setting in any world.\n",
        with_unit(unit, regret)
    )
}

/// Describes the runs, the intervals and the marks.
fn describe_runs(report: &SummaryReport) -> String {
    let tables = report.tables;
    let settings = &report.settings;
    let n = settings.len();
    let runs = tables.n_rows();
    let names: Vec<String> =
        settings.by.iter().map(|&axis| tables.axes[axis].short.clone()).collect();
    let of = if names.is_empty() {
        "runs of one scenario".to_owned()
    } else {
        format!("{n} settings of {}", list(&names))
    };
    let worlds = if settings.n_worlds > 1 {
        format!(" in {} worlds", settings.n_worlds)
    } else {
        String::new()
    };
    let beside = prefixed(", ", &settings.beside());

    let mut text =
        format!("{}: {of}{worlds}{beside}, {} in all. ", tables.about.name, count_runs(runs));
    if tables.failed > 0 {
        let are = if tables.failed == 1 { "is" } else { "are" };
        text += &format!("{} failed and {are} not counted. ", count_runs(tables.failed as usize));
    }

    if report.answers.iter().any(|answer| has_replicates(&answer.sights)) {
        let over = match settings.over {
            Over::Draws => "draws of the other levers, which are held at their mean",
            over => over.word(),
        };
        text += &format!("In brackets: 95 % intervals of the mean over {over}.");
    }

    if n > 1
        && (report.has_chosen_baseline
            || report.answers.iter().any(|answer| has_replicates(&answer.sights)))
    {
        let zone = format::trimmed(100.0 * report.question.zone, 6);
        let from = settings.shown(tables, report.question.baseline);
        let pairing = if settings.are_paired() { ", with common random numbers" } else { "" };
        text += &format!("\nDifferences are from {from}{pairing}");
        if report
            .answers
            .iter()
            .any(|answer| answer.best().is_some() && is_testable(&answer.sights))
        {
            text += &format!(
                "; p is Holm-adjusted over the settings; near: within {zone} % of the best at 95 % confidence.\n* \
                     best mean; ~ not significantly worse. Unmarked settings are worse than the best (95 % simultaneous \
                     confidence)"
            );
        }
        text += ".";
    }
    text
}

fn count_runs(n: usize) -> String {
    if n == 1 { "one run".to_owned() } else { format::count_of(n, "run") }
}

fn metric_heading(measure: &Measure) -> String {
    let unit = prefixed(", ", measure.unit.map_or("", unit_suffix).trim());
    let way = measure
        .better
        .more()
        .map_or("", |more| if more { " (higher is better)" } else { " (lower is better)" });
    format!("{}{unit}{way}", measure.id)
}

/// Returns a metric's table, with a row for each setting. Columns that need several runs are
/// omitted if there is only one.
fn setting_rows(report: &SummaryReport, answer: &Answer) -> Vec<Vec<String>> {
    let measure = &report.tables.metrics[answer.metric];
    let n = report.settings.len();
    let several = has_replicates(&answer.sights);
    let has_best = n > 1 && several && !answer.near.is_empty();
    let differs = n > 1 && (several || report.has_chosen_baseline);

    let mut header: Vec<String> =
        report.settings.by.iter().map(|&axis| report.tables.axes[axis].name.clone()).collect();
    let names: &[&str] = if several {
        &["n", "mean", "by", "sd", "5 %", "25 %", "median", "75 %", "95 %"]
    } else {
        &["value"]
    };
    header.extend(names.iter().map(|name| (*name).to_owned()));
    if differs {
        header.push("difference".to_owned());
        header.extend(several.then(|| "p".to_owned()));
    }
    if has_best {
        header.push("near".to_owned());
        header.extend(
            (!answer.worlds.is_empty())
                .then_some(["worst", "regret"])
                .into_iter()
                .flatten()
                .map(str::to_owned),
        );
    }

    let mut rows = vec![header];
    for (setting, mut row) in
        shown_settings(&report.settings.cells[..n_listed(n)]).into_iter().enumerate()
    {
        let cells = statistics_cells(measure, &answer.sights[setting], is_testable(&answer.sights));
        row.extend(if several { cells.to_vec() } else { vec![cells[1].clone()] });
        if differs {
            row.extend(difference_cells(measure, answer, setting).into_iter().take(if several {
                2
            } else {
                1
            }));
        }
        if has_best {
            row.push(if answer.near[setting] { "yes" } else { "" }.to_owned());
            let worst = answer.worlds.get(setting).copied().flatten();
            row.extend(
                worst
                    .into_iter()
                    .flat_map(|worst| [worst.mean, worst.regret])
                    .map(|worst| value(measure.unit, worst)),
            );
        }
        rows.push(row);
    }

    if let Some(honest) = honest_mean(report, answer) {
        add_honest_row(&mut rows, measure, honest, several);
    }
    rows
}

/// Names the only row of a metric's table as that of the attack, and puts the honest mean above it.
fn add_honest_row(
    rows: &mut Vec<Vec<String>>,
    measure: &Measure,
    honest: &MeanEstimate,
    has_statistics: bool,
) {
    let mean = value(measure.unit, honest.mean) + &interval_text(measure.unit, honest.interval);
    let method = honest.interval.map_or("", |interval| interval.method.name()).to_owned();
    let mut cells = if has_statistics { vec![String::new(), mean, method] } else { vec![mean] };
    cells.resize(rows[0].len(), String::new());

    rows.insert(1, cells);
    for (row, label) in rows.iter_mut().zip(["", "everybody honest", "with the attack"]) {
        row.insert(0, label.to_owned());
    }
}

fn statistics_cells(measure: &Measure, sight: &RankedSetting, marked: bool) -> [String; 9] {
    let Some(summary) = &sight.summary else {
        let mut cells = [const { String::new() }; 9];
        (cells[0], cells[1]) = ("0".to_owned(), "no value".to_owned());
        return cells;
    };
    let shown = |number: f64| value(measure.unit, number);
    let mark = if marked { standing_mark(sight) } else { "" };
    let mean = shown(summary.mean) + &interval_text(measure.unit, summary.interval) + mark;
    let by = summary.interval.map_or("", |interval| interval.method.name());
    let [a, b, c, d, e] =
        [summary.q05, summary.q25, summary.q50, summary.q75, summary.q95].map(shown);
    [
        summary.n.to_string(),
        mean,
        by.to_owned(),
        summary.sd.map(shown).unwrap_or_default(),
        a,
        b,
        c,
        d,
        e,
    ]
}

fn difference_cells(measure: &Measure, answer: &Answer, setting: usize) -> [String; 2] {
    let Some(contrast) = answer.contrasts[setting] else {
        return ["baseline".to_owned(), String::new()];
    };
    let Some(paired) = contrast.paired else { return ["no paired runs".to_owned(), String::new()] };
    let difference =
        value(measure.unit, paired.difference) + &interval_text(measure.unit, paired.interval);
    [difference, contrast.p_holm.map_or_else(String::new, format::p_value)]
}
