//! Reading input files: their size limits, and the encodings in which people save text.

pub mod interrupted;

use crate::problem::Problem;
use encoding_rs::{Encoding, UTF_16BE, UTF_16LE, WINDOWS_1252};
use interrupted::Interrupted;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// Bytes in a megabyte.
const BYTES_PER_MB: u64 = 1_000_000;

/// Bytes at the start of a file that show whether it is a workbook, which has a limit of its own.
const SIGNATURE_BYTES: u64 = 4;
const ZIP_SIGNATURE: &[u8] = b"PK\x03\x04";
pub(crate) const XLS_SIGNATURE: &[u8] = &[0xD0, 0xCF, 0x11, 0xE0];

const MAX_WORKBOOK_MB: u64 = 32;

pub(crate) const LARGE_WORKBOOK_HINT: &str =
    "remove the sheets, rows and pictures that are not needed, or save the table as `CSV UTF-8`";

/// Rows of a table of members or seats, not counting blank rows. All tables of one scenario share this limit.
pub const MAX_ROWS: usize = 500_000;

/// Cells of a table: rows times columns.
pub const MAX_CELLS: usize = 3_000_000;

/// Bytes of one cell of a table. A spreadsheet holds 32 767 characters.
pub const MAX_CELL_BYTES: usize = 200_000;

/// Tables of a TOML file, inline ones included. Each takes up to 2 kB once it is parsed, however short its text.
const MAX_TOML_TABLES: usize = 100_000;

/// The size limit of one kind of file.
#[derive(Clone, Copy, Debug)]
pub struct Limit {
    megabytes: u64,
    hint: &'static str,
}

impl Limit {
    /// Scenarios and experiments.
    pub const TOML: Limit = Limit {
        megabytes: 2,
        hint: "check that this is the right file; long lists go into a CSV file: `table = \"members.csv\"` in a scenario, \
               `design = { table = \"points.csv\" }` in an experiment",
    };

    /// CSV tables of members, seats and design points.
    pub const TABLE: Limit = Limit { megabytes: 32, hint: "remove the rows and columns that are not needed" };

    /// Exports of ballots, and the tables of a voting record.
    pub const RECORD: Limit = Limit { megabytes: 1000, hint: "split it into several files, and import them together" };

    /// Files without long lists: limits of `stress --gate`, test vectors, manifests.
    pub const SMALL: Limit = Limit { megabytes: 2, hint: "check that this is the right file, or split it" };

    /// Files that Folkmoot wrote into an output folder, where a scenario or experiment has its tables written out.
    pub const STORED: Limit = Limit { megabytes: 100, hint: "Folkmoot never writes a file this large: restore it from a copy" };

    /// Returns the limit of the scenario or experiment at `path`, which is higher if Folkmoot wrote it into an output folder.
    pub fn of_toml(path: &Path) -> Limit {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let beside = |list: &str| Limit::SMALL.read_text(&path.with_file_name(list)).unwrap_or_default();
        let is_copy = ["scenario.toml", "experiment.toml"].contains(&name.as_ref())
            && beside("manifest.json").contains("\"scenario_hash\"");
        let is_stored = is_copy || beside(".written").lines().any(|line| line.rsplit([' ', '/']).next() == Some(&name));
        if is_stored { Limit::STORED } else { Limit::TOML }
    }

    /// Reads a file. A pipe or device, whose size is unknown, is read no further than the limit.
    ///
    /// # Errors
    /// When the file cannot be read, and with a [`TooLarge`] inside when it exceeds the limit.
    pub fn read(self, path: &Path) -> io::Result<Vec<u8>> {
        let max = self.megabytes * BYTES_PER_MB;
        let too_large = |found: String| {
            let expected = format!("a file of at most {} MB", self.megabytes);
            io::Error::new(ErrorKind::FileTooLarge, TooLarge { expected, found, hint: self.hint })
        };
        let file = File::open(path)?;
        let size = file.metadata()?.len();
        if size > max {
            return Err(too_large(format!("{size} bytes")));
        }
        let (mut bytes, mut file) = (Vec::new(), file.take(max + 1));
        file.by_ref().take(SIGNATURE_BYTES).read_to_end(&mut bytes)?;
        if is_workbook(&bytes) {
            check_workbook_size(size).map_err(|details| io::Error::new(ErrorKind::FileTooLarge, details))?;
        }
        bytes.reserve_exact((size as usize).saturating_sub(bytes.len()));
        file.read_to_end(&mut bytes)?;
        if bytes.len() as u64 > max { Err(too_large("a longer one".to_owned())) } else { Ok(bytes) }
    }

    /// Reads a file as UTF-8 text.
    ///
    /// # Errors
    /// As [`Limit::read`], and when the file is not UTF-8.
    pub fn read_text(self, path: &Path) -> io::Result<String> {
        String::from_utf8(self.read(path)?).map_err(|error| io::Error::new(ErrorKind::InvalidData, error.utf8_error()))
    }
}

/// Returns whether the bytes begin like a ZIP archive or an old Excel file.
pub fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(ZIP_SIGNATURE) || bytes.starts_with(XLS_SIGNATURE)
}

pub(crate) fn check_workbook_size(size: u64) -> Result<(), TooLarge> {
    if size <= MAX_WORKBOOK_MB * BYTES_PER_MB {
        return Ok(());
    }
    let expected = format!("a workbook of at most {MAX_WORKBOOK_MB} MB");
    Err(TooLarge { expected, found: format!("{size} bytes"), hint: LARGE_WORKBOOK_HINT })
}

/// Reads a scenario, an experiment or a file of limits, in any encoding that [`decode`] knows.
///
/// # Errors
/// As [`Limit::read`], and when the file is no text or has too many tables.
pub fn read_toml(path: &Path) -> io::Result<String> {
    let limit = Limit::of_toml(path);
    let bytes = interrupted::read_whole(&[path], || limit.read(path))??;
    let (text, _) = decode(bytes).map_err(|found| io::Error::new(ErrorKind::InvalidData, found))?;
    // A stored scenario has a table for each member.
    let max = MAX_TOML_TABLES + if limit.megabytes == Limit::STORED.megabytes { MAX_ROWS } else { 0 };
    match estimate_table_count(&text) {
        found if found > max => {
            let (expected, found) = (format!("at most {max} tables"), format!("about {found}"));
            Err(io::Error::new(ErrorKind::FileTooLarge, TooLarge { expected, found, hint: limit.hint }))
        }
        _ => Ok(text),
    }
}

/// Estimates the tables of a TOML text without parsing it: braces, headers, and the dots of keys and headers.
fn estimate_table_count(text: &str) -> usize {
    let dots = |text: &str| text.matches('.').count();
    let in_keys = text.rsplit('=').skip(1).map(|before| dots(before.rsplit(['{', ',', '\n']).next().unwrap_or_default()));
    let headers = text.lines().filter(|line| line.trim_start().starts_with('[') && !line.contains(','));
    text.matches('{').count() + in_keys.sum::<usize>() + headers.map(|line| 1 + dots(line)).sum::<usize>()
}

/// Decodes UTF-8, UTF-16 or Windows-1252, without a byte order mark. Also returns whether it took Windows-1252, which is a guess.
///
/// # Errors
/// What was found instead of text.
pub fn decode(bytes: Vec<u8>) -> Result<(String, bool), String> {
    let unmarked = match bytes[..] {
        [1..=255, 0, ..] => Some((UTF_16LE, 0)),
        [0, 1..=255, ..] => Some((UTF_16BE, 0)),
        _ => None,
    };
    if let Some((encoding, mark)) = Encoding::for_bom(&bytes).or(unmarked) {
        let text = encoding.decode_without_bom_handling_and_without_replacement(&bytes[mark..]);
        let text = text.ok_or_else(|| format!("damaged {}", encoding.name()))?;
        return Ok((text.trim_start_matches('\u{FEFF}').to_owned(), false));
    }
    let error = match String::from_utf8(bytes) {
        Ok(text) => return Ok((text, false)),
        Err(error) => error,
    };
    let bytes = error.as_bytes();
    let chunks = || bytes.utf8_chunks();
    let letters: usize = chunks().map(|chunk| chunk.valid().chars().filter(|c| !c.is_ascii()).count()).sum();
    if bytes.iter().any(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace()) {
        Err("binary data".to_owned())
    } else if letters >= chunks().filter(|chunk| !chunk.invalid().is_empty()).count() {
        let line = 1 + bytes[..error.utf8_error().valid_up_to()].iter().filter(|byte| **byte == b'\n').count();
        Err(format!("UTF-8 mixed with another encoding, first in line {line}"))
    } else {
        Ok((WINDOWS_1252.decode_without_bom_handling(bytes).0.into_owned(), true))
    }
}

/// The parts of the error message for a file that exceeds its limit.
#[derive(Debug, thiserror::Error)]
#[error("expected {expected}, found {found}")]
pub struct TooLarge {
    /// The limit.
    pub expected: String,
    /// The size of the file.
    pub found: String,
    /// A suggested fix.
    pub hint: &'static str,
}

impl TooLarge {
    /// Returns the details of an error of [`Limit::read`], if its cause is the size of the file.
    pub fn of(error: &io::Error) -> Option<&TooLarge> {
        error.get_ref()?.downcast_ref()
    }
}

/// The problem of a file that cannot be read.
pub fn unreadable(shown: &str, error: &io::Error) -> Problem {
    if let Some(too_large) = TooLarge::of(error) {
        return Problem::of_file(shown, too_large.to_string()).hint(too_large.hint);
    }
    if let Some(interrupted) = Interrupted::of(error) {
        return Problem::of_file(shown, interrupted.to_string()).hint(Interrupted::HINT);
    }
    match error.kind() {
        ErrorKind::NotFound => Problem::of_file(shown, "expected a file, found nothing of this name")
            .hint("check the path; `folkmoot new partnership` writes a scenario to start from"),
        ErrorKind::PermissionDenied => {
            Problem::of_file(shown, "expected a readable file, found one without read permission").hint("check its permissions")
        }
        ErrorKind::InvalidData => Problem::of_file(shown, "expected UTF-8 text, found other bytes")
            .hint("give a text file; if this is one, save it again as UTF-8"),
        ErrorKind::IsADirectory => {
            Problem::of_file(shown, "expected a file, found a folder").hint("give the path of a file in that folder")
        }
        _ => Problem::of_file(shown, format!("expected a file that can be read, found {error}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_usual_encoding_gives_the_same_text() {
        let text = "name,pledge\nZoë,€30\n";
        let little: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let big: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        let marked = [
            [&[0xEF, 0xBB, 0xBF], text.as_bytes()].concat(),
            [&[0xFF, 0xFE], &little[..]].concat(),
            [&[0xFE, 0xFF], &big[..]].concat(),
        ];
        for bytes in marked.into_iter().chain([text.into(), little, big]) {
            assert_eq!(decode(bytes.clone()), Ok((text.to_owned(), false)), "{bytes:?}");
        }
        assert_eq!(decode(b"name,pledge\nZo\xEB,\x8030\n".to_vec()), Ok((text.to_owned(), true)));
        assert_eq!(decode(b"Zo\xC3\xAB\nZo\xEB".to_vec()), Err("UTF-8 mixed with another encoding, first in line 2".to_owned()));
        assert_eq!(decode(b"\x89PNG\r\n\x1A\n".to_vec()), Err("binary data".to_owned()));
    }
}
