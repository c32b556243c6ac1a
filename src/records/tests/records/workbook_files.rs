//! Writes small workbooks in every format.

use std::io::{Cursor, Write};
use zip::write::SimpleFileOptions;

/// The row and column of a cell, from 0, and its value.
pub(crate) type Cell = (u32, u32, Value);

#[derive(Clone)]
pub(crate) enum Value {
    Text(String),
    Number(f64),
    /// A day number, and the same time in ISO 8601.
    Date(f64, &'static str),
    /// Days, and the same duration in ISO 8601.
    Duration(f64, &'static str),
}

impl Value {
    /// Returns the index of the value's style in `FORMATS`, and the value as a number.
    fn styled(&self) -> (u16, f64) {
        match self {
            Value::Text(_) => (0, 0.0),
            Value::Number(number) => (0, *number),
            Value::Date(days, _) => (1, *days),
            Value::Duration(days, _) => (2, *days),
        }
    }
}

/// The ids of Excel's built-in number formats for a plain value, a date and a duration.
const FORMATS: [u16; 3] = [0, 22, 46];

/// The name and the cells of a sheet. A sheet whose name starts with a dot is hidden.
pub(crate) type Sheet<'s> = (&'s str, Vec<Cell>);

/// Parses lines of comma-separated values into the cells of a sheet, leaving out empty cells.
pub(crate) fn cells(table: &str) -> Vec<Cell> {
    let value = |text: &str| text.parse().map_or(Value::Text(text.to_owned()), Value::Number);
    let rows = table.lines().zip(0..);
    let cells = rows.flat_map(|(line, row)| {
        line.split(',').zip(0..).map(move |(text, column)| (row, column, text))
    });
    cells
        .filter(|(.., text)| !text.is_empty())
        .map(|(row, column, text)| (row, column, value(text)))
        .collect()
}

/// Returns the workbook in each format, with a name for its file. Cells come row by row.
pub(crate) fn in_every_format(sheets: &[Sheet]) -> [(&'static str, Vec<u8>); 4] {
    [
        ("votes.xlsx", xlsx(sheets)),
        ("votes.ods", ods(sheets)),
        ("votes.xls", xls(sheets)),
        ("votes.xlsb", xlsb(sheets)),
    ]
}

pub(crate) fn zip(parts: &[(String, Vec<u8>)]) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in parts {
        archive
            .start_file(
                name,
                SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored),
            )
            .expect("a name");
        archive.write_all(bytes).expect("memory takes any bytes");
    }
    archive.finish().expect("memory takes any bytes").into_inner()
}

fn texts<'s>(sheets: &'s [Sheet]) -> Vec<&'s str> {
    let cells = sheets.iter().flat_map(|(_, cells)| cells);
    let texts =
        cells.filter_map(
            |(.., value)| if let Value::Text(text) = value { Some(text.as_str()) } else { None },
        );
    Vec::from_iter(texts.collect::<std::collections::BTreeSet<_>>())
}

fn index(texts: &[&str], text: &str) -> u32 {
    texts.binary_search(&text).expect("every text is listed") as u32
}

/// Zips the parts of an Excel workbook, whose names end in `extension`.
fn excel(
    extension: &str,
    [workbook, styles, texts]: [Vec<u8>; 3],
    sheets: Vec<Vec<u8>>,
) -> Vec<u8> {
    let link = |id: usize, kind: &str, to: &str| {
        format!(r#"<Relationship Id="r{id}" Type="a/{kind}" Target="{to}.{extension}"/>"#)
    };
    let links: String =
        (0..sheets.len()).map(|id| link(id, "worksheet", &format!("sheets/{id}"))).collect();

    let mut parts = vec![
        (
            "_rels/.rels".to_owned(),
            format!("<Relationships>{}</Relationships>", link(0, "officeDocument", "xl/workbook"))
                .into(),
        ),
        (
            format!("xl/_rels/workbook.{extension}.rels"),
            format!("<Relationships>{links}</Relationships>").into(),
        ),
        (format!("xl/workbook.{extension}"), workbook),
        (format!("xl/styles.{extension}"), styles),
        (format!("xl/sharedStrings.{extension}"), texts),
    ];

    parts.extend(
        sheets
            .into_iter()
            .enumerate()
            .map(|(id, sheet)| (format!("xl/sheets/{id}.{extension}"), sheet)),
    );
    zip(&parts)
}

/// Writes an `.xlsx` file from the name and the rows of each sheet, its shared texts, and the
/// format of style 3.
pub(crate) fn xlsx_of_rows(sheets: &[(&str, String)], texts: &str, format: &str) -> Vec<u8> {
    let state = |name: &str| if name.starts_with('.') { "hidden" } else { "visible" };
    let entry = |((name, _), id): (&(&str, String), usize)| {
        format!(r#"<sheet name="{name}" state="{}" r:id="r{id}"/>"#, state(name))
    };
    let entries: String = sheets.iter().zip(0..).map(entry).collect();
    let workbook =
        format!(r#"<workbook><sheets>{entries}</sheets><calcPr fullCalcOnLoad="1"/></workbook>"#);
    let styles: String =
        FORMATS.iter().chain(&[164]).map(|id| format!(r#"<xf numFmtId="{id}"/>"#)).collect();
    let styles = format!(
        r#"<s><numFmts><numFmt numFmtId="164" formatCode='{format}'/></numFmts><cellXfs>{styles}</cellXfs></s>"#
    );
    let sheet = |rows: &str| {
        format!(
            r#"<worksheet><dimension ref="A1:XFD1048576"/><sheetData>{rows}</sheetData></worksheet>"#
        )
    };
    let sheets = sheets.iter().map(|(_, rows)| sheet(rows).into()).collect();
    excel("xml", [workbook.into(), styles.into(), format!("<sst>{texts}</sst>").into()], sheets)
}

pub(crate) fn xlsx(sheets: &[Sheet]) -> Vec<u8> {
    let texts = texts(sheets);

    let cell = |(row, column, value): &Cell| {
        let quotients = std::iter::successors(Some(*column), |column| (column / 26).checked_sub(1));
        let letters = quotients.fold(String::new(), |letters, column| {
            format!("{}{letters}", char::from(b'A' + (column % 26) as u8))
        });
        match (value, value.styled()) {
            (Value::Text(text), _) => {
                format!(r#"<c r="{letters}{}" t="s"><v>{}</v></c>"#, row + 1, index(&texts, text))
            }
            (_, (style, number)) => {
                format!(r#"<c r="{letters}{}" s="{style}"><v>{number}</v></c>"#, row + 1)
            }
        }
    };

    let rows =
        |cells: &[Cell]| format!("<row>{}</row>", cells.iter().map(cell).collect::<String>());
    let sheets: Vec<_> = sheets.iter().map(|(name, cells)| (*name, rows(cells))).collect();
    xlsx_of_rows(
        &sheets,
        &texts.iter().map(|text| format!("<si><t>{text}</t></si>")).collect::<String>(),
        "General",
    )
}

/// Returns the `content.xml` of an `.ods` file from the name and the rows of each sheet.
pub(crate) fn ods_content(sheets: &[(&str, String)]) -> String {
    let table = |(name, rows): &(&str, String)| {
        format!(
            r#"<table:table table:name="{name}" table:style-name="{}">{rows}</table:table>"#,
            &name[..1]
        )
    };
    let style = r#"<style:style style:name="."><style:table-properties table:display="false"/></style:style>"#;
    format!(
        "<document>{style}<office:spreadsheet>{}</office:spreadsheet></document>",
        sheets.iter().map(table).collect::<String>()
    )
}

pub(crate) fn ods_of_rows(sheets: &[(&str, String)]) -> Vec<u8> {
    zip(&[("content.xml".to_owned(), ods_content(sheets).into())])
}

pub(crate) fn ods_row(cells: &str, times: u64) -> String {
    if times == 0 {
        String::new()
    } else {
        format!(
            r#"<table:table-row table:number-rows-repeated="{times}">{cells}</table:table-row>"#
        )
    }
}

pub(crate) fn ods_cell(text: &str, times: u64) -> String {
    let cell = format!(
        r#"<table:table-cell table:number-columns-repeated="{times}"><text:p>{text}</text:p></table:table-cell>"#
    );
    if times == 0 { String::new() } else { cell }
}

/// Writes an `.ods` file whose sheets end, as LibreOffice's may, in a million empty rows.
pub(crate) fn ods(sheets: &[Sheet]) -> Vec<u8> {
    let rows = |cells: &[Cell]| {
        let mut rows = String::new();
        let mut next_row = 0;
        for row in cells.chunk_by(|a, b| a.0 == b.0) {
            let mut written = String::new();
            let mut next_column = 0;
            for (_, column, value) in row {
                written += &ods_cell("", (column - next_column).into());
                written += &match value {
                    Value::Text(text) => ods_cell(text, 1),
                    Value::Number(number) => {
                        format!(
                            r#"<table:table-cell office:value="{number}"><text:p>#</text:p></table:table-cell>"#
                        )
                    }
                    Value::Date(_, iso) => {
                        format!(r#"<table:table-cell office:date-value="{iso}"/>"#)
                    }
                    Value::Duration(_, iso) => {
                        format!(r#"<table:table-cell office:time-value="{iso}"/>"#)
                    }
                };
                next_column = column + 1;
            }
            rows += &(ods_row("", (row[0].0 - next_row).into()) + &ods_row(&written, 1));
            next_row = row[0].0 + 1;
        }
        rows + &ods_row(&ods_cell("", 16_384), 1_000_000)
    };

    ods_of_rows(&sheets.iter().map(|(name, cells)| (*name, rows(cells))).collect::<Vec<_>>())
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn xlsb(sheets: &[Sheet]) -> Vec<u8> {
    let varying =
        |number: usize| [number as u8 | 0x80, (number >> 7) as u8 | 0x80, (number >> 14) as u8];
    let record = |kind: usize, fields: &[&[u8]]| {
        [&varying(kind)[..], &varying(fields.concat().len()), &fields.concat()].concat()
    };
    let wide = |text: &str| {
        [&(text.encode_utf16().count() as u32).to_le_bytes()[..], &utf16(text)].concat()
    };

    let texts = texts(sheets);
    let entry = |((name, _), id): (&Sheet, usize)| {
        record(
            156,
            &[&[name.starts_with('.').into()], &[0; 7], &wide(&format!("r{id}")), &wide(name)],
        )
    };

    let cell = |(row, column, value): &Cell| {
        let (style, number) = value.styled();
        let place = [column.to_le_bytes(), u32::from(style).to_le_bytes()].concat();
        let cell = match value {
            Value::Text(text) => record(7, &[&place, &index(&texts, text).to_le_bytes()]),
            _ => record(5, &[&place, &number.to_le_bytes()]),
        };
        [record(0, &[&row.to_le_bytes()]), cell].concat()
    };

    let workbook = sheets.iter().zip(0..).flat_map(entry).collect();
    let styles =
        [record(617, &[]), FORMATS.map(|id| record(47, &[&[0; 2], &id.to_le_bytes()])).concat()]
            .concat();
    let shared = texts.iter().flat_map(|text| record(19, &[&[0], &wide(text)])).collect();
    excel(
        "bin",
        [workbook, styles, shared],
        sheets.iter().map(|(_, cells)| cells.iter().flat_map(cell).collect()).collect(),
    )
}

/// Returns the records of an `.xls` file. Every shared text breaks into a continuation after its
/// length.
pub(crate) fn xls_stream(sheets: &[Sheet]) -> Vec<u8> {
    let record = |kind: u16, fields: &[&[u8]]| {
        [&kind.to_le_bytes()[..], &(fields.concat().len() as u16).to_le_bytes(), &fields.concat()]
            .concat()
    };
    let begin = record(0x809, &[&[0, 6]]);
    let end = record(0x0A, &[]);

    let texts = texts(sheets);
    let cell = |(row, column, value): &Cell| {
        let (style, number) = value.styled();
        let place = [*row as u16, *column as u16, style].map(u16::to_le_bytes).concat();
        match value {
            Value::Text(text) => record(0xFD, &[&place, &index(&texts, text).to_le_bytes()]),
            _ => record(0x203, &[&place, &number.to_le_bytes()]),
        }
    };
    let text = |text: &&str| {
        let length = (text.encode_utf16().count() as u16).to_le_bytes();
        [record(0x3C, &[&length, &[0]]), record(0x3C, &[&[1], &utf16(text)])].concat()
    };

    let styles = FORMATS.map(|id| record(0xE0, &[&[0; 2], &id.to_le_bytes()])).concat();
    let mut stream =
        [begin.clone(), styles, record(0xFC, &[&[0; 8]]), texts.iter().flat_map(text).collect()]
            .concat();

    let mut offset =
        stream.len() + sheets.iter().map(|(name, _)| 12 + name.len()).sum::<usize>() + end.len();
    let mut bodies = end.clone();
    for (name, cells) in sheets {
        let fields = [name.starts_with('.').into(), 0, name.len() as u8, 0];
        stream.extend(record(0x85, &[&(offset as u32).to_le_bytes(), &fields, name.as_bytes()]));
        let body = [begin.clone(), cells.iter().flat_map(cell).collect(), end.clone()].concat();
        offset += body.len();
        bodies.extend(body);
    }

    [stream, bodies].concat()
}

pub(crate) fn xls_of_stream(stream: &[u8]) -> Vec<u8> {
    let mut file =
        cfb::CompoundFile::create(Cursor::new(Vec::new())).expect("memory takes any bytes");
    file.create_stream("Workbook")
        .and_then(|mut part| part.write_all(stream).and(part.flush()))
        .expect("memory takes any bytes");
    file.into_inner().into_inner()
}

fn xls(sheets: &[Sheet]) -> Vec<u8> {
    xls_of_stream(&xls_stream(sheets))
}
