//! The crate `folkmoot-scenario-file`: scenario files and tables as people write them.

mod edit;
mod hints;
mod ledger_laws;
mod ledgers;
mod member_columns;
mod registers;
mod requests;
pub mod scenario;
mod size_limits;
mod tables;
