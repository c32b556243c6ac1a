//! The steps that load a scenario from its text.

use super::resolve::resolve_versions;
use super::result_tables::Tables;
use super::{Scenario, report, write};
use crate::problem::{Problem, Problems, Severity};
use folkmoot_scenario_file::defaults;
use folkmoot_scenario_file::file::ScenarioFile;
use folkmoot_scenario_file::load::{TableSource, read_scenario};
use folkmoot_scenario_file::versions::{VersionFiles, freeze};
use std::path::Path;

/// Parses and resolves a scenario text after the edits `sets`, and returns it with its warnings.
/// `shown` is the file name for messages; its stem names the scenario.
pub(crate) fn parse(
    shown: &str,
    text: &str,
    tables: TableSource,
    sets: &[(String, String)],
    results: &Tables,
) -> Result<(Scenario, Vec<Problem>), Problems> {
    parse_with_writer(shown, text, tables, sets, results, write::write)
}

/// Reads a text like [`parse`], and lets `writer` write [`Scenario::resolved`].
pub(crate) fn parse_with_writer(
    shown: &str,
    text: &str,
    tables: TableSource,
    sets: &[(String, String)],
    results: &Tables,
    writer: fn(ScenarioFile) -> String,
) -> Result<(Scenario, Vec<Problem>), Problems> {
    let (document, mut file, mut problems) = read_scenario(shown, text, tables, sets)?;
    let complete = !problems.iter().any(|problem| problem.severity == Severity::Error);
    let has_default_reference_cost = file.value.reference_cost.is_none();
    let unpriced = file.cells.0.iter().filter(|(_, cell)| cell.day_rate.is_none());
    let cells_with_default_day_rate = unpriced.map(|(name, _)| name.clone()).collect();
    defaults::fill(&mut file);
    let name = Path::new(shown)
        .file_stem()
        .map_or_else(String::new, |stem| stem.to_string_lossy().into_owned());

    let versions =
        if complete { VersionFiles::of(&document, &file) } else { Ok(VersionFiles::default()) };
    // Without the versions, nothing can be said of who ever has a seat.
    let complete = complete && versions.is_ok();
    let versions = versions.unwrap_or_else(|found| {
        report::extend(&mut problems, Severity::Error, found);
        VersionFiles::default()
    });

    let (mut scenario, found) =
        resolve_versions(&versions, &document, &file, &name, complete, results);
    found.into_iter().for_each(|problem| report::add(&mut problems, problem));
    report::sort(&mut problems, shown);
    let (errors, warnings): (Vec<_>, Vec<_>) =
        problems.into_iter().partition(|problem| problem.severity == Severity::Error);
    if !errors.is_empty() {
        return Err(Problems(errors));
    }

    if let Some(names) = &file.under {
        let frozen = write::write(freeze(&document, &file, names).map_err(Problems)?);
        let (frozen, _) =
            parse_with_writer(shown, &frozen, TableSource::None, &[], results, writer)?;
        let frozen = Scenario { has_default_reference_cost, cells_with_default_day_rate, ..frozen };
        return Ok((frozen, warnings));
    }

    scenario.has_default_reference_cost = has_default_reference_cost;
    scenario.cells_with_default_day_rate = cells_with_default_day_rate;
    scenario.resolved = writer(file);
    Ok((scenario, warnings))
}

#[cfg(test)]
mod tests {
    use crate::scenario::Scenario;
    use folkmoot_scenario_file::diagnostics::key_examples::EXAMPLE_VALUES;

    const PLACE: &str = r#"
schema   = 1
question = "Is every example right?"
horizon  = "1 year"

[people.partners]
archetype = "strategic_partner"
count     = 3
seats     = ["board"]
pledge    = 1_000
dues      = { amount = 10, every = "1 year" }

[bodies.board]
kind  = "stakeholder_group"
meets = { every = "30 days", quorum = "50%" }
elected = { by = "makers", seats = 3, term = "1 year" }
removal = { body = "board", kind = "operational" }

[sanctions]
suspend = "60 days"
dismiss = { proposed = { body = "board", kind = "operational" } }

[cells.makers]
members = 5
work    = { arrivals = "2 per month", size = 5_000 }
wallet  = { amount = 1_000 }

[treasury]
income = { amount = 1_000, every = "30 days" }

[proposals.plans]
body     = "board"
kind     = "operational"
arrivals = "1 per month"
size     = 1_000

[changes]
founding = { at = "30 days" }
reform   = { after = ["founding"], proposed = { body = "board", kind = "operational" }, lasts = "180 days" }

[decisions.operational]
instalments = { count = 2, every = "30 days" }

[[decisions.operational.route]]
"#;

    #[test]
    fn every_example_may_stand_where_it_is_shown() {
        let mut wrong = Vec::new();
        for &(pattern, value) in EXAMPLE_VALUES {
            let stage = |word: &str| {
                EXAMPLE_VALUES
                    .iter()
                    .find(|(pattern, _)| *pattern == format!("decisions.*.route.*.{word}"))
            };
            let word = pattern
                .strip_prefix("decisions.*.route.*.")
                .and_then(|rest| rest.split('.').next());
            let word = word
                .filter(|word| !["when", "on_block", "recuse"].contains(word))
                .unwrap_or("vote");
            let text = format!(
                "{PLACE}{word} = {}\n",
                stage(word).expect("every stage that has keys here has an example").1
            );

            let name = |section: &str| match section {
                "people" => "partners",
                "bodies" => "board",
                "cells" => "makers",
                "proposals" => "plans",
                "changes" => "reform",
                _ if pattern.ends_with("amends") || pattern.ends_with("removes") => "motion",
                _ => "operational",
            };
            let section = pattern.split('.').next().unwrap_or_default();
            let path = pattern.replacen('*', name(section), 1).replace('*', "0");
            let text = if pattern == "people.*.members" {
                text.replace("count     = 3\n", "")
            } else if pattern.ends_with("pays_into") || pattern.ends_with("paid_from") {
                text.replace("[bodies.board]\n", "[bodies.board]\nwallet = { amount = 0 }\n")
            } else if pattern.starts_with("treasury.costs.") {
                format!("{text}\n[treasury.costs]\namount = 1\nevery = \"1 year\"\n")
            } else if pattern.ends_with("amends") || pattern.ends_with("removes") {
                let route = "[{ vote = { body = \"board\", period = \"7 days\" } }]";
                format!("{text}\n[decisions.motion]\nroute = {route}\n")
            } else if pattern.starts_with("facts.*.") {
                format!("{text}\n[facts.operational]\ndecided = 1\n")
            } else {
                text
            };

            let read = Scenario::parse_with("proof", &text, &[(path.clone(), value.to_owned())]);
            wrong.extend(read.err().map(|problems| format!("{path} = {value}\n{problems}")));
        }

        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}
