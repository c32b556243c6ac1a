//! Lets a caller follow the batches of jobs that any analysis gives to a pool.
//!
//! Results are delivered on the calling thread, so the observer belongs to that thread. It sees
//! nothing of other callers, and no analysis has to hand it on.

use std::cell::RefCell;

/// How far a batch of jobs has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Batch {
    /// The jobs whose results have been delivered; 0 when the batch begins.
    pub n_done: u64,
    /// All jobs of the batch.
    pub n_jobs: u64,
}

type Observer = Box<dyn Fn(Batch)>;

thread_local! {
    static OBSERVER: RefCell<Option<Observer>> = const { RefCell::new(None) };
}

/// Calls `work`, and tells `observer` of each batch that it begins and each result that it takes.
pub fn with_observer<T>(observer: impl Fn(Batch) + 'static, work: impl FnOnce() -> T) -> T {
    let outer = OBSERVER.replace(Some(Box::new(observer)));
    let done = work();
    OBSERVER.set(outer);
    done
}

pub(crate) fn report(batch: Batch) {
    OBSERVER.with_borrow(|observer| observer.iter().for_each(|observer| observer(batch)));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pool::Pool;
    use std::sync::atomic::AtomicBool;
    use std::sync::mpsc::channel;

    #[test]
    fn an_observer_sees_the_batches_of_its_own_work() {
        let never = AtomicBool::new(false);
        let pool = Pool::start(2, 2, 0.0, &never).unwrap();
        let (sender, seen) = channel();

        with_observer(move |batch| sender.send(batch).unwrap(), || pool.answers(2, || Some));
        pool.answers(3, || Some);
        assert!(seen.try_iter().eq((0..=2).map(|n_done| Batch { n_done, n_jobs: 2 })));
    }
}
