//! The integration tests, in one binary, with a folder for each crate that they test.

#![allow(unreachable_pub, reason = "nothing leaves a test binary")]

mod base;
mod cli;
mod compatibility;
mod engine;
mod model;
mod parser;
mod project;
mod records;
mod study;
mod support;
mod validate;
mod workbench;
