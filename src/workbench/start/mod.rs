//! The questions of the start page, and the scenario that their answers describe.
//!
//! ```text
//!   questions --> Answers --template--> scenario text
//!                    ^                       |
//!                    +------- present -------+     revision writes what differs between answers
//! ```

mod present;
mod questions;
mod revision;
mod template;

pub use questions::{Answers, describe as describe_questions};
pub(crate) use revision::revise;
pub(crate) use template::scenario_text;
