//! Options and arguments that several commands share, and errors in the command line.

pub(super) mod help;
pub(super) mod plot_option;
pub(super) mod result_folders;
pub(super) mod run_options;
pub(super) mod scenario;
pub(super) mod usage_errors;
pub(super) mod variant;
