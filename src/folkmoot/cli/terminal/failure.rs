//! Reports a failed command: as `error:` and `hint:` lines, or as one JSON object with the same
//! four parts.

use crate::cli::{BAD_REQUEST_EXIT_CODE, run_options};
use folkmoot_analysis::stress::Halt;
use folkmoot_base::text::{message, visible_lines};
use folkmoot_engine::scenario::Problems;
use folkmoot_runs::error::Error;
use folkmoot_sweep::origin::OriginError;
use serde_json::{Value, json};
use std::io::{self, ErrorKind, IsTerminal};

/// Why a command failed.
pub(crate) struct Failure {
    /// The exit code.
    pub(super) exit_code: u8,
    /// The message for people. It is safe to print, and coloured only if the terminal allows that.
    pub(super) text: String,
    /// The error object, or null for an interruption.
    pub(super) json: Value,
}

impl Failure {
    /// Creates the failure for invalid arguments or input, with exit code 2.
    pub(crate) fn wrong(place: &str, found: &str, expected: &str, hint: &str) -> Failure {
        // Line by line, so that a long value is shortened and the hint after it is not.
        let lines = [
            format!("error: expected {expected}, found {found}"),
            format!("  --> {place}"),
            format!("hint: {hint}"),
        ];
        let text = lines.map(|line| message(&line)).join("\n");
        Failure {
            exit_code: BAD_REQUEST_EXIT_CODE,
            text,
            json: error_json(place, found, expected, hint),
        }
    }

    /// Creates the failure for an option or command that does not exist. `what` is the noun for it.
    pub(crate) fn unknown(what: &str, name: &str, hint: &str) -> Failure {
        let place = "the command line";
        let lines = [
            format!("error: unknown {what} `{name}`"),
            format!("  --> {place}"),
            format!("hint: {hint}"),
        ];
        let json = error_json(place, &format!("`{name}`"), &format!("a known {what}"), hint);
        Failure {
            exit_code: BAD_REQUEST_EXIT_CODE,
            text: lines.map(|line| message(&line)).join("\n"),
            json,
        }
    }

    /// Creates the failure for a fault of the system, such as an I/O error, with exit code 1.
    pub(crate) fn machine(place: &str, what: &str, hint: &str) -> Failure {
        let text = message(&format!("error: {what}\n  --> {place}\nhint: {hint}"));
        Failure { exit_code: 1, text, json: error_json(place, what, "it to work", hint) }
    }

    /// Creates the failure for an interruption, with exit code 130 and no JSON object. `text` says
    /// what was kept.
    pub(crate) fn interrupted(text: &str) -> Failure {
        Failure { exit_code: 130, text: visible_lines(text).into_owned(), json: Value::Null }
    }

    /// Returns whether the cause is invalid arguments or input, rather than the system or an
    /// interruption.
    pub(crate) fn is_wrong_request(&self) -> bool {
        self.exit_code == BAD_REQUEST_EXIT_CODE
    }

    /// Returns the message with `warning:` in place of `error:`, for a failure that does not stop
    /// the command.
    pub(crate) fn as_warning(&self) -> String {
        self.text.replacen("error:", "warning:", 1)
    }
}

fn error_json(place: &str, found: &str, expected: &str, hint: &str) -> Value {
    json!({ "error": { "place": place, "found": found, "expected": expected, "hint": hint } })
}

impl From<Error> for Failure {
    fn from(error: Error) -> Failure {
        match error {
            Error::Refused(refusal) => {
                Failure::wrong(&refusal.place, &refusal.found, &refusal.expected, &refusal.hint)
            }
            Error::Io { doing, path, source } => {
                if let Some(size) = folkmoot_scenario_file::input::TooLarge::of(&source) {
                    return Failure::wrong(
                        &path.display().to_string(),
                        &size.found,
                        &size.expected,
                        size.hint,
                    );
                }

                let hint = io_hint(doing, source.kind());
                let failure = Failure::machine(
                    &path.display().to_string(),
                    &format!("could not {doing}: {source}"),
                    hint,
                );

                // A missing input file counts as a fault of the request.
                let missing = doing.starts_with("read") && source.kind() == ErrorKind::NotFound;
                Failure {
                    exit_code: if missing { BAD_REQUEST_EXIT_CODE } else { failure.exit_code },
                    ..failure
                }
            }
            Error::Picture(what) => {
                let hint = "the numbers and tables are complete without this plot";
                Failure::machine("plots", &format!("could not draw: {what}"), hint)
            }
        }
    }
}

/// Suggests a fix for an I/O error; repeating the command is suggested only where that can help.
fn io_hint(doing: &str, kind: ErrorKind) -> &'static str {
    match kind {
        ErrorKind::AlreadyExists | ErrorKind::NotADirectory | ErrorKind::InvalidFilename => {
            "choose another path: a file is in the way, or the name is too long"
        }
        _ if doing.starts_with("read") => {
            "the file is missing, damaged or unreadable; to recreate it, repeat the command that wrote its folder with `--force`"
        }
        _ => {
            "no file is half-written; check disk space and permissions, then repeat the command (with `--resume`, if it has that option)"
        }
    }
}

impl From<Halt> for Failure {
    fn from(halt: Halt) -> Failure {
        match halt {
            Halt::Fault(error) => error.into(),
            Halt::Interruption => run_options::nothing_written(),
        }
    }
}

impl From<OriginError> for Failure {
    fn from(error: OriginError) -> Failure {
        match error {
            OriginError::Problems(problems) => problems.into(),
            OriginError::Folder(error) => error.into(),
        }
    }
}

impl From<Problems> for Failure {
    fn from(problems: Problems) -> Failure {
        let text = problems.render(colour()).trim_end().to_owned();
        Failure { exit_code: BAD_REQUEST_EXIT_CODE, text, json: problems.json() }
    }
}

/// Returns whether messages may be coloured: on a terminal, unless the user opts out
/// (<https://no-color.org>).
pub(crate) fn colour() -> bool {
    io::stderr().is_terminal() && super::environment_variable("NO_COLOR").is_none()
}
