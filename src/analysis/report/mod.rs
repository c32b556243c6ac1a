//! Lays out results for their readers.
//!
//! `form` builds the tables that the terminal, the brief and the workbench all show. `brief` adds
//! the choice by priorities and the page for funders. `first_answer` has the grids with which `run`
//! reports on a single rule set. Both open with the warnings of `caveats`.

pub mod brief;
mod caveats;
pub mod first_answer;
pub mod form;
