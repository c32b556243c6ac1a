//! Accounts for the pages of a download: each is read, empty or named, and together they have as
//! many rows as the server states.

use super::draft::Draft;
use super::spreadsheet::listed;
use crate::table::Table;
use folkmoot_base::format::count_with;
use folkmoot_engine::scenario::{Problem, Problems};
use std::collections::{BTreeMap, BTreeSet};

/// How a table was read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TableUse {
    Unread,
    /// Each row is a ballot, a proposal or a holder.
    Rows,
    /// Each row has a list with all of its ballots.
    NestedBallots,
}

/// The downloads whose replies state a number of rows, by that number. Their pages may be in any
/// files.
#[derive(Default)]
pub(crate) struct Downloads(BTreeMap<usize, Download>);

/// The pages of one download that have been read.
struct Download {
    /// The file of the first page.
    file: String,
    n_rows: usize,
    /// The first row of each page, by which a page that was saved twice counts once.
    first_rows: BTreeSet<String>,
    table_use: TableUse,
}

impl Downloads {
    fn add(&mut self, table: &Table, table_use: TableUse) {
        let Some(n_stated) = table.paging().n_stated else { return };
        let Some(first_row) = table.json_rows().next() else { return };

        let download = self.0.entry(n_stated).or_insert_with(|| Download {
            file: table.file.to_owned(),
            n_rows: 0,
            first_rows: BTreeSet::new(),
            table_use,
        });
        if download.first_rows.insert(first_row.to_owned()) {
            download.n_rows += table.json_rows().count();
        }
    }

    /// Returns a warning for each download that lacks whole proposals.
    ///
    /// # Errors
    /// When a download lacks rows that may be some of a proposal's ballots.
    pub(crate) fn check(&self) -> Result<Vec<Problem>, Problems> {
        let hint = "download the other pages, and import them together";
        let mut warnings = Vec::new();
        for (n_stated, Download { file, n_rows, table_use, .. }) in &self.0 {
            if n_rows >= n_stated {
                continue;
            }
            if *table_use == TableUse::Rows {
                let expected = format!("the {n_stated} rows that the reply states");
                return Err(crate::invalid(file, &expected, &n_rows.to_string(), hint));
            }

            let message = format!("reading only {n_rows} of {n_stated} entries of the download");
            warnings.push(Problem::of_file(file, message).hint(hint).warning());
        }
        Ok(warnings)
    }
}

/// Finds a list that was not read, although the list of that name on another page was. Its rows
/// lack a field, and are not of another kind.
pub(crate) fn find_misfit<'a, 't>(
    tables: &'a [Table<'t>],
    uses: &[TableUse],
) -> Option<&'a Table<'t>> {
    let key_of = |table: &'a Table| table.paging().page.and(table.list_key());
    let mut read_keys = BTreeSet::new();
    let mut unread = Vec::new();
    for (table, table_use) in tables.iter().zip(uses).filter(|(table, _)| !table.is_empty_list()) {
        match table_use {
            TableUse::Unread => unread.push(table),
            TableUse::Rows | TableUse::NestedBallots => read_keys.extend(key_of(table)),
        }
    }
    unread.into_iter().find(|table| key_of(table).is_some_and(|key| read_keys.contains(key)))
}

/// Counts the rows of a file's pages, and warns of the pages and rows that gave nothing. `uses` has
/// an entry for each table.
pub(crate) fn account_for(file: &str, tables: &[Table], uses: &[TableUse], draft: &mut Draft) {
    let mut unread_pages: BTreeSet<usize> =
        tables.iter().filter_map(|table| table.paging().page).collect();
    let mut n_nulls = 0;
    for (table, table_use) in tables.iter().zip(uses) {
        if *table_use == TableUse::Unread && !table.is_empty_list() {
            continue;
        }
        if let Some(page) = table.paging().page {
            unread_pages.remove(&page);
        }
        n_nulls += table.paging().n_nulls;
        draft.downloads.add(table, *table_use);
    }

    let mut warn = |message: String| {
        let hint = "if ballots are missing, download them again";
        draft.notes.push(Problem::of_file(file, message).hint(hint).warning());
    };
    if !unread_pages.is_empty() {
        let pages: Vec<String> = unread_pages.iter().map(|it| format!("page {it}")).collect();
        warn(format!("skipping {}, without ballots or proposals", listed(&pages)));
    }
    if n_nulls > 0 {
        warn(format!(
            "skipping {} `null`",
            count_with(n_nulls, "entry that is", "entries that are")
        ));
    }
}
