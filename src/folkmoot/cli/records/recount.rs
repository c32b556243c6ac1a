//! `folkmoot recount`: counts a record again, under the rule in force and under another.

use super::{RecordArgs, recount_files, recount_text};
use crate::cli::command_line::{Line, file_name};
use crate::cli::plot_option::PlotsArgs;
use crate::cli::result_folders::default_folder;
use crate::cli::{Failure, Output};
use folkmoot_records::{Rules, recount};
use folkmoot_runs::folder::refuse_results;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot new --votes
  folkmoot import votes.csv --out record
  folkmoot recount record                  checks the rule in force, record/rule.toml
  printf 'majority = { at_least = \"2/3\" }\\nthreshold.counts = \"participation\"\\n' > new.toml
  folkmoot recount record new.toml         which decisions would have gone differently

A file of rules states a whole rule: it takes nothing from the rule in force. Its keys:
  majority     \"half\", { at_least = \"2/3\" }, { at_least_of_all = \"51%\" }, { margin = 80_000 }, ...
  quorum       { for_weight = 320_000 }, { participation = \"20%\" }, ...
  approval, rounding, curve, cap    as in a scenario's vote: see `folkmoot rules vote`
  threshold    each proposal's own quorum: { counts = \"for\", times = 0.5 }; `counts` is `for`,
               `participation`, `for_and_abstain`, `for_and_against`, `voters` (their number), or
               `against`: a rejection quorum, which fails a proposal if those votes exceed it
  rejection    one such quorum for all: { above = 1_000 }, { above_of_cast = \"30%\" } or
               { above_of_all = \"10%\" }
  optimistic   true: a proposal needs no majority, and passes unless a quorum stops it
  weight       \"recorded\" (the default), or \"per_seat\" for one vote per voter
  quorum_on    \"recorded\" or \"adjusted\": the weights that quorums count, if the rule changes them
  cap_of       \"electorate\" (the default) or \"cast\": what `cap` is a share of
  electorate, members               total weight and number of members, where the record lacks them
  method       for the polls that it fits, instead of their own: \"sum\", \"quadratic\"; for rankings
               \"run_off\", \"stv\", \"meek\", \"borda\", \"copeland\", \"copeland_with_ties\"; for a budget
               \"greedy\", \"greedy_no_skip\", \"equal_shares\", \"equal_shares_add1\",
               \"equal_shares_comparison\", \"equal_shares_add1_comparison\"
  ranked       \"run_off\" or \"first_preference\", for ranked polls only
  seats, budget                     instead of a poll's own
  [kinds.NAME] keys that differ for one kind of decision

It writes decisions.csv, polls.csv, decisive.csv and plots/recount.svg and .png, and replaces those
of an earlier recount.";

/// Count a record again: which decisions change under other rules, and who was decisive
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    #[command(flatten)]
    record: RecordArgs,
    /// The other rule: a TOML file of rules, or a scenario with a vote
    rules: Option<PathBuf>,
    /// The vote to take from a scenario that has several
    #[arg(long, value_name = "KIND[.STAGE]", requires = "rules")]
    stage: Option<String>,
    /// Folder for the tables and the plot [default: output/RECORD_recount]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    #[command(flatten)]
    plots: PlotsArgs,
    #[command(flatten)]
    _force: crate::cli::result_folders::AlwaysForced,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    let record = args.record.open()?;
    let rules =
        args.rules.as_deref().map(|path| Rules::load(path, args.stage.as_deref())).transpose()?;
    let report = recount(&record, rules.as_ref(), args.record.incomplete)?;
    let name = file_name(
        &args.record.record.canonicalize().unwrap_or_else(|_| args.record.record.clone()),
    );
    let out = args.out.clone().unwrap_or_else(|| default_folder(&format!("{name}_recount")).into());
    refuse_results(&out)?;
    let line =
        Line::new("recount").words([name].into_iter().chain(args.rules.as_deref().map(file_name)));
    let command =
        line.option("--stage", &args.stage).flag("--incomplete", args.record.incomplete).0;
    let output =
        Output::new(args.json, || recount_text::render(&report, rules.is_some()), || &report);
    recount_files::attach(output, &report, rules.is_some(), &command).deliver(&out, &out)
}
