//! The opened folder, which becomes the working directory. No path that the page names may lead out
//! of it.

pub(crate) use folkmoot_workbench::opened_folder::contains;

use crate::cli::Failure;
use crate::cli::result_folders::report_set_aside;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{Existing, WRITTEN, Writer};
use folkmoot_runs::sha256;
use folkmoot_scenario_file::input::Limit;
use folkmoot_workbench::rejection::Rejection;
use folkmoot_workbench::take_home::is_page;
use std::fs;
use std::path::{Path, PathBuf};

/// The folder for the results of jobs, and for autosaves.
pub(crate) const OUTPUT: &str = "output/workbench";

/// The largest size of a scenario file that a user has written.
const MAX_SCENARIO_BYTES: usize = 2_000_000;

/// Makes `path`, or the folder of a file at `path`, the working directory. Returns the file's name,
/// if `path` is a file.
///
/// # Errors
/// When there is no such file or folder.
pub(crate) fn enter(path: &Path) -> Result<Option<PathBuf>, Failure> {
    let hint = "check the path; `folkmoot serve` alone opens the current folder";
    let missing = |_| {
        Failure::wrong(
            &path.display().to_string(),
            "nothing of this name",
            "a scenario file or a folder",
            hint,
        )
    };
    let path = path.canonicalize().map_err(missing)?;
    let file = path.file_name().filter(|_| !path.is_dir()).map(PathBuf::from);
    let folder = path.parent().filter(|_| file.is_some()).unwrap_or(&path);
    std::env::set_current_dir(folder).map_err(Error::io("open", folder))?;
    Ok(file)
}

/// Checks the name of a scenario or a saved meeting that the page has sent.
pub(crate) fn scenario_path(name: &str) -> Result<&Path, Rejection> {
    let path = Path::new(name);
    let is_allowed = (path.extension().is_some_and(|extension| extension == "toml")
        || is_page(path))
        && contains(path);
    if !is_allowed {
        Err(Rejection::forbidden(
            "Only .toml files and saved meetings inside the opened folder can be opened.",
        ))
    } else if path.is_file() {
        Ok(path)
    } else {
        Err(Rejection::invalid(format!("There is no file {name}.")))
    }
}

/// Checks the name of a new scenario, which must not lead into another folder.
pub(crate) fn checked_stem(stem: &str) -> Result<&str, Rejection> {
    let is_plain = Path::new(stem).file_name().is_some_and(|name| name == stem);
    is_plain.then_some(stem).ok_or_else(|| {
        Rejection::forbidden("A scenario can only be written into the opened folder.")
    })
}

/// Checks a path below [`OUTPUT`], which a link could lead elsewhere.
pub(crate) fn checked_output(path: &Path) -> Result<&Path, Rejection> {
    if !contains(path) {
        return Err(Rejection::forbidden("The folder `output` leads out of the opened folder."));
    }
    Ok(path)
}

/// Lists the scenarios and pages directly in the folder, by name.
pub(crate) fn scenarios() -> Vec<PathBuf> {
    let names = fs::read_dir(".")
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| PathBuf::from(entry.file_name()));
    let is_scenario = |path: &PathBuf| {
        path.to_str().is_some_and(|name| {
            scenario_path(name).is_ok() && !folkmoot_runs::folder::is_litter(name)
        })
    };
    let mut files: Vec<PathBuf> = names
        .filter(is_scenario)
        .filter(|path| !folkmoot_runs::plan::is_experiment(path))
        .collect();
    files.sort();
    files
}

/// Writes a new scenario as `STEM.toml`, or with a number if that name is taken. A file that has
/// this text already is reused.
pub(crate) fn create(stem: &str, text: &str) -> Result<PathBuf, Error> {
    // Only a file that is listed as Folkmoot's own may be that large, and a space would split its
    // entry.
    let is_large = text.len() > MAX_SCENARIO_BYTES;
    let stem = if is_large { stem.replace(' ', "-") } else { stem.to_owned() };
    let names = (1..).map(|n| {
        PathBuf::from(if n == 1 { format!("{stem}.toml") } else { format!("{stem}-{n}.toml") })
    });

    let is_free = |path: &Path| fs::symlink_metadata(path).is_err();
    let has_text = |path: &Path| {
        contains(path)
            && path.is_file()
            && folkmoot_scenario_file::input::read_toml(path).is_ok_and(|old| old.text == text)
    };
    let choose =
        || names.clone().find(|path| is_free(path) || has_text(path)).expect("numbers do not end");

    // A file that is reused needs no lock, which a read-only folder would refuse.
    if let Some(path) = Some(choose()).filter(|path| !is_free(path)) {
        return Ok(path);
    }

    let mut writer = Writer::lock(Path::new(""))?;
    let path = choose();
    if is_free(&path) {
        writer.put(&path, text.as_bytes(), Existing::SetAside)?;
        if is_large {
            let listed = Limit::SMALL.read_text(Path::new(WRITTEN)).unwrap_or_default();
            let entry = format!("{}  {}\n", sha256(text.as_bytes()), path.display());
            writer.put(Path::new(WRITTEN), (listed + &entry).as_bytes(), Existing::Overwrite)?;
        }
    }
    report_set_aside(&writer.commit()?);
    Ok(path)
}
