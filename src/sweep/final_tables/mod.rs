//! Turns finished rows into the final tables of a result folder, and has its plots drawn.

pub mod by_setting;
mod scenario;
pub mod sweep;

pub(crate) use scenario::finish;
