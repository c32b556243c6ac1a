//! `folkmoot validate`: checks Folkmoot against published numbers.

use super::{Failure, Output, WRONG_REQUEST, number_format};
use crate::validate::{self, Basis, Coverage, Mismatch, Observation, Plan, VectorError};
use folkmoot_model::input::{Limit, TooLarge};
use serde_json::{Value, json};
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
const PUBLISHED: &str = include_str!("../../tests/vectors/published.json");

/// Check rules, indices and closed forms against published results
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// File of test vectors, schema `folkmoot-vectors/1` [default: the published vectors built into the program]
    #[arg(long, value_name = "FILE")]
    pub vectors: Option<PathBuf>,
    /// Print one JSON object instead of a table
    #[arg(long)]
    pub json: bool,
}

/// Asks for every vector of a file and says what came out.
///
/// # Errors
/// A file that cannot be read or makes no sense, and standard output that does not take the answer.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    let file = args.vectors.as_ref().map_or_else(|| "the built-in vectors".to_owned(), |path| path.display().to_string());
    let text = args.vectors.as_ref().map_or_else(|| Ok(PUBLISHED.to_owned()), |path| Limit::SMALL.read_text(path));
    let text = text.map_err(|error| match TooLarge::of(&error) {
        Some(size) => Failure::wrong(&file, &size.found, &size.expected, size.hint),
        None => Failure::wrong(&file, &error.to_string(), "a readable file of test vectors", "check the path after `--vectors`"),
    })?;
    let malformed =
        |error: &VectorError| Failure::wrong(&format!("{file}: {}", error.place), &error.found, &error.expected, &error.hint);
    let vectors = validate::read(&text).map_err(|error| malformed(&error))?;
    let fared = validate::validate(&vectors, Some(Plan::USUAL)).map_err(|error| malformed(&error))?;
    Output::of(args.json, || as_text(&fared), || as_json(&fared)).print()?;
    let mut refused = fared.iter().flat_map(|kind| &kind.refused).peekable();
    if refused.peek().is_some() {
        for error in refused.filter(|_| !args.json) {
            malformed(error).tell(false);
        }
        return Ok(ExitCode::from(WRONG_REQUEST));
    }
    let failed = fared.iter().any(|kind| kind.n_failed > 0);
    Ok(if failed { ExitCode::FAILURE } else { ExitCode::SUCCESS })
}

fn sums(fared: &[Coverage]) -> [usize; 3] {
    let sum = |of: fn(&Coverage) -> usize| fared.iter().map(of).sum();
    [sum(|kind| kind.n_passed), sum(|kind| kind.n_failed), sum(|kind| kind.n_not_covered)]
}

fn as_text(fared: &[Coverage]) -> String {
    let header = ["kind", "checked against", "passed", "failed", "not covered", ""].map(str::to_owned);
    let rows = fared.iter().map(|kind| {
        let count = |n: usize| if n == 0 { "-".to_owned() } else { n.to_string() };
        let (by, note) = told(kind);
        let [passed, failed, not_covered] = [kind.n_passed, kind.n_failed, kind.n_not_covered].map(count);
        [kind.kind.clone(), by.to_owned(), passed, failed, not_covered, note]
    });
    let mut text = number_format::aligned(std::iter::once(header).chain(rows));
    for Mismatch { id, key, expected, got, source } in fared.iter().flat_map(|kind| &kind.mismatches) {
        let got = got.as_ref().map_or_else(|| "no such output".to_owned(), Value::to_string);
        text += &format!("\n{id}: {key}\n  expected  {expected}\n  got       {got}\n  source    {source}\n");
    }
    let [passed, failed, not_covered] = sums(fared);
    let n = passed + failed + not_covered;
    text + &format!("\n{n} vectors of {} kinds: {passed} passed, {failed} failed, {not_covered} not covered\n", fared.len())
}

/// What answers, and what there is to say of it.
fn told(fared: &Coverage) -> (&'static str, String) {
    match fared.answered {
        Basis::Rule => ("rule", String::new()),
        Basis::Theory => ("theory", String::new()),
        Basis::Engine if fared.n_lived == 0 => ("engine", "closed form only".to_owned()),
        Basis::Engine => ("engine", lived(fared)),
        Basis::NotCovered(why) => ("nothing", why.to_owned()),
    }
}

fn lived(fared: &Coverage) -> String {
    let n = fared.observed.iter().map(|observed| observed.n).min().unwrap_or(0);
    let widest = fared.observed.iter().map(Observation::gap).fold(0.0, f64::max);
    let asked = fared.n_passed + fared.n_failed;
    let lived = if fared.n_lived == asked { "simulated".to_owned() } else { format!("simulated {} of {asked}", fared.n_lived) };
    format!("{lived}: seed {}, n = {n} or more, within {widest:.1} standard errors", Plan::USUAL.seed)
}

fn as_json(fared: &[Coverage]) -> Value {
    let kinds = fared.iter().map(|kind| {
        let (by, note) = told(kind);
        json!({
            "kind": kind.kind,
            "answered_by": by,
            "note": note,
            "passed": kind.n_passed,
            "failed": kind.n_failed,
            "not_covered": kind.n_not_covered,
            "runs": kind.observed.iter().map(|seen| json!({
                "key": seen.key, "expected": seen.expected, "mean": seen.mean, "standard_error": seen.error, "n": seen.n,
                "seed": Plan::USUAL.seed,
            })).collect::<Vec<_>>(),
            "mismatches": kind.mismatches.iter().map(|miss| json!({
                "id": miss.id, "key": miss.key, "expected": miss.expected, "got": miss.got, "source": miss.source,
            })).collect::<Vec<_>>(),
            "refused": kind.refused.iter().map(|wrong| json!({
                "place": wrong.place, "found": wrong.found, "expected": wrong.expected, "hint": wrong.hint,
            })).collect::<Vec<_>>(),
        })
    });
    let [passed, failed, not_covered] = sums(fared);
    json!({ "kinds": kinds.collect::<Vec<_>>(), "passed": passed, "failed": failed, "not_covered": not_covered })
}
