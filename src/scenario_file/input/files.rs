//! Reads input files within their limits.

use super::interrupted::{self, Interrupted};
use super::stored_copies;
use super::{
    BYTES_PER_MB, Decoded, Limit, MAX_ROWS, TooLarge, check_workbook_size, decode, is_workbook,
};
use crate::problem::{Problem, Problems};
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// Bytes at the start of a file that show whether it is a workbook, which has a limit of its own.
const SIGNATURE_BYTES: u64 = 4;

/// Most tables in a TOML file, inline ones included. Each takes up to 2 kB once it is parsed,
/// however short its text.
const MAX_TOML_TABLES: usize = 100_000;

impl Limit {
    /// Returns the limit of the scenario or experiment at `path`, which is higher if Folkmoot wrote
    /// it into an output folder.
    pub fn of_toml(path: &Path) -> Limit {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let written = Limit::SMALL.read_text(&path.with_file_name(".written")).unwrap_or_default();
        let is_stored = stored_copies::manifest_of(path).is_some()
            || written.lines().any(|line| line.rsplit([' ', '/']).next() == Some(&name));
        if is_stored { Limit::STORED } else { Limit::TOML }
    }

    /// Reads a file. A pipe or device, whose size is unknown, is read no further than the limit.
    ///
    /// # Errors
    /// When the file cannot be read, and with a [`TooLarge`] inside when it exceeds the limit.
    pub fn read(self, path: &Path) -> io::Result<Vec<u8>> {
        let max = self.megabytes * BYTES_PER_MB;
        let too_large = |details| io::Error::new(ErrorKind::FileTooLarge, details);
        let file = File::open(path)?;
        let size = file.metadata()?.len();
        self.check_size(size).map_err(too_large)?;

        let mut bytes = Vec::new();
        let mut file = file.take(max + 1);
        file.by_ref().take(SIGNATURE_BYTES).read_to_end(&mut bytes)?;
        if is_workbook(&bytes) {
            check_workbook_size(size).map_err(too_large)?;
        }

        bytes.reserve_exact((size as usize).saturating_sub(bytes.len()));
        file.read_to_end(&mut bytes)?;
        if bytes.len() as u64 > max {
            Err(too_large(self.exceeded_by("a longer one".to_owned())))
        } else {
            Ok(bytes)
        }
    }

    /// Reads a file as UTF-8 text.
    ///
    /// # Errors
    /// As [`Limit::read`], and when the file is not UTF-8.
    pub fn read_text(self, path: &Path) -> io::Result<String> {
        String::from_utf8(self.read(path)?)
            .map_err(|error| io::Error::new(ErrorKind::InvalidData, error.utf8_error()))
    }
}

/// Reads a scenario, an experiment or a file of limits, in any encoding that [`decode`] knows.
/// The copy in a result folder of an older model gets the defaults of that model written out.
///
/// # Errors
/// As [`Limit::read`], and when the file is no text or has too many tables.
pub fn read_toml(path: &Path) -> io::Result<Decoded> {
    let limit = Limit::of_toml(path);
    let bytes = interrupted::read_whole(&[path], || limit.read(path))??;
    let decoded = decode(bytes).map_err(|found| io::Error::new(ErrorKind::InvalidData, found))?;

    // A stored scenario has a table for each member.
    let max =
        MAX_TOML_TABLES + if limit.megabytes == Limit::STORED.megabytes { MAX_ROWS } else { 0 };
    match estimate_table_count(&decoded.text) {
        found if found > max => {
            let expected = format!("at most {max} tables");
            let found = format!("about {found}");
            Err(io::Error::new(
                ErrorKind::FileTooLarge,
                TooLarge { expected, found, hint: limit.hint },
            ))
        }
        _ => Ok(Decoded { text: stored_copies::with_meaning_kept(path, decoded.text), ..decoded }),
    }
}

/// Estimates the tables of a TOML text without parsing it: braces, headers, and the dots of keys
/// and headers.
fn estimate_table_count(text: &str) -> usize {
    let dots = |text: &str| text.matches('.').count();
    let in_keys = text
        .rsplit('=')
        .skip(1)
        .map(|before| dots(before.rsplit(['{', ',', '\n']).next().unwrap_or_default()));
    let headers =
        text.lines().filter(|line| line.trim_start().starts_with('[') && !line.contains(','));
    text.matches('{').count()
        + in_keys.sum::<usize>()
        + headers.map(|line| 1 + dots(line)).sum::<usize>()
}

/// Converts an error of reading the file `shown` into a problem, with a hint for the usual causes.
pub fn unreadable(shown: &str, error: &io::Error) -> Problem {
    if let Some(too_large) = TooLarge::of(error) {
        return too_large.problem(shown);
    }
    if let Some(interrupted) = Interrupted::of(error) {
        return Problem::of_file(shown, interrupted.to_string()).hint(Interrupted::HINT);
    }
    match error.kind() {
        ErrorKind::NotFound => {
            Problem::of_file(shown, "expected a file, found nothing of this name")
                .hint("check the path; `folkmoot new partnership` writes a scenario to start from")
        }
        ErrorKind::PermissionDenied => {
            Problem::of_file(shown, "expected a readable file, found one without read permission")
                .hint("check its permissions")
        }
        ErrorKind::InvalidData => Problem::of_file(shown, "expected UTF-8 text, found other bytes")
            .hint("give a text file; if this is one, save it again as UTF-8"),
        ErrorKind::IsADirectory => Problem::of_file(shown, "expected a file, found a folder")
            .hint("give the path of a file in that folder"),
        _ => Problem::of_file(shown, format!("expected a file that can be read, found {error}")),
    }
}

/// Reads a table of members, seats or design points, which messages call `shown`.
pub(crate) fn read_table(path: &Path, shown: &str) -> Result<Vec<u8>, Problems> {
    Limit::TABLE.read(path).map_err(|error| match unreadable(shown, &error) {
        problem if TooLarge::of(&error).is_some() => problem.into(),
        problem => problem.hint("give the path of an existing, readable table").into(),
    })
}
