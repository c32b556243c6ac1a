//! The result of each command as a typed report, for programs that want what `folkmoot` prints without running it.
//!
//! A report serialises to the command's `--json` output. This module parses no arguments and prints nothing; [`crate::cli`] does both.
