//! Morris' screening: walks that change one axis at a time, so that each step shows what one axis
//! does.

use super::{Sample, Source};
use folkmoot_base::random::{Key, Purpose};
use folkmoot_base::sort::StableSort;

/// The number of levels into which an axis is divided.
pub(crate) const LEVELS: usize = 4;

/// Returns the samples of `walks` walks, each with one sample more than there are axes. Each step
/// moves one axis by half its range, in random order and direction. Coordinates are the midpoints
/// of [`LEVELS`] equal slices.
///
/// # Source
/// Morris, "Factorial sampling plans for preliminary computational experiments" (1991). We take the
/// midpoints of slices where Morris takes their ends, so that unbounded distributions have a value.
pub(crate) fn morris(walks: usize, source: &Source) -> Vec<Sample> {
    let random = source.design_rng();
    let jump = LEVELS / 2;
    let mut samples = Vec::new();
    for walk in 0..walks {
        let draw =
            |what: &str, key: Key| random.uniform(Purpose::Design, key, Key::of(what), walk as u64);
        let mut levels: Vec<usize> = source
            .axis_rng_keys()
            .map(|key| ((draw("level", key) * LEVELS as f64) as usize).min(LEVELS - 1))
            .collect();
        let mut order: Vec<(f64, usize)> =
            source.axis_rng_keys().map(|key| draw("order", key)).zip(0..).collect();
        order.stable_sort_by(|a, b| a.0.total_cmp(&b.0));

        samples.push(level_midpoints(&levels));
        for (_, axis) in order {
            levels[axis] =
                if levels[axis] < jump { levels[axis] + jump } else { levels[axis] - jump };
            samples.push(level_midpoints(&levels));
        }
    }
    samples
}

fn level_midpoints(levels: &[usize]) -> Sample {
    levels.iter().map(|&level| (level as f64 + 0.5) / LEVELS as f64).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_step_moves_one_axis_by_half_and_each_walk_moves_all() {
        let samples = morris(8, &Source { seed: 5, paths: vec!["a", "b", "c"] });
        assert_eq!(samples.len(), 8 * 4);
        for walk in samples.chunks(4) {
            let mut moved = Vec::new();
            for [from, to] in walk.array_windows() {
                let axes: Vec<usize> =
                    (0..3).filter(|&axis| (from[axis] - to[axis]).abs() > 1e-9).collect();
                assert!(
                    axes.len() == 1 && ((from[axes[0]] - to[axes[0]]).abs() - 0.5).abs() < 1e-9
                );
                moved.extend(axes);
            }
            moved.sort_unstable();
            assert_eq!(moved, [0, 1, 2]);
        }
        assert_eq!(
            morris(3, &Source { seed: 5, paths: vec!["a", "b", "c"] }),
            samples[..12],
            "more walks move none"
        );
    }
}
