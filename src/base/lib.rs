//! Quantities, random numbers, mathematics, decision rules, voting power and scenario discovery.
//! Nothing here depends on an organisation, so all of it is tested by direct calls.

mod parallel;

pub mod units;

pub mod written;

pub mod math;

pub mod random;

#[doc(hidden)]
pub mod sort;

pub mod format;

pub mod text;

pub mod stats;

pub mod discovery;

pub mod theory;

pub mod power;

pub mod rules;

#[deprecated(note = "renamed to `random`")]
#[doc(hidden)]
pub use random as dice;

mod written_quorum;
