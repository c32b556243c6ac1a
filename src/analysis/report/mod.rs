//! Lays out a comparison of rule sets for its readers.
//!
//! `form` builds the tables that the terminal, the brief and the workbench all show. `brief` adds
//! the choice by priorities and the page for funders.

pub mod brief;
pub mod form;
