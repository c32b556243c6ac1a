//! Loads a finished Folkmoot sweep's tables and manifest.

use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{Manifest, State};
use folkmoot_runs::tables::Tables;
use std::path::{Path, PathBuf};

/// The manifest, tables and design of a finished sweep.
#[derive(Debug)]
pub struct SweepTables {
    /// The path of the result folder.
    pub folder: PathBuf,
    /// The sweep's manifest.
    pub manifest: Manifest,
    /// The sweep's result tables.
    pub tables: Tables,
    /// The point of each row of the design.
    pub rows: Vec<usize>,
}

impl SweepTables {
    /// Reads a sweep's manifest, points and design. The values of the metrics are read later.
    ///
    /// # Errors
    /// When the folder holds no finished sweep, or a table of it cannot be read.
    pub fn read(folder: &Path) -> Result<SweepTables, Error> {
        let manifest = read_finished_manifest(folder)?;
        let tables = Tables::open(folder, &[])?;
        let rows = tables.design()?;
        Ok(SweepTables { folder: folder.to_owned(), manifest, tables, rows })
    }

    /// Returns the values of the axes at a design point.
    pub fn values(&self, point: usize) -> &[String] {
        &self.tables.points[point].cells
    }
}

/// Reads a folder's manifest, and refuses anything but a whole, finished sweep.
fn read_finished_manifest(folder: &Path) -> Result<Manifest, Error> {
    let refuse = |found: &str, hint: &str| Err(refusal(folder, found, "a finished sweep", hint));
    let Some(manifest) = Manifest::read(folder)? else {
        return refuse(
            "no manifest.json written by Folkmoot",
            "`folkmoot sweep EXPERIMENT` makes one",
        );
    };
    let Some(sweep) = &manifest.sweep else {
        let hint = "`folkmoot sweep EXPERIMENT` varies a scenario; `folkmoot sensitivity SCENARIO` varies the parameters \
                    left at their defaults";
        return refuse("runs of one scenario", hint);
    };

    if let Some(shard) = &sweep.shard {
        return refuse(
            &format!("shard {shard} of a sweep"),
            "`folkmoot merge` combines the shards",
        );
    }

    if manifest.status != State::Complete && !manifest.is_current_model() {
        return Err(manifest.model_mismatch(
            folder,
            "finish this sweep; sensitivity analysis needs all of its runs",
        ));
    }
    if manifest.status != State::Complete {
        let found = format!(
            "a sweep that is {}, with {} of {} runs",
            manifest.status.word(),
            manifest.runs.total(),
            sweep.runs
        );
        return refuse(&found, &format!("`{} --resume` finishes it", manifest.command));
    }
    Ok(manifest)
}
