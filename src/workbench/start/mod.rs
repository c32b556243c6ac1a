//! The questions of the start page, and the scenario that their answers describe.

mod questions;
mod template;

pub use crate::session::Answers;
pub use questions::describe as describe_questions;
pub(crate) use template::scenario_text;
