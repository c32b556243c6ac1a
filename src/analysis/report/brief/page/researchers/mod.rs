//! Presents what `brief --for researchers` adds: every criterion with its interval, and the thefts.

pub(super) mod tables;
pub(super) mod thefts;
