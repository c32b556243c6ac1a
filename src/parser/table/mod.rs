//! The one reader of tables: members and seats, the points of a sweep, and voting records.
//!
//! ```text
//!   file -> workbook or text (text) -> cells -> a header and rows -> totals and notes (labels), numbers by their column
//! ```
//!
//! Rows are read one at a time. Tables of members and points keep them all, to report every fault
//! with its place; voting records keep none.

mod cells;
mod column_numbers;
pub(crate) mod currency;
mod headings;
mod labels;
mod number_formats;
mod place;
mod rows;
mod text;
#[cfg(feature = "workbooks")]
pub mod workbook;

pub use cells::{Cells, Scanner, Unreadable, is_blank};
pub use column_numbers::{
    ColumnNumbers, DecimalMark, ROUNDED_HINT, THOUSANDS_HINT, is_missing, is_rounded_by_spreadsheet,
};
#[doc(hidden)]
pub use headings::{NAME_HEADINGS, TOKEN_HEADINGS, WEIGHT_HEADINGS};
pub(crate) use labels::RowLabel;
pub use labels::{is_footnote, is_total_label};
pub use number_formats::Figure;
pub use place::Place;
pub(crate) use place::Source;
pub use rows::{Rows, width_hint};
pub use text::{TableText, as_name};

/// Cells in a row: as many as a spreadsheet has.
pub const MAX_COLUMNS: usize = 16_384;

/// Rows among which the header is looked for: titles and dates may come before it.
const HEADER_SEARCH_ROWS: usize = 20;

/// Rates a cell as the name of a column: 0 if it is none that the caller expects.
pub type Score<'s> = &'s dyn Fn(&str) -> usize;
