//! Tests the limits of `import` that span more than one table.
//! `tests/it/scenario_file/size_limits.rs` tests the limits of a single table, for every command.

use crate::workbook_files::{ods_cell, ods_of_rows, ods_row};
use crate::{import, try_import};
use folkmoot_records::import_contents;

const EXPANSION: &str = "expand to at most 300 MB plus 20 times their size";

fn lines(n: usize, line: impl Fn(usize) -> String) -> String {
    (1..=n).map(line).collect()
}

#[track_caller]
fn assert_refused(files: &[(&str, &str)], limit: &str) {
    let message = try_import(files).map(|_| ()).expect_err(limit);
    assert!(message.contains(limit), "{message:.500}");
}

#[test]
#[ignore = "gate"]
fn a_long_heading_is_counted_for_every_ballot_below_it() {
    let table = |n_voters| {
        format!("Name,{}\n{}", "M".repeat(100_000), lines(n_voters, |n| format!("v{n},yes\n")))
    };
    let mapping = ("map.toml", "ballots.voter = \"Name\"");
    assert!(try_import(&[("wide.csv", &table(3_000)), mapping]).is_ok());
    assert_refused(&[("wide.csv", &table(3_050)), mapping], EXPANSION);
}

#[test]
fn a_ranking_is_counted_for_every_ballot_that_it_stands_for() {
    let ranking = lines(900, |n| format!("{n} "));
    let names = lines(900, |n| format!("\"c{n}\"\n"));
    assert_refused(&[("e.blt", &format!("900 1\n40000 {ranking}0\n0\n{names}\"T\"\n"))], EXPANSION);
}

#[test]
fn options_that_are_only_numbered_are_counted() {
    let table = format!("proposal,voter,choice\n{}", lines(3_100, |n| format!("P{n},v,1+1000\n")));
    assert_refused(&[("votes.csv", &table)], EXPANSION);
}

#[test]
fn the_workbooks_of_an_import_are_counted_together() {
    let header = ["proposal", "voter", "choice"].map(|heading| ods_cell(heading, 1)).concat();
    let notes = ods_row(&ods_cell("x", 10_000), 1) + &ods_row(&ods_cell("x", 1), 490);
    let book = ods_of_rows(&[("Votes", ods_row(&header, 1)), ("Notes", notes)]);
    let refusal =
        import_contents(vec![("a.ods".to_owned(), book.clone()), ("b.ods".to_owned(), book)])
            .map(|_| ());
    let message = refusal.expect_err("there are no ballots either").to_string();
    assert!(message.contains(EXPANSION) && message.contains("b.ods"), "{message}");
}

#[test]
fn json_may_be_nested_to_any_depth() {
    let deep = |open: &str, close: &str| open.repeat(100_000) + "1" + &close.repeat(100_000);
    let row = format!(
        r#"[{{"proposal": "P", "voter": "v", "choice": "yes", "a": {}, "b": {}}}]"#,
        deep("[", "]"),
        deep("{\"a\":", "}")
    );
    assert_eq!(import(&[("votes.json", &row)]).summary.ballots, 1);
    assert!(try_import(&[("votes.json", &deep("[", "]"))]).is_err());
}

#[test]
fn a_record_opens_with_a_sum_beyond_the_largest_weight() {
    let vote = |voter| {
        format!(r#"{{"voter": "{voter}", "choice": 1, "vp": 9e17, "proposal": {{"id": "0x1"}}}}"#)
    };
    let proposal = r#"{"id": "0x1", "state": "closed", "type": "basic", "choices": ["For", "Against"], "scores_total": 5}"#;
    let export =
        format!(r#"{{"proposals": [{proposal}], "votes": [{}, {}]}}"#, vote("0xa"), vote("0xb"));
    assert_eq!(
        crate::rows(&import(&[("snapshot.json", &export)]), "problems.csv"),
        ["0x1,weight_differs,5,1800000000000000000"]
    );
}

#[test]
fn invisible_characters_around_an_id_are_dropped_as_in_a_stored_table() {
    let json = ("v.json", r#"[{"proposal": "\ufeffT", "voter": "v", "choice": "yes"}]"#);
    for file in [json, ("e.blt", "2 1\n1 1 2 0\n0\nA\nB\n\"T\u{200B}\"\n")] {
        assert!(crate::rows(&import(&[file]), "ballots.csv")[0].starts_with("T,"), "{file:?}");
    }
}
