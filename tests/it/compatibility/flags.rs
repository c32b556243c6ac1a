//! Every argument and flag of commit 4d92d106 is still offered, with its short form, value name and listed values.

use std::collections::BTreeMap;
use std::process::Command;

/// One line per argument: `SUBCOMMAND SYNTAX`, then `(-s)` for a short form and `= a|b` for listed values.
const RELEASED: &str = include_str!("flags-4d92d106.txt");

#[derive(Debug)]
struct Argument {
    /// As the help writes it: `<SCENARIO>`, `--out <DIR>`, `--experiment [<PATH>]`.
    syntax: String,
    short: Option<String>,
    values: Vec<String>,
}

impl Argument {
    fn from_list(line: &str) -> Argument {
        let (line, values) = line
            .split_once(" = ")
            .map_or((line, Vec::new()), |(line, values)| (line, values.split('|').map(String::from).collect()));
        let short = line.strip_suffix(')').and_then(|line| line.split_once(" ("));
        Argument {
            syntax: short.map_or(line, |(syntax, _)| syntax).to_owned(),
            short: short.map(|(_, short)| short.to_owned()),
            values,
        }
    }

    /// Parses one entry of the short help, without its indentation.
    fn from_help(entry: &str) -> Argument {
        let head = entry.split("  ").next().unwrap_or_default().trim_end();
        let (short, syntax) = head
            .split_once(", --")
            .map_or((None, head.to_owned()), |(short, long)| (Some(short.to_owned()), format!("--{long}")));
        let text = entry.split_whitespace().collect::<Vec<_>>().join(" ");
        let listed = text.split_once("[possible values: ").and_then(|(_, rest)| rest.split_once(']'));
        Argument {
            syntax,
            short,
            values: listed.map_or(Vec::new(), |(values, _)| values.split(", ").map(String::from).collect()),
        }
    }

    fn is_positional(&self) -> bool {
        !self.syntax.starts_with('-')
    }

    fn accepts_all_of(&self, old: &Argument) -> bool {
        let keeps_values = old.values.iter().all(|value| self.values.contains(value));
        [old.syntax.clone(), format!("{}...", old.syntax)].contains(&self.syntax)
            && (old.short.is_none() || self.short == old.short)
            && keeps_values
    }
}

/// Returns the arguments that `-h` lists for a subcommand, in order.
fn offered(subcommand: &str) -> Vec<Argument> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_folkmoot"));
    let output = command.args((subcommand != "(top)").then_some(subcommand)).arg("-h").output().expect("the program starts");
    assert!(output.status.success(), "{subcommand}: {output:?}");
    let mut entries: Vec<String> = Vec::new();
    for line in String::from_utf8_lossy(&output.stdout).lines() {
        let text = line.trim_start();
        // Entries are indented by two or six spaces, and the lines that continue them by more.
        match (line.len() - text.len(), entries.last_mut()) {
            (2 | 6, _) if text.starts_with(['-', '<', '[']) => entries.push(text.to_owned()),
            (7.., Some(entry)) => entry.push_str(line),
            _ => {}
        }
    }
    entries.iter().map(|entry| Argument::from_help(entry)).collect()
}

#[test]
fn every_released_argument_is_still_offered() {
    let mut released: BTreeMap<&str, Vec<Argument>> = BTreeMap::new();
    for line in RELEASED.lines() {
        let (subcommand, argument) = line.split_once(' ').expect("a subcommand and an argument");
        released.entry(subcommand).or_default().push(Argument::from_list(argument));
    }
    assert_eq!(released.len(), 29);
    let mut broken = Vec::new();
    for (subcommand, arguments) in released {
        let (positionals, flags): (Vec<_>, Vec<_>) = offered(subcommand).into_iter().partition(Argument::is_positional);
        let mut positionals = positionals.iter();
        for old in arguments {
            let is_kept = if old.is_positional() {
                positionals.next().is_some_and(|new| new.accepts_all_of(&old))
            } else {
                flags.iter().any(|new| new.accepts_all_of(&old))
            };
            broken.extend((!is_kept).then(|| format!("{subcommand}: {old:?}")));
        }
        broken.extend(
            positionals.filter(|new| new.syntax.starts_with('<')).map(|new| format!("{subcommand}: now requires {new:?}")),
        );
    }
    assert!(broken.is_empty(), "{broken:#?}");
}
