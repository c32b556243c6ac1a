//! Many runs of a model: experiments, their tables and pictures, and what can be read from them.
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
