//! The fixed form in which `compare`, `explain` and the brief report a comparison.

mod changes;
mod counts;
mod grids;
mod layouts;
mod rules;
