//! Turns the sheets of an `.xlsx`, `.xls` or `.ods` file into CSV text, in which a line is the row of the same number.

use super::number_formats::Figure;
use calamine::{Data, Reader, Sheet, SheetType, SheetVisible, Sheets};
use std::io::Cursor;

/// Bytes of all parts of a workbook, unpacked.
const MAX_UNPACKED_BYTES: u64 = 200_000_000;

/// Bytes of the text of all sheets.
const MAX_TEXT_BYTES: usize = 64_000_000;

const TOO_LARGE_MESSAGE: &str = "a larger one than can be read";

/// Returns whether the bytes begin like a ZIP archive or an old Excel file.
pub fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(&[0xD0, 0xCF, 0x11, 0xE0])
}

/// Returns the name and text of each visible sheet that is not empty, or else what was found instead of a workbook.
pub fn sheets(bytes: &[u8]) -> Result<Vec<(String, String)>, &'static str> {
    const DAMAGED_FILE_MESSAGE: &str = "a file that is damaged, protected by a password or of another format";
    if let Ok(mut archive) = zip::ZipArchive::new(Cursor::new(bytes)) {
        let sizes = (0..archive.len()).map(|part| archive.by_index_raw(part).map_or(0, |part| part.size()));
        if sizes.fold(0, u64::saturating_add) > MAX_UNPACKED_BYTES {
            return Err(TOO_LARGE_MESSAGE);
        }
    }
    let mut workbook = calamine::open_workbook_auto_from_rs(Cursor::new(bytes)).map_err(|_| DAMAGED_FILE_MESSAGE)?;
    let is_shown = |sheet: &&Sheet| (sheet.typ, sheet.visible) == (SheetType::WorkSheet, SheetVisible::Visible);
    let names: Vec<String> = workbook.sheets_metadata().iter().filter(is_shown).map(|sheet| sheet.name.clone()).collect();
    let (mut sheets, mut remaining_bytes) = (Vec::new(), MAX_TEXT_BYTES);
    for name in names {
        let mut csv = CsvBuilder { text: String::new(), cursor: (0, 0), remaining_bytes };
        if let Sheets::Xlsx(workbook) = &mut workbook {
            // Cell by cell: as a range, one stray cell in a far corner would take gigabytes.
            let mut cells = workbook.worksheet_cells_reader(&name).map_err(|_| DAMAGED_FILE_MESSAGE)?;
            while let Some(cell) = cells.next_cell_with_formula().map_err(|_| DAMAGED_FILE_MESSAGE)? {
                match (cell.value.into(), cell.formula) {
                    (Data::Empty, Some(formula)) => csv.push(cell.pos, &Data::String(format!("={formula}")))?,
                    (value, _) => csv.push(cell.pos, &value)?,
                }
            }
        } else {
            let range = workbook.worksheet_range(&name).map_err(|_| DAMAGED_FILE_MESSAGE)?;
            let (top, left) = range.start().unwrap_or_default();
            range.used_cells().try_for_each(|(row, column, value)| csv.push((top + row as u32, left + column as u32), value))?;
        }
        remaining_bytes -= csv.text.len();
        sheets.extend((!csv.text.is_empty()).then_some((name, csv.text)));
    }
    Ok(sheets)
}

struct CsvBuilder {
    text: String,
    /// Row and column at which the text ends.
    cursor: (u32, u32),
    remaining_bytes: usize,
}

impl CsvBuilder {
    /// Appends a cell. Cells come row by row.
    fn push(&mut self, (row, column): (u32, u32), value: &Data) -> Result<(), &'static str> {
        let cell = match value {
            Data::Empty => return Ok(()),
            Data::Float(number) => format_cell_number(*number),
            // Excel would show a day number, which must not pass for an amount.
            Data::DateTime(date) => {
                let (year, month, day, ..) = date.to_ymd_hms_milli();
                format!("{year}-{month:02}-{day:02}")
            }
            other => other.to_string().replace(['\n', '\r'], " "),
        };
        let rows = row.saturating_sub(self.cursor.0) as usize;
        let columns = column.saturating_sub(if rows > 0 { 0 } else { self.cursor.1 }) as usize;
        if self.text.len() + rows + columns + 2 * cell.len() + 2 > self.remaining_bytes {
            return Err(TOO_LARGE_MESSAGE);
        }
        self.text.extend(std::iter::repeat_n('\n', rows).chain(std::iter::repeat_n(',', columns)));
        self.text += &if cell.contains([',', '"']) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell };
        self.cursor = (row, column);
        Ok(())
    }
}

/// Writes a number with the 15 digits that spreadsheets show, and so that it has one meaning: `1.2340`, not `1.234`.
fn format_cell_number(number: f64) -> String {
    let text = format!("{number:.14e}").parse().unwrap_or(number).to_string();
    if matches!(Figure::read(&text), Some(Figure::Two(..))) { text + "0" } else { text }
}
