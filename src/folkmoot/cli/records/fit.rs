//! `folkmoot fit`: writes a scenario whose members vote as those of a record did, or matches a
//! scenario to its facts.

use super::{RecordArgs, SimulationArgs, estimates_line, fit_scenario, left_out_line, paragraph};
use crate::cli::command_line::file_name;
use crate::cli::number_format::{aligned_table, header_row};
use crate::cli::{Failure, NewFiles, Output, messages};
use folkmoot_base::format::{count_of, percent};
use folkmoot_base::text::quoted;
use folkmoot_records::{Fit, fit};
use folkmoot_runs::folder::folder_and_name;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new charity_board
  folkmoot edit charity_board.toml --set 'facts.operational={ decided = 30, passed = \"95%\" }'
  folkmoot fit charity_board.toml --out matched.toml
  folkmoot new --votes
  folkmoot import votes.csv --out record
  folkmoot fit record --out ours.toml      also writes ours_voters.csv
  folkmoot run ours.toml

For a scenario, it matches the figures under `[facts]` by moving assumptions, never a rule. If it
cannot match a fact within these limits, it leaves that fact's assumption as it was:
  decided           Adjusts `arrivals`, which is set to that number unless changes can alter the
                    streams; never a table of requests. Limit: a factor of 10.
  turnout, lapsed   `lapsed` is used only if no turnout is stated. Adjusts a meeting's `attendance`
                    and the groups' `turnout`; in a vote outside a meeting, `attention` and
                    `diligence` where no `turnout` applies. Limit: usually a factor of 10 (for a
                    share, in its odds).
  passed            Adjusts the mean `merit`; if fewer requests passed than in the simulation,
                    proposers also submit ideas that they doubt (`selective = false`). Limit: 2.5 up
                    or down.
  objected          Adjusts how harmful a request must look before a member objects (`theta`); if
                    objections stay too rare, members also stop asking before they refuse
                    (`vigilance.second_look = 0`). Limit: 1 down or 4 up; `theta` never falls
                    below 0.
  special_meetings  Adjusts the share of waiting requests for which somebody calls one
                    (`meets.special.called`). Limit: a factor of 200.

A high pass rate can mean good ideas or a lax review, and minutes cannot tell which. So when `fit`
raises the mean merit, it also makes the reviewers understand less (`context`). If the facts of two
kinds of decision need the same assumption adjusted, `fit` follows the kind with more decisions a
year. It keeps every value within any range that you give under `[ranges]`, and records the old and
new values under `[facts.KIND.fitted]`.

A fact agrees with the simulation if the two differ by at most two standard errors. So a fact about
twelve decisions allows a wide range, and one about 200 a narrow one. If a share is then still over
five points off, or a count over a tenth, the cases are too few to tell, and `agrees` is null.

It says what it cannot match, and what else has moved. In `compare` and `brief`, other rule sets
take the matched values, so fit only the present rules. With --json: {facts: [{kind, fact, body,
known, simulated, agrees}], moves: [{kind, path, old, new}], sentences, also_moved, scenario}.

For a record, fitted are each voter's turnout and weight, support, salience and rally, and the rate and length of
votes. Members who never voted come from the register, `members` or the electorate. The rule is the
record's rule.toml. Each value in the scenario is marked fitted or assumed. `folkmoot backtest`
shows how well such a fit forecasts.";

/// The caveat printed below every fit to a record: ballots do not show merit.
pub(crate) const CAVEAT: &str = "Ballots show support, not merit: whatever the scenario reports about harm, theft or good proposals \
                          blocked is assumed, not fitted.";

/// Match a scenario to its known facts, or write one whose members vote as those of a record did
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("record", |it| it.help("A scenario file with `[facts]`, or the folder of a record")))]
pub(crate) struct Args {
    #[command(flatten)]
    record: RecordArgs,
    /// The scenario to write; a record's table of voters is written beside it
    #[arg(long, value_name = "FILE.toml")]
    out: PathBuf,
    /// Overwrite existing files
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    simulation: SimulationArgs,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let shown = args.out.display().to_string();
    let Some(stem) = shown.strip_suffix(".toml").filter(|_| !args.out.is_dir()) else {
        return Err(Failure::wrong(
            "the command line",
            &format!("`{shown}`"),
            "the name of a `.toml` file",
            "write `--out ours.toml`",
        ));
    };
    if is_scenario(&args.record.record) {
        return match_facts(args);
    }

    let table = PathBuf::from(format!("{stem}_voters.csv"));
    let hint = "`--force` overwrites it, `--out FILE.toml` writes elsewhere";
    let (folder, name) = folder_and_name(&args.out);
    let files = NewFiles::claim(folder, &[name, folder_and_name(&table).1], args.force, hint)?;
    let fitted =
        fit(&args.record.open()?, &file_name(&table), &args.simulation.options(&args.record))?;
    files.write(&[fitted.scenario.as_bytes(), &fitted.voter_table])?;
    Output::new(args.json, || text(&fitted), || &fitted).print()?;
    messages::say(&format!(
        "wrote {shown} and {}; `folkmoot run {}` runs it",
        table.display(),
        quoted(&shown)
    ));
    Ok(ExitCode::SUCCESS)
}

fn is_scenario(path: &Path) -> bool {
    !path.is_dir() && path.extension().is_some_and(|it| it.eq_ignore_ascii_case("toml"))
}

fn match_facts(args: &Args) -> Result<ExitCode, Failure> {
    if args.record.incomplete || args.simulation.draws.is_some() {
        let found = "`--incomplete` or `--draws` with a scenario";
        return Err(Failure::wrong(
            "the command line",
            found,
            "the folder of a record",
            "omit that option",
        ));
    }
    fit_scenario::run(&fit_scenario::Request {
        scenario: &args.record.record,
        out: &args.out,
        seed: args.simulation.seed,
        threads: args.simulation.threads,
        force: args.force,
        json: args.json,
    })
}

fn text(fitted: &Fit) -> String {
    let voters = count_of(fitted.estimates.voters, "voter");
    let among = if fitted.members > fitted.estimates.voters {
        format!(", among {}", count_of(fitted.members, "member"))
    } else {
        String::new()
    };
    let basis = format!("Fitted to {} decisions of {voters}{among}.", fitted.estimates.decisions);
    let small = if fitted.is_small {
        " With fewer than 60 decisions the estimates are rough, and cannot be backtested."
    } else {
        ""
    };

    let rows = ["  meet the quorum", "  pass"]
        .into_iter()
        .enumerate()
        .skip(usize::from(fitted.estimates.rally.is_none()));
    let rows = rows.map(|(at, what)| {
        vec![what.to_owned(), percent(fitted.recorded[at]), percent(fitted.simulated[at])]
    });
    let table = aligned_table(
        [header_row("  proposals that,in the record,simulated")].into_iter().chain(rows),
    );

    let head = paragraph(&(basis + small), "")
        + &left_out_line(&fitted.left_out)
        + &estimates_line(&fitted.estimates);
    format!("{head}\n{table}\n{}", paragraph(CAVEAT, ""))
}
