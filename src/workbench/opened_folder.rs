//! The opened folder, which is the working directory. No path that a scenario names may lead out of
//! it.

use crate::edit::{NamedTable, Tree, named_tables};
use folkmoot_engine::scenario::{Document, Problems};
use std::fs;
use std::path::{Component, Path, PathBuf};
use std::time::SystemTime;

/// Returns whether each step of a path stays inside the opened folder when symbolic links are
/// followed. The path need not exist, so the answer reveals nothing about files outside.
pub fn contains(path: &Path) -> bool {
    let Ok(root) = Path::new(".").canonicalize() else { return false };
    let mut reached = root.clone();
    path.components().all(|part| {
        reached.push(part);
        let is_missing = fs::symlink_metadata(&reached).is_err();
        let is_inside = reached.canonicalize().is_ok_and(|found| found.starts_with(&root));
        matches!(part, Component::Normal(_)) && is_missing || is_inside
    })
}

/// Returns the paths of the tables that the scenario at `path` names.
///
/// # Errors
/// When a table lies outside the opened folder, or the text is not TOML.
pub fn tables(path: &Path, text: &str) -> Result<Vec<PathBuf>, Problems> {
    let name = path.display().to_string();
    let folder = path.parent().unwrap_or(path);
    let tree = Tree::parse(&name, text)?;
    let check = |NamedTable { key, file: table, .. }| {
        if contains(&folder.join(table)) {
            return Ok(folder.join(table));
        }
        let message = format!("expected a table inside the opened folder, found `{table}`");
        let problem = Document::parse(&name, text)?.at(&key, message);
        Err(problem.hint("copy the table into the folder of the scenario").into())
    };
    named_tables(&tree).into_iter().map(check).collect()
}

/// The modification time and the size in bytes of each of a list of files; `None` where they cannot
/// be read, as for a missing file.
pub type Stamps = Vec<Option<(SystemTime, u64)>>;

/// Returns the time of the last change and the length of each file that can be read.
pub fn stamps<'p>(paths: impl IntoIterator<Item = &'p PathBuf>) -> Stamps {
    paths
        .into_iter()
        .map(|path| {
            fs::metadata(path).ok().and_then(|found| Some((found.modified().ok()?, found.len())))
        })
        .collect()
}
