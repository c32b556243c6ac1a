//! Reads an Excel workbook of XML parts, and finds the parts of one whose parts are binary.

use super::package::{Node, Package, Part, Tag, parse_count};
use super::sheets::Sheets;
use super::values::{Shared, append, format_iso_date};
use super::{MAX_SHEETS, Position, Refusal, xlsb};
use crate::input::MAX_CELL_BYTES;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Bytes of a part's path beyond which a file is damaged.
const MAX_PATH_BYTES: usize = 1_000;

/// The parts of a workbook.
pub(super) struct Parts {
    pub workbook: Part,
    pub styles: Option<Part>,
    pub texts: Option<Part>,
    /// The sheets, keyed by the id of their link; `None` for a chart or macro sheet.
    pub sheets: BTreeMap<String, Option<Part>>,
}

/// A sheet as the workbook lists it.
pub(super) struct Listed {
    pub name: String,
    pub is_hidden: bool,
    pub link: String,
}

pub(super) fn read(package: &mut Package, sheets: &mut Sheets) -> Result<(), Refusal> {
    let mut path = "xl/workbook.xml".to_owned();
    for_each_link(package, "_rels/.rels", &mut |kind, tag| {
        if kind == "officeDocument" {
            path = tag.text("Target")?;
        }
        Ok(())
    })?;

    let parts = find_parts(package, &path)?;
    let is_binary = path.ends_with(".bin");
    let mut shared = Shared::default();
    let read_shared = if is_binary { xlsb::read_shared } else { read_shared };
    let read_sheet = if is_binary { xlsb::read_sheet } else { read_sheet };
    let listed = read_shared(package, &parts, &mut shared)?;
    if listed.is_empty() {
        return Err(Refusal::Damaged);
    }

    for Listed { name, is_hidden, link } in listed {
        let Some(part) = *parts.sheets.get(&link).ok_or(Refusal::Damaged)? else { continue };
        sheets.begin(&name, is_hidden)?;
        if !is_hidden {
            read_sheet(package, part, &shared, sheets)?;
            sheets.finish()?;
        }
    }
    Ok(())
}

/// A callback that takes the last word of a link's type, and the link's attributes.
type LinkVisitor<'v> = &'v mut dyn FnMut(&str, Tag) -> Result<(), Refusal>;

fn for_each_link(package: &mut Package, path: &str, visit: LinkVisitor) -> Result<(), Refusal> {
    let Some(links) = package.find(path) else { return Ok(()) };
    package.walk(links, &mut |node| match node {
        Node::Open("Relationship", tag) => {
            visit(tag.text("Type")?.rsplit('/').next().unwrap_or_default(), tag)
        }
        _ => Ok(()),
    })
}

fn find_parts(package: &mut Package, path: &str) -> Result<Parts, Refusal> {
    let workbook =
        package.find(path).filter(|_| path.len() <= MAX_PATH_BYTES).ok_or(Refusal::Damaged)?;
    let (folder, file) = path.rsplit_once('/').unwrap_or(("", path));
    let extension = file.rsplit('.').next().unwrap_or_default();

    let mut styles = format!("styles.{extension}");
    let mut texts = format!("sharedStrings.{extension}");
    let mut targets = BTreeMap::new();
    for_each_link(package, &format!("{folder}/_rels/{file}.rels"), &mut |kind, tag| {
        let target = Some(tag.text("Target")?).filter(|target| target.len() <= MAX_PATH_BYTES);
        match kind {
            "styles" => styles = target.ok_or(Refusal::Damaged)?,
            "sharedStrings" => texts = target.ok_or(Refusal::Damaged)?,
            "worksheet" => {
                _ = targets.insert(tag.text("Id")?, Some(target.ok_or(Refusal::Damaged)?))
            }
            _ if kind.ends_with("sheet") => _ = targets.insert(tag.text("Id")?, None),
            _ => {}
        }
        if targets.len() > MAX_SHEETS { Err(Refusal::Sheets) } else { Ok(()) }
    })?;

    let find = |target: &str| {
        let in_folder =
            package.find(&format!("{folder}/{target}")).filter(|_| !target.starts_with('/'));
        in_folder.or_else(|| package.find(target))
    };
    let found = targets.into_iter().filter_map(|(id, target)| match target {
        Some(target) => Some((id, Some(find(&target)?))),
        None => Some((id, None)),
    });
    Ok(Parts { workbook, styles: find(&styles), texts: find(&texts), sheets: found.collect() })
}

/// Reads the styles and shared texts, and returns the sheets.
fn read_shared(
    package: &mut Package,
    parts: &Parts,
    shared: &mut Shared,
) -> Result<Vec<Listed>, Refusal> {
    let mut listed = Vec::new();
    package.walk(parts.workbook, &mut |node| {
        match node {
            Node::Open("workbookPr", tag) => {
                shared.counts_from_1904 |= ["1", "true"].contains(&tag.text("date1904")?.as_str())
            }
            Node::Open("calcPr", tag) => {
                shared.is_uncalculated =
                    ["1", "true"].contains(&tag.text("fullCalcOnLoad")?.as_str())
            }
            Node::Open("sheet", _) if listed.len() == MAX_SHEETS => return Err(Refusal::Sheets),
            Node::Open("sheet", tag) => {
                let is_hidden = ["hidden", "veryHidden"].contains(&tag.text("state")?.as_str());
                listed.push(Listed { name: tag.text("name")?, is_hidden, link: tag.text("id")? });
            }
            _ => {}
        }
        Ok(())
    })?;

    parts.styles.map_or(Ok(()), |styles| read_styles(package, styles, shared))?;
    let Some(texts) = parts.texts else { return Ok(listed) };

    let mut text = Text::default();
    package.walk(texts, &mut |node| {
        match node {
            Node::Open("si", _) => text.value.clear(),
            Node::Close("si") => shared.add_text(&unescape_controls(&text.value))?,
            node => text.visit(&node),
        }
        Ok(())
    })?;
    Ok(listed)
}

fn read_styles(package: &mut Package, styles: Part, shared: &mut Shared) -> Result<(), Refusal> {
    // Other lists have elements of the same names.
    let mut is_in_list = false;
    package.walk(styles, &mut |node| {
        match node {
            Node::Open("numFmts" | "cellXfs", _) => is_in_list = true,
            Node::Close("numFmts" | "cellXfs") => is_in_list = false,
            Node::Open(name @ ("numFmt" | "xf"), tag) if is_in_list => {
                let id = tag.count("numFmtId").ok().flatten().unwrap_or(0);
                if name == "xf" {
                    shared.add_style(id)?
                } else {
                    shared.add_format(id, &tag.text("formatCode")?)?
                }
            }
            _ => {}
        }
        Ok(())
    })
}

/// Collects the text of a cell or a shared text, without the hints on its pronunciation.
#[derive(Default)]
struct Text {
    value: String,
    formula: Option<String>,
    is_in_value: bool,
    is_in_formula: bool,
    is_in_hint: bool,
}

impl Text {
    fn visit(&mut self, node: &Node) {
        match node {
            Node::Text(text) if self.is_in_value && !self.is_in_hint => {
                append(&mut self.value, text)
            }
            Node::Text(text) if self.is_in_formula => {
                self.formula.iter_mut().for_each(|formula| append(formula, text))
            }
            Node::Open("v" | "t", _) => self.is_in_value = true,
            Node::Close("v" | "t") => self.is_in_value = false,
            Node::Open("f", _) => (self.is_in_formula, self.formula) = (true, Some("=".to_owned())),
            Node::Close("f") => self.is_in_formula = false,
            Node::Open("is", _) => self.value.clear(),
            Node::Open("rPh", _) => self.is_in_hint = true,
            Node::Close("rPh") => self.is_in_hint = false,
            _ => {}
        }
    }
}

/// Replaces escapes such as `_x000D_`. A text that is too long stays so, since its end is missing.
fn unescape_controls(text: &str) -> Cow<'_, str> {
    if !text.contains("_x") || text.len() > MAX_CELL_BYTES {
        return text.into();
    }
    let mut plain = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("_x") {
        let digits = after.get(..5).and_then(|code| code.strip_suffix('_'));
        let letter =
            digits.and_then(|digits| u32::from_str_radix(digits, 16).ok()).and_then(char::from_u32);
        plain += before;
        match letter {
            Some(letter) => plain.push(letter),
            None => plain += "_x",
        }
        rest = if letter.is_some() { &after[5..] } else { after };
    }
    (plain + rest).into()
}

/// Reads a reference such as `AB12`.
fn parse_position(reference: &str) -> Result<Position, Refusal> {
    let (letters, digits) =
        reference.split_at(reference.bytes().take_while(u8::is_ascii_alphabetic).count());
    let add_letter = |column: u32, letter: u8| {
        column.saturating_mul(26).saturating_add(u32::from(letter & 0x1F))
    };
    let column = letters.bytes().fold(0, add_letter).checked_sub(1);
    let row = parse_count(digits)?.checked_sub(1);
    row.zip(column).map(|(row, column)| Position { row, column }).ok_or(Refusal::Damaged)
}

fn read_sheet(
    package: &mut Package,
    part: Part,
    shared: &Shared,
    sheets: &mut Sheets,
) -> Result<(), Refusal> {
    let mut position = Position::default();
    let mut text = Text::default();
    let mut kind = String::new();
    let mut style = 0;
    let mut is_in_data = false;

    package.walk(part, &mut |node| {
        match node {
            Node::Open("sheetData", _) => is_in_data = true,
            Node::Close("sheetData") => is_in_data = false,
            _ if !is_in_data => {}
            Node::Open("row", tag) => {
                position.row = tag.count("r")?.map_or(position.row, |row| row.saturating_sub(1))
            }
            Node::Close("row") => {
                position = Position { row: position.row.saturating_add(1), column: 0 }
            }
            Node::Open("c", tag) => {
                (style, text.formula) = (0, None);
                text.value.clear();
                kind.clear();
                for (name, value) in tag.attributes() {
                    match name {
                        "r" => position = parse_position(&value)?,
                        "s" => style = parse_count(&value).unwrap_or(0),
                        "t" => kind += &value,
                        _ => {}
                    }
                }
            }
            Node::Close("c") => {
                sheets.push(position, &cell_text(&text, &kind, style, shared)?)?;
                position.column = position.column.saturating_add(1);
            }
            node => text.visit(&node),
        }
        Ok(())
    })
}

fn cell_text<'t>(
    text: &'t Text,
    kind: &str,
    style: u32,
    shared: &'t Shared,
) -> Result<Cow<'t, str>, Refusal> {
    let value = text.value.trim_ascii();
    Ok(match kind {
        _ if text.value.len() > MAX_CELL_BYTES => text.value.as_str().into(),
        "str" | "inlineStr" | "is" => unescape_controls(&text.value),
        // A program that writes a workbook may store a formula without its value.
        _ if value.is_empty()
            || value == "0" && shared.is_uncalculated && text.formula.is_some() =>
        {
            text.formula.as_deref().unwrap_or_default().into()
        }
        "s" => shared.text(parse_count(value)?)?.into(),
        "b" => if value == "0" || value.eq_ignore_ascii_case("false") { "false" } else { "true" }
            .into(),
        "d" => format_iso_date(value),
        "e" => value.into(),
        "" | "n" => shared.written_number(value, style).unwrap_or(value.into()),
        _ => return Err(Refusal::Damaged),
    })
}
