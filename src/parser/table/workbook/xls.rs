//! Reads a workbook of Excel 5 to 2003. The records are those of Microsoft's specification MS-XLS.

use super::binary::{Fields, boolean_text, error_text};
use super::package::damaged;
use super::sheets::Sheets;
use super::values::Shared;
use super::{MAX_SHEETS, Position, Refusal};
use encoding_rs::{Encoding, WINDOWS_1252};
use std::io::{Cursor, Read};

const FORMULA: u16 = 0x0006;
const END: u16 = 0x000A;
const DATE_SYSTEM: u16 = 0x0022;
const PASSWORD: u16 = 0x002F;
const CONTINUATION: u16 = 0x003C;
const CODE_PAGE: u16 = 0x0042;
const SHEET: u16 = 0x0085;
const SHORT_NUMBERS: u16 = 0x00BD;
const RICH_TEXT: u16 = 0x00D6;
const STYLE: u16 = 0x00E0;
const SHARED_TEXTS: u16 = 0x00FC;
const SHARED_TEXT: u16 = 0x00FD;
const NUMBER: u16 = 0x0203;
const TEXT: u16 = 0x0204;
const BOOLEAN_OR_ERROR: u16 = 0x0205;
const FORMULA_TEXT: u16 = 0x0207;
const SHORT_NUMBER: u16 = 0x027E;
const FORMAT: u16 = 0x041E;
const BEGIN: u16 = 0x0809;

/// The version of Excel 5 and 95, whose texts are in a code page.
const OLD_VERSION: u16 = 0x0500;

/// A place in the stream of records.
struct Records<'b> {
    /// What is left of the current record.
    fields: Fields<'b>,
    /// The records after the current one.
    rest: Fields<'b>,
    /// The encoding of an old workbook.
    encoding: Option<&'static Encoding>,
}

/// A sheet as the workbook lists it.
struct Listed {
    name: String,
    is_hidden: bool,
    offset: usize,
}

impl Records<'_> {
    /// Moves to the next record, and returns its type.
    fn advance(&mut self) -> Result<u16, Refusal> {
        let kind = self.rest.u16()?;
        let length = self.rest.u16()?;
        self.fields = Fields(self.rest.take(length.into())?);
        Ok(kind)
    }

    /// Moves to the continuation of a record that is used up, and returns whether there is one.
    fn enter_continuation(&mut self) -> bool {
        self.fields.0.is_empty()
            && self.rest.0.starts_with(&CONTINUATION.to_le_bytes())
            && self.advance().is_ok()
    }

    fn skip(&mut self, mut n_bytes: usize) -> Result<(), Refusal> {
        loop {
            n_bytes -= self.fields.take(n_bytes.min(self.fields.0.len()))?.len();
            if n_bytes == 0 {
                return Ok(());
            } else if !self.enter_continuation() {
                return Err(Refusal::Damaged);
            }
        }
    }

    /// Reads a text that begins with its length in two bytes.
    fn text(&mut self) -> Result<String, Refusal> {
        let length = self.fields.u16()?;
        self.text_of_length(length.into())
    }

    fn text_of_length(&mut self, length: usize) -> Result<String, Refusal> {
        if let Some(encoding) = self.encoding {
            return Ok(encoding
                .decode_without_bom_handling(self.fields.take(length)?)
                .0
                .into_owned());
        } else if length == 0 && self.fields.0.is_empty() {
            return Ok(String::new());
        }

        let mut flags = self.fields.u8()?;
        let n_runs = if flags & 8 != 0 { self.fields.u16()? } else { 0 };
        let n_phonetic_bytes = if flags & 4 != 0 { self.fields.u32()? } else { 0 };

        let mut units: Vec<u16> = Vec::new();
        while units.len() < length {
            // Each continuation says anew whether a character has one byte or two.
            if self.enter_continuation() {
                flags = self.fields.u8()?;
            } else {
                units.push(if flags & 1 != 0 {
                    self.fields.u16()?
                } else {
                    self.fields.u8()?.into()
                });
            }
        }

        self.skip(4 * usize::from(n_runs))?;
        self.skip(n_phonetic_bytes as usize)?;
        Ok(String::from_utf16_lossy(&units))
    }
}

pub(super) fn read(bytes: &[u8], sheets: &mut Sheets) -> Result<(), Refusal> {
    let mut file = cfb::CompoundFile::open(Cursor::new(bytes)).map_err(damaged)?;
    let source =
        file.open_stream("Workbook").or_else(|_| file.open_stream("Book")).map_err(damaged)?;
    let mut stream = Vec::new();
    source.take(bytes.len() as u64).read_to_end(&mut stream).map_err(damaged)?;
    let mut records = Records { fields: Fields(&[]), rest: Fields(&stream), encoding: None };
    let mut shared = Shared::default();
    let mut n_unread = stream.len();
    for Listed { name, is_hidden, offset } in read_shared(&mut records, &mut shared)? {
        sheets.begin(&name, is_hidden)?;
        if !is_hidden {
            records.rest = Fields(stream.get(offset..).ok_or(Refusal::Damaged)?);
            read_sheet(&mut records, &shared, sheets)?;
            sheets.finish()?;
            // Sheets that overlap could take any time.
            n_unread = n_unread
                .checked_sub(stream.len() - offset - records.rest.0.len())
                .ok_or(Refusal::Damaged)?;
        }
    }
    Ok(())
}

/// Reads the styles and shared texts, and returns the worksheets.
fn read_shared(records: &mut Records, shared: &mut Shared) -> Result<Vec<Listed>, Refusal> {
    let mut listed = Vec::new();
    loop {
        match records.advance()? {
            END => return Ok(listed),
            PASSWORD => return Err(Refusal::Damaged),
            BEGIN => {
                records.encoding = (records.fields.u16()? == OLD_VERSION).then_some(WINDOWS_1252)
            }
            CODE_PAGE if records.encoding.is_some() => {
                records.encoding =
                    codepage::to_encoding(records.fields.u16()?).or(records.encoding);
            }
            DATE_SYSTEM => shared.counts_from_1904 = records.fields.u16()? == 1,
            STYLE => shared.add_style(records.fields.u32()? >> 16)?,
            FORMAT => {
                let id = records.fields.u16()?;
                let length = if records.encoding.is_some() {
                    records.fields.u8()?.into()
                } else {
                    records.fields.u16()?
                };
                shared.add_format(id.into(), &records.text_of_length(length.into())?)?;
            }
            SHARED_TEXTS => {
                // Shared texts are in Unicode, even where a program has added them to an old
                // workbook.
                let encoding = records.encoding.take();
                records.skip(8)?;
                while !records.fields.0.is_empty() || records.enter_continuation() {
                    shared.add_text(&records.text()?)?;
                }
                records.encoding = encoding;
            }
            SHEET if listed.len() == MAX_SHEETS => return Err(Refusal::Sheets),
            SHEET => {
                let offset = records.fields.u32()? as usize;
                let [state, kind, length] = records.fields.array()?;
                let name = records.text_of_length(length.into())?;
                listed.extend((kind == 0).then_some(Listed {
                    name,
                    is_hidden: state & 3 != 0,
                    offset,
                }));
            }
            _ => {}
        }
    }
}

fn read_sheet(records: &mut Records, shared: &Shared, sheets: &mut Sheets) -> Result<(), Refusal> {
    if records.advance()? != BEGIN {
        return Err(Refusal::Damaged);
    }

    // A chart within the sheet has records of its own.
    let mut depth = 1_usize;
    let mut position = Position::default();
    while depth > 0 {
        match records.advance()? {
            BEGIN => depth += 1,
            END => depth -= 1,
            _ if depth > 1 => {}
            FORMULA_TEXT => sheets.push(position, &records.text()?)?,
            kind @ (FORMULA | SHORT_NUMBERS | RICH_TEXT | SHARED_TEXT | NUMBER | TEXT
            | BOOLEAN_OR_ERROR | SHORT_NUMBER) => {
                position = Position {
                    row: records.fields.u16()?.into(),
                    column: records.fields.u16()?.into(),
                };
                sheets.push(position, &read_value(kind, records, shared)?)?;
                while kind == SHORT_NUMBERS && records.fields.0.len() > 2 {
                    position.column += 1;
                    sheets.push(position, &read_value(kind, records, shared)?)?;
                }
            }
            _ => {}
        }
    }
    Ok(())
}

fn read_value(kind: u16, records: &mut Records, shared: &Shared) -> Result<String, Refusal> {
    let fields = &mut records.fields;
    let style = fields.u16()?.into();
    Ok(match kind {
        NUMBER => shared.number(fields.f64()?, style),
        SHORT_NUMBER | SHORT_NUMBERS => shared.number(fields.short_number()?, style),
        SHARED_TEXT => shared.text(fields.u32()?)?.to_owned(),
        BOOLEAN_OR_ERROR => match fields.array()? {
            [value, 0] => boolean_text(value).to_owned(),
            [code, _] => error_text(code).to_owned(),
        },
        FORMULA => match fields.array::<8>()? {
            [1, _, value, .., 0xFF, 0xFF] => boolean_text(value).to_owned(),
            [2, _, code, .., 0xFF, 0xFF] => error_text(code).to_owned(),
            // A text follows in a record of its own.
            [.., 0xFF, 0xFF] => String::new(),
            number => shared.number(f64::from_le_bytes(number), style),
        },
        _ => records.text()?,
    })
}
