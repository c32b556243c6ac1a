//! The tables in delimited text, read by [`folkmoot_model::table`], and what only exports have: Loomio's sections and Snapshot's
//! unescaped reasons.

use super::{Score, plain_name};
use crate::invalid;
use folkmoot_model::input::MAX_CELLS;
use folkmoot_model::scenario::Problems;
use folkmoot_model::table::{Cells, MAX_COLUMNS, Rows, Scanner, TableText, Unreadable, width_hint};

/// The headings of the sections of a Loomio poll.
const SECTIONS: [&str; 3] = ["poll", "poll_options", "votes"];

const CUT_OFF_HINT: &str = "the file seems to be cut off: export or download it again";

/// One table of a text.
pub struct Section<'t> {
    pub rows: Rows<'t>,
    pub source: &'t TableText,
    /// The cells that a row may have.
    max_width: usize,
}

/// Returns each table in the text.
pub fn find<'t>(file: &str, source: &'t TableText, score: Score) -> Result<Vec<Section<'t>>, Problems> {
    let problem = |unreadable: Unreadable| Problems::from(unreadable.problem(file));
    let start = Scanner::new(&source.text, source.separator, MAX_COLUMNS);
    let (mut scanner, mut cells) = (start.clone(), Cells::default());
    let is_heading = |cells: &Cells| matches!(cells.filled(), [only] if SECTIONS.contains(&only.as_str()));
    if !scanner.read_row(&mut cells).map_err(problem)? {
        return Err(invalid(file, "a table", "an empty file", "export or download it again"));
    } else if !is_heading(&cells) {
        let rows = Rows::find(start, score).map_err(problem)?;
        // A table of one's own may have such a title too.
        if cells.texts()[0].starts_with("Export for ") && !rows.header.filled().iter().any(|name| plain_name(name) == "voter") {
            let hint = "export the whole group as JSON, or each poll as CSV";
            return Err(invalid(file, "ballots with their choices", "Loomio's CSV export of a group, which has none", hint));
        }
        return Ok(vec![Section::new(rows, source)]);
    }
    let (mut parts, mut start, mut end) = (Vec::new(), scanner.clone(), scanner.clone());
    while scanner.read_row(&mut cells).map_err(problem)? {
        if is_heading(&cells) {
            parts.push(start.until(&end));
            start = scanner.clone();
        }
        end = scanner.clone();
    }
    parts.push(start);
    if parts.len() < SECTIONS.len() {
        return Err(invalid(file, "the sections `poll`, `poll_options` and `votes` of a Loomio poll", "fewer", CUT_OFF_HINT));
    }
    parts.into_iter().map(|part| Ok(Section::new(Rows::find(part, &|_| 0).map_err(problem)?, source))).collect()
}

impl<'t> Section<'t> {
    fn new(mut rows: Rows<'t>, source: &'t TableText) -> Section<'t> {
        let columns = rows.header.filled();
        let mut max_width = columns.len();
        if columns.iter().rev().take(2).map(|name| plain_name(name)).eq(["reason", "authoripfshash"]) {
            // A spreadsheet that opens Snapshot's report spreads a reason with quotes and commas over columns without a name.
            max_width = rows.header.texts().len();
            rows.scanner.set_unescaped_column(columns.len() - 1);
        }
        Section { rows, source, max_width }
    }

    /// Checks that the last row that was read from `rows`, the `number`th, fits the header and the limit on cells.
    pub fn check_shape(&self, file: &str, rows: &Rows, cells: &Cells, number: usize) -> Result<(), Problems> {
        let TableText { text, separator, is_workbook, .. } = self.source;
        let width = rows.header.filled().len();
        // Only a workbook can have more cells than bytes, because it stores no blank ones at the end of a row.
        if number.saturating_mul(width) > MAX_CELLS + text.len() {
            return Err(Unreadable::TooMany(MAX_CELLS, "blank cells").problem(file).into());
        }
        let has_more = cells.filled().len() > self.max_width;
        if !has_more && (cells.texts().len() >= width || *is_workbook) {
            return Ok(());
        }
        let hint = match cells.filled() {
            [only] if only.contains(' ') => "remove the row if it is a note; otherwise the file may be cut off",
            _ if !has_more && rows.scanner.is_at_end() => CUT_OFF_HINT,
            _ => width_hint(has_more, *separator, *is_workbook),
        };
        let found = if has_more { cells.filled().len() } else { cells.texts().len() };
        Err(invalid(&format!("{file}:{}", cells.line()), &format!("{width} cells in this row"), &found.to_string(), hint))
    }
}
