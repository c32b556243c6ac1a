//! `folkmoot validate`: checks Folkmoot against published numbers.

use super::{BAD_REQUEST_EXIT_CODE, Failure, Output, number_format};
use crate::report::validate::ValidateReport;
use folkmoot_scenario_file::input::{Limit, TooLarge};
use folkmoot_validate::{Mismatch, VectorError};
use serde_json::Value;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot validate          results for each kind of test vector, and any failures
  folkmoot validate --json   the results as one JSON object

A test vector is a set of inputs with published outputs. Each kind of vector is checked against a
`rule` (a state machine, a tally, an index), `theory` (an equilibrium, a closed form) or the
`engine` (a closed form that a simulation must match within 4.5 standard errors; marked `closed form
only` if nothing is simulated). Only the outputs that a vector lists are compared, using its own
tolerance.

A vector with an invalid input fails with an error that names it; the others are still checked.

Exit codes: 0 no vector failed; 1 a vector failed; 2 the file or one of its vectors is invalid.";

/// The vectors that are checked unless `--vectors` names a file.
const PUBLISHED_VECTORS: &str = include_str!("../../../tests/vectors/published.json");

/// Check rules, indices and closed forms against published results
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// File of test vectors, schema `folkmoot-vectors/1`
    /// [default: the published vectors built into the program]
    #[arg(long, value_name = "FILE")]
    pub vectors: Option<PathBuf>,
    /// Print one JSON object instead of a table
    #[arg(long)]
    pub json: bool,
}

/// Checks every vector of a file and prints the results.
///
/// # Errors
/// If the file is unreadable or invalid, or the output cannot be written.
pub(crate) fn run(args: &Args) -> Result<ExitCode, Failure> {
    let file = args
        .vectors
        .as_ref()
        .map_or_else(|| "the built-in vectors".to_owned(), |path| path.display().to_string());
    let text = args
        .vectors
        .as_ref()
        .map_or_else(|| Ok(PUBLISHED_VECTORS.to_owned()), |path| Limit::SMALL.read_text(path));
    let text = text.map_err(|error| match TooLarge::of(&error) {
        Some(size) => Failure::wrong(&file, &size.found, &size.expected, size.hint),
        None => Failure::wrong(
            &file,
            &error.to_string(),
            "a readable file of test vectors",
            "check the path after `--vectors`",
        ),
    })?;

    let malformed = |error: &VectorError| {
        Failure::wrong(
            &format!("{file}: {}", error.place),
            &error.found,
            &error.expected,
            &error.hint,
        )
    };
    let report = ValidateReport::new(&text).map_err(|error| malformed(&error))?;
    Output::new(args.json, || render_report(&report), || &report).print()?;

    let invalid: Vec<&VectorError> = report.kinds.iter().flat_map(|kind| &kind.refused).collect();
    invalid.iter().filter(|_| !args.json).for_each(|error| _ = malformed(error).report(false));
    Ok(ExitCode::from(if invalid.is_empty() {
        u8::from(report.failed > 0)
    } else {
        BAD_REQUEST_EXIT_CODE
    }))
}

fn render_report(ValidateReport { kinds, passed, failed, not_covered }: &ValidateReport) -> String {
    let header =
        ["kind", "checked against", "passed", "failed", "not covered", ""].map(str::to_owned);
    let rows = kinds.iter().map(|kind| {
        let count = |n: usize| if n == 0 { "-".to_owned() } else { n.to_string() };
        let [passed, failed, not_covered] = [kind.passed, kind.failed, kind.not_covered].map(count);
        [
            kind.kind.clone(),
            kind.answered_by.to_owned(),
            passed,
            failed,
            not_covered,
            kind.note.clone(),
        ]
    });
    let mut text = number_format::aligned_table(std::iter::once(header).chain(rows));

    for Mismatch { id, key, expected, got, source } in
        kinds.iter().flat_map(|kind| &kind.mismatches)
    {
        let got = got.as_ref().map_or_else(|| "no such output".to_owned(), Value::to_string);
        text += &format!(
            "\n{id}: {key}\n  expected  {expected}\n  got       {got}\n  source    {source}\n"
        );
    }

    let n = passed + failed + not_covered;
    text + &format!(
        "\n{n} vectors of {} kinds: {passed} passed, {failed} failed, {not_covered} not covered\n",
        kinds.len()
    )
}
