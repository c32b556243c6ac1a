//! The opened folder, which becomes the working directory. No path that the page or a scenario names may lead out of it.

use super::rejection::Rejection;
use crate::cli::Failure;
use crate::cli::result_folders::report_set_aside;
use crate::edit::Tree;
use crate::error::Error;
use crate::folder::{Existing, Writer};
use crate::scenario::{Document, Problems};
use std::fs;
use std::path::{Component, Path, PathBuf};
use std::time::SystemTime;

/// Changes to the folder, or to that of the file, and returns the name of the file.
///
/// # Errors
/// When there is no such file or folder.
pub fn enter(path: &Path) -> Result<Option<PathBuf>, Failure> {
    let hint = "check the path; `folkmoot serve` alone opens the current folder";
    let missing = |_| Failure::wrong(&path.display().to_string(), "nothing of this name", "a scenario file or a folder", hint);
    let path = path.canonicalize().map_err(missing)?;
    let file = path.file_name().filter(|_| !path.is_dir()).map(PathBuf::from);
    let folder = path.parent().filter(|_| file.is_some()).unwrap_or(&path);
    std::env::set_current_dir(folder).map_err(Error::io("open", folder))?;
    Ok(file)
}

/// Returns whether a path stays inside the folder, links included. It need not exist, so the answer reveals nothing about
/// files outside.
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

/// Checks the name of a scenario that the page has sent.
pub fn scenario_path(name: &str) -> Result<&Path, Rejection> {
    let path = Path::new(name);
    let is_allowed = path.extension().is_some_and(|extension| extension == "toml") && contains(path);
    match is_allowed {
        false => Err(Rejection::forbidden("Only .toml files inside the opened folder can be opened.")),
        true if path.is_file() => Ok(path),
        true => Err(Rejection::invalid(format!("There is no file {name}."))),
    }
}

/// Returns the paths of a scenario's tables.
///
/// # Errors
/// When one lies outside the folder, or the text is not TOML.
pub fn tables(path: &Path, text: &str) -> Result<Vec<PathBuf>, Problems> {
    let (name, folder) = (path.display().to_string(), path.parent().unwrap_or(path));
    let tree = Tree::parse(&name, text)?;
    let groups = tree.at("people").map_or(&[][..], Tree::entries).iter();
    let check = |(group, table): (&String, &str)| {
        if contains(&folder.join(table)) {
            return Ok(folder.join(table));
        }
        let message = format!("expected a table inside the opened folder, found `{table}`");
        let problem = Document::parse(&name, text)?.at(&(crate::edit::join("people", group) + ".table"), message);
        Err(problem.hint("copy the table into the folder of the scenario").into())
    };
    groups.filter_map(|(group, keys)| Some((group, keys.at("table")?.plain()))).map(check).collect()
}

/// The time of the last change and the size of each of some files.
pub type Stamps = Vec<Option<(SystemTime, u64)>>;

pub fn stamps<'p>(paths: impl IntoIterator<Item = &'p PathBuf>) -> Stamps {
    paths.into_iter().map(|path| fs::metadata(path).ok().and_then(|found| Some((found.modified().ok()?, found.len())))).collect()
}

/// Lists the scenarios directly in the folder, by name.
pub fn scenarios() -> Vec<PathBuf> {
    let names = fs::read_dir(".").into_iter().flatten().flatten().map(|entry| PathBuf::from(entry.file_name()));
    let is_scenario = |path: &PathBuf| path.to_str().is_some_and(|name| scenario_path(name).is_ok());
    let mut files: Vec<PathBuf> = names.filter(is_scenario).filter(|path| !crate::plan::is_experiment(path)).collect();
    files.sort();
    files
}

/// Writes a new scenario as `STEM.toml`, or with a number if that name is taken. A file that has this text already is reused.
pub fn create(stem: &str, text: &str) -> Result<PathBuf, Error> {
    let names = (1..).map(|n| PathBuf::from(if n == 1 { format!("{stem}.toml") } else { format!("{stem}-{n}.toml") }));
    let is_free = |path: &Path| fs::symlink_metadata(path).is_err();
    let has_text =
        |path: &Path| contains(path) && path.is_file() && folkmoot_model::input::read_toml(path).is_ok_and(|old| old == text);
    let choose = || names.clone().find(|path| is_free(path) || has_text(path)).expect("numbers do not end");
    // A file that is reused needs no lock, which a read-only folder would refuse.
    if let Some(path) = Some(choose()).filter(|path| !is_free(path)) {
        return Ok(path);
    }
    let mut writer = Writer::lock(Path::new(""))?;
    let path = choose();
    if is_free(&path) {
        writer.put(&path, text.as_bytes(), Existing::SetAside)?;
    }
    report_set_aside(&writer.commit()?);
    Ok(path)
}
