//! The page to take home: the meeting view in one HTML file, with stored results and, where the
//! build has it, the engine as WebAssembly.

mod engine;
mod page;

pub use engine::{Engine, Setup};
pub use page::{Assets, Extent, Page};
