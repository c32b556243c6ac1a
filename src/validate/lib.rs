//! Checks Folkmoot against numbers that others published or that follow from published rules.
//!
//! A file of test vectors gives each one's kind, inputs and expected outputs. The rule, index or
//! closed form itself computes each kind; no code here is specific to a vector or sees the expected
//! value while computing.
//!
//! ```text
//!   file --read--> vectors --kind--> answer(inputs) --compare, tolerance--> passed | failed
//! ```
//!
//! `docs/validation.md` has the results, and compares the behaviour of simulated members with real
//! organisations.

mod accounts;
mod behaviour;
mod closed_forms;
mod compare;
mod disputes;
mod dual_governance;
mod exact_numbers;
mod external_votes;
mod funding;
mod governor;
mod input;
mod kind;
mod mechanisms;
mod power;
mod read;
mod registry;
mod simulation;
mod snapshot;
mod state_machine_trace;
mod tally;
mod veto;
mod weight_scaling;

pub use kind::Basis;
pub use read::{Tolerance, Vector, read};
pub use simulation::{Observation, Plan};

use input::Input;
use kind::Kind;
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use thiserror::Error;

/// What in a file of vectors makes no sense.
#[derive(Clone, Debug, PartialEq, Eq, Error, Serialize)]
#[error("{place}: expected {expected}, found {found}; {hint}")]
pub struct VectorError {
    /// Where: the number and the id of the vector, and the path in it.
    pub place: String,
    /// What stands there.
    pub found: String,
    /// What should.
    pub expected: String,
    /// One way out.
    pub hint: String,
}

/// One output that is not as expected.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Mismatch {
    /// The vector's id.
    pub id: String,
    /// The output's path.
    pub key: String,
    /// As the file has it.
    pub expected: Value,
    /// As it was answered; `None` if the answer has no such output.
    pub got: Option<Value>,
    /// Who says so.
    pub source: String,
}

impl Mismatch {
    fn new(vector: &Vector, key: String, expected: Value, got: Option<Value>) -> Mismatch {
        Mismatch { id: vector.id.clone(), key, expected, got, source: vector.source.clone() }
    }
}

/// How the vectors of one kind fared.
#[derive(Clone, Debug, PartialEq)]
pub struct Coverage {
    /// The kind.
    pub kind: String,
    /// What answers it.
    pub answered: Basis,
    /// Vectors of which every expected output came out.
    pub n_passed: usize,
    /// Vectors of which at least one did not, and those that could not be asked.
    pub n_failed: usize,
    /// Vectors that were not asked.
    pub n_not_covered: usize,
    /// Vectors that a run of the engine went through.
    pub n_lived: usize,
    /// What the runs saw, in the order of the file.
    pub observed: Vec<Observation>,
    /// Every output that did not come out, in the order of the file.
    pub mismatches: Vec<Mismatch>,
    /// What kept vectors from being asked, in the order of the file.
    pub refused: Vec<VectorError>,
}

/// Asks for every vector and compares; one entry per kind that the file has, in order of name.
///
/// Inputs that are missing, of the wrong type, unknown, or of which the rule can make nothing fail
/// their vector and no other.
///
/// * `plan`: how much to run where the engine can confirm a closed form; `None` to compare closed
///   forms only.
///
/// # Errors
/// A kind that is not known.
pub fn validate(vectors: &[Vector], plan: Option<Plan>) -> Result<Vec<Coverage>, VectorError> {
    let place = |idx: usize| format!("vectors[{idx}] ({})", vectors[idx].id);
    let kind = |(idx, vector): (usize, &Vector)| {
        registry::find(&vector.kind).ok_or_else(|| unknown_kind(&place(idx), &vector.kind))
    };
    let kinds =
        vectors.iter().enumerate().map(kind).collect::<Result<Vec<&Kind>, VectorError>>()?;
    let ask =
        |idx: usize| run_vector(kinds[idx], &vectors[idx], &format!("{}.inputs", place(idx)), plan);
    let asked: Vec<Result<VectorOutcome, VectorError>> =
        (0..vectors.len()).into_par_iter().map(ask).collect();
    let mut by_kind: BTreeMap<&str, Coverage> = BTreeMap::new();
    for (kind, asked) in kinds.into_iter().zip(asked) {
        by_kind.entry(kind.name).or_insert_with(|| Coverage::empty(kind)).record_outcome(asked);
    }
    Ok(by_kind.into_values().collect())
}

/// What came of one vector.
enum VectorOutcome {
    /// Nothing answers its kind.
    NotCovered,
    /// Outputs that did not come out, and what a run saw, if there was one.
    Answered { missed: Vec<Mismatch>, observed: Option<Vec<Observation>> },
}

fn run_vector(
    kind: &Kind,
    vector: &Vector,
    place: &str,
    plan: Option<Plan>,
) -> Result<VectorOutcome, VectorError> {
    let Some(answer) = kind.answer else { return Ok(VectorOutcome::NotCovered) };
    let answer = Input::read_fully(place, &vector.inputs, answer)?;
    let mut missed = compare::compare(vector, &answer, kind.loose);
    let observed = match kind.run.zip(plan) {
        Some((run, plan)) => {
            Input::read_partially(place, &vector.inputs, |given| run(given, &answer, plan))?
        }
        None => None,
    };
    let astray = observed.iter().flatten().filter(|observed| !observed.agrees());
    missed.extend(astray.map(|observed| simulation_mismatch(vector, observed)));
    Ok(VectorOutcome::Answered { missed, observed })
}

impl Coverage {
    /// Before any vector of the kind was asked.
    fn empty(kind: &Kind) -> Coverage {
        Coverage {
            kind: kind.name.to_owned(),
            answered: kind.answered,
            n_passed: 0,
            n_failed: 0,
            n_not_covered: 0,
            n_lived: 0,
            observed: Vec::new(),
            mismatches: Vec::new(),
            refused: Vec::new(),
        }
    }

    fn record_outcome(&mut self, asked: Result<VectorOutcome, VectorError>) {
        match asked {
            Ok(VectorOutcome::NotCovered) => self.n_not_covered += 1,
            Ok(VectorOutcome::Answered { missed, observed }) => {
                let counter =
                    if missed.is_empty() { &mut self.n_passed } else { &mut self.n_failed };
                *counter += 1;
                self.n_lived += usize::from(observed.is_some());
                self.observed.extend(observed.into_iter().flatten());
                self.mismatches.extend(missed);
            }
            Err(malformed) => {
                self.n_failed += 1;
                self.refused.push(malformed);
            }
        }
    }
}

/// A run that does not agree with the closed form.
fn simulation_mismatch(vector: &Vector, observed: &Observation) -> Mismatch {
    let key = format!("{} of a run, n = {}", observed.key, observed.n);
    Mismatch::new(vector, key, json!(observed.expected), Some(json!(observed.mean)))
}

fn unknown_kind(place: &str, kind: &str) -> VectorError {
    let near = registry::names()
        .max_by(|a, b| strsim::jaro_winkler(a, kind).total_cmp(&strsim::jaro_winkler(b, kind)));
    let hint = near.map_or_else(String::new, |near| format!("did you mean `{near}`?"));
    read::malformed(&format!("{place}.kind"), &format!("`{kind}`"), "a known kind of rule", &hint)
}
