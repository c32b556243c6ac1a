//! Halves and doubles each assumption, for `brief --for researchers` and `compare --assumptions`.

pub(super) mod final_say;
pub(super) mod leads;
pub(super) mod questions;
mod runs;
pub(super) mod screening;
