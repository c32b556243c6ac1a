//! The model in words: what the rules say, what happened in a run, and the model's description. It
//! also re-exports the engine.

pub use folkmoot_engine::{
    agents, attack, behaviour, control, drafting, engine, event, metrics, scenario, world,
};

pub mod odd;
pub mod story;

// Shared with the other crates of the workspace; not part of the library's interface.
#[doc(hidden)]
pub use folkmoot_engine::{input, table};
#[doc(hidden)]
pub mod line_diff;
#[doc(hidden)]
pub mod markdown;
