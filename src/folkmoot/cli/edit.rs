//! `folkmoot edit`: changes values in a scenario file and keeps everything else.

use super::scenario::{self, Edit};
use super::{Failure, Output, messages};
use folkmoot_engine::scenario::Scenario;
use folkmoot_workbench::edit::{Preview, TextFile, apply};
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot edit partnership.toml --set people.core.count=5 --dry-run   show the change only
  folkmoot edit partnership.toml \\
      --set 'decisions.operational.route.review.optimistic.window=\"7 days\"'
  folkmoot edit partnership.toml --set 'audit={ every = \"1 year\" }'    add a rule
  folkmoot edit partnership.toml --set exit=none                       remove a rule

An edit means the same as the `--set` of other commands. Comments, layout and line endings are kept,
and so is a code page that can hold the new text; any other file becomes UTF-8. The file is replaced
atomically, and only if the result is a valid scenario. A note points to any comment, `title` or
`question` that still mentions an old value.

With --json: {lines: [{sign, line, text}], mentions: [{line, value, message}]}
or {error: {place, found, expected, hint}}.";

/// Change values in a scenario file, keeping its comments and layout
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// The scenario file
    scenario: PathBuf,
    /// Write the value at a dotted path; may be repeated
    #[arg(long = "set", required = true, value_name = "PATH=VALUE", value_parser = scenario::edit)]
    sets: Vec<Edit>,
    /// Show the changed lines, and leave the file as it is
    #[arg(long)]
    dry_run: bool,
    /// Print one JSON object instead of text
    #[arg(long)]
    json: bool,
}

/// Edits the file and prints the changed lines.
///
/// # Errors
/// When an edit or its result is invalid, or the file cannot be written.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    let name = args.scenario.display().to_string();
    // If another command changes the file first, the edits are applied again to what it wrote.
    let (preview, warnings) = loop {
        let mut file = TextFile::read(&args.scenario)?;
        // Errors in an edit point at the command line only this way.
        let (_, warnings) = Scenario::load_text(&args.scenario, &file.text, &args.sets)?;
        let text = apply(&name, &file.text, &args.sets)?;
        Scenario::load_text(&args.scenario, &text, &[])?;
        let preview = Preview::new(&file.text, &text);
        let seen = file.bytes().to_vec();
        if preview.lines.is_empty()
            || args.dry_run
            || file.write_if_unchanged(&text, Some(&seen))?
        {
            break (preview, warnings);
        }
    };

    scenario::warn(&warnings);
    let status = if preview.lines.is_empty() {
        format!("{name} has these values already")
    } else if args.dry_run {
        format!("{name} is unchanged; omit --dry-run to write it")
    } else {
        format!("wrote {name}")
    };

    let lines = || {
        preview
            .lines
            .iter()
            .map(|line| format!("{:>4} {} {}\n", line.line, line.sign, line.text))
            .collect()
    };
    Output::new(args.json, lines, || &preview).print()?;

    preview
        .mentions
        .iter()
        .for_each(|mention| messages::say(&format!("note: {}", mention.message)));
    messages::say(&status);
    Ok(())
}
