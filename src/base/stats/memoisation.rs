//! Memoises results that recur because many columns have the same number of runs.

use std::cell::RefCell;
use std::collections::BTreeMap;

/// Capacity of a cache. A full cache is cleared entirely.
const MAX_CACHED_RESULTS: usize = 1024;

/// A cache of the results of a pure function, for use by one thread.
pub(crate) struct Memo<K, V>(RefCell<BTreeMap<K, V>>);

impl<K: Ord, V: Clone> Memo<K, V> {
    /// Creates an empty cache.
    pub(crate) const fn new() -> Memo<K, V> {
        Memo(RefCell::new(BTreeMap::new()))
    }

    /// Returns the cached result for `key`, or computes it with `answer` and caches it.
    pub(crate) fn of(&self, key: K, answer: impl FnOnce() -> V) -> V {
        if let Some(known) = self.0.borrow().get(&key) {
            return known.clone();
        }
        let new = answer();
        let mut known = self.0.borrow_mut();
        if known.len() >= MAX_CACHED_RESULTS {
            known.clear();
        }
        known.insert(key, new.clone());
        new
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_memory_answers_as_its_function_does() {
        let memo = Memo::new();
        let mut asked = 0;
        for key in (0..3000_u64).chain(2990..3000) {
            let answer = memo.of(key, || {
                asked += 1;
                key * key
            });
            assert_eq!(answer, key * key);
        }
        assert_eq!(asked, 3000, "the latest are still known");
    }
}
