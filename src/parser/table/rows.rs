//! Finds the row that names the columns, and reads the rows below it.

use super::{Cells, HEADER_SEARCH_ROWS, Scanner, Score, Unreadable};

/// A header and the rows below it that have not been read.
#[derive(Clone)]
pub struct Rows<'t> {
    /// The row that names the columns. It has no cells if the file is empty.
    pub header: Cells,
    /// Whether any cell of the header names a column that the caller expects.
    pub is_recognised: bool,
    /// Where the next row starts.
    pub scanner: Scanner<'t>,
}

impl<'t> Rows<'t> {
    /// Takes the first of the leading rows with the best score as the header, and skips the titles
    /// above it.
    ///
    /// # Errors
    /// When a row cannot be read before a known header is found. An unreadable row below the header
    /// is reported when it is reached.
    pub fn find(mut scanner: Scanner<'t>, score: Score) -> Result<Rows<'t>, Unreadable> {
        let mut best =
            Rows { header: Cells::default(), is_recognised: false, scanner: scanner.clone() };
        let mut cells = Cells::default();
        let mut best_score = None;
        for _ in 0..HEADER_SEARCH_ROWS {
            match scanner.read_row(&mut cells) {
                Ok(true) => {}
                Err(unreadable) if !best.is_recognised => return Err(unreadable),
                _ => break,
            }
            let sum: usize = cells.filled().iter().map(|cell| score(cell)).sum();
            if Some(sum) > best_score {
                best_score = Some(sum);
                best = Rows {
                    header: cells.clone(),
                    is_recognised: sum > 0,
                    scanner: scanner.clone(),
                };
            }
        }
        Ok(best)
    }

    /// Reads the next row, and returns whether there is one.
    ///
    /// # Errors
    /// As [`Scanner::read_row`].
    pub fn read_row(&mut self, cells: &mut Cells) -> Result<bool, Unreadable> {
        while self.scanner.read_row(cells)? {
            // A table that was printed page by page, or pasted together, repeats its header.
            if cells.filled() != self.header.filled() {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

/// Returns the fix for a row that has more cells than the header, or else fewer.
pub fn width_hint(has_more: bool, separator: u8, is_workbook: bool) -> &'static str {
    match separator {
        _ if !has_more => "add the missing cells, which may be empty",
        _ if is_workbook => "name every column that has a value",
        b',' => "use a decimal point (`30.5`), and put quotes around a cell that contains a comma",
        _ => "put quotes around a cell that contains the separator",
    }
}
