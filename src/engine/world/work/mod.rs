//! Work: the cells that carry out proposals, and the position that their work gives the organisation.

pub(super) mod cells;
pub(super) mod drift;
pub(super) mod position;
