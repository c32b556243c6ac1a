//! Splits delimited text into rows of cells, each with its place in the text.
//!
//! Quotes follow RFC 4180. The `csv` crate is not used, because it reports no places of cells, has
//! no limits, misses a quote after a blank, and joins rows in silence after a stray one.

use crate::input::MAX_CELL_BYTES;
use crate::problem::Problem;
use folkmoot_base::text::{is_hidden, unguarded};
use std::ops::Range;

/// The cells of one row, without quotes and surrounding blanks. Its memory is used again for the
/// next row.
#[derive(Clone, Default)]
pub struct Cells {
    /// The text of each cell. The strings beyond the row's last cell are empty.
    texts: Vec<String>,
    spans: Vec<Range<usize>>,
    n_filled: usize,
    line: usize,
}

impl Cells {
    /// Returns all cells, blank ones included.
    pub fn texts(&self) -> &[String] {
        &self.texts[..self.spans.len()]
    }

    /// Returns the cells up to the last one that is not blank.
    pub fn filled(&self) -> &[String] {
        &self.texts[..self.n_filled]
    }

    /// Returns the first `width` cells, with blank ones after the end of the row.
    pub fn padded(&mut self, width: usize) -> &[String] {
        if self.texts.len() < width {
            self.texts.resize(width, String::new());
        }
        &self.texts[..width]
    }

    /// Returns the place of each cell in the text, with its quotes.
    pub fn spans(&self) -> &[Range<usize>] {
        &self.spans
    }

    /// Returns the line on which the row starts, from 1.
    pub fn line(&self) -> usize {
        self.line
    }

    fn clear(&mut self) {
        self.texts[..self.n_filled].iter_mut().for_each(String::clear);
        self.spans.clear();
        self.n_filled = 0;
    }

    fn push(&mut self, text: &str, span: Range<usize>) {
        let at = self.spans.len();
        if at == self.texts.len() {
            self.texts.push(String::new());
        }
        self.texts[at].push_str(unguarded(trimmed(text)));
        self.spans.push(span);
        if !self.texts[at].is_empty() {
            self.n_filled = at + 1;
        }
    }
}

/// Why a text could not be read as a table.
#[derive(Debug, PartialEq, Eq)]
pub enum Unreadable {
    /// A quote is never closed.
    OpenQuote {
        /// The quote and the text up to the next separator.
        span: Range<usize>,
        /// The line of the opening quote.
        line: usize,
    },
    /// A cell exceeds [`MAX_CELL_BYTES`].
    CellTooLong {
        /// The line on which the cell starts.
        line: usize,
    },
    /// The table exceeds a limit. Holds the limit and what it counts: rows, columns or cells.
    TooMany(usize, &'static str),
}

impl Unreadable {
    /// Returns the error for the file that messages call `file`.
    pub fn problem(&self, file: &str) -> Problem {
        match self {
            Unreadable::OpenQuote { line, .. } => {
                Problem::of_file(&format!("{file}:{line}"), "expected a closing quote for a cell of this row, found none")
                    .hint("the file seems to be cut off, or the quote is stray; a quote within a cell is written twice")
            }
            Unreadable::CellTooLong { line } => {
                let message = format!("expected a cell of at most {MAX_CELL_BYTES} bytes, found a longer one in line {line}");
                Problem::of_file(file, message).hint("shorten it, or look there for a quote that is closed many rows later")
            }
            Unreadable::TooMany(max, what) => {
                Problem::of_file(file, format!("expected a table of at most {max} {what}, found more"))
                    .hint("remove the rows and columns that are not needed, or split the table")
            }
        }
    }
}

/// A cursor that reads rows of cells from delimited text whose lines end in plain line feeds.
#[derive(Clone)]
pub struct Scanner<'t> {
    text: &'t str,
    at: usize,
    line: usize,
    separator: u8,
    max_columns: usize,
    max_cell_bytes: usize,
    unescaped_column: Option<usize>,
}

impl<'t> Scanner<'t> {
    /// Starts at the beginning of a text whose rows may have `max_columns` cells.
    pub fn new(text: &'t str, separator: u8, max_columns: usize) -> Scanner<'t> {
        Scanner {
            text,
            at: 0,
            line: 1,
            separator,
            max_columns,
            max_cell_bytes: MAX_CELL_BYTES,
            unescaped_column: None,
        }
    }

    /// Returns a copy of this scanner that stops at the position of `end`, a later scanner of the
    /// same text.
    pub fn until(&self, end: &Scanner) -> Scanner<'t> {
        Scanner { text: &self.text[..end.at], ..self.clone() }
    }

    /// Says that the last column is free text whose own quotes are not doubled, and that every row
    /// starts with an address.
    pub fn set_unescaped_column(&mut self, column: usize) {
        self.unescaped_column = Some(column);
    }

    /// Lifts the limit on a cell, for a table that Folkmoot wrote.
    pub fn allow_long_cells(&mut self) {
        self.max_cell_bytes = usize::MAX;
    }

    /// Returns whether only blanks are left.
    pub fn is_at_end(&self) -> bool {
        self.text[self.at..].chars().all(is_blank)
    }

    /// Reads the next row that is not blank, and returns whether there is one.
    ///
    /// # Errors
    /// When a quote is not closed, or a limit is exceeded.
    pub fn read_row(&mut self, cells: &mut Cells) -> Result<bool, Unreadable> {
        cells.clear();
        while self.at < self.text.len() {
            cells.line = self.line;
            loop {
                let end = self.read_cell(cells)?;
                self.at = (end + 1).min(self.text.len());
                if cells.spans.len() > self.max_columns {
                    return Err(Unreadable::TooMany(self.max_columns, "columns"));
                } else if self.text.as_bytes().get(end) != Some(&self.separator) {
                    break;
                }
            }
            self.line += 1;
            if cells.n_filled > 0 {
                return Ok(true);
            }
            cells.clear();
        }
        Ok(false)
    }

    /// Adds the next cell, and returns the position of the separator or line end after it.
    fn read_cell(&mut self, cells: &mut Cells) -> Result<usize, Unreadable> {
        let end = self.end_of_cell(self.at);
        let raw = &self.text[self.at..end];
        let text = if raw.as_bytes().first().is_some_and(u8::is_ascii_graphic) {
            raw
        } else {
            raw.trim_start_matches(is_blank)
        };
        let start = end - text.len();
        if !text.starts_with('"') {
            self.check_length(text.len())?;
            cells.push(text, start..end);
            return Ok(end);
        }

        let open_quote = Unreadable::OpenQuote { span: start..end, line: self.line };
        let is_unescaped = self.unescaped_column == Some(cells.spans.len());
        let close = if is_unescaped {
            self.last_quote(start, cells.spans.len())
        } else {
            self.closing_quote(start)
        };
        let Some(close) = close else { return Err(open_quote) };

        let end = self.end_of_cell(close);
        let inner = &self.text[start + 1..close];
        let after = self.text[close..end].trim_start_matches('"');
        let n_breaks = inner.bytes().filter(|byte| *byte == b'\n').count();
        // The quote that seems to close a stray one opens a cell of a later row.
        if n_breaks > 0 && !trimmed(after).is_empty() {
            return Err(open_quote);
        }

        self.check_length(inner.len() + after.len())?;
        self.line += n_breaks;
        if after.is_empty() && !inner.contains('"') {
            cells.push(inner, start..end);
        } else {
            cells.push(&(inner.replace("\"\"", "\"") + after), start..end);
        }
        Ok(end)
    }

    fn check_length(&self, n_bytes: usize) -> Result<(), Unreadable> {
        if n_bytes > self.max_cell_bytes {
            Err(Unreadable::CellTooLong { line: self.line })
        } else {
            Ok(())
        }
    }

    fn end_of_cell(&self, from: usize) -> usize {
        let rest = &self.text.as_bytes()[from..];
        from + rest
            .iter()
            .position(|byte| *byte == self.separator || *byte == b'\n')
            .unwrap_or(rest.len())
    }

    /// Returns the position of the first quote after `open` that is not doubled.
    fn closing_quote(&self, open: usize) -> Option<usize> {
        let mut from = open + 1;
        loop {
            let quote = from + self.text[from..].find('"')?;
            if self.text.as_bytes().get(quote + 1) != Some(&b'"') {
                return Some(quote);
            }
            from = quote + 2;
        }
    }

    /// Returns where a last cell with unescaped quotes closes: at a quote that ends a line, and in
    /// any case before the next row.
    fn last_quote(&self, open: usize, column: usize) -> Option<usize> {
        let separator = char::from(self.separator);
        let mut start = open + 1;
        let mut n_quotes = 1;
        let mut close = None;

        for line in self.text[start..].split('\n') {
            let has_all_cells = start > open + 1 && line.matches(separator).count() >= column;
            let has_address = start > open + 1 && line.starts_with("0x");
            if close.is_some() && (has_all_cells || has_address) {
                break;
            } else if has_all_cells && has_address {
                return Some(start - 1);
            }

            n_quotes += line.matches('"').count();
            if let Some(inner) =
                line.trim_end_matches(|c| c == separator || is_blank(c)).strip_suffix('"')
            {
                close = Some(start + inner.len());
                if n_quotes % 2 == 0 {
                    break;
                }
            }
            start += line.len() + 1;
        }
        close
    }
}

fn trimmed(text: &str) -> &str {
    match text.as_bytes() {
        [first, .., last] if first.is_ascii_graphic() && last.is_ascii_graphic() => text,
        _ => text.trim_matches(is_blank),
    }
}

/// Returns whether a character is invisible: a space of any width, or a control character.
pub fn is_blank(c: char) -> bool {
    !c.is_ascii_graphic()
        && (c.is_whitespace()
            || is_hidden(c)
            || matches!(c, '\u{AD}' | '\u{180E}' | '\u{200C}' | '\u{200D}'))
}
