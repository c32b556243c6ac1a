//! The simulation engine: an organisation, its rules and members, and what is measured about them.
//! Nothing here runs several organisations at once, writes files or draws plots.
//!
//! Without its default features it uses no files, threads or clock:
//!
//! | feature | adds |
//! |---|---|
//! | `files` | `Scenario::load` and all else that takes a path; without it, use [`Scenario::parse_with_tables`](scenario::Scenario::parse_with_tables) |
//! | `workbooks` | tables as `.xlsx`, `.ods`, `.xls` and `.xlsb`, besides CSV |
//! | `parallel` | threads for the resampling in `folkmoot-base`; the results are the same |

mod loading;
mod reuse;

pub mod agents;
pub mod behaviour;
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
