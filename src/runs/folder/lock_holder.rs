//! What a lock file says about the process that holds it, and whether that process still exists.

use serde::{Deserialize, Serialize};
use std::{fmt, fs};

/// The holder of a lock. Only Linux supplies the texts; elsewhere they are empty.
#[derive(Serialize, Deserialize)]
pub(crate) struct Holder {
    /// Whether the process holds a lease, and not a `flock`.
    pub has_lease: bool,
    /// Host name, for messages.
    pub host: String,
    /// Equal for two processes only if each can see the other: boot, process namespace and user.
    pub machine: String,
    /// Process id.
    pub pid: u32,
    /// Start time, which distinguishes processes that got the same id.
    pub started: String,
    /// Times that the lease was renewed.
    pub renewals: u64,
}

impl Holder {
    /// Describes the current process.
    pub(crate) fn this_process(has_lease: bool) -> Holder {
        let pid = std::process::id();
        let host =
            fs::read_to_string("/proc/sys/kernel/hostname").unwrap_or_default().trim().to_owned();
        let (machine, started) =
            machine_identity().zip(process_start_time(pid)).unwrap_or_default();
        Holder { has_lease, host, machine, pid, started, renewals: 0 }
    }

    /// Parses the text of a lock file.
    pub(crate) fn parse(text: &str) -> Option<Holder> {
        serde_json::from_str(text).ok()
    }

    /// Returns the text of the lock file. A renewal never makes it shorter, so it can be
    /// overwritten in place.
    pub(crate) fn text(&self) -> String {
        serde_json::to_string(self).expect("numbers and texts are JSON") + "\n"
    }

    /// Returns whether the process exists; `None` if it cannot be seen from here.
    pub(crate) fn is_alive(&self) -> Option<bool> {
        (machine_identity()? == self.machine)
            .then(|| process_start_time(self.pid).is_some_and(|started| started == self.started))
    }
}

impl fmt::Display for Holder {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        write!(
            out,
            "process {}{}{}",
            self.pid,
            if self.host.is_empty() { "" } else { " on " },
            self.host
        )
    }
}

fn machine_identity() -> Option<String> {
    let boot = fs::read_to_string("/proc/sys/kernel/random/boot_id").ok()?;
    let namespace = fs::read_link("/proc/self/ns/pid").ok()?;
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let user =
        status.lines().find_map(|line| line.strip_prefix("Uid:"))?.split_whitespace().next()?;
    Some(format!("{} {} {user}", boot.trim(), namespace.display()))
}

/// Returns field 22 of `/proc/PID/stat`; `None` for a process that has ended, even if its parent
/// has not yet waited for it.
fn process_start_time(pid: u32) -> Option<String> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    // Field 2 is the program's name in parentheses, and may contain anything.
    let mut fields = stat.rsplit_once(')')?.1.split_whitespace();
    fields.next().filter(|state| !["Z", "X"].contains(state))?;
    fields.nth(18).map(str::to_owned)
}
