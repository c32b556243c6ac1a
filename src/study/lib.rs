//! Studies of many runs: experiments, their tables and plots, and their analysis.
//!
//! Modules in reading order.

pub mod error;

pub mod runs;

#[doc(hidden)]
pub mod requests;

pub mod plan;

pub mod folder;

pub mod tables;

#[doc(hidden)]
pub mod authority;

#[doc(hidden)]
pub mod rights;

mod stated_ranges;

#[doc(hidden)]
pub mod facts;

mod plots;

mod final_tables;

mod amendments;

mod comparison;

pub mod experiment;

pub mod stress;

#[doc(hidden)]
pub mod form;

pub mod export;

pub use folkmoot_base::discovery;

// Shared with the other crates of the workspace; not part of the library's interface.
#[doc(hidden)]
pub mod command_line;
#[doc(hidden)]
pub mod quantity;
