//! Presents what `brief --for researchers` and `compare --assumptions` add: every criterion with
//! its interval, every assumption, and the thefts.

mod criteria;
pub(super) mod sensitivity;
pub(super) mod tables;
pub(super) mod thefts;
