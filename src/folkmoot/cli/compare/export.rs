//! The two tables and the plots of `compare --out`.

use super::robustness;
use super::verdict::{
    format_difference, is_significant, is_verdict_metric, lead_rank, metric_name,
};
use crate::cli::Output;
use crate::cli::number_format::{difference_suffix, header_row};
use crate::experiment::compare::{Change, Contrast, Pair, contrasts};
use crate::experiment::robustness::Verdict;
use crate::export::{Chart, Effect, Picture, RuleSetSummary};
use crate::folder::{csv_table, stems};
use crate::report::CompareReport;
use crate::story::outcome_word;
use crate::story::plan_in_words;

const CONTRASTS: &str = "contrasts.csv";
const CHANGES_FILE: &str = "changes.csv";

/// The tables, which no other comparison replaces unasked.
pub(crate) const TABLES: [&str; 2] = [CONTRASTS, CHANGES_FILE];

/// Adds tables and pictures.
pub(crate) fn attach_files<'r>(
    output: Output<'r>,
    report: &'r CompareReport,
    command: &'r str,
) -> Output<'r> {
    let names: Vec<&str> = report.variants.iter().map(|variant| variant.label.as_str()).collect();
    let output = output
        .file(CONTRASTS, contrasts(&report.comparison, &names))
        .file(CHANGES_FILE, changes_table(report));
    let output =
        output.superseding(&["plots/contrasts", "plots/verdicts", "plots/power.", "plots/front."]);
    let stems =
        stems("contrasts", report.comparison.pairs.iter().map(|pair| report.labels(pair).to_vec()));
    let plots = report.comparison.pairs.iter().zip(stems);
    let output = plots.fold(output, |output, (pair, stem)| {
        let output = output.picture(&stem, contrast_plot(report, pair, command));
        let (stem, verdicts) =
            (stem.replacen("contrasts", "verdicts", 1), robustness::plot(report, pair, command));
        verdicts.into_iter().fold(output, |output, picture| output.picture(&stem, picture))
    });
    rule_set_plots(report, command)
        .into_iter()
        .fold(output, |output, (stem, picture)| output.picture(stem, picture))
}

/// Returns the plots of power and throughput, if the comparison measured power.
fn rule_set_plots<'t>(
    report: &CompareReport,
    command: &'t str,
) -> Vec<(&'static str, Picture<'t>)> {
    if !(1..=RuleSetSummary::MAX_PER_PLOT).contains(&report.comparison.balances.len()) {
        return Vec::new();
    }
    let variants = report.variants.iter().zip(&report.comparison.summaries);
    let sets = variants.map(|(variant, metrics)| {
        RuleSetSummary::new(&variant.title(), &variant.scenario, metrics.clone())
    });
    let (first, unit) = (&report.variants[0].scenario, report.describe_value_unit());
    let attack = report.variants.iter().find_map(|variant| plan_in_words(&variant.scenario));
    let attack = attack.map_or_else(String::new, |(who, _)| format!("With an attack by {who}. "));
    let note = format!(
        "{attack}Runs of each rule set: {}, seed {}. {unit}",
        report.replicates, first.seed
    );
    Picture::of_rule_sets(&sets.collect::<Vec<RuleSetSummary>>(), &note, command)
}

/// The most differences that fit in a plot.
const MAX_PLOTTED_DIFFERENCES: usize = 30;

/// Quotes two of the plotted headline metrics that differ significantly and hold: the first, and the first
/// that goes the other way or else the next.
fn headline_differences(report: &CompareReport, rows: &[(&Contrast, Effect)]) -> String {
    let is_quotable = |(contrast, effect): &&(&Contrast, Effect)| {
        let holds =
            contrast.robustness.as_ref().is_none_or(|found| found.verdict == Verdict::Holds);
        effect.sure && holds && contrast.no_credit.is_none() && is_verdict_metric(report, contrast)
    };
    let mut quotable: Vec<&(&Contrast, Effect)> = rows.iter().filter(is_quotable).collect();
    let Some(((_, first), others)) =
        quotable.split_first_mut().map(|(first, others)| (*first, others))
    else {
        let is_checked = report.comparison.coverage.is_some();
        return if is_checked {
            "no headline difference holds"
        } else {
            "no headline metric differs significantly"
        }
        .to_owned();
    };
    others.sort_by_key(|(_, effect)| effect.better.is_none() || effect.better == first.better);
    let quote = |(contrast, effect): &&(&Contrast, Effect)| {
        let difference = effect.words.split(" (").next().unwrap_or_default();
        format!("{} {difference}{}", effect.name, difference_suffix(report.metric(contrast).unit))
    };
    Vec::from_iter(quotable.iter().take(2).map(quote)).join(", ")
}

/// What the picture of a pair is drawn from: the metrics that differ in any run, the headline
/// metrics first.
fn contrast_plot<'t>(report: &'t CompareReport, pair: &Pair, command: &'t str) -> Picture<'t> {
    let [a, b] = pair.of.map(|which| report.variants[which].title());
    let effect = |contrast: &Contrast| {
        let metric = report.metric(contrast);
        let paired = contrast.paired.filter(|paired| paired.p.is_some_and(|p| p < 1.0))?;
        let interval = paired.interval?;
        Some(Effect {
            name: metric_name(report, &metric.id),
            difference: paired.difference,
            low: interval.low,
            high: interval.high,
            spread: paired.spread(),
            words: format_difference(report, contrast) + difference_suffix(metric.unit),
            better: metric
                .better
                .more()
                .filter(|_| contrast.no_credit.is_none())
                .map(|more| more == (paired.difference > 0.0)),
            sure: is_significant(contrast),
        })
    };
    let mut rows = Vec::from_iter(
        pair.contrasts.iter().filter_map(|contrast| Some((contrast, effect(contrast)?))),
    );
    let size = |effect: &Effect| effect.difference.abs() / effect.spread;
    let rank =
        |contrast: &Contrast| (lead_rank(report, contrast), !is_verdict_metric(report, contrast));
    rows.sort_by(|one, other| {
        rank(one.0).cmp(&rank(other.0)).then(size(&other.1).total_cmp(&size(&one.1)))
    });
    let left_out = rows.len().saturating_sub(MAX_PLOTTED_DIFFERENCES);
    let left_out = if left_out > 0 {
        format!(
            " Headline metrics come first, then the largest differences; {CONTRASTS} has {left_out} more."
        )
    } else {
        String::new()
    };
    rows.truncate(MAX_PLOTTED_DIFFERENCES);
    let title = format!(
        "From \u{2018}{a}\u{2019} to \u{2018}{b}\u{2019}: {}",
        headline_differences(report, &rows)
    );
    let runs = format!(
        "{} runs of each under the same dice, seed {}",
        report.replicates, report.variants[0].scenario.seed
    );
    let note = format!(
        "{runs}; {} of {} proposals had another fate.{left_out}",
        pair.changes.changed, pair.changes.matched
    );
    Picture {
        title,
        question: String::new(),
        note,
        command,
        drawn: Chart::Effects(rows.into_iter().map(|(_, effect)| effect).collect()),
    }
}

const CHANGE_COLUMNS: &str =
    "a,b,from,to,n,harmful,parted_a,parted_b,replicate,proposal,told_a,told_b";

fn changes_table(report: &CompareReport) -> Vec<u8> {
    let mut rows = vec![header_row(CHANGE_COLUMNS)];
    for pair in &report.comparison.pairs {
        for Change { outcomes, parted, n, harmful, example } in pair.changes.kinds() {
            let ([a, b], [from, to]) =
                (report.labels(pair), outcomes.map(|outcome| outcome.map_or("open", outcome_word)));
            let [n, harmful, replicate] = [n, harmful, &example.replicate].map(u64::to_string);
            let [story_a, story_b] = &example.told;
            let row = [
                a,
                b,
                from,
                to,
                &n,
                &harmful,
                &parted[0],
                &parted[1],
                &replicate,
                &example.proposal,
                story_a,
                story_b,
            ];
            rows.push(row.map(str::to_owned).to_vec());
        }
    }
    csv_table(rows)
}
