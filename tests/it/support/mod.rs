//! What tests share. Only this module starts the program.

pub mod board;
pub mod criteria;
pub mod form;
mod place;
mod program;
mod scenarios;
#[cfg(all(unix, feature = "serve"))]
pub mod server;

pub use place::{Place, Row, SEATS, WINDOW, assert_same, copy};
pub use program::{
    code, command, folkmoot, kill, printed, program, refused, script, shell, signal, stderr,
    stdout, succeeded,
};
pub use scenarios::{edited, load, owned, parse, shipped_scenarios, try_edited};

/// Counts the lines of a report. `run` shows up to four rows that pay however long they are, so
/// such a table counts as the three lines that the rest of its screen must leave.
pub fn n_lines_that_must_fit(text: &str) -> usize {
    let mut parts = text.split("\n\n");
    let table = parts.find(|part| part.starts_with("Throughput: who")).unwrap_or_default();
    let is_row = |line: &&str| line.starts_with("  ") && line.ends_with(['%', '–']);
    let n_rows = table.lines().filter(is_row).count();

    let n_excused = if (2..=4).contains(&n_rows) { table.lines().count() - 3 } else { 0 };
    text.lines().count() - n_excused
}
