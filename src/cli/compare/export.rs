//! The two tables and the plot of `compare --out`.

use super::Report;
use crate::cli::Output;
use crate::cli::number_format::{apart, header};
use crate::experiment::compare::{Contrast, LEVEL, Pair, contrasts};
use crate::export::{Chart, Effect, Picture};
use crate::folder::{csv_table, stems};
use crate::metrics::WAIT_OF_KIND;
use crate::story::outcome_word;

const CONTRASTS: &str = "contrasts.csv";
const CHANGES: &str = "changes.csv";

/// The tables, which no other comparison replaces unasked.
pub const TABLES: [&str; 2] = [CONTRASTS, CHANGES];

/// Adds tables and pictures.
pub fn attach<'r>(output: Output<'r>, report: &'r Report, command: &'r str) -> Output<'r> {
    let names: Vec<&str> = report.variants.iter().map(|variant| variant.label.as_str()).collect();
    let output = output.file(CONTRASTS, contrasts(&report.verdict, &names)).file(CHANGES, changes(report));
    let stems = stems("contrasts", report.verdict.pairs.iter().map(|pair| labels(report, pair).to_vec()));
    report
        .verdict
        .pairs
        .iter()
        .zip(stems)
        .fold(output, |output, (pair, stem)| output.picture(&stem, picture(report, pair, command)))
}

/// Differences that have room on a page.
const DRAWN: usize = 30;

/// What people ask for first.
const HEADLINES: [&str; 4] = ["money_diverted", "delay_median_days", "good_blocked_share", "survived"];

/// The first two of them that surely differ, with how much.
fn headlines(report: &Report, pair: &Pair) -> String {
    let of = |id: &&str| {
        let column = |contrast: &&Contrast| report.verdict.standings[contrast.metric].metric.id == **id;
        let contrast = pair.contrasts.iter().find(column).filter(|contrast| contrast.p_holm.is_some_and(|p| p <= 1.0 - LEVEL))?;
        let metric = &report.verdict.standings[contrast.metric].metric;
        let difference = super::text::difference(report, contrast);
        let difference = difference.split(" (").next().unwrap_or_default();
        Some(format!("{} {difference}{}", crate::metrics::name(id), apart(metric.unit)))
    };
    // Waits by kind of decision replace the wait over all kinds.
    let ids = report.verdict.standings.iter().map(|standing| standing.metric.id.as_str());
    let waits: Vec<&str> = ids.filter(|id| id.starts_with(WAIT_OF_KIND)).collect();
    let ids =
        HEADLINES.map(|id| if WAIT_OF_KIND.starts_with(id) && !waits.is_empty() { waits.clone() } else { vec![id] }).concat();
    let found: Vec<String> = ids.iter().filter_map(of).take(2).collect();
    if found.is_empty() { "money, time and good work are not told apart".to_owned() } else { found.join(", ") }
}

/// What the picture of a pair is drawn from: the metrics that differ in any run.
fn picture<'t>(report: &'t Report, pair: &Pair, command: &'t str) -> Picture<'t> {
    let [a, b] = pair.of.map(|which| report.variants[which].title());
    let effect = |contrast: &Contrast| {
        let metric = &report.verdict.standings[contrast.metric].metric;
        let paired = contrast.paired.filter(|paired| paired.p.is_some_and(|p| p < 1.0))?;
        let interval = paired.interval?;
        Some(Effect {
            name: crate::metrics::name(&metric.id),
            difference: paired.difference,
            low: interval.low,
            high: interval.high,
            spread: paired.spread(),
            words: super::text::difference(report, contrast) + apart(metric.unit),
            better: metric.better.more().map(|more| if more { paired.difference > 0.0 } else { paired.difference < 0.0 }),
            sure: contrast.p_holm.is_some_and(|p| p <= 1.0 - LEVEL),
        })
    };
    let changes = &pair.changes;
    let mut rows: Vec<Effect> = pair.contrasts.iter().filter_map(effect).collect();
    let size = |effect: &Effect| effect.difference.abs() / effect.spread;
    rows.sort_by(|one, other| size(other).total_cmp(&size(one)));
    let left_out = match rows.len().saturating_sub(DRAWN) {
        0 => String::new(),
        n => format!(" {n} smaller differences stand in {CONTRASTS}."),
    };
    rows.truncate(DRAWN);
    Picture {
        title: format!("From \u{2018}{a}\u{2019} to \u{2018}{b}\u{2019}: {}", headlines(report, pair)),
        question: String::new(),
        note: format!(
            "{} runs of each under the same dice, seed {}; {} of {} proposals had another fate.{left_out}",
            report.replicates, report.variants[0].scenario.seed, changes.changed, changes.matched
        ),
        command,
        drawn: Chart::Effects(rows),
    }
}

fn labels<'t>(report: &'t Report, pair: &Pair) -> [&'t str; 2] {
    pair.of.map(|which| report.variants[which].label.as_str())
}

const CHANGE_COLUMNS: &str = "a,b,from,to,n,harmful,parted_a,parted_b,replicate,proposal,told_a,told_b";

fn changes(report: &Report) -> Vec<u8> {
    let head = std::iter::once(header(CHANGE_COLUMNS));
    let rows = report.verdict.pairs.iter().flat_map(|pair| {
        pair.changes.kinds().into_iter().map(move |change| {
            let [a, b] = labels(report, pair);
            let [from, to] = change.outcomes.map(|outcome| outcome.map_or("open", outcome_word));
            let example = &change.example;
            let mut row: Vec<String> = [a, b, from, to].map(str::to_owned).to_vec();
            row.extend([change.n, change.harmful].map(|n| n.to_string()));
            row.extend(change.parted.clone());
            row.extend([example.replicate.to_string(), example.proposal.clone()]);
            row.extend(example.told.clone());
            row
        })
    });
    csv_table(head.chain(rows))
}
