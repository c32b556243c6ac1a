//! From the bytes of a file to cells, each with the place where it was written.
//!
//! Spreadsheets save the same table in many ways: with a byte order mark, in UTF-16, with the line ends of Windows or of an old
//! Mac, with line feeds inside a quoted cell, with spaces that nobody sees. All of that is gone behind this file.
//!
//! # Why not the `csv` package
//! It does not say where a cell stands, reads on to the end of the file where a quote is never closed, and sees no quote behind a blank.

use crate::input::{MAX_CELL_BYTES, MAX_CELLS};
use folkmoot_base::text::{is_hidden, unguarded};
use std::ops::Range;

/// What a cell says, without the quotes and the blanks around it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// Its words.
    pub text: String,
    /// Where they stand in the text of the file.
    pub span: Range<usize>,
}

impl Cell {
    /// Whether it says nothing.
    pub fn is_blank(&self) -> bool {
        self.text.is_empty()
    }
}

/// The text of a file with plain line feeds; else what it is instead, and how to save it as text.
pub fn text_of(bytes: Vec<u8>) -> Result<String, (String, &'static str)> {
    const SAVE: &str = "save it from the spreadsheet as `CSV UTF-8`";
    let wide = |unit: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]])).collect();
        // A byte too many is a file that was cut off.
        String::from_utf16(&units).ok().filter(|_| bytes.len().is_multiple_of(2)).ok_or_else(|| ("other bytes".to_owned(), SAVE))
    };
    let text = match bytes.as_slice() {
        [b'P', b'K', 3, 4, ..] | [0xD0, 0xCF, 0x11, 0xE0, ..] => return Err(("a spreadsheet's own file".to_owned(), SAVE)),
        [0xFF, 0xFE, ..] | [1..=255, 0, ..] => wide(u16::from_le_bytes)?,
        [0xFE, 0xFF, ..] | [0, 1..=255, ..] => wide(u16::from_be_bytes)?,
        _ => String::from_utf8(bytes).map_err(|error| {
            let sound = &error.as_bytes()[..error.utf8_error().valid_up_to()];
            let line = 1 + sound.iter().filter(|byte| **byte == b'\n').count();
            (format!("letters in another encoding, the first in line {line}"), SAVE)
        })?,
    };
    Ok(text.trim_start_matches('\u{FEFF}').replace("\r\n", "\n").replace('\r', "\n"))
}

/// Columns of a table: as many as a spreadsheet has.
pub const MAX_COLUMNS: usize = 16_384;

/// Why a text could not be split into cells.
#[derive(Debug, PartialEq, Eq)]
pub enum Unreadable {
    /// The quote at this place is never closed.
    OpenQuote(Range<usize>),
    /// There are more rows than the caller allows.
    TooManyRows,
    /// A row exceeds [`MAX_COLUMNS`].
    TooManyColumns,
    /// The rows together exceed [`MAX_CELLS`], and one more row for the header.
    TooManyCells,
    /// The cell that starts in this line exceeds [`MAX_CELL_BYTES`].
    CellTooLong { line: usize },
}

/// Splits a text into rows of cells, leaving out blank rows. Stops as soon as a limit is exceeded.
pub fn rows(text: &str, separator: char, max_rows: usize) -> Result<Vec<Vec<Cell>>, Unreadable> {
    let (mut rows, mut row, mut at, mut n_cells) = (Vec::new(), Vec::new(), 0, 0);
    while at < text.len() || !row.is_empty() {
        let (cell, end) = cell(text, at, separator).map_err(Unreadable::OpenQuote)?;
        if end - at > MAX_CELL_BYTES {
            return Err(Unreadable::CellTooLong { line: 1 + text[..at].matches('\n').count() });
        }
        row.push(cell);
        at = end + text[end..].chars().next().map_or(0, char::len_utf8);
        if row.len() > MAX_COLUMNS {
            return Err(Unreadable::TooManyColumns);
        } else if text[end..].starts_with(separator) {
            continue;
        }
        if !row.iter().all(Cell::is_blank) {
            n_cells += row.len();
            let next = Vec::with_capacity(row.len());
            rows.push(std::mem::replace(&mut row, next));
        }
        row.clear();
        if rows.len() > max_rows {
            return Err(Unreadable::TooManyRows);
        } else if n_cells > MAX_CELLS + MAX_COLUMNS {
            return Err(Unreadable::TooManyCells);
        }
    }
    Ok(rows)
}

/// The cell that begins at a place, and where the separator or the line feed behind it stands.
fn cell(text: &str, start: usize, separator: char) -> Result<(Cell, usize), Range<usize>> {
    let ends = |c: char| c == separator || c == '\n';
    // Separators are ASCII, and a search by bytes is several times faster.
    let is_end = |byte: &u8| ends(char::from(*byte));
    let rest = |from: usize| text.as_bytes()[from..].iter().position(is_end).map_or(text.len(), |length| from + length);
    let before = text[start..].find(|c: char| ends(c) || !is_blank(c)).map_or(text.len(), |length| start + length);
    if !text[before..].starts_with('"') {
        let end = rest(before);
        let words = text[before..end].trim_end_matches(is_blank);
        return Ok((Cell { text: unguarded(words).to_owned(), span: before..before + words.len() }, end));
    }
    let from = before + 1;
    let (mut words, mut at) = (String::new(), from);
    loop {
        let Some(length) = text[at..].find('"') else { return Err(before..rest(before)) };
        words += &text[at..at + length];
        at += length + 1;
        if !text[at..].starts_with('"') {
            break;
        }
        words.push('"');
        at += 1;
    }
    let span = from..at - 1;
    let end = rest(at);
    words += text[at..end].trim_end_matches(is_blank);
    Ok((Cell { text: unguarded(words.trim_matches(is_blank)).to_owned(), span }, end))
}

/// Whether a character leaves no ink: spaces of all widths, and those of no width at all.
pub fn is_blank(c: char) -> bool {
    !c.is_ascii_graphic() && (c.is_whitespace() || is_hidden(c) || matches!(c, '\u{AD}' | '\u{180E}' | '\u{200C}' | '\u{200D}'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, expected: &[&[&str]]) {
        let rows = rows(text, ',', 9).expect("all quotes are closed");
        let rows: Vec<Vec<&str>> = rows.iter().map(|row| row.iter().map(|cell| cell.text.as_str()).collect()).collect();
        assert_eq!(rows, expected, "{text:?}");
    }

    #[test]
    fn cells_are_told_apart_as_spreadsheets_write_them() {
        check("", &[]);
        check("a,b\n1,2", &[&["a", "b"], &["1", "2"]]);
        check("'=1+1,\"'@x\",'t\n", &[&["=1+1", "@x", "'t"]]);
        check("a,b\n1,2\n", &[&["a", "b"], &["1", "2"]]);
        check("a,\n,\n\nb,", &[&["a", ""], &["b", ""]]);
        check("\" a,\nb \" , \"say \"\"b\"\"\"\nc", &[&["a,\nb", "say \"b\""], &["c"]]);
        check("\u{A0}Ada\u{202F},5\" nail, \u{200B}", &[&["Ada", "5\" nail", ""]]);
        assert_eq!(rows("a,\"b\nc", ',', 9), Err(Unreadable::OpenQuote(2..4)));
    }

    #[test]
    fn every_way_to_save_a_text_gives_the_same() {
        let text = "name,tokens\nZoë,30\n";
        let windows = text.replace('\n', "\r\n");
        let little: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let big: Vec<u8> = windows.encode_utf16().flat_map(u16::to_be_bytes).collect();
        let marked = |mark: &[u8], bytes: &[u8]| [mark, bytes].concat();
        for bytes in [
            text.into(),
            windows.clone().into_bytes(),
            text.replace('\n', "\r").into_bytes(),
            marked(&[0xEF, 0xBB, 0xBF], windows.as_bytes()),
            marked(&[0xFF, 0xFE], &little),
            marked(&[0xFE, 0xFF], &big),
            little,
            big,
        ] {
            assert_eq!(text_of(bytes.clone()).as_deref(), Ok(text), "{bytes:?}");
        }
        assert_eq!(text_of(b"PK\x03\x04...".to_vec()).map_err(|(found, _)| found), Err("a spreadsheet's own file".into()));
        assert_eq!(
            text_of(b"name\nZo\xEB\n".to_vec()).map_err(|(found, _)| found),
            Err("letters in another encoding, the first in line 2".into())
        );
    }
}
