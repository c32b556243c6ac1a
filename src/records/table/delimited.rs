//! Splits delimited text into a header and rows, and notices where it is cut off.

use super::{Score, Visitor, plain_name};
use crate::invalid;
use csv::{Reader, ReaderBuilder, StringRecord};
use folkmoot_base::text::{is_hidden, unguarded};
use folkmoot_model::scenario::{Problems, TableText};

/// Rows among which the header is looked for: titles may come before it.
const HEADER_SEARCH_ROWS: usize = 20;

/// The headings of the sections of a Loomio poll.
const SECTIONS: [&str; 3] = ["poll", "poll_options", "votes"];

const CUT_OFF_HINT: &str = "the file seems to be cut off: export or download it again";

/// The rows below a header.
pub struct Rows<'t> {
    text: &'t str,
    lines_before: usize,
    pub separator: u8,
    is_workbook: bool,
    /// Whether the last column is the rest of the line, as in Snapshot's reports, which do not escape the quotes of a reason.
    has_raw_tail: bool,
}

fn reader(text: &str, separator: u8, has_quotes: bool) -> Reader<&[u8]> {
    ReaderBuilder::new().delimiter(separator).has_headers(false).flexible(true).quoting(has_quotes).from_reader(text.as_bytes())
}

fn clean(cell: &str) -> &str {
    unguarded(cell.trim_matches(|c: char| c.is_whitespace() || is_hidden(c)))
}

fn start_of(record: &StringRecord) -> usize {
    record.position().map_or(0, |position| position.byte() as usize)
}

/// Returns the columns and rows of each table in the text.
pub fn find_sections<'t>(file: &str, table: &'t TableText, score: Score) -> Result<Vec<(Vec<String>, Rows<'t>)>, Problems> {
    let records = || reader(&table.text, table.separator, true).into_records().flatten();
    let is_heading = |record: &StringRecord| SECTIONS.contains(&clean(&record[0])) && record.iter().skip(1).all(str::is_empty);
    let Some(first) = records().find(|record| record.iter().any(|cell| !clean(cell).is_empty())) else {
        return Err(invalid(file, "a table", "an empty file", "export or download it again"));
    };
    if first[0].starts_with("Export for ") {
        let hint = "export the whole group as JSON, or each poll as CSV";
        return Err(invalid(file, "ballots with their choices", "Loomio's CSV export of a group, which has none", hint));
    } else if !is_heading(&first) {
        let scored =
            records().take(HEADER_SEARCH_ROWS).map(|record| (record.iter().map(clean).map(score).sum::<usize>(), record));
        let (_, header) = scored.fold((0, first), |best, next| if next.0 > best.0 { next } else { best });
        return Ok(vec![section(table, start_of(&header), table.text.len())]);
    }
    let starts: Vec<usize> = records().filter(is_heading).map(|record| start_of(&record)).chain([table.text.len()]).collect();
    if starts.len() <= SECTIONS.len() {
        return Err(invalid(file, "the sections `poll`, `poll_options` and `votes` of a Loomio poll", "fewer", CUT_OFF_HINT));
    }
    let after_heading = |start: usize| start + split_first_record(&table.text[start..], table.separator).1;
    Ok(starts.windows(2).map(|ends| section(table, after_heading(ends[0]), ends[1])).collect())
}

/// Returns the first record of a text, and where the next begins.
fn split_first_record(text: &str, separator: u8) -> (StringRecord, usize) {
    let (mut reader, mut record) = (reader(text, separator, true), StringRecord::new());
    // Text is valid UTF-8 and rows may have any length, so reading cannot fail.
    let _ = reader.read_record(&mut record);
    (record, reader.position().byte() as usize)
}

fn section(table: &TableText, start: usize, end: usize) -> (Vec<String>, Rows<'_>) {
    let (header, length) = split_first_record(&table.text[start..end], table.separator);
    let mut columns: Vec<String> = header.iter().map(|cell| clean(cell).to_owned()).collect();
    columns.truncate(columns.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1));
    let is_as_exported = table.separator == b',' && !table.is_workbook && !table.text[start..start + length].contains('"');
    let has_raw_tail =
        is_as_exported && columns.iter().rev().take(2).map(|name| plain_name(name)).eq(["reason", "authoripfshash"]);
    let lines_before = table.text[..start + length].matches('\n').count();
    let text = &table.text[start + length..end];
    (columns, Rows { text, lines_before, separator: table.separator, is_workbook: table.is_workbook, has_raw_tail })
}

impl Rows<'_> {
    pub fn for_each(&self, file: &str, columns: &[String], cells: &mut [String], visit: Visitor) -> Result<(), Problems> {
        let (mut reader, mut record) = (reader(self.text, self.separator, !self.has_raw_tail), StringRecord::new());
        let mut is_in_reason = false;
        while reader.read_record(&mut record).unwrap_or(false) {
            let raw = &self.text[start_of(&record)..reader.position().byte() as usize];
            let blank_lines = raw.len() - raw.trim_start_matches('\n').len();
            let line = self.lines_before + record.position().map_or(1, |position| position.line() as usize) + blank_lines;
            let is_last = reader.position().byte() as usize == self.text.len();
            // A reason with line breaks continues on lines that are too short for a ballot.
            let is_continuation = is_in_reason && (record.len() < columns.len() || !record[0].starts_with("0x"));
            let opens_reason = || record.get(columns.len() - 1).is_some_and(|reason| reason.starts_with('"'));
            is_in_reason = self.has_raw_tail && (is_continuation || opens_reason()) && !raw.trim_end().ends_with('"');
            if is_continuation || record.iter().all(|cell| clean(cell).is_empty()) {
                continue;
            }
            self.check_shape(&record, columns.len(), is_last.then_some(raw))
                .map_err(|(expected, found, hint)| invalid(&format!("{file}:{line}"), &expected, &found, hint))?;
            for (at, cell) in cells.iter_mut().enumerate() {
                let text = clean(record.get(at).unwrap_or_default());
                cell.clear();
                cell.push_str(if self.has_raw_tail { text.trim_matches('"') } else { text });
            }
            // A table that was pasted together repeats its header.
            if cells != columns {
                visit(cells, line)?;
            }
        }
        Ok(())
    }

    /// Checks that a row fits the header. `last`: its text, if it is the last row.
    fn check_shape(&self, record: &StringRecord, width: usize, last: Option<&str>) -> Result<(), (String, String, &'static str)> {
        let wrong_width = |hint| Err((format!("{width} cells in this row"), record.len().to_string(), hint));
        let has_open_quote = |raw: &str| {
            let opens = |(at, _)| at == 0 || raw.as_bytes()[at - 1] == self.separator;
            raw.matches('"').count() % 2 == 1 && raw.match_indices('"').any(opens)
        };
        if last.is_some_and(|raw| !self.has_raw_tail && has_open_quote(raw)) {
            let hint = "the file seems to be cut off, or a quote in this row is never closed";
            Err(("a closing quote".to_owned(), "the end of the file".to_owned(), hint))
        } else if record.len() < width && !self.is_workbook {
            wrong_width(if last.is_some() { CUT_OFF_HINT } else { "add the missing cells, which may be empty" })
        } else if !self.has_raw_tail && record.iter().skip(width).any(|cell| !clean(cell).is_empty()) {
            wrong_width("name every column, and put quotes around a cell that contains the separator")
        } else {
            Ok(())
        }
    }
}
