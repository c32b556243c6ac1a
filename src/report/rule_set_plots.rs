//! The plots that `folkmoot plot` draws of several result folders, each with the runs of one rule set.

use super::invalid;
use crate::error::Error;
use crate::export::{Picture, RuleSetSummary};
use crate::folder::LEVEL;
use crate::scenario::Scenario;
use crate::stats::Summary;
use crate::tables::Tables;
use std::path::{Path, PathBuf};

/// Returns the plots of these folders with their file stems; `command` goes into their descriptions.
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
    let read = |(folder, tables): &(&PathBuf, Tables)| {
        // Versions of one scenario share its name, so their folders tell them apart.
        let is_unique = folders.iter().filter(|(_, other)| other.about.name == tables.about.name).count() == 1;
        let name = if is_unique { tables.about.name.replace('_', " ") } else { folder.display().to_string() };
        read_rule_set(&name, folder, tables)
    };
    let sets = folders.iter().map(read).collect::<Result<Vec<RuleSetSummary>, Error>>()?;
    let runs = || folders.iter().map(|(_, tables)| tables.n_rows());
    let note = match (runs().min().unwrap_or(0), runs().max().unwrap_or(0)) {
        (1, 1) => "1 run of each rule set.".to_owned(),
        (fewest, most) if fewest == most => format!("{most} runs of each rule set."),
        (fewest, most) => format!("{fewest} to {most} runs of each rule set."),
    };
    Ok(Picture::of_rule_sets(&sets, &note, command))
}

fn read_rule_set(name: &str, folder: &Path, tables: &Tables) -> Result<RuleSetSummary, Error> {
    let (place, file) = (folder.display().to_string(), folder.join("scenario.toml"));
    if !tables.axes.is_empty() {
        let hint = "plot a sweep by itself, without other folders and without `--out`";
        return Err(invalid(&place, "the results of a sweep", "the runs of one scenario", hint));
    }
    let scenario = Scenario::load_of_any_size(&file, &[]).map_err(|_| {
        let hint = "`folkmoot run` writes this file; `folkmoot check` on it shows what is wrong";
        invalid(&file.display().to_string(), "none that can be read", "the scenario of the results", hint)
    })?;
    let used: Vec<usize> = (0..tables.metrics.len()).filter(|&metric| RuleSetSummary::uses(&tables.metrics[metric].id)).collect();
    let summarise = |(&metric, values): (&usize, Vec<Option<f64>>)| {
        let (measure, values) = (&tables.metrics[metric], values.into_iter().flatten().collect::<Vec<f64>>());
        Some((measure.id.clone(), Summary::of(&values, measure.kind(values.iter().copied()), LEVEL)?))
    };
    Ok(RuleSetSummary::new(name, &scenario, used.iter().zip(tables.values(&used)?).filter_map(summarise).collect()))
}
