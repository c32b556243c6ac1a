//! Advice that does not mislead: what is measured about money and quorums, and what `brief` and
//! `compare` make of it.

pub mod auditor;
mod measures;
mod pages;

/// A foundation gives two thirds of the money, and may leave with its unspent share.
pub const FOUNDATION: &str = include_str!("foundation.toml");

/// Appended to [`FOUNDATION`], it makes the foundation leave.
pub const FOUNDATION_LEAVES: &str = r#"
[changes.foundation_leaves]
at   = "180 days"
does = [{ leaves = { group = "foundation" } }]
"#;
