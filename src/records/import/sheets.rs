//! Reads the sheets of a workbook as if each were a file, and names those that are left out.

use super::draft::Draft;
use super::files::unparsed;
use super::mapping::Mapping;
use super::read_tables;
use super::spreadsheet::listed;
use crate::invalid;
use crate::table::{Content, Notation, Score};
use folkmoot_engine::scenario::{Problem, Problems, TableText};
use folkmoot_scenario_file::table::workbook::{self, Sheet, Workbook};

/// The number of rows at the top of a sheet that are searched for known headings.
const HEADING_ROWS: usize = 20;

/// Adds a workbook to the draft. If no sheet is recognised, returns the problem that explains this.
pub(crate) fn read(
    file: &str,
    bytes: Vec<u8>,
    score: Score,
    notation: Notation,
    mapping: &Mapping,
    draft: &mut Draft,
) -> Result<Option<Problem>, Problems> {
    let workbook = match workbook::read(&bytes, file) {
        Ok(workbook) => workbook,
        Err(problems) => return unparsed(file, problems),
    };
    drop(bytes);
    draft.size.add_workbook(file, &workbook)?;

    let Workbook { sheets, hidden, .. } = workbook;
    let n_sheets = sheets.len();
    let scores: Vec<usize> = sheets.iter().map(|sheet| heading_score(sheet, score)).collect();
    let n_tables = scores.iter().filter(|score| **score > 0).count();

    let mut skipped = Vec::new();
    for (sheet, sheet_score) in sheets.into_iter().zip(scores) {
        // The name of a file may say what its only table is about.
        let is_only_table = n_sheets == 1 || n_tables == 1 && sheet_score > 0;
        let shown = if is_only_table {
            file.to_owned()
        } else {
            format!("{file}[{}]", sheet.name.replace(['/', '\\'], " "))
        };
        let stray_note = sheet.stray_note(file);
        let content = Content::Delimited(TableText {
            text: sheet.text,
            separator: b',',
            is_workbook: true,
            notes: Vec::new(),
        });
        let foreign = match content.tables(&shown, score, notation) {
            Ok(tables) => read_tables(&shown, &tables, mapping, draft)?,
            Err(Problems(problems)) if !is_only_table => problems.into_iter().next(),
            Err(problems) => return Err(problems),
        };
        match foreign {
            Some(reason) => skipped.push(Skipped { name: sheet.name, score: sheet_score, reason }),
            None => draft.notes.extend(stray_note),
        }
    }

    if n_sheets == 0 {
        return Err(invalid(
            file,
            "a table",
            "no visible sheet with cells",
            "export it again, or show its hidden sheets",
        ));
    } else if skipped.len() == n_sheets {
        return Ok(skipped
            .into_iter()
            .rev()
            .max_by_key(|sheet| sheet.score)
            .map(|sheet| sheet.reason));
    } else if !skipped.is_empty() {
        let names: Vec<String> = skipped.into_iter().map(|sheet| sheet.name).collect();
        let message =
            format!("skipping the {}, without ballots, proposals or a register", describe(&names));
        draft.warn(file, &message, "to see why a sheet is not read, save it alone and import it");
    }

    if !hidden.is_empty() {
        draft.note(
            file,
            &format!("skipping the hidden {}", describe(&hidden)),
            "to import a sheet, show it",
        );
    }
    Ok(None)
}

/// A sheet of no known format.
struct Skipped {
    name: String,
    score: usize,
    reason: Problem,
}

fn heading_score(sheet: &Sheet, score: Score) -> usize {
    let rows = sheet.text.lines().filter(|row| !row.is_empty()).take(HEADING_ROWS);
    rows.map(|row| row.split(',').map(|cell| score(cell.trim())).sum()).max().unwrap_or(0)
}

fn describe(names: &[String]) -> String {
    format!("{} {}", if names.len() == 1 { "sheet" } else { "sheets" }, listed(names))
}
