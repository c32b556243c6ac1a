//! Finds the row that names the columns, and reads the rows below it.

use super::{Cells, HEADER_SEARCH_ROWS, Scanner, Score, Unreadable, is_footnote};
use std::collections::BTreeSet;

/// Known headings that are also usual values in a column of roles, or of the types of items.
const HEADINGS_LIKE_DATA: &str = "member voter holder shareholder funder donor delegate owner party \
    organisation organization proposer proposal motion resolution vote support";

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
    /// above it. A row that heads a table is no title, so a cell such as `Member` below it is data.
    ///
    /// # Errors
    /// When a row cannot be read before a known header is found. An unreadable row below the header
    /// is reported when it is reached.
    pub fn find(mut scanner: Scanner<'t>, score: Score) -> Result<Rows<'t>, Unreadable> {
        let empty =
            Rows { header: Cells::default(), is_recognised: false, scanner: scanner.clone() };

        let mut leading: Vec<Rows> = Vec::new();
        let mut header = Cells::default();
        while leading.len() < HEADER_SEARCH_ROWS {
            match scanner.read_row(&mut header) {
                Ok(true) => {}
                Err(unreadable) if !leading.iter().any(|it| it.is_recognised) => {
                    return Err(unreadable);
                }
                _ => break,
            }
            let is_recognised = sum_of_scores(&header, score) > 0;
            leading.push(Rows { header: header.clone(), is_recognised, scanner: scanner.clone() });
        }

        let is_header =
            |at: &usize| heads_a_table(&leading[*at..]) || heads_a_list(&leading[*at..]);
        let first_data = (0..leading.len()).find(is_header);
        let first_data = first_data.map_or(leading.len(), |at| at + 1);
        let mut best = empty;
        let mut best_score = None;
        for (at, candidate) in leading.into_iter().enumerate() {
            // A title such as `Exported by,Ash` can look like a header too.
            if at >= first_data && !has_sure_heading(&candidate.header, score) {
                continue;
            }
            let sum = Some(sum_of_scores(&candidate.header, score));
            if sum > best_score {
                (best, best_score) = (candidate, sum);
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

fn sum_of_scores(cells: &Cells, score: Score) -> usize {
    cells.filled().iter().map(|cell| score(cell)).sum()
}

/// Returns whether a row has a known heading that is none of the `HEADINGS_LIKE_DATA`.
fn has_sure_heading(cells: &Cells, score: Score) -> bool {
    let is_like_data = |cell: &str| {
        let singular = cell.trim_end_matches(['s', 'S']);
        HEADINGS_LIKE_DATA.split(' ').any(|word| word.eq_ignore_ascii_case(singular))
    };
    cells.filled().iter().any(|cell| score(cell) > 0 && !is_like_data(cell))
}

/// Returns whether the first of some rows has a different word in each of two or more columns, and
/// stands directly above rows that are no wider.
fn heads_a_table(rows: &[Rows]) -> bool {
    let [first, next, ..] = rows else { return false };
    let cells = first.header.filled();
    let is_widest = rows.iter().all(|row| row.header.filled().len() <= cells.len());

    // An index has no heading.
    let names = &cells[usize::from(cells[0].is_empty())..];
    let is_word =
        |name: &String| name.starts_with(|it: char| !it.is_numeric()) && !name.ends_with(':');
    let are_distinct = names.iter().collect::<BTreeSet<_>>().len() == names.len();
    is_widest
        && are_adjacent(first, next)
        && names.len() > 1
        && names.iter().all(is_word)
        && are_distinct
}

/// Returns whether the first of some rows heads a single column, in which a known heading such as
/// `Owner` comes further down. One row above that heading is taken for a title, and so are rows
/// that a blank line sets apart or that read like notes.
fn heads_a_list(rows: &[Rows]) -> bool {
    let Some(known) = rows.iter().position(|row| row.is_recognised) else { return false };
    let is_title = |row: &Rows| {
        let cell = row.header.filled()[0].as_str();
        cell.ends_with(':') || is_footnote([cell].into_iter())
    };

    known > 1
        && rows.iter().all(|row| row.header.filled().len() == 1)
        && rows[..=known].array_windows().all(|[row, next]| are_adjacent(row, next))
        && !rows[..known].iter().any(is_title)
}

/// Returns whether no blank line stands between two rows.
fn are_adjacent(upper: &Rows, lower: &Rows) -> bool {
    let n_breaks: usize = upper.header.filled().iter().map(|it| it.matches('\n').count()).sum();
    lower.header.line() == upper.header.line() + n_breaks + 1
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_header_comes_after_titles_and_before_data() {
        let score = |cell: &str| usize::from(["Name", "Member", "Shares"].contains(&cell));
        for (text, first_cell) in [
            ("Person,Role\nAsh,Chair\nCedar,Member\n", "Person"),
            ("Role,Person\nMember,Cedar\n", "Role"),
            (",Person,Role\n0,Cedar,Member\n", ""),
            ("#,Person,Role\n1,Ash,Chair\n2,Elm,Member\n", "#"),
            ("Club,Garden\nName,Role\nAsh,Chair\n", "Name"),
            ("Club,Garden\n\nMember,Role\nAsh,Chair\n", "Member"),
            ("Our club\nName,Role\nAsh,Chair\n", "Name"),
            ("Club,Garden\nName,Role,Town\nAsh,Chair,Hull\n", "Name"),
            ("Club,Garden\n\nName,Role\nAsh,Chair\n", "Name"),
            ("Club,Garden\nName,Shares\nAsh,3\n", "Name"),
            ("Club:,Garden\nName,Role\nAsh,Chair\n", "Name"),
            ("Exported,2026-01-01\nName,Role\nAsh,Chair\n", "Name"),
            ("Residents\nAsh\nMember\nElm\n", "Residents"),
            ("Our club\nMember\nAsh\n", "Member"),
            ("Our club\nHull\n\nMember\nAsh\n", "Member"),
            ("Our club\nas of May\nMember\nAsh\n", "Member"),
            ("Our club\nHull\nName\nAsh\n", "Name"),
            ("People,People\nName,Role\nAsh,Chair\n", "Name"),
        ] {
            let rows = Rows::find(Scanner::new(text, b',', 10), &score).ok();
            assert_eq!(rows.expect("it can be read").header.texts()[0], first_cell, "{text}");
        }
    }
}
