//! Loads the scenario named on the command line, applies edits and prints warnings once.

use crate::cli::{Failure, messages};
use crate::report::command_line::honest_edits;
use clap::{Arg, ArgAction, ArgMatches, Command};
use folkmoot_engine::scenario::{Problem, Scenario};
use std::path::Path;

pub(crate) use crate::report::command_line::{Edit, with_seed};

/// The edits of `--set`, followed by those of `--honest` and of `--under`, which sets the scenario
/// key `under`.
pub(crate) struct EditOptions(Vec<Edit>);

impl EditOptions {
    /// Returns whether `--honest` is among the options.
    pub(crate) fn is_honest(&self) -> bool {
        self.array_windows().any(|pair| *pair == honest_edits())
    }

    /// Returns the option that gave the first edit.
    pub(crate) fn first_flag(&self) -> &'static str {
        match self.first() {
            Some((path, _)) if path == "under" => "--under",
            _ if self.starts_with(&honest_edits()) => "--honest",
            _ => "--set",
        }
    }
}

impl std::ops::Deref for EditOptions {
    type Target = [Edit];

    fn deref(&self) -> &[Edit] {
        &self.0
    }
}

impl<'e> IntoIterator for &'e EditOptions {
    type Item = &'e Edit;
    type IntoIter = std::slice::Iter<'e, Edit>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

impl clap::Args for EditOptions {
    fn augment_args(command: Command) -> Command {
        let option =
            |name, value| Arg::new(name).long(name).value_name(value).action(ArgAction::Append);
        let set = "Override the scenario value at a dotted path; may be repeated";
        let under = "Freeze the rules and members as they are under these changes and their prerequisites; `none` for day 0";
        command
            .arg(option("set", "PATH=VALUE").value_parser(edit).help(set))
            .arg(
                Arg::new("honest")
                    .long("honest")
                    .action(ArgAction::SetTrue)
                    .help("Remove the adversary: nobody is dishonest"),
            )
            .arg(option("under", "CHANGE,...").value_parser(change_names).help(under))
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl clap::FromArgMatches for EditOptions {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let under = matches.get_many::<String>("under").map(|names| {
            let names = names.cloned().collect::<Vec<_>>().join(",");
            // A name such as `2027` must not be read as a number.
            let is_toml = toml::de::DeValue::parse(&names).is_ok();
            (
                "under".to_owned(),
                if is_toml { toml::Value::String(names).to_string() } else { names },
            )
        });
        let honest = matches.get_flag("honest").then(honest_edits).into_iter().flatten();
        Ok(EditOptions(
            matches
                .get_many::<Edit>("set")
                .into_iter()
                .flatten()
                .cloned()
                .chain(honest)
                .chain(under)
                .collect(),
        ))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|edits| *self = edits)
    }
}

fn change_names(text: &str) -> Result<String, &'static str> {
    let is_blank = text.split(',').all(|name| name.trim().is_empty());
    if is_blank {
        Err("expected the names of changes, or `none` for day 0")
    } else {
        Ok(text.trim().to_owned())
    }
}

/// Reads the `PATH=VALUE` of `--set`.
///
/// # Errors
/// When there is no `=` or nothing before it.
pub(crate) fn edit(text: &str) -> Result<Edit, String> {
    match text.split_once('=') {
        Some((path, value)) if !path.trim().is_empty() => {
            Ok((path.trim().to_owned(), value.trim().to_owned()))
        }
        _ => Err("expected PATH=VALUE, such as `people.core.count=5`".to_owned()),
    }
}

/// Loads a scenario with its edits, and prints its warnings.
///
/// # Errors
/// What is wrong with it, with place and hint.
pub(crate) fn load(path: &Path, edits: &[Edit]) -> Result<Scenario, Failure> {
    folkmoot_workbench::edit::refuse_page(path)?;
    let (scenario, warnings) = Scenario::load_with(path, edits)?;
    warn(&warnings);
    Ok(scenario)
}

/// Prints warnings and notes to standard error.
pub(crate) fn warn(warnings: &[Problem]) {
    warnings
        .iter()
        .for_each(|warning| messages::say_rendered(warning.render(messages::colour()).trim_end()));
}
