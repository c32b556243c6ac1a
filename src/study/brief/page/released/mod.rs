//! Fills `page.overview`, a released key of `brief --json`. The page itself shows the form, and
//! only its appendix for researchers has the thefts.

mod finding_tables;
pub(super) mod overview;
pub(super) mod thefts;
