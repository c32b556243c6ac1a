//! Writes to standard output and standard error. A closed pipe is not an error, and users' text
//! cannot send control sequences to the terminal.

use crate::cli::{Failure, embedding};
use folkmoot_base::text::visible_lines;
use serde_json::{Value, json};
use std::io::{self, ErrorKind, Write};
use std::process::ExitCode;

pub(crate) use super::failure::colour;

/// Writes data to standard output.
///
/// # Errors
/// When it cannot be written, unless the reader has seen enough and closed the pipe.
pub(crate) fn print(text: &str) -> Result<(), Failure> {
    let mut out = io::stdout().lock();
    match out.write_all(visible_lines(text).as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(Failure::machine(
            "standard output",
            &format!("could not write: {error}"),
            "redirect the output elsewhere",
        )),
        _ => Ok(()),
    }
}

/// Writes a message to standard error, with control characters escaped. A failure to write is
/// ignored, since it could not be reported.
pub(crate) fn say(text: &str) {
    say_rendered(&visible_lines(text));
}

/// Warns of each figure of a dispute that is not computed.
pub(crate) fn warn_of_gaps(gaps: &[impl AsRef<str>]) {
    for gap in gaps {
        say(&format!("warning: {}", gap.as_ref()));
    }
}

/// Writes a message to standard error without escaping it. The text must be safe already and may
/// have colours, like that of [`Problem::render`](folkmoot_engine::scenario::Problem::render).
pub(crate) fn say_rendered(text: &str) {
    if embedding::has_parent() {
        return say_json(&json!({ "message": text }));
    }
    let _ = writeln!(io::stderr().lock(), "{text}");
}

/// Writes one line for a supervising program to standard error.
pub(crate) fn say_json(line: &Value) {
    let _ = writeln!(io::stderr().lock(), "{}", visible_lines(&line.to_string()));
}

/// Gives the Python package the text of an answer that is printed as JSON.
pub(crate) fn offer_text(text: impl FnOnce() -> String) {
    if embedding::has_parent() {
        say_json(&json!({ "text": visible_lines(&text()) }));
    }
}

impl Failure {
    /// Prints the failure, as JSON if that was asked for, and returns its exit code.
    pub(crate) fn report(self, json: bool) -> ExitCode {
        if json && !self.json.is_null() {
            // If this cannot be written, the exit code still reports the failure.
            let _ = print(&format!("{}\n", self.json));
        } else {
            say_rendered(&self.text);
        }
        ExitCode::from(self.exit_code)
    }
}
