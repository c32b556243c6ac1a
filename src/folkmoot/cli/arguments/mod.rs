//! Options and arguments that several commands share, and errors in the command line.

pub(super) mod brief_folder;
pub(super) mod help;
pub(super) mod new_files;
pub(super) mod plot_option;
pub(super) mod result_folders;
pub(super) mod run_options;
pub(super) mod scenario;
pub(super) mod shared_habits;
pub(super) mod short_help;
pub(super) mod usage_errors;
pub(super) mod variant;

use folkmoot_engine::scenario::{Scale, quantity};

/// Parses a share from 0 to 1, written as `0.05` or `5%`.
pub(crate) fn parse_share(text: &str) -> Option<f64> {
    let (scale, share) = quantity(text)?;
    (matches!(scale, Scale::Plain | Scale::Share) && (0.0..=1.0).contains(&share)).then_some(share)
}
