//! `folkmoot new`: a scenario to start from, comments and all.

use super::specimens::{self, SHELVES};
use super::telling::wrapped_after;
use super::{Failure, figures, talk};
use crate::plan::STARTER;
use crate::scenario::{Preset, nearest_or_all};
use std::fs::File;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new --list                   what there is to start from
  folkmoot new partnership              writes partnership.toml here
  folkmoot new partnership ours.toml    writes ours.toml; a file that is there is never overwritten
  folkmoot new recall                   a small scenario that shows one rule
  folkmoot new --experiment             writes experiment.toml, which sweeps partnership.toml
  folkmoot new --experiment ours.toml   the same under another name";

/// Write a scenario or an experiment to start from
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Name of the preset
    #[arg(required_unless_present_any = ["list", "experiment"])]
    preset: Option<String>,
    /// Where to write it [default: the preset's name with .toml, here]
    path: Option<PathBuf>,
    /// List the presets
    #[arg(long, conflicts_with_all = ["preset", "path"])]
    list: bool,
    /// Write an experiment for `folkmoot sweep`, comments and all [default path: experiment.toml]
    #[arg(long, value_name = "PATH", num_args = 0..=1, default_missing_value = "experiment.toml")]
    #[arg(conflicts_with_all = ["preset", "path", "list"])]
    experiment: Option<PathBuf>,
}

/// Does what the arguments say.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    if let Some(path) = &args.experiment {
        write_new(STARTER, path)?;
        let scenario = path.with_file_name("partnership.toml");
        let (shown, scenario) = (path.display(), scenario.display());
        talk::say(&format!("wrote {shown}; it sweeps {scenario}, which `folkmoot new partnership {scenario}` writes"));
        talk::say(&format!("hint: `folkmoot sweep {shown} --dry-run` says what it would run"));
        return Ok(ExitCode::SUCCESS);
    }
    let Some(name) = &args.preset else {
        return talk::print(&SHELVES.map(shelf).join("\n"));
    };
    let path = args.path.clone().unwrap_or_else(|| PathBuf::from(format!("{name}.toml")));
    let Some(preset) = specimens::all().find(|preset| preset.name == name) else {
        let near = nearest_or_all(name, &specimens::all().map(|preset| preset.name).collect::<Vec<_>>());
        let hint = near.as_deref().filter(|hint| hint.ends_with('?')).unwrap_or("`folkmoot new --list` names them");
        return Err(Failure::wrong("the command line", &format!("`{name}`"), "a scenario that comes with Folkmoot", hint));
    };
    write_new(preset.text, &path)?;
    talk::say(&format!("wrote {}; `folkmoot run {}` runs it", path.display(), path.display()));
    Ok(ExitCode::SUCCESS)
}

/// Presets under their heading, each with the rule that it shows or else the question that it asks.
fn shelf((heading, presets): (&str, &[Preset])) -> String {
    let line = |preset: &Preset| {
        let whose = figures::behind(", after ", preset.tag("after").unwrap_or_default());
        let about = format!("{}{whose}", preset.tag("# Shows").unwrap_or(preset.question()));
        wrapped_after(&format!("  {:19} ", preset.name), &about, &" ".repeat(22))
    };
    format!("{heading}\n{}", presets.iter().map(line).collect::<String>())
}

/// Writes a new file. One that is already there is left alone.
fn write_new(text: &str, path: &Path) -> Result<(), Failure> {
    let refused = |error: io::Error| {
        let place = path.display().to_string();
        match error.kind() {
            ErrorKind::AlreadyExists => {
                let hint = "name another file, or take that one away";
                Failure::wrong(&place, "a file that is already there", "a new file", hint)
            }
            _ => Failure::machine(&place, &format!("could not write: {error}"), "name another place"),
        }
    };
    File::create_new(path).and_then(|mut file| file.write_all(text.as_bytes())).map_err(refused)
}
