//! Writes small `.xlsx` files.

use std::io::{Cursor, Write};
use zip::write::SimpleFileOptions;

const LINKS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/// The signs that a number can have in its format. Style `n` from 1 has the sign `n`.
const SIGNS: [char; 2] = ['€', '¥'];

/// Writes a cell as a spreadsheet stores what it shows: `€20` is the number 20 in a format.
fn cell(text: &str, place: &str) -> String {
    let style = SIGNS.iter().position(|sign| text.contains(*sign)).map_or(0, |at| at + 1);
    match text.replace(SIGNS, "").parse::<f64>() {
        Ok(number) => format!(r#"<c r="{place}" s="{style}"><v>{number}</v></c>"#),
        Err(_) if text.is_empty() => String::new(),
        Err(_) if text.starts_with('#') => format!(r#"<c r="{place}" t="e"><v>{text}</v></c>"#),
        Err(_) => format!(r#"<c r="{place}" t="inlineStr"><is><t>{text}</t></is></c>"#),
    }
}

fn sheet(table: &str) -> String {
    let mut rows = String::new();
    for (line, row) in table.lines().zip(1..) {
        let cells =
            line.split(',').zip('A'..).map(|(it, column)| cell(it, &format!("{column}{row}")));
        rows += &format!(r#"<row r="{row}">{}</row>"#, cells.collect::<String>());
    }
    format!("<worksheet><sheetData>{rows}</sheetData></worksheet>")
}

fn styles() -> String {
    let mut formats = String::new();
    let mut styles = r#"<xf numFmtId="0"/>"#.to_owned();
    for (sign, id) in SIGNS.iter().zip(164..) {
        formats += &format!(r#"<numFmt numFmtId="{id}" formatCode="[${sign}-2]\ #,##0.00"/>"#);
        styles += &format!(r#"<xf numFmtId="{id}" applyNumberFormat="1"/>"#);
    }
    format!("<styleSheet><numFmts>{formats}</numFmts><cellXfs>{styles}</cellXfs></styleSheet>")
}

fn link(id: &str, kind: &str, target: &str) -> String {
    format!(r#"<Relationship Id="{id}" Type="{LINKS}/{kind}" Target="{target}"/>"#)
}

/// Returns a workbook with these sheets, each given by its name and as CSV without quotes.
pub fn xlsx(sheets: &[(&str, &str)]) -> Vec<u8> {
    let mut parts = vec![("xl/styles.xml".to_owned(), styles())];
    let mut tabs = String::new();
    let mut links = String::new();
    for ((name, table), n) in sheets.iter().zip(1..) {
        tabs += &format!(r#"<sheet name="{name}" sheetId="{n}" r:id="s{n}"/>"#);
        links += &link(&format!("s{n}"), "worksheet", &format!("worksheets/{n}.xml"));
        parts.push((format!("xl/worksheets/{n}.xml"), sheet(table)));
    }

    let book = format!(r#"<workbook xmlns:r="{LINKS}"><sheets>{tabs}</sheets></workbook>"#);
    let to_book = link("book", "officeDocument", "xl/workbook.xml");
    parts.push(("xl/workbook.xml".to_owned(), book));
    for (name, links) in [("_rels/.rels", to_book), ("xl/_rels/workbook.xml.rels", links)] {
        parts.push((name.to_owned(), format!("<Relationships>{links}</Relationships>")));
    }

    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    for (name, text) in parts {
        archive.start_file(name, options).expect("the name is new");
        archive.write_all(text.as_bytes()).expect("memory takes any bytes");
    }
    archive.finish().expect("memory takes any bytes").into_inner()
}
