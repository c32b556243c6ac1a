//! The entry point. Only this file depends on the commit, so a new commit recompiles neither the
//! library nor the tests.

use folkmoot::folder::{BUILD, Build};
use std::process::ExitCode;

/// The commit of the checkout. The macro runs git and makes cargo recompile this file when the
/// checkout changes. Tags are excluded to get the full hash.
#[cfg(git_checkout)]
const COMMIT: &str = git_version::git_version!(
    args = ["--always", "--abbrev=40", "--exclude=*", "--dirty= with changes"],
    fallback = "unknown"
);
#[cfg(not(git_checkout))]
const COMMIT: &str = env!("FOLKMOOT_PACKAGED_COMMIT");

fn main() -> ExitCode {
    BUILD.get_or_init(|| Build {
        commit: COMMIT,
        rustc: env!("FOLKMOOT_RUSTC"),
        target: env!("FOLKMOOT_TARGET"),
    });
    folkmoot::cli::main()
}
