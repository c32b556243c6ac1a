//! The text of a scenario with its tables of members: all that loading it again needs.

use folkmoot_engine::scenario::{Problem, Problems, Scenario, portable};
use folkmoot_runs::sha256;
use folkmoot_scenario_file::input::{Decoded, Limit, decode, is_workbook};
use folkmoot_workbench::edit::{NamedTable, Tree, apply, named_tables, quoted};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

/// A dotted path and a TOML value.
pub(crate) type Edit = (String, String);

/// The text of each CSV file, by the name under which the scenario has it.
pub(crate) type Tables = BTreeMap<String, String>;

#[derive(Clone)]
pub(crate) struct Source {
    pub name: String,
    /// The author's text, without edits.
    pub text: Arc<str>,
    pub tables: Arc<Tables>,
}

impl Source {
    pub(crate) fn new(name: &str, text: &str, tables: Tables) -> Source {
        Source { name: name.to_owned(), text: text.into(), tables: Arc::new(tables) }
    }

    /// Creates the source of a loaded scenario file, and reads in its tables of members. Each table
    /// is named after its content, so that the tables of several scenarios can share a folder.
    /// Members from a workbook are written into the text, and so are requests.
    pub(crate) fn of_file(path: &Path, text: &str, loaded: &Scenario) -> Result<Source, Problems> {
        let tree = Tree::parse("", text)?;
        let mut tables = Tables::new();
        let mut edits = Vec::new();
        for NamedTable { key, file: name, has_requests } in named_tables(&tree) {
            let bytes = Limit::TABLE.read(&path.with_file_name("").join(name)).ok();
            let Some(Decoded { text: csv, .. }) =
                bytes.filter(|it| !is_workbook(it) && !has_requests).and_then(|it| decode(it).ok())
            else {
                return Ok(Source::new(
                    &loaded.name,
                    &portable(text, &loaded.resolved),
                    Tables::new(),
                ));
            };
            edits.push((key, quoted(&table_name(&csv))));
            tables.insert(table_name(&csv), csv);
        }

        let text = if edits.is_empty() { text.to_owned() } else { apply("", text, &edits)? };
        Ok(Source::new(&loaded.name, &text, tables))
    }

    pub(crate) fn load(&self, edits: &[Edit]) -> Result<(Scenario, Vec<Problem>), Problems> {
        let tables = self.tables.iter().map(|(name, csv)| (name.as_str(), csv.as_bytes()));
        Scenario::parse_with_tables(&self.file(), &self.text, edits, &tables.collect::<Vec<_>>())
    }

    /// Returns the source after `edits` with all its tables written into the text, if it has tables
    /// and lists requests. A table of requests may have names, which must reach no file and no
    /// other process.
    pub(crate) fn without_request_tables(
        &self,
        edits: &[Edit],
        loaded: &Scenario,
    ) -> Result<Option<Source>, Problems> {
        if self.tables.is_empty() || loaded.sources.iter().all(|source| source.list().is_none()) {
            return Ok(None);
        }
        let text = self.edited_text(edits)?;
        Ok(Some(Source::new(&self.name, &portable(&text, &loaded.resolved), Tables::new())))
    }

    pub(crate) fn edited_text(&self, edits: &[Edit]) -> Result<String, Problems> {
        apply(&self.file(), &self.text, edits)
    }

    fn file(&self) -> String {
        format!("{}.toml", self.name)
    }
}

/// Returns the file name of a table with this content.
pub(crate) fn table_name(csv: &str) -> String {
    format!("members-{}.csv", &sha256(csv.as_bytes())[..8])
}
