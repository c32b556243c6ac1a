//! Which inputs matter: assumptions, levers and rules.
//!
//! - `indices` analyses a finished sweep by Morris's or Sobol's method. The others make their own
//!   runs.
//! - `tornado` varies one assumption at a time, and `dead` finds parameters without effect.
//! - `reform` ranks single changes of the rules, and `front` keeps those that no other beats.
//! - `estimates` writes `sensitivity.csv`.

pub mod dead;
pub mod estimates;
pub mod front;
pub mod indices;
pub mod reform;
pub mod tornado;
