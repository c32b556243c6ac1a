//! A design: which combinations of values are tried.

use super::axis::{Axis, Domain};
use super::cube::{self, MAX_SOBOL_DIMENSIONS, Sample, Source};
use super::value::Value;
use serde::Deserialize;
use std::ops::Range;

/// How the values of several axes are combined.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Design {
    /// Every value with every other; the last axis changes fastest.
    #[default]
    Grid,
    /// The first values together, the second together, and so on.
    Zip,
    /// The rows of a CSV file whose header names the paths.
    Table(String),
    /// Independent draws.
    Random(Samples),
    /// One draw in each slice of each axis.
    LatinHypercube(Samples),
    /// Scrambled Sobol' points.
    Sobol(Samples),
    /// Walks that change one axis at a time, for screening.
    Morris(Walks),
    /// Saltelli's design, for sensitivity indices.
    Saltelli(Samples),
}

/// The size of a sampled design.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Samples {
    /// The number of samples; at least 1.
    pub samples: usize,
}

/// The size of a Morris design.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Walks {
    /// The number of trajectories; at least 1.
    pub walks: usize,
}

/// Most settings that a design may have: every one is held in memory.
pub(crate) const MAX_SETTINGS: usize = 100_000;

/// Most axes in `[levers]`, in `[worlds]` or in a table of points.
pub(crate) const MAX_AXES: usize = 1000;

/// The most values that a design may have: its settings times its axes.
const MAX_VALUES: usize = 3_000_000;

/// An error in a design: its message, and a hint on how to fix it.
pub(crate) type DesignError = (String, &'static str);

/// An error in a design, with the place of the axis that causes it.
pub(crate) struct LocatedDesignError {
    pub message: String,
    pub hint: &'static str,
    /// The place of the axis in the experiment's file; `None` if no single axis is at fault.
    pub axis_span: Option<Range<usize>>,
}

impl LocatedDesignError {
    /// Creates an error that one axis causes.
    fn at(axis: &Axis, message: String, hint: &'static str) -> Self {
        LocatedDesignError { message, hint, axis_span: Some(axis.span.clone()) }
    }
}

impl From<DesignError> for LocatedDesignError {
    fn from(error: DesignError) -> Self {
        let (message, hint) = error;
        LocatedDesignError { message, hint, axis_span: None }
    }
}

impl Design {
    /// Returns whether the design draws samples. Its axes may then be distributions, and its
    /// settings may repeat.
    pub fn samples(&self) -> bool {
        match self {
            Design::Grid | Design::Zip | Design::Table(_) => false,
            Design::Random(_)
            | Design::LatinHypercube(_)
            | Design::Sobol(_)
            | Design::Morris(_)
            | Design::Saltelli(_) => true,
        }
    }

    /// Returns the design's settings, each with one value per axis. Without axes there is one
    /// setting, the unchanged scenario.
    ///
    /// # Errors
    /// When the axes do not fit the design, or there are too many settings.
    pub fn settings(&self, axes: &[Axis], seed: u64) -> Result<Vec<Vec<Value>>, DesignError> {
        self.rows(axes, seed).map_err(|error| (error.message, error.hint))
    }

    /// Returns the settings as [`Design::settings`] does, but an error locates the axis at fault.
    pub(super) fn rows(
        &self,
        axes: &[Axis],
        seed: u64,
    ) -> Result<Vec<Vec<Value>>, LocatedDesignError> {
        if axes.is_empty() {
            return Ok(vec![Vec::new()]);
        }

        let setting = |sample: &Sample| {
            let mut values = Vec::with_capacity(axes.len());
            for (axis, place) in axes.iter().zip(sample) {
                let value = axis
                    .at(*place, &values)
                    .map_err(|wrong| empty_bounds_error(axis, axes, &values, &wrong))?;
                values.push(value);
            }
            Ok(values)
        };

        match self {
            Design::Grid => grid_points(axes),
            Design::Zip => {
                let lists = axes.iter().map(listed_values).collect::<Result<Vec<_>, _>>()?;
                Ok(zipped_points(&lists)?)
            }
            Design::Table(_) => Err(LocatedDesignError {
                message: "a `table` design cannot be combined with other axes".to_owned(),
                hint: "name the paths in its header",
                axis_span: None,
            }),
            Design::Random(_)
            | Design::LatinHypercube(_)
            | Design::Sobol(_)
            | Design::Morris(_)
            | Design::Saltelli(_) => self.samples_of(axes, seed)?.iter().map(setting).collect(),
        }
    }

    /// Returns the points in the unit cube from which the settings are made, row by row; empty for
    /// a design that does not sample.
    ///
    /// # Errors
    /// When there are too many samples or axes, or a Sobol' sample size is not a power of two.
    pub fn samples_of(&self, axes: &[Axis], seed: u64) -> Result<Vec<Sample>, DesignError> {
        let source = Source { seed, paths: axes.iter().map(|axis| axis.path.as_str()).collect() };
        let check_size = |n| check_design_size(n, axes);
        Ok(match self {
            Design::Grid | Design::Zip | Design::Table(_) => Vec::new(),
            Design::Random(Samples { samples: n }) => cube::random(check_size(*n)?, &source),
            Design::LatinHypercube(Samples { samples: n }) => {
                cube::latin_hypercube(check_size(*n)?, &source)
            }
            Design::Sobol(Samples { samples: n }) => {
                cube::sobol(check_size(check_sobol_size(*n, axes.len())?)?, &source)
            }
            Design::Morris(Walks { walks }) => cube::morris(
                check_size(walks.saturating_mul(axes.len() + 1))? / (axes.len() + 1),
                &source,
            ),
            Design::Saltelli(Samples { samples: n }) => {
                check_size(n.saturating_mul(axes.len() + 2))?;
                cube::saltelli(check_sobol_size(*n, 2 * axes.len())?, &source)
            }
        })
    }
}

/// Returns the error for an axis whose bounds leave no room, quoting the values of the axes above
/// it.
fn empty_bounds_error(
    axis: &Axis,
    axes: &[Axis],
    above: &[Value],
    wrong: &str,
) -> LocatedDesignError {
    let at: Vec<String> = axes
        .iter()
        .zip(above)
        .map(|(axis, value)| format!("{} = {}", axis.path, value.text))
        .collect();
    let message = format!("{wrong} for `{}`, where {}", axis.path, at.join(", "));
    LocatedDesignError::at(
        axis,
        message,
        "choose ranges in which the lower bound never exceeds the upper bound",
    )
}

fn check_design_size(n: usize, axes: &[Axis]) -> Result<usize, DesignError> {
    const SIZE_HINT: &str = "use fewer values, or split the experiment";
    if !(1..=MAX_SETTINGS).contains(&n) {
        return Err((format!("expected 1 to {MAX_SETTINGS} settings, found {n}"), SIZE_HINT));
    }
    if n * axes.len() > MAX_VALUES {
        return Err((
            format!(
                "expected at most {MAX_VALUES} values, found {n} settings of {} axes",
                axes.len()
            ),
            SIZE_HINT,
        ));
    }
    Ok(n)
}

fn check_sobol_size(n: usize, dimensions: usize) -> Result<usize, DesignError> {
    if dimensions > MAX_SOBOL_DIMENSIONS {
        let found =
            format!("expected at most {MAX_SOBOL_DIMENSIONS} dimensions, found {dimensions}");
        return Err((
            found,
            "`latin_hypercube` has no such limit; `morris` shows which axes can be left out",
        ));
    }
    if !n.is_power_of_two() {
        let hint = "Sobol' points are evenly spread only in blocks of 2, 4, 8, 16 ...";
        return Err((format!("expected a power of two, found {n} samples"), hint));
    }
    Ok(n)
}

/// Returns an axis's listed values, or an error if it is a distribution or depends on another axis.
fn listed_values(axis: &Axis) -> Result<&[Value], LocatedDesignError> {
    match &axis.levels {
        Domain::Listed(values) => Ok(values),
        Domain::Drawn(..) => Err(needs_sampling_error(axis)),
        Domain::Between(_) => {
            let message = format!(
                "the values of `{}` depend on another axis, but `zip` needs lists",
                axis.path
            );
            Err(LocatedDesignError::at(
                axis,
                message,
                "`grid` combines every value with every other; `table` uses the rows as given",
            ))
        }
    }
}

fn needs_sampling_error(axis: &Axis) -> LocatedDesignError {
    let message =
        format!("`{}` is drawn from a distribution, but the design does not sample", axis.path);
    LocatedDesignError::at(
        axis,
        message,
        "add `design = { latin_hypercube = { samples = 64 } }` to its table, or give a list",
    )
}

fn grid_points(axes: &[Axis]) -> Result<Vec<Vec<Value>>, LocatedDesignError> {
    let lengths = axes.iter().filter_map(|axis| listed_values(axis).ok()).map(<[Value]>::len);
    check_design_size(lengths.fold(1, usize::saturating_mul), axes)?;

    let mut settings = vec![Vec::new()];
    for axis in axes {
        let mut longer = Vec::new();
        for setting in settings {
            let values = match &axis.levels {
                Domain::Between(between) => {
                    let values = between
                        .values(&setting)
                        .map_err(|wrong| empty_bounds_error(axis, axes, &setting, &wrong))?;
                    Some(values)
                        .filter(|values| !values.is_empty())
                        .ok_or_else(|| needs_sampling_error(axis))?
                }
                Domain::Listed(_) | Domain::Drawn(..) => listed_values(axis)?.to_vec(),
            };

            check_design_size(longer.len() + values.len(), axes)?;
            longer.extend(
                values
                    .iter()
                    .map(|value| setting.iter().chain([value]).cloned().collect::<Vec<Value>>()),
            );
        }
        settings = longer;
    }
    Ok(settings)
}

fn zipped_points(values: &[&[Value]]) -> Result<Vec<Vec<Value>>, DesignError> {
    let n = values[0].len();
    if let Some(other) = values.iter().find(|values| values.len() != n) {
        let message =
            format!("expected axes of equal length, found {n} values and {}", other.len());
        return Err((
            message,
            "`zip` pairs the first values, then the second, and so on; `grid` uses all combinations",
        ));
    }
    Ok((0..n).map(|idx| values.iter().map(|values| values[idx].clone()).collect()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn axis(path: &str, values: &[&str]) -> Axis {
        let value = |text: &&str| Value { text: (*text).to_owned(), span: None };
        Axis {
            linked: Vec::new(),
            path: path.to_owned(),
            span: 0..0,
            levels: Domain::Listed(values.iter().map(value).collect()),
        }
    }

    fn texts(design: &Design, axes: &[Axis]) -> Vec<String> {
        let settings = design.settings(axes, 1).unwrap_or_else(|(message, _)| panic!("{message}"));
        settings
            .iter()
            .map(|values| {
                values.iter().map(|value| value.text.as_str()).collect::<Vec<&str>>().join(" ")
            })
            .collect()
    }

    #[test]
    fn a_grid_changes_its_last_axis_fastest_and_a_zip_all_together() {
        let axes = [axis("a", &["1", "2"]), axis("b", &["x", "y"])];
        assert_eq!(texts(&Design::Grid, &axes), ["1 x", "1 y", "2 x", "2 y"]);
        assert_eq!(texts(&Design::Zip, &axes), ["1 x", "2 y"]);
        assert_eq!(texts(&Design::Grid, &[]), [""]);
    }

    #[test]
    fn what_does_not_fit_is_refused() {
        let axes = [axis("a", &["1", "2"]), axis("b", &["x", "y", "z"])];
        let levels = Domain::Drawn(
            folkmoot_engine::scenario::Distribution::Fixed(1.0),
            crate::plan::value::Notation::default(),
        );
        let drawn = Axis { levels, ..axis("c", &[]) };
        let message = |design: &Design, axes: &[Axis]| {
            design.settings(axes, 1).expect_err("it does not fit").0
        };

        assert_eq!(
            message(&Design::Zip, &axes),
            "expected axes of equal length, found 2 values and 3"
        );
        assert_eq!(
            message(&Design::Grid, &[drawn]),
            "`c` is drawn from a distribution, but the design does not sample"
        );
        assert_eq!(
            message(&Design::Sobol(Samples { samples: 12 }), &axes),
            "expected a power of two, found 12 samples"
        );
        assert_eq!(
            message(&Design::Random(Samples { samples: 0 }), &axes),
            "expected 1 to 100000 settings, found 0"
        );
    }
}
