//! Formats command-line errors like all other errors: what was expected, what was found and one
//! hint.

use crate::cli::Failure;
use clap::CommandFactory;
use clap::error::{ContextKind, ContextValue, ErrorKind};

/// Commands, some with their arguments, and other names that users may try.
const COMMAND_SYNONYMS: [(&str, &str); 13] = [
    ("run", "simulate sim start exec execute go"),
    ("new", "init create example list"),
    ("check", "lint test"),
    ("sweep", "experiment grid"),
    ("summarize", "analyse analyze report results"),
    ("plot", "graph chart"),
    ("trace", "story"),
    ("compare", "diff"),
    (
        "sensitivity SCENARIO --rules",
        "optimize optimise optimizer optimiser suggest improve recommend search tune better",
    ),
    ("sensitivity SCENARIO --rules --front", "pareto front"),
    (
        "stress",
        "attack attacks adversary exploit fraud theft capture redteam red-team remedy remedies",
    ),
    ("stress SCENARIO --goal tactics", "bloc blocs tactics coalition coalitions faction factions"),
    ("serve", "workbench gui ui web browser"),
];

/// Converts an error of clap into a failure with a hint. `verb` is the first word of the command
/// line.
pub(crate) fn failure(error: &clap::Error, verb: Option<&str>) -> Failure {
    let part = |kind| context_text(error, kind);
    let argument = part(ContextKind::InvalidArg).unwrap_or_default();
    let help = format!(
        "see `folkmoot {}--help`",
        verb.map_or_else(String::new, |verb| format!("{verb} "))
    );
    let line = |found: &str, expected: &str, hint: &str| {
        Failure::wrong("the command line", found, expected, hint)
    };

    match error.kind() {
        ErrorKind::InvalidSubcommand => {
            unknown_command(&part(ContextKind::InvalidSubcommand).unwrap_or_default())
        }
        ErrorKind::UnknownArgument
            if argument.starts_with('-') && argument.parse::<f64>().is_ok() =>
        {
            line(
                &format!("`{argument}`"),
                "a number of at least 0",
                "no option takes a negative number",
            )
        }
        ErrorKind::UnknownArgument if argument.ends_with(".toml") => {
            let hint =
                "give one file at a time; `folkmoot compare a.toml b.toml` takes several scenarios";
            line(&format!("`{argument}`"), "no more files", hint)
        }
        // Every report says "runs".
        ErrorKind::UnknownArgument if argument == "--runs" && verb == Some("stress") => {
            Failure::unknown("option", &argument, "did you mean `--search-runs` or `--replicates`?")
        }
        ErrorKind::UnknownArgument if argument == "--runs" && has_replicates(verb) => {
            Failure::unknown("option", &argument, "did you mean `--replicates`?")
        }
        ErrorKind::UnknownArgument if argument.starts_with('-') => {
            let near =
                part(ContextKind::SuggestedArg).map(|near| format!("did you mean `{near}`?"));
            Failure::unknown("option", &argument, &near.unwrap_or(help))
        }
        ErrorKind::UnknownArgument => {
            let hint =
                "put a value that contains spaces in quotes, as in `--set 'horizon=2 years'`";
            line(&format!("`{argument}`"), "no more arguments", hint)
        }
        ErrorKind::MissingRequiredArgument => {
            line("none", &format!("`{argument}`"), &usage_hint(error).unwrap_or(help))
        }
        ErrorKind::ArgumentConflict => {
            let other = part(ContextKind::PriorArg).unwrap_or_else(|| "another option".to_owned());
            let found = if other == argument {
                "it twice".to_owned()
            } else {
                format!("it together with `{other}`")
            };
            Failure::wrong(
                &argument,
                &found,
                &format!("`{argument}` on its own"),
                "remove one of the two",
            )
        }
        ErrorKind::InvalidValue | ErrorKind::ValueValidation | ErrorKind::TooManyValues => {
            invalid_value(error, &argument, help)
        }
        _ => {
            let text = error.to_string();
            line(
                text.lines().next().unwrap_or_default().trim_start_matches("error: "),
                "a valid command line",
                &help,
            )
        }
    }
}

/// Returns whether a command takes `--replicates`.
fn has_replicates(verb: Option<&str>) -> bool {
    let program = crate::cli::CommandLine::command();
    let command = verb.and_then(|verb| program.find_subcommand(verb));
    command.is_some_and(|it| it.get_arguments().any(|own| own.get_long() == Some("replicates")))
}

/// Reports a first word that is no command: it may be a file, or another program's name for a
/// command.
fn unknown_command(word: &str) -> Failure {
    let called = word.to_lowercase();
    let hint = match COMMAND_SYNONYMS
        .iter()
        .find(|(_, others)| others.split(' ').any(|other| other == called))
    {
        _ if word.ends_with(".toml") => {
            format!("`folkmoot run {word}` runs a scenario, `folkmoot sweep {word}` an experiment")
        }
        Some((verb, _)) => format!("`folkmoot {verb}` does that"),
        None => {
            let verbs = <crate::cli::CommandLine as clap::CommandFactory>::command();
            let verbs: Vec<&str> = verbs.get_subcommands().map(clap::Command::get_name).collect();
            folkmoot_engine::scenario::nearest_or_all(word, &verbs).unwrap_or_default()
        }
    };
    Failure::unknown("command", word, &hint)
}

/// Returns the failure for a value that an option does not take.
fn invalid_value(error: &clap::Error, argument: &str, help: String) -> Failure {
    let found = context_text(error, ContextKind::InvalidValue)
        .map_or_else(|| "none".to_owned(), |value| format!("`{value}`"));
    let source = std::error::Error::source(error).map(ToString::to_string).unwrap_or_default();
    let expected =
        match (context_text(error, ContextKind::ValidValue), source.strip_prefix("expected ")) {
            (Some(values), _) => format!("one of `{values}`"),
            (None, Some(expected)) => expected.to_owned(),
            (None, None) if source.contains("digit") || source.contains("number") => {
                "a whole number".to_owned()
            }
            (None, None) if source.contains("not in") => {
                source.rsplit("not in ").next().map_or(source.clone(), describe_range)
            }
            (None, None) => "a value".to_owned(),
        };
    Failure::wrong(argument, &found, &expected, &help)
}

/// Words a range of whole numbers that clap writes as `1..` or `1..=9`.
fn describe_range(range: &str) -> String {
    match range.split_once("..") {
        Some((low, "" | "=18446744073709551615")) => format!("a whole number from {low}"),
        Some((low, high)) => {
            format!("a whole number from {low} to {}", high.trim_start_matches('='))
        }
        None => format!("a number in {range}"),
    }
}

fn usage_hint(error: &clap::Error) -> Option<String> {
    let usage = context_text(error, ContextKind::Usage)?;
    usage
        .lines()
        .find_map(|line| line.trim().strip_prefix("Usage: "))
        .map(|line| format!("write `{line}`"))
}

fn context_text(error: &clap::Error, kind: ContextKind) -> Option<String> {
    let value = error.get(kind)?;
    let text = if let ContextValue::Strings(values) = value {
        values.join("`, `")
    } else {
        value.to_string()
    };
    Some(text).filter(|text| !text.is_empty())
}
