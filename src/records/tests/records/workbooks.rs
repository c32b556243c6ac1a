//! A table gives the same record in every format, and a workbook is refused before it expands
//! beyond a limit.

use crate::workbook_files::{EXCEL_FILES, Value, cells, ods, ods_cell, ods_of_rows, ods_row, zip};
use crate::{import, rows};
use folkmoot_records::{Imported, import_contents};
use folkmoot_scenario_file::table::workbook;

const VOTES: &str = "proposal,voter,choice,weight\nRoof,Zoë,yes,1.125\nRoof,Bo,no,2.5";

fn import_bytes(name: &str, bytes: Vec<u8>) -> Imported {
    import_contents(vec![(name.to_owned(), bytes)])
        .unwrap_or_else(|problems| panic!("{name}: {problems}"))
}

fn has_note(imported: &Imported, text: &str) -> bool {
    imported.notes.iter().any(|note| note.message.contains(text))
}

/// Returns the text of the first sheet, or the message of the refusal.
fn text(bytes: &[u8]) -> String {
    workbook::read(bytes, "book").map_or_else(
        |mut problems| problems.0.remove(0).message,
        |mut book| book.sheets.remove(0).text,
    )
}

#[test]
fn the_later_ballot_of_a_day_counts() {
    let mut table = cells("proposal,voter,choice,time\nRoof,Ash,no\nRoof,Ash,yes");
    table.insert(7, (1, 3, Value::Date("2026-03-01T17:59:59.991")));
    table.push((2, 3, Value::Date("2026-03-01T09:00:00")));
    let csv =
        "proposal,voter,choice,time\nRoof,Ash,no,2026-03-01 18:00\nRoof,Ash,yes,2026-03-01 09:00\n";
    let expected = rows(&import(&[("votes.csv", csv)]), "ballots.csv");
    assert!(expected[0].contains("no") && expected[0].contains("T18:00:00Z"), "{expected:?}");
    let bytes = ods(&[("Votes", table)]);
    assert_eq!(rows(&import_bytes("votes.ods", bytes), "ballots.csv"), expected);
}

#[test]
fn a_number_with_three_decimals_stays_as_an_amount_an_id_and_a_heading() {
    let long = ("proposal,voter,choice,weight\n4.101,1.125,yes,1.125", "decimal_mark = ','");
    let wide =
        ("Name,Shares,4.101\n1.125,1.125,yes", "ballots = { voter = 'Name', weight = 'Shares' }");
    for (table, mapping) in [long, wide] {
        let bytes = ods(&[("Votes", cells(table))]);
        let imported = import_contents(vec![
            ("votes.ods".to_owned(), bytes),
            ("map.toml".to_owned(), mapping.into()),
        ])
        .expect(table);
        assert_eq!(rows(&imported, "ballots.csv"), ["4.101,1.125,yes,1.125,"]);
    }
}

#[test]
fn a_value_of_an_ods_file_has_one_meaning() {
    for (value, expected) in [
        (Value::Date("2026-03-01"), "2026-03-01"),
        (Value::Date("2026-03-01T23:59:59.991"), "2026-03-02"),
        (Value::Date("1899-12-30T09:30:00"), "09:30:00"),
        (Value::Date("1900-02-28T12:00:00"), "1900-02-28 12:00:00"),
        (Value::Duration("PT36H00M00S"), "36:00:00"),
        (Value::Duration("-P1DT6H"), "-30:00:00"),
        (Value::Number(0.1 + 0.2), "0.3"),
        (Value::Number(1e18), "1000000000000000000"),
        (Value::Text("a, \"b\"\nc".to_owned()), "\"a, \"\"b\"\" c\""),
    ] {
        let bytes = ods(&[("Sheet", vec![(0, 0, value.clone())])]);
        assert_eq!(text(&bytes), expected);
    }
}

#[test]
fn a_value_has_the_same_text_in_each_format_of_excel() {
    let expected = [
        "2026-03-01",
        "2026-03-02",
        "09:30:00",
        "1900-02-28 12:00:00",
        "36:00:00",
        "46082.5",
        "0.3",
        "1000000000000000000",
        "1.23456789012345E+17",
        "true",
        "#N/A",
        "\"a, \"\"b\"\" c\"",
    ];
    for (name, bytes) in EXCEL_FILES {
        let book = workbook::read(bytes, name).expect(name);
        assert_eq!(book.sheets[1].text.lines().collect::<Vec<_>>(), expected, "{name}");
    }
}

#[test]
fn each_format_of_excel_gives_the_ballots_without_stray_cells_and_hidden_sheets() {
    let expected = rows(&import(&[("votes.csv", VOTES)]), "ballots.csv");
    for (name, bytes) in EXCEL_FILES {
        let imported = import_bytes(name, bytes.to_vec());
        assert_eq!(rows(&imported, "ballots.csv"), expected, "{name}");
        assert!(has_note(&imported, "skipping the cell GS901 of the sheet `Votes`"), "{name}");
        assert!(has_note(&imported, "hidden sheet `Draft`"), "{name}");
    }
}

#[test]
fn a_cell_is_read_without_its_markup() {
    let noted = r#"<office:annotation><text:p>note</text:p></office:annotation>A<text:s text:c="2"/><text:span>&#66;</text:span>"#;
    let row = ods_cell(noted, 2)
        + r#"<table:covered-table-cell/><table:table-cell table:formula="of:=SUM([.A1])"/>"#;
    assert_eq!(
        text(&ods_of_rows(&[("Sheet", ods_row(&row, 2))])),
        ["A  B,A  B,,=SUM([.A1])"; 2].join("\n")
    );
}

#[test]
fn a_formula_without_a_result_is_neither_a_number_nor_a_name() {
    // Saved by XlsxWriter: a formula, a plain 0, a formula with its result, and one for a date.
    assert_eq!(text(include_bytes!("workbooks/uncalculated.xlsx")), "=B1+5,0,5,=TODAY()");
    for table in ["proposal,voter,choice\nRoof,#REF!,yes", "proposal,voter,choice\n#N/A,Ash,yes"] {
        let problems = import_contents(vec![("votes.csv".to_owned(), table.into())]).unwrap_err();
        assert!(problems.to_string().contains("the error value `#"), "{problems}");
    }
}

#[test]
fn a_stray_cell_is_skipped_with_a_note() {
    let expected = rows(&import(&[("votes.csv", VOTES)]), "ballots.csv");
    assert!(expected.iter().any(|row| row.contains(",1.125")), "{expected:?}");

    for (strays, places) in [
        (&[(65_535, 255)][..], "cell IV65536"),
        (&[(23, 0)], "cell A24"),
        (&[(0, 14)], "cell O1"),
        (&[(1, 90), (900, 1), (900, 200), (5000, 90)], "cells CM2, B901, GS901, CM5001"),
    ] {
        let mut table = cells(VOTES);
        table.extend(
            strays.iter().map(|(row, column)| (*row, *column, Value::Text("x".to_owned()))),
        );
        table.sort_by_key(|(row, column, _)| (*row, *column));

        let bytes = ods(&[("Votes", table)]);
        let imported = import_bytes("votes.ods", bytes);
        assert_eq!(rows(&imported, "ballots.csv"), expected);
        assert!(
            has_note(&imported, &format!("skipping the {places} of the sheet `Votes`")),
            "{:?}",
            imported.notes
        );
    }
}

#[test]
fn what_may_belong_to_the_table_is_no_stray_cell() {
    let gap = "\n".repeat(100);
    let far = ",".repeat(100);
    for table in [
        format!("{VOTES}{}x", "\n".repeat(20)),
        format!("{VOTES}{gap}Roof,Cy,no,1"),
        format!("name,note{far}tokens\nAda,new{far}5"),
        format!("Members{gap}tokens\n5\n7"),
    ] {
        let bytes = ods(&[("Sheet", cells(&table))]);
        assert_eq!(text(&bytes).replace("1.125e0", "1.125"), table);
    }
}

#[test]
fn every_sheet_is_read_or_named() {
    let tables = [
        ("Notes", "votes\nTaken by the clerk"),
        ("Spring", VOTES),
        (".Draft", "proposal,voter,choice\nRoof,Cy,no"),
        ("Autumn", "proposal,voter,choice,weight\nDoor,Bo,yes,2.5"),
        ("Register", "voter,weight\nZoë,1.125\nBo,2.5\nCy,4"),
        ("Proposals", "proposal,outcome\nRoof,failed\nDoor,passed"),
    ];
    let expected = import(&[1, 3, 4, 5].map(|at| tables[at]));
    let bytes = ods(&tables.map(|(name, table)| (name, cells(table))));
    let imported = import_bytes("votes.ods", bytes);
    for file in ["ballots.csv", "proposals.csv", "holders.csv"] {
        assert_eq!(rows(&imported, file), rows(&expected, file));
    }
    assert!(
        has_note(&imported, "skipping the sheet `Notes`")
            && has_note(&imported, "hidden sheet `.Draft`")
    );
}

/// Changes the unpacked size that an archive states for its last part.
fn with_stated_size(mut archive: Vec<u8>, size: u32) -> Vec<u8> {
    let entry = archive
        .windows(4)
        .rposition(|signature| signature == b"PK\x01\x02")
        .expect("the archive has a part");
    archive[entry + 24..entry + 28].copy_from_slice(&size.to_le_bytes());
    archive
}

#[test]
#[ignore = "gate"]
fn a_workbook_beyond_a_limit_is_refused_by_name() {
    let sheet = |rows: String| ods_of_rows(&[("Sheet", rows)]);
    let ordinary = sheet(ods_row(&ods_cell("x", 2), 2));
    let mut books = vec![
        (sheet(ods_row(&ods_cell("x", 16_384), 6_000)), "at most 5000000 cells"),
        (sheet(ods_row(&ods_cell("x", 99_999_999_999), 1)), "at most 5000000 cells"),
        (sheet(ods_row(&ods_cell("x", 1), 99_999_999_999)), "at most 5000000 cells"),
        (
            sheet(ods_row(&ods_cell("x", 10_000), 1) + &ods_row(&ods_cell("x", 1), 500)),
            "at most 5000000 cells",
        ),
        (sheet(ods_row(&ods_cell("x", 16_385), 1)), "at most 16384 columns"),
        (sheet(ods_row(&ods_cell(&"x".repeat(1000), 1), 64_001)), "at most 64 MB of text"),
        (
            sheet(ods_row("", 4_000_000_000) + &ods_row(&ods_cell("x", 2), 1)),
            "at most 64 MB of text",
        ),
        (
            sheet(ods_row(&ods_cell(r#"<text:s text:c="4000000000"/>"#, 1), 1)),
            "at most 200000 bytes, found a longer one at A1",
        ),
        (sheet(ods_row(&ods_cell(&"é".repeat(100_001), 1), 1)), "at most 200000 bytes"),
        (sheet("<a>".repeat(200) + &"</a>".repeat(200)), "damaged"),
        (with_stated_size(ordinary.clone(), 200_000_001), "at most 200 MB unpacked"),
        (with_stated_size(ordinary.clone(), 20), "damaged"),
        ([ordinary, vec![0; 32_000_000]].concat(), "at most 32 MB"),
        (zip(&[("content.xml".to_owned(), b"<office:text/>".to_vec())]), "damaged"),
    ];

    books.push((ods(&vec![("Sheet", cells("x")); 1001]), "at most 1000 sheets"));
    let styles = ("xl/styles.xml".to_owned(), vec![b' '; 16_000_001]);
    books.push((zip(&[styles]), "at most 16 MB of styles"));

    for (number, (bytes, limit)) in books.into_iter().enumerate() {
        let message = import_contents(vec![("book".to_owned(), bytes)])
            .map(|_| ())
            .expect_err(limit)
            .to_string();
        assert!(message.contains(limit) && message.contains("book"), "{number}: {message}");
    }
}

#[test]
fn a_workbook_at_a_limit_is_read() {
    let sheet = |rows: String| ods_of_rows(&[("Sheet", rows)]);
    assert_eq!(text(&sheet(ods_row(&ods_cell("x", 16_384), 1))).len(), 2 * 16_384 - 1);
    assert_eq!(text(&sheet(ods_row(&ods_cell(&"é".repeat(100_000), 1), 1))).len(), 200_000);
    assert_eq!(
        text(&sheet(ods_row(&ods_cell("x", 10_000), 1) + &ods_row(&ods_cell("x", 1), 499)))
            .lines()
            .count(),
        500
    );
    let bytes = ods(&vec![("Sheet", cells("x")); 1000]);
    assert_eq!(text(&bytes), "x");
}
