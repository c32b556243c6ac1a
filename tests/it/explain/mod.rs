//! The crate `folkmoot-explain`: rule sets and runs in words.

mod accountability_reports;
mod change_reports;
mod constitution;
mod markup;
mod reference;
mod trace;
