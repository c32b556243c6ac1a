//! The short help, which `-h` and a bare `folkmoot` print.
//!
//! It is cut from the full help on request, so `--help`, completions and manual pages stay whole.

use clap::Command;
use std::ffi::OsString;

/// The commands that a newcomer needs, and where to go from there.
const FIRST_STEPS: &str = "  new      Write a scenario to start from
  run      Simulate it: who holds power, and how much gets done
  compare  Compare it with other rules
  stress   Find who could take the money, and a remedy
  sweep    Try many settings, and plot power against throughput

Try: folkmoot new partnership
     folkmoot run partnership.toml

In a browser:        folkmoot serve
A page for a board:  folkmoot brief NOW.toml PROPOSED.toml";

/// The options that the short help of every command leaves out.
const RARE_OPTIONS: [&str; 7] =
    ["format", "plots", "series", "supervised", "threads", "time-limit", "under"];

/// Commands, each with further options that its short help leaves out.
const RARE_OPTIONS_BY_COMMAND: [(&str, &[&str]); 5] = [
    ("discover", &["alpha", "hold-out", "min-mass"]),
    ("plot", &["front", "worlds"]),
    ("power", &["columns", "names", "only", "repeats"]),
    ("stress", &["honest", "moves"]),
    ("sweep", &["shard", "slurm", "slurm-time"]),
];

const N_EXAMPLES: usize = 2;

/// Returns whether the arguments ask for the short help. The first of `-h` and `--help` counts.
pub(crate) fn is_wanted(arguments: &[OsString]) -> bool {
    let flag = arguments.iter().find(|word| *word == "-h" || *word == "--help");
    arguments.is_empty() || flag.is_some_and(|flag| flag == "-h")
}

/// Shortens the help of the program and of each command. They accept the same arguments as before.
pub(crate) fn shorten(program: Command) -> Command {
    let n_commands = program.get_subcommands().count();
    let template = format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{FIRST_STEPS}\n\
         All {n_commands} commands:     folkmoot --help"
    );
    program.help_template(template).mut_subcommands(shorten_command)
}

fn shorten_command(command: Command) -> Command {
    let name = command.get_name().to_owned();
    let notes = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let ending = format!(
        "Examples:\n{}\n`folkmoot {name} --help` has all options, examples and notes.",
        first_examples(&name, &notes)
    );
    command.after_help(ending).mut_args(|arg| {
        let is_hidden = arg.get_long().is_some_and(|option| is_rare(&name, option));
        arg.hide_short_help(is_hidden)
    })
}

fn is_rare(command: &str, option: &str) -> bool {
    RARE_OPTIONS.contains(&option)
        || RARE_OPTIONS_BY_COMMAND
            .iter()
            .any(|(name, options)| *name == command && options.contains(&option))
}

/// Returns the first examples in `notes` that call the command, with the lines that continue them.
fn first_examples(command: &str, notes: &str) -> String {
    let mut entries: Vec<String> = Vec::new();
    for line in notes.lines() {
        let line = format!("{line}\n");
        match entries.last_mut() {
            Some(last) if last.ends_with("\\\n") => last.push_str(&line),
            _ => entries.push(line),
        }
    }
    let call = format!("  folkmoot {command}");
    entries.into_iter().filter(|entry| entry.starts_with(&call)).take(N_EXAMPLES).collect()
}
