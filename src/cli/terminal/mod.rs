//! Input and output of the process: messages, progress, signals, failures and the choice between text and JSON.

pub(super) mod failure;
pub(super) mod messages;
pub(super) mod output;
pub(super) mod progress;
pub(super) mod signals;
