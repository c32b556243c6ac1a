//! A thread pool that runs jobs in any order and delivers their results in plan order.
//!
//! ```text
//!   the caller queues a window of jobs --> tasks answer them --> the caller takes them in order
//! ```
//!
//! # Why
//! A plain parallel map keeps every result until the end; the window keeps memory flat in the
//! number of jobs.
//!
//! # No task waits
//! Only the caller waits, and the caller is no thread of Rayon's. So nothing hangs as long as each
//! job ends:
//!
//! - A queue that is not empty has a task, because both change under one lock.
//! - A task answers every job that it takes, also after a panic, and each answer has room.
//! - A task ends when the queue is empty, however the caller leaves.

use super::{machine, shared_threads};
use crate::batches::{self, Batch};
use crate::error::Error;
use folkmoot_base::random::Key;
use rayon::ThreadPool;
use std::collections::VecDeque;
use std::convert::Infallible;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The usual window has this many jobs for each thread, so that a slow job leaves no thread idle.
const WINDOW_PER_THREAD: u64 = 16;
const MIN_WINDOW: u64 = 128;

/// The order in which jobs are started. It must not affect any result, and `Shuffled` exists to
/// check that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Jobs start in ascending order.
    Plan,
    /// Shuffled within the window, by this seed.
    Shuffled(u64),
}

/// A pool of worker threads, with the order in which they start jobs and a flag that stops them.
#[derive(Debug)]
pub struct Pool<'a> {
    threads: Arc<ThreadPool>,
    /// The most threads that work on jobs at once. Shared threads can be more.
    size: usize,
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
        let threads = shared_threads::reuse_or_start(most, bytes)?;
        let size = threads.current_num_threads().min(most);
        Ok(Pool { threads, size, job_order: Order::Plan, stop })
    }

    /// Sets the order in which the pool starts jobs.
    #[must_use]
    pub fn ordered(self, order: Order) -> Pool<'a> {
        Pool { job_order: order, ..self }
    }

    /// Returns the number of threads in the pool.
    pub fn size(&self) -> usize {
        self.size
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
    pub fn install<T: Send>(&self, work: impl FnOnce() -> T + Send) -> T {
        if machine::HAS_THREADS { self.threads.install(work) } else { work() }
    }
}

/// Runs `jobs` in parallel, and passes their results to `take` in the order of the jobs, on the
/// calling thread. Each busy thread makes at least one worker, which returns a job's result or
/// gives the job up with `None`. A caller that is a thread of any Rayon pool runs all jobs itself.
///
/// Returns the number of results taken, counted from the first job: all, unless the work was
/// stopped or a job was given up.
///
/// # Errors
/// The first error of `take`. No job is started after it.
///
/// # Panics
/// When a worker or `take` does.
pub fn in_order<T: Send, W: FnMut(u64) -> Option<T>, E>(
    jobs: Range<u64>,
    pool: &Pool,
    worker: impl Fn() -> W + Sync,
    take: impl FnMut(T) -> Result<(), E>,
) -> Result<u64, E> {
    let window = MIN_WINDOW.max(WINDOW_PER_THREAD * pool.size() as u64);
    in_order_within(window, jobs, pool, worker, take)
}

/// Runs jobs like `in_order`, with at most `ahead` jobs started but not delivered. This bounds the
/// memory for large results.
///
/// # Errors
/// As [`in_order`].
pub fn in_order_within<T: Send, W: FnMut(u64) -> Option<T>, E>(
    ahead: u64,
    mut jobs: Range<u64>,
    pool: &Pool,
    worker: impl Fn() -> W + Sync,
    mut take: impl FnMut(T) -> Result<(), E>,
) -> Result<u64, E> {
    let goes_on = || !pool.stop.load(Ordering::Relaxed);
    let n_jobs = jobs.end.saturating_sub(jobs.start);
    batches::report(Batch { n_done: 0, n_jobs });
    let count = |n: u64, answer: T| {
        batches::report(Batch { n_done: n + 1, n_jobs });
        take(answer).map(|()| n + 1)
    };
    if !machine::HAS_THREADS || rayon::current_thread_index().is_some() {
        return jobs.take_while(|_| goes_on()).map_while(worker()).try_fold(0, count);
    }

    let queue = Queue::new(pool.size(), pool.job_order);
    let answer_jobs = || {
        let mut own = None;
        while let Some((job, reply)) = queue.pop() {
            let run = || goes_on().then(|| own.get_or_insert_with(&worker)(job)).flatten();
            // Nobody listens once the caller has left.
            let _ = reply.send(catch_unwind(AssertUnwindSafe(run)));
        }
    };

    pool.threads.in_place_scope(|scope| {
        let mut window = VecDeque::new();
        let next_answer = || {
            let room = ahead.max(1) - window.len() as u64;
            for job in jobs.by_ref().take(usize::try_from(room).unwrap_or(usize::MAX)) {
                let (reply, answer) = sync_channel(1);
                window.push_back(answer);
                if queue.push(job, reply) {
                    scope.spawn(|_| answer_jobs());
                }
            }
            window.pop_front()?.recv().ok()?.unwrap_or_else(|panic| {
                // The scope waits for its tasks, which would run the rest of the window first.
                queue.lock().jobs.clear();
                resume_unwind(panic)
            })
        };

        let taken = std::iter::from_fn(next_answer).try_fold(0, count);
        queue.lock().jobs.clear();
        taken
    })
}

/// Where a job's answer goes: its result, `None` if it was given up, or its panic.
type Reply<T> = SyncSender<std::thread::Result<Option<T>>>;

/// The jobs that no task has taken yet.
struct Queue<T> {
    order: Order,
    state: Mutex<QueueState<T>>,
}

struct QueueState<T> {
    jobs: VecDeque<(u64, Reply<T>)>,
    /// The number of tasks that may still be started.
    n_idle: usize,
}

impl<T> Queue<T> {
    fn new(n_threads: usize, order: Order) -> Queue<T> {
        Queue { order, state: Mutex::new(QueueState { jobs: VecDeque::new(), n_idle: n_threads }) }
    }

    /// Ignores poisoning: no other code runs under the lock, so the state stays consistent.
    fn lock(&self) -> MutexGuard<'_, QueueState<T>> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds a job, and returns whether the caller must start a task.
    fn push(&self, job: u64, reply: Reply<T>) -> bool {
        let mut state = self.lock();
        let n_queued = state.jobs.len();
        let place = match self.order {
            Order::Plan => n_queued,
            Order::Shuffled(seed) => (Key(seed).nth(job).0 % (n_queued as u64 + 1)) as usize,
        };
        state.jobs.insert(place, (job, reply));

        let needs_task = state.n_idle > 0;
        state.n_idle -= usize::from(needs_task);
        needs_task
    }

    /// Returns the next job. If there is none, the calling task must end.
    fn pop(&self) -> Option<(u64, Reply<T>)> {
        let mut state = self.lock();
        let job = state.jobs.pop_front();
        state.n_idle += usize::from(job.is_none());
        job
    }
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
    fn a_shuffle_hands_out_each_job_once() {
        let queue = Queue::<()>::new(1, Order::Shuffled(9));
        let n_tasks = (0..600).filter(|job| queue.push(*job, sync_channel(1).0)).count();
        assert_eq!(n_tasks, 1);

        let mut started: Vec<u64> = std::iter::from_fn(|| Some(queue.pop()?.0)).collect();
        assert!(!started.is_sorted());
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
        assert!(most.into_inner() <= MIN_WINDOW);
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
    fn a_panic_while_a_result_is_taken_reaches_the_caller() {
        let has_panicked = unless_it_hangs(|| {
            let take = |job| if job == 4 { panic!("a bug in the taker") } else { Ok::<(), ()>(()) };
            catch_unwind(AssertUnwindSafe(|| in_order(0..1_000, &pool(2), || Some, take))).is_err()
        });
        assert!(has_panicked);
    }

    #[test]
    fn the_taker_may_use_the_pool() {
        let taken = unless_it_hangs(|| {
            let pool = pool(2);
            in_order(0..200, &pool, || Some, |_| pool.threads().install(|| Ok::<(), ()>(())))
        });
        assert_eq!(taken, Ok(200));
    }

    #[test]
    fn two_callers_share_a_pool_while_a_job_waits_for_another_pool() {
        let answers = unless_it_hangs(|| {
            let shared = pool(2);
            let other = pool(1);
            let (has_begun, begun) = mpsc::channel();
            let run = |job| {
                if job == 0 {
                    has_begun.send(()).expect("the second caller waits for this");
                    other.install(|| std::thread::sleep(Duration::from_millis(200)));
                }
                Some(job)
            };

            std::thread::scope(|scope| {
                let first = scope.spawn(|| shared.answers(300, || run));
                begun.recv().expect("the first job should begin");
                let second = shared.answers(300, || Some);
                [first.join().expect("no job panics"), second]
            })
        });
        assert_eq!(answers, [(); 2].map(|()| Some((0..300).collect())));
    }

    #[test]
    fn any_window_serves_any_order() {
        for (ahead, order) in [(4, Order::Shuffled(1)), (0, Order::Plan)] {
            let taken = unless_it_hangs(move || {
                let pool = pool(2).ordered(order);
                in_order_within(ahead, 0..300, &pool, || Some, |_| Ok::<(), ()>(()))
            });
            assert_eq!(taken, Ok(300), "a window of {ahead}, {order:?}");
        }
    }

    #[test]
    fn a_thread_of_a_stopped_pool_starts_no_job() {
        let stop = AtomicBool::new(true);
        let pool = started(2, &stop);
        let taken = pool.install(|| in_order(0..1_000, &pool, || Some, |_| Ok::<(), ()>(())));
        assert_eq!(taken, Ok(0));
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
    fn a_panic_gives_up_the_jobs_that_wait() {
        const WINDOW: u64 = 1_000;
        let n_started = std::sync::atomic::AtomicU64::new(0);
        let run = |job: u64| {
            assert!(job > 0, "a bug in the worker");
            n_started.fetch_add(1, Ordering::Relaxed);
            std::thread::sleep(Duration::from_millis(10));
            Some(job)
        };

        let take = |_| Ok::<(), ()>(());
        let all = || in_order_within(WINDOW, 0..WINDOW, &pool(1), || run, take);
        assert!(catch_unwind(AssertUnwindSafe(all)).is_err());
        assert!(n_started.into_inner() < WINDOW - 1);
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
