//! Reports on the table of who decides what: the rows that fit a page, and the sentences that
//! introduce the table.

mod layout;
mod lead;

pub use super::authority::{Authority, Bar, MeanOf, RowFigures, Segment, side_name};
pub(crate) use layout::count_in_words;
pub use layout::{ShownBody, ShownRow, ShownTable, WayLine};
