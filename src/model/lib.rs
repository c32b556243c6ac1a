//! An organisation, its rules, the people in it, and the engine that lets days pass. Nothing here runs more than one organisation at a
//! time, writes a file or draws a picture.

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
