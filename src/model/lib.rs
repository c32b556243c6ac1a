//! The model of an organisation, its rules and members, and the simulation engine. Nothing here runs several organisations at
//! once, writes files or draws plots.

mod edits;
mod problem;
mod reuse;

pub mod scenario;

pub mod world;

pub mod agents;

pub mod attack;

pub mod engine;

pub mod event;

pub mod control;

pub mod story;

pub mod metrics;

pub mod drafting;

pub mod odd;

mod loading;

// Shared with the other crates of the workspace; not part of the library's interface.
#[doc(hidden)]
pub mod input;
#[doc(hidden)]
pub mod markdown;
#[doc(hidden)]
pub mod table;
