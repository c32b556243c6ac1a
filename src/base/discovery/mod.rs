//! Scenario discovery: finds the rules and worlds in which a bad outcome occurs.
//!
//! ```text
//!   points, each with inputs, runs, and how many of them are cases
//!     -> peel a little off one side, again and again; paste back what was too much         (trajectory)
//!     -> the box with the best balance of coverage and density; restrictions that do nothing are dropped
//!     -> permute the outcomes among the points: would so good a box come up anyway?        (no: there is a box)
//!     -> the held-out points: is it as good there?
//!     -> the same again without the points inside, and a shallow tree beside it
//! ```
//!
//! Coverage is the share of all cases that lie inside, density the share of runs inside that are
//! cases, mass the share of all runs that lie inside. Everything works on points, with the number
//! of runs as their weight: replicates of a point share their inputs, so they are no independent
//! evidence for a limit. Nothing here knows where the columns come from.
//!
//! # Source
//! Friedman and Fisher, "Bump Hunting in High-Dimensional Data" (1999); Bryant and Lempert,
//! "Thinking Inside the Box" (2010), for coverage, density and quasi-p values; peeling and pasting
//! go step by step like EMA Workbench 2.5's `Prim` with its defaults.

mod bounds;
mod box_selection;
mod cases;
mod peel;
mod permutation_tests;
mod prim_search;
mod sorted_inputs;
mod trajectory;
mod tree;

pub use bounds::{Bounds, Limit};
pub use box_selection::Criterion;
pub use cases::{CaseCount, Cases, Input, InputValues};
pub use permutation_tests::{Restriction, SEARCHES, restrictions};
pub use prim_search::{DeadEnd, Discovery, FinalBox, Holdout, Search, discover};
pub use trajectory::{PeelOptions, Step, trajectory};
pub use tree::{Growth, Node, Split, tree};

#[deprecated(note = "renamed to `PeelOptions`")]
#[doc(hidden)]
pub type Patience = PeelOptions;

#[deprecated(note = "renamed to `Split`")]
#[doc(hidden)]
pub type Parting = Split;
