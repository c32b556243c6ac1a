//! The section of a run's summary that reports what each stage did, with a table by kind and stage.

use crate::cli::number_format::{aligned_table, header_row};
use crate::cli::trace_text::wrapped;
use crate::report::RunReport;
use crate::report::stage_highlights::{
    deciding_body, describe_next, harmful_and_good_ended, stage_name, stages_with_totals,
};
use folkmoot_base::format;
use folkmoot_base::rules::{Asks, Next, Stage};
use folkmoot_engine::metrics::{StageCounts, StageTotals};
use folkmoot_engine::scenario::Scenario;

/// The fewest decisions, over all runs, of which a share is reported.
const MIN_DECISIONS_FOR_SHARE: u64 = 10;

/// Explains the columns whose headings are not enough.
const LEGEND: &str = "Harmful passed, good passed: shares of the harmful (thefts included) and good requests that finished \
                   this step. Decisive: the outcome would have been different without them; \"some member\" may be a \
                   different member each time.";

const NOT_MEASURABLE_LABEL: &str = "not measurable";

/// Renders the section; it is empty if no run finished.
pub(crate) fn render(scenario: &Scenario, report: &RunReport) -> String {
    let RunReport { stands_out: Some(sentences), stages, .. } = report else {
        return String::new();
    };

    let mut rows = vec![
        header_row(",,,,,still,harmful,good,,"),
        header_row(
            "  mean per run,entered,passed,stopped,lapsed,open,passed,passed,days,most often decisive",
        ),
    ];
    let mut notes = vec![LEGEND.to_owned()];
    for (at, (stage, totals)) in stages_with_totals(scenario, stages).enumerate() {
        if scenario.kinds.len() > 1 && (at == 0 || stages[at - 1].kind != totals.kind) {
            rows.push(vec![format!("  {}", scenario.called(&totals.kind)), String::new()]);
        }
        rows.push(stage_row(scenario, stage, totals));
        notes.extend(routing_notes(scenario, stage, totals));
    }

    if rows.iter().any(|row| row.last().is_some_and(|turned| turned == NOT_MEASURABLE_LABEL)) {
        let when = "if a step can end before everybody has responded, or if it compares requests";
        notes.insert(1, format!("Who was decisive is {NOT_MEASURABLE_LABEL} {when}."));
    }
    if scenario.changes.iter().any(|change| !change.never && !change.edits.is_empty()) {
        notes.push("A step is counted by its name, over all versions of the rules.".to_owned());
    }

    format!(
        "\nWhat did each rule do?\n{}\n{}{}",
        wrapped(sentences, "  "),
        aligned_table(rows),
        wrapped(&notes.join(" "), "  ")
    )
}

/// Notes the endings that lead elsewhere than their column heading suggests.
fn routing_notes(scenario: &Scenario, stage: &Stage, totals: &StageTotals) -> Vec<String> {
    let StageCounts { passed, stopped, lapsed, .. } = totals.counts;
    let endings = [
        ("passes", stage.on_pass, passed > 0 && stage.on_pass == Next::Reject),
        ("is stopped in", stage.on_block, stopped > 0 && stage.on_block != Next::Reject),
        ("lapses in", stage.on_lapse, lapsed > 0 && stage.on_lapse != Next::Reject),
    ];
    let said = |(ends, next, _)| {
        format!(
            "A request that {ends} {} is {}.",
            stage_name(scenario, totals),
            describe_next(scenario, totals, next)
        )
    };
    endings.into_iter().filter(|(.., is_news)| *is_news).map(said).collect()
}

fn stage_row(scenario: &Scenario, stage: &Stage, totals: &StageTotals) -> Vec<String> {
    let counts = &totals.counts;
    let mean = |sum: u64| match sum as f64 / totals.runs as f64 {
        _ if sum == 0 || totals.runs == 1 => format::count(sum),
        ..0.05 => "<0.1".to_owned(),
        mean => format::fixed(mean, 1),
    };

    // That a body of one group turns its own decisions is no news.
    let is_mixed =
        deciding_body(scenario, stage).is_some_and(|body| body.groups_in_any_version.len() > 1);
    let group = totals
        .top_group
        .as_ref()
        .filter(|_| is_mixed)
        .map(|name| scenario.called(name))
        .zip(totals.turned_by_top_group);
    let turned = match group.or(totals
        .turned_by_one
        .filter(|_| counts.ended() > 0)
        .map(|n| ("some member".to_owned(), n)))
    {
        None if counts.ended() > 0 && stage.mechanism.asks() != Asks::Nothing => {
            NOT_MEASURABLE_LABEL.to_owned()
        }
        None => "-".to_owned(),
        Some((_, 0)) => "nobody alone".to_owned(),
        Some((who, n)) if counts.ended() < MIN_DECISIONS_FOR_SHARE => {
            format!("{who}, {n} of {}", counts.ended())
        }
        Some((who, n)) => format!("{who}, {}", format_share(n, counts.ended())),
    };

    let [harmful, good] = harmful_and_good_ended(counts);
    let days = totals.days_mean.map_or_else(|| "-".to_owned(), |days| format::fixed(days, 1));
    let mut row = vec![format!(
        "{}{}",
        if scenario.kinds.len() > 1 { "    " } else { "  " },
        scenario.called(&stage.name)
    )];
    row.extend(
        [counts.came_in, counts.passed, counts.stopped, counts.lapsed, counts.open].map(mean),
    );

    // A pause tells no harmful proposal from a good one.
    let is_pause = stage.mechanism.asks() == Asks::Nothing && counts.passed == counts.ended();
    let share = |part, whole| match whole {
        _ if is_pause => "-".to_owned(),
        1..MIN_DECISIONS_FOR_SHARE => "too few".to_owned(),
        _ => format_share(part, whole),
    };
    row.extend([
        share(counts.passed_harmful, harmful),
        share(counts.passed_good, good),
        days,
        turned,
    ]);
    row
}

/// Formats `part` as a whole percentage of `whole`, or `-` if that is 0. Only none and all are
/// shown as 0 and 100.
fn format_share(part: u64, whole: u64) -> String {
    if whole == 0 { "-".to_owned() } else { format::whole_percent(part as f64 / whole as f64) }
}
