//! The simulation engine: an organisation, its rules and members, and what is measured about them. Nothing here runs several
//! organisations at once, writes files or draws plots.

mod loading;
mod reuse;

pub mod agents;
pub mod control;
pub mod drafting;
pub mod engine;
pub mod event;
pub mod metrics;
pub mod scenario;
pub mod world;

pub use folkmoot_parser::attack;
use folkmoot_parser::problem;

// Shared with the other crates of the workspace; not part of the library's interface.
#[doc(hidden)]
pub mod description;
#[doc(hidden)]
pub use folkmoot_parser::{input, table};
