//! Reports a failed command: as `error:` and `hint:` lines, or as one JSON object with the same
//! four parts.

use crate::cli::BAD_REQUEST_EXIT_CODE;
use crate::error::Error;
use crate::experiment::origin::OriginError;
use crate::scenario::Problems;
use crate::text::{message, visible_lines};
use serde_json::{Value, json};
use std::io::{self, ErrorKind, IsTerminal};

/// Why a command failed.
pub struct Failure {
    /// The exit code.
    pub(super) exit_code: u8,
    /// Text for people, harmless for a terminal and without colour unless it shows that.
    pub(super) text: String,
    /// The error object, or null for an interruption.
    pub(super) json: Value,
}

impl Failure {
    /// The request makes no sense as it stands.
    pub fn wrong(place: &str, found: &str, expected: &str, hint: &str) -> Failure {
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

    /// The command line has an option or command that does not exist; `what` is the noun for it.
    pub fn unknown(what: &str, name: &str, hint: &str) -> Failure {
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

    /// The machine did not do what it should.
    pub fn machine(place: &str, what: &str, hint: &str) -> Failure {
        let text = message(&format!("error: {what}\n  --> {place}\nhint: {hint}"));
        Failure { exit_code: 1, text, json: error_json(place, what, "it to work", hint) }
    }

    /// Somebody stopped it: people read what is kept, programs the exit code.
    pub fn interrupted(text: &str) -> Failure {
        Failure { exit_code: 130, text: visible_lines(text).into_owned(), json: Value::Null }
    }

    /// Whether the request made no sense, rather than the machine failed.
    pub fn is_wrong_request(&self) -> bool {
        self.exit_code == BAD_REQUEST_EXIT_CODE
    }

    /// The same for people, where what else was asked for was done.
    pub fn as_warning(&self) -> String {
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
                if let Some(size) = folkmoot_model::input::TooLarge::of(&source) {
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
                // A file that should be there and is not is a matter of what was asked.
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

/// Whether messages may be coloured: on a terminal, unless the user opts out
/// (<https://no-color.org>).
pub(crate) fn colour() -> bool {
    io::stderr().is_terminal() && super::environment_variable("NO_COLOR").is_none()
}
