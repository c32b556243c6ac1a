//! Recognises the rows of a record's table that hold no data. Its cells are mostly words, so a
//! label alone is not enough.

use folkmoot_scenario_file::table::{is_footnote, is_total_label};

/// Columns that say whose row it is, as [`super::plain_name`] spells them.
pub(crate) const LABEL_COLUMNS: [&str; 8] =
    ["voter", "address", "member", "proposal", "proposalid", "motion", "resolution", "id"];

/// Returns the label of a row of totals. It comes first or in one of the `label_columns`, beside
/// numbers and at most one other text. A row that may be a ballot is left to its reader.
pub(crate) fn total_label<'c>(cells: &'c [String], label_columns: &[usize]) -> Option<&'c str> {
    let is_text = |cell: &&String| cell.starts_with(char::is_alphabetic) || cell.starts_with("0x");
    let first = cells.iter().position(|cell| !cell.is_empty())?;
    if cells.iter().filter(is_text).nth(2).is_some() {
        return None;
    }
    let others = label_columns.iter().filter(|column| **column != first);
    let mut labels = [&first].into_iter().chain(others).map(|column| cells[*column].as_str());
    labels.find(|cell| is_total_label(cell)).filter(|_| !may_be_ballot(cells, label_columns))
}

/// Returns whether a row says whose it is, and has more than sums: every cell, a word of its own,
/// or a coded choice beside its ids and its weight.
fn may_be_ballot(cells: &[String], label_columns: &[usize]) -> bool {
    let filled = || (0..cells.len()).filter(|column| !cells[*column].is_empty());
    let has_word = |column: usize| {
        !label_columns.contains(&column)
            && cells[column].starts_with(char::is_alphabetic)
            && !is_total_label(&cells[column])
    };

    let n_filled = filled().count();
    let has_code = label_columns.len() > 1 && n_filled > label_columns.len() + 1;
    label_columns.iter().all(|column| !cells[*column].is_empty())
        && (n_filled == cells.len() || has_code || filled().any(has_word))
}

/// Returns the text of a row that holds only a note. `#12` and `*Ada` may be names, unless the row
/// `is_short` of cells.
pub(crate) fn footnote(cells: &[String], is_short: bool) -> Option<&str> {
    let mut filled = cells.iter().map(String::as_str).filter(|cell| !cell.is_empty());
    let first = filled.next()?;
    let is_alone = filled.nth(usize::from(is_short || first.ends_with(':'))).is_none();
    if !is_alone || !is_footnote([first].into_iter()) {
        return None;
    }
    let may_be_name = match first.get(..5) {
        Some(start) if start.eq_ignore_ascii_case("page ") => {
            !first[5..].starts_with(|c: char| c.is_ascii_digit())
        }
        _ => first.starts_with(['#', '*']) && !first[1..].starts_with(' '),
    };
    (is_short || !may_be_name).then_some(first)
}
