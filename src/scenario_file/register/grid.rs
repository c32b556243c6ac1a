//! Keeps the cells of a table, each with its place in the text.

use crate::table::{Cells, is_blank};
use std::ops::Range;

/// A row that is not blank.
#[derive(Clone, Debug, Default)]
pub(crate) struct Row {
    /// Its cells in the [`Grid`].
    cell_range: Range<u32>,
}

impl Row {
    /// Returns the number of its cells, blank ones included.
    pub(crate) fn width(&self) -> usize {
        self.cell_range.len()
    }
}

/// Byte ranges of a cell in [`Grid::texts`] and in the source. Size limits keep both far below
/// 2^32.
struct CellRanges {
    text_range: Range<u32>,
    source_range: Range<u32>,
}

/// The cells of a table, without quotes and surrounding blanks.
#[derive(Default)]
pub(crate) struct Grid {
    cell_text_buffer: String,
    cell_ranges: Vec<CellRanges>,
}

impl Grid {
    /// Adds a row that was read from `source`.
    pub(crate) fn push_row(&mut self, cells: &Cells, source: &str) -> Row {
        let first = self.cell_ranges.len() as u32;
        for (text, span) in cells.texts().iter().zip(cells.spans()) {
            let raw = source[span.clone()].trim_end_matches(is_blank);
            let before = self.cell_text_buffer.len() as u32;
            self.cell_text_buffer += text;
            let quotes = usize::from(raw.len() > 1 && raw.starts_with('"') && raw.ends_with('"'));
            let source_range =
                (span.start + quotes) as u32..(span.start + raw.len() - quotes) as u32;
            self.cell_ranges.push(CellRanges {
                text_range: before..self.cell_text_buffer.len() as u32,
                source_range,
            });
        }
        Row { cell_range: first..self.cell_ranges.len() as u32 }
    }

    /// Returns the text of a cell; empty beyond the end of its row.
    pub(crate) fn text(&self, row: &Row, column: usize) -> &str {
        if column < row.width() {
            &self.cell_text_buffer
                [usize_range(&self.cell_ranges[row.cell_range.start as usize + column].text_range)]
        } else {
            ""
        }
    }

    /// Returns the texts of a row.
    pub(crate) fn texts(&self, row: &Row) -> impl Iterator<Item = &str> + Clone {
        self.cell_ranges[usize_range(&row.cell_range)]
            .iter()
            .map(|cell| &self.cell_text_buffer[usize_range(&cell.text_range)])
    }

    /// Returns the place of a cell in the source; beyond the end of its row, that of the last cell.
    pub(crate) fn span(&self, row: &Row, column: usize) -> Range<usize> {
        usize_range(
            &self.cell_ranges[row.cell_range.start as usize + column.min(row.width() - 1)]
                .source_range,
        )
    }

    /// Returns the number of cells up to the last one that is not blank.
    pub(crate) fn filled(&self, row: &Row) -> usize {
        (0..row.width())
            .rfind(|column| !self.text(row, *column).is_empty())
            .map_or(0, |last| last + 1)
    }
}

fn usize_range(range: &Range<u32>) -> Range<usize> {
    range.start as usize..range.end as usize
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::table::{Scanner, Unreadable};

    fn parse(text: &str, separator: u8) -> Result<(Grid, Vec<Row>), Unreadable> {
        let mut scanner = Scanner::new(text, separator, 9);
        let mut cells = Cells::default();
        let mut grid = Grid::default();
        let mut rows = Vec::new();
        while scanner.read_row(&mut cells)? {
            rows.push(grid.push_row(&cells, text));
        }
        Ok((grid, rows))
    }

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
            let (grid, rows) = parse(text, b',').expect("all quotes are closed");
            assert_eq!(
                rows.iter().map(|row| grid.texts(row).collect::<Vec<_>>()).collect::<Vec<_>>(),
                expected,
                "{text:?}"
            );
        }
        assert_eq!(
            parse("a,\"b\nc", b',').err(),
            Some(Unreadable::OpenQuote { span: 2..4, line: 1 })
        );
    }

    #[test]
    fn a_cell_knows_its_place() {
        let text = "name;é\n \"Ada\" ;;3";
        let (grid, rows) = parse(text, b';').expect("all quotes are closed");
        let cells = [(0, 1), (1, 0), (1, 1), (1, 2)]
            .map(|(row, column)| &text[grid.span(&rows[row], column)]);
        assert_eq!(cells, ["é", "Ada", "", "3"]);
    }
}
