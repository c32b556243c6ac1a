//! Answers questions about rule sets, from their text and from many runs.
//!
//! Each question has a folder, named after its command:
//!
//! - `power`: who decides what, and what can each side do under the rules?
//! - `fit`: does the simulation agree with the organisation's minutes?
//! - `compare`: how do rule sets differ? `report` lays out the answer.
//! - `stress`: what can dishonest members or a stranger take, and which change of the rules helps
//!   most? `amendments` drafts the candidates.
//! - `sensitivity`: which assumptions and rules matter?

pub mod amendments;
pub mod compare;
pub mod fit;
mod grid;
mod grid_html;
pub mod power;
pub mod report;
pub mod sensitivity;
mod stated_ranges;
pub mod stress;
mod typeset;
