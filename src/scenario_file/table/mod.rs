//! Reads every table that users supply, as delimited text or as a workbook: members and seats,
//! requests, the points of a sweep, and voting records.
//!
//! ```text
//!   file -> delimited text -> cells -> a header and rows -> totals, notes and numbers
//! ```
//!
//! Start with `text`, which picks the sheet, the encoding and the separator. `workbook` turns
//! spreadsheets into CSV text, so every later step sees one format. `cells` splits the text, and
//! `rows` finds the header. The caller guides these choices with a *score*: a function that rates a
//! cell as the name of an expected column. `headings` lists the names that callers share.
//!
//! `labels` recognises totals and footnotes. `number_formats` reads one number, helped by
//! `currency`. A cell such as `1,500` has two meanings; `column_numbers` decides between them from
//! the other numbers of the table, or leaves the cell ambiguous. `moment` reads dates, and
//! `outcomes` the words for what became of a proposal. `values` compares cells, and knows the error
//! values of spreadsheets.
//!
//! `sorter` decides which rows count. What a reader cannot place, it asks about once: `questions`.
//! `receipt` accounts for the rows of a table of requests.
//!
//! Rows are read one at a time, and each cell keeps its byte range for messages (`place`). Readers
//! of members and points keep all rows, to report every fault with its place; readers of voting
//! records keep none.

mod cells;
mod column_numbers;
pub(crate) mod currency;
mod headings;
mod labels;
pub mod moment;
mod number_formats;
pub mod outcomes;
mod place;
mod questions;
mod receipt;
mod rows;
mod sorter;
mod text;
mod values;
#[cfg(feature = "workbooks")]
pub mod workbook;

pub use cells::{Cells, Scanner, Unreadable, is_blank};
pub use column_numbers::{
    ColumnNumbers, DecimalMark, ROUNDED_HINT, THOUSANDS_HINT, is_missing, is_rounded_by_spreadsheet,
};
pub use currency::{CURRENCY_HINT, OneCurrency, currency_column};
pub(crate) use headings::heading_words;
pub use headings::{NAME_HEADINGS, TOKEN_HEADINGS, WEIGHT_HEADINGS};
pub(crate) use labels::{RowLabel, has_total_word};
pub use labels::{is_footnote, is_total_label, may_label_derived_row};
pub use number_formats::Figure;
pub use place::Place;
pub(crate) use place::Source;
pub use questions::{Choice, Question, open_questions};
pub use receipt::{LeftOut, Receipt, RowCount};
pub use rows::{Rows, width_hint};
pub(crate) use sorter::named_column;
pub use sorter::{RowFate, RowSorter, RowsOf, warn_of_blank_rows};
pub use text::{TableText, as_name, with_notes};
pub(crate) use values::quoted_list;
pub use values::{ERROR_VALUE_HINT, folded, is_error_value};

/// The most cells that a row may have: as many as in a spreadsheet.
pub const MAX_COLUMNS: usize = 16_384;

/// The number of rows in which the header is looked for. Titles and dates may come before it.
const HEADER_SEARCH_ROWS: usize = 20;

/// Rates a cell as the name of a column: 0 if it is none that the caller expects.
pub type Score<'s> = &'s dyn Fn(&str) -> usize;
