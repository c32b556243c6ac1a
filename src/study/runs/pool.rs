//! A thread pool that runs jobs in any order and delivers their results in plan order.
//!
//! ```text
//!   threads claim jobs --> [ bounded window of finished results ] --> one consumer, in order
//! ```
//!
//! # Why
//! A plain parallel map keeps every result until the end; the window keeps memory flat in the
//! number of jobs.

use super::machine;
use crate::error::Error;
use folkmoot_base::random::Key;
use rayon::ThreadPool;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Barrier, Condvar, Mutex, MutexGuard, PoisonError};

/// The largest number of finished results that may wait to be delivered.
const MAX_BUFFERED_RESULTS: u64 = 256;

/// The largest number of jobs that have been started but not delivered. Shuffling moves a job by
/// fewer positions than this.
const MAX_JOBS_AHEAD: u64 = MAX_BUFFERED_RESULTS / 2;

/// The order in which jobs are started. It must not affect any result, and `Shuffled` exists to
/// check that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Jobs start in ascending order.
    Plan,
    /// Shuffled within blocks, by this seed.
    Shuffled(u64),
}

/// A pool of worker threads, with the order in which they start jobs and a flag that stops them.
#[derive(Debug)]
pub struct Pool<'a> {
    threads: ThreadPool,
    job_order: Order,
    stop: &'a AtomicBool,
}

impl<'a> Pool<'a> {
    /// Starts up to `threads` threads, but no more than there are `jobs`, nor than the system and
    /// its memory allow. Once `stop` is true, no new job starts, and workers may give up.
    ///
    /// * `bytes`: the approximate memory that one job needs.
    ///
    /// # Errors
    /// When this machine has no thread to spare, or not the memory for one.
    pub fn start(
        threads: usize,
        jobs: u64,
        bytes: f64,
        stop: &'a AtomicBool,
    ) -> Result<Pool<'a>, Error> {
        let most = usize::try_from(jobs).unwrap_or(usize::MAX).clamp(1, threads.max(1));
        Ok(Pool {
            threads: machine::threads(machine::threads_fitting_memory(most, bytes)?)?,
            job_order: Order::Plan,
            stop,
        })
    }

    /// Sets the order in which the pool starts jobs.
    #[must_use]
    pub fn ordered(self, order: Order) -> Pool<'a> {
        Pool { job_order: order, ..self }
    }

    /// Returns the number of threads in the pool.
    pub fn size(&self) -> usize {
        self.threads.current_num_threads()
    }

    /// Runs the jobs `0..jobs` and returns their results in order; `None` if the pool was stopped,
    /// or a job was given up.
    pub fn answers<T: Send, W: FnMut(u64) -> Option<T>>(
        &self,
        jobs: u64,
        worker: impl Fn() -> W + Sync,
    ) -> Option<Vec<T>> {
        let mut answers = Vec::new();
        let Ok(taken) = in_order(0..jobs, self, worker, |answer| {
            answers.push(answer);
            Ok::<(), Infallible>(())
        });
        (taken == jobs).then_some(answers)
    }

    /// Returns the underlying Rayon pool, for work that is not divided into numbered jobs.
    pub fn threads(&self) -> &ThreadPool {
        &self.threads
    }

    /// Does work whose parallel iterators use these threads, or in a browser the calling one.
    pub(crate) fn install<T: Send>(&self, work: impl FnOnce() -> T + Send) -> T {
        if machine::HAS_THREADS { self.threads.install(work) } else { work() }
    }
}

/// Runs `jobs` in parallel, and passes their results to `take` in the order of the jobs, on the
/// calling thread. Each thread makes one worker, which returns a job's result or gives the job up
/// with `None`.
///
/// Returns the number of results taken, counted from the first job: all, unless the work was
/// stopped or a job was given up.
///
/// # Errors
/// The first error of `take`. No job is started after it.
pub fn in_order<T: Send, W: FnMut(u64) -> Option<T>, E>(
    jobs: Range<u64>,
    pool: &Pool,
    worker: impl Fn() -> W + Sync,
    take: impl FnMut(T) -> Result<(), E>,
) -> Result<u64, E> {
    in_order_within(MAX_JOBS_AHEAD, jobs, pool, worker, take)
}

/// Runs jobs like `in_order`, with at most `ahead` jobs started but not delivered. This bounds the
/// memory for large results.
///
/// # Errors
/// As [`in_order`].
pub fn in_order_within<T: Send, W: FnMut(u64) -> Option<T>, E>(
    ahead: u64,
    jobs: Range<u64>,
    pool: &Pool,
    worker: impl Fn() -> W + Sync,
    mut take: impl FnMut(T) -> Result<(), E>,
) -> Result<u64, E> {
    // A thread of the pool cannot both take the results and be one of the workers.
    if !machine::HAS_THREADS || pool.threads.current_thread_index().is_some() {
        return jobs.map_while(worker()).try_fold(0, |n, answer| take(answer).map(|()| n + 1));
    }

    let threads = &pool.threads;
    let desk = Dispatcher::new(jobs, threads.current_num_threads(), ahead);
    let all_started = Barrier::new(threads.current_num_threads());
    threads.in_place_scope(|scope| {
        scope.spawn_broadcast(|_, _| {
            // A job that waits for parallel work lends its thread to what is pending. A worker
            // that started there would fill the window, and then wait for ever for that job.
            all_started.wait();

            let _leaving = WorkerExitGuard(&desk);
            desk.run_jobs(pool, &mut worker());
        });
        let taken = desk.deliver_in_order(take);
        desk.update_and_notify(|state| state.is_closed = true);
        taken
    })
}

/// The shared state that hands jobs to the worker threads and puts their results back in order.
struct Dispatcher<T> {
    jobs: Range<u64>,
    max_jobs_ahead: u64,
    state: Mutex<Queue<T>>,
    state_changed: Condvar,
}

struct Queue<T> {
    /// The number of jobs that have been started.
    n_claimed: u64,
    /// The number of results that have been delivered.
    n_delivered: u64,
    /// Answers that wait for their turn, by position.
    pending: BTreeMap<u64, T>,
    /// No job may be started any more.
    is_closed: bool,
    /// The number of worker threads that have not ended.
    n_working: usize,
}

impl<T> Dispatcher<T> {
    fn new(jobs: Range<u64>, n_working: usize, max_jobs_ahead: u64) -> Dispatcher<T> {
        let state = Queue {
            n_claimed: 0,
            n_delivered: 0,
            pending: BTreeMap::new(),
            is_closed: false,
            n_working,
        };
        Dispatcher { jobs, max_jobs_ahead, state: Mutex::new(state), state_changed: Condvar::new() }
    }

    fn n_jobs(&self) -> u64 {
        self.jobs.end.saturating_sub(self.jobs.start)
    }

    /// Locks the queue and ignores poisoning: nothing panics under the lock, so the state stays
    /// consistent.
    fn lock_state(&self) -> MutexGuard<'_, Queue<T>> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn wait_for_change<'g>(&self, state: MutexGuard<'g, Queue<T>>) -> MutexGuard<'g, Queue<T>> {
        self.state_changed.wait(state).unwrap_or_else(PoisonError::into_inner)
    }

    fn run_jobs(&self, pool: &Pool, worker: &mut impl FnMut(u64) -> Option<T>) {
        while let Some(position) = self.claim_job(pool) {
            let answer = worker(self.jobs.start + position);
            self.update_and_notify(|state| {
                state.is_closed |= answer.is_none();
                state.pending.extend(answer.map(|answer| (position, answer)));
            });
        }
    }

    /// Waits for room in the window, and returns the position of the next job; `None` if no job is
    /// left, or no more may start.
    fn claim_job(&self, pool: &Pool) -> Option<u64> {
        let mut state = self.lock_state();
        loop {
            if state.is_closed
                || state.n_claimed == self.n_jobs()
                || pool.stop.load(Ordering::Relaxed)
            {
                return None;
            }
            if state.n_claimed < state.n_delivered + self.max_jobs_ahead {
                let claimed = state.n_claimed;
                state.n_claimed += 1;
                return Some(job_position(claimed, self.n_jobs(), pool.job_order));
            }
            state = self.wait_for_change(state);
        }
    }

    fn deliver_in_order<E>(&self, mut take: impl FnMut(T) -> Result<(), E>) -> Result<u64, E> {
        let mut state = self.lock_state();
        while state.n_delivered < self.n_jobs() {
            let turn = state.n_delivered;
            if let Some(answer) = state.pending.remove(&turn) {
                drop(state);
                take(answer)?;
                state = self.lock_state();
                state.n_delivered += 1;
                self.state_changed.notify_all();
            } else if state.n_working == 0 {
                break;
            } else {
                state = self.wait_for_change(state);
            }
        }
        Ok(state.n_delivered)
    }

    /// Changes the queue under its lock, and wakes all waiting threads.
    fn update_and_notify(&self, change: impl FnOnce(&mut Queue<T>)) {
        change(&mut self.lock_state());
        self.state_changed.notify_all();
    }
}

/// Signs a thread off however it ends, so that the taker never waits for a thread that is gone.
struct WorkerExitGuard<'d, T>(&'d Dispatcher<T>);

impl<T> Drop for WorkerExitGuard<'_, T> {
    fn drop(&mut self) {
        self.0.update_and_notify(|state| {
            state.n_working -= 1;
            // The lost result never arrives, so the other threads must not wait for its turn.
            state.is_closed |= std::thread::panicking();
        });
    }
}

/// Returns the position of the job that starts after `claimed` others. Shuffling stays within
/// blocks, so that the job whose result is due next can always be started.
fn job_position(claimed: u64, len: u64, order: Order) -> u64 {
    let Order::Shuffled(seed) = order else { return claimed };
    let start = claimed - claimed % MAX_JOBS_AHEAD;
    let mut block: Vec<u64> = (start..len.min(start + MAX_JOBS_AHEAD)).collect();
    block.sort_by_key(|&position| Key(seed).nth(position).0);
    block[(claimed - start) as usize]
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::mpsc;
    use std::time::Duration;

    static GO: AtomicBool = AtomicBool::new(false);

    fn pool(threads: usize) -> Pool<'static> {
        started(threads, &GO)
    }

    fn started(threads: usize, stop: &AtomicBool) -> Pool<'_> {
        Pool::start(threads, u64::MAX, 0.0, stop).expect("a machine has threads to spare")
    }

    #[test]
    fn threads_and_order_change_nothing() {
        let expected: Vec<u64> = (0..1500).map(|job| job * job).collect();
        for threads in [1, 2, 3, 8] {
            for order in [Order::Plan, Order::Shuffled(1), Order::Shuffled(2)] {
                let found = pool(threads).ordered(order).answers(1500, || |job| Some(job * job));
                assert_eq!(found.as_ref(), Some(&expected), "{threads} threads, {order:?}");
            }
        }
        assert_eq!(pool(2).answers(0, || Some), Some(Vec::new()));
    }

    #[test]
    fn a_shuffle_starts_each_job_once() {
        let mut started: Vec<u64> =
            (0..600).map(|claimed| job_position(claimed, 600, Order::Shuffled(9))).collect();
        assert_ne!(started, (0..600).collect::<Vec<u64>>());
        started.sort_unstable();
        assert_eq!(started, (0..600).collect::<Vec<u64>>());
    }

    #[test]
    fn what_runs_ahead_is_bounded() {
        let most = std::sync::atomic::AtomicU64::new(0);
        let handed_on = std::sync::atomic::AtomicU64::new(0);
        let worker = || {
            |job: u64| {
                most.fetch_max(job - handed_on.load(Ordering::SeqCst).min(job), Ordering::SeqCst);
                Some(job)
            }
        };
        let pool = pool(4);
        let taken = in_order(0..5000, &pool, worker, |_| {
            handed_on.fetch_add(1, Ordering::SeqCst);
            Ok::<(), ()>(())
        });
        assert_eq!(taken, Ok(5000));
        assert!(most.into_inner() <= MAX_BUFFERED_RESULTS);
    }

    #[test]
    fn stopping_keeps_a_whole_beginning() {
        for order in [Order::Plan, Order::Shuffled(4)] {
            let stop = AtomicBool::new(false);
            let pool = started(3, &stop).ordered(order);
            let worker = || {
                |job: u64| {
                    if job == 700 {
                        stop.store(true, Ordering::Relaxed);
                    }
                    (job != 700).then_some(job)
                }
            };
            let mut seen = Vec::new();
            let taken = in_order(0..100_000, &pool, worker, |job| {
                seen.push(job);
                Ok::<(), ()>(())
            });
            assert_eq!(taken, Ok(seen.len() as u64));
            assert!(
                seen.len() <= 700
                    && seen.iter().enumerate().all(|(place, &job)| place as u64 == job)
            );
        }
    }

    #[test]
    fn an_error_of_the_taker_ends_the_work() {
        let pool = pool(2);
        let taken = in_order(
            0..u64::MAX,
            &pool,
            || Some,
            |job| if job == 10 { Err("full") } else { Ok(()) },
        );
        assert_eq!(taken, Err("full"));
    }

    /// Returns the result of some work, and fails instead of waiting for ever.
    fn unless_it_hangs<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
        let (sender, receiver) = mpsc::channel();
        std::thread::spawn(move || sender.send(work()));
        receiver.recv_timeout(Duration::from_secs(60)).expect("the work should end")
    }

    #[test]
    fn a_job_may_do_parallel_work_while_another_thread_is_late() {
        static IS_FREE: AtomicBool = AtomicBool::new(false);

        let n_jobs = 2 * MAX_JOBS_AHEAD;
        let answers = unless_it_hangs(move || {
            let pool = pool(2);
            let (sender, is_busy) = mpsc::channel();
            pool.threads.spawn(move || {
                sender.send(()).expect("the test waits for this");
                std::thread::sleep(Duration::from_millis(200));
                IS_FREE.store(true, Ordering::SeqCst);
            });
            is_busy.recv().expect("one thread should be busy");

            let run = |job| {
                // A job yields in the same way while it waits for a pool of its own.
                rayon::yield_now();
                // No job may start before the late thread has become a worker.
                IS_FREE.load(Ordering::SeqCst).then_some(job)
            };
            pool.answers(n_jobs, || run)
        });
        assert_eq!(answers, Some((0..n_jobs).collect()));
    }

    #[test]
    fn a_thread_of_the_pool_may_ask_for_jobs() {
        let answers = unless_it_hangs(|| {
            let pool = pool(1);
            pool.install(|| pool.answers(3, || Some))
        });
        assert_eq!(answers, Some(vec![0, 1, 2]));
    }

    #[test]
    fn a_thread_that_dies_is_not_waited_for() {
        let pool = pool(2);
        let died = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
            in_order(
                0..1_000,
                &pool,
                || |job| if job == 4 { panic!("a bug in the worker") } else { Some(job) },
                |_| Ok::<(), ()>(()),
            )
        }));
        assert!(died.is_err());
    }
}
