//! Reports on the table of who decides what: its steps, its waits, and the sentences that
//! introduce it.

mod causes;
mod lead;
mod steps;
mod waits;

pub use super::authority::{Authority, Bar, MeanOf, RowFigures, Segment, side_name};
pub(crate) use causes::PUT_OFF;
pub(crate) use waits::{TOO_FEW, count_in_words, describe_wait};
