//! `folkmoot backtest`: scores the forecasts of a fit on decisions that it has not seen.

use super::{RecordArgs, SimulationArgs, estimates_line, left_out_line, paragraph};
use crate::cli::number_format::{aligned_table, header_row};
use crate::cli::{Failure, Output};
use folkmoot_base::format::{fixed, whole_percent};
use folkmoot_explain::words::list;
use folkmoot_records::{Backtest, Comparison, Drift, Score, backtest};

const EXAMPLES: &str = "\
Examples:
  folkmoot new --votes
  folkmoot import votes.csv --out record
  folkmoot backtest record
  folkmoot backtest record --json   the scores as one JSON object

It fits the first two thirds of the decisions, forecasts the rest with the engine, and scores that
beside two baselines: resampling all fitted decisions, and resampling the last 20. It needs at least
60 decisions. Ballots and weight are scored by the continuous ranked probability score (CRPS), the
two outcomes by the Brier score. Lower is better, so a ratio above 1 means that the baseline wins.
The forecasts let the weight cast drift as far as it did within the fitted decisions. The scenario
that `fit` writes does not drift.";

/// Score a fit's forecasts of later votes against resampling the past
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    #[command(flatten)]
    record: RecordArgs,
    #[command(flatten)]
    simulation: SimulationArgs,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    let report = backtest(&args.record.open()?, &args.simulation.options(&args.record))?;
    Output::new(args.json, || text(&report), || &report).print()
}

fn label(name: &str) -> &str {
    match name {
        "ballots" => "number of ballots",
        "weight" => "weight cast",
        "quorum_met" => "quorum met",
        other => other,
    }
}

fn text(report: &Backtest) -> String {
    let basis = format!(
        "Fitted to the first {} decisions, and scored on the next {}.\n",
        report.estimates.decisions, report.held_out
    );

    let score_row = |Score { name, model, resampling, last_20 }: &Score| {
        let interval = resampling
            .interval
            .map(|[low, high]| format!(" ({} to {})", fixed(low, 2), fixed(high, 2)));
        let ratio = resampling
            .ratio
            .map_or("none".to_owned(), |ratio| fixed(ratio, 2) + &interval.unwrap_or_default());
        vec![
            format!("  {}", label(name)),
            fixed(*model, 3),
            fixed(resampling.score, 3),
            fixed(last_20.score, 3),
            ratio,
        ]
    };
    let header = header_row(
        "  score (lower is better),model,resampling,last 20,model / resampling (95 % interval)",
    );
    let scores = aligned_table([header].into_iter().chain(report.scores.iter().map(score_row)));

    let coverage = report.coverage.iter().map(|it| {
        [format!("  {}", label(it.name))]
            .into_iter()
            .chain([it.model, it.resampling, it.last_20].map(whole_percent))
            .collect()
    });
    let coverage = aligned_table(
        [header_row("  inside the 80 % interval,model,resampling,last 20")]
            .into_iter()
            .chain(coverage),
    );

    let no_ratio =
        "There is no ratio where an outcome hardly varies, or where resampling is exact.\n";
    let no_ratio = if report.scores.iter().any(|score| score.resampling.ratio.is_none()) {
        no_ratio
    } else {
        ""
    };

    let verdicts = verdict(report, "Resampling the past", |score| score.resampling)
        + &verdict(report, "Resampling the last 20", |score| score.last_20);
    let head = basis
        + &left_out_line(&report.left_out)
        + &estimates_line(&report.estimates)
        + &drift_line(&report.drift);
    format!("{head}\n{scores}{no_ratio}\n{coverage}\n{}", paragraph(&verdicts, ""))
}

fn drift_line(Drift { level, spread: [first, .., last] }: &Drift) -> String {
    let spread =
        if first < last { format!("{first}, rising to {last}") } else { first.to_string() };
    paragraph(
        &format!("Drift of the weight cast: level {}, spread {spread}.", fixed(*level, 2)),
        "",
    )
}

/// Says on which scores a baseline beats the model, and on which it loses.
fn verdict(report: &Backtest, baseline: &str, of: fn(&Score) -> Comparison) -> String {
    let named = |is_baseline_better: bool| {
        let scores = report.scores.iter().filter(|score| match of(score).ratio {
            Some(ratio) => (ratio > 1.0) == is_baseline_better,
            // An exact baseline wins against any error.
            None => is_baseline_better && of(score).score < 1e-9 && score.model > 5e-4,
        });

        let is_clear =
            |score: &Score| of(score).interval.is_none_or(|[low, high]| low > 1.0 || high < 1.0);
        let mark = |score: &Score| {
            format!(
                "{}{}",
                label(score.name),
                if is_clear(score) { " (significantly)" } else { "" }
            )
        };
        Some(scores.map(mark).collect::<Vec<_>>())
            .filter(|names| !names.is_empty())
            .map(|names| list(&names))
    };

    match (named(true), named(false)) {
        (Some(won), Some(lost)) => {
            format!("{baseline} beats the model on {won}. The model wins on {lost}.\n")
        }
        (Some(won), None) => format!("{baseline} beats the model on {won}.\n"),
        (None, Some(lost)) => format!("{baseline} loses to the model on {lost}.\n"),
        (None, None) => String::new(),
    }
}
