//! The keys of a scenario as data: their schema, catalogue, defaults and alternative values.

pub(super) mod catalogue;
mod labels;
pub(super) mod parameter;
pub(super) mod provenance;
pub(super) mod schema;
pub(super) mod variations;
