//! The verdicts of `compare`: runs the check, and presents it as text and as a plot.

use super::verdict::{
    describe_difference, describe_size, headline_contrasts, is_significant, metric_name,
};
use crate::cli::number_format::{difference_suffix, display_factor, in_currency};
use crate::cli::progress::with_variant_bar;
use crate::cli::run_options::STOP;
use crate::cli::trace_text::{wrapped, wrapped_after};
use crate::error::Error;
use crate::experiment::compare::{CompareRequest, Contrast, Pair, RangeCheck};
use crate::experiment::robustness::{
    Coverage, FirstQuestion, Robustness, SampleSize, SecondHalf, Verdict,
};
use crate::export::{Chart, FindingSpread, Picture};
use crate::metrics::Unit;
use crate::report::CompareReport;
use crate::text::capital;
use folkmoot_base::format;

/// With fewer replicates, the check would take many times as long as the comparison.
pub(crate) const MIN_REPLICATES: u64 = 100;

/// The most findings that fit in a plot.
const MAX_PLOTTED_FINDINGS: usize = 18;

/// The size of a difference that is not significant.
const SAME: &str = "about the same as stated";

/// Adds the verdicts, and what to find out first; `None` if it was interrupted.
///
/// # Errors
/// What is wrong with `[ranges]` or the machine.
pub(crate) fn check(
    request: &CompareRequest,
    report: &mut CompareReport,
) -> Result<Option<()>, Error> {
    let pairs = report.comparison.pairs.iter().enumerate();
    let important = Vec::from_iter(pairs.flat_map(|(at, pair)| {
        headline_contrasts(report, pair).into_iter().map(move |contrast| [at, contrast.metric])
    }));
    let check = RangeCheck { size: SampleSize::USUAL, important: &important };
    let ended = with_variant_bar(|seen| check.apply(request, &mut report.comparison, &STOP, seen))?;
    let first =
        Vec::from_iter(report.comparison.pairs.iter().map(|pair| first_question(report, &[pair])));
    report
        .comparison
        .pairs
        .iter_mut()
        .zip(first)
        .for_each(|(pair, first)| pair.find_out_first = first);
    Ok(ended)
}

/// Returns the headline differences that have a verdict other than "too small".
fn findings<'p>(report: &CompareReport, pair: &'p Pair) -> Vec<(&'p Contrast, &'p Robustness)> {
    let all = headline_contrasts(report, pair).into_iter();
    let judged = all.filter_map(|contrast| Some((contrast, contrast.robustness.as_ref()?)));
    judged.filter(|(_, found)| found.verdict != Verdict::TooSmall).collect()
}

fn name(report: &CompareReport, contrast: &Contrast) -> String {
    metric_name(report, &report.metric(contrast).id)
}

fn first_question(report: &CompareReport, pairs: &[&Pair]) -> Option<FirstQuestion> {
    let all = pairs.iter().flat_map(|pair| findings(report, pair));
    FirstQuestion::of(&Vec::from_iter(all.map(|(contrast, found)| (name(report, contrast), found))))
}

/// Renders the findings on a pair, each after its verdict.
pub(crate) fn render_verdicts(report: &CompareReport, pair: &Pair, coverage: &Coverage) -> String {
    let ([a, b], findings) = (report.labels(pair), findings(report, pair));
    let end = if findings.is_empty() { " has no difference that counts." } else { ":" };
    let Coverage { n_sets, n_assumptions, .. } = coverage;
    let more = if findings.iter().any(|(_, found)| found.n > *n_sets) {
        " (more for close calls)"
    } else {
        ""
    };
    let opening = match pair.contrasts.iter().any(|contrast| contrast.robustness.is_some()) {
        false => format!("The differences between {a} and {b} have no verdicts."),
        true if *n_assumptions == 0 => {
            format!("Compared with {a}, with every assumption known, {b}{end}")
        }
        true => {
            format!("Compared with {a}, in {n_sets} plausible sets of assumptions{more}, {b}{end}")
        }
    };
    let (mut text, margin) = (wrapped(&opening, ""), " ".repeat(14));
    for (contrast, found) in findings {
        let difference = describe_difference(report, pair, contrast);
        let line = match found.verdict {
            _ if found.second_half.is_some() => format!(
                "{difference}; {}.",
                found.second_half.map(SecondHalf::describe).unwrap_or_default()
            ),
            Verdict::Holds if *n_assumptions == 0 => format!("{difference}."),
            Verdict::Holds => format!("{difference}; {}.", describe_range(report, contrast, found)),
            _ if is_significant(contrast) => format!("{difference}; {}.", found.describe_counts()),
            _ => {
                format!("{}, {SAME}; {}.", name(report, contrast), describe_sides(contrast, found))
            }
        };
        text += &wrapped_after(&format!("  {:12}", found.verdict.words()), &line, &margin);
        let has_tipping_point = found.depends_on.iter().any(|cause| cause.text.is_some());
        let cause = found
            .describe_cause()
            .filter(|_| has_tipping_point || found.verdict == Verdict::Depends);
        text.extend(cause.map(|cause| wrapped(&cause, &margin)));
    }
    let significant = Vec::from_iter(
        headline_contrasts(report, pair).into_iter().filter(|it| is_significant(it)),
    );
    for (heading, verdict) in [
        ("Too small to count", Some(Verdict::TooSmall)),
        ("No verdict, because too few sets give a value", None),
    ] {
        let own = significant
            .iter()
            .filter(|it| it.robustness.as_ref().map(|found| found.verdict) == verdict);
        let names = Vec::from_iter(own.map(|contrast| name(report, contrast)));
        text.extend(
            (!names.is_empty()).then(|| wrapped(&format!("{heading}: {}.", names.join("; ")), "")),
        );
    }
    text
}

/// Says `higher in 7 of 64, lower in 9`.
fn describe_sides(contrast: &Contrast, found: &Robustness) -> String {
    let [kept, reversed] = found.counts();
    let is_lower = contrast.paired.is_some_and(|paired| paired.difference < 0.0);
    let [higher, lower] = if is_lower { [reversed, kept] } else { [kept, reversed] };
    format!("higher in {higher} of {}, lower in {lower}", found.n)
}

/// Says how large a lead is in eight sets of ten.
fn describe_range(report: &CompareReport, contrast: &Contrast, found: &Robustness) -> String {
    let unit = report.metric(contrast).unit;
    if unit == Unit::MeritPerMonth {
        return found.describe_counts();
    }
    let sign = contrast.paired.map_or(1.0, |paired| paired.difference.signum());
    let [low, high] = if sign > 0.0 { [found.low, found.high] } else { [-found.high, -found.low] }
        .map(|end| {
            let end = display_factor(unit) * end;
            let number =
                if end.abs() < 1.0 { format::significant(end) } else { format::short(end) };
            in_currency(&report.variants[0].scenario.currency, unit, &number)
        });
    match low == high {
        true => "the same in eight sets of ten".to_owned(),
        false => format!("{low} to {high}{} in eight sets of ten", difference_suffix(unit)),
    }
}

/// Says that the check was skipped, or that it left sets out; `None` if it is whole.
pub(crate) fn describe_gaps(report: &CompareReport) -> Option<String> {
    let why = match &report.comparison.coverage {
        Some(coverage) => {
            return coverage.warning.as_ref().map(|warning| format!("warning: {warning}"));
        }
        None if report.replicates < MIN_REPLICATES => {
            format!("that takes {MIN_REPLICATES} replicates")
        }
        None => "--no-verdicts skips that".to_owned(),
    };
    Some(format!("No verdicts: other assumptions were not checked; {why}."))
}

/// Renders the last paragraph; nothing if every finding is settled.
pub(crate) fn render_first_question(report: &CompareReport) -> String {
    let pairs = Vec::from_iter(report.comparison.pairs.iter().filter(|pair| pair.of[0] == 0));
    first_question(report, &pairs).map_or_else(String::new, |first| {
        let advice = match first.paths.as_slice() {
            [path] => format!("Then give `{path}` a narrower range in [ranges]."),
            _ => "Then narrow its ranges in [ranges]; `explain --defaults` lists them.".to_owned(),
        };
        format!("\n{}", wrapped(&format!("Find out first: {} {advice}", first.describe()), ""))
    })
}

/// Returns the plot of a pair's findings across the sets of assumptions; `None` without a check.
pub(crate) fn plot<'t>(
    report: &CompareReport,
    pair: &Pair,
    command: &'t str,
) -> Option<Picture<'t>> {
    let Coverage { n_assumptions, n_sets, .. } = report.comparison.coverage.as_ref()?;
    let ([a, b], findings) =
        (pair.of.map(|which| report.variants[which].title()), findings(report, pair));
    let row = |(contrast, found): &(&Contrast, &Robustness)| FindingSpread {
        name: capital(name(report, contrast).split(" (").next().unwrap_or_default()),
        size: describe_size(report, contrast)
            + if contrast.no_credit.is_some() { ", no credit" } else { "" },
        verdict: found.verdict.words(),
        counts: found.describe_counts().replace("true in ", ""),
        stated: contrast.paired.map_or(0.0, |paired| paired.difference),
        differences: found.differences.iter().copied().zip(found.are_leads.clone()).collect(),
        is_more_better: report
            .metric(contrast)
            .better
            .more()
            .filter(|_| contrast.no_credit.is_none()),
    };
    let n_holding = findings.iter().filter(|(_, found)| found.verdict == Verdict::Holds).count();
    let outcome = match (n_holding, findings.len()) {
        (_, 0) => "no difference counts".to_owned(),
        (1, n) => format!("1 of {n} findings holds"),
        (n_holding, n) => format!("{n_holding} of {n} findings hold"),
    };
    let more = if findings.len() > MAX_PLOTTED_FINDINGS {
        " contrasts.csv has the other findings."
    } else {
        ""
    };
    Some(Picture {
        title: format!("From \u{2018}{a}\u{2019} to \u{2018}{b}\u{2019}: {outcome}"),
        question: "Which differences survive other plausible assumptions?".to_owned(),
        note: format!(
            "{n_sets} sets of {n_assumptions} assumptions, with {} runs of each rule set in each.{more}",
            SampleSize::USUAL.n_runs
        ),
        command,
        drawn: Chart::Verdicts(findings.iter().take(MAX_PLOTTED_FINDINGS).map(row).collect()),
    })
}
