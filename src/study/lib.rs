//! Studies of many runs: experiments, their tables and plots, and their analysis.
//!
//! Modules in reading order; each sees only those before it.

pub mod error;

pub mod runs;

pub mod plan;

pub mod folder;

pub mod tables;

pub mod discovery;

pub mod export;

pub mod experiment;

pub mod stress;
