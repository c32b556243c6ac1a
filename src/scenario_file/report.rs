//! Keeps lists of problems short. Every [`Problem`] holds a copy of its file, so a list without a
//! limit takes memory that is quadratic in the size of a bad file.

use crate::problem::{Problem, Severity};
use folkmoot_base::sort::StableSort;

/// The most problems of each severity that are listed for one input.
pub const MAX_PROBLEMS: usize = 50;

/// Bytes of file text after which a list is full: it holds fewer problems of a very large file.
const MAX_SOURCE_BYTES: usize = 50_000_000;

/// Returns the message of the note that ends a full list.
fn truncation_note(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "too many errors: only the first ones are listed",
        Severity::Warning => "too many warnings: only the first ones are listed",
        Severity::Note => "too many notes: only the first ones are listed",
    }
}

/// Returns whether a problem is the note that ends a full list.
pub fn is_note(problem: &Problem) -> bool {
    problem.message == truncation_note(problem.severity)
}

/// Returns whether the list takes no more problems of this severity.
pub fn is_full(problems: &[Problem], severity: Severity) -> bool {
    problems.iter().rfind(|problem| problem.severity == severity).is_some_and(is_note)
}

/// Adds a problem, or the closing note if the list has no room for it.
pub fn add(problems: &mut Vec<Problem>, problem: Problem) {
    let severity = problem.severity;
    if is_full(problems, severity) {
        return;
    }
    let sizes =
        || problems.iter().filter(|known| known.severity == severity).map(|known| known.text.len());
    if sizes().count() < MAX_PROBLEMS && sizes().sum::<usize>() < MAX_SOURCE_BYTES {
        return problems.push(problem);
    }
    let hint = format!("fix these and try again; at most {MAX_PROBLEMS} are listed at a time");
    problems.push(Problem {
        severity,
        ..Problem::of_file(&problem.file, truncation_note(severity)).hint(hint)
    });
}

/// Adds problems of one severity. Those that follow the closing note are never computed.
pub fn extend(
    problems: &mut Vec<Problem>,
    severity: Severity,
    more: impl IntoIterator<Item = Problem>,
) {
    let mut more = more.into_iter();
    while !is_full(problems, severity)
        && let Some(problem) = more.next()
    {
        add(problems, problem);
    }
}

/// Keeps the first of the problems that have the same message for the same place.
pub fn remove_repeats(problems: &mut Vec<Problem>) {
    for problem in std::mem::take(problems) {
        if !problem.is_among(problems) {
            problems.push(problem);
        }
    }
}

/// Removes repeated problems and sorts the rest by file and position, the scenario's file first. A
/// problem of a whole file comes before those of its lines, and notes come last.
pub fn sort(problems: &mut Vec<Problem>, shown: &str) {
    remove_repeats(problems);
    problems.stable_sort_by_key(|problem| {
        (
            is_note(problem),
            problem.file != shown,
            problem.file.clone(),
            problem.span.as_ref().map(|span| span.start),
        )
    });
}
