//! The plots that `folkmoot plot` draws of several result folders, each with the runs of one rule
//! set.

use super::invalid;
use folkmoot_analysis::compare::finding::attack_notice;
use folkmoot_base::format::list;
use folkmoot_base::stats::Summary;
use folkmoot_engine::scenario::Scenario;
use folkmoot_plots::{Picture, RuleSetSummary};
use folkmoot_runs::command_line::without_attack;
use folkmoot_runs::error::Error;
use folkmoot_runs::folder::{LEVEL, Manifest, MeanEstimate};
use folkmoot_runs::tables::Tables;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// Returns the plots of these folders with their file stems; `command` goes into their
/// descriptions.
///
/// # Errors
/// When there are too many folders, one holds a sweep, or its tables or scenario cannot be read.
pub(crate) fn rule_set_plots<'c>(
    folders: &[(&PathBuf, Tables)],
    command: &'c str,
) -> Result<Vec<(&'static str, Picture<'c>)>, Error> {
    if folders.len() > RuleSetSummary::MAX_PER_PLOT {
        let expected = format!("at most {} result folders", RuleSetSummary::MAX_PER_PLOT);
        return Err(invalid(
            "DIR",
            &folders.len().to_string(),
            &expected,
            "draw them in several groups, each with its own `--out`",
        ));
    }

    let scenarios = folders
        .iter()
        .map(|(folder, tables)| read_scenario(folder, tables))
        .collect::<Result<Vec<_>, Error>>()?;

    let read = |((folder, tables), scenario): (&(&PathBuf, Tables), &Scenario)| {
        // Versions of one scenario share its name, so their folders tell them apart.
        let is_unique =
            folders.iter().filter(|(_, other)| other.about.name == tables.about.name).count() == 1;
        let name = if is_unique {
            tables.about.name.replace('_', " ")
        } else {
            folder.display().to_string()
        };
        read_rule_set(&name, scenario, tables, &scenarios[0])
    };
    let sets =
        folders.iter().zip(&scenarios).map(read).collect::<Result<Vec<RuleSetSummary>, Error>>()?;

    let runs = || folders.iter().map(|(_, tables)| tables.n_rows());
    let note = match (runs().min().unwrap_or(0), runs().max().unwrap_or(0)) {
        (1, 1) => "1 run of each rule set.".to_owned(),
        (fewest, most) if fewest == most => format!("{most} runs of each rule set."),
        (fewest, most) => format!("{fewest} to {most} runs of each rule set."),
    };

    let attack = describe_attacks(&scenarios, &sets);
    let has_one_currency =
        scenarios.iter().all(|scenario| scenario.shares_currency_with(&scenarios[0]));
    let unit = scenarios.first().filter(|_| has_one_currency).map(Scenario::describe_value_unit);
    let unit = unit.as_deref().unwrap_or("Value delivered cannot be compared between currencies.");

    let models = describe_models(folders, &sets)?;
    Ok(Picture::of_rule_sets(&sets, &format!("{note}{models} {attack} {unit}"), command))
}

/// Says which rule sets are drawn under attack. Those are folders of earlier releases, which have
/// no honest means.
fn describe_attacks(scenarios: &[Scenario], sets: &[RuleSetSummary]) -> String {
    let mut attacked = Vec::new();
    let mut names = Vec::new();
    for (scenario, set) in scenarios.iter().zip(sets) {
        if scenario.organisation.adversary.is_some() {
            attacked.push(scenario);
            names.push(set.name.clone());
        }
    }

    if attacked.is_empty() || attacked.len() == scenarios.len() {
        return attack_notice(&Vec::from_iter(scenarios));
    }
    format!("Everybody is honest, except in {}. {}", list(&names), attack_notice(&attacked))
}

/// Names the model of each rule set whose results another model has simulated.
fn describe_models(
    folders: &[(&PathBuf, Tables)],
    sets: &[RuleSetSummary],
) -> Result<String, Error> {
    let mut text = String::new();
    for ((folder, _), set) in folders.iter().zip(sets) {
        if let Some(manifest) = Manifest::read(folder)?.filter(|it| !it.is_current_model()) {
            text += &format!(" {}: results of {}.", set.name, manifest.describe_model());
        }
    }
    Ok(text)
}

/// Reads the scenario of the runs that are drawn: the honest ones, if the folder has their means.
fn read_scenario(folder: &Path, tables: &Tables) -> Result<Scenario, Error> {
    let place = folder.display().to_string();
    let file = folder.join("scenario.toml");
    if !tables.axes.is_empty() {
        let hint = "plot a sweep by itself, without other folders and without `--out`";
        return Err(invalid(&place, "the results of a sweep", "the runs of one scenario", hint));
    }
    let scenario = Scenario::load_of_any_size(&file, &[]).map_err(|_| {
        let hint = "`folkmoot run` writes this file; `folkmoot check` on it shows what is wrong";
        invalid(
            &file.display().to_string(),
            "none that can be read",
            "the scenario of the results",
            hint,
        )
    })?;
    if tables.honest_means.is_some() { without_attack(&scenario) } else { Ok(scenario) }
}

/// Summarises the runs of a scenario, with value converted to the unit of `first`.
fn read_rule_set(
    name: &str,
    scenario: &Scenario,
    tables: &Tables,
    first: &Scenario,
) -> Result<RuleSetSummary, Error> {
    let to_first_unit = if scenario.shares_currency_with(first) {
        scenario.value_unit() / first.value_unit()
    } else {
        1.0
    };

    let mut means = match &tables.honest_means {
        Some(means) => means.clone(),
        None => means_of_runs(tables)?,
    };
    for id in RuleSetSummary::WORK {
        let Some(work) = means.get_mut(id) else { continue };
        work.mean *= to_first_unit;
        if let Some(interval) = &mut work.interval {
            interval.low *= to_first_unit;
            interval.high *= to_first_unit;
        }
    }
    Ok(RuleSetSummary::new(name, scenario, means))
}

/// Returns the mean of each metric that the plots use, over the rows of `runs.csv`.
fn means_of_runs(tables: &Tables) -> Result<BTreeMap<String, MeanEstimate>, Error> {
    let used: Vec<usize> = (0..tables.metrics.len())
        .filter(|&metric| RuleSetSummary::uses(&tables.metrics[metric].id))
        .collect();

    let mut means = BTreeMap::new();
    for (metric, values) in used.iter().zip(tables.values(&used)?) {
        let measure = &tables.metrics[*metric];
        let values: Vec<f64> = values.into_iter().flatten().collect();
        if let Some(summary) = Summary::of(&values, measure.kind(values.iter().copied()), LEVEL) {
            means.insert(measure.id.clone(), summary.into());
        }
    }
    Ok(means)
}
