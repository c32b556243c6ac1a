//! Formal power, and how it compares with power in runs.

mod at_rest;
mod controls;
mod formal;
pub mod measures;
mod whole_way;
