//! Members' ideal points for the organisation's position, one column per axis, so that many
//! distances are computed together.

use crate::reuse::ReusableBuffer;
use folkmoot_base::units::{MAX_AXES, PartyId, Point};
use std::ops::Range;

/// The ideal points of all parties. Axes that the scenario does not use are 0 everywhere.
#[derive(Clone, Debug, Default)]
pub struct Ideals {
    /// Whether the last two axes have columns. The first two always do, so that the usual case
    /// needs no loop over axes.
    has_all_axes: bool,
    coordinates: [Vec<f64>; MAX_AXES],
}

impl Ideals {
    /// Removes all ideal points for a new run with `n_axes` axes, and keeps the buffers.
    pub(in crate::world) fn restart(&mut self, n_axes: usize) {
        *self = Ideals {
            has_all_axes: n_axes > 2,
            coordinates: self.coordinates.each_mut().map(ReusableBuffer::emptied),
        };
    }

    fn columns(&mut self) -> &mut [Vec<f64>] {
        &mut self.coordinates[..if self.has_all_axes { MAX_AXES } else { 2 }]
    }

    /// Appends the ideal point of the next party.
    pub(in crate::world) fn push(&mut self, point: &Point) {
        self.columns().iter_mut().zip(point).for_each(|(column, axis)| column.push(*axis));
    }

    /// Swaps the ideal points of two parties.
    pub(in crate::world) fn swap(&mut self, one: PartyId, other: PartyId) {
        self.columns().iter_mut().for_each(|column| column.swap(one.idx(), other.idx()));
    }

    /// Copies one party's ideal point to another.
    pub(in crate::world) fn copy(&mut self, from: PartyId, to: PartyId) {
        self.columns().iter_mut().for_each(|column| column[to.idx()] = column[from.idx()]);
    }

    /// Returns a party's ideal point.
    #[inline]
    pub fn of(&self, party: PartyId) -> Point {
        let [x, y, z, w] = &self.coordinates;
        let p = party.idx();
        if self.has_all_axes { [x[p], y[p], z[p], w[p]] } else { [x[p], y[p], 0.0, 0.0] }
    }

    /// Returns how much nearer a party's ideal point is to `there` than to `here`, as a difference
    /// of squared distances.
    #[inline(always)]
    pub(in crate::world) fn squared_distance_gain(
        &self,
        party: PartyId,
        here: &Point,
        there: &Point,
    ) -> f64 {
        let [x, y, z, w] = &self.coordinates;
        let p = party.idx();
        let gain = |at: &[f64]| squared_distance(here, at) - squared_distance(there, at);
        if self.has_all_axes { gain(&[x[p], y[p], z[p], w[p]]) } else { gain(&[x[p], y[p]]) }
    }

    /// Calls `visit` for consecutive parties, with the party's item of `rows` and its squared
    /// distance from a point.
    #[inline(always)]
    pub(in crate::world) fn visit_distances<T>(
        &self,
        range: Range<usize>,
        from: Point,
        rows: impl Iterator<Item = T>,
        mut visit: impl FnMut(T, f64),
    ) {
        let [x, y, z, w] = &self.coordinates;
        let rows = rows.zip(x[range.clone()].iter().zip(&y[range.clone()]));
        if self.has_all_axes {
            for ((row, (x, y)), (z, w)) in rows.zip(z[range.clone()].iter().zip(&w[range])) {
                visit(row, squared_distance(&from, &[*x, *y, *z, *w]));
            }
        } else {
            for (row, (x, y)) in rows {
                visit(row, squared_distance(&from, &[*x, *y]));
            }
        }
    }
}

/// Returns the squared distance between two points over the axes of `at`, which must have at least
/// one.
#[inline(always)]
fn squared_distance(from: &Point, at: &[f64]) -> f64 {
    let square = |axis: usize| (from[axis] - at[axis]) * (from[axis] - at[axis]);
    (1..at.len()).fold(square(0), |sum, axis| sum + square(axis))
}

#[cfg(test)]
mod tests {
    use super::*;
    use folkmoot_base::units::distance_squared;

    #[test]
    fn many_distances_have_the_bits_of_one() {
        for n_axes in 1..=MAX_AXES {
            let cut = |point: Point| -> Point {
                std::array::from_fn(|axis| if axis < n_axes { point[axis] } else { 0.0 })
            };
            let mut ideals = Ideals::default();
            ideals.restart(n_axes);
            let points: Vec<Point> = (1..=150)
                .map(f64::from)
                .map(|k| cut([k / 7.0, -1.0 / k, k * k, 0.3 - k]))
                .collect();
            points.iter().for_each(|point| ideals.push(point));

            let from = cut([1.0 / 3.0, 0.1, -2.0, 0.7]);
            let other = cut([0.5, 0.0, 3.0, -1.0]);
            let mut together = vec![0.0; 150];
            ideals.visit_distances(3..150, from, together[3..].iter_mut(), |own, distance| {
                *own = distance
            });

            for (p, point) in points.iter().enumerate().skip(3) {
                let party = PartyId(p as u32);
                let alone = distance_squared(&from, point);
                assert_eq!(ideals.of(party).map(f64::to_bits), point.map(f64::to_bits));
                assert_eq!(alone.to_bits(), together[p].to_bits());
                let nearer = alone - distance_squared(&other, point);
                assert_eq!(
                    nearer.to_bits(),
                    ideals.squared_distance_gain(party, &from, &other).to_bits()
                );
            }
        }
    }
}
