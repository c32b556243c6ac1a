//! Reports of `folkmoot explain`: a rule set in plain English, and the differences between two rule sets.

use crate::scenario::{Problems, Scenario, Stipulation};
use crate::story::constitution::{self, Chapter, Flowchart, Prospect, Redline, Shift};
use serde::Serialize;
use std::path::Path;

/// A description of one rule set.
#[derive(Serialize)]
pub struct ExplainReport {
    /// The scenario's name.
    pub name: String,
    /// The rules, by subject.
    pub chapters: Vec<Chapter>,
    /// How long each kind and size of decision takes, and who controls it.
    pub prospects: Vec<Prospect>,
    /// Diagrams and parameter values.
    pub annex: Annex,
}

/// Supplements to the text of the rules.
#[derive(Serialize)]
pub struct Annex {
    /// A diagram of each route.
    pub routes: Vec<Flowchart>,
    /// Every parameter's value and source.
    pub values: Vec<Stipulation>,
}

impl ExplainReport {
    /// Describes a scenario that was read from `file` with these edits.
    ///
    /// # Errors
    /// If the file can no longer be read. It is needed to distinguish defaults from the author's values.
    pub fn new(scenario: &Scenario, file: &Path, edits: &[(String, String)]) -> Result<Self, Problems> {
        let annex = Annex { routes: constitution::flowcharts(scenario), values: scenario.stipulations(file, edits)? };
        let (chapters, prospects) = (constitution::chapters(scenario), constitution::prospects(scenario));
        Ok(ExplainReport { name: scenario.name.clone(), chapters, prospects, annex })
    }
}

/// The differences between two rule sets.
#[derive(Serialize)]
pub struct RuleDiffReport {
    /// The first scenario's name.
    pub before: String,
    /// The second scenario's name.
    pub after: String,
    /// The sentences that are removed from and added to the rules.
    pub changes: Vec<Redline>,
    /// The effects on decision times and voting power.
    pub shifts: Vec<Shift>,
}

impl RuleDiffReport {
    /// Lists what changes from the first scenario to the second.
    pub fn new(scenarios: [&Scenario; 2]) -> Self {
        let [before, after] = scenarios.map(|scenario| scenario.name.clone());
        RuleDiffReport { before, after, changes: constitution::redlines(scenarios), shifts: constitution::shifts(scenarios) }
    }
}
