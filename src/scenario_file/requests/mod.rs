//! An organisation's own requests: from its table to the list that a run plays.
//!
//! ```text
//!   table -> columns -> rows without totals -> `only` -> dates and sums -> `years`
//!         -> `requests` of the scenario, with numbers for names -> RequestList, and `[facts]`
//! ```
//!
//! Start with `read_table` in `reader`. `columns` decides what each column is read as, `dates` and
//! `sums` read the cells, `totals` finds the rows that add up others, and `years` chooses among the
//! years. Each row is one request: equal rows are normal, and nothing is merged.
//!
//! Names and other columns end in the reader. Its notes and warnings cite a line by its number and
//! never quote it, because they reach reports. Only an error shows its row.
//!
//! `list` gives each request its day in a run, and `facts` counts the outcomes.

mod columns;
mod dates;
pub(crate) mod facts;
mod list;
mod reader;
mod sheet;
mod sums;
mod totals;
pub(crate) mod years;

pub use list::{ListedRequest, RequestList};
pub use reader::read_table;
pub use years::YearSummary;

use crate::file::requests::{RequestColumns, RequestFile, RowFilter};
use crate::problem::Problem;
use crate::settings::DayOfYear;

/// The most requests that the lists of one scenario may have together.
pub const MAX_REQUESTS: usize = 20_000;

/// The fix for more than [`MAX_REQUESTS`].
pub(crate) const TOO_MANY_HINT: &str =
    "choose fewer `years` or rows, or describe the smallest requests by `arrivals` and `size`";

/// What a scenario says about how a table of requests is read.
#[derive(Clone, Copy)]
pub struct Selection<'s> {
    /// The columns that the user has chosen.
    pub columns: &'s RequestColumns,
    /// The rows that the user has chosen.
    pub only: &'s RowFilter,
    /// The years that the user has chosen; empty for none.
    pub years: &'s [i32],
    /// The day on which each year begins.
    pub starts_on: DayOfYear,
    /// The scenario's sign of money; may be empty.
    pub currency: &'s str,
}

/// The requests that a table lists.
pub struct RequestTable {
    /// The requests, by date, sum and asker; at least one.
    pub requests: Vec<RequestFile>,
    /// The years of the requests, in ascending order.
    pub years: Vec<i32>,
    /// Notes and warnings: what was read, and what was left out.
    pub notes: Vec<Problem>,
}

/// Why a table of requests is not read.
pub struct Refusal {
    /// What is wrong; at least one error.
    pub problems: Vec<Problem>,
    /// The choice that would settle it, for a screen that can offer one.
    pub question: Option<Question>,
}

/// A choice that the reader of a table leaves to the user.
pub enum Question {
    /// Which column a key of `columns` stands for.
    Column {
        /// The key, such as `amount`.
        key: &'static str,
        /// The headings that could be meant.
        headings: Vec<String>,
    },
    /// Which of these years to play.
    Years(Vec<YearSummary>),
}

impl From<Vec<Problem>> for Refusal {
    fn from(problems: Vec<Problem>) -> Refusal {
        Refusal { problems, question: None }
    }
}

impl From<Problem> for Refusal {
    fn from(problem: Problem) -> Refusal {
        vec![problem].into()
    }
}
