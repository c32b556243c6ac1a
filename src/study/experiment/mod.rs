//! Experiments: many parallel runs whose results do not depend on how they were scheduled.
//!
//! ```text
//!   plan -> pool (any order, any threads) -> plan order again -> one writer -> result folder
//! ```
//!
//! Nothing here changes a run, and no byte of a result depends on threads, order or interruptions.

pub mod brief;
pub mod compare;
mod counterfactual;
pub mod dead;
pub mod estimates;
pub mod origin;
pub mod reform;
mod runner;
pub mod sensitivity;
mod stored;
pub mod sweep;
pub mod tornado;
pub mod verify;

pub use counterfactual::{BESIDE, counterfactual};
pub use runner::{Conclusion, How, Progress, RunRequest, RunResults, conduct};
