//! `folkmoot trace`: narrates one run, one proposal or one member.

use super::scenario::{self, EditOptions};
use super::trace_text::{self, TraceFilter};
use super::{Failure, messages};
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot trace partnership.toml                          two years in brief
  folkmoot trace partnership.toml --replicate 3 --from 30 --to 60
  folkmoot trace partnership.toml --proposal gardens-7     from submission to delivery
  folkmoot trace partnership.toml --member 'core 1'        what one member did
  folkmoot trace partnership.toml --proposal gardens-7 \\
      --set 'decisions.operational.route.review.optimistic.window=\"1 day\"'
  folkmoot trace partnership.toml --json | grep objected   one JSON object per event

A proposal is named after its source and its number, counted from 1: `gardens-7` is the seventh
request of `gardens` under every rule set. Requests that could not be submitted are numbered too.
Days count from 0, as in the metrics. Replicate 0 is the first row of runs.csv from `folkmoot run`.

With --json: one object per event and line, in order: {tick, day, event}, and where they apply
  proposal, party             by name
  source, kind, proposer, cost, worth, risk, adversary, would_divert  (submitted; kept_back: source)
  stage, body, ending         pass, block or lapse
  votes_for, votes_against, votes_abstaining, votes_objecting, votes_in_all
                              voting weight at the end of a stage, including delegated votes
  choice                      yes, no or abstain
  named, place, points, part  how a multi-option ballot rates one option (marked)
  ground, upheld, judges      of objections
  present, quorate, with_a_say                                           (met, tabled)
  speech                      opinion, report (of the liaison) or lie    (spoke)
  in_favour                   which way the discussion moved a member    (persuaded)
  owner, members              whose name it is (alias_created); how many took a course (trained)
  outcome                     executed, unfunded, rejected, lapsed or withdrawn
  change, indicator, value    a change, and what one of its conditions read (observed)
  unhappy, answered           of a survey (surveyed)
  becomes                     a member's name in its new cell (transferred)
  cause, subject              why a case is opened; whom or what a motion is about
  cell, money, group, reason, means, because, seats, entitled
or {error: {place, found, expected, hint}}. Keys and events are only ever added.";

/// Print the events of one run day by day, or those of one request or member
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The scenario file
    scenario: PathBuf,
    /// Index of the run, counted from 0
    #[arg(long, value_name = "R", default_value_t = 0)]
    replicate: u64,
    #[command(flatten)]
    narrow: TraceFilter,
    #[command(flatten)]
    sets: EditOptions,
    /// Random seed, a whole number up to 2^64 - 1 [default: from the scenario]
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Print one JSON object per event and line instead of text
    #[arg(long)]
    pub json: bool,
}

/// Runs `folkmoot trace`: simulates one replicate and prints its events.
///
/// # Errors
/// What is wrong with the scenario, and names and days that it does not have.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    let scenario = scenario::load(&args.scenario, &scenario::with_seed(&args.sets, args.seed))?;
    messages::print(&trace_text::render_trace(&scenario, args.replicate, &args.narrow, args.json)?)
}
