//! `folkmoot explain`: describes a rule set, or the differences between two, in plain English.
//! Nothing is run.

mod changes;
mod defaults;
mod layout;
mod ranges;
mod text;

use super::command_line::Line;
use super::scenario::{EditOptions, load};
use super::{Failure, Output};
use crate::report::explain::ExplainReport;
use folkmoot_engine::scenario::Scenario;
use folkmoot_explain::constitution::{mermaid, render_markdown};
use folkmoot_plots::{Chart, Picture};
use folkmoot_runs::folder::MANIFEST;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  folkmoot new partnership
  folkmoot new board_approval
  folkmoot explain partnership.toml                         the rules, their timing, who decides
  folkmoot explain partnership.toml board_approval.toml     what changes, and who gains power
  folkmoot explain partnership.toml --markdown > rules.md   numbered articles to adopt
  folkmoot explain partnership.toml --odd > model.md        a model description (ODD protocol)
  folkmoot explain partnership.toml --out rules             write all of these to a folder

\"At best\" is the earliest time at which a request can be accepted. The fastest way may include an
objection: with 14 days to object, an early objection followed by a vote of 3 days can be quicker
than silence. \"At worst\" is the latest time at which a request is decided, with every objection,
revision and appeal.

Both allow for the dates of meetings and funding rounds, and for the tick (normally a day) between
two steps. If a missed quorum, a full agenda or a queue can delay a request, `explain` says \"if
nothing holds it up\" in place of \"at worst\", and simulated waits may be longer. Use
`lapses_after` to give a step a deadline.

Given two files, `explain` prints the parts of a comparison that need no simulation. It then lists
changes in how long a decision can take, the groups that gain or lose voting power, and the
sentences that differ between the two plain-language texts of the rules. `--set` applies only to the
second file, so name one file twice to try an amendment.";

/// Describe a rule set in plain English, or list the differences between two
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("set", |set| set.help(
    "Override the scenario key at a dotted path (in the second scenario, if there are two); may be repeated"
)))]
pub(crate) struct Args {
    /// The scenario file
    scenario: PathBuf,
    /// A second scenario file: list what changes from the first to the second
    other: Option<PathBuf>,
    #[command(flatten)]
    sets: EditOptions,
    /// Print numbered articles that an organisation can adopt
    #[arg(long, conflicts_with = "json")]
    markdown: bool,
    #[command(flatten)]
    annex: AnnexArgs,
    /// Also write the texts and the diagram into this folder
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Print one JSON object: {name, authority, chapters, prospects, annex}, with {consequences} if the rules
    /// change, or for two scenarios {before, after, authority, changes, shifts}, or {error: {place, found,
    /// expected, hint}}
    #[arg(long)]
    pub json: bool,
}

/// Which supplement is printed instead of the rules.
#[derive(clap::Args)]
#[group(multiple = false, conflicts_with_all = ["json", "markdown"])]
struct AnnexArgs {
    /// Print a diagram of the routes in Mermaid format; `--out` draws it as SVG and PNG
    #[arg(long)]
    mermaid: bool,
    /// Print every default that the scenario relies on, with its meaning and evidence, and the plausible
    /// range of every assumption
    #[arg(long)]
    defaults: bool,
    /// Print a Markdown description of the configured model, following the ODD protocol
    #[arg(long)]
    odd: bool,
}

/// Describes the rule set, or the changes between two.
pub(crate) fn run(args: &Args) -> Result<(), Failure> {
    if let Some(folder) = args.out.as_ref().filter(|folder| folder.join(MANIFEST).exists()) {
        let found = format!("the results in `{}`", folder.display());
        return Err(Failure::wrong(
            "--out",
            &found,
            "a folder without simulation results",
            "name another folder",
        ));
    }

    let AnnexArgs { mermaid, defaults, odd } = args.annex;
    let formats = [
        ("--markdown", args.markdown),
        ("--mermaid", mermaid),
        ("--defaults", defaults),
        ("--odd", odd),
    ];
    if let Some((option, _)) =
        formats.into_iter().find(|(_, is_given)| *is_given && args.other.is_some())
    {
        let hint = format!(
            "`{option}` describes one rule set: give one file, or omit the option to see what changes between the two"
        );
        return Err(Failure::wrong(option, "two", "one scenario", &hint));
    }

    let scenario = load(args.other.as_ref().unwrap_or(&args.scenario), &args.sets)?;
    let finish = |output: Output| match &args.out {
        Some(folder) => output.deliver(folder, folder),
        None => output.print(),
    };
    if args.other.is_some() {
        return finish(changes::output([&load(&args.scenario, &[])?, &scenario], args.json));
    }

    let report = ExplainReport::new(&scenario, &args.scenario, &args.sets)?;
    let diagram = Picture {
        title: scenario.display_name(),
        question: "Which route does a request take?".to_owned(),
        note: "Steps are numbered as in the text of the rules, which has them in full.".to_owned(),
        command: &Line::new("explain").words([args.scenario.display()]).sets(&args.sets).0,
        drawn: Chart::Routes(&report.annex.routes),
    };
    // An invalid range must not keep anybody from reading the rules.
    let is_listed = defaults || args.out.is_some();
    let ranges = is_listed.then(|| ranges::render(&scenario)).transpose()?.unwrap_or_default();
    finish(render_documents(args, &scenario, &report, &ranges).picture("routes", diagram))
}

/// Renders every format as a file, and selects the one to print.
fn render_documents<'a>(
    args: &Args,
    scenario: &Scenario,
    report: &ExplainReport,
    ranges: &str,
) -> Output<'a> {
    let values = &report.annex.values;
    let routes = mermaid(&report.annex.routes);
    let plain = text::render_plain(scenario, report) + &defaults::render_summary(values);
    let articles = render_markdown(scenario, &report.chapters);
    let note = "The diagram is an aid to reading; only the articles are binding.";
    let constitution = format!(
        "{articles}\n## Annex. The route of a request\n\n{note}\n\n```mermaid\n{routes}```\n"
    );

    let mut output = Output::new(args.json, || plain.clone(), || report)
        .file("explanation.txt", plain.into_bytes());
    for (is_selected, name, text) in [
        (args.markdown, "constitution.md", constitution),
        (args.annex.mermaid, "routes.mmd", routes),
        (args.annex.defaults, "defaults.txt", defaults::render_all(values) + ranges),
        (args.annex.odd, "odd.md", folkmoot_explain::odd::describe(scenario, values)),
    ] {
        if is_selected {
            output.text.clone_from(&text);
        }
        output = output.file(name, text.into_bytes());
    }
    output
}
