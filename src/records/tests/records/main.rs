//! Imports and counts invented records through the library.

mod abstentions;
mod ballot_files;
mod currencies;
mod downloads;
mod equal_ranks;
mod fit;
mod folders;
mod fuzz;
mod governor;
mod grids;
mod home_made;
mod identity;
mod limits;
mod loomio;
mod named_columns;
mod nested;
mod polls;
mod sideways;
mod snapshot;
mod stated_results;
mod store;
mod tables;
mod ties;
mod totals;
mod workbook_files;
mod workbooks;

use folkmoot_records::{Imported, Record, import_contents, recount};

/// Imports files, each given as a name and its text. If they are refused, returns the error
/// message.
fn try_import(files: &[(&str, &str)]) -> Result<Imported, String> {
    let files = files.iter().map(|(name, text)| ((*name).to_owned(), text.as_bytes().to_vec()));
    import_contents(files.collect()).map_err(|problems| problems.to_string())
}

/// Imports files that must be accepted. Whatever their format, the record must open again as it was
/// imported.
fn import(files: &[(&str, &str)]) -> Imported {
    let imported = try_import(files).unwrap_or_else(|message| panic!("{message}"));
    assert_reopens(&imported);
    imported
}

/// Returns the rows of one of the record's tables, without its header.
fn rows(imported: &Imported, name: &str) -> Vec<String> {
    let (_, bytes) = imported
        .files()
        .into_iter()
        .find(|(file, _)| *file == name)
        .expect("the record has this file");
    String::from_utf8_lossy(&bytes).lines().skip(1).map(str::to_owned).collect()
}

/// Writes a record into a new folder.
fn store(imported: &Imported) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder can be made");
    for (name, bytes) in imported.files().into_iter().filter(|(_, bytes)| !bytes.is_empty()) {
        std::fs::write(folder.path().join(name), bytes).expect("the file can be written");
    }
    folder
}

/// Checks that a record, once written and opened again, has the same files and the same count.
fn assert_reopens(imported: &Imported) {
    let folder = store(imported);
    let (opened, _) = Record::open(folder.path()).unwrap_or_else(|problems| panic!("{problems}"));
    let count =
        |record: &Record| recount(record, None, true).map(|report| format!("{report:?}")).ok();
    assert_eq!(count(&opened), count(&imported.record));
    let again = Imported { record: opened, ..imported.clone() };
    for name in ["proposals.csv", "ballots.csv", "holders.csv", "manifest.toml"] {
        assert_eq!(rows(&again, name), rows(imported, name), "{name}");
    }
}
