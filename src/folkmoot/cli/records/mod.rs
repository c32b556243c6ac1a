//! The commands for real voting records, and what they share.
//!
//! A *record* is a folder with an organisation's past proposals and ballots. Start with `import`,
//! which makes one from exported files. Three commands then read it:
//!
//! - `recount` counts the ballots again, under the rule in force and under another. `recount_text`
//!   renders the result, and `recount_files` makes its tables and plot.
//! - `fit` writes a scenario whose members vote as those of the record did. Given a scenario
//!   instead, it calls `fit_scenario`, which matches assumptions to the scenario's known facts.
//! - `backtest` fits the earlier decisions, and scores its forecasts of the later ones.
//!
//! The reading, counting and fitting of records are in `folkmoot_records`; this folder parses
//! arguments and lays out results. In a recount's pairs, index 0 is the rule in force and index 1
//! the new rule. Proposals whose ballots do not add up are left out unless `--incomplete` is given.

pub(crate) mod backtest;
pub(crate) mod fit;
mod fit_scenario;
pub(crate) mod import;
pub(crate) mod recount;
mod recount_files;
mod recount_text;

use super::trace_text::wrapped;
use super::{Failure, messages, run_options};
use folkmoot_base::format::{count_with, whole_percent};
use folkmoot_base::math;
use folkmoot_engine::scenario::Problem;
use folkmoot_records::{Estimates, FitOptions, LeftOut, Record, Support};
use std::num::NonZeroUsize;
use std::path::PathBuf;

/// The record that a command reads.
#[derive(clap::Args)]
struct RecordArgs {
    /// Folder of a record, as `folkmoot import` writes it
    record: PathBuf,
    /// Also use proposals whose ballots do not add up to their stated totals
    #[arg(long)]
    incomplete: bool,
}

impl RecordArgs {
    fn open(&self) -> Result<Record, Failure> {
        let (record, notes) = Record::open(&self.record)?;
        report(&notes);
        Ok(record)
    }
}

/// The options of the simulations that choose and score a fit.
#[derive(clap::Args)]
struct SimulationArgs {
    /// Proposals to simulate for each forecast [default: 4000, fewer with over 5000 voters]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(100..=100_000))]
    draws: Option<u32>,
    /// Random seed [default: 1, or that of a scenario]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Number of threads; results do not depend on it [default: one per core]
    #[arg(long, value_name = "T")]
    threads: Option<NonZeroUsize>,
}

impl SimulationArgs {
    fn options(&self, record: &RecordArgs) -> FitOptions {
        let draws = self.draws.map(|draws| draws as usize);
        let threads = run_options::thread_count(self.threads);
        FitOptions {
            seed: self.seed.unwrap_or(1),
            draws,
            threads,
            with_incomplete: record.incomplete,
        }
    }
}

fn report(notes: &[Problem]) {
    notes
        .iter()
        .for_each(|note| messages::say_rendered(note.render(messages::colour()).trim_end()));
}

/// Wraps each line of a text behind a margin.
fn paragraph(text: &str, margin: &str) -> String {
    text.lines().map(|line| wrapped(line, margin)).collect()
}

/// Joins the counts that are not zero, each with its words: `2 open, 1 cancelled`.
fn nonzero(counts: &[(usize, &str)]) -> String {
    let parts =
        counts.iter().filter(|(n, _)| *n > 0).map(|(n, words)| count_with(*n, words, words));
    parts.collect::<Vec<_>>().join(", ")
}

/// Says which proposals were not used, if any.
fn left_out_line(
    &LeftOut { open, cancelled, incomplete, unsupported, unsimulated }: &LeftOut,
) -> String {
    let incomplete =
        (incomplete, "whose ballots are missing or do not add up (`--incomplete` uses them)");
    match nonzero(&[
        (open, "open"),
        (cancelled, "cancelled"),
        incomplete,
        (unsupported, "that cannot be counted (see problems.csv)"),
        (
            unsimulated,
            "whose rule a scenario cannot state (`optimistic`, a rejection quorum, or a threshold of voters)",
        ),
    ]) {
        none if none.is_empty() => none,
        some => paragraph(&format!("Proposals left out: {some}."), ""),
    }
}

fn estimates_line(estimates: &Estimates) -> String {
    let rally = estimates
        .rally
        .map_or("no quorum to rally to".to_owned(), |rally| format!("rally {rally}"));
    let Support { mean, spread, band } = estimates.support;
    let yes_share =
        whole_percent(math::normal_cdf((mean - band) / math::sqrt(1.0 + spread * spread)));
    paragraph(
        &format!(
            "Estimates: salience {}, {rally}; {yes_share} of ballots are in favour.",
            estimates.salience
        ),
        "",
    ) + &paragraph(&estimates.warnings.join("\n"), "")
}
