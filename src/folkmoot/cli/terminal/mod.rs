//! Input and output of the process: messages, progress, signals, failures and the choice between
//! text and JSON.

pub(super) mod comparison_bar;
pub(super) mod failure;
pub(super) mod messages;
pub(super) mod output;
pub(super) mod progress;
pub(super) mod signals;
pub(super) mod supervisor;

/// Reads an environment variable; an empty one counts as unset.
#[expect(
    clippy::disallowed_methods,
    reason = "variables choose colours, threads, the shard and the browser, never a result"
)]
pub(crate) fn environment_variable(name: &str) -> Option<std::ffi::OsString> {
    std::env::var_os(name).filter(|value| !value.is_empty())
}
