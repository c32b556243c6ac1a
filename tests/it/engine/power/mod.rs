//! Formal power, and how it compares with power in runs.

mod at_rest;
mod controls;
mod formal;
mod measures;
mod whole_way;
