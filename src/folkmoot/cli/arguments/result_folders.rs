//! Opens result folders and writes derived files into them, with the messages that go with both.

use crate::cli::{Failure, messages, plot_option};
use folkmoot_base::text::quoted;
use folkmoot_engine::scenario::{Problems, unreadable};
use folkmoot_plots::{Drawing, Plots};
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{
    Delivery, Manifest, RUNS, State, Writer, refuse_old, refuse_results, write_outputs,
};
use folkmoot_runs::tables::Tables;
use folkmoot_scenario_file::input::interrupted::wait_for_writer;
use folkmoot_sweep::origin::has_mixed_value_units;
use std::path::{Path, PathBuf};

/// Returns the default result folder for a scenario or experiment. Captions of plots name this
/// folder, wherever the results really are.
pub(crate) fn default_folder(name: &str) -> String {
    format!("output/{name}")
}

/// Opens the tables of a result folder. It warns if they were edited, come from another model
/// version or mix units of value, and uses them as they are.
///
/// # Errors
/// As [`Tables::open`].
pub(crate) fn open_tables(folder: &Path, worlds: &[String]) -> Result<Tables, Failure> {
    // Only the start of other results takes the table of runs away; a sweep that is running may add
    // to it.
    wait_for_writer(&folder.join(RUNS))
        .map_err(|error| Problems::from(unreadable(&folder.display().to_string(), &error)))?;
    let tables = Tables::open(folder, worlds)?;

    let manifest = Manifest::read(folder)?;
    if manifest.as_ref().is_some_and(|manifest| has_mixed_value_units(folder, manifest)) {
        messages::say(
            "warning: the design points have different units of value, so value delivered cannot be compared between them",
        );
        messages::say(
            "hint: a new sweep gives all points one unit, unless their currencies differ",
        );
    }

    if let Some(manifest) = manifest.filter(|manifest| !manifest.is_current_model()) {
        let model = manifest.describe_model();
        let read = tables.n_rows();
        let asked = manifest.asked();
        messages::say(&match manifest.status {
            State::Complete => format!("note: these are results of {model}"),
            _ => format!(
                "warning: only {read} of {asked} runs are used; this build cannot finish results of {model}"
            ),
        });
    }

    warn_of_changed(folder, &tables);
    Ok(tables)
}

/// Warns of the tables that have changed since Folkmoot wrote them.
pub(crate) fn warn_of_changed(folder: &Path, tables: &Tables) {
    if !tables.about.changed.is_empty() {
        let names = tables.about.changed.join(", ");
        let folder = folder.to_string_lossy();
        messages::say(&format!(
            "warning: changed since it was written, and used as it is now: {names} in {folder}"
        ));
        messages::say(&format!(
            "hint: `folkmoot verify {}` shows which rows differ",
            quoted(&folder)
        ));
    }
}

/// Writes files that are derived from results into the result folder, and reports which were
/// written and which existing ones were kept. Returns whether writing succeeded; a failure is only
/// a warning.
pub(crate) fn write_derived<N: AsRef<str>>(
    folder: &Path,
    files: &[(N, Vec<u8>)],
    force: bool,
) -> bool {
    let Some(Delivery { written, kept, .. }) = write_quietly(folder, files, force) else {
        return false;
    };
    let list = |paths: &[PathBuf]| {
        paths.iter().map(|path| path.display().to_string()).collect::<Vec<String>>().join(", ")
    };
    if !written.is_empty() {
        messages::say(&format!("written: {}", list(&written)));
    }
    if !kept.is_empty() {
        messages::say(&format!("not overwritten: {}; `--force` replaces them", list(&kept)));
    }
    true
}

/// Writes derived files, and reports only problems.
pub(crate) fn write_quietly<N: AsRef<str>>(
    folder: &Path,
    files: &[(N, Vec<u8>)],
    force: bool,
) -> Option<Delivery> {
    let warn = |error| {
        let why = match error {
            Error::Io { source, .. } => source.to_string(),
            Error::Refused(refusal) => format!("found {}", refusal.found),
            Error::Picture(what) => what,
        };
        let hint =
            format!("`cp -r {} COPY` makes a writable copy", quoted(&folder.to_string_lossy()));
        messages::say(&format!(
            "warning: no tables or plots were written into {} ({why}); {hint}",
            folder.display()
        ));
    };
    write_outputs(folder, files, force)
        .map_err(warn)
        .ok()
        .inspect(|delivery| report_set_aside(&delivery.aside))
}

/// Checks, before anything runs, that the output folder holds neither results nor an unfinished
/// checkpoint that the user has not asked to resume or replace.
///
/// # Errors
/// When a run or a sweep has its results there, and when one of the files is there and neither
/// `--force` nor, for a checkpoint, `--resume` is given.
pub(crate) fn ensure_unused(
    folder: &Path,
    checkpoint: &str,
    noun: &str,
    files: &[&str],
    force: bool,
    resume: bool,
) -> Result<(), Failure> {
    report_set_aside(&Writer::repair(folder)?);
    refuse_results(folder)?;
    let beginning = folder.join(checkpoint);
    if beginning.exists() && !resume && !force {
        folkmoot_runs::folder::refuse_open_checkpoint(folder, checkpoint)?;
        let hint = "`--resume` continues it, `--force` replaces it, `--out DIR` writes elsewhere";
        return Err(Failure::wrong(
            &beginning.display().to_string(),
            &format!("an unfinished {noun}"),
            "a new folder",
            hint,
        ));
    }
    // Tables beside a checkpoint are left from a final write that was interrupted.
    let may_go = force || beginning.exists();
    let hint = "`--force` replaces it, `--out DIR` writes elsewhere";
    Ok(files.iter().try_for_each(|name| refuse_old(&folder.join(name), may_go, hint))?)
}

/// Tells the user the new paths of foreign files that were moved out of the way.
pub(crate) fn report_set_aside(paths: &[PathBuf]) {
    for path in paths.iter().map(|path| path.display()) {
        messages::say(&format!(
            "kept: {path}, a file that was in the way and that Folkmoot did not write in this form"
        ));
    }
}

/// Returns the names and contents of a plot's files: SVG, and PNG unless `--plots svg` is given. If
/// the plot cannot be drawn, it prints a warning and returns none.
pub(crate) fn plot_files(stem: &str, drawn: Result<Drawing, Error>) -> Vec<(String, Vec<u8>)> {
    let files = drawn.and_then(|drawing| {
        // An empty file removes the one from an earlier run.
        let png =
            if plot_option::chosen_plots() == Plots::All { drawing.png()? } else { Vec::new() };
        if !png.is_empty() {
            warn_of_lacking_letters(&drawing.svg());
        }
        Ok(vec![(format!("{stem}.svg"), drawing.svg()), (format!("{stem}.png"), png)])
    });
    files.unwrap_or_else(|error| {
        messages::say(&Failure::from(error).as_warning());
        Vec::new()
    })
}

/// Says once that a PNG cannot show all letters of this SVG, if that is so.
pub(crate) fn warn_of_lacking_letters(svg: &[u8]) {
    static WARNING: std::sync::Once = std::sync::Once::new();
    if !WARNING.is_completed() && folkmoot_plots::lacks_letters(svg) {
        WARNING.call_once(|| messages::say("warning: the PNG plots have question marks for letters that their font lacks; use the SVG plots"));
    }
}

/// The option `--force` of a command that replaces its own files anyway. It is accepted so that one
/// habit serves every command that writes results.
#[derive(clap::Args)]
pub(crate) struct AlwaysForced {
    /// Replace existing results, as this command does anyway
    #[arg(long = "force")]
    _force: bool,
}
