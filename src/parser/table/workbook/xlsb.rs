//! Reads the binary parts of an `.xlsb` workbook. The records are those of Microsoft's
//! specification MS-XLSB.

use super::binary::{Fields, boolean_text, error_text};
use super::package::{Package, Part};
use super::sheets::Sheets;
use super::values::Shared;
use super::xlsx::{Listed, Parts};
use super::{MAX_SHEETS, Position, Refusal};
use crate::input::MAX_CELL_BYTES;
use std::borrow::Cow;

const ROW: usize = 0;
const SHARED_TEXT: usize = 19;
const FORMAT: usize = 44;
const STYLE: usize = 47;
const RICH_TEXT_CELL: usize = 62;
const PROPERTIES: usize = 153;
const SHEET: usize = 156;
const BEGIN_CELL_STYLES: usize = 617;
const END_CELL_STYLES: usize = 618;

/// Reads a number of at most four bytes, each with seven bits of it and one that says whether
/// another follows.
fn read_varying(fields: &mut Fields) -> Result<usize, Refusal> {
    let mut number = 0;
    for shift in [0, 7, 14, 21] {
        let byte = fields.u8()?;
        number |= usize::from(byte & 0x7F) << shift;
        if byte < 0x80 {
            break;
        }
    }
    Ok(number)
}

/// Reads a UTF-16 text. An overlong text is cut just past the limit on a cell, so that a later
/// check still refuses it.
fn read_text(fields: &mut Fields) -> Result<String, Refusal> {
    let n_units = fields.u32()? as usize;
    let bytes = fields.take(n_units.saturating_mul(2))?;
    let kept = &bytes[..bytes.len().min(2 * MAX_CELL_BYTES + 2)];
    Ok(encoding_rs::UTF_16LE.decode_without_bom_handling(kept).0.into_owned())
}

/// A callback that takes the type of a record and its fields.
type Visitor<'v> = &'v mut dyn FnMut(usize, Fields) -> Result<(), Refusal>;

fn for_each_record(package: &mut Package, part: Part, visit: Visitor) -> Result<(), Refusal> {
    let bytes = package.bytes(part)?;
    let mut rest = Fields(&bytes);
    while !rest.0.is_empty() {
        let kind = read_varying(&mut rest)?;
        let length = read_varying(&mut rest)?;
        visit(kind, Fields(rest.take(length)?))?;
    }
    Ok(())
}

/// Reads the styles and shared texts, and returns the sheets.
pub(super) fn read_shared(
    package: &mut Package,
    parts: &Parts,
    shared: &mut Shared,
) -> Result<Vec<Listed>, Refusal> {
    let mut listed = Vec::new();
    let mut is_in_cell_styles = false;

    let mut visit = |kind, mut fields: Fields| {
        match kind {
            PROPERTIES => shared.counts_from_1904 = fields.u8()? & 1 != 0,
            SHEET if listed.len() == MAX_SHEETS => return Err(Refusal::Sheets),
            SHEET => {
                let is_hidden = fields.u32()? != 0;
                fields.take(4)?;
                // A module of macros has no link.
                if let Ok(link) = read_text(&mut fields) {
                    listed.push(Listed { name: read_text(&mut fields)?, is_hidden, link });
                }
            }
            FORMAT => shared.add_format(fields.u16()?.into(), &read_text(&mut fields)?)?,
            BEGIN_CELL_STYLES | END_CELL_STYLES => is_in_cell_styles = kind == BEGIN_CELL_STYLES,
            STYLE if is_in_cell_styles => shared.add_style(fields.u32()? >> 16)?,
            SHARED_TEXT => {
                fields.take(1)?;
                shared.add_text(&read_text(&mut fields)?)?;
            }
            _ => {}
        }
        Ok(())
    };

    for part in [Some(parts.workbook), parts.styles, parts.texts].into_iter().flatten() {
        for_each_record(package, part, &mut visit)?;
    }
    Ok(listed)
}

pub(super) fn read_sheet(
    package: &mut Package,
    part: Part,
    shared: &Shared,
    sheets: &mut Sheets,
) -> Result<(), Refusal> {
    let mut position = Position::default();
    for_each_record(package, part, &mut |kind, mut fields| {
        let kind = match kind {
            ROW => return fields.u32().map(|row| position = Position { row, column: 0 }),
            1..=11 | RICH_TEXT_CELL => {
                fields.u32().map(|column| position.column = column).map(|()| kind)?
            }
            // The short forms of the types 1 to 7 are in the next column.
            12..=18 => kind - 11,
            _ => return Ok(()),
        };

        let style = fields.u32()? & 0x00FF_FFFF;
        // The types from 8 are the values of formulas.
        let text: Cow<str> = match kind {
            2 => shared.number(fields.short_number()?, style).into(),
            3 | 11 => error_text(fields.u8()?).into(),
            4 | 10 => boolean_text(fields.u8()?).into(),
            5 | 9 => shared.number(fields.f64()?, style).into(),
            6 | 8 => read_text(&mut fields)?.into(),
            7 => shared.text(fields.u32()?)?.into(),
            RICH_TEXT_CELL => fields.take(1).and_then(|_| read_text(&mut fields))?.into(),
            _ => "".into(),
        };

        sheets.push(position, &text)?;
        position.column = position.column.saturating_add(1);
        Ok(())
    })
}
