//! The arguments that name the rule sets to compare: several files, or versions of one.

use crate::cli::number_format::distinct;
use crate::cli::scenario::{self, Edit};
use crate::cli::{Failure, messages};
use folkmoot_analysis::compare::robustness::Ranges;
use folkmoot_runs::folder::Manifest;
use std::fmt;
use std::path::{Path, PathBuf};

pub(crate) use crate::report::Alternative;

/// One `--with NAME:PATH=VALUE` argument: an edit that belongs to a named variant of the first
/// scenario.
#[derive(Clone, Debug)]
pub(crate) struct With {
    /// The name of the variant.
    pub name: String,
    /// The path and the value to set in the variant.
    pub edit: Edit,
}

/// Reads the `NAME:PATH=VALUE` of `--with`.
///
/// # Errors
/// When there is no `:` or no `=`, or nothing before one of them.
pub(crate) fn with(text: &str) -> Result<With, String> {
    let wrong = || "expected NAME:PATH=VALUE, such as `five:people.core.count=5`".to_owned();
    let (name, edit) =
        text.split_once(':').filter(|(name, _)| !name.trim().is_empty()).ok_or_else(wrong)?;
    Ok(With { name: name.trim().to_owned(), edit: scenario::edit(edit).map_err(|_| wrong())? })
}

impl fmt::Display for With {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}:{}={}", self.name, self.edit.0, self.edit.1)
    }
}

/// What a line names.
#[derive(clap::Args)]
pub(crate) struct Files {
    /// Scenario files or result folders; one is enough if `--with` is given
    #[arg(required = true)]
    pub scenarios: Vec<PathBuf>,
    /// Add a variant of the first scenario; repeat with the same NAME to change several values
    #[arg(long = "with", value_name = "NAME:PATH=VALUE", value_parser = with)]
    pub with: Vec<With>,
}

impl Files {
    pub(crate) fn is_single(&self) -> bool {
        self.scenarios.len() < 2 && self.with.is_empty()
    }
}

/// Loads the rule sets to compare: the files in order, then the `--with` variants of the first. The
/// edits in `sets` apply to all. All share the first rule set's unit of value and, unless `seed` is
/// given, its seed.
///
/// # Errors
/// When there are fewer than two rule sets, or a scenario is invalid.
pub(crate) fn load_all(
    files: &Files,
    sets: &[Edit],
    seed: Option<u64>,
) -> Result<Vec<Alternative>, Failure> {
    if files.is_single() {
        let hint =
            "give a second file, or a variant of this one: `--with five:people.core.count=5`";
        return Err(Failure::wrong(
            "the command line",
            "one rule set",
            "two or more to compare",
            hint,
        ));
    }
    load_any(files, sets, seed)
}

/// Loads the rule sets like [`load_all`], but accepts a single rule set.
///
/// # Errors
/// What is wrong with a scenario.
pub(crate) fn load_any(
    files: &Files,
    sets: &[Edit],
    mut seed: Option<u64>,
) -> Result<Vec<Alternative>, Failure> {
    let names = variant_sources(files, sets);
    for folder in files.scenarios.iter().filter(|path| path.is_dir()) {
        if let Some(manifest) =
            Manifest::read(folder).ok().flatten().filter(|manifest| !manifest.is_current_model())
        {
            let folder = folder.display();
            let model = manifest.describe_model();
            messages::say(&format!(
                "note: {folder} holds results of {model}; its scenario is simulated again with the current model"
            ));
        }
    }

    let mut variants: Vec<Alternative> = Vec::new();
    for (at, (label, path, edits)) in names.into_iter().enumerate() {
        let (mut variant, warnings) = Alternative::load(
            label,
            path,
            &scenario::with_seed(&edits, seed),
            at >= files.scenarios.len(),
        )?;
        scenario::warn(&warnings);
        if let Some(first) = variants.first() {
            variant.share_defaults_with(first)?;
            warn_of_other_currency(first, &variant);
        }
        seed = Some(variant.scenario.seed);
        variants.push(variant);
    }

    for (idx, variant) in variants.iter().enumerate() {
        if variants[..idx].iter().any(|other| other.label == variant.label) {
            let found = format!("`{}` twice", variant.label);
            let expected = "distinct names";
            return Err(Failure::wrong(
                "the command line",
                &found,
                expected,
                "rename one of the files or variants",
            ));
        }
    }
    Ok(variants)
}

/// Checks the `[ranges]` of the first rule set, and warns of those of another file.
///
/// # Errors
/// What is wrong with that table.
pub(crate) fn check_ranges(variants: &[Alternative]) -> Result<(), Failure> {
    let first = &variants[0];
    if !first.scenario.ranges.is_empty() {
        Ranges::of(&variants.iter().map(|variant| variant.scenario.clone()).collect::<Vec<_>>())?;
    }
    let has_own = |it: &&Alternative| {
        !it.scenario.ranges.is_empty() && it.scenario.ranges != first.scenario.ranges
    };
    for Alternative { label, .. } in variants.iter().filter(has_own) {
        messages::say(&format!(
            "warning: [ranges] of `{label}` is not used; those of the first rule set, `{}`, apply to all",
            first.label
        ));
    }
    Ok(())
}

fn warn_of_other_currency(first: &Alternative, other: &Alternative) {
    if !other.scenario.shares_currency_with(&first.scenario) {
        let [one, other] =
            [first, other].map(|it| format!("`{}` is in {}", it.label, it.scenario.currency));
        messages::say(&format!(
            "warning: {one} and {other}, so sums of money and value delivered cannot be compared"
        ));
    }
}

/// Returns the label, the file and the edits of each rule set. A result folder stands for its
/// `scenario.toml`.
fn variant_sources(files: &Files, sets: &[Edit]) -> Vec<(String, PathBuf, Vec<Edit>)> {
    let stem = |path: &Path| path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let file =
        |path: &PathBuf| if path.is_dir() { path.join("scenario.toml") } else { path.clone() };
    let mut names: Vec<(String, PathBuf, Vec<Edit>)> =
        files.scenarios.iter().map(|path| (stem(path), file(path), sets.to_vec())).collect();
    for name in distinct(files.with.iter().map(|with| &with.name)) {
        let own = files.with.iter().filter(|with| with.name == *name).map(|with| &with.edit);
        names.push((name.clone(), names[0].1.clone(), sets.iter().chain(own).cloned().collect()));
    }
    names
}
