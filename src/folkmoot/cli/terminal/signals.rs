//! Turns Ctrl-C, SIGTERM and SIGHUP into a request to stop. A second signal ends the process at
//! once.

use crate::cli::messages;
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;
use std::ffi::c_int;
use std::sync::Once;
use std::sync::atomic::AtomicBool;

/// The flag that asks running work to stop. The first signal sets it.
pub(crate) static STOP: AtomicBool = AtomicBool::new(false);

/// Installs the handlers, once.
pub(crate) fn install_handlers() {
    static INSTALL_HANDLERS_ONCE: Once = Once::new();
    INSTALL_HANDLERS_ONCE.call_once(|| {
        let handle = |signal| {
            flag::register_conditional_shutdown(signal, 130, &STOP)?;
            flag::register(signal, &STOP).map(drop)
        };
        if let Err(error) = stop_signals().into_iter().try_for_each(handle) {
            messages::say(&format!(
                "warning: an interruption will not shut down cleanly, but `--resume` will still work: {error}"
            ));
        }
    });
}

/// Returns the signals to handle. One that the caller chose to ignore, as `nohup` does with SIGHUP,
/// stays ignored.
///
/// SIGINT is the exception: a shell script ignores it in every background job, where `kill -INT`
/// must still stop a run.
#[cfg(unix)]
fn stop_signals() -> Vec<c_int> {
    let is_ignored =
        |signal| is_ignored_in_proc(signal).unwrap_or_else(|| is_ignored_by_child(signal));
    [signal_hook::consts::SIGHUP, SIGTERM]
        .into_iter()
        .filter(|signal| !is_ignored(*signal))
        .chain([SIGINT])
        .collect()
}

#[cfg(not(unix))]
fn stop_signals() -> Vec<c_int> {
    vec![SIGINT, SIGTERM, signal_hook::consts::SIGBREAK]
}

/// Reads the mask of ignored signals, which only Linux publishes. `sigaction` would need `unsafe`.
#[cfg(unix)]
fn is_ignored_in_proc(signal: c_int) -> Option<bool> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let mask = u128::from_str_radix(
        status.lines().find_map(|line| line.strip_prefix("SigIgn:"))?.trim(),
        16,
    )
    .ok()?;
    Some((mask >> (signal - 1)) & 1 == 1)
}

/// Starts a shell that sends the signal to itself. It survives only if it inherited the signal as
/// ignored.
#[cfg(unix)]
fn is_ignored_by_child(signal: c_int) -> bool {
    let shell =
        std::process::Command::new("/bin/sh").args(["-c", &format!("kill -{signal} $$")]).output();
    shell.is_ok_and(|shell| shell.status.success())
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use signal_hook::consts::{SIGURG, SIGUSR1};

    #[test]
    fn the_probe_tells_a_signal_that_is_ignored_from_one_that_kills() {
        // SIGURG is ignored by default.
        assert_eq!([SIGURG, SIGUSR1].map(is_ignored_by_child), [true, false]);
    }
}
