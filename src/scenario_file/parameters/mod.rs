//! The keys of a scenario as data: their catalogue, defaults and alternative values.

pub mod catalogue;
mod labels;
pub mod parameter;
pub mod provenance;
pub mod variations;
