//! A least-recently-used cache that threads share. A thread that asks for a result in progress
//! waits for that result instead of computing it too.

use super::Halt;
use folkmoot_engine::scenario::Scenario;
use folkmoot_runs::sha256;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError, TryLockError};

/// What a thread does before it asks again for a result that another is computing.
pub(super) type Pause = fn();

pub(super) struct Memo<T> {
    /// The cached results with their keys, the most recently used last.
    slots: Mutex<Vec<(String, Arc<Mutex<T>>)>>,
    capacity: usize,
    size_of: fn(&T) -> usize,
    pause: Pause,
}

/// Returns a cache key that hashes the resolved text and the scope of each rule set.
pub(super) fn key_of(scenarios: &[&Scenario]) -> String {
    scenarios.iter().map(|it| sha256(format!("{}{:?}", it.resolved, it.scope).as_bytes())).collect()
}

/// Returns the key of what depends on one rule set alone, whatever it is compared with.
pub(super) fn key_of_rules(scenario: &Scenario) -> String {
    sha256(scenario.resolved.as_bytes())
}

impl<T: Default> Memo<T> {
    /// Creates a cache that evicts its least recently used results once their sizes add up to more
    /// than `capacity`. The entry being asked for is not counted, and one other always stays.
    pub(super) fn new(capacity: usize, size_of: fn(&T) -> usize, pause: Pause) -> Memo<T> {
        Memo { slots: Mutex::default(), capacity, size_of, pause }
    }

    fn slot(&self, key: &str) -> Arc<Mutex<T>> {
        let mut slots = self.slots.lock().unwrap_or_else(PoisonError::into_inner);
        let known = slots.iter().position(|(own, _)| own == key).map(|at| slots.remove(at).1);

        // The other side of a comparison stays whatever its size.
        let size = |(_, slot): &(String, Arc<Mutex<T>>)| {
            slot.try_lock().map_or(0, |it| (self.size_of)(&it))
        };
        while slots.len() > 1 && slots.iter().map(size).sum::<usize>() > self.capacity {
            slots.remove(0);
        }

        // A panic may have left half a result.
        let slot = known.filter(|slot| !slot.is_poisoned()).unwrap_or_default();
        slots.push((key.to_owned(), slot.clone()));
        slot
    }

    /// Reads a cached result without waiting; `None` if the key is absent, or another thread is
    /// working on its result.
    pub(super) fn peek<R>(&self, key: &str, read: impl FnOnce(&T) -> R) -> Option<R> {
        let slots = self.slots.lock().unwrap_or_else(PoisonError::into_inner);
        let (_, slot) = slots.iter().find(|(own, _)| own == key)?;
        slot.try_lock().ok().map(|result| read(&result))
    }

    /// Runs `work` on the entry for `key`, as soon as no other thread holds it. Gives up when
    /// `stop` is set.
    pub(super) fn update<R>(
        &self,
        key: &str,
        stop: &AtomicBool,
        work: impl FnOnce(&mut T) -> Result<R, Halt>,
    ) -> Result<R, Halt> {
        while !stop.load(Ordering::Relaxed) {
            match self.slot(key).try_lock() {
                Ok(mut result) => return work(&mut result),
                Err(TryLockError::WouldBlock) => (self.pause)(),
                Err(TryLockError::Poisoned(_)) => {}
            }
        }
        Err(None)
    }
}

impl<T: Clone> Memo<Option<T>> {
    /// Returns the cached result for `key`, computing it first if necessary. Fails with `None` if
    /// `stop` is set, even if the result is cached.
    pub(super) fn get(
        &self,
        key: &str,
        stop: &AtomicBool,
        compute: &dyn Fn() -> Result<T, Halt>,
    ) -> Result<T, Halt> {
        self.update(key, stop, |known| match known {
            Some(result) => Ok(result.clone()),
            None => Ok(known.insert(compute()?).clone()),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::AtomicU32;

    #[test]
    fn threads_that_ask_for_one_result_compute_it_once() {
        let memo = Memo::new(4, |_| 1, std::thread::yield_now);
        let n_computed = AtomicU32::new(0);
        let compute = || {
            std::thread::sleep(std::time::Duration::from_millis(20));
            Ok(n_computed.fetch_add(1, Ordering::Relaxed))
        };

        std::thread::scope(|threads| {
            for _ in 0..3 {
                threads.spawn(|| {
                    assert_eq!(memo.get("a", &AtomicBool::new(false), &compute).ok(), Some(0))
                });
            }
        });
    }

    #[test]
    fn a_cancelled_result_is_computed_again() {
        let memo = Memo::new(4, |_| 1, std::thread::yield_now);
        let never = &AtomicBool::new(false);

        assert!(memo.get("a", never, &|| Err(None)).is_err());
        assert_eq!(memo.get("a", never, &|| Ok(7)).ok(), Some(7));
    }
}
