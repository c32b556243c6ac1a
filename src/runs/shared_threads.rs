//! Lets all phases of a command use the same threads.
//!
//! The C library keeps freed memory apart for each thread. A phase on new threads would therefore
//! add its memory to that of the phase before, and its test of memory would count the freed part as
//! taken. The threads are kept only during [`with_shared_threads`], so a program can still fork
//! between two calls.

use super::machine;
use crate::error::Error;
use rayon::ThreadPool;
use std::cell::RefCell;
use std::sync::Arc;

thread_local! {
    static SHARING: RefCell<Sharing> = RefCell::default();
}

/// What the calling thread shares between its pools.
#[derive(Default)]
struct Sharing {
    /// The number of calls of [`with_shared_threads`] that have not yet returned.
    depth: usize,
    kept: Option<KeptThreads>,
}

/// Threads that have passed the test of memory.
struct KeptThreads {
    threads: Arc<ThreadPool>,
    /// The number that was asked for. The machine may have given fewer.
    n_asked: usize,
    /// The memory that each thread has been found to have.
    bytes: f64,
}

/// Ends one call of [`with_shared_threads`], also after a panic.
struct EndOfSharing;

impl Drop for EndOfSharing {
    fn drop(&mut self) {
        SHARING.with_borrow_mut(|sharing| {
            sharing.depth -= 1;
            if sharing.depth == 0 {
                sharing.kept = None;
            }
        });
    }
}

/// Does some work, during which the pools that the calling thread starts share their threads.
pub fn with_shared_threads<T>(work: impl FnOnce() -> T) -> T {
    SHARING.with_borrow_mut(|sharing| sharing.depth += 1);
    let _end = EndOfSharing;
    work()
}

/// Returns threads for up to `n_asked` jobs of `bytes` each: the kept ones if they serve, and
/// otherwise new ones.
pub(super) fn reuse_or_start(n_asked: usize, bytes: f64) -> Result<Arc<ThreadPool>, Error> {
    SHARING.with_borrow_mut(|sharing| {
        if let Some(kept) = &mut sharing.kept
            && kept.serve(n_asked, bytes)
        {
            kept.bytes = kept.bytes.max(bytes);
            return Ok(Arc::clone(&kept.threads));
        }

        sharing.kept = None;
        let threads = Arc::new(machine::threads(machine::threads_fitting_memory(n_asked, bytes)?)?);
        if sharing.depth > 0 {
            sharing.kept = Some(KeptThreads { threads: Arc::clone(&threads), n_asked, bytes });
        }
        Ok(threads)
    })
}

impl KeptThreads {
    /// Returns whether the threads are as many as can be had, and each has room for `bytes`.
    fn serve(&self, n_asked: usize, bytes: f64) -> bool {
        let n_threads = self.threads.current_num_threads();
        let has_room = || {
            let n_fitting = machine::threads_fitting_memory(n_threads, bytes);
            n_fitting.is_ok_and(|n_fitting| n_fitting == n_threads)
        };
        n_asked <= self.n_asked && (bytes <= self.bytes || has_room())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn are_shared(first: (usize, f64), second: (usize, f64)) -> bool {
        let [first, second] =
            [first, second].map(|(n, bytes)| reuse_or_start(n, bytes).expect("threads to spare"));
        Arc::ptr_eq(&first, &second)
    }

    #[test]
    fn a_later_phase_reuses_the_threads_unless_it_needs_more() {
        for (first, second, is_shared) in [
            ((2, 1e3), (2, 1e3), true),
            ((2, 1e3), (1, 0.0), true),
            ((2, 0.0), (2, 1e3), true),
            ((1, 1e3), (2, 1e3), false),
        ] {
            assert_eq!(with_shared_threads(|| are_shared(first, second)), is_shared, "{second:?}");
        }
    }

    #[test]
    fn no_thread_is_kept_after_the_work() {
        let threads = with_shared_threads(|| reuse_or_start(1, 0.0).expect("a thread to spare"));
        assert_eq!(Arc::strong_count(&threads), 1);
        assert!(!are_shared((1, 0.0), (1, 0.0)));
    }
}
