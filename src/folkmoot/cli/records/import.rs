//! `folkmoot import`: reads exports of past votes into a record.

use super::{nonzero, paragraph, report};
use crate::cli::number_format::{aligned_table, header_row, more_line};
use crate::cli::{Failure, NewFiles, Output};
use folkmoot_base::format::{count_of, percent, trimmed};
use folkmoot_base::text::shortened;
use folkmoot_records::{DifferingResult, ImportSummary, Record, import};
use folkmoot_runs::folder::{is_edited, refuse_results};
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  folkmoot new --votes                     writes votes.csv, an invented record
  folkmoot import votes.csv --out record
  printf 'Name,Roof,Budget\\nAda,J,N\\nBen,J,\\n' > minutes.csv
  printf '[ballots]\\nvoter = \"Name\"\\n[words]\\nyes = \"J\"\\nno = \"N\"\\n' > minutes.toml
  folkmoot import minutes.csv --map minutes.toml --out minutes

These need no mapping: Snapshot's CSV reports and JSON, Governor events, Tally's JSON, Loomio's
poll CSV and group JSON, BLT and Pabulib files, and a table with the columns `proposal`, `voter`,
`choice` and optionally `weight`, `time`, `quorum` and `outcome`. Anything else, as CSV, a workbook
or JSON, needs one.

A mapping is a TOML file whose values are the headings of columns:
  [ballots]    proposal, voter, choice, weight, time, time_of_day, decimals
               an id may have several parts: proposal = [\"Meeting\", \"Motion\"]; {file}, {folder},
               {path} and {day} are parts too, and {} is the id that would be read otherwise
               on_behalf_of: the member for whom a proxy votes
               anonymous: true, or the names that stand for a secret ballot
               repeats: a voter's rows are \"separate\" ballots or \"marks\", or the \"last\" counts
               rank, score: what each mark gives to its option
               polls: true, or the proposals that choose among options
               separator, ranked: how a cell lists options, and whether their order counts;
               `ranked` alone: the columns of a wide table are the ranks or options of one poll
               grid: its columns are options, and hold \"ranks\", \"scores\" or \"ticks\"
               agrees_with: a ballot is yes if its choice equals this column
               all_yes: true if every row is a yes, as in a list of signatures
               for a wide table, only `voter` or `proposal`; every other column holds choices,
               unless `ignore` lists it or it does not fit `columns = \"Motion {}\"`
               keep: rows and columns with choices that look like attendance, amounts or results
  [proposals]  proposal, opens, closes, duration, kind, options, quorum, electorate, stated_yes,
               stated_no, stated_abstain, stated_weight, stated_ballots, stated_winner, outcome,
               decimals
               polls, open, kinds.NAME: conditions such as { column = \"Type\", is = [\"poll\"] }
               method, seats: a value for all polls, or { column = \"Seats\" }
  [holders]    voter, weight, decimals, repeats (\"add\" or \"last\"), count_heads
  [words]      yes, no, abstain, absent, not_a_member: lists of words; \"*\" is any other word
  [outcomes]   passed, failed, open, cancelled, unknown: likewise
  [rule]       the rule in force, with the keys of `folkmoot help recount`
  at the top   decimals, decimal_mark, time_format, snapshot_type
In JSON, nested keys are joined by dots, and the keys of an object of objects are the column `key`.
A path may lead into a list, whose items are then the rows: voter = \"castVotes.voter.id\".

It writes proposals.csv, ballots.csv, problems.csv, rule.toml and manifest.toml, and holders.csv for
a register.";

/// The most discrepancies that are listed on the screen.
const MAX_LISTED: usize = 5;

/// The most skipped files that are named on the screen.
const MAX_NAMED_FILES: usize = 20;

/// Read exports of past votes into a record, and check that they add up
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// Files of ballots and proposals, or folders of them
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Folder for the record
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// TOML file that says what the columns and words mean
    #[arg(long, value_name = "FILE")]
    map: Option<PathBuf>,
    /// Replace an existing record, but keep a rule.toml that you edited
    #[arg(long)]
    force: bool,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    if args.out.exists() && !args.out.is_dir() {
        return Err(Failure::wrong(
            &args.out.display().to_string(),
            "a file",
            "a folder for the record",
            "choose another `--out DIR`",
        ));
    }
    refuse_results(&args.out)?;
    let hint = "`--force` replaces it, `--out DIR` writes elsewhere";
    let claim = NewFiles::claim(
        &args.out,
        &[&Record::FILES[..], &[Record::MANIFEST]].concat(),
        args.force,
        hint,
    )?;

    let rule = args.out.join(Record::RULE);
    let edited_rule = if is_edited(&args.out, Record::RULE) { Some(rule.as_path()) } else { None };
    let imported = import(&args.files, args.map.as_deref(), edited_rule)?;
    report(&imported.notes);

    // The user's file stays as it is, so that the next import knows it as edited too.
    let mut files = imported.files();
    if imported.summary.is_rule_kept {
        files.retain(|(name, _)| *name != Record::RULE);
    }

    let output =
        Output::new(args.json, || text(&imported.summary, &args.out), || &imported.summary)
            .guarded(move || claim.check());
    files
        .into_iter()
        .fold(output, |output, (name, bytes)| output.file(name, bytes))
        .deliver(&args.out, &args.out)
}

fn text(summary: &ImportSummary, out: &Path) -> String {
    let ImportSummary { proposals, decided, polls, ballots, .. } = *summary;
    let ballots_read = count_of(summary.ballots_read, "ballot");
    let voters = count_of(summary.voters, "voter");
    let source = format!("{} ({})", count_of(summary.files, "file"), summary.formats.join(", "));
    let kinds = [
        (decided - polls, "decided by yes or no"),
        (polls, "decided among options"),
        (summary.open, "open"),
        (summary.cancelled, "cancelled"),
        (summary.unsupported, "that cannot be counted"),
    ];
    let dropped = [
        (summary.without_proposal, "on proposals that the table of proposals lacks"),
        (summary.repeated, "repeated"),
        (summary.replaced, "replaced or revoked"),
    ];
    let kept = [
        (summary.zero_weight, "of weight zero"),
        (summary.without_choice, "whose choice is encrypted or empty"),
        (summary.invalid, "for no option, such as spoilt ones or abstentions in a poll"),
    ];

    let sentence = |start: &str, parts: String| {
        if parts.is_empty() { parts } else { format!("{start}{parts}.\n") }
    };
    let sentences = [
        format!("Read {ballots_read} of {voters} from {source}.\n"),
        sentence("Not read: ", skipped_files(summary)),
        sentence(
            &format!(
                "The record has {} and {}: ",
                count_of(ballots, "ballot"),
                count_of(proposals, "proposal")
            ),
            nonzero(&kinds),
        ),
        sentence("Ballots dropped: ", nonzero(&dropped)),
        sentence("Ballots kept: ", nonzero(&kept)),
        sentence(
            "Also read: ",
            nonzero(&[
                (summary.absent, "marked as absent"),
                (summary.holders, "in the register of holders"),
            ]),
        ),
        sentence(
            "Decided proposals without any ballot: ",
            nonzero(&[(summary.without_ballots, "")]).trim_end().to_owned(),
        ),
    ];

    let numbered = "Choices that are numbers or names are read as options. If some mean yes and no, list them under `[words]` in a mapping.";
    let numbered = if polls == decided
        && summary.may_have_answers
        && summary.formats.iter().any(|format| ["spreadsheet", "Snapshot"].contains(format))
    {
        paragraph(numbered, "")
    } else {
        String::new()
    };

    let rule = if summary.is_rule_kept {
        format!("The rule in force, as you edited it in {}:", out.join(Record::RULE).display())
    } else if polls > 0 && polls == decided {
        format!(
            "The rule in force, which is assumed unless the source states it; correct it in {}:",
            out.join(Record::MANIFEST).display()
        )
    } else if summary.is_rule_assumed {
        format!("The rule in force is assumed; correct it in {}:", out.join(Record::RULE).display())
    } else {
        "The rule in force:".to_owned()
    };

    format!(
        "{}{numbered}{}{}\n{rule}\n{}{}",
        paragraph(&sentences.concat(), ""),
        discrepancies(summary),
        differing_results(summary),
        paragraph(&summary.rule, "  "),
        caution(summary),
    )
}

/// Lists the files of a folder that were not read; empty if there are none.
fn skipped_files(summary: &ImportSummary) -> String {
    let skipped = &summary.skipped_files;
    let (named, others) = skipped.split_at(skipped.len().min(MAX_NAMED_FILES));
    match others.len() {
        0 => named.join(", "),
        n => format!("{}, and {n} more, which `--json` lists", named.join(", ")),
    }
}

/// Returns a closing reminder of the import's warnings, so that the summary does not read as plain
/// success; empty without warnings.
fn caution(summary: &ImportSummary) -> String {
    match summary.warnings {
        0 => String::new(),
        n => format!(
            "\nThe import gave {}. Check before you rely on the record.\n",
            count_of(n, "warning")
        ),
    }
}

fn differing_results(summary: &ImportSummary) -> String {
    let differing = &summary.differing_results;
    if differing.is_empty() {
        return String::new();
    }

    let warning = format!(
        "The stated result of {} differs from what the ballots give under the rule in force. That rule may be wrong, or ballots \
         may be missing.",
        count_of(differing.len(), "proposal")
    );

    let lines = |it: &DifferingResult| {
        let only = |own: &str, other: &str| {
            let own = own
                .split(" | ")
                .filter(|label| other.split(" | ").all(|it| it != *label))
                .collect::<Vec<_>>()
                .join(" | ");
            if own.is_empty() { "none".to_owned() } else { shortened(&own, 400).into_owned() }
        };
        let start = if it.result == "winner" { "winners only " } else { "" };
        let sides = format!(
            "{start}as stated: {}\n{start}by the ballots: {}",
            only(&it.stated, &it.found),
            only(&it.found, &it.stated)
        );
        format!("  {}\n{}", shortened(&it.proposal, 72), paragraph(&sides, "    "))
    };

    let table: String = differing.iter().take(MAX_LISTED).map(lines).collect();
    format!(
        "\n{}{table}{}",
        paragraph(&warning, ""),
        more_line(differing.len(), MAX_LISTED, "more in problems.csv")
    )
}

fn discrepancies(summary: &ImportSummary) -> String {
    if summary.incomplete == 0 {
        return String::new();
    }

    let missing = summary
        .weight_missing
        .filter(|share| *share > 0.0)
        .map(|share| format!(" Of the stated weight, {} is missing.", percent(share)));
    let empty = Some(summary.ballots_missing)
        .filter(|n| *n > 0)
        .map(|n| format!(" For {n} of them there are no ballots at all."));
    let warning = format!(
        "The ballots of {} of the {} are missing or do not add up to the stated totals, so the export may be truncated, or counted in another way.{}{} Such proposals are left out of \
         `recount`, `fit` and `backtest` unless `--incomplete` is given.",
        summary.incomplete,
        count_of(summary.decided, "decided proposal"),
        empty.unwrap_or_default(),
        missing.unwrap_or_default(),
    );

    let rows = summary.discrepancies.iter().take(MAX_LISTED).map(|it| {
        vec![
            format!("  {}", shortened(&it.proposal, 30)),
            it.total.clone(),
            it.stated.map_or("none".to_owned(), |stated| trimmed(stated.votes(), 4)),
            trimmed(it.found.votes(), 4),
        ]
    });
    let table = aligned_table(
        [header_row("  proposal,total,stated,in the ballots")].into_iter().chain(rows),
    );

    format!(
        "\n{}{table}{}",
        paragraph(&warning, ""),
        more_line(summary.discrepancies.len(), MAX_LISTED, "more in problems.csv")
    )
}
