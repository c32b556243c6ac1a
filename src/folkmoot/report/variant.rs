//! A rule set in a comparison: a scenario with its label and the edits that produced it.

use super::command_line::{Edit, Line, honest_edits, with_seed};
use folkmoot_base::text::capital;
use folkmoot_engine::scenario::{Problem, Problems, Scenario};
use std::path::PathBuf;

/// Keys that a comparison sets to keep its rule sets alike.
const SHARED_KEYS: [&str; 2] = ["value.unit", "prices.funds"];

/// One rule set of a comparison.
pub struct Alternative {
    /// The name in tables: the file's stem, or the version's name.
    pub label: String,
    /// The scenario, with its edits applied.
    pub scenario: Scenario,
    /// The file as it was typed.
    path: PathBuf,
    /// The edits, without the seed.
    edits: Vec<Edit>,
    /// Whether this rule set is an edited version of another one.
    is_derived: bool,
}

impl Alternative {
    /// Loads a scenario file with `(path, value)` edits, and returns it with its warnings.
    /// `is_version` marks an edited version of another rule set, which is then named by its label
    /// instead of the file's title.
    ///
    /// # Errors
    /// When the edited scenario is invalid.
    pub fn load(
        label: String,
        path: PathBuf,
        edits: &[Edit],
        is_version: bool,
    ) -> Result<(Alternative, Vec<Problem>), Problems> {
        folkmoot_workbench::edit::refuse_page(&path)?;
        let (scenario, warnings) = Scenario::load_with(&path, edits)?;
        let edits = edits.iter().filter(|(path, _)| path != "seed").cloned().collect();
        Ok((Alternative { label, scenario, path, edits, is_derived: is_version }, warnings))
    }

    /// Gives this rule set the unit of value of `first`, and also its prices if this rule set is a
    /// version of `first`. The commands that reproduce the rule set then carry these edits; see
    /// [`Scenario::edits_to_share_defaults`].
    ///
    /// # Errors
    /// When the file has become invalid.
    pub fn share_defaults_with(&mut self, first: &Alternative) -> Result<(), Problems> {
        let own = &self.scenario;
        let first = &first.scenario;
        let shared = if self.is_derived {
            own.edits_to_share_defaults(first)
        } else {
            own.edits_to_share_unit(first)
        };
        self.add_edits(shared)
    }

    /// Edits this rule set further. The commands that reproduce it then carry the edits.
    ///
    /// # Errors
    /// When the result is invalid.
    pub(crate) fn add_edits(&mut self, edits: Vec<Edit>) -> Result<(), Problems> {
        if edits.is_empty() {
            return Ok(());
        }

        // Commands abbreviate these edits to `--honest` only if they come last.
        let end = self.edits.trim_suffix(&honest_edits()).len();
        self.edits.splice(end..end, edits);
        (self.scenario, _) =
            Scenario::load_with(&self.path, &with_seed(&self.edits, Some(self.scenario.seed)))?;
        Ok(())
    }

    /// Returns whether it is an edited version of the first rule set.
    pub(crate) fn is_variant(&self) -> bool {
        self.is_derived
    }

    /// Returns the path of the scenario file and all edits to it, including the seed.
    pub(crate) fn source(&self) -> (&std::path::Path, Vec<Edit>) {
        (&self.path, with_seed(&self.edits, Some(self.scenario.seed)))
    }

    /// Returns the edits that make this rule set another one than its file: not the seed, the
    /// removal of the adversary, or what a comparison shares.
    pub(crate) fn own_edits(&self) -> Vec<&Edit> {
        let honest = honest_edits();
        let is_own =
            |edit: &&Edit| !SHARED_KEYS.contains(&edit.0.as_str()) && !honest.contains(edit);
        self.edits.iter().filter(is_own).collect()
    }

    /// Returns the command that traces a proposal.
    pub(crate) fn trace_command(&self, replicate: u64, proposal: &str) -> String {
        self.command_line("trace")
            .option("--replicate", [replicate])
            .option("--proposal", [proposal])
            .0
    }

    /// Returns the name for readers: the version's name, the title of the scenario, or the name of
    /// its file.
    pub fn title(&self) -> String {
        let own = Some(&self.scenario.title).filter(|title| !title.is_empty() && !self.is_derived);
        own.cloned().unwrap_or_else(|| capital(&self.label.replace('_', " ")))
    }

    pub(super) fn command_line(&self, verb: &str) -> Line {
        Line::new(verb)
            .words([self.path.display()])
            .sets(&self.edits)
            .option("--seed", [self.scenario.seed])
    }
}
