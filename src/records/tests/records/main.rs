//! Imports and counts invented records through the library.

mod polls;

use folkmoot_records::{Imported, import_contents};

/// Imports files, each a name and its text. A refusal is its message.
fn try_import(files: &[(&str, &str)]) -> Result<Imported, String> {
    let files = files.iter().map(|(name, text)| ((*name).to_owned(), text.as_bytes().to_vec()));
    import_contents(files.collect()).map_err(|problems| problems.to_string())
}

fn import(files: &[(&str, &str)]) -> Imported {
    try_import(files).unwrap_or_else(|message| panic!("{message}"))
}

/// Returns the rows of one of the record's tables, without its header.
fn rows(imported: &Imported, name: &str) -> Vec<String> {
    let (_, bytes) = imported.files().into_iter().find(|(file, _)| *file == name).expect("the record has this file");
    String::from_utf8_lossy(&bytes).lines().skip(1).map(str::to_owned).collect()
}
