//! Puts Folkmoot's model into words: what the rules say, what happened in a run, and how the model
//! works.
//!
//! Start with `story`. Its `Narrator` turns the events of a run into sentences,
//! `story::constitution` writes a scenario's rules as prose, and `story::authority` words the table
//! of who decides what. `odd` writes the description of the model for one scenario, following the
//! ODD protocol for agent-based models. `markdown` escapes users' text, and `line_diff` finds the
//! lines in which two texts differ.
//!
//! This crate reads scenarios, events and the state of a run, and returns text. The simulation
//! itself is in `folkmoot_engine`, whose modules (`scenario`, `engine`, `world`, `metrics` and
//! others) are re-exported here.

pub use folkmoot_engine::{
    agents, attack, behaviour, control, drafting, engine, event, metrics, scenario, world,
};

pub mod odd;
pub mod story;

pub use folkmoot_engine::{input, table};
pub mod line_diff;
pub mod markdown;
