//! The fixed form in which `compare`, `explain` and the brief report a comparison.

mod amended_figures;
mod changes;
mod counts;
mod grids;
mod layouts;
mod plain_laws;
mod rules;
