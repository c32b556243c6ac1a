//! `folkmoot new`: a scenario to start from, comments and all.

use super::{Failure, figures, talk};
use crate::plan::STARTER;
use crate::scenario::PRESETS;
use std::fs::File;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new --list                   what there is to start from
  folkmoot new partnership              writes partnership.toml here
  folkmoot new partnership ours.toml    writes ours.toml; a file that is there is never overwritten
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
        let presets = PRESETS.iter().map(|preset| [preset.name, preset.question()].map(str::to_owned));
        return talk::print(&figures::aligned(presets));
    };
    let path = args.path.clone().unwrap_or_else(|| PathBuf::from(format!("{name}.toml")));
    let Some(preset) = PRESETS.iter().find(|preset| preset.name == name) else {
        let known = PRESETS.iter().map(|preset| format!("`{}`", preset.name)).collect::<Vec<_>>().join(", ");
        let hint = "`folkmoot new --list` says what each asks";
        return Err(Failure::wrong("the command line", &format!("`{name}`"), &format!("one of {known}"), hint));
    };
    write_new(preset.text, &path)?;
    talk::say(&format!("wrote {}; `folkmoot run {}` runs it", path.display(), path.display()));
    Ok(ExitCode::SUCCESS)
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
