//! Builds a command line that reproduces a result.

use crate::error::{Error, refusal};
use folkmoot_base::text::quoted;
use folkmoot_engine::scenario::{NONE, Problems, Scenario, Severity};
use std::fmt::Display;
use std::path::Path;

/// An edit of a scenario: a dotted path and the value to put there.
pub type Edit = (String, String);

/// A command line whose words are quoted for a shell.
pub struct Line(pub String);

impl Line {
    /// Starts the command `folkmoot VERB`.
    pub fn new(verb: &str) -> Line {
        Line(format!("folkmoot {verb}"))
    }

    /// The command that reproduces a sweep, without the options that do not affect results.
    pub fn sweep(file: &str, seed: Option<u64>, replicates: Option<u64>) -> Line {
        Line::new("sweep").words([file]).option("--seed", seed).option("--replicates", replicates)
    }

    /// Appends words, quoted for a shell.
    pub fn words<W: Display>(mut self, words: impl IntoIterator<Item = W>) -> Line {
        words.into_iter().for_each(|word| self.0 += &format!(" {}", quoted(&word.to_string())));
        self
    }

    /// Appends an option once for each value.
    pub fn option<V: Display>(self, name: &str, values: impl IntoIterator<Item = V>) -> Line {
        values
            .into_iter()
            .fold(self, |line, value| Line(format!("{} {name}", line.0)).words([value]))
    }

    /// Appends an option with comma-separated values, unless there are no values.
    pub fn list(self, name: &str, values: &[String]) -> Line {
        self.option(name, (!values.is_empty()).then_some(values.join(",")))
    }

    /// Appends a flag, if it is set.
    pub fn flag(self, name: &str, is_set: bool) -> Line {
        if is_set { Line(format!("{} {name}", self.0)) } else { self }
    }

    /// Appends `--out`, if a result folder is given.
    pub fn out(self, folder: Option<&Path>) -> Line {
        self.option("--out", folder.map(Path::display))
    }

    /// Appends edits of the scenario as `--set` options, or as `--honest` where that is equivalent.
    pub fn sets<'e>(self, edits: impl IntoIterator<Item = &'e Edit>) -> Line {
        let mut edits = edits.into_iter().cloned().collect::<Vec<_>>();
        let honest = honest_edits();
        // `--honest` applies after every `--set`, so it can stand only for edits that come last.
        let is_honest = edits.ends_with(&honest);
        edits.truncate(edits.len() - if is_honest { honest.len() } else { 0 });
        self.option("--set", edits.iter().map(|(path, value)| format!("{path}={value}")))
            .flag("--honest", is_honest)
    }
}

/// Returns the edits that `--honest` stands for.
pub fn honest_edits() -> [Edit; 2] {
    ["adversary", "captured"].map(|path| (path.to_owned(), NONE.to_owned()))
}

/// Returns the scenario with nobody dishonest.
///
/// # Errors
/// If that scenario is invalid.
pub fn without_attack(scenario: &Scenario) -> Result<Scenario, Error> {
    Ok(Scenario { scope: scenario.scope.clone(), ..edited_without_attack(scenario, &[])? })
}

/// Returns the scenario with some edits, and then with nobody dishonest.
pub fn edited_without_attack(scenario: &Scenario, edits: &[Edit]) -> Result<Scenario, Error> {
    let edits = [edits, &honest_edits()].concat();
    match Scenario::parse_with(&scenario.name, &scenario.resolved, &edits) {
        Ok((honest, _)) => Ok(honest),
        Err(problems) => Err(refusal(
            Path::new(&scenario.name),
            format!("an error without it: {}", first_error(&problems)),
            "a scenario that is also valid without its adversary",
            "`folkmoot check --honest` shows the place",
        )),
    }
}

/// Returns the message of the first error among some problems.
pub fn first_error(problems: &Problems) -> String {
    let first = problems.0.iter().find(|problem| problem.severity == Severity::Error);
    first.map(|problem| problem.message.clone()).unwrap_or_default()
}

/// Appends the seed to the edits, as a string if it exceeds TOML's integers.
pub fn with_seed(edits: &[Edit], seed: Option<u64>) -> Vec<Edit> {
    let seed = seed.map(|seed| {
        if i64::try_from(seed).is_ok() { seed.to_string() } else { format!("\"{seed}\"") }
    });
    edits.iter().cloned().chain(seed.map(|seed| ("seed".to_owned(), seed))).collect()
}

/// Returns the last part of a path. Commands stored in results use it, so that they do not depend
/// on where they were run.
pub fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}
