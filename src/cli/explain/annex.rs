//! Supplements to `explain`: the route diagram, the default values and the model description for a journal.

use super::{defaults, text};
use crate::cli::scenario::Edit;
use crate::cli::{Failure, Output};
use crate::export::{Chart, Picture};
use crate::scenario::{Scenario, Stipulation};
use crate::story::constitution::{Chapter, Flowchart, flowcharts, mermaid};
use crate::text::quoted;
use serde::Serialize;
use std::path::Path;

/// Which of them is printed instead of the rules.
#[derive(clap::Args)]
#[group(multiple = false, conflicts_with_all = ["json", "markdown"])]
pub struct AnnexArgs {
    /// Print a diagram of the routes in Mermaid format; `--out` draws it as SVG and PNG
    #[arg(long)]
    mermaid: bool,
    /// Print every default that the scenario relies on, with its meaning and evidence
    #[arg(long)]
    defaults: bool,
    /// Print a Markdown description of the configured model, following the ODD protocol
    #[arg(long)]
    odd: bool,
}

impl AnnexArgs {
    /// The one that is given.
    pub fn option(&self) -> Option<&'static str> {
        self.mermaid.then_some("--mermaid").or(self.defaults.then_some("--defaults")).or(self.odd.then_some("--odd"))
    }
}

/// What they are made from.
#[derive(Serialize)]
pub struct Annex {
    routes: Vec<Flowchart>,
    values: Vec<Stipulation>,
    #[serde(skip)]
    command: String,
}

impl Annex {
    /// Of a scenario that was read from this file after these edits.
    ///
    /// # Errors
    /// When the file can no longer be read.
    pub fn of(scenario: &Scenario, path: &Path, edits: &[Edit]) -> Result<Annex, Failure> {
        let sets: String = edits.iter().map(|(path, value)| format!(" --set {}", quoted(&format!("{path}={value}")))).collect();
        let command = format!("folkmoot explain {}{sets}", quoted(&path.display().to_string()));
        Ok(Annex { routes: flowcharts(scenario), values: scenario.stipulations(path, edits)?, command })
    }

    /// What stands below the rules on a terminal.
    pub fn plain(&self) -> String {
        defaults::summary(&self.values)
    }

    /// What stands below the articles.
    pub fn markdown(&self) -> String {
        let note = "The diagram is an aid to reading; only the articles are binding.";
        format!("\n## Annex. The route of a proposal\n\n{note}\n\n```mermaid\n{}```\n", mermaid(&self.routes))
    }

    /// Adds its files and its picture to an answer, and has that print what was asked for.
    pub fn join<'a>(
        &'a self,
        mut output: Output<'a>,
        asked: &AnnexArgs,
        scenario: &Scenario,
        chapters: &[Chapter],
    ) -> Output<'a> {
        let articles = text::markdown(scenario, chapters).replace("\n## ", "\n#### ");
        let articles = articles.split_once("\n\n").map_or("", |(_title, articles)| articles);
        for (is_asked, name, text) in [
            (asked.mermaid, "routes.mmd", mermaid(&self.routes)),
            (asked.defaults, "defaults.txt", defaults::in_full(&self.values)),
            (asked.odd, "odd.md", crate::odd::describe(scenario, &self.values, articles)),
        ] {
            if is_asked {
                output.text.clone_from(&text);
            }
            output = output.file(name, text.into_bytes());
        }
        let picture = Picture {
            title: text::title(scenario),
            question: "Which route does a proposal take?".to_owned(),
            note: "Steps are numbered as in the text of the rules, which has them in full.".to_owned(),
            command: &self.command,
            drawn: Chart::Routes(&self.routes),
        };
        output.picture("routes", picture)
    }
}
