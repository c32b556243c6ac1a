//! Text output of `compare`.

use super::variant::Variant;
use super::{Report, verdict};
use crate::cli::number_format::{aligned, count, factor, full, in_currency, value};
use crate::cli::trace_text::wrapped;
use crate::experiment::compare::{Change, Contrast, Pair};
use crate::metrics::Unit;
use crate::story::words;
use folkmoot_base::format;

/// Kinds of change that are told one by one.
const TOLD: usize = 6;

/// The whole.
pub fn of(report: &Report) -> String {
    let first = &report.variants[0].scenario;
    let (n, days) = (report.replicates, words::length(first.clock, first.horizon));
    let mut text: String = report.verdict.pairs.iter().map(|pair| wrapped(&verdict::of(report, pair), "") + "\n").collect();
    for (letter, variant) in ('A'..).zip(report.variants) {
        text += &format!("{letter}  {}: {}\n", variant.label, variant.run(n));
    }
    text += &format!(
        "\n{} of {days} each, with common random numbers, seed {}.\n\
         In brackets: 95 % intervals. p: Holm-adjusted. pairing: variance reduction from pairing the runs.\n",
        count(n as usize, "run", "runs"),
        first.seed
    );
    for (variant, failed) in report.variants.iter().zip(&report.verdict.failed).filter(|(_, failed)| **failed > 0) {
        text += &format!("{failed} runs of {} failed and are not counted.\n", variant.label);
    }
    for pair in &report.verdict.pairs {
        text += &of_pair(report, pair);
    }
    if report.variants.len() > 2 {
        text += &bests(report);
    }
    text
}

fn letter(which: usize) -> char {
    ('A'..).nth(which).unwrap_or('?')
}

fn of_pair(report: &Report, pair: &Pair) -> String {
    let [a, b] = pair.of.map(letter);
    let compared: Vec<&Contrast> = pair.contrasts.iter().filter(|contrast| contrast.paired.is_some()).collect();
    let differing = compared.iter().filter(|contrast| verdict::differs(contrast)).count();
    let same = if report.shows_all { 0 } else { compared.len() - differing };
    let shown = if report.shows_all { compared } else { verdict::largest(report, pair) };
    let rows: Vec<[String; 8]> = shown.iter().map(|contrast| row(report, pair, contrast)).collect();
    let [one, other] = pair.of.map(|which| report.variants[which].label.as_str());
    let mut text = format!("\n{b} - {a}: what changes from {one} to {other}\n\n");
    let head = ["metric", &a.to_string(), &b.to_string(), "difference", "runs", "pairing", "p", "best"].map(str::to_owned);
    if !rows.is_empty() {
        text += &aligned(std::iter::once(head).chain(rows));
    }
    if shown.len() < differing {
        text += &format!("Showing {} of the {differing} metrics that differ; --all shows every metric.\n", shown.len());
    }
    match same {
        0 => {}
        1 => text += "One metric shows no difference.\n",
        n => text += &format!("{} show no difference.\n", crate::text::capital(&words::counted(n as u32, "metric"))),
    }
    if let Some(ids) = ids(report, pair, |contrast| contrast.paired.is_none()) {
        text += &wrapped(&format!("Not compared, because no run has a value under both rule sets: {ids}."), "");
    }
    if let Some(warning) = warning(report, pair) {
        text += &wrapped(&format!("warning: {warning}"), "");
    }
    text + &fates(report, pair)
}

/// Which metrics are compared over some runs only; `None` where every run has a value under both.
pub fn warning(report: &Report, pair: &Pair) -> Option<String> {
    let failed: u64 = pair.of.iter().map(|&which| report.verdict.failed[which]).sum();
    let ids = ids(report, pair, |contrast| contrast.paired.is_some_and(|paired| paired.n as u64 + failed < report.replicates))?;
    let mind = "these results describe only the runs that do, which may not be typical";
    Some(format!("not every run has a value of {ids} under both rule sets: {mind}"))
}

/// The metrics of which something is so; `None` if it is of none.
fn ids(report: &Report, pair: &Pair, so: impl Fn(&Contrast) -> bool) -> Option<String> {
    let id = |contrast: &Contrast| report.verdict.standings[contrast.metric].metric.id.clone();
    let ids: Vec<String> = pair.contrasts.iter().filter(|contrast| so(contrast)).map(id).collect();
    (!ids.is_empty()).then(|| ids.join(", "))
}

fn row(report: &Report, pair: &Pair, contrast: &Contrast) -> [String; 8] {
    let standing = &report.verdict.standings[contrast.metric];
    let metric = &standing.metric;
    let Some(paired) = contrast.paired else { return [const { String::new() }; 8] };
    let [a, b] = [paired.a, paired.b]
        .map(|mean| in_currency(&report.variants[0].scenario.currency, metric.unit, &full(metric.unit, mean)));
    let ratio = paired.variance_ratio.map_or_else(String::new, |ratio| format!("x{}", value(Unit::Count, ratio)));
    let best =
        pair.of.map(|which| standing.best.get(which).map(|share| format!("{} {}", letter(which), format::whole_percent(*share))));
    let best = best.into_iter().flatten().collect::<Vec<String>>().join(", ");
    let p = contrast.p_holm.map_or_else(String::new, format::p_value);
    [metric.id.clone(), a, b, difference(report, contrast), format::count(paired.n), ratio, p, best]
}

/// The difference with a sign and its interval, all three with the digits that help the largest. Shares are in points.
pub fn difference(report: &Report, contrast: &Contrast) -> String {
    let Some(paired) = contrast.paired else { return String::new() };
    let unit = report.verdict.standings[contrast.metric].metric.unit;
    let factor = factor(unit);
    let ends = paired.interval.map_or((paired.difference, paired.difference), |interval| (interval.low, interval.high));
    let size = factor * paired.difference.abs().max(ends.0.abs()).max(ends.1.abs());
    let places = [99.5, 9.95, 0.095, 0.0095, 0.00095].iter().filter(|bound| 0.0 < size && size < **bound).count();
    let shown = |number: f64| format::signed(&format::fixed(factor * number, places));
    let interval = paired.interval.map(|interval| format!(" ({} to {})", shown(interval.low), shown(interval.high)));
    in_currency(&report.variants[0].scenario.currency, unit, &shown(paired.difference)) + &interval.unwrap_or_default()
}

/// In what share of runs each is best, where there are more than two.
fn bests(report: &Report) -> String {
    let head = ["metric".to_owned(), (0..report.variants.len()).map(|which| format!("{:<6}", letter(which))).collect()];
    let listed = report.verdict.standings.iter().filter(|standing| report.shows_all || standing.metric.is_headline);
    let rows = listed.filter(|standing| !standing.best.is_empty()).map(|standing| {
        let shares = standing.best.iter().map(|share| format::whole_percent(*share));
        [standing.metric.id.clone(), shares.map(|share| format!("{share:<6}")).collect()]
    });
    format!("\nShare of runs in which each rule set is best\n\n{}", aligned(std::iter::once(head).chain(rows)))
}

fn fates(report: &Report, pair: &Pair) -> String {
    let changes = &pair.changes;
    let [a, b] = pair.of.map(letter);
    let [one, other] = changes.submitted;
    let mut text = format!(
        "\n{} proposals were submitted in {a}, {other} in {b}, {} of them in both. The outcome of {} changed.\n",
        one, changes.matched, changes.changed
    );
    let kinds = changes.kinds();
    for change in kinds.iter().take(TOLD) {
        text += &told_change(change, pair.of.map(|which| &report.variants[which]), [a, b]);
    }
    let rest: u64 = kinds.iter().skip(TOLD).map(|change| change.n).sum();
    if rest > 0 {
        text += &format!("  {rest} more changed in {} other ways.\n", kinds.len() - TOLD);
    }
    text
}

fn told_change(change: &Change, variants: [&Variant; 2], letters: [char; 2]) -> String {
    let ends = change.outcomes.map(|outcome| outcome.map_or("still open at the end", words::outcome));
    let [a, b] = letters;
    let mut text = format!("\n  {} {} in {a}, {} in {b}", change.n, ends[0], ends[1]);
    if change.harmful > 0 {
        text += &format!(" ({} of them harmful)", change.harmful);
    }
    // Where no stage ended otherwise, the endings say it all.
    if change.parted.iter().zip(ends).any(|(parted, end)| parted != end) {
        text += &format!(". In {a}, {}; in {b}, {}", change.parted[0], change.parted[1]);
    }
    text += ".\n";
    let example = &change.example;
    text += &format!("  {} of replicate {}:\n", example.proposal, example.replicate);
    for ((letter, told), variant) in letters.iter().zip(&example.told).zip(variants) {
        text += &format!("    {letter}: {told}.\n");
        text += &format!("       {}\n", variant.trace(example.replicate, &example.proposal));
    }
    text
}
