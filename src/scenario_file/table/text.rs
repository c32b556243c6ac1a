//! Decodes a file into delimited text, choosing the sheet, the encoding and the separator.

use super::{Figure, HEADER_SEARCH_ROWS, Score, is_blank};
use crate::input::{decode, is_workbook};
use crate::problem::{Problem, Problems, Severity};

/// The separators that are tried, the usual one first.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// A CSV file, or one sheet of a workbook, as delimited text with plain line feeds.
pub struct TableText {
    /// The decoded text of the whole table.
    pub text: String,
    /// The byte that separates cells.
    pub separator: u8,
    /// Whether the text comes from a workbook, which stores no blank cells at the end of a row.
    pub is_workbook: bool,
    /// Notes for the user on what was assumed, such as the encoding or the sheet.
    pub notes: Vec<Problem>,
}

impl TableText {
    /// Wraps a text with any line ends, and detects its separator.
    pub fn of_text(mut text: String, score: Score) -> TableText {
        if text.contains('\r') {
            text = text.replace("\r\n", "\n").replace('\r', "\n");
        }
        TableText {
            separator: detect_separator(&text, score),
            text,
            is_workbook: false,
            notes: Vec::new(),
        }
    }

    /// Decodes a file, which messages call `shown`. It takes the sheet and the separator under
    /// which a heading scores best; `score` rates a cell as the name of a column, with 0 for an
    /// unknown one.
    ///
    /// # Errors
    /// When the bytes are neither text nor a workbook.
    pub fn decode(
        bytes: Vec<u8>,
        shown: &str,
        score: &dyn Fn(&str) -> usize,
    ) -> Result<TableText, Problems> {
        if is_workbook(&bytes) {
            return TableText::of_workbook(&bytes, shown, score);
        }
        let decoded = decode(bytes).map_err(|found| {
            Problem::of_file(shown, format!("expected a table as text, found {found}"))
                .hint("save it from the spreadsheet as `.xlsx`, `.ods` or `CSV UTF-8`")
        })?;
        let notes = Vec::from_iter(decoded.note(shown));
        Ok(TableText { notes, ..TableText::of_text(decoded.text, score) })
    }

    #[cfg(not(feature = "workbooks"))]
    fn of_workbook(_: &[u8], shown: &str, _: Score) -> Result<TableText, Problems> {
        let problem = Problem::of_file(shown, "expected a table as text, found a workbook");
        Err(problem.hint("save it as `CSV UTF-8`, or build with the feature `workbooks`").into())
    }

    #[cfg(feature = "workbooks")]
    fn of_workbook(bytes: &[u8], shown: &str, score: Score) -> Result<TableText, Problems> {
        let mut sheets = super::workbook::read(bytes, shown)?.sheets;
        let n_sheets = sheets.len();
        let score_of = |sheet: &super::workbook::Sheet| best_score(&sheet.text, b',', score);
        let best = sheets.iter().map(score_of).max().unwrap_or(0);
        // One more familiar heading does not tell a sheet of income from one of payments.
        sheets.retain(|sheet| score_of(sheet) >= best.min(2));

        if sheets.len() > 1 {
            let names = super::quoted_list(sheets.iter().map(|sheet| sheet.name.as_str()));
            let message = format!("expected one sheet with such a table, found {names}");
            let hint = "put all rows on one sheet, or hide the sheets that should not be read";
            return Err(Problem::of_file(shown, message).hint(hint).into());
        }

        let sheet = sheets.pop().unwrap_or_default();
        let message = format!("reading the sheet `{}`, one of {n_sheets}", sheet.name);
        let notes = (n_sheets > 1).then(|| {
            Problem::of_file(shown, message).hint("to read another, hide this one").note()
        });
        let notes = notes.into_iter().chain(sheet.stray_note(shown)).collect();
        Ok(TableText { text: sheet.text, separator: b',', is_workbook: true, notes })
    }
}

/// Adds what a reader assumed about a file, such as its encoding, to the first of its errors. A
/// wrong guess can be their cause.
pub fn with_notes(mut problems: Vec<Problem>, notes: &[Problem]) -> Vec<Problem> {
    if let Some(error) = problems.iter_mut().find(|it| it.severity == Severity::Error) {
        for Problem { message, hint, .. } in notes {
            let hint = hint.as_ref().map_or_else(String::new, |hint| format!("; {hint}"));
            error.listing.push(format!("note: {message}{hint}"));
        }
    }
    problems
}

/// Returns the first lines that have more in them than blanks and separators.
fn leading_lines(text: &str) -> impl Iterator<Item = &str> {
    let is_empty = |c: char| is_blank(c) || ",;|".contains(c);
    text.lines().filter(move |line| !line.chars().all(is_empty)).take(HEADER_SEARCH_ROWS)
}

/// Returns the score of the best header among the first lines. Only the first cells count, so that
/// a long line takes no time.
fn best_score(text: &str, separator: u8, score: Score) -> usize {
    let cells = |line: &str| {
        line.split(char::from(separator))
            .take(1000)
            .map(|cell| score(cell.trim_matches(|c| is_blank(c) || c == '"')))
            .sum()
    };
    leading_lines(text).map(cells).max().unwrap_or(0)
}

/// Returns the separator under which the header scores best.
fn detect_separator(text: &str, score: Score) -> u8 {
    let scores = SEPARATORS.map(|separator| best_score(text, separator, score));
    let best = scores.into_iter().max().unwrap_or(0);
    if best == 0 {
        return leading_lines(text)
            .next()
            .and_then(|line| line.bytes().find(|byte| SEPARATORS.contains(byte)))
            .unwrap_or(b',');
    }
    // A single column shows no separator. Its commas then belong to numbers, as in `0,5`, if every
    // line with a comma is one.
    let is_single = scores.iter().all(|score| *score == best);
    let is_number =
        |line: &str| !line.ends_with(',') && Figure::read(line.trim_end_matches('%')).is_some();
    if is_single && text.lines().filter(|line| line.contains(',')).all(is_number) {
        return b';';
    }
    SEPARATORS[scores.iter().position(|score| *score == best).unwrap_or(0)]
}

/// Returns a cell as its sheet shows it, for use as a name: without the exponent that gives a
/// number one meaning.
pub fn as_name(cell: &str) -> &str {
    cell.strip_suffix("e0")
        .filter(|number| matches!(Figure::read(number), Some(Figure::Two(..))))
        .unwrap_or(cell)
}
