//! Errors of a study: invalid input, system failures and plot failures.

use std::io;
use std::path::{Path, PathBuf};

/// An invalid request: where the error is, what was found, what was expected and how to fix it.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected {expected}, found {found}\n  --> {place}")]
pub struct Refusal {
    /// Where: a path, an argument.
    pub place: String,
    /// What is there.
    pub found: String,
    /// What should be there.
    pub expected: String,
    /// What to do about it.
    pub hint: String,
}

/// Why a result folder could not be used.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The request is at fault.
    #[error("{0}")]
    Refused(Refusal),
    /// The machine is at fault: disk, permissions.
    #[error("could not {doing}: {source}\n  --> {}", path.display())]
    Io {
        /// What was being done, as an infinitive.
        doing: &'static str,
        /// The file or folder concerned.
        path: PathBuf,
        /// Why it failed.
        source: io::Error,
    },
    /// A picture could not be drawn.
    #[error("could not draw a plot: {0}")]
    Picture(String),
}

impl Error {
    /// Returns a closure for `map_err` that adds the action and the path to an I/O error.
    pub fn io<'p>(
        doing: &'static str,
        path: &'p Path,
    ) -> impl FnOnce(io::Error) -> Error + use<'p> {
        move |source| Error::Io { doing, path: path.to_owned(), source }
    }
}

/// A refusal about a file or a folder.
pub fn refusal(
    path: &Path,
    found: impl Into<String>,
    expected: impl Into<String>,
    hint: impl Into<String>,
) -> Error {
    let found = found.into();
    let expected = expected.into();
    let hint = hint.into();
    Error::Refused(Refusal { place: path.display().to_string(), found, expected, hint })
}
