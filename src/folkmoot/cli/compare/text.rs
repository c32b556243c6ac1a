//! Renders what `compare --all` adds to the first screen: every metric, and the requests that ended
//! differently.

use super::robustness;

use crate::cli::balance_text;
use crate::cli::number_format::{aligned_table, display_factor, in_currency, value, with_unit};
use crate::cli::trace_text::wrapped;
use crate::report::{Alternative, CompareReport};
use folkmoot_analysis::compare::comparison::{Change, Contrast, Pair};
use folkmoot_base::format::{self, count_of};
use folkmoot_engine::metrics::Unit;
use folkmoot_explain::words;

/// The most kinds of changed outcome that are listed one by one.
const MAX_LISTED_CHANGES: usize = 6;

pub(super) fn render(report: &CompareReport) -> String {
    let first = &report.variants[0].scenario;
    let n = report.replicates;
    let days = words::length(first.clock, first.horizon);
    let mut text = robustness::render_verdicts(report) + "\n";
    for (letter, variant) in ('A'..).zip(report.variants) {
        text += &format!("{letter}  {}: {}\n", variant.label, report.run_command(variant));
    }
    text += &format!(
        "\n{} of {days} each, with common random numbers, seed {}.\n\
         In brackets: 95 % intervals. p: Holm-adjusted. pairing: variance reduction from pairing the runs.\n",
        count_of(n, "run"),
        first.seed
    );

    let has_value = report
        .comparison
        .standings
        .iter()
        .any(|standing| standing.metric.unit == Unit::MeritPerMonth);
    if has_value || report.value_unit().is_none() {
        text += &format!("{}\n", report.describe_value_unit());
    }
    text.extend(
        report
            .honest
            .as_ref()
            .map(|_| "The tables below include the attack; `--honest` leaves it out.\n"),
    );

    for (letter, balance) in ('A'..).zip(&report.comparison.balances) {
        text += &format!(
            "\nPower in {letter}\n{}{}",
            balance_text::render_headline(balance),
            balance_text::render_table(balance, false, balance_text::MAX_GROUPS)
        );
    }

    for pair in &report.comparison.pairs {
        text += &pair_section(report, pair);
    }
    if report.variants.len() > 2 {
        text += &render_best_run_shares(report);
    }
    text
}

fn letter(which: usize) -> char {
    ('A'..).nth(which).unwrap_or('?')
}

fn pair_section(report: &CompareReport, pair: &Pair) -> String {
    let [a, b] = pair.of.map(letter);
    let shown: Vec<_> =
        pair.contrasts.iter().filter(|contrast| contrast.paired.is_some()).collect();
    let rows: Vec<[String; 9]> =
        shown.iter().map(|contrast| contrast_row(report, pair, contrast)).collect();

    let [one, other] = report.labels(pair);
    let mut text = format!("\n{b} - {a}: what changes from {one} to {other}\n\n");
    let last = if report.comparison.coverage.is_some() { "verdict" } else { "" };
    let head = [
        "metric",
        &a.to_string(),
        &b.to_string(),
        "difference",
        "runs",
        "pairing",
        "p",
        "best",
        last,
    ]
    .map(str::to_owned);
    if !rows.is_empty() {
        text += &aligned_table(std::iter::once(head).chain(rows));
    }

    if let Some(ids) = report.ids_where(pair, |contrast| contrast.paired.is_none()) {
        text += &wrapped(
            &format!("Not compared, because no run has a value under both rule sets: {ids}."),
            "",
        );
    }
    if let Some(warning) = report.partial_warning(pair) {
        text += &wrapped(&format!("warning: {warning}"), "");
    }
    text + &render_changed_outcomes(report, pair)
}

fn contrast_row(report: &CompareReport, pair: &Pair, contrast: &Contrast) -> [String; 9] {
    let standing = &report.comparison.standings[contrast.metric];
    let metric = &standing.metric;
    let Some(paired) = contrast.paired else { return [const { String::new() }; 9] };
    let [a, b] = [paired.a, paired.b].map(|mean| {
        in_currency(
            &report.variants[0].scenario.currency,
            metric.unit,
            &with_unit(metric.unit, mean),
        )
    });

    let ratio = paired
        .variance_ratio
        .map_or_else(String::new, |ratio| format!("x{}", value(Unit::Count, ratio)));
    let best = pair.of.map(|which| {
        standing
            .best
            .get(which)
            .map(|share| format!("{} {}", letter(which), format::whole_percent(*share)))
    });
    let best = if contrast.no_credit.is_some() {
        "no verdict".to_owned()
    } else {
        best.into_iter().flatten().collect::<Vec<_>>().join(", ")
    };
    let p = contrast.p_holm.map_or_else(String::new, format::p_value);

    [
        metric.id.clone(),
        a,
        b,
        format_difference(report, contrast),
        format::count(paired.n),
        ratio,
        p,
        best,
        contrast.robustness.as_ref().map_or_else(String::new, |found| found.verdict.words()),
    ]
}

/// Formats a difference with its sign and its interval, all with the decimals that suit the largest
/// of the three numbers. Shares are in percentage points.
fn format_difference(report: &CompareReport, contrast: &Contrast) -> String {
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

/// Renders a table of the share of runs in which each rule set is best, by metric.
fn render_best_run_shares(report: &CompareReport) -> String {
    let head = [
        "metric".to_owned(),
        (0..report.variants.len()).map(|which| format!("{:<6}", letter(which))).collect(),
    ];
    let contrasts = || report.comparison.pairs.iter().flat_map(|pair| &pair.contrasts);
    let earns_credit = |metric: usize| {
        contrasts().all(|contrast| contrast.metric != metric || contrast.no_credit.is_none())
    };
    let credited =
        report.comparison.standings.iter().enumerate().filter(|(metric, _)| earns_credit(*metric));
    let listed = credited.map(|(_, standing)| standing);
    let rows = listed.filter(|standing| !standing.best.is_empty()).map(|standing| {
        let shares = standing.best.iter().map(|share| format::whole_percent(*share));
        [standing.metric.id.clone(), shares.map(|share| format!("{share:<6}")).collect()]
    });
    format!(
        "\nShare of runs in which each rule set is best\n\n{}",
        aligned_table(std::iter::once(head).chain(rows))
    )
}

fn render_changed_outcomes(report: &CompareReport, pair: &Pair) -> String {
    let changes = &pair.changes;
    let [a, b] = pair.of.map(letter);
    let [one, other] = changes.submitted;
    let both = changes.matched;
    let changed = changes.changed;
    let mut text = format!(
        "\n{one} requests were submitted in {a}, {other} in {b}, {both} of them in both.\n\
         The outcome changed for {changed} of these requests, over all runs.\n"
    );
    let kinds = changes.kinds();
    for change in kinds.iter().take(MAX_LISTED_CHANGES) {
        text += &describe_change(change, pair.of.map(|which| &report.variants[which]), [a, b]);
    }
    let rest: u64 = kinds.iter().skip(MAX_LISTED_CHANGES).map(|change| change.n).sum();
    if rest > 0 {
        text +=
            &format!("  {rest} more changed in {} other ways.\n", kinds.len() - MAX_LISTED_CHANGES);
    }
    text
}

/// Returns a stored description with the screen's word for a stage. The stored text must stay as
/// it is, because a resumed comparison groups its changes by it.
fn with_step(stored: &str) -> String {
    stored.replacen("stage ", "step ", 1)
}

fn describe_change(change: &Change, variants: [&Alternative; 2], letters: [char; 2]) -> String {
    let ends =
        change.outcomes.map(|outcome| outcome.map_or("still open at the end", words::outcome));
    let [a, b] = letters;
    let mut text = format!("\n  {} {} in {a}, {} in {b}", change.n, ends[0], ends[1]);
    if change.harmful > 0 {
        text += &format!(" ({} of them harmful)", change.harmful);
    }
    // Where no stage ended otherwise, the endings say it all.
    if change.parted.iter().zip(ends).any(|(parted, end)| parted != end) {
        let [in_a, in_b] = change.parted.each_ref().map(|parted| with_step(parted));
        text += &format!(". In {a}, {in_a}; in {b}, {in_b}");
    }
    text += ".\n";
    let example = &change.example;
    text += &format!("  {} of replicate {}:\n", example.proposal, example.replicate);
    for ((letter, description), variant) in letters.iter().zip(&example.told).zip(variants) {
        text += &format!("    {letter}: {}.\n", with_step(description));
        text +=
            &format!("       {}\n", variant.trace_command(example.replicate, &example.proposal));
    }
    text
}
