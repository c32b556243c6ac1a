//! Checks that a sweep's shard folders are all present, finished and from the same sweep.

use super::origin;
use crate::execution::stored;
use folkmoot_base::sort::StableSort;
use folkmoot_base::text::quoted;
use folkmoot_runs::error::{Error, refusal};
use folkmoot_runs::folder::{Manifest, SHARDS, State};
use folkmoot_runs::plan::{EXPERIMENT, Plan, Shard};
use rayon::prelude::*;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fs::DirEntry;
use std::path::{Path, PathBuf};

/// The complete, validated set of a sweep's shards.
pub struct Parts {
    /// The folder, manifest and number of each shard, in order.
    shards: Vec<(PathBuf, Manifest, Shard)>,
}

impl Parts {
    /// Finds and validates the shards in `folders`. Each folder is a shard, or holds shards under
    /// `shards/`.
    ///
    /// # Errors
    /// When there is no shard, a shard is missing or unfinished, or the shards are not of one
    /// sweep.
    pub fn gather(folders: &[PathBuf]) -> Result<Parts, Error> {
        let mut shards = Vec::new();
        for folder in folders {
            let inside = folder.join(SHARDS);
            if inside.is_dir() {
                for shard in list_folder(&inside)? {
                    shards.extend(read_shard(&shard.path())?);
                }
            } else {
                let hint = "`folkmoot sweep EXPERIMENT --shard I/N` makes one";
                let none = || {
                    refusal(folder, "no shard of a sweep", "a shard, or a folder with shards", hint)
                };
                shards.push(read_shard(folder)?.ok_or_else(none)?);
            }
        }
        shards.stable_sort_by_key(|(_, _, shard)| shard.number);
        let parts = Parts { shards };
        parts.validate_shards(folders)?;
        Ok(parts)
    }

    fn validate_shards(&self, folders: &[PathBuf]) -> Result<(), Error> {
        let Some((_, first, shard)) = self.shards.first() else {
            let hint = "`folkmoot sweep EXPERIMENT --shard I/N` makes them";
            return Err(refusal(&folders[0], "no shard", "the shards of a sweep", hint));
        };

        for (folder, manifest, other) in &self.shards {
            if manifest.model() != first.model() {
                let expected = format!(
                    "a shard of {}, like {}",
                    first.describe_model(),
                    self.folder(0).display()
                );
                let hint = "one table cannot mix two model versions: run all shards with one build, into a new folder with \
                     `--out DIR`";
                return Err(refusal(
                    folder,
                    format!("a shard of {}", manifest.describe_model()),
                    expected,
                    hint,
                ));
            }
            if manifest.scenario_hash != first.scenario_hash
                || manifest.replicates != first.replicates
                || other.of != shard.of
            {
                let hint = if first.is_current_model() {
                    "remove it, or run it again with the same experiment and `--force`"
                } else {
                    "remove it"
                };
                let expected =
                    format!("a shard of the same sweep as {}", self.shards[0].0.display());
                return Err(refusal(folder, "a shard of another sweep", expected, hint));
            }
        }

        self.ensure_complete(&folders[0], shard.of)?;
        let fit: Vec<_> =
            self.shards.par_iter().map(|(folder, manifest, _)| manifest.fits(folder)).collect();
        let fit = fit.into_iter().collect::<Result<Vec<bool>, Error>>()?;
        for (at, (folder, manifest, part)) in self.shards.iter().enumerate() {
            let again = self.shards.get(at + 1).filter(|(_, _, next)| next == part);
            let (what, folder) = match again {
                Some((again, ..)) => (" twice".to_owned(), again),
                None if manifest.status != State::Complete => {
                    (format!(", which is {}", manifest.status.word()), folder)
                }
                None if !fit[at] => (", which was changed since it was written".to_owned(), folder),
                None => continue,
            };
            let part = part.word();
            let hint = format!("`{} --shard {part}` runs it", self.shard_command());
            return Err(refusal(
                folder,
                format!("shard {part}{what}"),
                "each shard once and finished",
                self.add_build_hint(hint),
            ));
        }
        Ok(())
    }

    /// Returns an error if any shard is missing, which names all missing shards and the command
    /// that runs them.
    fn ensure_complete(&self, place: &Path, of: u64) -> Result<(), Error> {
        let there: Vec<u64> = self.shards.iter().map(|(_, _, shard)| shard.number).collect();
        let missing: Vec<String> = (0..of)
            .filter(|number| !there.contains(number))
            .map(|number| number.to_string())
            .collect();
        let (found, hint) = match missing.as_slice() {
            [] => return Ok(()),
            [only] => (
                format!("no shard {only}/{of}"),
                format!("`{} --shard {only}/{of}` runs it", self.shard_command()),
            ),
            [before @ .., last] => {
                let line = self.shard_command();
                let array = missing.join(",");
                let hint = format!(
                    "`{line} --shard I/{of}` runs each; on Slurm, submit the script with `sbatch --array={array}`"
                );
                (format!("no shards {} and {last} of {of}", before.join(", ")), hint)
            }
        };
        Err(refusal(place, found, "each shard once and finished", self.add_build_hint(hint)))
    }

    /// Extends a hint about running shards with the build that is needed, if this build simulates
    /// another model.
    fn add_build_hint(&self, hint: String) -> String {
        let first = self.manifest();
        if first.is_current_model() {
            return hint;
        }
        format!(
            "{hint}, but only with {}: the shards are results of {}",
            first.describe_build(),
            first.describe_model()
        )
    }

    /// Returns the manifest of the first shard.
    pub fn manifest(&self) -> &Manifest {
        &self.shards[0].1
    }

    /// Returns the distinct commits that wrote the shards, in shard order.
    pub fn commits(&self) -> Vec<&str> {
        let mut seen = BTreeSet::new();
        self.shards
            .iter()
            .map(|(_, manifest, _)| manifest.short_commit())
            .filter(|commit| seen.insert(*commit))
            .collect()
    }

    /// Refuses to merge into the folder of a shard, which the merged results would replace.
    ///
    /// # Errors
    /// When `out` is the folder of a shard.
    pub fn refuse_as_place(&self, out: &Path) -> Result<(), Error> {
        let same = |folder: &Path| {
            folder.canonicalize().ok().is_some_and(|folder| out.canonicalize().ok() == Some(folder))
        };
        if !self.shards.iter().any(|(folder, ..)| same(folder)) {
            return Ok(());
        }
        Err(refusal(
            out,
            "one of the shards",
            "a folder outside the shards",
            "`--out DIR` names a folder for the merged results",
        ))
    }

    /// Returns the path of the first shard's copy of the experiment.
    pub fn experiment(&self) -> PathBuf {
        self.shards[0].0.join(EXPERIMENT)
    }

    /// Returns the command that runs a shard into the folder that the others share, without its
    /// `--shard` option.
    fn shard_command(&self) -> String {
        let shared = self.shards[0]
            .0
            .parent()
            .filter(|inside| inside.ends_with(SHARDS))
            .and_then(Path::parent);
        let place = shared.map(|whole| format!(" --out {}", quoted(&whole.to_string_lossy())));
        self.command().to_owned() + &place.unwrap_or_default()
    }

    /// Returns the command line that reproduces the whole sweep.
    pub fn command(&self) -> &str {
        &self.shards[0].1.command
    }

    /// Returns the folder of the shard with this number.
    pub fn folder(&self, number: usize) -> &Path {
        &self.shards[number].0
    }

    /// Returns the path of the table `name` in each shard.
    pub fn tables(&self, name: &str) -> Vec<PathBuf> {
        self.shards.iter().map(|(folder, _, _)| folder.join(name)).collect()
    }

    /// Adapts a plan that was read from [`Parts::experiment`] to the shards: their name and
    /// columns, and their points and run ids if another model produced them.
    ///
    /// # Errors
    /// When the copy no longer means what was run.
    pub fn fit(&self, plan: &mut Plan) -> Result<(), Error> {
        let (folder, manifest, _) = &self.shards[0];
        plan.name = manifest.name.clone();
        if !manifest.is_current_model() {
            stored::take_stored_points(plan, folder, manifest)?;
        } else if plan.hash != manifest.scenario_hash {
            return Err(origin::changed_inputs_error(folder));
        }
        if let Cow::Owned(stored) = stored::for_writing(plan, folder, manifest)? {
            *plan = stored;
        }
        Ok(())
    }
}

/// Refuses to write a shard beside shards from a split into another number of shards: they could
/// never be merged. `whole` is the folder of the sweep.
///
/// # Errors
/// When there is such a shard, and when the folder cannot be read.
pub fn refuse_other_numbers(whole: &Path, shard: Shard) -> Result<(), Error> {
    let inside = whole.join(SHARDS);
    if !inside.is_dir() {
        return Ok(());
    }
    let shard_in =
        |entry: DirEntry| Shard::parse(&entry.file_name().to_str()?.replacen("-of-", "/", 1)).ok();
    let Some(other) =
        list_folder(&inside)?.into_iter().filter_map(shard_in).find(|other| other.of != shard.of)
    else {
        return Ok(());
    };
    let hint = "`--out DIR` writes elsewhere; all shards of a sweep must use the same N";
    let found = format!("shard {}, from a different number of shards", other.word());
    Err(refusal(&inside, found, format!("shards I/{}, as requested", shard.of), hint))
}

fn list_folder(folder: &Path) -> Result<Vec<DirEntry>, Error> {
    let entries = std::fs::read_dir(folder).and_then(Iterator::collect);
    let mut entries: Vec<DirEntry> = entries.map_err(Error::io("read the folder", folder))?;
    entries.retain(|entry| !folkmoot_runs::folder::is_litter(entry.file_name()));
    Ok(entries)
}

/// Rejects new runs in the folder of a sweep whose shards another model produced: the two could
/// never be merged.
///
/// # Errors
/// When there is such a shard.
pub fn ensure_shards_of_current_model(whole: &Path) -> Result<(), Error> {
    let folders = std::fs::read_dir(whole.join(SHARDS)).into_iter().flatten().flatten();
    // A shard that cannot be read is reported by whoever uses it.
    let mut manifests = folders.filter_map(|entry| Manifest::read(&entry.path()).ok()?);
    manifests
        .find(|manifest| !manifest.is_current_model())
        .map_or(Ok(()), |manifest| Err(manifest.model_mismatch_error(whole)))
}

fn read_shard(folder: &Path) -> Result<Option<(PathBuf, Manifest, Shard)>, Error> {
    let Some(manifest) = Manifest::read(folder)? else { return Ok(None) };
    let shard = manifest.sweep.as_ref().and_then(|sweep| Shard::parse(sweep.shard.as_ref()?).ok());
    Ok(shard.map(|shard| (folder.to_owned(), manifest, shard)))
}
