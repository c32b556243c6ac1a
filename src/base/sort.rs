//! One stable sort for code that no run waits for.
//!
//! The standard library compiles its sort again for every closure, about 9 kB each time. These
//! methods give the same order from one copy. They allocate, and call the comparison indirectly.

use std::cmp::Ordering;

/// Stable sorting with the results of the standard slice methods, but less compiled code.
pub trait StableSort<T> {
    /// Sorts by a comparison, as [`slice::sort_by`] does.
    fn stable_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts by a key, as [`slice::sort_by_key`] does.
    fn stable_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.stable_sort_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> StableSort<T> for [T] {
    fn stable_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let order = sorted_indices(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        permute(order, &mut |one, other| self.swap(one, other));
    }
}

/// Sorts numbers in ascending order, as [`f64::total_cmp`] does.
#[inline(never)]
pub fn sort_numbers(numbers: &mut [f64]) {
    numbers.sort_by(f64::total_cmp);
}

#[inline(never)]
fn sorted_indices(n: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<_> = (0..n).collect();
    order.sort_by(|one, other| compare(*one, *other));
    order
}

/// Brings the element at `order[i]` to `i`, one cycle of the permutation after another.
#[inline(never)]
fn permute(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut at = start;
        loop {
            let from = std::mem::replace(&mut order[at], at);
            if from == start || from == at {
                break;
            }
            swap(at, from);
            at = from;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn the_order_is_that_of_the_standard_sort(keys in prop::collection::vec(0..9u8, 0..80)) {
            let mut ours = keys.into_iter().enumerate().collect::<Vec<_>>();
            let mut theirs = ours.clone();
            ours.stable_sort_by_key(|(_, key)| *key);
            theirs.sort_by_key(|(_, key)| *key);
            prop_assert_eq!(ours, theirs);
        }
    }
}
