//! Studies of many runs: experiments, their tables and plots, and their analysis.
//!
//! A single run says little about a rule set. This crate runs scenarios many times, stores the
//! results and judges the differences between them. Results do not depend on how the runs were
//! scheduled.
//!
//! The data of an experiment passes through these modules:
//!
//! - `plan` turns an experiment file into design points and an order of runs.
//! - `runs` executes the runs, singly or on many threads.
//! - `folder` is the result folder that an experiment leaves behind.
//! - `execution` fills it with the runs of one scenario, and `sweep` with those of an experiment.
//! - `final_tables` and `plots` turn finished rows into tables and plots.
//! - `tables` reads and analyses a result folder from its tables alone.
//!
//! Other modules each answer one question:
//!
//! - `comparison`: how do rule sets differ? `form` and `brief` lay out the answer.
//! - `sensitivity`: which assumptions and rules matter?
//! - `stress`: what can dishonest members or a stranger take, and which change of the rules helps
//!   most? `amendments` drafts the candidates.
//! - `facts`: does the simulation agree with the organisation's minutes?
//! - `requests`: where do requests go, and where do they wait?
//! - `power_balance`: who decides what, and what can each side do under the rules?
//!
//! The modules are declared below in reading order.

pub mod error;

pub mod runs;

pub mod requests;

pub mod plan;

pub mod folder;

pub mod tables;

pub mod power_balance;

mod stated_ranges;

mod grid;

pub mod facts;

pub mod plots;

pub mod final_tables;

pub mod amendments;

pub mod comparison;

pub mod execution;

pub mod sweep;

pub mod stress;

pub mod form;

pub mod sensitivity;

pub mod brief;

pub mod command_line;
pub mod quantity;
