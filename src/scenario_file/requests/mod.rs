//! An organisation's own requests: from its ledger to the list that a run plays.
//!
//! ```text
//!   table -> columns -> each row is a request, or left out for a reason -> receipt
//!                 \-> what cannot be placed -> one error with all questions
//!   requests of the scenario, with numbers for names -> RequestList, and `[facts]`
//! ```
//!
//! Two rules take the place of long lists of words. Every row is accounted for, in a receipt.
//! And what the reader cannot place, it asks about, once.
//!
//! Start with `read_table` in `reader`. `headings` says what a heading means, and `columns` chooses
//! among them. `rows` places each row, with `dates`, `sums` and `totals`. `signs` and `period` then
//! settle the refunds and the years. Equal rows are normal, and nothing is merged.
//!
//! Names and other columns end in the reader, where `askers` numbers them. Notes and warnings cite
//! a line by its number and never quote it, because they reach reports. Only an error shows a row.
//!
//! `list` gives each request its day in a run, and `facts` counts the outcomes.

mod askers;
mod columns;
mod dates;
pub(crate) mod facts;
mod headings;
mod list;
pub(crate) mod period;
mod reader;
mod rows;
mod sheet;
mod signs;
mod sums;
mod totals;

pub use askers::{AskerNumbers, NamedSeats};
pub use list::{ListedRequest, RequestList, describe_requests};
pub use reader::read_table;

use crate::file::requests::{Covers, RequestColumns, RequestFile, RowFilter, Sign};
use crate::problem::Problem;
use crate::settings::DayOfYear;
use crate::table::{Question, Receipt};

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
    /// The sign of the requests, if the user has chosen it.
    pub sign: Option<Sign>,
    /// The years that the user has chosen; empty for none.
    pub years: &'s [i32],
    /// The period of the rows, if the user has stated it.
    pub covers: Option<Covers>,
    /// The day on which each year begins.
    pub starts_on: DayOfYear,
    /// The scenario's sign of money; may be empty.
    pub currency: &'s str,
    /// Whether the requests are paid, and so must have sums.
    pub needs_sums: bool,
    /// The members of the body that asks, whom the table may name.
    pub members: &'s NamedSeats,
}

/// The requests that a table lists.
pub struct RequestTable {
    /// The requests, by date, sum and asker; at least one.
    pub requests: Vec<RequestFile>,
    /// The years that are played, in ascending order; empty if the requests lie within 365 days
    /// across the start of a year.
    pub years: Vec<i32>,
    /// What was read, and what was left out.
    pub receipt: Receipt,
    /// Other notes, and warnings.
    pub notes: Vec<Problem>,
}

/// Why a table of requests is not read.
pub struct Refusal {
    /// What is wrong; at least one error.
    pub problems: Vec<Problem>,
    /// The open questions among the problems, for a screen that can offer their answers.
    pub questions: Vec<Question>,
}

impl From<Vec<Problem>> for Refusal {
    fn from(problems: Vec<Problem>) -> Refusal {
        Refusal { problems, questions: Vec::new() }
    }
}

impl From<Problem> for Refusal {
    fn from(problem: Problem) -> Refusal {
        vec![problem].into()
    }
}

impl From<Box<Problem>> for Refusal {
    fn from(problem: Box<Problem>) -> Refusal {
        (*problem).into()
    }
}
