//! Programs, command lines and vectors written for earlier releases keep working. Fix a failure
//! here in the library, not in the test.

mod columns;
mod flags;
mod long_amounts;
mod old_programs;
mod paths;
mod registry;
mod released_api;
pub mod stored;
mod stored_formats;
mod user_program;
mod versions;
