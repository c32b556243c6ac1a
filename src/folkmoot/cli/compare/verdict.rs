//! Selects the differences that matter most, and words them.

use super::robustness;
use crate::cli::number_format::{difference_suffix, display_factor, in_currency};
use crate::cli::trace_text::wrapped;
use crate::experiment::brief::Criterion;
use crate::experiment::compare::{Contrast, LEVEL, Pair};
use crate::export::brief::alerts::describe_alerts;
use crate::export::brief::numbers::describe_shortfall_period;
use crate::metrics::{self, NET_LOSS, Unit, control_metrics};
use crate::report::CompareReport;
use folkmoot_base::format::{self, count_of, count_with};

const GROSS_LOSS: &str = "drained_share";

/// The metrics of power and throughput that come first, before the money lost.
const LEADING: [&str; 5] = [
    "formal_power_top",
    "delivered_value_per_month",
    "delay_median_days",
    "delay_p90_days",
    "funder_shortfall",
];

/// Rows of the table without `--all`.
const MAX_ROWS: usize = 10;

/// Differences that the verdict states; it only counts the rest.
const MAX_STATED_DIFFS: usize = 5;

/// Returns the opening paragraphs: what must be said first, and the findings on each rule set
/// against the first.
pub(crate) fn describe_findings(report: &CompareReport) -> Vec<String> {
    let scenarios = Vec::from_iter(report.variants.iter().map(|variant| &variant.scenario));
    let names = Vec::from_iter(report.variants.iter().map(|variant| variant.label.clone()));
    let alerts = describe_alerts(&scenarios, &names, &|set, id| {
        Some(report.comparison.summaries.get(set)?.get(id)?.mean)
    });
    let pairs = report.comparison.pairs.iter().filter(|pair| pair.of[0] == 0);
    let findings = pairs.map(|pair| match &report.comparison.coverage {
        Some(coverage) => robustness::render_verdicts(report, pair, coverage),
        None => wrapped(&describe_verdict(report, pair), ""),
    });
    let remark = robustness::describe_gaps(report).map(|remark| wrapped(&remark, ""));
    alerts.iter().map(|alert| wrapped(alert, "")).chain(findings).chain(remark).collect()
}

/// Returns what a metric is called: a criterion of the brief has its label, and a measure of
/// dependence its period too.
pub(crate) fn metric_name(report: &CompareReport, id: &str) -> String {
    let Some(row) = Criterion::EVERY.iter().find(|row| row.id() == id) else {
        return metrics::name(id);
    };
    let scenarios = Vec::from_iter(report.variants.iter().map(|variant| &variant.scenario));
    match row {
        Criterion::Shortfall => {
            format!("{} ({})", row.name(), describe_shortfall_period(&scenarios))
        }
        Criterion::Dependence => {
            format!(
                "{} ({} days)",
                row.name(),
                format::short(scenarios[0].organisation.leverage.horizon.in_days())
            )
        }
        _ => row.name(),
    }
}

/// States in one or two sentences which headline metrics differ significantly, in which direction
/// and by how much.
///
/// Metrics chosen with `--metrics` take the place of the headline metrics.
fn describe_verdict(report: &CompareReport, pair: &Pair) -> String {
    let [a, b] = report.labels(pair);
    let kind = if report.has_chosen_metrics { "chosen" } else { "headline" };
    let main = Vec::from_iter(
        headline_contrasts(report, pair).into_iter().filter(|it| is_significant(it)),
    );
    let n_others = pair.contrasts.iter().filter(|it| is_significant(it)).count() - main.len();
    if main.is_empty() {
        let runs = count_of(report.replicates, "run");
        let none = format!("No {kind} metric differs significantly between {a} and {b} in {runs}.");
        return match n_others {
            0 => none,
            n => format!("{none} {}.", count_with(n, "other metric does", "other metrics do")),
        };
    }
    let number = count_of(main.len(), &format!("{kind} metric"));
    let lead = if main.len() > MAX_STATED_DIFFS { ", among them" } else { "" };
    let stated: Vec<String> = main
        .iter()
        .take(MAX_STATED_DIFFS)
        .map(|contrast| describe_difference(report, pair, contrast))
        .collect();
    let is_unchanged_loss = |contrast: &Contrast| {
        is_loss(report, contrast)
            && !is_significant(contrast)
            && contrast.paired.is_some_and(|loss| loss.a.max(loss.b) > 0.0)
    };
    let loss = if pair.contrasts.iter().any(is_unchanged_loss) {
        " The money lost does not differ significantly."
    } else {
        ""
    };
    format!(
        "Compared with {a}, {b} differs significantly in {number}{lead}: {}.{loss}",
        stated.join("; ")
    )
}

/// Returns the headline metrics that differ, in the order in which they are stated.
pub(crate) fn headline_contrasts<'p>(report: &CompareReport, pair: &'p Pair) -> Vec<&'p Contrast> {
    let mut main = ranked_differences(pair);
    main.retain(|contrast| is_verdict_metric(report, contrast));
    main.sort_by_key(|contrast| {
        let is_minor = contrast.no_credit.is_some() || is_too_small_to_count(report, contrast);
        (is_minor, lead_rank(report, contrast), report.metric(contrast).better.more().is_none())
    });
    main
}

/// Whether a difference in power or in a wait is below the threshold from which a brief counts it.
fn is_too_small_to_count(report: &CompareReport, contrast: &Contrast) -> bool {
    let row = [Criterion::Power, Criterion::Wait, Criterion::Long]
        .into_iter()
        .find(|row| row.id() == report.metric(contrast).id);
    row.zip(contrast.paired)
        .is_some_and(|(row, paired)| paired.difference.abs() < row.threshold(0.0))
}

/// Returns the rows of the short table: power, throughput and the money lost, the other significant
/// headline metrics, then the largest other differences.
pub(crate) fn largest_differences<'p>(report: &CompareReport, pair: &'p Pair) -> Vec<&'p Contrast> {
    let mut rows = ranked_differences(pair);
    // Without controls, the net loss only repeats the share stolen.
    rows.retain(|contrast| {
        report.metric(contrast).id != NET_LOSS || is_verdict_metric(report, contrast)
    });
    rows.sort_by_key(|contrast| {
        (
            lead_rank(report, contrast),
            !(is_significant(contrast) && is_verdict_metric(report, contrast)),
        )
    });
    rows.truncate(MAX_ROWS);
    rows
}

/// Whether the runs show any difference, significant or not.
pub(crate) fn differs(contrast: &Contrast) -> bool {
    contrast
        .paired
        .is_some_and(|paired| paired.p.map_or(paired.difference.abs() > 0.0, |p| p < 1.0))
}

/// Returns the metrics that differ: the significant ones first, and within each part the largest
/// effect first.
fn ranked_differences(pair: &Pair) -> Vec<&Contrast> {
    // In standard deviations between runs, so that units can be compared. A difference that never
    // varies is infinitely large.
    let size = |contrast: &Contrast| {
        contrast.paired.map_or(0.0, |paired| paired.difference.abs() / paired.spread())
    };
    let mut rows: Vec<&Contrast> =
        pair.contrasts.iter().filter(|contrast| differs(contrast)).collect();
    rows.sort_by(|one, other| {
        is_significant(other).cmp(&is_significant(one)).then(size(other).total_cmp(&size(one)))
    });
    rows
}

/// Whether a difference is significant after Holm's adjustment.
pub(crate) fn is_significant(contrast: &Contrast) -> bool {
    contrast.p_holm.is_some_and(|p| p <= 1.0 - LEVEL)
}

/// Whether the verdict is about this metric.
pub(crate) fn is_verdict_metric(report: &CompareReport, contrast: &Contrast) -> bool {
    let metric = report.metric(contrast);
    let controls = control_metrics(report.variants.iter().map(|variant| &variant.scenario));
    let is_superseded = metric.id == GROSS_LOSS && controls.contains(&NET_LOSS);
    report.has_chosen_metrics
        || controls.contains(&metric.id.as_str())
        || LEADING.contains(&metric.id.as_str())
        || metric.is_plain() && metric.is_headline && !is_superseded
}

/// Returns the place of a metric among those that come first; the others follow.
pub(crate) fn lead_rank(report: &CompareReport, contrast: &Contrast) -> usize {
    let leading = LEADING.iter().position(|id| *id == report.metric(contrast).id);
    leading.unwrap_or(LEADING.len() + usize::from(!is_loss(report, contrast)))
}

/// Whether this is the money lost: net of recovery where controls are in use.
fn is_loss(report: &CompareReport, contrast: &Contrast) -> bool {
    [NET_LOSS, GROSS_LOSS].contains(&report.metric(contrast).id.as_str())
        && is_verdict_metric(report, contrast)
}

/// Formats one difference: `typical wait for a decision, 41.9 days longer (worse)`.
pub(crate) fn describe_difference(
    report: &CompareReport,
    pair: &Pair,
    contrast: &Contrast,
) -> String {
    let name = metric_name(report, &report.metric(contrast).id);
    format!("{name}, {}{}", describe_size(report, contrast), describe_side(report, pair, contrast))
}

/// Says whether a difference is for the better: ` (worse)`.
fn describe_side(report: &CompareReport, pair: &Pair, contrast: &Contrast) -> String {
    let is_higher = contrast.paired.is_some_and(|paired| paired.difference > 0.0);
    match (report.metric(contrast).better.more().map(|more| more == is_higher), contrast.no_credit)
    {
        (Some(is_better), Some(why)) => format!(
            " (no credit: {} {})",
            report.labels(pair)[usize::from(is_better)],
            why.reason()
        ),
        (Some(true), None) => " (better)".to_owned(),
        (Some(false), None) => " (worse)".to_owned(),
        (None, _) => String::new(),
    }
}

/// Formats the size of a difference: `41.9 days longer`.
pub(crate) fn describe_size(report: &CompareReport, contrast: &Contrast) -> String {
    let metric = report.metric(contrast);
    let is_higher = contrast.paired.is_some_and(|paired| paired.difference > 0.0);
    let difference = format_difference(report, contrast);
    let size = difference.split(" (").next().unwrap_or_default().trim_start_matches(['+', '-']);
    let (up, down) =
        if matches!(metric.unit, Unit::Days) { ("longer", "shorter") } else { ("higher", "lower") };
    let direction = if is_higher { up } else { down };
    // Value has no unit that a reader knows.
    let relative = contrast
        .paired
        .filter(|_| metric.unit == Unit::MeritPerMonth)
        .and_then(|value| value.relative_change());
    let absolute = || format!("{size}{}", difference_suffix(metric.unit));
    let size = relative.map_or_else(absolute, |change| format::whole_percent(change.abs()));
    format!("{size} {direction}")
}

/// The difference with a sign and its interval, all three with the digits that help the largest.
/// Shares are in points.
pub(crate) fn format_difference(report: &CompareReport, contrast: &Contrast) -> String {
    let Some(paired) = contrast.paired else { return String::new() };
    let unit = report.metric(contrast).unit;
    let factor = display_factor(unit);
    let ends = paired
        .interval
        .map_or((paired.difference, paired.difference), |interval| (interval.low, interval.high));
    let size = factor * paired.difference.abs().max(ends.0.abs()).max(ends.1.abs());
    let places =
        if size > 0.0 { format::places(size, &[99.5, 9.95, 0.095, 0.0095, 0.00095]) } else { 0 };
    let shown = |number: f64| format::signed(&format::fixed(factor * number, places));
    let interval = paired
        .interval
        .map(|interval| format!(" ({} to {})", shown(interval.low), shown(interval.high)));
    in_currency(&report.variants[0].scenario.currency, unit, &shown(paired.difference))
        + &interval.unwrap_or_default()
}
