//! Writes to standard output and standard error. A closed pipe is not an error, and users' text cannot send control sequences to
//! the terminal.

use crate::cli::Failure;
use crate::text::visible_lines;
use std::io::{self, ErrorKind, IsTerminal, Write};
use std::process::ExitCode;

/// Data, to standard output; gives the exit code of a verb that has no more to do.
///
/// # Errors
/// When it cannot be written, unless the reader has seen enough and closed the pipe.
pub fn print(text: &str) -> Result<ExitCode, Failure> {
    let mut out = io::stdout().lock();
    match out.write_all(visible_lines(text).as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            Err(Failure::machine("standard output", &format!("could not write: {error}"), "redirect the output elsewhere"))
        }
        _ => Ok(ExitCode::SUCCESS),
    }
}

/// Words, to standard error. Nobody can be told when they cannot be written.
pub fn say(text: &str) {
    say_rendered(&visible_lines(text));
}

/// The same of words that are harmless already and may have colours, as those of [`Problem::render`](crate::scenario::Problem::render).
pub fn say_rendered(text: &str) {
    let _ = writeln!(io::stderr().lock(), "{text}");
}

/// Whether words may be coloured: on a terminal, unless the user says no (<https://no-color.org>).
#[expect(clippy::disallowed_methods, reason = "the look of messages is the user's; no run sees it")]
pub fn colour() -> bool {
    io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
}
