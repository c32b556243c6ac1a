//! Reads an OpenDocument spreadsheet, which writes a run of equal rows, cells or spaces once, with
//! a count.

use super::package::{Node, Package, Part, Tag, parse_count};
use super::sheets::Sheets;
use super::values::{append, format_iso_date, format_iso_duration, format_written_number};
use super::{MAX_SHEETS, Position, Refusal};
use crate::input::MAX_CELL_BYTES;
use crate::table::currency::Currency;
use std::collections::BTreeSet;

/// Elements whose text and tables are no cells: comments, drawings and earlier versions.
const SKIPPED: [&str; 5] = ["annotation", "frame", "shapes", "dde-links", "tracked-changes"];

pub(super) fn read(
    package: &mut Package,
    content: Part,
    sheets: &mut Sheets,
) -> Result<(), Refusal> {
    let mut reader = Reader::default();
    package.walk(content, &mut |node| reader.visit(node, sheets))?;
    if reader.is_spreadsheet { Ok(()) } else { Err(Refusal::Damaged) }
}

#[derive(Default)]
struct Reader {
    is_spreadsheet: bool,
    /// The name of the style that was opened last.
    style: String,
    /// The names of the styles that hide a sheet.
    hiding_styles: BTreeSet<String>,
    /// Open elements that are skipped.
    n_skipped: usize,
    position: Position,
    row_repeats: u32,
    /// The cell that is open.
    cell: Option<Cell>,
    text: String,
}

#[derive(Default)]
struct Cell {
    repeats: u32,
    /// Whether an attribute gives the cell's value, so that its paragraphs are only for display.
    has_value: bool,
    formula: Option<String>,
    is_in_paragraph: bool,
}

impl Reader {
    fn visit(&mut self, node: Node, sheets: &mut Sheets) -> Result<(), Refusal> {
        match node {
            Node::Open(..) if self.n_skipped > 0 => self.n_skipped += 1,
            Node::Close(_) if self.n_skipped > 0 => self.n_skipped -= 1,
            Node::Text(_) if self.n_skipped > 0 => {}
            Node::Open(name, _) if SKIPPED.contains(&name) => self.n_skipped = 1,
            Node::Close("table-cell" | "covered-table-cell") => self.close_cell(sheets)?,
            node if self.cell.is_some() => self.visit_in_cell(node)?,
            Node::Open("table-cell" | "covered-table-cell", tag) => self.open_cell(tag)?,
            Node::Open("table-row", tag) => {
                self.row_repeats = tag.count("number-rows-repeated")?.unwrap_or(1)
            }
            Node::Close("table-row") => {
                sheets.copy_row(
                    self.position.row,
                    self.row_repeats.checked_sub(1).ok_or(Refusal::Damaged)?,
                )?;
                self.position =
                    Position { row: self.position.row.saturating_add(self.row_repeats), column: 0 };
            }
            Node::Open("table", tag) => {
                let is_hidden = self.hiding_styles.contains(&tag.text("style-name")?);
                sheets.begin(&tag.text("name")?, is_hidden)?;
                self.n_skipped = usize::from(is_hidden);
                self.position = Position::default();
            }
            Node::Close("table") => sheets.finish()?,
            Node::Open("spreadsheet", _) => self.is_spreadsheet = true,
            Node::Open("style", tag) => self.style = tag.text("name")?,
            Node::Open("table-properties", tag)
                if tag.text("display")? == "false" && !self.style.is_empty() =>
            {
                self.hiding_styles.insert(std::mem::take(&mut self.style));
                if self.hiding_styles.len() > MAX_SHEETS {
                    return Err(Refusal::Sheets);
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn open_cell(&mut self, tag: Tag) -> Result<(), Refusal> {
        let mut cell = Cell { repeats: 1, ..Cell::default() };
        let mut is_error = false;
        self.text.clear();

        for (name, value) in tag.attributes() {
            match name {
                "number-columns-repeated" => cell.repeats = parse_count(&value)?,
                "value-type" => is_error |= value == "error",
                "formula" if cell.formula.is_none() => cell.formula = Some(tag.text(name)?),
                _ if cell.has_value => {}
                "value" => append(
                    &mut self.text,
                    &format_written_number(value.trim()).ok_or(Refusal::Damaged)?,
                ),
                "date-value" => append(&mut self.text, &format_iso_date(&value)),
                "time-value" => {
                    append(&mut self.text, &format_iso_duration(&value).ok_or(Refusal::Damaged)?)
                }
                "boolean-value" => append(&mut self.text, &value.to_ascii_lowercase()),
                "string-value" => append(&mut self.text, &tag.text(name)?),
                _ => {}
            }
            cell.has_value |= name == "value" || name.ends_with("-value");
        }

        let currency = tag.text("currency")?;
        if cell.has_value && Currency::parse(&currency).is_some() {
            append(&mut self.text, &format!(" {currency}"));
        }
        if is_error {
            self.text.clear();
            cell.has_value = false;
        }
        self.cell = Some(cell);
        Ok(())
    }

    fn visit_in_cell(&mut self, node: Node) -> Result<(), Refusal> {
        let Some(cell) = self.cell.as_mut() else { return Ok(()) };
        match node {
            Node::Open(..) if cell.has_value => self.n_skipped = 1,
            Node::Open("p" | "h", _) => {
                let separator = if self.text.is_empty() { "" } else { "\n" };
                append(&mut self.text, separator);
                cell.is_in_paragraph = true;
                cell.formula = None;
            }
            Node::Open(..) if !cell.is_in_paragraph => self.n_skipped = 1,
            Node::Close("p" | "h") => cell.is_in_paragraph = false,
            Node::Text(text) if cell.is_in_paragraph => append(&mut self.text, text),
            Node::Open("tab", _) => append(&mut self.text, "\t"),
            Node::Open("line-break", _) => append(&mut self.text, "\n"),
            Node::Open("s", tag) => {
                let room = (MAX_CELL_BYTES + 1).saturating_sub(self.text.len());
                self.text += &" ".repeat(room.min(tag.count("c")?.unwrap_or(1) as usize));
            }
            _ => {}
        }
        Ok(())
    }

    fn close_cell(&mut self, sheets: &mut Sheets) -> Result<(), Refusal> {
        let cell = self.cell.take().filter(|cell| cell.repeats > 0).ok_or(Refusal::Damaged)?;
        // A program that writes a workbook may store a formula without its value.
        if let Some(formula) = cell.formula.filter(|_| !cell.has_value) {
            append(&mut self.text, formula.trim_start_matches("of:"));
        }
        sheets.push_repeated(self.position, &self.text, cell.repeats)?;
        self.position.column = self.position.column.saturating_add(cell.repeats);
        Ok(())
    }
}
