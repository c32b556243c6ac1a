//! Recovers the design of a finished sweep from the copy of the experiment in its folder.

use super::cube::Sample;
use super::design::Design;
use super::file::{Experiment, Overrides, text};
use super::section::Section;
use super::value::{Value, all_shown};
use crate::error::{Error, refusal};
use std::path::Path;

/// The structure of a sweep's design, which decides the method of sensitivity analysis.
#[derive(Clone, Debug, PartialEq)]
pub enum DesignKind {
    /// Morris' walks: their rows in the unit cube.
    Walks(Vec<Sample>),
    /// Saltelli's blocks.
    Blocks,
    /// Anything else: rows as they are.
    Given,
}

/// Rows of a design that are analysed together, because they share the values of the axes that are
/// not inputs.
#[derive(Clone, Debug, PartialEq)]
pub struct Group {
    /// The values of the axes that are held fixed: `window = 24 hours, seats = 2`. Empty if no
    /// other axis varies.
    pub at: String,
    /// The indices of the group's rows, in the order of the design.
    pub rows: Vec<usize>,
}

/// The design that produced a sweep's rows, as sensitivity analysis needs it.
#[derive(Clone, Debug, PartialEq)]
pub struct Provenance {
    /// The kind of design, which decides the method of analysis.
    pub way: DesignKind,
    /// The indices of the axes that are inputs of the analysis.
    pub inputs: Vec<usize>,
    /// The groups of rows to analyse: all rows together, or a group for each setting of the table
    /// (`[levers]` or `[worlds]`) that does not hold the inputs.
    pub groups: Vec<Group>,
}

impl Provenance {
    /// Recovers the design from the experiment at `path`. `seed` overrides the file's seed, and
    /// `rows` holds the axis values of each row of the sweep.
    ///
    /// # Errors
    /// When the experiment cannot be read, its tables both have a design of their own, or the rows
    /// are not those of the design.
    pub fn of(path: &Path, seed: u64, rows: &[&[String]]) -> Result<Provenance, Error> {
        let unread = |problems: folkmoot_engine::scenario::Problems| {
            let found =
                problems.0.first().map_or_else(String::new, |problem| problem.message.clone());
            refusal(
                path,
                format!("one with an error: {found}"),
                "the experiment of the sweep",
                RERUN_HINT,
            )
        };

        let source = text(path).map_err(unread)?;
        let shown = path.display().to_string();
        let experiment = Experiment::read(
            path,
            &shown,
            &source,
            Overrides { seed: Some(seed), replicates: None },
        )
        .map_err(unread)?;

        let levers = &experiment.levers;
        let worlds = &experiment.worlds;
        let n_levers = levers.axes.len();
        let n_axes = experiment.axes().count();
        let (way, inputs, groups) = match (levers.is_for_sensitivity(), worlds.is_for_sensitivity())
        {
            (true, true) => {
                let hint = "put all axes into one of the two tables, and sweep again";
                let found = "a design for levers and another for worlds";
                return Err(refusal(path, found, "a single Morris or Saltelli design", hint));
            }
            (false, false) => (
                DesignKind::Given,
                0..n_axes,
                vec![Group { at: String::new(), rows: (0..rows.len()).collect() }],
            ),
            (is_levers, _) => {
                let settings = [
                    section_design_rows(levers, seed, path)?,
                    section_design_rows(worlds, seed, path)?,
                ];
                let paths: Vec<&str> = experiment.axes().map(|axis| axis.path.as_str()).collect();
                check_design_rows(rows, &settings, &paths, path)?;
                let (section, inputs) =
                    if is_levers { (levers, 0..n_levers) } else { (worlds, n_levers..n_axes) };
                let samples = section.design.samples_of(&section.axes, seed).unwrap_or_default();
                let way = if matches!(section.design, Design::Morris(_)) {
                    DesignKind::Walks(samples)
                } else {
                    DesignKind::Blocks
                };
                (way, inputs, group_rows(&experiment, &settings, is_levers))
            }
        };
        Ok(Provenance { way, inputs: inputs.collect(), groups })
    }
}

const RERUN_HINT: &str = "`folkmoot sweep EXPERIMENT --force` recreates the tables";

type DesignRows = Vec<Vec<Value>>;

fn section_design_rows(section: &Section, seed: u64, path: &Path) -> Result<DesignRows, Error> {
    section
        .settings(seed)
        .map_err(|error| refusal(path, error.message, "the design of the sweep", RERUN_HINT))
}

/// Checks that `rows` are exactly every setting of the levers in every world, in order.
fn check_design_rows(
    rows: &[&[String]],
    [levers, worlds]: &[DesignRows; 2],
    paths: &[&str],
    path: &Path,
) -> Result<(), Error> {
    let all = levers.len() * worlds.len();
    if rows.len() != all {
        let found = format!("{} of its {all} rows", rows.len());
        let hint = "constraints remove rows from a design; let a bound refer to another axis instead: `folkmoot sweep --help`";
        return Err(refusal(path, found, "every row of the design", hint));
    }
    let planned =
        levers.iter().flat_map(|lever| worlds.iter().map(move |world| lever.iter().chain(world)));
    for (values, row) in planned.zip(rows) {
        if all_shown(paths, values) != **row {
            let found =
                "rows that the design does not produce; another version may have written them";
            return Err(refusal(path, found, "the rows of the design", RERUN_HINT));
        }
    }
    Ok(())
}

/// Groups the rows by world if the levers have the sensitivity design (`is_levers`), and otherwise
/// by setting of the levers.
fn group_rows(
    experiment: &Experiment,
    [levers, worlds]: &[DesignRows; 2],
    is_levers: bool,
) -> Vec<Group> {
    let (others, section) =
        if is_levers { (worlds, &experiment.worlds) } else { (levers, &experiment.levers) };
    let n = worlds.len();

    let group = |(place, values): (usize, &Vec<Value>)| {
        let at: Vec<String> = section
            .axes
            .iter()
            .zip(values)
            .map(|(axis, value)| format!("{} = {}", axis.path, value.shown()))
            .collect();

        // Each setting of the levers has a row in every world.
        let rows = if is_levers {
            (place..levers.len() * n).step_by(n).collect()
        } else {
            (place * n..(place + 1) * n).collect()
        };
        Group { at: if others.len() > 1 { at.join(", ") } else { String::new() }, rows }
    };
    others.iter().enumerate().map(group).collect()
}
