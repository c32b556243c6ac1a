//! A thread that works on the latest task only.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, mpsc};

pub(crate) struct Worker<T> {
    tasks: mpsc::Sender<(T, Arc<AtomicBool>)>,
    /// The stop flag of the latest task.
    stop: Mutex<Arc<AtomicBool>>,
}

impl<T: Send + 'static> Worker<T> {
    /// Starts the thread. `work` should return soon after its flag is set. A panic ends only that
    /// task.
    pub(crate) fn spawn(mut work: impl FnMut(T, &AtomicBool) + Send + 'static) -> Worker<T> {
        let (tasks, inbox) = mpsc::channel::<(T, Arc<AtomicBool>)>();
        std::thread::spawn(move || {
            for (task, stop) in inbox.into_iter().filter(|(_, stop)| !stop.load(Ordering::Relaxed))
            {
                let _ = catch_unwind(AssertUnwindSafe(|| work(task, &stop)));
            }
        });
        Worker { tasks, stop: Mutex::default() }
    }

    /// Cancels the previous task, and starts this one.
    pub(crate) fn replace(&self, task: Option<T>) {
        let mut stop = lock(&self.stop);
        std::mem::take(&mut *stop).store(true, Ordering::Relaxed);
        task.into_iter().for_each(|task| drop(self.tasks.send((task, stop.clone()))));
    }
}

/// Locks a mutex even if a request has panicked while holding it, so that one failure does not end
/// the server.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_task_that_panics_does_not_end_the_worker() {
        let (sender, started) = mpsc::channel();
        let worker = Worker::spawn(move |task: u8, _| {
            sender.send(task).expect("the test waits");
            assert!(task != 1, "the first task fails");
        });
        for task in [1, 2] {
            worker.replace(Some(task));
            assert_eq!(started.recv(), Ok(task));
        }
    }
}
