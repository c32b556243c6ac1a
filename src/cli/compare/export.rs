//! The two tables and the plots of `compare --out`.

use super::verdict::{format_difference, is_significant};
use crate::cli::Output;
use crate::cli::number_format::{difference_suffix, header_row};
use crate::experiment::compare::{Change, Contrast, Pair, contrasts};
use crate::export::{Chart, Effect, Picture, RuleSetSummary};
use crate::folder::{csv_table, stems};
use crate::metrics::WAIT_OF_KIND;
use crate::report::CompareReport;
use crate::story::outcome_word;

const CONTRASTS: &str = "contrasts.csv";
const CHANGES_FILE: &str = "changes.csv";

/// The tables, which no other comparison replaces unasked.
pub const TABLES: [&str; 2] = [CONTRASTS, CHANGES_FILE];

/// Adds tables and pictures.
pub fn attach_files<'r>(output: Output<'r>, report: &'r CompareReport, command: &'r str) -> Output<'r> {
    let names: Vec<&str> = report.variants.iter().map(|variant| variant.label.as_str()).collect();
    let output = output.file(CONTRASTS, contrasts(&report.comparison, &names)).file(CHANGES_FILE, changes_table(report));
    let stems = stems("contrasts", report.comparison.pairs.iter().map(|pair| report.labels(pair).to_vec()));
    let plots = report.comparison.pairs.iter().zip(stems);
    let output = plots.fold(output, |output, (pair, stem)| output.picture(&stem, contrast_plot(report, pair, command)));
    rule_set_plots(report, command).into_iter().fold(output, |output, (stem, picture)| output.picture(stem, picture))
}

/// Returns the plots of power and throughput, if the comparison measured power.
fn rule_set_plots<'t>(report: &CompareReport, command: &'t str) -> Vec<(&'static str, Picture<'t>)> {
    if !(1..=RuleSetSummary::MAX_PER_PLOT).contains(&report.comparison.balances.len()) {
        return Vec::new();
    }
    let variants = report.variants.iter().zip(&report.comparison.summaries);
    let sets = variants.map(|(variant, metrics)| RuleSetSummary::new(&variant.title(), &variant.scenario, metrics.clone()));
    let note = format!("Runs of each rule set: {}, seed {}.", report.replicates, report.variants[0].scenario.seed);
    Picture::of_rule_sets(&sets.collect::<Vec<RuleSetSummary>>(), &note, command)
}

/// The most differences that fit in a plot.
const MAX_PLOTTED_DIFFERENCES: usize = 30;

/// The metrics that the title of a plot may name, by priority.
const HEADLINE_METRICS: [&str; 4] = ["money_diverted", "delay_median_days", "good_blocked_share", "survived"];

/// States the first two of [`HEADLINE_METRICS`] that differ significantly.
fn headline_differences(report: &CompareReport, pair: &Pair) -> String {
    let of = |id: &&str| {
        let column = |contrast: &&Contrast| report.metric(contrast).id == **id;
        let contrast = pair.contrasts.iter().find(column).filter(|contrast| is_significant(contrast))?;
        let metric = report.metric(contrast);
        let difference = format_difference(report, contrast);
        let difference = difference.split(" (").next().unwrap_or_default();
        Some(format!("{} {difference}{}", crate::metrics::name(id), difference_suffix(metric.unit)))
    };
    // Waits by kind of decision replace the wait over all kinds.
    let ids = report.comparison.standings.iter().map(|standing| standing.metric.id.as_str());
    let waits: Vec<&str> = ids.filter(|id| id.starts_with(WAIT_OF_KIND)).collect();
    let ids = HEADLINE_METRICS
        .map(|id| if WAIT_OF_KIND.starts_with(id) && !waits.is_empty() { waits.clone() } else { vec![id] })
        .concat();
    let has_controls = !crate::metrics::control_metrics(report.variants.iter().map(|variant| &variant.scenario)).is_empty();
    let ids = Vec::from_iter(
        ids.into_iter().map(|id| if has_controls && id == "money_diverted" { crate::metrics::NET_LOSS } else { id }),
    );
    let found: Vec<String> = ids.iter().filter_map(of).take(2).collect();
    if found.is_empty() { "money, time and good work are not told apart".to_owned() } else { found.join(", ") }
}

/// What the picture of a pair is drawn from: the metrics that differ in any run.
fn contrast_plot<'t>(report: &'t CompareReport, pair: &Pair, command: &'t str) -> Picture<'t> {
    let [a, b] = pair.of.map(|which| report.variants[which].title());
    let effect = |contrast: &Contrast| {
        let metric = report.metric(contrast);
        let paired = contrast.paired.filter(|paired| paired.p.is_some_and(|p| p < 1.0))?;
        let interval = paired.interval?;
        Some(Effect {
            name: crate::metrics::name(&metric.id),
            difference: paired.difference,
            low: interval.low,
            high: interval.high,
            spread: paired.spread(),
            words: format_difference(report, contrast) + difference_suffix(metric.unit),
            better: metric.better.more().map(|more| if more { paired.difference > 0.0 } else { paired.difference < 0.0 }),
            sure: is_significant(contrast),
        })
    };
    let mut rows: Vec<Effect> = pair.contrasts.iter().filter_map(effect).collect();
    let size = |effect: &Effect| effect.difference.abs() / effect.spread;
    rows.sort_by(|one, other| size(other).total_cmp(&size(one)));
    let left_out = rows.len().saturating_sub(MAX_PLOTTED_DIFFERENCES);
    let left_out = if left_out > 0 { format!(" {left_out} smaller differences stand in {CONTRASTS}.") } else { String::new() };
    rows.truncate(MAX_PLOTTED_DIFFERENCES);
    let title = format!("From \u{2018}{a}\u{2019} to \u{2018}{b}\u{2019}: {}", headline_differences(report, pair));
    let runs = format!("{} runs of each under the same dice, seed {}", report.replicates, report.variants[0].scenario.seed);
    let note = format!("{runs}; {} of {} proposals had another fate.{left_out}", pair.changes.changed, pair.changes.matched);
    Picture { title, question: String::new(), note, command, drawn: Chart::Effects(rows) }
}

const CHANGE_COLUMNS: &str = "a,b,from,to,n,harmful,parted_a,parted_b,replicate,proposal,told_a,told_b";

fn changes_table(report: &CompareReport) -> Vec<u8> {
    let mut rows = vec![header_row(CHANGE_COLUMNS)];
    for pair in &report.comparison.pairs {
        for Change { outcomes, parted, n, harmful, example } in pair.changes.kinds() {
            let ([a, b], [from, to]) = (report.labels(pair), outcomes.map(|outcome| outcome.map_or("open", outcome_word)));
            let [n, harmful, replicate] = [n, harmful, &example.replicate].map(u64::to_string);
            let [story_a, story_b] = &example.told;
            let row = [a, b, from, to, &n, &harmful, &parted[0], &parted[1], &replicate, &example.proposal, story_a, story_b];
            rows.push(row.map(str::to_owned).to_vec());
        }
    }
    csv_table(rows)
}
