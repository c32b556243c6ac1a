//! The tables in delimited text, read by [`folkmoot_scenario_file::table`], and what only exports
//! have: Loomio's sections and Snapshot's unescaped reasons.

use super::{Score, plain_name};
use crate::invalid;
use folkmoot_engine::scenario::Problems;
use folkmoot_scenario_file::input::MAX_CELLS;
use folkmoot_scenario_file::table::{
    Cells, MAX_COLUMNS, Rows, Scanner, TableText, Unreadable, width_hint,
};

/// The headings of the sections of a Loomio poll.
const SECTIONS: [&str; 3] = ["poll", "poll_options", "votes"];

const MAX_TITLE_ROWS: usize = 20;

const CUT_OFF_HINT: &str = "the file seems to be cut off: export or download it again";

/// One table of a text.
pub(crate) struct Section<'t> {
    pub rows: Rows<'t>,
    pub source: &'t TableText,
    /// The most cells that a row may have.
    max_width: usize,
}

/// Returns each table in the text.
pub(crate) fn find<'t>(
    file: &str,
    source: &'t TableText,
    score: Score,
) -> Result<Vec<Section<'t>>, Problems> {
    let problem = |unreadable: Unreadable| Problems::from(unreadable.problem(file));
    let start = Scanner::new(&source.text, source.separator, MAX_COLUMNS);
    let mut scanner = start.clone();
    let mut cells = Cells::default();
    if !scanner.read_row(&mut cells).map_err(problem)? {
        return Err(invalid(file, "a table", "an empty file", "export or download it again"));
    }

    let Some(mut scanner) = start_of_poll(start.clone()) else {
        let rows = Rows::find(start, score).map_err(problem)?;
        // A table of one's own may have such a title too.
        if cells.texts()[0].starts_with("Export for ")
            && !rows.header.filled().iter().any(|name| plain_name(name) == "voter")
        {
            let hint = "export the whole group as JSON, or each poll as CSV";
            return Err(invalid(
                file,
                "ballots with their choices",
                "Loomio's CSV export of a group, which has none",
                hint,
            ));
        }
        return Ok(vec![Section::new(rows, source)]);
    };

    let mut parts = Vec::new();
    let mut start = scanner.clone();
    let mut end = scanner.clone();
    while scanner.read_row(&mut cells).map_err(problem)? {
        if SECTIONS.iter().any(|name| is_heading(&cells, name)) {
            parts.push(start.until(&end));
            start = scanner.clone();
        }
        end = scanner.clone();
    }
    parts.push(start);

    if parts.len() < SECTIONS.len() {
        return Err(invalid(
            file,
            "the sections `poll`, `poll_options` and `votes` of a Loomio poll",
            "fewer",
            CUT_OFF_HINT,
        ));
    }

    parts
        .into_iter()
        .map(|part| Ok(Section::new(Rows::find(part, &|_| 0).map_err(problem)?, source)))
        .collect()
}

fn is_heading(cells: &Cells, name: &str) -> bool {
    matches!(cells.filled(), [only] if only.eq_ignore_ascii_case(name))
}

/// Returns where the first section of a Loomio poll starts, below any titles. `Poll` may also be
/// the title of a table of ballots.
fn start_of_poll(mut scanner: Scanner) -> Option<Scanner> {
    let mut cells = Cells::default();
    for _ in 0..MAX_TITLE_ROWS {
        if scanner.read_row(&mut cells).ok()? && is_heading(&cells, SECTIONS[0]) {
            scanner.clone().read_row(&mut cells).ok()?;
            let has = |name: &str| cells.filled().iter().any(|cell| plain_name(cell) == name);
            return (has("id")
                && (has("closedat") || has("voterscount") || has("title") && !has("voter")))
            .then_some(scanner);
        }
    }
    None
}

impl<'t> Section<'t> {
    /// Returns a cell as a heading or an id.
    pub(crate) fn as_name<'c>(&self, cell: &'c str) -> &'c str {
        if self.source.is_workbook { folkmoot_scenario_file::table::as_name(cell) } else { cell }
    }

    fn new(mut rows: Rows<'t>, source: &'t TableText) -> Section<'t> {
        let columns = rows.header.filled();
        let mut max_width = columns.len();
        if columns
            .iter()
            .rev()
            .take(2)
            .map(|name| plain_name(name))
            .eq(["reason", "authoripfshash"])
        {
            // A spreadsheet that opens Snapshot's report spreads a reason with quotes and commas
            // over columns without a name.
            max_width = rows.header.texts().len();
            rows.scanner.set_unescaped_column(columns.len() - 1);
        }
        Section { rows, source, max_width }
    }

    /// Checks that the last row that was read from `rows`, the `number`th, fits the header and the
    /// limit on cells.
    pub(crate) fn check_shape(
        &self,
        file: &str,
        rows: &Rows,
        cells: &Cells,
        number: usize,
    ) -> Result<(), Problems> {
        let TableText { text, separator, is_workbook, .. } = self.source;
        let width = rows.header.filled().len();
        // Only a workbook can have more cells than bytes, because it stores no blank ones at the
        // end of a row.
        if number.saturating_mul(width) > MAX_CELLS + text.len() {
            return Err(Unreadable::TooMany(MAX_CELLS, "blank cells").problem(file).into());
        }

        let has_more = cells.filled().len() > self.max_width;
        if !has_more && (cells.texts().len() >= width || *is_workbook) {
            return Ok(());
        }

        let hint = match cells.filled() {
            [only] if only.contains(' ') => {
                "remove the row if it is a note; otherwise the file may be cut off"
            }
            _ if has_more && number <= 1 && rows.header.texts().len() > width => {
                "give every column a heading; if the headings take two rows, join them in one"
            }
            _ if !has_more && rows.scanner.is_at_end() => CUT_OFF_HINT,
            _ => width_hint(has_more, *separator, *is_workbook),
        };
        let found = if has_more { cells.filled().len() } else { cells.texts().len() };
        Err(invalid(
            &format!("{file}:{}", cells.line()),
            &format!("{width} cells in this row"),
            &found.to_string(),
            hint,
        ))
    }
}
