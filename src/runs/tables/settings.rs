//! Groups points into settings of some axes, and into blocks: the same setting of all other axes in
//! the same world.
//!
//! ```text
//!              block 1   block 2   ...        a block fixes the world and all other axes
//!   setting 1  point     point
//!   setting 2  point     point
//! ```
//!
//! Settings are compared within a block, replicate by replicate. If a setting meets several sampled
//! worlds, the sampling unit is the world, since they represent all possible ones. Listed worlds
//! represent only themselves, so the unit is a replicate of each, as with a single world; other
//! levers are chosen, not sampled, and are averaged over within it.
//!
//! If levers were sampled, few settings share a block, because the other levers were redrawn for
//! each. The unit is then a draw, and settings are compared as groups of draws. The interval
//! includes the other levers' effects, so no setting is credited with them, and the common effect
//! of any worlds that all draws share. Settings that differ only in their worlds are compared as
//! groups of runs. The points of one Saltelli block or Morris walk are a single draw.

mod comparison;
mod controls;

use super::{Axis, Tables};
use crate::error::{Error, refusal};
use crate::folder::LEVEL;
use crate::plan::Role;
use folkmoot_base::stats::{
    Kind, Paired, StandardError, Summary, apart, apart_yes_no, are_yes_no, one_way, paired,
    paired_yes_no,
};
use folkmoot_engine::scenario::{NONE, UNCHANGED, did_you_mean, quantity, shown};
use std::collections::{BTreeMap, BTreeSet};

/// The sampling unit over which the mean of a setting is taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Over {
    /// The runs of a setting.
    Runs,
    /// The runs of a setting in each of several listed worlds, which have equal weight.
    Listed,
    /// The worlds that were drawn for a setting, which count alike.
    Worlds,
    /// The sampled values of the other levers that a setting met.
    Draws,
}

impl Over {
    /// Returns the plural noun for the sampling unit: "runs", "worlds" or "draws".
    pub fn word(self) -> &'static str {
        match self {
            Over::Runs | Over::Listed => "runs",
            Over::Worlds => "worlds",
            Over::Draws => "draws",
        }
    }
}

/// A source of one metric's values, by design point.
pub trait Values {
    /// Returns the replicate and the value of each run of a point that has a value, sorted by
    /// replicate.
    fn of(&self, point: usize) -> impl Iterator<Item = (u64, f64)>;
}

/// The design points, grouped into settings by their values on some axes.
#[derive(Clone, Debug, PartialEq)]
pub struct Settings {
    /// The indices of the axes that define the settings.
    pub by: Vec<usize>,
    /// Each setting's values on those axes. Settings are in the order of their first points.
    pub cells: Vec<Vec<String>>,
    /// The index of the first point of each setting.
    pub first: Vec<usize>,
    /// Number of worlds.
    pub n_worlds: usize,
    /// The sampling unit of the means.
    pub over: Over,
    /// The fewest and the most combinations of the other levers that any setting is averaged over.
    pub n_beside: [usize; 2],
    /// The indices of other levers that vary along with the axes in `by`, so that their effects are
    /// confounded.
    pub along: Vec<usize>,
    /// By setting: its points, by block.
    points: Vec<Vec<PointPosition>>,
    /// By setting: its controls, once for each further block that they stand in for.
    stand_ins: Vec<Vec<PointPosition>>,
}

/// A point's index, with the block, the world and the combination of other levers that it belongs
/// to.
#[derive(Clone, Copy, Debug, PartialEq)]
struct PointPosition {
    block_index: usize,
    world_index: usize,
    /// The setting of the other levers, or the Saltelli block or Morris walk that drew it.
    other_levers: usize,
    point: usize,
}

impl Settings {
    /// Groups the points of the tables into settings of the axes `by`.
    ///
    /// # Errors
    /// When two points have the same values of all axes: they cannot be told apart.
    pub fn of(tables: &Tables, by: &[usize]) -> Result<Settings, Error> {
        let roles: Vec<Option<Role>> =
            (0..tables.axes.len()).map(|axis| independent_role(tables, by, axis)).collect();
        let placed = tables.points.iter().map(|point| (point.cells.as_slice(), point.seed.clone()));
        let listed =
            tables.about.lists_worlds && tables.keys.iter().any(|(_, replicate)| *replicate > 0);
        let mut found = Settings::sorted((&roles, by), placed, listed);
        found.stand_ins = controls::stand_ins(tables, (&roles, by), &found.points);

        if let (Over::Draws, Some(blocks)) = (found.over, &tables.blocks.of_levers) {
            for place in found.points.iter_mut().flatten() {
                place.other_levers = blocks[place.point];
            }
        }

        found.along = if found.over == Over::Draws {
            found.confounded_levers(tables, &roles)
        } else {
            Vec::new()
        };

        let twice = found
            .points
            .iter()
            .flat_map(|places| places.array_windows())
            .find(|[one, next]| one.block_index == next.block_index);
        match twice {
            Some([one, next]) => Err(duplicate_points_error(
                &tables.points[one.point].id,
                &tables.points[next.point].id,
            )),
            None => Ok(found),
        }
    }

    /// Groups points into settings of the axes `by`. `roles` has the role of each axis, or `None`
    /// if other axes determine its value. A point has one value per axis, as tables show it, and
    /// its seed if worlds have their own. `listed` says that the worlds are listed, each with
    /// several runs, and not sampled.
    pub fn sorted<'p>(
        (roles, by): (&[Option<Role>], &[usize]),
        points: impl Iterator<Item = (&'p [String], Option<String>)>,
        listed: bool,
    ) -> Settings {
        let mut settings = IndexInterner::default();
        let mut blocks = IndexInterner::default();
        let mut worlds = IndexInterner::default();
        let mut besides = IndexInterner::default();
        let (mut cells, mut first, mut places): (
            Vec<Vec<String>>,
            Vec<usize>,
            Vec<Vec<PointPosition>>,
        ) = Default::default();

        for (point, (values, seed)) in points.enumerate() {
            let of = |wanted: &dyn Fn(usize) -> bool| -> Vec<&'p str> {
                (0..roles.len())
                    .filter(|&axis| wanted(axis))
                    .map(|axis| values[axis].as_str())
                    .collect()
            };
            let others = |role: Role| of(&|axis| !by.contains(&axis) && roles[axis] == Some(role));
            let world_index = worlds.intern(seed.map_or_else(
                || others(Role::World).into_iter().map(str::to_owned).collect(),
                |seed| vec![seed],
            ));
            let block_index = blocks
                .intern((of(&|axis| !by.contains(&axis) && roles[axis].is_some()), world_index));

            let inside: Vec<&str> = by.iter().map(|&axis| values[axis].as_str()).collect();
            let setting = settings.intern(inside.clone());
            if setting == cells.len() {
                cells.push(inside.into_iter().map(str::to_owned).collect());
                first.push(point);
                places.push(Vec::new());
            }
            places[setting].push(PointPosition {
                block_index,
                world_index,
                other_levers: besides.intern(others(Role::Lever)),
                point,
            });
        }
        places.iter_mut().for_each(|places| places.sort_by_key(|place| place.block_index));

        let differing = |of: fn(&PointPosition) -> usize| {
            let counts = || places.iter().map(|places| distinct_indices(places, of).len());
            [counts().min().unwrap_or(0), counts().max().unwrap_or(0)]
        };
        let n_worlds = worlds.0.len();
        let n_beside = differing(|place| place.other_levers);
        let over = match differing(|place| place.world_index)[1] {
            _ if besides.0.len() > 1 && !are_settings_crossed(&places) => Over::Draws,
            0 | 1 => Over::Runs,
            _ if listed => Over::Listed,
            _ => Over::Worlds,
        };

        Settings {
            by: by.to_vec(),
            n_worlds,
            over,
            n_beside,
            cells,
            first,
            along: Vec::new(),
            stand_ins: vec![Vec::new(); places.len()],
            points: places,
        }
    }

    /// Returns the other levers whose values differ between settings: by more than chance if they
    /// were sampled, and at all if they were listed.
    fn confounded_levers(&self, tables: &Tables, roles: &[Option<Role>]) -> Vec<usize> {
        let others: Vec<usize> = (0..roles.len())
            .filter(|axis| !self.by.contains(axis) && roles[*axis] == Some(Role::Lever))
            .collect();

        let is_linked = |axis: &usize| {
            let cell = |place: &PointPosition| tables.points[place.point].cells[*axis].as_str();
            let words: BTreeSet<&str> = self.points.iter().flatten().map(cell).collect();
            let numbers = words.iter().all(|word| quantity(word).is_some());
            // A numeric lever is tested as it is, and a categorical one by an indicator for each
            // word but the first.
            let columns: Vec<&str> =
                if numbers { vec![""] } else { words.iter().skip(1).copied().collect() };
            let number = |place: &PointPosition, column: &str| match quantity(cell(place))
                .filter(|_| numbers)
            {
                Some((_, number)) => number,
                None => f64::from(u8::from(cell(place) == column)),
            };

            columns.iter().any(|column| {
                let draws = |places: &Vec<PointPosition>| -> Vec<f64> {
                    let by_draw: BTreeMap<usize, f64> = places
                        .iter()
                        .map(|place| (place.other_levers, number(place, column)))
                        .collect();
                    by_draw.into_values().collect()
                };
                let groups: Vec<Vec<f64>> = self.points.iter().map(draws).collect();
                let chosen = tables.about.lists_levers;
                words.len() > 1
                    && (chosen
                        || one_way(&groups).is_none_or(|p| {
                            p * ((others.len() * columns.len()) as f64) < CONFOUNDING_ALPHA
                        }))
            })
        };

        others.iter().copied().filter(is_linked).collect()
    }

    /// Returns the number of settings.
    pub fn len(&self) -> usize {
        self.cells.len()
    }

    /// Returns whether there are no settings.
    pub fn is_empty(&self) -> bool {
        self.cells.is_empty()
    }

    /// Returns each setting's value on the axis `by[place]`.
    pub fn values(&self, place: usize) -> Vec<&str> {
        self.cells.iter().map(|cells| cells[place].as_str()).collect()
    }

    /// Describes a setting by its axes and values: `window = 3 days, seats = 2`.
    pub fn words(&self, tables: &Tables, setting: usize) -> String {
        let parts = self.by.iter().zip(&self.cells[setting]);
        parts
            .map(|(&axis, cell)| format!("{} = {cell}", tables.axes[axis].short))
            .collect::<Vec<String>>()
            .join(", ")
    }

    /// Describes a setting by its axes and values, with numbers shortened for display.
    pub fn shown(&self, tables: &Tables, setting: usize) -> String {
        let parts = self.by.iter().zip(&self.cells[setting]);
        parts
            .map(|(&axis, cell)| format!("{} = {}", tables.axes[axis].short, shown(cell)))
            .collect::<Vec<String>>()
            .join(", ")
    }

    /// Says over how many combinations of the other levers each setting is averaged; empty if there
    /// is only one.
    pub fn beside(&self) -> String {
        match self.n_beside {
            [_, 0 | 1] => String::new(),
            [least, most] if least == most => {
                format!("each averaged over {most} settings of the other levers")
            }
            [least, most] => format!(
                "each averaged over {least} to {most} settings of the other levers, differences over those that both have"
            ),
        }
    }
}

/// The probability that independently sampled levers are mistaken for confounded ones.
const CONFOUNDING_ALPHA: f64 = 0.001;

/// The low bits of a sampling unit's key that hold the replicate. The higher bits hold the world.
const REPLICATE_BITS: u32 = 40;

/// Maps sampling units to numbers, grouped by world. The units must be sorted by key.
fn by_world<T>(units: &[(u64, T)], of: impl Fn(&T) -> f64) -> Vec<Vec<f64>> {
    let worlds = units.chunk_by(|a, b| a.0 >> REPLICATE_BITS == b.0 >> REPLICATE_BITS);
    worlds.map(|units| units.iter().map(|(_, unit)| of(unit)).collect()).collect()
}

/// Returns a function that maps each replicate of a point to the key of its sampling unit.
fn sampling_unit_of(over: Over, place: PointPosition) -> impl Fn(u64) -> u64 {
    move |replicate| match over {
        Over::Worlds => place.world_index as u64,
        Over::Draws => place.other_levers as u64,
        Over::Runs => replicate,
        Over::Listed => (place.world_index as u64) << REPLICATE_BITS | replicate,
    }
}

/// Returns the role of an axis; `None` if it only keeps or removes a part of the scenario that
/// contains one of the axes `by`, whose values then determine it.
fn independent_role(tables: &Tables, by: &[usize], axis: usize) -> Option<Role> {
    let part = &tables.axes[axis];
    let is_kept = part.cells.iter().all(|cell| cell == NONE || cell == UNCHANGED);
    let contains_one = by.iter().any(|other| lies_inside(&tables.axes[*other], part));
    (!is_kept || !contains_one).then_some(part.role)
}

/// Returns whether an axis varies a value inside the part of the scenario that `part` names.
fn lies_inside(axis: &Axis, part: &Axis) -> bool {
    axis.path.strip_prefix(part.path.as_str()).is_some_and(|rest| rest.starts_with('.'))
}

/// Returns whether at least half of the points share their block with a point of another setting.
fn are_settings_crossed(places: &[Vec<PointPosition>]) -> bool {
    let mut met: BTreeMap<usize, usize> = BTreeMap::new();
    places.iter().flatten().for_each(|place| *met.entry(place.block_index).or_insert(0) += 1);
    let shared: usize = met.values().filter(|settings| **settings > 1).sum();
    2 * shared >= places.iter().map(Vec::len).sum()
}

/// Pairs the points of two settings that lie in the same block.
fn matched_points(
    one: &[PointPosition],
    other: &[PointPosition],
) -> Vec<(PointPosition, PointPosition)> {
    let at = |place: &PointPosition| {
        other.binary_search_by_key(&place.block_index, |other| other.block_index).ok()
    };
    one.iter().filter_map(|place| Some((*place, other[at(place)?]))).collect()
}

fn distinct_indices(places: &[PointPosition], of: fn(&PointPosition) -> usize) -> BTreeSet<usize> {
    places.iter().map(of).collect()
}

/// Averages the values of each sampling unit, and returns the means sorted by the unit's key.
fn means_by_unit<const N: usize>(mut values: Vec<(u64, [f64; N])>) -> Vec<(u64, [f64; N])> {
    values.sort_by_key(|(unit, _)| *unit);
    let mean = |group: &[(u64, [f64; N])]| {
        let mean = std::array::from_fn(|at| {
            group.iter().map(|(_, values)| values[at]).sum::<f64>() / group.len() as f64
        });
        (group[0].0, mean)
    };
    values.chunk_by(|a, b| a.0 == b.0).map(mean).collect()
}

/// Assigns consecutive indices to keys, in order of first appearance.
#[derive(Default)]
pub(super) struct IndexInterner<K>(BTreeMap<K, usize>);

impl<K: Ord> IndexInterner<K> {
    pub(super) fn intern(&mut self, met: K) -> usize {
        let next = self.0.len();
        *self.0.entry(met).or_insert(next)
    }
}

fn duplicate_points_error(one: &str, other: &str) -> Error {
    let hint = "add a column to `points.csv` for the input that distinguishes them";
    let found = format!("the same values at `{one}` and `{other}`");
    refusal("points.csv".as_ref(), found, "points that differ in an axis", hint)
}

/// Returns the error for an unknown or ambiguous axis, with a hint.
pub(crate) fn no_axis(place: &str, word: &str, paths: &[&str]) -> Error {
    let ends: Vec<&str> =
        paths.iter().flat_map(|path| [*path, path.rsplit('.').next().unwrap_or(path)]).collect();
    let near = did_you_mean(word, &ends);
    let many = paths.iter().filter(|path| path.ends_with(&format!(".{word}"))).count() > 1;
    let (found, hint) = match (many, near) {
        (true, _) => (
            format!("`{word}`, which matches the end of several paths"),
            "write more of the path".to_owned(),
        ),
        (false, Some(hint)) => (format!("`{word}`"), hint),
        (false, None) if paths.is_empty() => {
            (format!("`{word}`"), "these results have no axis: nothing was varied".to_owned())
        }
        (false, None) => (format!("`{word}`"), format!("the axes are `{}`", paths.join("`, `"))),
    };
    refusal(place.as_ref(), found, "an axis of the tables", hint)
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::stats::Method;

    /// One run of each point.
    struct Single(Vec<f64>);

    impl Values for Single {
        fn of(&self, point: usize) -> impl Iterator<Item = (u64, f64)> {
            std::iter::once((0, self.0[point]))
        }
    }

    #[test]
    fn a_run_in_each_world_without_a_failure_does_not_rule_one_out() {
        let cells: Vec<Vec<String>> =
            (0..20).map(|point| vec![(point / 10).to_string(), (point % 10).to_string()]).collect();
        let points = cells.iter().map(|cells| (cells.as_slice(), None));
        let settings =
            Settings::sorted((&[Some(Role::Lever), Some(Role::World)], &[0]), points, false);
        let compare = |values: Vec<f64>| {
            settings.compare(&Single(values), [0, 1], true).and_then(|found| found.interval)
        };
        let none = compare(vec![0.0; 20]).expect("ten worlds");
        assert!(none.method == Method::Newcombe && none.low < -0.2 && none.high > 0.2, "{none:?}");
        let halves =
            compare([[0.0; 10], [0.5, 0.0, 0.5, 0.5, 0.0, 0.5, 0.5, 0.5, 0.5, 0.5]].concat())
                .expect("ten worlds");
        assert_eq!(halves.method, Method::T, "means of several runs are no yes or no");
    }
}
