//! Splits the text of a table into cells, each with its place in the text.
//!
//! The parser is that of the `csv` crate, driven field by field: its record reader reports no positions of cells and has no limits.

use crate::input::{MAX_CELL_BYTES, MAX_CELLS};
use csv_core::{ReadFieldResult, ReaderBuilder};
use folkmoot_base::text::{is_hidden, unguarded};
use std::ops::Range;

/// A row that is not blank.
#[derive(Clone, Debug, Default)]
pub struct Row {
    /// Its cells in the [`Grid`].
    cell_range: Range<u32>,
}

impl Row {
    /// Returns the number of its cells, blank ones included.
    pub fn width(&self) -> usize {
        self.cell_range.len()
    }
}

/// Byte ranges of a cell in [`Grid::texts`] and in the source. Size limits keep both far below 2^32.
struct CellRanges {
    text_range: Range<u32>,
    source_range: Range<u32>,
}

/// The cells of a table, without quotes and surrounding blanks.
#[derive(Default)]
pub struct Grid {
    cell_text_buffer: String,
    cell_ranges: Vec<CellRanges>,
}

/// The largest table that is read.
#[derive(Clone, Copy)]
pub struct Size {
    /// Rows that are not blank.
    pub rows: usize,
    /// Cells in a row.
    pub columns: usize,
}

/// Why a text could not be split into cells.
#[derive(Debug, PartialEq, Eq)]
pub enum Unreadable {
    /// The quote at this place is never closed.
    OpenQuote(Range<usize>),
    /// There are more rows than [`Size::rows`].
    TooManyRows,
    /// A row exceeds [`Size::columns`].
    TooManyColumns,
    /// The rows together exceed [`MAX_CELLS`], and one more row for the header.
    TooManyCells,
    /// The cell that starts in this line exceeds [`MAX_CELL_BYTES`].
    CellTooLong { line: usize },
}

impl Grid {
    /// Splits a text with plain line feeds, leaving out blank rows. Stops as soon as a limit is exceeded.
    pub fn parse(text: &str, separator: u8, max: Size) -> Result<(Grid, Vec<Row>), Unreadable> {
        let (mut grid, mut rows) = (Grid::default(), Vec::new());
        let (mut parser, mut buffer) = (ReaderBuilder::new().delimiter(separator).build(), vec![0; MAX_CELL_BYTES + 1]);
        let (mut at, mut first, mut texts_before) = (0, 0, 0);
        loop {
            // The parser would not see a quote after a blank.
            let is_first = grid.cell_ranges.len() == first;
            let ends_cell = |c: char| c == char::from(separator) || c == '\n' && !is_first;
            let start = text[at..].find(|c: char| ends_cell(c) || !is_blank(c)).map_or(text.len(), |blanks| at + blanks);
            let (mut result, read, written) = parser.read_field(&text.as_bytes()[start..], &mut buffer);
            at = start + read;
            let mut end = at.saturating_sub(1).max(start);
            if result == ReadFieldResult::InputEmpty {
                if text[start..].starts_with('"') && text[start..].matches('"').count() % 2 == 1 {
                    let length = text[start..].find([char::from(separator), '\n']).unwrap_or(read);
                    return Err(Unreadable::OpenQuote(start..start + length));
                }
                (result, end) = (parser.read_field(&[], &mut buffer).0, at);
            }
            let record_end = match result {
                ReadFieldResult::Field { record_end } if written <= MAX_CELL_BYTES => record_end,
                ReadFieldResult::End => return Ok((grid, rows)),
                _ => return Err(Unreadable::CellTooLong { line: 1 + text[..start].matches('\n').count() }),
            };
            grid.push_cell(&String::from_utf8_lossy(&buffer[..written]), start, &text[start..end]);
            if grid.cell_ranges.len() - first > max.columns {
                return Err(Unreadable::TooManyColumns);
            } else if record_end && grid.cell_text_buffer.len() == texts_before {
                grid.cell_ranges.truncate(first);
            } else if record_end {
                rows.push(Row { cell_range: first as u32..grid.cell_ranges.len() as u32 });
                (first, texts_before) = (grid.cell_ranges.len(), grid.cell_text_buffer.len());
                if rows.len() > max.rows {
                    return Err(Unreadable::TooManyRows);
                } else if first > MAX_CELLS + max.columns {
                    return Err(Unreadable::TooManyCells);
                }
            }
        }
    }

    fn push_cell(&mut self, text: &str, start: usize, raw: &str) {
        let (raw, before) = (raw.trim_end_matches(is_blank), self.cell_text_buffer.len() as u32);
        self.cell_text_buffer += unguarded(text.trim_matches(is_blank));
        let quotes = usize::from(raw.len() > 1 && raw.starts_with('"') && raw.ends_with('"'));
        let source_range = (start + quotes) as u32..(start + raw.len() - quotes) as u32;
        self.cell_ranges.push(CellRanges { text_range: before..self.cell_text_buffer.len() as u32, source_range });
    }

    /// Returns the text of a cell; empty beyond the end of its row.
    pub fn text(&self, row: &Row, column: usize) -> &str {
        if column < row.width() {
            &self.cell_text_buffer[usize_range(&self.cell_ranges[row.cell_range.start as usize + column].text_range)]
        } else {
            ""
        }
    }

    /// Returns the texts of a row.
    pub fn texts(&self, row: &Row) -> impl Iterator<Item = &str> + Clone {
        self.cell_ranges[usize_range(&row.cell_range)].iter().map(|cell| &self.cell_text_buffer[usize_range(&cell.text_range)])
    }

    /// Returns the place of a cell in the source; beyond the end of its row, that of the last cell.
    pub fn span(&self, row: &Row, column: usize) -> Range<usize> {
        usize_range(&self.cell_ranges[row.cell_range.start as usize + column.min(row.width() - 1)].source_range)
    }

    /// Returns the number of cells up to the last one that is not blank.
    pub fn filled(&self, row: &Row) -> usize {
        (0..row.width()).rfind(|column| !self.text(row, *column).is_empty()).map_or(0, |last| last + 1)
    }
}

fn usize_range(range: &Range<u32>) -> Range<usize> {
    range.start as usize..range.end as usize
}

/// Returns whether a character is invisible: a space of any width, or a control character.
pub fn is_blank(c: char) -> bool {
    !c.is_ascii_graphic() && (c.is_whitespace() || is_hidden(c) || matches!(c, '\u{AD}' | '\u{180E}' | '\u{200C}' | '\u{200D}'))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: Size = Size { rows: 9, columns: 9 };

    #[test]
    fn cells_are_split_as_spreadsheets_write_them() {
        let cases: [(&str, &[&[&str]]); 8] = [
            ("", &[]),
            ("a,b\n1,2", &[&["a", "b"], &["1", "2"]]),
            ("'=1+1,\"'@x\",'t\n", &[&["=1+1", "@x", "'t"]]),
            ("a,b\n1,\"2\"", &[&["a", "b"], &["1", "2"]]),
            ("a,\n,\n \n \"b,\",", &[&["a", ""], &["b,", ""]]),
            ("\" a,\nb \" , \"say \"\"b\"\"\"\nc", &[&["a,\nb", "say \"b\""], &["c"]]),
            ("\u{A0}Ada\u{202F},5\" nail, \u{200B}", &[&["Ada", "5\" nail", ""]]),
            ("é,\n\n", &[&["é", ""]]),
        ];
        for (text, expected) in cases {
            let (grid, rows) = Grid::parse(text, b',', SIZE).expect("all quotes are closed");
            assert_eq!(rows.iter().map(|row| grid.texts(row).collect::<Vec<_>>()).collect::<Vec<_>>(), expected, "{text:?}");
        }
        assert_eq!(Grid::parse("a,\"b\nc", b',', SIZE).err(), Some(Unreadable::OpenQuote(2..4)));
    }

    #[test]
    fn a_cell_knows_its_place() {
        let text = "name;é\n \"Ada\" ;;3";
        let (grid, rows) = Grid::parse(text, b';', SIZE).expect("all quotes are closed");
        let cells = [(0, 1), (1, 0), (1, 1), (1, 2)].map(|(row, column)| &text[grid.span(&rows[row], column)]);
        assert_eq!(cells, ["é", "Ada", "", "3"]);
    }
}
