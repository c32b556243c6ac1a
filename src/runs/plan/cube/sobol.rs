//! Sobol' points, which fill the cube more evenly than random ones, scrambled so that repeated
//! designs differ only randomly; and Saltelli's design for sensitivity indices, which is built from
//! them.

use super::{Sample, Source};
use folkmoot_base::random::{Key, Purpose};

/// The number of dimensions that the table of direction numbers covers.
pub(crate) const MAX_SOBOL_DIMENSIONS: usize = 40;

/// The number of bits in a coordinate.
const COORDINATE_BITS: usize = 32;

/// The inner coefficients of a primitive polynomial and the initial direction numbers, for each
/// dimension from the second on. The degree is the count of the direction numbers.
///
/// # Source
/// Joe and Kuo, "Constructing Sobol sequences with better two-dimensional projections" (2008),
/// `new-joe-kuo-6.21201`.
const JOE_KUO_TABLE: [(u32, &[u32]); MAX_SOBOL_DIMENSIONS - 1] = [
    (0, &[1]),
    (1, &[1, 3]),
    (1, &[1, 3, 1]),
    (2, &[1, 1, 1]),
    (1, &[1, 1, 3, 3]),
    (4, &[1, 3, 5, 13]),
    (2, &[1, 1, 5, 5, 17]),
    (4, &[1, 1, 5, 5, 5]),
    (7, &[1, 1, 7, 11, 19]),
    (11, &[1, 1, 5, 1, 1]),
    (13, &[1, 1, 1, 3, 11]),
    (14, &[1, 3, 5, 5, 31]),
    (1, &[1, 3, 3, 9, 7, 49]),
    (13, &[1, 1, 1, 15, 21, 21]),
    (16, &[1, 3, 1, 13, 27, 49]),
    (19, &[1, 1, 1, 15, 7, 5]),
    (22, &[1, 3, 1, 15, 13, 25]),
    (25, &[1, 1, 5, 5, 19, 61]),
    (1, &[1, 3, 7, 11, 23, 15, 103]),
    (4, &[1, 3, 7, 13, 13, 15, 69]),
    (7, &[1, 1, 3, 13, 7, 35, 63]),
    (8, &[1, 3, 5, 9, 1, 25, 53]),
    (14, &[1, 3, 1, 13, 9, 35, 107]),
    (19, &[1, 3, 1, 5, 27, 61, 31]),
    (21, &[1, 1, 5, 11, 19, 41, 61]),
    (28, &[1, 3, 5, 3, 3, 13, 69]),
    (31, &[1, 1, 7, 13, 1, 19, 1]),
    (32, &[1, 3, 7, 5, 13, 19, 59]),
    (37, &[1, 1, 3, 9, 25, 29, 41]),
    (41, &[1, 3, 5, 13, 23, 1, 55]),
    (42, &[1, 3, 7, 3, 13, 59, 17]),
    (50, &[1, 3, 1, 3, 5, 53, 69]),
    (55, &[1, 1, 5, 5, 23, 33, 13]),
    (56, &[1, 1, 7, 7, 1, 61, 123]),
    (59, &[1, 1, 7, 9, 13, 61, 49]),
    (62, &[1, 3, 3, 5, 3, 55, 33]),
    (14, &[1, 3, 1, 15, 31, 13, 49, 245]),
    (21, &[1, 3, 5, 15, 31, 59, 63, 97]),
    (22, &[1, 3, 1, 11, 11, 11, 77, 249]),
];

/// Returns `n` scrambled Sobol' points. They are most even if `n` is a power of two.
///
/// # Panics
/// For more than [`MAX_SOBOL_DIMENSIONS`] axes.
///
/// # Source
/// Sobol' (1967); Owen's nested uniform scrambling, "Randomly permuted (t,m,s)-nets and
/// (t,s)-sequences" (1995).
pub(crate) fn sobol(n: usize, source: &Source) -> Vec<Sample> {
    let keys: Vec<Key> = source.axis_rng_keys().collect();
    scrambled_points(n, &keys, source)
}

/// Returns Saltelli's design of `n` blocks. A block holds a base sample `A`, then `A` with each
/// axis in turn taken from `B`, then `B`.
///
/// # Panics
/// For more than half of [`MAX_SOBOL_DIMENSIONS`] axes.
///
/// # Source
/// Saltelli et al., "Variance based sensitivity analysis of model output" (2010).
pub(crate) fn saltelli(n: usize, source: &Source) -> Vec<Sample> {
    let axes = source.paths.len();
    let keys: Vec<Key> =
        source.axis_rng_keys().chain(source.axis_rng_keys().map(|key| key.nth(1))).collect();
    scrambled_points(n, &keys, source).iter().flat_map(|both| saltelli_block(both, axes)).collect()
}

/// Returns the rows of one Saltelli block. `both` holds the coordinates of `A`, then those of `B`.
fn saltelli_block(both: &[f64], axes: usize) -> Vec<Sample> {
    let (a, b) = both.split_at(axes);
    let mixed = (0..axes).map(|axis| {
        let mut mixed = a.to_vec();
        mixed[axis] = b[axis];
        mixed
    });
    std::iter::once(a.to_vec()).chain(mixed).chain([b.to_vec()]).collect()
}

fn scrambled_points(n: usize, keys: &[Key], source: &Source) -> Vec<Sample> {
    let random = source.design_rng();
    let mut samples = vec![Vec::with_capacity(keys.len()); n];
    for (dimension, key) in keys.iter().enumerate() {
        let place = random.uniform(Purpose::Design, *key, Key::of("scramble"), 0);
        let scramble = Key(place.to_bits());
        let directions = direction_numbers(dimension);
        for (idx, sample) in samples.iter_mut().enumerate() {
            let bits = owen_scramble(coordinate(idx as u64, &directions), scramble);
            sample.push((f64::from(bits) + 0.5) / 4_294_967_296.0);
        }
    }
    samples
}

/// Returns the direction numbers of a dimension, highest bit first.
fn direction_numbers(dimension: usize) -> [u32; COORDINATE_BITS] {
    assert!(
        dimension < MAX_SOBOL_DIMENSIONS,
        "the table of directions has {MAX_SOBOL_DIMENSIONS} axes"
    );
    if dimension == 0 {
        return std::array::from_fn(|bit| 1 << (COORDINATE_BITS - 1 - bit));
    }

    let mut directions = [0; COORDINATE_BITS];
    let (coefficients, first) = JOE_KUO_TABLE[dimension - 1];
    let degree = first.len();
    for bit in 0..COORDINATE_BITS {
        directions[bit] = if bit < degree {
            first[bit] << (COORDINATE_BITS - 1 - bit)
        } else {
            let before = directions[bit - degree];
            let inner = (1..degree).filter(|place| coefficients >> (degree - 1 - place) & 1 == 1);
            inner.fold(before ^ (before >> degree), |sum, place| sum ^ directions[bit - place])
        };
    }
    directions
}

/// Returns the coordinate of point `idx` on an axis, using the bits of `idx` rather than its Gray
/// code.
fn coordinate(idx: u64, directions: &[u32; COORDINATE_BITS]) -> u32 {
    let set = (0..COORDINATE_BITS).filter(|bit| idx >> bit & 1 == 1);
    set.fold(0, |sum, bit| sum ^ directions[bit])
}

/// Flips each bit by a random draw that depends on all bits above it.
fn owen_scramble(bits: u32, scramble: Key) -> u32 {
    (0..COORDINATE_BITS).fold(0, |made, bit| {
        let below = COORDINATE_BITS - 1 - bit;
        let above = u64::from(bits) >> below >> 1;
        // A leading one tells `01` from `001`.
        let coin = scramble.nth(above | 1 << bit).0 >> 63;
        made | (((bits >> below) & 1) ^ coin as u32) << below
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Unscrambled coordinates in units of 1/8.
    fn eighths(dimension: usize) -> Vec<u32> {
        let directions = direction_numbers(dimension);
        (0..8).map(|idx| coordinate(idx, &directions) >> 29).collect()
    }

    #[test]
    fn the_first_points_are_those_of_the_literature() {
        // The points of SciPy's `qmc.Sobol(d, scramble=False)`, put from Gray code into the order
        // of their index.
        assert_eq!(eighths(0), [0, 4, 2, 6, 1, 5, 3, 7]);
        assert_eq!(eighths(1), [0, 4, 6, 2, 5, 1, 3, 7]);
        assert_eq!(eighths(2), [0, 4, 6, 2, 3, 7, 5, 1]);
    }

    fn source(axes: usize) -> Source<'static> {
        let names = ["a", "b", "c", "d", "e", "f", "g", "h"];
        Source { seed: 11, paths: names[..axes].to_vec() }
    }

    #[test]
    fn every_slice_of_every_axis_holds_one_point_scrambled_or_not() {
        for axis in 0..MAX_SOBOL_DIMENSIONS {
            let directions = direction_numbers(axis);
            for scramble in [None, Some(Key(9))] {
                let mut slices: Vec<u32> = (0..256)
                    .map(|idx| coordinate(idx, &directions))
                    .map(|bits| scramble.map_or(bits, |key| owen_scramble(bits, key)) >> 24)
                    .collect();
                slices.sort_unstable();
                assert_eq!(slices, (0..256).collect::<Vec<u32>>(), "axis {axis}");
            }
        }
    }

    #[test]
    fn boxes_of_two_axes_hold_their_share_of_points() {
        let samples = sobol(256, &source(2));
        let mut boxes = [0; 256];
        samples.iter().for_each(|sample| {
            boxes[(sample[0] * 16.0) as usize * 16 + (sample[1] * 16.0) as usize] += 1
        });
        assert!(boxes.iter().all(|&held| held == 1), "{boxes:?}");
    }

    #[test]
    fn more_points_begin_with_the_same() {
        assert_eq!(sobol(64, &source(3))[..16], sobol(16, &source(3)));
    }

    #[test]
    fn without_chance_the_rows_are_those_of_salib() {
        // SALib 1.6.0, sample.sobol(problem, n, calc_second_order=False, scramble=False) in units
        // of 1/8, a row as the digits of a number; its points come in the order of their Gray code.
        // All rows of two axes, the last two blocks of three.
        let rows = |n: u64, axes: usize| {
            let of = |point: u64| {
                let gray = point ^ (point >> 1);
                let place = |dimension| {
                    f64::from(coordinate(gray, &direction_numbers(dimension))) / 4_294_967_296.0
                        * 8.0
                };
                saltelli_block(&(0..2 * axes).map(place).collect::<Vec<f64>>(), axes)
            };
            let digits =
                |row: Vec<f64>| row.iter().fold(0, |number, place| 10 * number + *place as u32);
            (0..n).flat_map(of).map(digits).collect::<Vec<u32>>()
        };
        assert_eq!(rows(4, 2), [0, 0, 0, 0, 44, 44, 44, 44, 62, 22, 62, 22, 26, 66, 26, 66]);
        assert_eq!(rows(8, 3)[30..], [517, 517, 557, 517, 557, 153, 153, 113, 153, 113]);
    }
}
