//! `folkmoot new`: writes a shipped scenario or experiment, with its comments.

use super::shipped::{self, FILES, Kind, SECTIONS, Shipped};
use super::trace_text::wrapped_after;
use super::{Failure, NewFiles, messages, number_format};
use folkmoot_engine::scenario::{PRESETS, Preset, nearest_or_all};
use folkmoot_runs::folder::folder_and_name;
use folkmoot_runs::plan::STARTER;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  folkmoot new --list                     list all shipped files
  folkmoot new partnership                writes partnership.toml here
  folkmoot new partnership ours.toml      writes ours.toml; never overwrites a file
  folkmoot new recall                     a small scenario that shows one rule
  folkmoot new beanstalk_experiment       an experiment, with its scenario beanstalk.toml
  folkmoot new --experiment               a template, experiment.toml, for partnership.toml
  folkmoot new --experiment window.toml   the template under another name
  folkmoot new --votes                    votes.csv, an invented record for `folkmoot import`";

/// Write a scenario or an experiment to start from
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// Name of a shipped scenario, experiment or file of limits; an experiment is written together
    /// with its scenarios
    #[arg(required_unless_present_any = ["list", "experiment", "votes"])]
    preset: Option<String>,
    /// The file to write [default: PRESET.toml in the current folder]
    path: Option<PathBuf>,
    /// List the shipped files
    #[arg(long, conflicts_with_all = ["preset", "path"])]
    list: bool,
    /// Write a commented experiment template for `folkmoot sweep` [default path: experiment.toml]
    #[arg(long, value_name = "PATH", num_args = 0..=1, default_missing_value = "experiment.toml")]
    #[arg(conflicts_with_all = ["preset", "path", "list"])]
    experiment: Option<PathBuf>,
    /// Write the ballots of an invented cooperative, to try `folkmoot import` on
    /// [default path: votes.csv]
    #[arg(long, value_name = "PATH", num_args = 0..=1, default_missing_value = "votes.csv")]
    #[arg(conflicts_with_all = ["preset", "path", "list", "experiment"])]
    votes: Option<PathBuf>,
}

/// Runs `folkmoot new`: writes a shipped file or a template, or lists the shipped files.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    if let Some(path) = &args.votes {
        write_new_files(path, include_str!("records/votes.csv"), &[])?;
        messages::say(&format!(
            "wrote {0}; `folkmoot import {0} --out record` reads it",
            path.display()
        ));
        return Ok(());
    }

    if let Some(path) = &args.experiment {
        write_new_files(path, STARTER, &[])?;
        let scenario = path.with_file_name("partnership.toml");
        let shown = path.display();
        let scenario = scenario.display();
        messages::say(&format!(
            "wrote {shown}; it sweeps {scenario}, which `folkmoot new partnership {scenario}` writes"
        ));
        messages::say(&format!("hint: `folkmoot sweep {shown} --dry-run` shows what it would run"));
        return Ok(());
    }

    let Some(name) = &args.preset else {
        let sections =
            SECTIONS.map(|(folder, kind, heading)| render_section(folder, kind, heading));
        return messages::print(&sections.join("\n"));
    };
    let Some(file) = shipped::find_by_name(name) else {
        let near =
            nearest_or_all(name, &FILES.iter().map(|file| file.preset.name).collect::<Vec<_>>());
        let hint = near
            .as_deref()
            .filter(|hint| hint.ends_with('?'))
            .unwrap_or("`folkmoot new --list` lists them");
        let expected = "a scenario or experiment that comes with Folkmoot";
        return Err(Failure::wrong("the command line", &format!("`{name}`"), expected, hint));
    };

    let path = args.path.clone().unwrap_or_else(|| PathBuf::from(file.file_name()));
    write_new_files(
        &path,
        &file.text(),
        &file.scenarios().into_iter().map(|(_, scenario)| scenario).collect::<Vec<_>>(),
    )?;

    let shown = path.display();
    messages::say(&match file.kind() {
        Kind::Scenario => format!("wrote {shown}; `folkmoot run {shown}` runs it"),
        Kind::Experiment => format!("wrote {shown}; `folkmoot sweep {shown}` runs it"),
        Kind::Limits => format!(
            "wrote {shown}; `folkmoot stress SCENARIO --gate {shown}` checks a scenario against it"
        ),
    });
    Ok(())
}

/// Returns whether the scenario of an experiment must be written next to it. An existing one is
/// kept, since the user may have edited it.
fn is_missing(scenario: &Shipped, experiment: &Path) -> Result<bool, Failure> {
    let path = experiment.with_file_name(scenario.file_name());
    let shown = path.display().to_string();
    if path.file_name() == experiment.file_name() {
        let found = "the name of the scenario that the experiment needs";
        return Err(Failure::wrong(
            &shown,
            found,
            "a name for the experiment",
            "choose another file name",
        ));
    }
    if path.is_file()
        && !folkmoot_scenario_file::input::Limit::TOML
            .read(&path)
            .is_ok_and(|old| old == scenario.text().as_bytes())
    {
        messages::say(&format!(
            "warning: the experiment will use the existing {shown}, which differs from the shipped one"
        ));
    }
    Ok(!path.is_file())
}

/// Lists a folder's files under its heading, each with the rule that it shows or else the question
/// that it asks.
fn render_section(folder: &'static str, kind: Kind, heading: &str) -> String {
    let mut presets: Vec<&Preset> = shipped::in_folder(folder).collect();
    // The order that suits a newcomer: the headline comparison, then `PRESETS`.
    let order = [
        &[
            "partnership",
            "partnership_budgets",
            "partnership_recall",
            "funder_approval",
            "funder_control",
        ][..],
        &PRESETS.map(|preset| preset.name),
    ]
    .concat();
    presets.sort_by_key(|preset| {
        order.iter().position(|name| *name == preset.name).unwrap_or(order.len())
    });
    let width = presets.iter().map(|preset| preset.name.len()).fold(19, usize::max);
    let line = |preset: &Preset| {
        let whose = number_format::prefixed(", after ", preset.tag("after").unwrap_or_default());
        let purpose = if kind == Kind::Limits {
            "How much damage is acceptable for a given attack budget?"
        } else {
            preset.question()
        };
        let about = format!("{}{whose}", preset.tag("# Shows").unwrap_or(purpose));
        wrapped_after(&format!("  {:width$} ", preset.name), &about, &" ".repeat(width + 3))
    };
    format!("{heading}\n{}", presets.into_iter().map(line).collect::<String>())
}

/// Writes a new file into a folder that exists, together with those of its scenarios that are
/// missing.
fn write_new_files(path: &Path, text: &str, scenarios: &[&Shipped]) -> Result<(), Failure> {
    let (folder, name) = folder_and_name(path);
    let hint = "choose another file name, or remove the existing file";
    if let Err(error) = std::fs::metadata(folder.join(".")) {
        return Err(Failure::machine(
            &path.display().to_string(),
            &format!("could not write: {error}"),
            "choose another path",
        ));
    }
    NewFiles::claim(folder, &[name], false, hint)?;

    let mut names = vec![name.to_owned()];
    let mut texts = vec![text.to_owned()];
    for scenario in scenarios {
        if is_missing(scenario, path)? {
            names.push(scenario.file_name().into());
            texts.push(scenario.text());
        }
    }

    NewFiles::claim(folder, &names, false, hint)?
        .write(&texts.iter().map(String::as_bytes).collect::<Vec<_>>())?;
    names[1..].iter().for_each(|name| {
        messages::say(&format!("wrote {} for the experiment", folder.join(name).display()))
    });
    Ok(())
}
