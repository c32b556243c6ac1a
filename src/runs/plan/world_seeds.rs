//! Seeds for worlds: everything compared within a world shares random numbers; other worlds use
//! different ones.
//!
//! A world is an independent sampling unit: a row of `[worlds]`, a whole walk or block of a
//! sensitivity design, or each point where levers are sampled without worlds. A thousand sampled
//! points are then a thousand organisations, not one whose noise would be mistaken for an effect.
//! Listed levers share the scenario's own seed.
//!
//! The seed of a world comes from its values, not from its number: more worlds change no earlier
//! one, on any shard.

use super::design::Design;
use super::file::Experiment;
use super::section::Section;
use super::value::Value;
use crate::sha256;
use std::collections::BTreeMap;

/// The number of hexadecimal digits in a seed. Every program that reads tables represents integers
/// of 52 bits exactly.
const SEED_HEX_DIGITS: usize = 13;

/// The seeds of an experiment's points, by lever setting or by world. Both lists are empty if all
/// points share the scenario's seed.
pub(crate) struct Seeds {
    lever_row_seeds: Vec<u64>,
    world_row_seeds: Vec<u64>,
}

impl Seeds {
    /// Derives the seeds for the rows of `levers` and `worlds` from `root`, the seed of the
    /// experiment.
    pub(crate) fn of(
        experiment: &Experiment,
        root: u64,
        levers: &[Vec<Value>],
        worlds: &[Vec<Value>],
    ) -> Seeds {
        let is_varied = experiment.axes().any(|axis| axis.path == "seed");
        let own = |section: &Section, rows: &[Vec<Value>], has_own: bool| {
            if has_own && !is_varied { row_seeds(section, root, rows) } else { Vec::new() }
        };
        let has_worlds = !experiment.worlds.axes.is_empty();
        Seeds {
            lever_row_seeds: own(
                &experiment.levers,
                levers,
                !has_worlds && experiment.levers.design.samples(),
            ),
            world_row_seeds: own(&experiment.worlds, worlds, has_worlds),
        }
    }

    /// Returns the seed of the point with these indices of lever setting and world; `None` if the
    /// point takes its seed from the experiment or from a `seed` axis.
    pub(crate) fn at(&self, lever: usize, world: usize) -> Option<u64> {
        self.world_row_seeds.get(world).or(self.lever_row_seeds.get(lever)).copied()
    }
}

/// Returns a seed for each row. All rows of a walk or block share the seed of its first row.
fn row_seeds(section: &Section, root: u64, rows: &[Vec<Value>]) -> Vec<u64> {
    let together = match section.design {
        Design::Morris(_) => section.axes.len() + 1,
        Design::Saltelli(_) => section.axes.len() + 2,
        _ => 1,
    };

    let mut met: BTreeMap<String, usize> = BTreeMap::new();
    let seed = |rows: &[Vec<Value>]| {
        let cells = section
            .axes
            .iter()
            .zip(&rows[0])
            .map(|(axis, value)| format!("{}={}\n", axis.path, value.shown()));
        let values: String = cells.collect();
        // The same values drawn again are another organisation of that kind.
        let time = met.entry(values.clone()).or_insert(0);
        *time += 1;
        let digits = &sha256(format!("{root}\n{values}{time}").as_bytes())[..SEED_HEX_DIGITS];
        u64::from_str_radix(digits, 16).expect("a hash is hexadecimal")
    };

    let of_block = rows.chunks(together).map(seed).collect::<Vec<u64>>();
    (0..rows.len()).map(|row| of_block[row / together]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::Overrides;
    use std::path::Path;

    fn of(tables: &str) -> Vec<Vec<Option<u64>>> {
        let text = format!("schema = 1\nquestion = \"?\"\nscenario = \"s.toml\"\n{tables}");
        let read = Experiment::read(Path::new("e.toml"), "e.toml", &text, Overrides::default());
        let experiment = read.unwrap_or_else(|problems| panic!("{problems}"));
        let rows = |section: &Section| {
            section.design.settings(&section.axes, 7).unwrap_or_else(|(wrong, _)| panic!("{wrong}"))
        };
        let levers = rows(&experiment.levers);
        let worlds = rows(&experiment.worlds);
        let seeds = Seeds::of(&experiment, 7, &levers, &worlds);
        (0..levers.len())
            .map(|lever| (0..worlds.len()).map(|world| seeds.at(lever, world)).collect())
            .collect()
    }

    #[test]
    fn settings_share_the_dice_of_their_world_and_worlds_do_not() {
        assert_eq!(of("[levers]\na = [1, 2]"), [[None], [None]]);
        let crossed = of("[levers]\na = [1, 2]\n[worlds]\nb = [1, 2, 3]");
        assert_eq!(crossed[0], crossed[1]);
        assert!(
            crossed[0][0].is_some()
                && crossed[0][0] != crossed[0][1]
                && crossed[0][1] != crossed[0][2]
        );
        let longer = of("[levers]\na = [1, 2]\n[worlds]\nb = [0, 1, 2, 3]");
        assert_eq!(longer[0][1..], crossed[0], "another world changes none that was there");
        assert_eq!(
            of("[levers]\na = [1, 2]\n[worlds]\nseed = [1, 2]"),
            [[None; 2]; 2],
            "an axis says it itself"
        );
    }

    #[test]
    fn sampled_points_have_dice_of_their_own_and_walks_and_blocks_share_them() {
        let alone = of("[levers]\ndesign = { random = { samples = 40 } }\na = { uniform = [1, 3], whole = true }").concat();
        let mut distinct = alone.clone();
        distinct.sort_unstable();
        distinct.dedup();
        assert_eq!(distinct.len(), 40, "the same values drawn again are another organisation");
        let sampled = |design: &str| {
            of(&format!(
                "[worlds]\ndesign = {design}\na = {{ uniform = [0, 1] }}\nb = {{ uniform = [0, 1] }}"
            ))
        };
        for (design, together) in
            [("{ morris = { walks = 4 } }", 3), ("{ saltelli = { samples = 4 } }", 4)]
        {
            let seeds = sampled(design).concat();
            let firsts: Vec<_> = seeds.chunks(together).map(|block| block[0]).collect();
            assert!(
                seeds.chunks(together).all(|block| block.iter().all(|seed| *seed == block[0])),
                "{design}"
            );
            assert!((1..4).all(|block| firsts[block] != firsts[0]), "{design}");
        }
    }
}
