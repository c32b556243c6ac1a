//! `folkmoot explain`: describes a rule set, or the differences between two, in plain English. Nothing is run.

mod annex;
mod changes;
mod defaults;
mod text;

use super::scenario::{Edit, edit, load};
use super::{Failure, Output};
use crate::folder::MANIFEST;
use crate::scenario::Scenario;
use crate::story::constitution::{Chapter, Prospect, chapters, prospects};
use annex::{Annex, AnnexArgs};
use serde::Serialize;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new board_approval
  folkmoot explain partnership.toml                         the rules, their timing, who decides
  folkmoot explain partnership.toml board_approval.toml     what changes, and who gains power
  folkmoot explain partnership.toml --markdown > rules.md   numbered articles to adopt
  folkmoot explain partnership.toml --odd > model.md        a model description (ODD protocol)
  folkmoot explain partnership.toml --out rules             write all of these to a folder";

/// Describe a rule set in plain English, or list the differences between two
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The scenario file
    scenario: PathBuf,
    /// A second scenario file: list what changes from the first to the second
    other: Option<PathBuf>,
    /// Override the scenario key at a dotted path (in the second scenario, if there are two); may be repeated
    #[arg(long = "set", value_name = "PATH=VALUE", value_parser = edit)]
    sets: Vec<Edit>,
    /// Print numbered articles that an organisation can adopt
    #[arg(long, conflicts_with = "json")]
    markdown: bool,
    #[command(flatten)]
    annex: AnnexArgs,
    /// Also write the texts and the diagram into this folder
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Print one JSON object: {name, chapters, prospects, annex}, or for two scenarios {before, after, changes, shifts},
    /// or {error: {place, found, expected, hint}}
    #[arg(long)]
    pub json: bool,
}

/// One rule set, read back.
#[derive(Serialize)]
struct Explanation<'s> {
    name: &'s str,
    chapters: Vec<Chapter>,
    prospects: Vec<Prospect>,
    annex: &'s Annex,
}

/// Does what the arguments say.
pub fn run(args: &Args) -> Result<ExitCode, Failure> {
    if let Some(folder) = args.out.as_ref().filter(|folder| folder.join(MANIFEST).exists()) {
        let found = format!("the results in `{}`", folder.display());
        return Err(Failure::wrong("--out", &found, "a folder without simulation results", "name another folder"));
    }
    if let Some(option) = args.markdown.then_some("--markdown").or(args.annex.option()).filter(|_| args.other.is_some()) {
        let hint =
            format!("`{option}` describes one rule set: give one file, or omit the option to see what changes between the two");
        return Err(Failure::wrong(option, "two", "one scenario", &hint));
    }
    let path = args.other.as_ref().unwrap_or(&args.scenario);
    let scenario = load(path, &args.sets)?;
    let annex = Annex::of(&scenario, path, &args.sets)?;
    let output = match args.other {
        Some(_) => changes::output([&load(&args.scenario, &[])?, &scenario], args.json),
        None => of_one(args, &scenario, &annex),
    };
    match &args.out {
        Some(folder) => output.deliver(folder, folder),
        None => output.print(),
    }
}

fn of_one<'s>(args: &Args, scenario: &'s Scenario, annex: &'s Annex) -> Output<'s> {
    let explanation = Explanation { name: &scenario.name, chapters: chapters(scenario), prospects: prospects(scenario), annex };
    let (plain, articles) = (text::plain(scenario, &explanation), text::markdown(scenario, &explanation.chapters));
    let (plain, articles) = (plain + &annex.plain(), articles + &annex.markdown());
    let output = Output::of(args.json, || if args.markdown { articles.clone() } else { plain.clone() }, || &explanation)
        .file("explanation.txt", plain.into_bytes())
        .file("constitution.md", articles.into_bytes());
    annex.join(output, &args.annex, scenario, &explanation.chapters)
}
