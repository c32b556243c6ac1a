//! Reports of `folkmoot explain`: a rule set in plain English, and the differences between two rule
//! sets.

use folkmoot_analysis::power::authority_text::Authority;
use folkmoot_analysis::report::form::ComparisonForm;
use folkmoot_engine::scenario::{Problems, Scenario, SourcedValue};
use folkmoot_explain::constitution::{self, Chapter, Flowchart, Prospect, Redline, Shift};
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
    /// What each change of the rules does to decision times and voting power; left out of JSON if
    /// there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub consequences: Vec<Consequences>,
    /// Who decides what.
    pub authority: Authority,
}

/// The effects of one change, compared with the organisation under only its prerequisites.
#[derive(Serialize)]
pub struct Consequences {
    /// The change, by its name in the file.
    pub change: String,
    /// The title of its chapter.
    pub chapter: String,
    /// The effects on decision times and voting power.
    pub shifts: Vec<Shift>,
}

/// Supplements to the text of the rules.
#[derive(Serialize)]
pub struct Annex {
    /// A diagram of each route.
    pub routes: Vec<Flowchart>,
    /// Every parameter's value and source.
    pub values: Vec<SourcedValue>,
}

impl ExplainReport {
    /// Describes a scenario that was read from `file` with these edits.
    ///
    /// # Errors
    /// If the file can no longer be read. It is needed to distinguish defaults from the author's
    /// values.
    pub fn new(
        scenario: &Scenario,
        file: &Path,
        edits: &[(String, String)],
    ) -> Result<Self, Problems> {
        let annex = Annex {
            routes: constitution::flowcharts(scenario),
            values: scenario.stipulations(file, edits)?,
        };
        let chapters = constitution::chapters(scenario);
        let prospects = constitution::prospects(scenario);
        Ok(ExplainReport {
            name: scenario.name.clone(),
            chapters,
            prospects,
            annex,
            consequences: consequences(scenario),
            authority: Authority::of_rules(&[scenario]),
        })
    }
}

/// Compares the frozen rule sets before and after each change that edits the rules.
fn consequences(scenario: &Scenario) -> Vec<Consequences> {
    let frozen = |names: Vec<&str>| {
        let edit =
            ("under".to_owned(), serde_json::json!([&names[..], &["none"]].concat()).to_string());
        Scenario::parse_with(&scenario.name, &scenario.resolved, &[edit])
            .ok()
            .map(|(frozen, _)| frozen)
    };

    let is_in_a_version = |at: usize| {
        scenario.all_versions().any(|(_, changes, _)| changes.iter().any(|id| id.idx() == at))
    };
    let edits = scenario
        .changes
        .iter()
        .enumerate()
        .filter(|(at, change)| !change.is_attack && is_in_a_version(*at));

    let compared = edits.filter_map(|(_, change)| {
        let before = frozen(
            change.after.iter().map(|other| scenario.changes[other.idx()].name.as_str()).collect(),
        )?;
        let shifts = constitution::shifts([&before, &frozen(vec![&change.name])?]);
        Some(Consequences {
            change: change.name.clone(),
            chapter: constitution::change_title(scenario, change),
            shifts,
        })
    });
    compared.filter(|found| !found.shifts.is_empty()).collect()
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
    /// Who decides what under each of the two rule sets.
    pub authority: Authority,
    /// What changes, and the power balance from the rules.
    pub form: ComparisonForm,
}

impl RuleDiffReport {
    /// Lists what changes from the first scenario to the second.
    pub fn new(scenarios: [&Scenario; 2]) -> Self {
        let [before, after] = scenarios.map(|scenario| scenario.name.clone());
        RuleDiffReport {
            before,
            after,
            changes: constitution::redlines(scenarios),
            shifts: constitution::shifts(scenarios),
            authority: Authority::of_rules(&scenarios),
            form: ComparisonForm::of_rules(&scenarios, &scenarios.map(Scenario::display_name)),
        }
    }
}
