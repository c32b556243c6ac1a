//! Hands the cells of an `.xlsx`, `.xlsb` or `.xls` file from `calamine` to [`Sheets`].
//!
//! Zipped workbooks are read cell by cell, because `worksheet_range` fills the rectangle up to a
//! stray cell. An `.xls` file can be read in no other way, but its sheets are small.

use super::formats::currency_of;
use super::package::{Node, Package, damaged};
use super::sheets::Sheets;
use super::values::{format_date, format_days, format_iso_date, format_number};
use super::{MAX_STYLE_BYTES, Position, Refusal};
use calamine::{
    Data, ExcelDateTime, Reader, Sheet, SheetType, SheetVisible, Xls, XlsError, XlsOptions, Xlsb,
    Xlsx,
};
use std::io::Cursor;

/// The cells of one full sheet of an `.xls` file.
const MAX_XLS_CELLS: usize = 65_536 * 256;

/// Reads an `.xlsx` or `.xlsb` file, whose `bytes` are open as `package`.
pub(super) fn read_zipped(
    bytes: &[u8],
    package: &mut Package,
    sheets: &mut Sheets,
) -> Result<(), Refusal> {
    let path = workbook_path(package)?;
    let (folder, _) = path.rsplit_once('/').unwrap_or_default();
    let is_binary = path.ends_with(".bin");

    let styles = format!("{folder}/styles.{}", if is_binary { "bin" } else { "xml" });
    if package.find(&styles).is_some_and(|styles| package.size(styles) > MAX_STYLE_BYTES) {
        return Err(Refusal::Styles);
    }

    if is_binary {
        read_xlsb(bytes, sheets)
    } else {
        read_xlsx(bytes, is_uncalculated(package, &path)?, sheets)
    }
}

/// Returns the path of the part that lists the sheets.
fn workbook_path(package: &mut Package) -> Result<String, Refusal> {
    let mut path = "xl/workbook.xml".to_owned();
    let Some(links) = package.find("_rels/.rels") else { return Ok(path) };
    package.walk(links, &mut |node| {
        if let Node::Open("Relationship", tag) = node
            && tag.text("Type")?.ends_with("/officeDocument")
        {
            path = tag.text("Target")?;
        }
        Ok(())
    })?;
    Ok(path)
}

/// Returns whether the program that wrote a workbook left its formulas to be calculated on opening.
/// XlsxWriter does, and stores 0 for each.
fn is_uncalculated(package: &mut Package, path: &str) -> Result<bool, Refusal> {
    let workbook = package.find(path).ok_or(Refusal::Damaged)?;
    let mut flag = String::new();
    package.walk(workbook, &mut |node| {
        if let Node::Open("calcPr", tag) = node {
            flag = tag.text("fullCalcOnLoad")?;
        }
        Ok(())
    })?;
    Ok(flag == "1" || flag == "true")
}

fn read_xlsx(bytes: &[u8], is_uncalculated: bool, sheets: &mut Sheets) -> Result<(), Refusal> {
    let mut book = Xlsx::new(Cursor::new(bytes)).map_err(damaged)?;
    read_visible(book.sheets_metadata().to_vec(), sheets, &mut |name, sheets| {
        let currencies = CellCurrencies::of(&mut book, name)?;
        let mut cells = book.worksheet_cells_reader(name).map_err(damaged)?;
        while let Some(cell) = cells.next_cell_with_formula().map_err(damaged)? {
            let value = Data::from(cell.value);
            let is_zero = match &value {
                Data::DateTime(time) => time.as_f64() == 0.0,
                other => *other == Data::Float(0.0),
            };
            let lacks_result = value == Data::Empty || is_uncalculated && is_zero;

            let (row, column) = cell.pos;
            let position = Position { row, column };
            let text = match (cell.formula, &value, currencies.at(position)) {
                (Some(formula), ..) if lacks_result => format!("={formula}"),
                (_, Data::Float(_) | Data::Int(_), Some(currency)) => {
                    format!("{} {currency}", cell_text(&value))
                }
                _ => cell_text(&value),
            };
            sheets.push(position, &text)?;
        }
        Ok(())
    })
}

/// The cells of one sheet whose format shows a currency.
struct CellCurrencies {
    /// By style, the currency that it shows.
    of_styles: Vec<Option<String>>,
    /// The cells with such a style, in ascending order.
    styles: Vec<(Position, usize)>,
}

impl CellCurrencies {
    /// Reads the styles of a sheet, which `calamine` does not give together with its formulas.
    fn of(book: &mut Xlsx<Cursor<&[u8]>>, sheet: &str) -> Result<CellCurrencies, Refusal> {
        let mut cells = book.worksheet_cells_reader(sheet).map_err(damaged)?;
        let of_styles: Vec<Option<String>> = cells.styles().iter().map(currency_of).collect();

        let mut styles = Vec::new();
        if of_styles.iter().any(Option::is_some) {
            while let Some((row, column, style)) = cells.next_style_id().map_err(damaged)? {
                styles.extend(of_styles[style].as_ref().map(|_| (Position { row, column }, style)));
            }
        }
        styles.sort_unstable();
        Ok(CellCurrencies { of_styles, styles })
    }

    fn at(&self, position: Position) -> Option<&str> {
        let at = self.styles.binary_search_by_key(&position, |(own, _)| *own).ok()?;
        self.of_styles[self.styles[at].1].as_deref()
    }
}

fn read_xlsb(bytes: &[u8], sheets: &mut Sheets) -> Result<(), Refusal> {
    let mut book = Xlsb::new(Cursor::new(bytes)).map_err(damaged)?;
    read_visible(book.sheets_metadata().to_vec(), sheets, &mut |name, sheets| {
        let mut cells = book.worksheet_cells_reader(name).map_err(damaged)?;
        while let Some(cell) = cells.next_cell().map_err(damaged)? {
            let (row, column) = cell.get_position();
            sheets.push(Position { row, column }, &cell_text(&cell.get_value().clone().into()))?;
        }
        Ok(())
    })
}

/// Reads an `.xls` file.
pub(super) fn read_xls(bytes: &[u8], sheets: &mut Sheets) -> Result<(), Refusal> {
    let mut options = XlsOptions::default();
    options.max_cells = MAX_XLS_CELLS;
    let mut book = match Xls::new_with_options(Cursor::new(bytes), options) {
        Err(XlsError::CellLimitExceeded { .. }) => return Err(Refusal::Cells),
        opened => opened.map_err(damaged)?,
    };

    read_visible(book.sheets_metadata().to_vec(), sheets, &mut |name, sheets| {
        let range = book.worksheet_range(name).map_err(damaged)?;
        let (top, left) = range.start().unwrap_or_default();
        for (row, column, value) in range.used_cells() {
            let position = Position { row: top + row as u32, column: left + column as u32 };
            sheets.push(position, &cell_text(value))?;
        }
        Ok(())
    })
}

/// A function that adds the cells of the named sheet.
type SheetReader<'r> = &'r mut dyn FnMut(&str, &mut Sheets) -> Result<(), Refusal>;

/// Begins every worksheet, and fills the visible ones with `read`. Charts and macros are left out.
fn read_visible(listed: Vec<Sheet>, sheets: &mut Sheets, read: SheetReader) -> Result<(), Refusal> {
    if listed.is_empty() {
        return Err(Refusal::Damaged);
    }

    for sheet in listed.iter().filter(|sheet| sheet.typ == SheetType::WorkSheet) {
        let is_hidden = sheet.visible != SheetVisible::Visible;
        sheets.begin(&sheet.name, is_hidden)?;
        if !is_hidden {
            read(&sheet.name, sheets)?;
            sheets.finish()?;
        }
    }
    Ok(())
}

fn cell_text(value: &Data) -> String {
    match value {
        Data::Float(number) => format_number(*number),
        Data::DateTime(time) => time_text(time).unwrap_or_else(|| format_number(time.as_f64())),
        Data::DateTimeIso(text) => format_iso_date(text).into_owned(),
        other => other.to_string(),
    }
}

/// Writes a number that is formatted as a time, so that a day number does not pass for an amount.
/// `None` outside the calendar.
fn time_text(time: &ExcelDateTime) -> Option<String> {
    /// The day number of 1 January 10000.
    const END_OF_CALENDAR: f64 = 2_958_466.0;

    let days = time.as_f64();
    if time.is_duration() && days.is_finite() || (0.0..1.0).contains(&days) {
        Some(format_days(days))
    } else if days.abs() < END_OF_CALENDAR {
        format_date(time.as_datetime()?)
    } else {
        // `as_datetime` panics on a number that is far below 0.
        None
    }
}
