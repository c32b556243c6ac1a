//! The available threads and memory. They decide whether anything is run, never the results.

use crate::error::{Error, refusal};
use folkmoot_engine::scenario::in_bytes;
use rayon::{ThreadPool, ThreadPoolBuildError, ThreadPoolBuilder};
use std::io;
use std::path::Path;
use std::thread::sleep;
use std::time::Duration;

/// Whether the target can start threads. In a browser, [`super::in_order`] works on the calling
/// thread.
pub(crate) const HAS_THREADS: bool = !cfg!(target_family = "wasm");

/// Starts threads: as many as asked for, or as the system has to give.
///
/// # Errors
/// When the system cannot start a single thread.
pub(crate) fn threads(asked: usize) -> Result<ThreadPool, Error> {
    // The name tells the panic hook of the command line that a panic is an answer, not a crash.
    let start = |n| {
        let pool = ThreadPoolBuilder::new().num_threads(n).thread_name(|_| "replicate".to_owned());
        if HAS_THREADS { pool.build() } else { pool.spawn_handler(|_| Ok(())).build() }
    };
    let refused = |error: ThreadPoolBuildError| io::Error::other(error.to_string());
    start_with_backoff(asked, start)
        .map_err(|error| Error::io("start a thread", Path::new("this machine"))(refused(error)))
}

/// How often starting a single thread is retried. The threads of a failed attempt need a moment to
/// end.
const MAX_SPAWN_RETRIES: usize = 20;

/// Calls `start` with `asked`, and after each failure with half as many, down to one, which is
/// retried.
fn start_with_backoff<T, E>(asked: usize, start: impl Fn(usize) -> Result<T, E>) -> Result<T, E> {
    let halves = std::iter::successors(Some(asked.max(1)), |n| (*n > 1).then_some(n / 2));
    let mut tried = start(asked.max(1));
    for n in halves.skip(1).chain([1; MAX_SPAWN_RETRIES]) {
        if tried.is_ok() {
            break;
        }
        sleep(Duration::from_millis(10));
        tried = start(n);
    }
    tried
}

/// Returns how many runs of `bytes` each fit into the available memory at a time, up to `most`.
///
/// # Errors
/// When the machine is known to have less memory than one run takes.
pub(crate) fn threads_fitting_memory(most: usize, bytes: f64) -> Result<usize, Error> {
    let Some(there) = available_memory().filter(|there| bytes * most as f64 > *there) else {
        return Ok(most);
    };
    if bytes <= there {
        return Ok((there / bytes) as usize);
    }
    let hint = "close other programs, or use a machine with more memory; `folkmoot check` shows what makes a scenario large";
    let expected = format!("{} of memory for one run", in_bytes(bytes));
    Err(refusal(Path::new("this machine"), in_bytes(there), expected, hint))
}

/// Returns the bytes that this process may still allocate; `None` on systems other than Linux.
fn available_memory() -> Option<f64> {
    let read = |path: &str| std::fs::read_to_string(path).unwrap_or_default();
    let status = read("/proc/self/status");

    // What was asked for with `ulimit -v` counts addresses, used or not.
    let limit = field_value(&read("/proc/self/limits"), "Max address space")
        .and_then(|limit| limit.parse::<f64>().ok());
    let addresses =
        limit.zip(kilobyte_field_in_bytes(&status, "VmSize:")).map(|(limit, taken)| limit - taken);

    let machine = read("/proc/meminfo");
    let free = kilobyte_field_in_bytes(&machine, "MemAvailable:")
        .map(|free| free + kilobyte_field_in_bytes(&machine, "SwapFree:").unwrap_or(0.0));

    let left = [addresses, free, cgroup_memory_left(&read("/proc/self/cgroup"))]
        .into_iter()
        .flatten()
        .reduce(f64::min);
    left.map(|left| left.max(0.0))
}

/// Returns the fewest bytes left under the limit of this process's cgroup or any ancestor. Cached
/// files do not count as used, because they can be dropped.
fn cgroup_memory_left(groups: &str) -> Option<f64> {
    let own = groups.lines().find_map(|line| line.strip_prefix("0::"))?;
    let left = |group: &Path| {
        let read = |name: &str| {
            std::fs::read_to_string(Path::new("/sys/fs/cgroup").join(group).join(name)).ok()
        };
        let most = read("memory.max")?.trim().parse::<f64>().ok()?;
        let taken = field_value(&read("memory.stat")?, "anon ")?.parse::<f64>().ok()?;
        Some(most - taken)
    };
    Path::new(own.trim_start_matches('/')).ancestors().filter_map(left).reduce(f64::min)
}

/// Returns the word that follows `name` in the first line that starts with `name`.
fn field_value<'t>(text: &'t str, name: &str) -> Option<&'t str> {
    text.lines().find_map(|line| line.strip_prefix(name))?.split_whitespace().next()
}

fn kilobyte_field_in_bytes(text: &str, name: &str) -> Option<f64> {
    field_value(text, name)?.parse::<f64>().ok().map(|number| number * 1024.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;

    #[test]
    fn a_system_that_is_short_of_threads_gives_fewer() {
        for (has, asked, given, tries) in [
            (9, 9, Ok(9), 1),
            (3, 9, Ok(2), 3),
            (1, 9, Ok(1), 4),
            (0, 9, Err("none"), 4 + MAX_SPAWN_RETRIES),
        ] {
            let tried = RefCell::new(0);
            let start = |n| {
                *tried.borrow_mut() += 1;
                if n <= has { Ok(n) } else { Err("none") }
            };
            assert_eq!(start_with_backoff(asked, start), given, "{has} there");
            assert_eq!(*tried.borrow(), tries, "{has} there");
        }
    }

    #[test]
    fn limits_are_read_as_linux_writes_them() {
        let limits = "Limit                     Soft Limit           Hard Limit           Units     \n\
                      Max address space         8192000000           unlimited            bytes     \n";
        assert_eq!(field_value(limits, "Max address space"), Some("8192000000"));
        assert_eq!(
            kilobyte_field_in_bytes("MemTotal:  9 kB\nMemAvailable:   24 kB\n", "MemAvailable:"),
            Some(24_576.0)
        );
        assert_eq!(kilobyte_field_in_bytes("", "MemAvailable:"), None);
    }
}
