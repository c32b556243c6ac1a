//! `folkmoot check --dead`: reports parameters that have no effect.

use super::number_format::behind;
use super::run_options::{self, STOP};
use super::scenario::Edit;
use super::{Failure, Output};
use crate::experiment::dead::{Baseline, Liveness, Variation, vary_all};
use serde_json::{Value, json};
use std::path::Path;
use std::process::ExitCode;
use std::sync::atomic::Ordering;

/// Replicates that a parameter has to move something in.
const REPLICATES: u64 = 8;

/// Varies every parameter of the scenario of this file and prints what moved nothing.
///
/// # Errors
/// What is wrong with the scenario, and when nothing can be printed.
pub fn dead(path: &Path, edits: &[Edit], json: bool) -> Result<ExitCode, Failure> {
    let scenario = super::scenario::load(path, edits)?;
    run_options::begin();
    let answers = vary_all(&Baseline::of_file(path, edits, REPLICATES)?, run_options::threads(None), &STOP)?;
    if STOP.load(Ordering::Relaxed) {
        return Err(Failure::interrupted("interrupted; nothing was written"));
    }
    Output::of(json, || in_words(&scenario.name, &answers), || as_json(&scenario.name, &answers)).print()
}

fn as_json(name: &str, answers: &[Variation]) -> Value {
    let list = |wanted: fn(&Liveness) -> bool| -> Vec<Value> {
        let listed = answers.iter().filter(|answer| wanted(&answer.verdict));
        listed
            .map(|answer| {
                let tried = if answer.tried.is_empty() { &answer.knob.others } else { &answer.tried };
                json!({ "path": answer.knob.path, "value": answer.knob.found, "tried": tried })
            })
            .collect()
    };
    json!({
        "name": name,
        "replicates": REPLICATES,
        "moved": list(|verdict| matches!(verdict, Liveness::Moved(_))).len(),
        "dead": list(|verdict| *verdict == Liveness::Still),
        "refused": list(|verdict| *verdict == Liveness::Refused),
        "failed": list(|verdict| matches!(verdict, Liveness::Failed(_))),
    })
}

fn in_words(name: &str, answers: &[Variation]) -> String {
    let moved = answers.iter().filter(|answer| matches!(answer.verdict, Liveness::Moved(_))).count();
    let (mut still, mut refused, mut failed) = (String::new(), String::new(), String::new());
    for Variation { knob, tried, verdict } in answers {
        let (part, said) = match verdict {
            Liveness::Moved(_) => continue,
            Liveness::Still => (&mut still, format!("tried {}", tried.join(", "))),
            Liveness::Refused => (&mut refused, format!("rejected {}", knob.others.join(", "))),
            Liveness::Failed(note) => (&mut failed, note.clone()),
        };
        *part += &format!("  {} = {}   {said}\n", knob.path, knob.found);
    }
    let text = format!("{moved} of the {} parameters of {name} change a metric in {REPLICATES} runs\n", answers.len());
    text + &behind("\nno effect on any metric:\n", &still)
        + &behind("\nnot tried, because no other value is valid without further changes:\n", &refused)
        + &behind("\nfailed, please report it:\n", &failed)
}
