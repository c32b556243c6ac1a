//! The crate `folkmoot-validate`: published numbers.

mod thresholds;
mod vectors;
