//! The full top-level help, which lists the commands by task.

use crate::cli::trace_text::wrapped_after;
use clap::Command;

/// Headings, each with its commands in the order of the listing.
const COMMAND_GROUPS: [(&str, &[&str]); 7] = [
    ("Start", &["serve", "new"]),
    ("Write a scenario", &["edit", "rules", "check", "explain"]),
    ("Evaluate rule sets", &["run", "power", "compare", "brief", "stress", "trace"]),
    ("Run experiments", &["sweep", "merge", "summarize", "sensitivity", "discover", "plot"]),
    ("Use minutes or a voting record", &["import", "recount", "fit", "backtest"]),
    ("Reproduce", &["replay", "verify", "validate"]),
    ("Reference and shell", &["metrics", "completions", "man"]),
];

/// Replaces clap's flat list of commands, which cannot have headings, with one list per group.
pub(crate) fn group_commands(program: Command) -> Command {
    let style = *program.get_styles().get_header();
    let heading = |text: &str| format!("{}{text}:{}\n", style.render(), style.render_reset());
    let width =
        program.get_subcommands().map(|command| command.get_name().len()).max().unwrap_or(0);
    let entry = |name: &&str| {
        let about = program
            .find_subcommand(name)
            .and_then(Command::get_about)
            .map(ToString::to_string)
            .unwrap_or_default();
        wrapped_after(&format!("  {name:width$}  "), &about, &" ".repeat(width + 4))
    };
    let groups = COMMAND_GROUPS
        .map(|(title, names)| heading(title) + &names.iter().map(entry).collect::<String>());
    let listing = groups.join("\n")
        + "\n`folkmoot help COMMAND` shows the options and examples of a command.";
    let template = [
        "{about-with-newline}\n{usage-heading} {usage}\n\n{before-help}",
        &heading("Options"),
        "{options}{after-help}",
    ];
    program.before_help(listing).help_template(template.concat())
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn every_command_is_in_exactly_one_group() {
        let program = crate::cli::CommandLine::command();
        let mut commands: Vec<&str> = program.get_subcommands().map(Command::get_name).collect();
        let mut listed: Vec<&str> =
            COMMAND_GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        commands.sort_unstable();
        listed.sort_unstable();
        assert_eq!(listed, commands);
    }
}
