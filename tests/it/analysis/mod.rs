//! The crate `folkmoot-analysis`: power, comparisons, stress tests and their advice.

pub mod advice;
mod backstop;
mod brief;
mod compare;
mod facts;
mod form;
mod own_requests;
mod patterns;
mod reform;
mod rights;
pub mod robust;
mod sensitivity;
pub mod stress;
mod stress_evolution;
mod stress_interrupted;
mod stress_lines;
mod stress_remedies;
mod stress_remedy_laws;
mod stress_routes;
mod stress_sums;
mod tactics;
mod throughput;
mod undistorted;
mod value_unit;
mod verdicts;
mod waits;
mod what_a_rule_buys;
